//! The writes of participants. They wait in one queue for the clients of the cluster of the class.
//!
//! That cluster has a few simulated clients, each with one request at a time, while a hall has hundreds of phones. So a
//! write waits for a free client, travels as its request, and ends with its answer. A participant can have only one such
//! write, which keeps the queue fair and bounded.

use std::collections::{BTreeMap, VecDeque};

use serde::{Deserialize, Serialize};

use super::wire;
use crate::kv::{Command, parse_word};
use crate::playground::Playground;
use crate::playground::settings::TomlString;
use crate::sim::Step;
use crate::types::ClientId;

#[derive(Clone, Serialize, Deserialize)]
struct Write {
    /// How many writes the room had before.
    number: usize,
    key: String,
    value: String,
    /// The client, and the number of the request among those of that client.
    request: Option<(u8, u64)>,
    /// The text, and whether the write has succeeded.
    answer: Option<(String, bool)>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Writes {
    /// The latest write of each participant.
    latest: BTreeMap<String, Write>,
    /// The participants whose writes wait for a client, and those whose writes are on their way.
    queue: VecDeque<String>,
    sent: Vec<String>,
    /// How many writes have left the queue.
    count: usize,
}

impl Writes {
    pub(super) fn add(&mut self, token: &str, key: String, value: String) -> Result<(), String> {
        for (what, text) in [("key", &key), ("value", &value)] {
            if text.contains(TomlString::hides) {
                return Err(format!("the {what} has an invisible character: expected one word"));
            }
            parse_word(what, text)?;
        }
        if self.is_waiting(token) {
            return Err("your last write has no answer yet: wait for it".to_string());
        }
        let number = self.count + self.queue.len();
        self.latest.insert(token.to_string(), Write { number, key, value, request: None, answer: None });
        self.queue.push_back(token.to_string());
        Ok(())
    }

    pub(super) fn is_waiting(&self, token: &str) -> bool {
        self.latest.get(token).is_some_and(|write| write.answer.is_none())
    }

    pub(super) fn forget(&mut self, token: &str) {
        self.latest.remove(token);
    }

    pub(super) fn queued(&self) -> usize {
        self.queue.len()
    }

    pub(super) fn has_sent(&self) -> bool {
        !self.sent.is_empty()
    }

    /// Gives the first writes to these clients, each with the number of its next request. Returns their steps.
    pub(super) fn send(&mut self, clients: &[(ClientId, u64)]) -> Vec<Step> {
        let mut steps = Vec::new();
        for &(client, number) in clients {
            let Some(token) = self.queue.pop_front() else { break };
            self.count += 1;
            let Some(write) = self.latest.get_mut(&token) else { continue };
            write.request = Some((client.0, number));
            let command = Command::Put { key: write.key.as_str().into(), value: write.value.as_str().into() };
            steps.push(Step::Request { client, command, to: None, read: None });
            self.sent.push(token);
        }
        steps
    }

    /// Takes the answers that the clients have got. Returns whether there were any.
    pub(super) fn collect(&mut self, cluster: &Playground) -> bool {
        let (rows, before) = (cluster.requests(), self.sent.len());
        self.sent.retain(|token| {
            let Some(write) = self.latest.get_mut(token) else { return false };
            let row = rows.iter().find(|row| write.request == Some((row.client.0, row.seq)));
            write.answer = row.and_then(|row| row.answer.as_ref()).map(|answer| (answer.text(), answer.is_ok()));
            write.answer.is_none()
        });
        self.sent.len() < before
    }

    /// Ends all writes that wait. One that is on its way may be committed or not.
    pub(super) fn abandon(&mut self) {
        for write in self.latest.values_mut().filter(|write| write.answer.is_none()) {
            let answer = if write.request.is_some() { "no answer" } else { "not sent" };
            write.answer = Some((answer.to_string(), false));
        }
        self.queue.clear();
        self.sent.clear();
    }

    /// What a participant knows of the latest write.
    pub(super) fn of(&self, token: &str) -> Option<wire::Write> {
        let Write { number, key, value, request, answer } = self.latest.get(token)?;
        Some(wire::Write {
            key: key.clone(),
            value: value.clone(),
            place: (request.is_none() && answer.is_none()).then(|| number + 1 - self.count),
            client: request.map(|(client, _)| ClientId(client).to_string()),
            answer: answer.as_ref().map(|(text, _)| text.clone()),
            is_ok: answer.as_ref().map(|(_, is_ok)| *is_ok),
        })
    }
}
