//! Reads our own format: one JSON object per request, with the times of its call and its return.

use super::json::Objects;
use super::row::Row;
use super::texts::{Name, Texts};
use super::ties::{self, Stamp};
use super::unknown_fields::UnknownFields;
use super::{HistoryFile, Source, answer};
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

/// What users of Porcupine have. Only the Go code of their model knows what the requests in these files mean.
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
    times: Vec<Stamp>,
    kind_of_times: Option<&'static str>,
    unknown: UnknownFields,
    texts: Texts,
    /// The first line with a key or a value that the file has both as a number and as a text.
    ambiguous: Option<usize>,
    /// The first line with a write whose result has a value.
    unjudged: Option<usize>,
}

impl Reader {
    fn read_all<'a>(&mut self, objects: &mut Objects<'a>, file: &mut HistoryFile<'a>) -> Result<(), String> {
        let mut has_keys = false;
        while let Some(mut fields) = objects.read()? {
            let place = file.sources.len();
            let Row { client, key, has_key, name, op, overwrites, call, returned, has_unjudged_value } =
                Row::take(&mut fields, has_keys, &mut self.texts)?;
            self.unjudged = self.unjudged.or(has_unjudged_value.then_some(objects.line));
            self.ambiguous = self.ambiguous.or(self.texts.ambiguous.is_some().then_some(objects.line));
            if std::mem::replace(&mut has_keys, has_key) != has_key && place > 0 {
                return Err("this request has a `key`, but those before have none: expected one in all or none".into());
            }
            if std::mem::replace(&mut file.says_overwrite, overwrites) != overwrites && place > 0 {
                return Err(format!(
                    "`overwrite` is {overwrites} here, but {} before: expected the requests of one store",
                    !overwrites
                ));
            }
            if overwrites {
                file.store = Store::Overwriting;
            } else if !has_key || matches!(name, Name::Read | Name::Write) {
                file.store = Store::Register;
            }
            let (end, mut answer) = returned.unzip();
            if op == Action::Get && answer == Some(answer::NULL) {
                answer = Some(Outcome::NotFound);
                file.null_read.get_or_insert(objects.line);
            }
            for (name, (text, time)) in [("call", call)].into_iter().chain(end.map(|end| ("return", end))) {
                let first = *self.kind_of_times.get_or_insert(time.kind);
                if time.kind != first {
                    return Err(format!("`{name}` is {text}, {}: expected {first}, like the first time", time.kind));
                }
                self.times.push((time.value, place, name == "return"));
            }
            self.unknown.add(fields, objects.line, answer.is_some())?;
            let times = Some((call.0, end.map(|(text, _)| text)));
            let source = Source { line: objects.line, end_line: None, client, times };
            file.push(Operation { key, op, call: 0, returned: answer.map(|answer| (0, answer)) }, source)?;
        }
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
        if let Some((line, text)) = self.ambiguous.zip(self.texts.ambiguous) {
            let text = excerpt(&text);
            file.warnings
                .push(format!("{name}:{line}: the file has both {text} and \"{text}\", which count as the same"));
        }
        if let Some(line) = self.unjudged {
            file.warnings.push(format!(
                "{name}:{line}: the `value` in the result of a write is not judged; only that of a get is"
            ));
        }
        if let Some(place) = ties::rank(self.times, &mut file) {
            file.warnings.push(format!(
                "{name}:{}: this request begins at the time of its client's last answer, and so do others, so they count as \
                 overlapping: use a finer clock to have their order judged",
                file.sources[place].line
            ));
        }
        Ok(file)
    }
}
