//! Turns logs as people type or paste them, a line per server such as `n1: 1 1 2` or `S1 1,1,2`, into a scenario.

use serde::Serialize;

use crate::playground::settings::{InferredTerms, MAX_TERM, Settings};
use crate::playground::{card, impossible_states, inferred_terms};
use crate::scenario::{Scenario, input_warnings};
use crate::types::{NodeId, excerpt};

const MAX_BYTES: usize = 100_000;
/// What separates the cells of a row, in the order of precedence. Spaces separate terms within a cell.
const SEPARATORS: [char; 4] = [',', ';', '|', '\t'];
/// These often enclose a log or a name, and mean nothing.
const BRACKETS: [char; 9] = ['[', ']', '(', ')', '{', '}', '"', '\'', '\u{feff}'];
/// What people write for a missing entry or an empty log.
const BLANKS: [&str; 8] = ["", "-", "–", "—", "_", "∅", "empty", "none"];
/// The words that name the row of indexes in a table.
const HEADINGS: [&str; 9] = ["index", "idx", "log", "entry", "slot", "position", "term", "server", "node"];

/// What a text says. Lines count from 1.
#[derive(Default, Serialize)]
pub(crate) struct TypedLogs {
    /// The line of each node, starting with `n1`.
    lines: Vec<usize>,
    problems: Vec<Problem>,
    inferred: Option<InferredTerms>,
    /// The scenario file, unless one of the problems is an error.
    scenario: Option<String>,
}

#[derive(Serialize)]
struct Problem {
    line: usize,
    severity: Severity,
    text: String,
}

#[derive(Clone, Copy, PartialEq, Serialize)]
#[serde(rename_all = "lowercase")]
enum Severity {
    Error,
    /// The run can start, but probably not as intended.
    Warning,
    /// How the line was read.
    Note,
}

/// The line of one server.
struct Row {
    line: usize,
    /// Empty if the line has only terms.
    name: String,
    /// The terms, separated by spaces.
    log: String,
}

impl TypedLogs {
    pub(crate) fn read(text: &str) -> TypedLogs {
        let mut logs = TypedLogs::default();
        if text.len() > MAX_BYTES {
            logs.report(1, Severity::Error, format!("this text is too long: the limit is {MAX_BYTES} bytes"));
            return logs;
        }
        let mut rows = logs.read_rows(text);
        logs.check_names(&rows);
        if !logs.has_error() {
            logs.put_in_order(&mut rows);
        }
        if !logs.has_error() {
            logs.make_scenario(&rows);
        }
        logs
    }

    fn report(&mut self, line: usize, severity: Severity, text: impl Into<String>) {
        self.problems.push(Problem { line, severity, text: text.into() });
    }

    fn has_error(&self) -> bool {
        self.problems.iter().any(|problem| problem.severity == Severity::Error)
    }

    fn read_rows(&mut self, text: &str) -> Vec<Row> {
        let max_servers = card("raft").ok().and_then(|card| Some(card.counts.first()?.max)).unwrap_or(0);
        let mut rows = Vec::new();
        for (line, typed) in (1..).zip(text.lines()) {
            let content = content_of(typed);
            if content.is_empty() {
                continue;
            }
            let (name, terms) = split_name(&content);
            let name: Vec<&str> = name.split(is_padding).filter(|word| !word.is_empty()).collect();
            if !name.is_empty() && name.iter().all(|word| is_one_of(&HEADINGS, word)) {
                self.report(line, Severity::Note, "this line is taken for a heading, and skipped");
                continue;
            }
            if rows.len() == usize::from(max_servers) {
                self.report(line, Severity::Error, format!("too many servers: the limit is {max_servers}"));
                break;
            }
            let log = read_log(terms).unwrap_or_else(|why| {
                let hint =
                    if name.is_empty() { " (if the line begins with a server's number, add a colon)" } else { "" };
                self.report(line, Severity::Error, why + hint);
                String::new()
            });
            rows.push(Row { line, name: name.join(" "), log });
        }
        if rows.is_empty() {
            self.report(1, Severity::Error, "type one line per server, such as `n1: 1 1 2`");
        }
        rows
    }

    fn check_names(&mut self, rows: &[Row]) {
        let has_names = rows.iter().any(|row| !row.name.is_empty());
        for (position, row) in rows.iter().enumerate().filter(|_| has_names) {
            let namesake = rows[..position].iter().find(|earlier| earlier.name.eq_ignore_ascii_case(&row.name));
            if row.name.is_empty() {
                let why =
                    "this line names no server: begin it with a name such as `n1:`, or remove it if it is a heading";
                self.report(row.line, Severity::Error, why);
            } else if let Some(Row { line, name, .. }) = namesake {
                let why = format!(
                    "line {line} is also named `{}`: give each server its own name, followed by a colon",
                    excerpt(name)
                );
                self.report(row.line, Severity::Error, why);
            }
        }
    }

    /// Sorts the rows by the numbers in their names, if all have one from 1 on. Otherwise their order stays.
    fn put_in_order(&mut self, rows: &mut [Row]) {
        if rows.iter().any(|row| row.number().is_none()) {
            for (id, row) in (1..).map(NodeId).zip(&*rows).filter(|(_, row)| !row.name.is_empty()) {
                self.report(row.line, Severity::Note, format!("`{}` becomes {id}", excerpt(&row.name)));
            }
            return;
        }

        for row in rows.iter().filter(|row| row.has_remark()) {
            let why = format!(
                "`{}` is only a name: every server starts as a running follower, and you can crash it afterward",
                excerpt(&row.name)
            );
            self.report(row.line, Severity::Warning, why);
        }
        rows.sort_by_key(Row::number);
        if let Some((expected, row)) = (1..).zip(&*rows).find(|(expected, row)| row.number() != Some(*expected)) {
            let why = if row.number() > Some(expected) {
                format!("server {expected} has no line: add `n{expected}:` for an empty log, or renumber the servers")
            } else {
                format!("server {} has two lines: remove or renumber one of them", expected - 1)
            };
            self.report(row.line, Severity::Error, why);
        }
    }

    fn make_scenario(&mut self, rows: &[Row]) {
        let mut settings = Settings::default();
        let mut set = |logs: &mut TypedLogs, line, name: &str, value: &str| {
            if let Err(error) = settings.set(name, value) {
                logs.report(line, Severity::Error, error.to_string());
            }
        };
        set(self, 1, "num_nodes", &rows.len().to_string());
        for (id, row) in (1..).map(NodeId).zip(rows) {
            set(self, row.line, &format!("given.{id}.log"), &row.log);
        }
        if self.has_error() {
            return;
        }

        for row in rows {
            if let Some(why) = input_warnings::in_log(&row.log, &settings.environment) {
                self.report(row.line, Severity::Warning, why);
            }
        }
        for (id, why) in impossible_states(&settings) {
            self.report(rows[id.index()].line, Severity::Warning, why);
        }
        self.lines = rows.iter().map(|row| row.line).collect();
        self.inferred = inferred_terms(&settings);
        self.scenario = Some(Scenario { settings, ..Scenario::default() }.to_string());
    }
}

impl Row {
    /// The first number in the name, unless that is 0.
    fn number(&self) -> Option<usize> {
        numbers_in(&self.name).next()?.parse().ok().filter(|number| *number > 0)
    }

    /// Whether anything follows that number, as in `S1 (crashed)`.
    fn has_remark(&self) -> bool {
        let from_number = self.name.trim_start_matches(|c: char| !c.is_ascii_digit());
        from_number.contains(|c: char| !c.is_ascii_digit())
    }
}

fn numbers_in(text: &str) -> impl Iterator<Item = &str> {
    text.split(|c: char| !c.is_ascii_digit()).filter(|digits| !digits.is_empty())
}

fn is_padding(c: char) -> bool {
    c.is_whitespace() || SEPARATORS.contains(&c)
}

fn is_one_of(words: &[&str], word: &str) -> bool {
    words.iter().any(|known| word.eq_ignore_ascii_case(known))
}

/// A line without its comment and its brackets. Empty if nothing else is left, or only the rule of a table.
fn content_of(line: &str) -> String {
    let uncommented = line.split('#').next().unwrap_or_default();
    let content = uncommented.replace(BRACKETS, " ").replace('：', ":").replace('，', ",");
    let is_rule = content.contains("--") && !content.contains(char::is_alphanumeric);
    if is_rule { String::new() } else { content.trim_start_matches(is_padding).to_string() }
}

/// Splits a line into the server's name, which may be empty, and the rest.
fn split_name(line: &str) -> (&str, &str) {
    if let Some(parts) = line.split_once([':', '=']) {
        return parts;
    }
    // In a table, a name such as `Replica 1` has a cell of its own.
    let is_name = |cell: &str| cell.starts_with(char::is_alphabetic) && numbers_in(cell).count() <= 1;
    if let Some(end) = line.find(['\t', '|']).filter(|end| is_name(&line[..*end])) {
        return line.split_at(end);
    }

    // Otherwise the name ends with its number, or before the first term. Only `Server 1` has a number as its own word.
    let mut end = 0;
    for word in line.split_inclusive(is_padding) {
        let text = word.trim_end_matches(is_padding);
        let begins_log = text.starts_with(|c: char| c.is_ascii_digit() || c == '-') || is_one_of(&BLANKS, text);
        let name_awaits_number = is_one_of(&["server ", "node "], &line[..end]);
        if begins_log && !text.is_empty() && !name_awaits_number {
            break;
        }
        if text.contains(|c: char| c.is_ascii_digit()) || word.ends_with(SEPARATORS) {
            return line.split_at(end + text.len());
        }
        end += word.len();
    }
    line.split_at(end)
}

/// The terms of a log, separated by spaces.
fn read_log(text: &str) -> Result<String, String> {
    let separator = SEPARATORS.into_iter().find(|separator| text.contains(*separator)).unwrap_or(',');
    // The first separator may only end the name.
    let text = text.trim_start_matches(|c: char| c.is_whitespace() && c != separator);
    let text = text.strip_prefix(separator).unwrap_or(text);
    let mut words = Vec::new();
    for cell in text.split(separator).map(str::trim) {
        // An empty cell stays, so that it is reported instead of shifting the later entries.
        words.extend(cell.split(is_padding).filter(|word| !word.is_empty() || cell.is_empty()));
    }
    while words.last().is_some_and(|word| is_one_of(&BLANKS, word)) {
        words.pop();
    }

    let mut previous = 0;
    for (index, word) in (1..).zip(&words) {
        if is_one_of(&BLANKS, word) {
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
    }
    Ok(words.join(" "))
}
