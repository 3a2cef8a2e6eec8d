//! The reads that clients of this node wait for.
//!
//! The core gets one follower read for all of them (dissertation, §6.4). When it answers that read, the state machine
//! has everything that was committed before they arrived. Reads that arrive meanwhile share the next one.

use std::sync::Arc;
use std::time::{Duration, Instant};

use super::goals::Goal;
use super::{READS, REQUEST_TIME, Reply, RequestError};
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
    /// The reads that wait for the next request. They can't share the current one, whose read index may be older than
    /// they are.
    next: Vec<Waiting>,
    /// The reads that share the request in flight.
    current: Vec<Waiting>,
    /// The number of that request. It must differ from those before a restart, whose responses may still arrive.
    number: u64,
    /// When that request was last handed to the core.
    last_attempt: Option<ReadAttempt>,
}

#[derive(Clone, Copy)]
struct ReadAttempt {
    term: Term,
    time: Instant,
}

impl Reads {
    pub(super) fn add(&mut self, query: Query, reply: Reply, now: Instant) {
        self.next.push(Waiting { query, reply, arrived: now });
    }

    /// The request to hand to the core now, if any. Only one is in flight at a time, and it is repeated when the term
    /// changes or `retry_after` has passed. A new request gets `unused_number`.
    pub(super) fn take_due(
        &mut self,
        unused_number: u64,
        term: Term,
        now: Instant,
        retry_after: Duration,
    ) -> Option<Arc<Request>> {
        if self.current.is_empty() {
            std::mem::swap(&mut self.current, &mut self.next);
            self.number = unused_number;
            self.last_attempt = None;
        }
        let is_in_flight = self.last_attempt.is_some_and(|last| last.term == term && now < last.time + retry_after);
        if self.current.is_empty() || is_in_flight {
            return None;
        }
        self.last_attempt = Some(ReadAttempt { term, time: now });
        // The key doesn't matter. The replica only waits for the response, and then reads its own state machine.
        Some(Request::with_read(READS, self.number, Command::Get { key: "".into() }, Read::Follower))
    }

    /// The core has answered the request with this number. Returns the reads that may be answered now.
    pub(super) fn confirm(&mut self, number: u64) -> Vec<Waiting> {
        if number == self.number { std::mem::take(&mut self.current) } else { Vec::new() }
    }

    /// Fails the reads that have timed out, and drops those whose client is gone.
    pub(super) fn review(&mut self, now: Instant) {
        let is_over = |read: &mut Waiting| now >= read.arrived + REQUEST_TIME || read.reply.is_closed();
        for reads in [&mut self.current, &mut self.next] {
            for read in reads.extract_if(.., is_over) {
                drop(read.reply.send(Err(RequestError::Unavailable)));
            }
        }
    }
}
