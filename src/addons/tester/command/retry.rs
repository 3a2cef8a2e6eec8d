//! Repeats a test until its result says something about the program, and not about luck, the machine or node names.

use std::sync::RwLock;
use std::thread;

use super::attempt::attempt;
use super::case::Case;
use super::result::{TestResult, TestVerdict};
use super::setup::{Patience, Setup};
use super::steps::INIT_TIMEOUT;
use crate::addons::tester::checker::{Kind, Rule};
use crate::host::stop;

/// How often a test may miss its situation before it is inconclusive.
const ATTEMPTS: u32 = 5;
const CALM_ATTEMPTS: u32 = 2;
/// Attempts beyond this number run alone, because a busy machine may be why a test misses its situation.
const SHARED_ATTEMPTS: u32 = 3;
/// How many runs with names from `n0` must go well before those names are preferred. With fewer, a real mistake that
/// shows only in some runs would too often be put down to the names.
const RUNS_FROM_ZERO: usize = 3;

/// Every running test holds a read lock on it, so taking the write lock means running alone.
pub(super) type Machine = RwLock<()>;

/// Runs a test, and repeats it if it misses its situation or if its failure needs to be confirmed.
pub(super) fn run_with_retries(case: Case, setup: &Setup, machine: &Machine) -> TestResult {
    let max_attempts = if case.is_calm() { CALM_ATTEMPTS } else { ATTEMPTS };
    let mut attempts = 0;
    loop {
        attempts += 1;
        let mut result = {
            let runs_alone = attempts > SHARED_ATTEMPTS;
            let _exclusive_guard = runs_alone.then(|| machine.write());
            let _shared_guard = (!runs_alone).then(|| machine.read());
            attempt(case, setup, setup.names.first(), Patience::Short)
        };
        if may_be_due_to_pre_vote(&result) {
            result = rule_out_misreading(result, setup);
        }
        if result.breaks(Rule::Progress) || may_be_due_to_names(&result, setup) {
            let _exclusive_guard = machine.write();
            attempts += 1;
            result = confirm_unless_cut_short(result, setup);
        }
        if !result.is_missed() {
            return TestResult { attempts, ..result };
        }
        if attempts >= max_attempts {
            let _exclusive_guard = machine.write();
            return TestResult { attempts, ..pass_with_other_names(&result, setup).unwrap_or(result) };
        }
    }
}

/// Whether a finding came before the program's first leader. Until then, a pre-vote with an unknown name may be the
/// only message that has looked like RequestVote, and a node may grant any number of those in a term.
fn may_be_due_to_pre_vote(result: &TestResult) -> bool {
    let rests_on_messages = result.finding().is_some_and(|finding| finding.rule.is_shown_by_messages());
    result.case.is_calm() && rests_on_messages && !result.observed.kinds.contains(&Kind::Append)
}

/// Runs a test again without judging its messages, so that it gets far enough to show whether the checker misreads the
/// program. Returns that run if it does, and otherwise the first.
fn rule_out_misreading(first: TestResult, setup: &Setup) -> TestResult {
    let mut lenient = setup.clone();
    lenient.ignored.extend(Rule::ALL.into_iter().filter(|rule| rule.is_shown_by_messages()));
    let again = attempt(first.case, &lenient, first.first_number, Patience::Short);
    if matches!(again.verdict, TestVerdict::Unusable(_)) { again } else { first }
}

/// A node that the program can't address never catches up, so wrong names can also make a test miss its situation.
/// Returns a run with names from `n0` if one passes.
fn pass_with_other_names(missed: &TestResult, setup: &Setup) -> Option<TestResult> {
    if setup.names.are_fixed() || missed.first_number != 1 {
        return None;
    }
    let mut runs = (0..CALM_ATTEMPTS).map(|_| attempt(missed.case, setup, 0, Patience::Short));
    let passed = runs.find(|run| run.verdict == TestVerdict::Passed)?;
    // The other tests miss their situations by bad luck too often for that to decide the names.
    if missed.case.is_calm() {
        setup.names.switch_to_zero();
    }
    Some(passed)
}

/// Like [`confirm`], but if a signal or the deadline ends the repetition, the first finding is reported as a question.
fn confirm_unless_cut_short(first: TestResult, setup: &Setup) -> TestResult {
    let record = first.record.clone();
    let result = confirm(first, setup);
    let is_interrupted = result.verdict == TestVerdict::NotRun && stop::interruption().is_some();
    let is_cut_short = is_interrupted || result.verdict == TestVerdict::TimedOut;
    if !is_cut_short || record.findings.is_empty() {
        return result;
    }
    let doubt = "This happened once, and the attempt to confirm it was cut short. Run the test again.";
    TestResult { record, ..result }.into_question(doubt.to_string())
}

/// Runs a test again after it has got stuck or a node has exited, and returns the result that counts. A busy machine
/// can fake a lack of progress, so that counts only if it occurs again. Wrong names can cause either failure, so the
/// other names are tried too.
fn confirm(first: TestResult, setup: &Setup) -> TestResult {
    let case = first.case;
    let run = |first_number| attempt(case, setup, first_number, Patience::Full);
    // Another test may have changed the names since this one began.
    if setup.names.has_switched_to_zero() || !may_be_due_to_names(&first, setup) {
        return run(setup.names.first());
    }

    let was_stuck = first.breaks(Rule::Progress);
    // An exit is often a race, so it has to occur twice more before the names get the blame.
    let repeat_with_same_names = || {
        let again = run(1);
        let needs_another_run = !was_stuck && is_like_wrong_names(&again);
        if needs_another_run { run(1) } else { again }
    };
    let try_names_from_zero = || {
        let mut runs = Vec::new();
        let is_final = |run: &TestResult| is_like_wrong_names(run) || matches!(run.verdict, TestVerdict::Unusable(_));
        while runs.len() < RUNS_FROM_ZERO && !runs.iter().any(is_final) {
            runs.push(run(0));
        }
        runs
    };
    let (again, runs_from_zero) = in_parallel(repeat_with_same_names, try_names_from_zero);

    let has_always_recurred = is_like_wrong_names(&again);
    let has_found_something_else = again.verdict == TestVerdict::Failed && !has_always_recurred;
    let was_only_slow = was_stuck && !has_always_recurred;
    if again.verdict == TestVerdict::NotRun || has_found_something_else || was_only_slow {
        return again;
    }
    if runs_from_zero.iter().any(is_like_wrong_names) {
        // Either the names make no difference, or the program relies on those from `n1`.
        return if was_stuck { again } else { first };
    }

    // A finding says more than a pass, and a pass more than a missed situation.
    let rank = |run: &TestResult| (run.finding().is_none(), run.has_stalled());
    let from_zero = runs_from_zero.into_iter().min_by_key(rank).expect("there are runs");
    if from_zero.verdict == TestVerdict::NotRun {
        return from_zero;
    }
    if has_always_recurred && !from_zero.has_stalled() {
        setup.names.switch_to_zero();
        return from_zero;
    }
    if first.finding().is_none() {
        return first;
    }
    first.into_question(
        "This did not happen when the nodes were named from n0, as in Maelstrom. If your program relies on that, add \
         `--first-node n0`. If it doesn't, this is a mistake, and `--first-node n1` reports it as one."
            .to_string(),
    )
}

/// Whether this result may be due to names from `n1`, so that names from `n0` have to be tried.
fn may_be_due_to_names(result: &TestResult, setup: &Setup) -> bool {
    let began_with_n1 = result.first_number == 1;
    // Another wait for a program that never answers would only delay the error message.
    let has_timed_out = matches!(result.verdict, TestVerdict::Unusable(_)) && result.time > INIT_TIMEOUT / 2;
    !setup.names.are_fixed() && began_with_n1 && is_like_wrong_names(result) && !has_timed_out
}

/// Whether a test went as it would with names that the program doesn't expect.
fn is_like_wrong_names(result: &TestResult) -> bool {
    match result.verdict {
        TestVerdict::Failed => result.breaks(Rule::Progress) || result.breaks(Rule::KeepRunning),
        // Nodes that talk to each other have got past their names, even if their messages are not understood.
        TestVerdict::Unusable(_) => {
            let observed = &result.observed;
            let were_silent = observed.kinds.is_empty() && observed.unknown_types.is_empty();
            result.case.is_calm() && (were_silent || observed.oddities.unknown_receiver.is_some())
        }
        _ => false,
    }
}

fn in_parallel<A: Send, B>(one: impl FnOnce() -> A + Send, other: impl FnOnce() -> B) -> (A, B) {
    thread::scope(|scope| {
        let one = scope.spawn(one);
        let other = other();
        (one.join().expect("no test panics"), other)
    })
}
