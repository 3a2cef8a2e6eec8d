//! Notes what keeps a cluster from making progress: why no node leads, why a leader does not commit an entry, and why a
//! node does not follow it.

use super::{cite, faults, timing};
use crate::playground::explain::{Facts, Finding, Run, StepIndex, StepRecord, kind};
use crate::playground::view::{NodeCard, View};
use crate::protocol::view::{Landmark, Slot};
use crate::protocol::{Claims, Point, Topic};
use crate::types::{NodeId, NodeSet, Time};

// ---------------------------------------------------------------------------------------------------- no leader

/// The reasons that the protocol gives for having no leader, as far as they hold in this run.
pub(crate) fn no_leader_reasons(run: &Run<'_>) -> Claims {
    let mut claims = run.source.claims(Topic::NoLeader);
    // This reason relies on the protocol's guarantees.
    if !run.assumptions_hold() {
        claims.list.retain(|(point, _)| *point != Point::UncommittedChange);
    }
    claims
}

/// Notes why no node leads, and whose timer runs out next.
pub(crate) fn note_no_leader(run: &Run<'_>, facts: &mut Facts) {
    let reasons = no_leader_reasons(run);
    let electable = reasons.electable;
    // A protocol that gives only plain notes does not say which nodes it misses, so all that have stopped are named.
    let is_vague = reasons.list.iter().all(|(point, _)| *point == Point::Note);

    facts.add_all(timing::find_timing_problems(run).list);
    faults::note_claims(run, facts, reasons);
    if is_vague {
        for node in run.all_nodes().iter() {
            faults::note_stopped(run, facts, NodeSet::only(node));
        }
    }
    faults::note_all_lossy_links(run, facts);
    facts.add(next_timeout(run, electable).map(|(due, node)| Finding::NextTimeout { node, due }));
}

/// When the next of these nodes starts an election, and which one that is. A paused node starts none.
pub(crate) fn next_timeout(run: &Run<'_>, electable: NodeSet) -> Option<(Time, NodeId)> {
    let timeout_of = |card: &NodeCard| {
        let timer = card.timers.iter().find(|timer| Some(timer.name) == run.words.main_timer)?;
        Some((timer.due, card.id))
    };
    run.view.nodes.iter().filter(|card| !card.paused && electable.contains(card.id)).filter_map(timeout_of).min()
}

// ---------------------------------------------------------------------------------------------------- commits

/// Why a leader has not committed its next entry.
pub(crate) fn claims_on_next_commit(run: &Run<'_>, leader: &NodeCard) -> Claims {
    run.source.claims(Topic::Uncommitted(leader.node.committed + 1, Some(leader.id)))
}

/// Whether a leader's next entry waits for nodes none of which responds, or has waited for an election timeout.
pub(crate) fn is_stalled(run: &Run<'_>, leader: &NodeCard) -> bool {
    let next = leader.node.committed + 1;
    let waiting_for = claims_on_next_commit(run, leader).waiting_for.without(leader.id);
    if !waiting_for.is_empty() && waiting_for.iter().all(|id| run.is_unreachable(leader.id, id)) {
        return true;
    }
    let has_pending_entry = next <= leader.node.last_slot && next > run.view.committed;
    if !has_pending_entry {
        return false;
    }
    // A new leader inherits entries, whose wait under earlier leaders is not its own.
    let since = run.record.arrival_of_slot(leader.id, next).max(last_step_electing(run, leader.id));
    since.is_none_or(|index| run.view.now.since(run.step(index).at) > run.longest_timeout())
}

/// The last step that the timeline marks as making a node the leader.
pub(crate) fn last_step_electing(run: &Run<'_>, node: NodeId) -> Option<StepIndex> {
    let elects_it =
        |step: &StepRecord| step.event_marked_as(Landmark::Leader).is_some_and(|event| event.node() == Some(node));
    run.record.last_step_of(node.into(), run.end(), elects_it)
}

/// Notes why a leader does not commit its next entry, if it [is stalled](is_stalled).
pub(crate) fn note_stall(run: &Run<'_>, facts: &mut Facts, leader: &NodeCard) {
    if is_stalled(run, leader) {
        faults::note_claims(run, facts, claims_on_next_commit(run, leader));
    }
}

/// Notes why the commit index of the leader has not reached a slot. `of` is the node whose entry is meant.
pub(crate) fn note_uncommitted(run: &Run<'_>, facts: &mut Facts, of: Option<NodeId>, slot: u64) {
    let claims = run.source.claims(Topic::Uncommitted(slot, of));
    let leader = claims.waiting;
    for node in [of, leader].into_iter().flatten() {
        facts.cite(run.record.arrival_of_slot(node, slot));
    }
    faults::note_claims(run, facts, claims);
    facts.add(leader.and_then(|leader| find_node_in_later_epoch(run, run.node(leader))));
    if run.latest_leader().is_none() {
        note_no_leader(run, facts);
    }
}

/// Notes if a slot is decided although no process knows it. Returns the nodes that have decided it.
pub(crate) fn note_chosen(run: &Run<'_>, facts: &mut Facts, slot: u64) -> NodeSet {
    let claims = run.source.claims(Topic::Chosen(slot));
    let Some(&(Point::Chosen(nodes), _)) = claims.list.first() else { return NodeSet::EMPTY };
    facts.add_statements(claims);
    if run.assumptions_hold() {
        facts.add_statements(run.source.claims(Topic::Committed(slot)));
    }
    nodes
}

/// The committed entry of a slot, in the log of a node that has it. `view` must show this slot.
pub(crate) fn committed_entry(view: &View, slot: u64) -> Option<(&NodeCard, &Slot)> {
    view.nodes.iter().find_map(|card| Some((card, card.slot(slot).filter(|entry| entry.committed)?)))
}

/// The uncommitted entry that a node has in a slot, if a different one is committed there. An entry that the node
/// counts as committed and has applied is left out, which is possible after a violation.
pub(crate) fn superseded_entry(view: &View, node: NodeId, slot: u64) -> Option<&Slot> {
    let card = view.card(node);
    let entry =
        card.slot(slot).filter(|entry| !entry.committed && card.node.applied.min(card.node.committed) < slot)?;
    let is_superseded = match committed_entry(view, slot) {
        Some((_, committed)) => committed.digest != entry.digest,
        // No log shows the committed entry, if there is one. This one would be marked if it were the same. But a
        // commit index that a wipe has left ahead of its log does not show that there is one.
        None => slot <= view.committed && view.nodes.iter().all(|other| other.node.committed <= other.node.last_slot),
    };
    is_superseded.then_some(entry)
}

/// Notes that another entry is committed in the place of this one. Returns that finding, unless the run has a
/// violation: then this node may have committed its own entry, too, before a crash.
pub(crate) fn note_superseded(run: &Run<'_>, facts: &mut Facts, node: NodeId, entry: &Slot) -> Option<Finding> {
    let slot = entry.index;
    let superseded = run.view.violation.is_none().then(|| Finding::Superseded { node, entry: entry.clone() });
    facts.add(superseded.clone().unwrap_or_else(|| Finding::DiffersFromCommitted { node, entry: entry.clone() }));
    faults::note_broken_assumptions(run, facts);
    if run.assumptions_hold() && !run.source.claims(Topic::Committed(slot)).list.is_empty() {
        facts.add(Finding::NeverCommitted { node, slot });
    }
    facts.cite(run.record.commit_step(slot));
    facts.cite(run.record.arrival_of_slot(node, slot));
    superseded
}

// ---------------------------------------------------------------------------------------------------- followers

/// The finding that a node is in a later epoch than a leader, and so does not follow it.
pub(crate) fn find_later_epoch(card: &NodeCard, leader: &NodeCard) -> Option<Finding> {
    let is_later = leader.node.epoch.is_some() && card.epoch_number() > leader.epoch_number();
    is_later.then_some(Finding::LaterEpoch { node: card.id, leader: leader.id })
}

/// Like [`find_later_epoch`], for the running node in the latest epoch.
pub(crate) fn find_node_in_later_epoch(run: &Run<'_>, leader: &NodeCard) -> Option<Finding> {
    find_later_epoch(run.view.nodes.iter().filter(|card| card.up).max_by_key(|card| card.epoch_number())?, leader)
}

/// The finding that the latest leader does not count a node among its members.
pub(crate) fn find_non_member(run: &Run<'_>, node: NodeId) -> Option<Finding> {
    let leader = run.latest_leader().filter(|leader| leader.id != node)?;
    let is_outsider = run.words.can_add_nodes && !leader.members().contains(node);
    is_outsider.then_some(Finding::NotMember { node, leader: leader.id })
}

/// Notes if the leader is sending a node a snapshot, and which ones the node has installed since its last entry.
pub(crate) fn note_snapshots(run: &Run<'_>, facts: &mut Facts, node: NodeId) {
    if let Some(leader) = run.latest_leader()
        && let Some((received, total)) = leader.peer(node).and_then(|peer| peer.snapshot)
    {
        facts.add(Finding::SnapshotInTransit { leader: leader.id, node, received, total });
    }

    let since_last_entry =
        run.record.last_event_of(node, kind!(EntriesStored), run.end()).map_or(0, |(index, _)| index + 1);
    let installs = run.record.steps_with(node, kind!(SnapshotInstalled), since_last_entry..run.end());
    // One snapshot is an ordinary way to catch up, so it takes at least two.
    if let [earliest, _, ..] = installs[..] {
        facts.add(Finding::SnapshotsOnly { node, count: installs.len() as u64, since: run.step(earliest).at });
    }
    if let Some(&latest) = installs.last() {
        cite::note_events_at(run, facts, latest, node.into());
    }
}
