//! Everything that a diagnosis can read: the cluster now, its recent past, and what its protocol has to say.

use std::rc::Rc;

use super::finding::Finding;
use super::record::{ElectionEvent, Record};
use super::request_log::Stamp;
use super::source::{ExplainSource, TOTAL_LOSS};
use super::step_record::{StepIndex, StepRecord};
use crate::playground::view::{DetailedView, MessageCard, NodeCard, View};
use crate::protocol::view::{Peer, RoleMark, Shape, Slot, Vocabulary};
use crate::protocol::{Claims, Topic};
use crate::rng::Ratio;
use crate::types::{MessageId, NodeId, NodeSet, Process, Span};

/// Stands in for the election timeout of a protocol that has no such option.
pub(super) const USUAL_TIMEOUT: Span = Span::millis(300);
/// A cluster is stable after this long without elections, but not before [`STABLE_TIMEOUTS`] election timeouts.
const MIN_STABLE_PERIOD: Span = Span::secs(2);
const STABLE_TIMEOUTS: u64 = 5;
/// A wait is notable if it makes up one in so many parts of an election timeout, or of the time that a request took.
pub(super) const NOTABLE_PART: u64 = 3;
/// Looking at a past moment takes a replay, so a search through the past of a run stops after so many.
pub(super) const MAX_REPLAYS: usize = 24;

/// What an answer can know of a run beyond its present and its record.
pub(crate) trait History {
    /// See [`broken_assumptions`](super::broken_assumptions).
    fn broken_assumptions(&self) -> &[Finding];

    /// The cluster after so many steps, with its logs from a slot on.
    fn view_after(&self, steps: u64, from_slot: Option<u64>) -> Option<Rc<DetailedView>>;

    /// What the protocol would have said after so many steps.
    fn claims_after(&self, steps: u64, topic: Topic<'_>) -> Option<Claims>;
}

/// A run at the moment of a question. Steps are referred to by their index in its record.
pub(crate) struct Run<'a> {
    pub source: &'a dyn ExplainSource,
    pub record: &'a Record,
    pub view: &'a DetailedView,
    pub words: Vocabulary,
    /// If they are unknown, an answer states no guarantee.
    pub broken_assumptions: Option<&'a [Finding]>,
    /// Without it, an answer states nothing that needs a look at the past.
    pub history: Option<&'a dyn History>,
}

impl<'a> Run<'a> {
    pub(super) fn new(
        (source, record): (&'a dyn ExplainSource, &'a Record),
        view: &'a DetailedView,
        history: Option<&'a dyn History>,
    ) -> Self {
        Run {
            source,
            record,
            view,
            words: source.words(),
            broken_assumptions: history.map(History::broken_assumptions),
            history,
        }
    }

    // ------------------------------------------------------------------------------------------------ the protocol

    /// Whether the protocol speaks of elections and votes, as Raft does. [`Vocabulary::has_elections`] is wider: it
    /// holds for any protocol that reports attempts to lead.
    pub(super) fn elects_by_votes(&self) -> bool {
        self.source.elects_by_votes()
    }

    /// Whether the protocol has terms, ballots or views.
    pub(super) fn has_epochs(&self) -> bool {
        self.words.has_elections() || self.view.nodes.iter().any(|card| card.node.epoch.is_some())
    }

    /// Whether the protocol has leaders at all.
    pub(super) fn has_leaders(&self) -> bool {
        let knows_leaders = |card: &NodeCard| card.node.leader.is_some() || card.node.mark == RoleMark::Crown;
        self.has_epochs() || self.view.nodes.iter().any(knows_leaders)
    }

    pub(super) fn broken_assumptions(&self) -> &'a [Finding] {
        self.broken_assumptions.unwrap_or_default()
    }

    /// Whether the protocol's guarantees are known to apply. Only then may an answer state one, or say "never".
    pub(super) fn assumptions_hold(&self) -> bool {
        self.broken_assumptions.is_some_and(<[_]>::is_empty) && self.view.violation.is_none()
    }

    /// The upper end of the election timeout of any node. Without such an option, it is the longest main timer that is
    /// running, but at least [`USUAL_TIMEOUT`].
    pub(super) fn longest_timeout(&self) -> Span {
        self.source.longest_timeout().unwrap_or_else(|| self.longest_running_timeout().max(USUAL_TIMEOUT))
    }

    /// How long a cluster must go without elections to count as stable.
    pub(super) fn stable_period(&self) -> Span {
        Span(self.longest_running_timeout().0 * STABLE_TIMEOUTS).max(MIN_STABLE_PERIOD)
    }

    fn longest_running_timeout(&self) -> Span {
        let timers = self.view.nodes.iter().flat_map(|card| &card.timers);
        let main_timers = timers.filter(|timer| Some(timer.name) == self.words.main_timer);
        main_timers.map(|timer| timer.due.since(timer.started)).fold(Span::ZERO, Span::max)
    }

    /// Whether a wait is long enough to mention, compared with the election timeout.
    pub(super) fn is_notable(&self, wait: Span) -> bool {
        wait.0 * NOTABLE_PART > self.longest_timeout().0
    }

    // ------------------------------------------------------------------------------------------------ the present

    pub(super) fn node(&self, id: NodeId) -> &'a NodeCard {
        self.view.card(id)
    }

    /// The name of a process in a sentence: `n1`, `acceptor 2`, `the server`, `c1`.
    pub(super) fn name(&self, process: Process) -> String {
        let Some(card) = process.node().and_then(|id| self.view.nodes.get(id.index())) else {
            return process.to_string();
        };
        let has_number = card.name.ends_with(|last: char| last.is_ascii_digit());
        if has_number { card.name.clone() } else { format!("the {}", card.name) }
    }

    pub(super) fn all_nodes(&self) -> NodeSet {
        self.nodes_where(&|_| true)
    }

    pub(super) fn nodes_where(&self, matches: &dyn Fn(&NodeCard) -> bool) -> NodeSet {
        self.view.nodes.iter().filter(|card| matches(card)).map(|card| card.id).collect()
    }

    /// All leaders, that of the latest epoch first. Any other leader is stale.
    pub(super) fn leaders(&self) -> Vec<&'a NodeCard> {
        let mut leaders: Vec<&NodeCard> = self.view.nodes.iter().filter(|card| card.is_leader()).collect();
        // Two leaders of Multi-Paxos can be in the same round. Then the ballot of the higher node is higher.
        leaders.sort_by_key(|card| (card.epoch_number(), card.id));
        leaders.reverse();
        leaders
    }

    pub(super) fn latest_leader(&self) -> Option<&'a NodeCard> {
        self.leaders().first().copied()
    }

    /// Whether no node leads, although the protocol needs one.
    pub(super) fn lacks_leader(&self) -> bool {
        self.has_leaders() && self.latest_leader().is_none()
    }

    /// Whether a node cannot get answers from another one: that one is down or paused, or a link between them is
    /// blocked.
    pub(super) fn is_unreachable(&self, from: NodeId, to: NodeId) -> bool {
        let responds = self.view.nodes.get(to.index()).is_some_and(NodeCard::is_running);
        !responds || self.view.blocks(from, to) || self.view.blocks(to, from)
    }

    pub(super) fn in_flight(&self, id: MessageId) -> Option<&'a MessageCard> {
        self.view.messages.iter().find(|message| message.lost.is_none() && message.id == id)
    }

    // ------------------------------------------------------------------------------------------------ the past

    pub(super) fn step(&self, index: StepIndex) -> &'a StepRecord {
        &self.record.steps[index]
    }

    /// The index that the next step would get.
    pub(super) fn end(&self) -> StepIndex {
        self.record.steps.len()
    }

    /// The cluster right after a step, with the ends of its logs. `None` if the past cannot be replayed.
    pub(super) fn view_after(&self, step: StepIndex) -> Option<Rc<DetailedView>> {
        self.history?.view_after(self.step(step).number, None)
    }

    /// Like [`Run::view_after`], but it shows the logs from this slot on.
    pub(super) fn view_of_slot_after(&self, step: StepIndex, slot: u64) -> Option<Rc<DetailedView>> {
        self.history?.view_after(self.step(step).number, Some(slot))
    }

    pub(super) fn view_before(&self, step: StepIndex) -> Option<Rc<DetailedView>> {
        self.history?.view_after(self.step(step).number - 1, None)
    }

    pub(super) fn view_of_slot_before(&self, step: StepIndex, slot: u64) -> Option<Rc<DetailedView>> {
        self.history?.view_after(self.step(step).number - 1, Some(slot))
    }

    /// The election that a leader has won, if the record has it.
    pub(super) fn election_of(&self, leader: NodeId) -> Option<&'a ElectionEvent> {
        self.record.wins().rfind(|win| win.node == leader && win.epoch == self.node(leader).epoch_number())
    }

    /// If a node is down or paused, the step that stopped it.
    pub(super) fn stop_step(&self, id: NodeId) -> Option<StepIndex> {
        self.view.nodes.get(id.index()).filter(|card| !card.is_running())?;
        self.record.last_stop(id, self.end())
    }

    /// The moment one election timeout after this step, or the present if that comes first. Without a step, it is the
    /// start of the record.
    pub(super) fn overdue_since(&self, step: Option<StepIndex>) -> Stamp {
        let Some(step) = step else { return self.record.stamp(None) };
        self.record.stamp_at(self.view.now.min(self.step(step).at + self.longest_timeout()))
    }
}

impl NodeCard {
    pub(super) fn is_running(&self) -> bool {
        self.up && !self.paused
    }

    /// Whether it is trying to become the leader.
    pub(super) fn is_candidate(&self) -> bool {
        self.node.mark == RoleMark::Seeking
    }

    /// Whether it has writes that are not on disk yet.
    pub(super) fn is_writing(&self) -> bool {
        self.unflushed > 0
    }

    /// Whether its commit index is no further than its snapshot, which is how a restart leaves it.
    pub(super) fn knows_no_commit_in_log(&self) -> bool {
        self.node.committed < self.node.first_slot
    }

    /// A slot of the node's log, if the view shows it.
    pub(super) fn slot(&self, index: u64) -> Option<&Slot> {
        self.node.slots.iter().find(|slot| slot.index == index)
    }

    pub(super) fn epoch_number(&self) -> u64 {
        self.node.epoch.as_ref().map_or(0, |epoch| epoch.number)
    }

    pub(super) fn epoch_text(&self) -> String {
        self.node.epoch.as_ref().map_or(String::new(), |epoch| epoch.text.clone())
    }

    /// What a leader knows of another node.
    pub(super) fn peer(&self, id: NodeId) -> Option<&Peer> {
        self.node.peers.iter().find(|peer| peer.node == id)
    }

    /// The voters according to the node's own log.
    pub(super) fn voters(&self) -> NodeSet {
        self.node.quorums.iter().copied().fold(NodeSet::EMPTY, NodeSet::or)
    }

    pub(super) fn members(&self) -> NodeSet {
        self.voters().or(self.node.learners)
    }
}

// The shape in which the web app draws a message tells its purpose, for any protocol.
impl MessageCard {
    /// Whether it asks for a vote or a promise, or replies to that.
    pub(super) fn is_about_election(&self) -> bool {
        self.shape == Shape::Triangle
    }

    /// Whether it carries entries, or replies to them.
    pub(super) fn is_about_entries(&self) -> bool {
        self.shape == Shape::Square
    }

    /// Whether it carries entries or a snapshot, and so can change the log of its receiver.
    pub(super) fn carries_log(&self) -> bool {
        !self.reply && matches!(self.shape, Shape::Square | Shape::Block)
    }
}

impl View {
    pub(super) fn card(&self, id: NodeId) -> &NodeCard {
        &self.nodes[id.index()]
    }

    /// Whether the snapshot of some node includes this slot.
    pub(super) fn has_compacted(&self, slot: u64) -> bool {
        self.nodes.iter().any(|card| card.node.first_slot > slot)
    }

    /// The share of messages that a link loses at random. None are left to lose if it is cut.
    pub(super) fn loss(&self, from: Process, to: Process) -> Ratio {
        let rules = match self.links.iter().find(|link| link.from == from && link.to == to) {
            Some(link) if link.cut => return Ratio::NEVER,
            Some(link) => &link.words,
            // The view lists only the links that differ from the rest of the network.
            None => &self.network,
        };
        rules.loss.parse().unwrap_or_default()
    }

    /// Whether no message gets from one node to another.
    pub(super) fn blocks(&self, from: NodeId, to: NodeId) -> bool {
        self.is_cut(from, to) || self.loss(from.into(), to.into()) == TOTAL_LOSS
    }

    /// The running nodes with which a node can exchange messages, and the node itself if it runs.
    pub(super) fn reachable_from(&self, node: NodeId) -> NodeSet {
        let is_reachable = |other: &NodeId| *other == node || !(self.blocks(node, *other) || self.blocks(*other, node));
        self.running().map(|card| card.id).filter(is_reachable).collect()
    }

    /// These nodes, and all whose messages reach one of them. Others have no part in their elections, however many
    /// they start.
    pub(super) fn nodes_heard_by(&self, listeners: NodeSet) -> NodeSet {
        let is_heard = |id: &NodeId| listeners.iter().any(|listener| !self.blocks(*id, listener));
        self.running().map(|card| card.id).filter(is_heard).collect::<NodeSet>().or(listeners)
    }
}
