//! The outcome that an experiment improves on is really bad: in the run itself, or in a copy without the change.

use raft_playground::check::RequestRow;
use raft_playground::playground::explain::Claim;
use raft_playground::types::{NodeId, Span, Time};

use super::super::outcomes::{CALM, MAX_LAG, duration_of, has_succeeded, is_get, result_of};
use super::super::trace::Trace;
use super::flaw::{Check, Flaw};
use super::same_request::is_probe;
use super::subject::{PlayedScript, Subject};
use super::values::ClaimValues;

/// Every experiment waits at least so long for its good outcome.
const PATIENCE: Span = Span::secs(5);
/// How long a leader has to last to refute a claim. With long timeouts, "Why?" asks for more than [`CALM`].
const LONG_TENURE: Span = Span::secs(15);
/// A control goes on in such slices, so that it can stop as soon as its outcome is known.
const SLICE: Span = Span::millis(50);

/// Lets a copy run on until the deadline, or until a condition holds. Returns whether it does.
fn comes_true(trace: &mut Trace, deadline: Time, condition: impl Fn(&Trace) -> bool) -> bool {
    while !condition(trace) {
        if trace.now() >= deadline {
            return false;
        }
        trace.run_until(deadline.min(trace.now() + SLICE));
    }
    true
}

fn settles(trace: &mut Trace, deadline: Time) -> bool {
    trace.run_until(deadline);
    let leader = trace.last().leader;
    let is_deposed = |trace: &Trace| trace.last_tenure().is_none_or(|tenure| tenure.since > deadline);
    leader.is_some() && !comes_true(trace, deadline + LONG_TENURE, is_deposed)
}

fn catches_up(trace: &mut Trace, node: NodeId, deadline: Time) -> bool {
    let start = trace.now();
    trace.run_until(deadline + CALM);
    let mut in_time = trace.looks.iter().filter(|look| (start..=deadline).contains(&look.at));
    in_time.any(|look| look.known_by(node) >= look.committed && trace.keeps_up(node, look.at, MAX_LAG))
}

/// Whether a copy that runs on from the question reaches the goal that a claim is about.
fn ends_well(mut trace: Trace, claim: &Claim, within: Span) -> bool {
    let deadline = trace.now() + within;
    if claim.has("seq") {
        let is_good = |request: &RequestRow| {
            if claim.is_set("succeeds") { has_succeeded(request) } else { result_of(request).is_some() }
        };
        let is_answered = |trace: &Trace| trace.request(claim.value("client"), claim.value("seq")).is_some_and(is_good);
        comes_true(&mut trace, deadline, is_answered)
    } else if claim.has("slot") {
        catches_up(&mut trace, claim.value("node"), deadline)
    } else {
        settles(&mut trace, deadline)
    }
}

pub(super) fn check_persists(subject: &Subject, claim: &Claim) -> Result<(), Flaw> {
    // Otherwise the claim does not say how the run's own schedule ends.
    if claim.value::<u64>("failing") < claim.value("schedules") {
        return Ok(());
    }
    let has_probe = claim.text_of("why") == "write-unanswered";
    let probe = Vec::from_iter(has_probe.then(|| format!("put {} why 1", claim.text_of("client"))));
    let is_good = ends_well(subject.control(&probe)?, claim, claim.value("within"));
    Check::BadOutcome.require(!is_good, "the run itself ends well")
}

pub(super) fn check_experiment(
    subject: &Subject,
    question: &str,
    claim: &Claim,
    copy: &PlayedScript,
) -> Result<(), Flaw> {
    if claim.is_replay() {
        let is_bad = has_gone_wrong(subject, question, claim, copy)?;
        return Check::BadOutcome.require(is_bad, "the run itself is no worse");
    }
    if claim.described_steps().is_empty() {
        return Ok(());
    }
    let later = copy.steps.iter().skip(subject.own.steps.len());
    let common: Vec<String> =
        later.filter(|it| it.is_new_seed() || it.is_request()).map(|it| it.text.clone()).collect();
    let is_good = ends_well(subject.control(&common)?, claim, PATIENCE);
    Check::BadOutcome.require(!is_good, "it ends well without the change, too")
}

/// Whether the run lacks the good outcome that a replay has.
fn has_gone_wrong(subject: &Subject, question: &str, claim: &Claim, copy: &PlayedScript) -> Result<bool, Flaw> {
    let own = &subject.own.trace;
    if claim.has("seq") {
        return has_request_gone_wrong(subject, question, claim, copy);
    }
    if claim.text_of("why") == "nothing-broken" {
        return Ok(own.run.has_violation());
    }
    let mut control = subject.control(&[])?;
    let end = copy.trace.now().max(subject.now + CALM);
    Ok(if claim.has("slot") {
        let node: NodeId = claim.value("node");
        comes_true(&mut control, end, |trace| trace.is_behind(node, trace.last(), MAX_LAG))
    } else {
        own.last().leader.is_none() || comes_true(&mut control, end, |trace| trace.first_lost_lead().is_some())
    })
}

fn has_request_gone_wrong(subject: &Subject, question: &str, claim: &Claim, copy: &PlayedScript) -> Result<bool, Flaw> {
    // `same_request.rs` objects if the replay has no such request.
    let Some(replayed) = copy.trace.request(claim.value("client"), claim.value("seq")) else { return Ok(true) };
    let probe = copy.steps.iter().rfind(|step| step.makes(replayed)).filter(|_| is_probe(subject, replayed, copy));
    let mut control = subject.control(&Vec::from_iter(probe.map(|step| step.text.clone())))?;
    control.run_until(subject.now + PATIENCE);

    let is_like_replayed = |request: &&RequestRow| request.command == replayed.command;
    let original = match subject.asked_request(question) {
        _ if probe.is_some() => {
            let requests = control.requests_of(replayed.client);
            requests.into_iter().filter(is_like_replayed).find(|request| request.asked.at >= subject.now)
        }
        Some(write) if is_get(replayed) && !is_get(write) => {
            return Ok(control.run.requests().into_iter().filter(is_like_replayed).any(|read| control.is_stale(read)));
        }
        asked => asked.and_then(|asked| control.request(asked.client, asked.seq)),
    };
    let Some(original) = original.filter(|request| result_of(request).is_some()) else { return Ok(true) };
    Ok(match &claim.text_of("why")[..] {
        "read-fresh" => control.is_stale(original),
        "answered-sooner" => {
            let durations = duration_of(replayed).zip(duration_of(original));
            durations.is_some_and(|(replayed, original)| replayed.0 * 2 <= original.0)
        }
        _ => {
            let has_failed = has_succeeded(replayed) && !has_succeeded(original);
            // Without an option for it, a protocol may still have an election timeout that the answer exceeds.
            let may_be_late = control.longest_timeout().is_none() && duration_of(original) > duration_of(replayed);
            has_failed || control.is_late(original) || may_be_late
        }
    })
}
