//! Sends a snapshot to a follower without waiting for an answer to each part.
//!
//! The core sends the part that the follower needs next, and only that. Over a link with a long round trip, the leader
//! would have a new snapshot before the follower had the old one. So the server sends a window of later parts ahead,
//! and leaves out those that are under way when the core comes to them.

use std::time::Instant;

use crate::raft::{Config, InstallSnapshot};
use crate::types::{LogIndex, Term};

#[derive(Clone, Copy)]
pub(super) struct Transfer {
    /// The leader's term, and the last entry of the snapshot.
    subject: (Term, LogIndex),
    /// How many bytes the follower has, and how many were sent.
    received: u64,
    sent: u64,
    /// When `received` last changed, or its part was sent again.
    since: Instant,
}

/// What to send in place of the core's part of the snapshot `data`.
pub(super) fn parts(
    transfer: &mut Option<Transfer>,
    next: &InstallSnapshot,
    data: &[u8],
    config: &Config,
    now: Instant,
) -> Vec<InstallSnapshot> {
    let subject = (next.term, next.base.index);
    let received = next.offset;
    let is_window_under_way =
        |old: Transfer| old.sent > received + config.chunk && now < old.since + config.election_time();
    let (from, to) = match transfer.filter(|old| old.subject == subject) {
        Some(old) if received > old.received => (old.sent.max(received), received + config.window_bytes),
        Some(old) if received == old.received && is_window_under_way(old) => return Vec::new(),
        // A part was lost, or the follower is down. Only an answer shows that a window would be of use.
        _ => (received, received + 1),
    };
    let place = |offset: u64| usize::try_from(offset).unwrap_or(usize::MAX).min(data.len());
    let mut parts = Vec::new();
    let mut sent = from;
    while sent < to.min(next.total) {
        let part = &data[place(sent)..place(sent + config.chunk)];
        parts.push(InstallSnapshot { offset: sent, part: part.into(), ..*next });
        sent += part.len() as u64;
    }
    *transfer = Some(Transfer { subject, received, sent, since: now });
    parts
}
