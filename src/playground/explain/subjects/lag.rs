//! A node lags behind the commits of the cluster, or a message to it does.

use super::no_leader;
use crate::playground::explain::mechanisms::{cite, faults, missed_entries, replicas, timing};
use crate::playground::explain::{Account, Facts, Finding, Run, Situation, StepIndex, first_fact, kind};
use crate::playground::view::NodeCard;
use crate::protocol::{Awaited, Mechanism, Point};
use crate::types::{MessageId, NodeId};

/// The account of a node that has not learned of the commits up to `slot`: since when, and why. `None` if it has, or if
/// the next messages of the leader will bring it up to date in time.
pub(crate) fn account_for_lag(run: &Run<'_>, facts: &Facts, card: &NodeCard, slot: u64) -> Option<Account> {
    let record = run.record;
    let node = card.id;
    // The node has the committed entries up to `stored`, and knows of the commits up to `known`. One that is down has
    // forgotten what is committed, so only its log shows how far it had come.
    let stored = missed_entries::last_stored_commit(run, card);
    let known = if card.up { card.node.committed } else { stored };
    let keeps_data = card.accepts_clients || card.node.store.is_some();
    let is_leader = run.latest_leader().is_some_and(|leader| leader.id == node);
    // Multi-Paxos can choose a slot beyond the commit index of the cluster.
    if !keeps_data || known >= slot.min(run.view.committed) || is_leader {
        return None;
    }

    let has_all_entries = stored >= run.view.committed;
    let held_back = if has_all_entries { None } else { find_held_back_message(run, node) };
    let is_overdue = run.overdue_since(record.commit_step(known + 1)).at < run.view.now;
    let awaits_slow_link = !has_all_entries && timing::find_slow_link(run, node).is_some();
    let stays_behind = is_overdue || held_back.is_some() || awaits_slow_link || cannot_catch_up(run, facts, card);
    if !stays_behind {
        return None;
    }

    // A node falls behind by missing a commit, or by losing what it had: its commit index in a crash, or its disk. A
    // new node is behind from its start.
    let missed = record.commit_step(if has_all_entries { known + 1 } else { stored + 1 });
    let lost_state = if has_all_entries {
        record.last_restart(node)
    } else {
        record.last_step_of(node.into(), run.end(), |step| step.loses_disk() || step.has(kind!(Started)))
    };
    let fell_behind = missed.max(lost_state);

    let headline = Finding::Behind { node, known, stored };
    let mut account = Account::new(Situation::Behind { node, slot, missed }, run.overdue_since(fell_behind), headline);
    account.cite(fell_behind);
    if has_all_entries && lost_state > missed {
        cite::add_rule(run, &mut account, Mechanism::Persistence);
    }
    if !has_all_entries && lost_state.is_none() {
        missed_entries::explain_missed_commit(run, &mut account, node, stored + 1);
    }
    if let Some(index) = held_back {
        account.add_all(cite::main_quotes(run, index, None));
        account.cite([index]);
    }
    if let Some(mechanism) = explain_lag(run, facts, &mut account, card) {
        cite::add_first_rule(run, &mut account, &[mechanism, Mechanism::Replication]);
    }
    Some(account)
}

/// Whether something keeps a follower from catching up soon: it has no leader in reach, waits for a slow disk or a
/// snapshot, is no member, or disagrees with the leader about the epoch or about its own log.
fn cannot_catch_up(run: &Run<'_>, facts: &Facts, card: &NodeCard) -> bool {
    let is_unreachable = run.latest_leader().is_none_or(|leader| run.is_unreachable(leader.id, card.id));
    let waits_for_disk = card.is_writing() && timing::find_slow_disk(run, card.id).is_some();
    let obstacle = first_fact!(
        facts,
        NotMember { .. } | LaterEpoch { .. } | SnapshotInTransit { .. } | Stated(Point::StaleMatchIndex, _)
    );
    is_unreachable || waits_for_disk || obstacle.is_some()
}

/// Explains why a node lags, by the first of the reasons below that applies. Returns the mechanism whose general rule
/// the caller should add, unless the reason includes its rule.
fn explain_lag(run: &Run<'_>, facts: &Facts, account: &mut Account, card: &NodeCard) -> Option<Mechanism> {
    let node = card.id;
    if let Some(not_member) = first_fact!(facts, NotMember { .. }) {
        missed_entries::explain_membership_change(run, account, node);
        account.add(not_member);
        return Some(Mechanism::Members);
    }
    let Some(leader) = run.latest_leader() else {
        account.add(no_leader::headline(run, None));
        return Some(Mechanism::Replication);
    };

    let lossy_links = first_fact!(facts, NetworkLossy(_), LinksLossy { .. });
    let link_fault = first_fact!(facts, CutOff { .. }, CannotHear { .. }, CannotSend { .. }).or(lossy_links.clone());
    let (finding, mechanism) = if !card.up {
        (None, Some(Mechanism::Replication))
    } else if let Some(paused) = [card, leader].into_iter().find(|card| card.paused) {
        (Some(Finding::paused(paused.id)), Some(Mechanism::Replication))
    } else if run.view.blocks(leader.id, node) {
        (link_fault, Some(Mechanism::Replication))
    } else if let Some(disagreement) = first_fact!(facts, LaterEpoch { .. }, Stated(Point::StaleMatchIndex, _)) {
        account.add(first_fact!(facts, DataLost { .. }));
        (Some(disagreement), None)
    } else if run.view.blocks(node, leader.id) {
        account.add(link_fault);
        (find_withheld_commit(run, card, leader), Some(Mechanism::Replies))
    } else if let Some(snapshots) = first_fact!(facts, SnapshotsOnly { .. }) {
        (Some(snapshots), Some(Mechanism::SnapshotLoop))
    } else if let Some(snapshot) = first_fact!(facts, SnapshotInTransit { .. }) {
        account.add(snapshot);
        (timing::find_slow_link(run, node), None)
    } else if leader.node.committed <= card.node.committed
        && let Some(no_own_entry) = replicas::find_missing_own_entry(run)
    {
        (Some(no_own_entry), Some(Mechanism::OwnEpoch))
    } else if let Some(entries) = find_entries_on_slow_link(run, card, leader) {
        account.add(timing::find_slow_link(run, node));
        (Some(entries), Some(Mechanism::Replication))
    } else if card.is_writing() {
        account.add(timing::find_slow_disk(run, node));
        account.add(first_fact!(facts, Writing(_)));
        (find_withheld_commit(run, card, leader), Some(Mechanism::WriteBeforeReply))
    } else {
        (lossy_links.or_else(|| timing::find_slow_link(run, node)), Some(Mechanism::Replication))
    };
    account.add(finding);
    mechanism
}

/// The message with committed entries that a follower lacks, if it is on its way over a slow link.
fn find_entries_on_slow_link(run: &Run<'_>, card: &NodeCard, leader: &NodeCard) -> Option<Finding> {
    let lacks_entries = card.node.last_slot < run.view.committed;
    if !lacks_entries || timing::find_slow_link(run, card.id).is_none() {
        return None;
    }
    let message = faults::awaited_message(run, leader.id, card.id, Awaited::LogUpTo(run.view.committed))?;
    (!message.held).then_some(Finding::InFlight { id: message.id, message: message.kind, due: message.arrives })
}

/// The finding that a follower has committed entries without knowing it, because a Raft leader's heartbeats raise its
/// commit index only as far as it has acknowledged.
fn find_withheld_commit(run: &Run<'_>, card: &NodeCard, leader: &NodeCard) -> Option<Finding> {
    let matched = leader.peer(card.id)?.matched;
    let is_withheld = (matched..missed_entries::last_stored_commit(run, card)).contains(&card.node.committed);
    let finding = Finding::CommitWithheld { leader: leader.id, node: card.id, matched };
    (is_withheld && run.elects_by_votes() && run.assumptions_hold()).then_some(finding)
}

/// The step in which the user has delayed or dropped a message to a node, since its log last grew.
fn find_held_back_message(run: &Run<'_>, node: NodeId) -> Option<StepIndex> {
    let last_change = run.record.last_slots.iter().rfind(|change| change.node == node).map(|change| change.step);
    run.record.last_step(|step| step.holds_back_message_to(node)).filter(|index| Some(*index) > last_change)
}

/// The account of a late AppendEntries: in this step, a node has just got entries that it had already, and kept the
/// later ones. `None` otherwise.
pub(crate) fn account_for_late_copy(run: &Run<'_>, index: StepIndex) -> Option<Account> {
    let record = run.record;
    let step = run.step(index);
    let node = step.late_copy_receiver?;
    // With a bug, the last entries can match although the one before them does not.
    if !record.is_still_current(index) || step.has(kind!(LogMismatch)) {
        return None;
    }
    let id = *step.arrived.first()?;
    let last = run.view_after(index)?.card(node).node.last_slot;
    let headline = Finding::LateCopy { node, from: id.from, last, at: step.at };
    let mut account = Account::since_step(run, Some(index), Situation::Ordinary("late-copy"), headline);
    cite::add_rule(run, &mut account, Mechanism::Conflict);

    let original = MessageId { copy: 0, ..id };
    let sent = record.sent_in(original, index).unwrap_or(index);
    let delays_or_duplicates = |index: &StepIndex| {
        let step = run.step(*index);
        step.is_intervention && step.has(kind!(MessageDelayed | MessageDuplicated))
    };
    account.cite([sent]);
    account.cite(record.arrival_of_slot(node, last));
    account.cite((sent..index).filter(delays_or_duplicates));
    Some(account)
}
