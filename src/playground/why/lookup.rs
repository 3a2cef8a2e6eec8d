//! Finds elections, entries and requests in a record. Each function returns `None` for what is older than the record.

use std::ops::Range;

use super::event::Event;
use super::record::{Attempt, Execution, IndexChange, Record};
use super::request_log::LoggedRequest;
use crate::playground::timeline::LoggedEvent;
use crate::protocol::Value;
use crate::protocol::view::{LeadAttempt, Slot};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process, Span};

/// The time from one leader's election up to the next one's, or up to the present.
pub(crate) struct LeaderTerm {
    pub leader: NodeId,
    pub events: Range<usize>,
}

/// A node starts an election or a pre-vote in an event.
#[derive(Clone, Copy)]
pub(crate) struct Trigger {
    pub node: NodeId,
    pub event: usize,
}

/// The event in which a leader has appended an entry of its own.
#[derive(Clone, Copy)]
pub(crate) struct Proposal {
    pub leader: NodeId,
    pub event: usize,
}

impl Proposal {
    /// The rest of its leader's term, up to the event `end`.
    pub(super) fn term_until(self, end: usize) -> LeaderTerm {
        LeaderTerm { leader: self.leader, events: self.event..end }
    }
}

impl Record {
    pub(super) fn last_event(&self, matches: impl Fn(&Event) -> bool) -> Option<usize> {
        self.events.iter().rposition(matches)
    }

    /// The last event before the event `before` that has a line of this kind about a node, with that line.
    pub(super) fn last_line_of(&self, node: NodeId, kind: &str, before: usize) -> Option<(usize, &LoggedEvent)> {
        let index = self.last_event_of(node.into(), before, |event| event.line_of(node, kind).is_some())?;
        Some((index, self.events[index].line_of(node, kind)?))
    }

    /// The last of these events that has a line of this kind, with that line.
    pub(super) fn last_line(&self, kind: &str, during: Range<usize>) -> Option<(usize, &LoggedEvent)> {
        during.rev().find_map(|index| Some((index, self.events[index].line(kind)?)))
    }

    /// Those of these events that have a line of this kind about a node.
    pub(super) fn events_with(&self, node: NodeId, kind: &str, during: Range<usize>) -> Vec<usize> {
        during.filter(|index| self.events[*index].line_of(node, kind).is_some()).collect()
    }

    pub(super) fn time_between(&self, earlier: usize, later: usize) -> Span {
        self.events[later].at.since(self.events[earlier].at)
    }

    /// The last crash or pause of a node before the event `before`.
    pub(super) fn last_stop(&self, node: NodeId, before: usize) -> Option<usize> {
        self.last_event_of(node.into(), before, |event| event.stops_a_node)
    }

    pub(super) fn last_restart(&self, node: NodeId) -> Option<usize> {
        self.last_line_of(node, "restarted", usize::MAX).map(|(index, _)| index)
    }

    pub(super) fn arrival_of(&self, message: MessageId) -> Option<usize> {
        self.last_event(|event| event.arrived.contains(&message))
    }

    /// The event that sent the message which arrives in the event `index`.
    pub(super) fn sender_of(&self, index: usize) -> Option<usize> {
        self.sent_in(*self.events[index].arrived.first()?, index)
    }

    /// Whether the stage can still be showing the outcome of an event, because no user has acted and no node has been
    /// elected since.
    pub(super) fn is_latest_news(&self, event: usize) -> bool {
        let steps = self.events[event].steps;
        let has_new_request = self.requests.iter().any(|request| request.sent.steps > steps);
        let has_new_leader = self.last_win(usize::MAX).is_some_and(|won| won.event > event);
        !has_new_request && !has_new_leader && !self.events[event + 1..].iter().any(|it| it.is_intervention)
    }

    // ------------------------------------------------------------------------------------------------ elections

    /// Includes the starts of forced clusters.
    pub(super) fn wins(&self) -> impl DoubleEndedIterator<Item = &Attempt> {
        self.attempts.iter().filter(|attempt| attempt.step == LeadAttempt::Won)
    }

    /// The last election that a node had won before the event `before`. A stale leader's win does not count.
    pub(super) fn last_win(&self, before: usize) -> Option<&Attempt> {
        self.wins().filter(|won| won.event < before).max_by_key(|won| won.epoch)
    }

    /// The elections that some nodes started in these events.
    pub(super) fn starts(&self, nodes: NodeSet, during: Range<usize>) -> impl DoubleEndedIterator<Item = &Attempt> {
        let starts = self.attempts.iter().filter(|attempt| attempt.step == LeadAttempt::Started);
        starts.filter(move |start| nodes.contains(start.node) && during.contains(&start.event))
    }

    pub(super) fn first_start(&self, node: NodeId, during: Range<usize>) -> Option<&Attempt> {
        self.starts(NodeSet::only(node), during).next()
    }

    pub(super) fn last_start(&self, node: NodeId, before: usize) -> Option<&Attempt> {
        self.starts(NodeSet::only(node), 0..before).next_back()
    }

    /// The start of the election that a node has won. A node that needs no other vote starts and wins in one event.
    pub(super) fn start_of(&self, won: &Attempt) -> Option<&Attempt> {
        self.last_start(won.node, won.event + 1)
    }

    /// What set off an election. With pre-vote, that is the start of the pre-vote.
    pub(super) fn trigger_of(&self, start: &Attempt) -> Trigger {
        let mut event = start.event;
        if self.events[event].is_election_for("pre-vote-won") {
            event = self.last_line_of(start.node, "pre-vote-started", event + 1).map_or(event, |(index, _)| index);
        }
        Trigger { node: start.node, event }
    }

    /// The event in which a node votes in the election that began with `start`.
    pub(super) fn vote_of(&self, voter: NodeId, start: &Attempt) -> Option<usize> {
        let is_vote =
            |line: &LoggedEvent| line.node_named("candidate") == Some(start.node) && line.number("term") == start.epoch;
        self.last_event_of(voter.into(), usize::MAX, |event| event.line_of(voter, "vote-granted").is_some_and(is_vote))
    }

    /// The term of a leader, which lasts at most up to the event `end`.
    pub(super) fn leader_term(&self, leader: NodeId, end: usize) -> LeaderTerm {
        let start = self.last_win(end).map_or(0, |won| won.event + 1);
        LeaderTerm { leader, events: start..end }
    }

    /// The term of the latest leader at an event, up to and including that event.
    pub(super) fn leader_term_at(&self, event: usize) -> Option<LeaderTerm> {
        Some(self.leader_term(self.last_win(event)?.node, event + 1))
    }

    /// The term that a takeover has ended.
    pub(super) fn term_before(&self, won: &Attempt) -> Option<LeaderTerm> {
        Some(self.leader_term(won.predecessor?, won.event))
    }

    /// The event in which the leader of a term stopped leading. It may not have noticed yet.
    pub(super) fn end_of(&self, term: &LeaderTerm) -> Option<usize> {
        term.events.clone().find(|index| self.events[*index].ex_leader == Some(term.leader))
    }

    /// The crash that has ended a leader's term.
    pub(super) fn crash_in(&self, term: &LeaderTerm) -> Option<usize> {
        self.end_of(term).filter(|end| self.events[*end].stops_a_node)
    }

    /// The event in which the last leader was lost.
    pub(super) fn loss_of_leader(&self) -> Option<usize> {
        self.last_event(|event| event.ex_leader.is_some())
    }

    /// The first event since a node last began to follow a leader, or restarted.
    pub(super) fn since_following(&self, node: NodeId, before: usize) -> usize {
        let follows = |event: &Event| {
            let is_reset = ["leader-recognized", "restarted"].iter().any(|kind| event.line_of(node, kind).is_some());
            is_reset || event.ex_leader == Some(node)
        };
        self.last_event_of(node.into(), before, follows).map_or(0, |index| index + 1)
    }

    /// The last takeover, if a node has tried in vain to be the successor.
    pub(super) fn lost_election(&self, node: NodeId) -> Option<&Attempt> {
        let won = self.last_win(usize::MAX).filter(|won| won.node != node)?;
        self.first_start(node, self.term_before(won)?.events).map(|_| won)
    }

    // ------------------------------------------------------------------------------------------------ entries

    /// The last event before the event `before` in which a node got a slot.
    pub(super) fn last_arrival(&self, node: NodeId, slot: u64, before: usize) -> Option<usize> {
        let mut changes = self.last_slots.iter().filter(|change| change.event < before);
        changes.rfind(|change| change.node == node && change.reaches(slot)).map(|change| change.event)
    }

    pub(super) fn arrival_of_slot(&self, node: NodeId, slot: u64) -> Option<usize> {
        self.last_arrival(node, slot, usize::MAX)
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

    pub(super) fn commit_event(&self, slot: u64) -> Option<usize> {
        self.commit_of(slot).map(|commit| commit.event)
    }

    pub(super) fn proposal_of(&self, entry: &Slot) -> Option<Proposal> {
        let won = self.wins().find(|won| won.epoch == entry.epoch.number)?;
        let mut changes = self.last_slots.iter().filter(|change| change.event >= won.event);
        let change = changes.find(|change| change.node == won.node && change.reaches(entry.index))?;
        Some(Proposal { leader: won.node, event: change.event })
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

    /// The events from the first attempt of a request up to its answer, or up to the present.
    pub(super) fn events_of_request(&self, request: &LoggedRequest) -> Range<usize> {
        let first = self.event_after_steps(request.sent.steps).unwrap_or(0);
        let answered = request.answer.as_ref().and_then(|(_, answered)| self.event_after_steps(answered.steps));
        first..answered.map_or(self.events.len(), |index| index + 1)
    }

    /// The events of a request's answer and of its first attempt, in this order.
    pub(super) fn ends_of(&self, request: &LoggedRequest) -> impl Iterator<Item = usize> {
        let answered = request.answer.as_ref().map(|(_, answered)| answered.steps);
        answered.into_iter().chain([request.sent.steps]).filter_map(|steps| self.event_after_steps(steps))
    }

    /// The events in which a node has put a request from its client into its log.
    pub(super) fn appends(&self, request: &LoggedRequest, node: NodeId) -> Vec<usize> {
        let command = Value::text(&request.request.command);
        let appends_it = |index: &usize| {
            let proposal = self.events[*index].line_of(node, "entry-proposed");
            proposal.is_some_and(|line| line.values.get("command") == Some(&command))
                && self.requester(*index) == Some(request.client.into())
        };
        self.events_of_request(request).filter(appends_it).collect()
    }

    /// The client whose request arrives in an event, directly or forwarded by other nodes.
    pub(super) fn requester(&self, mut index: usize) -> Option<Process> {
        loop {
            let sender = self.events[index].arrived.first()?.from;
            if sender.node().is_none() {
                return Some(sender);
            }
            index = self.sender_of(index).filter(|sent| *sent < index)?;
        }
    }
}
