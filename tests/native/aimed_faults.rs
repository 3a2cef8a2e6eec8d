//! The swarm of the command line and the page, whose faults also look at the cluster.

use raft_playground::internals::playground::bugs;
use raft_playground::internals::search::{FailedSeed, Fuzzer, Shrinker, SwarmConfig};
use raft_playground::types::Span;

use crate::common::clusters::{play, protocols, scenario};
use crate::common::settings::settings;

fn config(text: &str) -> SwarmConfig {
    SwarmConfig { settings: settings(text), span: Span::secs(60), invariant: None, randomize: true }
}

/// The failure of a seed, if it has one.
fn run(config: &SwarmConfig, seed: u64) -> Option<FailedSeed> {
    config.start_aimed(seed).expect("valid settings").advance(u64::MAX).expect("the run ends").err()
}

/// Seeds that are known to fail with these settings. They only save time: if the faults change, the search goes on.
const KNOWN_SEEDS: &[(&str, u64)] = &[
    ("bug=pre_vote_answers_dropped", 169),
    ("bug=lease_without_drift_bound", 400),
    ("bug=single_server_before_own_term", 624),
    ("bug=snapshot_overwrites_newer", 35),
    ("bug=late_refusal_confirms_read", 47),
    ("ignore_old_refusals=false", 414),
];

/// A failure among the first 1,000 seeds.
fn failure(text: &str) -> FailedSeed {
    let known = KNOWN_SEEDS.iter().filter(|(known, _)| *known == text).map(|(_, seed)| *seed);
    let config = config(text);
    let failed = known.chain(1..=1_000).find_map(|seed| run(&config, seed));
    failed.unwrap_or_else(|| panic!("no seed up to 1,000 fails with {text}"))
}

#[test]
fn without_bugs_no_seed_fails() {
    for protocol in protocols() {
        let config = config(&format!("protocol={protocol}"));
        for seed in 1..=if protocol == "raft" { 60 } else { 15 } {
            assert_eq!(run(&config, seed).map(|failed| failed.failure), None, "{protocol}, seed {seed}");
        }
    }
}

#[test]
fn leases_stay_within_their_assumptions() {
    let config = config("reads=lease withhold_votes=true num_nodes=3");
    for seed in 1..=40 {
        assert_eq!(run(&config, seed).map(|failed| failed.failure), None, "seed {seed}");
    }
}

#[test]
fn every_bug_of_raft_is_found_within_1000_seeds() {
    for bug in bugs("raft").expect("a protocol") {
        assert_eq!(failure(&format!("bug={}", bug.name)).invariant(), bug.breaks, "{}", bug.name);
    }
}

#[test]
fn the_late_refusal_is_found_if_its_rule_is_off() {
    let failed = failure("ignore_old_refusals=false");
    assert!(["fresh-reads", "linearizability"].contains(&failed.invariant()), "{}", failed.failure);
    play(&scenario(&failed.scenario(Span::secs(60)).to_string()));
}

/// A wiped disk breaks the same guarantee in fewer steps, but that would be the operator's fault.
#[test]
fn the_late_acknowledgement_is_found_if_its_rule_is_off_and_shrinks_to_a_safe_replacement() {
    let failed = failure("ignore_old_acks=false");
    assert_eq!(failed.invariant(), "progress");
    let failing_run = failed.failing_run().expect("an invariant is broken").expect("the replay fails too");
    let mut shrinker = Shrinker::new(failing_run).expect("it fails");
    shrinker.finish();
    let shrunk = shrinker.scenario().to_string();
    assert!([" remove n", "wipe n", " add n"].iter().all(|step| shrunk.contains(step)), "{shrunk}");
    play(&scenario(&shrunk));
}

#[test]
fn the_fuzzer_has_aimed_faults_only_if_asked_and_its_slices_do_not_matter() {
    let expected = failure("bug=late_ack_after_rejoin");
    let (config, seed) = (config("bug=late_ack_after_rejoin"), expected.settings.seed);
    assert!(config.run(seed).expect("valid settings").is_ok(), "planned faults replace no disk");
    let mut fuzzer = Fuzzer::new(config.clone(), seed).and_then(Fuzzer::aimed).expect("valid settings");
    while fuzzer.advance(100).expect("a slice") {}
    assert_eq!(fuzzer.status().found.expect("a failure").seed, Some(seed));
    let mut sliced = config.start_aimed(seed).expect("valid settings");
    assert_eq!(std::iter::repeat_with(|| sliced.advance(7)).flatten().next(), Some(Err(expected)));
}
