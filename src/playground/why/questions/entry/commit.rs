//! Explains how a Raft leader committed an entry, and how the entry outlasted the leaders before and after that.

use crate::playground::timeline::EventData;
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::finding::Commit;
use crate::playground::why::mechanisms::{
    cite, election, lost_terms, missed_entries, reach, replicas, serving, timeouts,
};
use crate::playground::why::subjects::overwrite;
use crate::playground::why::{Account, Finding, Quote, Run, Situation, StepIndex, Tenure};
use crate::protocol::Mechanism;
use crate::protocol::view::Slot;
use crate::types::NodeSet;

/// `None` unless the record shows the commit. The slot `is_forgotten` if no running node knows that it is committed.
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

    let view = run.view_after(step, Some(slot))?;
    let card = view.card(leader);
    let entry = card.slot(slot)?;
    let commit = Commit { step, leader, last, replicas: counted_replicas(run, card, last, step)? };
    let proposal = record.proposal_of(entry);

    let mut account = Account::since_step(run, Some(step), Situation::Ordinary("committed"), Finding::Committed(slot));
    account.cite(proposal.map(|proposal| proposal.step));
    let inherited = entry.epoch.number < card.epoch_number();
    if inherited {
        explain_survival(run, &mut account, entry, commit);
    }

    account.add(Finding::CommittedBy { commit, slot, inherited, event: Quote::of(run.step(step), event) });
    account.cite(commit.replicas.without(leader).iter().filter_map(|id| record.last_arrival(id, last, step)));
    if !inherited {
        account.add(reach::find_membership_change(run, &view, leader));
        explain_other_followers(run, &mut account, commit, entry);
    }
    // A leader commits from the start of the log if it has lost its commit index.
    if first == 1 {
        account.add(find_repeated_commit(run, commit, &view));
    }

    explain_skipped_retry(run, &mut account, slot);
    if matches!(safety, Some(Finding::Possible { .. })) {
        account.add_all(replicas::find_lost_replicas(run, slot, run.end()));
    }
    explain_successor(run, &mut account, entry, commit);
    if is_forgotten {
        explain_forgotten_commit(run, &mut account, slot);
    }
    if let Some(own) = proposal {
        overwrite::explain_failed_entry(run, &mut account, slot, Some(own.step));
    }
    account.add(safety);
    Some(account)
}

/// The nodes of which a leader knew that they had a slot on disk, when it committed that in a step. `leader` is its
/// card right afterward.
fn counted_replicas(run: &Run<'_>, leader: &NodeCard, slot: u64, step: StepIndex) -> Option<NodeSet> {
    // A commit that changes the members can make a leader forget followers, even the one whose reply has just come.
    let before = run.view_before(step, None)?;
    let peers = before.nodes.get(leader.id.index())?.node.peers.iter().chain(&leader.node.peers);
    let acknowledged = peers.filter(|peer| peer.matched >= slot).map(|peer| peer.node);
    let last_reply = run.step(step).sender().filter(|sender| leader.peer(*sender).is_none());
    let own = leader.node.durable.is_none_or(|durable| durable >= slot).then_some(leader.id);
    Some(acknowledged.chain(last_reply).chain(own).collect())
}

/// Explains how an entry outlasted its leader, until the one that has committed it took over.
fn explain_survival(run: &Run<'_>, account: &mut Account, entry: &Slot, commit: Commit) {
    let Some(win) = run.record.wins().rfind(|win| win.node == commit.leader && win.step <= commit.step) else {
        return;
    };
    account.cite([win.step]);
    if let Some(proposal) = run.record.proposal_of(entry) {
        replicas::explain_failed_replication(run, account, entry, win.step);
        let at_win = run.view_after(win.step, Some(entry.index));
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

/// Whether a leader that had lost its commit index goes through the whole log once more. `after` shows the cluster
/// right after that commit.
fn find_repeated_commit(run: &Run<'_>, Commit { step, leader, .. }: Commit, after: &DetailedView) -> Option<Finding> {
    let have_all_forgotten = after.nodes.iter().all(|card| card.id == leader || card.node.committed == 0);
    let last = run.view_before(step, None)?.committed;
    let has_restarted = run.record.last_restart(leader)? <= step;
    (have_all_forgotten && last > 0 && has_restarted).then_some(Finding::CommittedAgain { leader, last })
}

/// Explains if the entry has a retry that was not applied. If it is such a retry itself, that becomes the subject.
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

/// Explains how a committed entry has outlasted its leader.
fn explain_successor(run: &Run<'_>, account: &mut Account, entry: &Slot, Commit { step, leader, .. }: Commit) {
    let successor = run.record.wins().find(|win| win.step > step && win.predecessor == Some(leader));
    let tenure = Tenure { leader, steps: step..successor.map_or(run.end(), |win| win.step) };
    timeouts::explain_crash(run, account, &tenure);
    if let Some(win) = successor {
        lost_terms::explain_choice_of_winner(run, account, win);
        account.add_and_cite(win.step, election::describe_win_with_entry(run, win, entry));
    }
}

fn explain_forgotten_commit(run: &Run<'_>, account: &mut Account, slot: u64) {
    account.add(Finding::CommitUnknown(slot));
    cite::add_rule(run, account, &[Mechanism::Persistence]);
    if let Some(no_own_entry) = replicas::find_missing_own_entry(run) {
        account.add(no_own_entry);
        cite::add_rule(run, account, &[Mechanism::OwnEpoch]);
    }
}
