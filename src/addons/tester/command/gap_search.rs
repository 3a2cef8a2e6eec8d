//! Finds the parts of a program's messages that the checker can't read, and advises which `--field` would help.

use serde_json::Value;

use super::gap::{Gap, Part};
use super::network::Network;
use super::packet::Packet;
use super::proof::indented;
use super::setup::Stop;
use crate::addons::tester::checker::{Dialect, Kind, NO_TERM};

/// The advice for entries that no `--field` can describe, such as serialized ones, or a command whose term is just
/// another field of the request.
const CHANGE_FORM_OF_ENTRIES: &str = "change your program to send `entries` as a list of objects that each have a \
    `term`, even if a request carries only one entry";

/// Stops the tests if the program must have sent requests of this kind, `Vote` or `Append`, but the checker has seen
/// unknown messages instead. Without these requests, a test can't even tell which node leads.
pub(super) fn check_requests_are_recognized(network: &Network<'_>, kind: Kind) -> Result<(), Stop> {
    let recognition = &network.checker.recognition;
    let has_pre_vote_instead = kind == Kind::Vote && recognition.requests.contains(&Kind::PreVote);
    if recognition.requests.contains(&kind) || has_pre_vote_instead || recognition.is_complete() {
        return Ok(());
    }
    let name = if kind == Kind::Vote { "RequestVote" } else { "AppendEntries" };
    let bodies = bodies_of(network, recognition.unknown.values().copied());
    let advice = advice_for_request(network, kind, &bodies);
    let lines = indented(&texts_of(&bodies));
    Err(Stop::Unusable(format!("no message looks like {name}: {advice}. These messages were not understood:{lines}")))
}

/// The gaps that a run shows. Writes must have succeeded in it, so that entries must have been sent and accepted.
pub(super) fn find_gaps(network: &Network<'_>) -> Vec<Gap> {
    let recognition = &network.checker.recognition;
    let mut gaps = Vec::new();
    let request_gap = |part, kind, bodies: Vec<&Value>| Gap {
        part,
        advice: advice_for_request(network, kind, &bodies),
        examples: texts_of(&bodies),
    };

    let has_read_entries = network.packets.iter().any(|packet| packet.meaning.has_entries());
    let unknown = recognition.unknown.values().copied();
    let suspects = match recognition.unreadable.get(&Kind::Append) {
        Some(unreadable) => bodies_of(network, [*unreadable]),
        None if recognition.are_logs_unknown => bodies_of(network, unknown),
        None if has_read_entries => Vec::new(),
        // The entries are in unknown messages, or hidden in what looks like heartbeats.
        None => {
            let appends = network.packets.iter().filter(|packet| packet.is_request(Kind::Append));
            let longest = bodies_of(network, appends.map(|packet| packet.id))
                .into_iter()
                .max_by_key(|body| body.to_string().len());
            bodies_of(network, unknown).into_iter().chain(longest).collect()
        }
    };
    if !suspects.is_empty() {
        let mut gap = request_gap(Part::Entries, Kind::Append, suspects);
        if !may_option_reveal_entries(network) {
            gap.advice = CHANGE_FORM_OF_ENTRIES.to_string();
        }
        gaps.push(gap);
    }
    if let Some(unreadable) = recognition.unreadable.get(&Kind::Vote) {
        gaps.push(request_gap(Part::CandidateLog, Kind::Vote, bodies_of(network, [*unreadable])));
    }
    for kind in [Kind::Vote, Kind::Append] {
        gaps.extend(reply_gap(network, kind));
    }
    gaps
}

/// Whether some request has entries in a form that the checker can read once their fields are named.
fn may_option_reveal_entries(network: &Network<'_>) -> bool {
    let may_be_append = |packet: &&Packet| packet.is_request(Kind::Append) || packet.is_request(Kind::Other);
    let mut requests = network.packets.iter().filter(may_be_append).filter(|packet| packet.meaning.term != NO_TERM);
    requests.any(|request| {
        let body = network.record.body(request.id);
        body.is_some_and(|body| contains_entries(body, request.meaning.term, &network.record.dialect))
    })
}

/// Whether a request's fields include an entry of this term, a list that ends with one, or a list of such terms. A
/// leader's new entry has the term of the request that first carries it.
fn contains_entries(fields: &Value, term: i64, dialect: &Dialect) -> bool {
    /// In a command, these come from the client, and may equal the term by coincidence.
    const CLIENT_FIELDS: [&str; 3] = ["key", "value", "msg_id"];
    let is_term = |value: &Value| *value == term || value.as_str() == Some(&term.to_string());
    let is_entry = |value: &Value| match value {
        Value::Array(items) => items.iter().any(is_term),
        Value::Object(entry) => entry.iter().any(|(name, value)| is_term(value) && !CLIENT_FIELDS.contains(&&**name)),
        _ => false,
    };
    let wraps_request = |value: &Value| dialect.meanings(value).iter().any(|field| field.starts_with("prevLog"));
    // The values of a map from indexes to entries have no name that an option could refer to.
    let mut named = fields.as_object().into_iter().flatten().filter(|(name, _)| name.parse::<i64>().is_err());
    named.any(|(_, value)| match value {
        Value::Array(list) => list.last().is_some_and(is_entry) || (list.iter().all(is_term) && !list.is_empty()),
        _ => (is_entry(value) && !wraps_request(value)) || contains_entries(value, term, dialect),
    })
}

/// The gap for the replies to requests of this kind, if some have been delivered and none has been seen to say yes.
fn reply_gap(network: &Network<'_>, kind: Kind) -> Option<Gap> {
    let recognition = &network.checker.recognition;
    // Votes need not have been granted if the first leader was appointed.
    let must_have_said_yes = kind == Kind::Append || has_elected_leader(&network.packets);
    if !must_have_said_yes || recognition.positive_replies.contains(&kind) {
        return None;
    }
    // The reply to a heartbeat may have no result at all.
    let replies = network.packets.iter().filter(|packet| packet.is_reply(kind));
    let examples = match replies.max_by_key(|reply| reply.meaning.has_entries()) {
        Some(reply) => bodies_of(network, [reply.id]),
        None => bodies_of(network, recognition.unknown.values().copied()),
    };
    let result = kind.result().name();
    let suggestion = network.setup.inference.as_ref().and_then(|inference| inference.suggestion(kind));
    let advice = match suggestion {
        Some(status) => format!("if {status} means yes, add `--field {}={result}:{}`", status.field, status.value),
        None => format!("say which field and value mean yes, as in `--field NAME={result}:VALUE`"),
    };
    Some(Gap { part: Part::Reply(kind), advice, examples: texts_of(&examples) })
}

fn has_elected_leader(packets: &[Packet]) -> bool {
    let Some(append) = packets.iter().rfind(|packet| packet.is_request(Kind::Append)) else { return false };
    packets.iter().any(|packet| packet.is_request(Kind::Vote) && packet.meaning.term == append.meaning.term)
}

/// Says which fields to name so that one of `bodies` can be read as a request of this kind.
fn advice_for_request(network: &Network<'_>, kind: Kind, bodies: &[&Value]) -> String {
    let needed_fields: &[&str] = match kind {
        Kind::Vote => &["lastLogIndex", "lastLogTerm", "term"],
        _ => &["prevLogIndex", "prevLogTerm", "entries", "term"],
    };
    let missing_from = |body: &Value| -> Vec<&str> {
        let recognized = network.record.dialect.meanings(body);
        needed_fields.iter().copied().filter(|field| !recognized.contains(field)).collect()
    };
    // The message that lacks the fewest fields is most likely the one in question.
    let missing = bodies.iter().copied().map(missing_from).min_by_key(Vec::len).unwrap_or_default();
    match missing.first() {
        Some(first) => format!("say which field is {}, as in `--field NAME={first}`", missing.join(" and which is ")),
        None if kind == Kind::Vote => {
            "say which of two similar fields counts, as in `--field NAME=nothing`".to_string()
        }
        None => "say where an entry has its term, with `--field NAME=term`, or `--field entry3=term` for place 3 of a \
                 list, counted from 0"
            .to_string(),
    }
}

fn bodies_of<'a>(network: &'a Network<'_>, messages: impl IntoIterator<Item = u64>) -> Vec<&'a Value> {
    messages.into_iter().filter_map(|id| network.record.body(id)).collect()
}

fn texts_of(bodies: &[&Value]) -> Vec<String> {
    bodies.iter().map(ToString::to_string).collect()
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn only_an_entry_that_includes_its_term_can_be_named_with_an_option() {
        let can_be_named = |fields: &Value| contains_entries(fields, 1, &Dialect::default());
        for fields in [
            json!({ "item": { "t": 1, "command": 7 } }),
            json!({ "items": [{ "t": "1" }] }),
            json!({ "args": { "term": 1, "prev_log_index": 0, "items": [["write", 5, 7, 1]] } }),
            json!({ "commands": [7], "epochs": [1] }),
        ] {
            assert!(can_be_named(&fields), "{fields}");
        }
        for fields in [
            json!({ "Entry": 1_100_007, "EntryTerm": 1 }),
            json!({ "Entries": [1_100_007], "EntryTerm": 1 }),
            json!({ "entry": { "key": 1, "value": 1 }, "entry_term": 1 }),
            json!({ "args": { "term": 1, "prev_log_index": 0, "command": ["write", 1, 7], "entry_term": 1 } }),
            json!({ "entries": { "4": { "term": 1 } } }),
            json!({ "entries": "W3sidGVybSI6IDF9XQ==" }),
            json!({ "entries": [] }),
        ] {
            assert!(!can_be_named(&fields), "{fields}");
        }
    }
}
