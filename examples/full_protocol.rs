//! A `Node` grows into a full `Protocol`, without a change to its code.
//!
//! This adds an option and a second timer to Viewstamped Replication: with `batching`, a server collects requests for
//! 10 ms before it handles them. Most functions only pass the call on, and you can replace them one at a time.
//!
//! ```sh
//! cargo run --example full_protocol -- watch --set batching=true --set traffic=true
//! ```

use std::hash::Hash;
use std::sync::Arc;

use raft_playground::node::{self, HasMember, Member, NodeId, Past, Request};
use raft_playground::protocol::explore::{Explorable, TimerKind};
use raft_playground::protocol::view::{Kind, NodeView, Vocabulary, Window};
use raft_playground::protocol::{
    Effects, FromSizes, Input, Invariant, NodeChange, Protocol, ProtocolOption, TimerName,
};
use raft_playground::protocols::Viewstamped;
use raft_playground::rng::StableHasher;
use raft_playground::types::Spread;

type Inner = Member<Viewstamped>;

/// A server.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Batching {
    inner: Inner,
    batch: Vec<Arc<Request>>,
}

/// The configuration, with the new option.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Config {
    inner: node::Cluster,
    batching: bool,
}

impl FromSizes for Config {
    fn from_sizes(sizes: &[u8]) -> Self {
        Config { inner: node::Cluster::from_sizes(sizes), batching: false }
    }
}

/// The timers.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Timer {
    /// The timer of the node inside.
    Inner(node::Timer),
    /// Ends a batch.
    Batch,
}

impl From<node::Timer> for Timer {
    fn from(timer: node::Timer) -> Self {
        Timer::Inner(timer)
    }
}

impl TimerName for Timer {
    const ALL: &'static [Self] = &[Timer::Inner(node::Timer::Wait), Timer::Inner(node::Timer::Repeat), Timer::Batch];

    fn name(self) -> &'static str {
        match self {
            Timer::Inner(timer) => timer.name(),
            Timer::Batch => "batch",
        }
    }
}

impl Protocol for Batching {
    type Config = Config;
    type Timer = Timer;
    type Durable = <Inner as Protocol>::Durable;
    type Message = <Inner as Protocol>::Message;
    type Note = node::Note;
    type InvariantState = Past;

    const VOCABULARY: Vocabulary = Vocabulary { protocol: "batching", title: "Batching", ..Inner::VOCABULARY };

    fn options() -> &'static [ProtocolOption<Config>] {
        &[ProtocolOption {
            name: "batching",
            label: "batching",
            sentence: "A server collects requests for 10 ms.",
            section: "Viewstamped Replication Revisited, §6.2",
            group: "Requests",
            kind: Kind::Switch,
            safety: false,
            get: |config| config.batching.to_string(),
            set: |config, value| value.parse().map(|on| config.batching = on).map_err(|_| "true or false".into()),
        }]
    }

    fn from_disk(id: NodeId, config: &Config, disk: &Self::Durable, out: &mut Effects<Self>) -> Self {
        Batching { inner: out.embed(|out| Inner::from_disk(id, &config.inner, disk, out)), batch: Vec::new() }
    }

    fn handle(&mut self, config: &Config, input: Input<Self>, out: &mut Effects<Self>) {
        let input = match input {
            Input::Request(request) if config.batching => {
                if self.batch.is_empty() {
                    out.arm(Timer::Batch, Spread::millis(10, 10));
                }
                return self.batch.push(request);
            }
            Input::Timeout(Timer::Batch) => Input::Requests(std::mem::take(&mut self.batch)),
            Input::Timeout(Timer::Inner(timer)) => Input::Timeout(timer),
            Input::Request(request) => Input::Request(request),
            Input::Requests(requests) => Input::Requests(requests),
            Input::Deliver { from, message } => Input::Deliver { from, message },
            Input::Flushed(()) => Input::Flushed(()),
            Input::AdminCommand(_) | Input::ConfigChanged => return,
        };
        out.embed(|out| self.inner.handle(&config.inner, input, out));
    }

    fn node_count(config: &Config) -> u8 {
        Inner::node_count(&config.inner)
    }

    fn node_name(config: &Config, id: NodeId) -> String {
        Inner::node_name(&config.inner, id)
    }

    fn client_endpoints(config: &Config) -> Vec<NodeId> {
        Inner::client_endpoints(&config.inner)
    }

    fn tolerated_failures(nodes: u8) -> u8 {
        Inner::tolerated_failures(nodes)
    }

    fn last_slot(&self) -> u64 {
        self.inner.last_slot()
    }

    fn committed(&self) -> u64 {
        self.inner.committed()
    }

    fn is_leader(&self) -> bool {
        self.inner.is_leader()
    }

    fn epoch(&self) -> u64 {
        self.inner.epoch()
    }

    fn observe(&self, config: &Config, window: Window) -> NodeView {
        self.inner.observe(&config.inner, window)
    }

    fn last_committed(past: &Past) -> u64 {
        Inner::last_committed(past)
    }

    fn has_committed(&self, past: &Past, slot: u64) -> bool {
        self.inner.has_committed(past, slot)
    }

    fn invariants() -> &'static [Invariant<Self>] {
        Self::INVARIANTS
    }

    fn remember(past: &mut Past, change: &NodeChange<'_, Self>) {
        past.remember(change);
    }
}

impl HasMember for Batching {
    type Node = Viewstamped;

    fn member(&self) -> &Inner {
        &self.inner
    }
}

impl Explorable for Batching {
    fn timer_kind(timer: Timer) -> TimerKind {
        match timer {
            Timer::Inner(timer) => Inner::timer_kind(timer),
            Timer::Batch => TimerKind::Expiry,
        }
    }

    fn fold_invariant_state(past: &Past, hasher: &mut StableHasher) {
        past.hash(hasher);
    }
}

/// The command line, with this protocol.
pub fn main() -> std::process::ExitCode {
    raft_playground::playground::add::<Batching>();
    raft_playground::main()
}
