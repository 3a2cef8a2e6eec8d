//! The code that ships, `Replica` and `Storage`, under deterministic simulation. A seed chooses the sizes, the clients,
//! the operator's plans and the faults. docs/CONTRIBUTING.md says how to run more seeds.

mod bandwidth;
mod checker;
mod clients;
mod drills;
mod faults;
mod losses;
mod network;
mod operator;
mod recovery;
mod staged;
mod world;

use std::collections::BTreeSet;
use std::hash::Hasher;
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::time::{Duration, Instant};

use super::{Dice, variable};
use crate::protocol::Protocol;
use crate::raft::Raft;
use crate::rng::StableHasher;
use crate::server::Settings;
use crate::types::Span;
use clients::Clients;
use drills::DRILLS;
use faults::{FAULTS, Faults};
use losses::LOSSES;
use operator::Operator;
use world::{Without, World};

const NODES: u8 = 5;
const MILLISECOND: Duration = Duration::from_millis(1);
const SECOND: Duration = Duration::from_secs(1);

/// The error describes the violation that was found.
type Checked<T = ()> = Result<T, String>;

/// How many seeds the ordinary tests run.
const SEEDS: u64 = 100;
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

/// Simulates one seed: [`FAULT_TIME`] of faults, clients and membership changes, and then the cluster's recovery.
fn run(seed: u64, without: Without) -> Checked<World> {
    let dice = Dice(StableHasher::of(&seed).wrapping_shr(1).into());
    let settings = draw_settings(&dice, without);
    let founders = dice.pick(&[1, 2, 3, 3, 3, 3, 5]);
    let mut faults = Faults::new(&dice);
    let mut operator = Operator::new(&dice, founders);
    let mut clients = Clients::default();
    let pause = dice.millis(&[30, 200, 1000]);
    let mut world = World::new(dice, founders, settings, without);
    let dice = &world.dice;
    let network = &mut world.network;
    network.latency = dice.millis(&[1, 5, 30]);
    network.lost = dice.pick(&[0, 0, 10, 100]);
    network.held = dice.pick(&[0, 10, 100]);
    network.draw_bandwidth(dice);
    let mut simulate = || {
        while world.now < FAULT_TIME {
            world.step(10 * MILLISECOND)?;
            clients.act(&mut world, Some(pause))?;
            operator.act(&mut world, true)?;
            faults.act(&mut world, operator.wanted)?;
        }
        recovery::check(&mut world, &mut clients, &mut operator)?;
        clients.judge(&world)
    };
    let result = catch_unwind(AssertUnwindSafe(&mut simulate)).unwrap_or(Err("a panic".to_string()));
    if let Err(why) = result {
        let last_output = world.printed[world.printed.len().saturating_sub(30)..].join("\n");
        return Err(format!("seed {seed}, at {:?}: {why}\n{last_output}", world.now));
    }
    Ok(world)
}

#[test]
fn clusters_keep_their_promises_and_recover_and_the_runs_reach_every_case() {
    let mut reached = BTreeSet::new();
    for seed in 0..SEEDS {
        let world = run(seed, Without::Nothing).unwrap_or_else(|why| panic!("{why}"));
        reached.extend(world.checker.unwrap().frames.into_iter().map(String::from).chain(world.reached));
        for notice in ["installs a snapshot", "has a slow disk", "waiting for its disk", "the cluster ID"] {
            if world.printed.iter().any(|line| line.contains(notice)) {
                reached.insert(notice.to_string());
            }
        }
    }
    let expected = "PreVote, PreVoteReply, RequestVote, RequestVoteReply, AppendEntries, AppendEntriesReply, InstallSnapshot, \
        later part of a snapshot, InstallSnapshotReply, TimeoutNow, Forward, ReadIndex, ReadIndexReply, Goal, LogLost, \
        answer: ok, answer: value, answer: key exists, answer: key not found, answer: ID reused, answer: unavailable, \
        answer: unknown, repeated answer, operator: ok, operator: refused, operator: unavailable, operator: unfinished, \
        operator: unknown, torn write, refused greeting, stop: no storage space, stop: is damaged, stop: cut off, \
        stop: is missing, stop: old copy, stop: was deleted, stop: lacks, \
        installs a snapshot, has a slow disk, waiting for its disk, the cluster ID";
    let kinds = FAULTS.map(|it| format!("{it:?}")).into_iter().chain(LOSSES.map(|it| format!("{it:?}")));
    let expected: BTreeSet<_> =
        expected.split(", ").chain(DRILLS.map(|(name, _)| name)).map(String::from).chain(kinds).collect();
    assert_eq!(reached.symmetric_difference(&expected).collect::<Vec<_>>(), [""; 0]);
}

#[test]
fn equal_seeds_give_equal_runs() {
    let hashes = [1, 2, 1, 2].map(|seed| run(seed, Without::Nothing).unwrap().hash.finish());
    assert!(hashes[..2] == hashes[2..] && hashes[0] != hashes[1], "{hashes:?}");
}

/// Each safeguard, with part of the error that a run gets without it. The first four are found within seconds.
const SAFEGUARDS: [(Without, &str); 8] = [
    (Without::Fsync("wal"), "is damaged"),
    (Without::Mark, "without something that it has stored"),
    (Without::ClusterId, "commit"),
    (Without::PresenceCheck, "its disk does not back"),
    (Without::AgeOfGoals, "does not recover: the members are"),
    (Without::Option("ignore_old_acks"), "stops without a reason"),
    (Without::Care, "commit"),
    (Without::Floor, "without the committed entry"),
];

/// For each safeguard, runs seeds without it until one fails in the expected way.
fn find_each(safeguards: &[(Without, &str)]) {
    for &(without, expected_error) in safeguards {
        let began = Instant::now();
        let first = variable("SEED").unwrap_or(0);
        let mut failures = (first..first + 5000).filter_map(|seed| run(seed, without).err());
        let found =
            failures.find_map(|why| why.lines().next().filter(|line| line.contains(expected_error)).map(String::from));
        std::println!("Without {without:?}, after {:.1?}: {:.150}", began.elapsed(), found.expect(expected_error));
    }
}

#[test]
fn a_missing_safeguard_is_found() {
    find_each(&SAFEGUARDS[..4]);
}

/// `./build.sh test simulation` runs this and the next test.
#[test]
#[ignore = "it takes minutes"]
fn every_missing_safeguard_is_found() {
    find_each(&SAFEGUARDS);
}

#[test]
#[ignore = "it takes ten minutes"]
fn many_seeds_pass() {
    let began = Instant::now();
    let first = variable("SEED").unwrap_or(SEEDS);
    let time = Duration::from_secs(variable("SIMULATION_SECONDS").unwrap_or(600));
    for seed in first.. {
        run(seed, Without::Nothing).unwrap_or_else(|why| panic!("{why}"));
        if began.elapsed() >= time {
            return std::println!("The seeds {first} to {seed} have passed.");
        }
    }
}
