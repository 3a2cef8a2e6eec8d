//! What a [`Run`](super::Run) remembers between two calls: a seek or a trial in progress, and why its script failed.

use std::fmt;

use crate::playground::timeline::Moment;
use crate::scenario::Scenario;
use crate::types::Time;

/// The moment to go to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SeekTarget {
    /// The moment at which the scenario opens.
    Opening,
    /// The next event, or the next line of the script if it waits for the user.
    Event,
    /// The next event that is more than a detail.
    Story,
    /// The end of the next scene: plays the script up to the next `say`, or to its end.
    Scene,
    /// The moment after the line of the script with this index, or else the one at which the script stops.
    PastLine(usize),
    /// The key event before the current moment, or the start.
    PreviousKeyEvent,
    /// The next key event.
    NextKeyEvent,
    /// The moment after this number of steps.
    Steps(u64),
    /// A time. After the known future, the run continues as with [`SeekTarget::Until`].
    Time(Time),
    /// A time, event by event. Stops when an invariant breaks, and at a line of the script that waits for the user.
    Until(Time),
}

/// Whether a saved scenario replays as the same run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ReplayCheck {
    /// The run is the same.
    Same,
    /// The run is different: a bug was corrected since the scenario was saved, or its text was changed.
    Differs,
    /// An older version has saved the scenario without a hash, or with one that could not be compared.
    Unknown,
}

/// A seek in progress, with all that is needed to cancel it.
pub(super) struct Seek {
    pub(super) target: SeekTarget,
    pub(super) start: Moment,
    /// The end of the known future when the seek started.
    pub(super) known_end: (u64, Time),
    /// How many lines of the script were played on this branch when the seek started.
    pub(super) played_lines: usize,
    pub(super) waits_since: Time,
    pub(super) stopped: Option<Stopped>,
    /// Whether an invariant was already broken before the seek started to simulate.
    pub(super) had_violation: bool,
    /// How many events and lines there were so far.
    pub(super) count: u64,
    /// The number of steps before the current event.
    pub(super) steps_before: u64,
    /// For [`SeekTarget::Event`]: whether there was an event. Lines that only check something can still follow.
    pub(super) has_event: Option<bool>,
    /// For [`SeekTarget::Story`]: the number of the last event text that was checked.
    pub(super) last_text: u64,
    /// For [`SeekTarget::NextKeyEvent`]: whether the learner has a task to solve. The seek ends when it is solved.
    pub(super) has_open_goal: bool,
}

/// A `settle` that delivers its messages one at a time, because there can be thousands.
pub(super) struct PartialSettle {
    /// How many steps the run had before it.
    pub(super) from: u64,
    /// How many steps the run has now. If the number is different later, the run went elsewhere, and the `settle` is
    /// over.
    pub(super) steps: u64,
    /// How many messages were delivered.
    pub(super) delivered: u64,
}

/// A search for the format in which a run was stored; see `trial.rs`.
pub(super) struct FormatTrial {
    /// The file under each of its possible rules, the most likely first.
    pub(super) candidates: Vec<Scenario>,
    /// The index of the candidate that is playing.
    pub(super) current: usize,
    /// Whether it has come to the moment at which it opens.
    pub(super) has_opened: bool,
}

/// The moment at which a script failed.
#[derive(Clone)]
pub(super) struct Stopped {
    pub(super) branch: u32,
    pub(super) steps: u64,
    pub(super) why: Failure,
}

/// Why a run did not go as its scenario expects.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum Failure {
    /// The cluster refused the step of a line.
    Refused {
        /// The line.
        line: String,
        /// The moment.
        at: Moment,
        /// The reason.
        why: String,
    },
    /// A condition does not hold.
    Unexpected {
        /// The line.
        line: String,
        /// The moment.
        at: Moment,
        /// What is true instead.
        seen: String,
    },
    /// An invariant is broken, and the script does not expect this.
    Broken {
        /// The name of the invariant.
        invariant: String,
        /// Which nodes contradict each other, and how.
        text: String,
        /// The time.
        at: Time,
    },
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failure::Refused { line, at, why } => write!(f, "at {at}, `{line}` failed: {why}"),
            Failure::Unexpected { line, at, seen } => write!(f, "at {at}, `{line}` does not hold: {seen}"),
            Failure::Broken { invariant, text, at } => write!(f, "at {at}, {invariant} is broken: {text}"),
        }
    }
}

impl std::error::Error for Failure {}
