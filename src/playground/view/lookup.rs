//! Finds nodes and entries in a view.

use super::{NodeCard, View};
use crate::protocol::view::{NodeView, Slot};
use crate::types::{NodeId, NodeSet};

pub(crate) fn node_of(view: &View, id: NodeId) -> Option<&NodeView> {
    view.nodes.get(id.index()).map(|card| &card.node)
}

/// The entry of a node at an index, if the view shows it.
pub(crate) fn entry_of(view: &View, id: Option<NodeId>, index: u64) -> Option<&Slot> {
    node_of(view, id?)?.slots.iter().find(|slot| slot.index == index)
}

pub(crate) fn epoch_of(node: &NodeView) -> Option<u64> {
    node.epoch.as_ref().map(|epoch| epoch.number)
}

pub(crate) fn nodes_where(view: &View, test: impl Fn(&NodeCard) -> bool) -> NodeSet {
    view.nodes.iter().filter(|card| test(card)).map(|card| card.id).collect()
}

/// The nodes whose logs show this entry, crashed ones included.
pub(crate) fn holders_of(view: &View, entry: &Slot) -> NodeSet {
    nodes_where(view, |card| entry_of(view, Some(card.id), entry.index).is_some_and(|own| own.epoch == entry.epoch))
}
