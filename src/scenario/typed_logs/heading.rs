//! The lines that give no log: a table's heading, a label and a title. None of them may hide a log, or a column whose
//! numbers would be taken for entries.

use super::name::is_server_name;
use super::row::{Ending, Split};
use super::words::{
    INDEXES, LOGS, OPENING, SEPARATORS, SERVERS, STATE, TITLES, cells_in, counts_up, has_digit, has_letter,
    has_run_of_numbers, is_gap, is_in_any, is_number, is_one_of, parts_of, words_in,
};
use crate::types::excerpt;

/// After the names, a table has either one column with the logs, or a numbered column per entry.
#[derive(Clone, Copy, Default)]
pub(super) struct Heading {
    /// How many columns are numbered.
    pub(super) width: Option<usize>,
    pub(super) has_name_column: bool,
}

/// `None` if the text is no heading.
pub(super) fn read_heading(text: &str) -> Result<Option<Heading>, String> {
    let split = Split::new(text);
    let corner = parts_of(split.name);
    let is_corner = split.name.trim() == "#"
        || (corner.iter().all(|word| is_in_any(&[SERVERS, INDEXES, LOGS], word))
            && corner.iter().any(|word| is_in_any(&[SERVERS, INDEXES], word)));
    if is_corner && corner.len() <= 2 && !words_in(split.log).is_empty() {
        let columns = if split.log.contains(SEPARATORS) || !has_digit(split.log) {
            cells_in(split.log)
        } else {
            words_in(split.log)
        };
        let has_name_column = split.ending == Ending::Cell && corner.iter().any(|word| is_one_of(SERVERS, word));
        return Ok(Some(Heading { width: count_columns(&columns)?, has_name_column }));
    }

    // The corner is empty.
    if let ["", columns @ ..] = &cells_in(text.trim_start().strip_prefix('|').unwrap_or(text))[..] {
        let has_extra_column = columns.first() == Some(&"1") && has_letter(text);
        match count_columns(columns) {
            Ok(width) if width != Some(1) => return Ok(Some(Heading { width, has_name_column: false })),
            Err(why) if has_extra_column => return Err(why),
            _ => {}
        }
    }

    // The paper has the label after the indexes.
    let indexes = text.trim_end().strip_suffix("log index").map(words_in).filter(|words| counts_up(words));
    Ok(indexes.map(|indexes| Heading { width: Some(indexes.len()), has_name_column: false }))
}

/// `None` for one column of whole logs.
fn count_columns(columns: &[&str]) -> Result<Option<usize>, String> {
    let is_about_logs = |column: &str| {
        let words = parts_of(column);
        !words.is_empty() && words.iter().all(|word| is_one_of(LOGS, word))
    };
    if matches!(columns, [only] if is_about_logs(only)) {
        return Ok(None);
    }

    let mut indexes = Vec::new();
    for column in columns {
        match parts_of(column)[..] {
            [index] if is_number(index) => indexes.push(index),
            [word, index] if is_in_any(&[INDEXES, "e i"], word) && is_number(index) => indexes.push(index),
            _ if is_server_name(column) && indexes.is_empty() && columns.iter().all(|other| is_server_name(other)) => {
                return Err(format!(
                    "this table has a column per server, such as `{}`: give each a row instead",
                    excerpt(column)
                ));
            }
            // Another column is at fault.
            _ if is_about_logs(column) && !columns.iter().all(|other| is_about_logs(other) || has_digit(other)) => {}
            _ => return Err(extra_column(column)),
        }
    }
    if !counts_up(&indexes) {
        return Err(format!(
            "`{}` are not the indexes from 1: write each log from its first entry, with a line per server",
            excerpt(&indexes.join(" "))
        ));
    }
    Ok(Some(indexes.len()))
}

pub(super) fn extra_column(heading: &str) -> String {
    let column = if heading.is_empty() { "without a heading".into() } else { format!("`{}`", excerpt(heading)) };
    format!("the column {column} would be read as entries: keep only the servers' names and their logs")
}

/// The first word that names something else that a server stores, such as its current term.
pub(super) fn find_state(text: &str) -> Option<&str> {
    parts_of(text).into_iter().find(|word| is_one_of(STATE, word))
}

/// Whether the text only says what comes next, as `Raft logs`, `Consider these logs:` and `logs = [` do.
pub(super) fn is_label(text: &str) -> bool {
    let text = text.trim_matches(is_gap);
    let name = Split::new(text).name;
    if has_digit(text) || text.contains(SEPARATORS) || find_state(text).is_some() || is_server_name(name) {
        return false;
    }
    let words = words_in(text.trim_end_matches(':'));
    let is_known = match words[..] {
        [only] => is_in_any(&[LOGS, INDEXES, "followers servers nodes"], only),
        ["possible", "followers"] | ["log", "index"] => true,
        [first, last] if is_in_any(&[SERVERS, "raft"], first) => is_one_of(LOGS, last),
        // Without the colon, these words could be the headings of columns.
        [.., last] => text.ends_with(':') && is_in_any(&[LOGS, "state"], last),
        [] => false,
    };
    is_known || (!words.is_empty() && text.ends_with(OPENING))
}

/// Whether the text is a title such as `Question 4 (10 points)`, or a figure's caption.
pub(super) fn is_title(text: &str) -> bool {
    let (title, caption) = text.split_once(':').unwrap_or((text, ""));
    let (title, remark) = title.split_once('(').unwrap_or((title, ""));
    let has_log = [title, remark].into_iter().any(has_run_of_numbers) || has_digit(caption);
    parts_of(title).first().is_some_and(|word| is_one_of(TITLES, word)) && !has_log
}

/// Whether the text is an exercise's question. A statement doesn't count, because "The others are empty." gives logs.
pub(super) fn is_question(text: &str) -> bool {
    text.trim_end().ends_with('?') && !has_digit(text) && !text.contains(':') && words_in(text).len() > 2
}
