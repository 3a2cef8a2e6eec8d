//! Chooses between two ways to name the nodes. Maelstrom's names once began with `n1`, as ours do, but now begin with
//! `n0`. A program that indexes an array by that number exits or gets stuck under the wrong names, through no fault of
//! its Raft.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};

#[derive(Clone)]
pub(super) struct Names {
    /// The number of the first node, if it must not change.
    fixed: Option<usize>,
    has_switched_to_zero: Arc<AtomicBool>,
}

impl Names {
    pub(super) fn new(fixed: Option<usize>) -> Names {
        Names { fixed, has_switched_to_zero: Arc::default() }
    }

    /// The number in the name of the first node.
    pub(super) fn first(&self) -> usize {
        self.fixed.unwrap_or(if self.has_switched_to_zero() { 0 } else { 1 })
    }

    pub(super) fn are_fixed(&self) -> bool {
        self.fixed.is_some()
    }

    pub(super) fn switch_to_zero(&self) {
        self.has_switched_to_zero.store(true, Ordering::Relaxed);
    }

    pub(super) fn has_switched_to_zero(&self) -> bool {
        self.has_switched_to_zero.load(Ordering::Relaxed)
    }
}
