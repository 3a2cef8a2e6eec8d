//! Runs with random faults: no invariant breaks while the faults last, and the cluster recovers after them.
//!
//! Each test runs a few seeds. `raft-playground swarm --plain --seeds 1..1001` runs more.

use raft_playground::internals::drive::fault_run::{self, Passed};
use raft_playground::internals::methods::*;
use raft_playground::internals::search::SwarmConfig;
use raft_playground::internals::sim::Setup;
use raft_playground::protocol::{FromSizes, Protocol};
use raft_playground::protocols::multi_paxos::MultiPaxos;
use raft_playground::protocols::single_server::SingleServer;
use raft_playground::raft::Raft;
use raft_playground::types::Span;

use crate::common::settings::settings;

const MINUTE: Span = Span::secs(60);

/// Runs the seeds from 1 to `seeds` for a minute. None of them may fail.
fn check<P: Protocol>(seeds: u64, text: &str) -> Vec<Passed>
where
    P::Config: FromSizes,
{
    let run = |seed: u64| {
        let setup: Setup<P> = settings(&format!("{text} seed={seed}")).setup().expect("valid settings");
        fault_run::run(setup, MINUTE).unwrap_or_else(|failed| {
            let options: String = text.split_whitespace().map(|pair| format!(" --set {pair}")).collect();
            let command = format!("raft-playground swarm --plain --seeds {seed}..{} --for {MINUTE}{options}", seed + 1);
            panic!("seed {seed}: {failed}\nrepeat it with: {command}")
        })
    };
    let passed: Vec<Passed> = (1..=seeds).map(run).collect();
    assert!(passed.iter().all(|run| run.faults > 50 && run.answered >= 3), "too few faults or answers: {passed:?}");
    passed
}

#[test]
fn five_raft_nodes_keep_all_invariants() {
    check::<Raft>(40, "");
}

#[test]
fn raft_clusters_of_other_sizes_keep_all_invariants() {
    for nodes in [1, 2, 3, 4, 6, 7, 8, 9] {
        check::<Raft>(6, &format!("num_nodes={nodes}"));
    }
}

#[test]
fn raft_keeps_all_invariants_without_the_noop_of_a_new_leader() {
    check::<Raft>(15, "noop=false");
}

/// The options that production clusters use, and slow disks.
const PRACTICE: &str = "preset=practice disk.all=0ms..20ms";

#[test]
fn raft_keeps_all_invariants_with_the_options_of_production_clusters() {
    check::<Raft>(60, PRACTICE);
    for nodes in [1, 2, 3, 4, 7, 9] {
        check::<Raft>(10, &format!("{PRACTICE} num_nodes={nodes}"));
    }
}

/// Faults change the speed of clocks by up to 20%.
const LEASE: &str = "reads=lease drift_bound=20%";

#[test]
fn lease_reads_are_fresh_while_clocks_drift_within_the_bound() {
    check::<Raft>(60, &format!("{PRACTICE} {LEASE}"));
    check::<Raft>(30, &format!("{LEASE} withhold_votes=true"));
}

#[test]
fn multi_paxos_keeps_all_invariants() {
    check::<MultiPaxos>(15, "protocol=multi_paxos");
    check::<MultiPaxos>(15, "protocol=multi_paxos num_leaders=3");
}

#[test]
fn a_single_server_keeps_all_invariants() {
    check::<SingleServer>(15, "protocol=single_server");
}

#[test]
fn the_same_seed_gives_the_same_run() {
    let [first, second] = [(); 2].map(|()| check::<Raft>(3, ""));
    assert_eq!(first, second);
    assert_ne!(first[0].hash, first[1].hash, "another seed gives another run");
}

// ------------------------------------------------------------------------------------------------ linearizability

/// How many of 20 runs have answers to clients that are not linearizable.
fn count_not_linearizable(text: &str) -> usize {
    let invariant = Some("linearizability".to_string());
    let config = SwarmConfig { settings: settings(text), span: Span::secs(30), invariant, randomize: false };
    (1..=20).filter(|seed| config.run(*seed).expect("valid settings").is_err()).count()
}

#[test]
fn the_answers_to_clients_alone_reveal_bugs() {
    for (options, bug) in [("reads=index num_nodes=3", "local_read"), ("num_nodes=3", "no_sessions")] {
        assert!(count_not_linearizable(&format!("{options} bug={bug}")) > 0, "{bug}");
        assert_eq!(count_not_linearizable(options), 0, "without {bug}");
    }
}

/// If you choose stale reads or turn sessions off, the answers need not be linearizable.
#[test]
fn options_without_linearizability_are_not_reported_as_bugs() {
    for options in ["reads=local num_nodes=3", "sessions=false num_nodes=3"] {
        assert_eq!(count_not_linearizable(options), 0, "{options}");
    }
}
