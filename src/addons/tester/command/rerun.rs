//! Chooses the command for "Run it again". It must be likely to meet the finding again, or a user would take one pass
//! for proof of a fix.

use std::thread;
use std::time::Duration;

use super::attempt::attempt;
use super::case::Steps;
use super::result::{TestResult, TestVerdict};
use super::setup::{Patience, Search, Setup};
use crate::addons::tester::checker::Rule;

/// How often a test that has failed is run again, to see whether it fails every time.
const TRIALS: usize = 3;
/// A mistake that showed in at least two of four runs is all but certain to show in this many.
const REPEATS_IF_FREQUENT: u32 = 20;
/// A mistake that showed once may be a race that any of some twenty tests could have met. This many runs meet one that
/// shows in every 60th run with a probability of 96%.
const REPEATS_IF_RARE: u32 = 200;
/// The random faults run this many times as long as it took to meet the finding. That time is a single sample and may
/// have been lucky, hence the large factor and the minimum.
const SEARCH_FACTOR: u64 = 10;
const MIN_SECONDS: u64 = 300;
pub(super) const MAX_SECONDS: u64 = 86_400;

/// Sets "Run it again" for each finding that the report shows in full.
pub(super) fn choose_commands(results: &mut [TestResult], setup: &Setup) {
    let mut searched = Duration::ZERO;
    for index in 0..results.len() {
        let (earlier, later) = results.split_at_mut(index);
        let result = &mut later[0];
        if let Steps::Random(time) = result.case.steps {
            // Each part of `--seconds` runs twice, with three nodes and with five.
            searched += time / 2;
        }
        let is_new = !earlier.iter().any(|other| other.has_same_finding_as(result));
        if result.verdict == TestVerdict::Failed && is_new {
            choose_command(result, searched.as_secs(), setup);
        }
    }
}

/// Sets the command of a result with a finding, and says whether the finding came up by chance. `searched_seconds` is
/// the part of `--seconds` that had been used up by then.
fn choose_command(result: &mut TestResult, searched_seconds: u64, setup: &Setup) {
    let mut search = setup.command.search;
    if result.case.is_random() {
        search.seconds = (searched_seconds * SEARCH_FACTOR).max(MIN_SECONDS).max(search.seconds).min(MAX_SECONDS);
        result.chance = Some(format!(
            "This came up by chance, so one pass proves little. The command below searches {} seconds of \
             random faults.",
            search.seconds
        ));
    } else if let Some(repeat) = search.repeat {
        // A user who has asked for repetitions gets no further ones, and the same number again.
        let may_be_rare = repeat > 1;
        result.chance = may_be_rare.then(|| "This may not show in every run, so one pass proves little.".to_string());
    } else if !result.breaks(Rule::Progress) {
        // A lack of progress is exempt, because it has occurred twice already and takes long to show.
        search = measure_recurrence(result, setup);
    }
    result.record.command = setup.command_for(result.case, search);
}

/// Runs the test a few more times. If any of them passes, the returned search has enough repetitions.
fn measure_recurrence(result: &mut TestResult, setup: &Setup) -> Search {
    let case = result.case;
    let trials: Vec<TestResult> = thread::scope(|scope| {
        let run = || attempt(case, setup, setup.names.first(), Patience::Short);
        let threads: Vec<_> = (0..TRIALS).map(|_| scope.spawn(run)).collect();
        threads.into_iter().map(|thread| thread.join().expect("no test panics")).collect()
    });

    // A run that misses its situation counts as neither, because the command repeats such a run by itself.
    let passes = trials.iter().filter(|trial| trial.verdict == TestVerdict::Passed).count();
    let failures = trials.iter().filter(|trial| trial.breaks_same_rule_as(result)).count();
    let is_reliable = passes == 0 && failures > 0;
    if is_reliable || setup.check_cancelled().is_err() {
        return setup.command.search;
    }

    let repeat = if failures > 0 { REPEATS_IF_FREQUENT } else { REPEATS_IF_RARE };
    result.chance = Some(format!(
        "This came up by chance, so one pass proves little: it showed in {failures} of {TRIALS} further runs. The \
         command below runs the test up to {repeat} times."
    ));
    Search { repeat: Some(repeat), ..setup.command.search }
}
