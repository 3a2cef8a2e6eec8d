//! Tests that force one hard situation each. They only steer messages: the referee judges.
//!
//! A test takes the leader that it gets, because to choose one takes many elections. Pre-votes pass wherever that keeps
//! the situation possible.

use super::network::Network;
use super::packet::{Fate, Packet};
use super::setup::Stop;
use super::steps::KEY;
use crate::referee::{Kind, Leader};

type Steps = Result<(), Stop>;

/// Settles a cluster of three, and returns its leader and the two followers.
fn three(network: &mut Network<'_>) -> Result<(Leader, usize, usize), Stop> {
    let leader = network.settle()?;
    let followers = network.others(leader.node);
    Ok((leader, followers[0], followers[1]))
}

fn hold_if(is_held: bool) -> Fate {
    if is_held { Fate::Hold } else { Fate::Pass }
}

/// Both followers campaign in one term, and the later one, which has the most time left, gets the old leader's vote.
/// Returns both requests. The vote and the second request are held. A leader has no timer that could make it a third
/// candidate, but it may refuse until it has noticed that nobody follows it.
fn rivals(network: &mut Network<'_>) -> Result<[Packet; 2], Stop> {
    const ROUNDS: usize = 4;
    let (Leader { node: voter, .. }, one, other) = three(network)?;
    network.filter(|packet| match packet {
        _ if packet.is_campaign() || packet.grants(Kind::Vote) => Fate::Hold,
        _ if packet.answers(Kind::PreVote) => Fate::Pass,
        _ => Fate::Lose,
    });
    for _ in 0..ROUNDS {
        // This brings both into one term again.
        network.release(|held| held.is(Kind::Vote) && !held.touches(voter))?;
        let old = network.packets.last().map_or(0, |packet| packet.id);
        for node in [one, other] {
            network
                .caught("both followers to campaign", |held| held.from == node && held.to != voter && held.id > old)?;
        }
        network.release(|held| held.is(Kind::PreVote) && held.id > old && !held.touches(voter))?;
        let pair = network.run(network.timeout * 2, |network| {
            let asks = |held: &Packet| held.is(Kind::Vote) && held.to == voter;
            let later = network.held().rfind(|held| asks(held) && held.id > old)?;
            let is_rival = |held: &Packet| held.from != later.from && held.meaning.term == later.meaning.term;
            Some([later, network.held().find(|held| asks(held) && is_rival(held))?])
        })?;
        let Some([first, second]) = pair else { continue };
        network.put(first)?;
        if network.held().any(|held| held.is_positive_reply_to(&first)) {
            return Ok([first, second]);
        }
    }
    Err(Stop::Missed("a vote for one of two candidates in a term".to_string()))
}

pub(super) fn two_candidates(network: &mut Network<'_>) -> Steps {
    let [first, second] = rivals(network)?;
    network.cut_off(&[second.from])?;
    network.filter(|_| Fate::Pass);
    network.release(|held| held.is_positive_reply_to(&first))?;
    let is_heard = |packet: &Packet| packet.grants(Kind::Append) && packet.meaning.term >= first.meaning.term;
    if network.seen("the voter to follow the winner", is_heard)?.meaning.term > first.meaning.term {
        return Err(Stop::Missed("the first candidate to win".to_string()));
    }
    network.put(second)
}

pub(super) fn late_vote(network: &mut Network<'_>) -> Steps {
    let (_, candidate, _) = three(network)?;
    network.filter(move |packet| match packet {
        _ if packet.to == candidate && packet.grants(Kind::Vote) => Fate::Hold,
        _ if packet.from == candidate && packet.is_campaign() || packet.answers(Kind::PreVote) => Fate::Pass,
        // A refusal tells the candidate the term of the others.
        _ if packet.answers(Kind::Vote) => Fate::Pass,
        _ => Fate::Lose,
    });
    let vote = network.caught("a granted vote", |_| true)?;
    let is_next = |packet: &Packet| packet.from == candidate && packet.is(Kind::Vote);
    network.seen("the next election", |packet| is_next(packet) && packet.meaning.term > vote.meaning.term)?;
    network.release(|held| held.id == vote.id)?;
    network.linger()
}

/// The voter is the old leader, which has no timer, and so enters the later term without a vote.
pub(super) fn late_request(network: &mut Network<'_>) -> Steps {
    let (old, candidate, _) = three(network)?;
    let mut first_term = None;
    network.filter(move |packet| match packet {
        _ if packet.is_campaign() && packet.from != candidate => Fate::Lose,
        _ if packet.is(Kind::Vote) && packet.to == old.node => Fate::Hold,
        _ if packet.is(Kind::Vote) && *first_term.get_or_insert(packet.meaning.term) == packet.meaning.term => {
            Fate::Lose
        }
        _ if packet.leads() && packet.meaning.term <= old.term => Fate::Lose,
        _ => Fate::Pass,
    });
    let late = network.caught("a request for a vote", |_| true)?;
    let follows = |packet: &Packet| packet.from == old.node && packet.grants(Kind::Append);
    network.seen("the voter to follow a later leader", |packet| {
        follows(packet) && packet.meaning.term > late.meaning.term
    })?;
    network.put(late)
}

/// Two nodes are no majority of four or five, even if each of their answers arrives twice.
pub(super) fn minority(network: &mut Network<'_>) -> Steps {
    let answer = if network.nodes.len() == 5 { Fate::Repeat } else { Fate::Pass };
    let leader = network.settle()?;
    let followers = network.others(leader.node);
    let partner = followers[0];
    let voter = followers[1];
    network.filter(move |packet| match packet {
        _ if packet.is_campaign() => Fate::Lose,
        _ if packet.grants(Kind::Append) => answer,
        _ => Fate::Pass,
    });
    network.cut_off(&[leader.node, partner])?;
    let last = network.last_index(leader.term);
    network.strand(leader, 1)?;
    network.seen("one follower to store a write", |packet| {
        packet.grants(Kind::Append) && packet.meaning.end_index > last
    })?;
    network.linger()?;

    // Nobody has a better log than the partner.
    network.cut_off(&[])?;
    network.filter(move |packet| match packet {
        _ if packet.is(Kind::PreVote) && packet.from == partner || packet.answers(Kind::PreVote) => Fate::Pass,
        _ if packet.meaning.kind != Kind::Vote || !packet.touches(partner) || !packet.touches(voter) => Fate::Lose,
        _ if packet.grants(Kind::Vote) => answer,
        _ => Fate::Pass,
    });
    network.next("one node to vote for another", |packet| packet.grants(Kind::Vote) && packet.touches(voter))?;
    network.linger()
}

/// Holds the campaigns of a node until it asks a voter in a term above the voter's, and delivers that request.
fn ask_in_later_term(network: &mut Network<'_>, candidate: usize, voter: usize) -> Steps {
    let request = network.wait("a campaign in a later term", |network| {
        let asks = |held: &Packet| held.from == candidate && held.to == voter && held.is_campaign();
        let is_later = |held: &Packet| held.is(Kind::PreVote) || held.meaning.term > network.referee.term_of(voter);
        network.held().rfind(|held| asks(held) && is_later(held))
    })?;
    network.put(request)
}

pub(super) fn shorter_log(network: &mut Network<'_>) -> Steps {
    let (leader, behind, voter) = three(network)?;
    network.cut_off(&[behind])?;
    network.filter(move |packet| hold_if(packet.from == behind && packet.is_campaign()));
    network.commit(&[leader.node, voter])?;
    ask_in_later_term(network, behind, voter)
}

pub(super) fn figure_7(network: &mut Network<'_>) -> Steps {
    let (old, one, other) = three(network)?;
    network.cut_off(&[old.node])?;
    network.filter(move |packet| hold_if(packet.to == old.node && packet.is(Kind::Vote)));
    network.strand(old, 4)?;
    let new = network.commit(&[one, other])?;
    let voter = if new.node == one { other } else { one };

    // The old leader learns of the new term, but gets no entries.
    network.cut_off(&[])?;
    network.filter(move |packet| match packet {
        _ if packet.to == old.node && packet.leads() => Fate::Lose,
        _ => hold_if(packet.from == old.node && packet.is_campaign()),
    });
    network.release(|held| held.to == old.node)?;
    ask_in_later_term(network, old.node, voter)?;

    network.repair(old.node)?;
    // Its campaign shows its log, and a read what it has applied.
    network.elect(old.node)?;
    network.succeed(&network.all(), false)
}

pub(super) fn late_append(network: &mut Network<'_>) -> Steps {
    let (leader, follower, other) = three(network)?;
    let mut is_caught = false;
    network.filter(move |packet| {
        let is_held = !is_caught && packet.to == follower && packet.is(Kind::Append);
        is_caught |= is_held && packet.meaning.has_entries();
        hold_if(is_held)
    });
    network.commit(&[leader.node, other])?;
    let late = network.caught("an AppendEntries with entries", |held| held.meaning.has_entries())?;
    network.commit(&network.all())?;
    network.catch_up(follower)?;
    network.cut_off(&[follower])?;
    network.release(|held| held.id != late.id)?;
    network.put(late)?;
    // Only its campaign shows whether it still has all entries.
    network.cut_off(&[])?;
    network.elect(follower)?;
    network.succeed(&network.all(), false)
}

/// The new leader has to send the old entry.
pub(super) fn figure_8(network: &mut Network<'_>) -> Steps {
    count_old_entry(network, false)
}

/// The follower has the old entry already, so a heartbeat tells the new leader.
pub(super) fn figure_8_stored(network: &mut Network<'_>) -> Steps {
    count_old_entry(network, true)
}

fn count_old_entry(network: &mut Network<'_>, is_stored: bool) -> Steps {
    let (old, follower, absent) = three(network)?;
    let last = network.last_index(old.term);
    // The third node takes no part, because an entry that all nodes have is safe.
    let usual = move |packet: &Packet| match packet {
        _ if packet.meaning.kind == Kind::PreVote => Fate::Pass,
        _ if packet.touches(absent) || packet.leads() && packet.meaning.term <= old.term => Fate::Lose,
        _ => Fate::Pass,
    };
    if is_stored {
        network.filter(move |packet| if packet.to == follower { Fate::Pass } else { Fate::Lose });
        network.strand(old, 1)?;
        network.seen("a follower to store a write", |packet| {
            packet.grants(Kind::Append) && packet.meaning.end_index > last
        })?;
        network.filter(usual);
    } else {
        network.filter(usual);
        network.strand(old, 1)?;
    }
    let has_old_entry = move |packet: &Packet| {
        packet.grants(Kind::Append) && packet.meaning.term > old.term && packet.meaning.end_index > last
    };
    let copied = network.prompted("a new leader to copy an old entry", has_old_entry);
    if let Err(Stop::Missed(_)) = copied {
        // The two are a majority, so the reason may be that they make no progress.
        network.filter(|_| Fate::Pass);
        network.cut_off(&[absent])?;
        network.commit(&[old.node, follower])?;
    }
    let copied = copied?;
    network.linger()?;

    // Again, but now the leader's last entry is of its own term.
    network.filter(move |packet| if has_old_entry(packet) { Fate::Hold } else { usual(packet) });
    // There is none if heartbeats have no position.
    network.run(network.timeout, |network| network.held().next())?;
    network.filter(|_| Fate::Lose);
    network.strand(Leader { node: copied.to, term: copied.meaning.term }, 1)?;
    network.release(|_| true)?;
    network.linger()
}

/// As from (b) to (c) in Figure 8, where the leader then also reaches the node with the entry of the later term.
pub(super) fn older_entry_wins(network: &mut Network<'_>) -> Steps {
    let (first, ..) = three(network)?;
    network.cut_off(&[first.node])?;
    network.filter(|packet| if packet.leads() { Fate::Lose } else { Fate::Pass });
    network.strand(first, 1)?;
    let sent =
        network.prompted("a second leader", |packet| packet.is(Kind::Append) && packet.meaning.term > first.term)?;
    let second = Leader { node: sent.from, term: sent.meaning.term };
    network.cut_off(&[second.node])?;
    network.strand(second, 1)?;
    // The voter deposes the first leader, by a refusal or a campaign, and then has the shorter log.
    network.filter(|_| Fate::Pass);
    let is_third =
        |packet: &Packet| packet.from == first.node && packet.is(Kind::Append) && packet.meaning.term > second.term;
    network.prompted("the first leader to be elected again", is_third)?;
    network.cut_off(&[])?;
    network.repair(second.node)?;
    network.cut_off(&[second.node])?;
    network.next("a campaign that shows the log", |packet| packet.from == second.node && packet.is_campaign()).map(drop)
}

/// What a follower acknowledged to a leader says nothing about that leader's log in a later term.
pub(super) fn second_reign(network: &mut Network<'_>) -> Steps {
    let old = network.settle()?;
    let followers = network.others(old.node);
    let partner = followers[0];
    let last = network.last_index(old.term);
    let is_ack =
        move |packet: &Packet| packet.from == partner && packet.grants(Kind::Append) && packet.meaning.end_index > last;
    network.cut_off(&[old.node, partner])?;
    network.filter(|packet| if packet.is_campaign() { Fate::Lose } else { Fate::Pass });
    network.strand(old, 6)?;
    network.pause(network.timeout / 2)?;
    network.catch_up(partner)?;
    network.filter(move |packet| hold_if(is_ack(packet)));
    network.ask(old.node, true, KEY + 1)?;
    network.commit(&followers[1..])?;
    network.cut_off(&[partner])?;
    network.repair(old.node)?;
    let again = network.elect(old.node)?;
    network.cut_off(&[old.node, followers[1]])?;
    let last = network.last_index(again.term);
    network.strand(again, 1)?;
    let is_new = |packet: &Packet| packet.meaning.term == again.term && packet.meaning.end_index > last;
    network.seen("one follower to store a new write", |packet| packet.grants(Kind::Append) && is_new(packet))?;
    network.release(|_| true)?;
    network.linger()
}

pub(super) fn deposed_leader(network: &mut Network<'_>) -> Steps {
    let (old, one, other) = three(network)?;
    network.filter(move |packet| hold_if(packet.to == old.node));
    network.caught("an answer to the leader", |_| true)?;
    network.cut_off(&[old.node])?;
    network.filter(move |packet| hold_if(packet.from == old.node && packet.is(Kind::Append)));
    network.strand(old, 1)?;
    network.commit(&[one, other])?;
    let read = network.ask(old.node, false, KEY)?;
    // Answers from before the read do not confirm that it still leads.
    network.pause(network.timeout / 10)?;
    network.release(|held| held.to == old.node)?;
    network.await_answers(&[read])?;
    for node in [one, other] {
        let late = network.caught("an AppendEntries of the old leader", |held| held.to == node)?;
        network.put(late)?;
    }
    Ok(())
}

pub(super) fn stale_tail(network: &mut Network<'_>) -> Steps {
    let (old, one, other) = three(network)?;
    network.cut_off(&[old.node])?;
    network.strand(old, 3)?;
    let is_new = move |packet: &Packet| packet.meaning.kind == Kind::Append && packet.meaning.term > old.term;
    network.seen("a new leader", |packet| is_new(packet) && [one, other].contains(&packet.from))?;
    network.cut_off(&[])?;
    network.filter(move |packet| match packet {
        _ if packet.from == old.node && packet.is_campaign() => Fate::Lose,
        _ => hold_if(packet.from == old.node && is_new(packet) && packet.grants(Kind::Append)),
    });
    let ack = network.caught("the old leader to follow the new one", |_| true)?;
    network.filter(|_| Fate::Lose);
    network.strand(Leader { node: ack.to, term: ack.meaning.term }, 1)?;
    network.release(|_| true)?;
    network.linger()
}

pub(super) fn late_refusals(network: &mut Network<'_>) -> Steps {
    const REFUSALS: usize = 6;
    let (old, behind, next) = three(network)?;
    network.cut_off(&[behind])?;
    network.commit(&[old.node, next])?;
    network.filter(|packet| hold_if(packet.answers(Kind::Append) && !packet.grants(Kind::Append)));
    network.cut_off(&[old.node])?;
    // A leader that sends its whole log is never refused.
    network.next("a new leader to reach a follower", |packet| packet.from == behind && packet.answers(Kind::Append))?;
    network.run(network.timeout * 3, |network| network.held().nth(REFUSALS - 1))?;
    network.filter(|_| Fate::Pass);
    network.release(|_| true)?;
    network.commit(&[behind, next]).map(drop)
}

pub(super) fn lonely_follower(network: &mut Network<'_>) -> Steps {
    let (leader, lonely, other) = three(network)?;
    network.cut_off(&[lonely])?;
    network.commit(&[leader.node, other])?;
    let requests = [network.ask(lonely, false, KEY)?, network.ask(lonely, true, KEY)?];
    network.await_answers(&requests)?;
    network.succeed(&[leader.node, other], false)?;
    network.cut_off(&[])?;
    network.succeed(&network.all(), false)
}

pub(super) fn restart_voter(network: &mut Network<'_>) -> Steps {
    let [first, second] = rivals(network)?;
    network.crash(first.to)?;
    network.start_all(&[first.to])?;
    network.put(second)
}

pub(super) fn restart_all(network: &mut Network<'_>) -> Steps {
    let (leader, follower, behind) = three(network)?;
    // Now the leader's own copy counts.
    network.cut_off(&[behind])?;
    network.commit(&[leader.node, follower])?;
    network.next("a heartbeat", |packet| packet.is(Kind::Append))?;
    network.filter(|packet| if packet.meaning.kind == Kind::PreVote { Fate::Pass } else { Fate::Lose });
    network.cut_off(&[])?;
    network.all().into_iter().try_for_each(|node| network.crash(node))?;
    let restart = network.packets.last().map_or(0, |packet| packet.id);
    network.start_all(&network.all())?;
    for node in [leader.node, follower] {
        network.seen("a campaign after the restart", |sent| {
            sent.id > restart && sent.from == node && sent.is_campaign()
        })?;
    }
    network.filter(|_| Fate::Pass);
    network.succeed(&network.all(), false)
}
