//! The requests of clients and their answers in Maelstrom's protocol, and whether they are linearizable.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{Event, Finding, Happening, Rule};
use crate::check::linearizability::{Action, Judgement, Operation, Outcome, Store};
use crate::history::STEPS;
use crate::types::excerpt;

/// What a node's answer tells a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ClientAnswer {
    Written,
    /// None if the key has no value.
    Read(Option<String>),
    /// The request had no effect, and will never have one.
    Refused,
    /// The request may take effect, now or later.
    Unknown,
}

impl ClientAnswer {
    pub(crate) fn of(body: &Value) -> ClientAnswer {
        match (body["type"].as_str(), body["code"].as_u64()) {
            (Some("write_ok"), _) => ClientAnswer::Written,
            (Some("read_ok"), _) => {
                let text = body["value"].as_str().map_or_else(|| body["value"].to_string(), str::to_string);
                // No client writes these, and a map gives them for a missing key.
                ClientAnswer::Read(Some(text).filter(|text| !matches!(&**text, "null" | "0" | "")))
            }
            (Some("error"), Some(20)) => ClientAnswer::Read(None),
            (Some("error"), Some(1 | 10 | 11 | 12 | 14 | 21 | 22 | 30)) => ClientAnswer::Refused,
            _ => ClientAnswer::Unknown,
        }
    }
}

/// A request of a client of its own.
struct Asked<'a> {
    client: &'a str,
    operation: Operation<Action, Outcome>,
    /// The IDs of the request and of its first answer.
    messages: Vec<u64>,
    answered_by: Option<&'a str>,
    is_refused: bool,
}

/// The number of answers that were judged, or the finding. None if the search gave up.
pub(crate) fn judge_history(nodes: &[String], events: &[Event]) -> Option<Result<u64, Box<Finding>>> {
    let (refused, asked): (Vec<_>, Vec<_>) = requests(nodes, events).into_iter().partition(|asked| asked.is_refused);
    let operations: Vec<_> = asked.iter().map(|asked| asked.operation.clone()).collect();
    let refutation = match Store::Register.judge(&operations, None, STEPS.into()).judgement {
        Judgement::Linearizable { .. } => {
            return Some(Ok(operations.iter().filter(|operation| operation.returned.is_some()).count() as u64));
        }
        Judgement::Undecided { .. } => return None,
        Judgement::NotLinearizable(refutation) => refutation,
    };
    let conflict = Store::Register.conflict(&operations, None, &refutation, STEPS.into());
    let why = Store::Register.explain(&operations, &conflict, &|place| asked[place].client.to_string());
    let involved = || conflict.requests.iter().map(|place| &asked[*place]);
    let is_read = |written: &Action| {
        let reads = |asked: &Asked<'_>| matches!((&asked.operation.returned, written), (Some((_, Outcome::Value(read))), Action::Put(value)) if read == value);
        involved().any(reads)
    };
    let refused_write = refused.iter().find(|refused| is_read(&refused.operation.op));
    let likely = match refused_write {
        Some(_) => {
            "A write was refused with a code which promises that it has no effect, but its entry was already in a \
             log. Once it is, answer with code 0 or not at all."
        }
        None => {
            "A node answers a read from its own store without confirming that it still leads, or before it has applied \
             all committed entries. Or it stores or applies an entry twice, applies one that is not committed, or \
             answers a client for another entry at the same index."
        }
    };
    let answered_at = |asked: &&Asked<'_>| asked.operation.returned.as_ref().map(|(at, _)| *at);
    let last = involved().max_by_key(answered_at)?;
    let event = usize::try_from(answered_at(&last)?).ok()?;
    let proof = involved().chain(refused_write).flat_map(|asked| asked.messages.iter().copied());
    let text = format!("No order of the requests for key {} explains their answers. {why}", refutation.key);
    let finding = Finding::new(Rule::Linearizable, text, likely).proved_by(proof);
    Some(Err(Box::new(Finding { node: last.answered_by.map(str::to_string), event, ..finding })))
}

/// The time of a call or a return is the place of its event.
fn requests<'a>(nodes: &[String], events: &'a [Event]) -> Vec<Asked<'a>> {
    let mut all = Vec::<Asked<'a>>::new();
    let mut waiting = BTreeMap::new();
    for (now, event) in (0..).zip(events) {
        let Happening::Send { id, from, to, body } = &event.what else { continue };
        if !nodes.contains(from) {
            let op = if body["type"] == "write" { Action::Put(body["value"].to_string().into()) } else { Action::Get };
            let key = body["key"].to_string().into();
            waiting.insert(from, all.len());
            let operation = Operation { key, op, call: now, returned: None };
            all.push(Asked { client: from, operation, messages: vec![*id], answered_by: None, is_refused: false });
        } else if let Some(place) = waiting.remove(to) {
            let asked = &mut all[place];
            asked.messages.push(*id);
            asked.answered_by = Some(from);
            let answer = ClientAnswer::of(body);
            asked.is_refused = answer == ClientAnswer::Refused;
            let outcome = match (&asked.operation.op, answer) {
                (Action::Get, ClientAnswer::Read(Some(value))) => Outcome::Value((*excerpt(&value)).into()),
                (Action::Get, ClientAnswer::Read(None)) => Outcome::NotFound,
                (Action::Put(_), ClientAnswer::Written) => Outcome::Done,
                _ => continue,
            };
            asked.operation.returned = Some((now, outcome));
        }
    }
    all
}
