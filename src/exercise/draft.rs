//! A question as the generators write it, with keys for its texts. The public types have only the English.

use serde::Serialize;

use super::question::{AnswerForm, AnyQuestion, ExerciseEvent, ExerciseNode, ExerciseQuestion, ExerciseRequest};
use super::wording::Wording;
use crate::scenario::Choice;

/// As [`ExerciseQuestion`]. In a `Draft<Wording>`, the events are only texts, as in [`AnyQuestion`].
#[derive(Serialize)]
pub(super) struct Draft<Event = ExerciseEvent> {
    pub text: Wording,
    pub form: AnswerForm,
    pub nodes: Vec<ExerciseNode>,
    pub events: Vec<Event>,
    pub requests: Vec<DraftRequest>,
    pub choices: Vec<DraftChoice>,
}

/// As [`ExerciseRequest`].
#[derive(Serialize)]
pub(super) struct DraftRequest {
    pub client: String,
    pub command: String,
    pub start: u64,
    pub end: u64,
    pub answer: Wording,
}

/// As [`Choice`].
#[derive(Serialize)]
pub(super) struct DraftChoice {
    pub id: Wording,
    pub is_right: bool,
    pub reason: Wording,
}

impl<Event> Draft<Event> {
    /// A question without a situation.
    pub(super) fn new(text: Wording, form: AnswerForm, choices: Vec<DraftChoice>) -> Self {
        Draft { text, form, nodes: Vec::new(), events: Vec::new(), requests: Vec::new(), choices }
    }

    /// The right choices, in English.
    pub(super) fn answer(&self) -> Vec<String> {
        self.choices.iter().filter(|choice| choice.is_right).map(|choice| choice.id.to_string()).collect()
    }

    /// Whether the answer is not simply "all" or "none".
    pub(super) fn is_worth_asking(&self) -> bool {
        let right = self.choices.iter().filter(|choice| choice.is_right).count();
        right > 0 && right < self.choices.len()
    }
}

impl Draft {
    pub(super) fn with_worded_events(self) -> Draft<Wording> {
        let Draft { text, form, nodes, events, requests, choices } = self;
        Draft { text, form, nodes, events: events.iter().map(ExerciseEvent::wording).collect(), requests, choices }
    }

    pub(super) fn into_english(self) -> ExerciseQuestion {
        ExerciseQuestion {
            text: self.text.to_string(),
            form: self.form,
            nodes: self.nodes,
            events: self.events,
            requests: self.requests.into_iter().map(DraftRequest::into_english).collect(),
            choices: self.choices.into_iter().map(DraftChoice::into_english).collect(),
        }
    }
}

impl Draft<Wording> {
    pub(super) fn into_english(self) -> AnyQuestion {
        AnyQuestion {
            text: self.text.to_string(),
            form: self.form,
            nodes: self.nodes,
            events: self.events.iter().map(Wording::to_string).collect(),
            requests: self.requests.into_iter().map(DraftRequest::into_english).collect(),
            choices: self.choices.into_iter().map(DraftChoice::into_english).collect(),
        }
    }
}

impl DraftRequest {
    fn into_english(self) -> ExerciseRequest {
        let DraftRequest { client, command, start, end, answer } = self;
        ExerciseRequest { client, command, start, end, answer: answer.to_string() }
    }
}

impl DraftChoice {
    fn into_english(self) -> Choice {
        Choice { id: self.id.to_string(), is_right: self.is_right, reason: self.reason.to_string() }
    }
}
