//! The invariants of Raft, which are checked after every step.
//!
//! - `figure_3`: what the cluster guarantees as a whole, from Figure 3 of the paper.
//! - `node_rules`: what each node must do so that these guarantees hold. Most mistakes show here first.
//! - `sessions`: what clients rely on.
//!
//! A check compares the node that a step changed with [`InvariantState`], a summary of all earlier states. Logs are
//! compared by their digests: the digest at an index is a hash of all entries up to this index. So a check is as fast
//! for a long log as for a short one.

mod evidence;
mod figure_3;
mod fingerprint;
mod node_rules;
mod sessions;
mod terms;
#[cfg(test)]
mod tests;

use crate::protocol::{Invariant, NodeChange, StepContext};
use crate::raft::state::Role;
use crate::raft::{Log, Raft};
use crate::types::{LogIndex, MAX_CLIENTS, MAX_NODES, NodeId, PersistentVec, SortedMap, Term};
use terms::TermHistory;

/// The parts of a node that a step can change, as bits for [`Invariant::depends_on`].
mod parts {
    /// The log.
    pub(super) const LOG: u32 = 1;
    /// The term in memory, or the term or vote on disk.
    pub(super) const TERM_OR_VOTE: u32 = 2;
    /// The commit index.
    pub(super) const COMMIT: u32 = 4;
    /// The last applied entry.
    pub(super) const APPLIED: u32 = 8;
    /// The node has become leader, or it is leader and more entries of earlier terms are known to be committed.
    pub(super) const LEADERSHIP: u32 = 16;
    /// What the node, as leader, knows about its followers.
    pub(super) const PROGRESS: u32 = 32;
    /// The beginning of the log, or the end of the snapshot.
    pub(super) const SNAPSHOT: u32 = 64;
    /// The node has sent messages.
    pub(super) const SENT: u32 = 128;
    /// The node has reported notes.
    pub(super) const NOTED: u32 = 256;
    /// The last entry of the log is new: no log had it before.
    pub(super) const NEW_ENTRIES: u32 = 512;
}

/// All invariants, in the order in which they are listed.
pub(in crate::raft) const ALL: &[Invariant<Raft>] = &{
    let [a, b, c, d, e] = figure_3::FIGURE_3;
    let [f, g, h, i, j, k, l, m, n] = node_rules::NODE_RULES;
    [a, b, c, d, e, f, g, h, i, j, k, l, m, n, sessions::EXACTLY_ONCE]
};

/// A summary of all earlier states of a run, as far as the invariants need it.
#[derive(Clone, Debug, Default)]
pub struct InvariantState {
    /// The leader of each term.
    leader_of: SortedMap<Term, NodeId>,
    /// For each index from 1, the first entry that any log had there: its term and its digest.
    prefixes: PersistentVec<(Term, u64)>,
    /// The digests of other entries at the same indexes. Most indexes have none.
    other_prefixes: SortedMap<(LogIndex, Term), u64>,
    /// For each committed index from 1, the digest. 0 if it is unknown, because the same step moved the entry into a
    /// snapshot.
    committed: PersistentVec<u64>,
    /// The terms of the committed entries whose digest is unknown.
    terms: TermHistory,
    /// The highest index that was known to be committed in each term. Contains only terms in which more was committed
    /// than in all earlier terms, so both numbers increase.
    committed_by_term: Vec<(Term, u64)>,
    /// For each applied index from 1, the digest, or 0 as above.
    applied: PersistentVec<u64>,
    /// The last state of each node.
    nodes: [LastSeen; MAX_NODES as usize],
    /// The progress of the followers that is known to be correct.
    checked_progress: CheckedProgress,
    /// The latest request of each client: its number, and how many entries were committed when the client sent it.
    requests: [(u64, u64); MAX_CLIENTS as usize],
    /// The latest entry of each client that any node has executed, and the number of its request.
    executed: [(LogIndex, u64); MAX_CLIENTS as usize],
    /// Whether a request was executed without a session.
    has_request_without_session: bool,
}

/// The last state of a node. A crash resets everything except `disk_vote`.
#[derive(Clone, Copy, Debug, Default)]
struct LastSeen {
    /// The last index of the log and its digest.
    log_end: (LogIndex, u64),
    /// The term of the last entry.
    last_term: Term,
    /// The term that the node led, if any, and how many entries were known to be committed in earlier terms.
    led: Option<(Term, u64)>,
    /// The term and vote on disk.
    disk_vote: (Term, Option<NodeId>),
    /// The term in memory.
    term: Term,
    /// The index before the first entry of the log, and the last index in the snapshot.
    snapshot: (LogIndex, LogIndex),
    /// The commit index.
    commit: LogIndex,
    /// The last applied entry.
    applied: LogIndex,
}

/// The match indexes of a leader that were compared with the disks of the followers. As long as nothing changes, they
/// need no second check.
#[derive(Clone, Copy, Debug, Default)]
struct CheckedProgress {
    /// The leader and its term.
    leader: Option<(NodeId, Term)>,
    /// The match index of each node. Zero if the node has changed since.
    matched: [LogIndex; MAX_NODES as usize],
}

/// Whether the log has this digest at an index. Also true if the digest is unknown, or if the entry is in the snapshot:
/// then it is committed and was compared earlier.
fn has_prefix(log: &Log, index: LogIndex, digest: u64) -> bool {
    digest == 0 || log.digest_at(index).map_or(index < log.base().index, |own| own == digest)
}

/// The entries at the end of a node's log that no log had before, beginning with the last one: index, term and digest.
/// Stops at the first known entry, since its digest covers everything before it.
fn new_entries<'a>(past: &'a InvariantState, node: &'a Raft) -> impl Iterator<Item = (LogIndex, Term, u64)> + 'a {
    let all = (node.log.base().index.0 + 1..=node.log.last_index().0)
        .rev()
        .map(LogIndex)
        .filter_map(|index| Some((index, node.log.term_at(index)?, node.log.digest_at(index)?)));
    all.take_while(|(index, term, digest)| past.prefix(*index, *term) != Some(*digest))
}

/// The position of a log index in a list that begins with index 1.
fn position(index: LogIndex) -> Option<usize> {
    usize::try_from(index.0.checked_sub(1)?).ok()
}

/// The last index of a node's log and its digest.
fn log_end(node: &Raft) -> (LogIndex, u64) {
    (node.log.last_index(), node.log.last_digest())
}

impl InvariantState {
    /// See [`crate::protocol::Protocol::skipped_invariant`].
    pub(in crate::raft) fn skipped_invariant(&self) -> Option<(&'static str, &'static str)> {
        let text = "Without sessions, exactly-once is not checked: a request may be applied twice.";
        self.has_request_without_session.then_some((sessions::EXACTLY_ONCE.name, text))
    }

    /// The last state of a node.
    fn last_seen(&self, node: &Raft) -> &LastSeen {
        &self.nodes[node.id.index()]
    }

    /// Whether the node's log has not changed, so that all of its entries are known.
    fn knows_log(&self, node: &Raft) -> bool {
        self.last_seen(node).log_end == log_end(node)
    }

    /// How many entries were committed in terms before this one.
    fn committed_before(&self, term: Term) -> u64 {
        self.committed_by_term.iter().rev().find(|(earlier, _)| *earlier < term).map_or(0, |(_, count)| *count)
    }

    /// Remembers that a node in this term knows `count` entries to be committed.
    ///
    /// A node may learn this later than nodes in higher terms. Then the entries were committed earlier than it seemed,
    /// and the leaders of all terms in between must have them.
    fn remember_committed(&mut self, term: Term, count: u64) {
        // The most frequent case: nothing is new.
        if self.committed_by_term.last().is_some_and(|(last, known)| *last == term && *known >= count) {
            return;
        }
        let list = &mut self.committed_by_term;
        let end = list.partition_point(|(earlier, _)| *earlier <= term);
        let last = end.checked_sub(1).map(|last| list[last]);
        if last.is_some_and(|(_, known)| known >= count) {
            return;
        }
        // Replaces the same term, and later terms that have no higher count.
        let from = end - usize::from(last.is_some_and(|(earlier, _)| earlier == term));
        let to = end + list[end..].iter().take_while(|(_, known)| *known <= count).count();
        list.drain(from..to);
        list.insert(from, (term, count));
    }

    /// Which parts of the node differ from its last state, as the bits of [`parts`].
    pub(in crate::raft) fn changed_parts(&self, change: &NodeChange<'_, Raft>) -> u32 {
        let seen = &self.nodes[change.node.index()];
        let disk = change.context.disk(change.node);
        let bit = |has_changed: bool, part: u32| if has_changed { part } else { 0 };
        let activity = bit(change.activity.sent, parts::SENT) | bit(change.activity.noted, parts::NOTED);
        let disk_vote = (disk.term, disk.vote) != seen.disk_vote;
        let Some(node) = change.state() else { return activity | bit(disk_vote, parts::TERM_OR_VOTE) };
        let leads = node.is_leader();
        let log = log_end(node) != seen.log_end;
        let is_new = log && self.prefix(node.log.last_index(), node.log.last_term()) != Some(node.log.last_digest());
        activity
            | bit(disk_vote || node.term != seen.term, parts::TERM_OR_VOTE)
            | bit(log, parts::LOG)
            | bit(is_new, parts::NEW_ENTRIES)
            | bit(node.commit != seen.commit, parts::COMMIT)
            | bit(node.applied != seen.applied, parts::APPLIED)
            | bit((node.log.base().index, node.snapshot_index()) != seen.snapshot, parts::SNAPSHOT)
            | bit(leads, parts::PROGRESS)
            | bit(leads && seen.led != Some((node.term, self.committed_before(node.term))), parts::LEADERSHIP)
    }

    /// The digest of the entry with this index and term, if any log ever had it.
    fn prefix(&self, index: LogIndex, term: Term) -> Option<u64> {
        match self.prefixes.get(position(index)?)? {
            (first, digest) if *first == term => Some(*digest),
            _ => self.other_prefixes.get(&(index, term)).copied(),
        }
    }

    /// The digest of the committed entries up to an index, or 0 if it is unknown.
    fn committed_digest(&self, index: LogIndex) -> u64 {
        position(index).and_then(|position| self.committed.get(position)).copied().unwrap_or(0)
    }

    /// The digest of the applied entries up to an index, or 0 if it is unknown.
    fn applied_digest(&self, index: LogIndex) -> u64 {
        position(index).and_then(|position| self.applied.get(position)).copied().unwrap_or(0)
    }

    /// The highest index that any node knew to be committed.
    pub(in crate::raft) fn last_committed(&self) -> LogIndex {
        LogIndex(self.committed.len() as u64)
    }

    /// Whether a log has the committed entry at an index.
    pub(in crate::raft) fn is_committed_in(&self, log: &Log, index: LogIndex) -> bool {
        index <= self.last_committed()
            && match (self.committed_digest(index), log.term_at(index)) {
                (0, Some(term)) => self.terms.compacted_term(index) == Some(term),
                (digest, _) => has_prefix(log, index, digest),
            }
    }

    /// Updates the summary after a step that changed a node.
    pub(in crate::raft) fn remember(&mut self, change: &NodeChange<'_, Raft>) {
        if change.activity.requested {
            self.remember_requests(change.context);
        }
        let changed = change.node.index();
        let has_changed = |any_of: u32| change.parts & any_of != 0;
        self.checked_progress.matched[changed] = LogIndex::ZERO;
        if has_changed(parts::TERM_OR_VOTE) {
            let disk = change.context.disk(change.node);
            self.nodes[changed].disk_vote = (disk.term, disk.vote);
        }
        let Some(node) = change.state() else {
            self.nodes[changed] = LastSeen { disk_vote: self.nodes[changed].disk_vote, ..LastSeen::default() };
            self.checked_progress.leader = self.checked_progress.leader.filter(|(leader, _)| *leader != change.node);
            return;
        };
        self.nodes[changed].term = node.term;
        if has_changed(parts::NEW_ENTRIES | parts::SNAPSHOT) {
            self.remember_entries(node);
        }
        if has_changed(parts::LOG | parts::SNAPSHOT) {
            self.nodes[changed].log_end = log_end(node);
            self.nodes[changed].last_term = node.log.last_term();
            self.nodes[changed].snapshot = (node.log.base().index, node.snapshot_index());
        }
        if has_changed(parts::APPLIED) {
            sessions::remember(self, change, node);
            for index in self.applied.len() as u64 + 1..=node.applied.0 {
                self.applied.push(node.log.digest_at(LogIndex(index)).unwrap_or(0));
            }
            self.nodes[changed].applied = node.applied;
        }
        if has_changed(parts::COMMIT) {
            // The given log has the entries of a snapshot only if both end alike.
            let given = change.context.disk(change.node).given();
            let base = node.log.base();
            let given = given.map(|given| &given.log).filter(|log| log.digest_at(base.index) == Some(base.digest));
            for index in (self.committed.len() as u64 + 1..=node.commit.0).map(LogIndex) {
                let digest = node.log.digest_at(index).or_else(|| given?.digest_at(index));
                if digest.is_none() {
                    self.terms.remember_compacted(index, base.term);
                }
                self.committed.push(digest.unwrap_or(0));
            }
            self.remember_committed(node.term, node.commit.0);
            self.nodes[changed].commit = node.commit;
        }
        let Role::Leader(leader) = &node.role else {
            self.nodes[changed].led = None;
            return;
        };
        if self.nodes[changed].led.is_none_or(|(term, _)| term != node.term) {
            self.leader_of.insert(node.term, node.id);
        }
        self.nodes[changed].led = Some((node.term, self.committed_before(node.term)));
        self.checked_progress.leader = Some((node.id, node.term));
        for (matched, peer) in self.checked_progress.matched.iter_mut().zip(&leader.progress) {
            *matched = peer.matched;
        }
    }

    /// Remembers the entries of a node's log that no log had before.
    fn remember_entries(&mut self, node: &Raft) {
        // Entries that one step both appended and moved into a snapshot are unknown, except for the last one.
        let base = node.log.base();
        while (self.prefixes.len() as u64) < base.index.0 {
            let is_last = self.prefixes.len() as u64 + 1 == base.index.0;
            self.prefixes.push(if is_last { (base.term, base.digest) } else { (Term::default(), 0) });
        }
        // If the snapshot's term is new, a single voter has appended its first entries to the log that it had before.
        let seen = *self.last_seen(node);
        self.terms.remember_start(base.term, (seen.log_end.0, seen.last_term));
        let last = node.log.last_index();
        let first = new_entries(self, node).last().map_or(last.next(), |(index, ..)| index);
        for index in (first.0..=last.0).map(LogIndex) {
            let (Some(term), Some(digest)) = (node.log.term_at(index), node.log.digest_at(index)) else { continue };
            let before = LogIndex(index.0 - 1);
            self.terms.remember_start(term, (before, node.log.term_at(before).unwrap_or_default()));
            // Logs have no gaps, so `prefixes` grows by one entry at a time.
            if index.0 == self.prefixes.len() as u64 + 1 {
                self.prefixes.push((term, digest));
            } else if self.other_prefixes.get(&(index, term)).is_none() {
                self.other_prefixes.insert((index, term), digest);
            }
        }
    }

    /// Remembers the requests that clients sent in the last step.
    pub(in crate::raft) fn remember_requests(&mut self, context: &dyn StepContext<Raft>) {
        let committed = self.committed.len() as u64;
        context.new_requests(&mut |client, seq| self.requests[client.index()] = (seq, committed));
    }
}
