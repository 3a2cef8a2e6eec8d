//! A histogram of durations, with buckets that grow with the durations.
//!
//! Each doubling has four buckets, so the error is at most a quarter. Below four microseconds, every value has its own
//! bucket. The arithmetic uses only integers, so the result is the same on every platform. Empty buckets are not
//! stored, because a run is copied often, and most durations lie close together.

use serde::Serialize;

use crate::types::{SortedMap, Span};

/// Counts durations in buckets.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct Histogram {
    buckets: SortedMap<u8, u64>,
    count: u64,
    longest: Span,
}

/// One bucket of a histogram. Both bounds are inclusive.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Bucket {
    /// The shortest duration of the bucket.
    pub from: Span,
    /// The longest duration of the bucket.
    pub to: Span,
    /// The number of durations in the bucket.
    pub count: u64,
}

/// A histogram in a form to display. The durations are `None` if nothing was recorded.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Distribution {
    /// The number of recorded durations.
    pub count: u64,
    /// The median, rounded up to the end of its bucket.
    pub median: Option<Span>,
    /// The 99th percentile, rounded up in the same way.
    pub p99: Option<Span>,
    /// The exact maximum.
    pub longest: Option<Span>,
    /// All buckets from the first to the last with a count, without gaps.
    pub buckets: Vec<Bucket>,
}

/// The number of the bucket for a duration.
fn bucket(Span(micros): Span) -> u8 {
    if micros < 4 {
        return u8::try_from(micros).unwrap_or(0);
    }
    let doublings = 63 - micros.leading_zeros();
    // The two bits after the highest one say in which quarter of its doubling the duration lies.
    let quarter = (micros >> (doublings - 2)) & 0b11;
    u8::try_from(u64::from(doublings - 1) * 4 + quarter).expect("64 doublings with 4 buckets each are at most 256")
}

/// The shortest and the longest duration of a bucket.
fn bounds(bucket: u8) -> (Span, Span) {
    let doublings = u32::from(bucket / 4);
    let quarter = u64::from(bucket % 4);
    let Some(scale) = doublings.checked_sub(1) else { return (Span(quarter), Span(quarter)) };
    // The end of the last bucket wraps around to the highest number.
    (Span((4 + quarter) << scale), Span(((5 + quarter) << scale).wrapping_sub(1)))
}

impl Histogram {
    /// Records a duration `count` times.
    pub(crate) fn record(&mut self, duration: Span, count: u64) {
        let bucket = bucket(duration);
        match self.buckets.get_mut(&bucket) {
            Some(known) => *known += count,
            None => drop(self.buckets.insert(bucket, count)),
        }
        self.count += count;
        self.longest = self.longest.max(duration);
    }

    /// Adds all durations of another histogram.
    pub(crate) fn add(&mut self, other: &Histogram) {
        for (bucket, count) in other.buckets.iter() {
            self.record(bounds(*bucket).0, *count);
        }
        self.longest = self.longest.max(other.longest);
    }

    /// A percentile, rounded up to the end of its bucket but not beyond the maximum. `None` if nothing was recorded.
    pub(crate) fn quantile(&self, percent: u64) -> Option<Span> {
        let rank = (self.count.saturating_mul(percent)).div_ceil(100).max(1);
        let mut seen = 0;
        for (bucket, count) in self.buckets.iter() {
            seen += count;
            if seen >= rank {
                let (_, end) = bounds(*bucket);
                return Some(end.min(self.longest));
            }
        }
        None
    }

    /// The histogram in a form to display.
    pub(crate) fn distribution(&self) -> Distribution {
        let first = self.buckets.iter().next();
        let last = self.buckets.iter().last();
        let range = first.zip(last).map(|((first, _), (last, _))| *first..=*last);
        let buckets = range.into_iter().flatten().map(|bucket| {
            let (from, to) = bounds(bucket);
            let count = self.buckets.get(&bucket).copied().unwrap_or(0);
            Bucket { from, to, count }
        });
        Distribution {
            count: self.count,
            median: self.quantile(50),
            p99: self.quantile(99),
            longest: (self.count > 0).then_some(self.longest),
            buckets: buckets.collect(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_buckets_cover_all_durations_without_a_gap() {
        let mut next = 0;
        for number in 0..=251 {
            let (from, to) = bounds(number);
            assert_eq!(from.0, next, "bucket {number} begins after the end of the one before");
            assert_eq!((bucket(from), bucket(to)), (number, number));
            assert!(number < 4 || to.0 - from.0 < from.0 / 4, "bucket {number} is wider than a quarter of its values");
            next = to.0.wrapping_add(1);
        }
        assert_eq!(next, 0, "the last bucket ends with the highest number");
    }

    #[test]
    fn a_quantile_is_the_end_of_its_bucket_and_never_above_the_maximum() {
        let mut times = Histogram::default();
        assert_eq!((times.quantile(50), times.distribution().longest), (None, None));
        times.record(Span::millis(20), 1);
        assert_eq!(times.quantile(50), Some(Span::millis(20)), "a single duration is exact");
        for (millis, count) in [(1, 10), (3, 10), (100, 1)] {
            times.record(Span::millis(millis), count);
        }
        // There are 22 durations. The 11th is one of 3 ms, the 22nd is the longest.
        assert_eq!(bounds(bucket(Span::millis(3))), (Span(2_560), Span(3_071)));
        assert_eq!((times.quantile(50), times.quantile(99)), (Some(Span(3_071)), Some(Span::millis(100))));
        assert_eq!(times.quantile(45), Some(Span(1_023)), "the 10th is one of 1 ms");
        let shown = times.distribution();
        let counts: Vec<u64> = shown.buckets.iter().map(|bucket| bucket.count).filter(|count| *count > 0).collect();
        assert_eq!((shown.count, counts), (22, vec![10, 10, 1, 1]));
        assert!(shown.buckets.windows(2).all(|pair| pair[0].to.0 + 1 == pair[1].from.0), "there are no gaps");
    }

    #[test]
    fn adding_histograms_is_the_same_as_recording_all_durations_in_one() {
        let mut one = Histogram::default();
        let mut other = Histogram::default();
        let mut both = Histogram::default();
        for (at, micros) in [7, 900, 900, 44_000, 3_000_000].into_iter().enumerate() {
            let half = if at % 2 == 0 { &mut one } else { &mut other };
            half.record(Span(micros), 1);
            both.record(Span(micros), 1);
        }
        one.add(&other);
        assert_eq!(one, both);
    }
}
