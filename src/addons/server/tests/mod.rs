//! A server without sockets, threads and clocks, on a folder in memory that loses what was not synced.

// The fuzzer needs only a part of this.
#![cfg_attr(not(test), allow(dead_code, unused_imports))]

mod folder;
mod formats;
pub(crate) mod fuzz;
#[cfg(test)]
mod machine;
#[cfg(test)]
mod recovery;
#[cfg(test)]
mod simulation;
#[cfg(test)]
mod single;
#[cfg(test)]
mod storage;

use std::cell::Cell;
use std::sync::Arc;
use std::time::Duration;

use crate::kv::{Command, Request};
use crate::rng::{Purpose, Rng};

/// Random numbers from a seed.
struct Dice(Cell<u64>);

impl Dice {
    /// A number in `0..bound`.
    fn below(&self, bound: usize) -> usize {
        let seed = self.0.get();
        // Consecutive seeds start different runs, so a large stride keeps one run from replaying the draws of the next.
        self.0.set(seed + (1 << 20));
        Rng::new(seed).below(Purpose::Fault, [0, 0], bound as u64).try_into().unwrap()
    }

    fn pick<T: Clone>(&self, choices: &[T]) -> T {
        choices[self.below(choices.len())].clone()
    }

    fn one_in(&self, count: usize) -> bool {
        self.below(count) == 0
    }

    /// Keeps each item with a probability of one in `count`.
    fn sample<T>(&self, items: impl IntoIterator<Item = T>, count: usize) -> Vec<T> {
        let mut kept = Vec::new();
        for item in items {
            if self.one_in(count) {
                kept.push(item);
            }
        }
        kept
    }

    /// A random time between half of `time` and all of it.
    fn about(&self, time: Duration) -> Duration {
        time / 2 + time * u32::try_from(self.below(501)).unwrap() / 1000
    }

    /// About one of these numbers of milliseconds.
    fn millis(&self, choices: &[u64]) -> Duration {
        self.about(Duration::from_millis(self.pick(choices)))
    }
}

/// The number in an environment variable, if it is set.
fn variable(name: &str) -> Option<u64> {
    std::env::var(name).ok().map(|text| text.parse().unwrap_or_else(|_| panic!("{name} must be a number")))
}

fn put(id: u64, key: &str, value: &str) -> Arc<Request> {
    Request::new(super::WITH_ID, id, Command::Put { key: key.into(), value: value.into() })
}
