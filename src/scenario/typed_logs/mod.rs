//! Turns logs as people type or paste them, a line per server such as `n1: 1 1 2` or `S1 1,1,2`, into a scenario.
//!
//! The text passes through `markup`, `pieces`, `row` and `table`. What can be read in two ways is an error, and each
//! line that gives no log gets a note. `www/test/pasted-logs.test.js` has the examples.

mod markup;
mod pieces;
mod row;
mod table;
mod words;

use serde::Serialize;

use self::row::Row;
use self::words::SEPARATORS;
use crate::playground::settings::{InferredTerms, Settings};
use crate::playground::{card, impossible_states, inferred_terms};
use crate::reachability::{self, log_text};
use crate::scenario::{Scenario, input_warnings};
use crate::types::{NodeId, excerpt};

const MAX_BYTES: usize = 100_000;

/// What a text says. Lines count from 1.
#[derive(Default, Serialize)]
pub(crate) struct TypedLogs {
    /// The line of each node, starting with `n1`.
    lines: Vec<usize>,
    /// The terms in the log of each node. Empty if one of the problems is an error.
    logs: Vec<Vec<u64>>,
    /// Whether Raft can reach these logs. If it can't, a warning says why.
    verdict: Option<&'static str>,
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

impl TypedLogs {
    pub(crate) fn read(text: &str) -> TypedLogs {
        let mut logs = TypedLogs::default();
        if text.len() > MAX_BYTES {
            logs.report(1, Severity::Error, format!("this text is too long: the limit is {MAX_BYTES} bytes"));
            return logs;
        }
        let text = &text.replace("\r\n", "\n").replace('\r', "\n");
        let mut rows = logs.find_servers(text, pieces::cut(text).iter().filter_map(Row::new).collect());
        logs.check_count(&mut rows);
        logs.account_for_lines(text, &rows);
        logs.check_terms(&rows);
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

    fn check_count(&mut self, rows: &mut Vec<Row>) {
        let max_servers = card("raft").ok().and_then(|card| Some(card.counts.first()?.max)).map_or(0, usize::from);
        if let Some(row) = rows.get(max_servers) {
            self.report(row.line(), Severity::Error, format!("too many servers: the limit is {max_servers}"));
            rows.truncate(max_servers);
        } else if rows.is_empty() && !self.has_error() {
            self.report(1, Severity::Error, "type one line per server, such as `n1: 1 1 2`");
        }
    }

    /// Adds a note to each line that gives no log or several, whichever step has decided so.
    fn account_for_lines(&mut self, text: &str, rows: &[Row]) {
        // After an error, it is open what the other lines would give.
        if self.has_error() {
            return;
        }
        let explained: Vec<usize> = self.problems.iter().map(|problem| problem.line).collect();
        let has_names = rows.iter().any(|row| !row.name.is_empty());
        for (line, typed) in (1..).zip(text.lines()) {
            let log_count = rows.iter().filter(|row| row.lines.contains(&line)).count();
            let is_between_logs = rows[0].line() < line && rows.iter().any(|row| row.line() > line);
            let is_skipped = log_count == 0 && !explained.contains(&line);
            let is_blank = typed.trim_matches(|c: char| c.is_whitespace() || SEPARATORS.contains(&c)).is_empty();
            if log_count > 1 {
                self.report(line, Severity::Note, format!("this line is read as the logs of {log_count} servers"));
            } else if is_skipped && !is_blank {
                self.report(line, Severity::Note, "skipped as a heading or markup");
            } else if is_skipped && is_between_logs && !has_names {
                self.report(line, Severity::Note, "skipped: write `-` for an empty log");
            }
        }
    }

    fn check_terms(&mut self, rows: &[Row]) {
        for row in rows {
            let Err(why) = row.terms() else { continue };
            let may_be_numbered = row.name.is_empty() && !row.log.contains(['[', '(', '/']);
            let hint = if may_be_numbered { " (if the line begins with a server's number, add a colon)" } else { "" };
            self.report(row.line(), Severity::Error, why + hint);
        }
    }

    fn check_names(&mut self, rows: &[Row]) {
        let has_names = rows.iter().any(|row| !row.name.is_empty());
        for (position, row) in rows.iter().enumerate().filter(|_| has_names) {
            let namesake = rows[..position].iter().find(|earlier| earlier.name.eq_ignore_ascii_case(&row.name));
            if row.name.is_empty() {
                let why =
                    "this line names no server: begin it with a name such as `n1:`, or remove it if it is a heading";
                self.report(row.line(), Severity::Error, why);
            } else if let Some(earlier) = namesake {
                let why = format!(
                    "line {} is also named `{}`: give each server its own name, followed by a colon",
                    earlier.line(),
                    excerpt(&earlier.name)
                );
                self.report(row.line(), Severity::Error, why);
            }
        }
    }

    /// Sorts the rows by the numbers in their names, if all have one from 1 on. Otherwise their order stays.
    fn put_in_order(&mut self, rows: &mut [Row]) {
        if rows.iter().any(|row| row.number().is_none()) {
            for (id, row) in (1..).map(NodeId).zip(&*rows).filter(|(_, row)| !row.name.is_empty()) {
                self.report(row.line(), Severity::Note, format!("`{}` becomes {id}", excerpt(&row.name)));
            }
            return;
        }

        for row in rows.iter().filter(|row| row.has_remark()) {
            let why = format!(
                "`{}` is only a name: every server starts as a running follower, and you can crash it afterward",
                excerpt(&row.name)
            );
            self.report(row.line(), Severity::Warning, why);
        }
        rows.sort_by_key(Row::number);
        if let Some((expected, row)) = (1..).zip(&*rows).find(|(expected, row)| row.number() != Some(*expected)) {
            let why = if row.number() > Some(expected) {
                format!("server {expected} has no line: add `n{expected}:` for an empty log, or renumber the servers")
            } else {
                format!("server {} has two lines: remove or renumber one of them", expected - 1)
            };
            self.report(row.line(), Severity::Error, why);
        }
    }

    fn make_scenario(&mut self, rows: &[Row]) {
        let logs: Vec<Vec<u64>> = rows.iter().map(|row| row.terms().unwrap_or_default()).collect();
        let texts: Vec<String> = logs.iter().map(|terms| log_text(terms)).collect();
        let mut settings = Settings::default();
        let mut set = |logs: &mut TypedLogs, line, name: &str, value: &str| {
            if let Err(error) = settings.set(name, value) {
                logs.report(line, Severity::Error, error.to_string());
            }
        };
        set(self, 1, "num_nodes", &rows.len().to_string());
        for (id, row) in (1..).map(NodeId).zip(rows) {
            set(self, row.line(), &format!("given.{id}.log"), &texts[id.index()]);
        }
        if self.has_error() {
            return;
        }

        for (row, log) in rows.iter().zip(&texts) {
            if let Some(why) = input_warnings::in_log(log, &settings.environment) {
                self.report(row.line(), Severity::Warning, why);
            }
        }
        for (id, why) in impossible_states(&settings) {
            self.report(rows[id.index()].line(), Severity::Warning, why);
        }
        self.lines = rows.iter().map(Row::line).collect();
        self.verdict = Some(reachability::decide(&logs).name());
        self.logs = logs;
        self.inferred = inferred_terms(&settings);
        self.scenario = Some(Scenario { settings, ..Scenario::default() }.to_string());
    }
}
