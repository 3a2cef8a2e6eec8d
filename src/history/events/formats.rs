//! Takes the events out of EDN, JSON and logs.

use super::log::{self, Line, Words};
use super::{EXAMPLE, Event, FIELDS, Failure, Reader};
use crate::history::answer::is_like_key;
use crate::history::edn::Edn;
use crate::history::json::Objects;
use crate::types::excerpt;

impl<'a> Reader<'a> {
    pub(super) fn read_edn(&mut self, text: &'a str) -> Result<(), String> {
        let mut edn = Edn(text);
        // The offset up to which line breaks are counted.
        let mut counted = 0;
        let mut open_lists = 0_usize;
        while let Some(token) = edn.token()? {
            let token_start = text.len() - edn.0.len() - token.len();
            self.line += text.as_bytes()[counted..token_start].iter().filter(|byte| **byte == b'\n').count();
            counted = token_start;
            match token {
                "{" => {
                    let mut is_key_misspelled = false;
                    let values =
                        edn.fields(FIELDS, |other| is_key_misspelled |= is_like_key(other.trim_start_matches(':')))?;
                    self.add_map(Event::from_fields(values), is_key_misspelled)?;
                }
                "[" | "(" => open_lists += 1,
                "]" | ")" if open_lists > 0 => open_lists -= 1,
                // This is how EDN comments out a form.
                "#_" => drop(edn.form()?),
                _ => return Err(format!("`{}` is not an event: expected a map, such as {EXAMPLE}", excerpt(token))),
            }
        }
        if open_lists > 0 { Err("the file ends inside its list of events: expected `]` or `)`".into()) } else { Ok(()) }
    }

    pub(super) fn read_json(&mut self, text: &'a str) -> Result<(), String> {
        let mut objects = Objects::new(text);
        loop {
            // An error needs its line, too.
            let next = objects.read();
            self.line = objects.line;
            let Some(mut fields) = next? else { return Ok(()) };
            let mut values = [""; FIELDS.len()];
            for (value, name) in values.iter_mut().zip(FIELDS) {
                // `take` treats null as missing, but a read of null has found no value, and one without a `value` is
                // an error.
                let fallback = if name == "value" && fields.has(name) { "null" } else { "" };
                *value = fields.take(name)?.map_or(fallback, |json| json.0);
            }
            self.add_map(Event::from_fields(values), fields.names().any(is_like_key))?;
        }
    }

    /// Adds an event from EDN or JSON. `is_key_misspelled` says whether one of its unknown fields looks like `key`.
    fn add_map(&mut self, event: Event<'a>, is_key_misspelled: bool) -> Result<(), String> {
        self.add(event, Failure::HadNoEffect)?;
        // To overlook the keys would merge all registers.
        if is_key_misspelled && self.has_keys == Some(false) {
            self.warn("a field looks like `key`, but is ignored, so all requests count for one register");
        }
        Ok(())
    }

    pub(super) fn read_log(&mut self, text: &'a str) -> Result<(), String> {
        let mut is_reprint = false;
        for (number, line) in (1..).zip(text.split_inclusive('\n')) {
            self.line = number;
            match log::read(line) {
                // These events were read already, when they had the prefix.
                _ if is_reprint && log::is_event_without_prefix(line) => self.file.skipped.other_lines += 1,
                Line::Event(_, rest) if matches!(log::read(rest), Line::Event(..)) => {
                    return Err("this line has two events: expected each in a line of its own".into());
                }
                Line::Event(Words { process: ":nemesis", kind: ":info" | ":invoke", .. }, _) => {
                    self.file.skipped.nemesis += 1;
                }
                Line::Event(words, rest) => self.add_logged(words, rest)?,
                Line::Damaged(part) => {
                    return Err(format!(
                        "`{}` looks like an event that is damaged or cut off: expected one such as `0 :invoke :write 1`",
                        excerpt(part)
                    ));
                }
                Line::Other => {
                    if !line.trim().is_empty() {
                        self.file.skipped.other_lines += 1;
                    }
                    is_reprint |= line.contains(log::REPRINT) && !self.file.operations.is_empty();
                    if log::is_foreign_request(line) {
                        self.warn("this line looks like a request in another format, and is not judged: keep each format in a file of its own");
                    }
                }
            }
        }
        Ok(())
    }

    /// Adds an event from a log. `rest` is the line from the event's value on, with its line break.
    fn add_logged(&mut self, Words { process, kind, f }: Words<'a>, rest: &'a str) -> Result<(), String> {
        let mut rest = Edn(rest);
        let Ok(Some(value)) = rest.form() else {
            return Err("this line is cut off: expected an operation and a value, or nil".into());
        };
        let after_value = rest.0;
        let has_trailing_text = !after_value.trim().is_empty();
        if has_trailing_text && matches!(kind, ":invoke" | ":ok") {
            self.warn("the text after the value is ignored");
        }
        // If the file ends right after the value, `12` may have become `1`, and a failure may have lost its reason.
        let ends_file = after_value.is_empty();
        let is_value_complete = value == "nil" || value.ends_with([']', '"']);
        if ends_file && (kind == ":fail" || !is_value_complete) {
            self.warn("the last line has no line break at its end, so it may be cut off");
        }
        // Jepsen logs an error after the value; its first tests logged it instead of the value.
        let is_value_an_error = value.starts_with([':', '"']) && matches!(kind, ":fail" | ":info");
        let has_reason = has_trailing_text || is_value_an_error;
        let failure = if has_reason { Failure::HadNoEffect } else { Failure::MayBeAnswer };
        let value = if is_value_an_error { "" } else { value };
        self.add(Event { process, kind, f, key: "", value, index: "", time: "" }, failure)
    }
}
