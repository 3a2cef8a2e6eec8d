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

use crate::protocol::view::phrase;
use crate::protocol::{Invariant, NodeChange, StepContext};
use crate::raft::state::Role;
use crate::raft::{Disk, Log, Raft};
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

/// Stands for the digest of an entry that no check has seen, because the same step also moved it into a snapshot.
const UNKNOWN_DIGEST: u64 = 0;

/// For a claim of a [`Contradiction`](crate::protocol::Contradiction) that is not about an entry.
const NO_SLOT: u64 = 0;

/// A summary of all earlier states of a run, as far as the invariants need it.
#[derive(Clone, Debug, Default)]
pub struct InvariantState {
    /// The leader of each term.
    leader_of: SortedMap<Term, NodeId>,
    /// For each index from 1, the first entry that any log had there: its term and its digest.
    prefixes: PersistentVec<(Term, u64)>,
    /// The digests of other entries at the same indexes. Most indexes have none.
    other_prefixes: SortedMap<(LogIndex, Term), u64>,
    /// For each committed index from 1, the digest or [`UNKNOWN_DIGEST`].
    committed: PersistentVec<u64>,
    /// The terms of the committed entries whose digest is unknown.
    terms: TermHistory,
    /// The highest index that was known to be committed in each term. Contains only terms in which more was committed
    /// than in all earlier terms, so both numbers increase.
    committed_by_term: Vec<CommittedInTerm>,
    /// For each applied index from 1, the digest or [`UNKNOWN_DIGEST`].
    applied: PersistentVec<u64>,
    /// The last state of each node.
    nodes: [LastSeen; MAX_NODES as usize],
    /// The progress of the followers that is known to be correct.
    checked_progress: CheckedProgress,
    /// The latest request that each client has sent.
    requests: [SentRequest; MAX_CLIENTS as usize],
    /// The latest request of each client that any node has executed.
    executed: [ExecutedRequest; MAX_CLIENTS as usize],
    /// Whether a request was executed without a session.
    has_request_without_session: bool,
}

/// How many entries a node in `term` knew to be committed.
#[derive(Clone, Copy, Hash, Debug)]
struct CommittedInTerm {
    term: Term,
    count: u64,
}

#[derive(Clone, Copy, Hash, Debug, Default)]
struct SentRequest {
    /// The client's number for the request.
    seq: u64,
    /// How many entries were committed when the client sent it.
    committed: u64,
}

/// Ordered by `index` first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
struct ExecutedRequest {
    /// The entry that contains the request.
    index: LogIndex,
    /// The client's number for the request.
    seq: u64,
}

/// The last entry of a log. Its digest covers the whole log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
struct LogEnd {
    index: LogIndex,
    digest: u64,
}

/// What Leader Completeness was last checked for. It needs a new check if either part changes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
struct Leadership {
    term: Term,
    /// How many entries were known to be committed in earlier terms.
    committed_before: u64,
}

/// The last state of a node. A crash resets everything except `disk_term` and `disk_vote`.
#[derive(Clone, Copy, Debug, Default)]
struct LastSeen {
    log_end: LogEnd,
    /// The term of the last entry.
    last_term: Term,
    /// `None` unless the node was a leader.
    leadership: Option<Leadership>,
    /// The term on disk.
    disk_term: Term,
    /// The vote on disk.
    disk_vote: Option<NodeId>,
    /// The term in memory.
    term: Term,
    /// The index before the first entry of the log.
    log_base: LogIndex,
    /// The last index in the snapshot.
    snapshot_index: LogIndex,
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
    if digest == UNKNOWN_DIGEST {
        return true;
    }
    match log.digest_at(index) {
        Some(own) => own == digest,
        None => index < log.base().index,
    }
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

fn log_end(node: &Raft) -> LogEnd {
    LogEnd { index: node.log.last_index(), digest: node.log.last_digest() }
}

impl InvariantState {
    /// See [`crate::protocol::Protocol::skipped_invariant`].
    pub(in crate::raft) fn skipped_invariant(&self) -> Option<(&'static str, &'static str)> {
        let text = phrase::EXACTLY_ONCE_UNCHECKED.text;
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
        self.committed_by_term.iter().rev().find(|known| known.term < term).map_or(0, |known| known.count)
    }

    /// What a leader's log must be checked against now.
    fn leadership_of(&self, leader: &Raft) -> Leadership {
        Leadership { term: leader.term, committed_before: self.committed_before(leader.term) }
    }

    /// Remembers that a node in this term knows `count` entries to be committed.
    ///
    /// A node may learn this later than nodes in higher terms. Then the entries were committed earlier than it seemed,
    /// and the leaders of all terms in between must have them.
    fn remember_committed(&mut self, term: Term, count: u64) {
        let list = &mut self.committed_by_term;
        // A shortcut for the most frequent case: the latest term, and nothing new.
        if list.last().is_some_and(|known| known.term == term && known.count >= count) {
            return;
        }
        let first_later = list.partition_point(|known| known.term <= term);
        let known_by_this_term = list[..first_later].last();
        if known_by_this_term.is_some_and(|known| known.count >= count) {
            return;
        }

        // Terms and counts must both keep increasing. So the new element replaces one of the same term, and those of
        // later terms whose count is no higher.
        let has_same_term = known_by_this_term.is_some_and(|known| known.term == term);
        let start = if has_same_term { first_later - 1 } else { first_later };
        let outdated_later = list[first_later..].iter().take_while(|known| known.count <= count).count();
        list.drain(start..first_later + outdated_later);
        list.insert(start, CommittedInTerm { term, count });
    }

    /// Which parts of the node differ from its last state, as the bits of [`parts`].
    pub(in crate::raft) fn changed_parts(&self, change: &NodeChange<'_, Raft>) -> u32 {
        let seen = &self.nodes[change.node.index()];
        let disk = change.context.disk(change.node);
        let bit = |has_changed: bool, part: u32| if has_changed { part } else { 0 };
        let activity = bit(change.activity.sent, parts::SENT) | bit(change.activity.noted, parts::NOTED);
        let disk_changed = disk.term != seen.disk_term || disk.vote != seen.disk_vote;
        // A node that is down has nothing but its disk.
        let Some(node) = change.state() else { return activity | bit(disk_changed, parts::TERM_OR_VOTE) };

        let end = log_end(node);
        let log_changed = end != seen.log_end;
        let has_new_entries = log_changed && self.prefix(end.index, node.log.last_term()) != Some(end.digest);
        let snapshot_changed = node.log.base().index != seen.log_base || node.snapshot_index() != seen.snapshot_index;
        let leadership_changed = node.is_leader() && seen.leadership != Some(self.leadership_of(node));
        activity
            | bit(disk_changed || node.term != seen.term, parts::TERM_OR_VOTE)
            | bit(log_changed, parts::LOG)
            | bit(has_new_entries, parts::NEW_ENTRIES)
            | bit(node.commit != seen.commit, parts::COMMIT)
            | bit(node.applied != seen.applied, parts::APPLIED)
            | bit(snapshot_changed, parts::SNAPSHOT)
            // Any step of a leader counts. The check itself skips the followers that have not changed.
            | bit(node.is_leader(), parts::PROGRESS)
            | bit(leadership_changed, parts::LEADERSHIP)
    }

    /// The digest of the entry with this index and term, if any log ever had it.
    fn prefix(&self, index: LogIndex, term: Term) -> Option<u64> {
        match self.prefixes.get(position(index)?)? {
            (first, digest) if *first == term => Some(*digest),
            _ => self.other_prefixes.get(&(index, term)).copied(),
        }
    }

    /// The digest of the committed entries up to an index, or [`UNKNOWN_DIGEST`].
    fn committed_digest(&self, index: LogIndex) -> u64 {
        position(index).and_then(|position| self.committed.get(position)).copied().unwrap_or(UNKNOWN_DIGEST)
    }

    /// The digest of the applied entries up to an index, or [`UNKNOWN_DIGEST`].
    fn applied_digest(&self, index: LogIndex) -> u64 {
        position(index).and_then(|position| self.applied.get(position)).copied().unwrap_or(UNKNOWN_DIGEST)
    }

    /// The highest index that any node knew to be committed.
    pub(in crate::raft) fn last_committed(&self) -> LogIndex {
        LogIndex(self.committed.len() as u64)
    }

    /// Whether a log has the committed entry at an index.
    pub(in crate::raft) fn is_committed_in(&self, log: &Log, index: LogIndex) -> bool {
        if index > self.last_committed() {
            return false;
        }
        let digest = self.committed_digest(index);
        // Without a digest, the term identifies the entry (Log Matching).
        if digest == UNKNOWN_DIGEST
            && let Some(term) = log.term_at(index)
        {
            return self.terms.compacted_term(index) == Some(term);
        }
        has_prefix(log, index, digest)
    }

    /// Updates the summary after a step that changed a node. Call it after the checks, which compare the node with the
    /// summary as it was before the step.
    pub(in crate::raft) fn remember(&mut self, change: &NodeChange<'_, Raft>) {
        if change.activity.requested {
            self.remember_requests(change.context);
        }
        let changed = change.node.index();
        let has_changed = |any_of: u32| change.parts & any_of != 0;
        // The node's disk may have changed, so what a leader knows about it must be checked again.
        self.checked_progress.matched[changed] = LogIndex::ZERO;
        if has_changed(parts::TERM_OR_VOTE) {
            let disk = change.context.disk(change.node);
            self.nodes[changed].disk_term = disk.term;
            self.nodes[changed].disk_vote = disk.vote;
        }
        let Some(node) = change.state() else { return self.remember_crash(change.node) };

        self.nodes[changed].term = node.term;
        // This needs the previous end of the log, so it comes before that is updated.
        if has_changed(parts::NEW_ENTRIES | parts::SNAPSHOT) {
            self.remember_entries(node);
        }
        if has_changed(parts::LOG | parts::SNAPSHOT) {
            let seen = &mut self.nodes[changed];
            seen.log_end = log_end(node);
            seen.last_term = node.log.last_term();
            seen.log_base = node.log.base().index;
            seen.snapshot_index = node.snapshot_index();
        }
        if has_changed(parts::APPLIED) {
            sessions::remember(self, change, node);
            for index in self.applied.len() as u64 + 1..=node.applied.0 {
                self.applied.push(node.log.digest_at(LogIndex(index)).unwrap_or(UNKNOWN_DIGEST));
            }
            self.nodes[changed].applied = node.applied;
        }
        if has_changed(parts::COMMIT) {
            self.remember_committed_entries(node, change.context.disk(change.node));
            self.remember_committed(node.term, node.commit.0);
            self.nodes[changed].commit = node.commit;
        }
        self.remember_leadership(node);
    }

    /// Forgets the volatile state of a node that is down, so that its restart does not look like a step backward.
    fn remember_crash(&mut self, id: NodeId) {
        let seen = &mut self.nodes[id.index()];
        *seen = LastSeen { disk_term: seen.disk_term, disk_vote: seen.disk_vote, ..LastSeen::default() };
        if self.checked_progress.leader.is_some_and(|(leader, _)| leader == id) {
            self.checked_progress.leader = None;
        }
    }

    /// Remembers the digests of the entries that this node is the first to commit.
    fn remember_committed_entries(&mut self, node: &Raft, disk: &Disk) {
        let base = node.log.base();
        // If a scenario gave the node a snapshot, the given log has the entries in it, provided that both end alike.
        let given_log = disk.given().map(|given| &given.log);
        let given_log = given_log.filter(|log| log.digest_at(base.index) == Some(base.digest));
        for index in (self.committed.len() as u64 + 1..=node.commit.0).map(LogIndex) {
            let digest = node.log.digest_at(index).or_else(|| given_log?.digest_at(index));
            if digest.is_none() {
                self.terms.remember_compacted(index, base.term);
            }
            self.committed.push(digest.unwrap_or(UNKNOWN_DIGEST));
        }
    }

    /// Remembers whether the node leads, and if so its match indexes, which have just been checked.
    fn remember_leadership(&mut self, node: &Raft) {
        let Role::Leader(leader) = &node.role else {
            self.nodes[node.id.index()].leadership = None;
            return;
        };
        let was_leader_of_term = self.last_seen(node).leadership.is_some_and(|before| before.term == node.term);
        if !was_leader_of_term {
            self.leader_of.insert(node.term, node.id);
        }
        self.nodes[node.id.index()].leadership = Some(self.leadership_of(node));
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
            self.prefixes.push(if is_last { (base.term, base.digest) } else { (Term::default(), UNKNOWN_DIGEST) });
        }
        // If the snapshot's term is new, a single voter has appended its first entries to the log that it had before.
        let seen = *self.last_seen(node);
        self.terms.remember_start(base.term, (seen.log_end.index, seen.last_term));

        // `new_entries` goes backward, but `prefixes` must be filled from the front.
        let Some((first_new, ..)) = new_entries(self, node).last() else { return };
        for index in (first_new.0..=node.log.last_index().0).map(LogIndex) {
            let Some(term) = node.log.term_at(index) else { continue };
            let Some(digest) = node.log.digest_at(index) else { continue };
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
        context.new_requests(&mut |client, seq| self.requests[client.index()] = SentRequest { seq, committed });
    }
}
