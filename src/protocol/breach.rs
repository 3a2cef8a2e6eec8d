//! The moment at which an injected bug makes a node act against its protocol.
//!
//! A story gives that step a scene of its own. A breach is no event of the run: like the rules that have fired, it is
//! kept only while somebody watches, so it changes neither hashes nor logs.

use crate::types::NodeId;

/// An act that a correct node would not have done in this step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct Breach {
    /// Selects the sentence in `www/core/texts/en/narration.js`. It begins with `bug-`.
    pub(crate) kind: &'static str,
    /// The other node that the act concerns, such as the candidate that gets a vote.
    pub(crate) other: Option<NodeId>,
    /// The slot in the node's own log that it concerns.
    pub(crate) slot: Option<u64>,
}

impl Breach {
    pub(crate) fn new(kind: &'static str) -> Breach {
        Breach { kind, other: None, slot: None }
    }

    pub(crate) fn toward(self, other: NodeId) -> Breach {
        Breach { other: Some(other), ..self }
    }

    pub(crate) fn at(self, slot: u64) -> Breach {
        Breach { slot: Some(slot), ..self }
    }
}
