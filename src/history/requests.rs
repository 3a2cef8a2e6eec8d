//! Reads our own format: one JSON object per request, with the times of its call and its return.
//!
//! The search needs only the order of the times. So they are read exactly, sorted at the end, and replaced by their
//! ranks. Equal times get the same rank.

use super::json::Objects;
use super::number::Number;
use super::row::Row;
use super::texts::{Name, Texts};
use super::unknown_fields::UnknownFields;
use super::{HistoryFile, Source, answer};
use crate::check::linearizability::{Action, Operation, Outcome, Store};

/// An error names the file and the line, and also the request if the line has several.
pub(super) fn read<'a>(name: &str, text: &'a str) -> Result<HistoryFile<'a>, String> {
    let (mut file, mut reader) = (HistoryFile::new("requests", Store::Create), Reader::default());
    let mut objects = Objects::new(text);
    if let Err(why) = reader.read_all(&mut objects, &mut file) {
        let (line, sources) = (objects.line, &file.sources);
        let shares_line = sources.last().is_some_and(|last| last.line == line);
        let request = if shares_line { format!(" request {}:", sources.len() + 1) } else { String::new() };
        return Err(format!("{name}:{line}:{request} {why}"));
    }
    reader.finish(name, file)
}

#[derive(Default)]
struct Reader {
    /// Each time, the place of its request, and whether it is the return.
    times: Vec<(Number, usize, bool)>,
    kind_of_times: Option<&'static str>,
    unknown: UnknownFields,
}

impl Reader {
    fn read_all<'a>(&mut self, objects: &mut Objects<'a>, file: &mut HistoryFile<'a>) -> Result<(), String> {
        let (mut texts, mut has_keys) = (Texts::default(), false);
        while let Some(mut fields) = objects.read()? {
            let place = file.sources.len();
            let Row { client, key, has_key, name, op, overwrites, call, returned } =
                Row::take(&mut fields, has_keys, &mut texts)?;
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
    fn finish<'a>(mut self, name: &str, mut file: HistoryFile<'a>) -> Result<HistoryFile<'a>, String> {
        let (requests, unknown) = (&mut file.operations, self.unknown.clause());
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
        self.times.sort_unstable();
        for (rank, same) in (0..).zip(self.times.chunk_by(|one, other| one.0 == other.0)) {
            for (_, place, is_return) in same {
                match &mut requests[*place] {
                    Operation { returned: Some((end, _)), .. } if *is_return => *end = rank,
                    Operation { call, .. } => *call = rank,
                }
            }
        }
        Ok(file)
    }
}
