//! Swarms: one cluster per seed, with random settings and random faults.

use raft_playground::internals::drive::fault_run::Failed;
use raft_playground::internals::methods::*;
use raft_playground::internals::search::{FailedSeed, SwarmConfig};
use raft_playground::playground::settings::Settings;
use raft_playground::types::Span;

use crate::common::clusters::{play, protocols, scenario};
use crate::common::settings::settings;

fn config(text: &str) -> SwarmConfig {
    SwarmConfig { settings: settings(text), span: Span::secs(60), invariant: None, randomize: true }
}

/// The first failure.
fn first_failure(config: &SwarmConfig, seeds: u64) -> FailedSeed {
    let failed = (1..=seeds).find_map(|seed| config.run(seed).expect("valid settings").err());
    failed.unwrap_or_else(|| panic!("none of {seeds} seeds fails with {}", config.settings))
}

/// Checks that a failure can be repeated as a scenario.
fn replay(failed: &FailedSeed, span: Span) {
    play(&scenario(&failed.scenario(span).to_string()));
}

// ------------------------------------------------------------------------------------------------ random settings

#[test]
fn settings_are_random_unless_they_are_given() {
    let config = config("num_nodes=4 window=7 network.loss=3%");
    let drawn: Vec<Settings> = (1..=60).map(|seed| config.draw(seed).expect("valid settings").0).collect();
    for settings in &drawn {
        assert_eq!(settings.chosen("num_nodes"), Some(4));
        assert!(settings.options.contains(&("window", "7".to_string())), "{settings}");
        assert_eq!(settings.environment.loss.map(|loss| loss.to_string()), Some("3%".to_string()));
    }
    let has_option = |settings: &Settings, name: &str| settings.options.iter().any(|(known, _)| *known == name);
    let check = |name: &str, is_set: &dyn Fn(&Settings) -> bool| {
        let count = drawn.iter().filter(|settings| is_set(settings)).count();
        assert!((5..=55).contains(&count), "{name}: {count} of 60");
    };
    check("pre_vote", &|settings| has_option(settings, "pre_vote"));
    check("snapshot_every", &|settings| has_option(settings, "snapshot_every"));
    check("slow disks", &|settings| settings.environment.disk.is_some());
    check("duplication", &|settings| settings.environment.duplication.is_some());
    check("five clients", &|settings| settings.chosen("num_clients") == Some(5));
    assert_eq!(config.draw(7), config.draw(7));
}

// ------------------------------------------------------------------------------------------------ without bugs

#[test]
fn without_bugs_no_seed_fails() {
    for protocol in protocols() {
        let seeds = if protocol == "raft" { 60 } else { 20 };
        let config = config(&format!("protocol={protocol}"));
        let (mut steps, mut recovered) = (0, 0);
        for seed in 1..=seeds {
            match config.run(seed).expect("valid settings") {
                Ok(passed) => {
                    steps += passed.steps;
                    recovered += u64::from(passed.recovery > Span::ZERO);
                }
                Err(failed) => panic!("{protocol}, seed {seed}: {}", failed.failure),
            }
        }
        let is_busy = steps > seeds * 2_000 && recovered > seeds / 4;
        assert!(is_busy, "{protocol}: only {steps} steps, and only {recovered} clusters had to recover");
    }
}

/// The swarm uses such clusters to find bugs that affect liveness. They must not fail without a bug.
#[test]
fn a_cluster_with_one_fast_clock_makes_progress() {
    let config = config("election=150ms..155ms network.latency=1ms clocks.n1=+20%");
    for seed in 1..=60 {
        let result = config.run(seed).expect("valid settings");
        assert!(result.is_ok(), "seed {seed}: {}", result.expect_err("it failed").failure);
    }
}

// --------------------------------------------------------------------------------------------- bugs that stop progress

#[test]
fn a_cluster_that_never_recovers_breaks_liveness() {
    for bug in ["timer_reset_on_any_rpc", "pre_vote_answers_dropped"] {
        let failed = first_failure(&config(&format!("bug={bug}")), 1_000);
        assert!(matches!(&failed.failure, Failed::Stuck { .. }), "{bug}: {}", failed.failure);
        assert_eq!(failed.invariant(), "liveness");
        let run = failed.failing_run().expect("the bug is the cause").expect("the replay fails too");
        assert_eq!(run.invariant, "liveness");
        replay(&failed, Span::secs(60));
    }
}

#[test]
fn a_deadlock_during_a_partial_partition_is_found() {
    let raft = {
        let mut settings = settings("num_nodes=5 num_clients=1 preset=practice bug=priority_never_decays");
        settings.set("priority", "n1=2 n2=2").expect("a valid setting");
        settings
    };
    let multi_paxos = settings("protocol=multi_paxos bug=lead_without_quorum");
    for (settings, expected) in [(raft, "no node leads, though n"), (multi_paxos, ", though leader ")] {
        let config = SwarmConfig { settings, span: Span::secs(1), ..config("") };
        let is_deadlock = |failure: &Failed| {
            let has_majority = matches!(failure, Failed::Stuck { what, .. } if what.able_node.is_some());
            has_majority && failure.to_string().contains(expected)
        };
        let mut failures = (1..=500).filter_map(|seed| config.run(seed).expect("valid settings").err());
        let failed = failures.find(|failed| is_deadlock(&failed.failure));
        let failed = failed.unwrap_or_else(|| panic!("no deadlock with {}", config.settings));
        replay(&failed, config.span);
    }
}

// ------------------------------------------------------------------------------------------------ slices

#[test]
fn a_run_in_slices_gives_the_same_failure() {
    let config = config("bug=half_quorum");
    let whole = first_failure(&config, 20);
    let mut run = config.start(whole.settings.seed).expect("valid settings");
    let result = std::iter::repeat_with(|| run.advance(100))
        .find_map(|result| result)
        .expect("the run ends")
        .expect_err("the run fails");
    assert_eq!(result, whole);
    let failing_run = whole.failing_run().expect("an invariant is broken").expect("the replay fails too");
    assert!(failing_run.actions.len() > 5);
}
