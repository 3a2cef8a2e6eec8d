//! Helpers for the tests. `exercise_hashes`, `metrics_example`, `platform_hashes`, `settings` and `shipped` are also
//! compiled into the wasm tests.

pub(crate) mod any_step;
pub(crate) mod cli;
pub(crate) mod clusters;
pub(crate) mod exercise_hashes;
pub(crate) mod grammar;
#[path = "../../addons/history/readers.rs"]
pub(crate) mod history_readers;
pub(crate) mod metrics_example;
pub(crate) mod paxos;
pub(crate) mod platform_hashes;
pub(crate) mod raft_tla;
pub(crate) mod random;
pub(crate) mod random_logs;
pub(crate) mod round_trip;
pub(crate) mod seeded;
pub(crate) mod settings;
pub(crate) mod shipped;
pub(crate) mod sources;
pub(crate) mod toy;
pub(crate) mod views;
