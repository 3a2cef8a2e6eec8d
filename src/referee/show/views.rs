//! The view after a step, for the stage and the space-time diagram.
//!
//! Every request has a client of its own. A view has only one, which stands for all of them.

use std::collections::BTreeMap;

use serde::Serialize;

use super::inferred::{Cluster, Node, Role, node_id};
use super::words::{answer_text, request_label, type_of};
use super::{Letter, TestRun};
use crate::playground::view::{ClientCard, LinkCard, LinkProperties, MessageCard, NodeCard, TimelineStatus, View};
use crate::protocol::view::{Epoch, Landmark, NodeView, Peer, RoleMark, Shape, Sign, Slot, SlotKind, Tally, Weight};
use crate::referee::{Happening, Kind};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Process, Time};

const CLIENT: ClientId = ClientId(1);
/// The stage shows so many entries of a log.
const ROWS: i64 = 12;

/// What `www/diagram/history.js` reads of a step. The view has only the messages that it sends or loses.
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

fn count(index: i64) -> u64 {
    index.try_into().unwrap_or(0)
}

impl TestRun {
    pub(super) fn time_of(&self, step: usize) -> Time {
        Time(step.checked_sub(1).map_or(0, |index| self.record.events[index].at)).min(Time::END)
    }

    /// The cluster after a step, with those of some messages that are then on their way.
    pub(super) fn view(&self, step: usize, shown: impl IntoIterator<Item = u64>) -> View {
        let cluster = self.inferred.after(step);
        let nodes: Vec<NodeCard> = (0..cluster.nodes.len()).map(|node| self.node_card(cluster, node)).collect();
        let (latency, loss, duplication, reordering) = Default::default();
        let network = LinkProperties { latency, loss, duplication, reordering };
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
            messages: shown.into_iter().flat_map(|id| self.cards(&self.letter(id), step)).collect(),
            links: self.cuts(cluster).into_iter().map(cut).collect(),
            network,
            clients: vec![ClientCard { id: CLIENT, leader: None, running: None, queued: 0, answered: 0, last: None }],
            committed: count(cluster.committed.index),
            violation: None,
            broken: Vec::new(),
            timeline: TimelineStatus::default(),
        }
    }

    /// The view after `from` steps, and what each of the next `count` steps changes.
    pub(crate) fn read_steps(&self, from: usize, count: usize) -> Vec<ReadStep> {
        let from = from.min(self.record.events.len());
        // Those that never arrive would fill the diagram with lines from its left edge.
        let ends_later = self.messages.iter().filter(|(_, sent)| sent.step <= from && sent.ends.last() > Some(&from));
        let mut view = self.view(from, ends_later.map(|(id, _)| *id));
        view.messages.retain(|card| card.lost.is_none());
        let start = ReadStep { view, events: Vec::new(), handled: Vec::new(), delivered: None };
        let later = from + 1..=from.saturating_add(count).min(self.record.events.len());
        [start].into_iter().chain(later.map(|step| self.read_step(step))).collect()
    }

    fn read_step(&self, step: usize) -> ReadStep {
        let mut read = ReadStep { view: self.view(step, []), events: Vec::new(), handled: Vec::new(), delivered: None };
        let mut event = StepEvent::new("fault", Weight::Story, self.sentence(step));
        match (self.event(step), self.letter_at(step)) {
            (Some(Happening::Send { .. }), Some(letter)) => {
                read.handled.push(self.process(letter.from));
                read.view.messages = self.cards(&letter, step);
            }
            (Some(Happening::Deliver { .. }), Some(letter)) => {
                read.delivered = letter.sent.ends.binary_search(&step).ok().map(|copy| self.message_id(&letter, copy));
                // The diagram says by itself what a node receives.
                if self.referee.node(letter.to).is_some() {
                    let values = self.values(&letter);
                    event.kind = if values.is_empty() { "message-received" } else { "values" };
                    event.text = format!("It has {values}");
                }
            }
            (_, Some(letter)) => {
                read.view.messages = self.cards(&letter, step).into_iter().filter(|card| card.lost.is_some()).collect();
            }
            (Some(Happening::Crash { node }), _) => {
                event = StepEvent {
                    who: Some(self.process(node)),
                    ..StepEvent::new("crashed", Weight::Key, "is killed".into())
                };
            }
            (Some(Happening::Restart { node }), _) => read.handled.push(self.process(node)),
            (Some(Happening::Partition { groups }), _) => {
                event.kind = if groups.is_empty() { "links-healed" } else { "partitioned" };
                event.weight = Weight::Key;
            }
            _ => {}
        }
        if self.letter_at(step).is_some_and(|letter| self.is_routine(&letter)) {
            event.weight = Weight::Detail;
        }
        read.events.push(event);
        for finding in self.findings_at(step) {
            let event = StepEvent::new("finding", Weight::Key, finding.text.clone());
            read.events.push(StepEvent { landmark: finding.certain.then_some(Landmark::Violation), ..event });
        }
        read
    }

    /// Whether it is a heartbeat or the yes to one, and proves nothing.
    pub(super) fn is_routine(&self, letter: &Letter<'_>) -> bool {
        let meaning = letter.meaning;
        let is_heartbeat = meaning.kind == Kind::Append && meaning.end == meaning.prev;
        is_heartbeat && meaning.answers.is_none_or(|(_, is_yes)| is_yes) && !self.proofs.contains(&letter.id)
    }

    fn process(&self, name: &str) -> Process {
        self.referee.node(name).map_or(Process::Client(CLIENT), |node| node_id(node).into())
    }

    fn cuts(&self, cluster: &Cluster) -> Vec<(Process, Process)> {
        let Some(Happening::Partition { groups }) = self.event(cluster.partition) else { return Vec::new() };
        let group_of = |name: &String| groups.iter().position(|group| group.contains(name));
        let pairs = self.record.nodes.iter().flat_map(|from| self.record.nodes.iter().map(move |to| (from, to)));
        let apart = pairs.filter(|(from, to)| group_of(from) != group_of(to));
        apart.map(|(from, to)| (self.process(from), self.process(to))).collect()
    }

    fn node_card(&self, cluster: &Cluster, node: usize) -> NodeCard {
        let Node { is_up, term, role, vote, log } = &cluster.nodes[node];
        let all: NodeSet = (0..cluster.nodes.len()).map(node_id).collect();
        let mut view = match role {
            Role::Follower => NodeView::new("follower", RoleMark::Plain),
            Role::Candidate(granted) => {
                let needed = u32::try_from(self.referee.majority()).unwrap_or(u32::MAX);
                let tally = Some(Tally { voters: all, granted: *granted, refused: NodeSet::EMPTY, needed });
                NodeView { tally, ..NodeView::new("candidate", RoleMark::Seeking) }
            }
            Role::Leader(known) => {
                let others = known.iter().enumerate().filter(|(other, _)| *other != node);
                let peers = others.map(|(other, index)| peer(node_id(other), count(*index))).collect();
                let committed = count(cluster.committed.index);
                NodeView { peers, committed, ..NodeView::new("leader", RoleMark::Crown) }
            }
        };
        let reigns = &self.referee.reigns;
        let entries = ((log.index - ROWS).max(0) + 1..=log.index).filter_map(|index| reigns.entry_at(*log, index));
        let slots = entries.map(|entry| Slot {
            index: count(entry.index),
            epoch: epoch(entry.term),
            kind: SlotKind::Command,
            // The referee reads no commands.
            text: format!("entry {}", self.referee.numbering.own_index(entry.index)),
            digest: format!("{} {}", entry.index, entry.term),
            committed: reigns.has(cluster.committed, entry) == Some(true),
        });
        view.epoch = term.map(epoch);
        view.vote = *vote;
        view.quorums = vec![all];
        view.slots = slots.collect();
        view.last_slot = count(log.index);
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

    /// `copy` counts from 0.
    fn message_id(&self, letter: &Letter<'_>, copy: usize) -> MessageId {
        MessageId {
            from: self.process(letter.from),
            to: self.process(letter.to),
            serial: u32::try_from(letter.sent.step).unwrap_or(u32::MAX),
            copy: if copy == 0 { 0 } else { u8::try_from(copy + 1).unwrap_or(u8::MAX) },
        }
    }

    /// The copies of a message that are on their way after a step, or are lost in it. All leave together.
    fn cards(&self, letter: &Letter<'_>, step: usize) -> Vec<MessageCard> {
        let Letter { meaning, sent, .. } = letter;
        let is_lost = |end: usize| end == step && matches!(self.event(end), Some(Happening::Lose { .. }));
        let copies = (0..sent.ends.len().max(1)).map(|copy| (copy, *sent.ends.get(copy).unwrap_or(&usize::MAX)));
        let card = |(copy, end)| {
            let id = self.message_id(letter, copy);
            let (shape, label) = self.look(letter);
            MessageCard {
                id,
                from: id.from,
                to: id.to,
                sent: self.time_of(sent.step),
                // The diagram stretches time until each message is due, and the test holds some for seconds.
                arrives: self.time_of(sent.step),
                held: false,
                lost: is_lost(end).then(|| self.time_of(end)),
                kind: self.kind_of(letter),
                shape,
                reply: meaning.answers.is_some() || id.to.node().is_none(),
                sign: meaning.answers.map(|(_, is_yes)| if is_yes { Sign::Plus } else { Sign::Minus }),
                epoch: (meaning.kind != Kind::Other).then(|| epoch(meaning.term)),
                label,
            }
        };
        copies.filter(|(_, end)| sent.step <= step && (step < *end || is_lost(*end))).map(card).collect()
    }

    fn look(&self, letter: &Letter<'_>) -> (Shape, String) {
        let meaning = letter.meaning;
        match meaning.kind {
            _ if self.is_routine(letter) => (Shape::Dot, String::new()),
            _ if meaning.answers.is_some() => (Shape::Square, String::new()),
            Kind::Vote => (Shape::Triangle, "vote?".into()),
            Kind::PreVote => (Shape::Triangle, "pre-vote?".into()),
            Kind::Append if meaning.end == meaning.prev => (Shape::Diamond, "heartbeat".into()),
            Kind::Append if meaning.end == meaning.prev + 1 => (Shape::Square, self.content(letter)),
            Kind::Append => (Shape::Square, format!("{} entries", meaning.end - meaning.prev)),
            Kind::Snapshot => (Shape::Diamond, "snapshot".into()),
            Kind::Other if self.referee.node(letter.from).is_none() => (Shape::Tag, request_label(letter.body)),
            Kind::Other if self.referee.node(letter.to).is_none() => (Shape::Tag, answer_text(letter.body)),
            Kind::Other => (Shape::Diamond, type_of(letter.body).unwrap_or_default()),
        }
    }
}

fn peer(node: NodeId, matched: u64) -> Peer {
    Peer { node, next: matched + 1, matched, state: "", in_flight: 0, bytes: 0, snapshot: None }
}
