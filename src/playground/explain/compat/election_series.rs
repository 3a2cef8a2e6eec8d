//! The retired kinds that sum up the last series of elections: who started them and why, and how leaders were lost.

use super::{find_sufficient_election_time, retired};
use crate::playground::explain::mechanisms::cite;
use crate::playground::explain::questions::{has_ended, last_election_series, note_election_series};
use crate::playground::explain::subjects::takeover;
use crate::playground::explain::wording::times;
use crate::playground::explain::{ElectionEvent, Facts, Finding, Run, StepRecord, kind};
use crate::playground::timeline::{ElectionReason, EventData};
use crate::protocol::view::LeadAttempt;
use crate::protocol::{Mechanism, Point, claim};
use crate::sim::LossReason;
use crate::types::{NodeId, NodeSet};

/// A series that spans so many epochs is unstable, and a node that has lost so many elections is worth naming.
const MANY_EPOCHS: u64 = 4;

/// How a node came to start an election, other than for lack of a leader.
#[derive(Clone, Copy, PartialEq)]
enum Challenge {
    Removed,
    CutOff,
    LeaderPaused,
    Refused,
    Unheard,
    Requested,
}

/// How a leader lost its role.
#[derive(Clone, Copy, PartialEq)]
enum LeaderLoss {
    Crash,
    /// It stepped down because it heard from no majority.
    NoMajority,
}

/// Each challenge with the value `why` of its claim, and the end of its sentence.
const CHALLENGES: [(Challenge, &str, &str); 6] = [
    (Challenge::Removed, "removed", "while another node led that did not count it as a voter"),
    (Challenge::CutOff, "cut-off", "while the link from the leading node was cut"),
    (Challenge::LeaderPaused, "leader-paused", "while the leading node was paused"),
    (Challenge::Refused, "refused", "after refusing the messages of the leading node"),
    (Challenge::Unheard, "unheard", "although another node led"),
    (Challenge::Requested, "told", "on request, without waiting for its timer"),
];

/// Notes the retired claims for the question `changes`.
pub(super) fn note_changes(run: &Run<'_>, facts: &mut Facts) {
    let series = last_election_series(run);
    note_summary(run, facts, series);
    if !has_ended(run, series) {
        note_sufficient_timeout(run, facts);
    }
}

/// Notes the last series of elections for a question about the present, if it spans many epochs and is still going on.
pub(super) fn note_if_unstable(run: &Run<'_>, facts: &mut Facts) {
    let series = last_election_series(run);
    let lowest = series.iter().map(|election| election.epoch).min().unwrap_or(0);
    let highest = series.iter().map(|election| election.epoch).max().unwrap_or(0);
    if highest - lowest + 1 >= MANY_EPOCHS && !has_ended(run, series) {
        note_election_series(run, facts, series);
        note_summary(run, facts, series);
    }
}

/// If the election timeout leaves enough time for an election, notes that and how long one takes.
fn note_sufficient_timeout(run: &Run<'_>, facts: &mut Facts) {
    if let Some(duration @ Finding::Stated(Point::ElectionInTime { total, timeout }, _)) =
        find_sufficient_election_time(run)
    {
        facts.add(duration);
        facts.add(retired(claim!(
            "timeout-sufficient"(total, timeout),
            "The election timeout ({timeout}) leaves enough time for an election of {total}."
        )));
    }
}

/// Sums up a series of elections: the takeovers, the leaders that were lost, how often each node challenged a leader
/// and why, and the rules behind that.
fn note_summary(run: &Run<'_>, facts: &mut Facts, series: &[ElectionEvent]) {
    let (Some(first), Some(last)) = (series.first(), series.last()) else { return };
    // The displayed claim counts only the takeovers that have the same cause.
    let takeovers: Vec<&ElectionEvent> = series.iter().filter(|election| election.is_takeover()).collect();
    facts.add(takeover::headline(&takeovers));
    facts.add(find_most_frequent_loser(run, series));
    facts.add(count_lost_leaders(run, first, last, LeaderLoss::Crash));
    facts.add(count_lost_leaders(run, first, last, LeaderLoss::NoMajority));

    let starts = series.iter().filter(|election| election.kind == LeadAttempt::Started);
    let starts: Vec<(&ElectionEvent, Option<Challenge>)> =
        starts.map(|start| (start, classify_challenge(run, start))).collect();
    for (challenge, why, circumstances) in CHALLENGES {
        for node in run.all_nodes().iter() {
            let count =
                starts.iter().filter(|(start, own)| start.node == node && *own == Some(challenge)).count() as u64;
            if count > 0 {
                facts.add(retired(claim!(
                    "challenges"(node, count, why, since = first.at),
                    "{node} called for a change of leadership {} {}.",
                    times(count),
                    circumstances
                )));
            }
        }
    }

    // Lost heartbeats may be why a node did not hear its leader.
    if starts.iter().any(|(_, challenge)| *challenge == Some(Challenge::Unheard)) {
        facts.add(count_lost_messages(run, first, last));
    }

    let has_takeover = !takeovers.is_empty();
    for (start, challenge) in starts {
        if let Some(mechanism) = mechanism_of_election(run.step(start.step), challenge, has_takeover) {
            facts.add(cite::rule_for(run, mechanism));
        }
    }
}

/// The rule behind an election. If its series `has_takeover`, the rule also says what it does to the old leader.
fn mechanism_of_election(start: &StepRecord, challenge: Option<Challenge>, has_takeover: bool) -> Option<Mechanism> {
    Some(match challenge {
        Some(Challenge::Requested) if has_takeover => Mechanism::RequestedElection,
        Some(Challenge::Requested) => Mechanism::Election,
        Some(Challenge::Removed) => Mechanism::RemovedNode,
        Some(Challenge::Refused) => Mechanism::StaleHeartbeats,
        Some(_) if has_takeover => Mechanism::LaterEpoch,
        Some(_) => Mechanism::Timeout,
        None if has_takeover && !start.is_timer_forced => Mechanism::Timeout,
        None => return None,
    })
}

/// The node that has started most elections of a series, if it has won none.
fn find_most_frequent_loser(run: &Run<'_>, series: &[ElectionEvent]) -> Option<Finding> {
    let count_of = |nodes: NodeSet, kind: LeadAttempt| {
        series.iter().filter(|election| nodes.contains(election.node) && election.kind == kind).count() as u64
    };
    let starts_of = |node: &NodeId| count_of(NodeSet::only(*node), LeadAttempt::Started);
    let node = run.all_nodes().iter().max_by_key(starts_of)?;
    let count = starts_of(&node);
    let started = count_of(run.all_nodes(), LeadAttempt::Started);
    let has_won = count_of(NodeSet::only(node), LeadAttempt::Won) > 0;
    let has_started_most = 2 * count > started;
    if count < MANY_EPOCHS || !has_started_most || has_won {
        return None;
    }
    Some(retired(claim!(
        "most-elections"(node, count, started, since = series.first()?.at, until = series.last()?.at),
        "{node} alone started {count} of the last {started} attempts to lead, and won none."
    )))
}

/// Counts the leaders that were lost in this way during the series of elections from `first` to `last`. `None` if there
/// were none.
fn count_lost_leaders(run: &Run<'_>, first: &ElectionEvent, last: &ElectionEvent, loss: LeaderLoss) -> Option<Finding> {
    let crashed = loss == LeaderLoss::Crash;
    let ending = if crashed { kind!(Crashed | WriteTorn) } else { kind!(QuorumLost | BallotAbandoned) };
    // A leadership ends an election timeout before the next election, so look back from the start of the series.
    let stable_period = run.stable_period();
    let is_counted =
        |step: &&StepRecord| step.ex_leader.is_some() && step.at + stable_period >= first.at && step.has(ending);
    let losses: Vec<&StepRecord> = run.record.steps[..last.step].iter().filter(is_counted).collect();
    let count = losses.len() as u64;
    Some(retired(claim!(
        "leaders-gone"(since = losses.first()?.at, until = last.at, count, crashed),
        "From {since} to {until}, a leading node {} {}.",
        if crashed { "crashed" } else { "stepped down for lack of a majority" },
        times(count)
    )))
}

/// Counts the messages that were lost at random between two elections. `None` if there were none.
fn count_lost_messages(run: &Run<'_>, first: &ElectionEvent, last: &ElectionEvent) -> Option<Finding> {
    let losses = run.record.steps[first.step..=last.step].iter().flat_map(|step| &step.lost);
    let count = losses.filter(|(_, why)| *why == LossReason::Random).count() as u64;
    if count == 0 {
        return None;
    }
    Some(retired(claim!(
        "messages-lost"(count, since = first.at, until = last.at),
        "From {since} to {until}, the network lost a message at random {}.",
        times(count)
    )))
}

/// Why a node started this election although it had no need to. `None` if no other node led and its timer just ran out.
fn classify_challenge(run: &Run<'_>, start: &ElectionEvent) -> Option<Challenge> {
    let record = run.record;
    let step = run.step(start.step);
    // Many scripts begin with a timeout, only to choose their first leader.
    let is_first = record.is_complete && record.election_events.first() == Some(start) && start.other_leader.is_none();
    let is_forced = step.is_timer_forced && !is_first;
    let is_requested =
        step.starts_election_for(ElectionReason::Transfer) || step.starts_election_for(ElectionReason::Operator);
    if is_forced || is_requested {
        return Some(Challenge::Requested);
    }

    let leader = start.other_leader?;
    if run.words.can_add_nodes && !leader.voters.contains(start.node) {
        return Some(Challenge::Removed);
    }
    if leader.is_link_cut {
        return Some(Challenge::CutOff);
    }
    let last_step_of_leader = |kind| record.last_event_of(leader.id, kind, start.step).map(|(index, _)| index);
    if last_step_of_leader(kind!(Paused)) > last_step_of_leader(kind!(Resumed | Restarted)) {
        return Some(Challenge::LeaderPaused);
    }

    // A node in a later term refuses the leader's heartbeats, so they do not reset its timer.
    let previous_start = record.last_election_start(start.node, start.step).map(|previous| previous.step);
    let refusal = record.last_event_of(start.node, kind!(StaleAppend), start.step);
    let has_refused = refusal.is_some_and(|(index, event)| {
        Some(index) > previous_start && event.data == EventData::StaleAppend { term: leader.epoch }
    });
    Some(if has_refused { Challenge::Refused } else { Challenge::Unheard })
}
