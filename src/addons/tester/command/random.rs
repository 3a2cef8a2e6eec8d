//! A test with random faults, while clients read and write.

use std::hash::{BuildHasher, RandomState};
use std::time::{Duration, Instant};

use super::network::{ClientOp, Network};
use super::packet::Delivery;
use super::setup::Stop;

/// Roughly how many requests one round sends. With a longer log, a leader that backs up one entry at a time would take
/// too long to repair a follower.
const REQUESTS: u32 = 200;
const KEYS: u64 = 3;

/// A source of random numbers. It has no seed, because real processes wouldn't repeat a run anyway.
#[derive(Default)]
struct Dice {
    state: RandomState,
    throws: u64,
}

impl Dice {
    fn below(&mut self, bound: u64) -> u64 {
        self.throws += 1;
        self.state.hash_one(self.throws) % bound
    }

    fn one_in(&mut self, count: u64) -> bool {
        self.below(count) == 0
    }

    fn pick(&mut self, nodes: &[usize]) -> usize {
        nodes[usize::try_from(self.below(nodes.len() as u64)).unwrap_or_default()]
    }

    /// A random duration from zero up to `time`.
    fn part_of(&mut self, time: Duration) -> Duration {
        time * u32::try_from(self.below(1000)).unwrap_or_default() / 1000
    }
}

/// Runs clients against random faults for `time`. Then the faults end, and the cluster must recover.
pub(super) fn random(network: &mut Network<'_>, time: Duration) -> Result<(), Stop> {
    let timeout = network.timeout;
    let all = network.all();
    network.commit(&all)?;
    // 10% of the messages are lost, and 20% are late.
    let mut filter_dice = Dice::default();
    network.set_filter(move |_| match filter_dice.below(10) {
        0 => Delivery::Lose,
        1 | 2 => Delivery::Delay(filter_dice.part_of(timeout / 2)),
        _ => Delivery::Pass,
    });
    let mut dice = Dice::default();
    let start = Instant::now();
    let mut next_fault = Instant::now();
    while start.elapsed() < time {
        let leader = network.checker.leader().map_or(0, |leader| leader.node);
        if Instant::now() >= next_fault {
            inject_fault(network, &mut dice, leader)?;
            next_fault = Instant::now() + timeout + dice.part_of(timeout * 3);
        }
        let concurrent_requests = 1 + dice.below(3);
        for _ in 0..concurrent_requests {
            let node = if dice.one_in(3) { dice.pick(&all) } else { leader };
            let op = if dice.one_in(2) { ClientOp::Write } else { ClientOp::Read };
            network.ask(node, op, 1 + dice.below(KEYS))?;
        }
        // On average, a batch has two requests and the pause is half its maximum. That makes `REQUESTS` in `time`.
        network.pause(dice.part_of(time * 4 / REQUESTS))?;
    }
    network.pass_all();
    network.heal()?;
    network.commit(&all)?;
    network.await_success(&all, ClientOp::Read)
}

/// Changes the partition, or restarts a node if crashes are enabled. At least half of the time, it targets the leader.
fn inject_fault(network: &mut Network<'_>, dice: &mut Dice, leader: usize) -> Result<(), Stop> {
    let all = network.all();
    let victim = if dice.one_in(2) { leader } else { dice.pick(&all) };
    // The outcomes 4 and 5 are crashes.
    let outcomes = if network.setup.crashes { 6 } else { 4 };
    match dice.below(outcomes) {
        0 => network.heal(),
        1 | 2 => network.cut_off(&[victim]),
        3 => network.cut_off(&[victim, dice.pick(&all)]),
        _ => network.restart(victim),
    }
}
