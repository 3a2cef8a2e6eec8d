//! Limits the work of the experiments. It counts steps and not time, so an answer is the same on every machine.

use std::cell::Cell;

/// How many steps the experiments of one answer may take in all.
pub(super) const BUDGET: u64 = 500_000;

/// A copy was stopped before its outcome was known.
pub(super) struct OutOfSteps;

pub(super) struct Budget {
    left: Cell<u64>,
    /// So many steps are held back for later experiments.
    reserved: Cell<u64>,
    has_run_out: Cell<bool>,
}

impl Budget {
    pub(super) fn new() -> Budget {
        Budget { left: Cell::new(BUDGET), reserved: Cell::new(0), has_run_out: Cell::new(false) }
    }

    /// Pays for one step. Fails if only reserved steps are left.
    pub(super) fn spend_step(&self) -> Result<(), OutOfSteps> {
        if self.left.get() <= self.reserved.get() {
            self.has_run_out.set(true);
            return Err(OutOfSteps);
        }
        self.left.set(self.left.get() - 1);
        Ok(())
    }

    /// Gives `work` half of the remaining steps, so that what it finds can still be confirmed.
    pub(super) fn with_half<T>(&self, work: impl FnOnce() -> T) -> T {
        let reserved_before = self.reserved.replace(self.left.get() / 2);
        let result = work();
        self.reserved.set(reserved_before);
        result
    }

    /// Whether some experiment was cut short.
    pub(super) fn has_run_out(&self) -> bool {
        self.has_run_out.get()
    }
}
