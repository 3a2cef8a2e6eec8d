//! The code that ships, `Replica` and `Storage`, under deterministic simulation. A seed chooses the sizes, the clients,
//! the operator's plans and the faults. docs/CONTRIBUTING/testing.md says how to run more seeds.
//!
//! For `FAULT_TIME`, clients send requests during membership changes and network, machine and disk faults, and
//! `checker.rs` checks safety after every event. Afterward, the cluster must recover promptly, and the history must be
//! linearizable. A failure reports its seed but isn't shrunk. Further tests require the seeds to reach every kind of
//! fault, frame and response, and require a run to fail when any one safeguard is disabled.
//!
//! To repeat one seed, run `SEED=17 SIMULATION_SECONDS=0 cargo test --lib many_seeds -- --ignored`.

mod bandwidth;
mod checker;
mod clients;
mod disaster;
mod drills;
mod faults;
mod histories;
mod losses;
mod mistakes;
mod network;
mod operator;
mod settling;
mod stage;
mod staged;
mod staged_forks;
mod staged_mistakes;
mod world;

use std::collections::BTreeSet;
use std::hash::Hasher;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use super::{Dice, variable};
use crate::addons::server::Settings;
use crate::addons::server::identity::ClusterId;
use crate::protocol::Protocol;
use crate::raft::Raft;
use crate::rng::StableHasher;
use crate::types::{NodeSet, Span};
use clients::Clients;
use drills::DRILLS;
use faults::{FAULTS, Faults};
use histories::Histories;
use losses::LOSSES;
use mistakes::{CarelessOperator, MISTAKES};
use operator::Operator;
use world::{Without, World};

const NODES: u8 = 5;
const MILLISECOND: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);

/// The error describes the violation that was found.
type Checked<T = ()> = Result<T, String>;

/// How many seeds the ordinary tests run.
const SEEDS: u64 = 100;
/// A run with mistakes is shorter, and less likely to reach the one that matters.
const CARELESS_SEEDS: u64 = 400;
const FAULT_TIME: Duration = Duration::from_secs(20);

/// Chooses random settings, often with tiny limits. With those of a real server, no snapshot would have two parts, and
/// no window would ever be full.
fn draw_settings(dice: &Dice, without: Without) -> Settings {
    let every = dice.pick(&[None, Some(3), Some(12), Some(60)]);
    let mut settings = Settings::new(Span::millis(dice.pick(&[120, 300])), every);
    let config = &mut settings.config;
    for (size, tiny) in [
        (&mut config.batch, [1, 4]),
        (&mut config.batch_bytes, [1, 200]),
        (&mut config.window, [1, 3]),
        (&mut config.window_bytes, [20, 1000]),
        (&mut config.chunk, [100, 500]),
    ] {
        *size = dice.pick(&[*size, tiny[0], tiny[1]]);
    }
    if let Without::Option(name) = without {
        let option = Raft::options().iter().find(|option| option.name == name).unwrap();
        (option.set)(config, "false").unwrap();
    }
    settings
}

/// Who operates the cluster in a run.
#[derive(Clone, Copy, Debug)]
enum Operation {
    /// The operator follows the docs, so all of Raft's guarantees hold, and no node stops unless its disk fails.
    Careful,
    Careless,
    /// The operator is careful, but loses any number of directories at once and has to recover the cluster.
    Disaster,
}

const OPERATIONS: [Operation; 3] = [Operation::Careful, Operation::Careless, Operation::Disaster];

/// Simulates one seed: [`FAULT_TIME`] of faults, clients and the operator's work, and then the cluster's recovery.
fn run(seed: u64, operation: Operation, without: Without) -> Checked<World> {
    let dice = Dice(StableHasher::of(&seed).wrapping_shr(1).into());
    let settings = draw_settings(&dice, without);
    let founders = dice.pick(&[1, 2, 3, 3, 3, 3, 5]);
    let cluster_id = dice.one_in(2).then_some(ClusterId(seed));
    let mut world = World::new(dice, founders, cluster_id, settings, without);
    let dice = &world.dice;
    let network = &mut world.network;
    network.latency = dice.millis(&[1, 5, 30]);
    network.lost = dice.pick(&[0, 0, 10, 100]);
    network.held = dice.pick(&[0, 10, 100]);
    network.draw_bandwidth(dice);
    let simulate = || match operation {
        Operation::Careful => run_carefully(&mut world, founders),
        Operation::Careless => run_carelessly(&mut world, founders),
        Operation::Disaster => disaster::run(&mut world, founders),
    };
    let result = catch_unwind(AssertUnwindSafe(simulate)).unwrap_or(Err("a panic".to_string()));
    if let Err(why) = result {
        let last_output = world.printed[world.printed.len().saturating_sub(30)..].join("\n");
        return Err(format!("{operation:?}, seed {seed}, at {:?}: {why}\n{last_output}", world.now));
    }
    Ok(world)
}

fn run_carefully(world: &mut World, founders: u8) -> Checked {
    let mut operator = Operator::new(&world.dice, NodeSet::first(founders));
    let mut clients = Clients::new(&world.dice);
    operate(world, &mut clients, &mut operator, FAULT_TIME)?;
    settling::check(world, &mut clients, &mut operator)?;
    clients.judge(world)
}

/// Runs faults, clients and a careful operator until the time `end`.
fn operate(world: &mut World, clients: &mut Clients, operator: &mut Operator, end: Duration) -> Checked {
    let mut faults = Faults::new(&world.dice);
    let pause = world.dice.millis(&[30, 200, 1000]);
    while world.now < end {
        world.step(10 * MILLISECOND)?;
        clients.act(world, Some(pause))?;
        operator.act(world, true)?;
        faults.act(world, operator.wanted)?;
    }
    Ok(())
}

fn run_carelessly(world: &mut World, founders: u8) -> Checked {
    world.checker = None;
    world.histories = Some(Histories::default());
    let mut faults = Faults::new(&world.dice);
    let mut operator = CarelessOperator::new(&world.dice, founders);
    let mut clients = Clients::new(&world.dice);
    let pause = world.dice.millis(&[30, 200, 1000]);
    // Later mistakes tend to stop the nodes that an earlier one has left different, so many runs are short.
    let end = world.dice.about(FAULT_TIME) / world.dice.pick(&[1, 2, 4]);
    while world.now < end {
        world.step(10 * MILLISECOND)?;
        clients.act(world, Some(pause))?;
        operator.act(world)?;
        faults.act(world, operator.wanted)?;
    }
    mistakes::check_agreement(world, &mut clients, operator.wanted)
}

/// Runs this many `seeds`, and further ones until the runs have reached every expected case. Any change to a node
/// reshuffles the runs, so a fixed number of them would miss a rare case now and then.
fn run_until_reached(operation: Operation, seeds: u64, expected: &BTreeSet<String>) -> BTreeSet<String> {
    let mut reached = BTreeSet::new();
    for seed in 0..10 * seeds {
        if seed >= seeds && reached.is_superset(expected) {
            return reached;
        }
        let world = run(seed, operation, Without::Nothing).unwrap_or_else(|why| panic!("{why}"));
        if let Some(checker) = world.checker {
            reached.extend(checker.frames.into_iter().map(String::from));
        }
        reached.extend(world.reached);
        for notice in ["installs a snapshot", "has a slow disk", "waiting for its disk", "the cluster ID"] {
            if world.printed.iter().any(|line| line.contains(notice)) {
                reached.insert(notice.to_string());
            }
        }
    }
    panic!("no run reaches {:?}", expected.difference(&reached));
}

#[test]
fn clusters_keep_their_promises_and_recover_and_the_runs_reach_every_case() {
    let cases = "PreVote, PreVoteReply, RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot, \
        later part of a snapshot, InstallSnapshotReply, TimeoutNow, Forward, ReadIndex, ReadIndexReply, Goal, LogLost, \
        answer: ok, answer: value, answer: key exists, answer: key not found, answer: ID reused, answer: unavailable, \
        answer: unknown, repeated answer, operator: ok, operator: refused, operator: unavailable, operator: unfinished, \
        operator: unknown, torn write, refused greeting, stop: no storage space, stop: is damaged, stop: truncated, \
        stop: is missing, stop: is an old copy, stop: was deleted, stop: has acknowledged entries, \
        installs a snapshot, has a slow disk, waiting for its disk, the cluster ID";
    let kinds = FAULTS.map(|it| format!("{it:?}")).into_iter().chain(LOSSES.map(|it| format!("{it:?}")));
    let expected = cases.split(", ").chain(DRILLS.map(|(name, _)| name)).map(String::from).chain(kinds).collect();
    let reached = run_until_reached(Operation::Careful, SEEDS, &expected);
    assert_eq!(reached.difference(&expected).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn after_mistakes_every_ok_is_true_no_write_is_destroyed_and_nodes_in_contact_agree() {
    let stops =
        ["log differs", "has acknowledged entries", "was deleted", "truncated"].map(|stop| format!("stop: {stop}"));
    let mistakes = MISTAKES.map(|mistake| format!("{mistake:?}"));
    let kept = ["kept a committed write", "kept a committed write beside a snapshot"].map(String::from);
    let expected = mistakes.into_iter().chain(stops).chain(kept).collect();
    run_until_reached(Operation::Careless, CARELESS_SEEDS, &expected);
}

#[test]
fn a_recovered_cluster_has_every_acknowledged_write_and_is_apart_from_the_former_one() {
    run_until_reached(Operation::Disaster, SEEDS, &disaster::CASES.map(String::from).into());
}

#[test]
fn equal_seeds_give_equal_runs() {
    for operation in OPERATIONS {
        let hashes = [1, 2, 1, 2].map(|seed| run(seed, operation, Without::Nothing).unwrap().hash.finish());
        assert!(hashes[..2] == hashes[2..] && hashes[0] != hashes[1], "{hashes:?}");
    }
}

/// A safeguard, the runs that need it, and part of the error that such a run gets without it.
type Safeguard = (Without, Operation, &'static str);

/// These are found within seconds.
const QUICK_SAFEGUARDS: [Safeguard; 9] = [
    (Without::Fsync("wal"), Operation::Careful, "is damaged"),
    (Without::Mark, Operation::Careful, "without something that it has stored"),
    (Without::ClusterId, Operation::Careful, "commit"),
    (Without::PresenceCheck, Operation::Careful, "its disk does not back"),
    (Without::JoinPoint, Operation::Careful, "has joined after the entry"),
    (Without::Digests, Operation::Careless, "commits a log"),
    (Without::Discarded, Operation::Careless, "destroys a committed write"),
    (Without::Append, Operation::Careless, "commits a log"),
    (Without::NewName, Operation::Disaster, "a write of the other cluster"),
];

const SLOW_SAFEGUARDS: [Safeguard; 2] = [
    (Without::AgeOfGoals, Operation::Careful, "does not recover: the members are"),
    (Without::Option("ignore_old_acks"), Operation::Careful, "stops without a reason"),
];

/// For each safeguard, runs seeds without it until one fails in the expected way.
fn find_each(safeguards: &[Safeguard]) {
    for &(without, operation, expected_error) in safeguards {
        let began = Instant::now();
        let first = variable("SEED").unwrap_or(0);
        let mut failures = (first..first + 5000).filter_map(|seed| run(seed, operation, without).err());
        let found =
            failures.find_map(|why| why.lines().next().filter(|line| line.contains(expected_error)).map(String::from));
        std::println!("Without {without:?}, after {:.1?}: {:.150}", began.elapsed(), found.expect(expected_error));
    }
}

#[test]
fn a_missing_safeguard_is_found() {
    find_each(&QUICK_SAFEGUARDS);
}

/// `./build.sh test simulation` runs this and the next test.
#[test]
#[ignore = "it takes minutes"]
fn every_missing_safeguard_is_found() {
    find_each(&QUICK_SAFEGUARDS);
    find_each(&SLOW_SAFEGUARDS);
}

#[test]
#[ignore = "it takes ten minutes"]
fn many_seeds_pass() {
    let began = Instant::now();
    let first = variable("SEED").unwrap_or(SEEDS);
    let time = Duration::from_secs(variable("SIMULATION_SECONDS").unwrap_or(600));
    for seed in first.. {
        for operation in OPERATIONS {
            run(seed, operation, Without::Nothing).unwrap_or_else(|why| panic!("{why}"));
        }
        if began.elapsed() >= time {
            return std::println!("The seeds {first} to {seed} have passed.");
        }
    }
}
