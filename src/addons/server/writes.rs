//! The writes that clients of this node wait for.
//!
//! A leader takes a write only in the term in which it was sent, and terms never decrease along the log. So once this
//! node has applied an entry of a later term, that attempt can no longer succeed, and it is safe to send the write
//! again. A write with a request ID can be sent again at any time.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::machine::Executed;
use super::{REQUEST_TIME, Reply, RequestError, WITH_ID};
use crate::kv::Request;
use crate::types::{ClientId, Term};

/// After this time, a write with a request ID counts as lost on its way to the leader.
const RESEND_TIME: Duration = Duration::from_secs(1);

/// Identifies a waiting write. The derived order keeps writes with the same origin next to each other.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Key {
    origin: Option<(ClientId, u64)>,
    /// Distinguishes a client's retries, which have the same request ID and therefore the same origin.
    number: u64,
}

#[derive(Clone, Copy)]
struct WriteAttempt {
    /// The last term in which the write may have been appended to a log.
    last_term: Term,
    time: Instant,
}

struct Waiting {
    request: Arc<Request>,
    reply: Reply,
    arrived: Instant,
    /// `None` while the write can't take effect: it wasn't sent yet, or every attempt is known to have failed.
    sent: Option<WriteAttempt>,
}

#[derive(Default)]
pub(super) struct Writes {
    waiting: BTreeMap<Key, Waiting>,
    /// The waiting writes that should be sent to the leader, for the first time or again.
    due: Vec<Key>,
}

impl Writes {
    pub(super) fn add(&mut self, request: Arc<Request>, number: u64, reply: Reply, now: Instant) {
        let key = Key { origin: request.origin, number };
        self.waiting.insert(key, Waiting { request, reply, arrived: now, sent: None });
        self.due.push(key);
    }

    /// Returns the requests to hand to the leader of `term` now, and records them as sent.
    pub(super) fn take_due(&mut self, term: Term, now: Instant) -> Vec<Arc<Request>> {
        let mut requests = Vec::new();
        for key in self.due.drain(..) {
            // A write that was due for a retry may have been answered since.
            let Some(write) = self.waiting.get_mut(&key) else { continue };
            // Never lower the term, which would undo `mark_outcomes_unknown`.
            let last_term = write.sent.map_or(term, |earlier| earlier.last_term.max(term));
            write.sent = Some(WriteAttempt { last_term, time: now });
            requests.push(write.request.clone());
        }
        requests
    }

    /// Responds to every client that waits for `request`, whose entry was just applied.
    pub(super) fn answer(&mut self, request: &Request, executed: Executed) {
        let origin = request.origin;
        let same_origin = Key { origin, number: 0 }..=Key { origin, number: u64::MAX };
        while let Some((&key, _)) = self.waiting.range(same_origin.clone()).next() {
            let write = self.waiting.remove(&key).expect("it was just found");
            drop(write.reply.send(executed.answer(&write.request)));
        }
    }

    /// Call this when a snapshot has replaced entries that this node never saw. Any write that was sent may be among
    /// them, so no later term can prove that it failed.
    pub(super) fn mark_outcomes_unknown(&mut self) {
        for write in self.waiting.values_mut() {
            if let Some(attempt) = &mut write.sent {
                attempt.last_term = Term(u64::MAX);
            }
        }
    }

    /// Fails the writes that have timed out, drops those whose client is gone, and finds those to send again.
    /// `applied_term` is the term of the last applied entry.
    pub(super) fn review(&mut self, applied_term: Term, now: Instant) {
        self.due.clear();
        for (key, mut write) in std::mem::take(&mut self.waiting) {
            // Terms never decrease along the log, so if this attempt had succeeded, it would have been applied by now.
            if write.sent.is_some_and(|attempt| attempt.last_term < applied_term) {
                write.sent = None;
            }
            if now >= write.arrived + REQUEST_TIME {
                let failure = if write.sent.is_some() { RequestError::Unknown } else { RequestError::Unavailable };
                drop(write.reply.send(Err(failure)));
                continue;
            }
            if write.reply.is_closed() {
                continue;
            }
            let has_id = matches!(key.origin, Some((WITH_ID, _)));
            let is_due = match write.sent {
                None => true,
                // The attempt may still succeed, and only a request ID keeps a second one from being applied too.
                Some(attempt) => has_id && now >= attempt.time + RESEND_TIME,
            };
            if is_due {
                self.due.push(key);
            }
            self.waiting.insert(key, write);
        }
    }
}
