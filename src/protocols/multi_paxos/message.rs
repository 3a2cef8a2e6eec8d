//! The messages of Multi-Paxos.

use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::view::{DescribeMessage, Epoch, Fact, MessageView, Shape, Sign, SlotRun, phrase};
use crate::protocols::multi_paxos::{Accepted, Ballot, SlotId};

/// A message between two processes.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// Phase 1a: a leader asks an acceptor to promise its ballot, for all slots at once.
    Prepare {
        /// The leader's new ballot.
        ballot: Ballot,
    },
    /// Phase 1b: an acceptor promises to reject all lower ballots.
    Promise {
        /// The promised ballot.
        ballot: Ballot,
        /// Everything that the acceptor has accepted so far.
        accepted: Accepted,
    },
    /// Phase 2a: a leader proposes a command for a slot.
    Accept {
        /// The leader's ballot.
        ballot: Ballot,
        /// The slot.
        slot: SlotId,
        /// The command.
        request: Arc<Request>,
    },
    /// Phase 2b: an acceptor has accepted the command.
    AcceptOk {
        /// The ballot of the proposal.
        ballot: Ballot,
        /// The slot.
        slot: SlotId,
    },
    /// An acceptor has promised a higher ballot.
    Reject {
        /// The rejected ballot.
        ballot: Ballot,
        /// The highest promised ballot.
        promised: Ballot,
    },
    /// A command is chosen for a slot.
    Commit {
        /// The slot.
        slot: SlotId,
        /// The command.
        request: Arc<Request>,
    },
    /// A leader announces to leaders and replicas that it is active. An idle leader also sends this to the acceptors,
    /// to find out whether they still answer.
    Leads {
        /// The leader's ballot.
        ballot: Ballot,
        /// The last slot that the leader had applied when it sent the previous `Leads`. A process that has applied less
        /// has missed a `Commit`.
        applied: SlotId,
    },
    /// An acceptor answers `Leads`: it has promised no higher ballot.
    LeadsReply {
        /// The leader's ballot.
        ballot: Ballot,
    },
    /// A process asks the leader for chosen commands that it has missed.
    Learn {
        /// The first missing slot.
        from: SlotId,
    },
}

impl From<Ballot> for Epoch {
    fn from(ballot: Ballot) -> Self {
        Epoch { number: ballot.round, text: ballot.to_string() }
    }
}

impl DescribeMessage for Message {
    fn kind(&self) -> &'static str {
        match self {
            Message::Prepare { .. } => "Prepare",
            Message::Promise { .. } => "Promise",
            Message::Accept { .. } => "Accept",
            Message::AcceptOk { .. } => "Accepted",
            Message::Reject { .. } => "Reject",
            Message::Commit { .. } => "Commit",
            Message::Leads { .. } => "Leads",
            Message::LeadsReply { .. } => "LeadsReply",
            Message::Learn { .. } => "Learn",
        }
    }

    fn bytes(&self) -> u64 {
        const BALLOT: u64 = 8 + 1;
        1 + match self {
            Message::Prepare { .. } | Message::LeadsReply { .. } => BALLOT,
            Message::Promise { accepted, .. } => {
                BALLOT + accepted.iter().map(|(_, (_, request))| 8 + BALLOT + request.bytes()).sum::<u64>()
            }
            Message::Accept { request, .. } => BALLOT + 8 + request.bytes(),
            Message::AcceptOk { .. } | Message::Leads { .. } => BALLOT + 8,
            Message::Reject { .. } => 2 * BALLOT,
            Message::Commit { request, .. } => 8 + request.bytes(),
            Message::Learn { .. } => 8,
        }
    }

    fn view(&self) -> MessageView {
        let plus = Some(Sign::Plus);
        let minus = Some(Sign::Minus);
        let command = |request: &Request| Fact::new("command", &request.command);
        let (shape, reply, sign, ballot, label, facts) = match self {
            Message::Prepare { ballot } => {
                (Shape::Triangle, false, None, Some(*ballot), phrase::PROMISE.text.into(), vec![])
            }
            Message::Promise { ballot, accepted } => {
                let facts = vec![Fact::new("slots accepted before", accepted.len())];
                (Shape::Triangle, true, plus, Some(*ballot), String::new(), facts)
            }
            Message::Accept { ballot, slot, request } => {
                let facts = vec![Fact::new("slot", slot), command(request)];
                (Shape::Square, false, None, Some(*ballot), request.command.to_string(), facts)
            }
            Message::AcceptOk { ballot, slot } => {
                (Shape::Square, true, plus, Some(*ballot), String::new(), vec![Fact::new("slot", slot)])
            }
            Message::Reject { ballot, promised } => {
                let facts = vec![Fact::new("promised", promised)];
                (Shape::Triangle, true, minus, Some(*ballot), String::new(), facts)
            }
            Message::Commit { slot, request } => {
                let facts = vec![Fact::new("slot", slot), command(request)];
                (Shape::Diamond, false, None, None, request.command.to_string(), facts)
            }
            Message::Leads { ballot, applied } => {
                (Shape::Dot, false, None, Some(*ballot), String::new(), vec![Fact::new("applied", applied)])
            }
            Message::LeadsReply { ballot } => (Shape::Dot, true, plus, Some(*ballot), String::new(), vec![]),
            Message::Learn { from } => {
                (Shape::Diamond, true, None, None, String::new(), vec![Fact::new("from slot", from)])
            }
        };
        let facts = ballot.map(|ballot| Fact::new("ballot", ballot)).into_iter().chain(facts).collect();
        MessageView { kind: self.kind(), shape, reply, sign, epoch: ballot.map(Epoch::from), label, facts }
    }

    /// An acceptor stores a command under the ballot of the proposal, whichever leader proposed it first.
    fn slot_runs(&self) -> Vec<SlotRun> {
        let Message::Accept { ballot, request, .. } = self else { return Vec::new() };
        vec![SlotRun { epoch: (*ballot).into(), count: 1, text: request.command.to_string() }]
    }
}
