//! Tests of what a node must have on disk.

use super::votes::{RivalRequests, vote_for_one_of_two_rivals};
use super::{lose_if, settle_three};
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::setup::Stop;
use crate::addons::tester::referee::Kind;

/// A voter restarts between the requests of two candidates in the same term, and must remember its vote.
pub(super) fn restart_voter(network: &mut Network<'_>) -> Result<(), Stop> {
    let RivalRequests { first, second } = vote_for_one_of_two_rivals(network)?;
    let voter = first.to;
    network.crash(voter)?;
    network.start_all(&[voter])?;
    network.deliver_and_await_answer(second)
}

/// All nodes restart after a commit, and must still have their terms and the committed entry.
pub(super) fn restart_all(network: &mut Network<'_>) -> Result<(), Stop> {
    let (leader, [follower, behind]) = settle_three(network)?;
    // With one follower cut off, the leader has to count its own copy, so that one must be on disk too.
    network.cut_off(&[behind])?;
    network.commit(&[leader.node, follower])?;
    // The referee learns of the commit from this message.
    network.await_next("a heartbeat", |packet| packet.is_request(Kind::Append))?;

    // Nobody may win an election, and repair the others' logs, until both nodes have revealed theirs in a campaign.
    network.set_filter(|packet| lose_if(packet.meaning.kind != Kind::PreVote));
    network.heal()?;
    for node in network.all() {
        network.crash(node)?;
    }
    let last_before_restart = network.last_packet_id();
    network.start_all(&network.all())?;
    for node in [leader.node, follower] {
        // A leader that has stored its role goes on leading instead. That is safe, since it has its term and its log.
        network.await_sent("a campaign after the restart", |packet| {
            let is_active = packet.is_campaign() || packet.is_request(Kind::Append);
            packet.id > last_before_restart && packet.from == node && is_active
        })?;
    }
    network.pass_all();
    network.await_success(&network.all(), ClientOp::Read)
}
