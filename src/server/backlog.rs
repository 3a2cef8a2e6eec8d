//! The writes that are on their way to the disk, and the messages that wait for them.
//!
//! A node must not promise what it could forget, so a vote or an acknowledgement is held here until its write is
//! synced. Writes reach the disk in their order, so one counter tells which messages may leave. The age of the oldest
//! write also tells how slow the disk is.

use std::collections::VecDeque;
use std::time::{Duration, Instant};

use crate::protocol::After;
use crate::raft::{Entry, Message, Write};
use crate::types::NodeId;

/// A wait for the disk that the operator should know of: it comes close to the default election timeout.
const SLOW_TIME: Duration = Duration::from_millis(250);
/// The time between two such warnings, since a slow disk would cause one with every write.
const NOTICE_TIME: Duration = Duration::from_secs(10);

#[derive(Default)]
pub(super) struct Backlog {
    /// When each write began, and its size.
    writes: VecDeque<(Instant, u64)>,
    pub bytes: u64,
    /// The core counts its writes from one.
    flushed: u64,
    /// Messages with the number of the write that they wait for.
    held: Vec<(u64, NodeId, Message)>,
    /// How long the last flushed write has waited.
    last_wait: Duration,
    /// That time, if it was long and no warning has told of it.
    untold: Option<Duration>,
    told: Option<Instant>,
}

impl Backlog {
    pub(super) fn begin(&mut self, write: &Write, now: Instant) {
        let bytes = if let Write::Entries { entries, .. } = write { entries.iter().map(Entry::bytes).sum() } else { 0 };
        self.writes.push_back((now, bytes));
        self.bytes += bytes;
    }

    /// The oldest `count` writes are on the disk.
    pub(super) fn flush(&mut self, count: usize, now: Instant) {
        if count > 0 {
            self.last_wait = self.wait(now);
            self.untold = Some(self.last_wait).filter(|wait| *wait >= SLOW_TIME).max(self.untold);
        }
        self.bytes -= self.writes.drain(..count).map(|(_, bytes)| bytes).sum::<u64>();
        self.flushed += count as u64;
    }

    /// Returns the message if it need not wait.
    pub(super) fn hold(&mut self, to: NodeId, message: Message, after: After) -> Option<Message> {
        let write = if let After::Write(write) = after { write } else { self.flushed + self.writes.len() as u64 };
        if write <= self.flushed {
            return Some(message);
        }
        self.held.push((write, to, message));
        None
    }

    /// The held messages whose writes are on the disk.
    pub(super) fn release(&mut self) -> Vec<(NodeId, Message)> {
        self.held.extract_if(.., |(write, ..)| *write <= self.flushed).map(|(_, to, message)| (to, message)).collect()
    }

    /// How long the oldest write has waited so far.
    pub(super) fn wait(&self, now: Instant) -> Duration {
        self.writes.front().map_or(Duration::ZERO, |(began, _)| now - *began)
    }

    /// How long a write takes at present.
    pub(super) fn latency(&self, now: Instant) -> Duration {
        self.last_wait.max(self.wait(now))
    }

    /// A warning about a slow write that has ended, or about one that takes so long that it may never end.
    pub(super) fn news(&mut self, id: NodeId, now: Instant) -> Option<String> {
        if self.told.is_some_and(|told| now < told + NOTICE_TIME) {
            return None;
        }
        let news = match (self.untold.take(), self.wait(now)) {
            (_, wait) if wait >= 4 * SLOW_TIME => format!("{id} has been waiting for its disk for {wait:.1?}"),
            (Some(wait), _) => format!("{id} has a slow disk: a write has taken {wait:.1?}"),
            (None, _) => return None,
        };
        self.told = Some(now);
        Some(news)
    }
}
