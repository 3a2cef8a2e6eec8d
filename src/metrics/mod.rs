//! Metrics of a run: attempts to lead, messages and bytes, commits and their latency, and who led when.
//!
//! The collector reads the events of each step, like the [invariant checker](crate::check::InvariantChecker), so the
//! nodes need not count anything. The metrics are a function of the run up to a moment. So they are the same natively
//! and in a browser, and if you go back in time, you see the metrics of that time.
//!
//! The exact definitions:
//!
//! - **Messages** are all messages that a node sends and handles, including those of clients. A lost message counts as
//!   sent but not as received. Each copy of a duplicated message counts as received.
//! - **Bytes** are the sizes of the messages without transport overhead, see [`DescribeMessage::bytes`].
//! - **Committed** is the highest slot up to which a node has ever known that everything is committed. A crash does not
//!   lower it.
//! - **Commit latency** is measured on the leader, from the step in which it adds an entry to its log until the step in
//!   which it knows that the entry is committed.
//! - **Answer latency** is the time from the first attempt of a client until the answer. It counts for the node that
//!   answers.
//! - A node **leads** as long as it believes so, even if it is paused or isolated.
//!
//! ```
//! use raft_playground::internals::methods::*;
//! use raft_playground::playground::open;
//! use raft_playground::playground::settings::Settings;
//! use raft_playground::types::Span;
//!
//! let mut cluster = open(&Settings { seed: 7, ..Settings::default() })?;
//! cluster.advance(Span::secs(1))?;
//! cluster.apply("put c1 a val_1")?;
//! cluster.advance(Span::secs(1))?;
//!
//! let metrics = cluster.metrics();
//! let leader = metrics.nodes.iter().find(|node| node.leads).expect("a node was elected");
//! assert_eq!((leader.totals.lead_attempts, leader.totals.lead_successes), (1, 1));
//! assert!(leader.totals.led > Span::millis(1_500), "{leader:?}");
//! // The leader committed the first entry of its term and the entry of the client.
//! assert_eq!((leader.totals.committed, leader.commit.count), (2, 2));
//! assert!(leader.commit.median < Some(Span::millis(100)));
//! assert_eq!(leader.answer.count, 1);
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```

mod histogram;
mod report;
mod series;

pub(crate) use histogram::Histogram;
pub use histogram::{Bucket, Distribution};
pub use report::Metrics;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use report::NodeMetrics;

use std::sync::Arc;

use serde::Serialize;

use crate::kv::ShownKeys;
use crate::protocol::view::{DescribeMessage, DescribeNote, Epoch, LeadAttempt, Window};
use crate::protocol::{Answer, Protocol};
use crate::sim::{Cluster, SimEvent, StepEvent};
use crate::types::{ClientId, NodeId, Process, Span, Time};
use series::Series;

/// The most groups of uncommitted slots that a leader is timed for. An isolated leader may add more and more slots that
/// are never committed.
const MAX_TIMED: usize = 256;
/// The number of ended leader periods at which the older half is removed.
const MAX_LEADER_PERIODS: usize = 256;

/// Counters of a node since the start of the run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Totals {
    /// The number of attempts to become the leader.
    pub lead_attempts: u64,
    /// The number of successful attempts.
    pub lead_successes: u64,
    /// The number of messages sent.
    pub sent: u64,
    /// The size of all messages sent.
    pub sent_bytes: u64,
    /// The number of messages handled.
    pub received: u64,
    /// The size of all messages handled.
    pub received_bytes: u64,
    /// The number of slots that the node has known to be committed, from the first slot on.
    pub committed: u64,
    /// The virtual time for which the node has led.
    pub led: Span,
}

/// A period in which a node led.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LeaderPeriod {
    /// The leader.
    pub node: NodeId,
    /// The epoch at the start of the period, if the protocol has epochs.
    pub epoch: Option<Epoch>,
    /// The start.
    pub from: Time,
    /// The end; `None` if the node still leads.
    pub until: Option<Time>,
}

/// Slots that a leader added in one step and does not know to be committed.
#[derive(Clone, Copy, Debug)]
struct Uncommitted {
    first: u64,
    last: u64,
    since: Time,
}

/// What the collector knows about one node.
#[derive(Clone, Debug, Default)]
struct NodeCounters {
    /// `totals.led` does not include `leading`.
    totals: Totals,
    /// The present period, if the node leads.
    leading: Option<LeaderPeriod>,
    /// The last slot that the node had proposed after the last step that changed it.
    proposed: u64,
    /// In the order of the slots.
    uncommitted: Vec<Uncommitted>,
    commit: Histogram,
    answer: Histogram,
}

/// Collects the metrics of a cluster.
#[derive(Clone, Debug, Default)]
pub(crate) struct MetricsCollector {
    nodes: Vec<NodeCounters>,
    /// When each client sent its present or last request.
    requested: Vec<Time>,
    /// The periods that have ended, in the order of their ends. Copies of a run share them until the next one.
    leader_periods: Arc<Vec<LeaderPeriod>>,
    series: Series,
}

impl MetricsCollector {
    /// Records the last step of the cluster. Call this when the cluster has started and after every step, because a
    /// cluster keeps only the events of its last step.
    pub(crate) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        let now = cluster.now();
        if self.series.due() <= now {
            self.series = self.series_until(now);
        }
        self.nodes.resize_with(cluster.states().len().max(self.nodes.len()), NodeCounters::default);
        for event in cluster.events() {
            match event {
                StepEvent::Delivered(flight) => {
                    if let Process::Node(to) = flight.id.to {
                        self.record_received(to, flight.payload.bytes());
                    }
                }
                StepEvent::Noted(node, note) => match note.lead_attempt() {
                    Some(LeadAttempt::Started) => self.nodes[node.index()].totals.lead_attempts += 1,
                    Some(LeadAttempt::Won) => self.nodes[node.index()].totals.lead_successes += 1,
                    None => {}
                },
                StepEvent::Sim(SimEvent::Sent(id)) => {
                    if let Process::Node(from) = id.from
                        && let Some(flight) = cluster.network().flight(*id)
                    {
                        self.record_sent(from, flight.payload.bytes());
                    }
                }
                StepEvent::Sim(event) => self.record_client_event(event, now),
                StepEvent::Lost(..) | StepEvent::Persisted(..) | StepEvent::Outgoing { .. } => {}
            }
        }
        for id in cluster.changed_nodes().iter() {
            self.record_change(cluster, id);
        }
    }

    /// Records the new state of a node that the last step changed.
    fn record_change<P: Protocol>(&mut self, cluster: &Cluster<P>, id: NodeId) {
        let state = cluster.states()[id.index()].as_ref();
        let now = cluster.now();
        let was_leader = self.nodes[id.index()].leading.is_some();
        match state.filter(|state| state.is_leader()) {
            Some(state) if !was_leader => {
                let epoch = state.observe_keys(cluster.config(), Window { from: 1, count: 0 }, ShownKeys::None).epoch;
                self.nodes[id.index()].leading = Some(LeaderPeriod { node: id, epoch, from: now, until: None });
            }
            None if was_leader => self.end_leader_period(id, now),
            _ => {}
        }
        if let Some(state) = state {
            self.nodes[id.index()].record_slots(state.last_proposed(), state.committed(), now);
        }
    }

    fn record_sent(&mut self, from: NodeId, bytes: u64) {
        let totals = &mut self.nodes[from.index()].totals;
        totals.sent += 1;
        totals.sent_bytes += bytes;
    }

    fn record_received(&mut self, to: NodeId, bytes: u64) {
        let totals = &mut self.nodes[to.index()].totals;
        totals.received += 1;
        totals.received_bytes += bytes;
    }

    fn record_client_event(&mut self, event: &SimEvent, now: Time) {
        match event {
            SimEvent::RequestSent { client, attempt: 1, .. } => *self.requested_by(*client) = now,
            SimEvent::RequestAnswered(client, _, node, Answer::Done(_)) => {
                let requested = *self.requested_by(*client);
                self.nodes[node.index()].answer.record(now.since(requested), 1);
            }
            _ => {}
        }
    }

    fn requested_by(&mut self, client: ClientId) -> &mut Time {
        self.requested.resize(self.requested.len().max(client.index() + 1), Time::START);
        &mut self.requested[client.index()]
    }

    fn end_leader_period(&mut self, node: NodeId, now: Time) {
        let counters = &mut self.nodes[node.index()];
        counters.totals.led = counters.led_until(now);
        counters.uncommitted.clear();
        if let Some(period) = counters.leading.take() {
            Arc::make_mut(&mut self.leader_periods).push(LeaderPeriod { until: Some(now), ..period });
        }
        if self.leader_periods.len() == MAX_LEADER_PERIODS {
            self.leader_periods = Arc::new(self.leader_periods[MAX_LEADER_PERIODS / 2..].to_vec());
        }
    }

    /// The samples up to a moment. The counters must not have changed since the last recorded step.
    fn series_until(&self, now: Time) -> Series {
        let mut series = self.series.clone();
        while series.due() <= now {
            let due = series.due();
            series.push(self.nodes.iter().map(|counters| counters.totals_at(due)).collect());
        }
        series
    }
}

impl NodeCounters {
    /// How long the node has led up to a moment.
    fn led_until(&self, now: Time) -> Span {
        Span(self.totals.led.0 + self.leading.as_ref().map_or(0, |period| now.since(period.from).0))
    }

    /// The counters at a moment after the last recorded step.
    fn totals_at(&self, now: Time) -> Totals {
        Totals { led: self.led_until(now), ..self.totals }
    }

    /// Records that the node has proposed slots up to `proposed`, and knows that those up to `committed` are committed.
    fn record_slots(&mut self, proposed: u64, committed: u64, now: Time) {
        if self.leading.is_some() && proposed > self.proposed && self.uncommitted.len() < MAX_TIMED {
            self.uncommitted.push(Uncommitted { first: self.proposed + 1, last: proposed, since: now });
        }
        self.proposed = proposed;
        while let Some(group) = self.uncommitted.first_mut() {
            if committed < group.first {
                break;
            }
            let done = committed.min(group.last);
            self.commit.record(now.since(group.since), done + 1 - group.first);
            group.first = done + 1;
            if done == group.last {
                self.uncommitted.remove(0);
            }
        }
        self.totals.committed = self.totals.committed.max(committed);
    }
}
