//! Judges what an answer concludes from the logs: who can become leader and why, and that an uncommitted entry is safe.

use std::collections::{BTreeMap, BTreeSet};

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::WINDOW;
use raft_playground::playground::Playground;
use raft_playground::playground::view::NodeCard;
use raft_playground::protocol::Value;
use raft_playground::types::{NodeId, NodeSet};

use super::history::{Promise, slot_of};
use super::judge::{Judge, value_of};
use super::states::epoch_text;

fn is_majority(card: &NodeCard, votes: NodeSet) -> bool {
    let quorums = &card.node.quorums;
    !quorums.is_empty() && quorums.iter().all(|voters| 2 * voters.and(votes).len() > voters.len())
}

/// The term and the index of a node's last entry.
fn log_end(run: &Playground, id: NodeId) -> (u64, u64) {
    let last = run.view_without_messages(None).nodes[id.index()].node.last_slot;
    let view = run.view_without_messages(Some(last.max(1)));
    let card = &view.nodes[id.index()];
    let epoch = slot_of(card, last).map(|slot| &slot.epoch).or(card.node.snapshot.as_ref().map(|it| &it.epoch));
    (epoch.map_or(0, |epoch| epoch.number), last)
}

impl Judge<'_> {
    pub(super) fn judge_logs(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "up-to-date-rule" => self.history.run.settings().protocol == "raft",
            "can-lead" => self.are_winners(self.nodes("nodes"), true),
            "could-lead" => self.are_winners(self.nodes("nodes"), false),
            "possible-votes" => self.nodes("nodes").iter().all(|id| {
                let votes = self.possible_votes(id, true);
                votes == self.nodes("votes")
                    && is_majority(&self.view.nodes[id.index()], votes) == self.get::<bool>("wins")
            }),
            "winners-log" => self.judge_winners_log()?,
            "electable-holders" => self.judge_electable_holders()?,
            "term-skipped" => {
                let node: NodeId = self.get("node");
                let (wins, _, after) = self.election_of(node)?;
                let won = after.nodes[node.index()].node.epoch.as_ref()?.number;
                let used_terms = self.terms_in_logs();
                let term = self.number("term");
                wins && won == self.number("used")
                    && used_terms.contains(&won)
                    && term > won
                    && !used_terms.contains(&term)
            }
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

    /// Replays the overwrite, and compares each voter's log when it votes with the winner's when it asks.
    fn judge_winners_log(&mut self) -> Option<bool> {
        let overwrite = self.other_claim(&["can-be-overwritten"])?;
        let node: NodeId = self.get("node");
        let epoch = self.text("epoch");
        let mut ends_at_vote = BTreeMap::new();
        self.history.on_branch(|run| {
            for step in &overwrite.schedule {
                let before: Vec<_> = run.view_without_messages(None).nodes.iter().map(|card| card.id).collect();
                let undecided = before.into_iter().filter(|id| !ends_at_vote.contains_key(id));
                let ends: Vec<_> = undecided.map(|id| (id, log_end(run, id))).collect();
                run.apply(step).expect("a step of the schedule");
                let after = run.view_without_messages(None).nodes;
                let has_voted = |id: NodeId| {
                    let card = &after[id.index()];
                    card.node.vote == Some(node) && epoch_text(card) == epoch
                };
                ends_at_vote.extend(ends.into_iter().filter(|(id, _)| has_voted(*id)));
            }
        });

        let (term, index) = *ends_at_vote.get(&node)?;
        let group_of = |id: NodeId| match ends_at_vote[&id] {
            (_, 0) => "empty",
            (own, _) if own < term => "earlier",
            (own, _) if own > term => "later",
            (_, length) if length > index => "longer",
            _ => "same",
        };
        let Some(Value::Nodes(votes)) = overwrite.values.get("votes") else { return None };
        let members = |group: &str| votes.without(node).iter().filter(|id| group_of(*id) == group).collect::<NodeSet>();
        let breaks_rule = !members("later").or(members("longer")).is_empty();
        let is_same_election = value_of(overwrite, "node") == Some(node) && value_of(overwrite, "epoch") == Some(epoch);
        Some(
            is_same_election
                && term == self.number("last_term")
                && ["empty", "earlier", "same", "later", "longer"].iter().all(|it| members(it) == self.nodes(it))
                && breaks_rule == self.claim.text.contains("bug")
                && (!breaks_rule || self.history.is_unsafe),
        )
    }

    fn judge_electable_holders(&mut self) -> Option<bool> {
        let slot = self.number("slot");
        let entry = slot_of(self.card("holder"), slot)?.clone();
        let has_it =
            |id: &NodeId| slot_of(&self.view.nodes[id.index()], slot).is_some_and(|it| it.epoch == entry.epoch);
        let winners = self.nodes("winners");
        let are_holders = self.nodes("nodes") == winners.iter().filter(has_it).collect();
        if !self.get::<bool>("tried") {
            return Some(are_holders && self.are_winners(winners, true));
        }

        let cards = self.view.nodes.clone();
        let would_win = |card: &NodeCard| {
            // Whether a leader counts depends on whether it is the latest, which other claims are about.
            card.is_leader() || winners.contains(card.id) == self.election_of(card.id).is_some_and(|(wins, ..)| wins)
        };
        Some(are_holders && cards.iter().filter(|card| !card.paused).all(would_win) && self.history.is_unsafe)
    }

    /// The terms of all Raft entries and snapshots.
    pub(super) fn terms_in_logs(&self) -> BTreeSet<u64> {
        let mut terms = BTreeSet::new();
        if self.history.run.settings().protocol != "raft" {
            return terms;
        }
        for from in (1..=self.view.last_slot).step_by(usize::try_from(WINDOW).expect("a small number")) {
            for card in self.history.run.view_without_messages(Some(from)).nodes {
                terms.extend(card.node.slots.iter().map(|slot| slot.epoch.number));
                terms.extend(card.node.snapshot.map(|snapshot| snapshot.epoch.number));
            }
        }
        terms
    }

    fn log_end(&self, id: NodeId) -> (u64, u64) {
        log_end(&self.history.run, id)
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

    fn are_winners(&self, winners: NodeSet, with_faults: bool) -> bool {
        self.view.nodes.iter().all(|card| {
            let has_votes = is_majority(card, self.possible_votes(card.id, with_faults));
            let is_voter = card.node.quorums.iter().any(|voters| voters.contains(card.id));
            // A node that is being removed may still campaign, which the view does not show.
            if winners.contains(card.id) { has_votes } else { !(has_votes && is_voter) }
        })
    }
}
