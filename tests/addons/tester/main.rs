//! `raft-playground test` with real processes. The rules themselves are tested in `src/addons/tester/checker/tests/`.
//!
//! These tests wait for election timeouts, so they have a program of their own, which can get priority over simulations.
//!
//! A new directed test must catch a mistake in `raft.py`, listed in `mistakes.txt`. It must also work with each of that
//! program's "habits", which are valid design variants such as pre-vote. If the tester wrongly rejects a design, add it
//! as a habit, or add it to `disguise.py` if only its message format differs.
//!
//! Two longer checks run only by hand:
//!
//! - `SEEDS=10000 cargo test --lib simulation_tests::plain` looks for false positives in more seeds.
//! - `node benches/mistakes.mjs target/debug/raft-playground` must find each mistake in at least 9 of 10 runs.
#![cfg(unix)]

mod common;
mod dialects;
mod mistakes;
mod mit_layouts;
mod odd_programs;
mod reports;
