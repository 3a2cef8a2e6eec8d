//! Judges the claims about a node that lags behind, has caught up, or gets entries that it has already.

use raft_playground::internals::methods::*;
use raft_playground::types::{NodeId, Time};

use super::frames::{Frame, covers, field, number_of};
use super::history::{slot_of, text_of};
use super::judge::Judge;
use super::links::is_dead;

impl Judge<'_> {
    pub(super) fn judge_lag(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "behind" => self.is_behind(),
            "missed-commit" => self.has_missed_commit()?,
            "caught-up" => self.has_caught_up()?,
            "commit-withheld" => {
                let card = self.card("node");
                let peer = self.card("leader").node.peers.iter().find(|peer| peer.node == card.id)?;
                peer.matched == self.number("matched") && peer.matched <= card.node.committed
            }
            "message-slow" => {
                let id = self.get("id");
                let sending =
                    self.history.last_frame(|frame| frame.transition.sent.iter().any(|sent| sent.id == id))?;
                self.history.arrived.get(&id)?.since(sending.at) == self.get("took")
            }
            "late-copy" => {
                let node: NodeId = self.get("node");
                let last = self.number("last");
                let at: Time = self.get("at");
                self.history.any_frame(|frame| {
                    let Some(copy) = frame.arrival(self.get("from"), node).filter(|_| frame.at == at) else {
                        return false;
                    };
                    let count = field(copy, "entries").matches("(term ").count() as u64;
                    let is_late = field(copy, "prevLogIndex").parse().is_ok_and(|prev: u64| prev + count < last);
                    let reactions = ["entries-stored", "entries-removed", "log-mismatch", "stale-append"];
                    count > 0
                        && is_late
                        && (frame.before(node).last_slot, frame.after(node).last_slot) == (last, last)
                        && !reactions.iter().any(|kind| frame.has(kind))
                })
            }
            _ => return None,
        })
    }

    /// Whether a node has the entry that is committed in a slot. `None` if the history cannot tell which that is,
    /// because it was compacted at once, or a violation has committed several.
    pub(super) fn has_committed_entry(&self, node: NodeId, slot: u64) -> Option<bool> {
        let view = self.history.run.view_without_messages(Some(slot));
        let card = &view.nodes[node.index()];
        let Some(own) = slot_of(card, slot) else { return Some(slot < card.node.first_slot) };
        let digests: Vec<_> = self.history.commits.iter().filter(|(index, _)| *index == slot).collect();
        match digests[..] {
            [(_, Some(digest))] => Some(own.digest == *digest),
            _ => None,
        }
    }

    fn is_behind(&self) -> bool {
        let card = self.card("node");
        let known = self.number("known");
        let stored = self.number("stored");
        let committed = self.number("committed");
        let adds_up =
            known + self.number("count") == committed && self.history.first_committed.contains_key(&committed);
        if !adds_up || card.up != self.get::<bool>("up") || (card.up && known != card.node.committed) {
            return false;
        }

        let has = |slot: u64| self.has_committed_entry(card.id, slot);
        if self.claim.text.contains("has all committed entries") {
            let is_durable = card.node.durable.is_none_or(|durable| durable >= committed);
            has(committed) != Some(false) && (is_durable || !self.claim.text.contains("on disk"))
        } else if self.claim.text.contains("lacks the committed") {
            // Only entries of the same term are the same, but a digest does not show that.
            let lacks_next = has(stored + 1) != Some(true) || {
                let view = self.history.run.view_without_messages(Some(stored + 1));
                slot_of(&view.nodes[card.id.index()], stored + 1).is_some_and(|entry| !entry.committed)
            };
            // After a violation, the node can count other entries as committed than the rest do.
            lacks_next && (stored == 0 || has(stored) != Some(false) || self.view.violation.is_some())
        } else {
            card.up || known == card.node.last_slot
        }
    }

    fn has_missed_commit(&mut self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let leader: NodeId = self.get("leader");
        let slot = self.number("slot");
        let at: Time = self.get("at");
        // Multi-Paxos can choose a slot before its commit index gets there.
        let chooses = |frame: &Frame| frame.events_of(leader, "slot-chosen").any(|it| number_of(it, "slot") == slot);
        let is_commit = |frame: &Frame| frame.at == at && (frame.commits(leader, slot) || chooses(frame));
        let commit = self.history.last_frame(is_commit)?;
        let view = self.history.view_after(commit.steps, None);
        let card = &view.nodes[node.index()];
        let was_absent = match &self.text("how")[..] {
            "down" => !card.up,
            "paused" => card.paused,
            "cut-off" => is_dead(&view, leader, node),
            _ => false,
        };
        Some(was_absent && !commit.has("commit-learned"))
    }

    fn has_caught_up(&self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let leader: NodeId = self.get("leader");
        let last = self.number("last");
        let at: Time = self.get("at");
        let brings = |frame: &Frame, slot: u64| {
            let installed = frame.event(node, "snapshot-installed");
            frame.event(node, "entries-stored").is_some_and(|event| covers(event, slot))
                || installed.is_some_and(|it| frame.before(node).last_slot < slot && slot <= number_of(it, "index"))
        };
        let end = self.history.last_frame(|frame| frame.at == at && brings(frame, last))?;
        let is_from_leader = |slot: u64| {
            let arrival = self.history.last_frame(|frame| frame.steps <= end.steps && brings(frame, slot));
            arrival.is_some_and(|frame| frame.arrival(leader, node).is_some())
        };
        Some(
            text_of(end.event(node, "entries-stored")?, "leader") == leader.to_string()
                && (self.number("first")..=last).all(is_from_leader)
                && end.after(node).last_slot >= end.after(leader).committed,
        )
    }
}
