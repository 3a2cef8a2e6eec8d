//! Explains how a leader was lost and how the next one won: whose timer ran out, who stepped down, and who voted.

use std::ops::Range;

use super::{cite, lost_terms, missed_entries, other_protocols, reach, timeouts};
use crate::playground::timeline::{ElectionReason, EventData};
use crate::playground::view::lookup::holders_of;
use crate::playground::why::finding::TransferFailure;
use crate::playground::why::{
    Account, ElectionEvent, Finding, LinkFault, Quote, Run, Silence, StepIndex, StepRecord, Tenure, kind,
};
use crate::protocol::Point;
use crate::protocol::view::{MessageKind, Slot};
use crate::types::NodeSet;

/// Explains from the end of the leader before up to the votes with which a node has `win`.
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

/// The same without ordinary timeouts and general rules, for an election that is only one part of the story.
pub(crate) fn explain_election_briefly(run: &Run<'_>, account: &mut Account, win: &ElectionEvent) {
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

/// Explains the elections that some nodes started in a leader's term, up to the one that was `win` or else the present:
/// how the first began, what it did to that leader, and why they failed. Returns the rule that this needs.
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

    // A leader steps down as soon as it hears of an election, whatever comes of that.
    let end = tenure.and_then(|tenure| run.record.step_ending(tenure));
    let second =
        run.record.election_starts(nodes, during.clone()).find(|start| Some(start.epoch) > first.map(|it| it.epoch));
    let is_ended_by_first = second.is_none_or(|second| end < Some(second.step));
    if is_ended_by_first {
        timeouts::explain_step_down(run, account, end);
    }
    lost_terms::explain_lost_terms(run, account, nodes, during.clone(), win);
    other_protocols::explain_leader_rotation(run, account, during, win);
    timeouts::explain_step_down(run, account, end);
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

/// Who voted for a node, and whether it had an entry when it won.
pub(crate) fn describe_win_with_entry(run: &Run<'_>, win: &ElectionEvent, entry: &Slot) -> Option<Finding> {
    let view = run.view_after(win.step, Some(entry.index))?;
    let state = &view.card(win.node).node;
    if win.is_imposed || state.first_slot > entry.index {
        return None;
    }
    let holders = holders_of(&view, entry);
    let has = holders.contains(win.node);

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
    let view = run.view_after(aborted, None)?;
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

/// The user's command to hand over the leadership, if it has set off the election that was `win`.
pub(crate) fn find_transfer_command(run: &Run<'_>, win: &ElectionEvent) -> Option<StepIndex> {
    let record = run.record;
    let start = record
        .start_of_election(win)
        .filter(|start| run.step(start.step).starts_election_for(ElectionReason::Transfer))?;
    let (index, _) = record.last_event(kind!(TransferStarted), record.tenure_before(win)?.steps.start..start.step)?;
    run.step(index).is_intervention.then_some(index)
}

/// The forced election, the pause or the cut with which the replacement of a running leader began.
pub(crate) fn find_disturbance(run: &Run<'_>, win: &ElectionEvent) -> Option<StepIndex> {
    let tenure = run.record.tenure_before(win)?;
    let trigger = timeouts::first_trigger(run, win)?;
    if run.record.step_ending(&tenure).is_some_and(|end| end < trigger.step) || trigger.step < tenure.steps.start {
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
