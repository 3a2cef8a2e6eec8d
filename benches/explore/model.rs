//! The workload of the model checker as a model for the `stateright` crate: the same cluster, the same steps, the same
//! invariants, and equal fingerprints for the same states.

use std::fmt::{self, Debug};
use std::hash::{Hash, Hasher};

use raft_playground::internals::check::InvariantChecker;
use raft_playground::internals::methods::*;
use raft_playground::internals::sim::{Cluster, Flight, Step};
use raft_playground::internals::types::NO_RENAMING;
use raft_playground::kv::Command;
use raft_playground::protocol::explore::{Explorable, TimerKind};
use raft_playground::protocol::{Protocol, TimerName};
use raft_playground::raft::Raft;
use raft_playground::rng::StableHasher;
use raft_playground::test_cluster::Bounds;
use raft_playground::types::{ClientId, MessageId, NodeId, Process};
use stateright::{Model, Property};

type Timer = <Raft as Protocol>::Timer;
type Message = Flight<<Raft as Protocol>::Message>;

/// A cluster with bounds for terms, entries and requests.
pub(crate) struct ClusterModel {
    pub(crate) cluster: Cluster<Raft>,
    pub(crate) bounds: Bounds,
}

/// A cluster, and what the invariants remember.
#[derive(Clone)]
pub(crate) struct State {
    cluster: Cluster<Raft>,
    checker: InvariantChecker<Raft>,
    requests: u8,
    is_broken: bool,
}

/// Something that can happen next.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(crate) enum Action {
    Deliver(MessageId),
    Timeout(NodeId, usize),
    Request(ClientId, NodeId),
}

impl Model for ClusterModel {
    type State = State;
    type Action = Action;

    fn init_states(&self) -> Vec<State> {
        let mut cluster = self.cluster.fork();
        cluster.stop_recording();
        vec![State { cluster, checker: InvariantChecker::default(), requests: 0, is_broken: false }]
    }

    fn actions(&self, state: &State, actions: &mut Vec<Action>) {
        let State { cluster, requests, .. } = state;
        let nodes = || NodeId::all(cluster.count());
        let running = |node: NodeId| cluster.states()[node.index()].as_ref();
        if nodes().any(|node| running(node).is_some_and(|node| node.last_slot() > self.bounds.slots)) {
            return;
        }
        // Of several equal messages on a link, only one counts.
        let mut flights: Vec<(u64, &Message)> =
            cluster.network().flights().map(|flight| (content_hash(flight), flight)).collect();
        flights.sort_unstable_by_key(|(content, flight)| (flight.id.from, flight.id.to, *content, flight.id));
        flights.dedup_by_key(|(content, flight)| (flight.id.from, flight.id.to, *content));
        actions.extend(flights.iter().map(|(_, flight)| Action::Deliver(flight.id)));
        for node in nodes() {
            let Some(state) = running(node) else { continue };
            for (place, timer) in Timer::ALL.iter().enumerate() {
                let is_allowed = match Raft::timer_kind(*timer) {
                    TimerKind::Epoch => state.epoch() < self.bounds.epochs,
                    TimerKind::Repeat => false,
                    TimerKind::Expiry => true,
                    kind => panic!("the model lacks timers of the kind {kind:?}"),
                };
                if is_allowed && cluster.host(node).timers.get(place).is_some() {
                    actions.push(Action::Timeout(node, place));
                }
            }
        }
        if *requests < self.bounds.requests
            && let Some(client) =
                cluster.clients().iter().find(|client| client.pending.is_none() && client.queue.is_empty())
        {
            let accepts_requests = |node: &NodeId| {
                running(*node).is_some_and(|node| node.is_leader() && node.last_slot() < self.bounds.slots)
            };
            actions.extend(nodes().filter(accepts_requests).map(|node| Action::Request(client.id, node)));
        }
    }

    fn next_state(&self, last: &State, action: Action) -> Option<State> {
        let mut next = State { cluster: last.cluster.fork(), checker: last.checker.clone(), ..*last };
        match action {
            Action::Deliver(id) => next.step(&Step::Deliver(id)),
            Action::Timeout(node, place) => next.step(&Step::Timeout(node, Timer::ALL[place].name())),
            Action::Request(client, node) => {
                let key = char::from(b'a' + last.requests % 26).to_string();
                let command = Command::Put { key: key.into(), value: (last.requests + 1).to_string().into() };
                next.step(&Step::Request { client, command, to: Some(node), read: None });
                let link = (Process::Client(client), Process::Node(node));
                next.deliver(|flight| (flight.id.from, flight.id.to) == link);
                next.requests += 1;
            }
        }
        while next.deliver(|flight| matches!(flight.id.to, Process::Client(_))) {}
        Some(next)
    }

    fn properties(&self) -> Vec<Property<Self>> {
        vec![Property::always("no invariant is broken", |_, state: &State| !state.is_broken)]
    }
}

impl State {
    fn step(&mut self, step: &Step) {
        self.cluster.apply(step).expect("the step is possible");
        self.is_broken |= self.checker.check(&self.cluster).is_err();
    }

    /// Delivers the first matching message. Returns false if there is none.
    fn deliver(&mut self, matches: impl Fn(&Message) -> bool) -> bool {
        let id = self.cluster.network().flights().find(|flight| matches(flight)).map(|flight| flight.id);
        id.inspect(|id| self.step(&Step::Deliver(*id))).is_some()
    }

    /// A hash that is equal for states with the same future. Times and message numbers do not matter for that.
    fn fingerprint(&self) -> u64 {
        let (names, cluster) = (&NO_RENAMING, &self.cluster);
        let mut hasher = StableHasher::default();
        (self.requests, self.is_broken).hash(&mut hasher);
        Raft::fold_invariant_state(self.checker.invariant_state(), &mut hasher);
        Raft::fold_invariant_state_names(self.checker.invariant_state(), names, &mut hasher);
        for node in NodeId::all(cluster.count()) {
            let host = cluster.host(node);
            if let Some(state) = &cluster.states()[node.index()] {
                state.fold_node(host.disk.unflushed() as u64, &mut hasher);
                state.fold_names(names, &mut hasher);
            }
            Raft::fold_disk(host.disk.durable(), &mut hasher);
            Raft::fold_disk_names(host.disk.durable(), names, &mut hasher);
            host.fold(&mut hasher);
            host.disk.fold_pending_writes(&mut hasher);
        }
        cluster.clients().iter().for_each(|client| client.fold(names, &mut hasher));
        let message = |flight: &Message| StableHasher::of(&(flight.id.from, flight.id.to, content_hash(flight)));
        hasher.write_u64(cluster.network().flights().map(message).fold(0, u64::wrapping_add));
        hasher.finish()
    }
}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        hasher.write_u64(self.fingerprint());
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.fingerprint() == other.fingerprint()
    }
}

impl Debug for State {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(out, "{:016x}", self.fingerprint())
    }
}

fn content_hash(flight: &Message) -> u64 {
    StableHasher::of(&flight.payload)
}
