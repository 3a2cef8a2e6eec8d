//! Explains what keeps nodes from hearing each other: crashes, pauses, cut links, disks and messages in flight.

use super::answer::Explainer;
use super::claim::Claim;
use super::event::Event;
use crate::playground::view::{MessageCard, NodeCard};
use crate::protocol::view::Shape;
use crate::protocol::{Awaited, Listed, claim};
use crate::types::{MessageId, NodeId, NodeSet};

impl<'a> Explainer<'a> {
    /// Whether a node cannot get answers from another one: that one is down or paused, or a link between them is
    /// blocked.
    pub(super) fn is_unreachable(&self, from: NodeId, to: NodeId) -> bool {
        let responds = self.view.nodes.get(to.index()).is_some_and(|card| card.up && !card.paused);
        !responds || self.view.blocks(from, to) || self.view.blocks(to, from)
    }

    /// If a node is down or paused, the event that stopped it.
    pub(super) fn stop_event(&self, id: NodeId) -> Option<usize> {
        let card = self.view.nodes.get(id.index()).filter(|card| !card.up || card.paused)?;
        self.last_event_of(card.id.into(), |event: &Event| event.stops_a_node)
    }

    /// Says why a node has not heard from the nodes that it waits for.
    pub(super) fn add_obstacles(&mut self, waiting: NodeId, waiting_for: NodeSet, awaited: Option<Awaited>) {
        let unreachable = self.add_unreachable(waiting, waiting_for);
        let reachable = waiting_for.minus(unreachable).without(waiting);
        for other in reachable.iter() {
            self.add_lost_data(other);
            if let Some(message) = awaited.and_then(|awaited| self.awaited_message(waiting, other, awaited)) {
                self.add_in_flight(message);
            } else if let Some(Awaited::LogUpTo(slot)) = awaited
                && let Some(id) = self.last_message_about(slot, waiting, other)
            {
                self.add_loss(id);
            }
        }
        self.add_writing(reachable.with(waiting));
        self.add_stopped_nodes(NodeSet::EMPTY.with(waiting));
    }

    /// The next message in flight that brings the node `waiting` closer to what it awaits from `other`.
    fn awaited_message(&self, waiting: NodeId, other: NodeId, awaited: Awaited) -> Option<&'a MessageCard> {
        let is_question = |card: &MessageCard| !card.reply && (card.from, card.to) == (waiting.into(), other.into());
        let is_reply = |card: &MessageCard| card.reply && (card.from, card.to) == (other.into(), waiting.into());
        let mut messages = self.view.messages.iter().filter(|card| card.lost.is_none());

        match awaited {
            Awaited::Support => {
                // Messages from before the timer was last started belong to an earlier election.
                let mut timers = self.view.nodes[waiting.index()].timers.iter();
                let begun = timers.find(|timer| Some(timer.name) == self.words.main_timer)?.started;
                let mut current = messages.filter(|card| card.shape == Shape::Triangle && card.sent >= begun);
                current.find(|card| is_question(card) || is_reply(card))
            }
            Awaited::LogUpTo(slot) if self.view.nodes[other.index()].node.last_slot < slot => {
                let carries_log = |card: &MessageCard| matches!(card.shape, Shape::Square | Shape::Block);
                messages.find(|card| carries_log(card) && is_question(card))
            }
            Awaited::LogUpTo(slot) => {
                // The other node has the slot, but only a reply that it has sent since can acknowledge it.
                let stored = self.record.events[self.arrival_of_slot(other, slot)?].at;
                messages.find(|card| card.shape == Shape::Square && is_reply(card) && card.sent >= stored)
            }
        }
    }

    /// The last message that could have brought a slot from `leader` to `other`, or else its acknowledgment back.
    fn last_message_about(&self, slot: u64, leader: NodeId, other: NodeId) -> Option<MessageId> {
        let has_slot = self.view.nodes[other.index()].node.last_slot >= slot;
        let (from, to) = if has_slot { (other, leader) } else { (leader, other) };
        let sent = self.record.events[self.arrival_of_slot(from, slot)?..].iter().flat_map(|event| &event.sent);
        sent.map(|(id, _)| *id).rfind(|id| id.from == from.into() && id.to == to.into())
    }

    /// Says which of these nodes cannot answer, and why. Returns them.
    pub(super) fn add_unreachable(&mut self, node: NodeId, waiting_for: NodeSet) -> NodeSet {
        let others = waiting_for.without(node);
        self.add_stopped_nodes(others);
        self.add_links_between(node, others);
        others.iter().filter(|other| self.is_unreachable(node, *other)).collect()
    }

    /// The nodes of `among` that exist and match.
    pub(super) fn nodes_where(&self, among: NodeSet, matches: &dyn Fn(&NodeCard) -> bool) -> Listed {
        let cards = self.view.nodes.iter().filter(|card| among.contains(card.id) && matches(card));
        Listed(cards.map(|card| card.id).collect())
    }

    /// Says which of these nodes are down or paused.
    fn add_stopped_nodes(&mut self, nodes: NodeSet) {
        let down = self.nodes_where(nodes, &|card| !card.up);
        let paused = self.nodes_where(nodes, &|card| card.paused);
        if !down.0.is_empty() {
            self.say(claim!("down"(nodes = down), "{nodes} {} down.", down.verb("is", "are")));
        }
        if !paused.0.is_empty() {
            self.push(self.paused_claim(paused));
        }
        for id in down.0.or(paused.0).iter() {
            self.events.extend(self.stop_event(id));
        }
    }

    pub(super) fn paused_claim(&self, nodes: Listed) -> Claim {
        self.write("", &claim!("paused"(nodes), "{nodes} {} paused.", nodes.verb("is", "are")))
    }

    /// Says if a node is down or paused.
    pub(super) fn add_stopped(&mut self, card: &NodeCard) {
        self.add_stopped_nodes(NodeSet::EMPTY.with(card.id));
    }

    /// Says which of these nodes wait for their disks.
    pub(super) fn add_writing(&mut self, nodes: NodeSet) {
        let nodes = self.nodes_where(nodes, &|card| card.unflushed > 0);
        if !nodes.0.is_empty() {
            self.say(claim!("writing"(nodes), "{nodes} {} still writing to disk.", nodes.verb("is", "are")));
        }
    }

    /// The next one due of the messages in flight that match.
    pub(super) fn in_flight(&self, matches: impl Fn(MessageId) -> bool) -> Option<&'a MessageCard> {
        self.view.messages.iter().find(|message| message.lost.is_none() && matches(message.id))
    }

    /// Says that a message is on its way, and what keeps it from being read.
    pub(super) fn add_in_flight(&mut self, card: &MessageCard) {
        let id = card.id;
        let from = card.from;
        let to = card.to;
        let message = card.kind;
        let due = card.arrives;
        self.say(match card.held {
            true => claim!("message-held"(id, from, to, message), "{to} has not read the {message} from {from} yet."),
            false => claim!(
                "in-flight"(id, from, to, message, due),
                "The {message} from {from} to {to} is on its way, due at {due}."
            ),
        });
        self.add_blocked(id);
    }

    /// Says if the link of a message is cut or lossy, or its receiver is down or paused.
    pub(super) fn add_blocked(&mut self, MessageId { from, to, .. }: MessageId) {
        self.add_link(from, to);
        self.add_stopped_nodes(to.node().into_iter().collect());
    }
}
