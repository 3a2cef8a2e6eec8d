//! A simulated cluster. [`Cluster::apply`] is the only way to change it.
//!
//! `execute.rs` has the steps that happen by themselves, such as the arrival of a message. `admin.rs` has what a user
//! does, such as crashing a node.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::sync::Arc;

use crate::protocol::{Breach, Durable, Effects, Protocol, Refusal, Remark, StepActivity, StepContext, TimerName};
use crate::rng::{Rng, StableHasher};
use crate::sim::clients::ClientContext;
use crate::sim::event::EventSummary;
use crate::sim::flights::Slot;
use crate::sim::{Client, Disk, Flight, Network, Payload, Refused, Setup, SimEvent, Step, StepEvent, Timers};
use crate::types::{ClientId, MAX_CLIENTS, MAX_NODES, MessageId, NodeId, NodeSet, Process, Time};

/// The machine that a node runs on. It exists while the node is down, too.
#[derive(Clone, Debug)]
pub struct Host<P: Protocol> {
    /// The disk.
    pub disk: Disk<P>,
    /// The timers.
    pub timers: Timers,
    /// Whether the node is paused.
    pub paused: bool,
    /// Messages that arrived while the node was paused, in order. It has not read them yet.
    pub held: VecDeque<Flight<P::Message>>,
    /// The node's own configuration, if it differs from that of the cluster.
    pub(super) own_config: Option<Arc<P::Config>>,
}

/// A whole cluster at one moment of virtual time.
#[derive(Clone, Debug)]
pub struct Cluster<P: Protocol> {
    pub(super) setup: Arc<Setup<P>>,
    /// The configuration of all nodes without their own.
    pub(super) config: Arc<P::Config>,
    pub(super) rng: Rng,
    pub(super) client_context: Arc<ClientContext>,
    pub(super) now: Time,
    /// The state of each node. None for a node that is down.
    pub(super) states: Vec<Option<P>>,
    pub(super) hosts: Vec<Host<P>>,
    pub(super) network: Network<P::Message>,
    pub(super) clients: Vec<Client>,
    /// The hash of everything that has happened.
    pub(super) trace: StableHasher,
    /// The number of steps so far.
    pub(super) steps: u64,
    /// The events of the last step.
    pub(super) events: Vec<StepEvent<P>>,
    /// Which kinds of events the last step produced.
    pub(super) summary: EventSummary,
    /// The messages that nodes sent in the last step. The list is stale if `summary.sent` is empty: it is cleared only
    /// when a step sends its first message, so that a refused step leaves it intact.
    pub(super) sent: Vec<(MessageId, Slot)>,
    /// The nodes that the last step changed.
    pub(super) changed: NodeSet,
    /// Whether to keep `last_step` and the events that only traces need.
    pub(super) recorded: bool,
    /// False after [`Cluster::skip_unchecked_events`].
    pub(super) reports_messages: bool,
    /// The last step, except for [`Step::Until`].
    pub(super) last_step: Option<Step>,
    /// The events of the previous step while `apply` runs, in case the new step is refused. Otherwise empty.
    previous_events: Vec<StepEvent<P>>,
    /// Kept to reuse its memory. Boxed, so that it is cheap to take out for each input.
    pub(super) buffers: Option<Box<Buffers<P>>>,
}

/// The lists that a node needs while it handles an input. No effect or receipt stays in them afterward.
#[derive(Clone, Debug)]
pub(super) struct Buffers<P: Protocol> {
    /// What the node wants done.
    pub(super) effects: Effects<P>,
    /// The receipts for those of its writes that were flushed at once. The node has yet to handle them.
    pub(super) receipts: Vec<<P::Durable as Durable>::Receipt>,
}

// Deriving this would require `P: Default`.
impl<P: Protocol> Default for Buffers<P> {
    fn default() -> Self {
        Buffers { effects: Effects::default(), receipts: Vec::new() }
    }
}

impl<P: Protocol> Host<P> {
    pub(super) fn new(id: NodeId, setup: &Setup<P>) -> Self {
        Host {
            disk: Disk::new(setup.flush_time_of(id), setup.initial_disk_of(id)),
            timers: Timers::new(P::Timer::ALL.len(), setup.drift_of(id)),
            paused: false,
            held: VecDeque::new(),
            own_config: None,
        }
    }
}

impl<P: Protocol> Cluster<P> {
    /// Starts a cluster.
    ///
    /// # Panics
    ///
    /// If there is no node, or there are more than [`MAX_NODES`] nodes or `MAX_CLIENTS` clients.
    pub fn new(setup: Setup<P>) -> Self {
        let count = P::node_count(&setup.protocol);
        assert!((1..=MAX_NODES).contains(&count), "a cluster has 1 to {MAX_NODES} nodes, not {count}");
        assert!(setup.clients <= MAX_CLIENTS, "a cluster has at most {MAX_CLIENTS} clients");
        let host = |id: NodeId| Host::new(id, &setup);
        let rules = setup.client.clone();
        let rng = Rng::new(setup.seed);
        let context = Arc::new(ClientContext { rules, rng, endpoints: P::client_endpoints(&setup.protocol) });
        let mut cluster = Cluster {
            rng,
            now: Time::START,
            states: vec![None; usize::from(count)],
            hosts: NodeId::all(count).map(host).collect(),
            network: Network::new(count, setup.clients, setup.link),
            clients: (1..=setup.clients).map(|n| Client::new(ClientId(n), context.clone(), setup.traffic)).collect(),
            trace: StableHasher::default(),
            steps: 0,
            events: Vec::new(),
            summary: EventSummary::default(),
            changed: NodeSet::EMPTY,
            recorded: false,
            reports_messages: true,
            sent: Vec::new(),
            last_step: None,
            previous_events: Vec::new(),
            buffers: None,
            client_context: context,
            config: Arc::new(setup.protocol.clone()),
            setup: Arc::new(setup),
        };
        for id in NodeId::all(count) {
            cluster.start_node(id);
            cluster.hosts[id.index()].disk.forget_first_start();
        }
        for client in &mut cluster.clients {
            client.plan_random_request(cluster.now);
        }
        cluster
    }

    /// A copy to continue from. It is cheaper than a clone, because it leaves out the events of the last step.
    #[must_use]
    pub fn fork(&self) -> Self {
        Cluster {
            setup: self.setup.clone(),
            config: self.config.clone(),
            rng: self.rng,
            client_context: self.client_context.clone(),
            now: self.now,
            states: self.states.clone(),
            hosts: self.hosts.clone(),
            network: self.network.clone(),
            clients: self.clients.clone(),
            trace: self.trace,
            steps: self.steps,
            events: Vec::new(),
            summary: EventSummary::default(),
            changed: NodeSet::EMPTY,
            recorded: self.recorded,
            reports_messages: self.reports_messages,
            sent: Vec::new(),
            last_step: None,
            previous_events: Vec::new(),
            buffers: None,
        }
    }

    /// Carries out a step.
    ///
    /// # Errors
    ///
    /// One sentence, if the step is not possible now. Then nothing has changed.
    pub fn apply(&mut self, step: &Step) -> Result<(), Refused> {
        Ok(self.try_apply(step)?)
    }

    /// Like [`Cluster::apply`].
    ///
    /// # Errors
    ///
    /// A [`Refusal`], which also has a kind and values.
    pub(crate) fn try_apply(&mut self, step: &Step) -> Result<(), Refusal> {
        // A step checks its preconditions before it changes anything. But `apply_valid` first resets what is known
        // about the last step, so that must be saved here.
        std::mem::swap(&mut self.events, &mut self.previous_events);
        let changed = self.changed;
        let summary = self.summary;
        let result = self.apply_valid(step);
        if result.is_err() {
            std::mem::swap(&mut self.events, &mut self.previous_events);
            self.changed = changed;
            self.summary = summary;
        }
        self.previous_events.clear();
        result
    }

    /// Like [`Cluster::try_apply`], but faster: if the step is refused after all, the events of the last one are lost.
    pub(super) fn apply_valid(&mut self, step: &Step) -> Result<(), Refusal> {
        self.events.clear();
        self.changed = NodeSet::EMPTY;
        let is_scheduled =
            matches!(step, Step::Deliver(_) | Step::Drop(_) | Step::Timeout(..) | Step::Flush(_) | Step::Wake(_));
        self.summary = EventSummary { is_scheduled, ..EventSummary::default() };
        self.execute(step)?;
        // Passing time is left out of the hash, which would otherwise depend on how often a user looks at the run.
        if !matches!(step, Step::Until(_)) {
            self.steps += 1;
            if self.recorded {
                self.last_step = Some(step.clone());
            }
            self.trace.fold(self.now.0);
            step.hash(&mut self.trace);
        }
        Ok(())
    }

    /// The number of nodes, including those that are down.
    pub fn count(&self) -> u8 {
        u8::try_from(self.states.len()).expect("at most MAX_NODES")
    }

    /// The configuration of the cluster. Single nodes can have their own, see `Cluster::config_of`.
    pub fn config(&self) -> &P::Config {
        &self.config
    }

    /// The setup that the cluster started with.
    pub fn setup(&self) -> &Setup<P> {
        &self.setup
    }

    /// The current time.
    pub fn now(&self) -> Time {
        self.now
    }

    /// The number of steps so far. [`Step::Until`] does not count.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// The state of each node, in order. None for a node that is down.
    pub fn states(&self) -> &[Option<P>] {
        &self.states
    }

    /// The machine of a node.
    pub fn host(&self, node: NodeId) -> &Host<P> {
        &self.hosts[node.index()]
    }

    /// The links and the messages in flight.
    pub fn network(&self) -> &Network<P::Message> {
        &self.network
    }

    /// The clients, in order.
    pub fn clients(&self) -> &[Client] {
        &self.clients
    }

    /// The nodes that accept requests from clients.
    pub(crate) fn client_endpoints(&self) -> &[NodeId] {
        &self.client_context.endpoints
    }

    /// Whether clients send random requests.
    pub(crate) fn traffic(&self) -> bool {
        self.clients.iter().any(|client| client.traffic)
    }

    /// A hash of everything that has happened. Equal runs have equal hashes, on every platform.
    pub fn trace_hash(&self) -> u64 {
        self.trace.finish()
    }

    /// The events of the last step, in order.
    pub fn events(&self) -> &[StepEvent<P>] {
        &self.events
    }

    /// Whether a client sent a request or got an answer in the last step.
    pub(crate) fn has_client_events(&self) -> bool {
        self.summary.requested || self.summary.answered
    }

    /// Whether the last step has changed no configuration, and has no events of clients.
    pub(crate) fn is_routine_step(&self) -> bool {
        self.summary.is_scheduled && !self.has_client_events()
    }

    /// The nodes that the last step changed, including those that crashed.
    pub fn changed_nodes(&self) -> NodeSet {
        self.changed
    }

    /// Records what a trace needs from now on: `Cluster::last_step`, [`StepEvent::Persisted`] and
    /// [`StepEvent::Outgoing`].
    pub fn record(&mut self) {
        self.recorded = true;
    }

    /// Leaves out [`StepEvent::Delivered`] and [`SimEvent::Sent`] from now on. They are frequent, and no check reads
    /// them.
    pub(crate) fn skip_unchecked_events(&mut self) {
        self.reports_messages = false;
    }

    /// Whether [`Cluster::record`] was called.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn is_recorded(&self) -> bool {
        self.recorded
    }

    /// The last step, except for [`Step::Until`]. None if the run is not recorded.
    pub(crate) fn last_step(&self) -> Option<&Step> {
        self.last_step.as_ref()
    }

    /// See [`Effects::take_rules`].
    pub(crate) fn take_rules(&mut self, rules: &mut Vec<u64>) {
        self.buffers.get_or_insert_default().effects.take_rules(rules);
    }

    /// See [`Effects::last_breach`].
    pub(crate) fn last_breach(&self) -> Option<Breach> {
        self.buffers.as_ref()?.effects.last_breach()
    }

    /// See [`Effects::last_remark`].
    pub(crate) fn last_remark(&self) -> Option<&Remark> {
        self.buffers.as_ref()?.effects.last_remark()
    }

    /// Saves memory before a copy of the cluster is kept, see [`Protocol::share`].
    pub(crate) fn share(&mut self) {
        let disks = self.hosts.iter_mut().map(|host| host.disk.durable_mut()).collect();
        P::share(&mut self.states, disks);
    }
}

impl<P: Protocol> StepContext<P> for Cluster<P> {
    fn config(&self) -> &P::Config {
        Cluster::config(self)
    }

    fn any_config(&self, is: &dyn Fn(&P::Config) -> bool) -> bool {
        self.configs().any(is)
    }

    fn disk(&self, id: NodeId) -> &P::Durable {
        self.host(id).disk.durable()
    }

    fn activity(&self, node: NodeId) -> StepActivity {
        let EventSummary { noted, sent, requested, .. } = self.summary;
        StepActivity { noted: noted.contains(node), sent: sent.contains(node), requested }
    }

    fn notes(&self, node: NodeId, each: &mut dyn FnMut(&P::Note)) {
        for event in self.events() {
            if let StepEvent::Noted(by, note) = event
                && *by == node
            {
                each(note);
            }
        }
    }

    fn sent(&self, node: NodeId, each: &mut dyn FnMut(NodeId, &P::Message)) {
        if !self.summary.sent.contains(node) {
            // `self.sent` may still be that of an earlier step.
            return;
        }
        for (id, slot) in &self.sent {
            if let Process::Node(to) = id.to
                && id.from == node.into()
                && let Some(Flight { payload: Payload::Protocol(message), .. }) = self.network.flight_in(*slot, *id)
            {
                each(to, message);
            }
        }
    }

    fn new_requests(&self, each: &mut dyn FnMut(ClientId, u64)) {
        for event in self.events() {
            if let StepEvent::Sim(SimEvent::RequestSent { client, request, attempt: 1, .. }) = event
                && let Some((_, seq)) = request.origin
            {
                each(*client, seq);
            }
        }
    }
}
