//! Renaming of nodes, for symmetry reduction: the model checker explores only one of several states that differ only in
//! the IDs of their nodes.

use crate::types::{MAX_NODES, NodeId, NodeSet};

/// A permutation of all node IDs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Renaming {
    /// The new number of each node, at the index of its old number. Index 0 is unused.
    number: [u8; MAX_NODES as usize + 1],
}

impl Renaming {
    /// The renaming that changes nothing.
    pub(crate) const IDENTITY: Renaming = {
        let mut number = [0; MAX_NODES as usize + 1];
        let mut n = 1;
        while n <= MAX_NODES {
            number[n as usize] = n;
            n += 1;
        }
        Renaming { number }
    };

    /// The new ID of a node. An ID above [`MAX_NODES`] stays as it is.
    pub(crate) fn of(&self, id: NodeId) -> NodeId {
        self.number.get(usize::from(id.0)).map_or(id, |number| NodeId(*number))
    }

    /// The new IDs of a set of nodes.
    pub(crate) fn of_all(&self, ids: NodeSet) -> NodeSet {
        ids.iter().map(|id| self.of(id)).collect()
    }

    /// Returns all renamings that exchange IDs only within the given groups, beginning with [`Renaming::IDENTITY`].
    ///
    /// There are at most `limit`. If there would be more, the last nodes of a group keep their IDs.
    pub(crate) fn all_within(groups: &[NodeSet], limit: usize) -> Vec<Renaming> {
        let mut all = vec![Renaming::IDENTITY];
        for group in groups {
            let mut members: Vec<NodeId> = group.iter().collect();
            while all.len() * factorial(members.len()) > limit {
                members.pop();
            }
            let permutations = permutations(&members);
            let combine = |permuted: &Vec<NodeId>| -> Vec<Renaming> {
                all.iter().map(|renaming| renaming.with(&members, permuted)).collect()
            };
            all = permutations.iter().flat_map(combine).collect();
        }
        all
    }

    /// This renaming, except that each node in `from` gets the ID at the same position in `to`.
    fn with(&self, from: &[NodeId], to: &[NodeId]) -> Renaming {
        let mut renaming = *self;
        for (from, to) in from.iter().zip(to) {
            renaming.number[usize::from(from.0)] = to.0;
        }
        renaming
    }
}

fn factorial(n: usize) -> usize {
    (1..=n).product()
}

/// All permutations of these nodes, beginning with the given order.
fn permutations(members: &[NodeId]) -> Vec<Vec<NodeId>> {
    let mut all: Vec<Vec<NodeId>> = vec![Vec::new()];
    for _ in members {
        let extend = |start: &Vec<NodeId>| -> Vec<Vec<NodeId>> {
            let rest = members.iter().filter(|id| !start.contains(id));
            rest.map(|id| start.iter().copied().chain([*id]).collect()).collect()
        };
        all = all.iter().flat_map(extend).collect();
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    fn set(ids: &[u8]) -> NodeSet {
        ids.iter().map(|&id| NodeId(id)).collect()
    }

    #[test]
    fn nodes_exchange_ids_only_within_their_group() {
        let all = Renaming::all_within(&[set(&[1, 2, 3]), set(&[5, 6])], 24);
        assert_eq!((all.len(), all[0]), (12, Renaming::IDENTITY));
        for (index, names) in all.iter().enumerate() {
            assert!(!all[..index].contains(names), "{names:?} comes twice");
            assert_eq!((names.of_all(set(&[1, 2, 3])), names.of_all(set(&[5, 6]))), (set(&[1, 2, 3]), set(&[5, 6])));
            assert_eq!((names.of(NodeId(4)), names.of(NodeId(99))), (NodeId(4), NodeId(99)));
        }
    }

    #[test]
    fn in_a_large_group_the_last_nodes_keep_their_ids() {
        let all = Renaming::all_within(&[set(&[1, 2, 3, 4, 5])], 24);
        assert_eq!(all.len(), 24);
        assert!(all.iter().all(|names| names.of(NodeId(5)) == NodeId(5)));
        assert_eq!(Renaming::all_within(&[], 24), [Renaming::IDENTITY]);
    }
}
