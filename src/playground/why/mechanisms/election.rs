//! Tells how a leader was lost and how the next one won: whose timer ran out, who stepped down, and who voted.

use std::ops::Range;

use super::{cite, gaps, ideas, lost_terms, reach, timeouts};
use crate::playground::view::lookup::holders_of;
use crate::playground::why::finding::TransferFailure;
use crate::playground::why::{Account, Attempt, Finding, LeaderTerm, LinkFault, Quote, Run, Silence};
use crate::protocol::Point;
use crate::protocol::view::Slot;
use crate::types::NodeSet;

/// Tells all from the end of the leader before up to the votes with which a node has `won`.
pub(crate) fn tell_election(run: &Run<'_>, account: &mut Account, won: &Attempt) {
    let term = run.record.term_before(won);
    let since = term.as_ref().map_or(0, |term| term.events.start);
    account.cite([won.event]);

    tell_failed_transfer(run, account, since..won.event);
    let rule = tell_campaigns(run, account, term.as_ref(), timeouts::parties_to(run, won), Some(won));
    if let Some(timeout) = (since..won.event).find(|index| run.event(*index).is_election_timeout()) {
        reach::tell_regained_majority(run, account, won.node, timeout..won.event);
    }
    if let Some(start) = run.record.start_of(won) {
        account.tell_of(start.event, timeouts::forced_timeout(run, run.record.trigger_of(start).event));
        account.cite(won.supporters.iter().filter_map(|voter| run.record.vote_of(voter, start)));
    }
    account.tell(win(run, won));
    account.tell(rule);
}

/// The same without ordinary timeouts and general rules, for an election that is only one part of the story.
pub(crate) fn tell_election_briefly(run: &Run<'_>, account: &mut Account, won: &Attempt) {
    let mut whole = Account::new(account.situation, account.began, account.opening[0].clone());
    tell_election(run, &mut whole, won);

    let is_forced = timeouts::first_trigger(run, won).is_some_and(|trigger| run.event(trigger.event).is_forced);
    // A leader that hands over steps down as a matter of course.
    let is_transfer = transfer_behind(run, won).is_some();
    whole.mechanism.retain(|finding| match finding {
        Finding::TieBroken { .. } | Finding::Stated(Point::Rule, _) => false,
        Finding::TimedOut { .. } => is_forced,
        Finding::SteppedDown { .. } => !is_transfer,
        _ => true,
    });
    account.tell_all(whole.mechanism);
    account.cite([won.event]);
}

/// Tells of the elections that some nodes started in a leader's term, up to the one that was `won` or else the present:
/// how the first began, what it did to that leader, and why they failed. Returns the rule that this needs.
pub(crate) fn tell_campaigns(
    run: &Run<'_>,
    account: &mut Account,
    term: Option<&LeaderTerm>,
    nodes: NodeSet,
    won: Option<&Attempt>,
) -> Option<Finding> {
    let during = term.map_or(0, |term| term.events.start)..won.map_or(run.end(), |won| won.event + 1);
    let first = timeouts::first_challenge(run, nodes, during.clone());
    let rule = timeouts::tell_timeout(run, account, term, first.map(|start| run.record.trigger_of(start)));

    // A leader steps down as soon as it hears of an election, whatever comes of that.
    let end = term.and_then(|term| run.record.end_of(term));
    let second = run.record.starts(nodes, during.clone()).find(|start| Some(start.epoch) > first.map(|it| it.epoch));
    let is_ended_by_first = second.is_none_or(|second| end < Some(second.event));
    if is_ended_by_first {
        timeouts::tell_step_down(run, account, end);
    }
    lost_terms::tell_lost_terms(run, account, nodes, during.clone(), won);
    ideas::tell_turns(run, account, during, won);
    timeouts::tell_step_down(run, account, end);
    rule
}

/// With whose support a node has won, or else how its protocol words the win.
pub(crate) fn win(run: &Run<'_>, won: &Attempt) -> Option<Finding> {
    let event = run.event(won.event);
    if won.is_imposed {
        return Some(Finding::ClusterForced { node: won.node, at: won.at });
    }
    match event.line_of(won.node, "elected") {
        Some(line) => Some(Finding::WonVotes { won: *won, of: line.number("of"), line: Quote::of(event, line) }),
        None => cite::main_quotes(run, won.event, Some(won.node.into())).into_iter().next(),
    }
}

/// Who voted for a node, and whether it had an entry when it won.
pub(crate) fn win_regarding(run: &Run<'_>, won: &Attempt, entry: &Slot) -> Option<Finding> {
    let view = run.view_after(won.event, Some(entry.index))?;
    let state = &view.card(won.node).node;
    if won.is_imposed || state.first_slot > entry.index {
        return None;
    }
    let holders = holders_of(&view, entry);
    let has = holders.contains(won.node);

    // A voter that has the entry accepts a log without it only if that ends in a later term (§5.4.1).
    let last_term = state.slots.iter().map(|own| own.epoch.number).filter(|term| *term < won.epoch).max();
    let has_convinced_holder = !has && !holders.and(won.supporters).is_empty();
    let later = has_convinced_holder && last_term > Some(entry.epoch.number);
    Some(Finding::WonRegardingEntry { won: *won, slot: entry.index, has, later })
}

/// Tells if a leader gave up a transfer in these events, and what was wrong with its target.
pub(crate) fn tell_failed_transfer(run: &Run<'_>, account: &mut Account, during: Range<usize>) -> Option<()> {
    let (aborted, line) = run.record.last_line("transfer-aborted", during)?;
    let leader = line.node()?;
    let target = line.node_named("target")?;
    let (started, _) = run.record.last_line_of(leader, "transfer-started", aborted)?;
    let view = run.view_after(aborted, None)?;
    // The target can have won without the leader hearing of it.
    if view.nodes.get(target.index())?.is_leader() {
        return None;
    }

    let events = &run.record.events[started..aborted];
    let mut sent = events.iter().flat_map(|event| &event.sent);
    let order = sent.rfind(|(id, kind)| id.from == leader.into() && *kind == "TimeoutNow").map(|(id, _)| *id);
    let failure = if events.iter().any(|event| event.chance_losses().any(|(lost, _)| Some(lost) == order)) {
        TransferFailure::TimeoutNowLost
    } else if let Some(absence) = gaps::absence_of(&view, target, leader) {
        TransferFailure::Absent(absence)
    } else if events.iter().any(|event| event.has("timeout-now-sent")) {
        TransferFailure::Late
    } else {
        TransferFailure::Behind
    };
    account.tell(Finding::TransferFailed { leader, target, failure, at: run.event(aborted).at });
    account.cite([aborted, started]);
    Some(())
}

/// The user's command to hand over the leadership, if it has set off the election that was `won`.
pub(crate) fn transfer_behind(run: &Run<'_>, won: &Attempt) -> Option<usize> {
    let record = run.record;
    let start = record.start_of(won).filter(|start| run.event(start.event).is_election_for("transfer"))?;
    let (index, _) = record.last_line("transfer-started", record.term_before(won)?.events.start..start.event)?;
    run.event(index).is_intervention.then_some(index)
}

/// The forced election, the pause or the cut with which the replacement of a running leader began.
pub(crate) fn disturbance_behind(run: &Run<'_>, won: &Attempt) -> Option<usize> {
    let term = run.record.term_before(won)?;
    let trigger = timeouts::first_trigger(run, won)?;
    if run.record.end_of(&term).is_some_and(|end| end < trigger.event) || trigger.event < term.events.start {
        return None;
    }
    if run.event(trigger.event).is_intervention {
        return Some(trigger.event);
    }
    match timeouts::silence_before(run, &term, trigger)? {
        Silence::Paused => run.record.last_stop(term.leader, trigger.event),
        Silence::CutOff(_) => {
            run.record.last_link_fault(term.leader.into(), trigger.node.into(), LinkFault::Cut, trigger.event)
        }
        _ => None,
    }
}
