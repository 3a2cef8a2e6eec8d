//! How a protocol describes its events: one sentence for the event list, and data for metrics and explanations.

use std::sync::Arc;

use serde::Serialize;

use crate::kv::{Outcome, Request};
use crate::protocol::{NodeName, Sentence, Values, sentence};

/// How important an event is to a reader.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Weight {
    /// One of very many. The event list shows it only on request.
    Detail,
    /// A normal event.
    Story,
    /// A key event: an election won, an entry committed, a crash.
    Key,
}

/// What an event marks on the timeline.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Landmark {
    /// A node became leader.
    Leader,
    /// A slot was committed.
    Commit,
    /// A node crashed or restarted.
    Crash,
    /// The network changed.
    Network,
    /// An invariant was violated.
    Violation,
}

/// An event as the event list shows it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EventText {
    /// What happens and why, in one sentence without a full stop, in the present tense: `votes for n1 in term 2`. The
    /// page writes the name of the node in front of it.
    pub text: String,
    /// Where the rule is described: `Raft §5.2`. Empty if the event needs no reference.
    pub section: &'static str,
    /// How important the event is.
    pub weight: Weight,
    /// What the event marks on the timeline, if anything.
    pub landmark: Option<Landmark>,
}

impl EventText {
    /// An event without a mark on the timeline.
    pub fn new(weight: Weight, section: &'static str, text: String) -> Self {
        EventText { text, section, weight, landmark: None }
    }

    /// Adds a mark on the timeline.
    #[must_use]
    pub fn mark(mut self, landmark: Landmark) -> Self {
        self.landmark = Some(landmark);
        self
    }
}

/// An event whose text is not written yet.
#[derive(Clone, Debug)]
pub struct Description {
    pub(crate) weight: Weight,
    pub(crate) section: &'static str,
    pub(crate) landmark: Option<Landmark>,
    pub(crate) sentence: Sentence,
}

impl Description {
    /// The kind, the values and the text.
    pub(crate) fn write(&self, name: NodeName<'_>) -> (&'static str, Values, EventText) {
        let (kind, values, text) = self.sentence.write(name);
        (kind, values, EventText { text, section: self.section, weight: self.weight, landmark: self.landmark })
    }
}

/// A step of an attempt to become leader. Metrics count these.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum LeadAttempt {
    /// The node starts to try, such as by starting an election.
    Started,
    /// The node becomes leader.
    Won,
}

/// Describes an event that a node reported with [`Effects::note`](crate::protocol::Effects::note).
pub trait DescribeNote {
    /// The event for the event list.
    fn describe(&self) -> EventText;

    /// The same with a kind and values. Only Raft and Multi-Paxos have kinds of their own.
    #[doc(hidden)]
    fn describe_with_kind(&self) -> Description {
        let EventText { text, section, weight, landmark } = self.describe();
        Description { weight, section, landmark, sentence: sentence!("note"(), "{}", text) }
    }

    /// Whether the event belongs to an attempt to become leader.
    fn lead_attempt(&self) -> Option<LeadAttempt> {
        None
    }

    /// Whether the node refuses what another node asked for, such as a vote.
    fn is_refusal(&self) -> bool {
        false
    }

    /// The rule that the node followed, in one sentence, for a user who asks why this happened.
    fn rule(&self) -> Option<&'static str> {
        None
    }

    /// A name for that rule, and its sentence. The web app finds the translation of a built-in rule by this name.
    #[doc(hidden)]
    fn named_rule(&self) -> Option<(&'static str, &'static str)> {
        self.rule().map(|text| ("", text))
    }

    /// The client's request that the node applied or answered, if the event is about one.
    fn applied_request(&self) -> Option<AppliedRequest> {
        None
    }
}

/// A request that a node has applied to its store, or answered from its store.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct AppliedRequest {
    /// The slot of the request. For a read without a slot of its own: the last slot that was applied before.
    pub slot: u64,
    /// Whether the request itself is in that slot.
    pub in_log: bool,
    /// The request.
    pub request: Arc<Request>,
    /// The outcome. None if the node skipped the request because it had applied it before.
    pub outcome: Option<Outcome>,
}
