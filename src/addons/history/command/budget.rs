//! Tells the search of `check` when its time or its memory has run out.

use std::cell::Cell;
use std::time::{Duration, Instant};

use crate::check::linearizability::Resource;
use crate::host::memory;

/// Asking the system for the memory takes much longer than reading the clock, and some searches ask very often.
const MEASURE_EVERY: Duration = Duration::from_millis(1);

pub(super) struct Budget {
    started: Instant,
    time_limit: Option<Duration>,
    pub(super) max_bytes: u64,
    last_measured: Cell<Instant>,
    used_up: Cell<Option<Resource>>,
}

impl Budget {
    /// Call this once the history is in memory.
    pub(super) fn new(started: Instant, time_limit: Option<Duration>) -> Budget {
        let limit = memory::limit();
        // A history that fills the limit by itself is usually easy to check, and the limit leaves some room to spare.
        let max_bytes = limit.max(memory::used() + limit / 4);
        Budget { started, time_limit, max_bytes, last_measured: Cell::new(started), used_up: Cell::new(None) }
    }

    /// What has run out first. It stays so, even if the search frees its memory.
    pub(super) fn used_up(&self) -> Option<Resource> {
        if self.used_up.get().is_none() {
            self.used_up.set(self.measure());
        }
        self.used_up.get()
    }

    fn measure(&self) -> Option<Resource> {
        let now = Instant::now();
        if self.time_limit.is_some_and(|limit| now - self.started >= limit) {
            return Some(Resource::Time);
        }
        if now - self.last_measured.get() < MEASURE_EVERY {
            return None;
        }
        self.last_measured.set(now);
        (memory::used() >= self.max_bytes).then_some(Resource::Memory)
    }
}
