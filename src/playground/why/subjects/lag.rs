//! A node lags behind the commits of the cluster, or a message to it does.

use super::no_leader;
use crate::playground::view::NodeCard;
use crate::playground::why::mechanisms::{cite, faults, missed_entries, replicas, timing};
use crate::playground::why::{Account, Facts, Finding, Run, Situation, StepIndex, StepRecord, first_fact, kind};
use crate::protocol::{Awaited, Mechanism, Point};
use crate::types::{MessageId, NodeId};

/// `None` unless a node has not learned of the commits up to `slot`, and the next messages of the leader would not
/// bring it up to date in time.
pub(crate) fn account_for_lag(run: &Run<'_>, facts: &Facts, card: &NodeCard, slot: u64) -> Option<Account> {
    let record = run.record;
    let node = card.id;
    let leader = run.latest_leader();
    let keeps_data = card.accepts_clients || card.node.store.is_some();
    let stored = missed_entries::last_stored_commit(run, card);
    // A node that is down has forgotten what is committed, so only its log shows how far it had come.
    let known = if card.up { card.node.committed } else { stored };
    if !keeps_data || known >= slot || leader.is_some_and(|leader| leader.id == node) {
        return None;
    }

    let has_all_entries = stored >= run.view.committed;
    let is_overdue = run.overdue_since(record.commit_step(known + 1)).at < run.view.now;
    let is_unreachable = leader.is_none_or(|leader| run.is_unreachable(leader.id, node));
    let held_back = if has_all_entries { None } else { find_held_back_message(run, node) };
    let is_slow = held_back.is_some() || (!has_all_entries && timing::find_slow_link(run, node).is_some());
    let waits_for_disk = card.unflushed > 0 && timing::find_slow_disk(run, node).is_some();
    let obstacle = first_fact!(
        facts,
        NotMember { .. } | LaterEpoch { .. } | SnapshotInTransit { .. } | Stated(Point::StaleMatchIndex, _)
    );
    if !is_overdue && !is_unreachable && !is_slow && !waits_for_disk && obstacle.is_none() {
        return None;
    }

    // A node can also fall behind by losing what it had: its commit index in a crash, or its disk. A new node is behind
    // from its start.
    let missed = record.commit_step(if has_all_entries { known } else { stored } + 1);
    let loses_log = |step: &StepRecord| step.loses_disk() || step.has(kind!(Started));
    let setback = if has_all_entries {
        record.last_restart(node)
    } else {
        record.last_step_of(node.into(), run.end(), loses_log)
    };

    let began = run.overdue_since(missed.max(setback));
    let mut account =
        Account::new(Situation::Behind { node, slot, missed }, began, Finding::Behind { node, known, stored });
    account.cite(missed.max(setback));
    if has_all_entries && setback > missed {
        cite::add_rule(run, &mut account, &[Mechanism::Persistence]);
    }
    if !has_all_entries && setback.is_none() {
        missed_entries::explain_missed_commit(run, &mut account, node, stored + 1);
    }
    if let Some(index) = held_back {
        account.add_all(cite::main_quotes(run, index, None));
        account.cite([index]);
    }
    if let Some(mechanism) = explain_lag(run, facts, &mut account, card) {
        cite::add_rule(run, &mut account, &[mechanism, Mechanism::Replication]);
    }
    Some(account)
}

/// Explains the most basic reason why a node lags. Returns the rule behind it, unless the reason includes that.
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
    } else if card.unflushed > 0 {
        account.add(timing::find_slow_disk(run, node));
        account.add(first_fact!(facts, Writing(_)));
        (find_withheld_commit(run, card, leader), Some(Mechanism::WriteBeforeReply))
    } else {
        (lossy_links.or_else(|| timing::find_slow_link(run, node)), Some(Mechanism::Replication))
    };
    account.add(finding);
    mechanism
}

/// Whether committed entries that a follower lacks are on their way over a slow link. Its disk cannot delay those.
fn find_entries_on_slow_link(run: &Run<'_>, card: &NodeCard, leader: &NodeCard) -> Option<Finding> {
    timing::find_slow_link(run, card.id).filter(|_| card.node.last_slot < run.view.committed)?;
    let message = faults::awaited_message(run, leader.id, card.id, Awaited::LogUpTo(run.view.committed))?;
    (!message.held).then_some(Finding::InFlight { id: message.id, message: message.kind, due: message.arrives })
}

/// Whether a follower has entries whose commit the leader's heartbeats do not tell it.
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

/// `None` unless a node got entries in this step that it had already, and kept the later ones.
pub(crate) fn account_for_late_copy(run: &Run<'_>, index: StepIndex) -> Option<Account> {
    let record = run.record;
    let step = run.step(index);
    let node = step.late_copy_receiver.filter(|_| record.is_still_current(index))?;
    let id = *step.arrived.first()?;
    let last = run.view_after(index, None)?.card(node).node.last_slot;
    let headline = Finding::LateCopy { node, from: id.from, last, at: step.at };
    let mut account = Account::since_step(run, Some(index), Situation::Ordinary("late-copy"), headline);
    cite::add_rule(run, &mut account, &[Mechanism::Conflict]);

    let sent = record.sent_in(MessageId { copy: 0, ..id }, index).unwrap_or(index);
    let holds_back = |index: &StepIndex| {
        let step = run.step(*index);
        step.is_intervention && step.has(kind!(MessageDelayed | MessageDuplicated))
    };
    account.cite([sent]);
    account.cite(record.arrival_of_slot(node, last));
    account.cite((sent..index).filter(holds_back));
    Some(account)
}
