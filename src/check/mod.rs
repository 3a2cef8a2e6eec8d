//! Checks of runs: invariants after every step, linearizability of what clients see, and progress after faults.

mod checked_cluster;
mod client_checker;
mod gap;
pub(crate) mod invariants;
pub mod linearizability;
pub(crate) mod liveness;
pub(crate) mod requests;
mod violation;
mod violation_kind;
#[cfg(any(test, target_arch = "wasm32"))]
mod write_checker;
#[cfg(test)]
mod write_checker_tests;

pub(crate) use checked_cluster::CheckedCluster;
pub(crate) use client_checker::LINEARIZABILITY;
pub use gap::Gap;
pub(crate) use gap::Gaps;
pub(crate) use invariants::{InvariantChecker, NO_PANIC};
pub(crate) use liveness::{LIVENESS, PATIENCE};
pub(crate) use requests::{RequestLog, RequestRow, RunPosition};
pub(crate) use violation::{MissingProgress, Violation};
pub(crate) use violation_kind::ViolationKind;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) use write_checker::{WriteChecker, WriteCount};
