//! Reads our own format: one JSON object per request, with the times of its call and its return.

use super::json::Objects;
use super::op_names::OpName;
use super::row::{Row, TimeField};
use super::texts::Interner;
use super::ties::{self, Edge, Stamp};
use super::unknown_fields::UnknownFields;
use super::{FileFormat, HistoryFile, Source, SourceTimes, answer, runs};
use crate::check::linearizability::{Action, Operation, Outcome, Store};

/// An error names the file and the line, and also the request if the line has several.
pub(super) fn read<'a>(name: &str, text: &'a str) -> Result<HistoryFile<'a>, String> {
    let mut file = HistoryFile::new(name, FileFormat::Requests, Store::Create);
    let mut reader = Reader::default();
    if let Some(other) = unreadable_format(text) {
        return Err(format!(
            "{name} is {other}: expected EDN or Jepsen log lines, as in Porcupine's own tests, or one JSON object per \
             request with `client`, `op`, `key`, `call`, `return` and `result`"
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
            .then_some("a Porcupine visualization, which contains only descriptions of the requests");
    }
    let first = Objects::new(text).read().ok()??;
    let is_report = !first.has("op") && ["Input", "Call", "Output"].iter().all(|name| first.has(name));
    is_report.then_some(
        "a list of Porcupine operations (as in etcd's reports), whose `Input` and `Output` only their Go model can \
         interpret",
    )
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
    /// The first line with a write whose result has a value.
    unjudged_line: Option<usize>,
    /// The first line with a failure whose `error` is empty.
    empty_error_line: Option<usize>,
}

impl Reader {
    fn read_all<'a>(&mut self, objects: &mut Objects<'a>, file: &mut HistoryFile<'a>) -> Result<(), String> {
        while let Some(mut fields) = objects.read()? {
            let line = objects.line;
            let place = file.sources.len();
            self.interner.spellings.line = line;
            let row = Row::take(&mut fields, self.has_keys, &mut self.interner)?;
            if row.has_unjudged_value {
                self.unjudged_line.get_or_insert(line);
            }
            if row.has_empty_error {
                self.empty_error_line.get_or_insert(line);
            }
            let ignored = row.ignored(line).map(Box::new);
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
            let source = Source { line, end_line: None, client: row.client, times: Some(times), ignored };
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
            return Err(
                "this request has a `key`, but earlier ones do not: give a key to all of them or to none".into()
            );
        }
        if row.overwrites != file.says_overwrite {
            return Err(format!(
                "`overwrite` is {} here, but {} in earlier requests: all requests must come from the same store",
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
            return Err(format!(
                "`{name}` is {form}, which is {}: expected {first_kind}, like the first timestamp in the file",
                time.kind
            ));
        }
        self.stamps.push(Stamp { time: time.value, place, edge });
        Ok(())
    }

    /// Makes the checks that need the whole file, and gives the times their ranks.
    fn finish<'a>(self, name: &str, mut file: HistoryFile<'a>) -> Result<HistoryFile<'a>, String> {
        let requests = &file.operations;
        if requests.is_empty() {
            return Err(format!("{name} is empty: expected one JSON object per request"));
        }

        // A request without a response fits into any order, so a response in an unknown field could hide a violation.
        let unknown_fields = self.unknown.clause();
        let has_no_responses = requests.iter().all(|request| request.returned.is_none());
        if has_no_responses {
            if let Some(clause) = unknown_fields {
                return Err(format!(
                    "{name}: no request has a response, and {clause}: record responses in `return` and `result`"
                ));
            }
        } else if let Some((line, why)) = self.unknown.hidden_answer() {
            return Err(format!("{name}:{line}: {why}"));
        } else if let Some(clause) = unknown_fields {
            file.warnings.push(format!(
                "{name}: in some requests without a response, {clause} and ignored: record any response in `return` \
                 and `result`, and remove the other fields"
            ));
        }

        self.interner.report(&mut file);
        // A rejection allows fewer orders than an unknown outcome, so this guess can only invent a violation.
        if let Some(line) = self.empty_error_line {
            file.remarks.push(format!(
                "{name}:{line}: `error` is empty, so this failure is treated as a rejection by the store, such as \
                 \"key not found\": name the error, or write `\"error\":\"timeout\"` if the outcome is unknown"
            ));
        }
        if let Some(line) = self.unjudged_line {
            file.warnings.push(format!(
                "{name}:{line}: the `value` in the result of a write is ignored, because only values returned by a get \
                 are checked: remove it"
            ));
        }

        runs::inspect_requests(name, &self.stamps, &mut file)?;
        if let Some(place) = ties::assign_ranks(self.stamps, &mut file) {
            file.warnings.push(format!(
                "{name}:{}: this request and others start at the same time as their client's previous response, so \
                 they are treated as concurrent: use a higher-resolution clock to have their order checked",
                file.sources[place].line
            ));
        }
        Ok(file)
    }
}
