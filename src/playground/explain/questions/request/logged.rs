//! Notes which log has a request, and how far its entry has come.

use crate::playground::explain::mechanisms::progress;
use crate::playground::explain::{Facts, Finding, RequestName, Run};
use crate::types::NodeId;

/// Where the entry of a request stands.
#[derive(Default)]
pub(super) struct EntryStatus {
    /// The node whose log has it, and its slot there. A snapshot does not count.
    pub place: Option<(NodeId, u64)>,
    pub committed: Option<Finding>,
    pub superseded: Option<Finding>,
    /// Whether a node is still working on it.
    pub is_pending: bool,
}

/// Notes which node has a request in its log, and whether that entry is committed, superseded or still waiting. Returns
/// the same for the caller to decide on.
pub(super) fn note_entry(run: &Run<'_>, facts: &mut Facts, request: RequestName) -> EntryStatus {
    let place = run.source.slot_of(request.origin());
    let view = run.source.view(place.map(|(_, slot)| slot));
    let superseded = place.and_then(|(node, slot)| progress::superseded_entry(&view, node, slot));
    let mut status = EntryStatus { place, ..EntryStatus::default() };

    // A superseded copy in a log says less than a snapshot that includes the request.
    if (place.is_none() || superseded.is_some())
        && let Some((slot, applied)) = find_compacted_execution(run, request)
    {
        facts.add(applied);
        status.committed = Some(note_committed(run, facts, slot));
        return status;
    }

    let Some((node, slot)) = place else { return status };
    let card = view.card(node);
    facts.add(Finding::InLog { request, node, slot });
    if let Some(entry) = superseded {
        status.superseded = progress::note_superseded(run, facts, node, entry);
    } else if card.slot(slot).is_some_and(|entry| entry.committed) {
        status.committed = Some(note_committed(run, facts, slot));
    } else if slot > view.committed {
        progress::note_chosen(run, facts, slot);
    }
    // A stale leader still tries to commit an entry that has lost its place.
    if card.node.applied < slot {
        progress::note_uncommitted(run, facts, Some(node), slot);
        status.is_pending = card.is_leader();
    }
    status
}

/// The slot in which the request was last applied and the finding that says so, if a snapshot includes that slot.
fn find_compacted_execution(run: &Run<'_>, request: RequestName) -> Option<(u64, Finding)> {
    let last = run.record.executions().rfind(|execution| execution.applied.request.origin == Some(request.origin()))?;
    let step = run.step(last.step);
    let &(node, _) = step.applied.first()?;
    let slot = last.applied.slot;
    run.view.has_compacted(slot).then_some((slot, Finding::Applied { request, node, slot, at: step.at }))
}

fn note_committed(run: &Run<'_>, facts: &mut Facts, slot: u64) -> Finding {
    facts.add(Finding::Committed(slot));
    facts.cite(run.record.commit_step(slot));
    Finding::Committed(slot)
}
