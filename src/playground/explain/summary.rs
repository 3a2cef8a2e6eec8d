//! The parts of nodes and links that a record compares before and after a step, to find out what the step changed.

use super::source::Trial;
use crate::protocol::view::{NodeView, RoleMark, Tally};
use crate::sim::{Client, LinkRules, LinkTable};
use crate::types::{NodeId, NodeSet, Process};

#[derive(Clone, Debug)]
pub(super) struct NodeSummary {
    pub election: ElectionState,
    pub last_slot: u64,
    /// How far a leader knows each peer's log to match its own.
    pub matched: Vec<u64>,
    pub committed: u64,
    pub leads: bool,
}

/// Everything about a node that an election can change, and whether it runs at all.
#[derive(Clone, PartialEq, Debug)]
pub(super) struct ElectionState {
    pub is_up: bool,
    role: &'static str,
    pub epoch: u64,
    vote: Option<NodeId>,
    pub leader: Option<NodeId>,
    tally: Option<Tally>,
}

impl NodeSummary {
    /// The summary of a node. For one that is down, it says only that it is down.
    pub(super) fn of(run: &dyn Trial, id: NodeId) -> NodeSummary {
        let state = run.node(id);
        let is_up = state.is_some();
        let node = state.unwrap_or_else(|| NodeView::new("", RoleMark::Absent));
        NodeSummary {
            election: ElectionState {
                is_up,
                role: node.role,
                epoch: node.epoch.map_or(0, |epoch| epoch.number),
                vote: node.vote,
                leader: node.leader,
                tally: node.tally,
            },
            last_slot: node.last_slot,
            matched: node.peers.iter().map(|peer| peer.matched).collect(),
            committed: node.committed,
            leads: node.mark == RoleMark::Crown,
        }
    }

    /// The voters that support the node in its current election.
    pub(super) fn votes(&self) -> NodeSet {
        self.election.tally.as_ref().map_or(NodeSet::EMPTY, |tally| tally.granted.and(tally.voters))
    }
}

/// One direction of a link.
#[derive(Clone, Copy, Debug)]
pub(super) struct LinkSummary {
    pub from: Process,
    pub to: Process,
    pub is_cut: bool,
    /// The link's own rules, or else those of the whole network.
    pub rules: LinkRules,
}

/// The links between all nodes and clients. Their order depends only on which processes exist.
pub(super) fn summarize_links(links: &LinkTable, nodes: u8, clients: &[Client]) -> Vec<LinkSummary> {
    let processes = || NodeId::all(nodes).map(Process::from).chain(clients.iter().map(|client| client.id.into()));
    let mut summaries = Vec::new();
    for from in processes() {
        for to in processes() {
            let link = links.get(from, to);
            summaries.push(LinkSummary { from, to, is_cut: link.cut, rules: link.rules.unwrap_or(links.ordinary) });
        }
    }
    summaries
}
