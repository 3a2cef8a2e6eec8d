//! The passes: each proposes one smaller candidate after another.

use crate::drive::replay::Action;
use crate::search::FailingRun;
use crate::search::shrink::candidate::Candidate;
use crate::search::shrink::plain_names::plain_names;
use crate::search::shrink::remove::{
    Cursor, chunk_at, remove_chunk, remove_client, remove_nodes, remove_pair, simplify_settings,
};
use crate::search::shrink::rewrite::{
    instant_disks, merge_deliveries, remove_copy, remove_retry, settle_between_actions, shorten_keys, simplify_action,
};

/// One way to make a run smaller.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Pass {
    /// Removes actions: half of them at once, then a quarter, and at last single ones (delta debugging).
    RemoveActions,
    /// Removes one or two nodes.
    RemoveNodes,
    /// Removes a client, or gives its actions to another client.
    RemoveClients,
    /// Resets settings to their defaults.
    SimplifySettings,
    /// Simplifies single actions, and shortens the wait at the end.
    SimplifyActions,
    /// Renames keys and values: `a`, `b`, `val_1`.
    ShortenKeys,
    /// Renames keys and values for the page: `x=1`, `y=2`.
    PlainNames,
    /// Removes two actions that need not be adjacent.
    RemovePairs,
    /// Replaces several adjacent actions with one `settle`.
    ReplaceWithSettle,
    /// Replaces the deliveries between other actions with `settle`.
    SettleBetweenActions,
    /// Delivers the original message instead of a copy.
    RemoveCopies,
    /// Sends a request at first to the node that the client asks later.
    RemoveRetries,
    /// Makes disk writes instant.
    InstantDisks,
    /// Replaces several deliveries with one line such as `deliver all n1->n2`.
    MergeDeliveries,
}

impl Pass {
    /// The candidate at the cursor, or `None` at the end of the pass.
    pub(super) fn next(self, run: &FailingRun, cursor: &mut Cursor) -> Option<Candidate> {
        match self {
            Pass::RemoveActions => remove_chunk(run, cursor, 1, None),
            Pass::ReplaceWithSettle => remove_chunk(run, cursor, 2, Some(&Action::Settle)),
            Pass::SettleBetweenActions => {
                let chunk = chunk_at(run.actions.len(), 3, cursor)?;
                Some(Candidate::try_or_skip(settle_between_actions(run, chunk)))
            }
            Pass::RemoveCopies => remove_copy(run, cursor.at),
            Pass::RemoveRetries => remove_retry(run, cursor.at),
            Pass::InstantDisks => instant_disks(run, cursor.at),
            Pass::RemovePairs => remove_pair(run, cursor.at),
            Pass::RemoveNodes => remove_nodes(run, cursor.at),
            Pass::RemoveClients => remove_client(run, cursor.at),
            Pass::SimplifySettings => simplify_settings(run, cursor.at),
            Pass::SimplifyActions => simplify_action(run, cursor.at),
            Pass::ShortenKeys => shorten_keys(run, cursor.at),
            Pass::PlainNames => plain_names(run, cursor.at),
            Pass::MergeDeliveries => merge_deliveries(run, cursor.at),
        }
    }

    /// Moves the cursor after a candidate was accepted or rejected.
    pub(super) fn advance(self, cursor: &mut Cursor, accepted: bool) {
        match (self, accepted) {
            // The actions before the removed chunk are at the cursor now.
            (Pass::RemoveActions, true) => cursor.has_helped = true,
            (Pass::ReplaceWithSettle | Pass::SettleBetweenActions, true) => {
                cursor.has_helped = true;
                // Skips the new `settle`.
                cursor.at += 1;
            }
            (Pass::RemoveActions | Pass::ReplaceWithSettle | Pass::SettleBetweenActions, false) => {
                cursor.at += cursor.size;
            }
            // Another candidate that was rejected before may be accepted now.
            (_, true) => *cursor = Cursor::default(),
            (_, false) => cursor.at += 1,
        }
    }
}
