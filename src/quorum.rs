//! Majorities: how many nodes one needs, whether a vote is won, and which value a majority has reached.
//!
//! ```text
//!   match index of    n1  n2  n3  n4  n5        sorted, highest first
//!                      7   7   4   3   0   -->    7   7  [4]  3   0
//!                                                        ^
//!                             the 3rd of 5: a majority has at least 4
//! ```
//!
//! Two majorities of the same nodes always have a node in common. Every consensus protocol relies on this: a new leader
//! that asks a majority reaches at least one node that knows what an earlier majority decided.

use crate::types::NodeSet;

/// The size of a majority of `count` nodes: more than half.
pub(crate) fn majority(count: u32) -> u32 {
    count / 2 + 1
}

/// The highest value that a majority has reached. `reached` has one value for each voter; without voters the result is
/// zero.
///
/// In Raft, if `reached` are the match indexes of the voters, this is the highest log entry that a majority has. The
/// leader may commit it only if the entry is from its current term (§5.4.2).
pub(crate) fn reached_by_majority<T: Ord + Copy + Default>(reached: &[T]) -> T {
    reached_by(reached.len() / 2 + 1, reached)
}

/// The highest value that at least `needed` voters have reached, or zero if there are fewer voters.
pub(crate) fn reached_by<T: Ord + Copy + Default>(needed: usize, reached: &[T]) -> T {
    // There are only a few voters, so counting for each value is faster than sorting.
    let mut highest: Option<&T> = None;
    for value in reached {
        if highest.is_some_and(|highest| value <= highest) {
            continue;
        }
        let voters_that_reached_it = reached.iter().filter(|other| *other >= value).count();
        if voters_that_reached_it >= needed {
            highest = Some(value);
        }
    }
    highest.copied().unwrap_or_default()
}

/// The result of a vote so far.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum VoteResult {
    /// A majority has voted yes.
    Won,
    /// So many have voted no that a majority can no longer vote yes.
    Lost,
    /// More votes are needed to decide.
    Pending,
}

/// The result of a vote among `voters`. Votes of other nodes do not count.
pub(crate) fn vote_result(voters: NodeSet, granted: NodeSet, refused: NodeSet) -> VoteResult {
    vote_result_with(majority(voters.len()), voters.len(), granted.and(voters).len(), refused.and(voters).len())
}

/// The result of a vote that needs `needed` votes, from the number of voters and of their votes so far.
pub(crate) fn vote_result_with(needed: u32, voters: u32, granted: u32, refused: u32) -> VoteResult {
    if granted >= needed {
        VoteResult::Won
    } else if refused + needed > voters {
        VoteResult::Lost
    } else {
        VoteResult::Pending
    }
}

/// The result of two votes that must both be won, as in joint consensus (dissertation §4.3).
pub(crate) fn joint_result(first: VoteResult, second: VoteResult) -> VoteResult {
    match (first, second) {
        (VoteResult::Lost, _) | (_, VoteResult::Lost) => VoteResult::Lost,
        (VoteResult::Won, VoteResult::Won) => VoteResult::Won,
        _ => VoteResult::Pending,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::NodeId;

    #[test]
    fn a_majority_is_more_than_half() {
        let sizes: Vec<u32> = (1..=9).map(majority).collect();
        assert_eq!(sizes, [1, 2, 2, 3, 3, 4, 4, 5, 5]);
    }

    #[test]
    fn a_majority_has_reached_the_returned_value() {
        for (reached, expected) in [
            (vec![], 0u64),
            (vec![1], 1),
            (vec![2, 1], 1),
            (vec![2, 2], 2),
            (vec![2, 1, 1], 1),
            (vec![2, 1, 2], 2),
            (vec![2, 1, 1, 2], 1),
            (vec![2, 1, 2, 2], 2),
            (vec![7, 7, 4, 3, 0], 4),
        ] {
            assert_eq!(reached_by_majority(&reached), expected, "reached {reached:?}");
        }
    }

    #[test]
    fn any_two_majorities_have_a_node_in_common() {
        for count in 1..=7u8 {
            let sets: Vec<NodeSet> = (0u32..1 << count)
                .map(|bits| NodeId::all(count).filter(|id| bits & 1 << (id.0 - 1) != 0).collect())
                .collect();
            let won = |set: &&NodeSet| vote_result(NodeSet::first(count), **set, NodeSet::EMPTY) == VoteResult::Won;
            for a in sets.iter().filter(won) {
                for b in sets.iter().filter(won) {
                    assert!(!a.and(*b).is_empty(), "{a:?} and {b:?} of {count} nodes have no node in common");
                }
            }
        }
    }

    #[test]
    fn a_vote_is_lost_when_it_can_no_longer_be_won() {
        let set = |ids: &[u8]| ids.iter().map(|&n| NodeId(n)).collect::<NodeSet>();
        let five = NodeSet::first(5);
        assert_eq!(vote_result(five, set(&[1, 2]), set(&[3, 4])), VoteResult::Pending);
        assert_eq!(vote_result(five, set(&[1, 2]), set(&[3, 4, 5])), VoteResult::Lost);
        assert_eq!(vote_result(five, set(&[1, 2, 3]), set(&[4, 5])), VoteResult::Won);
        assert_eq!(vote_result(NodeSet::first(4), set(&[1, 2]), set(&[3])), VoteResult::Pending);
        assert_eq!(vote_result(NodeSet::first(4), set(&[1, 2]), set(&[3, 4])), VoteResult::Lost);
        assert_eq!(
            vote_result(NodeSet::first(3), set(&[1, 7, 8]), NodeSet::EMPTY),
            VoteResult::Pending,
            "n7 and n8 are not voters"
        );
    }
}
