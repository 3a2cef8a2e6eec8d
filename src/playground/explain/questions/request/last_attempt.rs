//! Follows the last attempt of a waiting client through the record: its request, any forwarding, and the response.

use super::logged::EntryStatus;
use crate::playground::explain::mechanisms::{cite, faults, progress};
use crate::playground::explain::{Facts, Finding, Run, SentMessage, StepIndex, StepRecord, kind};
use crate::protocol::view::MessageKind;
use crate::protocol::{Point, Topic};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process};

/// The arrival of a message at a node.
#[derive(Clone, Copy)]
struct Arrival {
    step: StepIndex,
    node: NodeId,
}

/// Notes what became of the request that the client sent last, and of the response to it.
///
/// If the entry is pending, earlier facts have shown that a node is still working on the request. Then no response is
/// due, and only the path of the request is noted.
pub(super) fn note_last_attempt(run: &Run<'_>, facts: &mut Facts, client: ClientId, status: &EntryStatus) {
    let Some((first_arrival, last_arrival)) = follow_request(run, facts, client) else { return };
    if status.is_pending {
        follow_read_index(run, facts, last_arrival);
        return;
    }
    let Arrival { step, node } = last_arrival;
    let is_busy = run.step(step).has(kind!(Busy));
    let is_rejected = is_busy || run.step(step).has(kind!(RedirectSent | RedirectFailed));
    let is_forwarded = first_arrival.step != step;
    if is_forwarded && is_rejected {
        cite::note_events(run, facts, step);
    }

    let responses = || sent_since(run, step).map(|message| message.id).filter(|id| id.to == client.into());
    let mut from_node = responses().filter(|id| id.from == node.into());
    // A rejection is sent at once, so it is the node's first message. Otherwise its latest one counts.
    let own_response = if is_rejected { from_node.next() } else { from_node.next_back() };
    if let Some(id) = own_response.or_else(|| responses().next_back()) {
        follow_message(run, facts, id);
        // If a response has arrived and the client still waits, it has ignored that.
        if run.record.arrival_of(id).is_some() {
            let asked = first_arrival.node;
            let is_from_forwarded_node = own_response.is_some() && asked != node;
            facts.add(if is_from_forwarded_node {
                Finding::RefusalIgnored { client, id, asked }
            } else {
                Finding::AnswerIgnored { client, id }
            });
        }
    }
    if is_busy {
        faults::note_claims(run, facts, run.source.claims(Topic::Busy(node)));
    }
    if own_response.is_none() {
        note_no_response(run, facts, client, last_arrival, status);
    }
}

/// Follows the client's last request from node to node, and quotes each forwarding. Returns its first and its last
/// arrival. If it is still in flight, was lost or is older than the record, notes that instead.
fn follow_request(run: &Run<'_>, facts: &mut Facts, client: ClientId) -> Option<(Arrival, Arrival)> {
    let sender = Process::Client(client);
    let Some(sent) = run.record.last_step_of(sender, run.end(), |step| step.first_sent_by(sender).is_some()) else {
        cite::note_unrecorded(run, facts);
        return None;
    };
    facts.cite([sent]);

    let first = follow_message(run, facts, run.step(sent).first_sent_by(sender)?)?;
    let mut last = first;
    while run.step(last.step).has(kind!(RequestForwarded)) {
        cite::note_events(run, facts, last.step);
        let forwarded = run.step(last.step).first_sent_by(last.node.into())?;
        last = follow_message(run, facts, forwarded)?;
    }
    Some((first, last))
}

/// A follower that gets a read asks the leader for the read index. If it still lacks the one that it asked for on this
/// arrival, notes whether its question or the leader's reply is in flight or was lost.
fn follow_read_index(run: &Run<'_>, facts: &mut Facts, arrival: Arrival) -> Option<()> {
    if !facts.has_statement(Point::ReadIndexMissing) {
        return None;
    }
    let question = run.step(arrival.step).sent.iter().find(|message| message.is(MessageKind::ReadIndex))?;
    let at_leader = follow_message(run, facts, question.id)?;

    // The record does not say which read a reply is for, so it counts only if the node has asked about no other.
    let node = Process::Node(arrival.node);
    let is_question = |message: &&SentMessage| message.id.from == node && message.is(MessageKind::ReadIndex);
    let is_reply = |message: &&SentMessage| message.id.to == node && message.is(MessageKind::ReadIndexReply);
    let mut replies = sent_since(run, at_leader.step).filter(is_reply);
    let reply = replies.next()?;
    let is_ambiguous = sent_since(run, arrival.step).filter(is_question).count() > 1 || replies.next().is_some();
    let is_held_by_leader = facts.has_statement(Point::ReadUnconfirmed) || facts.has_statement(Point::ReadNeedsCommit);
    if !is_ambiguous && !is_held_by_leader {
        follow_message(run, facts, reply.id);
    }
    Some(())
}

/// All messages that were sent from a step on.
fn sent_since<'a>(run: &Run<'a>, since: StepIndex) -> impl DoubleEndedIterator<Item = &'a SentMessage> {
    run.record.steps[since..].iter().flat_map(|step| &step.sent)
}

/// Notes why a node that received a request has sent no response: it has forgotten the request, or is still waiting.
fn note_no_response(run: &Run<'_>, facts: &mut Facts, client: ClientId, arrival: Arrival, status: &EntryStatus) {
    let Arrival { step, node } = arrival;
    cite::note_events(run, facts, step);
    if let Some(index) = (step + 1..run.end()).find(|index| forgets_requests(run.step(*index), node)) {
        cite::note_events(run, facts, index);
        return facts.add(Finding::Abandoned { client, node, at: run.step(index).at });
    }

    // The earlier facts are about the node with the most recent copy of the request, which can be another one.
    if let Some(slot) = run.step(step).proposed_slot() {
        progress::note_uncommitted(run, facts, Some(node), slot);
    }
    // A protocol that reports no elections says nothing about the request either, so we list what could be in the way.
    if !run.words.has_elections() {
        facts.add(Finding::Unanswered { client, node, at: run.step(step).at, logged: status.place.is_some() });
        faults::note_stopped(run, facts, NodeSet::only(node));
        faults::note_unreachable(run, facts, node, run.all_nodes());
    }
    faults::note_writing(run, facts, NodeSet::only(node));
    // A protocol that has gone wrong can drop a request without a trace.
    faults::note_broken_assumptions(run, facts);
}

/// Notes if a message is in flight or was lost. If it has arrived at a node, returns that arrival instead.
fn follow_message(run: &Run<'_>, facts: &mut Facts, id: MessageId) -> Option<Arrival> {
    if let Some(step) = run.record.arrival_of(id) {
        return Some(Arrival { step, node: id.to.node()? });
    }
    match run.in_flight(id) {
        Some(message) => faults::note_in_flight(run, facts, message),
        None => faults::note_loss(run, facts, id),
    }
    None
}

/// Whether a node forgets the requests that it has not answered in this step: it crashes, stops leading or overwrites
/// entries.
fn forgets_requests(step: &StepRecord, node: NodeId) -> bool {
    let removes_entries = step.has(kind!(EntriesRemoved)) && step.participants.contains(&node.into());
    step.changes_election_of(node.into()) || removes_entries
}
