//! Smaller candidates that leave something out: actions, nodes, clients or settings.

use std::ops::Range;

use crate::drive::replay::{Action, NumberedAction, Renumber};
use crate::search::FailingRun;
use crate::search::shrink::candidate::Candidate;
use crate::search::shrink::cluster_size::{cluster_sizes, node_count, remove_process};
use crate::search::shrink::simpler_settings::simpler_settings;
use crate::types::{ClientId, NodeId};

/// Removes the chunk of actions at the cursor, or replaces it with one action. Chunks have at least `min_size` actions.
pub(super) fn remove_chunk(
    run: &FailingRun,
    cursor: &mut Cursor,
    min_size: usize,
    replacement: Option<&Action>,
) -> Option<Candidate> {
    let chunk = chunk_at(run.actions.len(), min_size, cursor)?;
    let number = run.actions[chunk.start].number;
    let replacement: Vec<NumberedAction> =
        replacement.into_iter().map(|action| NumberedAction { number, action: action.clone() }).collect();
    let actions = [&run.actions[..chunk.start], &replacement, &run.actions[chunk.end..]].concat();
    Some(Candidate::Try(FailingRun { actions, ..run.clone() }))
}

/// The chunk at the cursor, from the end of the run to its start, first in large chunks and then in smaller ones.
/// `None` once no chunk of the smallest size helps.
pub(super) fn chunk_at(count: usize, min_size: usize, cursor: &mut Cursor) -> Option<Range<usize>> {
    if count < min_size {
        return None;
    }
    if cursor.size == 0 {
        *cursor = Cursor { at: 0, size: (count / 2).max(min_size), has_helped: false };
    }
    // At the start of the run, begin again at its end with half the size. The smallest size repeats while it helps.
    while cursor.at + min_size > count {
        if cursor.size == min_size && !cursor.has_helped {
            return None;
        }
        *cursor = Cursor { at: 0, size: (cursor.size / 2).max(min_size), has_helped: false };
    }
    let end = count - cursor.at;
    Some(end.saturating_sub(cursor.size)..end)
}

/// Pairs are only tried in runs with at most this many actions.
const MAX_ACTIONS_FOR_PAIRS: usize = 80;

/// Removes two actions. `at` counts through all pairs of indexes, of which only those in falling order are tried.
pub(super) fn remove_pair(run: &FailingRun, at: usize) -> Option<Candidate> {
    let count = run.actions.len();
    let first = at.checked_div(count)?;
    let second = at % count;
    if count > MAX_ACTIONS_FOR_PAIRS || first >= count {
        return None;
    }
    if second >= first {
        return Some(Candidate::Skip);
    }
    let mut actions = run.actions.clone();
    actions.remove(first);
    actions.remove(second);
    Some(Candidate::Try(FailingRun { actions, ..run.clone() }))
}

/// Removes two nodes, or one: a majority often gets smaller only with the second node.
pub(super) fn remove_nodes(run: &FailingRun, at: usize) -> Option<Candidate> {
    let count = node_count(&run.settings);
    let pairs = count * count;
    // `at` counts through all pairs of nodes, and then through the single nodes.
    let (first, second) = match at {
        _ if at < pairs => (at / count, Some(at % count)),
        _ if at < pairs + count => (at - pairs, None),
        _ => return None,
    };
    if second.is_some_and(|second| second >= first) {
        return Some(Candidate::Skip);
    }
    // The node with the higher number goes first, so that the other keeps its number.
    let mut smaller = run.clone();
    for node in [Some(first), second].into_iter().flatten() {
        match without_node(&smaller, node) {
            Some(without) => smaller = without,
            None => return Some(Candidate::Skip),
        }
    }
    Some(Candidate::Try(smaller))
}

/// The same run without a node, by its index. `None` if the cluster needs all nodes of this kind.
fn without_node(run: &FailingRun, index: usize) -> Option<FailingRun> {
    let sizes = cluster_sizes(&run.settings);
    // Nodes are numbered kind by kind.
    let mut end = 0;
    let kind = sizes.iter().filter(|size| !size.counts_clients).find(|size| {
        end += size.value;
        (index as u64) < end
    })?;
    // Given commit indexes and members rely on all nodes.
    if kind.value <= kind.min || run.settings.environment.gives_more_than_disks() {
        return None;
    }
    let renumber = Renumber::WithoutNode(NodeId(u8::try_from(index + 1).ok()?));
    let settings = remove_process(&run.settings, kind, renumber);
    Some(FailingRun { settings, actions: renumber.actions(&run.actions), ..run.clone() })
}

/// Removes a client, or merges it with a client that has a lower number.
pub(super) fn remove_client(run: &FailingRun, at: usize) -> Option<Candidate> {
    let sizes = cluster_sizes(&run.settings);
    let clients = sizes.iter().find(|size| size.counts_clients)?;
    let count = usize::try_from(clients.value).ok()?;
    // `at` counts through all pairs of clients. A client that is paired with itself is removed, and not merged.
    let removed = at / count;
    let other = at % count;
    if removed >= count {
        return None;
    }
    if clients.value <= clients.min || other > removed {
        return Some(Candidate::Skip);
    }
    let id = |index: usize| ClientId(u8::try_from(index + 1).unwrap_or(u8::MAX));
    let renumber =
        if other == removed { Renumber::WithoutClient(id(removed)) } else { Renumber::Merge(id(removed), id(other)) };
    let settings = remove_process(&run.settings, clients, renumber);
    Some(Candidate::Try(FailingRun { settings, actions: renumber.actions(&run.actions), ..run.clone() }))
}

pub(super) fn simplify_settings(run: &FailingRun, at: usize) -> Option<Candidate> {
    let settings = simpler_settings(&run.settings).into_iter().nth(at)?;
    Some(Candidate::Try(FailingRun { settings, ..run.clone() }))
}

/// The position of a pass.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(super) struct Cursor {
    /// The index of the next candidate. For passes that work on chunks of actions: how many actions at the end of the
    /// run have been tried.
    pub(super) at: usize,
    /// How many actions a chunk has; 0 before the first.
    pub(super) size: usize,
    /// Whether a chunk of this size was removed.
    pub(super) has_helped: bool,
}
