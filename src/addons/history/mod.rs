//! Reads a history as other programs write it, refuses what it does not understand, and puts the verdict into words.
//! The command `check` and the page both use this, so they say the same. In the page, a worker keeps the file and hands
//! out only the requests in view.
//!
//! # From a file to a verdict
//!
//! 1. The content shows the format. Ours has one JSON object for each request, with the times of its call and its
//!    return. Those of Jepsen and Porcupine have two events for each, in the order of time.
//! 2. Each reader makes [`Operation`]s of it, and remembers the line and the words of each for the report.
//! 3. The user names a model of the store, or the words and operations of the file suggest one.
//! 4. `check::linearizability` searches for an order, key by key. If there is none, it finds a few requests that
//!    contradict each other, and `report.rs` explains them.
//!
//! # Why the readers refuse so much
//!
//! A misread history gives a wrong verdict, and nothing shows that it is wrong. A request without an answer fits into
//! any order, so an answer under a misspelt name would make a broken store look linearizable. A timeout that is taken
//! for a refusal would make a correct one look broken. So the readers accept any spelling whose meaning is certain, and
//! otherwise name the line and what they expected. Where they guess instead, they can still find a violation, but the
//! verdict is never "linearizable" if the guess could hide one.
//!
//! EDN has its own scanner, because the crate clojure-reader refuses a whole file for values such as `12N` or `##NaN`,
//! which Jepsen prints into errors.
//!
//! # Which search judges
//!
//! `check::linearizability` has three searches. `online.rs` follows a live run answer by answer, and plays no part
//! here. `general/` takes any model, and is compared with brute force. `search.rs` knows only the playground's two
//! stores, and its conflicts are never local. `store.rs` lets the last two take turns.
//!
//! | file | content |
//! | --- | --- |
//! | `requests.rs`, `row.rs`, `answer.rs` | our format: a whole file, one request, its `result` |
//! | `unknown_fields.rs` | finds an answer that stands under another name |
//! | `events/` | the formats of Jepsen and Porcupine |
//! | `json.rs`, `edn.rs` | the scanners, which borrow from the text and do not copy it |
//! | `blanks.rs` | the spaces and invisible characters between tokens |
//! | `scalar.rs`, `numerals.rs` | one text for all spellings of a value |
//! | `spellings.rs`, `ignored.rs` | the warnings about two spellings of one thing, and about unused arguments |
//! | `prefix.rs` | recognizes a prefix on each line |
//! | `runs.rs` | notices that a file has several runs |
//! | `number.rs`, `ties.rs` | exact times, and their ranks |
//! | `op_names.rs`, `texts.rs` | the names of operations, and interned keys and values |
//! | `report.rs`, `advice.rs` | the sentences of the verdict, and what would explain a violation |
//! | `command/` | the `check` command |

mod advice;
mod answer;
mod blanks;
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) mod command;
#[cfg(all(test, not(target_arch = "wasm32")))]
mod damage_tests;
mod edn;
mod events;
#[cfg(test)]
mod guess_tests;
mod ignored;
mod json;
mod number;
mod numerals;
mod op_names;
mod prefix;
mod report;
mod requests;
mod row;
#[cfg(test)]
mod run_tests;
mod runs;
mod scalar;
#[cfg(test)]
mod spelling_tests;
mod spellings;
#[cfg(test)]
mod tests;
mod texts;
mod ties;
mod unknown_fields;

use std::borrow::Cow;

use serde::Serialize;

use crate::check::linearizability::{Action, Judgement, Limit, Operation, Outcome, Store};
use crate::sim::Refused;
use crate::types::Text;
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) use advice::FittingInitial;
pub(crate) use ignored::Checked;
use ignored::Ignored;
use json::Json;
pub(crate) use report::Refusal;
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) use row::FORMAT;
use runs::RunHint;
use scalar::Scalar;
use texts::Ambiguity;

/// The default limit of the search for one key.
pub const STEPS: u64 = Limit::DEFAULT_STEPS;
/// The most that a file may have. All of it stays in memory, for the words of the report.
#[cfg(not(target_arch = "wasm32"))]
pub(crate) const MAX_MEGABYTES: u64 = 512;
/// A file of very short requests would need many times its own size in memory.
const MAX_REQUESTS: usize = 2_000_000;

/// A history, and what its file says about each request.
pub struct HistoryFile<'a> {
    /// The requests that may have happened, in the order of the file. Their times keep only their order.
    pub operations: Vec<Operation<Action, Outcome>>,
    pub(crate) sources: Vec<Source<'a>>,
    /// The name of the file in messages.
    name: String,
    format: FileFormat,
    pub(crate) store: Store,
    /// The value of every key at the start.
    pub(crate) initial: Option<Text>,
    /// The number of requests that did not happen, and are left out.
    pub(crate) failed: usize,
    /// Those of them that would have written a value.
    failed_writes: Vec<FailedWrite>,
    pub(crate) skipped: Skipped,
    /// The first key or value that a file of Jepsen has with two types, such as `1` and `"1"`. Such texts keep their
    /// tags and quotation marks.
    kept_apart: Option<Ambiguity>,
    run_hint: Option<RunHint>,
    /// Whether a log has text even after `:read nil`, which shows that such text is no argument.
    has_extra_column: bool,
    /// The guesses that could hide a violation. A file with one is never called linearizable.
    pub(crate) warnings: Vec<String>,
    /// The guesses that cannot hide one.
    pub(crate) remarks: Vec<String>,
    /// Whether the user has chosen the model, and not the file.
    is_model_named: bool,
    /// Whether the requests have `"overwrite":true`.
    says_overwrite: bool,
    /// The first line with a get whose answer is `"value":null`.
    null_read_line: Option<usize>,
}

/// `check --json` prints the serialized names, so they must not change.
#[derive(Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
enum FileFormat {
    /// Our own, with one JSON object per request.
    Requests,
    JepsenEdn,
    JepsenJson,
    JepsenLog,
    Porcupine,
}

impl FileFormat {
    fn is_jepsen(self) -> bool {
        match self {
            FileFormat::JepsenEdn | FileFormat::JepsenJson | FileFormat::JepsenLog => true,
            FileFormat::Requests | FileFormat::Porcupine => false,
        }
    }
}

/// A put or a compare-and-set that the file marks as failed. If a read sees its value anyway, the report says so.
struct FailedWrite {
    /// Has no answer.
    request: Operation<Action, Outcome>,
    line: usize,
}

/// What a file has besides requests and comments.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug, Serialize)]
pub(crate) struct Skipped {
    /// Events of the process that injects faults.
    nemesis: usize,
    /// Events of the type `info` that complete no request.
    other_events: usize,
    /// Lines of a log that are no events, without empty ones.
    other_lines: usize,
}

/// A request in the words of its file.
pub(crate) struct Source<'a> {
    pub(crate) line: usize,
    /// The line of the answer, if that is an event of its own.
    pub(crate) end_line: Option<usize>,
    client: Json<'a>,
    /// `None` in a file of events, where their order stands for time.
    times: Option<SourceTimes<'a>>,
    /// Boxed, because few requests have one.
    ignored: Option<Box<Ignored<'a>>>,
}

impl<'a> Source<'a> {
    /// The same text for all spellings of a client in our format.
    fn client_name(&self) -> Cow<'a, str> {
        self.client.text().unwrap_or(self.client.0.into())
    }
}

/// The fields `call` and `return` as the file spells them.
#[derive(Clone, Copy)]
struct SourceTimes<'a> {
    call: Json<'a>,
    end: Option<Json<'a>>,
}

impl<'a> HistoryFile<'a> {
    /// Recognises the format by the content. `text` has no byte order mark, and its lines end with `\n`. `model` is
    /// `register`, `kv` or `create`; without one, the file chooses.
    pub fn parse(name: &str, text: &'a str, model: Option<&str>) -> Result<Self, Refused> {
        let read = events::read(name, text).unwrap_or_else(|| requests::read(name, text));
        let mut file = read.map_err(|why| Refused(prefix::before_maps(name, text).unwrap_or(why)))?;
        file.choose_store(name, model).map_err(Refused)?;
        file.dismiss_doubts();
        file.report_ignored();
        if file.operations.iter().all(|request| request.returned.is_none()) {
            let what = if file.failed > 0 { "succeeded" } else { "got a response" };
            file.warnings.push(format!(
                "{name}: no request {what}, so there is nothing to check: record a run in which the store responds"
            ));
        }
        Ok(file)
    }

    /// All guesses, the ones that could hide a violation first.
    pub(crate) fn guesses(&self) -> Vec<String> {
        [&self.warnings[..], &self.remarks].concat()
    }

    /// The name of the model by which the history is judged.
    pub fn model(&self) -> &'static str {
        self.store.name()
    }

    /// The verdict, without a conflict. `max_steps` limits the search for each key. The history is also undecided if
    /// its violation needs a request whose argument was ignored, such as `:remove 3`, or if it has no violation but a
    /// warning.
    pub fn judge(&self, max_steps: u64) -> Judgement {
        self.check(max_steps.into()).verdicts.judgement
    }

    /// Gives every key a value at the start. It may be spelled as in the file, such as `1.0` or `1N`, unless the file
    /// has exactly that text as a value.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "only the command takes an initial value"))]
    pub(crate) fn set_initial(&mut self, typed: &str) {
        self.initial = self.read_initial(typed);
    }

    fn read_initial(&self, typed: &str) -> Option<Text> {
        if matches!(typed, "nil" | "null") {
            return None;
        }
        let is_seen = |value: &str| self.operations.iter().filter_map(compared_value).any(|seen| **seen == *value);
        // An append makes the value the beginning of longer texts, so there it must stay as it is.
        let has_append = self.has_append();
        // In a file with ambiguous values, a string that looks tagged or quoted keeps its quotation marks.
        let quoted = format!("\"{typed}\"");
        let is_kept_quoted = typed.starts_with(['"', '#']) && is_seen(&quoted);
        let respelled = if is_kept_quoted { quoted.into() } else { Scalar::read(typed).text };
        let is_respelled = !has_append && !is_seen(typed) && is_seen(&respelled);
        Some(Text::from(if is_respelled { &*respelled } else { typed }))
    }

    fn has_append(&self) -> bool {
        self.operations.iter().any(|request| matches!(request.op, Action::Append(_)))
    }

    fn new(name: &str, format: FileFormat, store: Store) -> Self {
        HistoryFile {
            operations: Vec::new(),
            sources: Vec::new(),
            name: name.to_string(),
            format,
            store,
            initial: None,
            failed: 0,
            failed_writes: Vec::new(),
            skipped: Skipped::default(),
            kept_apart: None,
            run_hint: None,
            has_extra_column: false,
            warnings: Vec::new(),
            remarks: Vec::new(),
            is_model_named: false,
            says_overwrite: false,
            null_read_line: None,
        }
    }

    fn push(&mut self, request: Operation<Action, Outcome>, source: Source<'a>) -> Result<(), String> {
        if self.operations.len() == MAX_REQUESTS {
            return Err(format!(
                "too many requests (the limit is {MAX_REQUESTS}): move some of the keys to another file"
            ));
        }
        self.operations.push(request);
        self.sources.push(source);
        Ok(())
    }

    /// Settles the store by which the history is judged: the model that the user names, or else the store that the
    /// reader has suggested in `self.store`, or else one that has all operations of the file.
    fn choose_store(&mut self, name: &str, model: Option<&str>) -> Result<(), String> {
        let kv = self.kv_store();
        // `kv` has every operation.
        let fallback = if self.fits_operations(Store::Register) { Store::Register } else { kv };
        let suggested = if self.store == Store::Kv { kv } else { self.store };
        self.is_model_named = model.is_some();
        self.store = match model {
            Some(model) => [Store::Register, kv, Store::Create]
                .into_iter()
                .find(|store| store.name() == model)
                .ok_or_else(|| format!("unknown model `{model}`: expected register, kv or create"))?,
            None if self.fits_operations(suggested) => suggested,
            None => fallback,
        };
        if let Some(place) = self.first_unsupported(self.store) {
            let line = self.sources[place].line;
            let request = kv.command_text(&self.operations[place]);
            let named = self.model();
            let fitting = fallback.name();
            return Err(format!(
                "{name}:{line}: the {named} model does not support `{request}`: use --model {fitting}"
            ));
        }
        if self.store == Store::Create
            && let Some(line) = self.null_read_line
        {
            return Err(format!(
                "{name}:{line}: missing `value` in the `result` of a successful get: write `\"ok\":false` if it found \
                 nothing, or use --model kv"
            ));
        }
        Ok(())
    }

    /// The place of the first request whose operation a store lacks.
    fn first_unsupported(&self, store: Store) -> Option<usize> {
        self.operations.iter().position(|request| !store.allows(&request.op))
    }

    /// Whether a store has all operations of the file.
    fn fits_operations(&self, store: Store) -> bool {
        self.first_unsupported(store).is_none()
    }

    /// What the model `kv` means for this file. A store that has refused a delete evidently tells whether there was a
    /// value, so it is held to the stricter rules of [`Store::Overwriting`].
    fn kv_store(&self) -> Store {
        if self.says_overwrite || self.has_refused_delete() { Store::Overwriting } else { Store::Kv }
    }

    fn has_refused_delete(&self) -> bool {
        self.has_answer(|op, outcome| *op == Action::Delete && *outcome == Outcome::NotFound)
    }

    fn has_answer(&self, is_wanted: impl Fn(&Action, &Outcome) -> bool) -> bool {
        self.operations.iter().any(|request| outcome_of(request).is_some_and(|outcome| is_wanted(&request.op, outcome)))
    }
}

/// The answer to a request, if it got one.
fn outcome_of(request: &Operation<Action, Outcome>) -> Option<&Outcome> {
    request.returned.as_ref().map(|(_, outcome)| outcome)
}

/// The value that a request has read, or that a compare-and-set expects.
fn compared_value(request: &Operation<Action, Outcome>) -> Option<&Text> {
    match (&request.op, outcome_of(request)) {
        (Action::CompareAndSet { from, .. }, _) => from.as_ref(),
        (_, Some(Outcome::Value(read))) => Some(read),
        _ => None,
    }
}

/// The value that an operation gives its key if it succeeds, unless that depends on the old value.
fn written_value(op: &Action) -> Option<&Text> {
    match op {
        Action::Put(value) | Action::CompareAndSet { to: value, .. } => Some(value),
        Action::Get | Action::Delete | Action::Append(_) => None,
    }
}
