//! The clients of the key-value store.
//!
//! A client has at most one request running and sends the next one after an answer. It sends the request to the node
//! that it believes to be the leader, and follows redirects. Without an answer it tries another node. All attempts
//! carry the same request number, so nodes can recognize retries.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::kv::{Command, Outcome, Read, Request, outcome_text};
use crate::protocol::Answer;
use crate::protocol::view::phrase;
use crate::rng::{Purpose, Rng};
use crate::types::{ClientId, NodeId, Span, Spread, Text, Time};

/// Nodes with outdated information can redirect a client in circles. So it backs off once in this many attempts.
const ATTEMPTS_PER_BACKOFF: u64 = 4;
/// Random puts choose among this many values.
const RANDOM_VALUES: usize = 100;

/// How clients behave.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClientRules {
    /// The time between an answer and the client's next random request.
    pub think: Spread,
    /// How long a client waits for an answer before it tries another node.
    pub timeout: Span,
    /// How long a client waits before it retries, if there is no leader or the leader is overloaded.
    pub backoff: Spread,
    /// The keys of random requests. A few are enough, so that requests meet. With the setting `overwrite`, the list
    /// ends with a mark that is no key.
    pub keys: Vec<Text>,
    /// The number of random requests that each client sends. None for no limit.
    pub requests: Option<u64>,
    /// Whether random requests include `delete`.
    pub deletes: bool,
}

impl Default for ClientRules {
    fn default() -> Self {
        ClientRules {
            think: Spread::millis(20, 100),
            timeout: Span::millis(300),
            backoff: Spread::millis(20, 60),
            keys: ["a", "b", "c", "d", "e"].map(Text::from).to_vec(),
            requests: None,
            deletes: true,
        }
    }
}

/// The last of [`ClientRules::keys`] if puts overwrite. A field would be clearer, but adding one to that public struct
/// would break the code of users. No real key can be mistaken for this mark, because keys have no spaces.
const OVERWRITES: &str = "puts overwrite";

impl ClientRules {
    /// Makes all puts of the run overwrite.
    pub(crate) fn overwrite(&mut self) {
        self.keys.push(OVERWRITES.into());
    }

    pub(crate) fn overwrites(&self) -> bool {
        self.keys.last().is_some_and(|last| **last == *OVERWRITES)
    }

    /// The keys of random requests, without the mark [`OVERWRITES`].
    fn real_keys(&self) -> &[Text] {
        if self.overwrites() { &self.keys[..self.keys.len() - 1] } else { &self.keys }
    }
}

/// What all clients of a run share.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(super) struct ClientContext {
    pub rules: ClientRules,
    pub rng: Rng,
    /// The nodes that accept requests.
    pub endpoints: Vec<NodeId>,
}

/// What a client is doing.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClientState {
    /// No request is running. At this time, if any, the client will send a random one.
    Idle(Option<Time>),
    /// Waits for an answer.
    Waiting {
        /// The node that got the latest attempt.
        to: NodeId,
        /// When the client will try another node.
        until: Time,
    },
    /// A node said that there is no leader. The client will retry at this time.
    NoLeader(Time),
    /// The leader said that it is overloaded. The client will retry at this time.
    LeaderBusy(Time),
}

/// A request without an answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Pending {
    /// The request.
    pub request: Arc<Request>,
    /// Its number.
    pub seq: u64,
    /// When the client sent it for the first time.
    pub since: Time,
    /// How often the client has sent it.
    pub attempts: u64,
}

/// A client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Client {
    /// Its ID.
    pub id: ClientId,
    context: Arc<ClientContext>,
    /// Whether the client sends random requests.
    pub(super) traffic: bool,
    /// What it is doing.
    pub state: ClientState,
    /// The running request. None exactly if the client is idle.
    pub pending: Option<Pending>,
    /// Requests from the user that the client will send next.
    pub queue: VecDeque<QueuedRequest>,
    /// The node that the client believes to be the leader.
    pub leader: Option<NodeId>,
    /// The number of the latest request.
    pub latest: u64,
    /// How many of its requests were random.
    pub random: u64,
    /// How many of its requests were answered.
    pub answered: u64,
    /// The last answered request: its number, its command, the answer, and when the answer arrived.
    pub last: Option<(u64, Command, LastAnswer, Time)>,
}

/// How a request ended.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum LastAnswer {
    /// The cluster applied the command. The outcome may be an error of the store.
    Done(Outcome),
    /// The cluster gave up. It may still apply the command later.
    Unknown,
    /// The client's session has expired, so it is unknown whether the cluster applied the command.
    Expired,
}

impl LastAnswer {
    /// Whether the store applied the command without an error.
    pub(crate) fn is_ok(&self) -> bool {
        matches!(self, LastAnswer::Done(Ok(_)))
    }

    /// The answer as text: `OK`, `"val_7"`, `session expired`.
    pub fn text(&self) -> String {
        match self {
            LastAnswer::Done(outcome) => outcome_text(outcome),
            LastAnswer::Unknown => phrase::FAILED.text.to_string(),
            LastAnswer::Expired => phrase::EXPIRED.text.to_string(),
        }
    }
}

/// A request that a user gives to a client.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct QueuedRequest {
    /// The command.
    pub command: Command,
    /// The node that gets the first attempt. None for the node that the client believes to be the leader.
    pub to: Option<NodeId>,
    /// How to answer a `get`. None for the way that the cluster is configured to use.
    pub read: Option<Read>,
}

/// What a client does next.
#[derive(Clone, Debug)]
pub(super) enum ClientAction {
    /// Wait.
    Wait,
    /// Send the running request to this node.
    Send(NodeId),
}

/// Where a client sends an attempt.
#[derive(Clone, Copy)]
enum Target {
    /// To the node that the user has chosen.
    Node(NodeId),
    /// To the node that the client believes to be the leader, or to a random one if it knows none.
    Leader,
    /// To a random node other than this one, which has not answered.
    Avoiding(NodeId),
}

/// The cause of a random number that a client draws. `request` numbers its requests, and `draw` tells apart the draws
/// for one request.
fn cause(client: ClientId, draw: u64, request: u64) -> [u64; 2] {
    [(u64::from(client.0) << 32) | draw, request]
}

impl Client {
    pub(super) fn new(id: ClientId, context: Arc<ClientContext>, traffic: bool) -> Self {
        Client {
            id,
            context,
            traffic,
            state: ClientState::Idle(None),
            pending: None,
            queue: VecDeque::new(),
            leader: None,
            latest: 0,
            random: 0,
            answered: 0,
            last: None,
        }
    }

    pub(super) fn set_context(&mut self, context: Arc<ClientContext>) {
        self.context = context;
    }

    /// Whether the client will never send anything again, unless the user gives it a request.
    pub(crate) fn is_done(&self) -> bool {
        self.pending.is_none() && self.due().is_none()
    }

    /// When the client acts next, if no answer arrives before.
    pub(crate) fn due(&self) -> Option<Time> {
        match self.state {
            ClientState::Idle(due) => due,
            ClientState::Waiting { until, .. } => Some(until),
            ClientState::NoLeader(until) | ClientState::LeaderBusy(until) => Some(until),
        }
    }

    /// Decides when to send the next random request, if the client has nothing else to do.
    pub(super) fn plan_random_request(&mut self, now: Time) {
        if self.pending.is_some() || !self.queue.is_empty() {
            return;
        }
        let ClientContext { rules, rng, .. } = &*self.context;
        let has_requests_left = rules.requests.is_none_or(|limit| self.random < limit);
        self.state = if self.traffic && has_requests_left {
            let cause = [u64::from(self.id.0), self.latest];
            ClientState::Idle(Some(now + rng.within(Purpose::Think, cause, rules.think)))
        } else {
            ClientState::Idle(None)
        };
    }

    /// Starts the next request, or retries the running one.
    pub(super) fn wake(&mut self, now: Time) -> ClientAction {
        match self.state {
            ClientState::Idle(_) => self.start_request(now),
            // The node may be down or cut off, so try another one and forget who the leader was.
            ClientState::Waiting { to, .. } => {
                self.leader = None;
                self.send(Target::Avoiding(to), now)
            }
            ClientState::NoLeader(_) | ClientState::LeaderBusy(_) => self.send(Target::Leader, now),
        }
    }

    /// Sends the first request in the queue, or a random one if the queue is empty.
    fn start_request(&mut self, now: Time) -> ClientAction {
        let QueuedRequest { command, to, read } = match self.queue.pop_front() {
            Some(queued) => queued,
            None => {
                self.random += 1;
                QueuedRequest { command: self.random_command(), to: None, read: None }
            }
        };
        self.latest += 1;
        let request = match read {
            Some(read) => Request::with_read(self.id, self.latest, command, read),
            None => Request::new(self.id, self.latest, command),
        };
        let request = request.for_store(self.context.rules.overwrites());
        self.pending = Some(Pending { request, seq: self.latest, since: now, attempts: 0 });
        self.send(to.map_or(Target::Leader, Target::Node), now)
    }

    /// Makes one more attempt at the running request, and starts to wait for its answer.
    fn send(&mut self, target: Target, now: Time) -> ClientAction {
        let Some(pending) = &mut self.pending else { return ClientAction::Wait };
        pending.attempts += 1;
        let cause = cause(self.id, pending.attempts, pending.seq);
        let to = match target {
            Target::Node(node) => node,
            Target::Leader => self.leader.unwrap_or_else(|| self.random_endpoint(cause, None)),
            Target::Avoiding(node) => self.random_endpoint(cause, Some(node)),
        };
        self.state = ClientState::Waiting { to, until: now + self.context.rules.timeout };
        ClientAction::Send(to)
    }

    /// A random node that accepts requests. It is not `except`, unless there is no other.
    fn random_endpoint(&self, cause: [u64; 2], except: Option<NodeId>) -> NodeId {
        let ClientContext { rng, endpoints, .. } = &*self.context;
        let candidates = || endpoints.iter().copied().filter(|node| Some(*node) != except);
        let index = usize::try_from(rng.below(Purpose::Target, cause, candidates().count() as u64)).unwrap_or(0);
        candidates().nth(index).unwrap_or(endpoints[0])
    }

    /// Handles an answer. Ignores answers to earlier requests, and redirects in answer to earlier attempts.
    pub(super) fn handle_answer(&mut self, from: NodeId, seq: u64, answer: &Answer, now: Time) -> ClientAction {
        let Some(pending) = &self.pending else { return ClientAction::Wait };
        if pending.seq != seq {
            return ClientAction::Wait;
        }
        let answers_latest_attempt = matches!(self.state, ClientState::Waiting { to, .. } if to == from);
        let ended = match answer {
            Answer::Done(outcome) => {
                self.leader = Some(from);
                LastAnswer::Done(outcome.clone())
            }
            Answer::Failed => LastAnswer::Unknown,
            Answer::Expired => LastAnswer::Expired,
            // The client has moved on to another node, or is backing off already.
            Answer::Busy | Answer::Redirect(_) if !answers_latest_attempt => return ClientAction::Wait,
            Answer::Busy => {
                self.leader = Some(from);
                self.state = ClientState::LeaderBusy(self.retry_time(seq, now));
                return ClientAction::Wait;
            }
            Answer::Redirect(Some(leader)) if pending.attempts % ATTEMPTS_PER_BACKOFF != 0 => {
                self.leader = Some(*leader);
                return self.send(Target::Leader, now);
            }
            // Either the node knows no leader, or the redirects may be going in a circle.
            Answer::Redirect(leader) => {
                self.leader = *leader;
                self.state = ClientState::NoLeader(self.retry_time(seq, now));
                return ClientAction::Wait;
            }
        };
        self.last = Some((seq, pending.request.command.clone(), ended, now));
        self.pending = None;
        self.answered += 1;
        // Being due now sends a queued request at once. If there is none, `plan_random_request` replaces this time.
        self.state = ClientState::Idle(Some(now));
        self.plan_random_request(now);
        ClientAction::Wait
    }

    /// When to retry the running request after a random backoff.
    fn retry_time(&self, seq: u64, now: Time) -> Time {
        let ClientContext { rules, rng, .. } = &*self.context;
        let attempts = self.pending.as_ref().map_or(0, |pending| pending.attempts);
        now + rng.within(Purpose::Backoff, cause(self.id, attempts, seq), rules.backoff)
    }

    /// A `get`, `put` or (if allowed) `delete` of a random key, with a value from `val_0` to `val_99`.
    fn random_command(&self) -> Command {
        // Each draw has its own cause, so that they are independent.
        const KEY: u64 = 1;
        const OPERATION: u64 = 2;
        const VALUE: u64 = 3;
        let ClientContext { rules, rng, .. } = &*self.context;
        let draw = |what: u64, bound: usize| {
            let number = rng.below(Purpose::Request, cause(self.id, what, self.random), bound as u64);
            usize::try_from(number).unwrap_or(0)
        };
        let key = rules.keys[draw(KEY, rules.real_keys().len())].clone();
        let operations = if rules.deletes { 3 } else { 2 };
        match draw(OPERATION, operations) {
            0 => Command::Get { key },
            1 => Command::Put { key, value: format!("val_{}", draw(VALUE, RANDOM_VALUES)).into() },
            _ => Command::Delete { key },
        }
    }
}

#[cfg(test)]
#[path = "clients_tests.rs"]
mod tests;
