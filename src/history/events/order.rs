//! The order of the events in a file is taken for the order of time. This notices if their own fields say otherwise, as
//! when the files of several clients are joined.

use std::collections::HashMap;

#[derive(Default)]
pub(super) struct Order<'a> {
    last_index: u64,
    /// The latest time at which a request began that has been completed so far.
    latest_start: u64,
    /// The open request of each process, if its invocation has a time.
    waiting: HashMap<&'a str, OpenRequest>,
}

struct OpenRequest {
    start: u64,
    /// `latest_start` at its invocation: the latest start of any request that stands wholly before it in the file.
    predecessor_start: u64,
}

impl<'a> Order<'a> {
    /// Fails if the index runs backwards. An event need not have one.
    pub(super) fn check_index(&mut self, index: &str) -> Result<(), String> {
        let Ok(index) = index.parse() else { return Ok(()) };
        let last = self.last_index;
        if index < last {
            return Err(format!(
                "the `index` is {index}, after {last}: expected the events of one history, sorted by it"
            ));
        }
        self.last_index = index;
        Ok(())
    }

    pub(super) fn invoke(&mut self, process: &'a str, time: &str) {
        if let Ok(start) = time.parse() {
            self.waiting.insert(process, OpenRequest { start, predecessor_start: self.latest_start });
        }
    }

    /// Closes the request of a process. Returns whether it ended before another one began, although it stands wholly
    /// after that one. Smaller differences are normal, because a process reads its clock before it adds its event.
    pub(super) fn complete(&mut self, process: &str, time: &str) -> bool {
        let Some(request) = self.waiting.remove(process) else { return false };
        self.latest_start = self.latest_start.max(request.start);
        time.parse().is_ok_and(|end: u64| end < request.predecessor_start)
    }
}
