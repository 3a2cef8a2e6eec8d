//! The ideas that Raft lacks: adoption and dueling leaders, turns, blocking and aborts, and the write that wins.
//!
//! This module finds the occasion in the run. The protocol decides whether it has such an idea, and words it.

use std::ops::Range;

use super::cite;
use crate::kv::Command;
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::finding::{Absence, Silence};
use crate::playground::why::run::MAX_REPLAYS;
use crate::playground::why::{
    Account, ElectionEvent, Facts, Finding, IndexChange, LoggedRequest, Run, Situation, StepIndex, kind,
};
use crate::protocol::view::Slot;
use crate::protocol::{Mechanism, Point, Topic};
use crate::types::{NodeId, NodeSet};

/// Fewer ballots are also preempted when several processes start at once, and one of them wins for good.
const MIN_DUEL: usize = 3;
/// Of a series of turns that have failed, only the last ones are told.
const MAX_MISSED_TURNS: u64 = 2;

/// What the protocol says on a topic.
fn ask_protocol(run: &Run<'_>, topic: Topic<'_>) -> Vec<Finding> {
    Facts::from(run.source.claims(topic)).list
}

/// Puts the protocol's own reason for a lack of progress first in the mechanism.
pub(crate) fn explain_lack_of_progress(run: &Run<'_>, account: &mut Account) {
    let reasons = match account.situation {
        Situation::NoLeader | Situation::Waiting(_) => {
            [find_dueling_leaders(run), find_blocked_nodes(run, run.all_nodes())].concat()
        }
        Situation::Takeover { .. } | Situation::TwoLeaders => find_dueling_leaders(run),
        Situation::Behind { node, .. } => find_blocked_nodes(run, NodeSet::only(node)),
        _ => return,
    };
    account.mechanism.splice(..0, reasons);
}

// ---------------------------------------------------------------------------------------------------- ballots

/// Whether several nodes have lately been preempting each other's ballots.
fn find_dueling_leaders(run: &Run<'_>) -> Vec<Finding> {
    let mut since = run.view.now;
    let mut losers = Vec::new();
    for step in run.record.steps.iter().rev() {
        if since.since(step.at) > run.stable_period() {
            break;
        }
        if let Some(loser) = step.event(kind!(BallotPreempted)).and_then(|event| event.node()) {
            losers.push(loser);
            since = step.at;
        }
    }

    let nodes: NodeSet = losers.iter().copied().collect();
    let has_lost_twice = losers.len() > nodes.len() as usize;
    if nodes.len() < 2 || losers.len() < MIN_DUEL || !has_lost_twice {
        return Vec::new();
    }
    ask_protocol(run, Topic::Duel { nodes, count: losers.len() as u64, since })
}

/// Whether the last leader to propose this entry had learned it from the promises that made it the leader.
pub(crate) fn find_adoption(run: &Run<'_>, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;
    let decided = run.record.commit_step(slot).unwrap_or(run.end());

    let proposed = run.record.steps[..decided].iter().rposition(|step| step.proposes_for(slot))?;
    let win = run.record.wins().find(|win| win.step == proposed)?;
    find_adoption_by(run, win, entry)
}

/// Whether a new leader has taken over the command of the last slot that it found open.
pub(crate) fn find_last_adoption(run: &Run<'_>, win: &ElectionEvent) -> Option<Finding> {
    let slot = run.step(win.step).proposals().map(|(slot, _)| slot).max()?;
    let mut reported = win.supporters.iter().filter_map(|acceptor| accepted_at_promise(run, acceptor, win, slot));
    reported.find_map(|entry| find_adoption_by(run, win, &entry))
}

/// Whether a node proposed this entry as soon as it had `win`, because its supporters had reported it.
fn find_adoption_by(run: &Run<'_>, win: &ElectionEvent, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;

    if !run.step(win.step).proposes_entry(entry) {
        return None;
    }

    let has_reported =
        |id: &NodeId| accepted_at_promise(run, *id, win, slot).is_some_and(|it| it.digest == entry.digest);
    let from = win.supporters.iter().filter(has_reported).collect::<NodeSet>().nonempty()?;
    ask_protocol(run, Topic::Adopted { leader: win.node, slot, command: &entry.text, from }).pop()
}

/// What an acceptor had in a slot when it promised the ballot that was `win`.
fn accepted_at_promise(run: &Run<'_>, acceptor: NodeId, win: &ElectionEvent, slot: u64) -> Option<Slot> {
    let start = run.record.start_of_election(win)?;
    let mut promises = run.record.steps_with(acceptor, kind!(BallotPromised), start.step..win.step).into_iter();
    let promise = promises.find(|index| run.step(*index).sender() == Some(win.node))?;
    run.view_after(promise, Some(slot))?.card(acceptor).slot(slot).cloned()
}

/// Whether a leader proposed this entry in the place of an earlier proposal, because none of its supporters had one.
pub(crate) fn find_free_proposal(run: &Run<'_>, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;

    let steps = &run.record.steps;
    let proposed = steps.iter().position(|step| step.proposes_entry(entry))?;
    let leader = steps[proposed].event(kind!(SlotProposed))?.node()?;
    let has_rival = steps[..proposed].iter().any(|step| step.proposes_for(slot));
    if !has_rival || !run.assumptions_hold() {
        return None;
    }

    // While the assumptions hold, an acceptor that has nothing at the win had nothing at its promise either.
    let win = run.record.wins().rfind(|win| win.node == leader && win.step <= proposed)?;
    let view = run.view_after(win.step, Some(slot))?;
    if win.supporters.iter().any(|acceptor| view.card(acceptor).slot(slot).is_some()) {
        return None;
    }
    ask_protocol(run, Topic::NothingToAdopt { leader, slot, command: &entry.text, from: win.supporters }).pop()
}

// ---------------------------------------------------------------------------------------------------- turns

/// Explains whose turn it is to lead the epoch that was `win` or else the latest one, and which turns have failed in the
/// steps since the leader before.
pub(crate) fn explain_leader_rotation(
    run: &Run<'_>,
    account: &mut Account,
    during: Range<StepIndex>,
    win: Option<&ElectionEvent>,
) -> Option<()> {
    let turn_of = |epoch| match ask_protocol(run, Topic::Turn(epoch)).pop()? {
        turn @ Finding::Stated(Point::Turn(node), _) => Some((node, turn)),
        _ => None,
    };
    let latest = win.map(|win| win.epoch).or(run.view.running().map(NodeCard::epoch_number).max())?;
    let (primary, turn) = turn_of(latest)?;
    let timeout = during.clone().find(|index| run.step(*index).is_election_timeout())?;
    let before = run.view_before(timeout, None)?.running().map(NodeCard::epoch_number).max()?;
    if latest <= before {
        return None;
    }

    let first = (before + 1).max(latest.saturating_sub(MAX_MISSED_TURNS));
    for epoch in (first..latest).filter(|epoch| run.record.wins().all(|win| win.epoch != *epoch)) {
        let (node, _) = turn_of(epoch)?;
        let absence = find_lasting_absence(run, node, timeout..during.end);
        account.add(absence.map(|absence| Finding::TurnMissed { node, epoch, absence }));
    }
    explain_disruption_by_minority(run, account, timeout..during.end);
    account.add(turn);
    if win.is_none() && !run.node(primary).up {
        account.add(Finding::Down(NodeSet::only(primary)));
    }
    Some(())
}

/// If only a minority had lost touch with the leader, tells why that was enough to replace it in these steps.
fn explain_disruption_by_minority(run: &Run<'_>, account: &mut Account, during: Range<StepIndex>) {
    let is_cut_off_minority = |told: &Finding| match told {
        Finding::LeaderUnheard { silence: Silence::CutOff(nodes), .. } => 2 * nodes.len() < run.all_nodes().len(),
        _ => false,
    };
    if account.mechanism.iter().any(is_cut_off_minority) {
        cite::quote_last_event(run, account, kind!(LinksHealed), during);
        cite::add_rule(run, account, &[Mechanism::LaterEpoch]);
    }
}

/// What kept a node from a majority throughout these steps. Only interventions can change that.
fn find_lasting_absence(run: &Run<'_>, node: NodeId, during: Range<StepIndex>) -> Option<Absence> {
    let absence_in = |view: &DetailedView| match view.card(node) {
        card if !card.up => Some(Absence::Down),
        card if card.paused => Some(Absence::Paused),
        _ => (2 * view.reachable_from(node).len() <= run.all_nodes().len()).then_some(Absence::CutOff),
    };
    let absence_after = |step: StepIndex| absence_in(&*run.view_after(step, None)?);

    let absence = absence_after(during.start)?;
    let changes: Vec<StepIndex> = during.filter(|index| run.step(*index).is_disturbance()).collect();
    let has_lasted = changes.len() <= MAX_REPLAYS && changes.iter().all(|index| absence_after(*index) == Some(absence));
    has_lasted.then_some(absence)
}

// ---------------------------------------------------------------------------------------------------- transactions

/// Whether any of these nodes is blocked, because it hears nothing from the node that decides.
pub(crate) fn find_blocked_nodes(run: &Run<'_>, nodes: NodeSet) -> Vec<Finding> {
    let misses_leader = |card: &NodeCard| {
        let is_silent = |leader: NodeId| !run.node(leader).is_running() || run.view.blocks(leader, card.id);
        card.is_running()
            && card.node.leader.is_some_and(|leader| run.all_nodes().contains(leader) && is_silent(leader))
    };
    let mut findings = ask_protocol(run, Topic::Unreached(run.nodes_where(&misses_leader)));
    findings.retain(|finding| matches!(finding, Finding::Stated(Point::Blocked(own), _) if !own.and(nodes).is_empty()));
    findings
}

/// Explains the last time in these steps that a leader took back an entry that `matches`.
pub(crate) fn explain_abort(
    run: &Run<'_>,
    account: &mut Account,
    during: Range<StepIndex>,
    matches: &dyn Fn(&Slot) -> bool,
) {
    // Where there are epochs, only followers discard entries.
    if run.has_epochs() {
        return;
    }
    let removals = run.record.last_slots.iter().rev().filter(|it| it.to < it.from && during.contains(&it.step));
    if let Some((step, abort)) = removals.take(MAX_REPLAYS).find_map(|removal| find_abort(run, removal, matches)) {
        account.add_and_cite(step, abort);
    }
}

/// Whether a node's log got shorter because of an abort, and the step of that abort.
fn find_abort(run: &Run<'_>, removal: &IndexChange, matches: &dyn Fn(&Slot) -> bool) -> Option<(StepIndex, Finding)> {
    let IndexChange { step, node, from: slot, .. } = *removal;
    // The record shows no log for a node that is down, so what a crash has cost becomes clear only at the restart.
    let restarted = run.step(step).stops_a_node;
    let decided = if restarted {
        *run.record.steps_with(node, kind!(Restarted), step..run.end()).first()?
    } else if run.step(step).timer_fired.is_some() {
        step
    } else {
        return None;
    };

    let before = run.view_before(step, Some(slot))?;
    let entry = before.card(node).slot(slot).filter(|entry| matches(entry) && !entry.committed)?;
    let is_gone = run.view_after(decided, None)?.card(node).node.last_slot < slot;
    if !is_gone {
        return None;
    }
    let topic = Topic::Withdrawn { node, command: &entry.text, at: run.step(decided).at, restarted };
    Some((decided, ask_protocol(run, topic).pop()?))
}

// ---------------------------------------------------------------------------------------------------- timestamps

/// For a write, which one has won over it. For a get, why its result has won over one of the last two writes.
pub(crate) fn find_write_conflict(run: &Run<'_>, request: &LoggedRequest) -> Option<Finding> {
    let Command::Get { key } = &request.request.command else { return find_winning_write(run, request, None) };
    let earlier = run.record.requests.writes_of(key).rev().filter(|write| write.precedes(request));
    earlier.take(2).find_map(|write| find_winning_write(run, write, Some(request)))
}

/// Which write outranked this one in the copy from which a `read` was answered, or else does so in some copy now.
pub(crate) fn find_winning_write(
    run: &Run<'_>,
    write: &LoggedRequest,
    read: Option<&LoggedRequest>,
) -> Option<Finding> {
    // Where a leader orders the writes, this would only cost replays.
    if run.has_leaders() || !write.is_acknowledged_write() {
        return None;
    }
    let history = run.history?;
    let key = write.request.command.key()?;
    let (node, written) = find_only_arrival(run, write)?;
    let own = history.claims_after(written, Topic::LastWrite { node, key, rival: None })?.timestamp?;

    let topic = |node| Topic::LastWrite { node, key, rival: Some((&write.request.command, own)) };
    let Some(read) = read else { return run.view.running().find_map(|card| ask_protocol(run, topic(card.id)).pop()) };
    let (node, steps) = find_only_arrival(run, read)?;
    Facts::from(history.claims_after(steps, topic(node))?).list.pop()
}

/// The node that got a request, and the step. `None` if it arrived several times, and so may have several timestamps.
fn find_only_arrival(run: &Run<'_>, request: &LoggedRequest) -> Option<(NodeId, u64)> {
    let mut arrivals = run.record.steps[run.record.steps_of_request(request)].iter().filter_map(|step| {
        let message = step.arrived.first().filter(|message| message.from == request.client.into())?;
        Some((message.to.node()?, step.number))
    });
    arrivals.next().filter(|_| arrivals.next().is_none())
}
