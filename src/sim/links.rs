//! The links between nodes and clients: which are cut, and what each link does to messages.
//!
//! The simulation decides what happens to a message when it is sent: how long it takes, whether it is lost on the way,
//! and whether it arrives twice. These random numbers depend only on the ID of the message, so nothing that happens
//! elsewhere changes them.
//!
//! A link delivers messages in order, except for a random share of them (`reordering`). After a change of the latency,
//! new messages do not wait for older ones.
//!
//! The default is to keep the order because real clusters use TCP. A lost message disappears on its way, so a user can
//! still deliver it until then. A partition cuts only links between nodes, so a client can still talk to an old leader,
//! which is where stale reads come from.

use serde::Serialize;

use crate::protocol::{Refusal, refusal};
use crate::rng::{Purpose, Ratio, Rng, StableHasher};
use crate::types::{ClientId, MessageId, NodeId, Process, Span, Spread, Time};

/// The number in the ID of the first copy of a message, as in `n1->n3#17.2`. The original has 0.
pub(super) const FIRST_COPY: u8 = 2;
/// A reordered message is held up for at most this many times the maximum latency of its link.
const REORDERING_FACTOR: u64 = 3;

/// What a link does to messages.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct LinkRules {
    /// How long a message takes to arrive.
    pub latency: Spread,
    /// The probability that a message is lost.
    pub loss: Ratio,
    /// The probability that a message arrives twice.
    pub duplication: Ratio,
    /// The probability that a message can arrive out of order. Such a message takes up to three times the maximum
    /// latency in addition to its normal latency.
    pub reordering: Ratio,
}

impl Default for LinkRules {
    /// 10 to 20 ms, in order, without loss.
    fn default() -> Self {
        LinkRules {
            latency: Spread::millis(10, 20),
            loss: Ratio::NEVER,
            duplication: Ratio::NEVER,
            reordering: Ratio::NEVER,
        }
    }
}

impl LinkRules {
    fn set(&mut self, rule: Rule) {
        match rule {
            Rule::Latency(latency) => self.latency = latency,
            Rule::Loss(loss) => self.loss = loss,
            Rule::Duplication(duplication) => self.duplication = duplication,
            Rule::Reordering(reordering) => self.reordering = reordering,
        }
    }
}

/// A new value for one of the `LinkRules`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Rule {
    /// How long a message takes to arrive.
    Latency(Spread),
    /// The probability that a message is lost.
    Loss(Ratio),
    /// The probability that a message arrives twice.
    Duplication(Ratio),
    /// The probability that a message can arrive out of order.
    Reordering(Ratio),
}

/// Why a message was lost.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum LossReason {
    /// The network lost it at random.
    Random,
    /// The link was cut.
    Cut,
    /// The receiver was down.
    Down,
    /// The user dropped it.
    Manual,
}

/// The link from one process to another. The opposite direction is a separate link.
#[derive(Clone, Copy, Debug)]
pub struct Link {
    /// Whether the link is cut, so that no message gets through.
    pub cut: bool,
    /// The link's own rules. None if it follows the ordinary ones.
    pub rules: Option<LinkRules>,
}

/// The part of a link that changes when messages are sent.
///
/// Each kept copy of a run has one for every pair of processes. So the rules, which few links have, are stored
/// elsewhere.
#[derive(Clone, Copy, Debug, Default)]
struct LinkState {
    /// The arrival of the last message that stays in order. The next such message must not arrive earlier.
    last_arrival: Time,
    /// The number of messages sent so far.
    sent: u32,
    cut: bool,
    /// Whether the link is in [`LinkTable::own`]. This spares most messages a search of that list.
    has_rules: bool,
}

/// The rules of a link that does not follow the ordinary ones.
#[derive(Clone, Copy, Debug)]
struct OwnRules {
    from: Process,
    to: Process,
    rules: LinkRules,
}

impl OwnRules {
    fn is_for(&self, from: Process, to: Process) -> bool {
        self.from == from && self.to == to
    }
}

/// The links that a step changes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Links {
    /// From one process to another: `n1->n3`.
    One(Process, Process),
    /// Both directions between two processes: `n1--n3`.
    Both(Process, Process),
    /// All links: `all`.
    All,
}

impl Links {
    /// Whether the link from one process to another is among them.
    pub(crate) fn contains(self, from: Process, to: Process) -> bool {
        match self {
            Links::All => true,
            Links::One(a, b) => (from, to) == (a, b),
            Links::Both(a, b) => (from, to) == (a, b) || (from, to) == (b, a),
        }
    }
}

/// What will happen to a message on its way.
pub(super) struct Transit {
    /// When it arrives, or would arrive if it were not lost.
    pub(super) arrives: Time,
    /// When and why it is lost, if it is.
    pub(super) lost: Option<(Time, LossReason)>,
}

/// All links of a cluster.
#[derive(Clone, Debug)]
pub struct LinkTable {
    nodes: u8,
    clients: u8,
    /// The rules of all links without their own.
    pub ordinary: LinkRules,
    /// A square matrix with a row for each sender; see [`LinkTable::index`].
    links: Vec<LinkState>,
    /// The links that have their own rules.
    own: Vec<OwnRules>,
}

impl LinkTable {
    pub(super) fn new(nodes: u8, clients: u8, ordinary: LinkRules) -> Self {
        let width = usize::from(nodes) + usize::from(clients);
        LinkTable { nodes, clients, ordinary, links: vec![LinkState::default(); width * width], own: Vec::new() }
    }

    /// Makes this table equal to another one, without allocating.
    pub(super) fn restore(&mut self, other: &Self) {
        self.nodes = other.nodes;
        self.clients = other.clients;
        self.ordinary = other.ordinary;
        self.links.clone_from(&other.links);
        self.own.clone_from(&other.own);
    }

    /// Adds links for a new node.
    pub(super) fn add_node(&mut self) {
        // The matrix gets wider and the clients move back by one, so the links must be copied one by one.
        let mut grown = LinkTable::new(self.nodes + 1, self.clients, self.ordinary);
        for from in self.processes() {
            for to in self.processes() {
                *grown.get_mut(from, to) = self.links[self.index(from, to)];
            }
        }
        grown.own = std::mem::take(&mut self.own);
        *self = grown;
    }

    /// All nodes, then all clients.
    pub(crate) fn processes(&self) -> impl Iterator<Item = Process> + Clone + use<> {
        let clients = (1..=self.clients).map(|n| Process::Client(ClientId(n)));
        NodeId::all(self.nodes).map(Process::Node).chain(clients)
    }

    /// Where a link is in `links`. Rows and columns are in the order of [`LinkTable::processes`].
    fn index(&self, from: Process, to: Process) -> usize {
        let position = |process| match process {
            Process::Node(id) => id.index(),
            Process::Client(id) => usize::from(self.nodes) + id.index(),
        };
        let width = usize::from(self.nodes) + usize::from(self.clients);
        position(from) * width + position(to)
    }

    /// The link from one process to another.
    pub fn get(&self, from: Process, to: Process) -> Link {
        Link { cut: self.is_cut(from, to), rules: self.own_rules(from, to) }
    }

    pub(super) fn is_cut(&self, from: Process, to: Process) -> bool {
        self.links[self.index(from, to)].cut
    }

    fn own_rules(&self, from: Process, to: Process) -> Option<LinkRules> {
        self.own.iter().find(|own| own.is_for(from, to)).map(|own| own.rules)
    }

    fn get_mut(&mut self, from: Process, to: Process) -> &mut LinkState {
        let index = self.index(from, to);
        &mut self.links[index]
    }

    /// Applies a change to each of some links, which must exist.
    fn update(&mut self, links: Links, change: &mut dyn FnMut(&mut LinkState)) {
        match links {
            Links::All => self.links.iter_mut().for_each(change),
            Links::One(from, to) => change(self.get_mut(from, to)),
            Links::Both(a, b) => {
                change(self.get_mut(a, b));
                change(self.get_mut(b, a));
            }
        }
    }

    pub(super) fn cut(&mut self, links: Links) -> Result<(), Refusal> {
        self.check_links(links)?;
        self.update(links, &mut |link| link.cut = true);
        Ok(())
    }

    pub(super) fn heal(&mut self, links: Links) -> Result<(), Refusal> {
        self.check_links(links)?;
        self.update(links, &mut |link| link.cut = false);
        Ok(())
    }

    /// Cuts the links between nodes for which `separated` is true, and heals all others between nodes.
    pub(super) fn partition(&mut self, separated: &dyn Fn(NodeId, NodeId) -> bool) {
        for from in NodeId::all(self.nodes) {
            for to in NodeId::all(self.nodes).filter(|to| *to != from) {
                self.get_mut(from.into(), to.into()).cut = separated(from, to);
            }
        }
    }

    /// Cuts all links between a node and the other nodes.
    pub(super) fn isolate(&mut self, node: NodeId) {
        for other in NodeId::all(self.nodes).filter(|other| *other != node) {
            self.update(Links::Both(node.into(), other.into()), &mut |link| link.cut = true);
        }
    }

    /// Changes one rule of some links. Each link keeps its other rules.
    pub(super) fn set_rule(&mut self, links: Links, rule: Rule) -> Result<(), Refusal> {
        self.check_links(links)?;
        if matches!(rule, Rule::Latency(_)) {
            // Otherwise new messages would queue behind those that were sent with the old latency.
            self.update(links, &mut |link| link.last_arrival = Time::START);
        }
        match links {
            Links::All => {
                self.ordinary.set(rule);
                for own in &mut self.own {
                    own.rules.set(rule);
                }
            }
            Links::One(from, to) => self.set_own_rule(from, to, rule),
            Links::Both(a, b) => {
                self.set_own_rule(a, b, rule);
                self.set_own_rule(b, a, rule);
            }
        }
        Ok(())
    }

    /// Changes one rule of one link. If the link has no rules of its own yet, it starts from the ordinary ones.
    fn set_own_rule(&mut self, from: Process, to: Process, rule: Rule) {
        if let Some(own) = self.own.iter_mut().find(|own| own.is_for(from, to)) {
            own.rules.set(rule);
            return;
        }
        let mut rules = self.ordinary;
        rules.set(rule);
        self.own.push(OwnRules { from, to, rules });
        self.get_mut(from, to).has_rules = true;
    }

    /// Whether all links between a node and the other nodes are cut, in both directions.
    pub fn is_isolated(&self, id: NodeId) -> bool {
        let works = |from: NodeId, to: NodeId| !self.is_cut(from.into(), to.into());
        let mut others = NodeId::all(self.nodes).filter(|other| *other != id);
        self.nodes > 1 && !others.any(|other| works(id, other) || works(other, id))
    }

    /// Whether any link is cut.
    pub(super) fn any_cut(&self) -> bool {
        self.links.iter().any(|link| link.cut)
    }

    /// Whether any link duplicates messages.
    pub(crate) fn any_duplication(&self) -> bool {
        let duplicates = |rules: &LinkRules| rules.duplication != Ratio::NEVER;
        duplicates(&self.ordinary) || self.own.iter().any(|own| duplicates(&own.rules))
    }

    /// Hashes which links are cut.
    pub(super) fn fold(&self, hasher: &mut StableHasher) {
        for link in &self.links {
            hasher.fold(u64::from(link.cut));
        }
    }

    /// Looks up a link and its rules once, for all that sending a message does with them.
    pub(super) fn open(&mut self, from: Process, to: Process) -> OpenLink<'_> {
        let index = self.index(from, to);
        let state = &mut self.links[index];
        let own = if state.has_rules { self.own.iter().find(|own| own.is_for(from, to)) } else { None };
        OpenLink { from, to, state, rules: own.map_or(&self.ordinary, |own| &own.rules) }
    }

    /// Fails if the cluster has no such node.
    pub(super) fn check_node(&self, node: NodeId) -> Result<(), Refusal> {
        if (1..=self.nodes).contains(&node.0) {
            return Ok(());
        }
        Err(refusal!("unknown-node"(node, count = self.nodes), "there is no {node}: expected n1 to n{count}"))
    }

    /// Fails if the cluster has no such client.
    pub(super) fn check_client(&self, client: ClientId) -> Result<(), Refusal> {
        match self.clients {
            count if (1..=count).contains(&client.0) => Ok(()),
            0 => Err(refusal!("no-clients"(client), "there is no {client}: this cluster has no clients")),
            count => Err(refusal!("unknown-client"(client, count), "there is no {client}: expected c1 to c{count}")),
        }
    }

    /// Fails if the cluster has no such links.
    fn check_links(&self, links: Links) -> Result<(), Refusal> {
        let check = |process| match process {
            Process::Node(node) => self.check_node(node),
            Process::Client(client) => self.check_client(client),
        };
        let (Links::One(a, b) | Links::Both(a, b)) = links else { return Ok(()) };
        check(a)?;
        check(b)?;
        match (a, b) {
            (Process::Client(_), Process::Client(_)) => Err(refusal!(
                "no-link"(from = a, to = b),
                "there is no link between {from} and {to}: clients talk to nodes only"
            )),
            _ => Ok(()),
        }
    }
}

/// A link that is ready for sending: its state, and the rules that it follows.
pub(super) struct OpenLink<'a> {
    from: Process,
    to: Process,
    state: &'a mut LinkState,
    rules: &'a LinkRules,
}

impl OpenLink<'_> {
    /// The ID for the next message on a link. If the network duplicates the message, also the ID of the copy.
    pub(super) fn next_id(&mut self, rng: Rng) -> (MessageId, Option<MessageId>) {
        self.state.sent += 1;
        let id = MessageId { from: self.from, to: self.to, serial: self.state.sent, copy: 0 };
        let is_copied = rng.happens(Purpose::Duplication, cause(id), self.rules.duplication);
        (id, is_copied.then_some(MessageId { copy: FIRST_COPY, ..id }))
    }

    /// Decides when a message that is sent now arrives, and whether it is lost before that.
    #[cfg_attr(not(target_arch = "wasm32"), inline(always))]
    pub(super) fn draw_transit(&mut self, rng: Rng, now: Time, id: MessageId) -> Transit {
        let cause = cause(id);
        let rules = self.rules;
        let link = &mut *self.state;
        let mut arrives = now + rng.within(Purpose::Latency, cause, rules.latency);
        let is_reordered = rng.happens(Purpose::Reordering, cause, rules.reordering);
        if is_reordered {
            let longest = Span(rules.latency.max.0.saturating_mul(REORDERING_FACTOR));
            arrives = arrives + rng.within(Purpose::Overtaking, cause, Spread { min: Span::ZERO, max: longest });
        } else {
            arrives = arrives.max(link.last_arrival);
        }
        let loss = if link.cut {
            Some(LossReason::Cut)
        } else {
            rng.happens(Purpose::Loss, cause, rules.loss).then_some(LossReason::Random)
        };
        // Later messages wait only for an original that arrives in order.
        let is_original = id.copy == 0;
        if is_original && !is_reordered && loss.is_none() {
            link.last_arrival = arrives;
        }
        // A lost message disappears halfway, so that a user can still deliver it until then.
        let lost = loss.map(|reason| (now + Span(arrives.since(now).0 / 2), reason));
        Transit { arrives, lost }
    }
}

/// Packs the ID of a message into the cause of its random numbers. Different IDs give different causes.
fn cause(id: MessageId) -> [u64; 2] {
    /// Tells a client from the node with the same number.
    const CLIENT_BIT: u64 = 0x80;
    let byte = |process| match process {
        Process::Node(id) => u64::from(id.0),
        Process::Client(id) => CLIENT_BIT | u64::from(id.0),
    };
    [(byte(id.from) << 16) | (byte(id.to) << 8) | u64::from(id.copy), u64::from(id.serial)]
}
