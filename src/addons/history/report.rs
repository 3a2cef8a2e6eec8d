//! The sentences of the answer.
//!
//! "Not linearizable" alone helps nobody, and the cause is often in the file or in the choice of the model. So a
//! refusal lists the conflicting requests in the words and lines of the file, says what the verdict has assumed, and
//! adds the suggestions of `advice.rs`.

use super::advice::{FittingInitial, OtherModel};
use super::json::Json;
use super::{FileFormat, HistoryFile, Skipped, SourceTimes, outcome_of};
use crate::check::linearizability::{Conflict, Judgement, Limit, Outcome, Refutation, Resource, Store, value_text};
use crate::protocol::listed;
use crate::types::excerpt;

/// Why a history is not linearizable.
pub(crate) struct Refusal {
    pub(crate) conflict: Conflict,
    /// Introduces the list of the requests.
    pub(crate) heading: String,
    pub(crate) why: String,
    /// What the verdict assumes, and whether the conflict may be too large.
    pub(crate) notes: Vec<String>,
    pub(crate) other_model: Option<OtherModel>,
    pub(crate) fitting_initial: Option<FittingInitial>,
}

impl HistoryFile<'_> {
    /// The first line of the answer.
    pub(crate) fn verdict_text(&self, judgement: &Judgement, max_steps: u64) -> String {
        let model = match self.store {
            Store::Overwriting => "in a store that overwrites (model kv)".to_string(),
            _ if self.is_model_named || self.store == Store::Create => format!("by the model {}", self.model()),
            _ => format!("by the model {} (chosen by the file)", self.model()),
        };
        let initial = self.initial.as_ref().map(|value| format!(", with the initial value {}", value_text(value)));
        let model = model + &initial.unwrap_or_default();
        let requests = counted(self.operations.len(), "request");
        let skipped = self.skipped_text();
        let failed = if self.failed > 0 { format!("; {} more failed", self.failed) } else { String::new() };
        match judgement {
            Judgement::Linearizable { orders } => {
                let keys = match &orders[..] {
                    [(key, _)] if key.is_empty() => "one register".to_string(),
                    _ => counted(orders.len(), "key"),
                };
                format!("linearizable: {requests} for {keys}, {model}{failed}{skipped}")
            }
            Judgement::NotLinearizable(refutation) => {
                let key = Self::key_text(&refutation.key);
                let summary = if skipped.is_empty() { skipped } else { format!("; {requests}{failed}{skipped}") };
                format!("not linearizable: the answers for {key} contradict each other, {model}{summary}")
            }
            Judgement::Undecided { key } => {
                format!("undecided: {max_steps} steps were not enough for {}", Self::key_text(key))
            }
        }
    }

    /// `; skipped: 18 events of the nemesis and 903 other lines of the log`. Empty if the file has only requests.
    fn skipped_text(&self) -> String {
        let Skipped { nemesis, other_events, other_lines } = self.skipped;
        let kinds = [
            (nemesis, "event", "the nemesis"),
            (other_events, "other event", "no request"),
            (other_lines, "other line", "the log"),
        ];
        let parts: Vec<String> = kinds
            .iter()
            .filter(|(count, ..)| *count > 0)
            .map(|(count, noun, of)| format!("{} of {of}", counted(*count, noun)))
            .collect();
        if parts.is_empty() { String::new() } else { format!("; skipped: {}", listed(parts)) }
    }

    /// `key x`, or `the register`.
    pub(crate) fn key_text(key: &str) -> String {
        if key.is_empty() { "the register".to_string() } else { format!("key {}", excerpt(key)) }
    }

    /// Searches for the conflict, and for another model or an initial value without it.
    pub(crate) fn refusal<'a>(&self, refutation: &Refutation, limit: impl Into<Limit<'a>>) -> Refusal {
        let limit = limit.into();
        let operations = self.certain_operations();
        let conflict = self.store.conflict(&operations, self.initial.as_ref(), refutation, limit);
        let why = self.store.explain(&operations, &conflict, &|place| self.client(place));
        let mut notes = self.caveats(&conflict, limit);
        notes.extend(self.refused_write_advice(&conflict, limit));
        notes.extend(self.second_run_advice(limit));
        let fitting_initial = match self.failed_write_advice(&conflict, limit) {
            // The value has come from that write, so suggesting it as the initial value would mislead.
            Some(note) => {
                notes.push(note);
                None
            }
            None => self.fitting_initial(&conflict, limit),
        };
        let other_model = self.other_model(&conflict, limit);
        Refusal { heading: heading(&conflict), conflict, why, notes, other_model, fitting_initial }
    }

    /// Sentences about what the verdict has assumed, as far as it matters for this conflict.
    fn caveats(&self, conflict: &Conflict, limit: Limit<'_>) -> Vec<String> {
        let involves = |outcome: Outcome| {
            conflict.requests.iter().any(|place| outcome_of(&self.operations[*place]) == Some(&outcome))
        };
        let mut notes: Vec<String> = Vec::new();
        if self.failed > 0 {
            notes.push("Requests that failed are not among the others, because they did not happen.".into());
        }
        if !conflict.is_minimal {
            let budget = match (limit.used_up)() {
                Some(Resource::Time) => "time",
                Some(Resource::Memory) => "memory",
                None => "steps",
            };
            notes.push(format!(
                "The search for a smaller conflict ran out of {budget}, so some of these requests may not be needed."
            ));
        }
        if self.format == FileFormat::JepsenLog && involves(Outcome::Mismatch) {
            notes.push(
                "This assumes, as Porcupine does, that a `:fail :cas` without a reason found another value.".into(),
            );
        }
        if self.format.is_jepsen() && involves(Outcome::NotFound) {
            notes.push(
                "A read of nil counts as a read of no value here, whereas Knossos accepts it at any time.".into(),
            );
        }
        if self.store == Store::Overwriting && self.has_deletion(conflict) && self.has_refused_delete() {
            notes.push("This store refuses some deletes, so one that succeeds must have found a value.".into());
        }
        if let Some(both) = &self.kept_apart {
            notes.push(format!("The file has both {both}. They differ here, as they do for Knossos."));
        }
        notes
    }

    /// `line 1: c1 put a 1, asked 3, answered 4: OK`, or for events `lines 3 and 4: process 1 write 2: OK`.
    pub(crate) fn request_text(&self, place: usize) -> String {
        let times = self.sources[place].times.map_or(String::new(), |SourceTimes { call, end }| {
            let end = end.map_or(String::new(), |end| format!(", answered {}", shown(end)));
            format!(", asked {}{end}", shown(call))
        });
        let answer = self.answer_text(place).map_or(", never answered".to_string(), |answer| format!(": {answer}"));
        format!("{}: {} {}{times}{answer}", self.position(place), self.client(place), self.command_text(place))
    }

    /// `c1` or `process 1` for a number, and otherwise the name.
    pub(crate) fn client(&self, place: usize) -> String {
        let name = shown(self.sources[place].client);
        let is_event = self.sources[place].times.is_none();
        let prefix = if is_event { "process " } else { "c" };
        if name.parse::<u64>().is_ok() { format!("{prefix}{name}") } else { name }
    }

    pub(crate) fn command_text(&self, place: usize) -> String {
        self.store.command_text(&self.operations[place])
    }

    /// None if the outcome is unknown.
    pub(crate) fn answer_text(&self, place: usize) -> Option<String> {
        let request = &self.operations[place];
        Some(match &request.returned.as_ref()?.1 {
            Outcome::Done => "OK".to_string(),
            // Here only a text has quotation marks, and it has them already.
            Outcome::Value(value) if value.is_empty() || self.kept_apart.is_some() => value_text(value),
            Outcome::Value(value) => format!("\"{}\"", value_text(value)),
            Outcome::Mismatch => "mismatch".to_string(),
            Outcome::NotFound if self.store == Store::Register || request.key.is_empty() => "no value".to_string(),
            Outcome::Exists if self.store != Store::Create => "refused".to_string(),
            Outcome::Exists => format!("key already exists: {}", excerpt(&request.key)),
            Outcome::NotFound => format!("key not found: {}", excerpt(&request.key)),
        })
    }

    /// `line 4` or `lines 4 and 7`; with the number of the request or its events if the line has several.
    pub(crate) fn position(&self, place: usize) -> String {
        let source = &self.sources[place];
        let request = &self.operations[place];
        let line = source.line;
        let is_in_line = |other: usize| self.sources.get(other).is_some_and(|other| other.line == line);
        let shares_line = is_in_line(place + 1) || place.checked_sub(1).is_some_and(is_in_line);
        match (source.end_line, &request.returned) {
            (Some(end), _) if end != line => format!("lines {line} and {end}"),
            (Some(_), Some((end, _))) => format!("line {line}, events {} and {end}", request.call),
            _ if shares_line && source.times.is_none() => format!("line {line}, event {}", request.call),
            _ if shares_line => format!("line {line}, request {}", place + 1),
            _ => format!("line {line}"),
        }
    }
}

/// The sentence that introduces the requests of a conflict. It says what is assumed about all other requests.
fn heading(conflict: &Conflict) -> String {
    let claim = match conflict.requests.len() {
        1 => "Nothing explains the answer of this request".to_string(),
        count => format!("No order of these {count} requests explains their answers"),
    };
    if conflict.is_local {
        format!("{claim}, whatever the value was before, and whichever other requests took effect meanwhile:")
    } else {
        format!("{claim}, whatever the other requests did:")
    }
}

/// A client or a time as the file spells it, but without quotation marks.
fn shown(value: Json<'_>) -> String {
    excerpt(&value.text().unwrap_or(value.0.into())).into_owned()
}

/// `1 key`, `2 keys`.
fn counted(count: usize, noun: &str) -> String {
    format!("{count} {noun}{}", if count == 1 { "" } else { "s" })
}
