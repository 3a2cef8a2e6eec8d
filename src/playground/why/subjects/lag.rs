//! A node lags behind the commits of the cluster, or a message to it does.

use super::no_leader;
use crate::playground::view::NodeCard;
use crate::playground::why::mechanisms::{cite, faults, gaps, replicas, timing};
use crate::playground::why::{Account, Event, Facts, Finding, Run, Situation, find};
use crate::protocol::{Awaited, Mechanism, Point};
use crate::types::{MessageId, NodeId};

/// `None` unless a node has not learned of the commits up to `slot`, and the next messages of the leader would not
/// bring it up to date in time.
pub(crate) fn account(run: &Run<'_>, facts: &Facts, card: &NodeCard, slot: u64) -> Option<Account> {
    let record = run.record;
    let node = card.id;
    let leader = run.latest_leader();
    let keeps_data = card.accepts_clients || card.node.store.is_some();
    let stored = gaps::stored_commits(run, card);
    // A node that is down has forgotten what is committed, so only its log shows how far it had come.
    let known = if card.up { card.node.committed } else { stored };
    if !keeps_data || known >= slot || leader.is_some_and(|leader| leader.id == node) {
        return None;
    }

    let has_all_entries = stored >= run.view.committed;
    let is_overdue = run.overdue_since(record.commit_event(known + 1)).at < run.view.now;
    let is_unreachable = leader.is_none_or(|leader| run.is_unreachable(leader.id, node));
    let held_back = if has_all_entries { None } else { held_back_message(run, node) };
    let is_slow = held_back.is_some() || (!has_all_entries && timing::slow_link(run, node).is_some());
    let waits_for_disk = card.unflushed > 0 && timing::slow_disk(run, node).is_some();
    let hindrance = find!(
        facts,
        NotMember { .. } | LaterEpoch { .. } | SnapshotInTransit { .. } | Stated(Point::StaleMatchIndex, _)
    );
    if !is_overdue && !is_unreachable && !is_slow && !waits_for_disk && hindrance.is_none() {
        return None;
    }

    // A node can also fall behind by losing what it had: its commit index in a crash, or its disk. A new node is behind
    // from its start.
    let missed = record.commit_event(if has_all_entries { known } else { stored } + 1);
    let loses_log = |event: &Event| event.loses_disk() || event.has("started");
    let setback = if has_all_entries {
        record.last_restart(node)
    } else {
        record.last_event_of(node.into(), run.end(), loses_log)
    };

    let began = run.overdue_since(missed.max(setback));
    let mut account =
        Account::new(Situation::Behind { node, slot, missed }, began, Finding::Behind { node, known, stored });
    account.cite(missed.max(setback));
    if has_all_entries && setback > missed {
        cite::tell_rule(run, &mut account, &[Mechanism::Persistence]);
    }
    if !has_all_entries && setback.is_none() {
        gaps::tell_gap(run, &mut account, node, stored + 1);
    }
    if let Some(index) = held_back {
        account.tell_all(cite::main_quotes(run, index, None));
        account.cite([index]);
    }
    if let Some(mechanism) = tell_hindrance(run, facts, &mut account, card) {
        cite::tell_rule(run, &mut account, &[mechanism, Mechanism::Replication]);
    }
    Some(account)
}

/// Tells the most basic reason why a node lags. Returns the rule behind it, unless the reason includes that.
fn tell_hindrance(run: &Run<'_>, facts: &Facts, account: &mut Account, card: &NodeCard) -> Option<Mechanism> {
    let node = card.id;
    if let Some(not_member) = find!(facts, NotMember { .. }) {
        gaps::tell_membership_change(run, account, node);
        account.tell(not_member);
        return Some(Mechanism::Members);
    }
    let Some(leader) = run.latest_leader() else {
        account.tell(no_leader::headline(run, None));
        return Some(Mechanism::Replication);
    };

    let lossy_links = find!(facts, NetworkLossy(_), LinksLossy { .. });
    let link_fault = find!(facts, CutOff { .. }, CannotHear { .. }, CannotSend { .. }).or(lossy_links.clone());
    let (finding, mechanism) = if !card.up {
        (None, Some(Mechanism::Replication))
    } else if let Some(paused) = [card, leader].into_iter().find(|card| card.paused) {
        (Some(Finding::paused(paused.id)), Some(Mechanism::Replication))
    } else if run.view.blocks(leader.id, node) {
        (link_fault, Some(Mechanism::Replication))
    } else if let Some(disagreement) = find!(facts, LaterEpoch { .. }, Stated(Point::StaleMatchIndex, _)) {
        account.tell(find!(facts, DataLost { .. }));
        (Some(disagreement), None)
    } else if run.view.blocks(node, leader.id) {
        account.tell(link_fault);
        (withheld_commit(run, card, leader), Some(Mechanism::Replies))
    } else if let Some(snapshots) = find!(facts, SnapshotsOnly { .. }) {
        (Some(snapshots), Some(Mechanism::SnapshotLoop))
    } else if let Some(snapshot) = find!(facts, SnapshotInTransit { .. }) {
        account.tell(snapshot);
        (timing::slow_link(run, node), None)
    } else if leader.node.committed <= card.node.committed
        && let Some(no_own_entry) = replicas::no_own_entry(run)
    {
        (Some(no_own_entry), Some(Mechanism::OwnEpoch))
    } else if let Some(entries) = entries_on_slow_link(run, card, leader) {
        account.tell(timing::slow_link(run, node));
        (Some(entries), Some(Mechanism::Replication))
    } else if card.unflushed > 0 {
        account.tell(timing::slow_disk(run, node));
        account.tell(find!(facts, Writing(_)));
        (withheld_commit(run, card, leader), Some(Mechanism::WriteBeforeReply))
    } else {
        (lossy_links.or_else(|| timing::slow_link(run, node)), Some(Mechanism::Replication))
    };
    account.tell(finding);
    mechanism
}

/// Whether committed entries that a follower lacks are on their way over a slow link. Its disk cannot delay those.
fn entries_on_slow_link(run: &Run<'_>, card: &NodeCard, leader: &NodeCard) -> Option<Finding> {
    timing::slow_link(run, card.id).filter(|_| card.node.last_slot < run.view.committed)?;
    let message = faults::awaited_message(run, leader.id, card.id, Awaited::LogUpTo(run.view.committed))?;
    (!message.held).then_some(Finding::InFlight { id: message.id, message: message.kind, due: message.arrives })
}

/// Whether a follower has entries whose commit the leader's heartbeats do not tell it.
fn withheld_commit(run: &Run<'_>, card: &NodeCard, leader: &NodeCard) -> Option<Finding> {
    let matched = leader.peer(card.id)?.matched;
    let is_withheld = (matched..gaps::stored_commits(run, card)).contains(&card.node.committed);
    let finding = Finding::CommitWithheld { leader: leader.id, node: card.id, matched };
    (is_withheld && run.has_votes() && run.assumptions_hold()).then_some(finding)
}

/// The event in which the user has delayed or dropped a message to a node, since its log last grew.
fn held_back_message(run: &Run<'_>, node: NodeId) -> Option<usize> {
    let last_change = run.record.last_slots.iter().rfind(|change| change.node == node).map(|change| change.event);
    run.record.last_event(|event| event.holds_back_message_to(node)).filter(|index| Some(*index) > last_change)
}

/// `None` unless a node got entries in this event that it had already, and kept the later ones.
pub(crate) fn late_copy_account(run: &Run<'_>, index: usize) -> Option<Account> {
    let record = run.record;
    let event = run.event(index);
    let node = event.late_copy_receiver.filter(|_| record.is_latest_news(index))?;
    let id = *event.arrived.first()?;
    let last = run.view_after(index, None)?.card(node).node.last_slot;
    let headline = Finding::LateCopy { node, from: id.from, last, at: event.at };
    let mut account = Account::since(run, Some(index), Situation::Ordinary("late-copy"), headline);
    cite::tell_rule(run, &mut account, &[Mechanism::Conflict]);

    let sent = record.sent_in(MessageId { copy: 0, ..id }, index).unwrap_or(index);
    let holds_back = |index: &usize| {
        let event = run.event(*index);
        event.is_intervention && (event.has("message-delayed") || event.has("message-duplicated"))
    };
    account.cite([sent]);
    account.cite(record.arrival_of_slot(node, last));
    account.cite((sent..index).filter(holds_back));
    Some(account)
}
