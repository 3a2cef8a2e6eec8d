//! The outcome that an experiment improves on is really bad: in the run itself, or in a copy without the change.

use raft_playground::internals::check::RequestRow;
use raft_playground::internals::methods::*;
use raft_playground::playground::explain::{Claim, Explained};
use raft_playground::types::{NodeId, Span, Time};

use super::super::outcomes::{CALM, MAX_LAG, duration_of, has_succeeded, is_get, result_of};
use super::super::trace::{Look, Trace};
use super::baseline::{Baseline, PlayedScript};
use super::flaw::{Check, Flaw};
use super::relief::entries_in;
use super::same_request::is_probe;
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
    let leader = trace.last().working_leader();
    let is_deposed = |trace: &Trace| trace.last_tenure().is_none_or(|tenure| tenure.since > deadline);
    leader.is_some() && !comes_true(trace, deadline + LONG_TENURE, is_deposed)
}

fn catches_up(trace: &mut Trace, node: NodeId, deadline: Time) -> bool {
    let start = trace.now();
    trace.run_until(deadline + CALM);
    let mut in_time = trace.looks.iter().filter(|look| (start..=deadline).contains(&look.at));
    in_time.any(|look| look.known_by(node) >= look.committed && trace.keeps_up(node, look.at, MAX_LAG))
}

/// Whether a copy is in a state at the deadline, and stays in it under one leader.
fn stays(trace: &mut Trace, deadline: Time, holds: impl Fn(&Look) -> bool) -> bool {
    trace.run_until(deadline + CALM);
    let leader = trace.last().working_leader();
    let is_good = |look: &Look| leader.is_some() && look.working_leader() == leader && holds(look);
    is_good(trace.look_at(deadline)) && trace.looks.iter().filter(|look| look.at > deadline).all(is_good)
}

/// Whether the leader that the answer is about has no majority at the end of a copy. Then a write proves nothing.
fn is_still_stranded(trace: &Trace, answer: &Explained) -> bool {
    answer.subject.kind == "cannot-commit" && trace.last().is_stranded(answer.claims[0].value("node"))
}

/// Whether a copy that runs on from the question reaches the goal that a claim is about.
fn ends_well(mut trace: Trace, answer: &Explained, claim: &Claim) -> bool {
    let deadline = trace.now() + PATIENCE;
    match &claim.text_of("why")[..] {
        _ if claim.has("seq") => {
            let is_good = |request: &RequestRow| {
                if claim.is_set("succeeds") { has_succeeded(request) } else { result_of(request).is_some() }
            };
            let is_answered =
                |trace: &Trace| trace.request(claim.value("client"), claim.value("seq")).is_some_and(is_good);
            comes_true(&mut trace, deadline, is_answered) && !is_still_stranded(&trace, answer)
        }
        "leads-alone" => stays(&mut trace, deadline, Look::has_sole_leader),
        "follows-from" => stays(&mut trace, deadline, |look| look.follows_latest(claim.value("node"))),
        "committed-at" => {
            let slot: u64 = claim.value("slot");
            comes_true(&mut trace, deadline, |trace| trace.last().committed >= slot)
                && has_committed(&trace, slot, claim)
        }
        "catches-up-later" => catches_up(&mut trace, claim.value("node"), deadline),
        _ => settles(&mut trace, deadline),
    }
}

fn has_committed(trace: &Trace, slot: u64, claim: &Claim) -> bool {
    let term: u64 = claim.value("term");
    entries_in(trace, slot).any(|(_, entry)| entry.committed && entry.epoch.number == term)
}

pub(super) fn check(
    baseline: &Baseline,
    question: &str,
    answer: &Explained,
    claim: &Claim,
    copy: &PlayedScript,
) -> Result<(), Flaw> {
    if claim.is_replay() {
        let is_bad = if claim.has("seq") {
            has_request_gone_wrong(baseline, question, answer, claim, copy)?
        } else {
            has_gone_wrong(baseline, answer, claim, copy)?
        };
        return Check::BadOutcome.require(is_bad, "the run itself is no worse");
    }
    if claim.described_steps().is_empty() {
        return Ok(());
    }
    let later = copy.steps.iter().skip(baseline.own.steps.len());
    let common: Vec<String> =
        later.filter(|it| it.is_new_seed() || it.is_request()).map(|it| it.text.clone()).collect();
    let is_good = ends_well(baseline.control(&common)?, answer, claim);
    Check::BadOutcome.require(!is_good, "it ends well without the change, too")
}

/// Counts the schedules again for a claim about a forward run that has no probe and takes its steps at once. This plays
/// ten copies, so it is not among the checks of every answer.
pub(crate) fn check_schedules(baseline: &Baseline, answer: &Explained, claim: &Claim) -> Result<(), Flaw> {
    let own_seed = baseline.own.trace.run.settings().seed;
    let other_seeds = (1..).filter(|seed| *seed != own_seed).map(|seed| vec![format!("set seed {seed}")]);
    let mut failing = 0;
    let mut agreed = 0;
    for reseed in [Vec::new()].into_iter().chain(other_seeds).take(claim.value("schedules")) {
        if !ends_well(baseline.control(&reseed)?, answer, claim) {
            failing += 1;
            let changed = baseline.control(&[reseed, claim.described_steps()].concat())?;
            agreed += u64::from(ends_well(changed, answer, claim));
        }
    }
    let is_right = (agreed, failing) == (claim.value("agreed"), claim.value::<u64>("failing"));
    Check::Counts.require(is_right, format!("it helps in {agreed} of {failing} failing schedules"))
}

/// Whether the run lacks the good outcome that a replay has.
fn has_gone_wrong(baseline: &Baseline, answer: &Explained, claim: &Claim, copy: &PlayedScript) -> Result<bool, Flaw> {
    let own = &baseline.own.trace;
    let end = copy.trace.now().max(baseline.now + CALM);
    Ok(match &claim.text_of("why")[..] {
        "nothing-broken" => own.run.has_violation(),
        "leads-alone" => own.last().claimants.len() > 1,
        "follows-from" => !own.last().follows_latest(claim.value("node")),
        "committed-at" => !has_committed(own, answer.claims[0].value("slot"), claim),
        "catches-up-at" => {
            let node: NodeId = claim.value("node");
            // A lag can be short, or over, because of steps that its replays leave out.
            let before_subject = own.looks.iter().rfind(|look| look.steps < answer.subject.steps);
            let has_lagged = before_subject.into_iter().chain([own.last()]).any(|it| it.known_by(node) < it.committed);
            let falls_behind = |trace: &Trace| trace.is_behind(node, trace.last(), MAX_LAG);
            has_lagged || comes_true(&mut baseline.control(&[])?, end, falls_behind)
        }
        _ => {
            let loses_lead = |trace: &Trace| trace.first_lost_lead().is_some();
            own.last().working_leader().is_none() || comes_true(&mut baseline.control(&[])?, end, loses_lead)
        }
    })
}

fn has_request_gone_wrong(
    baseline: &Baseline,
    question: &str,
    answer: &Explained,
    claim: &Claim,
    copy: &PlayedScript,
) -> Result<bool, Flaw> {
    // `same_request.rs` objects if the replay has no such request.
    let Some(replayed) = copy.trace.request(claim.value("client"), claim.value("seq")) else { return Ok(true) };
    let probe = copy.steps.iter().rfind(|step| step.makes(replayed)).filter(|_| is_probe(baseline, replayed, copy));
    let mut control = baseline.control(&Vec::from_iter(probe.map(|step| step.text.clone())))?;
    control.run_until(copy.trace.now());
    if is_still_stranded(&control, answer) {
        return Ok(true);
    }
    control.run_until(baseline.now + PATIENCE);

    let is_like_replayed = |request: &&RequestRow| request.command == replayed.command;
    let original = match baseline.asked_request(question) {
        _ if probe.is_some() => {
            let requests = control.requests_of(replayed.client);
            requests.into_iter().filter(is_like_replayed).find(|request| request.asked.at >= baseline.now)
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
            durations.is_some_and(|(replayed, original)| replayed.0 * 3 <= original.0 * 2)
        }
        _ => {
            let has_failed = has_succeeded(replayed) && !has_succeeded(original);
            // Without an option for it, a protocol may still have an election timeout that the answer exceeds.
            let may_be_late = control.longest_timeout().is_none() && duration_of(original) > duration_of(replayed);
            has_failed || control.is_late(original) || may_be_late
        }
    })
}
