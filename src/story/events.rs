//! Reads the subject and the values of an event. `docs/kinds.md` lists the kinds with their values.

use crate::kv::Command;
use crate::playground::timeline::LoggedEvent;
use crate::protocol::Value;
use crate::protocol::view::Weight;
use crate::types::{NodeId, Process};

impl LoggedEvent {
    /// The subject, if it is a node.
    pub(super) fn node(&self) -> Option<NodeId> {
        match self.line.who? {
            Process::Node(id) => Some(id),
            Process::Client(_) => None,
        }
    }

    pub(super) fn node_named(&self, name: &str) -> Option<NodeId> {
        match self.values.get(name)? {
            Value::Process(Process::Node(id)) => Some(*id),
            _ => None,
        }
    }

    /// Zero if the event has no such number.
    pub(super) fn number(&self, name: &str) -> u64 {
        if let Some(Value::Number(number)) = self.values.get(name) { *number } else { 0 }
    }

    pub(super) fn flag(&self, name: &str) -> bool {
        self.values.get(name) == Some(&Value::Bool(true))
    }

    /// A value that a script writes as a text, or the kind of a reason. Empty if the event has none.
    pub(super) fn word(&self, name: &str) -> &str {
        if let Some(Value::Text(text)) = self.values.get(name) { text } else { "" }
    }

    pub(super) fn is_detail(&self) -> bool {
        self.line.event.weight == Weight::Detail
    }

    pub(super) fn is_about_message(&self) -> bool {
        matches!(
            self.kind,
            "message-delayed" | "message-duplicated" | "message-held" | "message-lost" | "message-received"
        )
    }

    /// Whether it is the doing of a script or a person, provided that it is no detail: the network loses messages, too.
    pub(super) fn is_interference(&self) -> bool {
        match self.kind {
            "message-lost" | "admin-command-received" => true,
            // A script triggers heartbeats only because no time passes in it.
            "timer-triggered" => self.word("timer") != "heartbeat",
            _ => self.is_fault,
        }
    }
}

/// Events and entries have a command as a script writes it. Whatever no client can send counts as an empty command.
pub(super) fn read_command(text: &str) -> Command {
    let words: Vec<&str> = text.split(' ').collect();
    match words[..] {
        ["get", key, "by", _] => Command::read(&["get", key]),
        _ => Command::read(&words),
    }
    .unwrap_or(Command::Noop)
}
