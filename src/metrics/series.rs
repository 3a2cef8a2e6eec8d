//! Samples of the counters at regular intervals of virtual time, for charts.
//!
//! A run may be long, but the number of samples is limited. When the limit is reached, every second sample is removed,
//! and the interval doubles. Copies of a run share their samples.

use std::sync::Arc;

use crate::metrics::Totals;
use crate::types::{Span, Time};

/// The interval at the start of a run.
const FIRST_INTERVAL: Span = Span::millis(250);
/// The number of samples at which the interval doubles.
const MAX_SAMPLES: usize = 128;

/// Samples at regular intervals. The first one is one interval after the start. A sample has an entry for each node
/// that existed then.
#[derive(Clone, Debug)]
pub(super) struct Series {
    interval: Span,
    samples: Arc<Vec<Arc<Vec<Totals>>>>,
}

impl Default for Series {
    fn default() -> Self {
        Series { interval: FIRST_INTERVAL, samples: Arc::default() }
    }
}

impl Series {
    /// The interval between two samples.
    pub(super) fn interval(&self) -> Span {
        self.interval
    }

    /// When the next sample is due.
    pub(super) fn due(&self) -> Time {
        Time(self.interval.0 * (self.samples.len() as u64 + 1))
    }

    /// Adds the sample that is due.
    pub(super) fn push(&mut self, sample: Vec<Totals>) {
        Arc::make_mut(&mut self.samples).push(Arc::new(sample));
        if self.samples.len() == MAX_SAMPLES {
            self.samples = Arc::new((1..=MAX_SAMPLES / 2).map(|at| self.samples[2 * at - 1].clone()).collect());
            self.interval.0 *= 2;
        }
    }

    /// All samples, in order.
    pub(super) fn samples(&self) -> Vec<&Arc<Vec<Totals>>> {
        self.samples.iter().collect()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_number_of_samples_is_limited_and_each_keeps_its_time() {
        let mut series = Series::default();
        while series.due() < Time(3_600_000_000) {
            let at = series.due().0;
            series.push(vec![Totals { sent: at, ..Totals::default() }]);
            let is_half_full = (MAX_SAMPLES / 2..MAX_SAMPLES).contains(&series.samples.len());
            assert!(is_half_full || series.interval == FIRST_INTERVAL);
            for (count, sample) in (1..).zip(series.samples()) {
                assert_eq!(sample[0].sent, count * series.interval.0, "sample {count}");
            }
        }
        assert_eq!(series.interval(), Span::secs(32), "an hour has about a hundred intervals of this length");
    }
}
