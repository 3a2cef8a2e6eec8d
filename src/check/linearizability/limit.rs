//! When a search gives up. The library has no clock, so a caller with a time limit is asked now and then.

/// A search asks for the time once in this many steps, which take a few milliseconds at most.
const STEPS_BETWEEN_CHECKS: u64 = 50_000;

/// A limit on the steps of a search, and on its time.
#[derive(Clone, Copy)]
pub(crate) struct Limit<'a> {
    pub(crate) steps: u64,
    /// Once this has returned true, it must keep doing so.
    pub(crate) is_out_of_time: &'a dyn Fn() -> bool,
}

impl From<u64> for Limit<'_> {
    fn from(steps: u64) -> Self {
        Limit { steps, is_out_of_time: &|| false }
    }
}

impl Limit<'_> {
    /// The same time limit, with at most this many steps.
    pub(crate) fn at_most(self, steps: u64) -> Self {
        Limit { steps: self.steps.min(steps), ..self }
    }

    /// The step count at which a search that has taken `used` steps must call this again. If it has reached that count
    /// already, it must give up.
    pub(super) fn next_stop(self, used: u64) -> u64 {
        if (self.is_out_of_time)() { 0 } else { self.steps.min(used.saturating_add(STEPS_BETWEEN_CHECKS)) }
    }
}
