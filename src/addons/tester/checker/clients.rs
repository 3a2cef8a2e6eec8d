//! Reads client requests and their answers in Maelstrom's protocol, and checks that they are linearizable.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::hint::Hint;
use super::{Event, Happening, Rule, RuleFinding};
use crate::check::linearizability::{Action, Judgement, Limit, Operation, Outcome, Store};
use crate::types::excerpt;

/// Maelstrom's error code for a key that has no value.
const KEY_DOES_NOT_EXIST: u64 = 20;
/// The other error codes with which a node promises that the request never takes effect.
const DEFINITE_ERRORS: [u64; 8] = [1, 10, 11, 12, 14, 21, 22, 30];

/// What a node's answer tells a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum ClientAnswer {
    Written,
    /// `None` if the key has no value.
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
                // A program may return the number 7 as the string "7".
                let text = match &body["value"] {
                    Value::String(text) => text.clone(),
                    other => other.to_string(),
                };
                // No client writes these values, but they are what a map returns for a missing key.
                let is_missing = matches!(text.as_str(), "null" | "0" | "");
                ClientAnswer::Read(if is_missing { None } else { Some(text) })
            }
            (Some("error"), Some(KEY_DOES_NOT_EXIST)) => ClientAnswer::Read(None),
            (Some("error"), Some(code)) if DEFINITE_ERRORS.contains(&code) => ClientAnswer::Refused,
            _ => ClientAnswer::Unknown,
        }
    }
}

/// The result of the linearizability check.
pub(crate) enum HistoryVerdict {
    /// `answers` is the number of answers that were checked.
    Linearizable {
        answers: u64,
    },
    Violation(Box<RuleFinding>),
    /// The search gave up.
    Undecided,
}

/// A request and its first answer. Each request comes from a client of its own.
struct ClientRequest<'a> {
    client: &'a str,
    /// Its call and return times are indexes of events.
    operation: Operation<Action, Outcome>,
    /// The IDs of the request and its answer.
    messages: Vec<u64>,
    answered_by: Option<&'a str>,
    is_refused: bool,
}

impl ClientRequest<'_> {
    /// Whether this is a read that returned the value of `write`.
    fn has_read(&self, write: &ClientRequest<'_>) -> bool {
        let Some((_, Outcome::Value(read))) = &self.operation.returned else { return false };
        matches!(&write.operation.op, Action::Put(written) if read == written)
    }
}

/// Checks whether a single server could have given the answers that the clients got in a run.
pub(crate) fn judge_history(nodes: &[String], events: &[Event]) -> HistoryVerdict {
    // A refused request is promised to have no effect, so the history must be linearizable without it.
    let (refused, requests): (Vec<_>, Vec<_>) =
        client_requests(nodes, events).into_iter().partition(|request| request.is_refused);
    let operations: Vec<_> = requests.iter().map(|request| request.operation.clone()).collect();
    let refutation = match Store::Register.judge(&operations, None, Limit::DEFAULT_STEPS.into()).judgement {
        Judgement::Linearizable { .. } => {
            let answers = operations.iter().filter(|operation| operation.returned.is_some()).count();
            return HistoryVerdict::Linearizable { answers: answers as u64 };
        }
        Judgement::Undecided { .. } => return HistoryVerdict::Undecided,
        Judgement::NotLinearizable(refutation) => refutation,
    };

    let conflict = Store::Register.conflict(&operations, None, &refutation, Limit::DEFAULT_STEPS.into());
    let why = Store::Register.explain(&operations, &conflict, &|index| requests[index].client.to_string());
    let text = format!("No order of the requests for key {} explains their answers. {why}", refutation.key);
    let conflicting: Vec<_> = conflict.requests.iter().map(|index| &requests[*index]).collect();
    match conflict_finding(text, &conflicting, &refused, events) {
        Some(finding) => HistoryVerdict::Violation(Box::new(finding)),
        None => HistoryVerdict::Undecided,
    }
}

/// The finding for requests whose answers contradict each other. It blames the node that gave the last of those
/// answers, so it returns `None` if there is no answer among them.
fn conflict_finding(
    text: String,
    conflicting: &[&ClientRequest<'_>],
    refused: &[ClientRequest<'_>],
    events: &[Event],
) -> Option<RuleFinding> {
    let answered_at = |request: &ClientRequest<'_>| request.operation.returned.as_ref().map(|(event, _)| *event);
    let last_answered = conflicting.iter().max_by_key(|request| answered_at(request))?;
    let asked_at = usize::try_from(last_answered.operation.call).ok()?;
    let event = usize::try_from(answered_at(last_answered)?).ok()?;
    let node = last_answered.answered_by?;
    let is_local_read =
        matches!(last_answered.operation.op, Action::Get) && !has_heard_from_peer(node, &events[asked_at..event]);

    let was_read = |write: &&ClientRequest<'_>| conflicting.iter().any(|request| request.has_read(write));
    let refused_but_read = refused.iter().find(was_read);
    let likely = if refused_but_read.is_some() {
        Hint::new(
            "A write was refused with a code which promises that it has no effect, but its entry was already in a \
             log. Once it is, answer with code 0 or not at all.",
        )
    } else if is_local_read {
        Hint::new(
            "A node answers a read from its own store without confirming that it still leads, or before it has \
             applied all committed entries.",
        )
        .like("local_read")
    } else {
        Hint::new(
            "A node answers a read from its own store without confirming that it still leads, or before it has \
             applied all committed entries. Or it stores or applies an entry twice, applies one that is not \
             committed, or answers a client for another entry at the same index.",
        )
    };

    let involved = conflicting.iter().copied().chain(refused_but_read);
    let proof = involved.flat_map(|request| request.messages.iter().copied());
    let finding = RuleFinding::new(Rule::Linearizable, text, likely).proved_by(proof);
    Some(RuleFinding { node: Some(node.to_string()), event, ..finding })
}

/// Whether any message other than a client's was both sent and delivered to `node` within these events.
fn has_heard_from_peer(node: &str, events: &[Event]) -> bool {
    let mut sent_to_node = BTreeSet::new();
    for event in events {
        match &event.what {
            Happening::Send { id, to, body, .. } if to == node && !is_client_request(body) => {
                sent_to_node.insert(id);
            }
            Happening::Deliver { id } if sent_to_node.contains(id) => return true,
            _ => {}
        }
    }
    false
}

fn is_client_request(body: &Value) -> bool {
    body["type"] == "read" || body["type"] == "write"
}

/// All client requests of a run in the order of sending, each with its first answer.
fn client_requests<'a>(nodes: &[String], events: &'a [Event]) -> Vec<ClientRequest<'a>> {
    let mut requests: Vec<ClientRequest<'a>> = Vec::new();
    // For each client that still waits for an answer, the index of its request.
    let mut waiting = BTreeMap::new();
    for (event_index, event) in (0..).zip(events) {
        let Happening::Send { id, from, to, body } = &event.what else { continue };
        let is_from_client = !nodes.contains(from);
        if is_from_client {
            let op = if body["type"] == "write" { Action::Put(body["value"].to_string().into()) } else { Action::Get };
            let key = body["key"].to_string().into();
            waiting.insert(from, requests.len());
            requests.push(ClientRequest {
                client: from,
                operation: Operation { key, op, call: event_index, returned: None },
                messages: vec![*id],
                answered_by: None,
                is_refused: false,
            });
        } else if let Some(index) = waiting.remove(to) {
            let request = &mut requests[index];
            let answer = ClientAnswer::of(body);
            request.messages.push(*id);
            request.answered_by = Some(from);
            request.is_refused = answer == ClientAnswer::Refused;
            request.operation.returned =
                outcome_of(&request.operation.op, answer).map(|outcome| (event_index, outcome));
        }
    }
    requests
}

/// Returns `None` if the answer is an error or doesn't fit the request. Such an operation counts as never returning.
fn outcome_of(action: &Action, answer: ClientAnswer) -> Option<Outcome> {
    match (action, answer) {
        (Action::Get, ClientAnswer::Read(Some(value))) => Some(Outcome::Value((*excerpt(&value)).into())),
        (Action::Get, ClientAnswer::Read(None)) => Some(Outcome::NotFound),
        (Action::Put(_), ClientAnswer::Written) => Some(Outcome::Done),
        _ => None,
    }
}
