//! Time travel and branches.

use crate::kv::ShownKeys;
use crate::playground::timeline::{BranchCard, BranchScript, Moment, PlayedLine, RunState, Strip};
use crate::playground::view::{Difference, NodeDifference, ShownMessages};
use crate::playground::{Playground, card};
use crate::sim::Refused;
use crate::types::Time;

impl Playground {
    /// Goes to the moment after this number of steps. Beyond the end of the branch the simulation continues.
    ///
    /// # Errors
    ///
    /// If the run ends before.
    pub(crate) fn seek(&mut self, steps: u64) -> Result<(), Refused> {
        self.timeline.seek(steps)
    }

    /// Goes to a time, after every event that is due by then. Beyond the end of the branch the simulation continues.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub fn seek_time(&mut self, at: Time) -> Result<(), Refused> {
        self.timeline.seek_time(at)
    }

    /// Like [`Playground::seek`], but simulates at most `limit` events per call. Returns whether the run is there; call
    /// it again until it is.
    ///
    /// # Errors
    ///
    /// As [`Playground::seek`].
    pub(crate) fn seek_slice(&mut self, steps: u64, limit: u64) -> Result<bool, Refused> {
        self.timeline.seek_slice(steps, limit)
    }

    /// Like [`Playground::seek_time`], but in slices as [`Playground::seek_slice`].
    ///
    /// # Errors
    ///
    /// As [`Playground::seek_time`].
    pub(crate) fn seek_time_slice(&mut self, at: Time, limit: u64) -> Result<bool, Refused> {
        self.timeline.seek_time_slice(at, limit)
    }

    /// Removes everything after `end` from the current branch, and all but the first `lines` played lines of the
    /// script.
    pub(crate) fn truncate_after(&mut self, end: (u64, Time), lines: usize) {
        self.timeline.truncate_after(end, lines);
    }

    /// Goes to exactly this moment.
    ///
    /// # Errors
    ///
    /// If the run has no such moment.
    pub(crate) fn seek_moment(&mut self, when: Moment) -> Result<(), Refused> {
        self.timeline.seek_moment(when)
    }

    /// The number of steps just after the last key event before this moment.
    pub(crate) fn previous_key_event(&self) -> Option<u64> {
        self.timeline.previous_key_event()
    }

    /// The number of steps just after the next key event, if the branch has one.
    pub(crate) fn next_key_event(&self) -> Option<u64> {
        self.timeline.next_key_event()
    }

    /// Whether the last step was a key event.
    pub(crate) fn is_key_event(&self) -> bool {
        self.timeline.is_key_event()
    }

    /// Whether the run is at the end of its branch: the next event will be new, not a replay.
    pub(crate) fn is_live(&self) -> bool {
        self.timeline.is_live()
    }

    /// How far the branch was simulated: a number of steps and a time.
    pub(crate) fn end(&self) -> (u64, Time) {
        self.timeline.end()
    }

    /// The present moment, always with its number of steps.
    pub(crate) fn exact_moment(&self) -> Moment {
        self.timeline.exact_moment()
    }

    /// Makes steps that are applied in the past interruptions, or with `None` ordinary forks again.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn set_interruption(&mut self, future: Option<super::timeline::Future>) {
        self.timeline.set_interruption(future);
    }

    /// Undoes the last step that a person applied: goes to the moment before it, on a new branch.
    ///
    /// # Errors
    ///
    /// If there is no such step before this moment.
    pub fn undo(&mut self) -> Result<(), Refused> {
        self.timeline.undo()
    }

    /// The steps that a person has applied up to this moment, newest first.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn steps_by_hand(&self) -> impl Iterator<Item = &super::timeline::RecordedStep> {
        self.timeline.steps_by_hand()
    }

    /// Like [`Playground::undo`], for this step and all that follow it.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn undo_from(&mut self, first: &super::timeline::RecordedStep) -> Result<(), Refused> {
        self.timeline.undo_from(first)
    }

    /// The first step that a person has applied on this branch, even if it lies in the future.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn first_step_by_hand(&self) -> Option<&super::timeline::RecordedStep> {
        self.timeline.first_step_by_hand()
    }

    /// Changes the branches as a step would, for an action that has no step in this cluster.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn pass(&mut self) {
        self.timeline.pass();
    }

    /// Goes back to an earlier moment on a new branch, where the run can go on in another way.
    ///
    /// # Errors
    ///
    /// If the run has no such moment.
    pub(crate) fn rewind_to(&mut self, when: Moment) -> Result<(), Refused> {
        self.timeline.rewind_to(when)
    }

    /// Goes back to where the last undo was requested.
    ///
    /// # Errors
    ///
    /// If nothing was undone, or a step was applied since.
    pub fn redo(&mut self) -> Result<(), Refused> {
        self.timeline.redo()
    }

    /// Every branch, in the order of creation.
    pub fn branches(&self) -> Vec<BranchCard> {
        self.timeline.branches()
    }

    /// Switches to another branch: to the same time, or to its end if it is shorter.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub fn switch(&mut self, id: u32) -> Result<(), Refused> {
        self.timeline.switch(id)
    }

    /// Names a branch. An empty name removes the old one.
    ///
    /// # Errors
    ///
    /// If there is no such branch, or the name is too long or has more than one line.
    pub(crate) fn rename(&mut self, id: u32, name: &str) -> Result<(), Refused> {
        self.timeline.rename(id, name)
    }

    /// Deletes a branch.
    ///
    /// # Errors
    ///
    /// If there is no such branch, or it is the current one.
    pub(crate) fn delete(&mut self, id: u32) -> Result<(), Refused> {
        self.timeline.delete(id)
    }

    /// Finds the first event at which two branches differ, and compares their nodes just after it.
    ///
    /// # Errors
    ///
    /// If one of the branches does not exist.
    pub(crate) fn compare(&self, left: u32, right: u32) -> Result<Difference, Refused> {
        let common = self.timeline.common_steps(left, right)?;
        let next = |id| Ok::<_, Refused>(self.timeline.branch_copy_at(id, common)?.next_known_step());
        let after = |id| {
            Ok::<_, Refused>(self.timeline.branch_copy_at(id, common + 1)?.present().view(
                None,
                ShownMessages::InFlight,
                ShownKeys::All,
            ))
        };
        let vocabulary = card(&self.settings.protocol)?.words;
        let differences = NodeDifference::between(&after(left)?, &after(right)?, &vocabulary);
        Ok(Difference { number: common + 1, left: next(left)?, right: next(right)?, differences })
    }

    /// A copy of the current branch at the moment after so many steps. It replays the later ones, and leaves this run
    /// where it is.
    #[cfg(any(feature = "cli", target_arch = "wasm32"))]
    pub(crate) fn copy_at(&self, steps: u64) -> Result<Playground, Refused> {
        let mut timeline = self.timeline.branch_copy();
        // A seek to the present would replay from the last checkpoint.
        if steps != self.steps() {
            timeline.seek(steps)?;
        }
        Ok(Playground { settings: self.settings.clone(), timeline })
    }

    /// The current branch as a strip that is divided into `places` of equal length.
    pub(crate) fn strip(&self, places: u32) -> Strip {
        self.timeline.strip(places)
    }

    /// All recorded steps of a branch, before and after the present.
    ///
    /// # Errors
    ///
    /// If there is no such branch.
    pub(crate) fn branch_script(&self, id: u32) -> Result<BranchScript<'_>, Refused> {
        self.timeline.branch_script(id)
    }

    /// Adds the current branch of another run as a branch of this one. `scenario` is the index for
    /// [`BranchScript::scenario`].
    ///
    /// # Errors
    ///
    /// If the other run has different settings.
    pub(crate) fn import_branch(&mut self, other: Playground, name: &str, scenario: usize) -> Result<(), Refused> {
        if other.settings != self.settings {
            return Err(Refused("cannot add the other run as a branch of this one: its settings differ".to_string()));
        }
        self.timeline.import_branch(other.timeline, name, scenario);
        Ok(())
    }

    /// The id of the current branch.
    pub(crate) fn current_branch(&self) -> u32 {
        self.timeline.current_branch()
    }

    /// Whether an invariant has been violated by this moment.
    pub(crate) fn has_violation(&self) -> bool {
        self.timeline.present().has_violation()
    }

    /// Records that a line of a script was played by the steps since `from`.
    pub(crate) fn mark_line_played(&mut self, line: usize, from: u64) {
        self.timeline.mark_line_played(line, from);
    }

    /// Lets the script play this line and later ones again. A rewind to a moment keeps the lines that were played at
    /// this very moment.
    pub(crate) fn continue_with_line(&mut self, line: usize) {
        self.timeline.continue_with_line(line);
    }

    /// The lines of the script that were played by this moment.
    pub(crate) fn played_lines(&self) -> &[PlayedLine] {
        self.timeline.played_lines()
    }
}
