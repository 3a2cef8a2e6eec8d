//! Chooses the steps for a cluster of one protocol: every possible step, random faults, or those of a recorded run.

pub(crate) mod explore;
pub(crate) mod fault_run;
pub(crate) mod replay;
