//! A server of the cluster: a [`Node`], with the store and the answers that every protocol needs.

use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;

use super::{Context, Entry, Envelope, HasMember, Member, Node, Note, Past, Timer, why};
use crate::kv::{Request, ShownKeys, Store};
use crate::protocol::explore::{Explorable, TimerKind};
use crate::protocol::view::{CommitWords, Epoch, Fact, NodeView, RoleMark, Slot, SlotKind, Vocabulary, Window};
use crate::protocol::{
    Answer, Claims, ClusterState, Durable, Effects, Explanation, FromSizes, Input, Invariant, NodeChange, Protocol,
    Topic,
};
use crate::rng::StableHasher;
use crate::types::{ClientId, NodeId, NodeSet, SortedMap};

/// The configuration of a [`Member`]: the number of servers. [`FromSizes`] creates it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Cluster {
    count: u8,
}

impl FromSizes for Cluster {
    fn from_sizes(sizes: &[u8]) -> Cluster {
        Cluster { count: sizes[0] }
    }
}

/// The data on a disk. Each write replaces it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Saved<D>(pub D);

impl<D: Clone + Default + Eq + Hash + Debug> Durable for Saved<D> {
    type Write = D;
    type Receipt = ();

    fn write(&mut self, disk: &D) {
        self.0 = disk.clone();
    }

    fn describe(disk: &D) -> String {
        format!("{disk:?}")
    }
}

/// The index of a slot in [`Node::log`].
fn index_of(slot: u64) -> Option<usize> {
    usize::try_from(slot).ok()?.checked_sub(1)
}

impl Entry {
    /// A retry can put the same request in the same place under another leader. That is another entry, and only one of
    /// the two can be committed.
    fn digest(&self) -> u64 {
        let request = self.request.digest();
        if self.epoch == 0 { request } else { StableHasher::of(&(self.epoch, request)) }
    }
}

/// Calls a function of the protocol, which adds its effects to `out`. Also returns what it has saved.
fn with_context<N: Node, T>(
    id: NodeId,
    count: u8,
    out: &mut Effects<Member<N>>,
    call: impl FnOnce(&mut Context<N>) -> T,
) -> (T, Vec<N::Disk>) {
    let mut context = Context { id, count, effects: std::mem::take(out), saves: Vec::new() };
    let result = call(&mut context);
    *out = context.effects;
    (result, context.saves)
}

impl<N: Node> Member<N> {
    pub(super) fn entry(&self, slot: u64) -> Option<&Entry> {
        self.node.log().get(index_of(slot)?)
    }

    /// Whether the server believes that it leads.
    fn leads(&self) -> bool {
        self.node.leader() == Some(self.id)
    }

    /// Calls a function of the node, and appends its effects to `out`. Then applies what it has committed, and answers
    /// the clients that wait here.
    pub fn run(&mut self, out: &mut Effects<Self>, handle: impl FnOnce(&mut N, &mut Context<N>)) {
        let before = (self.leads(), self.node.epoch(), self.node.committed());
        let ((), saves) = with_context(self.id, self.count, out, |context| handle(&mut self.node, context));
        self.unsaved.extend(saves);
        self.report(before, out);
        self.apply_committed(out);
    }

    fn apply_committed(&mut self, out: &mut Effects<Self>) {
        let committed = self.node.committed().min(self.node.log().len());
        while self.applied < committed {
            let request = self.node.log()[self.applied].request.clone();
            self.applied += 1;
            self.apply(request, out);
        }
    }

    /// Tells observers about a new leader and new committed entries.
    fn report(&self, (led, epoch, committed): (bool, u64, usize), out: &mut Effects<Self>) {
        if self.leads() && (!led || epoch != self.node.epoch()) {
            out.note(Note::Leads(N::ROLES[0], N::EPOCH, self.node.epoch()));
        }
        if self.leads() && self.node.committed() > committed {
            out.note(Note::Committed(self.node.committed() as u64));
        }
    }

    fn apply(&mut self, request: Arc<Request>, out: &mut Effects<Self>) {
        let slot = self.applied as u64;
        let Some((client, number)) = request.origin else {
            let outcome = self.store.execute(&request);
            return out.note_with(|| Note::Applied(slot, request, Some(outcome)));
        };
        let is_new = self.last.get(&client).is_none_or(|(last, _)| *last < number);
        if is_new {
            let outcome = self.store.execute(&request);
            self.last.insert(client, (number, outcome));
        }
        let (last, outcome) = self.last.get(&client).expect("this client has a request").clone();
        if self.waiting.get(&client) == Some(&number) && last == number {
            self.waiting.remove(&client);
            out.reply(&request, Answer::Done(outcome.clone()));
        }
        out.note_with(|| Note::Applied(slot, request, is_new.then_some(outcome)));
    }

    fn handle_request(&mut self, request: Arc<Request>, out: &mut Effects<Self>) {
        if let Some((client, number)) = request.origin {
            // The answer to an earlier attempt was lost.
            if let Some((_, outcome)) = self.last.get(&client).filter(|(last, _)| *last == number) {
                return out.reply(&request, Answer::Done(outcome.clone()));
            }
            // A late copy of an earlier request must not replace the one that the client waits for.
            if self.waiting.get(&client).is_none_or(|waiting| *waiting < number) {
                self.waiting.insert(client, number);
            }
        }
        self.run(out, |node, context| node.request(request, context));
    }
}

impl<N: Node> Protocol for Member<N> {
    type Config = Cluster;
    type Durable = Saved<N::Disk>;
    type Message = Envelope<N>;
    type Timer = Timer;
    type Note = Note;
    type InvariantState = Past;

    const VOCABULARY: Vocabulary = Self::WORDS;
    const COMMIT_WORDS: CommitWords = N::COMMIT_WORDS;

    fn node_count(cluster: &Cluster) -> u8 {
        cluster.count
    }

    fn node_name(_: &Cluster, id: NodeId) -> String {
        id.to_string()
    }

    fn client_endpoints(cluster: &Cluster) -> Vec<NodeId> {
        NodeId::all(cluster.count).collect()
    }

    fn from_disk(id: NodeId, cluster: &Cluster, disk: &Saved<N::Disk>, out: &mut Effects<Self>) -> Self {
        let count = cluster.count;
        let (node, saves) = with_context(id, count, out, |context| N::start(&disk.0, context));
        let store = Store::default();
        let last = SortedMap::default();
        let waiting = SortedMap::default();
        let mut member = Member { id, count, node, store, applied: 0, last, waiting, unsaved: saves.into() };
        member.report((false, 0, 0), out);
        member.apply_committed(out);
        member
    }

    fn handle(&mut self, _: &Cluster, input: Input<Self>, out: &mut Effects<Self>) {
        match input {
            Input::Deliver { from, message } => self.run(out, |node, context| node.deliver(from, message.0, context)),
            Input::Timeout(_) => self.run(out, N::timeout),
            Input::Request(request) => self.handle_request(request, out),
            Input::Requests(requests) => requests.into_iter().for_each(|request| self.handle_request(request, out)),
            Input::Flushed(()) => {
                let disk = self.unsaved.pop_front().expect("a write was begun");
                self.run(out, |node, context| node.saved(&disk, context));
            }
            // There are no admin commands and no options.
            Input::AdminCommand(_) | Input::ConfigChanged => {}
        }
    }

    fn last_slot(&self) -> u64 {
        self.node.log().len() as u64
    }

    fn committed(&self) -> u64 {
        self.node.committed() as u64
    }

    fn is_leader(&self) -> bool {
        self.leads()
    }

    fn epoch(&self) -> u64 {
        self.node.epoch()
    }

    /// Without a log, a store of the protocol's own does not depend on any commit.
    fn tracks_commits(&self) -> bool {
        !self.node.log().is_empty() || self.node.store().is_none()
    }

    fn timestamps(&self) -> Vec<(String, String)> {
        self.node.timestamps()
    }

    fn slot_of(&self, origin: (ClientId, u64)) -> Option<u64> {
        let index = self.node.log().iter().rposition(|entry| entry.request.origin == Some(origin))?;
        Some(index as u64 + 1)
    }

    fn observe(&self, _: &Cluster, window: Window) -> NodeView {
        let epoch = |number: u64| Epoch { number, text: if number == 0 { String::new() } else { number.to_string() } };
        let slots = (1..).zip(self.node.log()).filter(|(index, _)| window.shows(*index)).map(|(index, entry)| Slot {
            index,
            epoch: epoch(entry.epoch),
            kind: SlotKind::Command,
            text: entry.request.command.to_string(),
            digest: format!("{:016x}", entry.digest()),
            committed: false,
        });
        let (role, mark) = if self.leads() { (N::ROLES[0], RoleMark::Crown) } else { (N::ROLES[1], RoleMark::Plain) };
        let mut view = NodeView {
            epoch: (self.node.epoch() > 0).then(|| epoch(self.node.epoch())),
            leader: self.node.leader(),
            slots: slots.collect(),
            last_slot: self.last_slot(),
            committed: self.committed(),
            applied: self.applied as u64,
            store: self.node.store().or_else(|| Some(self.store.texts(ShownKeys::All))),
            facts: self.node.facts().into_iter().map(|(name, value)| Fact::new(name, value)).collect(),
            ..NodeView::new(role, mark)
        };
        self.node.show(&mut view);
        view
    }

    fn last_committed(past: &Past) -> u64 {
        past.committed.len() as u64
    }

    fn has_committed(&self, past: &Past, slot: u64) -> bool {
        let committed = index_of(slot).and_then(|index| past.committed.get(index));
        let Some(entry) = self.entry(slot) else { return false };
        let is_known = slot <= self.committed();
        match committed {
            // A protocol may give a committed request a later epoch, as Paxos does.
            Some(committed) => entry == committed || (is_known && entry.request == committed.request),
            // A crashed server can have a decision on its disk that no running server has seen.
            None => is_known,
        }
    }

    fn explain_uncommitted(state: &ClusterState<'_, Self>, slot: u64, leader: Option<NodeId>) -> Explanation {
        why::uncommitted(state, slot, leader)
    }

    fn explain_no_leader(state: &ClusterState<'_, Self>) -> Explanation {
        why::no_leader(state)
    }

    fn claims(state: &ClusterState<'_, Self>, topic: Topic<'_>) -> Claims {
        why::claims(state, topic)
    }

    fn why_not_linearizable(_: &Cluster) -> Option<&'static str> {
        N::WHY_NOT_LINEARIZABLE
    }

    fn tolerated_failures(nodes: u8) -> u8 {
        let can_all_serve =
            |reached: &u8| NodeId::all(nodes).all(|id| N::can_serve(id, (*reached).into(), nodes.into()));
        let needed = (1..=nodes).find(can_all_serve);
        nodes - needed.unwrap_or(nodes)
    }

    fn electable(cluster: &Cluster, _: &[Option<Self>], linked: &dyn Fn(NodeId, NodeId) -> bool) -> NodeSet {
        let reached =
            |id: NodeId| NodeId::all(cluster.count).filter(|other| *other == id || linked(id, *other)).count();
        let can_lead = |id: &NodeId| {
            N::TOLERATES_PARTIAL_PARTITIONS && N::can_serve(*id, reached(*id), usize::from(cluster.count))
        };
        NodeId::all(cluster.count).filter(can_lead).collect()
    }

    fn invariants() -> &'static [Invariant<Self>] {
        Self::INVARIANTS
    }

    fn remember(past: &mut Past, change: &NodeChange<'_, Self>) {
        past.remember(change);
    }
}

/// All parts of the state count, and servers cannot swap their names. So any protocol can be explored, but only small
/// clusters are quick.
impl<N: Node> Explorable for Member<N> {
    fn timer_kind(timer: Timer) -> TimerKind {
        match timer {
            Timer::Wait => TimerKind::Epoch,
            Timer::Repeat => TimerKind::Repeat,
        }
    }

    fn fold_invariant_state(past: &Past, hasher: &mut StableHasher) {
        past.hash(hasher);
    }
}
