//! A node in a real server. It follows the same rules, but the server has the state machine: the server applies the
//! committed entries, and it encodes snapshots while the node goes on (dissertation, §5.1.1).

use std::iter::once;
use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::{Effect, Effects, Input, Protocol};
use crate::raft::progress::ProgressState;
use crate::raft::state::Role;
use crate::raft::{Base, Config, Disk, Entry, InstallSnapshot, Log, Members, Raft, Snapshot, Write};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// A node with its configuration and its effects.
pub(crate) struct Hosted {
    pub node: Raft,
    pub config: Config,
    out: Effects<Raft>,
}

impl Hosted {
    /// Starts a node that knows the entries on `disk` to be committed up to `commit`. As a leader, it begins each term
    /// with `noop`.
    pub(crate) fn start(id: NodeId, config: Config, disk: &Disk, commit: LogIndex, noop: Arc<Request>) -> Hosted {
        let mut out = Effects::without_notes();
        let mut node = Raft { hosted_noop: Some(noop), ..Raft::start(id, &config, disk, &mut out) };
        node.advance_commit(&config, commit, &mut out);
        Hosted { node, config, out }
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
        self.node.membership.at(self.node.commit).members
    }

    pub(crate) fn snapshot(&self) -> Option<&Snapshot> {
        self.node.snapshot.as_deref()
    }

    /// A follower's `matchIndex`. Zero unless this node leads.
    pub(crate) fn matched(&self, id: NodeId) -> LogIndex {
        if let Role::Leader(leader) = &self.node.role { leader.matched(id) } else { LogIndex::ZERO }
    }

    /// The snapshot that this leader is sending to a follower.
    pub(crate) fn snapshot_for(&self, id: NodeId) -> Option<&Snapshot> {
        if let ProgressState::Snapshot { snapshot, .. } = &self.node.progress_of_target(id)?.state {
            Some(snapshot)
        } else {
            None
        }
    }

    /// How many of the entries that a new snapshot covers must stay in the log, so that `followers` can do without it.
    pub(crate) fn entries_needed_by(&self, followers: NodeSet, snapshot: &Snapshot) -> u64 {
        self.node.entries_needed_by(&self.config, followers, snapshot)
    }

    pub(crate) fn has_committed_in_term(&self) -> bool {
        self.node.has_committed_in_term()
    }

    /// The entry that defines the current members, or that of a later snapshot. Zero if no entry has ever named
    /// the members, which are then the founders.
    pub(crate) fn members_index(&self) -> LogIndex {
        self.node.membership.last().index
    }

    /// Appends an entry that repeats the current members. Returns false unless this node leads and could start a
    /// membership change now.
    pub(crate) fn repeat_members(&mut self) -> bool {
        let is_change_pending = self.members_index() > self.commit();
        let is_ready = self.node.is_leader() && self.has_committed_in_term();
        if !is_ready || is_change_pending || self.is_transferring() {
            return false;
        }
        self.node.propose_members(&self.config, self.members(), &mut self.out);
        true
    }

    pub(crate) fn is_transferring(&self) -> bool {
        matches!(&self.node.role, Role::Leader(leader) if leader.transfer.is_some())
    }

    /// Whether a follower's answer to a new round says that its log ends before entries that it has acknowledged.
    pub(crate) fn has_lost_its_log(&self, id: NodeId, round: u64, last: LogIndex) -> bool {
        let Role::Leader(leader) = &self.node.role else { return false };
        // A delayed answer to an earlier round may name a shorter log without anything being lost.
        let is_new_round = leader.progress.get(id.index()).is_some_and(|peer| round > peer.round);
        let lacks_acknowledged_entries = last < leader.matched(id);
        is_new_round && lacks_acknowledged_entries && self.members().all().contains(id)
    }

    /// Whether this follower's log ends before `index`, which its current leader says it has acknowledged. Then it has
    /// lost data, and cannot recover by itself: within a term, a leader never sends acknowledged entries again.
    pub(crate) fn lacks_acknowledged(&self, leader: NodeId, term: Term, index: LogIndex) -> bool {
        let is_current_leader = self.leader() == Some(leader) && self.term() == term;
        is_current_leader && self.log().last_index() < index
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
        if let Some(leader) = self.node.as_leader() {
            for peer in &mut leader.progress {
                if matches!(&peer.state, ProgressState::Snapshot { snapshot, .. } if snapshot.index < base) {
                    peer.start_probe();
                }
            }
        }
        is_newer
    }

    /// If this part would complete a snapshot, returns what `inspect` makes of its data. The node can't decode that
    /// data, and would install it whatever it is. Also reserves memory for the part.
    pub(crate) fn inspect_snapshot<T>(&mut self, part: &InstallSnapshot, inspect: fn(&[u8]) -> T) -> Option<T> {
        /// The buffer grows by at most this many times the bytes that have arrived.
        const MAX_GROWTH: usize = 16;
        let mut no_data = Vec::new();
        let data = match &mut self.node.incoming_snapshot {
            Some(incoming) if incoming.is_snapshot_of(part) => &mut incoming.data,
            _ => &mut no_data,
        };
        let received = data.len();
        let with_part = received + part.part.len();
        let total = usize::try_from(part.total).unwrap_or(usize::MAX);
        if data.capacity() < with_part {
            // Doubling would copy all of a large snapshot once more. Reserving the total at once is not safe either,
            // since it is only what a peer claims.
            data.reserve_exact((total - received).min(MAX_GROWTH * received));
        }

        let completes_snapshot = part.offset == received as u64 && with_part == total;
        if !completes_snapshot {
            return None;
        }
        // Try the part in place, which avoids a copy of the snapshot. The node appends it for good when it handles it.
        data.extend_from_slice(&part.part);
        let result = inspect(data);
        data.truncate(received);
        Some(result)
    }
}

impl Log {
    /// The entries after the base, each with its index.
    pub(crate) fn numbered_entries(&self) -> impl Iterator<Item = (LogIndex, &Entry)> {
        let indexes = (self.base().index.0 + 1..=self.last_index().0).map(LogIndex);
        indexes.filter_map(|index| Some((index, self.get(index)?)))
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
                // The entries must continue the log without a gap.
                let Some(previous_term) = self.log.term_at(*after) else { return false };
                let is_new_term_later = term.is_none_or(|term| (self.term.0 + 1..STORED_LIMIT).contains(&term.0));
                // Terms never decrease along the log, and none is later than the node's own.
                let entry_terms = entries.iter().map(|entry| entry.term);
                let node_term = term.unwrap_or(self.term);
                let are_terms_in_order = once(previous_term).chain(entry_terms).chain(once(node_term)).is_sorted();
                let are_members_valid = entries.iter().filter_map(Entry::members).all(Members::is_valid);
                after.0 < STORED_LIMIT && is_new_term_later && are_terms_in_order && are_members_valid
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
