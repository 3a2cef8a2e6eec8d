//! The members of a cluster (paper, §6; dissertation, §4): who votes, and who only receives the log.
//!
//! Members change by an entry in the log. A node uses the latest such entry in its log, committed or not.
//!
//! - Adding or removing **one voter** is safe in one step, since any majority of the old voters overlaps with any
//!   majority of the new ones (dissertation, Figure 4.3).
//! - Any other change goes through a **joint configuration**. Until it ends, every decision needs a majority of the old
//!   voters *and* a majority of the new ones (dissertation, §4.3).

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::protocol::impl_part;
use crate::quorum::{VoteResult, joint_result, reached_by_majority, vote_result};
use crate::types::{LogIndex, MAX_NODES, NodeId, NodeSet};

/// The members of a cluster, as one entry of the log defines them.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default, Serialize, Deserialize)]
pub struct Members {
    /// The voters; in a joint configuration, the new ones.
    pub voters: NodeSet,
    /// In a joint configuration, the old voters. Otherwise empty.
    pub outgoing: NodeSet,
    /// Nodes that receive the log and do not vote.
    pub learners: NodeSet,
    /// Old voters that become learners when the joint configuration ends.
    pub demoted: NodeSet,
    /// Whether the joint configuration stays until an operator ends it. Otherwise the leader ends it as soon as it is
    /// committed.
    pub stays: bool,
}

impl Members {
    /// The first `count` nodes as voters, the members of a new cluster.
    pub(crate) fn first(count: u8) -> Self {
        Members { voters: NodeSet::first(count), ..Members::default() }
    }

    /// Whether this is a joint configuration.
    pub(crate) fn is_joint(&self) -> bool {
        !self.outgoing.is_empty()
    }

    /// All nodes that currently vote: in a joint configuration, the old and the new voters.
    pub(crate) fn electorate(&self) -> NodeSet {
        self.voters.or(self.outgoing)
    }

    /// All members, with and without a vote.
    pub(crate) fn all(&self) -> NodeSet {
        self.electorate().or(self.learners)
    }

    /// The sets of voters that each need a majority: one, or two in a joint configuration.
    pub(crate) fn quorums(&self) -> impl Iterator<Item = NodeSet> + use<> {
        std::iter::once(self.voters).chain(self.is_joint().then_some(self.outgoing))
    }

    /// The result of an election.
    pub(crate) fn vote_result(&self, granted: NodeSet, refused: NodeSet) -> VoteResult {
        let result_of = |voters| vote_result(voters, granted, refused);
        self.quorums().map(result_of).reduce(joint_result).unwrap_or(VoteResult::Pending)
    }

    /// Whether `nodes` include a majority of the voters, or both majorities of a joint configuration.
    pub(super) fn is_majority(&self, nodes: NodeSet) -> bool {
        self.vote_result(nodes, NodeSet::EMPTY) == VoteResult::Won
    }

    /// The highest value that a majority has reached, such as a `matchIndex`. In a joint configuration, both
    /// majorities.
    pub(crate) fn reached_by_majority<T: Ord + Copy + Default>(&self, value_of: impl Fn(NodeId) -> T) -> T {
        // An array, because this runs for every acknowledgement and should not allocate.
        let mut values = [T::default(); MAX_NODES as usize];
        let mut reached_among = |voters: NodeSet| {
            for (id, value) in voters.iter().zip(&mut values) {
                *value = value_of(id);
            }
            let count = values.len().min(voters.len() as usize);
            reached_by_majority(&values[..count])
        };
        let reached = reached_among(self.voters);
        if self.is_joint() { reached.min(reached_among(self.outgoing)) } else { reached }
    }

    /// The joint configuration between these members and new ones.
    #[must_use]
    pub(crate) fn joint_with(&self, voters: NodeSet, learners: NodeSet, stays: bool) -> Self {
        // A voter that becomes a learner still votes among the old voters, so it cannot be a learner yet.
        let demoted = learners.and(self.voters);
        Members { voters, outgoing: self.voters, learners: learners.minus(demoted), demoted, stays }
    }

    /// The members after a joint configuration has ended.
    #[must_use]
    pub(crate) fn after_joint(&self) -> Self {
        Members { voters: self.voters, learners: self.learners.or(self.demoted), ..Members::default() }
    }

    /// Whether a change to these voters needs a joint configuration: more than one voter changes, so a majority of the
    /// old voters need not overlap with one of the new voters.
    pub(crate) fn needs_joint(&self, voters: NodeSet) -> bool {
        let removed = self.voters.minus(voters);
        let added = voters.minus(self.voters);
        removed.len() + added.len() > 1
    }

    /// Whether a cluster can have these members. Checked when they arrive in a message.
    pub(crate) fn is_valid(&self) -> bool {
        let possible = (1..=MAX_NODES).map(NodeId).collect::<NodeSet>();
        let all_can_exist = self.all().minus(possible).is_empty();
        let no_learner_votes = self.learners.and(self.electorate()).is_empty();
        let only_old_voters_are_demoted = self.demoted.minus(self.outgoing).is_empty();
        all_can_exist && no_learner_votes && only_old_voters_are_demoted
    }
}

/// `n1 n2 n3`; with a learner `n1 n2 n3, learner n4`; joint `n1 n2 -> n1 n2 n3`.
impl fmt::Display for Members {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.is_joint() {
            write!(f, "{} -> ", self.outgoing)?;
        }
        write!(f, "{}", self.voters)?;
        let learners = self.learners.or(self.demoted);
        match learners.len() {
            0 => Ok(()),
            1 => write!(f, ", learner {learners}"),
            _ => write!(f, ", learners {learners}"),
        }
    }
}

impl_part!(Members);

/// Members, and the log index from which they are in effect.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) struct MembersSince {
    /// The entry that defines the members, or the last entry of the snapshot that does. Zero for the first members.
    pub index: LogIndex,
    pub members: Members,
}

/// All membership changes in a node's log, with their indexes. It changes together with the log.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct MembershipLog {
    /// The members at the beginning of the log, followed by one element for each entry that changes them. Never empty.
    changes: Vec<MembersSince>,
}

impl MembershipLog {
    /// The members at the beginning of a log, up to the entry at `base`.
    pub(super) fn new(base: LogIndex, members: Members) -> Self {
        MembershipLog { changes: vec![MembersSince { index: base, members }] }
    }

    /// The current members and the entry that defines them.
    pub(super) fn last(&self) -> &MembersSince {
        self.changes.last().expect("the members at the beginning of the log stay")
    }

    /// The members before the latest change, if known.
    pub(super) fn previous(&self) -> Option<&Members> {
        self.changes.iter().rev().nth(1).map(|change| &change.members)
    }

    /// The members according to the entries up to `index`, and the entry that defines them.
    pub(super) fn at(&self, index: LogIndex) -> &MembersSince {
        let latest = self.changes.iter().rev().find(|change| change.index <= index);
        // If the changes up to `index` are compacted, the oldest known members have to do.
        latest.unwrap_or(&self.changes[0])
    }

    /// The members at `index`, followed by those of each later change.
    pub(super) fn since(&self, index: LogIndex) -> impl Iterator<Item = &Members> {
        let later = self.changes.iter().filter(move |change| change.index > index);
        std::iter::once(self.at(index)).chain(later).map(|change| &change.members)
    }

    /// Whether a node may become a candidate: it is a voter, either now or if the changes after `commit` are lost. A
    /// node that has removed itself may have to lead until that change is committed (dissertation, §4.2.2).
    pub(super) fn lets_campaign(&self, id: NodeId, commit: LogIndex) -> bool {
        self.since(commit).any(|members| members.electorate().contains(id))
    }

    /// The entry that removed a node. `None` if it is still a member, or if the log does not show that it ever was.
    pub(super) fn removal_of(&self, id: NodeId) -> Option<LogIndex> {
        let last_as_member = self.changes.iter().rposition(|change| change.members.all().contains(id))?;
        self.changes.get(last_as_member + 1).map(|change| change.index)
    }

    /// How many changes there are after `index`.
    pub(super) fn count_after(&self, index: LogIndex) -> usize {
        self.changes.iter().filter(|change| change.index > index).count()
    }

    /// The entry at `index` changes the members.
    pub(super) fn push(&mut self, index: LogIndex, members: Members) {
        self.changes.push(MembersSince { index, members });
    }

    /// The entries after `after` were removed from the log.
    pub(super) fn truncate(&mut self, after: LogIndex) {
        let keep = self.changes.iter().take_while(|change| change.index <= after).count();
        // The members at the beginning of the log always stay.
        self.changes.truncate(keep.max(1));
    }

    /// The entries up to `to` were replaced by a snapshot.
    pub(super) fn compact(&mut self, to: LogIndex) {
        let compacted = self.changes.iter().take_while(|change| change.index <= to).count();
        // The last of them stays, as the members at the beginning of the log.
        self.changes.drain(..compacted.saturating_sub(1));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(ids: &[u8]) -> NodeSet {
        ids.iter().map(|&id| NodeId(id)).collect()
    }

    fn reached(members: Members, values: [u64; 5]) -> u64 {
        members.reached_by_majority(|id| values[id.index()])
    }

    #[test]
    fn a_joint_configuration_needs_a_majority_of_the_old_and_of_the_new_voters() {
        let joint = Members::first(3).joint_with(set(&[3, 4, 5]), set(&[]), false);
        assert_eq!(joint.vote_result(set(&[1, 2]), set(&[])), VoteResult::Pending, "the new voters have not voted");
        assert_eq!(joint.vote_result(set(&[1, 2, 4]), set(&[])), VoteResult::Pending);
        assert_eq!(joint.vote_result(set(&[1, 3, 4]), set(&[])), VoteResult::Won, "n3 counts on both sides");
        assert_eq!(joint.vote_result(set(&[1, 2, 3]), set(&[4, 5])), VoteResult::Lost);
        assert_eq!(reached(joint, [9, 9, 2, 1, 1]), 1);
        assert_eq!(reached(joint, [9, 1, 5, 7, 0]), 5);
        assert_eq!(reached(Members::first(3), [9, 1, 5, 7, 7]), 5, "other nodes do not count");
        assert_eq!(joint.after_joint(), Members { voters: set(&[3, 4, 5]), ..Members::default() });
    }

    #[test]
    fn a_voter_that_becomes_a_learner_votes_until_the_joint_configuration_ends() {
        let joint = Members::first(3).joint_with(set(&[1, 2]), set(&[3, 4]), true);
        assert_eq!((joint.learners, joint.demoted, joint.electorate()), (set(&[4]), set(&[3]), set(&[1, 2, 3])));
        let after = Members { voters: set(&[1, 2]), learners: set(&[3, 4]), ..Members::default() };
        assert_eq!(joint.after_joint(), after);
        assert_eq!(joint.to_string(), "n1 n2 n3 -> n1 n2, learners n3 n4");
    }

    #[test]
    fn removing_an_entry_restores_the_members_before_it() {
        let mut membership = MembershipLog::new(LogIndex::ZERO, Members::first(1));
        membership.push(LogIndex(3), Members::first(2));
        membership.push(LogIndex(5), Members::first(3));
        assert_eq!(membership.at(LogIndex(4)).members, Members::first(2));
        assert_eq!(*membership.last(), MembersSince { index: LogIndex(5), members: Members::first(3) });
        membership.truncate(LogIndex(4));
        assert_eq!(*membership.last(), MembersSince { index: LogIndex(3), members: Members::first(2) });
        membership.compact(LogIndex(3));
        assert_eq!((membership.at(LogIndex(0)).members, membership.changes.len()), (Members::first(2), 1));
    }
}
