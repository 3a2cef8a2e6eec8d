//! Explains how a leader was lost and how the next one won: whose timer ran out, who stepped down, and who voted.

use std::ops::Range;

use super::{cite, lost_terms, missed_entries, other_protocols, reach, timeouts};
use crate::playground::explain::finding::TransferFailure;
use crate::playground::explain::{
    Account, ElectionEvent, Finding, LinkFault, Quote, Run, Silence, StepIndex, StepRecord, Tenure, kind,
};
use crate::playground::timeline::{ElectionReason, EventData};
use crate::playground::view::lookup::holders_of;
use crate::protocol::Point;
use crate::protocol::view::{MessageKind, Slot};
use crate::types::NodeSet;

/// Adds the whole history of a win to an account: how the previous leader was lost, which elections failed, and who
/// voted for the winner.
pub(crate) fn explain_election(run: &Run<'_>, account: &mut Account, win: &ElectionEvent) {
    let tenure = run.record.tenure_before(win);
    let since = tenure.as_ref().map_or(0, |tenure| tenure.steps.start);
    account.cite([win.step]);

    explain_failed_transfer(run, account, since..win.step);
    let rule = explain_campaigns(run, account, tenure.as_ref(), timeouts::possible_rivals(run, win), Some(win));
    if let Some(timeout) = (since..win.step).find(|index| run.step(*index).is_election_timeout()) {
        reach::explain_regained_majority(run, account, win.node, timeout..win.step);
    }
    if let Some(start) = run.record.start_of_election(win) {
        account.add_and_cite(start.step, timeouts::find_forced_timeout(run, run.record.trigger_of(start).step));
        account.cite(win.supporters.iter().filter_map(|voter| run.record.vote_of(voter, start)));
    }
    account.add(describe_win(run, win));
    account.add(rule);
}

/// Like [`explain_election`], but without ordinary timeouts and general rules. Use it where an election is only one
/// part of the account.
pub(crate) fn explain_election_briefly(run: &Run<'_>, account: &mut Account, win: &ElectionEvent) {
    // A scratch account collects the full explanation, so that it can be filtered.
    let mut whole = Account::new(account.situation, account.began, account.opening[0].clone());
    explain_election(run, &mut whole, win);

    let is_forced = timeouts::first_trigger(run, win).is_some_and(|trigger| run.step(trigger.step).is_timer_forced);
    // A leader that hands over steps down as a matter of course.
    let is_transfer = find_transfer_command(run, win).is_some();
    whole.mechanism.retain(|finding| match finding {
        Finding::TieBroken { .. } | Finding::Stated(Point::Rule, _) => false,
        Finding::TimedOut { .. } => is_forced,
        Finding::SteppedDown { .. } => !is_transfer,
        _ => true,
    });
    account.add_all(whole.mechanism);
    account.cite([win.step]);
}

/// Explains the elections that these nodes started during a leader's tenure, up to the `win` or else the present: how
/// the first began, what it did to that leader, and why they failed. Returns the general rule behind the first one, for
/// the caller to add at the end of the account.
pub(crate) fn explain_campaigns(
    run: &Run<'_>,
    account: &mut Account,
    tenure: Option<&Tenure>,
    nodes: NodeSet,
    win: Option<&ElectionEvent>,
) -> Option<Finding> {
    let during = tenure.map_or(0, |tenure| tenure.steps.start)..win.map_or(run.end(), |win| win.step + 1);
    let first = timeouts::first_threatening_election(run, nodes, during.clone());
    let rule = timeouts::explain_timeout(run, account, tenure, first.map(|start| run.record.trigger_of(start)));

    // A leader steps down as soon as it hears of an election, whatever comes of that. To keep the order of events, this
    // comes before the lost terms if it happened in the first of them.
    let step_down = tenure.and_then(|tenure| run.record.step_ending(tenure));
    let first_epoch = first.map(|start| start.epoch);
    let second = run.record.election_starts(nodes, during.clone()).find(|start| Some(start.epoch) > first_epoch);
    let is_deposed_by_first = second.is_none_or(|second| step_down < Some(second.step));
    if is_deposed_by_first {
        timeouts::explain_step_down(run, account, step_down);
    }
    lost_terms::explain_lost_terms(run, account, nodes, during.clone(), win);
    other_protocols::explain_leader_rotation(run, account, during, win);
    // The account ignores this if it has it already.
    timeouts::explain_step_down(run, account, step_down);
    rule
}

/// The finding that a node has won: with whose votes, or else in the words of its protocol's event.
pub(crate) fn describe_win(run: &Run<'_>, win: &ElectionEvent) -> Option<Finding> {
    if win.is_imposed {
        return Some(Finding::ClusterForced { node: win.node, at: win.at });
    }
    let step = run.step(win.step);
    if let Some(event) = step.event_of(win.node, kind!(Elected))
        && let EventData::Elected { of, .. } = event.data
    {
        return Some(Finding::WonVotes { win: *win, of, event: Quote::of(step, event) });
    }
    cite::main_quotes(run, win.step, Some(win.node.into())).into_iter().next()
}

/// The finding that says who voted for a winner, and whether it had `entry` then. `None` if nobody voted, or if the
/// winner had compacted that slot.
pub(crate) fn describe_win_with_entry(run: &Run<'_>, win: &ElectionEvent, entry: &Slot) -> Option<Finding> {
    let view = run.view_of_slot_after(win.step, entry.index)?;
    let state = &view.card(win.node).node;
    if win.is_imposed || state.first_slot > entry.index {
        return None;
    }
    let holders = holders_of(&view, entry);
    // With a bug, a second winner of the entry's own term can append an equal entry as it wins.
    let has = holders.contains(win.node) && win.epoch > entry.epoch.number;

    // A voter that has the entry accepts a log without it only if that ends in a later term (§5.4.1).
    let last_term = state.slots.iter().map(|own| own.epoch.number).filter(|term| *term < win.epoch).max();
    let has_convinced_holder = !has && !holders.and(win.supporters).is_empty();
    let later = has_convinced_holder && last_term > Some(entry.epoch.number);
    Some(Finding::WonRegardingEntry { win: *win, slot: entry.index, has, later })
}

/// If a leader gave up a leadership transfer in these steps, explains what was wrong with its target.
pub(crate) fn explain_failed_transfer(run: &Run<'_>, account: &mut Account, during: Range<StepIndex>) -> Option<()> {
    let (aborted, event) = run.record.last_event(kind!(TransferAborted), during)?;
    let EventData::TransferAborted { target } = event.data else { return None };
    let leader = event.node()?;
    let (started, _) = run.record.last_event_of(leader, kind!(TransferStarted), aborted)?;
    let view = run.view_after(aborted)?;
    // The target can have won without the leader hearing of it.
    if view.nodes.get(target.index())?.is_leader() {
        return None;
    }

    let steps = &run.record.steps[started..aborted];
    let mut sent = steps.iter().flat_map(|step| &step.sent);
    let timeout_now = sent.rfind(|message| message.id.from == leader.into() && message.is(MessageKind::TimeoutNow));
    let mut losses = steps.iter().flat_map(StepRecord::drops_and_random_losses);
    let failure = if timeout_now.is_some_and(|message| losses.any(|(lost, _)| lost == message.id)) {
        TransferFailure::TimeoutNowLost
    } else if let Some(absence) = missed_entries::absence_of(&view, target, leader) {
        TransferFailure::Absent(absence)
    } else if steps.iter().any(|step| step.has(kind!(TimeoutNowSent))) {
        TransferFailure::Late
    } else {
        // A leader sends TimeoutNow only once the target has all its entries.
        TransferFailure::Behind
    };
    account.add(Finding::TransferFailed { leader, target, failure, at: run.step(aborted).at });
    account.cite([aborted, started]);
    Some(())
}

/// The step in which the user told a leader to hand over, if that has led to this win.
pub(crate) fn find_transfer_command(run: &Run<'_>, win: &ElectionEvent) -> Option<StepIndex> {
    let record = run.record;
    let start = record
        .start_of_election(win)
        .filter(|start| run.step(start.step).starts_election_for(ElectionReason::Transfer))?;
    let (index, _) = record.last_event(kind!(TransferStarted), record.tenure_before(win)?.steps.start..start.step)?;
    run.step(index).is_intervention.then_some(index)
}

/// The step with which the replacement of a running leader began, if that was a forced election, a pause or a cut link.
pub(crate) fn find_disturbance(run: &Run<'_>, win: &ElectionEvent) -> Option<StepIndex> {
    let tenure = run.record.tenure_before(win)?;
    let trigger = timeouts::first_trigger(run, win)?;
    let had_stopped_leading = run.record.step_ending(&tenure).is_some_and(|end| end < trigger.step);
    let was_not_leading_yet = trigger.step < tenure.steps.start;
    if had_stopped_leading || was_not_leading_yet {
        return None;
    }
    if run.step(trigger.step).is_intervention {
        return Some(trigger.step);
    }
    match timeouts::classify_silence(run, &tenure, trigger)? {
        Silence::Paused => run.record.last_stop(tenure.leader, trigger.step),
        Silence::CutOff(_) => {
            run.record.last_link_fault(tenure.leader.into(), trigger.node.into(), LinkFault::Cut, trigger.step)
        }
        _ => None,
    }
}
