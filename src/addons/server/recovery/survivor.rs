//! The summary of a stopped node's directory, and the choice among several of them.

use std::iter::once;
use std::sync::Arc;

use super::RecoveryError;
use crate::addons::server::files::{Folder, ReadError};
use crate::addons::server::identity::{ClusterId, Identity};
use crate::addons::server::lineage::Lineage;
use crate::addons::server::machine::{ID_KEY, Machine, Unreadable};
use crate::addons::server::storage::{Contents, discarded_logs, stop_reason};
use crate::raft::{Base, Disk, Log, Members};
use crate::types::{LogIndex, NodeSet, Term};

/// A directory that a cluster has left behind. It may just as well be a backup: nothing in it can tell.
pub(in crate::addons::server) struct Survivor {
    /// What the operator calls the directory.
    pub name: String,
    pub folder: Arc<dyn Folder>,
    pub owner: Identity,
    /// The cluster ID, if the node knew it to be committed.
    pub cluster_id: Option<ClusterId>,
    /// The cluster ID that applying the whole log gives.
    id_in_log: Option<ClusterId>,
    /// The last entry of the snapshot.
    pub base: Base,
    /// The last entry of the log.
    pub last: Base,
    /// The last entry that the node knew to be committed.
    pub commit: LogIndex,
    pub(super) lineage: Lineage,
    /// The members that the directory knows of, each with the index from which they apply, oldest first.
    memberships: Vec<(LogIndex, Members)>,
    pub stop_reason: Option<String>,
    /// Set if a torn write was discarded.
    pub warning: Option<String>,
    /// Set if only a part of the directory is intact.
    pub damage: Option<ReadError>,
    /// False if the snapshot is lost. The entries after it can then be reported, but not recovered.
    pub has_store: bool,
    /// The names of the logs that the node has discarded and kept.
    pub discarded_logs: Vec<String>,
    /// Whether this is itself such a log, and therefore not the latest state of its node.
    pub is_discarded: bool,
}

impl Survivor {
    pub(in crate::addons::server) fn read(name: String, folder: Arc<dyn Folder>) -> Result<Survivor, RecoveryError> {
        let contents = Contents::of_stopped_node(&*folder)?;
        let has_store = contents.has_store();
        let commit = contents.committed().last;
        let Contents { owner, disk, facts, warning, damage, .. } = contents;
        let Ok(id_in_snapshot) = id_in_snapshot(&disk) else {
            return Err(RecoveryError::UnreadableSnapshot { directory: name });
        };
        let log = disk.log();
        Ok(Survivor {
            name,
            // Release 0.1.2 stores no facts, but its snapshots keep an ID that a later release has proposed.
            cluster_id: facts.cluster_id.or(id_in_snapshot),
            id_in_log: id_in_snapshot.or_else(|| first_proposed_id(log)),
            base: log.base(),
            last: last_entry(log),
            commit,
            lineage: Lineage::of_disk(&disk),
            memberships: if has_store { memberships(&disk, owner.founders) } else { Vec::new() },
            stop_reason: stop_reason(&*folder)?,
            discarded_logs: discarded_logs(&*folder)?,
            is_discarded: false,
            folder,
            owner,
            warning,
            damage,
            has_store,
        })
    }

    /// The latest members, committed or not. A node that has joined knows none until its log names some.
    pub(in crate::addons::server) fn members(&self) -> Option<Members> {
        self.memberships.last().map(|(_, members)| *members)
    }

    /// Whether this log ends before a point at which, according to `source`, its node was no member. For a voter, that
    /// points to a disk that has been replaced, since a node has to nearly catch up before it gets a vote.
    pub(in crate::addons::server) fn ends_before_joining(&self, source: &Survivor) -> bool {
        let mut later_memberships = source.memberships.iter().filter(|(index, _)| *index > self.last.index);
        later_memberships.any(|(_, members)| !members.all().contains(self.owner.node))
    }

    /// The sets of voters among which the last entries may have been committed. There are two if the node didn't know
    /// its last membership change to be committed.
    fn final_voters(&self) -> Vec<NodeSet> {
        let is_changing = self.memberships.last().is_some_and(|(index, _)| *index > self.commit);
        let latest = self.memberships.iter().rev().take(if is_changing { 2 } else { 1 });
        latest.flat_map(|(_, members)| members.quorums()).collect()
    }

    /// The order of these pairs is Raft's "at least as up-to-date" (paper, §5.4.1).
    fn position(&self) -> (Term, LogIndex) {
        (self.last.term, self.last.index)
    }

    fn has_entries(&self) -> bool {
        self.last.index > LogIndex::ZERO
    }

    /// A directory without a lock file can't be locked, so a node may start in it between two reads.
    pub(super) fn check_unchanged(&self, log: &Log) -> Result<(), RecoveryError> {
        if last_entry(log) != self.last {
            return Err(RecoveryError::Changed { directory: self.name.clone() });
        }
        Ok(())
    }

    /// Whether the two directories can't be from one cluster. Those of release 0.1.2 have no ID, so two clusters of
    /// that release with the same name and size look like a fork.
    fn is_foreign_to(&self, other: &Survivor) -> bool {
        if self.owner.cluster != other.owner.cluster {
            return true;
        }
        if let (Some(own), Some(theirs)) = (self.cluster_id, other.cluster_id) {
            return own != theirs;
        }
        // A founder that was started with the wrong `--peers` has other founders too, but it never gets an entry.
        let have_both_run = self.has_entries() && other.has_entries();
        let founders = [self.owner.founders, other.owner.founders];
        let have_other_founders = !founders.contains(&0) && founders[0] != founders[1];
        (have_both_run && have_other_founders) || self.overtakes_without_id(other) || other.overtakes_without_id(self)
    }

    /// Whether this log is the more up-to-date one, although it lacks the ID that `other` has committed.
    fn overtakes_without_id(&self, other: &Survivor) -> bool {
        let has_other_committed_id = other.cluster_id.is_some() && other.cluster_id == other.id_in_log;
        let lacks_id = self.has_store && self.id_in_log != other.cluster_id;
        has_other_committed_id && lacks_id && self.position() >= other.position()
    }
}

/// Returns the directory with the most up-to-date log that can be used, and of several such directories the first.
pub(in crate::addons::server) fn choose_source(survivors: &[Survivor]) -> Result<&Survivor, RecoveryError> {
    for (position, first) in survivors.iter().enumerate() {
        if let Some(second) = survivors[position + 1..].iter().find(|second| first.is_foreign_to(second)) {
            return Err(RecoveryError::DifferentClusters { first: first.name.clone(), second: second.name.clone() });
        }
    }
    let candidates = survivors.iter().filter(|survivor| survivor.has_store && survivor.has_entries());
    // Of equal elements, `max_by_key` returns the last.
    candidates.rev().max_by_key(|survivor| survivor.position()).ok_or(RecoveryError::NoEntries)
}

/// For which voters there is a directory that may be their latest.
#[derive(Clone, Copy)]
pub(in crate::addons::server) struct Turnout {
    pub voters: NodeSet,
    pub found: NodeSet,
}

impl Turnout {
    /// Counts the `survivors` among the final voters in `source`. During a membership change, returns the worse of the
    /// two counts. Returns `None` if that log names no members.
    pub(in crate::addons::server) fn count(source: &Survivor, survivors: &[Survivor]) -> Option<Turnout> {
        let may_be_latest = |survivor: &&Survivor| {
            survivor.damage.is_none() && !survivor.is_discarded && !survivor.ends_before_joining(source)
        };
        let nodes: NodeSet = survivors.iter().filter(may_be_latest).map(|survivor| survivor.owner.node).collect();
        let turnouts = source.final_voters().into_iter().map(|voters| Turnout { voters, found: voters.and(nodes) });
        turnouts.min_by_key(|turnout| turnout.is_enough())
    }

    /// Whether every majority of the voters includes one that was found.
    pub(in crate::addons::server) fn is_enough(self) -> bool {
        2 * self.found.len() >= self.voters.len()
    }
}

fn last_entry(log: &Log) -> Base {
    log.base_at(log.last_index()).expect("a log has its last entry")
}

fn id_in_snapshot(disk: &Disk) -> Result<Option<ClusterId>, Unreadable> {
    let Some(snapshot) = disk.snapshot() else { return Ok(None) };
    let stored = Machine::find_encoded(&snapshot.data, ID_KEY)?;
    Ok(stored.map(ClusterId::from_stored))
}

fn first_proposed_id(log: &Log) -> Option<ClusterId> {
    log.numbered_entries().find_map(|(_, entry)| ClusterId::proposed_by(entry.request()?))
}

fn memberships(disk: &Disk, founders: u8) -> Vec<(LogIndex, Members)> {
    let first = match disk.snapshot() {
        Some(snapshot) => (snapshot.index, snapshot.members),
        None => (LogIndex::ZERO, Members::first(founders)),
    };
    let changes = disk.log().numbered_entries().filter_map(|(index, entry)| Some((index, *entry.members()?)));
    once(first).chain(changes).filter(|(_, members)| !members.voters.is_empty()).collect()
}
