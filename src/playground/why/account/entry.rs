//! The subjects about an entry: it is committed, or waits for its commit.

use super::lag::entries;
use super::late::NOTABLE_PART;
use super::reach::Minority;
use super::replicas::Proposal;
use super::{Account, Tenure};
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::lookup::holders_of;
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded_time};
use crate::playground::why::subject::{EntryName, Situation};
use crate::protocol::view::Slot;
use crate::protocol::{Listed, Mechanism, Value, claim};
use crate::types::{NodeId, NodeSet};

/// The event in which a leader commits the entries up to `last`.
#[derive(Clone, Copy)]
struct Commit {
    event: usize,
    leader: NodeId,
    last: u64,
    /// The nodes whose replicas it has counted.
    replicas: NodeSet,
}

impl Explainer<'_> {
    pub(super) fn entry_account(&self, of: Option<&NodeCard>, slot: u64) -> Option<Account> {
        if let Some(replaced) = self.fact(&["replaced", "lost"]) {
            let mut account = self.plain_account("replaced");
            account.opening.push(replaced);
            account.mechanism = self.fact(&["data-lost", "unsafe-option", "cluster-forced"]).into_iter().collect();
            return Some(account);
        }
        // What a node has discarded long ago is no news while its present entry is in doubt.
        let is_in_doubt = self.has_fact(&["superseded", "not-committed"]);
        let discarded = of.and_then(|card| self.discard_account(card, Some(slot)));
        if let Some(account) = discarded.filter(|account| !is_in_doubt || self.is_latest_news(account.events[0])) {
            return Some(account);
        }
        match self.claims.first()?.kind {
            "superseded" => self.superseded_account(of?, slot),
            "not-committed" => self.uncommitted_account(slot),
            "committed" => {
                let lag = of.and_then(|card| self.lag_account(card, slot));
                let Some(mut lag) = lag else { return self.committed_account(slot) };
                lag.mechanism.splice(..0, self.fact(&["committed"]));
                Some(lag)
            }
            "lacks-entry" | "no-entry" => self.missing_entry_account(slot),
            _ => None,
        }
    }

    // ------------------------------------------------------------------------------------------------ uncommitted

    /// The slot is uncommitted, and the node in question has no entry in it, or no node has.
    fn missing_entry_account(&self, slot: u64) -> Option<Account> {
        if let Some(mut account) = self.uncommitted_account(slot) {
            account.opening.splice(1..1, self.fact(&["lacks-entry"]));
            return Some(account);
        }
        let mut account = self.plain_account("state");
        if self.has_fact(&["no-entry"]) {
            self.tell_failed_entry(&mut account, slot, None, self.record.events.len());
        }
        Some(account)
    }

    fn uncommitted_account(&self, slot: u64) -> Option<Account> {
        let headline = self.fact(&["not-committed"])?;
        let Some(&Value::Process(holder)) = headline.values.get("node") else { return None };
        let card = &self.view.nodes[holder.node()?.index()];
        let entry = card.slot(slot).filter(|_| self.has_votes())?;
        let proposal = self.proposal_of(EntryName::of(entry));
        let appended = proposal.map(|proposal| proposal.event);

        let mut account = Account::new(Situation::Ordinary("uncommitted"), self.record.stamp(appended), headline);
        account.cite(appended);
        // The leader that could commit it may be another node than the one in question.
        let holders = holders_of(self.view, entry);
        let leader = self.leaders().into_iter().find(|leader| holders.contains(leader.id));
        let is_on_majority = self.view.unmet_quorum(card.id, holders).is_none() && !self.has_fact(&["copies-missing"]);
        self.tell_commit_wait(&mut account, leader.map_or(card.id, |leader| leader.id), slot);
        if leader.is_none() {
            account.tell(self.fact(&["only-leaders-commit", "leader-lacks-entry", "leader-has-other-entry"]));
        }
        let elected = leader.and_then(|leader| self.election_of(leader.id)).map(|won| won.event);
        account.cite(elected.filter(|_| elected > appended));
        account.cite(holders.iter().filter_map(|id| self.arrival_of_slot(id, slot)));

        // An entry on its usual way needs no cause, and one on a majority waits for a rule and not for a fault.
        let is_cut_off = leader.is_none_or(|leader| Minority::of(self.view, leader.id).is_some());
        let has_lost_copies = proposal.is_some_and(|proposal| !self.lost_copies(proposal).is_empty());
        let overdue = self.overdue_since(appended);
        let is_slow = self.view.now.since(account.began.at).0 * NOTABLE_PART > self.longest_timeout().0;
        let safety = self.fact(&["can-be-overwritten", "no-overwrite-found"]);
        if (is_cut_off || has_lost_copies || is_slow) && !is_on_majority {
            account.situation = Situation::Uncommitted(EntryName::of(entry));
            account.began = overdue;
            account.tell(safety);
        } else {
            account.opening.extend(safety);
        }

        // The history comes last, since a lecture shows only the first sentences.
        if let Some(proposal) = proposal {
            self.tell_loss_of_proposer(&mut account, proposal, entry);
        }
        Some(account)
    }

    /// Tells if the leader that appended an uncommitted entry has lost its office, and who has taken over.
    fn tell_loss_of_proposer(&self, account: &mut Account, proposal: Proposal, entry: &Slot) -> Option<()> {
        let tenure = Tenure { leader: proposal.leader, events: proposal.event..self.record.events.len() };
        let end = self.end_of(&tenure)?;
        self.tell_failed_replication(account, EntryName::of(entry), end);
        self.tell_crash(account, &tenure);
        self.tell_resignation(account, &tenure);
        let won = self.record.last_win(usize::MAX).filter(|won| won.epoch > entry.epoch.number)?;
        account.tell(self.votes_claim(won));
        Some(())
    }

    // ------------------------------------------------------------------------------------------------ committed

    /// `None` unless the record shows how a Raft leader committed the slot.
    fn committed_account(&self, slot: u64) -> Option<Account> {
        let index = self.commit_event(slot)?;
        let commits_it = |line: &&LoggedEvent| line.kind == "entries-committed" && line.number("last") >= slot;
        let line = self.record.events[index].lines.iter().find(commits_it)?;
        let leader = line.node()?;
        let last = line.number("last");
        let view = self.view_after(index, Some(slot))?;
        let card = &view.nodes[leader.index()];
        let entry = card.slot(slot)?;

        let began = self.record.stamp(Some(index));
        let mut account = Account::new(Situation::Ordinary("committed"), began, self.fact(&["committed"])?);
        account.cite([index]);
        account.cite(self.proposal_of(EntryName::of(entry)).map(|proposal| proposal.event));
        let is_inherited = entry.epoch.number < card.epoch_number();
        if is_inherited {
            self.tell_survival(&mut account, entry, index);
        }

        let commit = Commit { event: index, leader, last, replicas: self.counted_replicas(card, last, index)? };
        account.tell([self.retelling(self.commit_claim(commit, slot, is_inherited), index, line)]);
        account.cite(commit.replicas.without(leader).iter().filter_map(|id| self.last_arrival(id, last, index)));
        if !is_inherited {
            account.tell(self.members_claim(&view, leader));
            self.tell_other_followers(&mut account, commit, entry);
        }
        if line.number("first") == 1 {
            account.tell(self.recommit_claim(commit, &view));
        }

        let skipped = self.skipped_retries().find(|retry| retry.first == slot || retry.slot == slot);
        if let Some(retry) = skipped {
            account.cite([retry.event]);
            let claim = self.skipped_retry_claim(&retry);
            if retry.slot == slot {
                account.situation = Situation::Ordinary("retry-skipped");
                account.began = self.record.stamp(Some(retry.event));
                account.opening.splice(..0, claim);
            } else {
                account.tell(claim);
            }
        }
        self.tell_aftermath(&mut account, entry, commit);
        if let Some(own) = self.proposal_of(EntryName::of(entry)) {
            self.tell_failed_entry(&mut account, slot, Some(own.event), index);
        }
        account.tell(self.fact(&["never-overwritten", "can-be-overwritten"]));
        Some(account)
    }

    /// Tells which followers could not help with a commit, and which of the others were slow to.
    fn tell_other_followers(&self, account: &mut Account, commit: Commit, entry: &Slot) {
        if let Some(proposal) = self.proposal_of(EntryName::of(entry)) {
            self.tell_lost_copies(account, proposal, entry.index);
            self.tell_slow_commit(account, proposal, entry.index);
        }
        for card in self.view.nodes.iter().filter(|card| !commit.replicas.contains(card.id)) {
            self.tell_absence(account, card.id, entry.index);
        }
    }

    /// Tells how a committed entry has outlasted its leader, and if all nodes have forgotten the commit.
    fn tell_aftermath(&self, account: &mut Account, entry: &Slot, commit: Commit) {
        let mut later = self.record.attempts.iter().filter(|won| won.event > commit.event);
        let successor = later.find(|won| won.predecessor == Some(commit.leader));
        let end = successor.map_or(self.record.events.len(), |won| won.event);
        self.tell_crash(account, &Tenure { leader: commit.leader, events: commit.event..end });
        if let Some(won) = successor {
            self.tell_choice_of_winner(account, won);
            account.tell(self.win_with_entry_claim(won, entry));
            account.cite([won.event]);
        }
        if let Some(unknown) = self.fact(&["commit-unknown"]) {
            account.tell([unknown]);
            account.tell(self.rule_for(Mechanism::Persistence));
            if let Some(no_own_entry) = self.no_own_entry_claim() {
                account.tell([no_own_entry]);
                account.tell(self.rule_for(Mechanism::OwnEpoch));
            }
        }
    }

    /// The last event before the event `before` in which a node got a slot.
    pub(super) fn last_arrival(&self, node: NodeId, slot: u64, before: usize) -> Option<usize> {
        let mut changes = self.record.last_slots.iter().filter(|change| change.event < before);
        changes.rfind(|change| change.node == node && change.reaches(slot)).map(|change| change.event)
    }

    /// Tells how an entry outlasted its leader, up to the event `committed`.
    fn tell_survival(&self, account: &mut Account, entry: &Slot, committed: usize) {
        let Some(won) = self.record.last_win(committed) else { return };
        account.cite([won.event]);
        if let Some(proposal) = self.proposal_of(EntryName::of(entry)) {
            self.tell_failed_replication(account, EntryName::of(entry), won.event);
            let view = self.view_after(won.event, Some(entry.index));
            account.tell(view.map(|view| {
                let minority = self.minority_holders_claim(&view, won.node, entry, Some(view.now));
                minority.unwrap_or_else(|| self.majority_holders_claim(entry, holders_of(&view, entry)))
            }));
            let tenure = Tenure { leader: proposal.leader, events: proposal.event..won.event };
            self.tell_crash(account, &tenure);
            self.tell_resignation(account, &tenure);
        }
        self.tell_choice_of_winner(account, won);
        account.tell(self.win_with_entry_claim(won, entry));
    }

    /// The nodes of which a leader knew that they had a slot on disk, when it committed that in an event. `leader` is
    /// its card right afterward.
    fn counted_replicas(&self, leader: &NodeCard, slot: u64, event: usize) -> Option<NodeSet> {
        // A commit that changes the members can make a leader forget followers, even the one whose reply has just come.
        let before = self.view_before(event, None)?;
        let peers = before.nodes.get(leader.id.index())?.node.peers.iter().chain(&leader.node.peers);
        let acknowledged = peers.filter(|peer| peer.matched >= slot).map(|peer| peer.node);
        let sender = self.record.events[event].arrived.first().and_then(|id| id.from.node());
        let last_reply = sender.filter(|sender| leader.node.peers.iter().all(|peer| peer.node != *sender));
        let own = leader.node.durable.is_none_or(|durable| durable >= slot).then_some(leader.id);
        Some(acknowledged.chain(last_reply).chain(own).collect())
    }

    /// Says if a leader that had lost its commit index goes through the whole log once more. `after` shows the cluster
    /// right after that commit.
    fn recommit_claim(&self, Commit { event, leader, .. }: Commit, after: &DetailedView) -> Option<Claim> {
        let have_all_forgotten = after.nodes.iter().all(|card| card.id == leader || card.node.committed == 0);
        let last = self.view_before(event, None)?.committed;
        if !have_all_forgotten || last == 0 || self.last_restart(leader)? > event {
            return None;
        }
        let sentence = claim!(
            "committed-again"(leader, last),
            "{leader} had lost its commitIndex in a crash, so with this entry it also committed and applied {} again.",
            entries(1, last)
        );
        Some(self.write("Raft §5.4.2", &sentence))
    }

    /// An entry is `inherited` if it is from the term of an earlier leader.
    fn commit_claim(&self, commit: Commit, slot: u64, inherited: bool) -> Claim {
        let Commit { event, leader, last, replicas } = commit;
        let at = self.record.events[event].at;
        let nodes = Listed(replicas);
        let how = match (inherited, last == slot) {
            (_, true) => format!("once {} had it on disk", self.names(nodes.0)),
            (true, false) => {
                format!("together with entry {last} of its own term, which {} had on disk", self.names(nodes.0))
            }
            (false, false) => format!("together with entry {last}, which {} had on disk", self.names(nodes.0)),
        };
        let sentence = claim!(
            "committed-by"(leader, slot, last, nodes, inherited, at),
            "{leader} committed it at {}, {}{}.",
            rounded_time(at),
            how,
            if self.assumptions_hold() { ": that is a majority" } else { "" }
        );
        self.write(if inherited { "Raft §5.4.2" } else { "Raft §5.3" }, &sentence)
    }
}
