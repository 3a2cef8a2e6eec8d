//! A slot that is committed: whether its entry stays, and what the node in question has there and knows of it.

use super::{
    account_for_discarded_entry, account_for_recently_discarded_entry, commit, find_possible_future, find_winners_log,
    note_missing_entry,
};
use crate::playground::explain::futures::EntryFate;
use crate::playground::explain::mechanisms::{cite, faults, other_protocols, progress, replicas};
use crate::playground::explain::subjects::{lag, overwrite};
use crate::playground::explain::{Account, Diagnosis, EntryName, Facts, Finding, Run, Situation, first_fact};
use crate::playground::view::NodeCard;
use crate::protocol::view::{Landmark, Slot};
use crate::protocol::{Awaited, Mechanism, Topic};
use crate::types::{NodeId, NodeSet};

/// `asked` is the node whose log the question names, if any. The subject is the first that applies: the entry was lost,
/// that node has discarded another one here, it lags, or else the commit itself.
pub(super) fn diagnose(run: &Run<'_>, asked: Option<&NodeCard>, slot: u64) -> Diagnosis {
    if let Some(card) = asked
        && let Some(entry) = progress::superseded_entry(run.view, card.id, slot)
    {
        return diagnose_superseded(run, card, entry);
    }

    let mut facts = Facts::default();
    facts.add(Finding::Committed(slot));
    if let Some((_, entry)) = progress::committed_entry(run.view, slot) {
        facts.add(other_protocols::find_free_proposal(run, entry));
        facts.add(other_protocols::find_adoption(run, entry));
    }
    note_commit(run, &mut facts, slot);
    let loss = find_lost_entry(run, asked, slot);
    let safety = if loss.is_none() { assess_safety(run, slot) } else { None };
    facts.add(loss.clone().or(safety.clone()));
    facts.add(find_winners_log(safety.as_ref()));
    faults::note_broken_assumptions(run, &mut facts);

    let is_forgotten = asked.is_none() && run.source.knows_committed(slot).is_none() && slot <= run.view.committed;
    if is_forgotten {
        facts.add(Finding::CommitUnknown(slot));
    }
    if let Some(card) = asked {
        note_knowledge(run, &mut facts, card, slot);
    } else {
        facts.add_all(other_protocols::find_blocked_nodes(run, run.nodes_where(&|card| card.node.last_slot == slot)));
    }

    let account = if let Some(loss) = loss {
        Some(account_for_lost_entry(run, &facts, slot, loss))
    } else if let Some(mut discard) = account_for_discarded_entry(run, asked, slot) {
        discard.mechanism.insert(0, describe_commit_despite_discard(run, &discard, slot));
        Some(discard)
    } else if let Some(mut lag) = asked.and_then(|card| lag::account_for_lag(run, &facts, card, slot)) {
        lag.mechanism.insert(0, Finding::Committed(slot));
        Some(lag)
    } else {
        commit::account_for_commit(run, slot, is_forgotten, safety)
    };
    Diagnosis::new(run, account, facts)
}

/// Says that another entry is committed in the slot of a discarded one. If the run breaks the protocol's assumptions,
/// the discarded entry can be the committed one itself.
fn describe_commit_despite_discard(run: &Run<'_>, discard: &Account, slot: u64) -> Finding {
    let committed = progress::committed_entry(run.view, slot).map(|(_, entry)| &entry.digest);
    match &discard.opening[0] {
        Finding::Discarded { entry, .. } if entry.committed || Some(&entry.digest) == committed => {
            Finding::Committed(slot)
        }
        _ => Finding::CommittedInstead(slot),
    }
}

/// Notes when and why an entry was committed.
fn note_commit(run: &Run<'_>, facts: &mut Facts, slot: u64) {
    let Some(index) = run.record.commit_step(slot) else { return cite::note_unrecorded(run, facts) };
    let step = run.step(index);
    if let Some(commit) = step.event_marked_as(Landmark::Commit) {
        facts.add(Finding::quote(step, commit));
        if let Some(rule) = step.rules.iter().find(|rule| rule.section == commit.line.event.section) {
            cite::note_rule(run, facts, *rule);
        }
    }
    facts.cite([index]);
}

// ---------------------------------------------------------------------------------------------------- whether it stays

/// The finding that a committed entry has been replaced or lost, which takes a broken assumption. If several nodes have
/// replaced it, this prefers the `asked` one.
fn find_lost_entry(run: &Run<'_>, asked: Option<&NodeCard>, slot: u64) -> Option<Finding> {
    if run.assumptions_hold() {
        return None;
    }
    let Some((_, first)) = progress::committed_entry(run.view, slot) else {
        return (!run.view.has_compacted(slot)).then_some(Finding::Lost(slot));
    };
    asked.into_iter().chain(&run.view.nodes).find_map(|card| {
        let entry = replacement_on(run, card, slot)?.clone();
        Some(Finding::Replaced { node: card.id, entry, first: first.text.clone() })
    })
}

/// The entry that a node has in place of the one that was committed first, if it has counted this slot as committed.
fn replacement_on<'c>(run: &Run<'_>, card: &'c NodeCard, slot: u64) -> Option<&'c Slot> {
    // Committing a second entry in a slot breaks a guarantee. Until then, the node's entry has only been proposed.
    run.view.violation.as_ref()?;
    let (_, original) = progress::committed_entry(run.view, slot)?;
    // A crash makes a node forget its commits.
    let has_committed_earlier = run.record.commits.iter().any(|commit| commit.node == card.id && commit.reaches(slot));
    let has_committed = card.node.applied >= slot || has_committed_earlier;
    card.slot(slot).filter(|own| has_committed && own.digest != original.digest)
}

/// The protocol's guarantee for a committed entry or, in a run that breaks its assumptions, a way to overwrite it.
fn assess_safety(run: &Run<'_>, slot: u64) -> Option<Finding> {
    if run.assumptions_hold() {
        return Facts::from(run.source.claims(Topic::Committed(slot))).list.pop();
    }
    // After a violation, a snapshot may include a replacement already.
    if run.view.has_compacted(slot) && run.view.violation.is_some() {
        return None;
    }
    let (holder, entry) = progress::committed_entry(run.view, slot)?;
    find_possible_future(run, holder.id, entry, EntryFate::Overwritten)
}

/// The account of a committed entry that is gone, as `loss` says. It blames the disks that lost the entry, or else the
/// first broken assumption.
fn account_for_lost_entry(run: &Run<'_>, facts: &Facts, slot: u64, loss: Finding) -> Account {
    let mut account = Account::from_facts(run, "replaced", facts);
    account.leading_facts.clear();

    // A disk that was lost after the replacement is not to blame for it.
    let replacement =
        if let Finding::Replaced { node, .. } = loss { run.record.arrival_of_slot(node, slot) } else { None };
    account.opening.push(loss);
    account.add_all(replicas::find_lost_replicas(run, slot, replacement.unwrap_or(run.end())));
    if account.mechanism.is_empty() {
        account.add(first_fact!(facts, UnsafeOption { .. }, ClusterForced { .. }, DataLost { .. }));
    }
    account
}

// ---------------------------------------------------------------------------------------------------- one node

/// Diagnoses a node that still has an entry, although another one is committed in its slot.
fn diagnose_superseded(run: &Run<'_>, card: &NodeCard, entry: &Slot) -> Diagnosis {
    let slot = entry.index;
    let mut facts = Facts::default();
    let superseded = progress::note_superseded(run, &mut facts, card.id, entry);
    if let Some((_, committed)) = progress::committed_entry(run.view, slot) {
        facts.add(other_protocols::find_free_proposal(run, committed));
    }
    if card.up {
        note_knowledge(run, &mut facts, card, slot);
    } else {
        facts.add(Finding::KeptWhileDown { node: card.id, slot });
    }

    // After a violation, the node may have committed its own entry too, so the account can't call it superseded.
    let account = match superseded {
        Some(headline) => account_for_recently_discarded_entry(run, Some(card), slot)
            .or_else(|| account_for_superseded_entry(run, headline, card.id, entry)),
        None => account_for_discarded_entry(run, Some(card), slot),
    };
    Diagnosis::new(run, account, facts)
}

/// The account of how another entry came to be committed in the place of a Raft node's `entry`. `None` if that commit
/// is older than the record.
fn account_for_superseded_entry(run: &Run<'_>, headline: Finding, node: NodeId, entry: &Slot) -> Option<Account> {
    if !run.elects_by_votes() {
        return None;
    }
    let committed = run.record.commit_step(entry.index)?;
    let mut account = Account::since_step(run, Some(committed), Situation::Overwritten(EntryName::of(entry)), headline);
    if run.assumptions_hold() {
        account.opening.push(Finding::NeverCommitted { node, slot: entry.index });
    }
    overwrite::explain_overwrite(run, &mut account, node, entry, committed);
    cite::add_rule(run, &mut account, Mechanism::Conflict);
    Some(account)
}

/// Notes whether a node knows that an entry is committed, and what keeps it from learning that.
fn note_knowledge(run: &Run<'_>, facts: &mut Facts, card: &NodeCard, slot: u64) {
    let node = card.id;
    // A node that has committed a different entry knows only of that one.
    if replacement_on(run, card, slot).is_some() {
        return;
    }
    let has_entry = card.slot(slot).is_some() || slot < card.node.first_slot;
    if !has_entry {
        note_missing_entry(run, facts, node, slot);
    }
    if !card.up {
        return faults::note_stopped(run, facts, NodeSet::only(node));
    }
    let knows = has_entry && slot <= card.node.committed;
    // A commit index says nothing where a process learns each slot separately, or where a wipe has left it ahead of
    // the log.
    let is_ahead_of_log = !has_entry && slot <= card.node.committed;
    if !run.source.decides_slots_separately() && !is_ahead_of_log {
        facts.add(Finding::CommitIndex { node, slot, knows });
    }
    if knows {
        return;
    }

    facts.add(progress::find_non_member(run, node));
    facts.cite(run.record.arrival_of_slot(node, slot));
    match run.latest_leader() {
        Some(leader) if leader.id == node => progress::note_uncommitted(run, facts, Some(node), slot),
        Some(leader) if leader.epoch_number() < card.epoch_number() => {
            facts.add(progress::find_later_epoch(card, leader));
        }
        Some(leader) => {
            // A node that has the entry needs to hear of its commit, which its own reply does not bring about.
            let awaited = (!has_entry && run.elects_by_votes()).then_some(Awaited::LogUpTo(slot));
            faults::note_obstacles(run, facts, leader.id, NodeSet::only(node), awaited);
            progress::note_snapshots(run, facts, node);
            if let Some(peer) = leader.peer(node) {
                facts.add(Finding::PeerProgress { leader: leader.id, node, next: peer.next, matched: peer.matched });
            }
        }
        None => facts.add(Finding::NoLeader { since: None }),
    }
}
