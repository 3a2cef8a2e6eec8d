//! What to say about each event of one step, so that a list, a caption or a diagram words it as a scene does.

use serde::Serialize;

use super::caption::Caption;
use super::describe::SceneContext;
use super::highlights::{Highlight, Memory, Rank};
use super::payload::picked_messages;
use super::situation::story_view;
use super::verbosity::Verbosity;
use crate::playground::Playground;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::DetailedView;
use crate::sim::Refused;
use crate::types::{Span, Time};

/// An old copy lacks the newer checkpoints, so beyond this distance a new one has less to replay.
const MAX_REPLAY: Span = Span::secs(20);

/// The events of a step that are more than details.
#[derive(Serialize)]
pub(crate) struct StepCaptions {
    /// The number of the event that a scene of this step would tell.
    pub(super) main: Option<u64>,
    /// In order.
    events: Vec<EventCaption>,
}

impl StepCaptions {
    pub(super) fn caption_of(&self, number: u64) -> Option<Caption> {
        self.events.iter().find(|event| event.number == number).map(|event| event.caption.clone())
    }
}

/// What to say about an event.
#[derive(Serialize)]
pub(crate) struct EventCaption {
    /// The number of the event.
    number: u64,
    /// The sentence.
    #[serde(rename = "saying")]
    caption: Caption,
}

/// A copy of a branch. A new copy replays from a checkpoint, so events that are read in order share one.
pub(crate) struct CaptionReader {
    copy: Playground,
    /// The id of the branch and the number of its recorded steps. While both stay, the copy goes on as the branch does.
    source: (u32, usize),
    /// The number of the last event of the step that was read last.
    event_count: u64,
}

impl CaptionReader {
    /// A reader that can go forward to the event `number`, which is logged at the time `at`. It reuses the `last`
    /// reader if that is shortly before the event, and otherwise starts from the beginning.
    pub(crate) fn before(cluster: &Playground, number: u64, at: Time, last: Option<Self>) -> Result<Self, Refused> {
        let branch = cluster.current_branch();
        let source = (branch, cluster.branch_script(branch)?.script.len());
        let is_shortly_before = |last: &Self| last.event_count < number && at < last.copy.moment().at + MAX_REPLAY;
        match last {
            Some(last) if last.source == source && is_shortly_before(&last) => Ok(last),
            _ => Ok(CaptionReader { copy: cluster.copy_at(0)?, source, event_count: 0 }),
        }
    }

    /// Replays up to the step that logs the event `number` at the time `at`.
    pub(crate) fn read(&mut self, number: u64, at: Time) -> Result<StepCaptions, Refused> {
        if self.copy.moment().at < at {
            self.copy.seek_time(Time(at.0 - 1))?;
        }
        let mut before = story_view(&self.copy);
        while self.copy.step_until(at)? {
            let after = story_view(&self.copy);
            self.event_count = after.event_count;
            if after.event_count >= number {
                return Ok(describe_step(&self.copy, &before, &after));
            }
            before = after;
        }
        Err(Refused(format!("no step at {at} logs event {number}")))
    }
}

/// The captions of the step between two views. The cluster is just after that step.
pub(super) fn describe_step(cluster: &Playground, before: &DetailedView, after: &DetailedView) -> StepCaptions {
    let mut events = cluster.logged_events(before.event_count);
    events.retain(|event| !event.is_detail());
    let memory = Memory::new(after);
    let highlight_among = |events| Highlight::find(events, after.clone(), &memory, Verbosity::Full);

    let is_about_message = events.iter().any(LoggedEvent::is_about_message);
    let in_flight = if is_about_message { cluster.view(None).messages } else { Vec::new() };
    let messages = picked_messages(cluster, before.steps, &in_flight);
    let context = SceneContext { before, prior: before, after, cluster, tracked_write: &None, messages: &messages };

    let describe = |event: &LoggedEvent| {
        let mut highlight = highlight_among(vec![event.clone()])?;
        // Events of its own kind would share its sentence, but here each has one.
        highlight.events.extend(events.iter().filter(|other| other.kind != event.kind).cloned());
        // A scene counts the copies of such an entry, which tells how things stand and not what this node has done.
        let is_state = highlight.rank == Rank::Uncommitted;
        let caption = if is_state { Caption::quote(event) } else { highlight.caption(context) };
        Some(EventCaption { number: event.line.number, caption })
    };
    StepCaptions {
        main: highlight_among(events.clone()).map(|highlight| highlight.event.line.number),
        events: events.iter().filter_map(describe).collect(),
    }
}
