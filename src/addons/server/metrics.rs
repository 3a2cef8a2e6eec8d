//! What a node tells Prometheus, in its text format. `status.rs` chooses the metrics.

use std::fmt::{Display, Write};
use std::time::Duration;

/// The upper bounds of the buckets, in microseconds: three for each power of ten, up to the time limit of a request.
const BOUNDS: [u64; 14] =
    [250, 500, 1_000, 2_500, 5_000, 10_000, 25_000, 50_000, 100_000, 250_000, 500_000, 1_000_000, 2_500_000, 5_000_000];

#[derive(Default)]
pub(super) struct Histogram {
    /// The last one has the times above all bounds.
    buckets: [u64; BOUNDS.len() + 1],
    pub sum: Duration,
}

impl Histogram {
    pub(super) fn add(&mut self, time: Duration) {
        let bucket = BOUNDS.partition_point(|bound| Duration::from_micros(*bound) < time);
        self.buckets[bucket] += 1;
        self.sum += time;
    }

    pub(super) fn count(&self) -> u64 {
        self.buckets.iter().sum()
    }
}

/// A response in Prometheus's text format. All names get the prefix `raft_`.
#[derive(Default)]
pub(super) struct Metrics {
    pub text: String,
}

impl Metrics {
    /// Begins the lines of a metric.
    pub(super) fn describe(&mut self, name: &str, kind: &str, help: &str) {
        let _ = writeln!(self.text, "# HELP raft_{name} {help}\n# TYPE raft_{name} {kind}");
    }

    /// `name` may end in labels.
    pub(super) fn sample(&mut self, name: &str, value: impl Display) {
        let _ = writeln!(self.text, "raft_{name} {value}");
    }

    /// Adds a metric with a single value. By Prometheus's convention, a name that ends in `_total` is a counter.
    pub(super) fn number(&mut self, name: &str, help: &str, value: impl Display) {
        let kind = if name.ends_with("_total") { "counter" } else { "gauge" };
        self.describe(name, kind, help);
        self.sample(name, value);
    }

    pub(super) fn histogram(&mut self, name: &str, help: &str, histogram: &Histogram) {
        self.describe(name, "histogram", help);
        let bounds = BOUNDS.map(|bound| Duration::from_micros(bound).as_secs_f64().to_string());
        // Prometheus's buckets are cumulative: each counts all times up to its bound.
        let mut count = 0;
        for (bound, in_bucket) in bounds.iter().map(String::as_str).chain(["+Inf"]).zip(histogram.buckets) {
            count += in_bucket;
            self.sample(&format!("{name}_bucket{{le=\"{bound}\"}}"), count);
        }
        self.sample(&format!("{name}_sum"), histogram.sum.as_secs_f64());
        self.sample(&format!("{name}_count"), count);
    }
}
