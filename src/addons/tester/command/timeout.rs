//! Measures the program's election timeout, by which all waits are scaled.

use std::time::{Duration, Instant};

use super::gap_search;
use super::network::Network;
use super::packet::Packet;
use super::setup::Stop;
use crate::addons::tester::checker::Kind;

/// The longest election timeout that a program may have.
const MAX_TIMEOUT: Duration = Duration::from_secs(15);

/// Cuts a follower off, and returns how long it takes to ask for votes.
pub(super) fn cut_off_until_it_campaigns(network: &mut Network<'_>, follower: usize) -> Result<Duration, Stop> {
    let cut_off_at = Instant::now();
    let already_sent = network.packets.len();
    network.cut_off(&[follower])?;
    // Only a candidate has a later term than the leader, so its request need not be recognized to end the wait.
    let leader_term = network.checker.leader().map_or(i64::MAX, |leader| leader.term);
    let is_campaign =
        |packet: &Packet| packet.is_campaign() || (packet.is_request(Kind::Other) && packet.meaning.term > leader_term);
    let time = network.run_until(MAX_TIMEOUT, |network| {
        let has_campaigned =
            network.packets[already_sent..].iter().any(|packet| packet.from == follower && is_campaign(packet));
        has_campaigned.then(|| cut_off_at.elapsed())
    })?;
    // A campaign that was missed because of unfamiliar names gets the more helpful error, so this comes first.
    gap_search::check_requests_are_recognized(network, Kind::Vote)?;
    time.ok_or_else(|| Stop::Missed("a follower to campaign when it hears no leader".to_string()))
}

/// Waits until a node sends a message, and uses that time as a first estimate of the election timeout.
pub(super) fn await_first_message(network: &mut Network<'_>) -> Result<(), Stop> {
    let start = Instant::now();
    network
        .run_while(MAX_TIMEOUT, |network| network.packets.is_empty() && network.oddities.unknown_receiver.is_none())?;
    // This is only a lower bound, since some programs hold their first election at once.
    network.raise_timeout(start.elapsed());
    if let Some(receiver) = &network.oddities.unknown_receiver {
        return Err(Stop::Unusable(format!(
            "a node sent a message to `{receiver}`, which does not exist: send messages only to clients and to the \
             nodes listed in `init`"
        )));
    }
    if network.packets.is_empty() {
        return Err(Stop::Unusable(format!(
            "no node sent a message to another node within {} s of `init`: a node should send RequestVote when its \
             election timer fires",
            MAX_TIMEOUT.as_secs()
        )));
    }
    Ok(())
}
