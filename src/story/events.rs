//! Sorts events into the classes that matter to a story.

use crate::playground::timeline::{EventData, LoggedEvent, TimerName};
use crate::playground::view::DetailedView;
use crate::protocol::view::Weight;
use crate::types::Process;

impl LoggedEvent {
    pub(super) fn is_detail(&self) -> bool {
        self.line.event.weight == Weight::Detail
    }

    pub(super) fn is_election_win(&self) -> bool {
        matches!(self.data, EventData::Elected { .. })
    }

    pub(super) fn is_violation(&self) -> bool {
        matches!(self.data, EventData::Violation { .. })
    }

    pub(super) fn is_log_mismatch(&self) -> bool {
        matches!(self.data, EventData::LogMismatch { .. })
    }

    /// Whether it belongs to the endless retries of a disconnected client, which change nothing.
    pub(super) fn is_futile_retry(&self, view: &DetailedView) -> bool {
        let is_retry =
            matches!(self.data, EventData::RequestTimedOut { .. } | EventData::RequestSent { attempt: 2.., .. });
        is_retry && view.disconnected_clients.iter().any(|id| self.line.who == Some(Process::Client(*id)))
    }

    /// Whether a client stops waiting, with or without a result.
    pub(super) fn ends_request(&self) -> bool {
        matches!(self.data, EventData::RequestAnswered { .. } | EventData::RequestExpired | EventData::RequestFailed)
    }

    pub(super) fn is_about_message(&self) -> bool {
        matches!(
            self.data,
            EventData::MessageDelayed { .. }
                | EventData::MessageDuplicated
                | EventData::MessageHeld
                | EventData::MessageLost { .. }
                | EventData::MessageReceived
        )
    }

    /// Whether a script or a person has caused it. Don't ask this about a detail, because a message that the network
    /// loses by itself would count too.
    pub(super) fn is_interference(&self) -> bool {
        match self.data {
            EventData::MessageLost { .. } | EventData::AdminCommandReceived => true,
            // A script triggers heartbeats only because no time passes in it.
            EventData::TimerTriggered { timer } => timer != TimerName::Heartbeat,
            _ => self.is_fault,
        }
    }
}
