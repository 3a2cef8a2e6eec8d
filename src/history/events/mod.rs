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
//! One failure is an answer: in a log, a compare-and-set that fails without a reason has found another value. That holds
//! only if all other failures of the log have their reasons.

use std::collections::HashMap;

use super::edn::{Edn, pair};
use super::json::{Json, Objects};
use super::texts::{Name, OPS, Texts};
use super::{HistoryFile, Source};
use crate::check::linearizability::{Action, Operation, Outcome, Store};
use crate::types::{Text, excerpt};

pub(super) const LOG: &str = "jepsen-log";
const EXAMPLE: &str = "{:process 0, :type :invoke, :f :write, :value 1}";

/// The values of [`FIELDS`] as they stand in the file. A missing one is empty.
type Event<'a> = [&'a str; 5];
const FIELDS: [&str; 5] = ["process", "type", "f", "key", "value"];

/// None if the text has no events.
pub(super) fn read<'a>(name: &str, text: &'a str) -> Option<Result<HistoryFile<'a>, String>> {
    type Read<'a> = fn(&mut Reader<'a>, &'a str) -> Result<(), String>;
    let (format, read): (_, Read<'a>) = match Objects::new(text).read() {
        _ if Edn(text).starts_with_map() => ("jepsen-edn", Reader::read_edn),
        Ok(Some(first)) => {
            (first.has("f") && !first.has("op")).then_some(("jepsen-json", Reader::read_json as Read<'a>))?
        }
        _ => text.lines().any(|line| logged(line).is_some()).then_some((LOG, Reader::read_log as Read<'a>))?,
    };
    let file = HistoryFile::new(format, Store::Register);
    let mut reader = Reader { file, state: State { line: 1, ..State::default() } };
    Some(match read(&mut reader, text) {
        Ok(()) => Ok(reader.finish(name)),
        Err(why) => Err(format!("{name}:{}: {why}", reader.state.line)),
    })
}

/// The process, type and function in a line such as `INFO  jepsen.util - 0 :invoke :cas [1 2]`, and the rest of it.
fn logged(line: &str) -> Option<([&str; 3], &str)> {
    line.match_indices(':').find_map(|(at, _)| {
        let (kind, rest) = line[at..].split_once([' ', '\t'])?;
        let process = line[..at].strip_suffix([' ', '\t'])?.split_ascii_whitespace().next_back()?;
        let (f, rest) = rest.trim_start().split_once([' ', '\t']).unwrap_or((rest.trim(), ""));
        let is_event = matches!(kind, ":invoke" | ":ok" | ":fail" | ":info") && process.parse::<u64>().is_ok();
        is_event.then_some(([process, kind, f], rest))
    })
}

/// What an event means if its type is `fail`.
#[derive(Clone, Copy, PartialEq)]
enum Failure {
    HadNoEffect,
    /// A line of a log names no reason, so the store itself may have refused.
    MayBeAnswer,
}

struct Reader<'a> {
    file: HistoryFile<'a>,
    state: State<'a>,
}

#[derive(Default)]
struct State<'a> {
    line: usize,
    events: u64,
    texts: Texts,
    /// For each process that waits for a completion: the place of its request, and the name of the operation.
    waiting: HashMap<&'a str, (usize, Name)>,
    /// The places of the requests that failed.
    failed: Vec<usize>,
    /// Whether values are pairs of a key and a value, as `jepsen.independent` makes them.
    has_tuples: Option<bool>,
    has_keys: Option<bool>,
    /// Whether a request other than a compare-and-set failed without a reason.
    hides_reasons: bool,
    /// The first line in which a process that was still waiting made another request.
    overlap: Option<usize>,
}

impl<'a> Reader<'a> {
    fn read_edn(&mut self, text: &'a str) -> Result<(), String> {
        let (mut edn, mut counted, mut depth) = (Edn(text), 0, 0_usize);
        while let Some(token) = edn.token()? {
            let start = text.len() - edn.0.len() - token.len();
            self.state.line += text.as_bytes()[counted..start].iter().filter(|byte| **byte == b'\n').count();
            counted = start;
            match token {
                "{" => self.add(edn.fields(FIELDS)?, Failure::HadNoEffect)?,
                "[" | "(" => depth += 1,
                "]" | ")" if depth > 0 => depth -= 1,
                "#_" => drop(edn.form()?),
                _ => return Err(format!("`{}` is not an event: expected a map, such as {EXAMPLE}", excerpt(token))),
            }
        }
        if depth > 0 { Err("the file ends inside its list of events: expected `]` or `)`".into()) } else { Ok(()) }
    }

    fn read_json(&mut self, text: &'a str) -> Result<(), String> {
        let mut objects = Objects::new(text);
        loop {
            let fields = objects.read();
            self.state.line = objects.line;
            let (Some(mut fields), mut event) = (fields?, [""; 5]) else { return Ok(()) };
            for (value, name) in event.iter_mut().zip(FIELDS) {
                *value = fields.take(name)?.map_or("", |value| value.0);
            }
            self.add(event, Failure::HadNoEffect)?;
        }
    }

    fn read_log(&mut self, text: &'a str) -> Result<(), String> {
        for (line, text) in (1..).zip(text.lines()) {
            let Some(([process, kind, f], rest)) = logged(text) else { continue };
            self.state.line = line;
            let mut rest = Edn(rest);
            let value = rest.form().ok().flatten().ok_or("this line is cut off: expected a value, or nil")?;
            // Jepsen logs an error after the value; its first tests logged it instead of the value.
            let has_reason = !rest.0.trim().is_empty() || value.starts_with([':', '"']);
            let failure = if has_reason { Failure::HadNoEffect } else { Failure::MayBeAnswer };
            self.add([process, kind, f, "", value], failure)?;
        }
        Ok(())
    }

    fn add(&mut self, [process, kind, f, key, value]: Event<'a>, failure: Failure) -> Result<(), String> {
        let word = |form: &'a str| form.trim_matches([':', '"', ' ']);
        let (state, name) = (&mut self.state, Name::of(f));
        state.events += 1;
        if let Some((field, _)) = FIELDS.iter().zip([process, kind, f]).find(|(_, value)| value.is_empty()) {
            // Jepsen itself adds remarks, which no process has made.
            let why = format!("the event has no `{field}`: expected an event such as {EXAMPLE}");
            return if word(kind) == "info" { Ok(()) } else { Err(why) };
        }
        if word(process) == "nemesis" || name.is_none() && word(process).parse::<u64>().is_err() {
            return Ok(());
        }
        let known = ["invoke", "ok", "fail", "info"].into_iter().find(|known| word(kind).eq_ignore_ascii_case(known));
        let kind = known.ok_or_else(|| {
            format!("`{}` is not a type of event: expected invoke, ok, fail or info", excerpt(word(kind)))
        })?;
        if kind == "invoke" {
            let name = name.ok_or_else(|| {
                let f = excerpt(f);
                format!("`{f}` is not an operation of a register or a key-value store: expected {OPS}; other workloads, such as transactions, sets, queues and locks, cannot be judged")
            })?;
            return self.invoke(process, name, key, value);
        }
        let place = match state.waiting.get(process).filter(|(_, invoked)| Some(*invoked) == name) {
            Some((place, _)) => *place,
            None if kind == "info" => return Ok(()),
            None => {
                let (process, f) = (excerpt(process), excerpt(f));
                return Err(format!(
                    "process {process} completes a `{f}` that it has not invoked: expected its invocation before"
                ));
            }
        };
        state.waiting.remove(process);
        let request = &mut self.file.operations[place];
        let outcome = match (kind, &request.op) {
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
            (_, Action::Get) => {
                let (read_key, value) = state.split(Name::Read, key, value)?;
                if let Some(other) = read_key.filter(|key| *key != request.key) {
                    let (other, key) = (excerpt(&other), excerpt(&request.key));
                    return Err(format!("this read is of the key {other}: expected {key}, as in its invocation"));
                }
                state.text(value)?.map_or(Outcome::NotFound, Outcome::Value)
            }
            _ => Outcome::Done,
        };
        request.returned = Some((state.events, outcome));
        self.file.sources[place].end_line = Some(state.line);
        Ok(())
    }

    fn invoke(&mut self, process: &'a str, name: Name, key: &'a str, value: &'a str) -> Result<(), String> {
        let (state, file) = (&mut self.state, &mut self.file);
        if matches!(name, Name::Get | Name::Put) {
            file.store = Store::Kv;
            if !key.is_empty() && file.format == "jepsen-edn" {
                file.format = "porcupine";
            }
        }
        let (key, value) = state.split(name, key, value)?;
        let written = |text: Option<Text>| text.ok_or("this request writes no value: expected a number or a text");
        let op = match name {
            Name::Get | Name::Read => Action::Get,
            Name::Put | Name::Write => Action::Put(written(state.text(value)?)?),
            Name::Append => Action::Append(written(state.text(value)?)?),
            Name::Delete => Action::Delete,
            Name::Cas => {
                let (from, to) = pair(value)
                    .ok_or_else(|| format!("the value of this cas is `{}`: expected [from to]", excerpt(value)))?;
                Action::CompareAndSet { from: state.text(from)?, to: written(state.text(to)?)? }
            }
        };
        if state.waiting.insert(process, (file.operations.len(), name)).is_some() {
            state.overlap.get_or_insert(state.line);
        }
        if *state.has_keys.get_or_insert(key.is_some()) != key.is_some() {
            return Err("only some requests have a key: expected one in all or none".into());
        }
        let key = key.unwrap_or_else(|| state.texts.share(""));
        let source = Source { line: state.line, end_line: None, client: Json(process), times: None };
        file.push(Operation { key, op, call: state.events, returned: None }, source)
    }

    /// Leaves out the requests that did not happen.
    fn finish(self, name: &str) -> HistoryFile<'a> {
        let Reader { mut file, state } = self;
        let is_doubtful =
            |request: &Operation<_, _>| state.hides_reasons && matches!(request.returned, Some((_, Outcome::Mismatch)));
        let mut is_failed: Vec<bool> = file.operations.iter().map(is_doubtful).collect();
        state.failed.iter().for_each(|place| is_failed[*place] = true);
        let (mut of_operations, mut of_sources) = (is_failed.iter(), is_failed.iter());
        file.operations.retain(|_| of_operations.next() == Some(&false));
        file.sources.retain(|_| of_sources.next() == Some(&false));
        file.failed = is_failed.len() - file.operations.len();
        file.warnings.extend(state.overlap.map(|line| {
            format!("{name}:{line}: this process is still waiting for an answer, so its earlier request counts as unanswered")
        }));
        file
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
        Ok((self.text(key)?, value))
    }

    /// None for nil.
    fn text(&mut self, form: &str) -> Result<Option<Text>, String> {
        match form {
            "" | "nil" | "null" => Ok(None),
            _ if form.starts_with(['[', '(', '{']) => Err(format!(
                "`{}` is a collection: expected a number, a text or a keyword, as in a register or a key-value store",
                excerpt(form)
            )),
            _ => Ok(Some(self.texts.share(&Json(form).text().unwrap_or(form.into())))),
        }
    }
}

#[cfg(test)]
mod tests;
