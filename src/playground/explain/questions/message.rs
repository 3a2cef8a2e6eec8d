//! `message n1->n3#17`: why was it sent, what does it contain, and what became of it?

use crate::playground::explain::mechanisms::{cite, faults};
use crate::playground::explain::subjects::lag;
use crate::playground::explain::{Diagnosis, Facts, Finding, Run, StepIndex};
use crate::playground::timeline::EventData;
use crate::protocol::{Point, Statement, claim};
use crate::types::{MessageId, Process};

/// Fails if the message is neither in flight nor in the record.
pub(super) fn diagnose(run: &Run<'_>, id: MessageId) -> Result<Diagnosis, String> {
    let in_flight = run.in_flight(id);
    let arrival = run.record.arrival_of(id);
    let arrived_or_lost = arrival.max(run.record.last_step(|step| step.has_lost(id)));

    let mut facts = Facts::default();
    match run.record.sent_in(id, run.end()) {
        Some(index) => note_sending(run, &mut facts, id, index),
        // A node can send a message as it starts, before the first step.
        None if in_flight.is_some() || arrived_or_lost.is_some() => cite::note_unrecorded(run, &mut facts),
        None => {
            return Err(format!("there is no recent message {id}: choose one that is in flight or has just arrived"));
        }
    }
    let content = run.source.message_content(id).filter(|content| !content.is_empty());
    facts.add(content.map(|content| Finding::MessageContent { id, content }));
    if let Some(message) = in_flight {
        faults::note_in_flight(run, &mut facts, message);
    } else if let Some(index) = arrived_or_lost {
        if arrived_or_lost == arrival {
            facts.add(Finding::MessageArrived { id, at: run.step(index).at });
            facts.add(find_reaction(run, id, index));
        }
        cite::note_events(run, &mut facts, index);
    }
    Ok(Diagnosis::new(run, arrival.and_then(|index| lag::account_for_late_copy(run, index)), facts))
}

/// What the receiver did about a message that arrived in the step `index`, such as why it ignored it.
fn find_reaction(run: &Run<'_>, id: MessageId, index: StepIndex) -> Option<Finding> {
    let step = run.step(index);
    let sentence = match id.to {
        // Every answer to a client's running request has an event.
        Process::Client(client) if step.events.is_empty() => claim!(
            "answer-too-late"(client, id),
            "{client} ignored it, because it was no longer waiting for an answer to that request."
        ),
        Process::Node(node) if id.from.node().is_none() => {
            claim!("request-ignored"(node, id), "{node} {why}.").because(step.request_ignored.clone()?)
        }
        _ => return step.events.iter().find(|event| event.explains_arrival()).map(|event| Finding::quote(step, event)),
    };
    Some(Finding::Stated(Point::Other, Statement { section: "", sentence }))
}

/// Notes what made a process send a message in the step `index`, or that the network duplicated it there.
fn note_sending(run: &Run<'_>, facts: &mut Facts, id: MessageId, index: StepIndex) {
    cite::note_events_at(run, facts, index, id.from);
    cite::note_rules_of_step(run, facts, index);
    let step = run.step(index);
    // The event of a client's request says already that it was sent.
    let quotes_sending =
        step.main_events(Some(id.from)).any(|event| matches!(event.data, EventData::RequestSent { .. }));
    if quotes_sending && id.copy == 0 {
        return;
    }
    facts.add(match step.type_of_sent(id) {
        Some(message) => Finding::MessageSent { id, message, at: step.at },
        None => Finding::MessageDuplicated { id, at: step.at },
    });
}
