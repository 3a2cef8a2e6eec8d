//! What an automatic caption points at: the entry, the store or the index among its values that it is about.
//!
//! Most captions point at nothing. A crash or an election shows by itself, but one box among fifty does not.

use super::caption::Caption;
use super::events::read_command;
use crate::playground::view::lookup::{entry_of, holders_of, node_of, nodes_where};
use crate::playground::view::{DetailedView, View};
use crate::protocol::Value;
use crate::protocol::view::Slot;
use crate::scenario::{Pointer, PointerKind, TimedPointer};
use crate::types::{NodeId, NodeSet, Process};

/// `shown` has a view before the steps of the scene and one after each. The pointer appears at the `cue`, and without
/// one at the end. There is none unless the entries that it frames stay in their places from then on.
pub(super) fn pointer_of(caption: &Caption, cue: Option<u64>, shown: &[DetailedView]) -> Option<TimedPointer> {
    let from_cue = cue.and_then(|cue| shown.iter().position(|view| view.steps == cue));
    let (view, later) = shown[from_cue.or(shown.len().checked_sub(1))?..].split_first()?;
    let pointer = Named { caption, view }.target(shown.first()?)?;

    let stays = |id: NodeId, index: u64| {
        let digest = |view| entry_of(view, Some(id), index).map(|entry| &entry.digest);
        later.iter().all(|later| digest(later) == digest(view))
    };
    let mut indexes = pointer.first.zip(pointer.last).into_iter().flat_map(|(first, last)| first..=last);
    let is_lasting = indexes.all(|index| pointer.nodes.iter().all(|id| stays(id, index)));
    (is_lasting && !pointer.nodes.is_empty()).then_some(TimedPointer { step: view.steps, pointer })
}

/// A caption, and the view in which it becomes true.
struct Named<'a> {
    caption: &'a Caption,
    view: &'a View,
}

impl Named<'_> {
    /// `start` is the first view of the scene.
    fn target(&self, start: &View) -> Option<Pointer> {
        use PointerKind::{CommitIndex, Copies, Entries, Servers};
        match self.caption.kind {
            "committed" if self.is_set("isRefused") => Some(self.stores(only(self.subject()?))),
            // The leader shows the copies that it has counted. More can exist by then, and two numbers would confuse.
            "committed" => {
                let nodes = holders_of(self.view, entry_of(self.view, self.subject(), self.number("last")?)?);
                Some(Pointer { nodes, ..self.own_entry(Entries, "last")? })
            }
            "uncommitted" => self.own_entry(Copies, "last"),
            "cannot-commit" | "uncommitted-on-majority" => self.own_entry(Copies, "index"),
            "slot-chosen" => self.chosen_copies(),
            "appended" | "retry-appended" | "entry-skipped" | "retry-skipped" => self.own_entry(Entries, "index"),
            "slot-accepted" => self.own_entry(Entries, "slot"),
            "caught-up" | "log-repaired" => self.range_in(self.view),
            // These rows show the entries struck out, if the scene has begun with them.
            "entries-removed" => self.range_in(start),
            "write-removed" => {
                Named { view: start, ..*self }.own_entry(Entries, "index").filter(|pointer| self.has_lost(pointer))
            }
            "log-mismatch" | "follows-but-rejects" => self.mismatch(),
            "leader-crashed-early" | "leader-isolated-early" => {
                let holder = self.holders_of_write()?.iter().next()?;
                Some(entry(Copies, only(holder), self.number("oldIndex")?))
            }
            "won-with-write"
            | "won-without-write"
            | "leads-without-write"
            | "write-committed-late"
            | "write-ruled-out" => Some(entry(Entries, self.holders_of_write()?, self.number("oldIndex")?)),
            "slot-applied" => Some(self.stores(only(self.subject()?))),
            "stale-read" if self.is_set("key") => Some(self.stores(only(self.subject()?))),
            "stores-differ" => Some(self.stores(self.view.running().map(|card| card.id).collect())),
            "commit-index-lost" => Some(part(CommitIndex, self.nodes("nodes")?)),
            "leads-without-commit-index" => Some(part(CommitIndex, only(self.subject()?))),
            "two-lead" => Some(part(Servers, self.nodes("old")?.with(self.subject()?))),
            "split-vote" if !self.is_set("winner") => Some(part(Servers, self.nodes("nodes")?)),
            kind if kind.starts_with("bug-") => self.own_entry(Entries, "index"),
            _ => None,
        }
    }

    fn subject(&self) -> Option<NodeId> {
        match self.caption.who? {
            Process::Node(id) => Some(id),
            Process::Client(_) => None,
        }
    }

    fn is_set(&self, name: &str) -> bool {
        self.caption.value(name).is_some_and(|value| *value != Value::Bool(false))
    }

    fn number(&self, name: &str) -> Option<u64> {
        match self.caption.value(name)? {
            Value::Number(number) => Some(*number),
            _ => None,
        }
    }

    fn nodes(&self, name: &str) -> Option<NodeSet> {
        match self.caption.value(name)? {
            Value::Nodes(nodes) => Some(*nodes),
            Value::Process(Process::Node(id)) => Some(only(*id)),
            _ => None,
        }
    }

    /// The subject's entry at the index with this name. None if another command has taken its place.
    fn own_entry(&self, kind: PointerKind, name: &str) -> Option<Pointer> {
        let found = entry_of(self.view, self.subject(), self.number(name)?)?;
        let key = read_command(&found.text).key().map(|key| Value::text(key));
        let is_named_command = !self.is_set("key") || self.caption.value("key") == key.as_ref();
        is_named_command.then_some(entry(kind, only(self.subject()?), found.index))
    }

    /// The subject's entries from `first` to `last`, if this view shows them all.
    fn range_in(&self, view: &View) -> Option<Pointer> {
        let first = self.number("first")?;
        let last = self.number("last")?;
        let are_shown = first <= last && (first..=last).all(|index| entry_of(view, self.subject(), index).is_some());
        are_shown.then_some(Pointer { last: Some(last), ..entry(PointerKind::Entries, only(self.subject()?), first) })
    }

    /// Whether the subject no longer has an entry of the named term at this place.
    fn has_lost(&self, pointer: &Pointer) -> bool {
        let now = pointer.first.and_then(|index| entry_of(self.view, self.subject(), index));
        now.is_none_or(|entry| Some(entry.epoch.number) != self.number("oldTerm"))
    }

    /// The leader that counts the acceptors need not be one of them.
    fn chosen_copies(&self) -> Option<Pointer> {
        let index = self.number("slot")?;
        let has_it = |id| entry_of(self.view, Some(id), index).is_some_and(|entry| entry.committed);
        let holder = nodes_where(self.view, |card| has_it(card.id)).iter().next()?;
        Some(entry(PointerKind::Copies, only(holder), index))
    }

    /// The leader's entry that a follower lacks, and the follower's own entry at that index if it has one.
    fn mismatch(&self) -> Option<Pointer> {
        let index = self.number("index")?;
        let leader = self.nodes("from")?;
        let wanted = entry_of(self.view, leader.iter().next(), index)?;
        let nodes = match entry_of(self.view, self.subject(), index) {
            Some(own) if own.epoch == wanted.epoch => return None,
            Some(_) => leader.with(self.subject()?),
            None => leader,
        };
        Some(entry(PointerKind::Entries, nodes, index))
    }

    /// The nodes that have the tracked write, crashed ones included.
    fn holders_of_write(&self) -> Option<NodeSet> {
        let index = self.number("oldIndex")?;
        let term = self.number("oldTerm")?;
        let is_write = |entry: &Slot| entry.epoch.number == term;
        Some(nodes_where(self.view, |card| entry_of(self.view, Some(card.id), index).is_some_and(is_write)))
    }

    fn stores(&self, nodes: NodeSet) -> Pointer {
        let has_store = |id: &NodeId| node_of(self.view, *id).is_some_and(|node| node.store.is_some());
        part(PointerKind::Stores, nodes.iter().filter(has_store).collect())
    }
}

fn only(id: NodeId) -> NodeSet {
    NodeSet::EMPTY.with(id)
}

fn part(kind: PointerKind, nodes: NodeSet) -> Pointer {
    Pointer { kind, nodes, first: None, last: None }
}

fn entry(kind: PointerKind, nodes: NodeSet, index: u64) -> Pointer {
    Pointer { kind, nodes, first: Some(index), last: Some(index) }
}
