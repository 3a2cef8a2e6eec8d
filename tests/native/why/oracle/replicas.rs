//! Judges the claims about the fate of a Raft entry: who had it, how it was committed, or why it was discarded.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::{LostMessage, Message};
use raft_playground::internals::sim::LossReason;
use raft_playground::playground::view::{NodeCard, View};
use raft_playground::protocol::view::Slot;
use raft_playground::types::{NodeId, NodeSet, Time};

use super::frames::{Frame, covers, field, number_of};
use super::history::{slot_of, text_of};
use super::judge::{Judge, value_of};
use super::reach::{nodes_where, suffices_for};
use super::states::log_end;

fn entry_of(view: &View, node: NodeId, slot: u64) -> Option<&Slot> {
    slot_of(view.nodes.get(node.index())?, slot)
}

/// The entry that these nodes, and no others, have in a slot.
fn entry_only_of(view: &View, nodes: NodeSet, slot: u64) -> Option<&Slot> {
    let entry = entry_of(view, nodes.iter().next()?, slot)?;
    let has_it = |card: &NodeCard| slot_of(card, slot).is_some_and(|own| own.epoch == entry.epoch);
    (nodes_where(view, has_it) == nodes).then_some(entry)
}

impl Judge<'_> {
    pub(super) fn judge_replicas(&mut self) -> Option<bool> {
        Some(match self.claim.kind {
            "held-by-minority" => self.is_held_by_minority(),
            "held-by-majority" => self.was_held_by_majority(),
            "copies-lost" => self.were_copies_lost(),
            "sent-after-write" => self.was_sent_after_write()?,
            "deciding-reply" => {
                let (leader, node, slot) = (self.get("leader"), self.get("node"), self.number("slot"));
                let commit = self.history.last_frame(|it| it.at == self.get("at") && it.commits(leader, slot))?;
                let stores = |it: &Frame| it.before(node).last_slot < slot && slot <= it.after(node).last_slot;
                commit.arrival(node, leader).is_some()
                    && self.history.any_frame(|it| it.at == self.get("stored") && stores(it))
            }
            "failed-entry" => {
                let (node, slot, epoch): (NodeId, _, _) = (self.get("node"), self.number("slot"), self.number("term"));
                let proposes = |frame: &Frame| {
                    let mut proposals = frame.events_of(node, "entry-proposed");
                    proposals.any(|it| number_of(it, "index") == slot && text_of(it, "command") == self.text("command"))
                };
                let mut entries = self.view.nodes.iter().filter_map(|card| slot_of(card, slot));
                self.history.any_frame(|frame| frame.after(node).epoch == epoch && proposes(frame))
                    && !entries.any(|entry| entry.committed && entry.epoch.number == epoch)
            }
            "no-own-entry" => {
                let view = self.history.run.view_without_messages(None);
                let leader = &view.nodes[self.get::<NodeId>("node").index()];
                let lacks_noops =
                    self.has_option("noop", "false") || self.has_event(|it| text_of(it, "option") == "noop");
                self.leads("node", "term") && log_end(leader).0 < self.number("term") && lacks_noops
            }
            "members-in-force" => {
                let leader: NodeId = self.get("leader");
                let voters = self.nodes("voters");
                let appends_it = |frame: &Frame| {
                    frame.events_of(leader, "members-changed").any(|it| number_of(it, "index") == self.number("slot"))
                };
                self.needs_majority_of(voters)
                    && self.history.any_frame(|it| appends_it(it) && it.after(leader).voters == voters)
            }
            "discarded" => self.was_discarded()?,
            "won-regarding-entry" => self.has_won_regarding_entry()?,
            "committed-by" => self.was_committed_by()?,
            "committed-again" => self.was_committed_again(),
            "commits-forgotten" => {
                let leader = self.card("node");
                let committed = self.number("committed");
                let restart = self.history.last_frame(|frame| frame.event(leader.id, "restarted").is_some())?;
                let mut since_restart = self.history.frames_between(restart.steps, u64::MAX).iter();
                leader.is_leader()
                    && since_restart.all(|frame| frame.after(leader.id).committed == self.number("index"))
                    && self.number("index") < committed
                    && self.history.first_committed.keys().next_back() == Some(&committed)
                    && self.has_committed_entry(leader.id, committed) != Some(false)
            }
            _ => return None,
        })
    }

    fn is_held_by_minority(&mut self) -> bool {
        let slot = self.number("slot");
        let nodes = self.nodes("nodes");
        let voters = self.nodes("voters");
        let holds = |view: &View| {
            entry_only_of(view, nodes, slot).is_some()
                && view.nodes.iter().any(|card| card.node.quorums.contains(&voters))
        };
        u64::from(nodes.and(voters).len()) < self.number("needed")
            && self.needs_majority_of(voters)
            && match self.optional("at") {
                Some(at) => self.history.held_at(at, Some(slot), holds),
                None => holds(&self.view),
            }
    }

    /// The sentence has no time. It is about the present, an election, or the moment before a removal or a commit.
    fn was_held_by_majority(&mut self) -> bool {
        let slot = self.number("slot");
        let nodes = self.nodes("nodes");
        let epoch = self.number("term");
        let turns = self.history.frames_where(|frame| {
            let mut changes = frame.events.iter().filter(|event| covers(event, slot));
            frame.has("elected") || changes.any(|event| ["entries-removed", "entries-committed"].contains(&event.kind))
        });
        turns.iter().map(|turn| turn.steps - 1).chain([self.view.steps]).any(|steps| {
            let view = self.history.view_after(steps, Some(slot));
            entry_only_of(&view, nodes, slot).is_some_and(|entry| entry.epoch.number == epoch)
                && nodes.iter().any(|holder| suffices_for(&view, holder, nodes))
        })
    }

    fn were_copies_lost(&self) -> bool {
        let leader: NodeId = self.get("leader");
        let slot = self.number("slot");
        let appends = self.history.frames_where(|frame| {
            frame.after(leader).leads && frame.before(leader).last_slot < slot && slot <= frame.after(leader).last_slot
        });
        let is_copy_to = |lost: &LostMessage, to: NodeId| {
            (lost.id.from, lost.id.to, lost.kind) == (leader.into(), to.into(), "AppendEntries")
                && (lost.why == LossReason::Manual || !self.get::<bool>("dropped"))
        };
        appends.iter().any(|append| {
            // A message that is lost in the step that sends it is not listed as sent.
            let was_sent = |lost: &LostMessage, frame: &Frame| {
                frame.steps == append.steps || append.transition.sent.iter().any(|sent| sent.id == lost.id)
            };
            self.nodes("nodes").iter().all(|to| {
                self.history
                    .any_frame(|frame| frame.transition.lost.iter().any(|it| is_copy_to(it, to) && was_sent(it, frame)))
            })
        })
    }

    fn was_sent_after_write(&mut self) -> Option<bool> {
        let leader: NodeId = self.get("leader");
        let slot = self.number("slot");
        let at: Time = self.get("at");
        let append = self.history.last_frame(|frame| {
            frame.at <= at && frame.before(leader).last_slot < slot && slot <= frame.after(leader).last_slot
        })?;
        let sends_entries = |frame: &Frame| {
            frame
                .transition
                .sent
                .iter()
                .any(|sent| sent.id.from == leader.into() && sent.message.kind == "AppendEntries")
        };
        let first_sending =
            self.history.frames_where(|frame| frame.steps >= append.steps && sends_entries(frame)).remove(0);
        let was_writing = self.history.view_after(first_sending.steps - 1, None).nodes[leader.index()].unflushed > 0;
        Some(was_writing && first_sending.at == at && at.since(append.at) == self.get("waited"))
    }

    fn was_discarded(&mut self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let leader: NodeId = self.get("leader");
        let slot = self.number("slot");
        let at: Time = self.get("at");
        let removal = self.history.last_frame(|frame| {
            let event = frame.event(node, "entries-removed");
            frame.at == at && event.is_some_and(|it| covers(it, slot) && text_of(it, "leader") == leader.to_string())
        })?;
        let id = removal.arrival(leader, node)?.id;
        let sending = self.history.last_frame(|frame| frame.transition.sent.iter().any(|sent| sent.id == id))?;

        let before = self.history.view_after(removal.steps - 1, Some(slot));
        let entry = entry_of(&before, node, slot)?;
        let mut lacks_it = |steps: u64, node: NodeId| {
            entry_of(&self.history.view_after(steps, Some(slot)), node, slot).is_none_or(|it| it.epoch != entry.epoch)
        };
        Some(
            lacks_it(removal.steps, node)
                && lacks_it(sending.steps, leader)
                && (entry.text.clone(), entry.epoch.number) == (self.text("command"), self.number("term")),
        )
    }

    /// The term of the entry that the answer is about at this point.
    fn term_of_subject(&mut self, slot: u64) -> Option<u64> {
        let mut earlier = self.answer.claims.iter().take_while(|claim| !std::ptr::eq(*claim, self.claim));
        if let Some(failed) = earlier.find(|claim| claim.kind == "failed-entry") {
            return value_of(failed, "term");
        }
        let headline = &self.answer.claims[0];
        match headline.kind {
            "discarded" => value_of(headline, "term"),
            "superseded" => Some(entry_of(&self.view, value_of(headline, "node")?, slot)?.epoch.number),
            _ => {
                let committed = self.other_claim(&["committed-by"])?;
                let leader = value_of(committed, "leader")?;
                let at: Time = value_of(committed, "at")?;
                let commit = self.history.last_frame(|frame| frame.at == at && frame.commits(leader, slot))?;
                Some(entry_of(&self.history.view_after(commit.steps, Some(slot)), leader, slot)?.epoch.number)
            }
        }
    }

    fn has_won_regarding_entry(&mut self) -> Option<bool> {
        let node: NodeId = self.get("node");
        let slot = self.number("slot");
        let epoch = self.term_of_subject(slot)?;
        let won = self.win_with_votes(self.nodes("votes"))?;
        let view = self.history.view_after(won.steps - 1, Some(slot));
        let had_it = entry_of(&view, node, slot).is_some_and(|own| own.epoch.number == epoch);
        let (last_term, _) = log_end(&view.nodes[node.index()]);
        Some(had_it == self.get::<bool>("has") && (!self.get::<bool>("later") || last_term > epoch))
    }

    fn was_committed_by(&mut self) -> Option<bool> {
        let leader: NodeId = self.get("leader");
        let slot = self.number("slot");
        let last = self.number("last");
        let nodes = self.nodes("nodes");
        let at: Time = self.get("at");
        let commit = self.history.last_frame(|frame| frame.at == at && frame.commits(leader, slot))?;
        let epoch = commit.after(leader).epoch;

        let before = self.history.view_after(commit.steps - 1, Some(slot));
        let after = self.history.view_after(commit.steps, Some(slot));
        let is_inherited = entry_of(&after, leader, slot)?.epoch.number < epoch;
        // A leader can compact the entry as it commits it.
        let last_view = self.history.view_after(commit.steps, Some(last));
        let is_last_own = entry_of(&last_view, leader, last).is_none_or(|entry| entry.epoch.number == epoch);

        let is_acknowledgment = |reply: &Message| {
            field(reply, "term") == epoch.to_string()
                && field(reply, "matchIndex").parse().is_ok_and(|it: u64| it >= last)
        };
        let had_it_on_disk = |node: NodeId| {
            // An acknowledgment proves nothing if the node has a bug.
            if node == leader || self.history.is_unsafe {
                let own = &after.nodes[node.index()].node;
                return own.durable.unwrap_or(own.last_slot) >= last;
            }
            let earlier = self.history.frames_between(0, commit.steps + 1);
            earlier.iter().rev().filter_map(|frame| frame.arrival(node, leader)).any(is_acknowledgment)
        };
        // The commit can itself change the members.
        let is_majority = suffices_for(&before, leader, nodes) || suffices_for(&after, leader, nodes);
        Some(
            commit.events_of(leader, "entries-committed").any(|event| covers(event, slot) && covers(event, last))
                && self.stands_for_event(&commit)
                && nodes.iter().all(had_it_on_disk)
                && is_inherited == self.get::<bool>("inherited")
                && is_last_own == self.get::<bool>("own_term")
                && (is_last_own || !self.claim.text.contains("of its own term"))
                && (is_majority || !self.claim.text.contains("majority")),
        )
    }

    fn was_committed_again(&self) -> bool {
        let leader: NodeId = self.get("leader");
        let last = self.number("last");
        let is_recommit = |frame: &Frame| {
            frame.event(leader, "entries-committed").is_some()
                && frame.commits(leader, 1)
                && frame.commits(leader, last)
        };
        self.history.frames_where(is_recommit).iter().any(|commit| {
            let earlier = self.history.frames_between(0, commit.steps);
            let has_lost_index = earlier.iter().any(|it| it.before(leader).committed > 0 && !it.after(leader).up);
            has_lost_index && earlier.iter().any(|it| it.nodes_after.iter().any(|node| node.committed >= last))
        })
    }
}
