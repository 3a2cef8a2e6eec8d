//! Nothing is said to have begun a problem that is older than itself.
//!
//! The answer dates its subject, and marks each fault that is younger. A wrong date could hide a wrong mark, so the
//! date is compared with the views of the run wherever they show it.

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::types::{NodeId, Time};

use super::super::trace::{Look, Trace};
use super::baseline::Baseline;
use super::flaw::{Check, Flaw};
use super::values::ClaimValues;

/// An answer examines only so many steps, and dates anything older to the first of them.
const EXAMINED_STEPS: u64 = 20_000;

const WORDS_OF_ORIGIN: [&str; 3] = ["cause is ", "causes are ", "It began with "];
const WORDS_OF_PROLONGING: [&str; 4] =
    ["continues because of ", "again because of ", "went on because of ", "gone on because of "];

pub(super) fn flaws(baseline: &Baseline, question: &str, answer: &Explained) -> Vec<Flaw> {
    let mut verdicts = vec![check_date(baseline, question, answer)];
    for cause in answer.claims.iter().filter(|claim| claim.is_cause()) {
        verdicts.extend(cause.named_faults().into_iter().map(|fault| check_mark(baseline, answer, fault)));
    }
    verdicts.extend(answer.claims[..answer.details_from].iter().filter(|claim| claim.is_cause()).map(check_wording));
    verdicts.into_iter().filter_map(Result::err).collect()
}

fn check_mark(baseline: &Baseline, answer: &Explained, fault: &Claim) -> Result<(), Flaw> {
    let is_marked = fault.is_set("later");
    // A run can take the same step twice at one time, and a setting has no step at all.
    let steps: Vec<_> = baseline.own.steps.iter().filter(|step| step.is_named_by(fault)).collect();
    let is_right = match steps[..] {
        [] => !is_marked,
        _ => steps.iter().any(|step| (step.before >= answer.subject.steps) == is_marked),
    };
    let step = fault.text_of("step");
    Check::CausePrecedes.require(is_right, format!("`{step}` has later = {is_marked}, for {:?}", answer.subject))
}

/// The sentence words each group of faults as what it is. An earlier fault, too, may only have kept the subject going.
fn check_wording(cause: &Claim) -> Result<(), Flaw> {
    let says = |phrases: &[&str]| phrases.iter().any(|phrase| cause.text.contains(phrase));
    let faults = cause.named_faults();
    if let Some(fault) = faults.iter().find(|fault| fault.is_set("later") && !fault.is_set("sustains")) {
        return Err(Check::CausePrecedes.fails(format!("`{}` is said to have begun it", fault.text_of("step"))));
    }
    if cause.is_set("delays_commit") {
        // This wording is true of both groups.
        let is_neutral = says(&["held up by "]) && !says(&WORDS_OF_ORIGIN) && !says(&WORDS_OF_PROLONGING);
        return Check::CausePrecedes.require(is_neutral, format!("it is not about the commit: {}", cause.text));
    }
    let has_origin = faults.iter().any(|fault| !fault.is_set("sustains"));
    let has_sustaining_fault = faults.iter().any(|fault| fault.is_set("sustains"));
    let is_right = says(&WORDS_OF_ORIGIN) == has_origin && says(&WORDS_OF_PROLONGING) == has_sustaining_fault;
    Check::CausePrecedes.require(is_right, format!("the values `sustains` do not fit: {}", cause.text))
}

fn check_date(baseline: &Baseline, question: &str, answer: &Explained) -> Result<(), Flaw> {
    let own = &baseline.own.trace;
    let subject = answer.subject;
    if own.run.steps() > EXAMINED_STEPS {
        return Ok(());
    }
    let time_of_step = |steps: u64| own.looks.iter().find(|look| look.steps == steps).map(|look| look.at);
    let next_step = time_of_step(subject.steps + 1).unwrap_or(baseline.now);
    let is_moment = time_of_step(subject.steps).is_some_and(|at| (at..=next_step).contains(&subject.since));
    Check::SubjectDate.require(is_moment, format!("{subject:?} is no moment of the run"))?;

    let headline = &answer.claims[0];
    let first_look = match (subject.kind, headline.kind) {
        ("no-leader", "leader-paused") => start_of(own, |look| look.is_paused_leader(headline.value("node"))),
        ("no-leader", _) if own.looks.iter().all(|look| look.claimants.is_empty()) => {
            // Every run starts without a leader, which is no problem until the first election is overdue.
            let first_step = own.looks.iter().find(|look| look.steps > 0).map(|look| look.at);
            let overdue = first_step.zip(own.longest_timeout()).map(|(at, timeout)| at + timeout);
            return check_time(answer, overdue.map(|overdue| overdue.min(baseline.now)));
        }
        ("no-leader", _) => start_of(own, |look| look.claimants.is_empty()),
        ("takeover", _) => first_takeover(own, headline),
        ("two-leaders", _) => start_of_rivalry(own, headline.value("node")),
        ("cannot-commit", "leader-without-majority") => start_of(own, |look| look.is_stranded(headline.value("node"))),
        ("violation", _) => start_of(own, |look| look.broken_at.is_some()),
        ("waiting" | "late-answer" | "failed-request", _) => {
            let request = baseline.asked_request(question).expect("the question is about a request");
            return check_time(answer, start_of_trouble(own, request, answer));
        }
        _ => return Ok(()),
    };
    let first_look = first_look.ok_or_else(|| Check::SubjectDate.fails(format!("the run has no {subject:?}")))?;
    check_time(answer, Some(first_look.at))?;

    let is_same_action = (first_look.steps..=baseline.end_of_action(first_look)).contains(&subject.steps);
    Check::SubjectDate.require(is_same_action, format!("{subject:?} began after {} steps", first_look.steps))
}

fn check_time(answer: &Explained, expected: Option<Time>) -> Result<(), Flaw> {
    match expected.filter(|expected| *expected != answer.subject.since) {
        Some(expected) => Err(Check::SubjectDate.fails(format!("{:?} began at {expected}", answer.subject))),
        None => Ok(()),
    }
}

/// The look from which a condition has held up to the end.
fn start_of(trace: &Trace, holds: impl Fn(&Look) -> bool) -> Option<&Look> {
    trace.looks.iter().rev().take_while(|look| holds(look)).last()
}

/// The first of the last takeovers, as many as the headline counts.
fn first_takeover<'a>(trace: &'a Trace, headline: &Claim) -> Option<&'a Look> {
    let count: usize = if headline.has("count") { headline.value("count") } else { 1 };
    trace.takeovers().into_iter().rev().nth(count - 1)
}

/// Since when the present leader and a stale one have both believed that they lead.
fn start_of_rivalry(trace: &Trace, stale: NodeId) -> Option<&Look> {
    let latest = trace.last().latest_claimant()?.leader;
    start_of(trace, |look| {
        let has_stale_leader = look.claimants.iter().any(|it| it.leader.node == stale);
        has_stale_leader && look.claimants.iter().any(|it| it.leader == latest)
    })
}

/// A request is late from its first retry or after an election timeout, and has failed once it has its answer. None if
/// the protocol does not show its timeout.
fn start_of_trouble(trace: &Trace, request: &RequestRow, answer: &Explained) -> Option<Time> {
    let end = request.ended.map_or(trace.now(), |ended| ended.at);
    if answer.subject.kind == "failed-request" || answer.claims[0].kind == "applied-twice" {
        return Some(end);
    }
    let overdue = request.asked.at + trace.longest_timeout()?;
    Some(trace.first_retry(request).unwrap_or(end).min(overdue))
}
