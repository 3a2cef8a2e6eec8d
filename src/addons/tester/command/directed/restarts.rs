//! Tests of what a node must have on disk. Each restarts a node right after one kind of promise, before it has another
//! reason to save its state.

use super::rivals::{RivalRequests, VoteWinner, vote_for_one_of_two_rivals};
use super::{hold_if, lose_if, settle_three};
use crate::addons::tester::checker::Kind;
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::packet::Packet;
use crate::addons::tester::command::setup::Stop;

/// A voter restarts between the requests of two candidates in the same term, and must remember its vote.
pub(super) fn restart_voter(network: &mut Network<'_>) -> Result<(), Stop> {
    let rivals = vote_for_one_of_two_rivals(network, VoteWinner::LastToAsk)?;
    restart_and_ask(network, rivals.second)
}

/// A candidate refuses its rival, restarts, and is asked again. It must remember that it has voted for itself.
pub(super) fn restart_candidate(network: &mut Network<'_>) -> Result<(), Stop> {
    let rivals = vote_for_one_of_two_rivals(network, VoteWinner::FormerVoter)?;
    let request = await_request_to_winner(network, &rivals)?;
    // Until it replies to someone, a correct candidate may still be writing its vote to disk.
    network.deliver_copy(request)?;
    network.await_reply(request)?;
    restart_and_ask(network, request)
}

/// The winner of an election restarts, and is then asked by the loser. Unlike in [`restart_candidate`], it has not
/// handled any request since it voted for itself, so a handler that always persists can't cover up for it.
pub(super) fn restart_winner(network: &mut Network<'_>) -> Result<(), Stop> {
    let rivals = vote_for_one_of_two_rivals(network, VoteWinner::FormerVoter)?;
    let request = await_request_to_winner(network, &rivals)?;
    network.set_filter(|packet| lose_if(packet.is_reply(Kind::Append)));
    rivals.release_vote(network)?;
    rivals.await_win(network)?;
    restart_and_ask(network, request)
}

/// Restarts the receiver of a held RequestVote, and makes that the first message that it gets.
fn restart_and_ask(network: &mut Network<'_>, request: Packet) -> Result<(), Stop> {
    if network.checker.term_of(request.to) > request.meaning.term {
        return Err(Stop::Missed("a node to stay in its term until its restart".to_string()));
    }
    network.lose_all();
    network.restart(request.to)?;
    network.deliver_and_await_answer(request)
}

fn await_request_to_winner(network: &mut Network<'_>, rivals: &RivalRequests) -> Result<Packet, Stop> {
    let request = network.run_until(network.timeout / 2, |network| rivals.request_to_winner(network))?;
    request.ok_or_else(|| Stop::NotApplicable("a candidate asks only one node at a time".to_string()))
}

/// A follower restarts after it has learned a new term from an AppendEntries, and again after it has replaced an entry.
pub(super) fn restart_follower(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, others) = settle_three(network)?;
    let follower = old.node;
    network.cut_off(&[follower])?;
    network.set_filter(move |packet| hold_if(packet.to == follower && packet.is_request(Kind::Append)));
    network.give_uncommittable_writes(old, 1)?;

    // Its next campaign reveals the term with which it has restarted.
    let append = network.await_sent_while_writing("a new leader", |packet| {
        packet.to == follower && packet.is_request(Kind::Append) && packet.meaning.term > old.term
    })?;
    network.pass_all();
    network.deliver_and_await_answer(append)?;
    let last_before_restart = network.last_packet_id();
    network.restart(follower)?;
    network.commit(&others)?;
    await_activity(network, follower, last_before_restart)?;

    // This time, the campaign reveals its log.
    network.heal()?;
    network.repair(follower)?;
    network.lose_all();
    network.restart(follower)?;
    network.elect(follower)?;
    Ok(())
}

/// All nodes restart after a commit, and must still have their terms and the committed entry.
pub(super) fn restart_all(network: &mut Network<'_>) -> Result<(), Stop> {
    let (leader, [follower, behind]) = settle_three(network)?;
    // With one follower cut off, the leader has to count its own copy, so that one must be on disk too.
    network.cut_off(&[behind])?;
    network.commit(&[leader.node, follower])?;
    // The checker learns of the commit from this message.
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
        await_activity(network, node, last_before_restart)?;
    }
    network.pass_all();
    network.await_success(&network.all(), ClientOp::Read)
}

/// Waits until a restarted node campaigns in a message with an ID above `after_id`. A leader that has stored its role
/// goes on leading instead. That is safe, since it has its term and its log.
fn await_activity(network: &mut Network<'_>, node: usize, after_id: u64) -> Result<(), Stop> {
    network.await_sent("a campaign after the restart", |packet| {
        let is_active = packet.is_campaign() || packet.is_request(Kind::Append);
        packet.id > after_id && packet.from == node && is_active
    })?;
    Ok(())
}
