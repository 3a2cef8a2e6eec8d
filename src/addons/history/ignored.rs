//! The parts of a request that no model has a use for, such as the 3 in `:remove 3`.
//!
//! Each kind is reported. Some also put their request in doubt, because they suggest another operation: without
//! a key, the 3 may be the key or an element of a set. A violation counts only if it remains when the requests
//! in doubt are treated as unanswered, so that each may have taken effect or not.

use std::borrow::Cow;
use std::collections::{BTreeSet, HashSet};

use super::{HistoryFile, Source};
use crate::check::linearizability::{Action, Judgement, KeyStatus, Limit, Operation, Outcome, Verdicts};
use crate::types::excerpt;

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Part {
    /// The `value` of a delete in our format.
    Value,
    /// The `from` of a request that is no compare-and-set.
    From,
    InvocationValue,
    CompletionValue,
    /// What follows the value in a line of a log.
    TrailingText,
}

pub(super) struct Ignored<'a> {
    pub(super) part: Part,
    pub(super) form: &'a str,
    pub(super) line: usize,
    pub(super) raises_doubt: bool,
}

/// The result of a check.
pub(crate) struct Checked {
    pub(crate) verdicts: Verdicts,
    /// The error to report if the history is undecided because of a guess, and not because of a limit.
    pub(crate) doubt: Option<String>,
}

impl<'a> Source<'a> {
    /// Keeps the first ignored part of a request, unless only a later one raises a doubt.
    pub(super) fn ignore(&mut self, ignored: Ignored<'a>) {
        let is_first_doubt = ignored.raises_doubt && self.doubt().is_none();
        if self.ignored.is_none() || is_first_doubt {
            self.ignored = Some(Box::new(ignored));
        }
    }

    fn doubt(&self) -> Option<&Ignored<'a>> {
        self.ignored.as_deref().filter(|ignored| ignored.raises_doubt)
    }
}

impl HistoryFile<'_> {
    /// Takes back the doubts that the file as a whole refutes.
    pub(super) fn dismiss_doubts(&mut self) {
        let is_value_harmless = self.are_unused_values_harmless();
        let is_from_harmless = self.has_from_in_read();
        for ignored in self.sources.iter_mut().filter_map(|source| source.ignored.as_mut()) {
            let is_harmless = match ignored.part {
                Part::Value | Part::InvocationValue => is_value_harmless,
                Part::From => is_from_harmless,
                Part::TrailingText => self.has_extra_column,
                Part::CompletionValue => false,
            };
            ignored.raises_doubt &= !is_harmless;
        }
    }

    /// Whether each value in doubt is a placeholder, such as Go's zero value, or the value that its delete removes.
    fn are_unused_values_harmless(&self) -> bool {
        let mut last_written = None;
        for (request, source) in self.operations.iter().zip(&self.sources) {
            if let Action::Put(value) = &request.op {
                last_written = Some(&**value);
            }
            let Some(Ignored { part: Part::Value | Part::InvocationValue, form, .. }) = source.doubt() else {
                continue;
            };
            let is_placeholder = matches!(*form, "0" | "0.0" | "-1" | "false");
            let is_removed_value = request.op == Action::Delete && last_written == Some(form.trim_matches('"'));
            if !is_placeholder && !is_removed_value {
                return false;
            }
        }
        true
    }

    /// A `from` that even a read has is no condition, but a placeholder or the sender.
    fn has_from_in_read(&self) -> bool {
        self.operations.iter().zip(&self.sources).any(|(request, source)| {
            request.op == Action::Get && source.ignored.as_ref().is_some_and(|ignored| ignored.part == Part::From)
        })
    }

    /// Adds one warning or remark for each kind of part in each kind of operation.
    pub(super) fn report_ignored(&mut self) {
        let is_from_harmless = self.has_from_in_read();
        let mut reported = Vec::new();
        for (place, source) in self.sources.iter().enumerate() {
            let Some(ignored) = &source.ignored else { continue };
            // A write that has succeeded although its condition was false would go unnoticed.
            let may_be_condition = ignored.part == Part::From && !is_from_harmless;
            let may_hide_violation = ignored.raises_doubt || may_be_condition;
            let kind = (ignored.part, std::mem::discriminant(&self.operations[place].op), may_hide_violation);
            if reported.contains(&kind) {
                continue;
            }
            reported.push(kind);
            let text =
                format!("{}:{}: {}: omit it if that is right", self.name, ignored.line, self.reading(place, ignored));
            if may_hide_violation { self.warnings.push(text) } else { self.remarks.push(text) }
        }
    }

    fn reading(&self, place: usize, ignored: &Ignored<'_>) -> String {
        let form = excerpt(ignored.form);
        let part = match ignored.part {
            Part::Value => format!("the value `{form}`"),
            Part::From => format!("the `from` value `{form}`"),
            Part::InvocationValue => format!("the value `{form}` in the invocation"),
            Part::CompletionValue => format!("the value `{form}` in the completion"),
            Part::TrailingText => format!("the text `{form}` after the value"),
        };
        format!("{part} is ignored, and the request is read as a plain `{}`", self.command_text(place))
    }

    /// The requests in doubt, each with its place.
    fn doubts(&self) -> impl Iterator<Item = (usize, &Ignored<'_>)> {
        self.sources.iter().enumerate().filter_map(|(place, source)| Some((place, source.doubt()?)))
    }

    /// All requests, but those in doubt without their answers. A reported conflict is found among these.
    pub(super) fn certain_operations(&self) -> Cow<'_, [Operation<Action, Outcome>]> {
        let mut operations = Cow::from(&self.operations);
        for (place, _) in self.doubts() {
            operations.to_mut()[place].returned = None;
        }
        operations
    }

    /// The verdict for a history that is linearizable as it was read, but may have been misread.
    fn withhold_verdict(&self, mut verdicts: Verdicts) -> Checked {
        let keys: BTreeSet<_> = self.operations.iter().map(|request| &request.key).collect();
        verdicts.judgement = Judgement::Undecided { key: keys.first().copied().cloned().unwrap_or_else(|| "".into()) };
        verdicts.keys = keys.into_iter().map(|key| (key.clone(), KeyStatus::Undecided)).collect();
        let doubt = "undecided: no violation was found, but what is reported above could hide one: correct the file, \
                     and check it again";
        Checked { verdicts, doubt: Some(doubt.to_string()) }
    }

    /// Judges the history as it was read. It confirms a violation without the requests in doubt, and accepts the
    /// history only if it has no warnings.
    pub(crate) fn check(&self, limit: Limit<'_>) -> Checked {
        let as_read = self.store.judge(&self.operations, self.initial.as_ref(), limit);
        if matches!(as_read.judgement, Judgement::Linearizable { .. }) && !self.warnings.is_empty() {
            return self.withhold_verdict(as_read);
        }
        let Judgement::NotLinearizable(refutation) = &as_read.judgement else {
            return Checked { verdicts: as_read, doubt: None };
        };
        let key = refutation.key.clone();
        let Some((place, ignored)) = self.doubts().find(|(place, _)| self.operations[*place].key == key) else {
            return Checked { verdicts: as_read, doubt: None };
        };

        let mut verdicts = self.store.judge(&self.certain_operations(), self.initial.as_ref(), limit);
        let mut doubt = None;
        if let Judgement::Linearizable { orders } = &verdicts.judgement {
            verdicts.keys = orders.iter().map(|(key, _)| (key.clone(), KeyStatus::Linearizable)).collect();
            doubt = Some(format!(
                "{}:{}: cannot decide, because the answers for {} contradict each other only through requests like \
                 this one, where {}: omit the ignored parts if that is right (only registers and key-value stores can \
                 be checked)",
                self.name,
                ignored.line,
                Self::key_text(&key),
                self.reading(place, ignored)
            ));
            verdicts.judgement = Judgement::Undecided { key };
        }

        // An order that need not explain all answers does not show that its key is linearizable.
        let keys_in_doubt: HashSet<_> = self.doubts().map(|(place, _)| &self.operations[place].key).collect();
        for (key, status) in &mut verdicts.keys {
            if *status == KeyStatus::Linearizable && keys_in_doubt.contains(key) {
                *status = KeyStatus::Undecided;
            }
        }
        Checked { verdicts, doubt }
    }
}
