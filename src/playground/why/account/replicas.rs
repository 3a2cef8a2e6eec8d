//! Tells which nodes have an entry, and why the others have not got it.

use std::ops::Range;

use super::Account;
use super::reach::Minority;
use crate::playground::view::DetailedView;
use crate::playground::view::lookup::holders_of;
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::Claim;
use crate::playground::why::event::Event;
use crate::playground::why::subject::EntryName;
use crate::protocol::view::{LeadAttempt, Slot};
use crate::protocol::{Listed, Mechanism, Topic, claim};
use crate::sim::LossReason;
use crate::types::{NodeId, NodeSet, Time};

/// The event in which a leader has appended an entry of its own.
#[derive(Clone, Copy)]
pub(super) struct Proposal {
    pub leader: NodeId,
    pub event: usize,
}

/// An AppendEntries that has not arrived.
pub(super) struct LostCopy {
    pub to: NodeId,
    event: usize,
    /// Whether that was by hand.
    is_dropped: bool,
}

impl Explainer<'_> {
    /// `None` if the entry is older than the record.
    pub(super) fn proposal_of(&self, EntryName { slot, epoch, .. }: EntryName) -> Option<Proposal> {
        let won = self.record.attempts.iter().find(|it| it.step == LeadAttempt::Won && it.epoch == epoch)?;
        let mut changes = self.record.last_slots.iter().filter(|change| change.event >= won.event);
        let change = changes.find(|change| change.node == won.node && change.reaches(slot))?;
        Some(Proposal { leader: won.node, event: change.event })
    }

    /// Tells what keeps the entry that a node has in a slot from being committed.
    pub(super) fn tell_commit_wait(&self, account: &mut Account, node: NodeId, slot: u64) {
        let view = self.run.with_details(self.run.view(Some(slot)));
        let card = &view.nodes[node.index()];
        let entry = card.slot(slot).filter(|_| self.has_votes());
        let minority = Minority::of(&view, node).filter(|_| card.is_leader());

        let holders = entry.and_then(|entry| self.minority_holders_claim(&view, node, entry, None));
        let lacks_replicas = holders.is_some();
        let unacknowledged = || {
            let claims = self.run.claims(Topic::Uncommitted(slot, Some(node)));
            self.pick(&claims, &["copies-missing", "accepts-missing"])
        };
        account.tell(holders.or_else(unacknowledged));
        if self.lacks_own_entry() {
            account.tell(self.fact(&["entry-of-earlier-term"]));
            return account.tell(self.no_own_entry_claim());
        }
        if let Some(minority) = minority {
            return self.tell_lack_of_majority(account, minority);
        }

        let proposal = entry.and_then(|entry| self.proposal_of(EntryName::of(entry)));
        let has_lost_copies = lacks_replicas && proposal.is_some_and(|it| self.tell_lost_copies(account, it, slot));
        if has_lost_copies && card.is_leader() {
            return account.tell(self.rule_for(Mechanism::Resend));
        }
        if account.opening[0].kind != "commit-stalled" {
            account.tell(self.fact(&["writing"]));
        }
        account.tell(self.fact(&["down", "paused", "cut-off", "cannot-hear", "cannot-send"]));
        account.tell(self.fact(&["in-flight", "message-lost"]));
        if account.mechanism.iter().all(|claim| claim.section.is_empty()) {
            account.tell(self.rule_for(Mechanism::Commit));
        }
    }

    /// Whether the facts show that a commit waits only for an entry of the leader's own epoch.
    pub(super) fn lacks_own_entry(&self) -> bool {
        self.has_fact(&["entry-of-earlier-term"]) && !self.has_fact(&["copies-missing"])
    }

    /// Says if the leader has appended nothing in its own term.
    pub(super) fn no_own_entry_claim(&self) -> Option<Claim> {
        let won = self.election_of(self.latest_leader()?.id).filter(|_| self.has_votes())?;
        let has_appended = self.record.last_slots.iter().any(|it| it.node == won.node && it.event >= won.event);
        let sentence = claim!(
            "no-own-entry"(node = won.node, term = won.epoch),
            "With `noop = false`, {node} appended no entry when it won term {term}, and it has appended no \
             request since."
        );
        (!has_appended).then(|| self.write("Raft §8", &sentence))
    }

    /// Names the nodes that have an entry, if they are too few for a quorum of `node`. `at` is the time of the view,
    /// unless that is the present.
    pub(super) fn minority_holders_claim(
        &self,
        view: &DetailedView,
        node: NodeId,
        entry: &Slot,
        at: Option<Time>,
    ) -> Option<Claim> {
        let holders = holders_of(view, entry);
        let quorum = view.unmet_quorum(node, holders)?;
        let nodes = Listed(holders);
        let voters = Listed(quorum.voters);
        let has = if at.is_some() { "had" } else { nodes.verb("has", "have") };
        let all_vote = holders.minus(quorum.voters).is_empty();
        let sentence = claim!(
            "held-by-minority"(slot = entry.index, nodes, needed = quorum.needed, voters),
            "Only {nodes} {} entry {slot}, but a commit needs {needed} of {}.",
            has,
            if all_vote { format!("the {} voters", quorum.voters.len()) } else { self.names(quorum.voters) }
        );
        let mut claim = self.write("Raft §5.3", &sentence);
        if let Some(at) = at {
            claim.values.add("at", &at);
        }
        Some(claim)
    }

    /// Which of the messages that a leader sent when it appended an entry were dropped or lost at random.
    pub(super) fn lost_copies(&self, proposal: Proposal) -> Vec<LostCopy> {
        let sent = &self.record.events[proposal.event].sent;
        let mut copies = Vec::new();
        for (event, Event { lost, .. }) in self.record.events.iter().enumerate().skip(proposal.event) {
            for (id, why) in lost {
                let is_copy = sent.contains(&(*id, "AppendEntries"));
                if is_copy && matches!(why, LossReason::Manual | LossReason::Random) {
                    copies.extend(id.to.node().map(|to| LostCopy {
                        to,
                        event,
                        is_dropped: *why == LossReason::Manual,
                    }));
                }
            }
        }
        copies
    }

    /// Returns whether any copies were lost.
    pub(super) fn tell_lost_copies(&self, account: &mut Account, proposal: Proposal, slot: u64) -> bool {
        let copies = self.lost_copies(proposal);
        if copies.is_empty() {
            return false;
        }
        account.cite(copies.iter().map(|copy| copy.event));
        let dropped = copies.iter().all(|copy| copy.is_dropped);
        let nodes: NodeSet = copies.iter().map(|copy| copy.to).collect();
        let nodes = Listed(nodes);
        let sentence = claim!(
            "copies-lost"(leader = proposal.leader, slot, nodes, dropped),
            "When {leader} appended entry {slot}, its AppendEntries to {nodes} {} {}.",
            nodes.verb("was", "were"),
            if dropped { "dropped" } else { "lost" }
        );
        account.tell([self.write("", &sentence)]);
        true
    }

    /// Tells why a leader did not get an entry to a majority in these events, if its links or its messages show why.
    pub(super) fn tell_failed_replication(&self, account: &mut Account, entry: EntryName, before: usize) {
        let Some(proposal) = self.proposal_of(entry) else { return };
        account.cite([proposal.event]);
        let during: Range<usize> = proposal.event..before;
        match self.past_minority(proposal.leader, during) {
            Some(minority) => account.tell([self.reach_claim(minority)]),
            None => _ = self.tell_lost_copies(account, proposal, entry.slot),
        }
    }
}
