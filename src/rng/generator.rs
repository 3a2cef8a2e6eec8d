//! The random number generator, which has no state.

use super::{GOLDEN, Ratio, scramble};
use crate::types::{Span, Spread};

/// What a random number decides. Numbers with different purposes are independent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[repr(u8)]
pub enum Purpose {
    /// How long a message takes to arrive.
    Latency = 1,
    /// Whether a message is lost.
    Loss = 2,
    /// Whether a message is duplicated.
    Duplication = 3,
    /// Whether a message can arrive out of order.
    Reordering = 4,
    /// How much later a message arrives that can arrive out of order.
    Overtaking = 5,
    /// When a timer fires.
    Timer = 6,
    /// How long a write takes to reach the disk.
    Flush = 7,
    /// How long a client waits before its next request.
    Think = 8,
    /// Which command a client sends.
    Request = 9,
    /// Which node a client sends its request to.
    Target = 10,
    /// How long a client waits before it retries a rejected request.
    Backoff = 11,
    /// Which faults happen in a random run.
    Fault = 12,
    /// How much of a write is on disk when the machine crashes during it.
    Tear = 13,
    /// Which step comes next when the model checker takes a random walk.
    RandomWalk = 14,
    /// What an exercise is about.
    Exercise = 15,
}

/// The random number generator of a run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Rng {
    seed: u64,
}

impl Rng {
    /// The generator for a seed.
    pub fn new(seed: u64) -> Self {
        Rng { seed }
    }

    /// 64 random bits. The same seed, purpose and cause always give the same bits, on every platform and in every
    /// version.
    pub(crate) fn draw(self, purpose: Purpose, cause: [u64; 2]) -> u64 {
        let start = self.seed ^ (purpose as u64).wrapping_mul(GOLDEN);
        scramble(scramble(scramble(start).wrapping_add(cause[0])).wrapping_add(cause[1]))
    }

    /// A random integer from 0 to `bound - 1`. `bound` is at least 1.
    pub fn below(self, purpose: Purpose, cause: [u64; 2], bound: u64) -> u64 {
        // The high half of the product is almost uniform, since every bound is far below 2^64.
        let product = u128::from(self.draw(purpose, cause)) * u128::from(bound);
        u64::try_from(product >> 64).unwrap_or(0)
    }

    /// A random duration from `spread.min` to `spread.max`, inclusive.
    pub(crate) fn within(self, purpose: Purpose, cause: [u64; 2], spread: Spread) -> Span {
        let width = spread.max.0 - spread.min.0;
        if width == 0 {
            return spread.min;
        }
        Span(spread.min.0 + self.below(purpose, cause, width.saturating_add(1)))
    }

    /// True with the given probability.
    pub(crate) fn happens(self, purpose: Purpose, cause: [u64; 2], ratio: Ratio) -> bool {
        // Skips the computation for the most common case.
        ratio.ppm > 0 && self.below(purpose, cause, 1_000_000) < u64::from(ratio.ppm)
    }
}
