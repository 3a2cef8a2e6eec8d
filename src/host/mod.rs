//! What the commands need from the computer that they run on: input, output, private files, sockets and the served site.

// First, because its macros apply only to what follows.
#[macro_use]
pub(crate) mod output;

pub(crate) mod bug_runs;
pub(crate) mod input;
pub(crate) mod limits;
pub(crate) mod memory;
#[cfg(feature = "room")]
pub(crate) mod net;
#[cfg(feature = "room")]
pub(crate) mod private_files;
pub(crate) mod scenario_file;
pub(crate) mod site;
pub(crate) mod source;

use crate::playground::own_protocol;

/// How the user starts this program, for commands that it prints.
pub(crate) fn program() -> &'static str {
    if own_protocol().is_some() { "cargo run --" } else { "raft-playground" }
}

/// The default number of threads.
pub(crate) fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}
