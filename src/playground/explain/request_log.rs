//! The requests of a run as their clients saw them. This is enough to tell, for any protocol, whether an answer was
//! late or stale. Answers use it for the run itself, and experiments for their copies.

use std::sync::Arc;

use crate::kv::{Command, Outcome, Request};
use crate::sim::{Client, ClientState, LastAnswer};
use crate::types::{ClientId, Span, Text, Time};

/// When something happened. Steps give the order, since many can share one time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct Stamp {
    pub at: Time,
    /// How many steps the run had had just after it.
    pub steps: u64,
}

/// A request with all its attempts.
#[derive(Clone, Debug)]
pub(crate) struct LoggedRequest {
    pub client: ClientId,
    pub seq: u64,
    pub request: Arc<Request>,
    /// The first attempt. Its `steps` is 0 if that was before the start of the log.
    pub sent: Stamp,
    /// How often the client sent it again after a timeout or a backoff, since the start of the log. Following a
    /// redirect at once is no retry.
    pub retries: u64,
    pub first_retry: Option<Stamp>,
    /// If a user gave it to the client: how many others they had given it before. `None` for a random request, and for
    /// one from before the start of the log.
    pub user_requests_before: Option<usize>,
    pub answer: Option<(LastAnswer, Stamp)>,
}

impl LoggedRequest {
    pub(super) fn command(&self) -> Command {
        self.request.command.clone()
    }

    /// The time from the first attempt to the answer.
    pub(super) fn duration(&self) -> Option<Span> {
        self.answer.as_ref().map(|(_, answered)| answered.at.since(self.sent.at))
    }

    /// Whether it was answered after a retry, or after more than `limit`.
    pub(super) fn is_late(&self, limit: Span) -> bool {
        self.duration().is_some_and(|duration| self.retries > 0 || duration > limit)
    }

    /// What the store answered, and when the client learned it.
    pub(super) fn result(&self) -> Option<(&Outcome, Stamp)> {
        match &self.answer {
            Some((LastAnswer::Done(outcome), answered)) => Some((outcome, *answered)),
            _ => None,
        }
    }

    fn is_write(&self) -> bool {
        matches!(self.request.command, Command::Put { .. } | Command::Delete { .. })
    }

    /// Whether it is a write that the cluster has confirmed.
    pub(super) fn is_acknowledged_write(&self) -> bool {
        self.is_write() && self.result().is_some_and(|(outcome, _)| outcome.is_ok())
    }

    /// Whether the client had its result before `other` was first sent.
    pub(super) fn precedes(&self, other: &LoggedRequest) -> bool {
        self.result().is_some_and(|(_, answered)| answered.steps < other.sent.steps)
    }
}

/// A client after the last step.
#[derive(Clone, Copy, Debug)]
struct ClientProgress {
    /// How many random requests it has sent.
    random: u64,
    running: Option<RunningAttempt>,
}

#[derive(Clone, Copy, Debug)]
struct RunningAttempt {
    /// The index of its request in the log.
    index: usize,
    attempts: u64,
    /// Whether it waits for an answer, and not for the end of a backoff.
    is_waiting: bool,
}

/// The requests since some moment, in the order of their first attempts.
#[derive(Clone, Debug, Default)]
pub(super) struct RequestLog {
    requests: Vec<LoggedRequest>,
    clients: Vec<ClientProgress>,
}

impl RequestLog {
    /// A log that starts with the requests that are running now.
    pub(super) fn start(clients: &[Client], now: Time) -> RequestLog {
        let progress = clients.iter().map(|client| ClientProgress { random: client.random, running: None });
        let mut log = RequestLog { requests: Vec::new(), clients: progress.collect() };
        log.observe(clients, Stamp { at: now, steps: 0 });
        for request in &mut log.requests {
            request.user_requests_before = None;
        }
        log
    }

    /// Call it after every step.
    pub(super) fn observe(&mut self, clients: &[Client], now: Stamp) {
        for client in clients {
            self.record_answer(client, now);
            self.record_attempt(client, now);
        }
    }

    /// If the client's running request has just been answered, stores that answer.
    fn record_answer(&mut self, client: &Client, now: Stamp) {
        let progress = &mut self.clients[client.id.index()];
        if let Some(attempt) = progress.running
            && let Some((seq, _, answer, _)) = &client.last
            && *seq == self.requests[attempt.index].seq
        {
            self.requests[attempt.index].answer = Some((answer.clone(), now));
            progress.running = None;
        }
    }

    /// If the client is waiting for an answer, logs its request if that is new, or else counts a retry if it has made
    /// one.
    fn record_attempt(&mut self, client: &Client, now: Stamp) {
        let Some(pending) = &client.pending else { return };
        let progress = &mut self.clients[client.id.index()];
        let index = progress.running.map_or(self.requests.len(), |attempt| attempt.index);
        if let Some(attempt) = progress.running {
            // A redirect names a leader, whereas a timeout, even a forced one, makes the client forget its leader.
            let follows_redirect = attempt.is_waiting && client.leader.is_some();
            let is_retry = pending.attempts > attempt.attempts && !follows_redirect;
            if is_retry {
                self.requests[index].retries += 1;
                self.requests[index].first_retry.get_or_insert(now);
            }
        } else {
            let is_random = client.random > progress.random;
            self.requests.push(LoggedRequest {
                client: client.id,
                seq: pending.seq,
                request: pending.request.clone(),
                sent: Stamp { at: pending.since, ..now },
                retries: 0,
                first_retry: None,
                user_requests_before: if is_random { None } else { user_requests_before(client) },
                answer: None,
            });
        }
        let is_waiting = matches!(client.state, ClientState::Waiting { .. });
        let running = RunningAttempt { index, attempts: pending.attempts, is_waiting };
        *progress = ClientProgress { random: client.random, running: Some(running) };
    }

    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &LoggedRequest> {
        self.requests.iter()
    }

    pub(super) fn find(&self, client: ClientId, seq: u64) -> Option<&LoggedRequest> {
        self.iter().rfind(|request| request.client == client && request.seq == seq)
    }

    /// The puts and deletes of a key.
    pub(super) fn writes_of<'a>(&'a self, key: &'a Text) -> impl DoubleEndedIterator<Item = &'a LoggedRequest> {
        self.iter().filter(move |request| request.is_write() && request.request.command.key() == Some(key))
    }

    /// If `read` is a get with a stale result: the latest write that it should have seen.
    ///
    /// A result is stale if a write of the key was acknowledged before the get was sent, and neither that write nor one
    /// that may have taken effect after it accounts for the result. In doubt, a result counts as fresh.
    pub(super) fn missed_write<'a>(&'a self, read: &'a LoggedRequest) -> Option<&'a LoggedRequest> {
        let Command::Get { key } = &read.request.command else { return None };
        let (outcome, answered) = read.result()?;
        let found = outcome.as_ref().ok().and_then(Option::as_ref);
        let latest = self.writes_of(key).rfind(|write| write.is_acknowledged_write() && write.precedes(read))?;

        // Even a write that ended with an error counts, since an earlier attempt of it may have succeeded.
        let may_be_current = |write: &&LoggedRequest| !write.precedes(latest) && write.sent.steps < answered.steps;
        let is_explained =
            self.writes_of(key).filter(may_be_current).any(|write| write.request.command.value() == found);
        (!is_explained).then_some(latest)
    }

    /// The first get that should have seen `write`, and did not.
    pub(super) fn read_that_missed(&self, write: &LoggedRequest) -> Option<&LoggedRequest> {
        let is_this_write = |missed: &LoggedRequest| missed.client == write.client && missed.seq == write.seq;
        let misses_it = |read: &&LoggedRequest| self.missed_write(read).is_some_and(is_this_write);
        self.iter().filter(|read| read.request.command.key() == write.request.command.key()).find(misses_it)
    }
}

/// How many requests of a user the client has sent before its latest one.
fn user_requests_before(client: &Client) -> Option<usize> {
    usize::try_from((client.latest - client.random).checked_sub(1)?).ok()
}
