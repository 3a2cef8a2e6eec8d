//! Explains why a node did not get an entry that the others committed, and how a snapshot made up for that.

use std::ops::Range;

use super::{cite, replicas, timing};
use crate::playground::explain::finding::Absence;
use crate::playground::explain::{
    Account, Finding, IndexChange, LinkFault, MAX_REPLAYS, Proposal, Run, StepIndex, kind,
};
use crate::playground::view::{DetailedView, NodeCard, WINDOW};
use crate::protocol::Mechanism;
use crate::types::NodeId;

/// Up to which slot a node has the committed entries, whether or not it knows that they are committed.
pub(crate) fn last_stored_commit(run: &Run<'_>, card: &NodeCard) -> u64 {
    let upper_bound = card.node.last_slot.min(run.view.committed);
    // Outside Raft, a log can have gaps, or the view cannot tell which of its entries are committed.
    if !run.elects_by_votes() {
        return if card.up { card.node.committed } else { upper_bound };
    }
    // A view shows only a window of each log, so take the one that ends at the upper bound.
    let view = run.source.view(Some((upper_bound + 1).saturating_sub(WINDOW).max(1)));
    let state = &view.card(card.id).node;
    let last_in_window = state.slots.iter().rfind(|entry| entry.committed).map_or(0, |entry| entry.index);
    let last_in_snapshot = state.first_slot - 1;
    last_in_window.max(state.committed).max(last_in_snapshot)
}

/// Explains why a node missed the commit of a slot: it was absent, or its copy was lost or slow.
pub(crate) fn explain_missed_commit(run: &Run<'_>, account: &mut Account, node: NodeId, slot: u64) -> Option<()> {
    let IndexChange { step: committed, node: leader, .. } = *run.record.commit_of(slot)?;
    let last_fault = |fault| run.record.last_link_fault(leader.into(), node.into(), fault, committed);
    if let Some(cut) = last_fault(LinkFault::Cut)
        && run.view_after(committed)?.blocks(leader, node)
    {
        cite::quote_step(run, account, cut);
    }
    let was_absent = explain_absence(run, account, node, slot).is_some();
    // The other reasons depend on Raft's messages.
    if was_absent || !run.elects_by_votes() {
        return Some(());
    }

    let proposal = Proposal { leader, step: run.record.arrival_of_slot_before(leader, slot, committed)? };
    if replicas::lost_copies(run, proposal).iter().any(|copy| copy.receiver == node) {
        replicas::explain_lost_copies(run, account, proposal, slot);
        return Some(());
    }

    // What remains is that the user has delayed the copy, or has made its link slow.
    let delay = (proposal.step..committed).rfind(|index| run.step(*index).holds_back_message_to(node));
    let slowdown = timing::find_slow_link(run, node).and_then(|_| last_fault(LinkFault::Latency));
    cite::quote_step(run, account, delay.or(slowdown)?);
    Some(())
}

/// Explains why a node lacked committed entries right before a step, if it did.
pub(crate) fn explain_first_missed_commit(
    run: &Run<'_>,
    account: &mut Account,
    node: NodeId,
    step: StepIndex,
) -> Option<()> {
    let view = run.view_before(step)?;
    let missing = view.nodes.get(node.index())?.node.last_slot + 1;
    if missing <= view.committed { explain_missed_commit(run, account, node, missing) } else { None }
}

/// Why a node cannot hear a leader in this view, if it cannot.
pub(crate) fn absence_of(view: &DetailedView, node: NodeId, leader: NodeId) -> Option<Absence> {
    match view.nodes.get(node.index())? {
        card if !card.up => Some(Absence::Down),
        card if card.paused => Some(Absence::Paused),
        _ => view.blocks(leader, node).then_some(Absence::CutOff),
    }
}

/// If a node was down, paused or cut off when the leader committed a slot, explains that. Otherwise returns `None`.
pub(crate) fn explain_absence(run: &Run<'_>, account: &mut Account, node: NodeId, slot: u64) -> Option<()> {
    let IndexChange { step, node: leader, .. } = *run.record.commit_of(slot)?;
    let absence = absence_of(&*run.view_after(step)?, node, leader)?;
    let follows_commit = matches!(account.mechanism.last(), Some(Finding::CommittedBy { .. }));
    let at = run.step(step).at;
    account.add_and_cite(step, Finding::MissedCommit { node, leader, slot, absence, at, follows_commit });
    if absence != Absence::CutOff {
        account.cite(run.record.last_stop(node, step));
    }
    Some(())
}

/// If a node has installed a snapshot in these steps, explains why it needed one. Otherwise returns `None`.
pub(crate) fn explain_snapshot(
    run: &Run<'_>,
    account: &mut Account,
    node: NodeId,
    during: Range<StepIndex>,
) -> Option<()> {
    let installed = run.record.steps_with(node, kind!(SnapshotInstalled), during).pop()?;
    explain_first_missed_commit(run, account, node, installed);
    cite::quote_last_event(run, account, kind!(SnapshotInstalled), installed..installed + 1);
    cite::add_rule(run, account, Mechanism::Snapshot);
    Some(())
}

/// Quotes the command and the entry of the last membership change that has added, promoted or removed a node.
pub(crate) fn explain_membership_change(run: &Run<'_>, account: &mut Account, node: NodeId) -> Option<()> {
    let changes_node = |index: StepIndex| {
        let leader = run.step(index).event(kind!(MembersChanged))?.node()?;
        let before = run.view_before(index)?;
        let after = run.view_after(index)?;
        let is_voter = |view: &DetailedView| view.card(leader).voters().contains(node);
        let is_learner = |view: &DetailedView| view.card(leader).node.learners.contains(node);
        Some(is_voter(&before) != is_voter(&after) || is_learner(&before) != is_learner(&after))
    };
    let changes = (0..run.end()).rev().filter(|index| run.step(*index).has(kind!(MembersChanged)));
    let index = changes.take(MAX_REPLAYS).find(|index| changes_node(*index) == Some(true))?;
    cite::quote_last_event(run, account, kind!(AdminCommandReceived), index..index + 1);
    cite::quote_last_event(run, account, kind!(MembersChanged), index..index + 1)
}
