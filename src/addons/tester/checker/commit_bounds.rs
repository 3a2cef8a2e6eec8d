//! Upper bounds on what is committed in a run, and the client writes that are waiting for a commit.
//!
//! The checker never reads the commands in entries, so it can't tell which entry holds a given write. It only knows
//! that an entry which had already appeared in an AppendEntries before the client sent the write can't be that one. For
//! this comparison, it measures time by the index of an event in the run.

use std::collections::BTreeMap;

use serde_json::Value;

use super::leader_terms::Position;
use super::numbering::LogSlice;

#[derive(Default)]
pub(super) struct CommitBounds {
    /// No correct node can have a higher commit index than this.
    pub(super) max_commit_index: i64,
    /// The latest event at which an entry that may be committed first appeared. A write that a client sent after that
    /// event can't be committed yet.
    pub(super) newest_committable_event: usize,
    /// For each entry, the event at which it first appeared in an AppendEntries.
    first_appearances: BTreeMap<Position, usize>,
    /// The writes that have no answer yet, by client.
    pub(super) open_writes: BTreeMap<String, OpenWrite>,
    /// For each term, the ID of the last AppendEntries that carried a new entry. Findings cite it.
    pub(super) last_append_with_new_entry: BTreeMap<i64, u64>,
}

pub(super) struct OpenWrite {
    /// The ID of the client's message.
    pub(super) request: u64,
    /// The event at which the client sent it.
    pub(super) sent_at: usize,
}

/// The log of the leader of `term` up to `index`, which a follower may have stored.
#[derive(Clone, Copy)]
pub(super) struct StoredPrefix {
    pub(super) term: i64,
    pub(super) index: i64,
}

impl CommitBounds {
    pub(super) fn note_client_request(&mut self, id: u64, client: &str, body: &Value, event_index: usize) {
        if body["type"] == "write" {
            self.open_writes.insert(client.to_string(), OpenWrite { request: id, sent_at: event_index });
        }
    }

    /// Records the entries of an AppendEntries that the leader of `term` sends at the current event.
    pub(super) fn note_entries_sent(&mut self, id: u64, term: i64, slice: &LogSlice, event_index: usize) {
        for entry in &slice.entries {
            let first_appearance = *self.first_appearances.entry(*entry).or_insert(event_index);
            let is_new = first_appearance == event_index;
            if is_new {
                self.last_append_with_new_entry.insert(term, id);
            }
        }
    }

    /// Raises the bounds, because a correct leader may now commit its log up to `entry`.
    ///
    /// The bound on the index is for checking `leaderCommit`. An answer to a write names no index, so it is checked by
    /// time instead: some committable entry must have first appeared in an AppendEntries after the write was sent.
    pub(super) fn allow_commit_of(&mut self, entry: Position, event_index: usize) {
        self.max_commit_index = self.max_commit_index.max(entry.index);
        self.newest_committable_event = self.newest_committable_event.max(self.first_appearance(entry, event_index));
    }

    /// The index of the first entry of `term` that appeared after this event.
    pub(super) fn first_index_after(&self, term: i64, event_index: usize) -> Option<i64> {
        let mut entries = self.first_appearances.iter();
        let (entry, _) = entries.find(|(entry, appeared_at)| entry.term == term && **appeared_at > event_index)?;
        Some(entry.index)
    }

    /// The event at which an entry first appeared. One that the checker has never seen counts as appearing at the
    /// current event, which favors the program: such an entry may hold any write so far.
    pub(super) fn first_appearance(&self, entry: Position, event_index: usize) -> usize {
        if entry == Position::EMPTY {
            return 0;
        }
        self.first_appearances.get(&entry).copied().unwrap_or(event_index)
    }
}
