//! Prints a line for each test as it ends, and keeps the status line up to date.

use std::sync::Mutex;

use super::case::Case;
use super::result::{TestResult, TestVerdict};
use super::status_line::StatusLine;
use super::suite::Observer;
use crate::addons::tester::checker::Record;

pub(super) struct Table<'a> {
    status_line: &'a StatusLine,
    /// False for `--json`.
    is_printed: bool,
    state: Mutex<State>,
}

#[derive(Default)]
struct State {
    running: Vec<&'static str>,
    ended: usize,
    total: usize,
    /// Of the runs that pass, only this one is kept, for `--save`. A long search would otherwise fill the memory.
    last_passed_run: Option<Record>,
}

impl<'a> Table<'a> {
    pub(super) fn new(status_line: &'a StatusLine, is_printed: bool) -> Table<'a> {
        Table { status_line, is_printed, state: Mutex::default() }
    }

    pub(super) fn expect(&self, tests: usize) {
        let mut state = self.state.lock().expect("no test panics");
        state.total = state.ended + tests;
    }

    pub(super) fn print(&self, line: &str) {
        if self.is_printed {
            self.status_line.print_above(line);
        }
    }

    pub(super) fn into_last_passed_run(self) -> Option<Record> {
        self.state.into_inner().expect("no test panics").last_passed_run
    }

    fn update_status_line(&self, state: &State) {
        let mut names = state.running.clone();
        names.dedup();
        let names = names.join(", ");
        self.status_line.set(format!("{} of {} tests have ended; running {names}", state.ended, state.total));
    }
}

impl Observer for Table<'_> {
    fn on_start(&self, case: &Case) {
        let mut state = self.state.lock().expect("no test panics");
        state.running.push(case.name);
        self.update_status_line(&state);
    }

    fn on_end(&self, result: &mut TestResult) {
        if result.verdict != TestVerdict::NotRun {
            self.print(&result.line());
        }
        let mut state = self.state.lock().expect("no test panics");
        if result.verdict == TestVerdict::Passed {
            let events = std::mem::take(&mut result.record.events);
            let mut run = result.record.clone();
            run.events = events;
            state.last_passed_run = Some(run);
        }
        state.ended += 1;
        if let Some(index) = state.running.iter().position(|name| *name == result.case.name) {
            state.running.remove(index);
        }
        if !state.running.is_empty() {
            self.update_status_line(&state);
        }
    }
}
