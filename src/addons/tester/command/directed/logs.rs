//! Tests of how logs are compared and repaired (§5.3, §5.4.1).

use super::{hold_if, lose_if, settle_three};
use crate::addons::tester::checker::{Kind, Leader};
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::packet::{Delivery, Packet};
use crate::addons::tester::command::setup::Stop;
use crate::addons::tester::command::situation::require;

/// Lets `candidate` ask `voter` in a term above the voter's, so that only the logs can decide the vote. The caller's
/// filter must hold the candidate's campaigns, and may be replaced.
fn ask_in_later_term(network: &mut Network<'_>, candidate: usize, voter: usize) -> Result<(), Stop> {
    // A pre-vote of any term will do.
    let find_request = |network: &Network<'_>| {
        network.held().rfind(|held| {
            let asks_voter = held.from == candidate && held.to == voter && held.is_campaign();
            let is_in_later_term = held.meaning.term > network.checker.term_of(voter);
            asks_voter && (is_in_later_term || held.is_request(Kind::PreVote))
        })
    };
    let what = "a campaign in a later term";
    let request = network.await_condition(what, find_request)?;
    network.deliver_and_await_answer(request)?;
    let reply = network.last_sent(|packet| packet.is_reply_to(&request));
    let voter_term = reply.and_then(|reply| reply.reply_term());
    if voter_term >= Some(request.meaning.term) {
        let was_outdated = request.is_request(Kind::Vote) && voter_term > Some(request.meaning.term);
        return require(!was_outdated, what);
    }

    // The voter may disregard candidates while it hears from a leader (dissertation, §4.2.3). So ask again once it has
    // stopped waiting for that leader.
    network.set_filter(
        move |packet| {
            if packet.from == candidate && packet.is_campaign() { Delivery::Hold } else { Delivery::Lose }
        },
    );
    network.await_next("a voter to miss its leader", |packet| packet.from == voter && packet.is_campaign())?;
    let request = network.await_condition(what, find_request)?;
    network.deliver_and_await_answer(request)
}

/// A candidate that has missed a committed entry asks for a vote.
pub(super) fn shorter_log(network: &mut Network<'_>) -> Result<(), Stop> {
    let (leader, [behind, voter]) = settle_three(network)?;
    network.cut_off(&[behind])?;
    network.set_filter(move |packet| hold_if(packet.from == behind && packet.is_campaign()));
    network.commit(&[leader.node, voter])?;
    ask_in_later_term(network, behind, voter)
}

/// As in Figure 7 of the paper, a node has a log that is longer than the others' but ends in an older term. It must be
/// refused a vote, and must drop its extra entries when a leader repairs its log.
pub(super) fn figure_7(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, [one, other]) = settle_three(network)?;
    network.cut_off(&[old.node])?;
    network.set_filter(move |packet| hold_if(packet.to == old.node && packet.is_request(Kind::Vote)));
    network.give_uncommittable_writes(old, 4)?;
    let new = network.commit(&[one, other])?;
    let voter = if new.node == one { other } else { one };

    // The old leader learns the new term from the held RequestVotes, but gets no entries.
    network.heal()?;
    network.set_filter(move |packet| {
        if packet.to == old.node && packet.may_be_from_leader() {
            return Delivery::Lose;
        }
        hold_if(packet.from == old.node && packet.is_campaign())
    });
    network.release(|held| held.to == old.node)?;
    ask_in_later_term(network, old.node, voter)?;

    network.repair(old.node)?;
    // Its campaign reveals its log, and a read reveals what it has applied.
    network.elect(old.node)?;
    network.await_success(&network.all(), ClientOp::Read)
}

/// An old AppendEntries arrives after newer ones. The follower must keep the entries that came in between.
pub(super) fn late_append(network: &mut Network<'_>) -> Result<(), Stop> {
    let (leader, [follower, other]) = settle_three(network)?;
    // Hold every AppendEntries to the follower, up to and including the first one with entries.
    let mut is_holding = true;
    network.set_filter(move |packet| {
        let is_held = is_holding && packet.to == follower && packet.is_request(Kind::Append);
        if is_held && packet.meaning.has_entries() {
            is_holding = false;
        }
        hold_if(is_held)
    });
    network.commit(&[leader.node, other])?;
    let late = network.await_held("an AppendEntries with entries", |held| held.meaning.has_entries())?;
    network.commit(&network.all())?;
    network.catch_up(follower)?;
    if network.may_have_left_term(follower, late.meaning.term) {
        return Err(stop_for_outdated_append(network, late));
    }
    // Cut off from the leader, the follower can't get back any entries that it deletes.
    network.cut_off(&[follower])?;
    network.release(|held| held.id != late.id)?;
    network.deliver_and_await_answer(late)?;
    // Only its campaign reveals whether it still has all entries.
    network.heal()?;
    network.elect(follower)?;
    network.await_success(&network.all(), ClientOp::Read)
}

/// Why the test ends if the term of the held AppendEntries is over. That happens in every attempt if the leader waits
/// for each reply, because its follower then hears nothing and campaigns.
fn stop_for_outdated_append(network: &Network<'_>, late: Packet) -> Stop {
    let mut within_term = network.packets.iter().take_while(|packet| packet.meaning.term <= late.meaning.term);
    if within_term.any(|packet| packet.follows(&late)) {
        Stop::Missed("a leader to stay in office".to_string())
    } else {
        Stop::NotApplicable("the leader sent no newer AppendEntries while one was held".to_string())
    }
}

/// A leader's entry of an earlier term must replace a follower's entry of a later one. This is the step from (b) to (c)
/// in Figure 8, except that the leader then also reaches the node with the later entry.
pub(super) fn older_entry_wins(network: &mut Network<'_>) -> Result<(), Stop> {
    // Two leaders in a row each append an entry that reaches no other node.
    let (first, _) = settle_three(network)?;
    network.cut_off(&[first.node])?;
    network.set_filter(|packet| lose_if(packet.may_be_from_leader()));
    network.give_uncommittable_writes(first, 1)?;
    let append = network.await_sent_while_writing("a second leader", |packet| {
        packet.is_request(Kind::Append) && packet.meaning.term > first.term
    })?;
    let second = Leader { node: append.from, term: append.meaning.term };
    network.cut_off(&[second.node])?;
    network.give_uncommittable_writes(second, 1)?;

    // The third node deposes the first leader, by a rejection or a campaign. But it has the shorter log, so only the
    // first leader can win the next election.
    network.pass_all();
    network.await_sent_while_writing("the first leader to be elected again", |packet| {
        packet.from == first.node && packet.is_request(Kind::Append) && packet.meaning.term > second.term
    })?;
    network.heal()?;
    network.repair(second.node)?;

    network.cut_off(&[second.node])?;
    network.await_next("a campaign that shows the log", |packet| packet.from == second.node && packet.is_campaign())?;
    Ok(())
}

/// Several rejections of the same position arrive together. A leader that lowers `nextIndex` for each of them can run
/// past the start of its log.
pub(super) fn late_refusals(network: &mut Network<'_>) -> Result<(), Stop> {
    const REFUSALS: usize = 6;
    let (old, [behind, next_leader]) = settle_three(network)?;
    network.cut_off(&[behind])?;
    network.commit(&[old.node, next_leader])?;
    network.set_filter(|packet| hold_if(packet.is_reply(Kind::Append) && !packet.meaning.may_accept()));
    network.cut_off(&[old.node])?;
    // Wait for any reply, and don't insist on rejections: a leader that sends its whole log never gets one.
    let last_before = network.last_packet_id();
    network.await_sent_while_writing("a new leader to reach a follower", |packet| {
        packet.id > last_before && packet.from == behind && packet.is_reply(Kind::Append)
    })?;
    network.run_while(network.timeout * 3, |network| network.held().count() < REFUSALS)?;
    if let Some(last) = network.held().nth(REFUSALS - 1) {
        network.require_in_term(last.to, last.meaning.term)?;
    }
    network.pass_all();
    network.release(|_| true)?;
    network.commit(&[behind, next_leader])?;
    Ok(())
}
