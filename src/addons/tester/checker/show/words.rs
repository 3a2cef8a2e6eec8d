//! Describes messages and faults in words. As in a finding, indexes are the program's own.

use serde::Serialize;
use serde_json::Value;

use super::inferred::are_entries_known;
use super::{RecordedMessage, TestRun};
use crate::addons::tester::checker::fields::Fields;
use crate::addons::tester::checker::message::{Append, Message};
use crate::addons::tester::checker::{Exhibit, Fate, Field, Happening, Kind, Lateness, Meaning};
use crate::protocol::listed;
use crate::types::{Time, excerpt};

/// Longer bodies are truncated, since one that carries a whole log can run to megabytes.
const MAX_BODY_CHARS: usize = 20_000;
/// The most entries of one message whose terms are listed.
const MAX_TERMS: usize = 8;

/// A message of a saved run of `test`, or another event that is evidence.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestMessage {
    /// The step that sends it.
    pub(super) step: usize,
    /// When it arrives, or else when it is sent.
    at: Time,
    /// What it means.
    pub(super) text: String,
    /// Its fields of Figure 2; may be empty.
    pub(super) values: String,
    /// As JSON; empty if this is no message.
    body: String,
    /// Only for a message that arrives late.
    pub(super) late: Option<TestDelay>,
    /// Whether it is evidence that had not arrived by the time of its finding.
    pub(super) is_undelivered: bool,
    /// Whether the network has repeated it, and this is a later copy.
    pub(super) is_repeated: bool,
}

/// How a message of a saved run was late.
#[derive(Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TestDelay {
    pub(super) sent_at: Time,
    /// Whether a newer message of its kind arrived before it.
    pub(super) is_overtaken: bool,
}

impl TestRun {
    /// Describes the message that is sent, delivered or lost in a step, or else the event itself.
    pub(super) fn describe_step(&self, step: usize) -> TestMessage {
        let message = self.message_at(step);
        let sent = message.as_ref().map_or(step, |message| message.steps.sent);
        let delay = |lateness| TestDelay { sent_at: self.time_of(sent), is_overtaken: lateness == Lateness::Overtaken };
        TestMessage {
            step: sent,
            at: self.time_of(step),
            text: self.sentence(sent),
            values: message.as_ref().map(|message| self.fields_text(message)).unwrap_or_default(),
            body: message.map(|message| body_text(message.body)).unwrap_or_default(),
            late: self.lateness(step).map(delay),
            is_undelivered: false,
            is_repeated: false,
        }
    }

    pub(super) fn describe_exhibit(&self, exhibit: Exhibit) -> TestMessage {
        let fate = exhibit.message.map(|message| message.fate);
        TestMessage {
            is_undelivered: fate == Some(Fate::NotArrived),
            is_repeated: fate == Some(Fate::ArrivedAgain),
            ..self.describe_step(exhibit.event + 1)
        }
    }

    /// What happens in a step, without a final period.
    pub(super) fn sentence(&self, step: usize) -> String {
        match self.event(step) {
            None => format!("The test starts {}", listed(self.record.nodes.iter())),
            Some(Happening::Send { id, .. }) => self.sending_text(&self.message(*id)),
            Some(Happening::Deliver { id }) => {
                let message = self.message(*id);
                let is_first_copy = message.steps.ends.first() == Some(&step);
                let again = if is_first_copy { "" } else { " again" };
                let late = match self.lateness(step) {
                    Some(Lateness::Overtaken) => ", late: a newer one has overtaken it",
                    Some(Lateness::Delayed) => ", late: the network has held it back",
                    None => "",
                };
                format!("Now {} receives {}{again}{late}", message.to, self.noun_phrase(&message))
            }
            Some(Happening::Lose { id }) => {
                let message = self.message(*id);
                format!("{} is lost on its way to {}", self.noun_phrase(&message), message.to)
            }
            Some(Happening::Crash { node }) => format!("The test kills {node}"),
            Some(Happening::Restart { node }) => format!("The test starts {node} again"),
            Some(event @ (Happening::Apply(_) | Happening::Snapshot(_))) => {
                event.applier_text().map(|(node, deed)| format!("{node} {deed}")).unwrap_or_default()
            }
            Some(Happening::Partition { groups }) if groups.is_empty() => "The network is whole again".to_string(),
            Some(Happening::Partition { groups }) => {
                let groups: Vec<String> = groups.iter().map(|group| group.join(" ")).collect();
                format!("The network splits into {}", groups.join(" | "))
            }
        }
    }

    /// What the sender does by sending a message, such as "n1 asks n2 for its vote in term 3".
    fn sending_text(&self, message: &RecordedMessage<'_>) -> String {
        let RecordedMessage { from, to, body, .. } = *message;
        let Meaning { kind, term, reply_to, .. } = message.meaning;
        let vote = if kind == Kind::Vote { "vote" } else { "pre-vote" };
        match (kind, reply_to) {
            (Kind::Vote | Kind::PreVote, None) => format!("{from} asks {to} for its {vote} in term {term}"),
            (Kind::Vote | Kind::PreVote, Some(_)) => match message.says_yes() {
                Some(true) => format!("{from} grants {to} its {vote} in term {term}"),
                Some(false) => format!("{from} refuses {to} its {vote} in term {term}"),
                None => format!("{from} replies to {to}'s request for its {vote} in term {term}"),
            },
            (Kind::Append | Kind::Snapshot, None) => {
                format!("{from}, as leader of term {term}, sends {to} {}", self.payload_text(message))
            }
            (Kind::Append | Kind::Snapshot, Some(reply_to)) => {
                let verb = match message.says_yes() {
                    Some(true) => "accepts",
                    Some(false) => "refuses",
                    None => "replies to",
                };
                let payload = self.payload_text(&self.message(reply_to.request));
                format!("{from} {verb} {payload} from {to}, the leader of term {term}")
            }
            (Kind::Other, _) if self.is_client(from) => format!("Client {from} asks {to} to {}", request_text(body)),
            (Kind::Other, _) if self.is_client(to) => format!("{from} answers client {to}: {}", answer_text(body)),
            (Kind::Other, _) => match type_of(body) {
                Some(name) => format!("{from} sends {to} “{name}”"),
                None => format!("{from} sends {to} a message"),
            },
        }
    }

    /// What a leader's request carries, such as "entries 3 to 5".
    pub(super) fn payload_text(&self, message: &RecordedMessage<'_>) -> String {
        let first = self.checker.numbering.program_index(message.meaning.prev_index + 1);
        let last = self.checker.numbering.program_index(message.meaning.end_index);
        match self.parse(message) {
            Message::Snapshot { .. } => match self.last_included_index(message) {
                Some(index) => format!("a snapshot up to index {index}"),
                None => "a snapshot".to_string(),
            },
            _ if first == last => format!("entry {last}"),
            _ if first < last => format!("entries {first} to {last}"),
            Message::Append(append) if append.entries.is_empty() => "a heartbeat".to_string(),
            // Its entries are placeholders, or their indexes could not be converted.
            _ => "an AppendEntries".to_string(),
        }
    }

    /// The `lastIncludedIndex` of an InstallSnapshot, if it can be read.
    pub(super) fn last_included_index(&self, message: &RecordedMessage<'_>) -> Option<i64> {
        Fields::of(message.body, &self.record.dialect).number(Field::LastIncludedIndex)
    }

    /// Whether this is an AppendEntries that is known to have no entries, or a reply to one.
    pub(super) fn concerns_heartbeat(&self, message: &RecordedMessage<'_>) -> bool {
        let meaning = message.meaning;
        if meaning.kind != Kind::Append || meaning.has_entries() {
            return false;
        }
        // A meaning also has no entries if they can't be read.
        let request = meaning.reply_to.map_or(message.id, |reply_to| reply_to.request);
        are_entries_known(&self.checker, request)
            || matches!(self.parse(&self.message(request)), Message::Append(append) if append.entries.is_empty())
    }

    /// Such as "n1's RequestVote of term 3".
    fn noun_phrase(&self, message: &RecordedMessage<'_>) -> String {
        let from = message.from;
        let name = self.type_name(message);
        let meaning = message.meaning;
        match meaning.kind {
            Kind::Other => format!("{from}'s {name}"),
            Kind::Append if !meaning.is_reply() && meaning.has_entries() => {
                format!("{from}'s {name} with {}", self.payload_text(message))
            }
            _ => format!("{from}'s {name} of term {}", meaning.term),
        }
    }

    /// The standard name of a Raft message, whatever the program calls it, or a generic noun for any other message.
    pub(super) fn type_name(&self, message: &RecordedMessage<'_>) -> &'static str {
        let (request, reply) = match message.meaning.kind {
            Kind::Vote => ("RequestVote", "RequestVoteReply"),
            Kind::PreVote => ("PreVote", "PreVoteReply"),
            Kind::Append => ("AppendEntries", "AppendEntriesReply"),
            Kind::Snapshot => ("InstallSnapshot", "InstallSnapshotReply"),
            Kind::Other if self.is_client(message.from) => return "request",
            Kind::Other if self.is_client(message.to) => return "answer",
            Kind::Other => return "message",
        };
        if message.meaning.is_reply() { reply } else { request }
    }

    /// The fields that the checker has read from a message, under the paper's names. May be empty.
    pub(super) fn fields_text(&self, message: &RecordedMessage<'_>) -> String {
        match self.parse(message) {
            Message::Vote { term, last_index, last_term, .. } => {
                format!("term {term}, lastLogIndex {last_index}, lastLogTerm {last_term}")
            }
            Message::Append(Append { term, prev_index, prev_term, entries, commit }) => {
                let terms: Vec<String> = entries.iter().take(MAX_TERMS).map(i64::to_string).collect();
                let more = if entries.len() > MAX_TERMS { " …" } else { "" };
                let entries = format!("terms of entries [{}{more}]", terms.join(" "));
                let commit = commit.map(|commit| format!(", leaderCommit {commit}")).unwrap_or_default();
                format!("term {term}, prevLogIndex {prev_index}, prevLogTerm {prev_term}, {entries}{commit}")
            }
            Message::Reply(reply) => {
                let mut fields = Vec::new();
                if let Some(term) = reply.term {
                    fields.push(format!("term {term}"));
                }
                if let Some(says_yes) = message.says_yes() {
                    let name = if message.meaning.kind.is_vote_or_pre_vote() { "voteGranted" } else { "success" };
                    fields.push(format!("{name} {says_yes}"));
                } else if message.meaning.kind != Kind::Snapshot {
                    fields.push("result unknown".to_string());
                }
                fields.join(", ")
            }
            Message::UnreadableVote { term, .. } => format!("term {term}, log unknown"),
            Message::UnreadableAppend { term } => format!("term {term}, entries unknown"),
            Message::Snapshot { term } => match self.last_included_index(message) {
                Some(index) => format!("term {term}, lastIncludedIndex {index}"),
                None => format!("term {term}"),
            },
            Message::Other { .. } => String::new(),
        }
    }

    /// Reads a body again, to get the program's own numbers. A message that the checker did not treat as part of Raft,
    /// such as a client's or a reply without a request, stays `Other` whatever its fields look like.
    pub(super) fn parse(&self, message: &RecordedMessage<'_>) -> Message {
        if message.meaning.kind == Kind::Other {
            return Message::Other { term: None, has_entries: false };
        }
        Message::read(message.body, &self.record.dialect)
    }
}

fn body_text(body: &Value) -> String {
    let mut text = format!("{body:#}");
    if let Some((end, _)) = text.char_indices().nth(MAX_BODY_CHARS) {
        text.replace_range(end.., " …");
    }
    text
}

/// The program's own name for a message, shortened if necessary.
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

/// A client request in the syntax of a scenario script, such as `put 1 5`, which the stage shortens to `1=5`.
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
