//! Judges the claims about whom a node reaches, and whether that is a majority.

use raft_playground::internals::methods::*;
use raft_playground::playground::view::{NodeCard, View};
use raft_playground::types::{NodeId, NodeSet};

use super::judge::Judge;
use super::links::is_dead;

pub(super) fn nodes_where(view: &View, matches: impl Fn(&NodeCard) -> bool) -> NodeSet {
    view.nodes.iter().filter(|card| matches(card)).map(|card| card.id).collect()
}

/// The nodes with which a node exchanges messages, including itself. One that is down or paused reaches none.
pub(super) fn reached_by(view: &View, node: NodeId) -> NodeSet {
    let responds = |card: &NodeCard| card.up && !card.paused;
    if !view.nodes.get(node.index()).is_some_and(responds) {
        return NodeSet::EMPTY;
    }
    nodes_where(view, |card| responds(card) && !is_dead(view, node, card.id) && !is_dead(view, card.id, node))
}

/// The groups in each of which a node needs a majority. A leader of Multi-Paxos lists none, and needs the acceptors.
pub(super) fn quorums_of(view: &View, node: NodeId) -> Vec<NodeSet> {
    let acceptors = nodes_where(view, |card| card.name.starts_with("acceptor"));
    if acceptors.is_empty() { view.nodes[node.index()].node.quorums.clone() } else { vec![acceptors] }
}

pub(super) fn is_majority(nodes: NodeSet, voters: NodeSet) -> bool {
    2 * nodes.and(voters).len() > voters.len()
}

/// Whether these nodes are a majority in each group of `node`.
pub(super) fn suffices_for(view: &View, node: NodeId, nodes: NodeSet) -> bool {
    quorums_of(view, node).iter().all(|voters| is_majority(nodes, *voters))
}

impl Judge<'_> {
    pub(super) fn judge_reach(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "reaches-minority" => self.reaches_minority(),
            "reaches-majority" => {
                let node = self.get("node");
                let voters = self.nodes("voters");
                let reached = reached_by(&self.view, node).and(voters);
                quorums_of(&self.view, node) == [voters]
                    && reached == self.nodes("reached")
                    && is_majority(reached, voters)
                    && voters.minus(reached) == self.nodes("unreached")
            }
            "majority-regained" => {
                let node = self.get("node");
                let absent = self.nodes("absent");
                let frames = self.history.frames_where(|frame| frame.at == self.get("at"));
                frames.iter().any(|frame| {
                    let before = self.history.view_after(frame.steps - 1, None);
                    let after = self.history.view_after(frame.steps, None);
                    let step = self.history.run.script().iter().find(|it| it.before + 1 == frame.steps);
                    let is_unreached = |voters: &NodeSet| voters.minus(reached_by(&before, node)) == absent;
                    step.is_some_and(|it| it.step.to_string() == self.text("step"))
                        && quorums_of(&before, node).iter().any(is_unreached)
                        && !suffices_for(&before, node, reached_by(&before, node))
                        && suffices_for(&after, node, reached_by(&after, node))
                })
            }
            "leader-without-majority" => {
                let leader = self.card("node");
                let is_pending = |command: String| {
                    let from_pending = self.history.run.view_without_messages(Some(leader.node.committed + 1));
                    let mut slots = leader.node.slots.iter().chain(&from_pending.nodes[leader.id.index()].node.slots);
                    slots.any(|slot| slot.text == command && slot.index > leader.node.committed)
                };
                leader.is_leader()
                    && self.minority_check()(&self.view)
                    && self.optional("command").is_none_or(is_pending)
            }
            _ => return None,
        })
    }

    /// Whether the value `needed` is a majority of these voters. An injected bug can lower it.
    pub(super) fn needs_majority_of(&self, voters: NodeSet) -> bool {
        self.number("needed") == u64::from(voters.len() / 2 + 1) || self.history.is_unsafe
    }

    fn reaches_minority(&mut self) -> bool {
        let holds = self.minority_check();
        let is_too_few = u64::from(self.nodes("reached").len()) < self.number("needed");
        is_too_few
            && self.needs_majority_of(self.nodes("voters"))
            && match self.optional("at") {
                Some(at) => self.history.held_at(at, None, holds),
                None => holds(&self.view),
            }
    }

    /// Tests whether `node` runs and reaches exactly `reached` of `voters`, and that is no majority of them.
    fn minority_check(&self) -> impl Fn(&View) -> bool + use<> {
        let node: NodeId = self.get("node");
        let voters = self.nodes("voters");
        let reached = self.nodes("reached");
        let is_joint: bool = self.get("joint");
        let one_way: Option<bool> = self.optional("one_way");
        move |view| {
            let partners = reached_by(view, node);
            let is_one_way = |card: &NodeCard| {
                card.up && !card.paused && is_dead(view, node, card.id) != is_dead(view, card.id, node)
            };
            let has_one_way_link = !nodes_where(view, is_one_way).and(voters).is_empty();
            partners.contains(node)
                && partners.and(voters) == reached
                && !is_majority(reached, voters)
                && quorums_of(view, node).contains(&voters)
                && one_way.is_none_or(|one_way| one_way == has_one_way_link)
                && is_joint == (quorums_of(view, node).len() == 2)
        }
    }
}
