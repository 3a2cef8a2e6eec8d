//! Rejects messages that no correct node sends, before any other code sees them.

use crate::raft::{Content, Entry, InstallSnapshot, Message, Raft};
use crate::types::{LogIndex, NodeId, Term};

/// The limit for terms, indexes, rounds, sizes and times. No run comes near it, and arithmetic below it cannot
/// overflow.
const LIMIT: u64 = 1 << 60;

impl Raft {
    /// Checks a message. The error says what is wrong, with the sender as the subject.
    pub(super) fn validate(&self, from: NodeId, message: &Message) -> Result<(), &'static str> {
        if !from.is_possible() || from == self.id {
            return Err("is not a node that can send messages");
        }
        if message.term().0 > LIMIT {
            return Err("names an impossibly high term");
        }
        match message {
            Message::RequestVote(request) if request.term.0 == 0 => Err("asks for votes in term 0"),
            Message::AppendEntries(append)
                if !are_entries_valid(append.prev_index, append.prev_term, &append.entries, append.term) =>
            {
                Err("sends invalid entries")
            }
            Message::AppendEntries(append) if append.term.0 == 0 => Err("claims to lead term 0"),
            Message::InstallSnapshot(part) if !is_part_valid(part) => Err("sends an invalid part of a snapshot"),
            Message::AppendEntriesReply { round, .. } | Message::InstallSnapshotReply { round, .. }
                if *round > LIMIT =>
            {
                Err("answers a message that was never sent")
            }
            _ => Ok(()),
        }
    }
}

/// Whether a leader of `leader_term` could have these entries in its log, after one with `prev_index` and `prev_term`.
///
/// If not, the node drops the message without a reply, before it can adopt the sender's term or reset its election
/// timer. Whether the node's own log has the previous entry is a separate question, left to the consistency check.
fn are_entries_valid(prev_index: LogIndex, prev_term: Term, entries: &[Entry], leader_term: Term) -> bool {
    // Index zero stands for the empty beginning of a log, which has term zero.
    let has_term_before_log = prev_index == LogIndex::ZERO && prev_term != Term::default();
    let index_may_overflow = prev_index.0 > LIMIT;
    if index_may_overflow || has_term_before_log {
        return false;
    }
    // Terms never decrease along a log. `Log::find_conflict_by_term` relies on that.
    let mut last_term = prev_term;
    for entry in entries {
        // Term zero has no leader, so no entry is created in it.
        let has_valid_term = entry.term >= last_term && entry.term.0 != 0;
        if !has_valid_term || !has_valid_members_and_times(entry) {
            return false;
        }
        last_term = entry.term;
    }
    last_term <= leader_term
}

fn has_valid_members_and_times(entry: &Entry) -> bool {
    let is_valid = match &entry.content {
        Content::Members(members) => members.is_valid(),
        Content::Command { session, .. } => session.is_none_or(|timeout| timeout.0 <= LIMIT),
    };
    is_valid && entry.time.0 <= LIMIT
}

/// Whether a leader could have sent this part of a snapshot. Its data is checked only once the snapshot is complete.
fn is_part_valid(part: &InstallSnapshot) -> bool {
    let has_valid_terms = part.term.0 > 0 && part.base.term <= part.term;
    // A snapshot contains at least one entry.
    let has_valid_base = (1..=LIMIT).contains(&part.base.index.0) && part.base.time.0 <= LIMIT;
    let end = part.offset.checked_add(part.part.len() as u64);
    let is_within_snapshot = part.total <= LIMIT && end.is_some_and(|end| end <= part.total);
    has_valid_terms && has_valid_base && is_within_snapshot && part.members.is_valid()
}
