//! The replicated state machine: the key-value store, and a session for each client (dissertation, §6.3).
//!
//! A client that gets no answer sends its request again, so the same command can be in the log twice. Each session
//! remembers the client's last request and its result. A duplicate gets the same answer and changes nothing. Sessions
//! are part of the snapshots.

use std::cmp::Ordering;

use crate::kv::{Outcome, Request, Store};
use crate::protocol::Answer;
use crate::types::{ClientId, SortedMap, Span};

/// The store and the sessions of its clients.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct StateMachine {
    pub(super) store: Store,
    pub(super) sessions: SortedMap<ClientId, Session>,
}

/// What the state machine remembers of a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Session {
    /// The number of the client's last executed request.
    pub seq: u64,
    /// The result of that request; none once the session has expired. `seq` stays, so even then no request is executed
    /// twice.
    pub reply: Option<Outcome>,
    /// When the request was executed or last retried, by the [time of the log](crate::raft::Entry::time).
    pub at: Span,
}

/// What the state machine did with a command.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Applied {
    /// Executed it, with this result.
    Executed(Outcome),
    /// Skipped it, since it was executed before with this result.
    Duplicate(Outcome),
    /// Skipped it, since the client has sent a later request and no longer waits for this one.
    Superseded,
    /// Skipped it, since the session has expired: it may have been executed before, and the result is no longer known.
    Expired,
}

impl Applied {
    /// What to tell the client. Nothing if it has moved on to a later request.
    pub(super) fn answer(&self) -> Option<Answer> {
        match self {
            Applied::Executed(outcome) | Applied::Duplicate(outcome) => Some(Answer::Done(outcome.clone())),
            Applied::Expired => Some(Answer::Expired),
            Applied::Superseded => None,
        }
    }
}

impl StateMachine {
    /// Executes a command without a session. A duplicate is executed again.
    pub(crate) fn apply(&mut self, request: &Request) -> Applied {
        Applied::Executed(self.store.execute(request))
    }

    /// Executes a command unless it is a duplicate. `time` is the time of its entry. Sessions expire after `timeout`
    /// without a request.
    pub(crate) fn apply_once(&mut self, request: &Request, time: Span, timeout: Span) -> Applied {
        self.expire_sessions(time, timeout);
        match self.recognize_retry(request) {
            Some(skipped) => skipped,
            None => self.execute_in_session(request, time),
        }
    }

    /// Why a request must be skipped, according to its client's session. `None` if the request is new.
    pub(super) fn recognize_retry(&self, request: &Request) -> Option<Applied> {
        let (client, seq) = request.origin?;
        let session = self.sessions.get(&client)?;
        // A client numbers its requests and sends one at a time, so its last number is enough to recognize a retry.
        match (seq.cmp(&session.seq), &session.reply) {
            (Ordering::Greater, _) => None,
            (Ordering::Less, _) => Some(Applied::Superseded),
            (Ordering::Equal, Some(outcome)) => Some(Applied::Duplicate(outcome.clone())),
            (Ordering::Equal, None) => Some(Applied::Expired),
        }
    }

    /// Executes a command, and keeps its result in the session of its client, if it has a client.
    pub(super) fn execute_in_session(&mut self, request: &Request, time: Span) -> Applied {
        let outcome = self.store.execute(request);
        if let Some((client, seq)) = request.origin {
            self.sessions.insert(client, Session { seq, reply: Some(outcome.clone()), at: time });
        }
        Applied::Executed(outcome)
    }

    /// Counts a duplicate as activity of its client, which is evidently still waiting for the result. `time` is the
    /// time of the duplicate's entry.
    pub(super) fn renew_session(&mut self, request: &Request, time: Span) {
        if let Some((client, _)) = request.origin
            && let Some(session) = self.sessions.get_mut(&client)
        {
            session.at = time;
        }
    }

    /// Drops the results of sessions that have been idle for longer than `timeout`. `time` comes from the log and not
    /// from a clock, because all nodes must expire a session at the same entry.
    fn expire_sessions(&mut self, time: Span, timeout: Span) {
        for (_, session) in self.sessions.iter_mut() {
            let expires_at = session.at.0.saturating_add(timeout.0);
            if expires_at < time.0 {
                session.reply = None;
            }
        }
    }

    /// The session of a client, expired or not.
    pub(crate) fn session(&self, client: ClientId) -> Option<&Session> {
        self.sessions.get(&client)
    }

    /// How many sessions have not expired.
    pub(crate) fn open_sessions(&self) -> usize {
        self.sessions.iter().filter(|(_, session)| session.reply.is_some()).count()
    }
}
