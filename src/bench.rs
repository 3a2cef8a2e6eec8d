//! The workloads of `benches/`. They are part of the library, so that native code and wasm run the same.
//!
//! "Busy" clusters have clients that send requests all the time; "idle" ones have no requests.

use crate::check::{CheckedCluster, InvariantChecker};
use crate::drive::explore::{Bounds, Explorer, Search, Status};
use crate::metrics::MetricsCollector;
use crate::playground::settings::Settings;
use crate::playground::{Playground, open};
use crate::protocol::Protocol;
use crate::protocols::multi_paxos::MultiPaxos;
use crate::raft::{Config, Raft};
use crate::rng::{Purpose, Rng};
use crate::sim::{Cluster, Setup, schedule};
use crate::types::{Span, Time};

/// 5 Raft nodes and 3 busy clients.
fn busy_raft(seed: u64) -> Cluster<Raft> {
    let settings = Settings { seed, traffic: true, ..Settings::default() };
    Cluster::new(settings.setup().expect("these settings are valid"))
}

/// 5 Raft nodes without requests.
fn idle_raft(seed: u64) -> Cluster<Raft> {
    Cluster::new(Settings { seed, ..Settings::default() }.setup().expect("these settings are valid"))
}

/// Multi-Paxos in its default size with busy clients.
fn busy_multi_paxos(seed: u64) -> Cluster<MultiPaxos> {
    let settings = Settings { protocol: "multi_paxos".into(), seed, traffic: true, ..Settings::default() };
    Cluster::new(settings.setup().expect("these settings are valid"))
}

/// Runs a cluster for this many events. With `checked`, all invariants are checked after each event.
fn run<P: Protocol>(mut cluster: Cluster<P>, events: u64, checked: bool) -> u64 {
    if !checked {
        while cluster.steps() < events && schedule::step(&mut cluster).expect("the schedule offers only valid steps") {}
        return cluster.steps();
    }
    let mut run = CheckedCluster::resume(cluster, InvariantChecker::default());
    run.run_until(Time::END, events, &mut |_| ());
    assert!(run.violations.is_empty(), "an invariant is broken");
    run.cluster.steps()
}

/// Runs an idle Raft cluster for this many events, and returns their number. With `checked`, all invariants are
/// checked.
///
/// # Panics
///
/// Like [`run_checked_events`].
pub fn run_idle_events(seed: u64, events: u64, checked: bool) -> u64 {
    run(idle_raft(seed), events, checked)
}

/// Runs a busy Multi-Paxos cluster for this many events, and returns their number. With `checked`, all invariants are
/// checked.
///
/// # Panics
///
/// Like [`run_checked_events`].
pub fn run_paxos_events(seed: u64, events: u64, checked: bool) -> u64 {
    run(busy_multi_paxos(seed), events, checked)
}

/// Runs a busy Raft cluster for this many events, and returns their number.
///
/// # Panics
///
/// If the simulation refuses its own schedule, which is a bug.
pub fn run_events(seed: u64, events: u64) -> u64 {
    // This does not call `run`, because the wasm package of the page would then contain the checks and their texts.
    let mut cluster = busy_raft(seed);
    while cluster.steps() < events && schedule::step(&mut cluster).expect("the schedule offers only valid steps") {}
    cluster.steps()
}

/// Like [`run_events`], and checks all invariants after each event.
///
/// # Panics
///
/// Like [`run_events`], and if an invariant is broken.
pub fn run_checked_events(seed: u64, events: u64) -> u64 {
    run(busy_raft(seed), events, true)
}

/// Like [`run_events`], and collects metrics.
///
/// # Panics
///
/// Like [`run_events`].
pub fn run_metered_events(seed: u64, events: u64) -> u64 {
    let mut cluster = busy_raft(seed);
    let mut metrics = MetricsCollector::default();
    while cluster.steps() < events && schedule::step(&mut cluster).expect("the schedule offers only valid steps") {
        metrics.record_step(&cluster);
    }
    std::hint::black_box(metrics.metrics(&cluster));
    cluster.steps()
}

/// Opens a Raft cluster as the page does, and runs it for a span of virtual time. With `busy`, clients send requests.
///
/// # Panics
///
/// If the simulation refuses its own schedule, which is a bug.
pub fn open_and_run(seed: u64, busy: bool, span: Span) -> Playground {
    let settings = Settings { seed, traffic: busy, ..Settings::default() };
    let mut run = open(&settings).expect("these settings are valid");
    run.advance(span).expect("the schedule offers only valid steps");
    run
}

/// A random event of a run: a number of steps to seek to. Each `draw` gives another one.
pub fn random_position(run: &Playground, draw: u64) -> u64 {
    Rng::new(draw).below(Purpose::Fault, [draw, 0], run.end().0)
}

/// 3 Raft nodes and one client at the start of a run, for the model checker.
pub fn small_cluster() -> Cluster<Raft> {
    Cluster::new(Setup { clients: 1, ..Setup::new(1, Config::new(3)) })
}

/// The bounds for [`small_cluster`]: terms and logs up to 2, one request, no reductions.
pub fn plain_bounds(states: u32) -> Bounds {
    Bounds { states, requests: 1, symmetry: false, reduction: false, ..Bounds::default() }
}

/// Explores [`small_cluster`] breadth-first. Returns the number of states, and the memory for the set of visited states
/// in bytes.
///
/// # Panics
///
/// If an invariant is broken, which is a bug.
pub fn run_exploration(bounds: Bounds) -> (u64, u64) {
    let explorer = Explorer::new(small_cluster(), InvariantChecker::default(), bounds, Search::Breadth);
    let mut explorer = explorer.expect("these bounds are valid");
    while explorer.advance(1_000_000) == Status::Running {}
    assert!(explorer.found().is_none(), "the benchmark has broken a guarantee");
    (explorer.progress().states, explorer.progress().bytes)
}
