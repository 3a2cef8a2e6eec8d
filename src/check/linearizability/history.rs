//! A history: the requests of clients and their answers.

use crate::kv::Command;
use crate::types::{Text, excerpt};

/// A history of requests, in any order.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct History {
    /// The requests.
    pub requests: Vec<Request>,
}

/// One request of a client, including its retries.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Request {
    /// The number of the client.
    pub client: u64,
    /// The key that the request is about.
    pub key: Text,
    /// The operation.
    pub op: Op,
    /// The time of the call, in any unit.
    pub call: u64,
    /// The time of the return, which is not before the call, and the answer; `None` if the outcome is unknown.
    pub returned: Option<(u64, Answer)>,
}

/// An operation on a key.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Op {
    /// Sets the value. The default store refuses this if the key has one.
    Put(Text),
    /// Reads the value.
    Get,
    /// Removes the value.
    Delete,
}

/// The answer to a request.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Answer {
    /// A put or a delete succeeded.
    Done,
    /// A get found this value.
    Value(Text),
    /// A put failed, because the key had a value.
    Exists,
    /// A get or a delete failed, because the key had no value.
    NotFound,
}

impl Request {
    /// `put a 1`, with long texts cut.
    pub(crate) fn command_text(&self) -> String {
        let key = excerpt(&self.key);
        match &self.op {
            Op::Put(value) => format!("put {key} {}", excerpt(value)),
            Op::Get => format!("get {key}"),
            Op::Delete => format!("delete {key}"),
        }
    }
}

impl Op {
    /// The operation of a command; `None` for a command without a key.
    pub fn of(command: &Command) -> Option<Op> {
        match command {
            Command::Put { value, .. } => Some(Op::Put(value.clone())),
            Command::Get { .. } => Some(Op::Get),
            Command::Delete { .. } => Some(Op::Delete),
            Command::Noop => None,
        }
    }

    /// Whether this operation can have such an answer.
    pub fn allows(&self, answer: &Answer) -> bool {
        match self {
            Op::Put(_) => matches!(answer, Answer::Done | Answer::Exists),
            Op::Get => matches!(answer, Answer::Value(_) | Answer::NotFound),
            Op::Delete => matches!(answer, Answer::Done | Answer::NotFound),
        }
    }
}
