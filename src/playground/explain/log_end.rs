//! The end of a Raft log, which is all that a voter compares (§5.4.1).

use super::source::ExplainSource;
use crate::playground::view::{NodeCard, View};
use crate::types::NodeId;

/// The order of the fields is Raft's rule: first the term, then the length.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct LogEnd {
    pub term: u64,
    pub index: u64,
}

impl LogEnd {
    /// The term and index of a node's last entry, which its snapshot may have replaced. The view must show that entry.
    pub(super) fn of(node: NodeId, view: &View) -> LogEnd {
        let state = &view.nodes[node.index()].node;
        let last_entry = state.slots.last().map(|slot| &slot.epoch);
        let snapshot = state.snapshot.as_ref().map(|snapshot| &snapshot.epoch);
        let term = last_entry.or(snapshot).map_or(0, |epoch| epoch.number);
        LogEnd { term, index: state.last_slot }
    }

    /// The ends of all logs, in the order of the nodes.
    pub(super) fn of_all(run: &dyn ExplainSource) -> Vec<LogEnd> {
        let view = run.view(None);
        let end_of = |card: &NodeCard| {
            // This view shows the end of the longest log, which a much shorter one does not reach.
            let is_hidden = card.node.slots.is_empty() && card.node.last_slot >= card.node.first_slot;
            if is_hidden {
                LogEnd::of(card.id, &run.view(Some(card.node.last_slot)))
            } else {
                LogEnd::of(card.id, &view)
            }
        };
        view.nodes.iter().map(end_of).collect()
    }
}
