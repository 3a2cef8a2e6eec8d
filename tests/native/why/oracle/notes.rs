//! Judges the sentences of protocols that have no kinds of their own. Their values are read from the text.

use raft_playground::playground::view::NodeCard;
use raft_playground::types::{NodeId, NodeSet};

use super::history::slot_of;
use super::judge::Judge;

impl Judge<'_> {
    pub(super) fn judge_note(&self) -> Option<bool> {
        if self.claim.kind != "note" {
            return None;
        }
        let text = &self.claim.text;
        let outside_quotes: String = text.split('`').step_by(2).collect();
        let words = || outside_quotes.split([' ', ',', '.', ':']);
        let ids: Vec<NodeId> = words().filter_map(|word| word.parse().ok().filter(|_| word.starts_with('n'))).collect();
        let numbers: Vec<u64> = words().filter_map(|word| word.parse().ok()).collect();
        let slot = numbers.first().copied().unwrap_or(1).max(1);
        let view = self.history.run.view(Some(slot));
        let card = |index: usize| &view.nodes[ids.get(index).map_or(0, |id| id.index())];
        let running = || view.nodes.iter().filter(|card| card.up);
        let command = |card: &NodeCard| slot_of(card, slot).map(|entry| entry.text.clone());
        let quotes_own = || command(card(0)).as_deref() == text.split('`').nth(1);
        let has_rival = || {
            running().any(|other| {
                slot_of(other, slot).is_some_and(|it| Some(&it.digest) != slot_of(card(0), slot).map(|own| &own.digest))
            })
        };
        let (leads, has_committed) = (card(0).is_leader(), card(0).node.committed >= slot);
        let says = |part: &str| text.contains(part);
        Some(match () {
            () if says("No running server counts") => running().all(|card| card.node.committed < slot),
            () if says("No running server is the") => !running().any(NodeCard::is_leader),
            () if says("does not have entry") => leads && command(card(0)).is_none(),
            () if says("has committed another entry") => leads && has_committed && quotes_own() && has_rival(),
            () if says("has another entry") => leads && !has_committed && quotes_own() && has_rival(),
            () if says("has committed entry") => leads && has_committed,
            () if says("has not committed entry") => leads && !has_committed && command(card(0)).is_some(),
            () if says("It is in the log of") => {
                numbers == [ids.len() as u64, view.nodes.len() as u64]
                    && self.are_holders(ids.iter().copied().collect())
            }
            () if says("is not counted while") => !card(0).up,
            () if says("still follows") => {
                card(0).up && card(0).node.leader == Some(ids[1]) && says("which is down") != card(1).up
            }
            () if says("The server is down") => !card(0).up,
            () if says("The server has no entry") => card(0).node.last_slot == numbers[1] && numbers[1] < slot,
            () if says("is not on the server's disk yet") => card(0).node.last_slot >= slot && !has_committed,
            () => return None,
        })
    }

    /// Whether these are the running nodes with the entry that the sentence before is about.
    fn are_holders(&self, nodes: NodeSet) -> bool {
        let before = self.answer.claims.iter().take_while(|claim| *claim != self.claim).last();
        let slot = before.and_then(|claim| claim.text.split([' ', ',', '.']).find_map(|word| word.parse().ok()));
        let (Some(slot), Some(first)) = (slot, nodes.iter().next()) else { return false };
        let view = self.history.run.view(Some(slot));
        let entry = |card: &NodeCard| slot_of(card, slot).map(|entry| (entry.digest.clone(), entry.epoch.number));
        let own = entry(&view.nodes[first.index()]);
        own.is_some() && view.nodes.iter().all(|card| nodes.contains(card.id) == (card.up && entry(card) == own))
    }
}
