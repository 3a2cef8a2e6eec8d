//! Measures how many events the simulation processes in a second: 5 Raft nodes and 3 busy clients.
//!
//! - `events_per_second_native`: the simulation alone. The peer is the target, 1,000,000.
//! - `events_per_second_checked`: with all invariants checked after each event. The peer is the simulation alone, in
//!   the same run.
//! - `events_per_second_checked_idle`, `events_per_second_checked_multi_paxos`: the same without requests, and with
//!   Multi-Paxos. The peer is the same cluster without checks.
//! - `events_per_second_metered`: with metrics. The peer is the simulation alone.
//!
//! All workloads take turns, and the medians are compared. So if the machine slows down for a while, it slows down all
//! of them. `benches/wasm.mjs` measures the same as WebAssembly. The environment variables EVENTS and ROUNDS set the
//! amount of work.

#![allow(clippy::float_arithmetic, clippy::cast_precision_loss)]

use std::time::Instant;

use raft_playground::internals::bench::{
    run_checked_events, run_events, run_idle_events, run_metered_events, run_paxos_events,
};

const SEED: u64 = 1;
const TARGET: f64 = 1_000_000.0;

fn main() {
    let events = from_env("EVENTS", 1_000_000);
    let rounds = from_env("ROUNDS", 5);
    let rate = |run: fn(u64, u64) -> u64| {
        let started = Instant::now();
        run(SEED, events) as f64 / started.elapsed().as_secs_f64()
    };
    // The first run warms up.
    rate(run_events);
    let runs: [fn(u64, u64) -> u64; 7] = [
        run_events,
        run_checked_events,
        run_metered_events,
        |seed, events| run_idle_events(seed, events, false),
        |seed, events| run_idle_events(seed, events, true),
        |seed, events| run_paxos_events(seed, events, false),
        |seed, events| run_paxos_events(seed, events, true),
    ];
    let mut rates = runs.map(|_| Vec::new());
    for _ in 0..rounds {
        rates.iter_mut().zip(runs).for_each(|(rates, run)| rates.push(rate(run)));
    }
    let [plain, checked, metered, idle, idle_checked, paxos, paxos_checked] = rates.map(median);
    report("native", plain, TARGET);
    report("checked", checked, plain);
    report("metered", metered, plain);
    report("checked_idle", idle_checked, idle);
    report("checked_multi_paxos", paxos_checked, paxos);
}

fn from_env(name: &str, default: u64) -> u64 {
    std::env::var(name).ok().and_then(|text| text.parse().ok()).unwrap_or(default)
}

fn median(mut rates: Vec<f64>) -> f64 {
    rates.sort_by(f64::total_cmp);
    rates[rates.len() / 2]
}

fn report(name: &str, ours: f64, peer: f64) {
    println!("bench events_per_second_{name} events/s ours={ours:.0} peer={peer:.0} ratio={:.2}", ours / peer);
}
