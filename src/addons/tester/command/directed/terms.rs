//! Tests in which the reply to an old request has a term above its receiver's (§5.1). A node that takes over the term
//! of the request instead falls back, and then accepts a request that it must refuse.

use super::{hold_if, lose_if, settle_three};
use crate::addons::tester::checker::Kind;
use crate::addons::tester::command::network::Network;
use crate::addons::tester::command::packet::{Delivery, Packet};
use crate::addons::tester::command::setup::Stop;
use crate::addons::tester::command::situation::require;

/// Two held requests that show whether a node's term falls.
#[derive(Clone, Copy)]
struct Requests {
    /// From the node, to one whose term is now above the node's.
    outdated: Packet,
    /// To the node. Its term is above that of `outdated`, but the node has reached it.
    probe: Packet,
}

/// A candidate gets the reply to a RequestVote of an earlier campaign.
pub(super) fn falling_candidate(network: &mut Network<'_>) -> Result<(), Stop> {
    const MAX_CAMPAIGNS: usize = 20;
    let (old, _) = settle_three(network)?;

    // Either a refusal or a RequestVote makes the leader step down.
    network.set_filter(|packet| hold_if(packet.meaning.kind == Kind::Vote || packet.may_be_from_leader()));
    let first = network.await_held("a request for a vote", |held| held.is_request(Kind::Vote))?;
    network.release(|held| held.may_be_from_leader() && held.to == first.from)?;

    // Nobody can win, so the nodes go from term to term. Pre-votes go only to the old leader, which stays behind and
    // grants them. Among the candidates, they would even out the terms.
    network.set_filter(move |packet| {
        let callee = if packet.meaning.is_reply() { packet.from } else { packet.to };
        match packet.meaning.kind {
            Kind::Vote if callee == old.node && packet.meaning.term == first.meaning.term => {
                if packet.meaning.is_reply() { Delivery::Lose } else { Delivery::Pass }
            }
            Kind::Vote => Delivery::Hold,
            Kind::PreVote if callee == old.node => Delivery::Pass,
            Kind::Append if packet.meaning.is_reply() => Delivery::Pass,
            _ => Delivery::Lose,
        }
    });
    network.release(|held| held.is_request(Kind::Vote) && held.to == old.node)?;

    let what = "one candidate to overtake another";
    let terms = |network: &Network<'_>| [0, 1, 2].map(|node| network.checker.term_of(node));
    for _ in 0..MAX_CAMPAIGNS {
        let before = terms(network);
        network.await_condition(what, |network| (terms(network) != before).then_some(()))?;
        if let Some(requests) = find_overtaken_candidate(network) {
            return refuse_and_probe(network, requests);
        }
    }
    Err(Stop::Missed(what.to_string()))
}

/// Prefers the latest requests, because a program may stop waiting for a reply.
fn find_overtaken_candidate(network: &Network<'_>) -> Option<Requests> {
    let campaigns = || network.held().rev().filter(|held| held.is_request(Kind::Vote));
    campaigns().find_map(|outdated| {
        let reached = network.checker.term_of(outdated.from);
        if network.checker.term_of(outdated.to) <= reached {
            return None;
        }
        let is_between = |term| outdated.meaning.term < term && term <= reached;
        let probe = campaigns().find(|rival| rival.to == outdated.from && is_between(rival.meaning.term))?;
        Some(Requests { outdated, probe })
    })
}

/// A leader gets the reply to an AppendEntries from an earlier term in which it led.
pub(super) fn falling_leader(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, [refuser, other]) = settle_three(network)?;
    let node = old.node;
    let outdated = hold_next_append(network, refuser)?;
    require(outdated.from == node, "a leader to stay in office")?;

    // The probe comes from a leader in between. A RequestVote won't do, since a no-op is reason enough to refuse it.
    network.cut_off(&[node])?;
    network.pass_all();
    network.commit(&[refuser, other])?;
    network.heal()?;
    network.repair(node)?;
    let probe = hold_next_append(network, node)?;

    let reelected = network.elect(node)?;
    network.cut_off(&[node])?;
    network.require_still_leader(reelected)?;
    network.await_condition("a follower to pass its leader's term", |network| {
        (network.checker.term_of(refuser) > network.checker.term_of(node)).then_some(())
    })?;
    refuse_and_probe(network, Requests { outdated, probe })
}

/// Holds the next AppendEntries to `follower`. This replaces the filter with one that keeps all logs but the leader's
/// as they are.
fn hold_next_append(network: &mut Network<'_>, follower: usize) -> Result<Packet, Stop> {
    let last_before = network.last_packet_id();
    let is_wanted =
        move |packet: &Packet| packet.id > last_before && packet.to == follower && packet.is_request(Kind::Append);
    network.set_filter(move |packet| {
        let has_entries = packet.is_request(Kind::Append) && packet.meaning.has_entries();
        if is_wanted(packet) { Delivery::Hold } else { lose_if(has_entries) }
    });
    network.await_sent_while_writing("an AppendEntries", is_wanted)
}

fn refuse_and_probe(network: &mut Network<'_>, Requests { outdated, probe }: Requests) -> Result<(), Stop> {
    let node = outdated.from;
    let reached = network.checker.term_of(node);
    let is_refusal = move |packet: &Packet| {
        packet.to == node && packet.is_reply(outdated.meaning.kind) && packet.reply_term() > Some(reached)
    };
    network.set_filter(move |packet| if is_refusal(packet) { Delivery::Hold } else { Delivery::Lose });
    network.deliver_and_await_answer(outdated)?;
    let Some(refusal) = network.held().rfind(is_refusal) else {
        return Err(Stop::NotApplicable("an outdated request got no reply with a later term".to_string()));
    };

    network.release(|held| held.id == refusal.id)?;
    // A program may handle replies and requests in different threads.
    network.pause(network.timeout / 15)?;
    network.deliver_and_await_answer(probe)?;

    // The refusal is no news to a node that has reached its term by campaigning. And a node that campaigns after it
    // has fallen back refuses the probe, because it has voted for itself.
    let is_campaign = |packet: &&Packet| packet.from == node && packet.is_request(Kind::Vote);
    let has_interfered = network.packets.iter().filter(is_campaign).any(|campaign| {
        let has_caught_up = Some(campaign.meaning.term) == refusal.reply_term();
        let is_after_fall = campaign.id > refusal.id && campaign.meaning.term <= reached;
        has_caught_up || is_after_fall
    });
    require(!has_interfered, "a refusal to arrive between two elections")
}
