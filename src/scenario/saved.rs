//! Saves and restores a run of the web app.
//!
//! A [`SavedRun`] has all branches. A link needs to be short, so it has only the current branch, as the scenario of
//! [`Run::saved`] and the indexes of the lines that are the user's steps.

use std::rc::Rc;

use serde::Serialize;

use crate::playground::saved::Replay;
use crate::playground::timeline::Moment;
use crate::playground::timeline::saved::{SavedTimeline, damaged};
use crate::scenario::run_state::{PartialSettle, Stopped};
use crate::scenario::{Failure, Line, ReplayCheck, Run, Scenario, ScriptAction, Wait};
use crate::sim::Refused;
use crate::types::Time;

/// See [`Run`].
#[derive(Serialize)]
pub(crate) struct SavedRun {
    /// Each as the text of its file, which also names the rules under which it runs.
    pub scenarios: Vec<String>,
    pub timeline: SavedTimeline,
    /// The hash at the present moment, as a scenario writes it.
    pub hash: String,
    pub waits_since: u64,
    /// The fields of a [`PartialSettle`].
    pub settling: Option<[u64; 3]>,
    pub stopped: Option<SavedFailure>,
}

/// See [`Stopped`].
#[derive(Serialize)]
pub(crate) struct SavedFailure {
    pub branch: u32,
    pub steps: u64,
    pub line: String,
    pub at: String,
    pub why: String,
    /// Whether a condition did not hold. Otherwise the cluster refused a step.
    pub is_unexpected: bool,
}

impl SavedFailure {
    fn of(stopped: &Stopped) -> Option<SavedFailure> {
        let (Failure::Refused { line, at, why } | Failure::Unexpected { line, at, seen: why }) = &stopped.why else {
            // A broken invariant stops no script in the web app.
            return None;
        };
        Some(SavedFailure {
            branch: stopped.branch,
            steps: stopped.steps,
            line: line.clone(),
            at: at.to_string(),
            why: why.clone(),
            is_unexpected: matches!(stopped.why, Failure::Unexpected { .. }),
        })
    }

    fn read(self) -> Result<Stopped, Refused> {
        let SavedFailure { branch, steps, line, at, why, is_unexpected } = self;
        let at = at.parse().map_err(Refused)?;
        let why = if is_unexpected {
            Failure::Unexpected { line, at, seen: why }
        } else {
            Failure::Refused { line, at, why }
        };
        Ok(Stopped { branch, steps, why })
    }
}

/// A run that [`Run::restore`] has begun.
pub(crate) struct RunRestoration {
    replay: Replay,
    hash: String,
}

impl Run {
    pub(crate) fn save(&self) -> SavedRun {
        SavedRun {
            scenarios: self.scenarios.iter().map(ToString::to_string).collect(),
            timeline: self.cluster.save(),
            hash: self.written_hash(),
            waits_since: self.waits_since.0,
            settling: self.settling.as_ref().map(|settling| [settling.from, settling.steps, settling.delivered]),
            stopped: self.stopped.as_ref().and_then(SavedFailure::of),
        }
    }

    fn written_hash(&self) -> String {
        format!("{:016x}", self.cluster.hash())
    }

    /// A run at its start, which becomes the saved one through [`Run::continue_restoring`].
    pub(crate) fn restore(saved: SavedRun) -> Result<(Run, RunRestoration), Refused> {
        let mut scenarios = Vec::new();
        for text in &saved.scenarios {
            let (mut candidates, _) = Scenario::read_candidates(text).map_err(|error| Refused(error.why))?;
            scenarios.push(Rc::new(candidates.swap_remove(0)));
        }
        if saved.timeline.branches.iter().any(|branch| branch.scenario >= scenarios.len()) {
            return Err(damaged());
        }

        let mut run = Run::new(scenarios.first().ok_or_else(damaged)?)?;
        run.scenarios = scenarios;
        run.waits_since = Time(saved.waits_since);
        run.settling = saved.settling.map(|[from, steps, delivered]| PartialSettle { from, steps, delivered });
        run.stopped = saved.stopped.map(SavedFailure::read).transpose()?;
        Ok((run, RunRestoration { replay: Replay::new(saved.timeline), hash: saved.hash }))
    }

    /// Replays at most `max_events` events. Returns whether the run is complete, and then sets its `replay_check`.
    pub(crate) fn continue_restoring(&mut self, state: &mut RunRestoration, max_events: u32) -> Result<bool, Refused> {
        if !self.cluster.restore(&mut state.replay, max_events)? {
            return Ok(false);
        }
        let is_same = !state.replay.differs() && self.written_hash() == state.hash;
        self.replay_check = Some(if is_same { ReplayCheck::Same } else { ReplayCheck::Differs });
        Ok(true)
    }

    /// Whether the current branch is the scenario that was opened, without a step of the user.
    pub(crate) fn is_unchanged(&self) -> bool {
        Rc::ptr_eq(self.scenario(), &self.scenarios[0]) && self.cluster.first_step_by_hand().is_none()
    }

    /// The indexes of the lines of [`Run::saved`] that are steps of the user.
    pub(crate) fn lines_by_hand(&self) -> Vec<usize> {
        self.merged_script().by_hand
    }

    /// Takes the user's steps out of the script of a saved run, so that they can be undone again, and returns to the
    /// moment at which it opens. Lines that are no timed steps, or have not been played, stay.
    pub(crate) fn take_steps_by_hand(&mut self, lines: &[usize]) -> Result<(), Refused> {
        let is_timed_step =
            |line: &Line| matches!(line, Line { wait: Some(Wait::At(_)), action: Some(ScriptAction::Step(_)) });
        let mut wanted = lines.iter().peekable();
        let mut taken = Vec::new();
        let mut scenario = Scenario::clone(self.scenario());
        let played = self.next_line_index();
        for (index, line) in std::mem::take(&mut scenario.script).into_iter().enumerate() {
            if wanted.next_if_eq(&&index).is_some() && index < played && is_timed_step(&line) {
                taken.push(index);
            } else {
                scenario.script.push(line);
            }
        }
        self.cluster.remove_lines(&taken);
        let opening = scenario.opens_at.unwrap_or(Moment { at: Time::START, steps: Some(0) });
        self.scenarios[0] = Rc::new(scenario);
        self.cluster.seek_moment(opening)
    }
}
