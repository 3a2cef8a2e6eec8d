//! Takes the events out of EDN, JSON and logs.

use super::later_runs::Gap;
use super::log::{self, Line, Marker, Words};
use super::{EXAMPLE, Event, FIELDS, FailMeaning, Reader};
use crate::addons::history::answer::is_like_key;
use crate::addons::history::blanks;
use crate::addons::history::edn::{Edn, discards_next, is_tag};
use crate::addons::history::json::Objects;
use crate::addons::history::prefix;
use crate::types::excerpt;

/// The name in a key of a map, without its namespace: `key` for `:db/key` and `"key"`.
fn field_name(key: &str) -> &str {
    let name = key.trim_matches([':', '"']);
    name.rsplit_once('/').map_or(name, |(_namespace, name)| name)
}

impl<'a> Reader<'a> {
    pub(super) fn read_edn(&mut self, text: &'a str) -> Result<(), String> {
        let mut edn = Edn(text);
        // The offset up to which line breaks are counted.
        let mut counted = 0;
        let mut open_lists = 0_usize;
        let mut has_closed_list = false;
        while let Some(token) = edn.token()? {
            let token_start = text.len() - edn.0.len() - token.len();
            self.line += text.as_bytes()[counted..token_start].iter().filter(|byte| **byte == b'\n').count();
            counted = token_start;
            match token {
                "{" => {
                    let mut is_key_misspelled = false;
                    let mut stray_number = None;
                    let values = edn.fields(FIELDS, |other| {
                        is_key_misspelled |= is_like_key(field_name(other));
                        if other.starts_with(|letter: char| letter.is_ascii_digit()) {
                            stray_number.get_or_insert_with(|| excerpt(other).into_owned());
                        }
                    })?;
                    if let Some(number) = stray_number {
                        self.warn_about(
                            &number,
                            "is read as the name of a field and ignored: write numbers without spaces or commas",
                        );
                    }
                    self.add_map(Event::from_fields(values), is_key_misspelled)?;
                }
                "[" | "(" => {
                    open_lists += 1;
                    if has_closed_list {
                        self.second_list_line.get_or_insert(self.line);
                    }
                }
                "]" | ")" if open_lists > 0 => {
                    open_lists -= 1;
                    has_closed_list = true;
                }
                "#{" => {
                    return Err(
                        "the events are in a set, which has no order: list them one after another, or in a vector"
                            .into(),
                    );
                }
                _ if discards_next(token) => drop(edn.form()?),
                // A record is read as a map.
                _ if is_tag(token) => {}
                _ => return Err(format!("invalid event `{}`: expected a map, such as {EXAMPLE}", excerpt(token))),
            }
        }
        if open_lists > 0 {
            Err("unexpected end of file in the list of events: missing `]` or `)`".into())
        } else {
            Ok(())
        }
    }

    pub(super) fn read_json(&mut self, text: &'a str) -> Result<(), String> {
        let mut objects = Objects::new(text);
        loop {
            // An error needs its line, too.
            let next = objects.read();
            self.line = objects.line;
            self.second_list_line = objects.second_array_line;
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
        self.add(event, FailMeaning::HadNoEffect)?;
        // To overlook the keys would merge all registers.
        if is_key_misspelled && self.has_keys == Some(false) {
            self.warn(
                "ignoring a field that looks like a misspelling of `key`, so all requests are checked as a single \
                 register: rename it to `key`, or remove it",
            );
        }
        Ok(())
    }

    pub(super) fn read_log(&mut self, text: &'a str) -> Result<(), String> {
        let mut is_reprint = false;
        let mut gap = Gap::default();
        for (number, line) in (1..).zip(text.split_inclusive('\n')) {
            self.line = number;
            match log::read(line, self.vocabulary) {
                // These events were read already, when they had the prefix.
                _ if is_reprint && log::is_event_without_prefix(line) => self.file.skipped.other_lines += 1,
                Line::Event(_, rest) if matches!(log::read(rest, self.vocabulary), Line::Event(..)) => {
                    return Err("this line contains two events: put each on its own line".into());
                }
                Line::Event(Words { process: ":nemesis", kind: ":info" | ":invoke", .. }, _) => {
                    self.file.skipped.nemesis += 1;
                }
                Line::Event(words, rest) => {
                    if words.kind == ":invoke" {
                        let place = self.file.operations.len();
                        self.later_runs.extend(std::mem::take(&mut gap).run_start(number, place));
                    }
                    self.add_logged(words, rest)?;
                }
                Line::Damaged(part) => {
                    return Err(format!(
                        "`{}` looks like a corrupt or truncated event: expected an event such as `0 :invoke :write 1`",
                        blanks::reveal(&excerpt(part))
                    ));
                }
                Line::Other => {
                    if !blanks::trim(line).is_empty() {
                        self.file.skipped.other_lines += 1;
                    }
                    match log::marker(line) {
                        Some(Marker::Start) => {
                            gap.start_line.get_or_insert(number);
                            is_reprint = false;
                        }
                        Some(Marker::End) => gap.has_end = true,
                        None => {}
                    }
                    is_reprint |= line.contains(log::REPRINT) && !self.file.operations.is_empty();
                    if log::is_foreign_request(line) {
                        self.warn(
                            "skipping this line, which looks like a request in another format: keep each format in its \
                             own file",
                        );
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
            return Err("this line is truncated: expected an operation followed by a value or nil".into());
        };
        let after_value = rest.0;
        let trailing = blanks::trim(after_value);
        if prefix::is_before_process(process) {
            self.warn_about(
                process,
                "is read as the name of a process: if all but its last number is a prefix, as from `grep`, remove \
                 that from each line, and make sure that the lines are one whole run",
            );
        }
        // If the file ends right after the value, `12` may have become `1`, and a failure may have lost its reason.
        let ends_file = after_value.is_empty();
        let is_value_complete = value == "nil" || value.ends_with([']', '"']);
        if ends_file && (kind == ":fail" || !is_value_complete) {
            self.warn(
                "the last line does not end with a newline, so it may be truncated: add one if the line is whole",
            );
        }
        // Jepsen logs an error after the value; its first tests logged it instead of the value.
        let is_value_an_error = value.starts_with([':', '"']) && matches!(kind, ":fail" | ":info");
        let has_reason = !trailing.is_empty() || is_value_an_error;
        let fail_meaning = if has_reason { FailMeaning::HadNoEffect } else { FailMeaning::MayBeAnswer };
        let value = if is_value_an_error { "" } else { value };
        self.add(Event { process, kind, f, key: "", value, index: "", time: "", trailing }, fail_meaning)
    }
}
