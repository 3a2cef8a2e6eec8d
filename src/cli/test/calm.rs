//! The first test. It has almost no faults, so it shows how the program words its messages and how fast it is.

use std::time::{Duration, Instant};

use super::network::Network;
use super::proof::indented;
use super::setup::Stop;
use super::steps::KEY;
use crate::referee::{Event, Happening, Kind};

/// The longest election timeout that a program may have.
const MAX_TIMEOUT: Duration = Duration::from_secs(15);

/// Returns the program's election timeout.
pub(super) fn calm(network: &mut Network<'_>) -> Result<Duration, Stop> {
    let is_talking = |network: &Network<'_>| !network.packets.is_empty() || network.oddities.stranger.is_some();
    let start = Instant::now();
    network.run(MAX_TIMEOUT, |network| is_talking(network).then_some(()))?;
    // Only a lower bound, since some programs hold their first election at once.
    network.timeout = network.timeout.max(start.elapsed());
    if let Some(stranger) = &network.oddities.stranger {
        return Err(Stop::Unusable(format!(
            "a node sends to `{stranger}`, which does not exist: expected messages only to the nodes that `init` names, \
             and to clients"
        )));
    } else if network.packets.is_empty() {
        return Err(Stop::Unusable(format!(
            "no node sent a message to another within {} s after `init`: expected a RequestVote when an election \
             timer fires",
            MAX_TIMEOUT.as_secs()
        )));
    }
    let all = network.all();
    network.succeed(&all, true)?;
    for node in &all {
        for is_write in [false, true] {
            let request = network.ask(*node, is_write, KEY)?;
            network.await_answers(&[request])?;
        }
    }
    network.succeed(&all, false)?;
    check_understood(network, Kind::Append)?;

    let leader = network.settle()?;
    let lonely = network.others(leader.node)[0];
    let since = Instant::now();
    let old = network.packets.len();
    network.cut_off(&[lonely])?;
    let speaks = |network: &Network<'_>| {
        let mut own = network.packets[old..].iter().filter(|packet| packet.from == lonely);
        own.find(|packet| packet.is_campaign()).map(|_| since.elapsed())
    };
    let timeout = network.run(MAX_TIMEOUT, speaks)?;
    check_understood(network, Kind::Vote)?;
    network.commit(&network.others(lonely))?;
    timeout.ok_or_else(|| Stop::Missed("a follower to campaign when it hears no leader".to_string()))
}

/// Refuses a program whose requests of this kind, or their answers, have names that the referee does not know.
fn check_understood(network: &Network<'_>, kind: Kind) -> Result<(), Stop> {
    let referee = &network.referee;
    let dialect = &network.record.fields;
    let (name, fields, verdict): (_, &[&str], &[&str]) = match kind {
        Kind::Vote => ("RequestVote", &["lastLogIndex", "lastLogTerm", "term"], &["voteGranted"]),
        _ => ("AppendEntries", &["prevLogIndex", "prevLogTerm", "entries", "term"], &["success"]),
    };
    let has_entries = network.packets.iter().any(|packet| packet.meaning.end_index > 0);
    let (what, needed) = match kind {
        _ if referee.recognition.is_complete() => return Ok(()),
        _ if !referee.recognition.requests.contains(&kind) || !has_entries => (name.to_string(), fields),
        _ if !referee.recognition.positive_replies.contains(&kind) => (format!("a positive answer to {name}"), verdict),
        _ => return Ok(()),
    };
    let bodies = network.record.events.iter().filter_map(|Event { what, .. }| match what {
        Happening::Send { id, body, .. } if referee.recognition.unknown.values().any(|unknown| unknown == id) => {
            Some(body)
        }
        _ => None,
    });
    // The message that lacks the fewest fields is most likely the one.
    let lacks = |body| needed.iter().copied().filter(|field| !dialect.meanings(body).contains(field)).collect();
    let missing: Vec<&str> = bodies.clone().map(lacks).min_by_key(Vec::len).unwrap_or_default();
    let advice = match missing.first() {
        Some(first) => format!("say which field is {}, as in `--field NAME={first}`", missing.join(" and which is ")),
        None => "say where an entry has its term, with `--field NAME=term`, or `--field entry3=term` for place 3 of a \
                 list, counted from 0"
            .to_string(),
    };
    let lines = indented(&bodies.map(ToString::to_string).collect::<Vec<_>>());
    Err(Stop::Unusable(format!("no message looks like {what}: {advice}. These messages were not understood:{lines}")))
}
