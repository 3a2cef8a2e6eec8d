//! Reads our own format: one JSON object per request, with the times of its call and its return.

use super::json::Objects;
use super::row::{Row, TimeField};
use super::texts::{Interner, OpName};
use super::ties::{self, Edge, Stamp};
use super::unknown_fields::UnknownFields;
use super::{HistoryFile, Source, SourceTimes, answer};
use crate::check::linearizability::{Action, Operation, Outcome, Store};
use crate::types::excerpt;

/// An error names the file and the line, and also the request if the line has several.
pub(super) fn read<'a>(name: &str, text: &'a str) -> Result<HistoryFile<'a>, String> {
    let mut file = HistoryFile::new("requests", Store::Create);
    let mut reader = Reader::default();
    if let Some(other) = unreadable_format(text) {
        return Err(format!(
            "{name} is {other}: expected Porcupine's histories as lines of EDN or of Jepsen's log, as in its own tests, \
             or one JSON object per request with `client`, `op`, `key`, `call`, `return` and `result`"
        ));
    }
    let mut objects = Objects::new(text);
    if let Err(why) = reader.read_all(&mut objects, &mut file) {
        let line = objects.line;
        let sources = &file.sources;
        let shares_line = sources.last().is_some_and(|last| last.line == line);
        let request = if shares_line { format!(" request {}:", sources.len() + 1) } else { String::new() };
        return Err(format!("{name}:{line}:{request} {why}"));
    }
    reader.finish(name, file)
}

/// Describes the file if it is one of those that users of Porcupine are likely to try. They cannot be checked, because
/// only the Go code of their model knows what the requests mean.
fn unreadable_format(text: &str) -> Option<&'static str> {
    if text.trim_start().starts_with('<') {
        return text
            .contains("PartialLinearizations")
            .then_some("a visualisation of Porcupine, whose requests are only descriptions");
    }
    let first = Objects::new(text).read().ok()??;
    let is_report = !first.has("op") && ["Input", "Call", "Output"].iter().all(|name| first.has(name));
    is_report.then_some("a list of Porcupine's operations, as in etcd's reports, whose `Input` and `Output` only their model understands")
}

#[derive(Default)]
struct Reader {
    stamps: Vec<Stamp>,
    /// The kind of the first time in the file, which all others must have.
    kind_of_times: Option<&'static str>,
    /// Whether the requests so far have keys. Either all do or none.
    has_keys: bool,
    unknown: UnknownFields,
    interner: Interner,
    /// The first line with a key or a value that the file has both as a number and as a text.
    ambiguous_line: Option<usize>,
    /// The first line with a write whose result has a value.
    unjudged_line: Option<usize>,
}

impl Reader {
    fn read_all<'a>(&mut self, objects: &mut Objects<'a>, file: &mut HistoryFile<'a>) -> Result<(), String> {
        while let Some(mut fields) = objects.read()? {
            let line = objects.line;
            let place = file.sources.len();
            let row = Row::take(&mut fields, self.has_keys, &mut self.interner)?;
            if row.has_unjudged_value {
                self.unjudged_line.get_or_insert(line);
            }
            if self.interner.ambiguous.is_some() {
                self.ambiguous_line.get_or_insert(line);
            }
            self.infer_store(&row, file)?;

            let (end, mut outcome) = row.returned.unzip();
            if row.op == Action::Get && outcome == Some(answer::NULL) {
                outcome = Some(Outcome::NotFound);
                file.null_read_line.get_or_insert(line);
            }
            self.add_stamp(row.call, place, Edge::Call)?;
            if let Some(end) = end {
                self.add_stamp(end, place, Edge::Return)?;
            }
            self.unknown.add(fields, line, outcome.is_some())?;

            let times = SourceTimes { call: row.call.form, end: end.map(|end| end.form) };
            let source = Source { line, end_line: None, client: row.client, times: Some(times) };
            // `finish` replaces these zeros with the ranks of the times, once all are known.
            let request =
                Operation { key: row.key, op: row.op, call: 0, returned: outcome.map(|outcome| (0, outcome)) };
            file.push(request, source)?;
        }
        Ok(())
    }

    /// Updates the store that the file suggests. Fails if the request cannot be from the same store as those before it.
    fn infer_store(&mut self, row: &Row<'_>, file: &mut HistoryFile<'_>) -> Result<(), String> {
        let is_first = file.sources.is_empty();
        if is_first {
            self.has_keys = row.has_key;
            file.says_overwrite = row.overwrites;
        }
        // `Row::take` has already refused the opposite case, a missing key.
        if row.has_key != self.has_keys {
            return Err("this request has a `key`, but those before have none: expected one in all or none".into());
        }
        if row.overwrites != file.says_overwrite {
            return Err(format!(
                "`overwrite` is {} here, but {} before: expected the requests of one store",
                row.overwrites, file.says_overwrite
            ));
        }
        if row.overwrites {
            file.store = Store::Overwriting;
        } else if !row.has_key || matches!(row.name, OpName::Read | OpName::Write) {
            file.store = Store::Register;
        }
        Ok(())
    }

    /// Records the time of a call or a return. Fails if it cannot be compared with the other times.
    fn add_stamp(&mut self, field: TimeField<'_>, place: usize, edge: Edge) -> Result<(), String> {
        let TimeField { form, time } = field;
        let first_kind = *self.kind_of_times.get_or_insert(time.kind);
        if time.kind != first_kind {
            let name = if edge == Edge::Call { "call" } else { "return" };
            return Err(format!("`{name}` is {form}, {}: expected {first_kind}, like the first time", time.kind));
        }
        self.stamps.push(Stamp { time: time.value, place, edge });
        Ok(())
    }

    /// Makes the checks that need the whole file, and gives the times their ranks.
    fn finish<'a>(self, name: &str, mut file: HistoryFile<'a>) -> Result<HistoryFile<'a>, String> {
        let requests = &file.operations;
        let unknown = self.unknown.clause();
        if requests.is_empty() {
            return Err(format!("{name} is empty, so no request has an answer: expected one JSON object per request"));
        }
        if requests.iter().all(|request| request.returned.is_none()) {
            if let Some(clause) = unknown {
                return Err(format!("{name}: no request has an answer, and {clause}: expected `return` and `result`"));
            }
        } else if let Some((line, why)) = self.unknown.hidden_answer() {
            return Err(format!("{name}:{line}: {why}"));
        } else if let Some(clause) = unknown {
            file.warnings.push(format!("{name}: some requests have no answer, and in them {clause} and ignored"));
        }
        if let Some((line, text)) = self.ambiguous_line.zip(self.interner.ambiguous) {
            let text = excerpt(&text);
            file.warnings
                .push(format!("{name}:{line}: the file has both {text} and \"{text}\", which count as the same"));
        }
        if let Some(line) = self.unjudged_line {
            file.warnings.push(format!(
                "{name}:{line}: the `value` in the result of a write is not judged; only that of a get is"
            ));
        }
        if let Some(place) = ties::assign_ranks(self.stamps, &mut file) {
            file.warnings.push(format!(
                "{name}:{}: this request begins at the time of its client's last answer, and so do others, so they count as \
                 overlapping: use a finer clock to have their order judged",
                file.sources[place].line
            ));
        }
        Ok(file)
    }
}
