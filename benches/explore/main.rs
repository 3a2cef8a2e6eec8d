//! Measures how many states the model checker explores in a second on one thread, compared with the `stateright` crate.
//!
//! The workload is 3 Raft nodes, terms and logs up to 2, and one request. Both check all invariants after every step,
//! breadth-first. The model for Stateright contains this project's `Cluster` and takes the same steps. So the
//! comparison is about the search: how few moves are simulated, and how states are hashed and remembered. Neither uses
//! reductions, so both visit the same states. To prove it, the benchmark first compares their numbers within smaller
//! bounds, which both exhaust. Then the two take turns.
//!
//! - `explore_states`: states per second. The environment variable STATES sets how many states to visit.
//! - `explore_reduced`: this model checker with symmetry and partial order reduction, as in practice. The peer is the
//!   same without reductions.
//! - `explore_memory`: bytes per visited state, without caches. The peer is the limit, 64.
//! - `explore_native`, only if it is an argument: one run without a peer, for `benches/wasm.mjs`.

#![allow(clippy::float_arithmetic, clippy::cast_precision_loss)]

mod model;

use std::time::Instant;

use raft_playground::internals::bench::{plain_bounds, run_exploration, small_cluster};
use raft_playground::test_cluster::Bounds;
use stateright::{Checker, Model};

use model::ClusterModel;

const MAX_BYTES: f64 = 64.0;

fn main() {
    let from_env = |name, default| std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(default);
    let (states, rounds) = (from_env("STATES", 150_000), from_env("ROUNDS", 5));
    let bounds = plain_bounds(states);
    if std::env::args().any(|argument| argument == "explore_native") {
        println!("bench explore_native states/s ours={:.0}", rate(|| run_exploration(bounds).0));
        return;
    }
    let small_bounds = Bounds { epochs: 1, ..plain_bounds(u32::MAX) };
    let (ours, theirs) = (run_exploration(small_bounds.clone()).0, run_stateright(small_bounds));
    assert_eq!(ours, theirs, "both visit the same states");
    println!("term 1, one request: {ours} states with both model checkers");

    let (mut ours, mut peer, mut reduced, mut bytes) = (Vec::new(), Vec::new(), Vec::new(), 0.0);
    for _ in 0..rounds {
        // Stateright can only limit the visits, including repeated ones. This project then visits as many different
        // states.
        let mut visited = 0;
        peer.push(rate(|| {
            visited = run_stateright(bounds.clone());
            visited
        }));
        let bounds = Bounds { states: u32::try_from(visited).unwrap_or(states), ..bounds.clone() };
        ours.push(rate(|| run_exploration(bounds.clone()).0));
        reduced.push(rate(|| {
            let (visited, memory) = run_exploration(Bounds { symmetry: true, reduction: true, ..bounds.clone() });
            bytes = memory as f64 / visited as f64;
            visited
        }));
    }
    let (ours, peer, reduced) = (median(ours), median(peer), median(reduced));
    println!("bench explore_states states/s ours={ours:.0} peer={peer:.0} ratio={:.3}", ours / peer);
    println!("bench explore_reduced states/s ours={reduced:.0} peer={ours:.0} ratio={:.3}", reduced / ours);
    println!("bench explore_memory bytes ours={bytes:.1} peer={MAX_BYTES} ratio={:.3}", bytes / MAX_BYTES);
}

/// Explores with Stateright, and returns the number of different states. This is about `bounds.states`.
fn run_stateright(bounds: Bounds) -> u64 {
    // It visits each state about five times.
    let visits = (bounds.states as usize).saturating_mul(5);
    let model = ClusterModel { cluster: small_cluster(), bounds };
    let checker = model.checker().threads(1).target_state_count(visits).spawn_bfs().join();
    assert_eq!(checker.discoveries().len(), 0, "no invariant is broken");
    checker.unique_state_count() as u64
}

/// Runs a workload that returns a number of states. Returns the states per second.
fn rate(run: impl FnOnce() -> u64) -> f64 {
    let started = Instant::now();
    let states = run();
    states as f64 / started.elapsed().as_secs_f64()
}

fn median(mut numbers: Vec<f64>) -> f64 {
    numbers.sort_by(f64::total_cmp);
    numbers[numbers.len() / 2]
}
