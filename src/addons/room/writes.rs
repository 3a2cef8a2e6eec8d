//! The writes of participants. They wait in one queue for the clients of the cluster of the class.
//!
//! That cluster has a few simulated clients, each with one request at a time, while a hall has hundreds of phones. So a
//! write waits for a free client, travels as its request, and ends with its answer. A participant can have only one
//! such write, which keeps the queue bounded, and whoever has written less goes first, which keeps it fair.
//!
//! What participants write appears on the projector, so they choose from two lists unless the presenter allows free
//! text.

use std::collections::{BTreeMap, VecDeque};

use serde::{Deserialize, Serialize};

use super::notice::{Notice, notice};
use super::wire;
use crate::kv::{Command, parse_word};
use crate::playground::Playground;
use crate::playground::settings::TomlString;
use crate::protocol::view::{Phrase, phrase};
use crate::sim::Step;
use crate::types::ClientId;

/// Towns that are short, and have the same name in English and German. Letters could spell a word down a log.
pub(super) const KEYS: [&str; 8] = ["Bern", "Bonn", "Graz", "Kiel", "Lima", "Oslo", "Riga", "York"];
/// Some numbers of two digits are codes for something else.
pub(super) const VALUES: [&str; 9] = ["1", "2", "3", "4", "5", "6", "7", "8", "9"];

const NOT_SENT: &str = "not sent";

#[derive(Clone, Serialize, Deserialize)]
struct Write {
    /// How many writes go out before it. Each phone learns its place from this, without a search in the queue.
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
    /// How many of them each participant has had, or counts as having had.
    #[serde(default)]
    turns: BTreeMap<String, usize>,
}

impl Writes {
    /// Notes a new participant. Once writes go out, it may be an old one with a new token. So it counts as having
    /// written as much as the last in the queue, and at least once: joining again gets ahead of nobody who waits.
    pub(super) fn admit(&mut self, token: &str) {
        if self.count > 0 {
            let last = self.queue.back().map_or(0, |last| self.turns_of(last));
            self.turns.insert(token.to_string(), last.max(1));
        }
    }

    fn turns_of(&self, token: &str) -> usize {
        self.turns.get(token).copied().unwrap_or(0)
    }

    pub(super) fn add(&mut self, token: &str, key: String, value: String, free_text: bool) -> Result<(), Notice> {
        for (what, text, list) in [("key", &key, &KEYS[..]), ("value", &value, &VALUES[..])] {
            if !free_text && !list.contains(&text.as_str()) {
                return Err(notice!(
                    "room.no-free-text"(what),
                    "the presenter has not allowed free text: choose the {what} from {}",
                    list.join(", ")
                ));
            }
            if text.contains(TomlString::hides) {
                return Err(notice!(
                    "room.invisible-character"(what),
                    "the {what} contains an invisible character: expected one word"
                ));
            }
            parse_word(what, text)?;
        }
        if self.is_waiting(token) {
            return Err(notice!("room.write-pending"(), "your last write is still pending: wait for its response"));
        }
        let place = self.queue.partition_point(|other| self.turns_of(other) <= self.turns_of(token));
        self.latest.insert(token.to_string(), Write { number: 0, key, value, request: None, answer: None });
        self.queue.insert(place, token.to_string());
        self.renumber(place);
        Ok(())
    }

    /// Numbers the writes in the queue from this index on.
    fn renumber(&mut self, from: usize) {
        for (place, token) in self.queue.iter().enumerate().skip(from) {
            if let Some(write) = self.latest.get_mut(token) {
                write.number = self.count + place;
            }
        }
    }

    /// Ends the writes in the queue whose words are not in the lists.
    pub(super) fn withdraw_free_text(&mut self) {
        self.queue.retain(|token| {
            let Some(write) = self.latest.get_mut(token) else { return false };
            let is_listed = KEYS.contains(&write.key.as_str()) && VALUES.contains(&write.value.as_str());
            write.answer = (!is_listed).then(|| (NOT_SENT.to_string(), false));
            is_listed
        });
        self.renumber(0);
    }

    pub(super) fn is_waiting(&self, token: &str) -> bool {
        self.latest.get(token).is_some_and(|write| write.answer.is_none())
    }

    pub(super) fn forget(&mut self, token: &str) {
        self.latest.remove(token);
        self.turns.remove(token);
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
            *self.turns.entry(token.clone()).or_default() += 1;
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
        let rows = cluster.requests();
        let before = self.sent.len();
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
            let answer = if write.request.is_some() { phrase::NO_ANSWER.text } else { NOT_SENT };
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
            phrase: answer.as_ref().and_then(|(text, _)| Phrase::of_label(text)),
            is_ok: answer.as_ref().map(|(_, is_ok)| *is_ok),
        })
    }
}
