//! The order of the events in a file is taken for the order of time. This notices if their own fields say otherwise, as
//! when the files of several clients or of several runs are joined.

use std::borrow::Cow;
use std::collections::HashMap;

use crate::addons::history::number::{Number, Time};
use crate::addons::history::runs::ADVICE;
use crate::addons::history::scalar::Scalar;

/// Where a run other than the first begins.
#[derive(Clone, Copy)]
pub(super) struct RunStart {
    pub(super) line: usize,
    /// The index of its first request in the file.
    pub(super) place: usize,
    /// What shows it, as a clause.
    pub(super) sign: &'static str,
}

#[derive(Default)]
pub(super) struct Order<'a> {
    pub(super) last_index: Option<u64>,
    /// The latest time at which a request began that has been completed so far.
    latest_start: Option<Number>,
    /// The open request of each process, if its invocation has a time.
    waiting: HashMap<Cow<'a, str>, OpenRequest>,
    /// The times of the first and the last invocation so far.
    first_time: Option<Number>,
    previous_time: Option<Number>,
    /// The time of each process's last event in the current run.
    last_times: HashMap<Cow<'a, str>, Number>,
    restart: Option<Restart>,
}

struct OpenRequest {
    start: Number,
    /// `latest_start` at its invocation: the latest start of any request that stands wholly before it in the file.
    predecessor_start: Option<Number>,
}

/// An invocation with which the times start again. It may also begin the file of another client of the same run.
struct Restart {
    run: RunStart,
    time_before: Number,
}

impl<'a> Order<'a> {
    /// Fails if the index runs backwards. An event need not have one.
    pub(super) fn check_index(&mut self, index: &str) -> Result<(), String> {
        let Ok(index) = Scalar::read(index).text.parse() else { return Ok(()) };
        match self.last_index.replace(index) {
            Some(last) if index < last => Err(format!(
                "the `index` drops from {last} to {index}, so the file seems to contain several runs (the second \
                 begins here): {ADVICE}, or sort the events by `index` if they are from one run"
            )),
            _ => Ok(()),
        }
    }

    /// Opens the request at `place`. Returns the start of a new run if this process shows that there is one: the times
    /// have started again, and now its own time goes back, too.
    pub(super) fn invoke(&mut self, process: Cow<'a, str>, time: &str, line: usize, place: usize) -> Option<RunStart> {
        let start = read_time(time)?;
        self.waiting.insert(process.clone(), OpenRequest { start, predecessor_start: self.latest_start });
        // An index that has not run backwards shows that this is still the same run, whatever the clock says.
        if self.last_index.is_some() {
            return None;
        }
        let first = *self.first_time.get_or_insert(start);
        if let Some(previous) = self.previous_time.replace(start)
            && starts_again(start, previous, first)
            // The first requests of a run may be a little out of order, which looks like a smaller restart.
            && self.restart.as_ref().is_none_or(|restart| restart.time_before < previous)
        {
            let run = RunStart { line, place, sign: "the `time` starts over" };
            self.restart = Some(Restart { run, time_before: previous });
        }
        let goes_back = self.last_times.insert(process, start).is_some_and(|last| start < last);
        let restart = self.restart.take_if(|restart| goes_back && start <= restart.time_before)?;
        // Not `clear`, whose time grows with the capacity.
        self.last_times = HashMap::new();
        Some(restart.run)
    }

    /// Closes the request of a process. Returns whether it ended before another one began, although it stands wholly
    /// after that one. Smaller differences are normal, because a process reads its clock before it adds its event.
    pub(super) fn complete(&mut self, process: &str, time: &str) -> bool {
        let Some((process, request)) = self.waiting.remove_entry(process) else { return false };
        self.latest_start = self.latest_start.max(Some(request.start));
        let Some(end) = read_time(time) else { return false };
        self.last_times.insert(process, end);
        Some(end) < request.predecessor_start
    }
}

/// Whether a clock has gone back to its first time, or more than halfway to zero. A wall clock that is set back does
/// neither.
fn starts_again(time: Number, previous: Number, first: Number) -> bool {
    let is_near_start = time == first || time.doubled() < previous;
    time < previous && is_near_start
}

fn read_time(form: &str) -> Option<Number> {
    // Jepsen writes -1 for an event without a time.
    if matches!(form, "" | "-1") {
        return None;
    }
    Time::parse(&Scalar::read(form).text).map(|time| time.value)
}
