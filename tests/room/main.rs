//! The commands `master`, `apply` and `steer`, as real processes on this computer.
#![cfg(unix)]

mod common;
mod guards;
mod server;
mod steer;
