//! A burst: many requests that wait at once, as after a reader's quick clicks. One caption sums up their answers.

use super::caption::Caption;
use crate::kv::Command;
use crate::playground::Playground;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::{ClientCard, DetailedView};
use crate::sim::LastAnswer;
use crate::types::Process;

/// A reader can still follow two requests one by one.
const MIN_REQUESTS: u64 = 3;

/// A story remembers the [`AnswerCounts`] as a topic that begins like this, because news can interrupt a burst.
const TOPIC: &str = "burst ";

/// The kind of the caption that sums up the answers.
pub(super) const SUMMARY: &str = "burst-answered";

/// How many requests can still get an answer. Between two requests of its queue, a client has none running.
pub(super) fn count_answerable(view: &DetailedView) -> u64 {
    view.clients.iter().filter(|client| !view.disconnected_clients.contains(&client.id)).map(count_waiting).sum()
}

fn count_waiting(client: &ClientCard) -> u64 {
    client.queued + u64::from(client.running.is_some())
}

/// How many answers of each kind the clients have got since a burst began.
#[derive(Clone, Copy, Default)]
pub(super) struct AnswerCounts {
    stored: u64,
    deleted: u64,
    /// Includes reads that have found no value.
    read: u64,
    /// A put of a key that has a value, or a delete of one that has none.
    refused: u64,
    /// The cluster has given up, or the session has expired, so the command may or may not take effect.
    unknown: u64,
}

impl AnswerCounts {
    /// The counts with which a scene starts: those of a burst that goes on, or zeros if one begins. None otherwise.
    pub(super) fn at_start(view: &DetailedView, earlier: Option<AnswerCounts>) -> Option<AnswerCounts> {
        // Random traffic has no last answer to wait for.
        let begins = !view.traffic && count_answerable(view) >= MIN_REQUESTS;
        earlier.or(begins.then(AnswerCounts::default))
    }

    /// None if the topic is about something else.
    pub(super) fn from_topic(topic: &str) -> Option<AnswerCounts> {
        let mut counts = topic.strip_prefix(TOPIC)?.split(' ');
        let mut next = || counts.next()?.parse().ok();
        Some(AnswerCounts { stored: next()?, deleted: next()?, read: next()?, refused: next()?, unknown: next()? })
    }

    pub(super) fn topic(&self) -> String {
        let AnswerCounts { stored, deleted, read, refused, unknown } = self;
        format!("{TOPIC}{stored} {deleted} {read} {refused} {unknown}")
    }

    /// Counts the answer among the events of the cluster's last step, if there is one.
    pub(super) fn add(&mut self, events: &[LoggedEvent], cluster: &Playground) {
        let Some(answer) = events.iter().find(|event| event.ends_request()) else { return };
        let client = cluster.clients().iter().find(|client| answer.line.who == Some(Process::Client(client.id)));
        let Some((_, command, last, _)) = client.and_then(|client| client.last.as_ref()) else { return };
        let counter = match (command, last) {
            (_, LastAnswer::Unknown | LastAnswer::Expired) => &mut self.unknown,
            (Command::Get { .. }, _) => &mut self.read,
            (_, LastAnswer::Done(Err(_))) => &mut self.refused,
            (Command::Delete { .. }, _) => &mut self.deleted,
            _ => &mut self.stored,
        };
        *counter += 1;
    }

    fn total(&self) -> u64 {
        self.stored + self.deleted + self.read + self.refused + self.unknown
    }

    /// The summary, if the scene has no greater `news`. `after` is the cluster at its end.
    pub(super) fn summary(&self, news: Option<&LoggedEvent>, after: &DetailedView) -> Option<Caption> {
        let is_due = match news {
            Some(event) => event.ends_request(),
            None => count_answerable(after) == 0,
        };
        (is_due && self.total() > 1).then(|| self.caption(after))
    }

    fn caption(&self, view: &DetailedView) -> Caption {
        let unanswered: u64 = view.clients.iter().map(count_waiting).sum();
        Caption::new(SUMMARY)
            .with("count", &self.total())
            .with("of", &(self.total() + unanswered))
            .with("stored", &self.stored)
            .with("deleted", &self.deleted)
            .with("read", &self.read)
            .with("refused", &self.refused)
            .with("unknown", &self.unknown)
    }
}
