//! A state of an exploration, and how it is [outlined](super::outline).
//!
//! The hash of its core is a sum: one hash for each node with its disk, one for each client, and one for what the
//! invariants remember. So after a move that changed one node, only this node is hashed again.

use std::hash::{Hash, Hasher};

use crate::check::{CheckedCluster, InvariantChecker, Violation};
use crate::protocol::explore::Explorable;
use crate::rng::StableHasher;
use crate::sim::{Cluster, ClusterSnapshot, Payload, SimEvent, Step, StepEvent};
use crate::types::{MessageId, NodeId, NodeSet, Process, Renaming};

use super::bounds::{Bounds, SearchSpace, Usage};
use super::moves::Move;
use super::outline::{MAX_RENAMINGS, Message, Outline, Receiver};
use super::possible_moves::enable_moves;

/// A message in flight.
#[derive(Clone, Copy, Debug)]
struct InFlight {
    id: MessageId,
    message: Message,
    /// Whether the present move sent it.
    is_new: bool,
}

/// A state of an exploration: a cluster, what the invariants remember, and how much of the bounds was used.
#[derive(Clone, Debug)]
pub(super) struct State<P: Explorable> {
    pub checked: CheckedCluster<P>,
    pub used: Usage,
    /// In the order in which they were sent, without those that are [ignored](State::forget_ignored_messages).
    messages: Vec<InFlight>,
    /// A table with a row for each node and then for each client. A row has one hash for each renaming.
    hashes: Vec<u64>,
    /// The nodes whose hashes are out of date.
    dirty_nodes: NodeSet,
    /// Whether the hashes of the clients are out of date.
    dirty_clients: bool,
    /// The nodes that changed since this state was saved or restored.
    changed: NodeSet,
}

/// A saved state. It shares the unchanged parts with the state before it.
#[derive(Clone, Debug)]
pub(super) struct SavedState<P: Explorable> {
    cluster: ClusterSnapshot<P>,
    used: Usage,
    checker: InvariantChecker<P>,
    messages: Vec<InFlight>,
    hashes: Vec<u64>,
}

/// Why a move failed. The state must then be restored.
#[derive(Debug)]
pub(super) enum MoveError {
    /// The move broke an invariant.
    Broken(Violation),
    /// The move is impossible. Only extra steps can be.
    Impossible,
}

impl<P: Explorable> State<P> {
    /// The state in which an exploration starts: all answers have arrived at their clients. Appends these steps to
    /// `trace`, if there is one. Fails if one of the answers is wrong.
    pub(super) fn new(checked: CheckedCluster<P>, trace: &mut Option<Vec<Step>>) -> Result<Self, String> {
        let cluster = &checked.cluster;
        let messages = cluster.network().flights().map(|flight| InFlight::new(flight.id, &flight.payload)).collect();
        let mut state = State {
            dirty_nodes: NodeSet::first(cluster.count()),
            checked,
            used: Usage::default(),
            messages,
            hashes: Vec::new(),
            dirty_clients: true,
            changed: NodeSet::EMPTY,
        };
        match state.deliver_to_clients(trace) {
            Err(MoveError::Broken(violation)) => Err(format!("{}: explore from an earlier moment", violation.text)),
            Ok(()) | Err(MoveError::Impossible) => Ok(state),
        }
    }

    /// An independent copy.
    pub(super) fn fork(&self) -> Self {
        State {
            checked: self.checked.fork(),
            used: self.used,
            messages: self.messages.clone(),
            hashes: self.hashes.clone(),
            dirty_nodes: self.dirty_nodes,
            dirty_clients: self.dirty_clients,
            changed: NodeSet::EMPTY,
        }
    }

    /// Saves this state. `before` is the one that was saved or restored last, with which it shares what it can.
    pub(super) fn save(&mut self, space: &SearchSpace, before: Option<&SavedState<P>>) -> SavedState<P> {
        self.update_hashes(space);
        let changed = std::mem::take(&mut self.changed);
        SavedState {
            cluster: self.checked.cluster.snapshot(before.map(|before| &before.cluster), changed),
            used: self.used,
            checker: self.checked.checker.clone(),
            messages: self.messages.clone(),
            hashes: self.hashes.clone(),
        }
    }

    /// Restores a saved state. `before` is the one that was saved or restored last.
    pub(super) fn restore(&mut self, saved: &SavedState<P>, before: &SavedState<P>) {
        self.checked.cluster.restore(&saved.cluster, &before.cluster, self.changed);
        self.used = saved.used;
        self.checked.checker.clone_from(&saved.checker);
        self.messages.clone_from(&saved.messages);
        self.hashes.clone_from(&saved.hashes);
        self.dirty_nodes = NodeSet::EMPTY;
        self.dirty_clients = false;
        self.changed = NodeSet::EMPTY;
    }

    /// How many of the messages are not in an earlier state.
    pub(super) fn sent_since(&self, before: &SavedState<P>) -> usize {
        self.messages.iter().rev().take_while(|new| before.messages.iter().all(|old| old.id != new.id)).count()
    }

    /// Applies a move, and delivers all messages to clients. Appends the steps to `trace`, if there is one.
    pub(super) fn apply(
        &mut self,
        space: &SearchSpace,
        next: Move,
        trace: &mut Option<Vec<Step>>,
    ) -> Result<(), MoveError> {
        if let Move::Extra(_) = next {
            // Some steps change a machine or a client without saying so: they pause a node, or queue a request.
            let all = NodeSet::first(self.checked.cluster.count());
            self.changed = all;
            self.dirty_nodes = all;
            self.dirty_clients = true;
        }
        let steps = next.steps::<P>(space, &self.used, |place| self.messages.get(place).map(|message| message.id));
        for step in steps.ok_or(MoveError::Impossible)? {
            self.step(step, trace)?;
        }
        if let Move::Request(client, node) | Move::Read(client, node) = next {
            // The id of the request is known only after it was sent.
            let link = (Process::Client(client), Process::Node(node));
            let request = self.messages.iter().rev().find(|message| (message.id.from, message.id.to) == link);
            let id = request.map(|message| message.id).ok_or(MoveError::Impossible)?;
            self.step(Step::Deliver(id), trace)?;
        }
        next.count::<P>(&mut self.used);
        self.deliver_to_clients(trace)?;
        if space.bounds.ignores_messages() {
            self.forget_ignored_messages(&space.bounds);
        }
        Ok(())
    }

    fn deliver_to_clients(&mut self, trace: &mut Option<Vec<Step>>) -> Result<(), MoveError> {
        while let Some(message) = self.messages.iter().find(|message| matches!(message.id.to, Process::Client(_))) {
            self.step(Step::Deliver(message.id), trace)?;
        }
        Ok(())
    }

    /// Applies one step, and updates the list of messages and the record of what has changed.
    fn step(&mut self, step: Step, trace: &mut Option<Vec<Step>>) -> Result<(), MoveError> {
        self.checked.apply(&step).map_err(|_| MoveError::Impossible)?;
        if let Some(trace) = trace {
            trace.push(step);
        }
        for event in self.checked.cluster.events() {
            match event {
                StepEvent::Sim(SimEvent::Sent(id) | SimEvent::Duplicated { copy: id, .. }) => {
                    let flight = self.checked.cluster.network().flight(*id);
                    self.messages.extend(flight.map(|flight| InFlight::new(*id, &flight.payload)));
                }
                StepEvent::Delivered(flight) | StepEvent::Lost(flight, _) => {
                    self.messages.retain(|message| message.id != flight.id);
                }
                StepEvent::Sim(
                    SimEvent::RequestSent { .. } | SimEvent::RequestAnswered(..) | SimEvent::RequestTimedOut(..),
                ) => self.dirty_clients = true,
                _ => {}
            }
        }
        let changed = self.checked.cluster.changed_nodes();
        self.dirty_nodes = self.dirty_nodes.or(changed);
        self.changed = self.changed.or(changed);
        match self.checked.violations.pop() {
            Some(violation) => Err(MoveError::Broken(violation)),
            None => Ok(()),
        }
    }

    /// Forgets messages that can no longer have any effect, and stale messages if the bounds exclude them. They do not
    /// count as a part of the state any more.
    ///
    /// **Why this misses no violation.** Let `m` be a message without effect in a state `s`. Whatever happens from `s`
    /// on, the delivery of `m` changes no node, sends nothing and shows the invariants nothing
    /// ([`Explorable::is_obsolete`]). So it commutes with every other move. It also enables no move: a message in
    /// flight can only be delivered, lost or duplicated, and none of this has an effect. So the delivery of `m` alone
    /// is a persistent set of `s` (Godefroid, *Partial-Order Methods*, 1996, §4). The invariants cannot see it, and it
    /// cannot be postponed forever, because each such delivery leaves one message less. So it is enough to explore only
    /// this move in `s`. Because it changes nothing, there is no need to apply it.
    fn forget_ignored_messages(&mut self, bounds: &Bounds) {
        let cluster = &self.checked.cluster;
        self.messages.retain_mut(|message| {
            let Process::Node(to) = message.id.to else { return true };
            // A message that was kept before can become ignored only if its receiver changes.
            let is_new = std::mem::take(&mut message.is_new);
            if !is_new && !self.dirty_nodes.contains(to) {
                return true;
            }
            let Some(receiver) = &cluster.states()[to.index()] else { return true };
            let payload = cluster.network().flight(message.id).map(|flight| &flight.payload);
            let Some(Payload::Protocol(content)) = payload else { return true };
            let disk = cluster.host(to).disk.durable();
            if bounds.reduction && receiver.is_obsolete(cluster.config(), disk, content) {
                return false;
            }
            match message.id.from {
                Process::Node(from) if !bounds.late => !receiver.is_stale(disk, from, content),
                _ => true,
            }
        });
    }

    /// Writes the outline of this state, and reuses the memory of the old one.
    pub(super) fn outline(&mut self, space: &SearchSpace, Outline { core, messages }: &mut Outline) {
        self.update_hashes(space);
        messages.clear();
        messages.extend(self.messages.iter().map(|in_flight| in_flight.message));

        let CheckedCluster { cluster, checker, .. } = &self.checked;
        let width = space.renamings.len();
        let mut environment = StableHasher::default();
        if !space.bounds.extra_steps.is_empty() {
            // Only an extra step can change links and settings.
            cluster.fold_environment(&mut environment);
        }
        // What contains no node id is the same for every renaming, so it is hashed only once.
        let mut unnamed = environment;
        self.used.hash(&mut unnamed);
        P::fold_invariant_state(checker.invariant_state(), &mut unnamed);
        checker.fold_answers(&mut unnamed);
        core.hashes.clear();
        for (column, names) in space.renamings.iter().enumerate() {
            let mut invariants = unnamed;
            P::fold_invariant_state_names(checker.invariant_state(), names, &mut invariants);
            let processes = self.hashes.iter().skip(column).step_by(width).copied();
            core.hashes.push(processes.fold(invariants.finish(), u64::wrapping_add));
        }

        core.receivers.clear();
        for node in NodeId::all(cluster.count()) {
            // The first renaming is the identity. If no message is ever ignored, a constant key spares the memo from
            // storing that for each one.
            let node_hash = self.hashes[node.index() * width];
            let key = if space.bounds.ignores_messages() { node_hash.wrapping_add(environment.finish()) } else { 0 };
            core.receivers.push(Receiver { key, senders: 0 });
        }
        enable_moves(cluster, &space.bounds, &self.used, core);
    }

    /// Recomputes the rows of `hashes` that are out of date.
    fn update_hashes(&mut self, space: &SearchSpace) {
        let width = space.renamings.len();
        let State { checked: CheckedCluster { cluster, .. }, hashes, dirty_nodes, dirty_clients, .. } = self;
        let len = (usize::from(cluster.count()) + cluster.clients().len()) * width;
        if hashes.len() != len {
            // A new node moves the rows of the clients.
            *dirty_nodes = NodeSet::first(cluster.count());
            *dirty_clients = true;
            *hashes = vec![0; len];
        }
        for node in std::mem::take(dirty_nodes).iter() {
            let host = cluster.host(node);
            let state = cluster.states()[node.index()].as_ref();
            let durable = host.disk.durable();
            // The parts without node ids are hashed once, and those with ids once for each renaming.
            let mut unnamed = StableHasher::default();
            if let Some(state) = state {
                state.fold_node(host.disk.unflushed() as u64, &mut unnamed);
            }
            let disks = || std::iter::once(durable).chain(host.disk.backup());
            disks().for_each(|disk| P::fold_disk(disk, &mut unnamed));
            host.fold(&mut unnamed);
            host.disk.fold_pending_writes(&mut unnamed);
            let row = &mut hashes[node.index() * width..][..width];
            for (names, hash) in space.renamings.iter().zip(row) {
                let mut hasher = unnamed;
                hasher.fold(u64::from(names.of(node).0));
                if let Some(state) = state {
                    state.fold_names(names, &mut hasher);
                }
                disks().for_each(|disk| P::fold_disk_names(disk, names, &mut hasher));
                *hash = hasher.finish();
            }
        }
        if std::mem::take(dirty_clients) {
            let nodes = usize::from(cluster.count());
            for client in cluster.clients() {
                let row = &mut hashes[(nodes + client.id.index()) * width..][..width];
                for (names, hash) in space.renamings.iter().zip(row) {
                    let mut hasher = StableHasher::default();
                    client.id.hash(&mut hasher);
                    client.fold(names, &mut hasher);
                    *hash = hasher.finish();
                }
            }
        }
    }
}

impl InFlight {
    fn new<M: Hash>(id: MessageId, payload: &Payload<M>) -> InFlight {
        InFlight { id, message: Message::new(id.from, id.to, StableHasher::of(payload)), is_new: true }
    }
}

/// The permutations of node ids that count as equal; only the identity if the bounds exclude symmetry.
pub(super) fn renamings<P: Explorable>(cluster: &Cluster<P>, bounds: &Bounds) -> Vec<Renaming> {
    let is_symmetric = cluster.is_symmetric() && bounds.allows_symmetry();
    let groups = if is_symmetric { P::interchangeable(cluster.config(), cluster.states()) } else { Vec::new() };
    Renaming::all_within(&groups, MAX_RENAMINGS)
}
