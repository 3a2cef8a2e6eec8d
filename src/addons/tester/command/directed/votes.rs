//! Tests of who may vote for whom in a term, and of how votes are counted (§5.1, §5.2).

use super::rivals::{VoteWinner, vote_for_one_of_two_rivals};
use super::{lose_if, settle_three};
use crate::addons::tester::checker::Kind;
use crate::addons::tester::command::network::Network;
use crate::addons::tester::command::packet::{Delivery, Packet};
use crate::addons::tester::command::setup::Stop;

/// Two candidates of one term ask each other, and the loser also asks a voter that already follows the winner. This
/// catches a node that clears its vote when it wins or when it hears from the leader.
pub(super) fn two_candidates(network: &mut Network<'_>) -> Result<(), Stop> {
    /// A winner with several threads may handle the first of these before the vote.
    const COPIES: usize = 3;
    let rivals = vote_for_one_of_two_rivals(network, VoteWinner::LastToAsk)?;
    if let Some(request) = rivals.request_to_loser(network) {
        network.deliver_and_await_answer(request)?;
    }

    network.pass_all();
    rivals.release_vote(network)?;
    // Once the winner has appended a no-op, it refuses the loser for its log, which hides a cleared vote. So the loser
    // also asks at the very moment of the win.
    let request_to_winner = rivals.request_to_winner(network);
    if let Some(request) = request_to_winner {
        for _ in 0..COPIES {
            network.deliver_copy(request)?;
        }
    }
    rivals.await_win(network)?;

    network.require_in_term(rivals.second.to, rivals.second.meaning.term)?;
    network.deliver_and_await_answer(rivals.second)?;
    match request_to_winner {
        Some(request) => network.deliver_and_await_answer(request),
        None => Ok(()),
    }
}

/// A vote reaches its candidate only after that has started its next election, where it must not count.
pub(super) fn late_vote(network: &mut Network<'_>) -> Result<(), Stop> {
    let (_, [candidate, _]) = settle_three(network)?;
    network.set_filter(move |packet| {
        let is_vote_for_candidate = packet.to == candidate && packet.is_positive_reply(Kind::Vote);
        let is_own_campaign = packet.from == candidate && packet.is_campaign();
        // The other replies pass, because a rejection tells the candidate the term of the other nodes.
        let is_election_reply = packet.is_reply(Kind::PreVote) || packet.is_reply(Kind::Vote);
        if is_vote_for_candidate {
            Delivery::Hold
        } else if is_own_campaign || is_election_reply {
            Delivery::Pass
        } else {
            Delivery::Lose
        }
    });
    let vote = network.await_held("a granted vote", |_| true)?;
    network.await_sent("the next election", |packet| {
        packet.from == candidate && packet.is_request(Kind::Vote) && packet.meaning.term > vote.meaning.term
    })?;
    network.release(|held| held.id == vote.id)?;
    network.linger()
}

/// A RequestVote arrives when the voter is in a later term in which it has not voted, so only the term can make it
/// refuse. The voter is the old leader, which has no election timer while it leads, and so enters the later term
/// without having voted for itself.
pub(super) fn late_request(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, [candidate, _]) = settle_three(network)?;
    let mut first_election_term = None;
    network.set_filter(move |packet| {
        if packet.is_campaign() && packet.from != candidate {
            return Delivery::Lose;
        }
        if packet.is_request(Kind::Vote) {
            if packet.to == old.node {
                return Delivery::Hold;
            }
            // The candidate must lose its first election, so that it wins in a later term than the held request's.
            let first_term = *first_election_term.get_or_insert(packet.meaning.term);
            return lose_if(packet.meaning.term == first_term);
        }
        lose_if(packet.may_be_from_leader() && packet.meaning.term <= old.term)
    });
    let late = network.await_held("a request for a vote", |_| true)?;
    network.await_following(old.node, late.meaning.term + 1)?;
    network.deliver_and_await_answer(late)
}

/// Refusals reach a node after it has passed their terms, first as a candidate and then as leader. A node that compares
/// their terms with those of its requests falls back, and then votes in a term in which it has voted for itself.
pub(super) fn falling_term(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, followers) = settle_three(network)?;
    let node = old.node;
    // Nobody can win an election, so every node goes from term to term.
    network.set_filter(move |packet| {
        if packet.meaning.kind == Kind::PreVote {
            return Delivery::Pass;
        }
        let is_refusal = packet.to == node && packet.meaning.is_reply() && !packet.is_positive_reply(Kind::Vote);
        let is_request = packet.is_request(Kind::Vote) || packet.is_request(Kind::Append);
        if is_refusal || is_request { Delivery::Hold } else { Delivery::Lose }
    });

    // Collect refusals of its AppendEntries. Getting none is no error, since a program may ignore old requests.
    for follower in followers {
        network.await_condition("both followers to campaign", |network| {
            (network.checker.term_of(follower) > old.term).then_some(())
        })?;
        let appends = network.held().filter(|held| held.is_request(Kind::Append) && held.to == follower);
        for append in appends.rev().take(2).collect::<Vec<_>>() {
            network.deliver_and_await_answer(append)?;
        }
    }
    // Either a refusal or a RequestVote makes it step down.
    release_oldest_refusal(network, node, Kind::Append)?;
    let rival = network.await_held("a request for a vote", |held| held.is_request(Kind::Vote) && held.to == node)?;
    network.deliver_and_await_answer(rival)?;

    // Collect a refusal of its RequestVote.
    let outdated = network.await_condition("a voter to be ahead of a candidate", |network| {
        network.held().find(|held| {
            held.is_request(Kind::Vote) && held.from == node && held.meaning.term < network.checker.term_of(held.to)
        })
    })?;
    network.deliver_and_await_answer(outdated)?;
    let refused_in = network.checker.term_of(outdated.to);

    let rival = network.await_condition("a candidate to pass the term of a refusal", |network| {
        latest_rival(network, node).filter(|rival| rival.meaning.term > refused_in)
    })?;
    release_oldest_refusal(network, node, Kind::Append)?;
    release_oldest_refusal(network, node, Kind::Vote)?;
    network.deliver_and_await_answer(rival)?;

    // Many programs look at the reply to an AppendEntries only while they lead.
    network.elect(node)?;
    network.lose_all();
    release_oldest_refusal(network, node, Kind::Append)?;
    match latest_rival(network, node) {
        Some(rival) => network.deliver_and_await_answer(rival),
        None => Ok(()),
    }
}

/// Of the held RequestVotes to `node`, the one with the highest term that the node has reached.
fn latest_rival(network: &Network<'_>, node: usize) -> Option<Packet> {
    let requests = network.held().filter(|held| held.is_request(Kind::Vote) && held.to == node);
    requests.filter(|held| held.meaning.term <= network.checker.term_of(node)).max_by_key(|held| held.meaning.term)
}

/// Delivers the oldest held reply of this kind to `node`, if there is one. A program may handle replies and requests in
/// different threads, so it gets a moment before the next message.
fn release_oldest_refusal(network: &mut Network<'_>, node: usize, kind: Kind) -> Result<(), Stop> {
    let Some(refusal) = network.held().find(|held| held.to == node && held.is_reply(kind)) else { return Ok(()) };
    network.release(|held| held.id == refusal.id)?;
    network.pause(network.timeout / 15)
}
