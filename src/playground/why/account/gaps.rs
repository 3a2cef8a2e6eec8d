//! Tells why a node did not get an entry that the others committed, and how a snapshot made up for that.

use super::Account;
use super::replicas::Proposal;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::rounded_time;
use crate::playground::why::event::{FaultyLink, LinkFault};
use crate::protocol::{Mechanism, claim};
use crate::types::NodeId;

impl Explainer<'_> {
    /// Tells why a node missed the commit of a slot: it was absent, or its copy was lost or slow.
    pub(super) fn tell_gap(&self, account: &mut Account, node: NodeId, slot: u64) -> Option<()> {
        let committed = self.commit_event(slot)?;
        let leader = self.record.commits.iter().find(|commit| commit.event == committed)?.node;
        let last_fault =
            |fault| self.record.last_link_fault(FaultyLink { from: leader.into(), to: node.into(), fault }, committed);
        if let Some(cut) = last_fault(LinkFault::Cut)
            && self.view_after(committed, None)?.blocks(leader, node)
        {
            self.tell_event(account, cut);
        }
        if self.tell_absence(account, node, slot).is_some() || !self.has_votes() {
            return Some(());
        }

        let proposal = Proposal { leader, event: self.last_arrival(leader, slot, committed)? };
        if self.lost_copies(proposal).iter().any(|copy| copy.to == node) {
            self.tell_lost_copies(account, proposal, slot);
            return Some(());
        }

        let delay = (proposal.event..committed).rfind(|index| self.record.events[*index].holds_back_message_to(node));
        let slowdown = self.slow_link_claim(node).and_then(|_| last_fault(LinkFault::Latency));
        self.tell_event(account, delay.or(slowdown)?);
        Some(())
    }

    /// Tells why a node lacked committed entries right before an event, if it did.
    pub(super) fn tell_first_gap(&self, account: &mut Account, node: NodeId, event: usize) -> Option<()> {
        let view = self.view_before(event, None)?;
        let missing = view.nodes.get(node.index())?.node.last_slot + 1;
        self.tell_gap(account, node, Some(missing).filter(|missing| *missing <= view.committed)?)
    }

    /// Tells if a node was down, paused or cut off from the leader when that committed a slot.
    pub(super) fn tell_absence(&self, account: &mut Account, node: NodeId, slot: u64) -> Option<()> {
        let index = self.commit_event(slot)?;
        let leader = self.record.commits.iter().find(|commit| commit.event == index)?.node;
        let view = self.view_after(index, None)?;
        let card = view.nodes.get(node.index())?;
        let (how, state) = if !card.up {
            ("down", "down".to_string())
        } else if card.paused {
            ("paused", "paused".to_string())
        } else if view.blocks(leader, node) {
            ("cut-off", format!("cut off from the {}", self.leader_role()))
        } else {
            return None;
        };
        let at = self.record.events[index].at;
        let is_commit_told = account.mechanism.last().is_some_and(|claim| claim.kind == "committed-by");
        let when = match is_commit_told {
            true => "At that time".to_string(),
            false => {
                format!("When {} committed {} {slot} at {}", self.name(leader.into()), self.noun(), rounded_time(at))
            }
        };
        let sentence = claim!("missed-commit"(node, leader, slot, how, at), "{}, {node} was {}.", when, state);
        account.tell([self.write("", &sentence)]);
        account.cite([index]);
        account.cite(
            self.record.last_event_of(node.into(), index, |event| event.stops_a_node).filter(|_| how != "cut-off"),
        );
        Some(())
    }

    /// Tells if a node has installed a snapshot since the event `since`, and why it needed one.
    pub(super) fn tell_snapshot(&self, account: &mut Account, node: NodeId, since: usize) -> Option<()> {
        let installed = self.last_event_of(node.into(), |event| event.line_of(node, "snapshot-installed").is_some());
        let installed = installed.filter(|index| *index >= since)?;
        self.tell_first_gap(account, node, installed);
        self.tell_last_line(account, "snapshot-installed", installed..installed + 1);
        account.tell(self.rule_for(Mechanism::Snapshot));
        Some(())
    }
}
