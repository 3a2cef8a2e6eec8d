//! Turns the core's large messages into frames that suit both distant and slow links.
//!
//! The core sends the part of a snapshot that the follower needs next, and only that. Over a link with a long round
//! trip, the leader would have a new snapshot before the follower had the old one. So the server sends a window of
//! later parts ahead, and leaves out those that are under way when the core comes to them.
//!
//! Heartbeats wait behind whatever was sent before them. While a megabyte crossed a slow link in one frame, neither
//! side would hear from the other: the follower would campaign, and a leader that needs it would step down. So entries
//! travel in small frames too, each of which the follower acknowledges.

use crate::raft::{AppendEntries, Config, InstallSnapshot};
use crate::types::{LogIndex, Term};

/// The progress of sending one snapshot to one follower.
#[derive(Clone, Copy)]
pub(super) struct Transfer {
    /// The leader's term.
    term: Term,
    /// The last entry of the snapshot.
    index: LogIndex,
    /// How many bytes the follower has acknowledged.
    received: u64,
    /// How many bytes were sent.
    sent: u64,
}

/// Returns the parts of the snapshot `data` to send in place of `next`, the one part that the core wants to send, and
/// records them in the follower's `transfer`.
pub(super) fn parts(
    transfer: &mut Option<Transfer>,
    next: &InstallSnapshot,
    data: &[u8],
    config: &Config,
) -> Vec<InstallSnapshot> {
    // The core always sends the first part that the follower lacks.
    let received = next.offset;
    let ongoing = transfer.filter(|old| old.term == next.term && old.index == next.base.index);
    // Parts are sent as long as they start within this range.
    let offsets = match ongoing {
        // The follower has made progress, so refill the window.
        Some(old) if received > old.received => old.sent.max(received)..received + config.window_bytes,
        // The transfer is new, or the core has found that a part was lost. Send a single part, since only a response
        // shows that a whole window would be of use.
        _ => received..received + 1,
    };

    let clamp = |offset: u64| usize::try_from(offset).unwrap_or(usize::MAX).min(data.len());
    let mut parts = Vec::new();
    let mut sent = offsets.start;
    while sent < offsets.end.min(next.total) {
        let part = &data[clamp(sent)..clamp(sent + config.chunk)];
        parts.push(InstallSnapshot { offset: sent, part: part.into(), ..*next });
        sent += part.len() as u64;
    }
    *transfer = Some(Transfer { term: next.term, index: next.base.index, received, sent });
    parts
}

/// Splits `append` into consecutive messages with at most `max_bytes` of entries each. A larger entry travels alone.
pub(super) fn split(append: AppendEntries, max_bytes: u64) -> Vec<AppendEntries> {
    let mut messages = Vec::new();
    let mut prev_index = append.prev_index;
    let mut prev_term = append.prev_term;
    let mut start = 0;
    let mut bytes = 0;
    for (position, entry) in append.entries.iter().enumerate() {
        if position > start && bytes + entry.bytes() > max_bytes {
            let entries = append.entries[start..position].into();
            messages.push(AppendEntries { prev_index, prev_term, entries, ..append });
            prev_index = LogIndex(append.prev_index.0 + position as u64);
            prev_term = append.entries[position - 1].term;
            start = position;
            bytes = 0;
        }
        bytes += entry.bytes();
    }
    // Most messages stay whole, and then all followers share one copy of the entries.
    let entries = if start == 0 { append.entries } else { append.entries[start..].into() };
    messages.push(AppendEntries { prev_index, prev_term, entries, ..append });
    messages
}
