//! Tells how a Raft leader committed an entry, and how the entry outlasted the leaders before and after that.

use crate::playground::timeline::LoggedEvent;
use crate::playground::view::{DetailedView, NodeCard};
use crate::playground::why::finding::Commit;
use crate::playground::why::mechanisms::{cite, election, gaps, lost_terms, reach, replicas, serving, timeouts};
use crate::playground::why::subjects::overwrite;
use crate::playground::why::{Account, Finding, LeaderTerm, Quote, Run, Situation};
use crate::protocol::Mechanism;
use crate::protocol::view::Slot;
use crate::types::NodeSet;

/// `None` unless the record shows the commit. The slot `is_forgotten` if no running node knows that it is committed.
pub(super) fn account(run: &Run<'_>, slot: u64, is_forgotten: bool, safety: Option<Finding>) -> Option<Account> {
    let record = run.record;
    let event = record.commit_event(slot)?;
    let commits_it = |line: &&LoggedEvent| line.kind == "entries-committed" && line.number("last") >= slot;
    let line = run.event(event).lines.iter().find(commits_it)?;
    let leader = line.node()?;
    let last = line.number("last");
    let view = run.view_after(event, Some(slot))?;
    let card = view.card(leader);
    let entry = card.slot(slot)?;
    let commit = Commit { event, leader, last, replicas: counted_replicas(run, card, last, event)? };
    let proposal = record.proposal_of(entry);

    let mut account = Account::since(run, Some(event), Situation::Ordinary("committed"), Finding::Committed(slot));
    account.cite(proposal.map(|proposal| proposal.event));
    let inherited = entry.epoch.number < card.epoch_number();
    if inherited {
        tell_survival(run, &mut account, entry, commit);
    }

    account.tell(Finding::CommittedBy { commit, slot, inherited, line: Quote::of(run.event(event), line) });
    account.cite(commit.replicas.without(leader).iter().filter_map(|id| record.last_arrival(id, last, event)));
    if !inherited {
        account.tell(reach::members_in_force(run, &view, leader));
        tell_other_followers(run, &mut account, commit, entry);
    }
    if line.number("first") == 1 {
        account.tell(committed_again(run, commit, &view));
    }

    tell_skipped_retry(run, &mut account, slot);
    if matches!(safety, Some(Finding::Possible { .. })) {
        account.tell_all(replicas::lost_replicas(run, slot, run.end()));
    }
    tell_successor(run, &mut account, entry, commit);
    if is_forgotten {
        tell_forgotten_commit(run, &mut account, slot);
    }
    if let Some(own) = proposal {
        overwrite::tell_failed_entry(run, &mut account, slot, Some(own.event));
    }
    account.tell(safety);
    Some(account)
}

/// The nodes of which a leader knew that they had a slot on disk, when it committed that in an event. `leader` is its
/// card right afterward.
fn counted_replicas(run: &Run<'_>, leader: &NodeCard, slot: u64, event: usize) -> Option<NodeSet> {
    // A commit that changes the members can make a leader forget followers, even the one whose reply has just come.
    let before = run.view_before(event, None)?;
    let peers = before.nodes.get(leader.id.index())?.node.peers.iter().chain(&leader.node.peers);
    let acknowledged = peers.filter(|peer| peer.matched >= slot).map(|peer| peer.node);
    let last_reply = run.event(event).sender().filter(|sender| leader.peer(*sender).is_none());
    let own = leader.node.durable.is_none_or(|durable| durable >= slot).then_some(leader.id);
    Some(acknowledged.chain(last_reply).chain(own).collect())
}

/// Tells how an entry outlasted its leader, until the one that has committed it took over.
fn tell_survival(run: &Run<'_>, account: &mut Account, entry: &Slot, commit: Commit) {
    let Some(won) = run.record.wins().rfind(|won| won.node == commit.leader && won.event <= commit.event) else {
        return;
    };
    account.cite([won.event]);
    if let Some(proposal) = run.record.proposal_of(entry) {
        replicas::tell_failed_replication(run, account, entry, won.event);
        let at_win = run.view_after(won.event, Some(entry.index));
        account.tell(at_win.map(|view| replicas::past_holders(&view, won.node, entry)));
        let term = proposal.term_until(won.event);
        timeouts::tell_crash(run, account, &term);
        timeouts::tell_resignation(run, account, &term);
    }
    lost_terms::tell_choice_of_winner(run, account, won);
    account.tell(election::win_regarding(run, won, entry));
}

/// Tells which followers could not help with a commit, and which of the others were slow to.
fn tell_other_followers(run: &Run<'_>, account: &mut Account, commit: Commit, entry: &Slot) {
    if let Some(proposal) = run.record.proposal_of(entry) {
        replicas::tell_lost_copies(run, account, proposal, entry.index);
        if let Some(slow) = replicas::SlowCommit::of(run, proposal, entry.index) {
            replicas::tell_slow_commit(run, account, slow);
        }
    }
    for node in run.all_nodes().minus(commit.replicas).iter() {
        gaps::tell_absence(run, account, node, entry.index);
    }
}

/// Whether a leader that had lost its commit index goes through the whole log once more. `after` shows the cluster
/// right after that commit.
fn committed_again(run: &Run<'_>, Commit { event, leader, .. }: Commit, after: &DetailedView) -> Option<Finding> {
    let have_all_forgotten = after.nodes.iter().all(|card| card.id == leader || card.node.committed == 0);
    let last = run.view_before(event, None)?.committed;
    let has_restarted = run.record.last_restart(leader)? <= event;
    (have_all_forgotten && last > 0 && has_restarted).then_some(Finding::CommittedAgain { leader, last })
}

/// Tells if the entry has a retry that was not applied. If it is such a retry itself, that becomes the subject.
fn tell_skipped_retry(run: &Run<'_>, account: &mut Account, slot: u64) {
    let Some(retry) = serving::skipped_retries(run).find(|retry| retry.first == slot || retry.slot == slot) else {
        return;
    };
    account.cite([retry.event]);
    if retry.slot == slot {
        account.situation = Situation::Ordinary("retry-skipped");
        account.began = run.record.stamp(Some(retry.event));
        if let Some(finding) = retry.finding(run) {
            account.opening.insert(0, finding);
        }
    } else {
        account.tell(retry.finding(run));
    }
}

/// Tells how a committed entry has outlasted its leader.
fn tell_successor(run: &Run<'_>, account: &mut Account, entry: &Slot, Commit { event, leader, .. }: Commit) {
    let successor = run.record.wins().find(|won| won.event > event && won.predecessor == Some(leader));
    let term = LeaderTerm { leader, events: event..successor.map_or(run.end(), |won| won.event) };
    timeouts::tell_crash(run, account, &term);
    if let Some(won) = successor {
        lost_terms::tell_choice_of_winner(run, account, won);
        account.tell_of(won.event, election::win_regarding(run, won, entry));
    }
}

fn tell_forgotten_commit(run: &Run<'_>, account: &mut Account, slot: u64) {
    account.tell(Finding::CommitUnknown(slot));
    cite::tell_rule(run, account, &[Mechanism::Persistence]);
    if let Some(no_own_entry) = replicas::no_own_entry(run) {
        account.tell(no_own_entry);
        cite::tell_rule(run, account, &[Mechanism::OwnEpoch]);
    }
}
