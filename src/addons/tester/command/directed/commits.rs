//! Tests of when an entry may be committed (§5.3, §5.4.2).
//!
//! A leader that sends an earlier term's entry only together with one from its own term can't fail `figure-8`,
//! `figure-8-stored` or `figure-8-five`.

use super::{hold_if, lose_if, settle_three};
use crate::addons::tester::checker::{Kind, Leader};
use crate::addons::tester::command::network::{ClientOp, Network};
use crate::addons::tester::command::packet::{Delivery, Packet};
use crate::addons::tester::command::setup::Stop;
use crate::addons::tester::command::situation::require;
use crate::addons::tester::command::steps::FILLER_KEY;

/// Where an uncommitted entry is stored when its leader's term ends.
#[derive(Clone, Copy)]
enum OldEntry {
    /// The new leader has to send it.
    OnLeaderOnly,
    /// The follower already has it, so the new leader can learn that from a heartbeat.
    OnFollowerToo,
}

/// When the new leader first hears that a follower has the old entry.
#[derive(Clone, Copy, PartialEq, Eq)]
enum FirstAck {
    BeforeWrite,
    /// Some leaders count their own copies only once they have had a write, and count only when `matchIndex` rises.
    AfterWrite,
}

pub(super) fn figure_8(network: &mut Network<'_>) -> Result<(), Stop> {
    put_old_entry_on_majority(network, OldEntry::OnLeaderOnly, FirstAck::BeforeWrite)
}

pub(super) fn figure_8_stored(network: &mut Network<'_>) -> Result<(), Stop> {
    put_old_entry_on_majority(network, OldEntry::OnFollowerToo, FirstAck::BeforeWrite)
}

pub(super) fn figure_8_write(network: &mut Network<'_>) -> Result<(), Stop> {
    put_old_entry_on_majority(network, OldEntry::OnLeaderOnly, FirstAck::AfterWrite)
}

/// As in Figure 8 of the paper, a new leader learns that a majority stores an entry of an earlier term. It must not
/// commit that entry by counting replicas (§5.4.2).
fn put_old_entry_on_majority(network: &mut Network<'_>, old_entry: OldEntry, first_ack: FirstAck) -> Result<(), Stop> {
    let (old, [follower, absent]) = settle_three(network)?;
    let last_committed = network.last_index(old.term);
    // This filter silences the old term, which forces a new election. It also keeps the third node out of everything
    // but pre-votes, because an entry that all nodes have may safely be committed.
    let two_nodes_in_new_term = move |packet: &Packet| {
        if packet.meaning.kind == Kind::PreVote {
            return Delivery::Pass;
        }
        let is_from_old_leader = packet.may_be_from_leader() && packet.meaning.term <= old.term;
        lose_if(packet.involves(absent) || is_from_old_leader)
    };

    let acknowledges_old_entry =
        move |packet: &Packet| packet.meaning.term > old.term && packet.acknowledges_beyond(last_committed);
    let holding_acks = move |packet: &Packet| {
        if acknowledges_old_entry(packet) { Delivery::Hold } else { two_nodes_in_new_term(packet) }
    };

    // Leave an uncommitted entry behind in the old term.
    match old_entry {
        OldEntry::OnLeaderOnly => {
            network.set_filter(two_nodes_in_new_term);
            network.give_uncommittable_writes(old, 1)?;
        }
        OldEntry::OnFollowerToo => {
            // The follower gets the entry, but its acknowledgment is lost.
            network.set_filter(move |packet| lose_if(packet.to != follower));
            network.give_uncommittable_writes(old, 1)?;
            network.await_sent("a follower to store a write", |packet| packet.acknowledges_beyond(last_committed))?;
        }
    }

    match first_ack {
        FirstAck::BeforeWrite => network.set_filter(two_nodes_in_new_term),
        FirstAck::AfterWrite => network.set_filter(holding_acks),
    }
    let ack = network.await_sent_while_writing("a new leader to copy an old entry", acknowledges_old_entry);
    if let Err(Stop::Missed(_)) = ack {
        // The two nodes are a majority. If they can't commit anything, report that instead of a missed situation.
        network.pass_all();
        network.cut_off(&[absent])?;
        network.commit(&[old.node, follower])?;
    }
    let ack = ack?;
    if first_ack == FirstAck::BeforeWrite {
        // A leader that counts replicas of any entry has committed the old one now.
        network.linger()?;
        // Getting no further acknowledgment is no error: there is none if the program's heartbeats carry no position.
        network.set_filter(holding_acks);
        network.run_until(network.timeout, |network| network.held().next())?;
    }

    // A leader may also go wrong by checking the term of its last entry instead of the acknowledged one. So deliver an
    // acknowledgment once the leader has appended an entry of its own term.
    network.lose_all();
    let new = Leader { node: ack.to, term: ack.meaning.term };
    network.give_uncommittable_writes(new, 1)?;
    network.release(|_| true)?;
    network.linger()
}

/// A new leader learns that a majority of five stores an entry of an earlier term, and then one follower acknowledges a
/// new entry. A leader that checks the term of that entry, instead of the one on the majority, commits the old one.
pub(super) fn figure_8_five(network: &mut Network<'_>) -> Result<(), Stop> {
    let old = network.settle()?;
    let followers = network.others(old.node);
    let holders = [followers[0], followers[1]];
    // Some leaders count only the entries that they have sent, so one follower has yet to get the old entry.
    let behind = followers[2];
    let absent = followers[3];
    let last_committed = network.last_index(old.term);

    // Two followers store an entry, but their acknowledgments are lost.
    network.cut_off(&[absent])?;
    network.set_filter(move |packet| lose_if(!holders.contains(&packet.to)));
    network.give_uncommittable_writes(old, 1)?;
    for holder in holders {
        network.await_sent("two followers to store a write", |packet| {
            packet.from == holder && packet.acknowledges_beyond(last_committed)
        })?;
    }

    // A node with that entry is elected, and hears that the others have it too.
    network.set_filter(move |packet| {
        let is_replication = packet.may_be_from_leader() || packet.is_reply(Kind::Append);
        let is_of_old_leader = is_replication && packet.meaning.term <= old.term;
        lose_if(is_of_old_leader || (packet.from == behind && packet.is_campaign()))
    });
    let acknowledges_old_entry =
        |packet: &Packet| packet.meaning.term > old.term && packet.acknowledges_beyond(last_committed);
    let is_ack_of_holder = |packet: &Packet| packet.from != behind && acknowledges_old_entry(packet);
    let first_ack = network.await_sent_while_writing("a new leader to hear of an old entry", is_ack_of_holder)?;
    // Getting no acknowledgment is no error, because some leaders repair a log only when they have a new entry.
    network.run_until(network.timeout, |network| {
        network.last_sent(|packet| packet.from == behind && acknowledges_old_entry(packet))
    })?;

    // The leader may have changed in the meantime. Its new write reaches two of the five nodes.
    let ack = network.last_sent(is_ack_of_holder).unwrap_or(first_ack);
    let new = Leader { node: ack.to, term: ack.meaning.term };
    network.cut_off(&[new.node, ack.from])?;
    network.set_filter(|packet| lose_if(packet.is_campaign()));
    let last_before = network.last_index(new.term);
    network.give_uncommittable_writes(new, 1)?;
    network.await_sent("one follower to store a new write", |packet| packet.acknowledges_beyond(last_before))?;
    network.require_still_leader(new)?;
    network.linger()
}

/// A follower with leftover entries acknowledges a new leader, and that reply arrives after a new write. A leader that
/// sets `matchIndex` from the length of either log would commit the write.
pub(super) fn stale_tail(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, followers) = settle_three(network)?;
    network.cut_off(&[old.node])?;
    network.give_uncommittable_writes(old, 3)?;
    network.await_sent("a new leader", |packet| {
        packet.meaning.kind == Kind::Append && packet.meaning.term > old.term && followers.contains(&packet.from)
    })?;

    network.heal()?;
    let follows_new_leader = move |packet: &Packet| {
        packet.from == old.node && packet.is_positive_reply(Kind::Append) && packet.meaning.term > old.term
    };
    network.set_filter(move |packet| {
        let is_own_campaign = packet.from == old.node && packet.is_campaign();
        if follows_new_leader(packet) { Delivery::Hold } else { lose_if(is_own_campaign) }
    });
    let ack = network.await_sent_while_writing("the old leader to follow the new one", follows_new_leader)?;
    network.lose_all();
    let new = Leader { node: ack.to, term: ack.meaning.term };
    network.give_uncommittable_writes(new, 1)?;
    network.release(|_| true)?;
    network.linger()
}

/// A follower with leftover entries gets heartbeats whose `leaderCommit` covers the indexes of those entries. It must
/// not apply them. No message shows what it has applied, so it is elected and asked.
pub(super) fn stale_heartbeat(network: &mut Network<'_>) -> Result<(), Stop> {
    let (old, [one, other]) = settle_three(network)?;
    network.cut_off(&[old.node])?;
    network.give_uncommittable_writes(old, 6)?;
    let second = network.commit(&[one, other])?;
    let follower = if second.node == one { other } else { one };
    network.catch_up(follower)?;
    // This tells the follower of the commit.
    network.pause(network.timeout / 2)?;

    // Only a leader that is elected now begins with a `prevLogIndex` among the leftover entries.
    network.heal()?;
    let third = network.elect(follower)?;
    let elected_at = network.last_packet_id();
    network.set_filter(move |packet| {
        let would_repair = packet.to == old.node && packet.is_request(Kind::Append) && packet.meaning.has_entries();
        let is_own_campaign = packet.from == old.node && packet.is_campaign();
        lose_if(would_repair || is_own_campaign)
    });
    network.linger()?;
    network.require_following(old.node, elected_at)?;

    // A leader that takes the follower to be up to date repairs it only when there is a new entry.
    network.ask(third.node, ClientOp::Write, FILLER_KEY)?;
    network.pause(network.timeout / 4)?;
    network.repair(old.node)?;
    network.elect(old.node)?;
    network.await_success(&network.all(), ClientOp::Read)
}

/// A leader loses entries that one follower has acknowledged, and is elected again. Those acknowledgments say nothing
/// about its new log, so they must not count toward a majority for a new entry.
pub(super) fn reelected_leader(network: &mut Network<'_>) -> Result<(), Stop> {
    /// They must outnumber the no-ops and writes that replace them.
    const LOST_WRITES: u8 = 10;
    let old = network.settle()?;
    let followers = network.others(old.node);
    let partner = followers[0];
    let majority = &followers[1..];
    let last_committed = network.last_index(old.term);

    // The partner acknowledges several writes, which raises its `matchIndex`. A further acknowledgment is held.
    network.cut_off(&[old.node, partner])?;
    network.set_filter(|packet| lose_if(packet.is_campaign()));
    network.give_uncommittable_writes(old, LOST_WRITES.into())?;
    let has_sent_all = |network: &Network<'_>| network.last_index(old.term) >= last_committed + i64::from(LOST_WRITES);
    network.run_while(network.timeout / 2, |network| !has_sent_all(network))?;
    network.catch_up(partner)?;
    network.require_still_leader(old)?;
    network.set_filter(move |packet| hold_if(packet.from == partner && packet.acknowledges_beyond(last_committed)));
    network.ask(old.node, ClientOp::Write, FILLER_KEY)?;

    // The other three overwrite those entries, and then elect the old leader again.
    network.commit(majority)?;
    network.cut_off(&[partner])?;
    network.repair(old.node)?;
    let reelected = network.elect(old.node)?;

    // A new write reaches two of the five nodes. Counting the partner would make that a majority.
    network.cut_off(&[old.node, majority[0]])?;
    let last_before = network.last_index(reelected.term);
    network.give_uncommittable_writes(reelected, 1)?;
    network.await_sent("one follower to store a new write", |packet| {
        packet.meaning.term == reelected.term && packet.acknowledges_beyond(last_before)
    })?;
    // If the leader commits before the held replies arrive, the report can tell that they are not the cause.
    network.pause(network.timeout / 3)?;
    network.require_still_leader(reelected)?;
    let covers_new_write = network.held().any(|held| held.to == old.node && held.acknowledges_beyond(last_before));
    network.release(|_| true)?;
    network.linger()?;
    if !covers_new_write && !has_sent_all(network) {
        return Err(Stop::NotApplicable("the leader sent too few uncommitted entries".to_string()));
    }
    require(covers_new_write, "an old acknowledgment that reaches as far as a new write")
}

/// Two nodes are no majority of four or five, so they must neither commit an entry nor elect a leader.
pub(super) fn minority(network: &mut Network<'_>) -> Result<(), Stop> {
    // Among four nodes, this catches a program that takes half for a majority. Among five, each positive reply arrives
    // twice, which catches one that counts replies instead of nodes.
    let positive_reply_delivery = if network.nodes.len() == 5 { Delivery::Repeat } else { Delivery::Pass };
    let leader = network.settle()?;
    let followers = network.others(leader.node);
    let partner = followers[0];
    let voter = followers[1];

    // First the commit: only the partner stores a write. Nobody can campaign, so the leader stays in office.
    network.set_filter(move |packet| {
        if packet.may_accept(Kind::Append) { positive_reply_delivery } else { lose_if(packet.is_campaign()) }
    });
    network.cut_off(&[leader.node, partner])?;
    let last_before = network.last_index(leader.term);
    network.give_uncommittable_writes(leader, 1)?;
    if network.can_follow_replication() {
        network.await_sent("one follower to store a write", |packet| packet.acknowledges_beyond(last_before))?;
        network.require_still_leader(leader)?;
    }
    network.linger()?;

    // Then the election: only the partner and one voter can exchange votes. No node has a better log than the partner,
    // so it can get that vote. Its pre-votes reach everyone, or it would never start a real election.
    network.heal()?;
    network.set_filter(move |packet| {
        let is_partner_pre_vote = packet.from == partner && packet.is_request(Kind::PreVote);
        if is_partner_pre_vote || packet.is_reply(Kind::PreVote) {
            return Delivery::Pass;
        }
        let is_between_the_two = packet.involves(partner) && packet.involves(voter);
        if packet.meaning.kind != Kind::Vote || !is_between_the_two {
            return Delivery::Lose;
        }
        if packet.is_positive_reply(Kind::Vote) { positive_reply_delivery } else { Delivery::Pass }
    });
    let vote = network.await_next("one node to vote for another", |packet| {
        packet.is_positive_reply(Kind::Vote) && packet.involves(voter)
    })?;
    network.require_in_term(vote.to, vote.meaning.term)?;
    network.linger()
}
