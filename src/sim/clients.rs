//! The clients of the key-value store.
//!
//! A client has at most one request running and sends the next one after an answer. It sends the request to the node
//! that it believes to be the leader, and follows redirects. Without an answer it tries another node. All attempts
//! carry the same request number, so nodes can recognise retries.

use std::collections::VecDeque;
use std::sync::Arc;

use crate::kv::{Command, Outcome, Read, Request, outcome_text};
use crate::protocol::Answer;
use crate::rng::{Purpose, Rng};
use crate::types::{ClientId, NodeId, Span, Spread, Text, Time};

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

/// [`ClientRules`] is public and cannot get a field. So this mark follows the keys, none of which has a space.
const OVERWRITES: &str = "puts overwrite";

impl ClientRules {
    /// Makes all puts of the run overwrite.
    pub(crate) fn overwrite(&mut self) {
        self.keys.push(OVERWRITES.into());
    }

    pub(crate) fn overwrites(&self) -> bool {
        self.keys.last().is_some_and(|last| **last == *OVERWRITES)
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
    pub fn is_ok(&self) -> bool {
        matches!(self, LastAnswer::Done(Ok(_)))
    }

    /// The answer as text: `OK`, `"val_7"`, `session expired`.
    pub fn text(&self) -> String {
        match self {
            LastAnswer::Done(outcome) => outcome_text(outcome),
            LastAnswer::Unknown => "consensus failed".to_string(),
            LastAnswer::Expired => "session expired".to_string(),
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
    pub fn is_done(&self) -> bool {
        self.pending.is_none() && self.due().is_none()
    }

    /// When the client acts next, if no answer arrives before.
    pub fn due(&self) -> Option<Time> {
        match self.state {
            ClientState::Idle(due) => due,
            ClientState::Waiting { until, .. } => Some(until),
            ClientState::NoLeader(until) | ClientState::LeaderBusy(until) => Some(until),
        }
    }

    /// Decides when to send the next random request, if the client has nothing else to do.
    pub(super) fn plan_random_request(&mut self, now: Time) {
        if self.pending.is_none() && self.queue.is_empty() {
            let ClientContext { rules, rng, .. } = &*self.context;
            let more = self.traffic && rules.requests.is_none_or(|limit| self.random < limit);
            let cause = [u64::from(self.id.0), self.latest];
            let due = more.then(|| now + rng.within(Purpose::Think, cause, rules.think));
            self.state = ClientState::Idle(due);
        }
    }

    /// Starts the next request, or retries the running one.
    pub(super) fn wake(&mut self, now: Time) -> ClientAction {
        match self.state {
            ClientState::Idle(_) => {
                let queued = self.queue.pop_front();
                let QueuedRequest { command, to, read } = queued.unwrap_or_else(|| {
                    self.random += 1;
                    QueuedRequest { command: self.random_command(), to: None, read: None }
                });
                self.latest += 1;
                let request = match read {
                    Some(read) => Request::with_read(self.id, self.latest, command, read),
                    None => Request::new(self.id, self.latest, command),
                };
                let request = request.for_store(self.context.rules.overwrites());
                self.pending = Some(Pending { request, seq: self.latest, since: now, attempts: 0 });
                self.send(to, None, now)
            }
            // The node may be down or cut off, so try another one and forget who the leader was.
            ClientState::Waiting { to, .. } => {
                self.leader = None;
                self.send(None, Some(to), now)
            }
            ClientState::NoLeader(_) | ClientState::LeaderBusy(_) => self.send(None, None, now),
        }
    }

    /// Sends the running request to `to`, or else to the leader, or else to a random node other than `except`.
    fn send(&mut self, to: Option<NodeId>, except: Option<NodeId>, now: Time) -> ClientAction {
        let ClientContext { rules, rng, endpoints } = &*self.context;
        let Some(pending) = &mut self.pending else { return ClientAction::Wait };
        pending.attempts += 1;
        let cause = [u64::from(self.id.0) << 32 | pending.attempts, pending.seq];
        let random = || {
            let others = endpoints.iter().filter(|node| Some(**node) != except);
            let count = others.clone().count() as u64;
            let index = usize::try_from(rng.below(Purpose::Target, cause, count)).unwrap_or(0);
            // If there is no other node, try the same one again.
            others.clone().nth(index).copied().unwrap_or(endpoints[0])
        };
        let to = to.or(self.leader).unwrap_or_else(random);
        self.state = ClientState::Waiting { to, until: now + rules.timeout };
        ClientAction::Send(to)
    }

    /// Handles an answer. Ignores answers to earlier requests, and redirects in answer to earlier attempts.
    pub(super) fn handle_answer(&mut self, from: NodeId, seq: u64, answer: &Answer, now: Time) -> ClientAction {
        let Some(pending) = self.pending.as_ref().filter(|p| p.seq == seq) else { return ClientAction::Wait };
        let is_latest = matches!(self.state, ClientState::Waiting { to, .. } if to == from);
        let ended = match answer {
            Answer::Done(outcome) => {
                self.leader = Some(from);
                LastAnswer::Done(outcome.clone())
            }
            Answer::Failed => LastAnswer::Unknown,
            Answer::Expired => LastAnswer::Expired,
            Answer::Busy | Answer::Redirect(_) if !is_latest => return ClientAction::Wait,
            Answer::Busy => {
                self.leader = Some(from);
                self.state = ClientState::LeaderBusy(self.retry_time(seq, now));
                return ClientAction::Wait;
            }
            // Nodes with outdated information can redirect in circles. So take a break after every fourth attempt.
            Answer::Redirect(Some(leader)) if pending.attempts % 4 != 0 => {
                self.leader = Some(*leader);
                return self.send(None, None, now);
            }
            Answer::Redirect(leader) => {
                self.leader = *leader;
                self.state = ClientState::NoLeader(self.retry_time(seq, now));
                return ClientAction::Wait;
            }
        };
        self.last = Some((seq, pending.request.command.clone(), ended, now));
        self.pending = None;
        self.answered += 1;
        // Sends a queued request at once.
        self.state = ClientState::Idle(Some(now));
        self.plan_random_request(now);
        ClientAction::Wait
    }

    fn retry_time(&self, seq: u64, now: Time) -> Time {
        let ClientContext { rules, rng, .. } = &*self.context;
        let attempts = self.pending.as_ref().map_or(0, |pending| pending.attempts);
        let cause = [u64::from(self.id.0) << 32 | attempts, seq];
        now + rng.within(Purpose::Backoff, cause, rules.backoff)
    }

    /// A `get`, `put` or (if allowed) `delete` of a random key, with a value from `val_0` to `val_99`.
    fn random_command(&self) -> Command {
        let ClientContext { rules, rng, .. } = &*self.context;
        let draw = |what: u64, bound: usize| {
            let cause = [u64::from(self.id.0) << 32 | what, self.random];
            usize::try_from(rng.below(Purpose::Request, cause, bound as u64)).unwrap_or(0)
        };
        let key = rules.keys[draw(1, rules.keys.len() - usize::from(rules.overwrites()))].clone();
        match draw(2, if rules.deletes { 3 } else { 2 }) {
            0 => Command::Get { key },
            1 => Command::Put { key, value: format!("val_{}", draw(3, 100)).into() },
            _ => Command::Delete { key },
        }
    }
}

#[cfg(test)]
#[path = "clients_tests.rs"]
mod tests;
