//! Takes the events out of EDN, JSON and logs.

use super::log::{self, Line};
use super::{EXAMPLE, Event, FIELDS, Failure, Reader};
use crate::history::answer::is_like_key;
use crate::history::edn::Edn;
use crate::history::json::Objects;
use crate::types::excerpt;

impl<'a> Reader<'a> {
    pub(super) fn read_edn(&mut self, text: &'a str) -> Result<(), String> {
        let mut edn = Edn(text);
        let mut counted = 0;
        let mut depth = 0_usize;
        while let Some(token) = edn.token()? {
            let start = text.len() - edn.0.len() - token.len();
            self.state.line += text.as_bytes()[counted..start].iter().filter(|byte| **byte == b'\n').count();
            counted = start;
            match token {
                "{" => {
                    let mut is_key_misspelt = false;
                    let event =
                        edn.fields(FIELDS, |other| is_key_misspelt |= is_like_key(other.trim_start_matches(':')))?;
                    self.add_map(event, is_key_misspelt)?;
                }
                "[" | "(" => depth += 1,
                "]" | ")" if depth > 0 => depth -= 1,
                "#_" => drop(edn.form()?),
                _ => return Err(format!("`{}` is not an event: expected a map, such as {EXAMPLE}", excerpt(token))),
            }
        }
        if depth > 0 { Err("the file ends inside its list of events: expected `]` or `)`".into()) } else { Ok(()) }
    }

    pub(super) fn read_json(&mut self, text: &'a str) -> Result<(), String> {
        let mut objects = Objects::new(text);
        loop {
            let fields = objects.read();
            self.state.line = objects.line;
            let (Some(mut fields), mut event) = (fields?, [""; FIELDS.len()]) else { return Ok(()) };
            for (value, name) in event.iter_mut().zip(FIELDS) {
                let null = if name == "value" && fields.has(name) { "null" } else { "" };
                *value = fields.take(name)?.map_or(null, |value| value.0);
            }
            self.add_map(event, fields.0.iter().any(|(other, _)| is_like_key(other)))?;
        }
    }

    fn add_map(&mut self, event: Event<'a>, is_key_misspelt: bool) -> Result<(), String> {
        self.add(event, Failure::HadNoEffect)?;
        // To overlook the keys would merge all registers.
        if is_key_misspelt && self.state.has_keys == Some(false) {
            self.warn("a field looks like `key`, but is ignored, so all requests count for one register");
        }
        Ok(())
    }

    pub(super) fn read_log(&mut self, text: &'a str) -> Result<(), String> {
        let mut is_reprint = false;
        for (number, line) in (1..).zip(text.split_inclusive('\n')) {
            self.state.line = number;
            match log::read(line) {
                _ if is_reprint && log::has_no_prefix(line) => self.file.skipped.other_lines += 1,
                Line::Event(_, rest) if matches!(log::read(rest), Line::Event(..)) => {
                    return Err("this line has two events: expected each in a line of its own".into());
                }
                Line::Event([":nemesis", ":info" | ":invoke", _], _) => self.file.skipped.nemesis += 1,
                Line::Event(words, rest) => self.add_logged(words, rest)?,
                Line::Damaged(part) => {
                    return Err(format!(
                        "`{}` looks like an event that is damaged or cut off: expected one such as `0 :invoke :write 1`",
                        excerpt(part)
                    ));
                }
                Line::Other => {
                    self.file.skipped.other_lines += usize::from(!line.trim().is_empty());
                    is_reprint |= line.contains(log::REPRINT) && !self.file.operations.is_empty();
                    if log::is_foreign_request(line) {
                        self.warn("this line looks like a request in another format, and is not judged: keep each format in a file of its own");
                    }
                }
            }
        }
        Ok(())
    }

    fn add_logged(&mut self, [process, kind, f]: [&'a str; 3], rest: &'a str) -> Result<(), String> {
        let mut rest = Edn(rest);
        let value =
            rest.form().ok().flatten().ok_or("this line is cut off: expected an operation and a value, or nil")?;
        let has_more = !rest.0.trim().is_empty();
        if has_more && matches!(kind, ":invoke" | ":ok") {
            self.warn("the text after the value is ignored");
        }
        // `12` may have become `1`, and a failure may have lost its reason.
        if rest.0.is_empty() && (kind == ":fail" || value != "nil" && !value.ends_with([']', '"'])) {
            self.warn("the last line has no line break at its end, so it may be cut off");
        }
        // Jepsen logs an error after the value; its first tests logged it instead of the value.
        let is_error = value.starts_with([':', '"']) && matches!(kind, ":fail" | ":info");
        let failure = if has_more || is_error { Failure::HadNoEffect } else { Failure::MayBeAnswer };
        self.add([process, kind, f, "", if is_error { "" } else { value }, "", ""], failure)
    }
}
