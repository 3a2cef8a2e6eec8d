//! The outcomes that happen in a single step.

use super::Outcome;
use crate::playground::timeline::{EventData, LoggedEvent, SkipReason};
use crate::playground::view::lookup::{entry_of, epoch_of, holders_of, node_of};
use crate::playground::view::{DetailedView, View};
use crate::protocol::view::Slot;
use crate::types::NodeId;

impl Outcome {
    /// All that happen in the step between two views, which has logged these events.
    pub(crate) fn in_step(events: &[LoggedEvent], before: &View, after: &DetailedView) -> Vec<Outcome> {
        let logged = events.iter().filter_map(|event| Outcome::of_event(event, before, after));
        logged.chain(after.late_copy_receiver.map(|node| Outcome::LateCopyIgnored { node })).collect()
    }

    /// What one event of the step between two views amounts to.
    pub(crate) fn of_event(event: &LoggedEvent, before: &View, after: &View) -> Option<Outcome> {
        let node = event.node()?;
        match event.data {
            EventData::EntriesRemoved { first, leader, .. } => discarded(node, leader, first, before, after),
            EventData::EntriesStored { first, last, leader } => log_repaired(node, leader, first, last, after),
            EventData::EntrySkipped { index, why: SkipReason::Duplicate } => retry_skipped(node, index, before, after),
            _ => None,
        }
    }
}

/// `node` has removed its entries from `first` on.
fn discarded(node: NodeId, leader: NodeId, first: u64, before: &View, after: &View) -> Option<Outcome> {
    // An injected bug can make a follower remove the very entry that it then stores again.
    let is_gone = |entry: &&Slot| entry.index >= first && !holders_of(after, entry).contains(node);
    let entries: Vec<Slot> = node_of(before, node)?.slots.iter().filter(is_gone).cloned().collect();
    (!entries.is_empty()).then_some(Outcome::Discarded { node, leader, entries })
}

/// `node` has stored the entries from `first` to `last`.
fn log_repaired(node: NodeId, leader: NodeId, first: u64, last: u64, after: &View) -> Option<Outcome> {
    let follower = node_of(after, node)?;
    let is_of_earlier_term = |entry: &Slot| Some(entry.epoch.number) < epoch_of(follower);

    // An entry normally arrives in its own term, and in a message that was sent before its commit.
    let was_missed = first <= follower.committed || entry_of(after, Some(node), first).is_some_and(is_of_earlier_term);
    let misses_more = last < node_of(after, leader)?.committed
        || entry_of(after, Some(leader), last + 1).is_some_and(is_of_earlier_term);
    (was_missed && !misses_more).then_some(Outcome::LogRepaired { node, leader, first, last })
}

/// `node` has skipped the entry at `index` as a duplicate.
fn retry_skipped(node: NodeId, index: u64, before: &View, after: &View) -> Option<Outcome> {
    // Followers skip the entry too, and every node does so again after a restart.
    let is_first_time = index > before.committed;
    if !is_first_time {
        return None;
    }
    Some(Outcome::RetrySkipped { leader: node, entry: entry_of(after, Some(node), index)?.clone() })
}
