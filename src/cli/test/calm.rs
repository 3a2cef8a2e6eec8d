//! The first test. It has almost no faults, so it reveals how the program formats its messages and how fast it is.

use std::time::{Duration, Instant};

use serde_json::Value;

use super::network::{ClientOp, Network};
use super::proof::indented;
use super::setup::Stop;
use super::steps::KEY;
use crate::referee::{Happening, Kind};

/// The longest election timeout that a program may have.
const MAX_TIMEOUT: Duration = Duration::from_secs(15);

/// Writes and reads through every node, and then cuts one follower off. Returns the time until that follower campaigns,
/// which is the program's election timeout.
pub(super) fn calm(network: &mut Network<'_>) -> Result<Duration, Stop> {
    await_first_message(network)?;
    let all = network.all();
    network.await_success(&all, ClientOp::Write)?;
    for node in &all {
        for op in [ClientOp::Read, ClientOp::Write] {
            let request = network.ask(*node, op, KEY)?;
            network.await_answers(&[request])?;
        }
    }
    network.await_success(&all, ClientOp::Read)?;
    check_understood(network, Kind::Append)?;

    let leader = network.settle()?;
    let lonely = network.others(leader.node)[0];
    let cut_off_at = Instant::now();
    let already_sent = network.packets.len();
    network.cut_off(&[lonely])?;
    let timeout = network.run_until(MAX_TIMEOUT, |network| {
        let has_campaigned =
            network.packets[already_sent..].iter().any(|packet| packet.from == lonely && packet.is_campaign());
        has_campaigned.then(|| cut_off_at.elapsed())
    })?;
    // A campaign that was missed because of unfamiliar names gets the more helpful error, so this comes first.
    check_understood(network, Kind::Vote)?;
    network.commit(&network.others(lonely))?;
    timeout.ok_or_else(|| Stop::Missed("a follower to campaign when it hears no leader".to_string()))
}

/// Waits until a node sends a message, and uses that time as a first estimate of the election timeout.
fn await_first_message(network: &mut Network<'_>) -> Result<(), Stop> {
    let start = Instant::now();
    network
        .run_while(MAX_TIMEOUT, |network| network.packets.is_empty() && network.oddities.unknown_receiver.is_none())?;
    // This is only a lower bound, since some programs hold their first election at once.
    network.timeout = network.timeout.max(start.elapsed());
    if let Some(receiver) = &network.oddities.unknown_receiver {
        return Err(Stop::Unusable(format!(
            "a node sends to `{receiver}`, which does not exist: expected messages only to the nodes that `init` names, \
             and to clients"
        )));
    }
    if network.packets.is_empty() {
        return Err(Stop::Unusable(format!(
            "no node sent a message to another within {} s after `init`: expected a RequestVote when an election \
             timer fires",
            MAX_TIMEOUT.as_secs()
        )));
    }
    Ok(())
}

/// The names by which the error message refers to the parts of an RPC.
struct RpcNames {
    request: &'static str,
    request_fields: &'static [&'static str],
    reply_fields: &'static [&'static str],
}

const REQUEST_VOTE: RpcNames = RpcNames {
    request: "RequestVote",
    request_fields: &["lastLogIndex", "lastLogTerm", "term"],
    reply_fields: &["voteGranted"],
};
const APPEND_ENTRIES: RpcNames = RpcNames {
    request: "AppendEntries",
    request_fields: &["prevLogIndex", "prevLogTerm", "entries", "term"],
    reply_fields: &["success"],
};

/// Stops the tests if the program must have sent requests of this kind, `Vote` or `Append`, and positive replies to
/// them, but the referee has seen unknown messages instead. The error tells the user which `--field` to add.
fn check_understood(network: &Network<'_>, kind: Kind) -> Result<(), Stop> {
    let recognition = &network.referee.recognition;
    if recognition.is_complete() {
        return Ok(());
    }
    let names = if kind == Kind::Vote { REQUEST_VOTE } else { APPEND_ENTRIES };
    // Writes have succeeded by now, so entries must have been sent. Recognizing only heartbeats is not enough.
    let has_seen_entries = network.packets.iter().any(|packet| packet.meaning.end_index > 0);
    let (what, needed_fields) = if !recognition.requests.contains(&kind) || !has_seen_entries {
        (names.request.to_string(), names.request_fields)
    } else if !recognition.positive_replies.contains(&kind) {
        (format!("a positive answer to {}", names.request), names.reply_fields)
    } else {
        return Ok(());
    };

    let mut unknown_bodies: Vec<&Value> = Vec::new();
    for event in &network.record.events {
        if let Happening::Send { id, body, .. } = &event.what
            && recognition.unknown.values().any(|unknown| unknown == id)
        {
            unknown_bodies.push(body);
        }
    }
    let missing_from = |body: &Value| -> Vec<&str> {
        let recognized = network.record.fields.meanings(body);
        needed_fields.iter().copied().filter(|field| !recognized.contains(field)).collect()
    };
    // The unknown message that lacks the fewest fields is most likely the one in question.
    let missing = unknown_bodies.iter().copied().map(missing_from).min_by_key(Vec::len).unwrap_or_default();
    let advice = match missing.first() {
        Some(first) => format!("say which field is {}, as in `--field NAME={first}`", missing.join(" and which is ")),
        None => "say where an entry has its term, with `--field NAME=term`, or `--field entry3=term` for place 3 of a \
                 list, counted from 0"
            .to_string(),
    };
    let lines = indented(&unknown_bodies.iter().map(ToString::to_string).collect::<Vec<_>>());
    Err(Stop::Unusable(format!("no message looks like {what}: {advice}. These messages were not understood:{lines}")))
}
