//! The actions of a recorded run.

use crate::sim::{DiskOp, Links, MessageOp, Step};
use crate::types::{NodeId, Process, Time};

/// One action of a recorded run.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// Take a step of the simulation.
    Step(Step),
    /// Run the schedule up to this time.
    Wait(Time),
    /// Do something to the message with this origin.
    Message(MessageOp, MessageOrigin),
    /// Do something to the oldest message of a kind on a link.
    Oldest {
        /// What to do.
        op: MessageOp,
        /// The sender.
        from: Process,
        /// The receiver.
        to: Process,
        /// The kind of the message, as scripts write it.
        kind: &'static str,
    },
    /// Deliver every message that is now on these links, the oldest first.
    All(Links),
    /// Deliver every message and every reply, the oldest first, until no message is left.
    Settle,
}

impl Action {
    /// The node whose disk this action wipes or restores.
    pub(crate) fn replaced_disk(&self) -> Option<NodeId> {
        match self {
            Action::Step(Step::ChangeDisk(node, DiskOp::Wipe | DiskOp::Restore)) => Some(*node),
            _ => None,
        }
    }
}

/// Identifies a message by the action that sent it. This stays the same if other actions are removed.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MessageOrigin {
    /// The number of the action that caused the message; 0 for the start of the run.
    pub action: u32,
    /// The sender.
    pub from: Process,
    /// The receiver.
    pub to: Process,
    /// The position among the messages that this action caused on this link, from 1.
    pub nth: u32,
}

/// An action with a number that is unique in its run.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct NumberedAction {
    /// The number, from 1.
    pub number: u32,
    /// The action.
    pub action: Action,
}

/// An action that was possible in a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct ReplayedAction {
    /// The action; it names a message by its origin in this run.
    pub action: NumberedAction,
    /// The same action as a script writes it: with the kind or the number of the message.
    pub script_action: Action,
}
