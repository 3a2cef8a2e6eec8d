//! Finds the rows of the servers, and rejects those that have a second meaning next to the others.

use super::heading::{Heading, extra_column, find_state, is_label, is_question, is_title, read_heading};
use super::markup::is_rule;
use super::name::{Name, Style, is_server_name};
use super::pieces::{self, Piece};
use super::row::{Ending, Row, Split, needs_colon};
use super::words::{CLOSING, OPENING, counts_up, is_gap, is_number, words_in};
use super::{Severity, TypedLogs};
use crate::types::excerpt;

/// A first row that counts up to this number or beyond may be the row of indexes as well as a log.
const DOUBTFUL_RUN_OF_TERMS: usize = 3;
const NAME_THE_LINES: &str = "begin each log with a name such as `n1:`";

impl TypedLogs {
    /// Returns the rows that can be read, and the table's heading. Any other line that isn't skipped gets an error.
    pub(super) fn read_rows(&mut self, text: &str) -> (Vec<Row>, Option<Heading>) {
        let mut rows = Vec::new();
        let mut heading = None;
        for piece in pieces::cut(text) {
            match read_piece(&piece, heading, rows.is_empty()) {
                Ok(Reading::Row(row)) => rows.push(row),
                Ok(Reading::Heading(found)) => heading = Some(found),
                Ok(Reading::Nothing) => {}
                Err(why) => self.report(*piece.lines.start(), Severity::Error, why),
            }
        }
        self.attach_separate_names(&mut rows);
        let heading = heading.or_else(|| take_unlabeled_indexes(text, &mut rows));
        (rows, heading)
    }

    /// Text that is copied from a figure often has each name on the line above its log.
    fn attach_separate_names(&mut self, rows: &mut Vec<Row>) {
        let is_pair = |pair: &[Row]| matches!(pair, [name, log] if name.log.is_empty() && log.name.is_none());
        if !rows.chunks(2).all(is_pair) {
            return;
        }
        for pair in rows.chunks_mut(2) {
            pair[1].name = pair[0].name.take();
            pair[1].ending = pair[0].ending;
            let why = format!("this is taken for the name of the log in line {}", pair[1].line());
            self.report(pair[0].line(), Severity::Note, why);
        }
        rows.retain(|row| row.name.is_some());
    }

    pub(super) fn check_rows(&mut self, text: &str, rows: &[Row], heading: Option<Heading>) {
        let has_names = rows.iter().any(|row| row.name.is_some());
        for (position, row) in rows.iter().enumerate() {
            let checked = match &row.name {
                Some(name) => {
                    check_name(name, row, &rows[..position], heading).and_then(|()| check_role(name, row, rows))
                }
                None if has_names => Err(format!(
                    "this line names no server: begin `{}` with a name such as `n1:`, or with `#` if it is a heading",
                    excerpt(&row.log)
                )),
                None => Ok(()),
            };
            if let Err(why) = checked.and_then(|()| check_log(row, rows, heading)) {
                self.report(row.line(), Severity::Error, why);
            }
        }
        if !has_names && let Some((line, why)) = find_doubt_without_names(text, rows, heading) {
            self.report(line, Severity::Error, why);
        }
    }
}

enum Reading {
    Row(Row),
    Heading(Heading),
    Nothing,
}

fn read_piece(Piece { lines, text }: &Piece, heading: Option<Heading>, is_at_top: bool) -> Result<Reading, String> {
    if is_only_layout(text) || is_title(text) || is_question(text) {
        return Ok(Reading::Nothing);
    }
    if let Some(heading) = read_heading(text)? {
        return Ok(Reading::Heading(heading));
    }
    if is_label(text) {
        return Ok(Reading::Nothing);
    }

    let has_name_column = heading.is_some_and(|heading| heading.has_name_column);
    let split = if has_name_column { Split::at_first_cell(text) } else { Split::new(text) };
    Row::read(lines.clone(), &split).map(Reading::Row).map_err(|why| {
        let may_be_heading = is_at_top && split.ending != Ending::Colon && !is_server_name(split.name);
        match find_state(text) {
            Some(column) if may_be_heading => extra_column(column),
            _ => why,
        }
    })
}

/// Whether the text has only separators, or the brackets around a list of logs.
fn is_only_layout(text: &str) -> bool {
    let has_only = |brackets: [char; 3]| text.chars().all(|c| is_gap(c) || brackets.contains(&c));
    has_only(OPENING) || has_only(CLOSING)
}

/// Whether the first row has no name, and counts up to the longest log.
fn begins_with_indexes(rows: &[Row]) -> bool {
    let [first, others @ ..] = rows else { return false };
    let spans_all = !others.is_empty() && others.iter().all(|row| row.terms.len() <= first.terms.len());
    first.name.is_none() && spans_all && !first.log.starts_with(OPENING) && counts_up(&words_in(&first.log))
}

/// Such a row is the heading if all others have names, or if Markdown marks it as one.
fn take_unlabeled_indexes(text: &str, rows: &mut Vec<Row>) -> Option<Heading> {
    if !begins_with_indexes(rows) {
        return None;
    }
    let width = rows[0].terms.len();
    let next_line = text.lines().nth(rows[0].line()).unwrap_or_default();
    let is_markdown_heading = is_rule(next_line) && next_line.contains('|');
    let is_above_names = width > 1 && rows[1..].iter().all(|row| row.name.is_some() && !row.log.is_empty());
    if !is_markdown_heading && !is_above_names {
        return None;
    }
    rows.remove(0);
    Some(Heading { width: Some(width), has_name_column: false })
}

fn check_name(name: &Name, row: &Row, earlier_rows: &[Row], heading: Option<Heading>) -> Result<(), String> {
    let typed = excerpt(&name.text);
    for earlier in earlier_rows {
        let Some(other) = &earlier.name else { continue };
        let line = earlier.line();
        if other.text.eq_ignore_ascii_case(&name.text) {
            return Err(format!(
                "line {line} is also named `{typed}`: give each server its own name, followed by a colon"
            ));
        }
        if other.style != name.style && other.style != Style::Role && name.style != Style::Role {
            return Err(format!(
                "`{typed}` is named unlike `{}` in line {line}, so one of them may be no server: \
                name all servers alike, and begin any other line with `#`",
                excerpt(&other.text)
            ));
        }
    }
    // Its row may be the table's heading, in words that we don't know.
    if name.style == Style::Word && row.ending != Ending::Colon && heading.is_none() {
        return Err(needs_colon(name));
    }
    if row.log.is_empty() && !name.can_stand_alone() {
        return Err(format!("`{typed}` has no log: write `-` for an empty one, or begin the line with `#`"));
    }
    Ok(())
}

/// Among numbered servers, `Leader: 2` may say which of them leads.
fn check_role(name: &Name, row: &Row, rows: &[Row]) -> Result<(), String> {
    let is_numbered = |other: &Row| matches!(other.name, Some(Name { style: Style::Numbered(_), .. }));
    if name.style == Style::Role && is_number(&row.log) && rows.iter().any(is_numbered) {
        let log = &row.log;
        return Err(format!("`{log}` may be a log or a server's number: name all servers alike, or remove this line"));
    }
    Ok(())
}

fn check_log(row: &Row, rows: &[Row], heading: Option<Heading>) -> Result<(), String> {
    let log = excerpt(&row.log);
    if let Some(extra) = heading.and_then(|heading| row.terms.get(heading.width?)) {
        return Err(format!("`{extra}` has no index above it: number its column, or remove it if it is no entry"));
    }

    // Parentheses often hold a server's current term.
    let has_parentheses = |row: &Row| row.log.starts_with('(');
    let is_plain = |other: &Row| !other.terms.is_empty() && !has_parentheses(other);
    if row.terms.len() == 1 && has_parentheses(row) && rows.iter().any(is_plain) {
        return Err(format!("`{log}` may be no entry: write it like the other logs, or write `-` for an empty log"));
    }
    Ok(())
}

/// Without names, only the layout says what a server is. Returns the line at which it could say something else.
fn find_doubt_without_names(text: &str, rows: &[Row], heading: Option<Heading>) -> Option<(usize, String)> {
    let (first, last) = (rows.first()?, rows.last()?);
    if first.lines == last.lines {
        return None;
    }
    if let Some(pair) = rows.windows(2).find(|pair| pair[0].lines == pair[1].lines) {
        let why = format!("`{}` may be an entry or another server's log: {NAME_THE_LINES}", excerpt(&pair[1].log));
        return Some((pair[1].line(), why));
    }
    if heading.is_none() && first.terms.len() >= DOUBTFUL_RUN_OF_TERMS && begins_with_indexes(rows) {
        let why = format!(
            "`{}` may be a log or the indexes: begin it with `index`, or {NAME_THE_LINES}",
            excerpt(&first.log)
        );
        return Some((first.line(), why));
    }
    let may_be_numbered = |(number, row): (u64, &Row)| {
        row.terms.len() > 1 && row.terms[0] == number && row.log.starts_with(char::is_numeric)
    };
    if (1..).zip(rows).all(may_be_numbered) {
        return Some((first.line(), format!("the first `1` may be a term or a server's number: {NAME_THE_LINES}")));
    }

    let is_blank = |typed: &str| typed.chars().all(|c| is_gap(c) || c == '-');
    let is_skipped = |line: usize| !rows.iter().any(|row| row.lines.contains(&line));
    let mut between = (1..).zip(text.lines()).take(last.line()).skip(first.line());
    let (line, _) = between.find(|(line, typed)| is_blank(typed) && is_skipped(*line))?;
    Some((line, "this line may be an empty log: write `-` for one, or remove the line".into()))
}
