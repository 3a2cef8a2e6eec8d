//! Runs one test once, with new processes in a new temporary folder.

use std::collections::BTreeSet;
use std::thread;
use std::time::{Duration, Instant};

use super::calm::{self, Calibration};
use super::case::{Case, Steps};
use super::deadline::{Deadline, GRACE, finish_or_abandon};
use super::network::{MAX_MEGABYTES, Network};
use super::random;
use super::result::{Observations, TestResult, TestVerdict};
use super::setup::{Patience, Setup, Stop};
use super::steps::INIT_TIMEOUT;
use crate::addons::tester::checker::{Happening, HistoryVerdict, Kind, Rule, judge_history};
use crate::host::stop;

/// How many lines of a node's output the report shows.
const OUTPUT_LINES: usize = 15;

/// `first_number` is the number in the name of the first node.
pub(super) fn attempt(case: Case, setup: &Setup, first_number: usize, patience: Patience) -> TestResult {
    let start = Instant::now();
    let planned = if let Steps::Random(time) = case.steps { time } else { Duration::ZERO };
    let deadline = Deadline::new(start, planned, setup.timeout);
    let work = {
        let setup = setup.clone();
        let deadline = deadline.clone();
        move || run(case, &setup, first_number, patience, deadline)
    };
    let should_end = || deadline.has_passed() || setup.check_cancelled().is_err();
    finish_or_abandon(work, should_end, GRACE).unwrap_or_else(|| {
        let verdict = if deadline.has_passed() { TestVerdict::TimedOut } else { TestVerdict::NotRun };
        TestResult { time: start.elapsed(), ..TestResult::without_run(case, verdict, setup) }
    })
}

/// The attempt itself, which looks at its deadline whenever it waits for the nodes.
pub(super) fn run(
    case: Case,
    setup: &Setup,
    first_number: usize,
    patience: Patience,
    deadline: Deadline,
) -> TestResult {
    let folder = match tempfile::Builder::new().prefix("raft-playground-test-").tempdir() {
        Ok(folder) => folder,
        Err(error) => {
            let why = format!("cannot create a temporary directory ({error}): set TMPDIR to a writable directory");
            return TestResult::without_run(case, TestVerdict::Unusable(why), setup);
        }
    };
    let mut network = Network::new(setup, setup.new_record(case, first_number), folder, patience, deadline);
    let start = Instant::now();
    let mut calibration = Calibration::default();
    let end = play(case, &mut network, &mut calibration);
    let end = check_whole_run(&mut network, end);
    let verdict = conclude(&mut network, end);
    let doubt = setup
        .usual_flags
        .doubt_about_finding(&network.record, &network.checker)
        .or_else(|| network.doubt_about_progress());

    let unknown_statuses = unknown_statuses(&network);
    // An InstallSnapshot may look like an AppendEntries.
    let has_unreadable_entries = network.checker.recognition.are_logs_unknown && !network.checker.has_snapshots();

    let Network { checker, record, oddities, nodes, folder, .. } = network;
    let observed = Observations {
        judged: checker.judged,
        kinds: checker.recognition.requests,
        unknown_types: checker.recognition.unknown.into_keys().collect(),
        has_unreadable_entries,
        unknown_statuses,
        oddities,
        calibration,
        has_persisted: record.nodes.iter().any(|name| folder.path().join(name).join("persister").exists()),
        output: nodes.iter().map(|node| node.output.last(OUTPUT_LINES)).max_by_key(Vec::len).unwrap_or_default(),
    };
    // The processes must end before their folder is removed.
    drop(nodes);

    let time = start.elapsed();
    let result = TestResult { case, verdict, first_number, attempts: 1, time, record, observed, chance: None };
    match doubt {
        Some(doubt) => result.into_question(doubt),
        None => result,
    }
}

fn unknown_statuses(network: &Network<'_>) -> BTreeSet<String> {
    let mut values = BTreeSet::new();
    for event in &network.record.events {
        let Happening::Send { id, body, .. } = &event.what else { continue };
        let meaning = network.checker.meaning(*id);
        let is_checked = matches!(meaning.kind, Kind::Vote | Kind::Append);
        if is_checked && meaning.reply_to.is_some_and(|reply| !reply.is_understood) {
            values.extend(network.record.dialect.unknown_status_values(body));
        }
    }
    values
}

/// Starts the nodes and runs the steps of a test. The calm test also fills in `calibration`.
fn play(case: Case, network: &mut Network<'_>, calibration: &mut Calibration) -> Result<(), Stop> {
    network.setup.check_cancelled()?;
    let started = network.start_all(&network.all());
    // In later tests, the program has already shown that it can start, so a timeout there is only a missed situation.
    if case.is_calm() && matches!(started, Err(Stop::Missed(_))) {
        return Err(Stop::Unusable(format!(
            "a node did not respond to `init` within {} s: print an `init_ok` message to stdout, and flush stdout \
             after each line",
            INIT_TIMEOUT.as_secs()
        )));
    }
    started?;
    match case.steps {
        Steps::Calm => calm::calm(network, calibration),
        Steps::Directed(steps) => {
            steps(network)?;
            network.adapter.require_released_replies_seen()
        }
        Steps::Random(time) => random::random(network, time),
    }
}

/// Applies the rules that concern a run as a whole, and returns the possibly revised `end` of the test.
///
/// The clients' history is checked even if the test stopped early, unless it or another test has a finding. A
/// lack of progress is the exception: a busy machine can fake that, so a wrong answer takes precedence.
fn check_whole_run(network: &mut Network<'_>, end: Result<(), Stop>) -> Result<(), Stop> {
    let mut count_checks = |rule, count| *network.checker.judged.entry(rule).or_default() += count;
    if end.is_ok() {
        count_checks(Rule::Progress, 1);
        count_checks(Rule::KeepRunning, 1);
    }
    let is_final = match &end {
        Err(Stop::Found(finding)) => finding.rule != Rule::Progress,
        Err(Stop::Cancelled) => stop::interruption().is_none(),
        _ => false,
    };
    if is_final || network.setup.ignored.contains(&Rule::Linearizable) {
        return end;
    }
    match judge_history(&network.record.nodes, &network.record.events) {
        HistoryVerdict::Linearizable { answers } => {
            count_checks(Rule::Linearizable, answers);
            end
        }
        HistoryVerdict::Violation(finding) => Err(Stop::Found(Box::new(network.checker.explain_wrong_state(*finding)))),
        HistoryVerdict::Undecided => {
            // A test that stopped early keeps its own reason. One that reached its end must not count as passed.
            end?;
            Err(Stop::Missed("a history that is simple enough to check".to_string()))
        }
    }
}

/// Turns the end of a test into its verdict. A finding is added to the record, with the accused node's last output.
fn conclude(network: &mut Network<'_>, end: Result<(), Stop>) -> TestVerdict {
    match end {
        Ok(()) => TestVerdict::Passed,
        // The checker never reports an ignored rule, but an exit or a lack of progress stops a test regardless.
        Err(Stop::Found(finding)) if network.setup.ignored.contains(&finding.rule) => {
            TestVerdict::Missed(format!("a run that keeps the rule {}", finding.rule.name()))
        }
        Err(Stop::Found(mut finding)) => {
            // What the node prints about this moment may still be in the pipe.
            thread::sleep(Duration::from_millis(20));
            let node = finding.node.as_ref().and_then(|name| network.checker.node(name));
            finding.output = node.map(|node| network.nodes[node].output.last(OUTPUT_LINES)).unwrap_or_default();
            network.record.findings.push(*finding);
            TestVerdict::Failed
        }
        Err(Stop::Missed(what)) => TestVerdict::Missed(what),
        Err(Stop::Full) => TestVerdict::Missed(format!("its end within {MAX_MEGABYTES} MB of messages")),
        Err(Stop::TimedOut) => TestVerdict::TimedOut,
        Err(Stop::Unusable(why)) => TestVerdict::Unusable(why),
        Err(Stop::NotApplicable(why)) => TestVerdict::NotJudged(why),
        Err(Stop::Cancelled) => TestVerdict::NotRun,
    }
}
