//! Snapshots of a cluster, and hashes that identify its state. The model checker needs both: it tries all steps from
//! one state, and undoes each of them.

use std::hash::Hash;
use std::sync::Arc;

use crate::protocol::Protocol;
use crate::rng::StableHasher;
use crate::sim::clients::ClientContext;
use crate::sim::event::EventSummary;
use crate::sim::{Client, ClientState, Cluster, Disk, Host, Network};
use crate::types::{NodeId, NodeSet, Renaming, Time};

/// A node and its machine, as a snapshot keeps them.
#[derive(Debug)]
struct SavedNode<P: Protocol> {
    /// None if the node is down.
    state: Option<P>,
    host: Host<P>,
}

/// A saved state of a cluster. Snapshots share the memory of nodes that are equal.
#[derive(Clone, Debug)]
pub(crate) struct ClusterSnapshot<P: Protocol> {
    nodes: Vec<Arc<SavedNode<P>>>,
    clients: Arc<Vec<Client>>,
    network: Network<P::Message>,
    config: Arc<P::Config>,
    client_context: Arc<ClientContext>,
    now: Time,
    trace: StableHasher,
    steps: u64,
}

impl<P: Protocol> Cluster<P> {
    /// Saves the state of this cluster.
    ///
    /// If `base` is given, the cluster must have been in that state before, and `changed` must contain all nodes that
    /// have changed since. The new snapshot shares the other nodes with `base`.
    pub(crate) fn snapshot(&self, base: Option<&ClusterSnapshot<P>>, changed: NodeSet) -> ClusterSnapshot<P> {
        let save_node = |id: NodeId| match base {
            Some(base) if !changed.contains(id) => base.nodes[id.index()].clone(),
            _ => Arc::new(SavedNode { state: self.states[id.index()].clone(), host: self.hosts[id.index()].clone() }),
        };
        let clients = match base {
            Some(base) if *base.clients == self.clients => base.clients.clone(),
            _ => Arc::new(self.clients.clone()),
        };
        ClusterSnapshot {
            nodes: NodeId::all(self.count()).map(save_node).collect(),
            clients,
            network: self.network.clone(),
            config: self.config.clone(),
            client_context: self.client_context.clone(),
            now: self.now,
            trace: self.trace,
            steps: self.steps,
        }
    }

    /// Returns to the state in `snapshot`. This is much cheaper than a copy, because it leaves equal parts alone.
    ///
    /// `base` must be the snapshot of an earlier state of this cluster, and `changed` must contain all nodes that have
    /// changed since.
    pub(crate) fn restore(&mut self, snapshot: &ClusterSnapshot<P>, base: &ClusterSnapshot<P>, changed: NodeSet) {
        // The snapshot may have fewer or more nodes.
        self.states.truncate(snapshot.nodes.len());
        self.hosts.truncate(snapshot.nodes.len());
        for (id, saved) in (1..).map(NodeId).zip(&snapshot.nodes) {
            if id.index() >= self.states.len() {
                self.states.push(saved.state.clone());
                self.hosts.push(saved.host.clone());
                continue;
            }
            // The node is right already if it is still as in `base`, and both snapshots share it.
            let is_shared = base.nodes.get(id.index()).is_some_and(|in_base| Arc::ptr_eq(saved, in_base));
            if changed.contains(id) || !is_shared {
                self.states[id.index()].clone_from(&saved.state);
                self.hosts[id.index()].clone_from(&saved.host);
            }
        }
        self.network.restore(&snapshot.network);
        if self.clients != *snapshot.clients {
            self.clients.clone_from(&snapshot.clients);
        }
        // Comparing the pointers first avoids atomic updates of their reference counts.
        if !Arc::ptr_eq(&self.config, &snapshot.config) {
            self.config = snapshot.config.clone();
        }
        if !Arc::ptr_eq(&self.client_context, &snapshot.client_context) {
            self.client_context = snapshot.client_context.clone();
        }
        self.now = snapshot.now;
        self.trace = snapshot.trace;
        self.steps = snapshot.steps;
        self.changed = NodeSet::EMPTY;
        self.events.clear();
        self.summary = EventSummary::default();
    }

    /// Undoes [`Cluster::record`].
    pub fn stop_recording(&mut self) {
        self.recorded = false;
        self.last_step = None;
    }

    /// Whether all links, disks and configurations are the same, so that exchanging the IDs of nodes changes nothing
    /// else.
    pub(crate) fn is_symmetric(&self) -> bool {
        let is_ordinary = |host: &Host<P>| host.disk.is_instant() && !host.paused && host.own_config.is_none();
        self.hosts.iter().all(is_ordinary) && !self.network.links.any_cut()
    }

    /// Hashes the cut links and the configuration of the cluster.
    pub(crate) fn fold_environment(&self, hasher: &mut StableHasher) {
        self.network.links.fold(hasher);
        self.config.hash(hasher);
    }
}

impl<P: Protocol> Host<P> {
    /// Hashes which timers are running, whether the node is paused, and its own configuration if it has one.
    pub fn fold(&self, hasher: &mut StableHasher) {
        // Packs all flags into one number, so that they take a single round of hashing.
        let mut flags: u64 = 0;
        for is_running in self.timers.running() {
            flags = (flags << 1) | u64::from(is_running);
        }
        hasher.fold((flags << 1) | u64::from(self.paused));
        if let Some(config) = &self.own_config {
            config.hash(hasher);
        }
    }
}

impl<P: Protocol> Disk<P> {
    /// Hashes the unflushed writes and the messages that wait for them.
    pub fn fold_pending_writes(&self, hasher: &mut StableHasher) {
        hasher.fold(self.unflushed() as u64);
        for write in self.pending_writes() {
            write.hash(hasher);
        }
        for (writes, to, payload) in self.waiting_messages() {
            (writes, to, payload).hash(hasher);
        }
    }
}

impl Client {
    /// Hashes everything that affects what the client does next, except for times.
    pub fn fold(&self, names: &Renaming, hasher: &mut StableHasher) {
        // The state becomes the number of the node that the client waits for, or one of two numbers that no node has.
        const IDLE: u8 = 0;
        const BACKING_OFF: u8 = u8::MAX;
        let state = match self.state {
            ClientState::Idle(_) => IDLE,
            ClientState::Waiting { to, .. } => names.of(to).0,
            ClientState::NoLeader(_) | ClientState::LeaderBusy(_) => BACKING_OFF,
        };
        let pending = self.pending.as_ref().map(|pending| (&pending.request, pending.attempts));
        let leader = self.leader.map(|leader| names.of(leader));
        (state, pending, leader, self.latest, &self.queue).hash(hasher);
    }
}
