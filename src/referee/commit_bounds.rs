//! What may be committed in a run, and which writes wait for that.

use std::collections::BTreeMap;

use serde_json::Value;

use super::numbering::Slice;
use super::reigns::Position;

pub(super) struct Commits {
    /// A correct node may take entries up to this index for committed, and no more.
    pub(super) allowed: i64,
    /// The last event that first showed one of those entries.
    pub(super) newest_allowed: usize,
    /// For each entry, the event that first showed it.
    first_shown: BTreeMap<Position, usize>,
    /// For each client that waits for a write: the ID of its request, and the event that sent it.
    pub(super) writes: BTreeMap<String, (u64, usize)>,
    /// For each leader's term, the last AppendEntries with a new entry.
    pub(super) latest_entries: BTreeMap<i64, u64>,
}

impl Commits {
    pub(super) fn new() -> Commits {
        let (first_shown, writes, latest_entries) = Default::default();
        Commits { allowed: 0, newest_allowed: 0, first_shown, writes, latest_entries }
    }

    pub(super) fn note_request(&mut self, id: u64, client: &str, body: &Value, now: usize) {
        if body["type"] == "write" {
            self.writes.insert(client.to_string(), (id, now));
        }
    }

    pub(super) fn note_shown(&mut self, id: u64, term: i64, slice: &Slice, now: usize) {
        for entry in &slice.entries {
            if *self.first_shown.entry(*entry).or_insert(now) == now {
                self.latest_entries.insert(term, id);
            }
        }
    }

    /// A log can have the entry of a request only if its last entry was first shown after that request was sent. That
    /// is all the referee knows about a request's entry, since it never reads commands.
    pub(super) fn shown_at(&self, entry: Position, now: usize) -> usize {
        if entry == Position::START { 0 } else { self.first_shown.get(&entry).copied().unwrap_or(now) }
    }
}
