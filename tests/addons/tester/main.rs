//! `raft-playground test` with real processes. The rules themselves are tested in `src/addons/tester/referee/tests/`.
//!
//! These tests wait for election timeouts, so they have a program of their own, which can get priority over simulations.
#![cfg(unix)]

mod common;
mod dialects;
mod mistakes;
mod mit_layouts;
mod odd_programs;
mod reports;
