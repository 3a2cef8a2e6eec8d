//! A server without sockets, threads and clocks, on a folder in memory that loses what was not synced.

mod folder;
mod formats;
mod machine;
mod replicas;
mod storage;

use std::cell::Cell;
use std::sync::Arc;

use crate::kv::{Command, Request};
use crate::rng::{Purpose, Rng};

/// Random numbers from a seed.
struct Dice(Cell<u64>);

impl Dice {
    fn below(&self, bound: usize) -> usize {
        Rng::new(self.0.replace(self.0.get() + (1 << 20)))
            .below(Purpose::Fault, [0, 0], bound as u64)
            .try_into()
            .unwrap()
    }

    fn pick<T: Clone>(&self, choices: &[T]) -> T {
        choices[self.below(choices.len())].clone()
    }
}

fn put(id: u64, key: &str, value: &str) -> Arc<Request> {
    Request::new(super::WITH_ID, id, Command::Put { key: key.into(), value: value.into() })
}
