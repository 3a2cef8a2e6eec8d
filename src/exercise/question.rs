//! What a learner sees of an exercise, and its right answer.

use std::fmt;

use serde::{Serialize, Serializer};

use super::wording::{Value, Wording, list, say};
use crate::scenario::Choice;
use crate::types::{ClientId, NodeId, NodeSet};

/// A situation, and a question about it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExerciseQuestion {
    /// The question, in short sentences.
    pub text: String,
    /// How to answer.
    pub form: AnswerForm,
    /// The nodes with their logs.
    pub nodes: Vec<ExerciseNode>,
    /// What happens. One text for each event.
    pub events: Vec<ExerciseEvent>,
    /// The requests of clients.
    pub requests: Vec<ExerciseRequest>,
    /// All choices in their order. At least one is right, and at least one is wrong.
    pub choices: Vec<Choice>,
}

/// How to answer a question.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum AnswerForm {
    /// Choose the one right choice.
    One,
    /// Choose everything that is right.
    Several,
    /// Write a number. The choices are all numbers that make sense.
    Number,
    /// Put the events in order. Each choice is one order: `2 1 3`. Several can be right; one of them is enough.
    Order,
}

/// A node with its log.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExerciseNode {
    /// The name: `n3`.
    pub name: String,
    /// The term of each entry, from index 1 on. 0 means that there is no entry.
    pub log: Vec<u64>,
    /// The node's current term, if it matters.
    pub term: Option<u64>,
    /// Whether the node leads this term.
    pub is_leader: bool,
    /// Whether the node is down.
    pub is_down: bool,
    /// The last entry that the leader knows to be on this node, if it matters.
    pub match_index: Option<u64>,
}

/// A request of a client for the key `a`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ExerciseRequest {
    /// The client: `c2`.
    pub client: String,
    /// What it asks for: `put a 1`.
    pub command: String,
    /// The time of the request.
    pub start: u64,
    /// The time of the answer.
    pub end: u64,
    /// The answer. Empty for the request that the question is about.
    pub answer: String,
}

/// Something that happens. JavaScript gets the text.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS), ts(type = "string"))]
pub enum ExerciseEvent {
    /// A candidate asks the node for its vote.
    VoteRequest {
        /// The number of the candidate.
        from: u8,
        /// Its term.
        term: u64,
        /// Index and term of the last entry in its log.
        last: (u64, u64),
        /// Whether the node votes for it.
        granted: bool,
    },
    /// A leader sends entries to the node.
    Append {
        /// The number of the leader.
        from: u8,
        /// Its term.
        term: u64,
        /// Index and term of the entry before the new ones.
        after: (u64, u64),
        /// The terms of the new entries.
        entries: Vec<u64>,
        /// The node's log afterwards. None if the question is about it.
        log: Option<Vec<u64>>,
    },
    /// The node crashes and restarts.
    Restart,
    /// A node leads for a term, in which it adds an entry.
    Term {
        /// The number of the leader.
        leader: u8,
        /// The numbers of the nodes that get its whole log.
        followers: Vec<u8>,
    },
    /// A client sends a request.
    ClientRequest {
        /// The number of the client.
        client: u8,
        /// Whether it reads. Otherwise it writes.
        is_read: bool,
    },
    /// Servers crash.
    Down {
        /// Their numbers.
        servers: Vec<u8>,
    },
    /// Servers restart.
    Up {
        /// Their numbers.
        servers: Vec<u8>,
    },
    /// The request of a candidate arrives.
    Request {
        /// The number of the candidate.
        from: u8,
        /// The number of the server that gets it.
        to: u8,
    },
    /// An election timer runs out.
    Timer {
        /// The number of the server.
        server: u8,
        /// After how many milliseconds.
        after: u64,
    },
}

impl ExerciseQuestion {
    /// The right choices.
    pub fn answer(&self) -> Vec<&str> {
        self.choices.iter().filter(|choice| choice.is_right).map(|choice| choice.id.as_str()).collect()
    }
}

impl ExerciseNode {
    /// A node with a log.
    pub fn new(name: impl Into<String>, log: &[u64]) -> ExerciseNode {
        ExerciseNode { name: name.into(), log: log.to_vec(), ..ExerciseNode::default() }
    }
}

/// A log as text: `1 1 3`. A dash stands for a missing entry.
pub(super) fn log_text(log: &[u64]) -> Wording {
    if log.is_empty() {
        // Translators: The answer that a log has no entries.
        return say!("log.empty", "empty");
    }
    let entry = |term: &u64| if *term == 0 { "-".to_string() } else { term.to_string() };
    Wording::plain(log.iter().map(entry).collect::<Vec<_>>().join(" "))
}

/// The names of these servers: `n1, n2 and n3`.
pub(super) fn server_names(servers: &[u8]) -> Value {
    list(servers.iter().copied().map(NodeId))
}

/// The same for a set.
pub(super) fn names_of(servers: NodeSet) -> Value {
    list(servers.iter())
}

impl ExerciseEvent {
    /// The events that concern a single node call it n1, as every exercise does.
    pub(super) fn wording(&self) -> Wording {
        match self {
            ExerciseEvent::VoteRequest { from, term, last, granted } => {
                vote_request_text(NodeId(*from), *term, *last, *granted)
            }
            ExerciseEvent::Append { from, term, after, entries, log } => {
                let afterward = log.as_deref().map(afterward_text).unwrap_or_default();
                append_text(NodeId(*from), *term, *after, entries) + afterward
            }
            ExerciseEvent::Restart => say!("event.crash-and-restart", "n1 crashes and restarts."),
            ExerciseEvent::Term { leader, followers } => term_text(NodeId(*leader), followers),
            ExerciseEvent::ClientRequest { client, is_read: true } => {
                say!("event.read", "{client} sends a read.", client = ClientId(*client))
            }
            ExerciseEvent::ClientRequest { client, is_read: false } => {
                say!("event.write", "{client} sends a write.", client = ClientId(*client))
            }
            ExerciseEvent::Down { servers } => match servers[..] {
                [one] => say!("event.crash.one", "{server} crashes.", server = NodeId(one)),
                _ => say!("event.crash.several", "{servers} crash.", servers = server_names(servers)),
            },
            ExerciseEvent::Up { servers } => match servers[..] {
                [one] => say!("event.restart.one", "{server} restarts.", server = NodeId(one)),
                _ => say!("event.restart.several", "{servers} restart.", servers = server_names(servers)),
            },
            // Translators: It is a request for a vote.
            ExerciseEvent::Request { from, to } => say!(
                "event.request-arrives",
                "The request of {candidate} arrives at {voter}.",
                candidate = NodeId(*from),
                voter = NodeId(*to)
            ),
            ExerciseEvent::Timer { server, after } => {
                say!(
                    "event.timer",
                    "The timer of {server} runs out after {time} ms.",
                    server = NodeId(*server),
                    time = after
                )
            }
        }
    }
}

fn vote_request_text(candidate: NodeId, term: u64, (index, last_term): (u64, u64), is_granted: bool) -> Wording {
    let request = say!("event.vote.request", "{candidate} asks n1 for a vote in term {term}.", candidate, term);
    let log = match index {
        0 => say!("event.vote.empty-log", "The candidate's log is empty."),
        _ => say!(
            "event.vote.last-entry",
            "The candidate's log ends with entry {index} of term {term}.",
            index,
            term = last_term
        ),
    };
    let reply = if is_granted {
        say!("event.vote.granted", "n1 grants the vote.")
    } else {
        say!("event.vote.refused", "n1 refuses.")
    };
    request + log + reply
}

fn append_text(leader: NodeId, term: u64, (previous, previous_term): (u64, u64), entries: &[u64]) -> Wording {
    let sent = match entries {
        [entry_term] => say!(
            "event.append.one",
            "{leader}, the leader of term {term}, sends n1 entry {index} of term {entry_term}.",
            leader,
            term,
            index = previous + 1,
            entry_term
        ),
        _ => say!(
            "event.append.several",
            "{leader}, the leader of term {term}, sends n1 entries {indexes}, of terms {entry_terms}.",
            leader,
            term,
            indexes = list((previous + 1..).take(entries.len())),
            entry_terms = list(entries)
        ),
    };
    let position = match (previous, entries.len()) {
        (0, _) => return sent,
        (index, 1) => say!(
            "event.append.follows.one",
            "In the leader's log, it follows entry {index} of term {term}.",
            index,
            term = previous_term
        ),
        (index, _) => say!(
            "event.append.follows.several",
            "In the leader's log, they follow entry {index} of term {term}.",
            index,
            term = previous_term
        ),
    };
    sent + position
}

fn afterward_text(log: &[u64]) -> Wording {
    match log {
        [] => say!("event.afterward.empty", "Afterward, n1's log is empty."),
        [term] => say!("event.afterward.one", "Afterward, n1 has one entry, of term {term}.", term),
        _ => say!("event.afterward.several", "Afterward, n1's entries have the terms {log}.", log = log_text(log)),
    }
}

fn term_text(leader: NodeId, followers: &[u8]) -> Wording {
    let copies = match *followers {
        [] => say!("event.term.copies.none", "No other server gets its log."),
        [one] => say!("event.term.copies.one", "{follower} gets its log.", follower = NodeId(one)),
        _ => say!("event.term.copies.several", "{followers} get its log.", followers = server_names(followers)),
    };
    say!("event.term.won", "{leader} wins an election and adds an entry.", leader) + copies
}

impl fmt::Display for ExerciseEvent {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.wording().fmt(f)
    }
}

impl Serialize for ExerciseEvent {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_str(self)
    }
}

/// As [`ExerciseQuestion`], with events that are only texts, so that every kind can have its own.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[allow(missing_docs)]
pub struct AnyQuestion {
    pub text: String,
    pub form: AnswerForm,
    pub nodes: Vec<ExerciseNode>,
    pub events: Vec<String>,
    pub requests: Vec<ExerciseRequest>,
    pub choices: Vec<Choice>,
}

impl AnyQuestion {
    /// The right choices.
    pub fn answer(&self) -> Vec<&str> {
        self.choices.iter().filter(|choice| choice.is_right).map(|choice| choice.id.as_str()).collect()
    }
}

impl From<ExerciseQuestion> for AnyQuestion {
    fn from(ExerciseQuestion { text, form, nodes, events, requests, choices }: ExerciseQuestion) -> AnyQuestion {
        AnyQuestion { text, form, nodes, events: events.iter().map(ToString::to_string).collect(), requests, choices }
    }
}
