//! Judges what an answer concludes from the logs: who can become leader, and that an uncommitted entry is safe.

use raft_playground::playground::view::NodeCard;
use raft_playground::types::{NodeId, NodeSet};

use super::history::{Promise, slot_of};
use super::judge::Judge;

fn is_majority(card: &NodeCard, votes: NodeSet) -> bool {
    let quorums = &card.node.quorums;
    !quorums.is_empty() && quorums.iter().all(|voters| 2 * voters.and(votes).len() > voters.len())
}

impl Judge<'_> {
    pub(super) fn judge_logs(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "up-to-date-rule" => self.history.run.settings().protocol == "raft",
            "can-lead" => self.are_winners(true),
            "could-lead" => self.are_winners(false),
            "possible-votes" => self.nodes("nodes").iter().all(|id| {
                let votes = self.possible_votes(id, true);
                votes == self.nodes("votes")
                    && is_majority(&self.view.nodes[id.index()], votes) == self.get::<bool>("wins")
            }),
            "safe" => {
                let slot = self.number("slot");
                let entry = slot_of(self.card("holder"), slot)?;
                let is_same = |card: &&NodeCard| slot_of(card, slot).is_some_and(|own| own.epoch == entry.epoch);
                let holders: NodeSet = self.view.nodes.iter().filter(is_same).map(|card| card.id).collect();
                let lacking = self.view.nodes.iter().map(|card| card.id).filter(|id| !holders.contains(*id));
                let best_rival = lacking.map(|id| self.log_end(id)).max();
                let guards = self.nodes("nodes");
                let promise = Promise::Kept { slot, holders, digest: entry.digest.clone() };
                guards.iter().all(|id| holders.contains(id) && Some(self.log_end(id)) > best_rival)
                    && best_rival.is_none() == self.get::<bool>("everywhere")
                    && self.history.assumptions_hold()
                    && self.other_claim(&["can-be-overwritten"]).is_none()
                    && self.promise(promise)
            }
            _ => return None,
        })
    }

    /// The term and the index of a node's last entry.
    fn log_end(&self, id: NodeId) -> (u64, u64) {
        let last = self.view.nodes[id.index()].node.last_slot;
        let view = self.history.run.view_without_messages(Some(last.max(1)));
        let card = &view.nodes[id.index()];
        let epoch = slot_of(card, last).map(|slot| &slot.epoch).or(card.node.snapshot.as_ref().map(|it| &it.epoch));
        (epoch.map_or(0, |epoch| epoch.number), last)
    }

    fn possible_votes(&self, candidate: NodeId, with_faults: bool) -> NodeSet {
        let runs = |id: NodeId| self.view.nodes.get(id.index()).is_some_and(|card| card.up && !card.paused);
        let is_open = |from: NodeId, to: NodeId| {
            let link = self.view.links.iter().find(|link| link.from == from.into() && link.to == to.into());
            from == to || link.map_or(self.view.network.loss != "100%", |link| !link.cut && link.words.loss != "100%")
        };
        let is_reached = |id: NodeId| runs(candidate) && runs(id) && is_open(candidate, id) && is_open(id, candidate);
        let voters = self.view.nodes[candidate.index()].node.quorums.iter().flat_map(|voters| voters.iter());
        let existing = voters.filter(|id| id.index() < self.view.nodes.len());
        existing
            .filter(|id| (!with_faults || is_reached(*id)) && self.log_end(*id) <= self.log_end(candidate))
            .collect()
    }

    fn are_winners(&self, with_faults: bool) -> bool {
        self.view.nodes.iter().all(|card| {
            let has_votes = is_majority(card, self.possible_votes(card.id, with_faults));
            let is_voter = card.node.quorums.iter().any(|voters| voters.contains(card.id));
            // A node that is being removed may still campaign, which the view does not show.
            if self.nodes("nodes").contains(card.id) { has_votes } else { !(has_votes && is_voter) }
        })
    }
}
