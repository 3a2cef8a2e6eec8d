//! Reads the histories of Jepsen and Porcupine, in which a request is two events: its invocation and its completion.
//! The order of the events is the order of time.
//!
//! Events come as maps of EDN, as objects of JSON, or as lines of Jepsen's log. A process has one request at a time, so
//! its next completion belongs to its last invocation. The type of the completion says what has happened:
//!
//! | type | meaning |
//! | --- | --- |
//! | `ok` | the request has taken effect |
//! | `fail` | it has not, so it is left out |
//! | `info`, or no completion | it may take effect at any later time, or never |
//!
//! One failure is an answer: in a log, a compare-and-set that fails without a reason has found another value. That
//! holds only if all other failures of the log have their reasons.
//!
//! Only two kinds of events are skipped, and both are counted: those of the nemesis, and those of the type `info` that
//! complete no request.

mod formats;
mod log;
mod order;

use std::collections::HashMap;

use super::edn::{Edn, pair};
use super::json::{Json, Objects};
use super::texts::{Name, OPS, Texts, Use};
use super::{HistoryFile, Source};
use crate::check::linearizability::{Action, Operation, Outcome, Store};
use crate::types::{Text, excerpt};
use order::Order;

pub(super) const LOG: &str = "jepsen-log";
const EXAMPLE: &str = "{:process 0, :type :invoke, :f :write, :value 1}";

/// The values of [`FIELDS`] as they stand in the file. A missing one is empty.
type Event<'a> = [&'a str; FIELDS.len()];
const FIELDS: [&str; 7] = ["process", "type", "f", "key", "value", "index", "time"];

/// None if the text has no events.
pub(super) fn read<'a>(name: &str, text: &'a str) -> Option<Result<HistoryFile<'a>, String>> {
    type Read<'a> = fn(&mut Reader<'a>, &'a str) -> Result<(), String>;
    let (format, read): (_, Read<'a>) = match Objects::new(text).read() {
        _ if Edn(text).starts_with_map() => ("jepsen-edn", Reader::read_edn),
        Ok(Some(first)) => {
            (first.has("f") && !first.has("op")).then_some(("jepsen-json", Reader::read_json as Read<'a>))?
        }
        _ => log::is_log(text).then_some((LOG, Reader::read_log as Read<'a>))?,
    };
    let read_with = |texts: Texts| {
        let state = State { name: name.to_string(), line: 1, texts, ..State::default() };
        let mut reader = Reader { file: HistoryFile::new(format, Store::Register), state };
        read(&mut reader, text).map_err(|why| format!("{name}:{}: {why}", reader.state.line))?;
        Ok::<_, String>(reader)
    };
    // For Jepsen, `1` and `"1"` differ. Only the whole file shows whether it has both. An append joins any value to a
    // text.
    let reader = read_with(Texts::default()).and_then(|reader| {
        let appends = || reader.file.operations.iter().any(|request| matches!(request.op, Action::Append(_)));
        if reader.state.texts.ambiguous.is_none() || appends() {
            return Ok(reader);
        }
        let Reader { state: State { texts, .. }, .. } = reader;
        read_with(texts.keeping_apart())
    });
    Some(reader.and_then(Reader::finish))
}

/// What an event means if its type is `fail`.
#[derive(Clone, Copy, PartialEq)]
enum Failure {
    HadNoEffect,
    /// A line of a log names no reason, so the store itself may have refused.
    MayBeAnswer,
}

#[derive(Clone, Copy)]
struct Invocation<'a> {
    /// The place of its request.
    place: usize,
    name: Name,
    /// Its key and its value as they stand in the file.
    written: (&'a str, &'a str),
}

struct Reader<'a> {
    file: HistoryFile<'a>,
    state: State<'a>,
}

#[derive(Default)]
struct State<'a> {
    /// The name of the file.
    name: String,
    line: usize,
    events: u64,
    texts: Texts,
    /// The request of each process that waits for a completion.
    waiting: HashMap<&'a str, Invocation<'a>>,
    /// The places of the requests that failed.
    failed: Vec<usize>,
    /// Whether values are pairs of a key and a value, as `jepsen.independent` makes them.
    has_tuples: Option<bool>,
    has_keys: Option<bool>,
    /// Whether a request other than a compare-and-set failed without a reason.
    hides_reasons: bool,
    order: Order<'a>,
    /// The warnings so far. Each is given only for the first line that it applies to.
    warned: Vec<&'static str>,
}

impl<'a> Reader<'a> {
    fn warn(&mut self, warning: &'static str) {
        let State { name, line, warned, .. } = &mut self.state;
        if !warned.contains(&warning) {
            warned.push(warning);
            self.file.warnings.push(format!("{name}:{line}: {warning}"));
        }
    }

    fn add(&mut self, [process, kind, f, key, value, index, time]: Event<'a>, failure: Failure) -> Result<(), String> {
        let word = |form: &'a str| form.trim_matches([':', '"', ' ']);
        let state = &mut self.state;
        let skipped = &mut self.file.skipped;
        let name = Name::of(f);
        let known = log::TYPES.iter().map(|known| &known[1..]).find(|known| word(kind).eq_ignore_ascii_case(known));
        state.events += 1;
        // A nemesis may call its own work `delete`, but only a client gets an answer.
        if word(process) == "nemesis" && (name.is_none() || known != Some("ok")) {
            skipped.nemesis += 1;
            return Ok(());
        }
        let invoked = state.waiting.get(process).filter(|invoked| Some(invoked.name) == name).copied();
        // Jepsen itself adds remarks, which no process has made.
        if known == Some("info") && invoked.is_none() {
            skipped.other_events += 1;
            return Ok(());
        }
        if let Some((field, _)) = FIELDS.iter().zip([process, kind, f]).find(|(_, value)| value.is_empty()) {
            return Err(format!("the event has no `{field}`: expected an event such as {EXAMPLE}"));
        }
        let kind = known.ok_or_else(|| {
            format!("`{}` is not a type of event: expected invoke, ok, fail or info", excerpt(word(kind)))
        })?;
        state.order.check_index(index)?;
        if kind == "invoke" {
            let name = name.ok_or_else(|| {
                let f = excerpt(f);
                format!("`{f}` is not an operation of a register or a key-value store: expected {OPS}; other workloads, such as transactions, sets, queues and locks, cannot be judged")
            })?;
            state.order.invoke(process, time);
            return self.invoke(process, name, key, value);
        }
        let Some(invoked) = invoked else {
            let process = excerpt(process);
            let f = excerpt(f);
            return Err(format!(
                "process {process} completes a `{f}` that it has not invoked: expected its invocation before"
            ));
        };
        state.waiting.remove(process);
        if state.order.ends_too_early(process, time) {
            self.warn("by its `time`, this request ended before an earlier one began; the order of the file counts, so sort the events by time");
        }
        self.complete(invoked, kind, (key, value), failure)
    }

    fn complete(
        &mut self,
        Invocation { place, name, written }: Invocation<'a>,
        kind: &str,
        (key, value): (&'a str, &'a str),
        failure: Failure,
    ) -> Result<(), String> {
        let Operation { key: invoked_key, op, .. } = self.file.operations[place].clone();
        // The first tests of Jepsen put the error in the place of the value.
        let is_error = kind != "ok" && value.starts_with(':');
        // Nearly all completions repeat their invocation letter by letter, and need not be read.
        if op != Action::Get
            && !is_error
            && written != (key, value)
            && !self.state.repeats((name, key, value), (&invoked_key, &op))
        {
            match (kind, &op) {
                ("ok", Action::Put(_) | Action::CompareAndSet { .. }) => {
                    let found = excerpt(&[key, value].join(" ")).trim().to_string();
                    let invoked = Store::Register.command_text(&self.file.operations[place]);
                    return Err(format!(
                        "this completion has `{found}`: expected the same as its invocation, `{invoked}`"
                    ));
                }
                _ => self.warn("this completion has another key or value than its invocation, and that is not judged"),
            }
        }
        let state = &mut self.state;
        let outcome = match (kind, op) {
            ("info", _) => return Ok(()),
            ("fail", op) => {
                let is_cas = matches!(op, Action::CompareAndSet { .. });
                let has_reason = failure == Failure::HadNoEffect;
                state.hides_reasons |= !is_cas && !has_reason;
                if has_reason || !is_cas {
                    state.failed.push(place);
                    return Ok(());
                }
                Outcome::Mismatch
            }
            (_, Action::Get) if value.is_empty() => {
                return Err("the completion of this read has no `value`: expected what it has read, or nil".into());
            }
            (_, Action::Get) => {
                let (read_key, value) = state.split(Name::Read, key, value)?;
                if let Some(other) = read_key.filter(|key| *key != invoked_key) {
                    let other = excerpt(&other);
                    let key = excerpt(&invoked_key);
                    return Err(format!("this read is of the key {other}: expected {key}, as in its invocation"));
                }
                state.text(value, Use::Value)?.map_or(Outcome::NotFound, Outcome::Value)
            }
            _ => Outcome::Done,
        };
        self.file.operations[place].returned = Some((state.events, outcome));
        self.file.sources[place].end_line = Some(state.line);
        Ok(())
    }

    fn invoke(&mut self, process: &'a str, name: Name, key: &'a str, value: &'a str) -> Result<(), String> {
        let state = &mut self.state;
        let file = &mut self.file;
        if matches!(name, Name::Get | Name::Put) {
            file.store = Store::Kv;
            if !key.is_empty() && file.format == "jepsen-edn" {
                file.format = "porcupine";
            }
        }
        let invocation = Invocation { place: file.operations.len(), name, written: (key, value) };
        let (key, value) = state.split(name, key, value)?;
        let op = state.action(name, value)?;
        let overlaps = state.waiting.insert(process, invocation).is_some();
        if *state.has_keys.get_or_insert(key.is_some()) != key.is_some() {
            return Err("only some requests have a key: expected one in all or none".into());
        }
        let key = key.unwrap_or_else(|| state.texts.share(""));
        let source = Source { line: state.line, end_line: None, client: Json(process), times: None };
        file.push(Operation { key, op, call: state.events, returned: None }, source)?;
        if overlaps {
            self.warn("this process is still waiting for an answer, so its earlier request counts as unanswered");
        }
        Ok(())
    }

    /// Leaves out the requests that did not happen.
    fn finish(self) -> Result<HistoryFile<'a>, String> {
        let Reader { mut file, state } = self;
        if file.format == LOG && file.operations.is_empty() {
            return Err(format!(
                "{}: this log has no requests of clients: expected lines such as `0 :invoke :write 1`, or the test's history.edn",
                state.name
            ));
        }
        let is_doubtful =
            |request: &Operation<_, _>| state.hides_reasons && matches!(request.returned, Some((_, Outcome::Mismatch)));
        let mut is_failed: Vec<bool> = file.operations.iter().map(is_doubtful).collect();
        state.failed.iter().for_each(|place| is_failed[*place] = true);
        let failed = file.operations.iter().zip(&file.sources).zip(&is_failed).filter(|(_, is_failed)| **is_failed);
        file.failed_writes = Vec::from_iter(failed.filter_map(|((request, source), _)| match &request.op {
            Action::Put(value) | Action::CompareAndSet { to: value, .. } => {
                Some((request.key.clone(), value.clone(), source.line))
            }
            _ => None,
        }));
        file.kept_apart = state.texts.ambiguous.filter(|_| state.texts.keeps_apart);
        let mut of_operations = is_failed.iter();
        let mut of_sources = is_failed.iter();
        file.operations.retain(|_| of_operations.next() == Some(&false));
        file.sources.retain(|_| of_sources.next() == Some(&false));
        file.failed = is_failed.len() - file.operations.len();
        Ok(file)
    }
}

impl<'a> State<'a> {
    /// The key of an event, if it has one, and its value without the key.
    fn split(&mut self, name: Name, key: &'a str, value: &'a str) -> Result<(Option<Text>, &'a str), String> {
        let tuple = pair(value).filter(|(_, inner)| key.is_empty() && (name != Name::Cas || pair(inner).is_some()));
        if *self.has_tuples.get_or_insert(tuple.is_some()) != tuple.is_some() {
            let expected = if tuple.is_some() { "a value without a key" } else { "[key value]" };
            return Err(format!("the value is `{}`: expected {expected}, as in the first request", excerpt(value)));
        }
        let (key, value) = tuple.unwrap_or((key, value));
        Ok((self.text(key, Use::Key)?, value))
    }

    /// The operation with a value that has no key.
    fn action(&mut self, name: Name, value: &str) -> Result<Action, String> {
        let written = |text: Option<Text>| text.ok_or("this request writes no value: expected a number or a text");
        Ok(match name {
            Name::Get | Name::Read => Action::Get,
            Name::Put | Name::Write => Action::Put(written(self.text(value, Use::Value)?)?),
            Name::Append => Action::Append(written(self.text(value, Use::Value)?)?),
            Name::Delete => Action::Delete,
            Name::Cas => {
                let (from, to) = pair(value)
                    .ok_or_else(|| format!("the value of this cas is `{}`: expected [from to]", excerpt(value)))?;
                Action::CompareAndSet { from: self.text(from, Use::Value)?, to: written(self.text(to, Use::Value)?)? }
            }
        })
    }

    /// Whether a completion has the key and the value of its invocation, as far as it has any.
    fn repeats(&mut self, (name, key, value): (Name, &'a str, &'a str), invoked: (&Text, &Action)) -> bool {
        let is_none = |form: &str| matches!(form, "" | "nil" | "null");
        let parts = if is_none(value) {
            self.text(key, Use::Key).map(|key| (key, value))
        } else {
            self.split(name, key, value)
        };
        parts.is_ok_and(|(key, value)| {
            key.is_none_or(|key| key == *invoked.0)
                && (is_none(value) || self.action(name, value).as_ref() == Ok(invoked.1))
        })
    }

    /// None for nil.
    fn text(&mut self, form: &str, usage: Use) -> Result<Option<Text>, String> {
        match form {
            "" | "nil" | "null" => Ok(None),
            _ if form.starts_with(['[', '(', '{']) => Err(format!(
                "`{}` is a collection: expected a number, a text or a keyword, as in a register or a key-value store",
                excerpt(form)
            )),
            _ => Ok(Some(self.texts.share_typed(Json(form), &Json(form).text().unwrap_or(form.into()), usage))),
        }
    }
}

#[cfg(test)]
mod tests;
