//! Decides what happens to a file of events that has signs of a second run.

use super::Reader;
use super::order::RunStart;
use crate::addons::history::FileFormat;
use crate::addons::history::runs::{self, ADVICE};

/// The markers in a log since its last invocation.
#[derive(Default)]
pub(super) struct Gap {
    pub(super) start_line: Option<usize>,
    pub(super) has_end: bool,
}

impl Gap {
    /// Where the run begins, if the invocation after this gap is the first of a later run.
    pub(super) fn run_start(self, invocation_line: usize, place: usize) -> Option<RunStart> {
        match self.start_line {
            _ if place == 0 => None,
            Some(line) => Some(RunStart { line, place, sign: "Jepsen starts another test" }),
            None if self.has_end => {
                Some(RunStart { line: invocation_line, place, sign: "requests follow the end of a test" })
            }
            None => None,
        }
    }
}

impl Reader<'_> {
    /// The sentence about a file that has a sign of a later run.
    pub(super) fn several_runs(&self) -> Option<String> {
        let RunStart { line, sign, .. } = self.later_runs.first()?;
        let name = &self.file_name;
        Some(format!("{name}:{line}: the file contains several runs (the second begins here, where {sign}): {ADVICE}"))
    }

    /// Refuses a file with several runs, unless each has its own keys.
    pub(super) fn check_runs(&mut self) -> Result<(), String> {
        if let Some(sentence) = self.several_runs() {
            let starts: Vec<usize> = self.later_runs.iter().map(|run| run.place).collect();
            if runs::share_a_key(&self.file, &starts) {
                return Err(sentence);
            }
            // Times also start again in one run whose events are grouped by key.
            if self.file.format == FileFormat::JepsenLog {
                self.file.warnings.push(sentence);
            }
        }
        // An `index` that never runs backwards shows that the lists are parts of one history.
        if let Some(line) = self.second_list_line
            && self.order.last_index.is_none()
        {
            self.file.warnings.push(format!(
                "{}:{line}: a second list of events begins here and is checked as a continuation of the first: if the \
                 file contains several runs, {ADVICE}",
                self.file_name
            ));
        }
        Ok(())
    }
}
