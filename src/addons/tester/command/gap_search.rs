//! Finds the parts of a program's messages that the referee can't read, and advises which `--field` would help.

use serde_json::Value;

use super::gap::{Gap, Part};
use super::network::Network;
use super::packet::Packet;
use super::proof::indented;
use super::setup::Stop;
use crate::addons::tester::referee::Kind;

/// Stops the tests if the program must have sent requests of this kind, `Vote` or `Append`, but the referee has seen
/// unknown messages instead. Without these requests, a test can't even tell which node leads.
pub(super) fn check_requests_are_recognized(network: &Network<'_>, kind: Kind) -> Result<(), Stop> {
    let recognition = &network.referee.recognition;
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
    let recognition = &network.referee.recognition;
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
        gaps.push(request_gap(Part::Entries, Kind::Append, suspects));
    }
    if let Some(unreadable) = recognition.unreadable.get(&Kind::Vote) {
        gaps.push(request_gap(Part::CandidateLog, Kind::Vote, bodies_of(network, [*unreadable])));
    }
    for kind in [Kind::Vote, Kind::Append] {
        gaps.extend(reply_gap(network, kind));
    }
    gaps
}

/// The gap for the replies to requests of this kind, if some have been delivered and none has been seen to say yes.
fn reply_gap(network: &Network<'_>, kind: Kind) -> Option<Gap> {
    let recognition = &network.referee.recognition;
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
        None => "send the entries as a list, not serialized, and say where an entry has its term, with `--field \
                 NAME=term`, or `--field entry3=term` for place 3 of a list, counted from 0"
            .to_string(),
    }
}

fn bodies_of<'a>(network: &'a Network<'_>, messages: impl IntoIterator<Item = u64>) -> Vec<&'a Value> {
    messages.into_iter().filter_map(|id| network.record.body(id)).collect()
}

fn texts_of(bodies: &[&Value]) -> Vec<String> {
    bodies.iter().map(ToString::to_string).collect()
}
