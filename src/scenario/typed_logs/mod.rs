//! Turns logs as people type or paste them, a line per server such as `n1: 1 1 2` or `S1 1,1,2`, into a scenario.
//!
//! `markup` and `pieces` cut the text into pieces. Each is a `heading`, or a `row` with a `name` and `terms`, and `table`
//! compares the rows. The grammar is closed: whatever it doesn't know, or could read in two ways, is an error that
//! quotes it. `www/test/pasted-logs.js` has the examples.

mod heading;
mod markup;
mod name;
mod pieces;
mod row;
mod table;
mod terms;
mod words;

use serde::Serialize;

use self::row::Row;
use self::words::is_gap;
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
        let (mut rows, heading) = logs.read_rows(text);
        logs.check_count(&mut rows);
        // A row that is missing because of an error would make the others look wrong.
        if !logs.has_error() {
            logs.check_rows(text, &rows, heading);
        }
        logs.account_for_lines(text, &rows);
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
        for (line, typed) in (1..).zip(text.lines()) {
            let log_count = rows.iter().filter(|row| row.lines.contains(&line)).count();
            let is_skipped = log_count == 0 && !explained.contains(&line);
            let is_blank = typed.chars().all(is_gap);
            if log_count > 1 {
                self.report(line, Severity::Note, format!("this line is read as the logs of {log_count} servers"));
            } else if is_skipped && !is_blank {
                self.report(line, Severity::Note, "skipped as a heading or markup");
            }
        }
    }

    /// Sorts the rows by the numbers in their names, if all have one from 1 on. Otherwise their order stays.
    fn put_in_order(&mut self, rows: &mut [Row]) {
        let are_numbered = rows.iter().all(|row| row.number().is_some());
        for (id, row) in (1..).map(NodeId).zip(&*rows) {
            let Some(name) = &row.name else { continue };
            let typed = excerpt(&name.text);
            if name.has_remark {
                let why = format!(
                    "`{typed}` is only a name: every server starts as a running follower, and you can crash it afterward"
                );
                self.report(row.line(), Severity::Warning, why);
            }
            if !are_numbered {
                self.report(row.line(), Severity::Note, format!("`{typed}` becomes {id}"));
            }
        }
        if !are_numbered {
            return;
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
        let logs: Vec<Vec<u64>> = rows.iter().map(|row| row.terms.clone()).collect();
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
        for (row, log) in rows.iter().zip(&texts) {
            // The figures of the paper show a log as a row of digits, such as `112`.
            if input_warnings::in_log(log, &settings.environment).is_some() && !row.log.contains(['t', 'T']) {
                let why = format!("`{log}` may be several terms or one: put spaces between them, or write `t{log}`");
                self.report(row.line(), Severity::Error, why);
            }
        }
        if self.has_error() {
            return;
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
