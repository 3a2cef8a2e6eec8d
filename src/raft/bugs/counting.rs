//! Counting votes and copies of entries.
//!
//! Without injected bugs these functions do the same as those of [`Members`]. They exist because several bugs change
//! how a majority is counted.

use crate::quorum::{VoteResult, joint_result, majority, reached_by, vote_result_with};
use crate::raft::bugs::RaftBug;
use crate::raft::{Config, Members};
use crate::types::{LogIndex, MAX_NODES, NodeId, NodeSet};

impl Config {
    /// How many of these voters must agree: a majority.
    pub(in crate::raft) fn quorum_size(&self, voters: NodeSet) -> u32 {
        let count = voters.len();
        if self.has_bug(RaftBug::HalfQuorum) { (count / 2).max(1) } else { majority(count) }
    }

    /// The result of a vote among the members. With the bug `count_duplicate_votes`, the votes of the nodes in `twice`
    /// count twice.
    pub(in crate::raft) fn vote_result(
        &self,
        members: &Members,
        (granted, twice): (NodeSet, NodeSet),
        refused: NodeSet,
    ) -> VoteResult {
        if !self.bugs.any() {
            return members.vote_result(granted, refused);
        }
        let result = |voters: NodeSet| {
            let votes = granted.and(voters).len() + twice.and(voters).len();
            vote_result_with(self.quorum_size(voters), voters.len(), votes, refused.and(voters).len())
        };
        members.quorums().map(result).reduce(joint_result).unwrap_or(VoteResult::Pending)
    }

    /// The highest value that a majority has reached. In joint consensus: that both majorities have reached.
    pub(in crate::raft) fn reached_by_majority<T: Ord + Copy + Default>(
        &self,
        members: &Members,
        value_of: impl Fn(NodeId) -> T,
    ) -> T {
        match self.bugs.any() {
            true => self.reached_with(members, NodeSet::EMPTY, value_of),
            false => members.reached_by_majority(value_of),
        }
    }

    /// The highest entry that a majority has, so that the leader may commit it. `match_index` returns the highest entry
    /// that a node is known to have.
    pub(in crate::raft) fn majority_match_index(
        &self,
        members: &Members,
        leader: NodeId,
        match_index: impl Fn(NodeId) -> LogIndex,
    ) -> LogIndex {
        let mut extra = NodeSet::EMPTY;
        if self.has_bug(RaftBug::LearnersInQuorum) {
            extra = extra.or(members.learners);
        }
        if self.has_bug(RaftBug::RemovedLeaderCountsItself) {
            extra = extra.with(leader);
        }
        match self.bugs.any() {
            true => self.reached_with(members, extra, match_index),
            false => members.reached_by_majority(match_index),
        }
    }

    /// The highest value that enough nodes have reached, if the nodes in `extra` count in addition to the voters.
    fn reached_with<T: Ord + Copy + Default>(
        &self,
        members: &Members,
        extra: NodeSet,
        value_of: impl Fn(NodeId) -> T,
    ) -> T {
        let reached = |voters: NodeSet| {
            let mut values = [T::default(); MAX_NODES as usize];
            let counted = voters.or(extra);
            counted.iter().zip(values.iter_mut()).for_each(|(id, value)| *value = value_of(id));
            reached_by(self.quorum_size(voters) as usize, &values[..(counted.len() as usize).min(values.len())])
        };
        members.quorums().map(reached).min().unwrap_or_default()
    }
}
