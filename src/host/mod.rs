//! What the commands need from the computer that they run on: input, output, private files, sockets and the served
//! site.
//!
//! The simulation below this module reads no file and prints nothing. The commands above it, in `cli/` and
//! `addons/`, all meet the same troubles: a file that Notepad has saved as UTF-16, a pipe whose reader has left, a full
//! disk, a name with control characters. Each of these is handled here once, so that all commands behave alike and say
//! what is wrong in one sentence.
//!
//! # Input and output
//!
//! A user's file enters through [`input`], which decodes it and has a limit for each kind of file. Text
//! and result files leave through [`output`], which never writes over an input, and replaces a file completely or not
//! at all. A test in `tests/native/cli/printing.rs` lists the few files that write in another way: those that keep the
//! state of a room server or a node, build the page or write a new crate, and `steer`, which takes over the terminal.
//!
//! | file | content |
//! | --- | --- |
//! | `input.rs` | reads a user's file or standard input |
//! | `file_kind.rs` | recognizes a file by its content, and knows which command takes it |
//! | `output/` | standard output, standard error and result files; the exit status after a lost output |
//! | `scenario_file.rs`, `bug_runs.rs` | finds the scenario that a name stands for: a file, a shipped one, or `bug/NAME` |
//! | `limits.rs`, `memory.rs` | stops a run that takes too long; how much memory this process has and may get |
//! | `stop.rs`, `amounts.rs` | ends a search at Ctrl-C or at its memory limit; reads flags such as `--max-memory` |
//! | `private_files.rs` | durable files that only their owner can read, and locks |
//! | `net.rs` | listening, accepting, signals and secrets, for the room server and for nodes |
//! | `site/` | finds or builds the page, and hands out its files |
//! | `source.rs` | the source of this program, for the page and for new crates |

// First, because its macros apply only to what follows.
#[macro_use]
pub(crate) mod output;

pub(crate) mod amounts;
pub(crate) mod bug_runs;
pub(crate) mod file_kind;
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
pub(crate) mod stop;

use crate::playground::own_protocol;

/// How the user starts this program, for commands that it prints.
pub(crate) fn program() -> &'static str {
    if own_protocol().is_some() { "cargo run --" } else { "raft-playground" }
}

/// The default number of threads.
pub(crate) fn cores() -> usize {
    std::thread::available_parallelism().map_or(1, usize::from)
}
