//! Checks the judges: each value of each kind of claim is forged, and its judge must notice that at least once.
//!
//! A judge that accepts every forgery of a value does not compare that value with the run, so the sentence could say
//! anything there. But a forged claim can also happen to be true, so if the test names a value that its judge does
//! check, add a situation to `directed.rs` in which only the right value fits.

use std::collections::BTreeMap;

use raft_playground::playground::view::View;
use raft_playground::protocol::Value;
use raft_playground::types::{MessageId, Process, Span, Spread, Time};

use super::judge::Judge;

/// The values that state no fact about the run, and so have no check.
const NOT_FACTS: &[(&str, &str)] = &[
    // It is always true, and only tells programs that the sentence has another form.
    ("committed", "replacement"),
    // It is the key by which the web app translates the sentence, and is declared in one pair with that.
    ("rule", "name"),
];

/// By the kind of claim and the name of its value: whether a forgery has been rejected.
#[derive(Default)]
pub(super) struct Forgeries(BTreeMap<(&'static str, &'static str), bool>);

impl Forgeries {
    /// Forges those values of the judge's present claim whose forgeries it has always accepted so far.
    pub(super) fn try_on(&mut self, judge: &mut Judge<'_>) {
        let claim = judge.claim;
        for (name, value) in claim.values.iter() {
            if self.0.get(&(claim.kind, name)) == Some(&true) {
                continue;
            }
            // A single server leaves no other node to name, and then there is nothing to try.
            for forged in other_values(value, &judge.view) {
                let is_rejected = !judge.accepts_with(name, forged);
                self.0.insert((claim.kind, name), is_rejected);
                if is_rejected {
                    break;
                }
            }
        }
    }

    /// The kinds and values that no judge checks.
    pub(super) fn unchecked(&self) -> Vec<(&'static str, &'static str)> {
        let accepted = self.0.iter().filter(|(_, is_rejected)| !**is_rejected).map(|(key, _)| *key);
        accepted.filter(|key| !NOT_FACTS.contains(key)).collect()
    }

    pub(super) fn rejected_count(&self) -> usize {
        self.0.values().filter(|is_rejected| **is_rejected).count()
    }
}

/// Similar values of the same type. They name only processes that exist.
fn other_values(value: &Value, view: &View) -> Vec<Value> {
    let nodes = view.nodes.iter().map(|card| card.id);
    let mut values: Vec<Value> = match *value {
        // Slots and requests are counted from 1.
        Value::Number(number) => vec![Value::Number(number + 1), Value::Number(number.saturating_sub(1).max(1))],
        Value::Bool(yes) => vec![Value::Bool(!yes)],
        Value::Process(Process::Node(_)) => nodes.map(|id| Value::Process(id.into())).collect(),
        Value::Process(Process::Client(_)) => view.clients.iter().map(|it| Value::Process(it.id.into())).collect(),
        Value::Nodes(set) => {
            nodes.map(|id| Value::Nodes(if set.contains(id) { set.without(id) } else { set.with(id) })).collect()
        }
        _ => vec![Value::Text(forge_text(&value.to_string()).into())],
    };
    values.retain(|other| other != value);
    values
}

fn forge_text(text: &str) -> String {
    const SHIFT: Span = Span::millis(7);
    if let Ok(at) = text.parse::<Time>() {
        return (at + SHIFT).to_string();
    }
    if let Ok(Spread { min, max }) = text.parse() {
        return Spread { min, max: Span(max.0 + SHIFT.0) }.to_string();
    }
    if let Ok(id) = text.parse::<MessageId>() {
        return MessageId { from: id.to, to: id.from, ..id }.to_string();
    }
    format!("x{text}")
}
