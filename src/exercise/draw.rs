//! Random choices of one attempt to make up an exercise.

use crate::rng::{Purpose, Rng};
use crate::types::{NodeId, NodeSet};

/// A sequence of random numbers. It is equal on every platform.
pub(super) struct Draw {
    rng: Rng,
    attempt: u64,
    count: u64,
}

impl Draw {
    /// `kind`: the number of a kind of exercise.
    pub(super) fn new(rng: Rng, kind: u64, level: u8, attempt: u64) -> Draw {
        // The upper 32 bits hold the kind and the level, and the lower ones the attempt, of which there are far fewer.
        let attempt = ((kind * 4 + u64::from(level)) << 32) | attempt;
        Draw { rng, attempt, count: 0 }
    }

    /// A number from `min` to `max`, inclusive.
    pub(super) fn between(&mut self, min: u64, max: u64) -> u64 {
        self.count += 1;
        min + self.rng.below(Purpose::Exercise, [self.attempt, self.count], max - min + 1)
    }

    /// Yes or no, equally likely.
    pub(super) fn coin(&mut self) -> bool {
        self.between(0, 1) == 1
    }

    /// A place in a list that is not empty.
    pub(super) fn place(&mut self, length: usize) -> usize {
        usize::try_from(self.between(0, length as u64 - 1)).expect("it is below a length")
    }

    /// An element of a list that is not empty.
    pub(super) fn pick<T: Copy>(&mut self, list: &[T]) -> T {
        list[self.place(list.len())]
    }

    /// An element that is equal in all attempts. So elements for which more attempts fail are not rare.
    pub(super) fn pick_once<T: Copy>(&self, list: &[T]) -> T {
        // This draws from the sequence of attempt 0, at a position that no attempt reaches.
        let mut first = Draw { rng: self.rng, attempt: self.attempt >> 32 << 32, count: u64::from(u32::MAX) };
        first.pick(list)
    }

    /// From `min` to `max` of these nodes.
    pub(super) fn subset(&mut self, nodes: NodeSet, min: u32, max: u32) -> NodeSet {
        let mut ids: Vec<NodeId> = nodes.iter().collect();
        self.shuffle(&mut ids);
        let count = min as usize + self.place((max - min) as usize + 1);
        ids[..count].iter().copied().collect()
    }

    /// Puts a list in a random order (Fisher and Yates).
    pub(super) fn shuffle<T>(&mut self, list: &mut [T]) {
        for last in (1..list.len()).rev() {
            let other = self.place(last + 1);
            list.swap(last, other);
        }
    }
}
