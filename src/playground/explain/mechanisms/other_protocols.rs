//! Finds what can happen only in other protocols than Raft:
//!
//! - In Multi-Paxos, leaders preempt each other, and a new leader adopts the commands that acceptors report.
//! - In Viewstamped Replication, nodes take turns to lead.
//! - In two-phase commit, participants block, and the coordinator aborts.
//! - Without a leader, the write with the highest timestamp wins.
//!
//! This module detects such a situation in the run, and then asks the protocol, which words it or says nothing.

use std::ops::Range;

use super::cite;
use crate::kv::Command;
use crate::playground::explain::finding::{Absence, Silence};
use crate::playground::explain::run::MAX_REPLAYS;
use crate::playground::explain::{
    Account, ElectionEvent, Facts, Finding, IndexChange, LoggedRequest, Run, Situation, StepIndex, kind,
};
use crate::playground::timeline::ReactionData;
use crate::playground::view::{DetailedView, NodeCard};
use crate::protocol::view::Slot;
use crate::protocol::{Mechanism, Point, Topic, claim};
use crate::types::{NodeId, NodeSet};

/// Fewer ballots are also preempted when several processes start at once, and one of them wins for good.
const MIN_DUEL: usize = 3;
/// Of a series of turns that have failed, only the last ones are mentioned.
const MAX_MISSED_TURNS: u64 = 2;

/// What the protocol says on a topic.
fn ask_protocol(run: &Run<'_>, topic: Topic<'_>) -> Vec<Finding> {
    Facts::from(run.source.claims(topic)).list
}

/// If an account is about a lack of progress, begins its mechanism with the reasons that only other protocols have:
/// dueling leaders, or blocked nodes.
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

/// What the protocol says if several nodes have lately been preempting each other's ballots. Otherwise it is empty.
fn find_dueling_leaders(run: &Run<'_>) -> Vec<Finding> {
    // Goes back through the preemptions, until there is a long pause between two of them.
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

/// The finding that the last leader to propose this entry had adopted it from an acceptor, if it had.
pub(crate) fn find_adoption(run: &Run<'_>, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;
    let decided = run.record.commit_step(slot).unwrap_or(run.end());

    let proposed = run.record.steps[..decided].iter().rposition(|step| step.proposes_for(slot))?;
    // A leader proposes what it adopts in the very step in which it wins.
    let win = run.record.wins().find(|win| win.step == proposed)?;
    find_adoption_by(run, win, entry)
}

/// The finding that a new leader has adopted a command for the highest slot that it found open, if it has.
pub(crate) fn find_last_adoption(run: &Run<'_>, win: &ElectionEvent) -> Option<Finding> {
    let slot = run.step(win.step).proposals().map(|(slot, _)| slot).max()?;
    let mut reported = win.supporters.iter().filter_map(|acceptor| accepted_at_promise(run, acceptor, win, slot));
    reported.find_map(|entry| find_adoption_by(run, win, &entry))
}

/// The finding that a winner proposed this entry at once because some of its supporters had reported it, if it did.
fn find_adoption_by(run: &Run<'_>, win: &ElectionEvent, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;

    if !run.step(win.step).proposes_entry(entry) {
        return None;
    }

    let has_reported =
        |id: &NodeId| accepted_at_promise(run, *id, win, slot).is_some_and(|accepted| accepted.digest == entry.digest);
    let from = win.supporters.iter().filter(has_reported).collect::<NodeSet>().nonempty()?;
    ask_protocol(run, Topic::Adopted { leader: win.node, slot, command: &entry.text, from }).pop()
}

/// What an acceptor had accepted for a slot when it promised the ballot of this win.
fn accepted_at_promise(run: &Run<'_>, acceptor: NodeId, win: &ElectionEvent, slot: u64) -> Option<Slot> {
    let start = run.record.start_of_election(win)?;
    let mut promises = run.record.steps_with(acceptor, kind!(BallotPromised), start.step..win.step).into_iter();
    let promise = promises.find(|index| run.step(*index).sender() == Some(win.node))?;
    run.view_of_slot_after(promise, slot)?.card(acceptor).slot(slot).cloned()
}

/// The finding that a leader was free to propose this entry in the place of an earlier proposal, because none of its
/// supporters had accepted one. `None` if there was no earlier proposal.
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
    let view = run.view_of_slot_after(win.step, slot)?;
    if win.supporters.iter().any(|acceptor| view.card(acceptor).slot(slot).is_some()) {
        return None;
    }
    ask_protocol(run, Topic::NothingToAdopt { leader, slot, command: &entry.text, from: win.supporters }).pop()
}

// ---------------------------------------------------------------------------------------------------- turns

/// For a protocol in which nodes take turns to lead: explains whose turn the epoch of the `win` is, or else the latest
/// epoch, and why the turns before it have failed in these steps.
pub(crate) fn explain_leader_rotation(
    run: &Run<'_>,
    account: &mut Account,
    during: Range<StepIndex>,
    win: Option<&ElectionEvent>,
) -> Option<()> {
    // The node whose turn an epoch is, and the protocol's sentence about that.
    let turn_of = |epoch| match ask_protocol(run, Topic::Turn(epoch)).pop()? {
        turn @ Finding::Stated(Point::Turn(node), _) => Some((node, turn)),
        _ => None,
    };
    let latest_epoch = win.map(|win| win.epoch).or(run.view.running().map(NodeCard::epoch_number).max())?;
    let (primary, turn) = turn_of(latest_epoch)?;
    let first_timeout = during.clone().find(|index| run.step(*index).is_election_timeout())?;
    let old_epoch = run.view_before(first_timeout)?.running().map(NodeCard::epoch_number).max()?;
    if latest_epoch <= old_epoch {
        return None;
    }

    let first_mentioned = (old_epoch + 1).max(latest_epoch.saturating_sub(MAX_MISSED_TURNS));
    let had_no_leader = |epoch: &u64| run.record.wins().all(|win| win.epoch != *epoch);
    for epoch in (first_mentioned..latest_epoch).filter(had_no_leader) {
        let (node, _) = turn_of(epoch)?;
        let absence = find_lasting_absence(run, node, first_timeout..during.end);
        account.add(absence.map(|absence| Finding::TurnMissed { node, epoch, absence }));
    }
    explain_disruption_by_minority(run, account, first_timeout..during.end);
    account.add(turn);
    if win.is_none() && !run.node(primary).up {
        account.add(Finding::Down(NodeSet::only(primary)));
    }
    Some(())
}

/// If the account says that only a minority was cut off from the leader, explains why that was enough to replace it:
/// once the links were healed in these steps, the minority's later epoch spread.
fn explain_disruption_by_minority(run: &Run<'_>, account: &mut Account, during: Range<StepIndex>) {
    let is_cut_off_minority = |finding: &Finding| match finding {
        Finding::LeaderUnheard { silence: Silence::CutOff(nodes), .. } => 2 * nodes.len() < run.all_nodes().len(),
        _ => false,
    };
    if account.mechanism.iter().any(is_cut_off_minority) {
        cite::quote_last_event(run, account, kind!(LinksHealed), during);
        cite::add_rule(run, account, Mechanism::LaterEpoch);
    }
}

/// Quotes how a view was built before the step `before`: the first one whose log lacked a committed entry, or else the
/// last one since a disk lost its data.
pub(crate) fn explain_unsafe_view_change(run: &Run<'_>, account: &mut Account, before: StepIndex) -> Option<()> {
    let steps = run.record.steps[..=before].iter().enumerate();
    let built: Vec<_> = steps
        .filter_map(|(index, step)| {
            let event = step.event(kind!(MessageReceived))?;
            let ReactionData::ViewBuilt { entries } = ReactionData::decode(&event.values)?;
            Some((index, event, entries))
        })
        .collect();
    let lacks_commit =
        |index: StepIndex, entries: u64| run.record.commit_step(entries + 1).is_some_and(|at| at < index);
    let follows_loss = |index: StepIndex| run.record.steps[..index].iter().any(|step| step.loses_disk());
    let too_short = built.iter().find(|(index, _, entries)| lacks_commit(*index, *entries));
    let &(index, event, _) = too_short.or(built.last().filter(|(index, ..)| follows_loss(*index)))?;
    account.add_and_cite(index, Finding::quote(run.step(index), event));
    Some(())
}

/// What kept a node from a majority throughout these steps. Only interventions can change that.
fn find_lasting_absence(run: &Run<'_>, node: NodeId, during: Range<StepIndex>) -> Option<Absence> {
    let absence_in = |view: &DetailedView| match view.card(node) {
        card if !card.up => Some(Absence::Down),
        card if card.paused => Some(Absence::Paused),
        _ => (2 * view.reachable_from(node).len() <= run.all_nodes().len()).then_some(Absence::CutOff),
    };
    let absence_after = |step: StepIndex| absence_in(&*run.view_after(step)?);

    let absence = absence_after(during.start)?;
    let changes: Vec<StepIndex> = during.filter(|index| run.step(*index).is_disturbance()).collect();
    let has_lasted = changes.len() <= MAX_REPLAYS && changes.iter().all(|index| absence_after(*index) == Some(absence));
    has_lasted.then_some(absence)
}

// ---------------------------------------------------------------------------------------------------- transactions

/// What the protocol says if any of these nodes is blocked, because it hears nothing from the node that decides.
pub(crate) fn find_blocked_nodes(run: &Run<'_>, nodes: NodeSet) -> Vec<Finding> {
    let misses_leader = |card: &NodeCard| {
        let is_silent = |leader: NodeId| !run.node(leader).is_running() || run.view.blocks(leader, card.id);
        card.is_running()
            && card.node.leader.is_some_and(|leader| run.all_nodes().contains(leader) && is_silent(leader))
    };
    let mut findings = ask_protocol(run, Topic::Unreached(run.nodes_where(&misses_leader)));
    findings.retain(|finding| match finding {
        Finding::Stated(Point::Blocked(blocked), _) => !blocked.and(nodes).is_empty(),
        _ => false,
    });
    findings
}

/// Explains the last time in these steps that a coordinator aborted, and so removed an entry that `matches` from its
/// log.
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
    let changes = run.record.last_slots.iter().rev();
    let removals = changes.filter(|change| change.to < change.from && during.contains(&change.step));
    if let Some((step, abort)) = removals.take(MAX_REPLAYS).find_map(|removal| find_abort(run, removal, matches)) {
        account.add_and_cite(step, abort);
    }
}

/// If a node's log got shorter because it aborted an entry that `matches`, the step of that decision and the protocol's
/// sentence about it. A coordinator aborts when it restarts or times out.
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

    let before = run.view_of_slot_before(step, slot)?;
    let entry = before.card(node).slot(slot).filter(|entry| matches(entry) && !entry.committed)?;
    let is_gone = run.view_after(decided)?.card(node).node.last_slot < slot;
    if !is_gone {
        return None;
    }
    let topic = Topic::Withdrawn { node, command: &entry.text, at: run.step(decided).at, restarted };
    Some((decided, ask_protocol(run, topic).pop()?))
}

// ---------------------------------------------------------------------------------------------------- timestamps

/// What the protocol says about the writes of other nodes that this one lacks.
pub(crate) fn find_missing_writes(run: &Run<'_>, node: NodeId) -> Vec<Finding> {
    ask_protocol(run, Topic::MissingWrites(node))
}

/// In a store in which the last write wins: for a write, finds the one that has won over it. For a get, finds why its
/// result has won over one of the last two writes.
pub(crate) fn find_write_conflict(run: &Run<'_>, request: &LoggedRequest) -> Option<Finding> {
    let Command::Get { key } = &request.request.command else { return find_winning_write(run, request, None) };
    let earlier = run.record.requests.writes_of(key).rev().filter(|write| write.precedes(request));
    earlier.take(2).find_map(|write| find_winning_write(run, write, Some(request)))
}

/// In a store in which the highest timestamp wins, finds the write that has won over `write`: on the node that answered
/// `read` at that time or, without a read, on any running node now. If the node that answered `read` did not have the
/// write yet, finds that instead.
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
    // Right after it arrived, the write was the last one on its node, which gives us its timestamp.
    let (node, write_step) = find_only_arrival(run, write)?;
    let timestamp = history.claims_after(write_step, Topic::LastWrite { node, key, rival: None })?.timestamp?;

    let comparison_on = |node| Topic::LastWrite { node, key, rival: Some((&write.request.command, timestamp)) };
    match read {
        Some(read) => {
            let (node, read_step) = find_only_arrival(run, read)?;
            let mut claims = history.claims_after(read_step, comparison_on(node))?;
            if claims.timestamp < Some(timestamp) {
                let at = run.step(run.record.index_of_step(read_step)?).at;
                let (_, origin) = timestamp;
                let claim = claim!(
                    "write-not-received"(node, command = write.request.command, origin, at),
                    "When the get arrived at {at}, {node}'s copy lacked `{command}`, which was sent to {origin}."
                );
                claims.add("", claim);
            }
            Facts::from(claims).list.pop()
        }
        None => run.view.running().find_map(|card| ask_protocol(run, comparison_on(card.id)).pop()),
    }
}

/// The node that got a request, and the number of that step. `None` if it arrived several times, and so may have
/// several timestamps.
fn find_only_arrival(run: &Run<'_>, request: &LoggedRequest) -> Option<(NodeId, u64)> {
    let mut arrivals = run.record.steps[run.record.steps_of_request(request)].iter().filter_map(|step| {
        let message = step.arrived.first().filter(|message| message.from == request.client.into())?;
        Some((message.to.node()?, step.number))
    });
    let first = arrivals.next()?;
    arrivals.next().is_none().then_some(first)
}
