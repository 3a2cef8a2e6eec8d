//! A slot that no node has known to be committed: whether its entry can still be overwritten, what its commit is
//! waiting for, and who can still commit it.

use super::{
    account_for_discarded_entry, account_for_recently_discarded_entry, find_possible_future, find_winners_log,
    note_missing_entry,
};
use crate::playground::explain::futures::EntryFate;
use crate::playground::explain::mechanisms::{
    cite, election, faults, other_protocols, progress, reach, replicas, timeouts,
};
use crate::playground::explain::questions::elections;
use crate::playground::explain::subjects::overwrite;
use crate::playground::explain::{
    Account, Diagnosis, EntryName, Facts, Finding, Proposal, Run, Situation, Tenure, first_fact,
};
use crate::playground::view::lookup::holders_of;
use crate::playground::view::{MessageCard, NodeCard};
use crate::protocol::view::Slot;
use crate::protocol::{Mechanism, Point, Topic, UncommittedEntry};
use crate::types::{NodeId, NodeSet};

/// Notes whether the entry in this slot can be overwritten, why it is not committed, and whether it still can be.
/// `asked` is the node whose log the question names, if any.
pub(super) fn diagnose(run: &Run<'_>, asked: Option<&NodeCard>, slot: u64) -> Diagnosis {
    let asked_node = asked.map(|card| card.id);
    let lacking = asked.filter(|card| card.slot(slot).is_none()).map(|card| card.id);
    let mut facts = Facts::default();
    if let Some(node) = lacking {
        note_missing_entry(run, &mut facts, node, slot);
    }
    let chosen_by = progress::note_chosen(run, &mut facts, slot);
    let Some((holder, entry)) = entry_in_question(run, asked_node, slot) else {
        return diagnose_empty_slot(run, facts, asked, slot);
    };

    // In Paxos, a command can be chosen before any node knows that. Its guarantee leaves nothing to search for.
    let is_chosen = run.assumptions_hold() && !nodes_with_command(run, entry).and(chosen_by).is_empty();
    let mut safety = None;
    if is_chosen {
        note_other_entries(run, &mut facts, holder, entry);
    } else {
        facts.add(Finding::NotCommitted { node: holder, entry: entry.clone(), safe: None });
        safety = find_safety_proof(run, holder, slot).or_else(|| search_for_overwrite(run, holder, entry));
        facts.add(safety.clone());
    }
    facts.add_all(other_protocols::find_blocked_nodes(run, nodes_with_command(run, entry)));
    facts.add(other_protocols::find_adoption(run, entry));
    let viewpoint = if run.source.decides_slots_separately() { asked_node } else { Some(holder) };
    progress::note_uncommitted(run, &mut facts, viewpoint, slot);

    // These come after the reason for the wait, which must be among the first sentences.
    facts.add(find_winners_log(safety.as_ref()));
    if run.elects_by_votes() && matches!(safety, Some(Finding::Possible { .. })) {
        facts.add(describe_electable_holders(run, holder, entry));
    }
    facts.add(find_possible_future(run, holder, entry, EntryFate::Committed));
    note_other_entries(run, &mut facts, holder, entry);
    faults::note_broken_assumptions(run, &mut facts);

    let mut account = account_for_recently_discarded_entry(run, asked, slot);
    if account.is_none() && run.elects_by_votes() {
        let mut pending = account_for_pending_entry(run, &facts, holder, entry, safety);
        if let Some(node) = lacking {
            pending.opening.insert(1, Finding::LacksEntry { node, slot });
        }
        account = Some(pending);
    }
    let mut diagnosis = Diagnosis::new(run, account, facts);

    // If the leader has the entry again, or this node got it afterward, an abort concerns only an earlier attempt.
    let leader_has_entry = run.latest_leader().is_some_and(|leader| nodes_with_command(run, entry).contains(leader.id));
    if !leader_has_entry {
        let since = run.record.arrival_of_slot(holder, slot).unwrap_or(0);
        let is_this_entry = |aborted: &Slot| aborted.digest == entry.digest;
        other_protocols::explain_abort(run, &mut diagnosis.account, since..run.end(), &is_this_entry);
    } else if !run.has_epochs() {
        // A count such as "2 of 3 servers" would otherwise read as enough.
        cite::add_rule(run, &mut diagnosis.account, Mechanism::Commit);
    }
    diagnosis
}

/// Completes the `facts` for a slot in which no node has an entry, and explains what became of any earlier entry there.
fn diagnose_empty_slot(run: &Run<'_>, mut facts: Facts, asked: Option<&NodeCard>, slot: u64) -> Diagnosis {
    facts.add(Finding::NoEntry(slot));
    // A Multi-Paxos leader keeps its proposals outside its slots, so it may be working on one that no node has.
    if run.source.decides_slots_separately() || slot <= run.view.last_slot {
        progress::note_uncommitted(run, &mut facts, asked.map(|card| card.id), slot);
    }
    faults::note_broken_assumptions(run, &mut facts);

    let account = account_for_discarded_entry(run, asked, slot).unwrap_or_else(|| {
        let mut account = Account::from_facts(run, "state", &facts);
        overwrite::explain_failed_entry(run, &mut account, slot, None);
        other_protocols::explain_abort(run, &mut account, 0..run.end(), &|entry| entry.index == slot);
        account
    });
    Diagnosis { facts, account }
}

/// Nodes can have different entries in an uncommitted slot. Returns the one that the question most likely means, with a
/// node that has it: that of the asked node, else the latest leader's, else the one with the most replicas.
fn entry_in_question<'a>(run: &Run<'a>, asked_node: Option<NodeId>, slot: u64) -> Option<(NodeId, &'a Slot)> {
    let leader = run.latest_leader().map(|card| card.id);
    // `max_by_key` returns the last of equals, so going backward prefers the lowest node.
    let entries = run.view.nodes.iter().rev().filter_map(|card| Some((card.id, card.slot(slot)?)));
    entries.max_by_key(|&(node, entry)| {
        let replicas = nodes_with_command(run, entry).len();
        (Some(node) == asked_node, Some(node) == leader, replicas, entry.epoch.number)
    })
}

/// The nodes that have the content of this entry in its slot.
fn nodes_with_command(run: &Run<'_>, entry: &Slot) -> NodeSet {
    run.nodes_where(&|card| card.slot(entry.index).is_some_and(|own| own.digest == entry.digest))
}

/// Notes which nodes have a different entry in the slot of this one, which `node` has.
fn note_other_entries(run: &Run<'_>, facts: &mut Facts, node: NodeId, entry: &Slot) {
    for card in &run.view.nodes {
        let Some(other) = card.slot(entry.index).filter(|other| other.digest != entry.digest) else { continue };
        facts.add(Finding::OtherEntry {
            node,
            nodes: nodes_with_command(run, other),
            slot: entry.index,
            command: other.text.clone(),
            // In the logs that a scenario starts with, two entries can differ only in their terms.
            term: (run.elects_by_votes() && other.text == entry.text).then_some(other.epoch.number),
        });
    }
}

/// The protocol's argument that the entry of `holder` is never overwritten, if it has one.
fn find_safety_proof(run: &Run<'_>, holder: NodeId, slot: u64) -> Option<Finding> {
    // The argument reads the logs, and a crash could take back what is not on disk yet.
    let is_writing = run.view.nodes.iter().any(|card| card.is_writing());
    if is_writing || !run.assumptions_hold() {
        return None;
    }
    // Entries that are still in flight could overwrite it, so the protocol needs their terms.
    let changes_log = |message: &&MessageCard| message.lost.is_none() && message.carries_log();
    let epochs = run.view.messages.iter().filter(changes_log).filter_map(|message| message.epoch.as_ref());
    let terms_in_flight: Vec<u64> = epochs.map(|epoch| epoch.number).collect();
    let entry = UncommittedEntry { holder, slot, committed: run.view.committed, terms_in_flight: &terms_in_flight };
    Facts::from(run.source.claims(Topic::Safe(entry))).list.pop()
}

/// The finding that an entry can be overwritten, or that the search found no way to. `None` for a protocol without an
/// election timer, which the search needs to make a node lead.
fn search_for_overwrite(run: &Run<'_>, node: NodeId, entry: &Slot) -> Option<Finding> {
    run.words.main_timer?;
    find_possible_future(run, node, entry, EntryFate::Overwritten)
        .or(Some(Finding::NoOverwriteFound { node, slot: entry.index }))
}

/// Which of the Raft nodes that can win an election now have the entry of `holder`.
fn describe_electable_holders(run: &Run<'_>, holder: NodeId, entry: &Slot) -> Finding {
    let (winners, is_tried) = elections::possible_winners(run);
    let nodes = winners.and(holders_of(run.view, entry));
    Finding::ElectableHolders { holder, slot: entry.index, nodes, winners, is_tried }
}

/// The account of what the entry of a Raft node waits for. `safety` says whether it can be overwritten. Only if the
/// entry is stuck does its subject make experiments look for a fault.
fn account_for_pending_entry(
    run: &Run<'_>,
    facts: &Facts,
    node: NodeId,
    entry: &Slot,
    safety: Option<Finding>,
) -> Account {
    let slot = entry.index;
    let proposal = run.record.proposal_of(entry);
    let appended = proposal.map(|proposal| proposal.step);
    let safe = match safety {
        Some(Finding::Stated(Point::Safe, _)) => Some(true),
        Some(Finding::Possible { .. }) => Some(false),
        _ => None,
    };
    let headline = Finding::NotCommitted { node, entry: entry.clone(), safe };
    let mut account = Account::since_step(run, appended, Situation::Ordinary("uncommitted"), headline);
    // While a node leads, what its commit waits for matters more than the next election. But that a node votes against
    // an entry which it has always needs explaining.
    let holders = holders_of(run.view, entry);
    let has_holders_vote =
        matches!(&safety, Some(Finding::Possible { future, .. }) if !future.votes.and(holders).is_empty());
    account.opening.extend(safety);
    if run.lacks_leader() || has_holders_vote {
        account.add(first_fact!(facts, WinnersLog { .. }));
    }
    if run.lacks_leader() {
        account.add(first_fact!(facts, ElectableHolders { .. }));
    }

    // The leader that could commit it may be another node than the one in question.
    let leader = run.leaders().into_iter().map(|leader| leader.id).find(|leader| holders.contains(*leader));
    replicas::explain_commit_wait(run, facts, &mut account, leader.unwrap_or(node), slot);
    if leader.is_none() {
        account.add(facts.first_statement(&[Point::NoLeaderToCommit, Point::LeaderLacksEntry]));
    }
    let elected = leader.and_then(|leader| run.election_of(leader)).map(|win| win.step);
    if elected > appended {
        account.cite(elected);
    }
    account.cite(holders.iter().filter_map(|id| run.record.arrival_of_slot(id, slot)));

    // An entry on its usual way needs no cause, and one on a majority waits for a rule and not for a fault.
    let is_cut_off = leader.is_none_or(|leader| reach::find_minority(run.view, leader).is_some());
    let has_lost_copies = proposal.is_some_and(|proposal| !replicas::lost_copies(run, proposal).is_empty());
    let is_slow = run.is_notable(run.view.now.since(account.began.at));
    let is_on_majority = run.view.unmet_quorum(node, holders).is_none() && !facts.has_statement(Point::CopiesMissing);
    let is_stuck = (is_cut_off || has_lost_copies || is_slow) && !is_on_majority;
    if is_stuck {
        account.situation = Situation::Uncommitted(EntryName::of(entry));
        account.began = run.overdue_since(appended);
    }

    // The history comes last, since a lecture shows only the first sentences.
    if let Some(proposal) = proposal {
        explain_loss_of_proposer(run, &mut account, proposal, entry);
    }
    account
}

/// If the leader that appended an uncommitted entry has stopped leading, explains why the entry did not spread, how
/// that leader was lost, and who has taken over.
fn explain_loss_of_proposer(run: &Run<'_>, account: &mut Account, proposal: Proposal, entry: &Slot) -> Option<()> {
    let tenure = Tenure { leader: proposal.leader, steps: proposal.step..run.end() };
    replicas::explain_failed_replication(run, account, entry, run.record.step_ending(&tenure)?);
    timeouts::explain_crash(run, account, &tenure);
    timeouts::explain_resignation(run, account, &tenure);
    let win = run.record.latest_win().filter(|win| win.epoch > entry.epoch.number)?;
    account.add(election::describe_win(run, win));
    Some(())
}
