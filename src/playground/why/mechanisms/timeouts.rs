//! Tells what set off an election: why the leader's heartbeats stopped or did not arrive, and whose timer ran out.

use std::ops::Range;

use super::{cite, reach, timing};
use crate::playground::view::DetailedView;
use crate::playground::why::{Account, Attempt, Event, Finding, LeaderTerm, Run, Silence, Trigger};
use crate::protocol::{Mechanism, Point};
use crate::sim::LossReason;
use crate::types::{MessageId, NodeId, NodeSet};

/// The trigger of the first election of a takeover.
pub(crate) fn first_trigger(run: &Run<'_>, won: &Attempt) -> Option<Trigger> {
    let first = first_challenge(run, parties_to(run, won), run.record.term_before(won)?.events)?;
    Some(run.record.trigger_of(first))
}

/// The nodes whose elections can have had a bearing on the one that was `won`.
pub(crate) fn parties_to(run: &Run<'_>, won: &Attempt) -> NodeSet {
    let winner = NodeSet::only(won.node);
    run.view_after(won.event, None).map_or(winner, |view| view.heard_by(winner))
}

/// The first of these elections that could depose the leader. A Raft node that lags can start one in an old term.
pub(crate) fn first_challenge<'a>(run: &Run<'a>, nodes: NodeSet, during: Range<usize>) -> Option<&'a Attempt> {
    let led = run.record.last_win(during.start).map(|won| won.epoch);
    run.record.starts(nodes, during).find(|start| !run.has_votes() || Some(start.epoch) > led)
}

/// Tells why the leader of a term went unheard, and what the trigger was. Returns the rule that this needs, which
/// belongs at the end of the account.
pub(crate) fn tell_timeout(
    run: &Run<'_>,
    account: &mut Account,
    term: Option<&LeaderTerm>,
    trigger: Option<Trigger>,
) -> Option<Finding> {
    let silence = term.and_then(|term| tell_silence(run, account, term, trigger));
    let rule = silence.and_then(|silence| rule_for_silence(run, silence));

    let Some(Trigger { node, event }) = trigger else { return rule };
    account.cite([event]);
    if run.event(event).timer_fired == Some(node) {
        account.tell(timed_out(run, node, event));
        let is_timing_suspect = matches!(silence, Some(Silence::NotYet | Silence::Gap(_)));
        let timing = is_timing_suspect.then(|| timing::bad_timing(run));
        return timing.and_then(|timing| timing.stated(&[Point::HeartbeatTooRare])).or(rule);
    }

    // The leader or an operator has asked for the election.
    account.tell(cite::main_quotes(run, event, Some(node.into())).pop());
    if rule.is_none() && run.event(event).is_election_for("transfer") {
        return cite::rule_for(run, transfer_mechanism(run, event, term));
    }
    rule
}

/// The same for the leader that was the latest one at the trigger, and without the rule.
pub(crate) fn tell_timeout_under_leader(run: &Run<'_>, account: &mut Account, trigger: Trigger) {
    tell_timeout(run, account, run.record.leader_term_at(trigger.event).as_ref(), Some(trigger));
}

/// Whether the leader gave up the transfer that started an election in the event `start`.
fn transfer_mechanism(run: &Run<'_>, start: usize, term: Option<&LeaderTerm>) -> Mechanism {
    // The leader can give up while its message is still in flight, so look back to when it was sent.
    let sent = run.record.sender_of(start).unwrap_or(start);
    let end = term.map_or(run.end(), |term| term.events.end);
    let was_aborted = run.record.last_line("transfer-aborted", sent..end).is_some();
    if was_aborted { Mechanism::TransferTimeout } else { Mechanism::Transfer }
}

/// Whether the user has made a timer run out in this event.
pub(crate) fn forced_timeout(run: &Run<'_>, index: usize) -> Option<Finding> {
    let event = run.event(index);
    if event.is_forced { Some(timed_out(run, event.timer_fired?, index)) } else { None }
}

/// The timer of a node ran out in an event, perhaps as the first since the last election.
fn timed_out(run: &Run<'_>, node: NodeId, index: usize) -> Finding {
    let Event { at, is_forced: forced, .. } = *run.event(index);
    // A node that is cut off can have missed that election.
    let last_election = run.record.last_win(index).map_or(0, |won| won.event + 1);
    let since = last_election.min(run.record.since_following(node, index));
    // A repeated pre-vote leaves the role, term and tally as they were, so `is_election_timeout` misses it.
    let is_timeout = |event: &Event| event.is_election_timeout() || event.has("pre-vote-started");
    let first = !forced && !run.record.events[since..index].iter().any(is_timeout);
    Finding::TimedOut { node, at, forced, first }
}

// ---------------------------------------------------------------------------------------------------- the old leader

/// The rule that a reader needs beyond "a follower that hears nothing starts an election".
pub(crate) fn rule_for_silence(run: &Run<'_>, silence: Silence) -> Option<Finding> {
    let mechanism = match silence {
        Silence::LostQuorum => Mechanism::CheckQuorum,
        Silence::Retired => Mechanism::RemovedLeader,
        Silence::Removed => Mechanism::RemovedNode,
        Silence::Refused => Mechanism::StaleHeartbeats,
        Silence::NotYet | Silence::Gap(_) => Mechanism::HeartbeatInterval,
        _ => return None,
    };
    cite::rule_for(run, mechanism)
}

/// Tells if a term has ended with the crash of its leader.
pub(crate) fn tell_crash(run: &Run<'_>, account: &mut Account, term: &LeaderTerm) {
    if run.record.crash_in(term).is_some() {
        tell_silence(run, account, term, None);
    }
}

/// Tells if a term has ended although its leader kept running.
pub(crate) fn tell_resignation(run: &Run<'_>, account: &mut Account, term: &LeaderTerm) {
    let Some(end) = run.record.end_of(term).filter(|end| !run.event(*end).stops_a_node) else { return };
    match tell_silence(run, account, term, None) {
        Some(silence) => account.tell(rule_for_silence(run, silence)),
        None => _ = tell_step_down(run, account, Some(end)),
    }
}

/// Tells if a leader steps down in this event because it learns of a later term.
pub(crate) fn tell_step_down(run: &Run<'_>, account: &mut Account, index: Option<usize>) -> Option<()> {
    let index = index?;
    let event = run.event(index);
    let (leader, line) = event.step_down()?;
    let from = line.node_named("from")?;
    let reunion = reunion(run, leader, from, index);
    let term = line.number("new");
    account.tell_of(index, Finding::SteppedDown { leader, from, term, at: event.at, reconnected: reunion.is_some() });
    account.cite(reunion);
    Some(())
}

/// The last intervention before an event, if it has put a leader back in touch with another node.
fn reunion(run: &Run<'_>, leader: NodeId, other: NodeId, before: usize) -> Option<usize> {
    let record = run.record;
    let index = record.events[..before].iter().rposition(Event::may_repair)?;
    let has_won_since = record.wins().any(|it| it.is_win() && it.node == leader && (index..before).contains(&it.event));
    if has_won_since || record.time_between(index, before) > run.longest_timeout() {
        return None;
    }
    let are_in_touch =
        |view: &DetailedView| view.partners_of(leader).contains(other) && view.partners_of(other).contains(leader);
    (!are_in_touch(&*run.view_before(index, None)?) && are_in_touch(&*run.view_after(index, None)?)).then_some(index)
}

/// Tells why the leader of a term went unheard. `trigger` is the start of the first election after that, if any.
pub(crate) fn tell_silence(
    run: &Run<'_>,
    account: &mut Account,
    term: &LeaderTerm,
    trigger: Option<Trigger>,
) -> Option<Silence> {
    let leader = term.leader;

    // An election that began while the leader was still in office is not due to its end.
    let is_over_at = |start: usize| run.view_after(start, None).is_some_and(|view| !view.card(leader).is_leader());
    let end = run.record.end_of(term).filter(|end| trigger.is_none_or(|it| *end < it.event && is_over_at(it.event)));
    let silence = match end.map(|end| run.event(end)) {
        Some(event) if event.stops_a_node || event.has_panic => Silence::Crashed,
        Some(event) if event.has("quorum-lost") || event.has("ballot-abandoned") => Silence::LostQuorum,
        Some(event) if event.has("leader-retired") => Silence::Retired,
        Some(_) => return None,
        None => silence_before(run, term, trigger?)?,
    };
    if let Some(end) = end.filter(|end| silence == Silence::LostQuorum && *end > 0) {
        // A leader that reached nobody needs no count.
        let minority = reach::past_minority(run, leader, end - 1..end).filter(|minority| minority.reached.len() > 1);
        account.tell(minority.map(Finding::ReachesMinority));
    }

    let nodes = match silence {
        Silence::CutOff(nodes) => nodes,
        _ => trigger.map_or(NodeSet::EMPTY, |trigger| NodeSet::only(trigger.node)),
    };
    let steps = run.event(trigger.map(|trigger| trigger.event).or(end)?).steps;
    account.tell(Finding::LeaderUnheard { leader, nodes, silence, steps });
    account.cite(end);
    Some(silence)
}

/// Why a node had not heard from a leader in office when its timer ran out. `None` if the election needed no silence,
/// because someone asked for it.
pub(crate) fn silence_before(run: &Run<'_>, term: &LeaderTerm, Trigger { node, event }: Trigger) -> Option<Silence> {
    let leader = term.leader;
    let timeout = run.event(event);
    // A pre-vote that is answered late can be older than the leader.
    if event < term.events.start || timeout.timer_fired != Some(node) || node == leader {
        return None;
    }
    let view = run.view_after(event, None)?;
    let unreached = |other: &NodeId| *other != leader && view.blocks(leader, *other);
    let cut_off: NodeSet = view.running().map(|card| card.id).filter(unreached).collect();
    if view.card(leader).paused {
        return Some(Silence::Paused);
    }
    if cut_off.contains(node) {
        return Some(Silence::CutOff(cut_off));
    }
    if timeout.is_forced {
        return None;
    }
    if run.words.can_add_nodes && !view.card(leader).members().contains(node) {
        return Some(Silence::Removed);
    }
    Some(silence_in_events(run, leader, node, term.events.start..event))
}

/// The same if the state at the timeout shows no reason, because a fault was brief or has just been repaired.
fn silence_in_events(run: &Run<'_>, leader: NodeId, node: NodeId, during: Range<usize>) -> Silence {
    let events = &run.record.events;
    // Messages of the leader's election can still be under way, and it also replies to late rivals.
    let is_heartbeat = |id: &MessageId| {
        let is_vote = |kind: &str| ["RequestVote", "RequestVoteReply", "PreVote", "PreVoteReply"].contains(&kind);
        let is_of_term = |sent: usize| sent + 1 >= during.start && !events[sent].type_of(*id).is_some_and(is_vote);
        id.from == leader.into() && id.to == node.into() && run.record.sent_in(*id, during.end).is_none_or(is_of_term)
    };
    let last_heard = during.clone().rfind(|index| events[*index].arrived.iter().any(is_heartbeat));
    if last_heard.is_some_and(|index| events[index].line_of(node, "stale-append").is_some()) {
        return Silence::Refused;
    }
    let silent = last_heard.unwrap_or(during.start)..during.end;
    if !run.record.events_with(leader, "resumed", silent.clone()).is_empty() {
        return Silence::Paused;
    }

    let lost = || events[silent.clone()].iter().flat_map(|event| &event.lost).filter(|(id, _)| is_heartbeat(id));
    if lost().any(|(_, why)| *why == LossReason::Cut) {
        return Silence::CutOff(NodeSet::only(node));
    }
    // What a node missed while it was down does not matter, since a restart also restarts its timer.
    match (lost().filter(|(_, why)| *why != LossReason::Down).count(), last_heard) {
        (0, _) if has_waited_for_disk(run, leader, silent) => Silence::Writing,
        (0, _) if has_overdue_message(run, leader, node, during.clone()) => Silence::Delayed,
        (0, None) => Silence::NotYet,
        (0, Some(index)) => Silence::Gap(run.record.time_between(index, during.end)),
        (count, _) => Silence::Lost(count as u64),
    }
}

/// Whether a message that a leader sent to a node in these events had been in flight for long at their end.
fn has_overdue_message(run: &Run<'_>, leader: NodeId, node: NodeId, during: Range<usize>) -> bool {
    let message_in = |index: usize| {
        let mut sent = run.event(index).sent.iter().map(|(id, _)| *id);
        Some((index, sent.find(|id| id.from == leader.into() && id.to == node.into())?))
    };
    let early = during.clone().filter(|index| timing::is_slow(run.record.time_between(*index, during.end)));
    let Some((sent, id)) = early.rev().find_map(message_in) else { return false };
    // A paused node lets messages wait that have arrived in time.
    let ends_flight = |it: &Event| it.arrived.contains(&id) || it.has_lost(id) || it.line_of(node, "resumed").is_some();
    !run.record.events[sent..during.end].iter().any(ends_flight)
}

/// Whether a leader has a slow disk, and was writing its last entry to it in these events.
fn has_waited_for_disk(run: &Run<'_>, leader: NodeId, during: Range<usize>) -> bool {
    if timing::slow_disk(run, leader).is_none() {
        return false;
    }
    let mut changes = run.record.last_slots.iter().filter(|change| change.node == leader);
    let appended = changes.rfind(|change| change.event < during.end).map_or(0, |change| change.event);
    run.view_after(appended.max(during.start), None).is_some_and(|view| view.card(leader).unflushed > 0)
}
