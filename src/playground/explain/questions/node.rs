//! `node n3`: why does this node have its role, or why does it lag?

use crate::playground::explain::mechanisms::{
    cite, election, faults, missed_entries, other_protocols, progress, timeouts,
};
use crate::playground::explain::subjects::{challenge, lag, leader, no_leader, overwrite, takeover};
use crate::playground::explain::{Account, Diagnosis, Facts, Finding, Run, Situation, kind};
use crate::playground::outcomes::Outcome;
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::playground::view::NodeCard;
use crate::protocol::Mechanism;
use crate::protocol::view::Tally;
use crate::types::{NodeId, NodeSet};

/// Notes the facts about a node, and chooses the account by its role.
pub(super) fn diagnose(run: &Run<'_>, card: &NodeCard) -> Diagnosis {
    let facts = facts_about(run, card);
    let account = match run.latest_leader() {
        Some(leader) if leader.id == card.id => leader::account_for_leader(run, &facts, leader),
        Some(leader) if card.is_leader() => Some(leader::account_for_two_leaders(run, card, leader)),
        None if run.has_leaders() && card.is_running() => Some(account_for_leaderless_node(run, &facts, card)),
        _ => account_for_follower(run, &facts, card),
    };
    let mut diagnosis = Diagnosis::new(run, account, facts);
    explain_last_intervention(run, &mut diagnosis.account, card.id);
    diagnosis
}

/// If the user has just restarted or resumed a node, or made it take a snapshot, adds that to the opening of an account
/// that has no problem to report. The web app asks about the node after such an action, so the answer has to mention
/// it.
fn explain_last_intervention(run: &Run<'_>, account: &mut Account, node: NodeId) -> Option<()> {
    let index = run.record.last_step(|step| step.is_intervention)?;
    let step = run.step(index);
    let event = [kind!(SnapshotTaken), kind!(Restarted), kind!(Resumed)]
        .into_iter()
        .find_map(|kind| step.event_of(node, kind))?;

    let quote = Finding::quote(step, event);
    let is_included = account.leading_facts.contains(&quote) || account.mechanism.contains(&quote);
    if !is_included && run.record.is_still_current(index) && matches!(account.situation, Situation::Ordinary(_)) {
        account.opening.push(quote);
        account.cite([index]);
    }
    Some(())
}

/// A node's role and the step that last changed it, followed by whatever hinders the node.
pub(super) fn facts_about(run: &Run<'_>, card: &NodeCard) -> Facts {
    let node = card.id;
    let mut facts = Facts::default();
    note_role(run, &mut facts, card);
    let change = run.record.last_step_of(node.into(), run.end(), |step| step.changes_election_of(node.into()));
    match change {
        Some(index) => cite::note_events_at(run, &mut facts, index, node.into()),
        None => cite::note_unrecorded(run, &mut facts),
    }

    let other_leader = run.latest_leader().filter(|leader| leader.id != node);
    if card.is_leader() {
        facts.add(other_leader.map(|leader| Finding::OtherLeader { stale: node, leader: leader.id }));
        progress::note_stall(run, &mut facts, card);
    } else {
        facts.add(progress::find_non_member(run, node));
        if card.up {
            facts.add(other_leader.and_then(|leader| progress::find_later_epoch(card, leader)));
        }
        progress::note_snapshots(run, &mut facts, node);
        faults::note_writing(run, &mut facts, NodeSet::only(node));
    }

    faults::note_own_faults(run, &mut facts, node);
    faults::note_lost_data(run, &mut facts, node);
    if run.lacks_leader() {
        progress::note_no_leader(run, &mut facts);
    }
    if let Some(index) = change {
        cite::note_rules_of_step(run, &mut facts, index);
    }
    facts
}

/// Notes a node's role and the leader that it follows. For a candidate, notes its votes and what keeps it from getting
/// more.
fn note_role(run: &Run<'_>, facts: &mut Facts, card: &NodeCard) {
    let node = card.id;
    if !card.up {
        return faults::note_stopped(run, facts, NodeSet::only(node));
    }
    facts.add(Finding::Role(node));
    faults::note_stopped(run, facts, NodeSet::only(node));
    facts.add_all(other_protocols::find_blocked_nodes(run, NodeSet::only(node)));
    facts.add_all(other_protocols::find_missing_writes(run, node));
    facts.add(find_followed_leader(card));
    if let Some(tally) = &card.node.tally {
        let Tally { voters, granted, refused, .. } = *tally;
        facts.add(Finding::Tally { node, voters, granted: granted.and(voters), refused: refused.and(voters) });
        faults::note_own_faults(run, facts, node);
    }
}

fn find_followed_leader(card: &NodeCard) -> Option<Finding> {
    let leader = card.node.leader.filter(|leader| card.up && *leader != card.id)?;
    Some(Finding::Follows { node: card.id, leader })
}

/// The account of why no node leads, with the role of this one. It adds if the node has all committed entries, but has
/// lost its commit index in a restart.
fn account_for_leaderless_node(run: &Run<'_>, facts: &Facts, card: &NodeCard) -> Account {
    let node = card.id;
    let mut account = no_leader::account_for_no_leader(run, facts);
    account.opening.push(Finding::Role(node));

    let known = card.node.committed;
    let committed = run.view.committed;
    let has_forgotten = run.elects_by_votes() && card.knows_no_commit_in_log() && known < committed;
    if has_forgotten
        && missed_entries::last_stored_commit(run, card) >= committed
        && let Some(restart) = run.record.last_restart(node)
    {
        account.opening.push(Finding::Behind { node, known, stored: committed });
        cite::add_rule(run, &mut account, Mechanism::Persistence);
        account.cite([restart]);
    }
    account
}

/// The most important subject about a node that does not lead. `None` if there is nothing special about it.
fn account_for_follower(run: &Run<'_>, facts: &Facts, card: &NodeCard) -> Option<Account> {
    let node = card.id;
    // Of these two, the more recent one is the subject.
    let catch_up_or_late_copy = || {
        let late_copy = run.record.last_step(|step| step.late_copy_receiver == Some(node));
        let accounts =
            [account_for_catch_up(run, node), late_copy.and_then(|index| lag::account_for_late_copy(run, index))];
        accounts.into_iter().flatten().max_by_key(|account| account.began.steps)
    };
    challenge::account_for_challenge(run, facts, card)
        .or_else(|| overwrite::account_for_overwrite(run, node, None))
        .or_else(|| lag::account_for_lag(run, facts, card, run.view.committed))
        .or_else(catch_up_or_late_copy)
        .or_else(|| account_for_lost_election(run, card))
        .or_else(|| account_for_pre_votes(run, card))
        .or_else(|| account_for_role(run, facts, card))
}

/// The account of a node that has just stored the last of the entries that it had missed: why it missed them, and how
/// the leader repaired its log. `None` if it has not just caught up.
fn account_for_catch_up(run: &Run<'_>, node: NodeId) -> Option<Account> {
    let record = run.record;
    let (index, stored) = record.last_event_of(node, kind!(EntriesStored), run.end())?;
    if !record.is_still_current(index) {
        return None;
    }
    let view = run.view_of_slot_after(index, first_stored_slot(stored)?)?;
    let Outcome::LogRepaired { leader, mut first, last, .. } = Outcome::of_event(stored, &view, &view)? else {
        return None;
    };

    // The entries can have come in several messages or in a snapshot, so look at all since the user last acted.
    let intervention = record.steps[..index].iter().rposition(|step| step.is_intervention);
    let since = intervention.unwrap_or(0);
    let steps_with = |kind| record.steps_with(node, kind, since..index + 1);
    for step in steps_with(kind!(EntriesStored)) {
        first = first.min(first_stored_slot(run.step(step).event_of(node, kind!(EntriesStored))?)?);
    }
    if let Some(&installed) = steps_with(kind!(SnapshotInstalled)).first() {
        first = first.min(run.view_before(installed)?.card(node).node.last_slot + 1);
    }

    let missed = record.commit_step(first);
    let headline = Finding::CaughtUp { node, leader, first, last, at: run.step(index).at };
    let mut account = Account::since_step(run, Some(index), Situation::CaughtUp { node, missed }, headline);
    account.cite(intervention);
    let has_needed_snapshot = missed_entries::explain_snapshot(run, &mut account, node, since..run.end()).is_some();
    if has_needed_snapshot {
        return Some(account);
    }
    missed_entries::explain_missed_commit(run, &mut account, node, first);
    if let Some(win) = record.takeover_lost_by(node).filter(|win| missed < Some(win.step)) {
        election::explain_election_briefly(run, &mut account, win);
    }

    if let Some(&rejected) = steps_with(kind!(LogMismatch)).first() {
        let mismatch = run.step(rejected).event_of(node, kind!(LogMismatch))?;
        account.add_and_cite(rejected, Finding::quote(run.step(rejected), mismatch));
        cite::add_rule(run, &mut account, Mechanism::LogRepair);
    } else {
        cite::add_rule(run, &mut account, Mechanism::Resend);
    }
    Some(account)
}

fn first_stored_slot(event: &LoggedEvent) -> Option<u64> {
    let EventData::EntriesStored { first, .. } = event.data else { return None };
    Some(first)
}

/// The account of the last takeover, if that is why a node is a follower: it was the leader before, or a losing
/// candidate.
fn account_for_lost_election(run: &Run<'_>, card: &NodeCard) -> Option<Account> {
    let node = card.id;
    let takeovers = takeover::last_takeovers(run);
    let last = takeovers.last()?;
    let stopped_leading = run.record.last_step(|step| step.ex_leader == Some(node));
    let has_stepped_down = last.predecessor == Some(node) && run.record.last_restart(node) < stopped_leading;
    let has_lost = has_stepped_down || run.record.takeover_lost_by(node).is_some();
    if !card.up || !has_lost {
        return None;
    }
    let mut account = takeover::account_for_takeovers(run, &takeovers)?;
    account.opening.push(Finding::Role(node));
    takeover::explain_late_step_down(run, &mut account, last);
    Some(account)
}

/// The account of a node that has just returned to its leader, after pre-votes that have changed nothing. `None`
/// otherwise.
fn account_for_pre_votes(run: &Run<'_>, card: &NodeCard) -> Option<Account> {
    let record = run.record;
    let node = card.id;
    let (returned, _) = record.last_event_of(node, kind!(LeaderRecognized), run.end())?;
    let (first, headline) =
        challenge::find_failed_pre_votes(run, node, record.first_step_since_following(node, returned)..returned)?;
    let has_had_election = record.first_election_start(node, first.step..run.end()).is_some();
    let has_new_leader = record.latest_win().is_some_and(|win| win.step > first.step);
    if has_had_election || has_new_leader || !record.is_still_current(returned) {
        return None;
    }

    let mut account = Account::new(Situation::Ordinary("pre-vote"), record.stamp(Some(first.step)), headline);
    account.cite([returned, first.step]);
    account.cite(record.last_step(|step| step.is_intervention));
    timeouts::explain_timeout_under_leader(run, &mut account, first);
    challenge::explain_refusals(run, &mut account, first);
    account.add(find_followed_leader(card));
    cite::add_rule(run, &mut account, Mechanism::PreVote);
    Some(account)
}

/// The account of a node that owes its role to a membership change, or its state to a snapshot. `None` otherwise.
fn account_for_role(run: &Run<'_>, facts: &Facts, card: &NodeCard) -> Option<Account> {
    let mut account = Account::from_facts(run, "state", facts);
    account.leading_facts.clear();
    missed_entries::explain_membership_change(run, &mut account, card.id);
    account.add(progress::find_non_member(run, card.id));
    if card.node.learners.contains(card.id) {
        cite::add_rule(run, &mut account, Mechanism::Learner);
    }
    missed_entries::explain_snapshot(run, &mut account, card.id, 0..run.end());
    (!account.mechanism.is_empty()).then_some(account)
}
