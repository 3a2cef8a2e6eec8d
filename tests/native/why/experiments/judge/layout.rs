//! An answer explains before it proves, is short above "Details", and does not contradict itself.

use raft_playground::playground::explain::{Claim, Explained};

use super::baseline::Baseline;
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// Only the subject and its causes may take more room above "Details".
const MAX_WORDS: usize = 120;

/// These tell how the search went, but have no script of their own.
const ABOUT_THE_SEARCH: [&str; 3] = ["no-cause", "budget-spent", "schedules-agree"];
/// Each of these deduces that no node can be elected as things are.
const HOPELESS: [&str; 4] = ["voters-down", "no-majority-reachable", "no-voter-runs", "timeout-too-short"];

pub(super) fn flaws(baseline: &Baseline, answer: &Explained) -> Vec<Flaw> {
    let above_details = &answer.claims[..answer.details_from];
    let verdicts = [
        check_opening(above_details),
        check_causes(answer),
        check_counts(above_details),
        check_length(above_details),
        check_coherence(baseline, &answer.claims),
    ];
    verdicts.into_iter().chain(answer.claims.iter().map(check_mood)).filter_map(Result::err).collect()
}

/// A result must not read as if it had happened in the run.
fn check_mood(claim: &Claim) -> Result<(), Flaw> {
    let is_about_copy = claim.experiment.is_some() || claim.has("schedules");
    let only_names_causes = claim.kind == "cause-replayed" && claim.text_of("place") != "further";
    if !is_about_copy || only_names_causes {
        return Ok(());
    }
    // The words before a colon only introduce the result.
    let result = claim.text.rsplit(": ").next().unwrap_or_default();
    let is_past = result.contains("would have ");
    let is_about_replay = if claim.kind == "schedules-agree" { claim.is_set("omitted") } else { claim.is_replay() };
    let has_right_tense = is_past == is_about_replay;
    Check::Conditional.require(result.contains(" would ") && has_right_tense, &claim.text)
}

fn check_opening(above_details: &[Claim]) -> Result<(), Flaw> {
    let is_fact = |claim: &Claim| {
        // The experiment of a lost write only shows what has happened.
        let has_no_change = claim.experiment.is_none() || claim.kind == "write-lost";
        has_no_change && !ABOUT_THE_SEARCH.contains(&claim.kind)
    };
    Check::FactFirst.require(above_details.first().is_some_and(is_fact), "it does not open with a fact")
}

/// The details may only give the evidence for causes that the main part has named.
fn check_causes(answer: &Explained) -> Result<(), Flaw> {
    let (above_details, details) = answer.claims.split_at(answer.details_from);
    let causes: Vec<&Claim> = above_details.iter().filter(|claim| claim.is_cause()).collect();
    Check::CausesTogether.require(causes.len() <= 1, "several sentences name causes")?;

    let named = causes.first().map(|cause| cause.named_faults()).unwrap_or_default();
    for fault in details.iter().flat_map(Claim::named_faults) {
        let is_same = |other: &&Claim| ["step", "at"].iter().all(|name| other.text_of(name) == fault.text_of(name));
        let step = fault.text_of("step");
        Check::CausesTogether.require(named.iter().any(is_same), format!("only a detail names `{step}`"))?;
    }
    Ok(())
}

/// Whether a text has words such as "4 of 5 schedules".
fn counts_schedules(text: &str) -> bool {
    let words: Vec<&str> = text.split(' ').collect();
    words.windows(2).any(|pair| pair[0].parse::<u64>().is_ok() && pair[1].starts_with("schedules"))
}

fn check_counts(above_details: &[Claim]) -> Result<(), Flaw> {
    match above_details.iter().find(|claim| counts_schedules(&claim.text)) {
        Some(claim) => Err(Check::CountsInDetails.fails(&claim.text)),
        None => Ok(()),
    }
}

fn check_length(above_details: &[Claim]) -> Result<(), Flaw> {
    let words: usize = above_details.iter().map(|claim| claim.text.split_whitespace().count()).sum();
    let is_verdict = |claim: &Claim| claim.experiment.is_some() && claim.text_of("place") != "further";
    // What a bug has done belongs to the sentence that names it as a cause.
    let ends_with_verdict = above_details.iter().rfind(|claim| !claim.kind.starts_with("bug-")).is_some_and(is_verdict);
    Check::Length.require(words <= MAX_WORDS || ends_with_verdict, format!("{words} words stand above the details"))
}

fn check_coherence(baseline: &Baseline, claims: &[Claim]) -> Result<(), Flaw> {
    let has = |kind: &str| claims.iter().any(|claim| claim.kind == kind);
    for claim in claims {
        let has_gap = claim.text.contains("  ") || claim.text.contains("``");
        Check::Coherent.require(!has_gap, format!("a value is empty in: {}", claim.text))?;
    }
    let has_cause = claims.iter().any(Claim::is_cause);
    Check::Coherent.require(!has_cause || !has("no-cause"), "it names a cause, and says that it found none")?;

    let always_elects = |claim: &Claim| {
        let is_unanimous = claim.text_of("agreed") == claim.text_of("schedules");
        claim.kind == "passes" && claim.text_of("why") == "takes-lead" && is_unanimous
    };
    // Votes that are on their way can still make a leader.
    let is_quiet = baseline.own.trace.run.view(None).messages.is_empty();
    let is_refuted = is_quiet && claims.iter().any(always_elects) && HOPELESS.into_iter().any(has);
    Check::Coherent.require(!is_refuted, "a deduction contradicts the experiment")
}
