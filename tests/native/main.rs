//! All native integration tests. They are one binary, which links faster than one binary per file.
//!
//! `cargo test election` runs the tests whose path contains `election`. `cargo test --test native travel::` runs one
//! file.
#![cfg(not(target_arch = "wasm32"))]

/// The allocator of the program, with which searches are faster.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

mod common;

mod aimed_faults;
mod bug_recipes;
mod bugs;
mod change_detection;
mod cli;
mod compaction;
mod conditions;
mod docs;
mod event_knowledge;
mod exercises;
mod fault_runs;
mod fuzzer;
mod gaps;
mod given;
mod goals;
mod hashes;
mod kinds;
mod layers;
mod membership_changes;
mod metrics;
mod multi_paxos;
mod multi_paxos_liveness;
mod multi_paxos_rules;
mod operators;
mod options;
mod overwrite;
mod package;
mod protocols_agree;
mod questions;
mod raft_any_input;
mod raft_cluster;
mod raft_model;
mod raft_rules;
mod random_runs;
mod random_steps;
mod released;
mod round_trips;
mod saved_runs;
mod scenario_errors;
mod scenario_files;
mod scenario_seeds;
mod scenarios;
mod schedule_texts;
mod script_roles;
mod session_renewal;
mod shrink;
mod sim_steps;
mod simulation;
mod single_server;
mod snapshot_catch_up;
mod swarm;
mod swarm_reach;
mod tla;
mod travel;
mod typed_advice;
mod typed_files;
mod typed_forms;
mod typed_guesses;
mod violations;
mod why;
