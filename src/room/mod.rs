//! A room: one live cluster that a class shares. This is its logic, without clock, threads or I/O; `cli::master` runs it.

mod decisions;
pub(crate) mod definitions;
pub(crate) mod lecture;
pub(crate) mod requests;
mod teams;
