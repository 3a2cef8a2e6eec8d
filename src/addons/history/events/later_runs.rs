//! Decides what happens to a file of events that has signs of a second run.

use std::ops::RangeInclusive;

use super::Reader;
use super::order::RunStart;
use crate::addons::history::runs::{self, ADVICE, RunHint};
use crate::addons::history::{FileFormat, HistoryFile};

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

/// A process that goes on after an `info`.
pub(super) struct ResumedProcess {
    pub(super) process: String,
    pub(super) line: usize,
    /// The numbers of the events from the `info` to the next invocation.
    pub(super) events: RangeInclusive<u64>,
}

impl ResumedProcess {
    /// A second run can begin wherever no answer is outstanding between the two events.
    pub(super) fn hint(self, file: &HistoryFile<'_>) -> RunHint {
        // Each costs a search. The last ones are the likeliest, because all processes of a run start together.
        const MAX_STARTS: usize = 8;

        let ResumedProcess { process, line, events } = self;
        let mut starts = Vec::new();
        let mut last_answer = 0;
        for (place, request) in file.operations.iter().enumerate() {
            if last_answer < request.call && events.contains(&request.call) {
                starts.push(place);
            }
            if let Some((end, _)) = request.returned {
                last_answer = last_answer.max(end);
            }
        }
        starts.reverse();
        starts.truncate(MAX_STARTS);
        let sign =
            format!("In line {line}, process {process} goes on after an `info`, which Jepsen never does within a run.");
        RunHint { sign, starts }
    }
}

impl Reader<'_> {
    /// The sentence about a file that has a sign of a later run.
    pub(super) fn several_runs(&self) -> Option<String> {
        let RunStart { line, sign, .. } = self.later_runs.first()?;
        let name = &self.file.name;
        Some(format!("{name}:{line}: the file contains several runs (the second begins here, where {sign}): {ADVICE}"))
    }

    /// Rejects a file that may have several runs, unless each has its own keys.
    pub(super) fn check_runs(&mut self) -> Result<(), String> {
        let name = &self.file.name;
        if let Some(sentence) = self.several_runs() {
            let starts: Vec<usize> = self.later_runs.iter().map(|run| run.place).collect();
            // Times also start again in one run whose events are grouped by key.
            let shares_key = runs::share_a_key(&self.file, &starts);
            let has_markers = self.file.format == FileFormat::JepsenLog;
            if shares_key && (has_markers || self.second_list_line.is_some()) {
                return Err(sentence);
            }
            if shares_key {
                return Err(format!("{sentence}, or remove the `time` fields if the clock was reset within one run"));
            }
            if has_markers {
                self.file.remarks.push(sentence);
            }
        }
        // An `index` that never runs backwards shows that the lists are parts of one history.
        if let Some(line) = self.second_list_line
            && self.order.last_index.is_none()
        {
            return Err(format!(
                "{name}:{line}: a second list of events begins here, so the file may contain several runs: {ADVICE}, \
                 or join the lists if they are from one run"
            ));
        }
        if let Some(line) = self.misordered_line {
            self.file.warnings.push(format!(
                "{name}:{line}: according to its `time`, this request ended before an earlier one began, but the \
                 checker uses the order in the file: sort the events by time, split the file if it contains several \
                 runs, or remove the `time` fields if the clock went back"
            ));
        }
        Ok(())
    }
}
