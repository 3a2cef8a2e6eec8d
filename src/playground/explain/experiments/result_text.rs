//! Words how a copy has ended, as the clause for the `{why}` of a claim.
//!
//! None of this has happened in the run, so each clause is conditional: "would" for a copy that goes on from the
//! present, and "would have" for a replay.
//!
//! The `reason!` macro takes a kind with named values, which are part of the JSON output, and then the English text.

use super::goal::{Demand, Goal, GoodState, Leadership, Success};
use super::trial::TrialRun;
use crate::kv::outcome_text;
use crate::playground::explain::claim::{rounded, rounded_time};
use crate::playground::explain::request_log::LoggedRequest;
use crate::playground::explain::run::Run;
use crate::protocol::{Sentence, reason};
use crate::types::{NodeId, Time};

/// How a copy has reached its goal. A replay gives times, and other copies the time since the moment of the
/// question.
pub(super) fn describe_success(trial: &TrialRun, is_replay: bool, run: &Run<'_>) -> Option<Sentence> {
    let now = run.view.now;
    Some(match (trial.success()?, trial.goal) {
        (&Success::Leads { node, elected }, Goal::Leadership(goal)) if is_replay => {
            describe_replayed_leadership(trial, goal, node, elected)
        }
        (&Success::Leads { node, elected: Some(elected) }, _) => {
            let held = rounded(trial.moment().at.since(elected));
            // Without epochs, the role belongs to one node for good.
            let fixed = !run.has_epochs();
            reason!(
                "takes-lead"(node, after = rounded(elected.since(now)), held, fixed),
                "{node} would {} {}",
                if fixed { "be back in charge" } else { "become a stable leader" },
                how_soon(elected, now)
            )
        }
        (&Success::Leads { node, elected: None }, _) => {
            let after = rounded(trial.moment().at.since(now));
            let leads = if run.has_epochs() { "lead" } else { "be in charge" };
            reason!("keeps-lead"(node, after), "{node} would still {} {after} later", leads)
        }
        (&Success::CaughtUp { slot, at }, Goal::CatchesUp { node, .. }) if is_replay => {
            reason!("catches-up-at"(node, slot, at), "{node} would have kept up from {} on", rounded_time(at))
        }
        (&Success::CaughtUp { slot, at }, Goal::CatchesUp { node, .. }) => {
            reason!(
                "catches-up-later"(node, slot, after = rounded(at.since(now))),
                "{node} would catch up {}",
                how_soon(at, now)
            )
        }
        (&Success::Holds { leader, at }, Goal::Holds { state, .. }) => {
            describe_good_state(state, leader, at, is_replay)
        }
        (&Success::Committed { slot, at }, Goal::Commits(entry)) => {
            reason!(
                "committed-at"(slot, term = entry.epoch, at),
                "the entry would {} committed at {}",
                if is_replay { "have been" } else { "be" },
                rounded_time(at)
            )
        }
        (Success::Answered(request), Goal::Request { demand, .. }) => describe_answer(request, demand, is_replay, now)?,
        _ => reason!("nothing-broken"(at = trial.moment().at), "no guarantee would have been broken up to {at}"),
    })
}

/// Says that a copy is in a good state at the time `at`. For a replay it does not say "from then on", because the state
/// can have held long before it was watched.
fn describe_good_state(state: GoodState, leader: NodeId, at: Time, replayed: bool) -> Sentence {
    let when = if replayed { format!("at {}", rounded_time(at)) } else { format!("from {} on", rounded_time(at)) };
    let (lead, follow) =
        if replayed { ("have led", "have followed the leader") } else { ("lead", "follow the leader") };
    match state {
        GoodState::Follows(node) => reason!(
            "follows-from"(node, leader, at, replayed),
            "{node} would {} {}",
            if node == leader { lead } else { follow },
            when
        ),
        GoodState::OneLeader => {
            reason!("leads-alone"(node = leader, at, replayed), "only {node} would {} {}", lead, when)
        }
    }
}

fn how_soon(at: Time, now: Time) -> String {
    if at == now { "at once".to_string() } else { format!("{} later", rounded(at.since(now))) }
}

/// Says when `node` leads in a replay. `elected` is `None` if it already led where the replay starts.
fn describe_replayed_leadership(trial: &TrialRun, goal: Leadership, node: NodeId, elected: Option<Time>) -> Sentence {
    // A node can lead from the start of a run, but one that leads where a later replay starts was elected before.
    let since = elected.or((trial.start_steps == 0).then_some(Time::START));
    let end = trial.moment().at;
    match (goal, since) {
        (Leadership::Exists, _) => {
            reason!("leads-at"(node, at = trial.deadline), "{node} would have been in charge by now")
        }
        (_, None) => reason!(
            "leads-at"(node, at = end),
            "{node} would have stayed in charge until at least {}",
            rounded_time(end)
        ),
        (_, Some(since)) => reason!(
            "leads-throughout"(node, since, at = end),
            "{node} would have led from {} until at least {}",
            rounded_time(since),
            rounded_time(end)
        ),
    }
}

/// Says how a request was answered in a copy, with the detail that its demand is about. `None` if it has no result.
fn describe_answer(request: &LoggedRequest, demand: Demand, is_replay: bool, now: Time) -> Option<Sentence> {
    let LoggedRequest { client, seq, .. } = *request;
    let command = &request.request.command;
    let (outcome, answered) = request.result()?;
    let at = answered.at;
    let after = rounded(at.since(now));
    let took = rounded(request.duration()?);
    Some(match demand {
        Demand::Service { .. } => reason!(
            "write-answered"(client, seq, command, after),
            "a new write by {client} would {} answered {after} later",
            if is_replay { "have been" } else { "be" }
        ),
        _ if !is_replay => {
            reason!("answered-later"(client, seq, command, after), "{client} would get its answer {after} later")
        }
        Demand::Result => {
            reason!(
                "answered-at"(client, seq, command, at, succeeds = false),
                "{client} would have had its answer at {}",
                rounded_time(at)
            )
        }
        Demand::Success => {
            reason!(
                "answered-at"(client, seq, command, at, succeeds = true),
                "{client}'s request would have succeeded at {}",
                rounded_time(at)
            )
        }
        Demand::Prompt(_) => {
            reason!("answered-promptly"(client, seq, command, at, took), "{client} would have had its answer in {took}")
        }
        Demand::Sooner(_) => {
            reason!("answered-sooner"(client, seq, command, at, took), "{client} would have waited only {took}")
        }
        Demand::Fresh { .. } => reason!(
            "read-fresh"(client, seq, command, at, outcome = outcome_text(outcome), exists = outcome.is_ok()),
            "{client}'s `{command}` would have {}",
            if outcome.is_ok() { format!("returned {}", outcome_text(outcome)) } else { "found no value".to_string() }
        ),
    })
}
