//! Explains how a Raft leader committed an entry, and how the entry outlasted the leaders before and after that.

use crate::playground::explain::finding::Commit;
use crate::playground::explain::mechanisms::{
    cite, election, lost_terms, missed_entries, reach, replicas, serving, timeouts,
};
use crate::playground::explain::subjects::overwrite;
use crate::playground::explain::{Account, Finding, Quote, Run, Situation, StepIndex, Tenure};
use crate::playground::timeline::EventData;
use crate::playground::view::lookup::holders_of;
use crate::playground::view::{DetailedView, NodeCard};
use crate::protocol::Mechanism;
use crate::protocol::view::Slot;
use crate::types::{NodeId, NodeSet};

/// The account of how a slot was committed, and of what has become of it since. It ends with `safety`, which says
/// whether the entry can be overwritten. The slot `is_forgotten` if no running node knows that it is committed. `None`
/// unless the record shows a Raft leader committing it.
pub(super) fn account_for_commit(
    run: &Run<'_>,
    slot: u64,
    is_forgotten: bool,
    safety: Option<Finding>,
) -> Option<Account> {
    let record = run.record;
    let step = record.commit_step(slot)?;
    let (event, first, last) = run.step(step).events.iter().find_map(|event| match event.data {
        EventData::EntriesCommitted { first, last, .. } if last >= slot => Some((event, first, last)),
        _ => None,
    })?;
    let leader = event.node()?;

    let view = run.view_of_slot_after(step, slot)?;
    let card = view.card(leader);
    let entry = card.slot(slot)?;
    let mut replicas = counted_replicas(run, card, last, step)?;
    // With a bug or after a wipe, a leader can count replicas that do not exist.
    if !run.assumptions_hold() {
        replicas = replicas.and(replicas_on_disk(&view, entry, last)).nonempty()?;
    }
    let is_own_term = run.assumptions_hold()
        || run.view_of_slot_after(step, last)?.card(leader).slot(last)?.epoch.number == card.epoch_number();
    let commit = Commit { step, leader, last, is_own_term, replicas };
    let proposal = record.proposal_of(entry);

    let mut account = Account::since_step(run, Some(step), Situation::Ordinary("committed"), Finding::Committed(slot));
    account.cite(proposal.map(|proposal| proposal.step));
    let inherited = entry.epoch.number < card.epoch_number();
    if inherited {
        explain_survival(run, &mut account, entry, commit);
    }

    account.add(Finding::CommittedBy { commit, slot, inherited, event: Quote::of(run.step(step), event) });
    account.cite(commit.replicas.without(leader).iter().filter_map(|id| record.arrival_of_slot_before(id, last, step)));
    if !inherited {
        account.add(reach::find_membership_change(run, &view, leader));
        explain_other_followers(run, &mut account, commit, entry);
    }
    // A leader commits from the start of the log if it has lost its commit index.
    if first == 1 {
        account.add(find_repeated_commit(run, commit, &view));
    }

    explain_skipped_retry(run, &mut account, slot);
    let can_be_overwritten = matches!(safety, Some(Finding::Possible { .. }));
    if can_be_overwritten {
        account.add_all(replicas::find_lost_replicas(run, slot, run.end()));
    }
    explain_successor(run, &mut account, entry, commit);
    if is_forgotten {
        explain_forgotten_commit(run, &mut account, slot);
    }
    if let Some(proposal) = proposal {
        overwrite::explain_failed_entry(run, &mut account, slot, Some(proposal.step));
    }
    account.add(safety);
    Some(account)
}

/// The nodes that a leader counted as having a slot on disk, when it committed that slot in this step. `leader` shows
/// it right afterward.
fn counted_replicas(run: &Run<'_>, leader: &NodeCard, slot: u64, step: StepIndex) -> Option<NodeSet> {
    // A commit that changes the members can make a leader forget followers, even the one whose reply has just come.
    let before = run.view_before(step)?;
    let peers = before.nodes.get(leader.id.index())?.node.peers.iter().chain(&leader.node.peers);
    let acknowledged = peers.filter(|peer| peer.matched >= slot).map(|peer| peer.node);
    let is_forgotten = |id: &NodeId| before.card(leader.id).peer(*id).is_some() && leader.peer(*id).is_none();
    let last_reply = run.step(step).sender().filter(is_forgotten);
    let own = leader.node.durable.is_none_or(|durable| durable >= slot).then_some(leader.id);
    Some(acknowledged.chain(last_reply).chain(own).collect())
}

/// The nodes that have an entry, and their logs on disk up to the slot `last`.
fn replicas_on_disk(view: &DetailedView, entry: &Slot, last: u64) -> NodeSet {
    let has_entry = |card: &NodeCard| holders_of(view, entry).contains(card.id) || card.node.first_slot > entry.index;
    let is_written = |card: &NodeCard| card.node.durable.unwrap_or(card.node.last_slot) >= last;
    view.nodes.iter().filter(|card| has_entry(card) && is_written(card)).map(|card| card.id).collect()
}

/// Explains how an entry outlasted the leader that appended it, up to the election of the leader that has committed it.
fn explain_survival(run: &Run<'_>, account: &mut Account, entry: &Slot, commit: Commit) {
    let Some(win) = run.record.wins().rfind(|win| win.node == commit.leader && win.step <= commit.step) else {
        return;
    };
    account.cite([win.step]);
    if let Some(proposal) = run.record.proposal_of(entry) {
        replicas::explain_failed_replication(run, account, entry, win.step);
        let at_win = run.view_of_slot_after(win.step, entry.index);
        account.add(at_win.map(|view| replicas::describe_past_holders(&view, win.node, entry)));
        let tenure = proposal.tenure_until(win.step);
        timeouts::explain_crash(run, account, &tenure);
        timeouts::explain_resignation(run, account, &tenure);
    }
    lost_terms::explain_choice_of_winner(run, account, win);
    account.add(election::describe_win_with_entry(run, win, entry));
}

/// Explains which followers could not help with a commit, and which of the others were slow to.
fn explain_other_followers(run: &Run<'_>, account: &mut Account, commit: Commit, entry: &Slot) {
    if let Some(proposal) = run.record.proposal_of(entry) {
        replicas::explain_lost_copies(run, account, proposal, entry.index);
        if let Some(slow) = replicas::SlowCommit::of(run, proposal, entry.index) {
            replicas::explain_slow_commit(run, account, slow);
        }
    }
    for node in run.all_nodes().minus(commit.replicas).iter() {
        missed_entries::explain_absence(run, account, node, entry.index);
    }
}

/// The finding that a leader had lost its commit index in a restart, and so commits the whole log once more. `after`
/// shows the cluster right after that commit.
fn find_repeated_commit(run: &Run<'_>, Commit { step, leader, .. }: Commit, after: &DetailedView) -> Option<Finding> {
    let have_all_forgotten = after.nodes.iter().all(|card| card.id == leader || card.node.committed == 0);
    let last = run.view_before(step)?.committed;
    let mut earlier_changes = run.record.commits.iter().filter(|change| change.step < step);
    let has_lost_index = earlier_changes.any(|change| change.node == leader && change.to < change.from);
    (have_all_forgotten && last > 0 && has_lost_index).then_some(Finding::CommittedAgain { leader, last })
}

/// If a request was appended twice and one of its entries is in this slot, explains that the second was skipped. If
/// this slot has the second one, that becomes the subject.
fn explain_skipped_retry(run: &Run<'_>, account: &mut Account, slot: u64) {
    let Some(retry) = serving::skipped_retries(run).find(|retry| retry.first == slot || retry.slot == slot) else {
        return;
    };
    account.cite([retry.step]);
    if retry.slot == slot {
        account.situation = Situation::Ordinary("retry-skipped");
        account.began = run.record.stamp(Some(retry.step));
        if let Some(finding) = retry.finding(run) {
            account.opening.insert(0, finding);
        }
    } else {
        account.add(retry.finding(run));
    }
}

/// Explains how a committed entry has outlasted its leader: whether that crashed, and whether the next leader had the
/// entry.
fn explain_successor(run: &Run<'_>, account: &mut Account, entry: &Slot, Commit { step, leader, .. }: Commit) {
    let successor = run.record.wins().find(|win| win.step > step && win.predecessor == Some(leader));
    let tenure = Tenure { leader, steps: step..successor.map_or(run.end(), |win| win.step) };
    timeouts::explain_crash(run, account, &tenure);
    if let Some(win) = successor {
        lost_terms::explain_choice_of_winner(run, account, win);
        account.add_and_cite(win.step, election::describe_win_with_entry(run, win, entry));
    }
}

/// Explains why no running node knows that a slot is committed: the commit index is not persistent, and a new leader
/// needs an entry of its own to restore it.
fn explain_forgotten_commit(run: &Run<'_>, account: &mut Account, slot: u64) {
    account.add(Finding::CommitUnknown(slot));
    cite::add_rule(run, account, Mechanism::Persistence);
    if let Some(no_own_entry) = replicas::find_missing_own_entry(run) {
        account.add(no_own_entry);
        cite::add_rule(run, account, Mechanism::OwnEpoch);
    }
}
