//! The openings about one node, above all one that lags behind the commits of the cluster.

use super::Opening;
use crate::playground::view::NodeCard;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::Claim;
use crate::protocol::{Mechanism, claim};

/// Why a node lags.
struct Hindrance {
    /// A fact that the rule needs, or that includes its own rule.
    fact: Option<Claim>,
    rule: Option<Claim>,
}

impl Explainer<'_> {
    pub(super) fn open_node(&self, card: &NodeCard) -> Option<Opening> {
        let state = self.claims.first().cloned();
        if self.lacks_leader() {
            let mut opening = self.open_no_leader().after(state);
            opening.0.truncate(3);
            return Some(opening);
        }
        if let Some(replaced) = self.fact(&["other-leader"]) {
            let is_later = self.latest_leader().is_some_and(|leader| leader.epoch_number() > card.epoch_number());
            let rule = if is_later { self.rule_for(Mechanism::StaleLeader) } else { None };
            return Some(Opening::of([Some(replaced), self.behind(card), rule]));
        }
        if let Some(behind) = self.behind(card) {
            let Hindrance { fact, rule } = self.hindrance(card);
            return Some(Opening::of([Some(behind), fact, rule]));
        }
        if card.is_leader() {
            return Some(self.open_stalled(card)?.after(state));
        }
        None
    }

    pub(super) fn open_entry(&self, card: &NodeCard, slot: u64) -> Option<Opening> {
        if let Some(superseded) = self.fact(&["superseded"]) {
            // The cause that follows is about the node's lag, and not about its entry.
            let lag = self.behind(card).or_else(|| self.fact(&["kept-while-down"]))?;
            return Some(Opening::of([Some(superseded), self.fact(&["never-committed"]), Some(lag)]));
        }
        let committed = self.fact(&["committed"])?;
        let has_it_on_disk = !card.up && card.node.last_slot >= slot;
        if card.node.committed >= slot || has_it_on_disk {
            return None;
        }
        let behind = self.behind(card)?;
        let Hindrance { fact, rule } = self.hindrance(card);
        Some(Opening::of([Some(committed), Some(behind), rule.or(fact)]))
    }

    /// Says how far a node is behind, unless the next messages of the leader would bring it up to date in time.
    fn behind(&self, card: &NodeCard) -> Option<Claim> {
        let leader = self.latest_leader();
        let keeps_data = card.accepts_clients || card.node.store.is_some();
        if !keeps_data || leader.is_some_and(|leader| leader.id == card.id) {
            return None;
        }
        // A node that is down has forgotten what is committed, so only its log shows how far it had come. Some of its
        // entries may have been superseded, so the count is only a lower bound.
        let known = if card.up { card.node.committed } else { card.node.last_slot };
        let committed = self.view.committed;
        let count = committed.checked_sub(known).filter(|count| *count > 0)?;

        let missed_since = self.commit_event(known + 1).map(|index| self.record.events[index].at);
        let is_overdue = missed_since.is_none_or(|at| self.view.now.since(at) > self.longest_timeout());
        let is_unreachable = leader.is_none_or(|leader| self.is_unreachable(leader.id, card.id));
        let is_hindered = self.has_fact(&["not-member", "later-epoch", "not-refilled", "snapshot-in-transit"]);
        if !is_overdue && !is_unreachable && !is_hindered {
            return None;
        }

        let node = card.id;
        let up = card.up;
        let noun = match (count, self.noun()) {
            (1, noun) => noun,
            (_, "slot") => "slots",
            _ => "entries",
        };
        self.summary(&match up {
            true => claim!(
                "behind"(node, count, known, committed, up),
                "{node} is {count} {} behind: the cluster has committed {committed}, but {node} knows of {}.",
                noun,
                if known == 0 { "none".to_string() } else { format!("only {known}") }
            ),
            false => claim!(
                "behind"(node, count, known, committed, up),
                "{node} is down, and has missed at least {count} committed {}.",
                noun
            ),
        })
    }

    /// The most basic reason why a node lags.
    fn hindrance(&self, card: &NodeCard) -> Hindrance {
        let because = |fact: Option<Claim>, mechanism| Hindrance {
            fact,
            rule: self.rule_for(mechanism).or_else(|| self.rule_for(Mechanism::Replication)),
        };
        if let Some(not_member) = self.fact(&["not-member"]) {
            return because(Some(not_member), Mechanism::Members);
        }
        let Some(leader) = self.latest_leader() else { return because(None, Mechanism::Replication) };
        if !card.up || card.paused || leader.paused || self.is_blocked(leader.id, card.id) {
            return because(None, Mechanism::Replication);
        }
        if let Some(fact) = self.fact(&["later-epoch", "not-refilled"]) {
            return Hindrance { fact: Some(fact), rule: None };
        }
        if self.is_blocked(card.id, leader.id) {
            return because(None, Mechanism::Replies);
        }
        if let Some(snapshots) = self.fact(&["snapshots-only"]) {
            return because(Some(snapshots), Mechanism::SnapshotLoop);
        }
        if self.has_fact(&["snapshot-in-transit"]) {
            return because(None, Mechanism::Snapshot);
        }
        if card.unflushed > 0 {
            return because(self.fact(&["writing"]), Mechanism::WriteBeforeReply);
        }
        because(None, Mechanism::Replication)
    }
}
