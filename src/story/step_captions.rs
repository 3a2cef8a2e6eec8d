//! What to say about each event of one step, so that a list, a caption or a diagram words it as a scene does.

use serde::Serialize;

use super::caption::Caption;
use super::describe::{Bounds, silent_steps};
use super::highlights::{Highlight, Memory, Rank, Telling};
use super::payload::{name_payload, picked_messages};
use super::situation::story_view;
use crate::playground::Playground;
use crate::playground::timeline::LoggedEvent;
use crate::playground::view::{DetailedView, MessageCard};
use crate::protocol::Value;
use crate::protocol::view::Shape;
use crate::sim::Refused;
use crate::types::{Span, Time};

/// An old copy lacks the newer checkpoints, so beyond this distance a new one has less to replay.
const MAX_REPLAY: Span = Span::secs(20);

/// The events of a step that are more than details.
#[derive(Serialize)]
pub(crate) struct StepCaptions {
    /// The number of the event that a scene of this step would tell.
    main: Option<u64>,
    /// In order.
    events: Vec<EventCaption>,
}

impl StepCaptions {
    fn caption_of(&self, number: u64) -> Option<Caption> {
        self.events.iter().find(|event| event.number == number).map(|event| event.caption.clone())
    }
}

/// What the stage says about a step at which the reader stops.
#[derive(Serialize)]
pub(crate) struct StepSummary {
    /// Its main event, or its trigger if it has only details.
    main: Caption,
    /// What set it off, such as an arrival. This draws no conclusion, so it can precede a question.
    trigger: Caption,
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
    /// A reader that has not passed the event `number` at the time `at`: `last`, if it is shortly before.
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

fn describe_step(cluster: &Playground, before: &DetailedView, after: &DetailedView) -> StepCaptions {
    let mut events = cluster.logged_events(before.event_count);
    events.retain(|event| !event.is_detail());
    let memory = Memory::new(after);
    let highlight_among = |events| Highlight::find(events, after.clone(), &memory, Telling::Full);

    let is_about_message = events.iter().any(LoggedEvent::is_about_message);
    let in_flight = if is_about_message { cluster.view(None).messages } else { Vec::new() };
    let messages = picked_messages(cluster, before.steps, &in_flight);
    let bounds = Bounds { before, prior: before, after, cluster, tracked_write: &None, messages: &messages };

    let describe = |event: &LoggedEvent| {
        let mut highlight = highlight_among(vec![event.clone()])?;
        // Events of its own kind would share its sentence, but here each has one.
        highlight.events.extend(events.iter().filter(|other| other.kind != event.kind).cloned());
        // A scene counts the copies of such an entry, which tells how things stand and not what this node has done.
        let is_state = highlight.rank == Rank::Uncommitted;
        let caption = if is_state { Caption::quote(event) } else { highlight.caption(bounds) };
        Some(EventCaption { number: event.line.number, caption })
    };
    StepCaptions {
        main: highlight_among(events.clone()).map(|highlight| highlight.event.line.number),
        events: events.iter().filter_map(describe).collect(),
    }
}

/// Sums up the step after which the run has had `step` steps.
pub(crate) fn summarize_step(cluster: &Playground, step: u64) -> Result<StepSummary, Refused> {
    let mut copy = cluster.copy_at(step.saturating_sub(1))?;
    let before = story_view(&copy);
    let earlier_messages = copy.view(None).messages;
    copy.seek(step)?;
    let after = story_view(&copy);
    let events = copy.logged_events(before.event_count);

    let captions = describe_step(&copy, &before, &after);
    let messages = MessageChanges::between(&earlier_messages, &copy.view(None).messages);
    let bounds =
        Bounds { before: &before, prior: &before, after: &after, cluster: &copy, tracked_write: &None, messages: &[] };
    let trigger = events
        .first()
        .and_then(|event| logged_trigger(event, &captions, &messages))
        .or_else(|| messages.arrival())
        .or_else(|| finished_write(&before, &after))
        .unwrap_or_else(|| silent_steps(bounds));
    let main = captions.main.and_then(|number| captions.caption_of(number)).unwrap_or_else(|| trigger.clone());
    Ok(StepSummary { main, trigger })
}

/// The first event of a step, unless it is already a reaction to something.
fn logged_trigger(event: &LoggedEvent, captions: &StepCaptions, messages: &MessageChanges) -> Option<Caption> {
    let quote = Caption::quote(event);
    let as_in_lab = captions.caption_of(event.line.number).unwrap_or_else(|| quote.clone());
    match event.kind {
        // The Lab's sentence would tell whether the node was the leader, or what it has forgotten.
        "crashed" | "restarted" => Some(quote),
        "message-lost" => Some(name_payload(quote, "lost", &messages.lost).unwrap_or(as_in_lab)),
        "timer-fired" | "timer-triggered" if event.word("timer") == "retry" && messages.asks_for_votes() => {
            let receivers = messages.sent.iter().map(|card| Value::Process(card.to)).collect();
            Some(quote.into_kind("asks-again").with_list("nodes", receivers))
        }
        "timer-fired" | "timer-triggered" => {
            Some(messages.heartbeats().unwrap_or_else(|| quote.into_kind("timer-triggered")))
        }
        "message-delayed" | "message-duplicated" | "message-held" => Some(as_in_lab),
        "request-sent" | "request-timed-out" | "admin-command-received" => Some(as_in_lab),
        _ => event.is_fault.then_some(as_in_lab),
    }
}

/// A write that reaches the disk logs no event, but it releases the messages that have waited for it.
fn finished_write(before: &DetailedView, after: &DetailedView) -> Option<Caption> {
    let (_, card) = before.nodes.iter().zip(&after.nodes).find(|(old, new)| new.unflushed < old.unflushed)?;
    Some(Caption::new("disk-written").about(card.id))
}

/// What one step has done to the messages. Its events don't tell what they carry.
struct MessageChanges {
    arrived: Option<MessageCard>,
    sent: Vec<MessageCard>,
    lost: Vec<MessageCard>,
}

impl MessageChanges {
    /// A lost message stays in the view for a while, so one that vanishes without that mark has arrived.
    fn between(before: &[MessageCard], after: &[MessageCard]) -> MessageChanges {
        let has_arrived = |card: &&MessageCard| card.lost.is_none() && after.iter().all(|other| other.id != card.id);
        let arrived = before.iter().find(has_arrived).cloned();

        let mut sent = Vec::new();
        let mut lost = Vec::new();
        for card in after {
            match before.iter().find(|old| old.id == card.id) {
                None => sent.push(card.clone()),
                Some(old) if old.lost.is_none() && card.lost.is_some() => lost.push(card.clone()),
                Some(_) => {}
            }
        }
        MessageChanges { arrived, sent, lost }
    }

    fn arrival(&self) -> Option<Caption> {
        let card = self.arrived.as_ref()?;
        let plain =
            Caption::new("message-received").about(card.to).with("message", &card.kind).with("from", &card.from);
        Some(name_payload(plain.clone(), "delivered", self.arrived.as_slice()).unwrap_or(plain))
    }

    fn asks_for_votes(&self) -> bool {
        self.sent.iter().any(|card| card.shape == Shape::Triangle)
    }

    /// None unless the step sends heartbeats and nothing else.
    fn heartbeats(&self) -> Option<Caption> {
        let first = self.sent.first()?;
        if self.sent.iter().any(|card| card.shape != Shape::Dot) {
            return None;
        }
        Some(Caption::new("heartbeats-sent").about(first.from).with("count", &(self.sent.len() as u64)))
    }
}
