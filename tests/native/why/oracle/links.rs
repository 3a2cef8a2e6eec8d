//! Judges the claims about links.

use raft_playground::playground::view::View;
use raft_playground::types::{NodeId, Process};

use super::judge::Judge;

pub(super) fn is_cut(view: &View, from: Process, to: Process) -> bool {
    view.links.iter().any(|link| link.cut && (link.from, link.to) == (from, to))
}

fn loss(view: &View, from: Process, to: Process) -> &str {
    let link = view.links.iter().find(|link| (link.from, link.to) == (from, to));
    &link.map_or(&view.network, |link| &link.words).loss
}

/// Whether no message gets through.
pub(super) fn is_dead(view: &View, from: NodeId, to: NodeId) -> bool {
    from != to && (is_cut(view, from.into(), to.into()) || loss(view, from.into(), to.into()) == "100%")
}

impl Judge<'_> {
    fn is_cut(&self, from: impl Into<Process>, to: impl Into<Process>) -> bool {
        is_cut(&self.view, from.into(), to.into())
    }

    fn loss(&self, from: impl Into<Process>, to: impl Into<Process>) -> &str {
        loss(&self.view, from.into(), to.into())
    }

    pub(super) fn is_dead(&self, from: NodeId, to: NodeId) -> bool {
        is_dead(&self.view, from, to)
    }

    fn node_links(&self) -> impl Iterator<Item = (NodeId, NodeId)> {
        let ids = || self.view.nodes.iter().map(|card| card.id);
        ids().flat_map(move |from| ids().map(move |to| (from, to))).filter(|(from, to)| from != to)
    }

    pub(super) fn has_lossy_links(&self) -> bool {
        self.node_links().any(|(from, to)| self.loss(from, to) != "0%" && !self.is_cut(from, to))
    }

    pub(super) fn judge_link(&self) -> Option<bool> {
        let node = || self.get::<NodeId>("node");
        let ends = || (self.get::<Process>("from"), self.get::<Process>("to"));
        let is_loss = |loss: &str| loss == self.text("loss") && loss != "0%";
        Some(match self.claim.kind {
            "cut-off" => self.all(|card| self.is_dead(card.id, node()) && self.is_dead(node(), card.id)),
            "cannot-hear" => self.all(|card| self.is_cut(card.id, node()) && !self.is_dead(node(), card.id)),
            "cannot-send" => self.all(|card| self.is_cut(node(), card.id) && !self.is_dead(card.id, node())),
            "link-cut" => self.is_cut(ends().0, ends().1),
            "link-lossy" => is_loss(self.loss(ends().0, ends().1)),
            "links-lossy" => self.all(|card| is_loss(self.loss(node(), card.id))),
            "network-lossy" => self.node_links().all(|(from, to)| is_loss(self.loss(from, to))),
            _ => return None,
        })
    }
}
