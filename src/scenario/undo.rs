//! The web app's Undo. Unlike the timeline's, it takes back a whole action, even after a reload or from a link.
//!
//! Saving turns a person's steps into `at` lines at the end of the script, and the timeline never undoes a script.

use super::undo_groups::start_of_last_action;
use crate::playground::timeline::{Moment, RecordedStep};
use crate::scenario::{Line, Run, ScriptAction, Wait};
use crate::sim::Refused;

impl Run {
    /// Whether [`Run::undo_action`] has anything to undo.
    pub(crate) fn can_undo_action(&self) -> bool {
        self.own_action().or_else(|| self.saved_action()).is_some()
    }

    /// Undoes a person's last action, even if they took it before the run was saved.
    pub(crate) fn undo_action(&mut self) -> Result<(), Refused> {
        if let Some(first) = self.own_action().cloned() {
            return self.cluster.undo_from(&first);
        }
        let Some(&RecordedStep { when, before, .. }) = self.saved_action() else {
            return Err(Refused("there is nothing to undo before this moment".to_string()));
        };
        self.cluster.rewind_to(Moment { at: when.at, steps: Some(before) })?;
        // Otherwise the script would repeat the action.
        self.end_script();
        Ok(())
    }

    /// The first step of the last action that a person has taken since the run opened.
    fn own_action(&self) -> Option<&RecordedStep> {
        start_of_last_action(self.cluster.steps_by_hand())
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
