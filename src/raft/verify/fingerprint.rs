//! Hashes the state of a node for the model checker. Two states with the same hash must have the same future, except
//! for time, which the model checker ignores.
//!
//! Left out are `election_attempts`, which only affects the length of timeouts, and absolute write numbers. Node IDs
//! occur in votes, in the known leader, and in what candidates and leaders know of the others. Logs contain none, since
//! symmetry is off once the members have changed.

use std::hash::{Hash, Hasher};

use crate::kv::Read;
use crate::protocol::explore::{Explorable, TimerKind};
use crate::raft::bugs::RaftBug;
use crate::raft::state::{Candidate, Leader, Role, Timer};
use crate::raft::{Config, Disk, InvariantState, Members, Message, Raft};
use crate::rng::StableHasher;
use crate::types::{LogIndex, NodeId, NodeSet, Renaming};

/// Injected bugs that count late or unexpected answers. With them, no answer is obsolete.
const BUGS_IN_COUNTING_ANSWERS: [RaftBug; 4] = [
    RaftBug::CountDuplicateVotes,
    RaftBug::CountVotesOfOldTerm,
    RaftBug::HigherTermStayLeader,
    RaftBug::ReadIndexAcksKeyedByCaller,
];

impl Explorable for Raft {
    fn timer_kind(timer: Timer) -> TimerKind {
        match timer {
            Timer::Election => TimerKind::Epoch,
            Timer::Heartbeat | Timer::Retry | Timer::Quorum => TimerKind::Repeat,
            Timer::Quiet | Timer::Transfer | Timer::LeaseA | Timer::LeaseB => TimerKind::Expiry,
        }
    }

    /// All nodes, if all of them run, the members have never changed, and no node has a priority.
    fn interchangeable(config: &Config, nodes: &[Option<Raft>]) -> Vec<NodeSet> {
        let first = Members::first(config.nodes);
        let is_unchanged = |node: &Raft| node.membership.count_after(LogIndex::ZERO) == 0 && *node.members() == first;
        // The disk of a node that is down may contain other members.
        let all_unchanged = nodes.len() == usize::from(config.nodes)
            && nodes.iter().all(|node| node.as_ref().is_some_and(is_unchanged));
        // These options keep node IDs in waiting requests.
        let has_other_ids =
            config.reads == Read::Follower || config.forwarding || config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller);
        if all_unchanged && config.priority.is_empty() && !has_other_ids {
            vec![NodeSet::first(config.nodes)]
        } else {
            Vec::new()
        }
    }

    fn fold_node(&self, unflushed: u64, hasher: &mut StableHasher) {
        let Raft {
            id: _, vote: _, election_attempts: _, term, log, snapshot, membership, flushed, writes, role, ..
        } = self;
        let Raft { commit, applied, state_machine, heard_leader_recently, priority_refusals, .. } = self;
        let Raft { incoming_snapshot, follower_reads, untold, .. } = self;
        (term, log, snapshot, membership, flushed, commit, applied, heard_leader_recently, priority_refusals)
            .hash(hasher);
        (state_machine, incoming_snapshot, follower_reads).hash(hasher);
        // These are not members, so no renaming concerns them.
        if !untold.is_empty() {
            untold.hash(hasher);
        }
        // How many writes ago the term was written; irrelevant once it is on disk.
        hasher.fold((writes.started - writes.term_and_vote).min(unflushed));
        match role {
            Role::Follower { .. } => hasher.fold(0),
            Role::Candidate(Candidate { pre, leadership_transfer, .. }) => {
                (1u8, pre, leadership_transfer).hash(hasher);
            }
            Role::Leader(leader) => {
                let Leader { progress: _, removed, uncommitted_own, clock, leases, .. } = &**leader;
                let Leader { round, heartbeat_round, confirmed_round, .. } = &**leader;
                let Leader { sent_timeout_now, reads, acks_by_client, transfer, held, .. } = &**leader;
                (2u8, removed, uncommitted_own, clock, round, heartbeat_round, confirmed_round, leases).hash(hasher);
                (sent_timeout_now, reads, acks_by_client, transfer, held).hash(hasher);
                if !leader.rejoined.is_empty() {
                    leader.rejoined.hash(hasher);
                }
            }
        }
    }

    fn fold_names(&self, names: &Renaming, hasher: &mut StableHasher) {
        fold_name(self.vote, names, hasher);
        match &self.role {
            Role::Follower { leader } => fold_name(*leader, names, hasher),
            Role::Candidate(candidate) => {
                let answers = [candidate.granted, candidate.refused, candidate.counted_twice()];
                answers.map(|nodes| names.of_all(nodes)).hash(hasher);
            }
            // A sum does not depend on the order of the followers, which the renaming changes.
            Role::Leader(leader) => hasher.fold(
                NodeId::all(u8::MAX)
                    .zip(&leader.progress)
                    .filter(|(id, _)| *id != self.id)
                    .map(|(id, progress)| StableHasher::of(&(names.of(id), progress)))
                    .fold(0, u64::wrapping_add),
            ),
        }
    }

    fn fold_disk(disk: &Disk, hasher: &mut StableHasher) {
        let Disk { term, vote: _, log, snapshot, torn, given } = disk;
        (term, log, snapshot, torn).hash(hasher);
        given.iter().for_each(|given| given.members.hash(hasher));
    }

    fn fold_disk_names(disk: &Disk, names: &Renaming, hasher: &mut StableHasher) {
        fold_name(disk.vote, names, hasher);
    }

    fn fold_invariant_state(past: &InvariantState, hasher: &mut StableHasher) {
        past.fold(hasher);
    }

    fn fold_invariant_state_names(past: &InvariantState, names: &Renaming, hasher: &mut StableHasher) {
        past.fold_names(names, hasher);
    }

    /// Answers are obsolete if the node and its disk are in a later term. Answers of the current term are obsolete if
    /// the node no longer waits for them, since it cannot become a candidate or the leader of the same term again.
    /// Requests are never obsolete, because the node answers them. Neither are refused pre-votes, which count in any
    /// term.
    fn is_obsolete(&self, config: &Config, disk: &Disk, message: &Message) -> bool {
        if BUGS_IN_COUNTING_ANSWERS.iter().any(|bug| config.has_bug(*bug)) {
            return false;
        }
        let known = self.term.min(disk.term);
        match message {
            Message::RequestVoteReply { pre: true, granted, term } => *granted && *term <= known,
            Message::RequestVoteReply { pre: false, term, .. } => {
                *term < known || *term == known && !matches!(self.role, Role::Candidate(Candidate { pre: false, .. }))
            }
            Message::AppendEntriesReply { term, .. } | Message::InstallSnapshotReply { term, .. } => {
                *term < known || *term == known && matches!(self.role, Role::Follower { .. })
            }
            Message::TimeoutNow { term } | Message::ReadIndexReply { term, .. } => *term < known,
            _ => false,
        }
    }

    /// Messages of an earlier term, and vote requests of the current term if another candidate already has the vote.
    fn is_stale(&self, disk: &Disk, from: NodeId, message: &Message) -> bool {
        let term = message.term();
        let known = self.term.min(disk.term);
        let is_for_other = |vote: Option<NodeId>| vote.is_some_and(|candidate| candidate != from);
        let has_voted = self.term == disk.term && is_for_other(self.vote) && is_for_other(disk.vote);
        let is_vote_request = matches!(message, Message::RequestVote(request) if !request.pre);
        term < known || term == known && is_vote_request && has_voted
    }
}

fn fold_name(id: Option<NodeId>, names: &Renaming, hasher: &mut StableHasher) {
    hasher.write_u8(id.map_or(0, |id| names.of(id).0));
}
