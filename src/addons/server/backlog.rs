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
/// A write that has waited this long may never finish, so it is reported while it is still waiting.
const STUCK_TIME: Duration = Duration::from_secs(1);
/// The minimum time between two warnings, since a slow disk would cause one with every write.
const WARNING_INTERVAL: Duration = Duration::from_secs(10);

struct PendingWrite {
    began: Instant,
    /// The size of its entries. Other kinds of writes count as zero.
    bytes: u64,
}

struct HeldMessage {
    /// The number of the write that it waits for.
    write: u64,
    to: NodeId,
    message: Message,
}

#[derive(Default)]
pub(super) struct Backlog {
    /// The writes that aren't durable yet, oldest first.
    pending: VecDeque<PendingWrite>,
    /// Their total size.
    pub bytes: u64,
    /// How many writes are durable. The core numbers writes from 1, so this is also the number of the last of them.
    flushed: u64,
    held: Vec<HeldMessage>,
    /// How long the oldest write of the last flush waited.
    last_wait: Duration,
    /// The longest slow wait since the last warning.
    unreported_wait: Option<Duration>,
    last_warning: Option<Instant>,
}

impl Backlog {
    /// Records a write that is being handed to the storage.
    pub(super) fn begin(&mut self, write: &Write, now: Instant) {
        let bytes = match write {
            Write::Entries { entries, .. } => entries.iter().map(Entry::bytes).sum(),
            _ => 0,
        };
        self.pending.push_back(PendingWrite { began: now, bytes });
        self.bytes += bytes;
    }

    /// Records that the oldest `count` writes are now durable. There must be at least one.
    pub(super) fn flush(&mut self, count: usize, now: Instant) {
        self.last_wait = self.wait(now);
        if self.last_wait >= SLOW_TIME {
            self.unreported_wait = self.unreported_wait.max(Some(self.last_wait));
        }
        for write in self.pending.drain(..count) {
            self.bytes -= write.bytes;
        }
        self.flushed += count as u64;
    }

    /// Holds a message until the writes that it depends on are durable. If they already are, returns the message for
    /// the caller to send.
    pub(super) fn hold(&mut self, to: NodeId, message: Message, after: After) -> Option<Message> {
        let write = match after {
            After::Write(write) => write,
            After::Everything => self.flushed + self.pending.len() as u64,
        };
        if write <= self.flushed {
            return Some(message);
        }
        self.held.push(HeldMessage { write, to, message });
        None
    }

    /// Removes and returns the held messages whose writes are now durable.
    pub(super) fn release(&mut self) -> Vec<(NodeId, Message)> {
        let ready = self.held.extract_if(.., |held| held.write <= self.flushed);
        ready.map(|held| (held.to, held.message)).collect()
    }

    /// Takes this time off the wait of each pending write.
    pub(super) fn exclude_from_wait(&mut self, time: Duration) {
        for write in &mut self.pending {
            write.began += time;
        }
    }

    /// How long the oldest write has waited so far.
    pub(super) fn wait(&self, now: Instant) -> Duration {
        self.pending.front().map_or(Duration::ZERO, |oldest| now - oldest.began)
    }

    /// How long a write takes at present.
    pub(super) fn latency(&self, now: Instant) -> Duration {
        self.last_wait.max(self.wait(now))
    }

    /// Returns a warning about a write that is stuck or was slow, at most once per [`WARNING_INTERVAL`].
    pub(super) fn take_warning(&mut self, id: NodeId, now: Instant) -> Option<String> {
        if self.last_warning.is_some_and(|last| now < last + WARNING_INTERVAL) {
            return None;
        }
        let finished_wait = self.unreported_wait.take();
        let current_wait = self.wait(now);
        let warning = if current_wait >= STUCK_TIME {
            format!("{id} has been waiting for its disk for {current_wait:.1?}")
        } else {
            let wait = finished_wait?;
            format!("{id} has a slow disk: a write took {wait:.1?}")
        };
        self.last_warning = Some(now);
        Some(warning)
    }
}
