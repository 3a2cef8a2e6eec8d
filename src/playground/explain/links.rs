//! Says which links are cut or lose messages. A link has a direction.

use super::answer::Explainer;
use super::record::LinkFault;
use super::source::TOTAL_LOSS;
use crate::playground::view::NodeCard;
use crate::protocol::{Listed, claim};
use crate::rng::Ratio;
use crate::types::{MAX_NODES, NodeId, NodeSet, Process};

/// `every message`, `30% of the messages`.
fn share(loss: Ratio) -> String {
    if loss == TOTAL_LOSS { "every message".to_string() } else { format!("{loss} of the messages") }
}

impl Explainer<'_> {
    fn is_cut(&self, from: Process, to: Process) -> bool {
        self.view.links.iter().any(|link| link.cut && link.from == from && link.to == to)
    }

    /// The share of messages that a link loses at random. None are left to lose if it is cut.
    fn loss(&self, from: Process, to: Process) -> Ratio {
        match self.view.links.iter().find(|link| link.from == from && link.to == to) {
            Some(link) if link.cut => Ratio::NEVER,
            link => link.map_or(&self.view.network, |link| &link.words).loss.parse().unwrap_or_default(),
        }
    }

    /// Whether no message gets from one node to another.
    pub(super) fn is_blocked(&self, from: NodeId, to: NodeId) -> bool {
        self.is_cut(from.into(), to.into()) || self.loss(from.into(), to.into()) == TOTAL_LOSS
    }

    /// The links between nodes.
    fn node_links(&self) -> Vec<(NodeId, NodeId)> {
        let ids = || self.view.nodes.iter().map(|card| card.id);
        ids().flat_map(|from| ids().filter(move |to| *to != from).map(move |to| (from, to))).collect()
    }

    /// The highest loss of a link between nodes.
    pub(super) fn highest_loss(&self) -> Ratio {
        self.node_links().into_iter().map(|(from, to)| self.loss(from.into(), to.into())).max().unwrap_or_default()
    }

    fn add_link_event(&mut self, from: impl Into<Process>, to: impl Into<Process>, fault: LinkFault) {
        self.events.extend(self.record.last_link_fault((from.into(), to.into(), fault), usize::MAX));
    }

    /// Says if one link is cut or loses messages.
    pub(super) fn add_link(&mut self, from: Process, to: Process) {
        let loss = self.loss(from, to);
        if self.is_cut(from, to) {
            self.say(claim!("link-cut"(from, to), "The link from {from} to {to} is cut."));
            self.add_link_event(from, to, LinkFault::Cut);
        } else if loss != Ratio::NEVER {
            self.say(claim!(
                "link-lossy"(from, to, loss = loss.to_string()),
                "The link from {from} to {to} loses {}.",
                share(loss)
            ));
            self.add_link_event(from, to, LinkFault::Loss);
        }
    }

    /// Says which of the links between nodes that match lose messages.
    pub(super) fn add_lossy_links(&mut self, matches: &dyn Fn(NodeId, NodeId) -> bool) {
        let links = self.node_links();
        let highest = self.highest_loss();
        let is_uniform = links.iter().all(|&(from, to)| self.loss(from.into(), to.into()) == highest);
        for &(node, to) in links.iter().filter(|(from, to)| matches(*from, *to)) {
            let loss = self.loss(node.into(), to.into());
            if loss == Ratio::NEVER {
                continue;
            }
            let is_alike = |card: &NodeCard| matches(node, card.id) && self.loss(node.into(), card.id.into()) == loss;
            let nodes = self.those(NodeSet::first(MAX_NODES).without(node), &is_alike);
            let share = share(loss);
            let loss = loss.to_string();
            self.say(match is_uniform {
                true => claim!("network-lossy"(loss), "All links between the nodes lose {}.", share),
                false => claim!(
                    "links-lossy"(node, nodes, loss),
                    "The {} from {node} to {nodes} {} {}.",
                    nodes.verb("link", "links"),
                    nodes.verb("loses", "lose"),
                    share
                ),
            });
            self.add_link_event(node, to, LinkFault::Loss);
        }
    }

    /// Says in which direction the links between a node and some running nodes are cut, and which lose messages.
    pub(super) fn add_links_between(&mut self, node: NodeId, others: NodeSet) {
        let others = self.those(others, &|card| card.up).0;
        let cut_from = self.those(others, &|card| self.is_cut(card.id.into(), node.into())).0;
        let cut_to = self.those(others, &|card| self.is_cut(node.into(), card.id.into())).0;
        let is_silent = |card: &NodeCard| self.is_blocked(node, card.id) && self.is_blocked(card.id, node);
        let nodes = self.those(cut_from.or(cut_to), &is_silent);
        let unheard = Listed(cut_from.minus(nodes.0));
        let unreached = Listed(cut_to.minus(nodes.0));
        if !nodes.0.is_empty() {
            self.say(claim!("cut-off"(nodes, node), "{nodes} {} cut off from {node}.", nodes.verb("is", "are")));
        }
        if !unheard.0.is_empty() {
            self.say(claim!(
                "cannot-hear"(node, nodes = unheard),
                "{node} can send to {nodes} but hears nothing from {} to {node} {} cut.",
                unheard.verb("it, because its link", "them, because their links"),
                unheard.verb("is", "are")
            ));
        }
        if !unreached.0.is_empty() {
            self.say(claim!(
                "cannot-send"(node, nodes = unreached),
                "{nodes} can send to {node} but {} nothing from it, because its {} cut.",
                unreached.verb("hears", "hear"),
                unreached.verb("link in that direction is", "links to them are")
            ));
        }
        cut_from.iter().for_each(|other| self.add_link_event(other, node, LinkFault::Cut));
        cut_to.iter().for_each(|other| self.add_link_event(node, other, LinkFault::Cut));
        self.add_lossy_links(&|from, to| from == node && others.contains(to) || to == node && others.contains(from));
    }

    /// Says which links from and to a node are cut or lose messages, and if it has stopped.
    pub(super) fn add_cut_links(&mut self, card: &NodeCard) {
        let node = card.id;
        let all = NodeSet::first(MAX_NODES);
        let nodes = self.those(all, &|other| self.is_cut(node.into(), other.id.into()));
        if !nodes.0.is_empty() {
            self.say(claim!(
                "links-cut"(node, nodes),
                "The {} from {node} to {nodes} {} cut.",
                nodes.verb("link", "links"),
                nodes.verb("is", "are")
            ));
            nodes.0.iter().for_each(|other| self.add_link_event(node, other, LinkFault::Cut));
        }
        let nodes = self.those(all, &|other| self.is_cut(other.id.into(), node.into()));
        if !nodes.0.is_empty() {
            self.say(claim!(
                "incoming-links-cut"(node, nodes),
                "The {} from {nodes} to {node} {} cut.",
                nodes.verb("link", "links"),
                nodes.verb("is", "are")
            ));
            nodes.0.iter().for_each(|other| self.add_link_event(other, node, LinkFault::Cut));
        }
        self.add_stopped(card);
        self.add_lossy_links(&|from, to| from == node || to == node);
    }
}
