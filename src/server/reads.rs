//! The reads that clients of this node wait for.
//!
//! The core gets one follower read for all of them (dissertation, §6.4). When it answers that read, the state machine
//! has everything that was committed before they arrived. Reads that arrive meanwhile share the next one.

use std::sync::Arc;
use std::time::{Duration, Instant};

use super::goals::Goal;
use super::{Failure, READS, REQUEST_TIME, Reply};
use crate::kv::{Command, Read, Request};
use crate::types::{Term, Text};

pub(super) enum Query {
    Get(Text),
    /// Only whether a read would be answered.
    Probe,
    /// A node must not judge a goal by members that are out of date.
    Goal(Goal),
}

pub(super) struct Waiting {
    pub query: Query,
    pub reply: Reply,
    pub arrived: Instant,
}

#[derive(Default)]
pub(super) struct Reads {
    pub next: Vec<Waiting>,
    current: Vec<Waiting>,
    /// The number of the request for `current`. It must differ from those before a restart, whose answers may still
    /// arrive.
    number: u64,
    sent: Option<(Term, Instant)>,
}

impl Reads {
    /// The request to hand to the core now: for new reads, or again for a new leader, or after `patience`.
    pub(super) fn take_due(
        &mut self,
        unused: u64,
        term: Term,
        now: Instant,
        patience: Duration,
    ) -> Option<Arc<Request>> {
        if self.current.is_empty() {
            std::mem::swap(&mut self.current, &mut self.next);
            self.number = unused;
            self.sent = None;
        }
        if self.current.is_empty() || self.sent.is_some_and(|sent| sent.0 == term && now < sent.1 + patience) {
            return None;
        }
        self.sent = Some((term, now));
        Some(Request::with_read(READS, self.number, Command::Get { key: "".into() }, Read::Follower))
    }

    /// The core has answered the request with this number. Returns the reads that may be answered now.
    pub(super) fn confirm(&mut self, number: u64) -> Vec<Waiting> {
        if number == self.number { std::mem::take(&mut self.current) } else { Vec::new() }
    }

    /// Gives up on old reads.
    pub(super) fn review(&mut self, now: Instant) {
        for reads in [&mut self.current, &mut self.next] {
            let old = reads.extract_if(.., |read| now >= read.arrived + REQUEST_TIME || read.reply.is_closed());
            old.for_each(|read| drop(read.reply.send(Err(Failure::Unavailable))));
        }
    }
}
