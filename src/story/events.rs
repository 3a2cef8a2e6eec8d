//! Sorts events into the classes that matter to a story.

use crate::kv::Command;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::DetailedView;
use crate::protocol::view::Weight;
use crate::types::Process;

impl LoggedEvent {
    pub(super) fn is_detail(&self) -> bool {
        self.line.event.weight == Weight::Detail
    }

    /// Whether it belongs to the endless retries of a disconnected client, which change nothing.
    pub(super) fn is_futile_retry(&self, view: &DetailedView) -> bool {
        let is_retry = self.kind == "request-timed-out" || (self.kind == "request-sent" && self.number("attempt") > 1);
        is_retry && view.disconnected_clients.iter().any(|id| self.line.who == Some(Process::Client(*id)))
    }

    /// Whether a client stops waiting, with or without a result.
    pub(super) fn ends_request(&self) -> bool {
        matches!(self.kind, "request-answered" | "request-expired" | "request-failed")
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
