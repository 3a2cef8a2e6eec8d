//! The view after a step, for the stage and the space-time diagram.
//!
//! In a test, every request comes from a new client. A view shows a single client that stands for all of them.

use std::collections::BTreeMap;

use serde::Serialize;

use super::inferred::{Cluster, Node, Role, node_id};
use super::words::{answer_text, request_label, type_of};
use super::{MessageSteps, RecordedMessage, TestRun};
use crate::addons::tester::checker::leader_terms::Position;
use crate::addons::tester::checker::message::Message;
use crate::addons::tester::checker::record::{Applied, SnapshotUse};
use crate::addons::tester::checker::{Happening, Kind};
use crate::playground::view::activity::CarriedSlots;
use crate::playground::view::{ClientCard, LinkCard, LinkProperties, MessageCard, NodeCard, TimelineStatus, View};
use crate::protocol::view::{
    Epoch, Landmark, NodeView, Peer, RoleMark, Shape, Sign, Slot, SlotKind, SlotRun, Tally, Weight,
};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process, Time};

const CLIENT: ClientId = ClientId(1);
/// How many entries at the end of a log the stage shows.
const SHOWN_ENTRIES: i64 = 12;

/// One step in the form that `www/views/diagram/step-graph.js` reads. Its view holds only the messages that are sent
/// or lost in that step.
#[derive(Serialize)]
pub(crate) struct ReadStep {
    #[serde(flatten)]
    pub(super) view: View,
    events: Vec<StepEvent>,
    handled: Vec<Process>,
    pub(super) delivered: Option<MessageId>,
}

#[derive(Serialize)]
struct StepEvent {
    kind: &'static str,
    values: BTreeMap<&'static str, &'static str>,
    who: Option<Process>,
    text: String,
    weight: Weight,
    landmark: Option<Landmark>,
}

impl StepEvent {
    fn new(kind: &'static str, weight: Weight, text: String) -> StepEvent {
        StepEvent { kind, values: BTreeMap::new(), who: None, text, weight, landmark: None }
    }
}

fn epoch(term: i64) -> Epoch {
    Epoch { number: term.unsigned_abs(), text: term.to_string() }
}

/// Views have unsigned indexes, so a negative one becomes 0.
fn unsigned(index: i64) -> u64 {
    index.try_into().unwrap_or(0)
}

impl TestRun {
    pub(super) fn time_of(&self, step: usize) -> Time {
        let micros = if step == 0 { 0 } else { self.record.events[step - 1].at };
        Time(micros).min(Time::END)
    }

    /// The cluster after a step. Of the messages in `shown`, it includes those that are in flight at that moment.
    pub(super) fn view(&self, step: usize, shown: impl IntoIterator<Item = u64>) -> View {
        let cluster = self.inferred.after(step);
        let nodes: Vec<NodeCard> = (0..cluster.nodes.len()).map(|node| self.node_card(cluster, node)).collect();
        // The network of a test has no fixed properties that could be shown.
        let network = LinkProperties {
            latency: String::new(),
            loss: String::new(),
            duplication: String::new(),
            reordering: String::new(),
        };
        let cut = |(from, to)| LinkCard { from, to, cut: true, words: network.clone() };
        View {
            now: self.time_of(step),
            due: None,
            seed: String::new(),
            steps: step as u64,
            event_count: step as u64,
            hash: String::new(),
            traffic: false,
            last_slot: nodes.iter().map(|card| card.node.last_slot).max().unwrap_or(0),
            nodes,
            messages: shown.into_iter().flat_map(|id| self.message_cards(&self.message(id), step)).collect(),
            links: self.cut_links(cluster).into_iter().map(cut).collect(),
            network,
            clients: vec![ClientCard { id: CLIENT, leader: None, running: None, queued: 0, answered: 0, last: None }],
            committed: unsigned(cluster.committed.index),
            violation: None,
            broken: Vec::new(),
            timeline: TimelineStatus::default(),
        }
    }

    /// The view after `from` steps, and what each of the next `count` steps changes.
    pub(crate) fn read_steps(&self, from: usize, count: usize) -> Vec<ReadStep> {
        let last_step = self.record.events.len();
        let from = from.min(last_step);
        // Messages that never arrive are left out. They would fill the diagram with lines from its left edge.
        let is_in_flight =
            |steps: &MessageSteps| steps.sent <= from && steps.ends.last().is_some_and(|end| *end > from);
        let in_flight = self.messages.iter().filter(|(_, steps)| is_in_flight(steps)).map(|(id, _)| *id);
        let mut view = self.view(from, in_flight);
        view.messages.retain(|card| card.lost.is_none());

        let mut steps = vec![ReadStep { view, events: Vec::new(), handled: Vec::new(), delivered: None }];
        let to = from.saturating_add(count).min(last_step);
        steps.extend((from + 1..=to).map(|step| self.read_step(step)));
        steps
    }

    /// What one step changes in the diagram, with an event for the step itself and one for each finding in it.
    fn read_step(&self, step: usize) -> ReadStep {
        let mut read = ReadStep { view: self.view(step, []), events: Vec::new(), handled: Vec::new(), delivered: None };
        // The arms below adjust this event where the diagram needs a more specific one.
        let mut event = StepEvent::new("fault", Weight::Story, self.sentence(step));
        match self.event(step) {
            Some(Happening::Send { id, from, .. }) => {
                read.handled.push(self.process(from));
                read.view.messages = self.message_cards(&self.message(*id), step);
            }
            Some(Happening::Deliver { id }) => {
                let message = self.message(*id);
                let copy = message.steps.ends.binary_search(&step).ok();
                read.delivered = copy.map(|copy| self.message_id(&message, copy));
                // The diagram already says which message a node receives, so the event only adds its fields.
                if !self.is_client(message.to) {
                    let values = self.fields_text(&message);
                    event.kind = if values.is_empty() { "message-received" } else { "values" };
                    event.text = format!("It has {values}");
                }
            }
            Some(Happening::Lose { id }) => {
                read.view.messages = self.message_cards(&self.message(*id), step);
                read.view.messages.retain(|card| card.lost.is_some());
            }
            Some(Happening::Crash { node }) => {
                event = StepEvent::new("crashed", Weight::Key, "is killed".into());
                event.who = Some(self.process(node));
            }
            Some(Happening::Restart { node }) => read.handled.push(self.process(node)),
            Some(Happening::Apply(Applied { node, .. }) | Happening::Snapshot(SnapshotUse { node, .. })) => {
                read.handled.push(self.process(node));
            }
            Some(Happening::Partition { groups }) => {
                event.kind = if groups.is_empty() { "links-healed" } else { "partitioned" };
                event.weight = Weight::Key;
            }
            None => {}
        }
        if self.is_routine_step(step) {
            event.weight = Weight::Detail;
        }
        read.events.push(event);

        for finding in self.findings_at(step) {
            let event = StepEvent::new("finding", Weight::Key, finding.text.clone());
            read.events.push(StepEvent { landmark: finding.certain.then_some(Landmark::Violation), ..event });
        }
        read
    }

    pub(super) fn is_routine_step(&self, step: usize) -> bool {
        match self.message_at(step) {
            Some(message) => self.is_routine(&message),
            None => self.is_routine_of_state_machine(step),
        }
    }

    /// Whether a message is a heartbeat or a positive reply to one, and is not part of any proof.
    pub(super) fn is_routine(&self, message: &RecordedMessage<'_>) -> bool {
        self.concerns_heartbeat(message) && !message.meaning.is_rejection() && !self.proofs.contains(&message.id)
    }

    /// Whether the partition after a step separates the two ends of a message.
    pub(super) fn is_link_cut(&self, message: &RecordedMessage<'_>, step: usize) -> bool {
        self.cut_links(self.inferred.after(step)).contains(&(self.process(message.from), self.process(message.to)))
    }

    fn process(&self, name: &str) -> Process {
        self.checker.node(name).map_or(Process::Client(CLIENT), |node| node_id(node).into())
    }

    /// The directed links, as (sender, receiver), that the current partition cuts.
    fn cut_links(&self, cluster: &Cluster) -> Vec<(Process, Process)> {
        let Some(Happening::Partition { groups }) = self.event(cluster.partition_step) else { return Vec::new() };
        let group_of = |name: &String| groups.iter().position(|group| group.contains(name));
        let mut links = Vec::new();
        for from in &self.record.nodes {
            for to in &self.record.nodes {
                if group_of(from) != group_of(to) {
                    links.push((self.process(from), self.process(to)));
                }
            }
        }
        links
    }

    fn node_card(&self, cluster: &Cluster, node: usize) -> NodeCard {
        let Node { is_up, term, role, vote, log, .. } = &cluster.nodes[node];
        let all: NodeSet = (0..cluster.nodes.len()).map(node_id).collect();
        let mut view = match role {
            Role::Follower => NodeView::new("follower", RoleMark::Plain),
            Role::Candidate { votes } => {
                let needed = u32::try_from(self.checker.majority()).unwrap_or(u32::MAX);
                let tally = Some(Tally { voters: all, granted: *votes, refused: NodeSet::EMPTY, needed });
                NodeView { tally, ..NodeView::new("candidate", RoleMark::Seeking) }
            }
            Role::Leader { match_indexes } => {
                let others = match_indexes.iter().enumerate().filter(|(other, _)| *other != node);
                // The checker credits the leader with all that a reply may mean, but only what is known is drawn.
                let known = |follower: &Node, index: i64| {
                    unsigned(if follower.is_log_unknown { index.min(follower.log.index) } else { index })
                };
                let peers =
                    others.map(|(other, index)| peer(node_id(other), known(&cluster.nodes[other], *index))).collect();
                let committed = unsigned(cluster.committed.index);
                NodeView { peers, committed, ..NodeView::new("leader", RoleMark::Crown) }
            }
        };
        view.epoch = term.map(epoch);
        view.vote = *vote;
        view.quorums = vec![all];
        view.slots = self.last_slots(*log, cluster.committed);
        view.last_slot = unsigned(log.index);
        NodeCard {
            id: node_id(node),
            name: self.record.nodes[node].clone(),
            up: *is_up,
            paused: false,
            isolated: false,
            accepts_clients: true,
            drift: None,
            unflushed: 0,
            timers: Vec::new(),
            node: view,
        }
    }

    /// The entries at the end of `log`, as far as they are known. `committed` is the log that is committed.
    fn last_slots(&self, log: Position, committed: Position) -> Vec<Slot> {
        let leader_terms = &self.checker.leader_terms;
        let first_index = (log.index - SHOWN_ENTRIES).max(0) + 1;
        let entries = (first_index..=log.index).filter_map(|index| leader_terms.entry_at(log, index));
        let slot = |entry: Position| Slot {
            index: unsigned(entry.index),
            epoch: epoch(entry.term),
            kind: SlotKind::Command,
            text: self.entry_label(entry.index),
            digest: format!("{} {}", entry.index, entry.term),
            committed: leader_terms.certainly_contains(committed, entry),
        };
        entries.map(slot).collect()
    }

    /// The checker never reads commands, so an entry is labeled with its index.
    fn entry_label(&self, index: i64) -> String {
        format!("entry {}", self.checker.numbering.program_index(index))
    }

    /// The entries in the messages of a view, with the terms that the program has sent for them.
    pub(crate) fn carried_slots(&self, view: &View) -> Vec<CarriedSlots> {
        view.messages.iter().filter_map(|card| self.slots_in(card.id)).collect()
    }

    fn slots_in(&self, id: MessageId) -> Option<CarriedSlots> {
        // The serial number is the step that sent the message.
        let message = self.message_at(id.serial as usize)?;
        let Message::Append(append) = self.parse(&message) else { return None };
        // The counts differ if the list has a placeholder, or if its indexes could not be converted.
        let entry_count = message.meaning.end_index - message.meaning.prev_index;
        if usize::try_from(entry_count) != Ok(append.entries.len()) {
            return None;
        }
        let indexes = message.meaning.prev_index + 1..;
        let entries: Vec<_> = indexes.zip(append.entries).map(|(index, term)| Position { term, index }).collect();
        CarriedSlots::new(
            id,
            SlotRun::split(&entries, |entry| epoch(entry.term), |entry| self.entry_label(entry.index)),
        )
    }

    /// The ID of one copy of a message in a view. `copy` is 0 for the original, 1 for the first duplicate, and so on.
    ///
    /// The ID is written like the simulator's: `n1->n3#17` for the original, then `n1->n3#17.2`, `n1->n3#17.3`.
    pub(super) fn message_id(&self, message: &RecordedMessage<'_>, copy: usize) -> MessageId {
        let is_original = copy == 0;
        // A suffix counts the original as the first copy. The original itself gets 0, which is written as no suffix.
        let suffix = if is_original { 0 } else { copy + 1 };
        MessageId {
            from: self.process(message.from),
            to: self.process(message.to),
            // A step sends at most one message, so its number identifies the message.
            serial: u32::try_from(message.steps.sent).unwrap_or(u32::MAX),
            copy: u8::try_from(suffix).unwrap_or(u8::MAX),
        }
    }

    /// A card for each copy of a message that is in flight after `step`, or is lost in it. All copies leave together.
    fn message_cards(&self, message: &RecordedMessage<'_>, step: usize) -> Vec<MessageCard> {
        let MessageSteps { sent, ends } = message.steps;
        if step < *sent {
            return Vec::new();
        }
        // A message that is neither delivered nor lost stays in flight until the run ends.
        if ends.is_empty() {
            return vec![self.message_card(message, 0)];
        }
        let mut cards = Vec::new();
        for (copy, &end) in ends.iter().enumerate() {
            let is_lost_now = end == step && matches!(self.event(end), Some(Happening::Lose { .. }));
            if is_lost_now {
                cards.push(MessageCard { lost: Some(self.time_of(end)), ..self.message_card(message, copy) });
            } else if step < end {
                cards.push(self.message_card(message, copy));
            }
        }
        cards
    }

    /// The card for one copy of a message while it is in flight.
    fn message_card(&self, message: &RecordedMessage<'_>, copy: usize) -> MessageCard {
        let meaning = message.meaning;
        let id = self.message_id(message, copy);
        let sent = self.time_of(message.steps.sent);
        let says_yes = message.says_yes();
        let (shape, label) = self.shape_and_label(message);
        MessageCard {
            id,
            from: id.from,
            to: id.to,
            sent,
            // Not the real arrival: the diagram extends its time axis until every message is due, and a test holds
            // some messages for seconds.
            arrives: sent,
            held: false,
            lost: None,
            kind: self.type_name(message),
            shape,
            // The stage draws a reply as a check mark or a cross, so one whose result is unknown gets a label instead.
            reply: says_yes.is_some() || self.is_client(message.to),
            sign: says_yes.map(|is_yes| if is_yes { Sign::Plus } else { Sign::Minus }),
            epoch: (meaning.kind != Kind::Other).then(|| epoch(meaning.term)),
            label,
        }
    }

    fn shape_and_label(&self, message: &RecordedMessage<'_>) -> (Shape, String) {
        let meaning = message.meaning;
        let entry_count = meaning.end_index - meaning.prev_index;
        match meaning.kind {
            _ if self.is_routine(message) => (Shape::Dot, String::new()),
            _ if message.says_yes().is_some() => (Shape::Square, String::new()),
            _ if meaning.is_reply() => (Shape::Diamond, "reply".into()),
            Kind::Vote => (Shape::Triangle, "vote?".into()),
            Kind::PreVote => (Shape::Triangle, "pre-vote?".into()),
            Kind::Append if self.concerns_heartbeat(message) => (Shape::Diamond, "heartbeat".into()),
            Kind::Append if entry_count == 0 => (Shape::Diamond, "AppendEntries".into()),
            Kind::Append if entry_count == 1 => (Shape::Square, self.payload_text(message)),
            Kind::Append => (Shape::Square, format!("{entry_count} entries")),
            Kind::Snapshot => match self.last_included_index(message) {
                Some(index) => (Shape::Block, format!("up to {index}")),
                None => (Shape::Diamond, "snapshot".into()),
            },
            Kind::Other if self.is_client(message.from) => (Shape::Tag, request_label(message.body)),
            Kind::Other if self.is_client(message.to) => (Shape::Tag, answer_text(message.body)),
            Kind::Other => (Shape::Diamond, type_of(message.body).unwrap_or_default()),
        }
    }
}

fn peer(node: NodeId, matched: u64) -> Peer {
    Peer { node, next: matched + 1, matched, state: "", in_flight: 0, bytes: 0, snapshot: None }
}
