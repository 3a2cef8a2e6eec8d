//! Explains what set off an election: why the leader's heartbeats stopped or did not arrive, and whose timer ran out.
//!
//! A tenure is a leader's time in office, and a trigger is the step in which a node starts an election or its pre-vote.

use std::ops::Range;

use super::{cite, reach, timing};
use crate::playground::explain::step_record::StepDown;
use crate::playground::explain::{
    Account, ElectionEvent, ElectionTrigger, Finding, Run, SentMessage, Silence, StepIndex, StepRecord, Tenure, kind,
};
use crate::playground::timeline::ElectionReason;
use crate::playground::view::DetailedView;
use crate::protocol::view::MessageKind;
use crate::protocol::{Mechanism, Point};
use crate::sim::LossReason;
use crate::types::{MessageId, NodeId, NodeSet};

/// The trigger of the first election of a takeover.
pub(crate) fn first_trigger(run: &Run<'_>, win: &ElectionEvent) -> Option<ElectionTrigger> {
    let first = first_threatening_election(run, possible_rivals(run, win), run.record.tenure_before(win)?.steps)?;
    Some(run.record.trigger_of(first))
}

/// The nodes whose elections can have had a bearing on this win: those that the winner could hear, and itself.
pub(crate) fn possible_rivals(run: &Run<'_>, win: &ElectionEvent) -> NodeSet {
    let winner = NodeSet::only(win.node);
    run.view_after(win.step).map_or(winner, |view| view.nodes_heard_by(winner))
}

/// The first of these elections that could depose the leader. A Raft node that lags can start one in an old term.
pub(crate) fn first_threatening_election<'a>(
    run: &Run<'a>,
    nodes: NodeSet,
    during: Range<StepIndex>,
) -> Option<&'a ElectionEvent> {
    let leader_epoch = run.record.last_win_before(during.start).map(|win| win.epoch);
    run.record.election_starts(nodes, during).find(|start| !run.elects_by_votes() || Some(start.epoch) > leader_epoch)
}

/// Explains why the leader of a tenure went unheard, and what then triggered an election. Returns the general rule
/// behind that, for the caller to add at the end of the account.
pub(crate) fn explain_timeout(
    run: &Run<'_>,
    account: &mut Account,
    tenure: Option<&Tenure>,
    trigger: Option<ElectionTrigger>,
) -> Option<Finding> {
    let silence = tenure.and_then(|tenure| explain_leader_silence(run, account, tenure, trigger));
    let rule = silence.and_then(|silence| rule_for_silence(run, silence));

    let Some(ElectionTrigger { node, step }) = trigger else { return rule };
    account.cite([step]);
    if run.step(step).timer_fired == Some(node) {
        account.add(describe_timeout(run, node, step));
        // If no heartbeat was lost or held up, they may be too rare for the election timeout.
        if matches!(silence, Some(Silence::NotYet | Silence::Gap(_))) {
            return timing::find_timing_problems(run).statement(Point::HeartbeatTooRare).or(rule);
        }
        return rule;
    }

    // The leader or an operator has asked for the election.
    account.add(cite::main_quotes(run, step, Some(node.into())).pop());
    if rule.is_none() && run.step(step).starts_election_for(ElectionReason::Transfer) {
        return cite::rule_for(run, transfer_mechanism(run, step, tenure));
    }
    rule
}

/// Like [`explain_timeout`], for the leader that was the latest one at the trigger, and without the rule.
pub(crate) fn explain_timeout_under_leader(run: &Run<'_>, account: &mut Account, trigger: ElectionTrigger) {
    explain_timeout(run, account, run.record.tenure_at(trigger.step).as_ref(), Some(trigger));
}

/// Which rule applies to the transfer that started an election in the step `start`. It depends on whether the leader
/// gave up.
fn transfer_mechanism(run: &Run<'_>, start: StepIndex, tenure: Option<&Tenure>) -> Mechanism {
    // The leader can give up while its message is still in flight, so look back to when it was sent.
    let sent = run.record.sending_step(start).unwrap_or(start);
    let end = tenure.map_or(run.end(), |tenure| tenure.steps.end);
    let was_aborted = run.record.last_event(kind!(TransferAborted), sent..end).is_some();
    if was_aborted { Mechanism::TransferTimeout } else { Mechanism::Transfer }
}

/// The finding that the user has made a timer run out in this step, if that is so.
pub(crate) fn find_forced_timeout(run: &Run<'_>, index: StepIndex) -> Option<Finding> {
    let step = run.step(index);
    if step.is_timer_forced { Some(describe_timeout(run, step.timer_fired?, index)) } else { None }
}

/// The finding that a node's timer ran out in the step `index`. It also says whether that was the first timeout since
/// the last election.
fn describe_timeout(run: &Run<'_>, node: NodeId, index: StepIndex) -> Finding {
    let StepRecord { at, is_timer_forced: forced, .. } = *run.step(index);
    // A node that is cut off can have missed that election, so look back to when it last followed a leader.
    let last_election = run.record.last_win_before(index).map_or(0, |win| win.step + 1);
    let since = last_election.min(run.record.first_step_since_following(node, index));
    // A repeated pre-vote leaves the role, term and tally as they were, so `is_election_timeout` misses it.
    let is_timeout = |step: &StepRecord| step.is_election_timeout() || step.has(kind!(PreVoteStarted));
    let first = !forced && !run.record.steps[since..index].iter().any(is_timeout);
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

/// If a tenure has ended with the crash of its leader, explains that.
pub(crate) fn explain_crash(run: &Run<'_>, account: &mut Account, tenure: &Tenure) {
    if run.record.crash_ending(tenure).is_some() {
        explain_leader_silence(run, account, tenure, None);
    }
}

/// If a tenure has ended although its leader kept running, explains why it stepped down.
pub(crate) fn explain_resignation(run: &Run<'_>, account: &mut Account, tenure: &Tenure) {
    let Some(end) = run.record.step_ending(tenure).filter(|end| !run.step(*end).stops_a_node) else { return };
    match explain_leader_silence(run, account, tenure, None) {
        Some(silence) => account.add(rule_for_silence(run, silence)),
        None => _ = explain_step_down(run, account, Some(end)),
    }
}

/// If a leader steps down in the step `index` because it learns of a later term, explains that.
pub(crate) fn explain_step_down(run: &Run<'_>, account: &mut Account, index: Option<StepIndex>) -> Option<()> {
    let index = index?;
    let step = run.step(index);
    let StepDown { leader, from, later_term: term } = step.step_down()?;
    let reconnection = find_reconnection(run, leader, from, index);
    let reconnected = reconnection.is_some();
    account.add_and_cite(index, Finding::SteppedDown { leader, from, term, at: step.at, reconnected });
    account.cite(reconnection);
    Some(())
}

/// The last intervention before a step, if it has reconnected a leader with another node.
fn find_reconnection(run: &Run<'_>, leader: NodeId, other: NodeId, before: StepIndex) -> Option<StepIndex> {
    let record = run.record;
    let index = record.steps[..before].iter().rposition(StepRecord::may_reconnect_nodes)?;
    // An older repair is not what has brought them together now.
    let has_won_since =
        record.wins().any(|win| win.is_win() && win.node == leader && (index..before).contains(&win.step));
    if has_won_since || record.time_between(index, before) > run.longest_timeout() {
        return None;
    }
    let are_connected = |view: &DetailedView| {
        view.reachable_from(leader).contains(other) && view.reachable_from(other).contains(leader)
    };
    (!are_connected(&*run.view_before(index)?) && are_connected(&*run.view_after(index)?)).then_some(index)
}

/// Explains why the leader of a tenure went unheard, and returns that reason: either it had stopped leading, or its
/// heartbeats did not reach the node of the `trigger`, which started the first election afterward.
pub(crate) fn explain_leader_silence(
    run: &Run<'_>,
    account: &mut Account,
    tenure: &Tenure,
    trigger: Option<ElectionTrigger>,
) -> Option<Silence> {
    let leader = tenure.leader;

    // An election that began while the leader was still in office is not due to its end.
    let is_over_at = |start: StepIndex| run.view_after(start).is_some_and(|view| !view.card(leader).is_leader());
    let precedes_trigger =
        |end: &StepIndex| trigger.is_none_or(|trigger| *end < trigger.step && is_over_at(trigger.step));
    let end = run.record.step_ending(tenure).filter(precedes_trigger);
    let silence = match end.map(|end| run.step(end)) {
        Some(step) if step.stops_a_node || step.has_panic => Silence::Crashed,
        Some(step) if step.has(kind!(QuorumLost | BallotAbandoned)) => Silence::LostQuorum,
        Some(step) if step.has(kind!(LeaderRetired)) => Silence::Retired,
        // It has learned of a later term, which is the result of an election and not its cause.
        Some(_) => return None,
        None => classify_silence(run, tenure, trigger?)?,
    };
    if silence == Silence::LostQuorum
        && let Some(end @ 1..) = end
    {
        // Says whom the leader still reached just before it stepped down, unless that was only itself.
        let minority =
            reach::find_past_minority(run, leader, end - 1..end).filter(|minority| minority.reached.len() > 1);
        account.add(minority.map(Finding::ReachesMinority));
    }

    let nodes = match silence {
        Silence::CutOff(nodes) => nodes,
        _ => trigger.map_or(NodeSet::EMPTY, |trigger| NodeSet::only(trigger.node)),
    };
    let steps = run.step(trigger.map(|trigger| trigger.step).or(end)?).number;
    account.add(Finding::LeaderUnheard { leader, nodes, silence, steps });
    account.cite(end);
    Some(silence)
}

/// Why the node of a trigger had not heard from a leader in office when its timer ran out. `None` if the election
/// needed no silence, because someone asked for it.
pub(crate) fn classify_silence(
    run: &Run<'_>,
    tenure: &Tenure,
    ElectionTrigger { node, step }: ElectionTrigger,
) -> Option<Silence> {
    let leader = tenure.leader;
    let timeout = run.step(step);
    // A pre-vote that is answered late can be older than the leader.
    if step < tenure.steps.start || timeout.timer_fired != Some(node) || node == leader {
        return None;
    }
    let view = run.view_after(step)?;
    let unreached = |other: &NodeId| *other != leader && view.blocks(leader, *other);
    let cut_off: NodeSet = view.running().map(|card| card.id).filter(unreached).collect();
    if view.card(leader).paused {
        return Some(Silence::Paused);
    }
    if cut_off.contains(node) {
        return Some(Silence::CutOff(cut_off));
    }
    if timeout.is_timer_forced {
        return None;
    }
    if run.words.can_add_nodes && !view.card(leader).members().contains(node) {
        return Some(Silence::Removed);
    }
    Some(classify_silence_from_messages(run, leader, node, tenure.steps.start..step))
}

/// Why a node heard nothing from its leader in these steps, judging by what became of the leader's messages. The state
/// at the timeout shows no reason if a fault was brief or has just been repaired.
fn classify_silence_from_messages(run: &Run<'_>, leader: NodeId, node: NodeId, during: Range<StepIndex>) -> Silence {
    let steps = &run.record.steps;
    let is_heartbeat = |id: &MessageId| is_heartbeat(run, *id, leader, node, &during);
    let last_heard = during.clone().rfind(|index| steps[*index].arrived.iter().any(is_heartbeat));
    if last_heard.is_some_and(|index| steps[index].has_at(node, kind!(StaleAppend))) {
        return Silence::Refused;
    }
    let silent = last_heard.unwrap_or(during.start)..during.end;
    if steps[silent.clone()].iter().any(|step| step.has_at(leader, kind!(Resumed))) {
        return Silence::Paused;
    }

    let losses = steps[silent.clone()].iter().flat_map(|step| &step.lost);
    let loss_reasons: Vec<LossReason> = losses.filter(|(id, _)| is_heartbeat(id)).map(|(_, why)| *why).collect();
    if loss_reasons.contains(&LossReason::Cut) {
        return Silence::CutOff(NodeSet::only(node));
    }
    // What a node missed while it was down does not matter, since a restart also restarts its timer.
    let lost_count = loss_reasons.iter().filter(|why| **why != LossReason::Down).count();
    if lost_count > 0 {
        return Silence::Lost(lost_count as u64);
    }
    if has_waited_for_disk(run, leader, silent) {
        return Silence::Writing;
    }
    if has_overdue_message(run, leader, node, during.clone()) {
        return Silence::Delayed;
    }
    last_heard.map_or(Silence::NotYet, |index| Silence::Gap(run.record.time_between(index, during.end)))
}

/// Whether a message tells `node` that `leader` leads. `tenure` begins right after the step that elected the leader.
fn is_heartbeat(run: &Run<'_>, id: MessageId, leader: NodeId, node: NodeId, tenure: &Range<StepIndex>) -> bool {
    use MessageKind::{PreVote, PreVoteReply, RequestVote, RequestVoteReply};

    if id.from != leader.into() || id.to != node.into() {
        return false;
    }
    // A message that is older than the record gets the benefit of the doubt.
    let Some(sent) = run.record.sent_in(id, tenure.end) else { return true };
    // Messages of the leader's election can still be under way, and it also replies to late rivals.
    let is_sent_as_leader = sent + 1 >= tenure.start;
    let is_about_votes = |message: &SentMessage| {
        [RequestVote, RequestVoteReply, PreVote, PreVoteReply].iter().any(|kind| message.is(*kind))
    };
    is_sent_as_leader && !run.step(sent).sent_message(id).is_some_and(is_about_votes)
}

/// Whether a message that a leader sent to a node in these steps had been in flight for long at their end.
fn has_overdue_message(run: &Run<'_>, leader: NodeId, node: NodeId, during: Range<StepIndex>) -> bool {
    let message_sent_in = |index: StepIndex| {
        let mut sent = run.step(index).sent.iter().map(|message| message.id);
        Some((index, sent.find(|id| id.from == leader.into() && id.to == node.into())?))
    };
    // The latest message that has had ample time to arrive stands for them all.
    let long_ago = during.clone().filter(|index| timing::is_slow(run.record.time_between(*index, during.end)));
    let Some((sent, id)) = long_ago.rev().find_map(message_sent_in) else { return false };
    // If the node was paused, the message may have arrived in time and waited there.
    let ends_flight =
        |step: &StepRecord| step.arrived.contains(&id) || step.has_lost(id) || step.has_at(node, kind!(Resumed));
    !run.record.steps[sent..during.end].iter().any(ends_flight)
}

/// Whether a leader has a slow disk, and was writing its last entry to it in these steps.
fn has_waited_for_disk(run: &Run<'_>, leader: NodeId, during: Range<StepIndex>) -> bool {
    if timing::find_slow_disk(run, leader).is_none() {
        return false;
    }
    let mut changes = run.record.last_slots.iter().filter(|change| change.node == leader);
    let appended = changes.rfind(|change| change.step < during.end).map_or(0, |change| change.step);
    run.view_after(appended.max(during.start)).is_some_and(|view| view.card(leader).is_writing())
}
