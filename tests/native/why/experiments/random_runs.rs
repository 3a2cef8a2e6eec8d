//! The judge checks the answers about random runs.
//!
//! `SEEDS=100 FIRST_SEED=1000 cargo test --test native random_runs` tries so many runs of each protocol.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::internals::methods::*;
use raft_playground::internals::sim::faults;
use raft_playground::types::{Span, Time};
use rayon::prelude::*;

use super::judge::{Baseline, Check, flaws, kinds_in, report};
use super::patterns::{Cast, FIRST_LEADER, Line, TypedStep, expand, number_from_env, scenario_file, size_pattern};
use super::trace::{Pace, Trace};
use crate::common::clusters::protocols;
use crate::common::random::Random;
use crate::common::settings::settings;

/// `patterns.rs` explains the notation.
const SETTINGS: &str = "seed={1..999999} num_clients={2|3} traffic={true|true|false} overwrite={true|false}";
const RAFT_SETTINGS: &str = "preset={paper|practice} {||reads=index|reads=follower|reads=lease|reads=local} \
                             {|snapshot_every={5..20} snapshot_keep={0|3} chunk={16|128}} {||window=1 batch=1}";

/// What can happen to any protocol. A repair that is due after the question leaves its fault in force.
const EPISODES: &[&str] = &[
    "0 crash @L; {100..2500} resume",
    "0 crash @F; {0..300} crash $G; {200..2500} restart $F",
    "0 pause {@L|@F}; {100..2500} resume",
    "0 isolate {@L|@F}; {200..2500} heal",
    "0 partition $F $G | $REST; {200..2500} heal",
    "0 cut {@L->@F|@F->@L|$L->c1|c2--$X}; {200..2500} heal",
    "0 {loss all {5..70}%|duplication all 50%|reordering all 50%}; {200..2500} loss all 0%",
    "0 latency {all|c1--$L|$L--$F} {40..400}ms; {200..2500} latency all 10ms..20ms",
    "0 disk {all|@L|@F} {{5..600}ms|{1..20}s}; {200..2500} disk all 0ms",
    "0 drift $X {+|-}{5..70}%",
    "0 put c1 x {1..9} to $L; 1 drop {c1->$L|$L->c1|$L->$F}",
    "0 put c2 x {1..9}; {50..600} get c1 x to $X",
    "0 crash $X; 5 wipe $X; {10..300} restart $X",
    "0 timeout {@F|$X}",
];

const RAFT_EPISODES: &[&str] = &[
    "0 start $N; {10..2500} tell @L {add|learn} $N",
    "0 start $N; 10 tell @L {add|learn} $N; {20..400} {cut $N->$L|crash $N}",
    "0 tell @L remove {$F|$L}; {300..2500} tell leader add $F",
    "0 start $N; 10 tell @L members $L $F $N{| stay| learners $G}",
    "0 tell {@L transfer $F|@L compact|@F campaign}",
    "0 crash @F; {600..1500} resume",
    "0 get c1 {a|x} to $X by {local|lease|follower|index}",
    "0 set {sessions false|heartbeat 400ms|pre_vote true|election 1s..2s $X}",
];

/// A run at the moment of its questions.
struct RandomRun {
    trace: Trace,
    typed: Vec<TypedStep>,
}

impl RandomRun {
    fn draw(protocol: &str, seed: u64, random: &mut Random) -> RandomRun {
        let is_raft = protocol == "raft";
        let own_settings = if is_raft { RAFT_SETTINGS } else { "" };
        let text = expand(&format!("protocol={protocol} {} {SETTINGS} {own_settings}", size_pattern(protocol)), random);
        let mut trace = Trace::start(&settings(&text), Pace::Never);
        let length = 500 + random.below(2500);
        let end = FIRST_LEADER + Span::millis(length as u64);

        let mut lines = Vec::new();
        let mut cast = Cast::of(&text);
        let episodes = [EPISODES, if is_raft { RAFT_EPISODES } else { &[] }].concat();
        for _ in 0..2 + random.below(5) {
            cast.shuffle(random);
            let onset = FIRST_LEADER + Span::millis(random.below(length) as u64);
            lines.extend(cast.lines(random.choose(&episodes), onset, random));
        }
        if seed % 4 == 3 {
            lines.extend(storm(&trace, seed, end));
        }
        lines.sort_by_key(|line| line.at);
        let due = lines.iter().filter_map(|line| Some((line.at.filter(|at| *at < end)?, &line.step)));
        let typed = due.filter_map(|(at, step)| trace.take(at, step)).collect();
        trace.run_until(end);
        RandomRun { trace, typed }
    }

    /// About the cluster, every node, every client, and some earlier requests: the slowest ones and any one.
    fn questions(&self, random: &mut Random) -> Vec<String> {
        let view = self.trace.run.view(None);
        let mut questions = Vec::from(["leader", "changes", "violation"].map(String::from));
        questions.extend(view.nodes.iter().map(|card| format!("node {}", card.id)));
        questions.extend(view.clients.iter().map(|card| format!("client {}", card.id)));
        let node = view.nodes[random.below(view.nodes.len())].id;
        questions.push(format!("entry {node} {}", view.committed.max(1)));

        let mut requests = self.trace.run.requests();
        requests.retain(|request| request.ended.is_some());
        requests.sort_by_key(|request| request.ended.map(|ended| ended.at.since(request.asked.at)));
        let mut chosen: Vec<_> = requests.iter().rev().take(2).collect();
        chosen.extend(requests.iter().find(|request| self.trace.is_stale(request)));
        chosen.extend(requests.get(random.below(requests.len().max(1))));
        questions.extend(chosen.iter().map(|request| format!("request {}#{}", request.client, request.seq)));
        questions
    }
}

/// The faults of a swarm, 3 to 30 in a second, without their final repair.
fn storm(trace: &Trace, seed: u64, end: Time) -> Vec<Line> {
    let nodes = u8::try_from(trace.run.view(None).nodes.len()).expect("a small cluster");
    let plan = faults::plan_without_admin(seed, nodes, end);
    plan.into_iter().map(|(at, step)| Line { at: Some(at), step: step.to_string() }).collect()
}

/// What the judge has found in the answers about one run.
#[derive(Default)]
struct Findings {
    kinds: BTreeSet<String>,
    failed: Vec<Check>,
    reports: Vec<String>,
}

fn examine(protocol: &str, seed: u64) -> Findings {
    let mut random = Random::new(seed * 100 + protocol.len() as u64);
    let drawn = RandomRun::draw(protocol, seed, &mut random);
    let run = &drawn.trace.run;
    let baseline = Baseline::of(run, Some(&drawn.typed));
    let explanations = run.explanations().expect("a run repeats");
    let mut findings = Findings::default();
    for question in drawn.questions(&mut random) {
        let answer = explanations.explain(&question).expect(&question);
        findings.kinds.extend(kinds_in(&answer));
        let flaws = flaws(&baseline, &question, &answer);
        if !flaws.is_empty() {
            let file = scenario_file(run, &drawn.typed);
            findings.failed.extend(flaws.iter().map(|flaw| flaw.check));
            findings.reports.push(format!("# Seed {seed} of this test\n{file}{}", report(&question, &answer, &flaws)));
        }
    }
    findings
}

#[test]
fn experiments_are_true_in_runs_with_random_faults_of_every_protocol() {
    let first_seed = number_from_env("FIRST_SEED", 0);
    let seeds = number_from_env("SEEDS", 4);
    let mut failures: BTreeMap<Check, usize> = BTreeMap::new();
    let mut without_cause = Vec::new();
    for protocol in protocols() {
        // Only Raft has members, snapshots, presets and ways to read.
        let count = if protocol == "raft" { 3 * seeds } else { seeds };
        let all: Vec<Findings> =
            (first_seed..first_seed + count).into_par_iter().map(|it| examine(protocol, it)).collect();
        for findings in &all {
            findings.reports.iter().for_each(|report| println!("{report}"));
            findings.failed.iter().for_each(|check| *failures.entry(*check).or_default() += 1);
        }
        if !all.iter().flat_map(|findings| &findings.kinds).any(|kind| kind.starts_with("cause-")) {
            without_cause.push(protocol);
        }
    }
    assert!(failures.is_empty(), "these checks failed so often: {failures:?}");
    assert!(without_cause.is_empty(), "no answer had a cause for {without_cause:?}");
}
