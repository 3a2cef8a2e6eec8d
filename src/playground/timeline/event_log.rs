//! The events of a run as texts, and the messages that were just lost.

use std::collections::VecDeque;
use std::sync::OnceLock;

use serde::Serialize;

use super::EventData;
use crate::check::Violation;
use crate::protocol::view::{DescribeMessage, Description, EventText, Landmark, SlotRun, Weight};
use crate::protocol::{NodeName, Protocol, Remark, Values, sentence};
use crate::sim::{Cluster, FlightView, StepEvent};
use crate::types::{MessageId, NodeId, Process, Span, Time};

/// How many events are kept, and how many details. They have separate limits, because an idle cluster logs only
/// details, and those must not displace the events that matter.
const KEPT_EVENTS: usize = 500;
/// How long a lost message stays visible.
const SHOW_LOST: Span = Span::millis(100);
/// How many lost messages are visible at most.
const KEPT_LOST: usize = 64;

/// An event as a text, for the list of events and the caption.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct EventLine {
    /// The number of the event in the log, from 1.
    pub number: u64,
    /// The time of the event.
    pub at: Time,
    /// The subject of the text; none if the text has its own.
    pub who: Option<Process>,
    /// The text, with its weight and the section that describes the rule.
    #[serde(flatten)]
    pub event: EventText,
}

/// An event with its kind and values, so that a program does not have to read the text.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct LoggedEvent {
    /// A name that stays the same in later versions, such as `vote-granted`. `docs/kinds.md` lists them.
    pub kind: &'static str,
    /// What the event is about, such as `candidate` and `term`.
    #[cfg_attr(test, ts(type = "Record<string, string | number | boolean>"))]
    pub values: Values,
    /// The time, the subject and the text.
    #[serde(flatten)]
    pub line: EventLine,
    /// Whether it changes the conditions under which the cluster runs. The loss of one message does not.
    #[serde(skip)]
    pub(crate) is_fault: bool,
    /// Whether a schedule shows it even if it has the weight of a detail, because it tells a step of the protocol.
    #[serde(skip)]
    pub(crate) is_notable: bool,
    /// The kind and the values once more, for code that decides on them.
    #[serde(skip)]
    pub(crate) data: EventData,
}

impl LoggedEvent {
    /// The subject, if it is a node.
    pub(crate) fn node(&self) -> Option<NodeId> {
        self.line.who?.node()
    }

    /// Whether it is the arrival of a message, and says what the receiver does about it.
    pub(crate) fn explains_arrival(&self) -> bool {
        self.data == EventData::MessageReceived && self.values.get("why").is_some()
    }
}

/// See the fields of [`LoggedEvent`].
#[derive(Clone, Copy, Debug, Default)]
struct Marks {
    is_fault: bool,
    is_notable: bool,
}

/// An event in the log. It gets its text when it is read.
#[derive(Clone, Debug)]
pub(super) struct Entry {
    number: u64,
    at: Time,
    who: Option<Process>,
    event: Description,
    marks: Marks,
    /// Only for [`Entry::line`], which has to return a reference.
    line: OnceLock<Box<EventLine>>,
}

impl Entry {
    fn write(&self, name: NodeName<'_>) -> LoggedEvent {
        let (kind, values, event) = self.event.write(name);
        let line = EventLine { number: self.number, at: self.at, who: self.who, event };
        let data = EventData::decode(kind, &values);
        let Marks { is_fault, is_notable } = self.marks;
        LoggedEvent { kind, values, line, is_fault, is_notable, data }
    }

    pub(super) fn line(&self, name: NodeName<'_>) -> &EventLine {
        self.line.get_or_init(|| Box::new(self.write(name).line))
    }
}

#[derive(Clone, Debug)]
struct LostFlight {
    /// The time of the loss and the message. A pair, because a public method returns references to it.
    loss: (Time, FlightView),
    slot_runs: Vec<SlotRun>,
}

/// The latest events of a run. It does not depend on the protocol.
#[derive(Clone, Debug, Default)]
pub(super) struct EventLog {
    /// Events above [`Weight::Detail`].
    story: VecDeque<Entry>,
    details: VecDeque<Entry>,
    /// How many events there were, including those that are no longer kept.
    count: u64,
    lost: VecDeque<LostFlight>,
    /// What the last step marks on the timeline.
    landmarks: Vec<Landmark>,
    /// Whether it keeps exactly the events of the last step, however many those are.
    pub(super) keeps_single_step: bool,
}

impl EventLog {
    /// A copy without the events, for a snapshot. A replay from the snapshot logs them again.
    pub(super) fn without_events(&self, now: Time) -> EventLog {
        let lost = self.visible_losses(now).cloned().collect();
        EventLog { count: self.count, lost, ..EventLog::default() }
    }

    /// Counts the events of the last step without creating their texts.
    pub(super) fn count<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        self.landmarks.clear();
        self.count += cluster.events().iter().filter(|event| event.has_text()).count() as u64;
    }

    /// Logs the events of the last step.
    pub(super) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        self.landmarks.clear();
        if self.keeps_single_step {
            self.story.clear();
            self.details.clear();
        }
        let remark = cluster.last_remark();
        for event in cluster.events() {
            let described = event.describe(&|id| P::node_name(cluster.config(), id));
            debug_assert_eq!(event.has_text(), described.is_some(), "{event:?}");
            if let Some((who, text)) = described {
                let is_fault = matches!(event, StepEvent::Sim(event) if event.is_fault());
                let mut marks = Marks { is_fault, is_notable: false };
                let mut text = text.reworded(remark);
                if let Some(Remark::Reaction(reaction)) = remark
                    && let Some(sentence) = event.with_reaction(reaction)
                {
                    text.sentence = sentence;
                    marks.is_notable = reaction.is_notable;
                }
                self.push(cluster.now(), who, text, marks);
            }
            if let StepEvent::Lost(flight, _) = event {
                let loss = (cluster.now(), flight.view());
                self.lost.push_back(LostFlight { loss, slot_runs: flight.payload.slot_runs() });
                if self.lost.len() > KEPT_LOST {
                    self.lost.pop_front();
                }
            }
        }
    }

    pub(super) fn log_violation(&mut self, violation: &Violation) {
        let Violation { invariant, sentence, text, section, at, .. } = violation;
        let sentence = sentence!("violation"(invariant), "Broken: {} {}", sentence, text);
        let event = Description { weight: Weight::Key, section, landmark: Some(Landmark::Violation), sentence };
        self.push(*at, None, event, Marks::default());
    }

    fn push(&mut self, at: Time, who: Option<Process>, event: Description, marks: Marks) {
        self.count += 1;
        self.landmarks.extend(event.landmark);
        let lines = if event.weight == Weight::Detail { &mut self.details } else { &mut self.story };
        lines.push_back(Entry { number: self.count, at, who, event, marks, line: OnceLock::new() });
        if lines.len() > KEPT_EVENTS && !self.keeps_single_step {
            lines.pop_front();
        }
    }

    /// What the last step marks on the timeline.
    pub(super) fn landmarks(&self) -> &[Landmark] {
        &self.landmarks
    }

    /// How many events there were.
    pub(super) fn count_so_far(&self) -> u64 {
        self.count
    }

    /// The events with a number above `since`, in order.
    pub(super) fn events(&self, since: u64) -> impl Iterator<Item = &Entry> {
        let after = |lines: &VecDeque<Entry>| lines.partition_point(|event| event.number <= since);
        let mut story = self.story.range(after(&self.story)..).peekable();
        let mut details = self.details.range(after(&self.details)..).peekable();
        // Merges the two sorted queues.
        std::iter::from_fn(move || match (story.peek(), details.peek()) {
            (Some(next), Some(detail)) if next.number < detail.number => story.next(),
            (_, Some(_)) => details.next(),
            (_, None) => story.next(),
        })
    }

    /// The same with their texts.
    pub(super) fn write(&self, since: u64, name: NodeName<'_>) -> Vec<LoggedEvent> {
        self.events(since).map(|entry| entry.write(name)).collect()
    }

    /// The lost messages that are still visible.
    pub(super) fn recently_lost(&self, now: Time) -> impl Iterator<Item = &(Time, FlightView)> {
        self.visible_losses(now).map(|lost| &lost.loss)
    }

    fn visible_losses(&self, now: Time) -> impl Iterator<Item = &LostFlight> {
        self.lost.iter().filter(move |LostFlight { loss: (at, _), .. }| now.since(*at) <= SHOW_LOST)
    }

    pub(super) fn lost_slot_runs(&self, id: MessageId) -> Vec<SlotRun> {
        let found = self.lost.iter().rfind(|LostFlight { loss: (_, flight), .. }| flight.id == id);
        found.map_or_else(Vec::new, |lost| lost.slot_runs.clone())
    }
}
