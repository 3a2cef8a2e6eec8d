//! Sends a snapshot to a follower without waiting for an answer to each part.
//!
//! The core sends the part that the follower needs next, and only that. Over a link with a long round trip, the leader
//! would have a new snapshot before the follower had the old one. So the server sends a window of later parts ahead,
//! and leaves out those that are under way when the core comes to them.

use std::time::Instant;

use crate::raft::{Config, InstallSnapshot};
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
    /// When `received` last changed, or the part at that offset was sent again.
    since: Instant,
}

/// Returns the parts of the snapshot `data` to send in place of `next`, the one part that the core wants to send, and
/// records them in the follower's `transfer`.
pub(super) fn parts(
    transfer: &mut Option<Transfer>,
    next: &InstallSnapshot,
    data: &[u8],
    config: &Config,
    now: Instant,
) -> Vec<InstallSnapshot> {
    // The core always sends the first part that the follower lacks.
    let received = next.offset;
    let ongoing = transfer.filter(|old| old.term == next.term && old.index == next.base.index);
    let is_window_in_flight =
        |old: Transfer| old.sent > received + config.chunk && now < old.since + config.election_time();
    // Parts are sent as long as they start within this range.
    let offsets = match ongoing {
        // The follower has made progress, so refill the window.
        Some(old) if received > old.received => old.sent.max(received)..received + config.window_bytes,
        // The core is repeating a part that is probably still on its way.
        Some(old) if received == old.received && is_window_in_flight(old) => return Vec::new(),
        // The transfer is new, a part was lost, or the follower is down. Send a single part, since only a response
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
    *transfer = Some(Transfer { term: next.term, index: next.base.index, received, sent, since: now });
    parts
}
