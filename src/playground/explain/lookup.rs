//! Finds elections, entries and requests in a record. Each function returns `None` for what is older than the record.

use std::ops::Range;

use super::record::{ElectionEvent, Execution, IndexChange, Record};
use super::request_log::LoggedRequest;
use super::step_record::{EventKind, StepIndex, StepRecord, kind};
use crate::playground::timeline::{ElectionReason, EventData, LoggedEvent};
use crate::protocol::view::{LeadAttempt, Slot};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process, Span};

/// A leader's time in office: from its election up to the next one's, or up to the present.
pub(crate) struct Tenure {
    pub leader: NodeId,
    pub steps: Range<StepIndex>,
}

/// A node starts an election or a pre-vote in a step.
#[derive(Clone, Copy)]
pub(crate) struct ElectionTrigger {
    pub node: NodeId,
    pub step: StepIndex,
}

/// The step in which a leader has appended an entry of its own.
#[derive(Clone, Copy)]
pub(crate) struct Proposal {
    pub leader: NodeId,
    pub step: StepIndex,
}

impl Proposal {
    /// The rest of its leader's tenure, up to the step `end`.
    pub(super) fn tenure_until(self, end: StepIndex) -> Tenure {
        Tenure { leader: self.leader, steps: self.step..end }
    }
}

impl Record {
    pub(super) fn last_step(&self, matches: impl Fn(&StepRecord) -> bool) -> Option<StepIndex> {
        self.steps.iter().rposition(matches)
    }

    /// The last step before the step `before` that has an event of this kind about a node, with that event.
    pub(super) fn last_event_of(
        &self,
        node: NodeId,
        kind: EventKind,
        before: StepIndex,
    ) -> Option<(StepIndex, &LoggedEvent)> {
        let index = self.last_step_of(node.into(), before, |step| step.has_at(node, kind))?;
        Some((index, self.steps[index].event_of(node, kind)?))
    }

    /// The last of these steps that has an event of this kind, with that event.
    pub(super) fn last_event(&self, kind: EventKind, during: Range<StepIndex>) -> Option<(StepIndex, &LoggedEvent)> {
        during.rev().find_map(|index| Some((index, self.steps[index].event(kind)?)))
    }

    /// Those of these steps that have an event of this kind about a node.
    pub(super) fn steps_with(&self, node: NodeId, kind: EventKind, during: Range<StepIndex>) -> Vec<StepIndex> {
        during.filter(|index| self.steps[*index].has_at(node, kind)).collect()
    }

    pub(super) fn time_between(&self, earlier: StepIndex, later: StepIndex) -> Span {
        self.steps[later].at.since(self.steps[earlier].at)
    }

    /// The last crash or pause of a node before the step `before`.
    pub(super) fn last_stop(&self, node: NodeId, before: StepIndex) -> Option<StepIndex> {
        self.last_step_of(node.into(), before, |step| step.stops_a_node)
    }

    pub(super) fn last_restart(&self, node: NodeId) -> Option<StepIndex> {
        self.last_event_of(node, kind!(Restarted), StepIndex::MAX).map(|(index, _)| index)
    }

    pub(super) fn arrival_of(&self, message: MessageId) -> Option<StepIndex> {
        self.last_step(|step| step.arrived.contains(&message))
    }

    /// The step that sent the message which arrives in the step `index`.
    pub(super) fn sending_step(&self, index: StepIndex) -> Option<StepIndex> {
        self.sent_in(*self.steps[index].arrived.first()?, index)
    }

    /// Whether the outcome of a step can still be on screen, because since then no request was sent, no user has acted
    /// and no node has been elected.
    pub(super) fn is_still_current(&self, index: StepIndex) -> bool {
        let number = self.steps[index].number;
        let has_new_request = self.requests.iter().any(|request| request.sent.steps > number);
        let has_new_leader = self.latest_win().is_some_and(|win| win.step > index);
        let has_new_intervention = self.steps[index + 1..].iter().any(|step| step.is_intervention);
        !has_new_request && !has_new_leader && !has_new_intervention
    }

    // ------------------------------------------------------------------------------------------------ elections

    /// Includes the starts of forced clusters.
    pub(super) fn wins(&self) -> impl DoubleEndedIterator<Item = &ElectionEvent> {
        self.election_events.iter().filter(|election| election.kind == LeadAttempt::Won)
    }

    /// The last election that a node had won before the step `before`. A stale leader's win does not count.
    pub(super) fn last_win_before(&self, before: StepIndex) -> Option<&ElectionEvent> {
        self.wins().filter(|win| win.step < before).max_by_key(|win| win.epoch)
    }

    /// The win of the latest epoch that has had a leader.
    pub(super) fn latest_win(&self) -> Option<&ElectionEvent> {
        self.last_win_before(self.steps.len())
    }

    /// The elections that some nodes started in these steps.
    pub(super) fn election_starts(
        &self,
        nodes: NodeSet,
        during: Range<StepIndex>,
    ) -> impl DoubleEndedIterator<Item = &ElectionEvent> {
        let starts = self.election_events.iter().filter(|election| election.kind == LeadAttempt::Started);
        starts.filter(move |start| nodes.contains(start.node) && during.contains(&start.step))
    }

    pub(super) fn first_election_start(&self, node: NodeId, during: Range<StepIndex>) -> Option<&ElectionEvent> {
        self.election_starts(NodeSet::only(node), during).next()
    }

    pub(super) fn last_election_start(&self, node: NodeId, before: StepIndex) -> Option<&ElectionEvent> {
        self.election_starts(NodeSet::only(node), 0..before).next_back()
    }

    /// The start of the election that a node has won. A node that needs no other vote starts and wins in one step.
    pub(super) fn start_of_election(&self, win: &ElectionEvent) -> Option<&ElectionEvent> {
        self.last_election_start(win.node, win.step + 1)
    }

    /// What set off an election. With pre-vote, that is the start of the pre-vote.
    pub(super) fn trigger_of(&self, start: &ElectionEvent) -> ElectionTrigger {
        let mut step = start.step;
        if self.steps[step].starts_election_for(ElectionReason::PreVoteWon) {
            step = self.last_event_of(start.node, kind!(PreVoteStarted), step + 1).map_or(step, |(index, _)| index);
        }
        ElectionTrigger { node: start.node, step }
    }

    /// The step in which a node votes in the election that began with `start`.
    pub(super) fn vote_of(&self, voter: NodeId, start: &ElectionEvent) -> Option<StepIndex> {
        let votes_in_it = |step: &StepRecord| {
            step.vote_granted_by(voter).is_some_and(|vote| vote.candidate == start.node && vote.term == start.epoch)
        };
        self.last_step_of(voter.into(), StepIndex::MAX, votes_in_it)
    }

    /// The tenure of a leader, which lasts at most up to the step `end`.
    pub(super) fn tenure_of(&self, leader: NodeId, end: StepIndex) -> Tenure {
        let start = self.last_win_before(end).map_or(0, |win| win.step + 1);
        Tenure { leader, steps: start..end }
    }

    /// The tenure of the latest leader at a step, up to and including that step.
    pub(super) fn tenure_at(&self, step: StepIndex) -> Option<Tenure> {
        Some(self.tenure_of(self.last_win_before(step)?.node, step + 1))
    }

    /// The tenure that a takeover has ended.
    pub(super) fn tenure_before(&self, win: &ElectionEvent) -> Option<Tenure> {
        Some(self.tenure_of(win.predecessor?, win.step))
    }

    /// The step in which the leader of a tenure stopped leading. `None` if it has not noticed its successor yet.
    pub(super) fn step_ending(&self, tenure: &Tenure) -> Option<StepIndex> {
        tenure.steps.clone().find(|index| self.steps[*index].ex_leader == Some(tenure.leader))
    }

    /// The crash that has ended a leader's tenure.
    pub(super) fn crash_ending(&self, tenure: &Tenure) -> Option<StepIndex> {
        self.step_ending(tenure).filter(|end| self.steps[*end].stops_a_node)
    }

    /// The step in which the last leader was lost.
    pub(super) fn last_loss_of_leader(&self) -> Option<StepIndex> {
        self.last_step(|step| step.ex_leader.is_some())
    }

    /// The first step after a node last began to follow a leader, restarted or stopped leading, up to the step
    /// `before`. Any elections that it has started since then belong to one attempt to replace a leader.
    pub(super) fn first_step_since_following(&self, node: NodeId, before: StepIndex) -> StepIndex {
        let becomes_follower = |step: &StepRecord| {
            step.has_at(node, kind!(LeaderRecognized | Restarted))
                || [step.ex_leader, step.new_follower].contains(&Some(node))
        };
        self.last_step_of(node.into(), before, becomes_follower).map_or(0, |index| index + 1)
    }

    /// The last takeover, if a node has tried in vain to be the successor.
    pub(super) fn takeover_lost_by(&self, node: NodeId) -> Option<&ElectionEvent> {
        let win = self.latest_win().filter(|win| win.node != node)?;
        self.first_election_start(node, self.tenure_before(win)?.steps).map(|_| win)
    }

    // ------------------------------------------------------------------------------------------------ entries

    /// The last step before the step `before` in which a node got a slot.
    pub(super) fn arrival_of_slot_before(&self, node: NodeId, slot: u64, before: StepIndex) -> Option<StepIndex> {
        let mut changes = self.last_slots.iter().filter(|change| change.step < before);
        changes.rfind(|change| change.node == node && change.reaches(slot)).map(|change| change.step)
    }

    pub(super) fn arrival_of_slot(&self, node: NodeId, slot: u64) -> Option<StepIndex> {
        self.arrival_of_slot_before(node, slot, StepIndex::MAX)
    }

    /// When a slot was committed, and by which node.
    pub(super) fn commit_of(&self, slot: u64) -> Option<&IndexChange> {
        // Nodes learn of a commit again after each restart, which must not be mistaken for the commit itself.
        if slot <= self.committed_before {
            return None;
        }
        // Multi-Paxos can choose a later slot first, which moves the node's commit index past this one.
        self.choices.get(&slot).or_else(|| self.commits.iter().find(|change| change.reaches(slot)))
    }

    pub(super) fn commit_step(&self, slot: u64) -> Option<StepIndex> {
        self.commit_of(slot).map(|commit| commit.step)
    }

    /// When the leader of an entry's epoch appended it. `None` if it was older than the record, or given at the start.
    pub(super) fn proposal_of(&self, entry: &Slot) -> Option<Proposal> {
        let win = self.wins().find(|win| win.epoch == entry.epoch.number)?;
        let mut changes = self.last_slots.iter().filter(|change| change.step >= win.step);
        let change = changes.find(|change| change.node == win.node && change.reaches(entry.index))?;
        Some(Proposal { leader: win.node, step: change.step })
    }

    // ------------------------------------------------------------------------------------------------ requests

    /// In the order of their slots.
    pub(super) fn executions(&self) -> impl DoubleEndedIterator<Item = &Execution> {
        self.first_applied.iter().map(|(_, execution)| execution)
    }

    /// A request that was sent again can have been executed in later slots, too.
    pub(super) fn first_execution(&self, origin: Option<(ClientId, u64)>) -> Option<&Execution> {
        self.executions().find(|execution| execution.applied.request.origin == origin)
    }

    /// The steps from the first attempt of a request up to its answer, or up to the present.
    pub(super) fn steps_of_request(&self, request: &LoggedRequest) -> Range<StepIndex> {
        let first = self.index_of_step(request.sent.steps).unwrap_or(0);
        first..self.answer_step(request).map_or(self.steps.len(), |index| index + 1)
    }

    /// The step in which the client got the answer to a request.
    pub(super) fn answer_step(&self, request: &LoggedRequest) -> Option<StepIndex> {
        let (_, answered) = request.answer.as_ref()?;
        self.index_of_step(answered.steps)
    }

    /// The steps of a request's answer and of its first attempt, in this order.
    pub(super) fn answer_and_request_steps(&self, request: &LoggedRequest) -> impl Iterator<Item = StepIndex> {
        self.answer_step(request).into_iter().chain(self.index_of_step(request.sent.steps))
    }

    /// The steps in which a Raft node has appended this request to its log. A retry can be appended again.
    pub(super) fn append_steps(&self, request: &LoggedRequest, node: NodeId) -> Vec<StepIndex> {
        let has_same_command = |event: &LoggedEvent| match &event.data {
            EventData::EntryProposed { command, .. } => command.as_ref() == Some(&request.request.command),
            _ => false,
        };
        let appends_it = |index: &StepIndex| {
            let appends_command = self.steps[*index].event_of(node, kind!(EntryProposed)).is_some_and(has_same_command);
            // Another client can have sent the same command, and so can this one in an earlier request.
            let is_own = |id: MessageId| {
                let sent = self.sent_in(MessageId { copy: 0, ..id }, *index);
                id.from == request.client.into()
                    && sent.is_none_or(|sent| self.steps[sent].number >= request.sent.steps)
            };
            appends_command && self.client_message(*index).is_some_and(is_own)
        };
        self.steps_of_request(request).filter(appends_it).collect()
    }

    /// The client whose request arrives in a step, directly or forwarded by other nodes.
    pub(super) fn requester(&self, index: StepIndex) -> Option<Process> {
        self.client_message(index).map(|id| id.from)
    }

    /// The message in which that client has sent it.
    fn client_message(&self, mut index: StepIndex) -> Option<MessageId> {
        loop {
            let id = *self.steps[index].arrived.first()?;
            if matches!(id.from, Process::Client(_)) {
                return Some(id);
            }
            index = self.sending_step(index).filter(|sent| *sent < index)?;
        }
    }
}
