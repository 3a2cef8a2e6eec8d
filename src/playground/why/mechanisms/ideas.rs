//! The ideas that Raft lacks: adoption and dueling leaders, turns, blocking and aborts, and the write that wins.
//!
//! This module finds the occasion in the run. The protocol decides whether it has such an idea, and words it.

use std::ops::Range;

use super::cite;
use crate::kv::Command;
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::finding::{Absence, Silence};
use crate::playground::why::run::MAX_LOOKS;
use crate::playground::why::{Account, Attempt, Event, Facts, Finding, IndexChange, LoggedRequest, Run, Situation};
use crate::protocol::view::Slot;
use crate::protocol::{Mechanism, Point, Topic, Value};
use crate::types::{NodeId, NodeSet};

/// Fewer ballots are also preempted when several processes start at once, and one of them wins for good.
const MIN_DUEL: usize = 3;
/// Of a series of turns that have failed, only the last ones are told.
const MAX_MISSED_TURNS: u64 = 2;

/// What the protocol says on a topic.
fn ask(run: &Run<'_>, topic: Topic<'_>) -> Vec<Finding> {
    Facts::from(run.source.claims(topic)).list
}

/// Puts the protocol's own reason for a lack of progress first in the mechanism.
pub(crate) fn tell_standstill(run: &Run<'_>, account: &mut Account) {
    let reasons = match account.situation {
        Situation::NoLeader | Situation::Waiting(_) => [duel(run), blocked(run, run.all_nodes())].concat(),
        Situation::Takeover { .. } | Situation::TwoLeaders => duel(run),
        Situation::Behind { node, .. } => blocked(run, NodeSet::only(node)),
        _ => return,
    };
    account.mechanism.splice(..0, reasons);
}

// ---------------------------------------------------------------------------------------------------- ballots

/// Whether several nodes have lately been preempting each other's ballots.
fn duel(run: &Run<'_>) -> Vec<Finding> {
    let mut since = run.view.now;
    let mut losers = Vec::new();
    for event in run.record.events.iter().rev() {
        if since.since(event.at) > run.stable_period() {
            break;
        }
        if let Some(loser) = event.line("ballot-preempted").and_then(|line| line.node()) {
            losers.push(loser);
            since = event.at;
        }
    }

    let nodes: NodeSet = losers.iter().copied().collect();
    let has_lost_twice = losers.len() > nodes.len() as usize;
    if nodes.len() < 2 || losers.len() < MIN_DUEL || !has_lost_twice {
        return Vec::new();
    }
    ask(run, Topic::Duel { nodes, count: losers.len() as u64, since })
}

/// Whether the last leader to propose this entry had learned it from the promises that made it the leader.
pub(crate) fn adoption(run: &Run<'_>, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;
    let decided = run.record.commit_event(slot).unwrap_or(run.end());
    let proposes_for_slot = |event: &Event| event.proposals().any(|(own, _)| own == slot);
    let proposed = run.record.events[..decided].iter().rposition(proposes_for_slot)?;
    let won = run.record.wins().find(|won| won.event == proposed)?;
    adoption_by(run, won, entry)
}

/// Whether a new leader has taken over the command of the last slot that it found open.
pub(crate) fn last_adoption(run: &Run<'_>, won: &Attempt) -> Option<Finding> {
    let slot = run.event(won.event).proposals().map(|(slot, _)| slot).max()?;
    let mut reported = won.supporters.iter().filter_map(|acceptor| accepted_at_promise(run, acceptor, won, slot));
    reported.find_map(|entry| adoption_by(run, won, &entry))
}

/// Whether a node proposed this entry as soon as it had `won`, because its supporters had reported it.
fn adoption_by(run: &Run<'_>, won: &Attempt, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;
    let command = Value::text(&entry.text);
    if !run.event(won.event).proposals().any(|proposal| proposal == (slot, &command)) {
        return None;
    }

    let has_reported =
        |id: &NodeId| accepted_at_promise(run, *id, won, slot).is_some_and(|it| it.digest == entry.digest);
    let from = won.supporters.iter().filter(has_reported).collect::<NodeSet>().nonempty()?;
    ask(run, Topic::Adopted { leader: won.node, slot, command: &entry.text, from }).pop()
}

/// What an acceptor had in a slot when it promised the ballot that was `won`.
fn accepted_at_promise(run: &Run<'_>, acceptor: NodeId, won: &Attempt, slot: u64) -> Option<Slot> {
    let start = run.record.start_of(won)?;
    let mut promises = run.record.events_with(acceptor, "ballot-promised", start.event..won.event).into_iter();
    let promise = promises.find(|index| run.event(*index).sender() == Some(won.node))?;
    run.view_after(promise, Some(slot))?.card(acceptor).slot(slot).cloned()
}

/// Whether a leader proposed this entry in the place of an earlier proposal, because none of its supporters had one.
pub(crate) fn free_choice(run: &Run<'_>, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;
    let command = Value::text(&entry.text);
    let events = &run.record.events;
    let proposed = events.iter().position(|event| event.proposals().any(|proposal| proposal == (slot, &command)))?;
    let leader = events[proposed].line("slot-proposed")?.node()?;
    let has_rival = events[..proposed].iter().any(|event| event.proposals().any(|(own, _)| own == slot));
    if !has_rival || !run.assumptions_hold() {
        return None;
    }

    // While the assumptions hold, an acceptor that has nothing at the win had nothing at its promise either.
    let won = run.record.wins().rfind(|won| won.node == leader && won.event <= proposed)?;
    let view = run.view_after(won.event, Some(slot))?;
    if won.supporters.iter().any(|acceptor| view.card(acceptor).slot(slot).is_some()) {
        return None;
    }
    ask(run, Topic::NothingToAdopt { leader, slot, command: &entry.text, from: won.supporters }).pop()
}

// ---------------------------------------------------------------------------------------------------- turns

/// Tells whose turn it is to lead the epoch that was `won` or else the latest one, and which turns have failed in the
/// events since the leader before.
pub(crate) fn tell_turns(
    run: &Run<'_>,
    account: &mut Account,
    during: Range<usize>,
    won: Option<&Attempt>,
) -> Option<()> {
    let turn_of = |epoch| match ask(run, Topic::Turn(epoch)).pop()? {
        turn @ Finding::Stated(Point::Turn(node), _) => Some((node, turn)),
        _ => None,
    };
    let latest = won.map(|won| won.epoch).or(run.view.running().map(NodeCard::epoch_number).max())?;
    let (primary, turn) = turn_of(latest)?;
    let timeout = during.clone().find(|index| run.event(*index).is_election_timeout())?;
    let before = run.view_before(timeout, None)?.running().map(NodeCard::epoch_number).max()?;
    if latest <= before {
        return None;
    }

    let first = (before + 1).max(latest.saturating_sub(MAX_MISSED_TURNS));
    for epoch in (first..latest).filter(|epoch| run.record.wins().all(|won| won.epoch != *epoch)) {
        let (node, _) = turn_of(epoch)?;
        let absence = lasting_absence(run, node, timeout..during.end);
        account.tell(absence.map(|absence| Finding::TurnMissed { node, epoch, absence }));
    }
    tell_disruption(run, account, timeout..during.end);
    account.tell(turn);
    if won.is_none() && !run.node(primary).up {
        account.tell(Finding::Down(NodeSet::only(primary)));
    }
    Some(())
}

/// If only a minority had lost touch with the leader, tells why that was enough to replace it in these events.
fn tell_disruption(run: &Run<'_>, account: &mut Account, during: Range<usize>) {
    let is_cut_off_minority = |told: &Finding| match told {
        Finding::LeaderUnheard { silence: Silence::CutOff(nodes), .. } => 2 * nodes.len() < run.all_nodes().len(),
        _ => false,
    };
    if account.mechanism.iter().any(is_cut_off_minority) {
        cite::tell_last_line(run, account, "links-healed", during);
        cite::tell_rule(run, account, &[Mechanism::LaterEpoch]);
    }
}

/// What kept a node from a majority throughout these events. Only interventions can change that.
fn lasting_absence(run: &Run<'_>, node: NodeId, during: Range<usize>) -> Option<Absence> {
    let absence_in = |view: &DetailedView| match view.card(node) {
        card if !card.up => Some(Absence::Down),
        card if card.paused => Some(Absence::Paused),
        _ => (2 * view.partners_of(node).len() <= run.all_nodes().len()).then_some(Absence::CutOff),
    };
    let absence_after = |event: usize| absence_in(&*run.view_after(event, None)?);

    let absence = absence_after(during.start)?;
    let changes: Vec<usize> = during.filter(|index| run.event(*index).is_interference()).collect();
    let has_lasted = changes.len() <= MAX_LOOKS && changes.iter().all(|index| absence_after(*index) == Some(absence));
    has_lasted.then_some(absence)
}

// ---------------------------------------------------------------------------------------------------- transactions

/// Whether any of these nodes is blocked, because it hears nothing from the node that decides.
pub(crate) fn blocked(run: &Run<'_>, nodes: NodeSet) -> Vec<Finding> {
    let misses_leader = |card: &NodeCard| {
        let is_silent = |leader: NodeId| !run.node(leader).is_running() || run.view.blocks(leader, card.id);
        card.is_running()
            && card.node.leader.is_some_and(|leader| run.all_nodes().contains(leader) && is_silent(leader))
    };
    let mut findings = ask(run, Topic::Unreached(run.nodes_where(&misses_leader)));
    findings.retain(|finding| matches!(finding, Finding::Stated(Point::Blocked(own), _) if !own.and(nodes).is_empty()));
    findings
}

/// Tells of the last time in these events that a leader took back an entry that `matches`.
pub(crate) fn tell_abort(run: &Run<'_>, account: &mut Account, during: Range<usize>, matches: &dyn Fn(&Slot) -> bool) {
    // Where there are epochs, only followers discard entries.
    if run.has_epochs() {
        return;
    }
    let removals = run.record.last_slots.iter().rev().filter(|it| it.to < it.from && during.contains(&it.event));
    if let Some((event, abort)) = removals.take(MAX_LOOKS).find_map(|removal| abort_behind(run, removal, matches)) {
        account.tell_of(event, abort);
    }
}

/// Whether a node's log got shorter because of an abort, and the event of that abort.
fn abort_behind(run: &Run<'_>, removal: &IndexChange, matches: &dyn Fn(&Slot) -> bool) -> Option<(usize, Finding)> {
    let IndexChange { event, node, from: slot, .. } = *removal;
    // The record shows no log for a node that is down, so what a crash has cost becomes clear only at the restart.
    let restarted = run.event(event).stops_a_node;
    let decided = if restarted {
        *run.record.events_with(node, "restarted", event..run.end()).first()?
    } else if run.event(event).timer_fired.is_some() {
        event
    } else {
        return None;
    };

    let before = run.view_before(event, Some(slot))?;
    let entry = before.card(node).slot(slot).filter(|entry| matches(entry) && !entry.committed)?;
    let is_gone = run.view_after(decided, None)?.card(node).node.last_slot < slot;
    if !is_gone {
        return None;
    }
    let topic = Topic::Withdrawn { node, command: &entry.text, at: run.event(decided).at, restarted };
    Some((decided, ask(run, topic).pop()?))
}

// ---------------------------------------------------------------------------------------------------- timestamps

/// For a write, which one has won over it. For a get, why its result has won over one of the last two writes.
pub(crate) fn outcome_of_race(run: &Run<'_>, request: &LoggedRequest) -> Option<Finding> {
    let Command::Get { key } = &request.request.command else { return winning_write(run, request, None) };
    let earlier = run.record.requests.writes_of(key).rev().filter(|write| write.precedes(request));
    earlier.take(2).find_map(|write| winning_write(run, write, Some(request)))
}

/// Which write outranked this one in the copy from which a `read` was answered, or else does so in some copy now.
pub(crate) fn winning_write(run: &Run<'_>, write: &LoggedRequest, read: Option<&LoggedRequest>) -> Option<Finding> {
    // Where a leader orders the writes, this would only cost replays.
    if run.has_leaders() || !write.is_acknowledged_write() {
        return None;
    }
    let history = run.history?;
    let key = write.request.command.key()?;
    let (node, written) = only_arrival(run, write)?;
    let own = history.claims_after(written, Topic::LastWrite { node, key, rival: None })?.timestamp?;

    let topic = |node| Topic::LastWrite { node, key, rival: Some((&write.request.command, own)) };
    let Some(read) = read else { return run.view.running().find_map(|card| ask(run, topic(card.id)).pop()) };
    let (node, steps) = only_arrival(run, read)?;
    Facts::from(history.claims_after(steps, topic(node))?).list.pop()
}

/// The node that got a request, and the step. `None` if it arrived several times, and so may have several timestamps.
fn only_arrival(run: &Run<'_>, request: &LoggedRequest) -> Option<(NodeId, u64)> {
    let mut arrivals = run.record.events[run.record.events_of_request(request)].iter().filter_map(|event| {
        let message = event.arrived.first().filter(|message| message.from == request.client.into())?;
        Some((message.to.node()?, event.steps))
    });
    arrivals.next().filter(|_| arrivals.next().is_none())
}
