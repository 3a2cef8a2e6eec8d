//! What verifies Raft: its invariants, fingerprints for the model checker, and variables for traces in TLA+.

mod fingerprint;
pub(super) mod forgotten;
pub(super) mod invariants;
pub(super) mod variables;
