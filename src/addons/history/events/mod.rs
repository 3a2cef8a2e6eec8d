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

mod arguments;
mod formats;
mod later_runs;
mod log;
mod order;
mod unused;

use std::borrow::Cow;
use std::collections::HashMap;

use super::blanks::is_blank;
use super::edn::Edn;
use super::json::{Json, Objects};
use super::op_names::{OPS, OpName, Vocabulary};
use super::scalar::{Role, Scalar};
use super::texts::Interner;
use super::{FailedWrite, FileFormat, HistoryFile, Source, outcome_of, prefix, written_value};
use crate::check::linearizability::{Action, Operation, Outcome, Store};
use crate::types::excerpt;
use arguments::Arguments;
use later_runs::ResumedProcess;
use order::{Order, RunStart};

const EXAMPLE: &str = "{:process 0, :type :invoke, :f :write, :value 1}";

/// Reads a file of events. Returns `None` if the text is in none of their formats.
pub(super) fn read<'a>(name: &str, text: &'a str) -> Option<Result<HistoryFile<'a>, String>> {
    let syntax = Syntax::detect(text)?;
    Some(read_as(syntax, name, text))
}

fn read_as<'a>(syntax: Syntax, name: &str, text: &'a str) -> Result<HistoryFile<'a>, String> {
    let reader = Reader::read_all(syntax, name, text, Interner::default())?;
    // For Jepsen, `1` and `"1"` differ. Only the whole file shows whether it has both, so then it is read again. With
    // appends they stay equal, because an append joins any value to a text.
    let is_ambiguous = reader.arguments.interner.ambiguous.is_some();
    if is_ambiguous && !reader.file.has_append() {
        let interner = reader.arguments.interner.keeping_apart();
        return Reader::read_all(syntax, name, text, interner)?.finish();
    }
    reader.finish()
}

#[derive(Clone, Copy)]
enum Syntax {
    Edn,
    Json,
    Log,
}

impl Syntax {
    fn detect(text: &str) -> Option<Syntax> {
        if Edn(text).starts_with_map() {
            return Some(Syntax::Edn);
        }
        if let Ok(Some(first)) = Objects::new(text).read() {
            // Our own format is JSON, too, but calls the operation `op`.
            let is_event = first.has("f") && !first.has("op");
            return is_event.then_some(Syntax::Json);
        }
        log::is_log(text).then_some(Syntax::Log)
    }
}

/// The fields of an event as the file spells them. A missing one is empty.
#[derive(Clone, Copy)]
struct Event<'a> {
    process: &'a str,
    /// The field `type`.
    kind: &'a str,
    /// Jepsen's name for the operation.
    f: &'a str,
    key: &'a str,
    value: &'a str,
    index: &'a str,
    time: &'a str,
    /// In a log, the text after the value.
    trailing: &'a str,
}

const FIELDS: [&str; 7] = ["process", "type", "f", "key", "value", "index", "time"];

impl<'a> Event<'a> {
    /// Takes the values in the order of [`FIELDS`].
    fn from_fields([process, kind, f, key, value, index, time]: [&'a str; FIELDS.len()]) -> Event<'a> {
        Event { process, kind, f, key, value, index, time, trailing: "" }
    }
}

/// The word in an EDN keyword or a JSON string: `ok` for both `:ok` and `"ok"`.
fn bare_word(form: &str) -> &str {
    form.trim_matches(|letter| matches!(letter, ':' | '"') || is_blank(letter))
}

#[derive(Clone, Copy, PartialEq)]
enum EventType {
    Invoke,
    Ok,
    Fail,
    Info,
}

impl EventType {
    fn parse(form: &str) -> Option<EventType> {
        let word = bare_word(form);
        let types = [
            ("invoke", EventType::Invoke),
            ("ok", EventType::Ok),
            ("fail", EventType::Fail),
            ("info", EventType::Info),
        ];
        types.into_iter().find(|(name, _)| word.eq_ignore_ascii_case(name)).map(|(_, kind)| kind)
    }
}

/// What an event means if its type is `fail`.
#[derive(Clone, Copy, PartialEq)]
enum FailMeaning {
    HadNoEffect,
    /// A line of a log names no reason, so the store itself may have refused.
    MayBeAnswer,
}

/// An invocation that waits for its completion.
#[derive(Clone, Copy)]
struct Invocation<'a> {
    /// The index of its request in the file.
    place: usize,
    name: OpName,
    /// The key and the value as the file spells them.
    key: &'a str,
    value: &'a str,
    /// The value without the key.
    argument: &'a str,
    trailing: &'a str,
}

/// Pairs events up into requests.
struct Reader<'a> {
    file: HistoryFile<'a>,
    /// The line of the current event, for errors and warnings.
    line: usize,
    /// The number of the current event, which serves as its time.
    event_number: u64,
    arguments: Arguments,
    /// The open invocation of each process.
    waiting: HashMap<Cow<'a, str>, Invocation<'a>>,
    /// The processes whose last request ended in `info`, with the number of that event. Jepsen never uses them again.
    crashed: HashMap<Cow<'a, str>, u64>,
    resumed_process: Option<ResumedProcess>,
    /// The first line with a request that ended, by its `time`, before an earlier one began.
    misordered_line: Option<usize>,
    /// Has the aliases of operations only once a client has invoked one.
    vocabulary: Vocabulary,
    later_runs: Vec<RunStart>,
    /// The line of the first list of events that begins after another has ended.
    second_list_line: Option<usize>,
    /// The places of the requests that failed. They are removed only at the end, so that places stay valid.
    failed: Vec<usize>,
    /// Whether requests have keys. The first one decides.
    has_keys: Option<bool>,
    /// Whether a request other than a compare-and-set failed without a reason.
    hides_reasons: bool,
    order: Order<'a>,
    /// The warnings so far. Each is given only for the first line that it applies to.
    warned: Vec<&'static str>,
}

impl<'a> Reader<'a> {
    /// Makes one pass over the text. An error names the file and the line.
    fn read_all(syntax: Syntax, file_name: &str, text: &'a str, interner: Interner) -> Result<Reader<'a>, String> {
        let format = match syntax {
            Syntax::Edn => FileFormat::JepsenEdn,
            Syntax::Json => FileFormat::JepsenJson,
            Syntax::Log => FileFormat::JepsenLog,
        };
        let mut reader = Reader {
            file: HistoryFile::new(file_name, format, Store::Register),
            line: 1,
            event_number: 0,
            arguments: Arguments::new(interner),
            waiting: HashMap::new(),
            crashed: HashMap::new(),
            resumed_process: None,
            misordered_line: None,
            vocabulary: Vocabulary::Standard,
            later_runs: Vec::new(),
            second_list_line: None,
            failed: Vec::new(),
            has_keys: None,
            hides_reasons: false,
            order: Order::default(),
            warned: Vec::new(),
        };
        let result = match syntax {
            Syntax::Edn => reader.read_edn(text),
            Syntax::Json => reader.read_json(text),
            Syntax::Log => reader.read_log(text),
        };
        if let Err(why) = result {
            // The runs may differ in their workload, which is then not the cause.
            reader.check_runs()?;
            let several_runs = if format == FileFormat::JepsenLog { reader.several_runs() } else { None };
            return Err(several_runs.unwrap_or_else(|| format!("{file_name}:{}: {why}", reader.line)));
        }
        reader.check_runs()?;
        Ok(reader)
    }

    fn warn(&mut self, warning: &'static str) {
        if !self.warned.contains(&warning) {
            self.warned.push(warning);
            self.file.warnings.push(format!("{}:{}: {warning}", self.file.name, self.line));
        }
    }

    /// Like [`Reader::warn`], for a sentence that begins with a part of the line.
    fn warn_about(&mut self, part: &str, warning: &'static str) {
        if !self.warned.contains(&warning) {
            self.warned.push(warning);
            self.file.warnings.push(format!("{}:{}: `{}` {warning}", self.file.name, self.line, excerpt(part)));
        }
    }

    /// Handles the next event: skips it, starts a request with it, or completes one.
    fn add(&mut self, event: Event<'a>, fail_meaning: FailMeaning) -> Result<(), String> {
        self.event_number += 1;
        let f = Scalar::read(event.f).text;
        let name = Vocabulary::WithAliases.find(&f);
        let kind = EventType::parse(&Scalar::read(event.kind).text);
        let process = Scalar::read(event.process).spelled();

        // A nemesis may call its own work `delete`, but only a client gets an `ok` for it. Such an event is not
        // skipped, so that no answer gets lost in silence.
        let is_client_answer = || kind == Some(EventType::Ok) && self.vocabulary.find(&f).is_some();
        if bare_word(&process) == "nemesis" && !is_client_answer() {
            self.file.skipped.nemesis += 1;
            return Ok(());
        }
        let invocation = self.waiting.get(&process).copied().filter(|open| Some(open.name) == name);
        // Jepsen itself adds remarks, which complete no request.
        if kind == Some(EventType::Info) && invocation.is_none() {
            self.file.skipped.other_events += 1;
            return Ok(());
        }

        // This comes after the skipping, because a skipped event may lack any field.
        for (field, value) in [("process", event.process), ("type", event.kind), ("f", event.f)] {
            if value.is_empty() {
                return Err(format!("missing `{field}` in this event: expected an event such as {EXAMPLE}"));
            }
        }
        let Some(kind) = kind else {
            let typed = excerpt(bare_word(event.kind));
            return Err(format!("unknown event type `{typed}`: expected invoke, ok, fail or info"));
        };
        self.order.check_index(event.index)?;

        let spellings = &mut self.arguments.interner.spellings;
        spellings.line = self.line;
        spellings.add_client(&process, event.process);
        if let Some(name) = name {
            spellings.add_operation(name, &f);
        }

        if kind == EventType::Invoke && self.vocabulary.find(&f).is_none() {
            self.vocabulary = Vocabulary::WithAliases;
        }
        let result = match (kind, name, invocation) {
            (EventType::Invoke, Some(name), _) => self.invoke(process, name, &event),
            (EventType::Invoke, None, _) => Err(format!(
                "unsupported operation `{}`: expected {OPS} (only registers and key-value stores can be checked, not \
                 transactions, sets, queues or locks)",
                excerpt(event.f)
            )),
            (_, _, Some(invocation)) => self.complete(process, invocation, kind, &event, fail_meaning),
            (_, _, None) => Err(self.never_invoked(&event, name)),
        };
        if let Some(warning) = self.arguments.warning.take() {
            self.warn(warning);
        }
        result
    }

    /// The error for a completion without an invocation.
    fn never_invoked(&self, event: &Event<'a>, name: Option<OpName>) -> String {
        let (own_prefix, own_rest) = prefix::split_process(event.process);
        let may_have_prefix = self.file.format == FileFormat::JepsenLog && !own_rest.is_empty();
        let open_requests = self.waiting.values().filter(|open| Some(open.name) == name);
        let with_other_prefix = open_requests
            .map(|open| &self.file.sources[open.place])
            .filter(|source| prefix::split_process(source.client.0).1 == own_rest)
            .max_by_key(|source| source.line);
        if may_have_prefix && let Some(source) = with_other_prefix {
            let (other_prefix, _) = prefix::split_process(source.client.0);
            return format!(
                "the lines seem to have a prefix (`{}` here, `{}` in line {}), which is read as part of the process, \
                 so this completion matches no invocation: {}",
                excerpt(own_prefix),
                excerpt(other_prefix),
                source.line,
                prefix::ADVICE
            );
        }
        format!(
            "process {} completes a `{}` that it never invoked: the invocation must come first",
            excerpt(event.process),
            excerpt(event.f)
        )
    }

    /// Adds a request that has no answer yet.
    fn invoke(&mut self, process: Cow<'a, str>, name: OpName, event: &Event<'a>) -> Result<(), String> {
        let place = self.file.operations.len();
        self.later_runs.extend(self.order.invoke(process.clone(), event.time, self.line, place));
        if self.resumed_process.is_none()
            && let Some(&crash) = self.crashed.get(&process)
        {
            let process = excerpt(&process).into_owned();
            self.resumed_process = Some(ResumedProcess { process, line: self.line, events: crash..=self.event_number });
        }
        // A register is read and written, so these words suggest a key-value store.
        if matches!(name, OpName::Get | OpName::Put) {
            self.file.store = Store::Kv;
            // Porcupine's test data is EDN, too. Only its words and its field `key` tell it from Jepsen's.
            if !event.key.is_empty() && self.file.format == FileFormat::JepsenEdn {
                self.file.format = FileFormat::Porcupine;
            }
        }

        let (key, value) = self.arguments.split_key(name, event)?;
        let op = self.arguments.action(name, value)?;
        if *self.has_keys.get_or_insert(key.is_some()) != key.is_some() {
            return Err("only some requests have a key: give a key to all of them or to none".into());
        }
        let key = key.unwrap_or_else(|| self.arguments.interner.intern(""));

        let invocation =
            Invocation { place, name, key: event.key, value: event.value, argument: value, trailing: event.trailing };
        let source =
            Source { line: self.line, end_line: None, client: Json(event.process), times: None, ignored: None };
        self.file.push(Operation { key, op, call: self.event_number, returned: None }, source)?;
        self.note_unused_in_invocation(invocation);
        let abandoned = self.waiting.insert(process, invocation);
        if abandoned.is_some() {
            self.warn(
                "this process starts a new request before its previous one has completed, so the previous one counts \
                 as unanswered: add its completion, of the type `info` if its outcome is unknown",
            );
        }
        Ok(())
    }

    /// Ends a request: gives it its answer, marks it as failed, or leaves it unanswered.
    fn complete(
        &mut self,
        process: Cow<'a, str>,
        invocation: Invocation<'a>,
        kind: EventType,
        event: &Event<'a>,
        fail_meaning: FailMeaning,
    ) -> Result<(), String> {
        self.waiting.remove(&process);
        let ends_too_early = self.order.complete(&process, event.time);
        if ends_too_early {
            self.misordered_line.get_or_insert(self.line);
        }
        self.check_repeated_arguments(invocation, kind, event)?;
        if kind == EventType::Ok {
            self.note_unused_in_success(invocation, event);
        }

        let place = invocation.place;
        let op = &self.file.operations[place].op;
        let is_cas = matches!(op, Action::CompareAndSet { .. });
        let outcome = match kind {
            // The request stays without an answer, so it may take effect at any later time.
            EventType::Info => {
                self.crashed.insert(process, self.event_number);
                return Ok(());
            }
            // `finish` takes this back if the log turns out to hide reasons.
            EventType::Fail if is_cas && fail_meaning == FailMeaning::MayBeAnswer => Outcome::Mismatch,
            EventType::Fail => {
                self.hides_reasons |= fail_meaning == FailMeaning::MayBeAnswer;
                self.failed.push(place);
                return Ok(());
            }
            _ if *op == Action::Get => self.outcome_of_read(place, event)?,
            _ => Outcome::Done,
        };
        self.file.operations[place].returned = Some((self.event_number, outcome));
        self.file.sources[place].end_line = Some(self.line);
        Ok(())
    }

    /// Compares the key and the value in the completion of a write with those of its invocation. Only the latter are
    /// judged, so a difference gives a warning, or an error if a put or a compare-and-set has succeeded.
    fn check_repeated_arguments(
        &mut self,
        invocation: Invocation<'a>,
        kind: EventType,
        event: &Event<'a>,
    ) -> Result<(), String> {
        let request = &self.file.operations[invocation.place];
        // The first tests of Jepsen put the error in the place of the value.
        let is_value_an_error = kind != EventType::Ok && event.value.starts_with(':');
        if request.op == Action::Get || is_value_an_error {
            return Ok(());
        }
        // Nearly all completions repeat their invocation letter by letter, and need not be parsed.
        let is_verbatim = event.key == invocation.key && event.value == invocation.value;
        if is_verbatim || self.arguments.agree(invocation.name, event, &request.key, &request.op) {
            return Ok(());
        }
        if kind == EventType::Ok && written_value(&request.op).is_some() {
            let found = excerpt(&[event.key, event.value].join(" ")).trim().to_string();
            let invoked = Store::Register.command_text(request);
            return Err(format!(
                "this completion contains `{found}`, which does not match its invocation, `{invoked}`"
            ));
        }
        self.warn(
            "the key or value in this completion differs from its invocation, and only the invocation's is checked: \
             make them agree",
        );
        Ok(())
    }

    /// The answer in the successful completion of the read at `place`.
    fn outcome_of_read(&mut self, place: usize, event: &Event<'a>) -> Result<Outcome, String> {
        if event.value.is_empty() {
            return Err("missing `value` in the completion of this read: expected the value it read, or nil".into());
        }
        let (key, value) = self.arguments.split_key(OpName::Read, event)?;
        let invoked_key = &self.file.operations[place].key;
        if let Some(key) = key
            && key != *invoked_key
        {
            let key = excerpt(&key);
            let invoked_key = excerpt(invoked_key);
            return Err(format!("this read completes with the key {key}, but was invoked with the key {invoked_key}"));
        }
        Ok(self.arguments.scalar(value, Role::Value)?.map_or(Outcome::NotFound, Outcome::Value))
    }

    /// Returns the history, without the requests that did not happen.
    fn finish(self) -> Result<HistoryFile<'a>, String> {
        let mut file = self.file;
        if file.format == FileFormat::JepsenLog && file.operations.is_empty() {
            return Err(format!(
                "{}: no client requests found in this log: expected lines such as `0 :invoke :write 1`, or the test's \
                 history.edn",
                file.name
            ));
        }
        let interner = self.arguments.interner;
        interner.report(&mut file);
        if interner.keeps_apart {
            file.kept_apart = interner.ambiguous;
        }

        // In a log that leaves out the reasons of failures, a failed compare-and-set need not have found another value.
        let is_doubtful = |request| self.hides_reasons && outcome_of(request) == Some(&Outcome::Mismatch);
        let mut is_failed: Vec<bool> = file.operations.iter().map(is_doubtful).collect();
        for place in self.failed {
            is_failed[place] = true;
        }
        for (place, request) in file.operations.iter().enumerate() {
            if is_failed[place] && written_value(&request.op).is_some() {
                let line = file.sources[place].line;
                let request = Operation { returned: None, ..request.clone() };
                file.failed_writes.push(FailedWrite { request, line });
            }
        }
        remove_marked(&mut file.operations, &is_failed);
        remove_marked(&mut file.sources, &is_failed);
        file.failed = is_failed.len() - file.operations.len();
        file.run_hint = self.resumed_process.map(|resumed_process| resumed_process.hint(&file));
        Ok(file)
    }
}

/// Removes each item for which `is_marked` is true at the same index.
fn remove_marked<T>(items: &mut Vec<T>, is_marked: &[bool]) {
    let mut marks = is_marked.iter();
    items.retain(|_| marks.next() == Some(&false));
}

#[cfg(test)]
mod tests;
