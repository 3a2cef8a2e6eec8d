//! Lists the tests. Runs the calm one, and then the others, several at once.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Mutex;
use std::sync::atomic::Ordering;
use std::thread;
use std::time::Duration;

use super::case::{CALM, Case, Steps};
use super::gap::Part;
use super::result::{TestResult, TestVerdict};
use super::retry::{Machine, run_with_retries};
use super::setup::Setup;
use super::{directed, mit};
use crate::addons::tester::checker::Rule;

/// Tests mostly wait, so several run at once.
const AT_ONCE: usize = 5;
/// A shorter measured election timeout is rounded up to this, since all waits are multiples of it.
const MIN_TIMEOUT: Duration = Duration::from_millis(100);

const RANDOM: Case = Case {
    name: "random",
    about: "random losses, delays and partitions",
    nodes: 3,
    steps: Steps::Random(Duration::ZERO),
    needs: &[],
    takes_snapshots: false,
};

/// All tests, in the order in which they start.
pub(super) fn all_cases() -> Vec<Case> {
    [&[CALM], directed::CASES, mit::CASES, &[RANDOM]].concat()
}

/// Runs the calm test, and adjusts `setup` to what it reveals: the meanings of fields and values, the rules that can be
/// checked, and the election timeout. Returns a result for each question that it raised, followed by its final result.
pub(super) fn run_calm(setup: &mut Setup) -> Vec<TestResult> {
    let machine = Machine::default();
    let ignored_by_user = setup.ignored.clone();
    let mut questions = Vec::new();
    loop {
        let mut result = run_with_retries(CALM, setup, &machine);
        let calibration = std::mem::take(&mut result.observed.calibration);
        // A finding about indexes in a run without faults may just be a numbering that the checker doesn't know.
        if let Some(finding) = result.finding()
            && finding.depends_on_numbering
        {
            let rule = finding.rule;
            disable_checks_for(rule, setup);
            questions.push(result.into_question(format!(
                "The later tests have left out what depends on it. If it is a convention, add `--ignore {}`.",
                rule.name()
            )));
            continue;
        }
        // The run that led to an inference was not judged with it, so the test begins anew.
        if let Some(inference) = calibration.inference
            && result.verdict != TestVerdict::Failed
        {
            inference.add_to(&mut setup.dialect);
            setup.inference = Some(inference);
            setup.ignored.clone_from(&ignored_by_user);
            setup.ignores_commit_index = false;
            questions.clear();
            continue;
        }

        // Entries that can't be read explain every question about them.
        if calibration.gaps.iter().any(|gap| gap.part == Part::Entries) {
            questions.clear();
        }
        if let Some(timeout) = calibration.timeout {
            setup.timeout = timeout.max(MIN_TIMEOUT);
        }
        setup.ignored.extend(calibration.gaps.iter().flat_map(|gap| gap.rules_left_out()));
        setup.gaps = calibration.gaps;
        setup.usual_flags = calibration.usual_flags;
        questions.push(result);
        return questions;
    }
}

/// Turns off the checks that may have raised a question about `rule`.
fn disable_checks_for(rule: Rule, setup: &mut Setup) {
    let is_about_commit = matches!(rule, Rule::MajorityToCommit | Rule::CommitOwnTerm);
    if is_about_commit && !setup.ignores_commit_index {
        // It may be only `leaderCommit` that is numbered differently, so give up as little as possible first.
        setup.ignores_commit_index = true;
    } else {
        setup.ignored.extend(Rule::ALL.into_iter().filter(|rule| rule.depends_on_numbering()));
    }
}

/// Follows the tests while they run.
pub(super) trait Observer: Sync {
    fn on_start(&self, case: &Case);
    fn on_end(&self, result: &mut TestResult);
}

/// Runs these tests, several at once, until one decides the result. A failure does, unless `keeps_going` is set. The
/// results are in the order of `cases`.
pub(super) fn run(cases: &[Case], keeps_going: bool, setup: &Setup, observer: &dyn Observer) -> Vec<TestResult> {
    let queue = Mutex::new(cases.iter().copied().enumerate());
    let results = Mutex::new(BTreeMap::new());
    let failed_tests = Mutex::new(BTreeSet::new());
    let machine = Machine::default();
    let not_run = |case| TestResult::without_run(case, TestVerdict::NotRun, setup);

    let run_one = |case: Case| {
        // Further rounds or repetitions of a test would only find the same mistake again.
        let has_failed_before = failed_tests.lock().expect("no test panics").contains(case.name);
        if has_failed_before || setup.check_cancelled().is_err() {
            return not_run(case);
        }
        if let Some(why) = setup.why_not_judged(&case) {
            return TestResult::without_run(case, TestVerdict::NotJudged(why), setup);
        }
        let result = run_with_retries(case, setup, &machine);
        let has_failed = result.verdict == TestVerdict::Failed;
        if has_failed {
            failed_tests.lock().expect("no test panics").insert(case.name);
        }
        let decides = (has_failed && !keeps_going) || matches!(result.verdict, TestVerdict::Unusable(_));
        // Only the first such result is reported, even if two tests end at the same moment.
        if decides && setup.is_decided.swap(true, Ordering::Relaxed) { not_run(case) } else { result }
    };
    // As part of the `while let` below, this would keep the queue locked during the whole test.
    let take_next = || queue.lock().expect("no test panics").next();
    let work = || {
        while let Some((index, case)) = take_next() {
            observer.on_start(&case);
            let mut result = run_one(case);
            observer.on_end(&mut result);
            results.lock().expect("no test panics").insert(index, result);
        }
    };
    thread::scope(|scope| {
        for _ in 0..AT_ONCE {
            scope.spawn(work);
        }
    });
    let mut results: Vec<TestResult> = results.into_inner().expect("no test panics").into_values().collect();
    drop_canceled_repetitions(&mut results);
    results
}

/// Lists a test as not run at most once for each size of its cluster, and not at all if one of its runs has failed.
fn drop_canceled_repetitions(results: &mut Vec<TestResult>) {
    let failed = results.iter().filter(|result| result.verdict == TestVerdict::Failed);
    let failed_tests: BTreeSet<&str> = failed.map(|result| result.case.name).collect();
    let mut listed = BTreeSet::new();
    results.retain(|result| {
        let Case { name, nodes, .. } = result.case;
        result.verdict != TestVerdict::NotRun || (!failed_tests.contains(name) && listed.insert((name, nodes)))
    });
}
