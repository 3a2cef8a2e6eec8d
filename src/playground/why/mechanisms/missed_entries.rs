//! Explains why a node did not get an entry that the others committed, and how a snapshot made up for that.

use super::{cite, replicas, timing};
use crate::playground::view::{DetailedView, NodeCard, WINDOW};
use crate::playground::why::finding::Absence;
use crate::playground::why::{Account, Finding, IndexChange, LinkFault, MAX_REPLAYS, Proposal, Run, StepIndex, kind};
use crate::protocol::Mechanism;
use crate::types::NodeId;

/// Up to which slot a node has the committed entries, whether or not it knows that they are committed.
pub(crate) fn last_stored_commit(run: &Run<'_>, card: &NodeCard) -> u64 {
    let last = card.node.last_slot.min(run.view.committed);
    // Such a log can have missed_entries, or the view cannot tell which of its entries are committed.
    if !run.elects_by_votes() {
        return if card.up { card.node.committed } else { last };
    }
    let view = run.source.view(Some((last + 1).saturating_sub(WINDOW).max(1)));
    let state = &view.card(card.id).node;
    let shown = state.slots.iter().rfind(|entry| entry.committed).map_or(0, |entry| entry.index);
    shown.max(state.committed).max(state.first_slot - 1)
}

/// Explains why a node missed the commit of a slot: it was absent, or its copy was lost or slow.
pub(crate) fn explain_missed_commit(run: &Run<'_>, account: &mut Account, node: NodeId, slot: u64) -> Option<()> {
    let IndexChange { step: committed, node: leader, .. } = *run.record.commit_of(slot)?;
    let last_fault = |fault| run.record.last_link_fault(leader.into(), node.into(), fault, committed);
    if let Some(cut) = last_fault(LinkFault::Cut)
        && run.view_after(committed, None)?.blocks(leader, node)
    {
        cite::quote_step(run, account, cut);
    }
    if explain_absence(run, account, node, slot).is_some() || !run.elects_by_votes() {
        return Some(());
    }

    let proposal = Proposal { leader, step: run.record.last_arrival(leader, slot, committed)? };
    if replicas::lost_copies(run, proposal).iter().any(|copy| copy.receiver == node) {
        replicas::explain_lost_copies(run, account, proposal, slot);
        return Some(());
    }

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
    let view = run.view_before(step, None)?;
    let missing = view.nodes.get(node.index())?.node.last_slot + 1;
    if missing <= view.committed { explain_missed_commit(run, account, node, missing) } else { None }
}

pub(crate) fn absence_of(view: &DetailedView, node: NodeId, leader: NodeId) -> Option<Absence> {
    match view.nodes.get(node.index())? {
        card if !card.up => Some(Absence::Down),
        card if card.paused => Some(Absence::Paused),
        _ => view.blocks(leader, node).then_some(Absence::CutOff),
    }
}

/// Explains if a node was down, paused or cut off from the leader when that committed a slot.
pub(crate) fn explain_absence(run: &Run<'_>, account: &mut Account, node: NodeId, slot: u64) -> Option<()> {
    let IndexChange { step, node: leader, .. } = *run.record.commit_of(slot)?;
    let absence = absence_of(&*run.view_after(step, None)?, node, leader)?;
    let follows_commit = matches!(account.mechanism.last(), Some(Finding::CommittedBy { .. }));
    let at = run.step(step).at;
    account.add_and_cite(step, Finding::MissedCommit { node, leader, slot, absence, at, follows_commit });
    if absence != Absence::CutOff {
        account.cite(run.record.last_stop(node, step));
    }
    Some(())
}

/// Explains if a node has installed a snapshot since the step `since`, and why it needed one.
pub(crate) fn explain_snapshot(run: &Run<'_>, account: &mut Account, node: NodeId, since: StepIndex) -> Option<()> {
    let installed = run.record.steps_with(node, kind!(SnapshotInstalled), since..run.end()).pop()?;
    explain_first_missed_commit(run, account, node, installed);
    cite::quote_last_event(run, account, kind!(SnapshotInstalled), installed..installed + 1);
    cite::add_rule(run, account, &[Mechanism::Snapshot]);
    Some(())
}

/// Quotes the command and the entry of the last membership change that has added, promoted or removed a node.
pub(crate) fn explain_membership_change(run: &Run<'_>, account: &mut Account, node: NodeId) -> Option<()> {
    let concerns_node = |index: StepIndex| {
        let leader = run.step(index).event(kind!(MembersChanged))?.node()?;
        let status_in = |view: &DetailedView| {
            let card = view.card(leader);
            (card.voters().contains(node), card.node.learners.contains(node))
        };
        (status_in(&*run.view_before(index, None)?) != status_in(&*run.view_after(index, None)?)).then_some(index)
    };
    let changes = (0..run.end()).rev().filter(|index| run.step(*index).has(kind!(MembersChanged)));
    let index = changes.take(MAX_REPLAYS).find_map(concerns_node)?;
    cite::quote_last_event(run, account, kind!(AdminCommandReceived), index..index + 1);
    cite::quote_last_event(run, account, kind!(MembersChanged), index..index + 1)
}
