//! `message n1->n3#17`: why was it sent, what does it contain, and what became of it?

use crate::playground::why::mechanisms::{cite, faults};
use crate::playground::why::subjects::lag;
use crate::playground::why::{Diagnosis, Facts, Finding, Run};
use crate::types::MessageId;

pub(super) fn diagnose(run: &Run<'_>, id: MessageId) -> Result<Diagnosis, String> {
    let in_flight = run.in_flight(id);
    let arrival = run.record.arrival_of(id);
    let end = arrival.max(run.record.last_event(|event| event.has_lost(id)));

    let mut facts = Facts::default();
    match run.record.sent_in(id, run.end()) {
        Some(index) => note_sending(run, &mut facts, id, index),
        // A node can send a message as it starts, before the first step.
        None if in_flight.is_some() || end.is_some() => cite::note_unrecorded(run, &mut facts),
        None => {
            return Err(format!("there is no recent message {id}: choose one that is in flight or has just arrived"));
        }
    }
    let content = run.source.message_content(id).filter(|content| !content.is_empty());
    facts.add(content.map(|content| Finding::MessageContent { id, content }));
    if let Some(message) = in_flight {
        faults::note_in_flight(run, &mut facts, message);
    } else if let Some(index) = end {
        if end == arrival {
            facts.add(Finding::MessageArrived { id, at: run.event(index).at });
        }
        cite::note_event(run, &mut facts, index, None);
    }
    Ok(Diagnosis::new(run, arrival.and_then(|index| lag::late_copy_account(run, index)), facts))
}

/// Notes what made a process send a message in the event `index`, or that the network duplicated it there.
fn note_sending(run: &Run<'_>, facts: &mut Facts, id: MessageId, index: usize) {
    cite::note_event(run, facts, index, Some(id.from));
    cite::note_rules_of_event(run, facts, index);
    let event = run.event(index);
    let quotes_sending = event.main_lines(Some(id.from)).any(|line| line.kind == "request-sent");
    if quotes_sending && id.copy == 0 {
        return;
    }
    facts.add(match event.type_of(id) {
        Some(message) => Finding::MessageSent { id, message, at: event.at },
        None => Finding::MessageDuplicated { id, at: event.at },
    });
}
