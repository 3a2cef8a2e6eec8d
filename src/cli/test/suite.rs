//! The list of tests, and the order in which they run and are repeated.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::atomic::Ordering;
use std::sync::{Mutex, RwLock};
use std::thread;
use std::time::{Duration, Instant};

use super::network::{MAX_MEGABYTES, Network, Oddities};
use super::setup::{Setup, Stop};
use super::steps::START_TIME;
use super::{calm, directed, random};
use crate::referee::{Finding, HistoryVerdict, Kind, Record, Rule, judge_history};

/// Tests mostly wait, so several run at once.
const AT_ONCE: usize = 5;
const ATTEMPTS: u32 = 5;
/// So many attempts run beside other tests. A busy machine may be why a test misses its situation.
const SHARED_ATTEMPTS: u32 = 3;
const OUTPUT_LINES: usize = 15;

#[derive(Clone, Copy)]
enum Steps {
    Calm,
    Directed(fn(&mut Network<'_>) -> Result<(), Stop>),
    Crashing(fn(&mut Network<'_>) -> Result<(), Stop>),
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

    /// Random faults run in rounds of three and of five nodes, so that a run stays small enough to be saved.
    fn rounds(self, time: Duration, timeout: Duration) -> Vec<Case> {
        let Steps::Random(_) = self.steps else { return vec![self] };
        let longest = (timeout * 20).max(Duration::from_secs(10));
        let count = u32::try_from(time.as_millis().div_ceil(longest.as_millis())).unwrap_or(u32::MAX);
        let pair = |_| [3, 5].map(|nodes| Case { nodes, steps: Steps::Random(time / count), ..self });
        (0..count).flat_map(pair).collect()
    }
}

#[derive(Clone, PartialEq, Eq)]
pub(super) enum Verdict {
    Passed,
    Failed,
    /// It has a finding that is not certain.
    Question,
    /// It missed its situation; the text says what it waited for.
    Missed(String),
    Unusable(String),
    NotRun,
}

/// The last attempt of a test.
pub(super) struct Outcome {
    pub(super) case: Case,
    pub(super) verdict: Verdict,
    pub(super) attempts: u32,
    pub(super) time: Duration,
    /// Without events if it will not be saved.
    pub(super) record: Record,
    pub(super) seen: Seen,
}

/// What the referee and the network saw besides findings.
#[derive(Default)]
pub(super) struct Seen {
    pub(super) judged: BTreeMap<Rule, u64>,
    pub(super) kinds: BTreeSet<Kind>,
    pub(super) unknown_types: BTreeSet<String>,
    pub(super) oddities: Oddities,
    pub(super) timeout: Option<Duration>,
    /// Whether the adapter for Go has stored a node's state.
    pub(super) has_persisted: bool,
    /// The last lines of the node that printed the most.
    pub(super) output: Vec<String>,
}

impl Outcome {
    pub(super) fn finding(&self) -> Option<&Finding> {
        self.record.findings.first()
    }

    pub(super) fn ends_all(&self) -> bool {
        matches!(self.verdict, Verdict::Failed | Verdict::Unusable(_))
    }

    pub(super) fn not_run(case: Case, setup: &Setup) -> Outcome {
        let record = new_record(case, setup);
        let seen = Seen::default();
        Outcome { case, verdict: Verdict::NotRun, attempts: 0, time: Duration::ZERO, record, seen }
    }
}

/// Runs the first test, and learns from it how to run the others.
pub(super) fn run_calm(setup: &mut Setup, report: &(dyn Fn(&Outcome) + Sync)) -> Vec<Outcome> {
    let alone = RwLock::new(());
    let mut outcome = repeat(CASES[0], setup, &alone);
    // Maelstrom's names once began with n1, and now begin with n0. Some programs compute with them, and end at once.
    let has_ended = match outcome.finding() {
        Some(finding) => finding.rule == Rule::KeepRunning,
        None => outcome.ends_all() && outcome.seen.kinds.is_empty() && outcome.time < START_TIME / 2,
    };
    if has_ended || outcome.seen.oddities.stranger.as_deref() == Some("n0") {
        setup.first_number = 0;
        outcome = Some(repeat(CASES[0], setup, &alone)).filter(|second| !second.ends_all()).unwrap_or(outcome);
    }
    let mut outcomes = Vec::new();
    while let Some(finding) = outcome.record.findings.first_mut().filter(|finding| finding.depends_on_numbering) {
        // What goes wrong without faults may be a way to number entries that the referee does not know.
        finding.certain = false;
        outcome.verdict = Verdict::Question;
        if matches!(finding.rule, Rule::MajorityToCommit | Rule::CommitOwnTerm) && !setup.ignores_commit_index {
            setup.ignores_commit_index = true;
        } else {
            setup.ignored.extend(Rule::ALL.into_iter().filter(|rule| rule.depends_on_numbering()));
        }
        outcomes.push(std::mem::replace(&mut outcome, repeat(CASES[0], setup, &alone)));
    }
    setup.timeout = outcome.seen.timeout.map_or(setup.timeout, |timeout| timeout.max(Duration::from_millis(100)));
    outcomes.push(outcome);
    outcomes.iter().for_each(report);
    outcomes
}

/// Runs these tests until one decides the result. `time` is that of the random faults.
pub(super) fn run(
    cases: &[Case],
    time: Duration,
    setup: &Setup,
    report: &(dyn Fn(&mut Outcome) + Sync),
) -> Vec<Outcome> {
    let cases = cases.iter().flat_map(|case| case.rounds(time, setup.timeout));
    let queue = Mutex::new(cases.enumerate());
    let outcomes = Mutex::new(BTreeMap::new());
    let alone = RwLock::new(());
    let next = || queue.lock().expect("no test panics").next();
    let work = || {
        while let Some((place, case)) = next() {
            let mut outcome = repeat(case, setup, &alone);
            // Only the first finding is reported, also if two tests fail at the same moment.
            if outcome.ends_all() && setup.is_decided.swap(true, Ordering::Relaxed) {
                outcome = Outcome::not_run(case, setup);
            }
            report(&mut outcome);
            outcomes.lock().expect("no test panics").insert(place, outcome);
        }
    };
    thread::scope(|scope| (0..AT_ONCE).for_each(|_| drop(scope.spawn(work))));
    outcomes.into_inner().expect("no test panics").into_values().collect()
}

/// Repeats a test that misses its situation. A busy machine can also fake a lack of progress, so that must occur twice.
fn repeat(case: Case, setup: &Setup, alone: &RwLock<()>) -> Outcome {
    let mut was_stuck = false;
    for attempts in 1.. {
        let is_alone = was_stuck || attempts > SHARED_ATTEMPTS;
        let _turn = (is_alone.then(|| alone.write()), (!is_alone).then(|| alone.read()));
        let outcome = Outcome { attempts, ..attempt(case, setup) };
        let is_stuck = outcome.finding().is_some_and(|finding| finding.rule == Rule::Progress);
        let is_missed = matches!(outcome.verdict, Verdict::Missed(_));
        let most = if matches!(case.steps, Steps::Calm) { 2 } else { ATTEMPTS };
        if !(is_stuck && !was_stuck || is_missed && attempts < most) {
            return outcome;
        }
        if is_stuck {
            eprintln!("The test {} has made no progress, and runs once more by itself.", case.name);
        }
        was_stuck |= is_stuck;
    }
    unreachable!("the attempts are limited")
}

fn new_record(case: Case, setup: &Setup) -> Record {
    let names = (0..case.nodes).map(|node| format!("n{}", setup.first_number + node)).collect();
    let [before, after] = &setup.command;
    Record::new(case.name, format!("{before} --only {} {after}", case.name), names, setup.dialect.clone())
}

fn attempt(case: Case, setup: &Setup) -> Outcome {
    let mut outcome = Outcome::not_run(case, setup);
    let folder = match tempfile::Builder::new().prefix("raft-playground-test-").tempdir() {
        Ok(folder) => folder,
        Err(error) => {
            let why = format!("no temporary folder can be made ({error}): set TMPDIR to a folder that can be written");
            return Outcome { verdict: Verdict::Unusable(why), ..outcome };
        }
    };
    let mut network = Network::new(setup, outcome.record, folder);
    let start = Instant::now();
    let end = setup.check_cancelled().and_then(|()| play(case, &mut network, &mut outcome.seen));
    let verdict = match judge_clients(&mut network, end) {
        Ok(()) => Verdict::Passed,
        Err(Stop::Found(finding)) if setup.ignored.contains(&finding.rule) => {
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
    };
    let Network { referee, record, oddities, nodes, folder, .. } = network;
    let seen = Seen {
        judged: referee.judged,
        kinds: referee.recognition.requests,
        unknown_types: referee.recognition.unknown.into_keys().map(|unknown| unknown.name).collect(),
        oddities,
        has_persisted: record.nodes.iter().any(|name| folder.path().join(name).join("persister").exists()),
        output: nodes.iter().map(|node| node.output.last(OUTPUT_LINES)).max_by_key(Vec::len).unwrap_or_default(),
        ..outcome.seen
    };
    // The processes end before their folder is removed.
    drop(nodes);
    Outcome { case, verdict, attempts: 1, time: start.elapsed(), record, seen }
}

fn play(case: Case, network: &mut Network<'_>, seen: &mut Seen) -> Result<(), Stop> {
    let started = network.start_all(&network.all());
    match (case.steps, started) {
        (Steps::Calm, Err(Stop::Missed(_))) => Err(Stop::Unusable(format!(
            "a node did not answer `init` within {} s: expected a line with `init_ok` on standard output, which is \
             flushed after each line",
            START_TIME.as_secs()
        ))),
        (_, Err(stop)) => Err(stop),
        (Steps::Calm, _) => calm::calm(network).map(|timeout| seen.timeout = Some(timeout)),
        (Steps::Directed(steps) | Steps::Crashing(steps), _) => steps(network),
        (Steps::Random(time), _) => random::random(network, time),
    }
}

/// The answers that clients got count also in a test that did not reach its end.
fn judge_clients(network: &mut Network<'_>, end: Result<(), Stop>) -> Result<(), Stop> {
    let is_decided = match &end {
        Err(Stop::Found(finding)) => finding.rule != Rule::Progress,
        other => matches!(other, Err(Stop::Cancelled)),
    };
    let mut count = |rule, count| *network.referee.judged.entry(rule).or_default() += count;
    if end.is_ok() {
        count(Rule::Progress, 1);
        count(Rule::KeepRunning, 1);
    }
    if is_decided || network.setup.ignored.contains(&Rule::Linearizable) {
        return end;
    }
    match judge_history(&network.record.nodes, &network.record.events) {
        HistoryVerdict::Linearizable { answers } => count(Rule::Linearizable, answers),
        HistoryVerdict::Violation(finding) => return Err(Stop::Found(finding)),
        HistoryVerdict::Undecided => {
            return end.and(Err(Stop::Missed("a history that is simple enough to check".to_string())));
        }
    }
    end
}
