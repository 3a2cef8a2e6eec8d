//! What all tests of a program share, and why a test stops early.

use std::collections::BTreeSet;
use std::io;
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use super::gap::Gap;
use super::inference::Inference;
use super::names::Names;
use super::process::Program;
use super::usual_flags::UsualFlags;
use crate::addons::tester::checker::{Dialect, Rule, RuleFinding};
use crate::host::stop;

/// The default of `--seconds`.
pub(super) const DEFAULT_SECONDS: u64 = 10;

/// Each attempt gets a clone, which shares the choice of names and `is_decided` with the original.
#[derive(Clone)]
pub(super) struct Setup {
    pub(super) program: Program,
    pub(super) command: CommandLine,
    /// The first word of the program, for messages.
    pub(super) name: String,
    /// Whether the program is a solution of MIT's course, together with our adapter.
    pub(super) is_mit: bool,
    pub(super) names: Names,
    pub(super) dialect: Dialect,
    /// What the calm test has added to the dialect. `None` unless it has had to try.
    pub(super) inference: Option<Inference>,
    /// What the checker still can't read.
    pub(super) gaps: Vec<Gap>,
    pub(super) usual_flags: UsualFlags,
    /// The rules that are not checked: those of `--ignore`, and those that the calm test has ruled out.
    pub(super) ignored: BTreeSet<Rule>,
    pub(super) ignores_commit_index: bool,
    /// Whether tests crash nodes.
    pub(super) crashes: bool,
    /// The program's election timeout, once the calm test has measured it.
    pub(super) timeout: Duration,
    /// Set once a test has decided the result, which cancels all others.
    pub(super) is_decided: Arc<AtomicBool>,
}

/// The user's command line, quoted for a shell. It has several parts, so that options can be put between them.
#[derive(Clone)]
pub(super) struct CommandLine {
    /// The command, with the options that affect what a test does.
    pub(super) options: String,
    pub(super) search: Search,
    /// The program to test: `-- COMMAND` or `--mit DIR`.
    pub(super) program: String,
}

/// How long the tests look for a mistake: the values of `--seconds` and `--repeat`.
#[derive(Clone, Copy)]
pub(super) struct Search {
    pub(super) seconds: u64,
    pub(super) repeat: Option<u32>,
}

/// How long a majority may take to serve a request.
#[derive(Clone, Copy)]
pub(super) enum Patience {
    /// Long enough for nearly every correct program. Exceeding it only gets the test repeated with full patience.
    Short,
    Full,
}

impl Patience {
    pub(super) fn limit(self, election_timeout: Duration) -> Duration {
        match self {
            Patience::Short => election_timeout * 10 + Duration::from_secs(3),
            Patience::Full => election_timeout * 20 + Duration::from_secs(10),
        }
    }
}

/// Why a test ends before its last step.
pub(super) enum Stop {
    /// A rule is broken.
    Found(Box<RuleFinding>),
    /// The situation did not arise; the text says what the test waited for.
    Missed(String),
    /// The program cannot be tested; one sentence with the reason and what to do.
    Unusable(String),
    /// The test doesn't apply to this program; the text says why.
    NotApplicable(String),
    /// The messages have reached their size limit.
    Full,
    /// It has reached its deadline.
    TimedOut,
    /// By Ctrl-C or SIGTERM, or because another test has decided the result.
    Cancelled,
}

impl Setup {
    /// What the calm test has found out about the program's fields and values, as clauses.
    pub(super) fn inferred(&self) -> Vec<String> {
        self.inference.iter().flat_map(Inference::clauses).collect()
    }

    pub(super) fn check_cancelled(&self) -> Result<(), Stop> {
        let is_cancelled = stop::interruption().is_some() || self.is_decided.load(Ordering::Relaxed);
        if is_cancelled { Err(Stop::Cancelled) } else { Ok(()) }
    }

    pub(super) fn cannot_start(&self, error: &io::Error) -> Stop {
        let name = &self.name;
        Stop::Unusable(match error.kind() {
            io::ErrorKind::NotFound if name.contains(' ') => {
                format!("cannot find the program `{name}`: do not put quotes around the whole command")
            }
            io::ErrorKind::NotFound => {
                format!("cannot find `{name}` or its interpreter: expected a command such as `python3 raft.py`")
            }
            _ => format!("cannot start `{name}` ({error}): expected a command such as `python3 raft.py`"),
        })
    }
}
