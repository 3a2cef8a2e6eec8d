//! The moment at which an injected bug makes a node act against its protocol.
//!
//! A story gives that step a scene of its own. A breach is no event of the run: like the rules that have fired, it is
//! kept only while somebody watches, so it changes neither hashes nor logs.

use crate::types::NodeId;

/// An act that a correct node would not have done in this step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Breach {
    /// Selects the sentence in `www/core/texts/narration.js`. It begins with `bug-`.
    pub(crate) kind: &'static str,
    /// The other node that the act concerns, such as the candidate that gets a vote.
    pub(crate) other: Option<NodeId>,
    /// The slot in the node's own log that it concerns.
    pub(crate) slot: Option<u64>,
    pub(crate) harmless_if: Option<HarmlessIf>,
}

/// A condition that the node cannot see, and under which the missing rule would not have changed anything.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum HarmlessIf {
    /// A disk without latency has written the slot within the same step.
    SlotIsDurable,
    NodeReachesQuorum,
}

impl Breach {
    pub(crate) fn new(kind: &'static str) -> Breach {
        Breach { kind, other: None, slot: None, harmless_if: None }
    }

    pub(crate) fn toward(self, other: NodeId) -> Breach {
        Breach { other: Some(other), ..self }
    }

    pub(crate) fn at(self, slot: u64) -> Breach {
        Breach { slot: Some(slot), ..self }
    }

    pub(crate) fn harmless_if(self, condition: HarmlessIf) -> Breach {
        Breach { harmless_if: Some(condition), ..self }
    }
}
