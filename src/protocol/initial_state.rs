//! The state of a node at the start of a run, including what an [`InitialDisk`](super::InitialDisk) has no field for.

use std::fmt;
use std::str::FromStr;

use crate::kv::Command;
use crate::types::{NodeId, NodeSet};

/// The state with which a node starts; see [`Protocol::initial_state`](super::Protocol::initial_state).
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct InitialState {
    /// The current epoch. If none is given, it is the epoch of the last slot.
    pub(crate) epoch: Option<u64>,
    pub(crate) vote: Option<NodeId>,
    /// The epoch and the content of each slot from 1, including those that the snapshot has replaced.
    pub(crate) slots: Vec<(u64, InitialContent)>,
    /// How many slots the snapshot has replaced.
    pub(crate) snapshot: usize,
    /// The commit index: at least `snapshot`, and at most the last slot.
    pub(crate) commit: usize,
    /// The members before the first slot that is not in the snapshot.
    pub(crate) members: InitialMembers,
    /// Whether the puts among the slots overwrite.
    pub(crate) overwrites: bool,
}

/// What a slot contains.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum InitialContent {
    Command(Command),
    Members(InitialMembers),
}

impl InitialContent {
    pub(crate) fn members(&self) -> Option<InitialMembers> {
        if let InitialContent::Members(members) = self { Some(*members) } else { None }
    }
}

impl InitialState {
    /// The members after the first `count` slots, which include those of the snapshot.
    pub(crate) fn members_after(&self, count: usize) -> InitialMembers {
        self.slots[self.snapshot..count].iter().rev().find_map(|(_, content)| content.members()).unwrap_or(self.members)
    }

    /// The members after the first `count` slots, and those of each later change.
    pub(crate) fn members_from(&self, count: usize) -> impl Iterator<Item = InitialMembers> {
        let count = count.max(self.snapshot);
        let later = self.slots[count..].iter().filter_map(|(_, content)| content.members());
        std::iter::once(self.members_after(count)).chain(later)
    }

    /// The epoch and the index of the last slot, by which Raft decides votes (§5.4.1).
    pub(crate) fn log_end(&self) -> (u64, usize) {
        (self.slots.last().map_or(0, |(epoch, _)| *epoch), self.slots.len())
    }

    pub(crate) fn current_epoch(&self) -> u64 {
        self.epoch.unwrap_or(self.log_end().0)
    }
}

/// Members as people write them: `n1 n2 n3`, `n1 n2 n3 learners n4`, and `n1 n2 n3 | n3 n4 n5` during joint consensus.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct InitialMembers {
    /// The old voters during joint consensus, and otherwise empty.
    pub(crate) outgoing: NodeSet,
    pub(crate) voters: NodeSet,
    pub(crate) learners: NodeSet,
}

impl InitialMembers {
    /// All nodes that vote.
    pub(crate) fn electorate(self) -> NodeSet {
        self.voters.or(self.outgoing)
    }

    /// Whether these nodes are a majority; during joint consensus, of both sides.
    pub(crate) fn is_majority(self, nodes: NodeSet) -> bool {
        [self.voters, self.outgoing].iter().all(|side| side.is_empty() || 2 * side.and(nodes).len() > side.len())
    }
}

impl FromStr for InitialMembers {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let nodes = |list: &str| {
            let nodes: Option<NodeSet> = list.split_whitespace().map(|word| word.parse::<NodeId>().ok()).collect();
            nodes.filter(|nodes| !nodes.is_empty()).ok_or_else(|| {
                let expected = "`n1 n2 n3`, `n1 n2 n3 learners n4`, or `n1 n2 n3 | n3 n4 n5` during joint consensus";
                format!("`{text}` is not a list of members: expected {expected}")
            })
        };
        let (voters, learners) = text.split_once(" learners ").map_or((text, None), |(all, more)| (all, Some(more)));
        let (outgoing, voters) = voters.split_once('|').map_or((None, voters), |(old, new)| (Some(old), new));
        let optional = |list: Option<&str>| list.map_or(Ok(NodeSet::EMPTY), nodes);
        let members =
            InitialMembers { outgoing: optional(outgoing)?, voters: nodes(voters)?, learners: optional(learners)? };
        match members.voters.and(members.learners).iter().next() {
            Some(node) => Err(format!("{node} cannot be both voter and learner: expected it once in `{text}`")),
            None => Ok(members),
        }
    }
}

impl fmt::Display for InitialMembers {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if !self.outgoing.is_empty() {
            write!(f, "{} | ", self.outgoing)?;
        }
        write!(f, "{}", self.voters)?;
        if self.learners.is_empty() { Ok(()) } else { write!(f, " learners {}", self.learners) }
    }
}
