//! The subjects about an entry: it is committed, waits for its commit, or has been overwritten.

use super::Account;
use super::lag::entries;
use super::reach::Minority;
use super::succession::Tenure;
use crate::playground::outcomes::Outcome;
use crate::playground::view::lookup::holders_of;
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::answer::Explainer;
use crate::playground::why::claim::{Claim, rounded_time};
use crate::playground::why::record::Attempt;
use crate::playground::why::subject::{EntryName, Situation};
use crate::protocol::view::{Slot, SlotKind};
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
        if let Some(account) = of.and_then(|card| self.discard_account(card, Some(slot))) {
            return Some(account);
        }
        if let Some(replaced) = self.fact(&["replaced", "lost"]) {
            let mut account = self.plain_account("replaced");
            account.opening.push(replaced);
            account.mechanism = self.fact(&["data-lost", "unsafe-option", "cluster-forced"]).into_iter().collect();
            return Some(account);
        }
        match self.claims.first()?.kind {
            "superseded" => self.superseded_account(of?, slot),
            "not-committed" => self.uncommitted_account(slot),
            "committed" => {
                let lag = of.and_then(|card| self.lag_account(card, slot));
                let Some(mut lag) = lag else { return self.committed_account(slot) };
                lag.opening.extend(self.fact(&["committed"]));
                Some(lag)
            }
            _ => None,
        }
    }

    // ------------------------------------------------------------------------------------------------ uncommitted

    fn uncommitted_account(&self, slot: u64) -> Option<Account> {
        let headline = self.fact(&["not-committed"])?;
        let Some(&Value::Process(holder)) = headline.values.get("node") else { return None };
        let card = &self.view.nodes[holder.node()?.index()];
        let entry = card.slot(slot).filter(|_| self.has_votes())?;
        let proposal = self.proposal_of(EntryName::of(entry));
        let appended = proposal.map(|proposal| proposal.event);

        let mut account = Account::new(Situation::Ordinary("uncommitted"), self.record.stamp(appended), headline);
        account.opening.extend(self.fact(&["can-be-overwritten", "no-overwrite-found"]));
        account.cite(appended);
        // The leader that could commit it may be another node than the one in question.
        let holders = holders_of(self.view, entry);
        let leader = self.leaders().into_iter().find(|leader| holders.contains(leader.id));
        let is_on_majority = self.view.unmet_quorum(card.id, holders).is_none();
        self.tell_commit_wait(&mut account, leader.map_or(card.id, |leader| leader.id), slot);
        if leader.is_none() {
            account.tell(self.fact(&["only-leaders-commit", "leader-lacks-entry", "leader-has-other-entry"]));
        }
        let elected = leader.and_then(|leader| self.election_of(leader.id)).map(|won| won.event);
        account.cite(elected.filter(|_| elected > appended));
        account.cite(holders.iter().filter_map(|id| self.arrival_of_slot(id, slot)));

        // An entry on its usual way needs no cause, and one on a majority waits for a rule and not for a fault.
        let is_cut_off = leader.is_none_or(|leader| Minority::of(self.view, leader.id).is_some());
        let has_lost_copies = account.mechanism.iter().any(|claim| claim.kind == "copies-lost");
        let overdue = self.overdue_since(appended);
        let is_held_up = is_cut_off || has_lost_copies || overdue.at < self.view.now;
        if is_held_up && !is_on_majority {
            account.situation = Situation::Uncommitted(EntryName::of(entry));
            account.began = overdue;
        }
        Some(account)
    }

    // ------------------------------------------------------------------------------------------------ overwritten

    /// A node still has an entry, although another one is committed in its slot.
    fn superseded_account(&self, card: &NodeCard, slot: u64) -> Option<Account> {
        let entry = card.slot(slot).filter(|_| self.has_votes())?;
        let committed = self.commit_event(slot)?;
        let situation = Situation::Overwritten(EntryName::of(entry));
        let mut account = Account::new(situation, self.record.stamp(Some(committed)), self.fact(&["superseded"])?);
        account.cite([committed]);
        self.tell_overwrite(&mut account, card.id, entry, committed);
        Some(account)
    }

    /// `None` unless a node has just discarded an entry: the one in this slot, or else any.
    pub(super) fn discard_account(&self, card: &NodeCard, slot: Option<u64>) -> Option<Account> {
        let node = card.id;
        let index = self.last_event_of(node.into(), |event| event.line_of(node, "entries-removed").is_some())?;
        if !self.is_latest_news(index) {
            return None;
        }
        let removal = self.record.events[index].line_of(node, "entries-removed")?;
        let from = Some(slot.unwrap_or(removal.number("first")));
        let before = self.view_before(index, from)?;
        let after = self.view_after(index, from)?;
        let Outcome::Discarded { leader, entries, .. } = Outcome::of_event(removal, &before, &after)? else {
            return None;
        };
        let entry = match slot {
            Some(slot) => entries.iter().find(|entry| entry.index == slot)?,
            None => entries.iter().find(|entry| entry.kind == SlotKind::Command).unwrap_or(&entries[0]),
        };

        let at = self.record.events[index].at;
        let sentence = claim!(
            "discarded"(node, slot = entry.index, command = entry.text, term = entry.epoch.number, leader, at),
            "{node} discarded its entry {slot}, `{command}` from term {term}, because the log of its leader {leader} \
             differs there."
        );
        let situation = Situation::Overwritten(EntryName::of(entry));
        let mut account = Account::new(situation, self.record.stamp(Some(index)), self.write("Raft §5.3", &sentence));
        account.cite([index]);
        self.tell_overwrite(&mut account, node, entry, index);
        Some(account)
    }

    /// Tells why the entry of a node was not safe, and how a leader without it came to power before the event `end`.
    fn tell_overwrite(&self, account: &mut Account, node: NodeId, entry: &Slot, end: usize) -> Option<()> {
        let won = self.record.last_win(end)?;
        account.cite([won.event]);

        // Once the new leader repairs logs, the entry only loses replicas.
        let removes_it = |index: &usize| {
            let mut removals = self.record.events[*index].lines.iter().filter(|line| line.kind == "entries-removed");
            removals.any(|line| (line.number("first")..=line.number("last")).contains(&entry.index))
        };
        let peak = (won.event..end).find(removes_it).unwrap_or(end);
        let view = self.view_before(peak, Some(entry.index))?;
        let holders = self.minority_holders_claim(&view, node, entry, Some(view.now));
        let was_on_majority = holders.is_none();
        match holders {
            Some(holders) => {
                self.tell_failed_replication(account, EntryName::of(entry), peak);
                account.tell([holders]);
            }
            None => account.tell([self.majority_holders_claim(entry, holders_of(&view, entry))]),
        }
        if let Some(proposal) = self.proposal_of(EntryName::of(entry)) {
            self.tell_crash(account, &Tenure { leader: proposal.leader, events: proposal.event..won.event });
        }
        account.tell(self.win_with_entry_claim(won, entry));
        account.tell(self.committed_retry_claim(entry));
        if was_on_majority && !entry.committed {
            account.tell(self.rule_for(Mechanism::OwnEpoch));
        }
        Some(())
    }

    fn majority_holders_claim(&self, entry: &Slot, holders: NodeSet) -> Claim {
        let sentence = claim!(
            "held-by-majority"(slot = entry.index, nodes = Listed(holders), term = entry.epoch.number),
            "{nodes} had entry {slot} from term {term}, which is a majority."
        );
        self.write("", &sentence)
    }

    /// Says who voted for a node, and whether it had an entry when it won.
    fn win_with_entry_claim(&self, won: &Attempt, entry: &Slot) -> Option<Claim> {
        let view = self.view_after(won.event, Some(entry.index))?;
        let state = &view.nodes[won.node.index()].node;
        if won.is_imposed || state.first_slot > entry.index {
            return None;
        }
        let holders = holders_of(&view, entry);
        let has = holders.contains(won.node);
        let votes = Listed(won.supporters);

        // A voter that has the entry accepts a log without it only if that ends in a later term (§5.4.1).
        let last_term = state.slots.iter().map(|own| own.epoch.number).filter(|term| *term < won.epoch).max();
        let has_convinced_holder = !has && !holders.and(won.supporters).is_empty();
        let later = has_convinced_holder && last_term > Some(entry.epoch.number);
        let sentence = claim!(
            "won-regarding-entry"(node = won.node, term = won.epoch, votes, slot = entry.index, has, later),
            "{node} {} and won term {term} with the {} of {votes}{}.",
            if has { "had that entry," } else { "lacked that entry," },
            votes.verb("vote", "votes"),
            if later { ", because its log ended in a later term" } else { "" }
        );
        Some(self.write("Raft §5.4.1", &sentence))
    }

    /// Says if the client sent the request of an overwritten entry again, and that retry was committed.
    fn committed_retry_claim(&self, entry: &Slot) -> Option<Claim> {
        let proposal = &self.record.events[self.proposal_of(EntryName::of(entry))?.event];
        let sender = proposal.arrived.first()?.from;
        let mut earlier = self.record.requests.iter().filter(|request| request.sent.steps < proposal.steps);
        let request = earlier.rfind(|it| sender == it.client.into() && it.request.command.to_string() == entry.text)?;
        let mut applied = self.record.first_applied.iter();
        let (slot, _) = applied.find(|(_, (_, applied))| applied.request.origin == request.request.origin)?;
        let sentence = claim!(
            "retry-committed"(client = request.client, command = entry.text, slot),
            "{client} sent `{command}` again, and that retry was committed as entry {slot}."
        );
        Some(self.write("", &sentence))
    }

    // ------------------------------------------------------------------------------------------------ committed

    /// `None` unless the record shows how a Raft leader committed the slot.
    fn committed_account(&self, slot: u64) -> Option<Account> {
        let index = self.commit_event(slot)?;
        let line = self.record.events[index].lines.iter().find(|line| line.kind == "entries-committed")?;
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

        let commit = Commit { event: index, leader, last, replicas: replicas_known_to(card, last) };
        account.tell([self.commit_claim(commit, slot, is_inherited)]);
        account.cite(commit.replicas.without(leader).iter().filter_map(|id| self.last_arrival(id, last, index)));
        if line.number("first") == 1 {
            account.tell(self.recommit_claim(commit, &view));
        }

        let skipped = self.skipped_retries().find(|retry| retry.first == slot || retry.slot == slot);
        if let Some(retry) = skipped {
            account.situation = Situation::Ordinary("retry-skipped");
            self.tell_skipped_retry(&mut account, &retry);
        }
        account.tell(self.fact(&["never-overwritten", "can-be-overwritten"]));
        Some(account)
    }

    /// The last event before the event `before` in which a node got a slot.
    fn last_arrival(&self, node: NodeId, slot: u64, before: usize) -> Option<usize> {
        let mut changes = self.record.last_slots.iter().filter(|change| change.event < before);
        changes.rfind(|change| change.node == node && change.reaches(slot)).map(|change| change.event)
    }

    /// Tells how an entry outlasted its leader, up to the event `committed`.
    fn tell_survival(&self, account: &mut Account, entry: &Slot, committed: usize) {
        let Some(won) = self.record.last_win(committed) else { return };
        account.cite([won.event]);
        if let Some(proposal) = self.proposal_of(EntryName::of(entry)) {
            account.cite(self.end_of(&self.tenure(proposal.leader, won.event)));
            self.tell_lost_copies(account, proposal, entry.index);
        }
        account.tell(self.win_with_entry_claim(won, entry));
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

/// The nodes of which a leader knows that they have a slot on disk.
fn replicas_known_to(leader: &NodeCard, slot: u64) -> NodeSet {
    let acknowledged = leader.node.peers.iter().filter(|peer| peer.matched >= slot).map(|peer| peer.node);
    let own = leader.node.durable.is_none_or(|durable| durable >= slot).then_some(leader.id);
    acknowledged.chain(own).collect()
}
