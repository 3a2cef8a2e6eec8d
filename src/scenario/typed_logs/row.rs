//! Splits a piece of the text into a name and a log, and reads the log's terms.

use std::ops::RangeInclusive;

use super::pieces::Piece;
use super::words::{
    BLANKS, CLOSING, HEADINGS, OPENING, ROLES, SEPARATORS, has_digit, has_run_of_numbers, is_enclosing, is_number,
    is_one_of, is_padding, numbers_in, words_in,
};
use crate::playground::settings::MAX_TERM;
use crate::types::excerpt;

/// These would vanish with their brackets, so they get a dash.
const EMPTY_LISTS: [&str; 5] = ["[]", "[ ]", "{}", "()", "\"\""];

/// What may be the row of a server, or a heading.
pub(super) struct Row {
    pub(super) lines: RangeInclusive<usize>,
    /// Words that are separated by one space. Empty if the row has only terms.
    pub(super) name: String,
    /// Whether a colon or a similar sign says where the name ends.
    pub(super) has_colon: bool,
    /// What follows the name, as it was typed.
    pub(super) log: String,
}

impl Row {
    /// `None` if the piece has only padding.
    pub(super) fn new(piece: &Piece) -> Option<Row> {
        let text = EMPTY_LISTS.iter().fold(piece.text.clone(), |text, empty| text.replace(empty, "[-]"));
        if words_in(&text).is_empty() {
            return None;
        }
        let text = text.trim_start_matches(|c: char| c.is_whitespace() || SEPARATORS.contains(&c));
        let at_colon = split_at_colon(text);
        let (name, rest) = at_colon.unwrap_or_else(|| text.split_at(end_of_name(text)));
        let (log, label) = rest.split_at(start_of_label(rest));
        let name = [words_in(name), words_in(label)].concat().join(" ");
        Some(Row { lines: piece.lines.clone(), name, has_colon: at_colon.is_some(), log: log.to_string() })
    }

    pub(super) fn line(&self) -> usize {
        *self.lines.start()
    }

    /// Whether the row has nothing but a name, not even a sign for an empty log.
    pub(super) fn is_only_name(&self) -> bool {
        words_in(&self.log).is_empty()
    }

    /// The first number in the name, unless that is 0 or a term.
    pub(super) fn number(&self) -> Option<usize> {
        let before_term = self.name.split(" term ").next()?;
        numbers_in(before_term).first()?.parse().ok().filter(|number| *number > 0)
    }

    /// Whether anything follows that number, as in `S1 (crashed)`.
    pub(super) fn has_remark(&self) -> bool {
        let from_number = self.name.trim_start_matches(|c: char| !c.is_ascii_digit());
        from_number.trim_end_matches('.').contains(|c: char| !c.is_ascii_digit())
    }

    pub(super) fn terms(&self) -> Result<Vec<u64>, String> {
        if has_groups(&self.log) {
            return Err("these numbers come in groups, such as pairs of a term and an index: \
                write only the terms, such as `1 1 2`, with a line per server"
                .into());
        }
        let log = self.log.replace(is_enclosing, " ");
        let cells = cells_in(&log);
        let mut words = Vec::new();
        for cell in &cells {
            // An empty cell stays, so that it is reported instead of shifting the later entries.
            words.extend(if cell.is_empty() { vec!["-"] } else { words_in(cell) });
        }
        while words.last().is_some_and(|word| is_one_of(BLANKS, word)) {
            words.pop();
        }

        // The stage writes `t2` for term 2. Without a colon, the first such word could be the server's name.
        if self.has_colon {
            for word in &mut words {
                *word = word.strip_prefix(['t', 'T']).filter(|rest| is_number(rest)).unwrap_or(word);
            }
        }

        let has_several_cells = cells.iter().filter(|cell| has_digit(cell)).count() > 1;
        if let Some(cell) = cells.iter().find(|cell| has_several_cells && has_run_of_numbers(cell)) {
            return Err(format!(
                "it is unclear whether `{}` is part of the log: separate all terms alike, with a line per server",
                excerpt(cell)
            ));
        }
        read_terms(&words)
    }
}

/// The cells that follow a name.
pub(super) fn cells_in(text: &str) -> Vec<&str> {
    let separator = SEPARATORS.into_iter().find(|separator| text.contains(*separator)).unwrap_or(',');
    // The first separator may only end the name.
    let text = text.trim_start_matches(|c: char| c.is_whitespace() && c != separator);
    text.strip_prefix(separator).unwrap_or(text).split(separator).map(str::trim).collect()
}

fn split_at_colon(text: &str) -> Option<(&str, &str)> {
    // An arrow after a number links entries.
    let arrows: &[&str] = if text.starts_with(char::is_alphabetic) { &["=>", "->", "→"] } else { &[] };
    let splits = arrows.iter().chain(&[":", "="]).filter_map(|sign| text.split_once(sign));
    splits.min_by_key(|(name, _)| name.len()).filter(|(name, _)| !has_run_of_numbers(name))
}

/// Where the name ends in a row without a colon.
fn end_of_name(text: &str) -> usize {
    // In a table, a name such as `Replica 1` has a cell of its own.
    if let Some(end) = text.find(['\t', '|']) {
        let cell = text[..end].trim_start_matches(is_padding);
        if cell.starts_with(char::is_alphabetic) && numbers_in(cell).len() <= 1 && !cell.contains([',', ';']) {
            return end;
        }
    }

    // Otherwise the name ends with its number, or before the first term.
    let mut end = 0;
    let mut name = Vec::new();
    let mut position = 0;
    for padded in text.split_inclusive(is_padding) {
        let word = padded.trim_end_matches(is_padding);
        if !word.is_empty() {
            let begins_log = word.starts_with(|c: char| c.is_ascii_digit() || c == '-') || is_one_of(BLANKS, word);
            if begins_log && !awaits_number(&name) {
                break;
            }
            name.push(word);
            end = position + word.len();
        }
        if has_digit(word) || (!name.is_empty() && padded.ends_with(SEPARATORS)) {
            break;
        }
        position += padded.len();
    }
    end
}

/// Whether a number after these words is part of the name, as in `Server 1` and `leader for term 8`.
fn awaits_number(name: &[&str]) -> bool {
    match name {
        [] => false,
        [only] => is_one_of("server node", only),
        [first, .., last] => is_one_of(ROLES, first) && is_one_of("term", last),
    }
}

/// Where a label begins that follows the terms, such as `log index` or `(leader for term 8)`, or else the text's end.
fn start_of_label(log: &str) -> usize {
    let Some(start) = log.find(char::is_alphabetic).filter(|start| has_digit(&log[..*start])) else { return log.len() };
    let words = words_in(&log[start..]);
    let is_known = is_one_of(ROLES, words[0]) || is_one_of(HEADINGS, words[0]);
    let hides_entry = words.windows(2).any(|pair| has_digit(pair[1]) && !is_one_of("term", pair[0]));
    if is_known && !hides_entry { log[..start].trim_end_matches([' ', '<', '-', '←']).len() } else { log.len() }
}

/// Whether brackets or quotes tie some numbers together, as in `(1,1) (1,2)`, `1(1) 1(2)` or `2 [1, 1]`.
fn has_groups(log: &str) -> bool {
    let parts: Vec<&str> = log.split_inclusive(is_enclosing).filter(|part| has_digit(part)).collect();
    let is_group = |part: &str| (part.ends_with(CLOSING) || part.ends_with('"')) && numbers_in(part).len() > 1;
    let is_annotated = |part: &str| part.strip_suffix(OPENING).is_some_and(|text| text.ends_with(char::is_numeric));
    parts.len() > 1 && parts.iter().any(|part| is_group(part) || is_annotated(part))
}

fn read_terms(words: &[&str]) -> Result<Vec<u64>, String> {
    let mut terms = Vec::new();
    let mut previous = 0;
    for (index, word) in (1..).zip(words) {
        if is_one_of(BLANKS, word) {
            return Err(format!("entry {index} is missing: a log has no gaps"));
        }
        let Some(term) = word.parse::<u64>().ok().filter(|term| (1..=MAX_TERM).contains(term)) else {
            return Err(format!(
                "`{}` is not a term: expected whole numbers from 1 to {MAX_TERM}, such as `1 1 2`",
                excerpt(word)
            ));
        };
        if term < previous {
            return Err(format!(
                "entry {index} has term {term}, after term {previous}: the terms in a log never decrease"
            ));
        }
        previous = term;
        terms.push(term);
    }
    Ok(terms)
}
