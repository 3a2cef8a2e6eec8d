//! Reads one log: terms that are all written alike and separated alike, with or without brackets around the whole.

use super::words::{BLANKS, CLOSING, OPENING, QUOTES, cells_in, is_gap, is_number, is_one_of, numbers_in};
use crate::playground::settings::MAX_TERM;
use crate::types::excerpt;

/// What may stand before and after each term. The stage writes `t2` for term 2.
const NOTATIONS: [(&str, &str); 7] = [("", ""), ("t", ""), ("T", ""), ("[", "]"), ("(", ")"), ("\"", "\""), ("'", "'")];

pub(super) fn read_terms(log: &str) -> Result<Vec<u64>, String> {
    let log = space_boxes(log);
    let log = without_enclosure(log.trim_end_matches(is_gap));
    if let Some(group) = first_group(log) {
        return Err(format!(
            "these numbers come in groups, such as `{}`: write only the terms, such as `1 1 2`, with a line per server",
            excerpt(group)
        ));
    }

    let cells = cells_in(log);
    let mut entries = Vec::new();
    for cell in &cells {
        // An empty cell stays, so that it is reported instead of shifting the later entries.
        entries.extend(if cell.is_empty() { "-" } else { cell }.split_whitespace());
    }
    while entries.last().is_some_and(|entry| is_one_of(BLANKS, entry)) {
        entries.pop();
    }
    let terms = read_entries(&entries)?;

    let has_several_cells = cells.iter().filter(|cell| !is_one_of(BLANKS, cell)).count() > 1;
    if let Some(cell) = cells.iter().find(|cell| has_several_cells && cell.contains(char::is_whitespace)) {
        return Err(format!(
            "it is unclear whether `{}` is part of the log: separate all terms alike, with a line per server",
            excerpt(cell)
        ));
    }
    if let Some(at) = (1..terms.len()).find(|at| terms[*at] < terms[at - 1]) {
        let (term, previous) = (terms[at], terms[at - 1]);
        return Err(format!(
            "entry {} has term {term}, after term {previous}: the terms in a log never decrease",
            at + 1
        ));
    }
    Ok(terms)
}

fn read_entries(entries: &[&str]) -> Result<Vec<u64>, String> {
    let mut terms = Vec::new();
    let mut first_notation = None;
    for (index, entry) in (1..).zip(entries) {
        if is_one_of(BLANKS, entry) {
            return Err(format!("entry {index} is missing: a log has no gaps, so write its term or remove its cell"));
        }
        let typed = excerpt(entry);
        let Some((notation, digits)) = split_notation(entry) else {
            return Err(format!(
                "`{typed}` is not a term: write only the term of each entry, such as `1 1 2`, or `-` for an empty log"
            ));
        };
        if *first_notation.get_or_insert(notation) != notation {
            return Err(format!(
                "`{typed}` is written unlike `{}`, so one of them may be no entry: remove it, or write all terms alike",
                excerpt(entries[0])
            ));
        }
        let Some(term) = digits.parse().ok().filter(|term| (1..=MAX_TERM).contains(term)) else {
            return Err(format!(
                "`{typed}` is not a term: expected whole numbers from 1 to {MAX_TERM}, such as `1 1 2`"
            ));
        };
        terms.push(term);
    }
    Ok(terms)
}

/// The position of an entry's notation in `NOTATIONS`, and its digits.
pub(super) fn split_notation(entry: &str) -> Option<(usize, &str)> {
    NOTATIONS.iter().enumerate().find_map(|(notation, (before, after))| {
        let digits = entry.strip_prefix(before)?.strip_suffix(after)?;
        is_number(digits).then_some((notation, digits))
    })
}

/// Turns `[ 1 ][ 2 ]` into `[1] [2]`, so that each box is one word.
fn space_boxes(log: &str) -> String {
    let mut text = String::new();
    for c in log.chars() {
        if CLOSING.contains(&c) {
            text.truncate(text.trim_end().len());
        } else if OPENING.contains(&c) && text.ends_with(CLOSING) {
            text.push(' ');
        }
        if !(c.is_whitespace() && text.ends_with(OPENING)) {
            text.push(c);
        }
    }
    text
}

/// Removes quotes and brackets that enclose the whole log, as in `"[1, 2]"` but not in `[1] [2]`.
fn without_enclosure(log: &str) -> &str {
    let mut log = log.trim_start_matches(|c: char| c.is_whitespace() && c != '\t');
    // Two quotes without anything between them may be a ditto mark.
    if let Some(inner) = log.strip_prefix(QUOTES).and_then(|rest| rest.strip_suffix(QUOTES))
        && !inner.trim().is_empty()
        && !inner.contains(QUOTES)
    {
        log = inner;
    }
    let Some(inner) = log.strip_prefix(OPENING).and_then(|rest| rest.strip_suffix(CLOSING)) else { return log };
    let closes_early = inner.find(CLOSING).is_some_and(|end| !inner[..end].contains(OPENING));
    if closes_early { log } else { inner }
}

/// The first brackets or quotes that tie several numbers together, as in `(1,1) (1,2)` or `2 [1, 1]`.
fn first_group(log: &str) -> Option<&str> {
    let mut start = None;
    for (at, c) in log.char_indices() {
        let is_quote = QUOTES.contains(&c);
        if OPENING.contains(&c) || (is_quote && start.is_none()) {
            start = Some(at);
        } else if is_quote || CLOSING.contains(&c) {
            let group = start.take().map(|start| &log[start..=at]);
            if group.is_some_and(|group| numbers_in(group).len() > 1) {
                return group;
            }
        }
    }
    None
}
