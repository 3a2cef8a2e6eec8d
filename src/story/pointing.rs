//! What an automatic caption points at: the entries, the stores or the servers that it is about.
//!
//! A caption names a [`CaptionTarget`], and this file finds it in the picture. Most captions point at nothing. A crash
//! or an election shows by itself, but one box among fifty does not.

use super::caption::{Caption, CaptionTarget};
use crate::playground::view::lookup::{entry_of, holders_of, node_of, nodes_where};
use crate::playground::view::{DetailedView, View};
use crate::scenario::{Pointer, PointerKind, TimedPointer};
use crate::types::{NodeId, NodeSet};

/// `shown` has a view before the steps of the scene and one after each. The pointer appears at the `cue`, and without
/// one at the end. There is none unless the entries that it frames stay in their places from then on.
pub(super) fn pointer_of(caption: &Caption, cue: Option<u64>, shown: &[DetailedView]) -> Option<TimedPointer> {
    let cue_position = cue.and_then(|cue| shown.iter().position(|view| view.steps == cue));
    let last_position = shown.len().checked_sub(1)?;
    let (view, later_views) = shown[cue_position.unwrap_or(last_position)..].split_first()?;
    let pointer = Locator { caption, view }.locate(caption.target?, shown.first()?)?;

    let stays = |id: NodeId, index: u64| {
        let digest = |view| entry_of(view, Some(id), index).map(|entry| &entry.digest);
        later_views.iter().all(|later| digest(later) == digest(view))
    };
    let mut indexes = pointer.first.zip(pointer.last).into_iter().flat_map(|(first, last)| first..=last);
    let is_lasting = indexes.all(|index| pointer.nodes.iter().all(|id| stays(id, index)));
    (is_lasting && !pointer.nodes.is_empty()).then_some(TimedPointer { step: view.steps, pointer })
}

/// Finds the target of a caption in one view.
struct Locator<'a> {
    caption: &'a Caption,
    view: &'a View,
}

impl Locator<'_> {
    /// None if the view does not show the target. `start` is the first view of the scene.
    fn locate(&self, target: CaptionTarget, start: &View) -> Option<Pointer> {
        // Removed entries are drawn struck out in their old rows, if the scene has begun with them.
        let at_start = Locator { view: start, ..*self };
        match target {
            CaptionTarget::Entry { index } => self.own_entry(PointerKind::Entries, index),
            CaptionTarget::Copies { index } => self.own_entry(PointerKind::Copies, index),
            // The leader shows the copies that it has counted. More can exist by then, and two numbers would confuse.
            CaptionTarget::CommittedEntry { index } => {
                let nodes = holders_of(self.view, entry_of(self.view, self.subject(), index)?);
                Some(Pointer { nodes, ..self.own_entry(PointerKind::Entries, index)? })
            }
            CaptionTarget::ChosenSlot { slot } => self.chosen_copies(slot),
            CaptionTarget::Entries { first, last } => self.own_entries(first, last),
            CaptionTarget::RemovedEntry { index, term } => {
                let is_still_there = self.has_entry(self.subject()?, index, term);
                if is_still_there { None } else { at_start.own_entry(PointerKind::Entries, index) }
            }
            CaptionTarget::RemovedEntries { first, last } => at_start.own_entries(first, last),
            CaptionTarget::Mismatch { leader, index } => self.mismatch(leader, index),
            CaptionTarget::TrackedWrite { index, term } => {
                Some(at_index(PointerKind::Entries, self.holders(index, term), index))
            }
            CaptionTarget::TrackedWriteCopies { index, term } => {
                let holder = self.holders(index, term).iter().next()?;
                Some(at_index(PointerKind::Copies, NodeSet::only(holder), index))
            }
            CaptionTarget::Store => Some(self.stores(NodeSet::only(self.subject()?))),
            CaptionTarget::AllStores => Some(self.stores(self.view.running().map(|card| card.id).collect())),
            CaptionTarget::CommitIndexes(nodes) => Some(at_nodes(PointerKind::CommitIndex, nodes)),
            CaptionTarget::Servers(nodes) => Some(at_nodes(PointerKind::Servers, nodes)),
        }
    }

    fn subject(&self) -> Option<NodeId> {
        self.caption.who?.node()
    }

    /// The subject's entry at this index. None if the caption names a command, and another one has taken its place.
    fn own_entry(&self, kind: PointerKind, index: u64) -> Option<Pointer> {
        let subject = self.subject()?;
        let command = entry_of(self.view, Some(subject), index)?.command();
        let key = command.as_ref().and_then(|command| command.key());
        let is_named_command = self.caption.key.as_ref().is_none_or(|named| Some(named) == key);
        is_named_command.then_some(at_index(kind, NodeSet::only(subject), index))
    }

    /// The subject's entries from `first` to `last`, if the view shows them all.
    fn own_entries(&self, first: u64, last: u64) -> Option<Pointer> {
        let subject = self.subject()?;
        let are_shown =
            first <= last && (first..=last).all(|index| entry_of(self.view, Some(subject), index).is_some());
        let nodes = NodeSet::only(subject);
        are_shown.then_some(Pointer { kind: PointerKind::Entries, nodes, first: Some(first), last: Some(last) })
    }

    /// Starts from any node that has the chosen command, because the leader need not be one of the acceptors.
    fn chosen_copies(&self, slot: u64) -> Option<Pointer> {
        let has_it = |id| entry_of(self.view, Some(id), slot).is_some_and(|entry| entry.committed);
        let holder = nodes_where(self.view, |card| has_it(card.id)).iter().next()?;
        Some(at_index(PointerKind::Copies, NodeSet::only(holder), slot))
    }

    /// The leader's entry that the subject lacks, and the subject's own entry at that index if it has one.
    fn mismatch(&self, leader: NodeId, index: u64) -> Option<Pointer> {
        let wanted = entry_of(self.view, Some(leader), index)?;
        let nodes = match entry_of(self.view, self.subject(), index) {
            Some(own) if own.epoch == wanted.epoch => return None,
            Some(_) => NodeSet::only(leader).with(self.subject()?),
            None => NodeSet::only(leader),
        };
        Some(at_index(PointerKind::Entries, nodes, index))
    }

    fn has_entry(&self, node: NodeId, index: u64, term: u64) -> bool {
        entry_of(self.view, Some(node), index).is_some_and(|entry| entry.epoch.number == term)
    }

    /// The nodes that have this entry, crashed ones included.
    fn holders(&self, index: u64, term: u64) -> NodeSet {
        nodes_where(self.view, |card| self.has_entry(card.id, index, term))
    }

    fn stores(&self, nodes: NodeSet) -> Pointer {
        let has_store = |id: &NodeId| node_of(self.view, *id).is_some_and(|node| node.store.is_some());
        at_nodes(PointerKind::Stores, nodes.iter().filter(has_store).collect())
    }
}

fn at_nodes(kind: PointerKind, nodes: NodeSet) -> Pointer {
    Pointer { kind, nodes, first: None, last: None }
}

fn at_index(kind: PointerKind, nodes: NodeSet, index: u64) -> Pointer {
    Pointer { kind, nodes, first: Some(index), last: Some(index) }
}
