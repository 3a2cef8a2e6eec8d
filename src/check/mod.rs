//! Checks of runs: invariants after every step, linearizability of what clients see, and progress after faults.

mod checked_cluster;
mod client_checker;
mod gap;
mod invariants;
pub mod linearizability;
pub(crate) mod liveness;
mod requests;
mod violation;
mod violation_kind;
#[cfg(any(test, target_arch = "wasm32"))]
mod write_checker;
#[cfg(test)]
mod write_checker_tests;

pub(crate) use checked_cluster::CheckedCluster;
pub use gap::Gap;
pub(crate) use gap::Gaps;
pub(crate) use violation_kind::ViolationKind;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use write_checker::{WriteChecker, WriteCount};
#[doc(hidden)]
pub use {
    client_checker::LINEARIZABILITY,
    invariants::{InvariantChecker, NO_PANIC},
    liveness::{LIVENESS, PATIENCE, Stuck},
    requests::{RequestLog, RequestRow, RunPosition},
    violation::{MissingProgress, Violation},
};
