//! One caption for a whole step, for a reader who goes through a run event by event.

use serde::Serialize;

use super::caption::Caption;
use super::describe::{SceneContext, describe_silent_steps};
use super::highlights::{Highlight, Memory};
use super::outcome_captions::NewOutcome;
use super::payload::name_payload;
use super::situation::story_view;
use super::step_captions::{StepCaptions, describe_step};
use super::verbosity::Verbosity;
use crate::playground::Playground;
use crate::playground::timeline::{EventData, LoggedEvent, TimerName};
use crate::playground::view::{DetailedView, MessageCard};
use crate::protocol::Value;
use crate::protocol::view::Shape;
use crate::sim::Refused;

/// What the stage says about a step at which the reader stops.
#[derive(Serialize)]
pub(crate) struct StepSummary {
    /// Its outcome or main event, or its trigger if it has only details.
    main: Caption,
    /// What set it off, such as an arrival. This draws no conclusion, so it can precede a question.
    trigger: Caption,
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
    let context = SceneContext {
        before: &before,
        prior: &before,
        after: &after,
        cluster: &copy,
        tracked_write: &None,
        messages: &[],
    };
    let trigger = events
        .first()
        .and_then(|event| logged_trigger(event, &captions, &messages))
        .or_else(|| messages.arrival())
        .or_else(|| finished_write(&before, &after))
        .unwrap_or_else(|| describe_silent_steps(context));

    let main_event = captions.main.and_then(|number| captions.caption_of(number));
    let main = outcome_caption(events, context).or(main_event).unwrap_or_else(|| trigger.clone());
    Ok(StepSummary { main, trigger })
}

/// The outcome that a scene of just this step would name.
fn outcome_caption(events: Vec<LoggedEvent>, context: SceneContext<'_>) -> Option<Caption> {
    let memory = Memory::new(context.after);
    let highlight = Highlight::find(events, context.after.clone(), &memory, Verbosity::Full)
        .map(|highlight| highlight.with_breach(context.cluster.breach(), &memory, Verbosity::Full));
    let shown = [context.before.clone(), context.after.clone()];
    let all = NewOutcome::find(context.cluster, &shown, &memory);
    Some(NewOutcome::choose(&all, highlight.as_ref(), context)?.caption(highlight.as_ref(), context, &shown))
}

/// The first event of a step, unless it is already a reaction to something.
fn logged_trigger(event: &LoggedEvent, captions: &StepCaptions, messages: &MessageChanges) -> Option<Caption> {
    let quote = Caption::quote(event);
    let as_in_lab = captions.caption_of(event.line.number).unwrap_or_else(|| quote.clone());
    match event.data {
        // The Lab's sentence would tell whether the node was the leader, or what it has forgotten.
        EventData::Crashed { .. } | EventData::Restarted => Some(quote),
        EventData::MessageLost { .. } => Some(name_payload(quote, "lost", &messages.lost).unwrap_or(as_in_lab)),
        EventData::TimerFired { timer: TimerName::Retry } | EventData::TimerTriggered { timer: TimerName::Retry }
            if messages.asks_for_votes() =>
        {
            let receivers = messages.sent.iter().map(|card| Value::Process(card.to)).collect();
            Some(quote.into_kind("asks-again").with_list("nodes", receivers))
        }
        EventData::TimerFired { .. } | EventData::TimerTriggered { .. } => {
            Some(messages.heartbeats().unwrap_or_else(|| quote.into_kind("timer-triggered")))
        }
        EventData::MessageDelayed { .. } | EventData::MessageDuplicated | EventData::MessageHeld => Some(as_in_lab),
        EventData::RequestSent { .. } | EventData::RequestTimedOut { .. } | EventData::AdminCommandReceived => {
            Some(as_in_lab)
        }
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

    /// A triangle is the shape of a message about an election, in any protocol.
    fn asks_for_votes(&self) -> bool {
        self.sent.iter().any(|card| card.shape == Shape::Triangle)
    }

    /// None unless the step sends heartbeats and nothing else.
    fn heartbeats(&self) -> Option<Caption> {
        let first = self.sent.first()?;
        let are_all_heartbeats = self.sent.iter().all(|card| card.shape == Shape::Dot);
        if !are_all_heartbeats {
            return None;
        }
        Some(Caption::new("heartbeats-sent").about(first.from).with("count", &(self.sent.len() as u64)))
    }
}
