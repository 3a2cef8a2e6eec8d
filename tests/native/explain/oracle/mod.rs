//! Checks what "Why?" says as the invariants check the core: asks every question at random moments of runs with random
//! faults, and compares each claim with the state of the cluster, with its past, and with the rest of the run.
//!
//! `CLAIMS=500000 cargo test --test native oracle -- --nocapture` checks so many claims for each protocol, and
//! `FIRST_SEED=7` begins with that seed.

mod history;
mod judge;
mod states;
mod stretches;

use std::collections::BTreeMap;

use raft_playground::playground::explain::Answer;
use raft_playground::protocol::Protocol;
use raft_playground::protocols::multi_paxos::MultiPaxos;
use raft_playground::raft::Raft;
use raft_playground::rng::{Purpose, Rng};
use raft_playground::sim::faults::{self, FaultConfig};
use raft_playground::types::{Span, Time};

use crate::common::clusters::cluster;
use crate::common::sources::read_files;
use history::History;
use judge::Judge;

const LENGTH: Span = Span::secs(3);
const MOMENTS: u64 = 8;

/// Settings under which requests wait for other reasons, entries stay uncommitted for long, or no leader lasts.
const RAFT: &[&str] = &[
    "num_nodes=5 noop=false",
    "num_nodes=3 preset=practice uncommitted_bytes=40",
    "num_nodes=3",
    "num_nodes=5 reads=follower forwarding=true snapshot_every=7",
    "num_nodes=4 reads=index noop=false election=30ms..60ms heartbeat=25ms",
    "num_nodes=5 preset=practice reads=lease",
    "num_nodes=3 sessions=false election=150ms..155ms heartbeat=145ms",
];
const PAXOS: &[&str] = &[
    "protocol=multi_paxos num_leaders=2",
    "protocol=multi_paxos num_leaders=3 num_acceptors=5",
    "protocol=multi_paxos",
];

/// What the guarantees assume not to happen. One run in three has one of these.
const RAFT_BREACHES: &[&[&str]] = &[
    &["crash follower", "wipe n1", "wipe n2", "wipe n3", "resume"],
    &["crash n1", "crash n2", "crash n3", "wipe n1", "wipe n2", "wipe n3", "resume"],
    &["tell n2 force-new-cluster"],
    &["set own_term_only false"],
    &["set bug skip_up_to_date"],
];
const PAXOS_BREACHES: &[&[&str]] =
    &[&["crash n1", "crash n2", "wipe n1", "wipe n2", "resume"], &["set bug ignore_phase_1"]];

fn number(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().expect("a number"))
}

/// Every question that makes sense at this moment.
fn questions(history: &History, draw: &mut dyn FnMut(u64) -> u64) -> Vec<String> {
    let view = history.run.view(None);
    let mut all: Vec<String> = ["leader", "changes", "elections", "violation"].map(String::from).into();
    for slot in [1 + draw(view.last_slot + 1), view.committed.max(1), view.committed + 1, view.last_slot + 1] {
        all.push(format!("entry {slot}"));
    }
    for card in &view.nodes {
        let (id, last) = (card.id, card.node.last_slot);
        all.extend([format!("node {id}"), format!("refusal {id}"), format!("entry {id} {}", last.max(1))]);
        all.push(format!("entry {id} {}", card.node.committed + 1));
    }
    for client in &view.clients {
        all.push(format!("client {}", client.id));
        all.extend(client.last.iter().map(|last| format!("request {}#{}", client.id, 1 + draw(last.seq))));
    }
    all.extend(view.messages.iter().filter(|_| draw(4) == 0).map(|message| format!("message {}", message.id)));
    all.extend(history.last_arrival.iter().map(|id| format!("message {id}")));
    all.sort();
    all.dedup();
    all
}

/// By the kind of claim: how many were checked, and the first false one.
#[derive(Default)]
struct Results {
    counts: BTreeMap<&'static str, u64>,
    faults: BTreeMap<&'static str, String>,
}

fn check_run<P: Protocol>(seed: u64, settings: &[&str], breaches: &[&[&str]], results: &mut Results) {
    let mut drawn = 0;
    let mut draw = |bound: u64| {
        drawn += 1;
        Rng::new(seed).below(Purpose::Fault, [u64::MAX, drawn], bound)
    };
    let pick = |from: usize, number: u64| usize::try_from(number).expect("a small number") % from;
    let settings = format!("{} seed={seed} num_clients=3", settings[pick(settings.len(), seed)]);
    let mut history = History::new::<P>(cluster(&settings));
    let nodes = u8::try_from(history.run.view(None).nodes.len()).expect("a small cluster");
    let faults = if seed.is_multiple_of(2) { FaultConfig::all() } else { FaultConfig::random(seed, &[]).rapid() };
    let plan = faults::plan_with::<P>(seed, nodes, Time::START + LENGTH, &faults);
    // None stands for a moment at which the questions are asked.
    let mut plan: Vec<(Time, Option<String>)> =
        plan.into_iter().map(|(at, step)| (at, Some(step.to_string()))).collect();
    // Random faults seldom last long enough for a stale leader to fall far behind.
    if seed % 4 == 2 {
        let steps = ["isolate leader", "crash leader", "resume", "heal", "crash leader", "isolate leader"];
        plan = (1..)
            .zip(steps)
            .map(|(turn, step)| (Time(turn * 400_000 + draw(300_000)), Some(step.to_string())))
            .collect();
    }
    plan.push((Time::START, Some("traffic on".to_string())));
    if seed % 3 == 1 {
        let at = Time(draw(LENGTH.0 / 2));
        plan.extend(breaches[pick(breaches.len(), seed / 3)].iter().map(|step| (at, Some(step.to_string()))));
    }
    plan.extend((0..MOMENTS).map(|_| (Time(draw(LENGTH.0)), None)));
    plan.push((Time::START + LENGTH + Span::secs(draw(4)), None));
    plan.sort_by_key(|(at, _)| *at);
    for (at, step) in plan {
        history.advance_to(at);
        if let Some(step) = step {
            history.apply(&step);
            continue;
        }
        history.check_promises();
        let explanations = history.run.explanations().expect("a run repeats");
        let answers: Vec<_> = questions(&history, &mut draw)
            .iter()
            .map(|question| explanations.facts(question).expect(question))
            .collect();
        for answer in answers {
            answer.claims.iter().for_each(|claim| *results.counts.entry(claim.kind).or_default() += 1);
            for (kind, why) in Judge::new(&mut history, &answer).faults() {
                let (Answer { question, moment, .. }, all) = (&answer.answer, super::sentences(&answer.answer));
                results
                    .faults
                    .entry(kind)
                    .or_insert_with(|| format!("{settings}, `{question}` at {moment}: {why}\n{all}"));
            }
        }
    }
}

fn check<P: Protocol>(settings: &[&str], breaches: &[&[&str]], claims: u64, expected: &[&str]) {
    let (mut results, wanted, mut runs) = (Results::default(), number("CLAIMS", claims), 0);
    while results.counts.values().sum::<u64>() < wanted {
        check_run::<P>(number("FIRST_SEED", 0) + runs, settings, breaches, &mut results);
        runs += 1;
    }
    let Results { counts, faults } = results;
    println!("{runs} runs, {} claims: {counts:?}", counts.values().sum::<u64>());
    assert!(faults.is_empty(), "{}", Vec::from_iter(faults.into_values()).join("\n"));
    let missing: Vec<_> = expected.iter().filter(|kind| !counts.contains_key(*kind)).collect();
    assert!(missing.is_empty() || wanted < claims, "no answer had {missing:?}");
}

#[test]
fn every_claim_about_raft_is_true() {
    let expected = [
        "never-overwritten",
        "can-be-overwritten",
        "superseded",
        "commit-unknown",
        "data-lost",
        "challenges",
        "read-unconfirmed",
    ];
    check::<Raft>(RAFT, RAFT_BREACHES, 12_000, &expected);
}

#[test]
fn every_claim_about_multi_paxos_is_true() {
    let expected = ["never-overwritten", "can-be-overwritten", "accepts-missing", "data-lost"];
    check::<MultiPaxos>(PAXOS, PAXOS_BREACHES, 3_000, &expected);
}

#[test]
fn the_oracle_knows_every_kind_of_claim() {
    let oracle = [include_str!("judge.rs"), include_str!("states.rs"), include_str!("stretches.rs")].concat();
    // A question to a learner states its own condition.
    for (file, source) in
        read_files("src", ".rs").iter().filter(|(file, _)| file != "scenario/ask.rs" && !file.contains("/experiments/"))
    {
        for kind in
            source.split("claim!(").skip(1).filter_map(|rest| rest.trim_start().strip_prefix('"')?.split('"').next())
        {
            assert!(oracle.contains(&format!("\"{kind}\"")), "{file}: nothing checks the claim `{kind}`");
        }
    }
}
