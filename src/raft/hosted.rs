//! A node in a real server. It follows the same rules, but the server has the state machine: the server applies the
//! committed entries, and it encodes snapshots while the node goes on (dissertation, §5.1.1).

use std::sync::Arc;

use crate::protocol::{Effect, Effects, Input, Protocol};
use crate::raft::progress::{Progress, ProgressState};
use crate::raft::state::Role;
use crate::raft::{Base, Config, Disk, Entry, InstallSnapshot, Log, Members, Raft, Snapshot, Write};
use crate::types::{LogIndex, NodeId, Term};

/// A node with its configuration and its effects.
pub(crate) struct Hosted {
    pub node: Raft,
    pub config: Config,
    out: Effects<Raft>,
}

impl Hosted {
    pub(crate) fn start(id: NodeId, config: Config, disk: &Disk) -> Hosted {
        let mut out = Effects::without_notes();
        Hosted { node: Raft { is_hosted: true, ..Raft::start(id, &config, disk, &mut out) }, config, out }
    }

    pub(crate) fn handle(&mut self, input: Input<Raft>) {
        self.node.handle(&self.config, input, &mut self.out);
    }

    pub(crate) fn take_effects(&mut self) -> Vec<Effect<Raft>> {
        self.out.drain().collect()
    }

    pub(crate) fn term(&self) -> Term {
        self.node.term
    }

    pub(crate) fn leader(&self) -> Option<NodeId> {
        self.node.leader()
    }

    pub(crate) fn log(&self) -> &Log {
        &self.node.log
    }

    pub(crate) fn commit(&self) -> LogIndex {
        self.node.commit
    }

    pub(crate) fn members(&self) -> Members {
        *self.node.members()
    }

    pub(crate) fn committed_members(&self) -> Members {
        self.node.membership.at(self.node.commit).1
    }

    pub(crate) fn snapshot(&self) -> Option<&Snapshot> {
        self.node.snapshot.as_deref()
    }

    /// A follower's `matchIndex`. Zero unless this node leads.
    pub(crate) fn matched(&self, id: NodeId) -> LogIndex {
        if let Role::Leader(leader) = &self.node.role { leader.matched(id) } else { LogIndex::ZERO }
    }

    fn progress(&self, id: NodeId) -> Option<&Progress> {
        let Role::Leader(leader) = &self.node.role else { return None };
        leader.progress.get(id.index()).filter(|_| self.node.replication_targets().any(|target| target == id))
    }

    /// The snapshot that this leader is sending to a follower.
    pub(crate) fn snapshot_for(&self, id: NodeId) -> Option<&Snapshot> {
        if let ProgressState::Snapshot { snapshot, .. } = &self.progress(id)?.state { Some(snapshot) } else { None }
    }

    /// The entry after which a follower of this leader needs the log, once it has what is being sent to it.
    pub(crate) fn needs_after(&self, id: NodeId) -> Option<LogIndex> {
        self.progress(id).map(|peer| match &peer.state {
            ProgressState::Probe { .. } => peer.next.prev(),
            ProgressState::Replicate(_) => peer.matched,
            ProgressState::Snapshot { snapshot, .. } => snapshot.index,
        })
    }

    pub(crate) fn has_committed_in_term(&self) -> bool {
        self.node.has_committed_in_term()
    }

    /// The entry that defines the current members, or that of a later snapshot. Zero if the founders are all that the
    /// log has ever had.
    pub(crate) fn members_index(&self) -> LogIndex {
        self.node.membership.last().0
    }

    pub(crate) fn is_transferring(&self) -> bool {
        matches!(&self.node.role, Role::Leader(leader) if leader.transfer.is_some())
    }

    /// Whether a follower's answer to a new round says that its log ends before entries that it has acknowledged.
    pub(crate) fn has_lost_its_log(&self, id: NodeId, round: u64, last: LogIndex) -> bool {
        let Role::Leader(leader) = &self.node.role else { return false };
        let is_new = leader.progress.get(id.index()).is_some_and(|peer| round > peer.round);
        is_new && leader.matched(id) > last && self.members().all().contains(id)
    }

    /// Within a term, no log loses an entry that it has acknowledged, so the leader would never send it again.
    pub(crate) fn lacks_acknowledged(&self, leader: NodeId, term: Term, index: LogIndex) -> bool {
        (self.leader(), self.term()) == (Some(leader), term) && self.log().last_index() < index
    }

    /// Tells a follower what is committed, without waiting for the next heartbeat.
    pub(crate) fn announce_commit(&mut self, to: NodeId) {
        self.node.send_heartbeat(&self.config, to, &mut self.out);
    }

    /// Replaces the log with a snapshot of the server's, except the last `keep` entries. Returns false if the leader's
    /// snapshot has overtaken it.
    pub(crate) fn compact(&mut self, snapshot: Arc<Snapshot>, keep: u64) -> bool {
        let is_newer = snapshot.index > self.node.snapshot_index();
        if is_newer {
            self.node.compact_to(snapshot, keep, &mut self.out);
        }
        // An old snapshot is of no use without the entries after it, so a follower that returns gets the new one at
        // once.
        let base = self.node.log.base().index;
        for peer in self.node.as_leader().into_iter().flat_map(|leader| &mut leader.progress) {
            if matches!(&peer.state, ProgressState::Snapshot { snapshot, .. } if snapshot.index < base) {
                peer.start_probe();
            }
        }
        is_newer
    }

    /// False if this part would complete a snapshot whose data are not readable, which only the server can tell.
    pub(crate) fn can_take_part(&mut self, part: &InstallSnapshot, is_readable: fn(&[u8]) -> bool) -> bool {
        let incoming = self.node.incoming_snapshot.as_mut();
        let same = incoming.filter(|incoming| (incoming.base, incoming.total) == (part.base, part.total));
        let mut nothing = Vec::new();
        let data = same.map_or(&mut nothing, |incoming| &mut incoming.data);
        let before = data.len();
        let total = usize::try_from(part.total).unwrap_or(usize::MAX);
        if data.capacity() < before + part.part.len() {
            // Doubling would copy all of a large snapshot once more. The total alone is only what a peer claims.
            data.reserve_exact((total - before).min(16 * before));
        }
        if before as u64 != part.offset || before + part.part.len() != total {
            return true;
        }
        data.extend_from_slice(&part.part);
        let can_take = is_readable(data);
        data.truncate(before);
        can_take
    }
}

/// No stored term or index comes near this, and none below it overflows.
const STORED_LIMIT: u64 = 1 << 62;

/// What a storage layer needs besides [`Durable::write`](crate::protocol::Durable::write).
impl Disk {
    /// An empty log that continues after `base`.
    pub(crate) fn starting_after(base: Base) -> Disk {
        let mut disk = Disk::default();
        disk.log.install(base);
        disk
    }

    /// Whether a node could have made this write next. A record can have a valid checksum and be from another file.
    pub(crate) fn can_take(&self, write: &Write) -> bool {
        match write {
            Write::TermAndVote { term, .. } => (self.term.0..STORED_LIMIT).contains(&term.0),
            Write::Entries { term, after, entries } => {
                let Some(previous) = self.log.term_at(*after).filter(|_| after.0 < STORED_LIMIT) else { return false };
                let terms = [previous].into_iter().chain(entries.iter().map(|entry| entry.term));
                term.is_none_or(|term| (self.term.0 + 1..STORED_LIMIT).contains(&term.0))
                    && terms.chain([term.unwrap_or(self.term)]).is_sorted()
                    && entries.iter().filter_map(Entry::members).all(Members::is_valid)
            }
            Write::Compact { .. } | Write::Install { .. } => false,
        }
    }

    /// Whether a node could have stored this, with a log that continues after the snapshot.
    pub(crate) fn is_possible(&self) -> bool {
        let has_valid_members = self.snapshot().is_none_or(|snapshot| snapshot.members.is_valid());
        has_valid_members && self.log.base().index.0 < STORED_LIMIT && self.log.last_term() <= self.term
    }

    pub(crate) fn term_and_vote(&self) -> Write {
        Write::TermAndVote { term: self.term, vote: self.vote }
    }

    pub(crate) fn log(&self) -> &Log {
        &self.log
    }

    pub(crate) fn snapshot(&self) -> Option<&Snapshot> {
        self.snapshot.as_deref()
    }
}
