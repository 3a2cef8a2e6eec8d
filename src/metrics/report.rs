//! The metrics of a run up to a moment, in a form to display.

use serde::Serialize;

use crate::metrics::{Distribution, Histogram, LeaderPeriod, MetricsCollector, NodeCounters, Totals};
use crate::protocol::Protocol;
use crate::sim::Cluster;
use crate::types::{NodeId, Span, Time};

/// The metrics of a cluster from the start of the run up to a moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Metrics {
    /// The moment.
    pub now: Time,
    /// The time between two samples. It is 250 ms at first, and doubles whenever there are 128 samples.
    pub interval: Span,
    /// The times of the samples, in order. The last one is the moment itself.
    pub times: Vec<Time>,
    /// The metrics of each node, in order.
    pub nodes: Vec<NodeMetrics>,
    /// How long commits took, over all leaders.
    pub commit: Distribution,
    /// How long clients waited for answers, over all nodes.
    pub answer: Distribution,
    /// The periods in which nodes led, in the order of their starts; at least the latest 128.
    pub leader_periods: Vec<LeaderPeriod>,
}

/// The metrics of one node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeMetrics {
    /// The node: `n3`.
    pub id: NodeId,
    /// The name of the node for people.
    pub name: String,
    /// Whether the node believes that it leads.
    pub leads: bool,
    /// The counters up to the moment.
    pub totals: Totals,
    /// How long commits took while this node led.
    pub commit: Distribution,
    /// How long clients waited for the answers of this node.
    pub answer: Distribution,
    /// The counters at each of [`Metrics::times`].
    pub totals_over_time: TotalsOverTime,
}

/// [`Totals`] at several times: a column for each counter, as charts need them.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct TotalsOverTime {
    /// [`Totals::lead_attempts`].
    pub lead_attempts: Vec<u64>,
    /// [`Totals::lead_successes`].
    pub lead_successes: Vec<u64>,
    /// [`Totals::sent`].
    pub sent: Vec<u64>,
    /// [`Totals::sent_bytes`].
    pub sent_bytes: Vec<u64>,
    /// [`Totals::received`].
    pub received: Vec<u64>,
    /// [`Totals::received_bytes`].
    pub received_bytes: Vec<u64>,
    /// [`Totals::committed`].
    pub committed: Vec<u64>,
    /// [`Totals::led`], in microseconds.
    pub led: Vec<u64>,
}

impl TotalsOverTime {
    fn push(&mut self, totals: &Totals) {
        self.lead_attempts.push(totals.lead_attempts);
        self.lead_successes.push(totals.lead_successes);
        self.sent.push(totals.sent);
        self.sent_bytes.push(totals.sent_bytes);
        self.received.push(totals.received);
        self.received_bytes.push(totals.received_bytes);
        self.committed.push(totals.committed);
        self.led.push(totals.led.0);
    }
}

impl MetricsCollector {
    /// The metrics up to the present moment of the cluster. The collector must have recorded all its steps.
    pub(crate) fn metrics<P: Protocol>(&self, cluster: &Cluster<P>) -> Metrics {
        let name = |id| P::node_name(cluster.config(), id);
        self.metrics_at(cluster.now(), &name)
    }

    /// Not generic, so that the wasm package contains it only once.
    fn metrics_at(&self, now: Time, name: &dyn Fn(NodeId) -> String) -> Metrics {
        // Samples may have become due since the last step.
        let series = self.series_until(now);
        let interval = series.interval();
        let mut samples = series.samples();
        if series.due() == now + interval {
            // The last sample was due at this very moment, which is added below.
            samples.pop();
        }
        let mut times: Vec<Time> = (1..).take(samples.len()).map(|count| Time(interval.0 * count)).collect();
        times.push(now);
        let node = |(index, counters): (usize, &NodeCounters)| {
            let id = NodeId(u8::try_from(index + 1).expect("at most MAX_NODES"));
            let mut totals_over_time = TotalsOverTime::default();
            for sample in &samples {
                // A node that was added later has no entry.
                totals_over_time.push(sample.get(index).unwrap_or(&Totals::default()));
            }
            let totals = counters.totals_at(now);
            totals_over_time.push(&totals);
            NodeMetrics {
                id,
                name: name(id),
                leads: counters.leading.is_some(),
                totals,
                commit: counters.commit.distribution(),
                answer: counters.answer.distribution(),
                totals_over_time,
            }
        };
        let sum = |of: fn(&NodeCounters) -> &Histogram| {
            let mut sum = Histogram::default();
            self.nodes.iter().for_each(|counters| sum.add(of(counters)));
            sum.distribution()
        };
        let present = self.nodes.iter().filter_map(|counters| counters.leading.as_ref());
        let mut leader_periods: Vec<LeaderPeriod> = self.leader_periods.iter().chain(present).cloned().collect();
        leader_periods.sort_by_key(|period| (period.from, period.node));
        Metrics {
            now,
            interval,
            times,
            nodes: self.nodes.iter().enumerate().map(node).collect(),
            commit: sum(|counters| &counters.commit),
            answer: sum(|counters| &counters.answer),
            leader_periods,
        }
    }
}
