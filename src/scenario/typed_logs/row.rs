//! Splits a piece of the text into a name and a log.

use std::ops::RangeInclusive;

use super::name::{Name, Style, is_role};
use super::terms::{read_terms, split_notation};
use super::words::{
    BLANKS, CLOSING, QUOTES, SEPARATORS, SERVERS, has_digit, has_run_of_numbers, is_gap, is_one_of, is_padding,
    numbers_in, parts_of,
};
use crate::types::excerpt;

/// A piece, cut where its name ends. Both parts are as they were typed, and either can be empty.
pub(super) struct Split<'a> {
    pub(super) name: &'a str,
    pub(super) log: &'a str,
    pub(super) ending: Ending,
}

/// What ends a name.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Ending {
    /// Or a similar sign, such as `=`.
    Colon,
    Cell,
    Space,
}

impl<'a> Split<'a> {
    pub(super) fn new(text: &'a str) -> Split<'a> {
        let trimmed = text.trim_start_matches(is_gap);
        if let Some((name, rest)) = split_at_colon(trimmed) {
            return Split { name, log: after_separator(rest).unwrap_or(rest), ending: Ending::Colon };
        }
        let (name, rest) = trimmed.split_at(end_of_name(trimmed));
        if name.is_empty() {
            // An empty first cell is a missing entry, but the border of a table is none.
            let log = text.trim_start().strip_prefix('|').unwrap_or(text);
            return Split { name, log, ending: Ending::Space };
        }
        match after_separator(rest) {
            Some(log) => Split { name, log, ending: Ending::Cell },
            None => Split { name, log: rest, ending: Ending::Space },
        }
    }

    /// For a table whose heading says that the first column has the names, which may then be numbers.
    pub(super) fn at_first_cell(text: &'a str) -> Split<'a> {
        match text.trim_start_matches([' ', '|']).split_once(SEPARATORS) {
            Some((name, log)) if !name.trim().is_empty() && !name.contains(':') => {
                Split { name, log, ending: Ending::Cell }
            }
            _ => Split::new(text),
        }
    }
}

/// The row of a server.
pub(super) struct Row {
    pub(super) lines: RangeInclusive<usize>,
    pub(super) name: Option<Name>,
    pub(super) ending: Ending,
    /// As it was typed. Empty if the row has nothing but a name, not even a sign for an empty log.
    pub(super) log: String,
    pub(super) terms: Vec<u64>,
}

impl Row {
    pub(super) fn read(lines: RangeInclusive<usize>, split: &Split<'_>) -> Result<Row, String> {
        let (log, role) = split_off_role(split.log);
        let name = read_name(format!("{} {role}", split.name).trim(), split.ending)?;
        let terms = read_terms(log).map_err(|why| {
            let may_be_numbered = name.is_none() && log.starts_with(char::is_numeric) && !log.contains(['[', '(', '/']);
            why + if may_be_numbered { " (if the line begins with a server's number, add a colon)" } else { "" }
        })?;
        Ok(Row { lines, name, ending: split.ending, log: log.trim_matches(is_gap).to_string(), terms })
    }

    pub(super) fn line(&self) -> usize {
        *self.lines.start()
    }

    pub(super) fn number(&self) -> Option<usize> {
        self.name.as_ref()?.number
    }
}

fn read_name(typed: &str, ending: Ending) -> Result<Option<Name>, String> {
    if typed.is_empty() {
        return Ok(None);
    }
    let Some(name) = Name::read(typed) else {
        return Err(format!(
            "`{}` is not the name of one server: write a line such as `n1: 1 1 2` for each server, \
            and begin any other line with `#`",
            excerpt(typed)
        ));
    };
    // `Follower 1 1` and `t1 t1` have one entry or two, and `Week 3` may be a title.
    let is_unclear = name.style == Style::Word || is_one_of("follower candidate", typed);
    let looks_like_term = name.style == Style::Numbered("t".into());
    if (is_unclear && ending == Ending::Space) || (looks_like_term && ending != Ending::Colon) {
        return Err(needs_colon(&name));
    }
    Ok(Some(name))
}

pub(super) fn needs_colon(name: &Name) -> String {
    format!(
        "it is unclear whether `{}` is a server's whole name: add a colon after the name, \
        or begin the line with `#` if it has no log",
        excerpt(&name.text)
    )
}

/// What follows the separator with which a text begins.
fn after_separator(text: &str) -> Option<&str> {
    text.trim_start_matches(|c: char| c.is_whitespace() && c != '\t').strip_prefix(SEPARATORS)
}

fn split_at_colon(text: &str) -> Option<(&str, &str)> {
    // An arrow after a number links entries.
    let arrows: &[&str] = if text.starts_with(char::is_alphabetic) { &["=>", "->", "→"] } else { &[] };
    let splits = arrows.iter().chain(&[":", "="]).filter_map(|sign| text.split_once(sign));
    splits.min_by_key(|(name, _)| name.len()).filter(|(name, _)| !name.is_empty() && !has_run_of_numbers(name))
}

/// Where the name ends in a row without a colon.
fn end_of_name(text: &str) -> usize {
    // In a table, a name such as `Follower 1` has a cell of its own.
    if let Some((cell, _)) = text.split_once(['\t', '|']) {
        let is_name = cell.starts_with(char::is_alphabetic) && !is_one_of(BLANKS, cell.trim());
        if is_name && numbers_in(cell).len() <= 1 && !cell.contains([',', ';']) {
            return cell.len();
        }
    }

    let mut end = 0;
    let mut previous = "";
    let mut position = 0;
    for padded in text.split_inclusive(is_padding) {
        let word = padded.trim_end_matches(is_padding);
        if !word.is_empty() {
            let is_term = end > 0 && split_notation(word).is_some();
            let is_text = word.starts_with(|c: char| c.is_alphabetic() || c == '#') && !is_one_of(BLANKS, word);
            // As in `Server 1` and `leader for term 8`.
            let awaits_number = is_one_of(SERVERS, previous) || is_one_of("term", previous);
            if (is_term || !is_text) && !awaits_number {
                break;
            }
            previous = word;
            let closes_name = padded.ends_with(CLOSING) || padded.ends_with(QUOTES);
            end = position + if closes_name { padded.len() } else { word.len() };
        }
        if padded.ends_with(SEPARATORS) {
            break;
        }
        position += padded.len();
    }
    end
}

/// Separates a role that follows the terms, as in `1 1 2 (leader)` or `1 <- crashed`.
fn split_off_role(log: &str) -> (&str, String) {
    if let Some(start) = log.find(char::is_alphabetic)
        && has_digit(&log[..start])
        && let role = parts_of(&log[start..])
        && is_role(&role)
    {
        return (log[..start].trim_end_matches([' ', '(', '<', '-', '←']), role.join(" "));
    }
    (log, String::new())
}
