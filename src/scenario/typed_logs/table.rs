//! Decides which rows are servers, and which are titles or headings.

use std::ptr;

use super::markup::is_rule;
use super::row::{Row, cells_in};
use super::words::{
    BLANKS, HEADINGS, SEPARATORS, SERVERS, TITLES, has_digit, has_letter, has_run_of_numbers, is_number, is_one_of,
    is_padding, is_server_name, numbers_in, stem_of, words_in,
};
use super::{Severity, TypedLogs};
use crate::types::excerpt;

/// More than there can be servers. The limit keeps the time linear in the length of the text.
const MAX_EXAMPLES: usize = 16;
/// A row that counts from 1 to this number or beyond is more likely the row of indexes than a log.
const UNLIKELY_RUN_OF_TERMS: usize = 4;

impl TypedLogs {
    /// Keeps the rows of servers, and reports the rows that are ambiguous.
    pub(super) fn find_servers(&mut self, text: &str, rows: Vec<Row>) -> Vec<Row> {
        let table = Table::new(&rows);
        let roles: Vec<_> = rows.iter().map(|row| role_of(row, &table)).collect();
        let mut servers = Vec::new();
        let mut first_column_has_names = false;
        for (mut row, role) in rows.into_iter().zip(roles) {
            match role {
                Ok(Role::Server) => {
                    if first_column_has_names && row.name.is_empty() {
                        take_first_cell_as_name(&mut row);
                    }
                    servers.push(row);
                }
                Ok(Role::Heading) => {
                    first_column_has_names |= is_one_of(SERVERS, &row.name) && row.log.contains(SEPARATORS);
                }
                Err(why) => self.report(row.line(), Severity::Error, why),
            }
        }
        self.remove_unlabeled_indexes(text, &mut servers);
        self.attach_separate_names(&mut servers);
        self.warn_of_odd_name(&servers);
        servers
    }

    /// No list has every word for a heading or a total, so a single unusual name among usual ones is pointed out.
    fn warn_of_odd_name(&mut self, rows: &[Row]) {
        let odd: Vec<&Row> = rows.iter().filter(|row| !is_server_name(&row.name)).collect();
        let [row] = odd[..] else { return };
        if rows.len() > 2 && !row.name.is_empty() {
            let why = format!("`{}` is read as a server: if it is none, remove this line", excerpt(&row.name));
            self.report(row.line(), Severity::Warning, why);
        }
    }

    /// A row that counts up to the longest log is the row of indexes if other rows have names, or if it heads a
    /// Markdown table. Otherwise it may be a log, and so it stays.
    fn remove_unlabeled_indexes(&mut self, text: &str, rows: &mut Vec<Row>) {
        let longest = longest_log(rows);
        let spans_all = |row: &Row| numbers_in(&row.log).len() == longest && counts_up(&words_in(&row.log));
        let Some(position) = rows.iter().position(|row| row.name.is_empty() && spans_all(row)) else { return };
        let has_named_log = rows.iter().any(|row| !row.name.is_empty() && !row.is_only_name());
        let next_line = text.lines().nth(rows[position].line()).unwrap_or_default();
        let is_markdown_heading = position == 0 && rows.len() > 1 && is_rule(next_line) && next_line.contains('|');
        if (has_named_log && longest > 1) || is_markdown_heading {
            rows.remove(position);
        } else if position == 0 && rows.len() > 1 && longest > 2 {
            let severity = if longest < UNLIKELY_RUN_OF_TERMS { Severity::Note } else { Severity::Warning };
            let why = "this line is read as a log: if it numbers the entries, begin it with `index`";
            self.report(rows[0].line(), severity, why);
        }
    }

    /// Text that is copied from a figure often has the names on lines of their own. They go with the logs in order.
    fn attach_separate_names(&mut self, rows: &mut Vec<Row>) {
        let names: Vec<usize> = (0..rows.len()).filter(|at| rows[*at].is_only_name()).collect();
        let logs: Vec<usize> = (0..rows.len()).filter(|at| rows[*at].name.is_empty()).collect();
        let all_are_separate = names.len() + logs.len() == rows.len();
        // Figure 7 has its leader's label on two lines, beside the log.
        let is_only_leader = matches!(names[..], [only] if is_one_of("leader", stem_of(&rows[only].name)));
        if names.len() != logs.len() || !(all_are_separate || is_only_leader) {
            return;
        }
        for (name, log) in names.into_iter().zip(logs) {
            rows[log].name = rows[name].name.clone();
            let why = format!("this is taken for the name of the log in line {}", rows[log].line());
            self.report(rows[name].line(), Severity::Note, why);
        }
        rows.retain(|row| !row.is_only_name());
    }
}

fn longest_log(rows: &[Row]) -> usize {
    rows.iter().map(|row| numbers_in(&row.log).len()).max().unwrap_or(0)
}

/// What the other rows reveal about a doubtful one.
struct Table<'a> {
    /// The most numbers that a row has after its name.
    longest: usize,
    /// The first rows that have a name and terms.
    examples: Vec<&'a Row>,
}

impl<'a> Table<'a> {
    fn new(rows: &'a [Row]) -> Table<'a> {
        let is_example = |row: &&Row| has_digit(&row.log) && !is_heading(row) && !is_title(row);
        Table { longest: longest_log(rows), examples: rows.iter().filter(is_example).take(MAX_EXAMPLES).collect() }
    }
}

enum Role {
    Server,
    /// Also a title, a label or a sentence.
    Heading,
}

fn role_of(row: &Row, table: &Table<'_>) -> Result<Role, String> {
    if row.name.is_empty() {
        return Ok(Role::Server);
    }
    let words = words_in(&row.log);
    if is_title(row) {
        return Ok(Role::Heading);
    }
    if is_heading(row) {
        return check_heading(row, table.longest);
    }

    // In `Quiz 3`, nothing but a space sets the number apart from the name.
    let is_set_apart = row.has_colon || has_digit(&row.name) || row.log.trim_start_matches(' ').starts_with(is_padding);
    let has_log = match words[..] {
        [] => false,
        [only] => is_one_of(BLANKS, only) || (is_number(only) && (is_set_apart || table.examples.len() == 1)),
        _ => has_run_of_numbers(&row.log),
    };
    let is_like_server = table.examples.iter().any(|other| !ptr::eq(row, *other) && are_alike(&row.name, &other.name));
    let follows_server = table.examples.first().is_some_and(|first| first.line() < row.line());
    let is_later_name = follows_server && row.has_colon && !row.name.contains(' ');
    // Without any terms in the text, `Alice:` and `Bob:` can only be empty logs.
    let is_in_empty_cluster = table.longest == 0 && row.has_colon && words.is_empty();
    if has_log || is_server_name(&row.name) || is_like_server || is_later_name || is_in_empty_cluster {
        return Ok(Role::Server);
    }
    if matches!(words[..], [only] if is_number(only)) {
        let name = excerpt(&row.name);
        return Err(format!("`{name}` may be a title or a server: remove this line, or add a colon after the name"));
    }
    check_columns(row)
}

fn is_heading(row: &Row) -> bool {
    let is_corner = is_one_of(SERVERS, &row.name) && row.log.contains(SEPARATORS);
    // The corner of a table may name both directions, as in `Server / index`.
    let mut words = row.name.split([' ', '/', '\\']).filter(|word| !word.is_empty());
    is_corner || words.all(|word| is_one_of(HEADINGS, word))
}

fn is_title(row: &Row) -> bool {
    let ends_with_log = has_run_of_numbers(&row.log) && words_in(&row.log).last().is_some_and(|word| is_number(word));
    is_one_of(TITLES, stem_of(&row.name)) && !ends_with_log
}

/// Whether two names are of one kind, such as `Alice` and `Bob`, or `host 1` and `host 2`.
fn are_alike(name: &str, other: &str) -> bool {
    if has_digit(name) || has_digit(other) {
        return has_digit(name) && stem_of(name) == stem_of(other);
    }
    !is_server_name(other) && words_in(name).len() == words_in(other).len()
}

/// A heading must not hide a log, nor say that the table is of another shape than the one that is read.
fn check_heading(row: &Row, longest: usize) -> Result<Role, String> {
    let words = words_in(&row.log);
    let is_label = words.len() == 1 && !row.has_colon;
    let has_only_numbers = !words.is_empty() && words.iter().all(|word| is_number(word));
    if has_only_numbers && !is_label && !counts_up(&words) {
        return Err(format!(
            "`{}` names no server, and its numbers are not the indexes from 1: remove this line, or name a server",
            excerpt(&row.name)
        ));
    }
    // After an empty corner, the first word heads a column of its own.
    let is_about_terms = is_one_of("term currentterm", &row.name) && row.log.contains(SEPARATORS) && !words.is_empty();
    if is_about_terms && (has_letter(&row.log) || words.len() < longest) {
        return Err(extra_column(&row.name));
    }
    check_columns(row)
}

fn extra_column(heading: &str) -> String {
    format!("the column `{}` would be read as entries: keep only the servers' names and their logs", excerpt(heading))
}

/// After the names, a table may have one column with the logs, or a numbered column per entry.
fn check_columns(row: &Row) -> Result<Role, String> {
    let columns = columns_of(row);
    if columns.len() < 2 {
        return Ok(Role::Heading);
    }
    // `e1` and `i1` are entries and indexes.
    let is_server = |column: &str| has_letter(column) && is_server_name(column) && !is_one_of("e i", stem_of(column));
    if is_server(columns[0]) && is_server(columns[1]) {
        return Err("this table has a column per server: give each server a row instead".into());
    }
    let is_about_entries = |column: &str| has_digit(column) || is_one_of("log logs entries", stem_of(column));
    match columns.iter().find(|column| has_letter(column) && !is_about_entries(column)) {
        Some(column) => Err(extra_column(column)),
        None => Ok(Role::Heading),
    }
}

/// The headings of the columns after the first. A sentence has none.
fn columns_of(row: &Row) -> Vec<&str> {
    let name: Vec<&str> = row.name.split(' ').collect();
    // With only spaces between them, the headings were taken for one name.
    let is_spaced = name.len() > 1 && !row.log.contains(SEPARATORS) && is_one_of("server node index", name[0]);
    if is_spaced && (name.iter().any(|word| is_one_of("term", word)) || has_digit(&row.name)) {
        return [&name[1..], &words_in(&row.log)].concat();
    }
    let is_table = row.log.contains(['\t', '|']) || is_heading(row);
    cells_in(&row.log).into_iter().filter(|column| is_table && !column.is_empty()).collect()
}

/// Whether these are indexes. Programmers count them from 0.
fn counts_up(words: &[&str]) -> bool {
    let first = usize::from(words.first() != Some(&"0"));
    !words.is_empty() && (first..).zip(words).all(|(index, word)| word.parse() == Ok(index))
}

fn take_first_cell_as_name(row: &mut Row) {
    let text = row.log.trim_start_matches(is_padding);
    let (name, log) = text.split_at(text.find(SEPARATORS).unwrap_or(text.len()));
    if let [number] = words_in(name)[..] {
        row.name = number.to_string();
        row.log = log.to_string();
    }
}
