//! The events that the processes of Multi-Paxos report to observers.

use std::sync::Arc;

use crate::kv::{Command, Outcome, Request, error_kind, outcome_text, schedule_text};
use crate::protocol::view::{AppliedRequest, DescribeNote, Description, EventText, Landmark, LeadAttempt, Weight};
use crate::protocol::{Remark, Value, impl_part, node_id, sentence};
use crate::protocols::multi_paxos::{Ballot, SlotId};
use crate::quorum::majority;
use crate::types::NodeSet;

/// An event in a process.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Note {
    /// A leader starts Phase 1.
    Prepares {
        /// Its new ballot.
        ballot: Ballot,
        /// The number of acceptors that it asks.
        acceptors: u8,
    },
    /// An acceptor promises a ballot.
    Promised {
        /// The ballot.
        ballot: Ballot,
    },
    /// An acceptor accepts a command.
    Accepted {
        /// The slot of the command.
        slot: SlotId,
        /// The ballot of the proposal.
        ballot: Ballot,
    },
    /// An acceptor rejects a ballot, because it has promised a higher one.
    Rejected {
        /// The rejected ballot.
        ballot: Ballot,
        /// The promised ballot.
        promised: Ballot,
    },
    /// A leader has won Phase 1.
    Leads {
        /// Its ballot.
        ballot: Ballot,
        /// The number of promises.
        promises: u32,
        /// The number of acceptors.
        of: u8,
        /// The number of earlier slots for which the leader knows no chosen command, so that it has to run Phase 2
        /// again.
        open: u64,
    },
    /// A leader proposes a command.
    Proposes {
        /// The slot.
        slot: SlotId,
        /// The command.
        request: Arc<Request>,
    },
    /// A leader learns that a command is chosen.
    Chosen {
        /// The slot of the command.
        slot: SlotId,
        /// How many acceptors have accepted it.
        accepted: u32,
        /// The number of acceptors.
        of: u8,
        /// How many must accept it.
        needed: u32,
    },
    /// A leader tells a client that no majority has accepted its command in time. The slot stays open.
    GivesUp {
        /// The slot.
        slot: SlotId,
        /// The client's request.
        request: Arc<Request>,
        /// How many acceptors have accepted it.
        accepted: u32,
        /// How many must accept it.
        needed: u32,
    },
    /// A leader steps down, because no majority of the acceptors answers.
    NoQuorum {
        /// Its ballot.
        ballot: Ballot,
    },
    /// A process asks the leader for chosen commands that it has missed.
    Asks {
        /// The first missing slot.
        from: SlotId,
        /// The last slot that the leader has applied.
        applied: SlotId,
    },
    /// A leader steps down, because another one has a higher ballot.
    Yields {
        /// The higher ballot.
        to: Ballot,
    },
    /// A replica cannot apply a command yet, because an earlier slot is missing.
    Waits {
        /// The slot of the command.
        slot: SlotId,
        /// The first missing slot.
        missing: SlotId,
    },
    /// A process applies a command.
    Applied {
        /// The slot.
        slot: SlotId,
        /// The command.
        request: Arc<Request>,
        /// The result.
        outcome: Outcome,
    },
}

impl DescribeNote for Note {
    fn lead_attempt(&self) -> Option<LeadAttempt> {
        match self {
            Note::Prepares { .. } => Some(LeadAttempt::Started),
            Note::Leads { .. } => Some(LeadAttempt::Won),
            _ => None,
        }
    }

    fn is_refusal(&self) -> bool {
        matches!(self, Note::Rejected { .. } | Note::GivesUp { .. })
    }

    fn rule(&self) -> Option<&'static str> {
        self.named_rule().map(|(_, text)| text)
    }

    fn named_rule(&self) -> Option<(&'static str, &'static str)> {
        match self {
            Note::Rejected { .. } => {
                Some(("promise", "An acceptor that has promised a ballot rejects all lower ballots."))
            }
            Note::Yields { .. } => Some((
                "higher-ballot",
                "Acceptors that have promised the higher ballot reject this leader's proposals.",
            )),
            Note::GivesUp { .. } => Some((
                "chosen-later",
                "The command may still be chosen later, because no acceptor forgets what it has accepted.",
            )),
            Note::NoQuorum { .. } => {
                Some(("other-leader", "Another leader may be able to reach a majority of the acceptors."))
            }
            Note::Waits { .. } => {
                Some(("slot-order", "All processes apply the commands in slot order, so that their stores stay equal."))
            }
            _ => None,
        }
    }

    fn applied_request(&self) -> Option<AppliedRequest> {
        let Note::Applied { slot, request, outcome } = self else { return None };
        Some(AppliedRequest { slot: slot.0, in_log: true, request: request.clone(), outcome: Some(outcome.clone()) })
    }

    fn describe(&self) -> EventText {
        self.describe_with_kind().write(&node_id).2
    }

    fn describe_with_kind(&self) -> Description {
        let text = match self {
            Note::Prepares { ballot, acceptors } => {
                sentence!(
                    "prepare-sent"(ballot, acceptors),
                    "starts Phase 1: it sends Prepare({ballot}) to {acceptors} acceptors"
                )
            }
            Note::Promised { ballot } => sentence!("ballot-promised"(ballot), "promises ballot {ballot}"),
            Note::Accepted { slot, ballot } => {
                sentence!("slot-accepted"(slot, ballot), "accepts the proposal for slot {slot} in ballot {ballot}")
            }
            Note::Rejected { ballot, promised } => {
                sentence!("ballot-rejected"(ballot, promised), "rejects ballot {ballot}: it has promised {promised}")
            }
            Note::Leads { ballot, promises, of, open } => sentence!(
                "ballot-won"(ballot, promises, of, open),
                "leads with ballot {ballot}: {promises} of {of} acceptors promised{}",
                match open {
                    0 => String::new(),
                    1 => "; proposes a command for 1 open slot".to_string(),
                    n => format!("; proposes commands for {n} open slots"),
                }
            ),
            Note::Proposes { slot, request } => {
                let command = &request.command;
                sentence!("slot-proposed"(slot, command), "proposes `{command}` for slot {slot} in Phase 2")
            }
            Note::Chosen { slot, accepted, of, needed } => sentence!(
                "slot-chosen"(slot, accepted, of, needed),
                "learns that slot {slot} is chosen: {accepted} of {of} acceptors have accepted its command"
            ),
            Note::GivesUp { slot, request, accepted, needed } => sentence!(
                "slot-failed"(slot, accepted, needed, command = request.command),
                "has only {accepted} of the {needed} acceptances for slot {slot} in time, so it answers \
                 `{command}` with \"consensus failed\""
            ),
            Note::Asks { from, applied } => sentence!(
                "slots-requested"(first = from, applied),
                "asks for missing commands from slot {first} on: the leader has applied slot {applied}"
            ),
            Note::NoQuorum { ballot } => sentence!(
                "ballot-abandoned"(ballot),
                "no longer leads with ballot {ballot}: it has no answers from a majority of the acceptors"
            ),
            Note::Yields { to } => {
                sentence!("ballot-preempted"(higher = to), "gives up its ballot: {higher} is higher")
            }
            Note::Waits { slot, missing } => {
                sentence!("slot-waiting"(slot, missing), "has the command of slot {slot}, but waits for slot {missing}")
            }
            Note::Applied { slot, request, outcome } => {
                let command = &request.command;
                let result = schedule_text(command, outcome);
                sentence!(
                    "slot-applied"(slot, result, command, outcome = outcome_text(outcome), error = error_kind(outcome)),
                    "applies slot {slot}: {result}"
                )
            }
        };
        use Weight::{Detail, Key, Story};
        const SYNOD: &str = "Paxos Made Simple §2.2";
        const MULTI: &str = "Paxos Made Simple §3";
        let (weight, section, landmark) = match self {
            Note::Prepares { .. } => (Key, SYNOD, None),
            Note::Promised { .. } | Note::Accepted { .. } | Note::Rejected { .. } => (Story, SYNOD, None),
            Note::Leads { .. } => (Key, MULTI, Some(Landmark::Leader)),
            Note::Chosen { .. } => (Key, MULTI, Some(Landmark::Commit)),
            Note::GivesUp { .. } | Note::NoQuorum { .. } | Note::Yields { .. } => (Key, MULTI, None),
            Note::Proposes { .. } | Note::Asks { .. } | Note::Waits { .. } => (Story, MULTI, None),
            Note::Applied { .. } => (Detail, MULTI, None),
        };
        Description { weight, section, landmark, sentence: text }
    }
}

/// Adds to [`Note::Chosen`] which command is chosen, and which `nodes` among so many acceptors have accepted it.
pub(super) fn remark_on_choice(slot: SlotId, ballot: Ballot, command: &Command, nodes: NodeSet, of: u8) -> Remark {
    let accepted = nodes.len();
    let needed = majority(u32::from(of));
    Remark::Rewording(sentence!(
        "slot-chosen"(slot, accepted, of, needed, command, ballot, nodes = nodes.to_string()),
        "learns that `{command}` is chosen for slot {slot}: a majority, {}, accepted it in ballot {ballot}",
        nodes
    ))
}

impl_part!(Ballot);
impl_part!(SlotId => |slot| Value::Number(slot.0));
