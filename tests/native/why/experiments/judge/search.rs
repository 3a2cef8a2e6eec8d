//! What an answer says about the search itself: how many schedules agree, and that it has found no cause.

use raft_playground::internals::methods::*;
use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::types::Time;

use super::baseline::{Baseline, PlayedStep};
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// The values that describe the change of an experiment, and so differ between the sentences about it.
const ABOUT_THE_CHANGE: [&str; 7] = ["steps", "omitted", "frozen", "cutoff_step", "cutoff", "undone", "replayed"];
/// The limits that the manual states.
const BUDGET: u64 = 500_000;
const REPLAYED_STEPS: u64 = 20_000;

pub(super) fn flaws(baseline: &Baseline, answer: &Explained) -> Vec<Flaw> {
    let verdict = |claim: &Claim| match claim.kind {
        "no-cause" => check_no_cause(baseline, claim),
        "budget-spent" => Check::SearchReport.require(claim.value::<u64>("steps") == BUDGET, &claim.text),
        _ => check_counts(answer, claim),
    };
    answer.claims.iter().map(verdict).filter_map(Result::err).collect()
}

/// A claim of the kind `schedules-agree` has no script, so it must repeat the result of a claim whose script is played.
fn check_counts(answer: &Explained, claim: &Claim) -> Result<(), Flaw> {
    if !claim.has("agreed") || !claim.has("failing") {
        return Ok(());
    }
    let counts: [u64; 4] = [1, claim.value("agreed"), claim.value("failing"), claim.value("schedules")];
    Check::Counts.require(counts.is_sorted(), format!("the counts are impossible: {claim:?}"))?;
    if claim.kind != "schedules-agree" {
        return Ok(());
    }

    let reports_same = |other: &Claim| {
        let Some(experiment) = &other.experiment else { return false };
        let steps = claim.text_of("steps");
        let has_same_change = if claim.is_set("omitted") {
            // A read is left out only with its `by`.
            let is_left_out = |step: &str| experiment.faults.iter().any(|fault| fault.text_of("step").ends_with(step));
            other.is_replay() && steps.split(", ").all(is_left_out)
        } else {
            other.described_steps().join(", ") == steps
        };
        let mut results = claim.values.iter().filter(|(name, _)| !ABOUT_THE_CHANGE.contains(name));
        has_same_change && results.all(|(name, value)| other.values.get(name) == Some(value))
    };
    Check::Counts.require(answer.claims.iter().any(reports_same), format!("no script shows: {}", claim.text))
}

fn check_no_cause(baseline: &Baseline, claim: &Claim) -> Result<(), Flaw> {
    let own = &baseline.own.trace;
    if claim.has("since") {
        let since: Time = claim.value("since");
        let reaches_further = own.run.steps() <= REPLAYED_STEPS && own.takeovers().iter().all(|look| look.at != since);
        return Check::SearchReport.require(!reaches_further, format!("replays reach further back than {since}"));
    }
    // With nothing to undo, no node is stopped and no link is cut, unless a node has panicked.
    let view = own.run.view(None);
    let is_stopped_by = |step: &PlayedStep| {
        let mut stopped = view.nodes.iter().filter(|card| !card.up || card.paused);
        stopped.any(|card| [format!("crash {}", card.id), format!("pause {}", card.id)].contains(&step.text))
    };
    let has_fault = baseline.own.steps.iter().any(is_stopped_by) || view.links.iter().any(|link| link.cut);
    Check::SearchReport.require(claim.value::<u64>("tried") > 0 || !has_fault, "there is a fault to undo")
}
