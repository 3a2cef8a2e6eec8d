//! Random numbers and stable hashes.
//!
//! The generator has no state. Each number is a function of the seed, a `Purpose` and a cause, such as the ID of a
//! message. So if a user changes the past and crashes a node, messages between the other nodes still take as long as
//! before.
//!
//! There are no floats, since they could differ between platforms. A probability is a [`Ratio`].

pub(crate) mod generator;

pub(crate) use generator::{Purpose, Rng};

use std::fmt;
use std::hash::Hasher;
use std::str::FromStr;

use serde::{Serialize, Serializer};

use crate::types::read_decimal;

const GOLDEN: u64 = 0x9e37_79b9_7f4a_7c15;

/// The finalizer of SplitMix64: a bijection in which every input bit affects every output bit.
fn scramble(mut x: u64) -> u64 {
    x = x.wrapping_add(GOLDEN);
    x = (x ^ (x >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    x = (x ^ (x >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    x ^ (x >> 31)
}

/// A probability, in parts per million from 0 to 1,000,000. Its text is `5%` or `0.25%`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub struct Ratio {
    ppm: u32,
}

impl Ratio {
    /// Zero.
    pub const NEVER: Ratio = Ratio { ppm: 0 };

    /// `n` percent. Panics above 100.
    pub const fn percent(n: u32) -> Ratio {
        assert!(n <= 100, "a probability is at most 100%");
        Ratio { ppm: n * 10_000 }
    }

    /// The parts per million.
    pub fn ppm(self) -> u32 {
        self.ppm
    }
}

impl fmt::Display for Ratio {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let whole = self.ppm / 10_000;
        let rest = self.ppm % 10_000;
        if rest == 0 {
            return write!(f, "{whole}%");
        }
        write!(f, "{whole}.{}%", format!("{rest:04}").trim_end_matches('0'))
    }
}

impl FromStr for Ratio {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        const PPM_PER_PERCENT: u64 = 10_000;
        let wrong = || format!("`{text}` is not a percentage: expected 0% to 100%, such as 5% or 0.25%");
        let number = text.strip_suffix('%').ok_or_else(wrong)?.trim();
        // No percentage reaches a thousand, so a comma is never ambiguous.
        let ppm = read_decimal(&number.replace(',', "."), PPM_PER_PERCENT).map_err(|_| wrong())?;
        let ppm = u32::try_from(ppm).ok().filter(|ppm| *ppm <= 1_000_000).ok_or_else(wrong)?;
        Ok(Ratio { ppm })
    }
}

impl Serialize for Ratio {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

/// A hasher with the same result on every platform and with every compiler version.
///
/// The hashers in `std` guarantee neither. Lengths, for example, have 32 bits in WebAssembly, so this hasher converts
/// every integer to 64 bits.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct StableHasher {
    state: u64,
}

impl StableHasher {
    /// Adds one number to the hash.
    pub(crate) fn fold(&mut self, word: u64) {
        let mixed = (self.state ^ word).wrapping_mul(GOLDEN);
        self.state = (mixed ^ (mixed >> 32)).rotate_left(23);
    }

    /// The hash of one value.
    pub(crate) fn of<T: std::hash::Hash + ?Sized>(value: &T) -> u64 {
        let mut hasher = StableHasher::default();
        value.hash(&mut hasher);
        hasher.finish()
    }
}

impl Hasher for StableHasher {
    fn finish(&self) -> u64 {
        scramble(self.state)
    }

    fn write(&mut self, bytes: &[u8]) {
        // Zeros fill the last word. Without the length, "a" and "a\0" would have the same hash.
        self.fold(bytes.len() as u64);
        let (words, rest) = bytes.as_chunks();
        for word in words {
            self.fold(u64::from_le_bytes(*word));
        }
        if !rest.is_empty() {
            let mut word = [0; 8];
            word[..rest.len()].copy_from_slice(rest);
            self.fold(u64::from_le_bytes(word));
        }
    }

    fn write_u8(&mut self, n: u8) {
        self.fold(u64::from(n));
    }

    fn write_u16(&mut self, n: u16) {
        self.fold(u64::from(n));
    }

    fn write_u32(&mut self, n: u32) {
        self.fold(u64::from(n));
    }

    fn write_u64(&mut self, n: u64) {
        self.fold(n);
    }

    // Lengths are hashed as `usize`, and the discriminants of enums as `isize`.
    fn write_usize(&mut self, n: usize) {
        self.fold(n as u64);
    }

    fn write_isize(&mut self, n: isize) {
        self.fold(i64::try_from(n).unwrap_or(i64::MIN).cast_unsigned());
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::types::{Span, Spread};

    #[test]
    fn a_number_depends_only_on_seed_purpose_and_cause() {
        let rng = Rng::new(42);
        let base = rng.draw(Purpose::Latency, [1, 2]);
        assert_eq!(base, Rng::new(42).draw(Purpose::Latency, [1, 2]));
        for other in [
            Rng::new(43).draw(Purpose::Latency, [1, 2]),
            rng.draw(Purpose::Loss, [1, 2]),
            rng.draw(Purpose::Latency, [2, 1]),
            rng.draw(Purpose::Latency, [1, 3]),
        ] {
            assert_ne!(base, other);
        }
    }

    #[test]
    fn durations_reach_both_ends_of_their_range() {
        let spread = Spread { min: Span(10), max: Span(13) };
        let drawn: std::collections::BTreeSet<u64> =
            (0..200).map(|i| Rng::new(7).within(Purpose::Timer, [i, 0], spread).0).collect();
        assert_eq!(drawn.into_iter().collect::<Vec<_>>(), [10, 11, 12, 13]);
    }

    #[test]
    fn events_happen_as_often_as_their_probability_says() {
        let tenth = Ratio::percent(10);
        let hits = (0..100_000).filter(|&i| Rng::new(1).happens(Purpose::Loss, [i, 0], tenth)).count();
        assert!((9_700..10_300).contains(&hits), "{hits} of 100000 draws at 10%");
        assert!((0..1_000).all(|i| Rng::new(1).happens(Purpose::Loss, [i, 0], Ratio::percent(100))));
        assert!((0..1_000).all(|i| !Rng::new(1).happens(Purpose::Loss, [i, 0], Ratio::NEVER)));
    }

    #[test]
    fn parsing_a_ratio_reverses_formatting_it() {
        for text in ["0%", "5%", "0.25%", "100%", "12.3456%"] {
            assert_eq!(text.parse::<Ratio>().map(|r| r.to_string()), Ok(text.to_string()));
        }
        for wrong in ["", "%", "5", "101%", "-1%", "1.%", "0.00001%", "100.1%", "x%"] {
            assert!(wrong.parse::<Ratio>().is_err(), "`{wrong}` was accepted");
        }
    }

    /// If these numbers change, saved runs and links no longer replay.
    #[test]
    fn hashes_and_random_numbers_never_change() {
        assert_eq!(
            StableHasher::of(&(1u8, 2usize, "abc", vec![3u64])),
            StableHasher::of(&(1u8, 2u64, "abc", vec![3u64]))
        );
        assert_eq!(format!("{:x}", StableHasher::of("raft")), "b39ffa596b0ddfe8");
        assert_eq!(format!("{:x}", Rng::new(1).draw(Purpose::Latency, [2, 3])), "48cf5028b6df10db");
    }
}
