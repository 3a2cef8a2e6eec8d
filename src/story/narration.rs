//! The sentence of a scene, and the step from which it may stand above the picture.
//!
//! A scene moves for some seconds, and its sentence is often true only at the end: "n2 leads" must not appear while the
//! votes are still on their way. So a narration has a *cue*, and something true to say until then.

use serde::Serialize;

use super::caption::Caption;
use super::describe::{SceneContext, describe_silent_steps};
use super::highlights::{Highlight, Memory};
use super::other_protocols::OtherProtocol;
use super::outcome_captions::NewOutcome;
use super::pointing::pointer_of;
use super::situation::describe_situation;
use crate::playground::outcomes::Outcome;
use crate::playground::view::DetailedView;
use crate::protocol::view::Retry;
use crate::scenario::TimedPointer;

/// What a scene without a sentence of a script says, and when.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Narration {
    /// The sentence.
    #[serde(rename = "saying")]
    pub(crate) caption: Caption,
    /// Whether it tells how things stand, which the next scene can make false. What has happened stays true.
    pub(crate) is_state: bool,
    /// How many steps the run has had when the sentence becomes true. None if it stands from the start.
    pub(crate) cue: Option<u64>,
    /// How things stand until the cue, unless that changes on the way.
    pub(crate) meanwhile: Option<Caption>,
    /// What the sentence names in the picture.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) pointer: Option<TimedPointer>,
}

impl Narration {
    /// For what a person has done. It is the cause of all that the scene shows, so it needs no cue.
    pub(super) fn of_action(highlight: Option<&Highlight>, context: SceneContext<'_>) -> Narration {
        let caption =
            highlight.map_or_else(|| describe_silent_steps(context), |highlight| highlight.caption_of_action(context));
        Narration { caption, is_state: false, cue: None, meanwhile: None, pointer: None }
    }

    /// For what has happened by itself. `shown` has a view before the steps that the scene shows, and one after each.
    pub(super) fn new(highlight: Option<&Highlight>, context: SceneContext<'_>, shown: &[DetailedView]) -> Narration {
        let retries = context.cluster.retries();
        let protocol = OtherProtocol::of(context.cluster);
        let state_in = |view: &DetailedView| match &protocol {
            Some(protocol) => protocol.describe_situation(view),
            None => describe_raft_state(view, context, &retries),
        };
        let describe = |highlight: &Highlight| {
            let abort = protocol.as_ref().and_then(|protocol| protocol.describe_abort(highlight, shown));
            abort.unwrap_or_else(|| highlight.caption(context))
        };
        let states: Vec<Caption> = shown.iter().map(state_in).collect();

        // The sentence becomes true in the first view that has its event, or else after the last change of state.
        let first_true = match highlight {
            Some(told) => shown.iter().position(|view| view.event_count >= told.event.line.number),
            None => states.iter().rposition(|state| Some(state) != states.last()).map(|last_other| last_other + 1),
        };
        // The first view is the end of the scene before.
        let position = first_true.unwrap_or(0).max(1);
        let cue = shown.get(position).map(|view| view.steps);

        let holds_until_cue =
            |first: &&Caption| cue.is_some() && states[..position].iter().all(|state| state == *first);
        Narration {
            caption: highlight.map_or_else(|| state_in(context.after), describe),
            is_state: highlight.is_none_or(|highlight| !highlight.is_major()),
            cue,
            meanwhile: states.first().filter(holds_until_cue).cloned(),
            pointer: None,
        }
    }

    /// Gives the caption to the most important outcome of the scene, if it has one, and points at what the final
    /// caption names. Returns the outcomes that must wait for the next scene.
    pub(super) fn name_outcome(
        &mut self,
        highlight: Option<&Highlight>,
        context: SceneContext<'_>,
        shown: &[DetailedView],
        memory: &Memory,
    ) -> Vec<Outcome> {
        let all = NewOutcome::find(context.cluster, shown, memory);
        let named = NewOutcome::choose(&all, highlight, context);
        if let Some(news) = named {
            self.caption = news.caption(highlight, context, shown);
            // A caption that names a winner must still wait for the election.
            if !highlight.is_some_and(Highlight::is_election) {
                self.move_cue(shown, news.position);
            }
        }

        self.pointer = pointer_of(&self.caption, self.cue, shown);

        let is_named = |news: &NewOutcome| named.is_some_and(|named| named.outcome == news.outcome);
        all.iter().filter(|news| news.lasts && !is_named(news)).map(|news| news.outcome.clone()).collect()
    }

    /// Lets the caption appear with the view at this position, unless it stands from the start.
    fn move_cue(&mut self, shown: &[DetailedView], position: usize) {
        let Some(old_cue) = self.cue else { return };
        let cue = shown[position.max(1)].steps;
        self.cue = Some(cue);
        // The state is only known to hold up to the old cue.
        if cue > old_cue {
            self.meanwhile = None;
        }
    }
}

/// How things stand in one view. The fate of the tracked write comes first, because the reader has been waiting for it.
fn describe_raft_state(view: &DetailedView, context: SceneContext<'_>, retries: &[Retry]) -> Caption {
    if let Some(fate) = context.tracked_write.as_ref().and_then(|write| write.describe_fate(view, retries)) {
        return fate;
    }
    match Outcome::in_state(view).into_iter().max_by_key(Outcome::importance) {
        Some(outcome) => outcome.caption(view, retries),
        None => describe_situation(view),
    }
}
