//! When a search gives up. The library knows neither the time nor its memory, so it asks its caller now and then.

/// A search asks once in this many steps, which take a few milliseconds at most.
const STEPS_BETWEEN_CHECKS: u64 = 50_000;

/// What a search can run out of, besides its steps.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(not(all(feature = "cli", not(target_arch = "wasm32"))), allow(dead_code, reason = "`check` measures them"))]
pub(crate) enum Resource {
    Time,
    Memory,
}

/// A limit on the steps of a search, and on its time and memory.
#[derive(Clone, Copy)]
pub(crate) struct Limit<'a> {
    pub(crate) steps: u64,
    /// What has run out. Once this has returned something, it must keep doing so.
    pub(crate) used_up: &'a dyn Fn() -> Option<Resource>,
}

impl From<u64> for Limit<'_> {
    fn from(steps: u64) -> Self {
        Limit { steps, used_up: &|| None }
    }
}

impl Limit<'_> {
    /// The default for one key. A step keeps about four bytes, so this bounds the memory, too.
    #[cfg(feature = "histories")]
    pub(crate) const DEFAULT_STEPS: u64 = 200_000_000;

    /// Whether the time or the memory has run out.
    pub(crate) fn must_stop(self) -> bool {
        (self.used_up)().is_some()
    }

    /// The same limit, with at most this many steps.
    pub(crate) fn at_most(self, steps: u64) -> Self {
        Limit { steps: self.steps.min(steps), ..self }
    }

    /// The step count at which a search that has taken `used` steps must call this again. If it has reached that count
    /// already, it must give up.
    pub(super) fn next_stop(self, used: u64) -> u64 {
        if self.must_stop() { 0 } else { self.steps.min(used.saturating_add(STEPS_BETWEEN_CHECKS)) }
    }
}
