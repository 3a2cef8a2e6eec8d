//! Counting votes and replicas.
//!
//! Without injected bugs these functions do the same as those of [`Members`]. They exist because several bugs change
//! how a majority is counted.

use crate::quorum::{VoteResult, joint_result, majority, reached_by, vote_result_with};
use crate::raft::bugs::RaftBug;
use crate::raft::{Config, Members};
use crate::types::{LogIndex, MAX_NODES, NodeId, NodeSet};

/// The answers that a candidate has received.
#[derive(Clone, Copy, Default)]
pub(in crate::raft) struct Votes {
    pub granted: NodeSet,
    pub refused: NodeSet,
    /// Empty unless the bug `count_duplicate_votes` is on.
    pub counted_twice: NodeSet,
}

impl Votes {
    /// How many votes the candidate has from these voters.
    pub(in crate::raft) fn granted_among(&self, voters: NodeSet) -> u32 {
        self.granted.and(voters).len() + self.counted_twice.and(voters).len()
    }
}

impl Config {
    /// How many of these voters must agree: a majority.
    pub(in crate::raft) fn quorum_size(&self, voters: NodeSet) -> u32 {
        let count = voters.len();
        if self.has_bug(RaftBug::HalfQuorum) { (count / 2).max(1) } else { majority(count) }
    }

    /// The result of an election. In a joint configuration, the candidate must win among the old and the new voters.
    pub(in crate::raft) fn vote_result(&self, members: &Members, votes: Votes) -> VoteResult {
        if !self.bugs.any() {
            return members.vote_result(votes.granted, votes.refused);
        }
        let result_among = |voters: NodeSet| {
            let granted = votes.granted_among(voters);
            let refused = votes.refused.and(voters).len();
            vote_result_with(self.quorum_size(voters), voters.len(), granted, refused)
        };
        members.quorums().map(result_among).reduce(joint_result).unwrap_or(VoteResult::Pending)
    }

    /// Whether `nodes` include a majority of the voters, or both majorities of a joint configuration.
    pub(in crate::raft) fn is_majority(&self, members: &Members, nodes: NodeSet) -> bool {
        self.vote_result(members, Votes { granted: nodes, ..Votes::default() }) == VoteResult::Won
    }

    /// The highest value that a majority has reached. In joint consensus: that both majorities have reached.
    pub(in crate::raft) fn reached_by_majority<T: Ord + Copy + Default>(
        &self,
        members: &Members,
        value_of: impl Fn(NodeId) -> T,
    ) -> T {
        if !self.bugs.any() {
            return members.reached_by_majority(value_of);
        }
        self.reached_with_bugs(members, NodeSet::EMPTY, value_of)
    }

    /// The highest entry that a majority has, so that the leader may commit it. `match_index` returns the highest entry
    /// that a node is known to have.
    pub(in crate::raft) fn majority_match_index(
        &self,
        members: &Members,
        leader: NodeId,
        match_index: impl Fn(NodeId) -> LogIndex,
    ) -> LogIndex {
        if !self.bugs.any() {
            return members.reached_by_majority(match_index);
        }
        let mut wrongly_counted = NodeSet::EMPTY;
        if self.has_bug(RaftBug::LearnersInQuorum) {
            wrongly_counted = wrongly_counted.or(members.learners);
        }
        if self.has_bug(RaftBug::RemovedLeaderCountsItself) {
            wrongly_counted = wrongly_counted.with(leader);
        }
        self.reached_with_bugs(members, wrongly_counted, match_index)
    }

    /// The highest value that a quorum has reached. The nodes in `wrongly_counted` count toward the quorum as if they
    /// were voters, but do not increase its size.
    fn reached_with_bugs<T: Ord + Copy + Default>(
        &self,
        members: &Members,
        wrongly_counted: NodeSet,
        value_of: impl Fn(NodeId) -> T,
    ) -> T {
        let reached_among = |voters: NodeSet| {
            let counted = voters.or(wrongly_counted);
            // An array, because this runs for every acknowledgement and should not allocate.
            let mut values = [T::default(); MAX_NODES as usize];
            for (id, value) in counted.iter().zip(&mut values) {
                *value = value_of(id);
            }
            let count = values.len().min(counted.len() as usize);
            reached_by(self.quorum_size(voters) as usize, &values[..count])
        };
        members.quorums().map(reached_among).min().unwrap_or_default()
    }
}
