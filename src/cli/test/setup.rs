//! What all tests of a program share, and why a test stops early.

use std::collections::BTreeSet;
use std::io;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::process::Program;
use crate::cli::stop;
use crate::referee::{Dialect, Finding, Rule};

pub(super) struct Setup {
    pub(super) program: Program,
    pub(super) command: CommandLine,
    /// The first word of the program, for messages.
    pub(super) name: String,
    pub(super) dialect: Dialect,
    pub(super) ignored: BTreeSet<Rule>,
    pub(super) ignores_commit_index: bool,
    /// Whether tests crash nodes.
    pub(super) crashes: bool,
    /// The number in the name of the first node.
    pub(super) first_number: usize,
    /// The program's election timeout, once the calm test has measured it.
    pub(super) timeout: Duration,
    /// Set once a test has decided the result, which cancels all others.
    pub(super) is_decided: AtomicBool,
}

/// The user's command line, quoted for a shell. It has two parts, so that `--only TEST` can be put between them.
pub(super) struct CommandLine {
    /// The command, with the options that affect what a test does.
    pub(super) options: String,
    /// The program to test: `-- COMMAND` or `--mit DIR`.
    pub(super) program: String,
}

/// Why a test ends before its last step.
pub(super) enum Stop {
    /// A rule is broken.
    Found(Box<Finding>),
    /// The situation did not arise; the text says what the test waited for.
    Missed(String),
    /// The program cannot be tested; one sentence with the reason and what to do.
    Unusable(String),
    /// The messages have reached their size limit.
    Full,
    /// By Ctrl-C, or because another test has decided the result.
    Cancelled,
}

impl Setup {
    pub(super) fn check_cancelled(&self) -> Result<(), Stop> {
        let is_cancelled = stop::is_interrupted() || self.is_decided.load(Ordering::Relaxed);
        if is_cancelled { Err(Stop::Cancelled) } else { Ok(()) }
    }

    pub(super) fn cannot_start(&self, error: &io::Error) -> Stop {
        let name = &self.name;
        Stop::Unusable(match error.kind() {
            io::ErrorKind::NotFound if name.contains(' ') => {
                format!("no program is called `{name}`: write the words of the command without quotes around them")
            }
            io::ErrorKind::NotFound => {
                format!("`{name}` or its interpreter was not found: expected a command such as `python3 raft.py`")
            }
            _ => format!("`{name}` cannot be started ({error}): expected a command such as `python3 raft.py`"),
        })
    }
}
