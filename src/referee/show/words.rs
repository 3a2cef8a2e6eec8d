//! A message or a fault in words. Indexes are the program's own, as in a finding.

use serde::Serialize;
use serde_json::Value;

use super::{Letter, TestRun};
use crate::protocol::listed;
use crate::referee::message::Message;
use crate::referee::{Happening, Kind, Meaning};
use crate::types::{Time, excerpt};

/// A longer body is cut, in characters. One with a whole log can have megabytes.
const MAX_BODY: usize = 20_000;
/// Of so many entries in a message the terms are listed.
const MAX_TERMS: usize = 8;

/// A message of a saved run of `test`.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestMessage {
    /// The step that sends it.
    pub(super) step: usize,
    at: Time,
    /// What it means.
    pub(super) text: String,
    /// Its fields of Figure 2; may be empty.
    pub(super) values: String,
    /// As JSON.
    body: String,
}

impl TestRun {
    pub(super) fn message_text(&self, id: u64) -> TestMessage {
        let letter = self.letter(id);
        let mut body = format!("{:#}", letter.body);
        if let Some((end, _)) = body.char_indices().nth(MAX_BODY) {
            body.replace_range(end.., " …");
        }
        let step = letter.sent.step;
        let text = self.sending(&letter);
        let values = self.values(&letter);
        TestMessage { step, at: self.time_of(step), text, values, body }
    }

    /// What happens in a step, without a full stop.
    pub(super) fn sentence(&self, step: usize) -> String {
        let message = |id: &u64| {
            let letter = self.letter(*id);
            let again = if letter.sent.ends.first() == Some(&step) { "" } else { " again" };
            (format!("{}'s {}", letter.from, self.noun(&letter)), letter.to, again)
        };
        match self.event(step) {
            None => format!("The test starts {}", listed(self.record.nodes.iter())),
            Some(Happening::Send { id, .. }) => self.sending(&self.letter(*id)),
            Some(Happening::Deliver { id }) => {
                let (message, to, again) = message(id);
                format!("Now {to} receives {message}{again}")
            }
            Some(Happening::Lose { id }) => {
                let (message, to, _) = message(id);
                format!("{message} is lost on its way to {to}")
            }
            Some(Happening::Crash { node }) => format!("The test kills {node}"),
            Some(Happening::Restart { node }) => format!("The test starts {node} again"),
            Some(Happening::Partition { groups }) if groups.is_empty() => "The network is whole again".to_string(),
            Some(Happening::Partition { groups }) => {
                let groups: Vec<String> = groups.iter().map(|group| group.join(" ")).collect();
                format!("The network splits into {}", groups.join(" | "))
            }
        }
    }

    fn sending(&self, letter: &Letter<'_>) -> String {
        let Letter { from, to, meaning: Meaning { kind, term, answers, .. }, body, .. } = letter;
        let vote = if *kind == Kind::Vote { "vote" } else { "pre-vote" };
        let verdict = |is_yes, yes| if is_yes { yes } else { "refuses" };
        match (kind, *answers) {
            (Kind::Vote | Kind::PreVote, None) => format!("{from} asks {to} for its {vote} in term {term}"),
            (Kind::Vote | Kind::PreVote, Some((_, is_yes))) => {
                format!("{from} {} {to} its {vote} in term {term}", verdict(is_yes, "grants"))
            }
            (Kind::Append | Kind::Snapshot, None) => {
                format!("{from}, as leader of term {term}, sends {to} {}", self.content(letter))
            }
            (Kind::Append | Kind::Snapshot, Some((request, is_yes))) => {
                let content = self.content(&self.letter(request));
                format!("{from} {} {content} from {to}, the leader of term {term}", verdict(is_yes, "accepts"))
            }
            (Kind::Other, _) => match (self.referee.node(from), self.referee.node(to)) {
                (None, _) => format!("Client {from} asks {to} to {}", request_text(body)),
                (_, None) => format!("{from} answers client {to}: {}", answer_text(body)),
                _ => {
                    format!("{from} sends {to} {}", type_of(body).map_or("a message".into(), |own| format!("“{own}”")))
                }
            },
        }
    }

    /// What a request of a leader carries.
    pub(super) fn content(&self, letter: &Letter<'_>) -> String {
        let Meaning { prev, end, .. } = letter.meaning;
        let [first, last] = [prev + 1, end].map(|index| self.referee.numbering.own_index(index));
        match self.read(letter) {
            Message::Snapshot { .. } => "a snapshot".to_string(),
            _ if first == last => format!("entry {last}"),
            _ if first < last => format!("entries {first} to {last}"),
            Message::Append(append) if append.entries.is_empty() => "a heartbeat".to_string(),
            _ => "an AppendEntries".to_string(),
        }
    }

    fn noun(&self, letter: &Letter<'_>) -> String {
        let name = self.kind_of(letter);
        let Meaning { kind, term, prev, end, answers } = letter.meaning;
        match kind {
            Kind::Other => name.into(),
            Kind::Append if answers.is_none() && prev < end => format!("{name} with {}", self.content(letter)),
            _ => format!("{name} of term {term}"),
        }
    }

    pub(super) fn kind_of(&self, letter: &Letter<'_>) -> &'static str {
        let (request, answer) = match letter.meaning.kind {
            Kind::Vote => ("RequestVote", "RequestVoteReply"),
            Kind::PreVote => ("PreVote", "PreVoteReply"),
            Kind::Append => ("AppendEntries", "AppendEntriesReply"),
            Kind::Snapshot => ("InstallSnapshot", "InstallSnapshotReply"),
            Kind::Other if self.referee.node(letter.from).is_none() => return "request",
            Kind::Other if self.referee.node(letter.to).is_none() => return "answer",
            Kind::Other => return "message",
        };
        if letter.meaning.answers.is_some() { answer } else { request }
    }

    /// The fields that the referee has read, under the paper's names.
    pub(super) fn values(&self, letter: &Letter<'_>) -> String {
        match self.read(letter) {
            Message::Vote { term, last_index, last_term, .. } => {
                format!("term {term}, lastLogIndex {last_index}, lastLogTerm {last_term}")
            }
            Message::Append(append) => {
                let terms: Vec<String> = append.entries.iter().take(MAX_TERMS).map(i64::to_string).collect();
                let more = if append.entries.len() > MAX_TERMS { " …" } else { "" };
                let commit = append.commit.map(|commit| format!(", leaderCommit {commit}")).unwrap_or_default();
                let term = append.term;
                let index = append.prev_index;
                let prev_term = append.prev_term;
                let entries = format!("terms of entries [{}{more}]", terms.join(" "));
                format!("term {term}, prevLogIndex {index}, prevLogTerm {prev_term}, {entries}{commit}")
            }
            Message::Answer { term, is_yes, .. } => {
                let is_vote = matches!(letter.meaning.kind, Kind::Vote | Kind::PreVote);
                let verdict = is_yes.map(|yes| format!("{} {yes}", if is_vote { "voteGranted" } else { "success" }));
                term.map(|term| format!("term {term}")).into_iter().chain(verdict).collect::<Vec<_>>().join(", ")
            }
            _ => String::new(),
        }
    }

    fn read(&self, letter: &Letter<'_>) -> Message {
        Message::read(if letter.meaning.kind == Kind::Other { &Value::Null } else { letter.body }, &self.record.fields)
    }
}

pub(super) fn type_of(body: &Value) -> Option<String> {
    body["type"].as_str().map(|name| excerpt(name).to_string())
}

fn short(value: &Value) -> String {
    excerpt(&value.to_string()).to_string()
}

fn request_text(body: &Value) -> String {
    match body["type"].as_str() {
        Some("write") => format!("write {} to key {}", short(&body["value"]), short(&body["key"])),
        Some("read") => format!("read key {}", short(&body["key"])),
        _ => "handle a request".to_string(),
    }
}

/// As a step of a script names it, which the stage shortens to `1=5`.
pub(super) fn request_label(body: &Value) -> String {
    match body["type"].as_str() {
        Some("write") => format!("put {} {}", short(&body["key"]), short(&body["value"])),
        Some("read") => format!("get {}", short(&body["key"])),
        _ => type_of(body).unwrap_or_default(),
    }
}

pub(super) fn answer_text(body: &Value) -> String {
    match body["type"].as_str() {
        Some("write_ok") => "OK".to_string(),
        Some("read_ok") => format!("value {}", short(&body["value"])),
        Some("error") => format!("error {}", short(&body["code"])),
        _ => type_of(body).unwrap_or_else(|| "something unknown".to_string()),
    }
}
