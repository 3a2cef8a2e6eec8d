//! When a search gives up. The library has no clock, so a caller with a time limit is asked now and then.

/// So many steps pass between two questions. They take a few milliseconds at most.
const SLICE: u64 = 50_000;

#[derive(Clone, Copy)]
pub(crate) struct Limit<'a> {
    pub(crate) steps: u64,
    /// Once it is true, it must stay so.
    pub(crate) is_out_of_time: &'a dyn Fn() -> bool,
}

impl From<u64> for Limit<'_> {
    fn from(steps: u64) -> Self {
        Limit { steps, is_out_of_time: &|| false }
    }
}

impl Limit<'_> {
    /// The same time, and no more than these steps.
    pub(crate) fn at_most(self, steps: u64) -> Self {
        Limit { steps: self.steps.min(steps), ..self }
    }

    /// The count of steps at which a search that has taken `used` must ask again, or give up if it is there already.
    pub(super) fn next_stop(self, used: u64) -> u64 {
        if (self.is_out_of_time)() { 0 } else { self.steps.min(used.saturating_add(SLICE)) }
    }
}
