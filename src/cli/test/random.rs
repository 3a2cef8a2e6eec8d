//! A test with random faults, while clients read and write.

use std::hash::{BuildHasher, RandomState};
use std::time::{Duration, Instant};

use super::network::Network;
use super::packet::Fate;
use super::setup::Stop;

/// About so many requests are sent. A longer log would take a leader that backs up by one entry too long to repair.
const REQUESTS: u32 = 200;
const KEYS: u64 = 3;

/// Processes do not repeat a run anyway, so there is no seed.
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

    fn pick(&mut self, nodes: &[usize]) -> usize {
        nodes[usize::try_from(self.below(nodes.len() as u64)).unwrap_or_default()]
    }

    fn part_of(&mut self, time: Duration) -> Duration {
        time * u32::try_from(self.below(1000)).unwrap_or_default() / 1000
    }
}

pub(super) fn random(network: &mut Network<'_>, time: Duration) -> Result<(), Stop> {
    let timeout = network.timeout;
    let all = network.all();
    network.commit(&all)?;
    let mut dice = Dice::default();
    network.filter(move |_| match dice.below(10) {
        0 => Fate::Lose,
        1 | 2 => Fate::Delay(dice.part_of(timeout / 2)),
        _ => Fate::Pass,
    });
    let mut dice = Dice::default();
    let start = Instant::now();
    let mut next_fault = Instant::now();
    while start.elapsed() < time {
        let leader = network.referee.leader().map_or(0, |leader| leader.node);
        if Instant::now() >= next_fault {
            fault(network, &mut dice, leader)?;
            next_fault = Instant::now() + timeout + dice.part_of(timeout * 3);
        }
        for _ in 0..=dice.below(3) {
            let node = if dice.below(3) == 0 { dice.pick(&all) } else { leader };
            network.ask(node, dice.below(2) == 0, 1 + dice.below(KEYS))?;
        }
        network.pause(dice.part_of(time * 4 / REQUESTS))?;
    }
    network.filter(|_| Fate::Pass);
    network.cut_off(&[])?;
    network.commit(&all)?;
    network.succeed(&all, false)
}

fn fault(network: &mut Network<'_>, dice: &mut Dice, leader: usize) -> Result<(), Stop> {
    let all = network.all();
    let victim = if dice.below(2) == 0 { leader } else { dice.pick(&all) };
    match dice.below(if network.setup.crashes { 6 } else { 4 }) {
        0 => network.cut_off(&[]),
        1 | 2 => network.cut_off(&[victim]),
        3 => network.cut_off(&[victim, dice.pick(&all)]),
        _ => network.crash(victim).and_then(|()| network.start_all(&[victim])),
    }
}
