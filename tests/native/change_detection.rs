//! The invariant checker skips an invariant if nothing has changed that it depends on. This must not hide a violation:
//! a checker without this optimisation finds the same ones at the same steps.

#![cfg(feature = "bugs")]

use raft_playground::internals::check::InvariantChecker;
use raft_playground::internals::methods::*;
use raft_playground::internals::sim::{Cluster, Setup};
use raft_playground::protocol::{FromSizes, NO_BUG, Protocol};
use raft_playground::protocols::multi_paxos::MultiPaxos;
use raft_playground::raft::Raft;
use raft_playground::types::{Span, Time};

use crate::common::clusters::run_with_faults;
use crate::common::settings::settings;

/// Every violation after the last step: the invariant, the text and the claims. An invariant is reported only once.
fn violations<P: Protocol>(
    checker: &mut InvariantChecker<P>,
    cluster: &Cluster<P>,
) -> Vec<(&'static str, String, String)> {
    let mut all = Vec::new();
    while let Err(violation) = checker.check(cluster) {
        checker.disable(violation.invariant);
        all.push((violation.invariant, violation.text, format!("{:?}", violation.claims)));
    }
    all
}

/// Runs a cluster with random faults, and compares both checkers after every step. Returns the number of violations.
fn compare<P: Protocol>(setup: Setup<P>) -> usize {
    let context = format!("seed {}, {:?}", setup.seed, setup.protocol);
    let mut cluster = Cluster::new(setup);
    let (mut fast, mut thorough) = (InvariantChecker::default(), InvariantChecker::default());
    thorough.disable_change_detection();
    let mut count = 0;
    let mut compare_now = |cluster: &Cluster<P>| {
        let found = violations(&mut fast, cluster);
        assert_eq!(found, violations(&mut thorough, cluster), "{context}, step {}", cluster.steps());
        count += found.len();
    };
    compare_now(&cluster);
    run_with_faults(&mut cluster, Time::START + Span::secs(8), compare_now);
    count
}

/// Compares runs without a bug and with each bug. Odd seeds have more settings. Returns the number of violations.
fn compare_bugs<P: Protocol<Config: FromSizes>>(seeds: u64, more: &str) -> usize {
    let bugs = std::iter::once(NO_BUG).chain(P::bugs().iter().map(|bug| bug.name));
    let count = |(bug, seed): (&str, u64)| {
        let settings =
            settings(&format!("seed={seed} traffic=true bug={bug} {}", if seed % 2 == 1 { more } else { "" }));
        let count = compare::<P>(settings.setup().expect("valid settings"));
        assert!(count == 0 || bug != NO_BUG, "seed {seed}");
        count
    };
    bugs.flat_map(|bug| (0..seeds).map(move |seed| (bug, seed))).map(count).sum()
}

#[test]
fn no_violation_is_skipped() {
    let (raft, paxos) =
        (compare_bugs::<Raft>(12, "preset=practice snapshot_every=8"), compare_bugs::<MultiPaxos>(40, ""));
    assert!(raft > 50 && paxos > 5, "only {raft} and {paxos} violations to compare");
}
