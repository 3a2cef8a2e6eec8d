//! Works out what a program's own fields and status values mean, from a run in which the right answers are known.
//!
//! A meaning is accepted only if every sample supports it and no other field fits as well. Whatever is not established
//! in this way stays unknown, so the checker skips some rules instead of accusing on a guess.

mod fields;
mod statuses;
#[cfg(test)]
mod tests;

use std::ops::Range;

use serde_json::Value;

use super::packet::Packet;
use crate::addons::tester::checker::{Dialect, Field, Happening, Kind, MessageChecker, Record, Status};

#[derive(Clone, Default)]
pub(super) struct Inference {
    fields: Vec<InferredField>,
    statuses: Vec<Status>,
    /// Values that came with every yes, but were not seen to differ from a no. Only the user can confirm them.
    suggestions: Vec<Status>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct InferredField {
    /// From the type of the message on, such as `AppendEntries.Entries.Team`.
    path: String,
    meaning: Field,
}

/// What is known about the run, beyond its messages. Ranges hold the indexes of events.
pub(super) struct Probe {
    /// The follower that misses some committed entries.
    pub(super) behind: usize,
    /// From this event on, it has missed them.
    pub(super) since_missed: usize,
    /// Each lasts from a write until its success, while the leader could reach only one follower.
    pub(super) writes: Vec<Range<usize>>,
}

/// A message between two nodes.
struct Sample<'a> {
    packet: Packet,
    body: &'a Value,
    /// The index of the event that first delivered it.
    arrival: Option<usize>,
    /// The index of the event that sent it.
    departure: usize,
}

/// Studies the messages of the run that `probe.rs` has steered.
pub(super) fn infer(record: &Record, probe: &Probe) -> Inference {
    let mut inference = Inference::default();
    // Each step can read more of the messages than the one before.
    for infer_fields in [fields::beside_omitted_zeros, fields::of_append_entries, fields::of_request_vote] {
        let dialect = inference.dialect_for(record);
        inference.fields.extend(infer_fields(&samples(record, &dialect), &dialect));
    }
    let dialect = inference.dialect_for(record);
    let samples = samples(record, &dialect);
    for kind in [Kind::Vote, Kind::Append] {
        if !samples.iter().any(|sample| sample.packet.is_positive_reply(kind)) {
            let found = statuses::of_replies(kind, &samples, probe, &dialect);
            inference.statuses.extend(found.established);
            inference.suggestions.extend(found.suggestion);
        }
    }
    inference
}

/// All messages between nodes, as a checker with this dialect reads them.
fn samples<'a>(record: &'a Record, dialect: &Dialect) -> Vec<Sample<'a>> {
    let mut checker = MessageChecker::new(&record.nodes, dialect.clone());
    let mut samples: Vec<Sample<'a>> = Vec::new();
    for (index, event) in record.events.iter().enumerate() {
        checker.observe(event);
        match &event.what {
            Happening::Send { id, from, to, body } => {
                let (Some(from), Some(to)) = (checker.node(from), checker.node(to)) else { continue };
                let packet = Packet { id: *id, from, to, meaning: checker.meaning(*id) };
                samples.push(Sample { packet, body, arrival: None, departure: index });
            }
            Happening::Deliver { id } => {
                if let Some(sample) = samples.iter_mut().rfind(|sample| sample.packet.id == *id) {
                    sample.arrival.get_or_insert(index);
                }
            }
            _ => {}
        }
    }
    samples
}

impl Inference {
    pub(super) fn add_to(&self, dialect: &mut Dialect) {
        for field in &self.fields {
            dialect.add(&field.path, field.meaning);
        }
        for status in &self.statuses {
            dialect.add_status(status.clone());
        }
    }

    fn dialect_for(&self, record: &Record) -> Dialect {
        let mut dialect = record.dialect.clone();
        self.add_to(&mut dialect);
        dialect
    }

    pub(super) fn suggestion(&self, kind: Kind) -> Option<&Status> {
        self.suggestions.iter().find(|status| status.result == kind.result())
    }

    /// Each thing that has been established, as a clause.
    pub(super) fn clauses(&self) -> Vec<String> {
        let clause = |field: &InferredField| match field.meaning {
            Field::Nothing => format!("{} is not one of Raft's fields", field.path),
            meaning => format!("{} is {}", field.path, meaning.name()),
        };
        let mut clauses: Vec<String> = self.fields.iter().map(clause).collect();
        for (result, yes, no) in [
            (Field::VoteGranted, "grants a vote", "refuses it"),
            (Field::Success, "accepts an AppendEntries", "rejects it"),
        ] {
            let values = |is_yes: bool| -> Vec<String> {
                let matching = self.statuses.iter().filter(|status| status.result == result && status.is_yes == is_yes);
                matching.map(Status::to_string).collect()
            };
            if !values(true).is_empty() {
                clauses.push(format!("{} {yes}, and {} {no}", values(true).join(" with "), values(false).join(" or ")));
            }
        }
        clauses
    }
}
