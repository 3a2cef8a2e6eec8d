//! Why a process of Multi-Paxos ignores a message, for the list of events.

use super::leader::{Leader, Phase};
use super::replica::Learned;
use super::{Message, MultiPaxos, SlotId};
use crate::protocol::{Input, Sentence, already_counted, known_request, reason};
use crate::types::NodeId;

impl MultiPaxos {
    /// Why an input that this process is about to handle changes nothing. None if it has an effect.
    pub(super) fn why_ignored(&self, input: &Input<Self>) -> Option<Sentence> {
        match (self, input) {
            (MultiPaxos::Leader(leader), Input::Deliver { from, message }) => leader.why_ignored(*from, message),
            (MultiPaxos::Leader(Leader { phase: Phase::Leading { open, .. }, .. }), Input::Request(request)) => {
                open.iter().any(|(_, proposal)| proposal.request == *request).then(known_request)
            }
            (MultiPaxos::Replica(replica), Input::Deliver { message: Message::Commit { slot, .. }, .. }) => {
                why_known(&replica.learned, *slot)
            }
            _ => None,
        }
    }
}

impl Leader {
    fn why_ignored(&self, from: NodeId, message: &Message) -> Option<Sentence> {
        let own = match self.phase {
            Phase::Waiting => None,
            Phase::Preparing { ballot, .. } | Phase::Leading { ballot, .. } => Some(ballot),
        };
        match (message, &self.phase) {
            (
                Message::Promise { ballot, .. } | Message::AcceptOk { ballot, .. } | Message::LeadsReply { ballot },
                _,
            ) if own != Some(*ballot) => {
                Some(reason!("ballot-over"(ballot), "ignores it: it no longer uses ballot {ballot}"))
            }
            (Message::Promise { .. }, Phase::Preparing { promised, .. }) => {
                promised.contains(from).then(already_counted)
            }
            (Message::Promise { ballot, .. }, _) => {
                Some(reason!("phase-1-won"(ballot), "ignores it: a majority has already promised ballot {ballot}"))
            }
            (Message::AcceptOk { slot, .. }, Phase::Leading { open, .. }) => match open.get(slot) {
                Some(proposal) => proposal.accepted.contains(from).then(already_counted),
                None => why_known(&self.learned, *slot),
            },
            (Message::Commit { slot, .. }, _) => why_known(&self.learned, *slot),
            (Message::Reject { promised, .. }, _) => {
                let is_own = *promised == self.highest && promised.leader == self.number;
                (*promised < self.highest || is_own).then(|| self.knows_ballot())
            }
            (Message::Leads { ballot, applied }, _) => {
                (*ballot < self.highest && *applied <= self.learned.applied).then(|| self.knows_ballot())
            }
            _ => None,
        }
    }

    fn knows_ballot(&self) -> Sentence {
        reason!("ballot-known"(ballot = self.highest), "ignores it: it already knows of ballot {ballot}")
    }
}

fn why_known(learned: &Learned, slot: SlotId) -> Option<Sentence> {
    learned.chosen.get(slot)?;
    Some(reason!("slot-known"(slot), "ignores it: it already knows that slot {slot} is chosen"))
}
