//! The list of tests, and the order in which they run and are repeated.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;
use std::sync::{Mutex, RwLock};
use std::thread;
use std::time::{Duration, Instant};

use super::network::{MAX_MEGABYTES, Network, Oddities};
use super::setup::{CommandLine, Setup, Stop};
use super::steps::INIT_TIMEOUT;
use super::{calm, directed, random};
use crate::referee::{Finding, HistoryVerdict, Kind, Record, Rule, judge_history};

/// Tests mostly wait, so several run at once.
const AT_ONCE: usize = 5;
/// How often a test may miss its situation before it is inconclusive.
const ATTEMPTS: u32 = 5;
const CALM_ATTEMPTS: u32 = 2;
/// Attempts beyond this number run alone, because a busy machine may be why a test misses its situation.
const SHARED_ATTEMPTS: u32 = 3;
/// How many lines of a node's output the report shows.
const OUTPUT_LINES: usize = 15;
/// A shorter measured election timeout is rounded up to this, since all waits are multiples of it.
const MIN_TIMEOUT: Duration = Duration::from_millis(100);

#[derive(Clone, Copy)]
enum Steps {
    Calm,
    Directed(fn(&mut Network<'_>) -> Result<(), Stop>),
    /// A directed test that runs only if crashes are enabled.
    Crashing(fn(&mut Network<'_>) -> Result<(), Stop>),
    /// With the duration of one round, which [`Case::rounds`] fills in.
    Random(Duration),
}

#[derive(Clone, Copy)]
pub(super) struct Case {
    pub(super) name: &'static str,
    pub(super) about: &'static str,
    nodes: usize,
    steps: Steps,
}

const fn case(name: &'static str, nodes: usize, steps: Steps, about: &'static str) -> Case {
    Case { name, about, nodes, steps }
}

#[rustfmt::skip]
pub(super) const CASES: [Case; 20] = [
    case("calm", 3, Steps::Calm, "clients write and read through every node"),
    case("two-candidates", 3, Steps::Directed(directed::two_candidates), "a second candidate asks after the first has won"),
    case("shorter-log", 3, Steps::Directed(directed::shorter_log), "a candidate with a shorter log asks"),
    case("late-vote", 3, Steps::Directed(directed::late_vote), "a vote arrives in the candidate's next term"),
    case("late-request", 3, Steps::Directed(directed::late_request), "a RequestVote arrives in the voter's next term"),
    case("late-append", 3, Steps::Directed(directed::late_append), "an old AppendEntries arrives after newer ones"),
    case("figure-7", 3, Steps::Directed(directed::figure_7), "a longer, older log asks, is repaired, and leads"),
    case("figure-8", 3, Steps::Directed(directed::figure_8), "a new leader copies an entry of an old term"),
    case("figure-8-stored", 3, Steps::Directed(directed::figure_8_stored), "a new leader finds an old entry on a majority"),
    case("older-entry", 3, Steps::Directed(directed::older_entry_wins), "an older term's entry replaces a newer one's"),
    case("stale-tail", 3, Steps::Directed(directed::stale_tail), "a follower with old entries answers late"),
    case("deposed-leader", 3, Steps::Directed(directed::deposed_leader), "a replaced leader gets a read, and sends entries"),
    case("late-refusals", 3, Steps::Directed(directed::late_refusals), "a follower's refusals arrive together"),
    case("lonely-follower", 3, Steps::Directed(directed::lonely_follower), "a follower that is cut off gets requests"),
    case("two-of-four", 4, Steps::Directed(directed::minority), "half of the nodes try to commit and to elect"),
    case("two-of-five", 5, Steps::Directed(directed::minority), "a minority's answers arrive twice"),
    case("second-reign", 5, Steps::Directed(directed::second_reign), "a leader is elected again with another log"),
    case("restart-voter", 3, Steps::Crashing(directed::restart_voter), "a node restarts between two candidates"),
    case("restart-all", 3, Steps::Crashing(directed::restart_all), "all nodes restart after a commit"),
    case("random", 3, Steps::Random(Duration::ZERO), "random losses, delays and partitions"),
];

impl Case {
    pub(super) fn needs_crashes(&self) -> bool {
        matches!(self.steps, Steps::Crashing(_))
    }

    pub(super) fn is_random(&self) -> bool {
        matches!(self.steps, Steps::Random(_))
    }

    /// Splits `time` of random faults into rounds, so that each run stays small enough to be saved. Every round runs
    /// once with three nodes and once with five. Any other test is returned as it is.
    fn rounds(self, time: Duration, timeout: Duration) -> Vec<Case> {
        if !self.is_random() {
            return vec![self];
        }
        let longest_round = (timeout * 20).max(Duration::from_secs(10));
        let count = u32::try_from(time.as_millis().div_ceil(longest_round.as_millis())).unwrap_or(u32::MAX);
        let mut rounds = Vec::new();
        for _ in 0..count {
            for nodes in [3, 5] {
                rounds.push(Case { nodes, steps: Steps::Random(time / count), ..self });
            }
        }
        rounds
    }
}

/// How one test ended.
#[derive(Clone, PartialEq, Eq)]
pub(super) enum Verdict {
    Passed,
    Failed,
    /// It has a finding that is not certain.
    Question,
    /// It missed its situation; the text says what it waited for.
    Missed(String),
    /// The program cannot be tested; the text says why.
    Unusable(String),
    /// It was cancelled before its end, or never started.
    NotRun,
}

/// The result of a test, which is that of its last attempt.
pub(super) struct TestResult {
    pub(super) case: Case,
    pub(super) verdict: Verdict,
    pub(super) attempts: u32,
    pub(super) time: Duration,
    /// Its events are dropped if it will not be saved.
    pub(super) record: Record,
    pub(super) observed: Observations,
}

/// What the referee and the network saw besides findings.
#[derive(Default)]
pub(super) struct Observations {
    pub(super) judged: BTreeMap<Rule, u64>,
    /// The kinds of requests that the program has sent.
    pub(super) kinds: BTreeSet<Kind>,
    pub(super) unknown_types: BTreeSet<String>,
    pub(super) oddities: Oddities,
    /// The election timeout, which only the calm test measures.
    pub(super) timeout: Option<Duration>,
    /// Whether the adapter for Go has stored a node's state.
    pub(super) has_persisted: bool,
    /// The last lines of the node that printed the most.
    pub(super) output: Vec<String>,
}

impl TestResult {
    pub(super) fn finding(&self) -> Option<&Finding> {
        self.record.findings.first()
    }

    /// Whether this result makes it pointless to run further tests.
    fn ends_all(&self) -> bool {
        matches!(self.verdict, Verdict::Failed | Verdict::Unusable(_))
    }

    fn not_run(case: Case, setup: &Setup) -> TestResult {
        let record = new_record(case, setup);
        let observed = Observations::default();
        TestResult { case, verdict: Verdict::NotRun, attempts: 0, time: Duration::ZERO, record, observed }
    }

    /// Whether the calm test may have failed only because the nodes were named from `n1`. Maelstrom's names once began
    /// there, but now begin with `n0`. A program that relies on that exits at once, or sends messages to `n0`.
    fn suggests_names_from_zero(&self) -> bool {
        let has_exited = match self.finding() {
            Some(finding) => finding.rule == Rule::KeepRunning,
            // An exit before `init_ok` is no finding. It differs from a timeout in that it ends the test quickly.
            None => self.ends_all() && self.observed.kinds.is_empty() && self.time < INIT_TIMEOUT / 2,
        };
        has_exited || self.observed.oddities.unknown_receiver.as_deref() == Some("n0")
    }
}

/// Runs the calm test, and adjusts `setup` to what it reveals: the node names, the rules that can be checked, and the
/// election timeout. Returns a result for each question that it raised, followed by its final result.
pub(super) fn run_calm(setup: &mut Setup, report: &(dyn Fn(&TestResult) + Sync)) -> Vec<TestResult> {
    let machine = RwLock::new(());
    let run_once = |setup: &Setup| run_with_retries(CASES[0], setup, &machine);
    let mut result = run_once(setup);
    if result.suggests_names_from_zero() {
        setup.first_number = 0;
        let with_names_from_zero = run_once(setup);
        // If that doesn't help either, the first failure is the one to report.
        if !with_names_from_zero.ends_all() {
            result = with_names_from_zero;
        }
    }

    // A finding about indexes in a run without faults may just be a numbering that the referee doesn't know. So it is
    // reported as a question, and the test runs again without the checks that raised it.
    let mut results = Vec::new();
    while let Some(finding) = result.record.findings.first_mut()
        && finding.depends_on_numbering
    {
        finding.certain = false;
        let is_about_commit = matches!(finding.rule, Rule::MajorityToCommit | Rule::CommitOwnTerm);
        if is_about_commit && !setup.ignores_commit_index {
            // It may be only `leaderCommit` that is numbered differently, so give up as little as possible first.
            setup.ignores_commit_index = true;
        } else {
            setup.ignored.extend(Rule::ALL.into_iter().filter(|rule| rule.depends_on_numbering()));
        }
        result.verdict = Verdict::Question;
        results.push(result);
        result = run_once(setup);
    }

    if let Some(measured) = result.observed.timeout {
        setup.timeout = measured.max(MIN_TIMEOUT);
    }
    results.push(result);
    results.iter().for_each(report);
    results
}

/// Runs these tests, several at once, until one decides the result. `time` is the duration of the random faults.
/// `report` gets each result as soon as it is known, whereas the returned list is in the order of `cases`.
pub(super) fn run(
    cases: &[Case],
    time: Duration,
    setup: &Setup,
    report: &(dyn Fn(&mut TestResult) + Sync),
) -> Vec<TestResult> {
    let cases = cases.iter().flat_map(|case| case.rounds(time, setup.timeout));
    let queue = Mutex::new(cases.enumerate());
    let results = Mutex::new(BTreeMap::new());
    let machine = RwLock::new(());
    // As part of the `while let` below, this would keep the queue locked during the whole test.
    let take_next = || queue.lock().expect("no test panics").next();
    let work = || {
        while let Some((index, case)) = take_next() {
            let mut result = run_with_retries(case, setup, &machine);
            if result.ends_all() {
                // Only the first finding is reported, even if two tests fail at the same moment.
                let was_already_decided = setup.is_decided.swap(true, Ordering::Relaxed);
                if was_already_decided {
                    result = TestResult::not_run(case, setup);
                }
            }
            report(&mut result);
            results.lock().expect("no test panics").insert(index, result);
        }
    };
    thread::scope(|scope| {
        for _ in 0..AT_ONCE {
            scope.spawn(work);
        }
    });
    results.into_inner().expect("no test panics").into_values().collect()
}

/// Runs a test, and repeats it if it misses its situation. A busy machine can also fake a lack of progress, so that
/// finding is reported only if it occurs a second time, while the test runs alone.
///
/// Every running test holds a read lock on `machine`, so taking the write lock means running alone.
fn run_with_retries(case: Case, setup: &Setup, machine: &RwLock<()>) -> TestResult {
    let max_attempts = if matches!(case.steps, Steps::Calm) { CALM_ATTEMPTS } else { ATTEMPTS };
    let mut was_stuck = false;
    let mut attempts = 0;
    loop {
        attempts += 1;
        let runs_alone = was_stuck || attempts > SHARED_ATTEMPTS;
        let _exclusive_guard = runs_alone.then(|| machine.write());
        let _shared_guard = (!runs_alone).then(|| machine.read());
        let result = TestResult { attempts, ..attempt(case, setup) };

        let is_stuck = result.finding().is_some_and(|finding| finding.rule == Rule::Progress);
        let may_retry_miss = matches!(result.verdict, Verdict::Missed(_)) && attempts < max_attempts;
        if is_stuck && !was_stuck {
            eprintln!("The test {} has made no progress, and runs once more by itself.", case.name);
            was_stuck = true;
        } else if !may_retry_miss {
            return result;
        }
    }
}

fn new_record(case: Case, setup: &Setup) -> Record {
    let names = (0..case.nodes).map(|node| format!("n{}", setup.first_number + node)).collect();
    let CommandLine { options, program } = &setup.command;
    Record::new(case.name, format!("{options} --only {} {program}", case.name), names, setup.dialect.clone())
}

/// Runs a test once, with new processes in a new temporary folder.
fn attempt(case: Case, setup: &Setup) -> TestResult {
    let folder = match tempfile::Builder::new().prefix("raft-playground-test-").tempdir() {
        Ok(folder) => folder,
        Err(error) => {
            let why = format!("no temporary folder can be made ({error}): set TMPDIR to a folder that can be written");
            return TestResult { verdict: Verdict::Unusable(why), ..TestResult::not_run(case, setup) };
        }
    };
    let mut network = Network::new(setup, new_record(case, setup), folder);
    let start = Instant::now();
    let mut measured_timeout = None;
    let end = play(case, &mut network, &mut measured_timeout);
    let end = check_whole_run(&mut network, end);
    let verdict = conclude(&mut network, end);

    let Network { referee, record, oddities, nodes, folder, .. } = network;
    let observed = Observations {
        judged: referee.judged,
        kinds: referee.recognition.requests,
        unknown_types: referee.recognition.unknown.into_keys().map(|unknown| unknown.name).collect(),
        oddities,
        timeout: measured_timeout,
        has_persisted: record.nodes.iter().any(|name| folder.path().join(name).join("persister").exists()),
        output: nodes.iter().map(|node| node.output.last(OUTPUT_LINES)).max_by_key(Vec::len).unwrap_or_default(),
    };
    // The processes must end before their folder is removed.
    drop(nodes);
    TestResult { case, verdict, attempts: 1, time: start.elapsed(), record, observed }
}

/// Starts the nodes and runs the steps of a test. The calm test also sets `measured_timeout`.
fn play(case: Case, network: &mut Network<'_>, measured_timeout: &mut Option<Duration>) -> Result<(), Stop> {
    network.setup.check_cancelled()?;
    let started = network.start_all(&network.all());
    // In later tests, the program has already shown that it can start, so a timeout there is only a missed situation.
    if matches!(case.steps, Steps::Calm) && matches!(started, Err(Stop::Missed(_))) {
        return Err(Stop::Unusable(format!(
            "a node did not answer `init` within {} s: expected a line with `init_ok` on standard output, which is \
             flushed after each line",
            INIT_TIMEOUT.as_secs()
        )));
    }
    started?;
    match case.steps {
        Steps::Calm => *measured_timeout = Some(calm::calm(network)?),
        Steps::Directed(steps) | Steps::Crashing(steps) => steps(network)?,
        Steps::Random(time) => random::random(network, time)?,
    }
    Ok(())
}

/// Applies the rules that concern a run as a whole, and returns the possibly revised `end` of the test.
///
/// The clients' history is checked even if the test stopped early, unless it was cancelled or already has a finding. A
/// lack of progress is the exception: a busy machine can fake that, so a wrong answer takes precedence.
fn check_whole_run(network: &mut Network<'_>, end: Result<(), Stop>) -> Result<(), Stop> {
    let mut count_checks = |rule, count| *network.referee.judged.entry(rule).or_default() += count;
    if end.is_ok() {
        count_checks(Rule::Progress, 1);
        count_checks(Rule::KeepRunning, 1);
    }
    let is_final = match &end {
        Err(Stop::Found(finding)) => finding.rule != Rule::Progress,
        Err(Stop::Cancelled) => true,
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
        HistoryVerdict::Violation(finding) => Err(Stop::Found(finding)),
        HistoryVerdict::Undecided => {
            // A test that stopped early keeps its own reason. One that reached its end must not count as passed.
            end?;
            Err(Stop::Missed("a history that is simple enough to check".to_string()))
        }
    }
}

/// Turns the end of a test into its verdict. A finding is added to the record, with the accused node's last output.
fn conclude(network: &mut Network<'_>, end: Result<(), Stop>) -> Verdict {
    match end {
        Ok(()) => Verdict::Passed,
        // The referee never reports an ignored rule, but an exit or a lack of progress stops a test regardless.
        Err(Stop::Found(finding)) if network.setup.ignored.contains(&finding.rule) => {
            Verdict::Missed(format!("a run that keeps the rule {}", finding.rule.name()))
        }
        Err(Stop::Found(mut finding)) => {
            // What the node prints about this moment may still be in the pipe.
            thread::sleep(Duration::from_millis(20));
            let node = finding.node.as_ref().and_then(|name| network.referee.node(name));
            finding.output = node.map(|node| network.nodes[node].output.last(OUTPUT_LINES)).unwrap_or_default();
            network.record.findings.push(*finding);
            Verdict::Failed
        }
        Err(Stop::Missed(what)) => Verdict::Missed(what),
        Err(Stop::Full) => Verdict::Missed(format!("its end within {MAX_MEGABYTES} MB of messages")),
        Err(Stop::Unusable(why)) => Verdict::Unusable(why),
        Err(Stop::Cancelled) => Verdict::NotRun,
    }
}
