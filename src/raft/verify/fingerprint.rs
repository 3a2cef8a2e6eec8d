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
use crate::raft::state::Role;
use crate::raft::{Config, Disk, InvariantState, Members, Message, Raft, Timer};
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

    /// All nodes, if all of them run, the members have never changed, no node has a priority, and no leader is
    /// handing over.
    fn interchangeable(config: &Config, nodes: &[Option<Raft>]) -> Vec<NodeSet> {
        let first = Members::first(config.nodes);
        let is_unchanged = |node: &Raft| node.membership.count_after(LogIndex::ZERO) == 0 && *node.members() == first;
        // The disk of a node that is down may contain other members.
        let all_unchanged = nodes.len() == usize::from(config.nodes)
            && nodes.iter().all(|node| node.as_ref().is_some_and(is_unchanged));
        // These options keep node IDs in waiting requests.
        let has_ids_in_requests =
            config.reads == Read::Follower || config.forwarding || config.has_bug(RaftBug::ReadIndexAcksKeyedByCaller);
        // A transfer names its target, which `fold_names` does not rename.
        let hands_over = |node: &Raft| matches!(&node.role, Role::Leader(leader) if leader.transfer.is_some());
        let has_transfer = nodes.iter().flatten().any(hands_over);
        if all_unchanged && config.priority.is_empty() && !has_ids_in_requests && !has_transfer {
            vec![NodeSet::first(config.nodes)]
        } else {
            Vec::new()
        }
    }

    /// Hashes all but `vote`, the known leader, a candidate's answers and a leader's `progress` and `catching_up`,
    /// which `fold_names` renames. Other fields that name nodes, such as a leader's `transfer`, `removed` and
    /// `rejoined`, are hashed here without renaming, so no nodes may be interchangeable while those are in use.
    /// `unflushed` is the number of this node's writes that are not on disk yet.
    fn fold_node(&self, unflushed: u64, hasher: &mut StableHasher) {
        (self.term, &self.log, &self.snapshot, &self.membership).hash(hasher);
        (self.flushed, self.commit, self.applied).hash(hasher);
        (self.heard_leader_recently, self.priority_refusals).hash(hasher);
        (&self.state_machine, &self.incoming_snapshot, &self.follower_reads).hash(hasher);
        // These are not members, so no renaming concerns them.
        if !self.non_members_to_notify.is_empty() {
            self.non_members_to_notify.hash(hasher);
        }
        // It matters which of the unflushed writes contains the term, but not how long ago a flushed one was.
        let writes_since_term = self.writes.started - self.writes.term_and_vote;
        hasher.fold(writes_since_term.min(unflushed));

        // The first number tells the roles apart.
        match &self.role {
            Role::Follower { .. } => hasher.fold(0),
            Role::Candidate(candidate) => (1u8, candidate.pre, candidate.leadership_transfer).hash(hasher),
            Role::Leader(leader) => {
                (2u8, &leader.removed, leader.uncommitted_own, leader.clock).hash(hasher);
                (leader.round, leader.heartbeat_round, leader.confirmed_round).hash(hasher);
                (&leader.leases, leader.sent_timeout_now, &leader.reads, &leader.acks_by_client).hash(hasher);
                (&leader.transfer, &leader.held).hash(hasher);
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
            Role::Leader(leader) => {
                let followers = NodeId::all(u8::MAX).zip(&leader.progress).filter(|(id, _)| *id != self.id);
                let hashes = followers.map(|(id, progress)| StableHasher::of(&(names.of(id), progress)));
                // A sum does not depend on the order of the followers, which the renaming changes.
                hasher.fold(hashes.fold(0, u64::wrapping_add));
                if !leader.catching_up.is_empty() {
                    let hashes = leader.catching_up.iter().map(|(id, at)| StableHasher::of(&(names.of(*id), at)));
                    hasher.fold(hashes.fold(0, u64::wrapping_add));
                }
            }
        }
    }

    fn fold_disk(disk: &Disk, hasher: &mut StableHasher) {
        let Disk { term, vote: _, log, snapshot, torn, given } = disk;
        (term, log, snapshot, torn).hash(hasher);
        if let Some(given) = given {
            given.members.hash(hasher);
        }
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
        // A crash can take the node back to the term on its disk, but no further.
        let durable_term = self.term.min(disk.term);
        let is_earlier_term = message.term() < durable_term;
        let is_same_term = message.term() == durable_term;
        match message {
            // A granted pre-vote names the term after the candidate's, so it is out of date one term sooner.
            Message::RequestVoteReply { pre: true, granted, .. } => *granted && (is_earlier_term || is_same_term),
            Message::RequestVoteReply { pre: false, .. } => is_earlier_term || (is_same_term && !self.is_candidate()),
            Message::AppendEntriesReply { .. } | Message::InstallSnapshotReply { .. } => {
                let is_follower = matches!(self.role, Role::Follower { .. });
                is_earlier_term || (is_same_term && is_follower)
            }
            Message::TimeoutNow { .. } | Message::ReadIndexReply { .. } => is_earlier_term,
            _ => false,
        }
    }

    /// Messages of an earlier term, and vote requests of the current term if another candidate already has the vote.
    fn is_stale(&self, disk: &Disk, from: NodeId, message: &Message) -> bool {
        // Term and vote count only as far as they are on disk, because a crash would undo the rest.
        let durable_term = self.term.min(disk.term);
        let is_for_other = |vote: Option<NodeId>| vote.is_some_and(|candidate| candidate != from);
        let has_voted_for_other = self.term == disk.term && is_for_other(self.vote) && is_for_other(disk.vote);
        let asks_for_current_vote =
            matches!(message, Message::RequestVote(request) if !request.pre && request.term == durable_term);
        message.term() < durable_term || (asks_for_current_vote && has_voted_for_other)
    }
}

/// Hashes the new name of a node, or 0 for no node.
fn fold_name(id: Option<NodeId>, names: &Renaming, hasher: &mut StableHasher) {
    hasher.write_u8(id.map_or(0, |id| names.of(id).0));
}
