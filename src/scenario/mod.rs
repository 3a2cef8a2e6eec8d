//! A scenario: a text file that says how a run starts, what happens in it, and what the result must be.
//!
//! The file is TOML, with the names and values of [`crate::playground::settings`] and a `script`. The script has one
//! step per line; `docs/scenarios/reference.md` lists them. Everything is optional: `num_nodes = 5` alone is a
//! scenario.
//!
//! ```
//! use raft_playground::scenario::{Run, Scenario};
//!
//! let scenario = Scenario::parse(
//!     r#"
//! title = "A leader crashes"
//! num_nodes = 3
//! script = '''
//! when leader
//! put c1 a val_1
//! when answered c1 1 crash n2
//! at 5s expect leader
//! expect same kv
//! '''
//! "#,
//! )
//! .expect("a scenario");
//! let mut run = Run::new(&scenario)?;
//! run.play(&mut |_| ()).expect("every expectation holds");
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```
//!
//! The `Display` of a [`Scenario`] is a scenario file again, and parses to an equal scenario.
//!
//! # From a file to a run
//!
//! 1. `file.rs` reads the TOML into names and values. Only text that is refused as it stands is repaired (`tidy.rs`,
//!    `sim/respell.rs`), so a valid line always keeps its meaning.
//! 2. `entries.rs` applies the settings and parses the script, and `validate.rs` finds lines that can never work.
//! 3. `run.rs` opens the cluster and plays the script line by line. The run fails if a step is refused, if an `expect`
//!    does not hold, or if an invariant breaks and the script does not expect that.
//!
//! A saved run is a scenario file, too: a script with the steps of the user, the moment to open, and the hash at that
//! moment. It names its format, which decides under which rules it replays (`format.rs`), and a file that names none is
//! tried against its hash (`trial.rs`).

pub(crate) mod action;
pub(crate) mod ask;
#[cfg(target_arch = "wasm32")]
pub(crate) mod awaited;
mod backslashes;
pub(crate) mod builtin;
pub(crate) mod condition;
mod entries;
mod entry;
mod file;
mod format;
mod former_committed;
mod former_texts;
pub(crate) mod goal;
mod goal_line;
pub(crate) mod interactive;
mod keywords;
pub(crate) mod line;
#[cfg(any(feature = "cli", target_arch = "wasm32"))]
pub(crate) mod log_history;
mod parts;
mod perform;
mod point_line;
#[cfg(any(feature = "cli", target_arch = "wasm32"))]
mod pointers;
mod roles;
pub(crate) mod run;
pub(crate) mod run_state;
#[cfg(target_arch = "wasm32")]
pub(crate) mod saved;
mod seek;
mod tidy;
mod trial;
#[cfg(target_arch = "wasm32")]
mod typed_logs;
#[cfg(target_arch = "wasm32")]
mod undo;
#[cfg(target_arch = "wasm32")]
mod undo_groups;
pub(crate) mod validate;
mod warnings;

pub(crate) use action::ScriptAction;
#[cfg(test)]
pub(crate) use ask::ExplainedQuestion;
pub(crate) use ask::{Ask, Choice};
pub(crate) use backslashes::{backslash_warnings, unknown_escape};
pub use builtin::shipped;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) use builtin::themes;
pub(crate) use condition::{Condition, NodeField};
pub(crate) use entry::{Entry, EntryError, ErrorLocation};
pub use file::ScenarioError;
#[cfg(any(feature = "cli", target_arch = "wasm32"))]
pub(crate) use format::FORMAT;
pub(crate) use goal::GoalCard;
pub(crate) use goal_line::GoalLine;
pub(crate) use interactive::{ScriptPosition, Story};
pub(crate) use line::{Line, Wait};
#[cfg(target_arch = "wasm32")]
pub(crate) use parts::find_parts;
pub(crate) use run::StepOutcome;
pub use run::{Observer, Run};
pub use run_state::Failure;
pub(crate) use run_state::{ReplayCheck, SeekTarget};
#[cfg(target_arch = "wasm32")]
pub(crate) use typed_logs::TypedLogs;
pub(crate) use validate::Validator;
#[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
pub(crate) use warnings::first_vacuous_line;
#[cfg(any(target_arch = "wasm32", feature = "cli"))]
pub(crate) use warnings::input_warnings;
#[cfg(any(target_arch = "wasm32", feature = "room"))]
pub(crate) use {parts::misspelt_header, tidy::tidy_toml};
#[cfg(any(feature = "room", target_arch = "wasm32"))]
pub(crate) use {
    point_line::PointerKind,
    pointers::{Pointer, TimedPointer},
};

use std::fmt;

use crate::playground::Playground;
use crate::playground::settings::{Settings, TomlString};
use crate::playground::timeline::Moment;

/// How a run starts, what happens in it, and what the result must be.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Scenario {
    /// The title.
    pub title: String,
    /// A few sentences that explain what to see.
    pub story: String,
    /// The settings of the cluster.
    pub settings: Settings,
    /// The moment at which the page opens the run. By default this is its start.
    pub opens_at: Option<Moment>,
    /// The hash of the run at that moment. It shows whether a replay is the same run.
    pub opens_hash: Option<u64>,
    /// How long the run lasts. By default it ends when every client has all its answers (if `requests_per_client` is
    /// set), or else after the last line of the script.
    pub length: Option<Moment>,
    /// The script.
    pub script: Vec<Line>,
    /// The hash of the whole run. It shows whether a replay is the same run.
    pub hash: Option<u64>,
}

/// How many requests each client sends if the file has no script, no `traffic` and no `requests_per_client`.
pub(crate) const DEFAULT_REQUESTS: u64 = 10;

impl Scenario {
    /// A scenario that repeats what has happened to a cluster so far.
    pub fn from_run(cluster: &Playground) -> Scenario {
        let steps = cluster.script().iter();
        let line = |when, step| Line { wait: Some(Wait::At(when)), action: Some(ScriptAction::Step(step)) };
        Scenario {
            settings: cluster.settings().clone(),
            length: Some(cluster.moment()),
            script: steps.map(|timed| line(timed.when, timed.step.clone())).collect(),
            hash: Some(cluster.hash()),
            ..Scenario::default()
        }
    }
}

impl fmt::Display for Scenario {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "format = {}", format::needed_format(&self.script))?;
        for (name, text) in [("title", &self.title), ("story", &self.story)] {
            if !text.is_empty() {
                writeln!(f, "{name} = {}", TomlString(text))?;
            }
        }
        write!(f, "{}", self.settings)?;
        // Without this line, clients may send requests by default; see `DEFAULT_REQUESTS`.
        let has_default_traffic = self.script.is_empty() || self.settings.requests_per_client.is_some();
        if has_default_traffic && !self.settings.traffic {
            writeln!(f, "traffic = false")?;
        }
        if let Some(moment) = self.opens_at {
            writeln!(f, "opens_at = \"{moment}\"")?;
        }
        if let Some(hash) = self.opens_hash {
            writeln!(f, "opens_hash = \"{hash:016x}\"")?;
        }
        if let Some(length) = self.length {
            writeln!(f, "length = \"{length}\"")?;
        }
        if let Some(hash) = self.hash {
            writeln!(f, "hash = \"{hash:016x}\"")?;
        }
        if !self.script.is_empty() {
            // A literal string keeps the lines readable. It can contain neither `'''` nor escapes.
            let lines: String = self.script.iter().map(|line| format!("{line}\n")).collect();
            if lines.contains("'''") || lines.contains(|c| c != '\n' && TomlString::hides(c)) {
                writeln!(f, "script = {}", TomlString(&lines))?;
            } else {
                writeln!(f, "script = '''\n{lines}'''")?;
            }
        }
        write!(f, "{}", self.settings.environment)
    }
}
