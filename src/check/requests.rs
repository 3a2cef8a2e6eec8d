//! The history of a run: every request of every client, with its answer. Linearizability checkers read it.
//!
//! A request and all its retries are one row. `call` and `returned` number the events of the history in their order,
//! and are unique over all clients. A request with an unknown outcome has neither a return nor a result.

use serde::{Serialize, Serializer};

use super::linearizability;
use crate::kv::{Command, KvError, Outcome, Read, Request};
use crate::protocol::{Answer, Protocol};
use crate::sim::{Cluster, LastAnswer, SimEvent, StepEvent};
use crate::types::{ClientId, PersistentVec, Time};

/// A position in a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct RunPosition {
    /// The number of steps up to this position.
    pub steps: u64,
    /// The virtual time.
    pub at: Time,
}

/// One request of a client.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct RequestRow {
    /// The client that sent the request.
    pub client: ClientId,
    /// The sequence number of the request among those of its client.
    pub seq: u64,
    /// The command.
    pub command: Command,
    /// How a get is to be answered, if the request says so.
    pub read: Option<Read>,
    /// The event number of the first attempt.
    pub call: u64,
    /// The event number of the answer; `None` if the outcome is unknown.
    pub returned: Option<u64>,
    /// The answer; `None` if there is none yet.
    pub answer: Option<LastAnswer>,
    /// The position of the first attempt.
    pub asked: RunPosition,
    /// The position of the answer, even if it leaves the outcome unknown.
    pub ended: Option<RunPosition>,
}

impl RequestRow {
    /// The request as the linearizability checker reads it; `None` if the command has no key.
    pub(crate) fn request(&self) -> Option<linearizability::Request> {
        let op = linearizability::Op::of(&self.command)?;
        let answer = match &self.answer {
            Some(LastAnswer::Done(outcome)) => Some(outcome.into()),
            Some(LastAnswer::Unknown | LastAnswer::Expired) | None => None,
        };
        let client = self.client.0.into();
        let key = self.command.key()?.clone();
        Some(linearizability::Request { client, key, op, call: self.call, returned: self.returned.zip(answer) })
    }
}

/// An outcome as the linearizability checker reads it.
impl From<&Outcome> for linearizability::Answer {
    fn from(outcome: &Outcome) -> Self {
        match outcome {
            Ok(Some(value)) => Self::Value(value.clone()),
            Ok(None) => Self::Done,
            Err(KvError::KeyExists(_)) => Self::Exists,
            Err(KvError::KeyNotFound(_)) => Self::NotFound,
        }
    }
}

/// Writes a line of a history file: an object with `client`, `op`, `key`, `value`, `call`, `return` and `result`.
impl Serialize for RequestRow {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        #[derive(Serialize)]
        struct Row<'a> {
            client: u8,
            op: &'static str,
            key: Option<&'a str>,
            value: Option<&'a str>,
            call: u64,
            r#return: Option<u64>,
            result: Option<RowResult<'a>>,
        }
        #[derive(Serialize)]
        struct RowResult<'a> {
            ok: bool,
            value: Option<&'a str>,
            error: Option<String>,
        }
        let result = match &self.answer {
            Some(LastAnswer::Done(Ok(value))) => Some(RowResult { ok: true, value: value.as_deref(), error: None }),
            Some(LastAnswer::Done(Err(error))) => {
                Some(RowResult { ok: false, value: None, error: Some(error.to_string()) })
            }
            Some(LastAnswer::Unknown | LastAnswer::Expired) | None => None,
        };
        let row = Row {
            client: self.client.0,
            op: self.command.op(),
            key: self.command.key().map(|key| &**key),
            value: self.command.value().map(|value| &**value),
            call: self.call,
            r#return: self.returned,
            result,
        };
        row.serialize(to)
    }
}

/// All requests so far, in the order of their first attempts.
#[derive(Clone, Debug, Default)]
pub(crate) struct RequestLog {
    /// The timeline keeps many copies of a run, which share most of this list.
    rows: PersistentVec<RequestRow>,
    /// How many calls and returns there have been.
    events: u64,
}

impl RequestLog {
    /// All rows, in order.
    pub(crate) fn rows(&self) -> Vec<&RequestRow> {
        self.rows.iter().collect()
    }

    /// Records what clients sent and received in the last step.
    pub(crate) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        let here = RunPosition { steps: cluster.steps(), at: cluster.now() };
        for event in cluster.events() {
            match event {
                StepEvent::Sim(SimEvent::RequestSent { request, attempt: 1, .. }) => self.record_call(request, here),
                StepEvent::Sim(SimEvent::RequestAnswered(_, request, _, answer)) => {
                    self.record_answer(request, answer, here);
                }
                _ => {}
            }
        }
    }

    /// Adds a row for the first attempt of a client's request.
    fn record_call(&mut self, request: &Request, here: RunPosition) {
        let Some((client, seq)) = request.origin else { return };
        let call = self.next_event();
        self.rows.push(RequestRow {
            client,
            seq,
            command: request.command.clone(),
            read: request.read,
            call,
            returned: None,
            answer: None,
            asked: here,
            ended: None,
        });
    }

    /// Completes the row of a request, unless the answer makes its client retry.
    fn record_answer(&mut self, request: &Request, answer: &Answer, here: RunPosition) {
        // A request with an unknown outcome gets no return, because it may still take effect later.
        let (answer, returned) = match answer {
            Answer::Done(outcome) => (LastAnswer::Done(outcome.clone()), Some(self.next_event())),
            Answer::Failed => (LastAnswer::Unknown, None),
            Answer::Expired => (LastAnswer::Expired, None),
            Answer::Redirect(_) | Answer::Busy => return,
        };
        // A client sends one request after another, so the row is near the end.
        let is_its_row = |row: &RequestRow| request.origin == Some((row.client, row.seq));
        let Some(from_end) = self.rows.iter().rev().position(is_its_row) else { return };
        if let Some(row) = self.rows.get_mut(self.rows.len() - 1 - from_end) {
            row.returned = returned;
            row.answer = Some(answer);
            row.ended = Some(here);
        }
    }

    /// The number for a new call or return, from 1.
    fn next_event(&mut self) -> u64 {
        self.events += 1;
        self.events
    }
}
