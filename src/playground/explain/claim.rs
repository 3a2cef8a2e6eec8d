//! A claim is one statement of an answer, as data. Its sentence is made from it, and tests check the data.

use serde::Serialize;

use crate::protocol::{NodeName, Reason, Sentence, Values};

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
}

impl Claim {
    /// The kind of a claim that quotes the event list.
    pub(crate) const EVENT: &str = "event";

    pub(crate) fn new(section: &'static str, sentence: &Sentence, name: NodeName<'_>) -> Claim {
        let (kind, values, mut text) = sentence.write(name);
        // A name such as `acceptor 2` can come first. An ID keeps its small letter.
        if text.as_bytes().get(1).is_some_and(|second| !second.is_ascii_digit())
            && let Some(first) = text.get_mut(..1)
        {
            first.make_ascii_uppercase();
        }
        Claim { kind, values, text, section, schedule: Vec::new() }
    }

    pub(super) fn reason(&self) -> Reason {
        match self.values.get("at").filter(|_| self.kind == Claim::EVENT) {
            Some(at) => Reason::new(self.section, format!("At {at}: {}", self.text)),
            None => Reason::new(self.section, &self.text),
        }
    }
}
