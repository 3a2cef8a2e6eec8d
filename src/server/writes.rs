//! The writes that clients of this node wait for.
//!
//! A leader takes a write only in the term in which it was sent, and terms never decrease along the log. So once this
//! node has applied an entry of a later term, that attempt can no longer succeed, and it is safe to send the write
//! again. A write with a request ID can be sent again at any time.

use std::collections::BTreeMap;
use std::sync::Arc;
use std::time::{Duration, Instant};

use super::machine::Executed;
use super::{Failure, REQUEST_TIME, Reply, WITH_ID};
use crate::kv::Request;
use crate::types::{ClientId, Term};

/// After this time, a write with a request ID counts as lost on its way to the leader.
const RESEND_TIME: Duration = Duration::from_secs(1);

/// The origin of a request, and a number that tells retries apart.
type Key = (Option<(ClientId, u64)>, u64);

struct Waiting {
    request: Arc<Request>,
    reply: Reply,
    arrived: Instant,
    /// The last term in which it may be applied, and when it was sent. None while it cannot have any effect.
    sent: Option<(Term, Instant)>,
}

#[derive(Default)]
pub(super) struct Writes {
    waiting: BTreeMap<Key, Waiting>,
    due: Vec<Key>,
}

impl Writes {
    pub(super) fn add(&mut self, request: Arc<Request>, number: u64, reply: Reply, now: Instant) {
        let key = (request.origin, number);
        self.waiting.insert(key, Waiting { request, reply, arrived: now, sent: None });
        self.due.push(key);
    }

    /// The requests to hand to the leader of `term` now.
    pub(super) fn take_due(&mut self, term: Term, now: Instant) -> Vec<Arc<Request>> {
        let send = |key| {
            let write = self.waiting.get_mut(&key)?;
            write.sent = Some((write.sent.map_or(term, |(earlier, _)| earlier.max(term)), now));
            Some(write.request.clone())
        };
        self.due.drain(..).filter_map(send).collect()
    }

    /// The entry of `request` was applied.
    pub(super) fn answer(&mut self, request: &Request, executed: Executed) {
        let keys = (request.origin, 0)..=(request.origin, u64::MAX);
        while let Some((&key, _)) = self.waiting.range(keys.clone()).next() {
            let write = self.waiting.remove(&key).expect("it was just found");
            drop(write.reply.send(executed.answer(&write.request)));
        }
    }

    /// A snapshot has replaced entries that this node has not seen. Any write that was sent may be among them.
    pub(super) fn lose_track(&mut self) {
        self.waiting.values_mut().filter_map(|write| write.sent.as_mut()).for_each(|sent| sent.0 = Term(u64::MAX));
    }

    /// Gives up on old writes, and finds those to send again. `applied` is the term of the last applied entry.
    pub(super) fn review(&mut self, applied: Term, now: Instant) {
        self.due.clear();
        for (key, mut write) in std::mem::take(&mut self.waiting) {
            write.sent.take_if(|(term, _)| *term < applied);
            if now >= write.arrived + REQUEST_TIME {
                drop(write.reply.send(Err(if write.sent.is_some() { Failure::Unknown } else { Failure::Unavailable })));
            } else if !write.reply.is_closed() {
                let has_id = key.0.is_some_and(|(kind, _)| kind == WITH_ID);
                if write.sent.is_none_or(|(_, sent)| has_id && now >= sent + RESEND_TIME) {
                    self.due.push(key);
                }
                self.waiting.insert(key, write);
            }
        }
    }
}
