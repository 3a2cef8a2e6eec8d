//! Checks of runs: invariants after every step, linearizability of what clients see, progress after faults, and a model
//! checker that tries every schedule.

mod client_checker;
pub mod explore;
pub mod fault_run;
mod invariants;
pub mod linearizability;
mod liveness;
pub mod replay;
mod requests;

pub use client_checker::LINEARIZABILITY;
pub use invariants::{InvariantChecker, NO_PANIC, Violation};
pub use liveness::{LIVENESS, MissingProgress, PATIENCE, Stuck};
pub use requests::{RequestLog, RequestRow, RunPosition};

#[doc(hidden)]
pub use crate::compat::check::*;
