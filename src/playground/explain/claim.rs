//! A claim is one statement of an answer, as data. Its sentence is made from it, and tests check the data.

use serde::Serialize;

use crate::protocol::{NodeName, Reason, Sentence, Values};
use crate::types::{Span, Time};

/// One statement of an answer. `docs/kinds.md` lists the kinds with their values.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AnswerClaim"))]
#[non_exhaustive]
pub struct Claim {
    /// A name that stays the same in later versions, such as `can-be-overwritten`.
    pub kind: &'static str,
    /// What it is about, such as `slot`, `node` and `votes`.
    #[cfg_attr(test, ts(type = "Record<string, string | number | boolean | string[]>"))]
    pub values: Values,
    /// The claim in English. That of an event is in the present tense and has no time.
    pub text: String,
    /// Where the rule is stated: `Raft §5.4.2`. Empty if it needs no reference.
    pub section: &'static str,
    /// If it says that something can happen: the steps that make it happen, from the moment of the question.
    pub schedule: Vec<String>,
    /// If it reports an experiment: one of its runs.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    pub experiment: Option<Experiment>,
}

/// One schedule of an experiment that a claim reports, as a whole run.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS), ts(rename = "AnswerExperiment"))]
#[non_exhaustive]
pub struct Experiment {
    /// The script from the start, for a scenario with the settings of the run. Its last line is the moment of its end.
    pub script: Vec<String>,
    /// It is the same as the run for so many steps.
    pub shared_steps: u64,
    /// The faults and unusual settings that it undoes. The value `step` of each is the step that brings it about. One
    /// that is a step of the run has its time as the value `at`. With `repaired`, it is in force where the experiment
    /// starts, and with `partial` only a part of it is.
    pub faults: Vec<Claim>,
    /// The further faults that the sentence names as causes, although this experiment does not undo them. In both
    /// lists, the value `sustains` marks one that has only kept the subject going, and `later` one that came after it
    /// had begun.
    pub other_faults: Vec<Claim>,
}

impl Claim {
    /// The kind of a claim that quotes the event list.
    const EVENT: &str = "event";

    /// Writes out a sentence, capitalized. `section` is empty if it needs no reference.
    pub(crate) fn new(section: &'static str, sentence: &Sentence, name: NodeName<'_>) -> Claim {
        let (kind, values, mut text) = sentence.write(name);
        // A name such as `acceptor 2` is capitalized like any other word, but an ID such as `n2` stays as it is.
        let starts_with_word = text.as_bytes().get(1).is_some_and(|second| !second.is_ascii_digit());
        if starts_with_word && let Some(first) = text.get_mut(..1) {
            first.make_ascii_uppercase();
        }
        Claim { kind, values, text, section, schedule: Vec::new(), experiment: None }
    }

    /// The claim as an answer prints it. A quote from the event list gets its time in front.
    pub(super) fn reason(&self) -> Reason {
        if self.kind == Claim::EVENT
            && let Some(at) = self.values.get("at")
        {
            return Reason::new(self.section, format!("At {at}: {}", self.text));
        }
        Reason::new(self.section, &self.text)
    }

    /// How much room the claim takes in an answer.
    ///
    /// This measures the text, since the kind does not determine it: protocols supply their rules, notes and invariants
    /// as plain strings of any length.
    pub(super) fn length_in_words(&self) -> usize {
        self.reason().text.split(' ').count()
    }
}

/// A duration in whole milliseconds, which is exact enough for a sentence, unless it is shorter than one.
pub(super) fn rounded(span: Span) -> Span {
    if span < Span::millis(1) { span } else { Span::millis((span.0 + 500) / 1000) }
}

/// The same for a time.
pub(super) fn rounded_time(at: Time) -> Time {
    Time::START + rounded(at.since(Time::START))
}
