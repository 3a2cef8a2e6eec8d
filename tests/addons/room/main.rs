//! The commands `master`, `apply` and `steer`, as real processes on this computer.
#![cfg(unix)]

mod apply;
mod common;
mod crashes;
mod guards;
mod server;
mod steer;
mod stored;
