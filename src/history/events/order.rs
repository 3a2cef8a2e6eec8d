//! The order of the events in a file is taken for the order of time. This notices if their own fields say otherwise, as
//! when the files of several clients are joined.

use std::collections::HashMap;

#[derive(Default)]
pub(super) struct Order<'a> {
    last_index: u64,
    /// The latest time at which a request began that has been completed so far.
    latest_start: u64,
    /// For each process that waits: the time of its invocation, and `latest_start` at that point.
    waiting: HashMap<&'a str, (u64, u64)>,
}

impl<'a> Order<'a> {
    pub(super) fn check_index(&mut self, index: &str) -> Result<(), String> {
        let Ok(index) = index.parse() else { return Ok(()) };
        match std::mem::replace(&mut self.last_index, index) {
            last if last > index => {
                Err(format!("the `index` is {index}, after {last}: expected the events of one history, sorted by it"))
            }
            _ => Ok(()),
        }
    }

    pub(super) fn invoke(&mut self, process: &'a str, time: &str) {
        if let Ok(time) = time.parse() {
            self.waiting.insert(process, (time, self.latest_start));
        }
    }

    /// Whether this request ended before another one began, although it stands after that one. Smaller differences are
    /// normal, because a process reads its clock before it adds its event.
    pub(super) fn ends_too_early(&mut self, process: &str, time: &str) -> bool {
        let Some((start, earlier_start)) = self.waiting.remove(process) else { return false };
        self.latest_start = self.latest_start.max(start);
        time.parse().is_ok_and(|end: u64| end < earlier_start)
    }
}
