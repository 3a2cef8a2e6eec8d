//! Undo in a run that was saved, as after a reload or from a link.
//!
//! Saving turns a person's steps into `at` lines at the end of the script, and the timeline never undoes a script.

use crate::playground::timeline::{Moment, PlayedLine, RecordedStep, start_of_last_action};
use crate::scenario::{Line, Run, ScriptAction, Wait};
use crate::sim::Refused;

impl Run {
    /// Whether [`Run::undo`] has anything to undo.
    pub(crate) fn can_undo(&self) -> bool {
        self.has_own_step() || self.saved_action().is_some()
    }

    /// Undoes a person's last action, even if they took it before the run was saved.
    pub(crate) fn undo(&mut self) -> Result<(), Refused> {
        let saved = if self.has_own_step() { None } else { self.saved_action() };
        let Some(&RecordedStep { when, before, .. }) = saved else { return self.cluster.undo() };
        self.cluster.rewind_to(Moment { at: when.at, steps: Some(before) })?;
        // Otherwise the script would repeat the action.
        self.end_script();
        Ok(())
    }

    /// Whether a person has taken a step since the run opened.
    fn has_own_step(&self) -> bool {
        let lines = self.cluster.played_lines();
        self.cluster.script().iter().rev().any(|recorded| !PlayedLine::any_includes(lines, recorded))
    }

    /// The first step of the last action that saving has turned into lines.
    fn saved_action(&self) -> Option<&RecordedStep> {
        let scenario = self.scenario();
        // Only a saved run has this hash. In other scenarios, `at` lines are the author's.
        scenario.opens_hash?;

        let is_saved =
            |line: &Line| matches!(line, Line { wait: Some(Wait::At(_)), action: Some(ScriptAction::Step(_)) });
        let first_line = scenario.script.iter().rposition(|line| !is_saved(line)).map_or(0, |index| index + 1);
        let first = self.cluster.played_lines().iter().find(|played| played.line >= first_line)?;
        start_of_last_action(self.cluster.script().iter().rev().take_while(|recorded| recorded.before >= first.from))
    }
}
