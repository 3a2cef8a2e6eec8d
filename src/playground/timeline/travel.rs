//! Moving through a run: seek, step back, undo and redo.

use std::sync::Arc;

use crate::playground::timeline::branch::{Branch, PlayedLine, Position, RecordedStep};
use crate::playground::timeline::observed_run::RunState;
use crate::playground::timeline::present::RedoPoint;
use crate::playground::timeline::{Moment, Timeline};
use crate::sim::Refused;
use crate::types::{Span, Time};

/// A seek logs this many steps before its target, so that the event list shows what led there. Steps before are
/// replayed without texts.
const LOGGED_STEPS: u64 = 512;
/// The same for a seek to a time.
const LOGGED_SPAN: Span = Span::secs(1);
/// A seek leaves a checkpoint this many steps before its target. That also serves a somewhat earlier target, such as
/// the start of a scene.
const RECENT_CHECKPOINT_DISTANCE: u64 = LOGGED_STEPS + 256;

impl<M: RunState> Timeline<M> {
    pub(super) fn branch(&self) -> &Branch<M> {
        &self.branches[self.current]
    }

    pub(super) fn branch_mut(&mut self) -> &mut Branch<M> {
        &mut self.branches[self.current]
    }

    pub(super) fn position(&self) -> Position {
        Position::of(&self.present)
    }

    /// Whether the run is at the end of its branch: the next event will be new, not a replay.
    pub(crate) fn is_live(&self) -> bool {
        self.position() == self.branch().end
    }

    /// How far the branch was simulated: a number of steps and a time.
    pub(crate) fn end(&self) -> (u64, Time) {
        (self.branch().end.steps, self.branch().end.at)
    }

    /// The recorded step that the branch has next, if no scheduled event comes before it.
    pub(super) fn next_recorded_step(&self) -> Option<&RecordedStep> {
        self.branch().script.get(self.replayed).filter(|recorded| recorded.before == self.present.steps())
    }

    /// Restores the last checkpoint before the target, unless the target is ahead and the present is nearer to it.
    fn restore_checkpoint(&mut self, is_ahead: bool, is_early_enough: impl Fn(&M) -> bool) {
        let regular = self.branch().latest_checkpoint(&is_early_enough);
        let recent =
            self.recent_checkpoint.clone().filter(|kept| kept.steps() > regular.steps() && is_early_enough(kept));
        let checkpoint = recent.as_ref().unwrap_or(&regular);
        if is_ahead && self.present.steps() >= checkpoint.steps() {
            return;
        }
        self.replayed = self.branch().recorded_before(checkpoint.steps());
        self.present = checkpoint.snapshot();
        self.recent_checkpoint = recent;
    }

    /// Makes the present the recent checkpoint, if it is at the right distance from the target of a seek.
    fn keep_recent_checkpoint(&mut self, target: u64) {
        let is_due = self.present.steps() + RECENT_CHECKPOINT_DISTANCE == target;
        // A replay logs a violation however early it is, and a snapshot would drop it from the event list.
        if is_due && !self.present.has_violation() {
            self.recent_checkpoint = Some(Arc::new(self.present.snapshot()));
        }
    }

    /// Goes to the moment after this number of steps. Beyond the end of the branch the simulation continues.
    ///
    /// # Errors
    ///
    /// If the run ends before.
    pub(crate) fn seek(&mut self, steps: u64) -> Result<(), Refused> {
        self.seek_slice(steps, u64::MAX).map(drop)
    }

    /// Like [`Timeline::seek`], but simulates at most `max_events` events per call. Returns whether the run is there;
    /// call it again until it is.
    ///
    /// # Errors
    ///
    /// As [`Timeline::seek`].
    pub(crate) fn seek_slice(&mut self, steps: u64, max_events: u64) -> Result<bool, Refused> {
        self.restore_checkpoint(self.present.steps() < steps, |kept| kept.steps() + LOGGED_STEPS <= steps);
        for _ in 0..max_events {
            if self.present.steps() >= steps {
                break;
            }
            if !self.replay_next(|run| run.steps() + LOGGED_STEPS < steps, Time::END)? {
                let done = self.present.steps();
                return Err(Refused(format!("this run ends after {done} steps: there is no step {steps}")));
            }
            self.keep_recent_checkpoint(steps);
        }
        Ok(self.present.steps() >= steps)
    }

    /// Goes to a time, after every event that is due by then. Beyond the end of the branch the simulation continues.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub(crate) fn seek_time(&mut self, at: Time) -> Result<(), Refused> {
        self.seek_time_slice(at, u64::MAX).map(drop)
    }

    /// Like [`Timeline::seek_time`], but in slices as [`Timeline::seek_slice`].
    ///
    /// # Errors
    ///
    /// As [`Timeline::seek_time`].
    pub(crate) fn seek_time_slice(&mut self, at: Time, max_events: u64) -> Result<bool, Refused> {
        self.restore_checkpoint(self.present.now() <= at, |kept| kept.now() + LOGGED_SPAN <= at);
        for _ in 0..max_events {
            if !self.replay_next(|run| run.now() + LOGGED_SPAN < at, at)? {
                self.advance_clock(at)?;
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Removes everything after a moment from this branch. `lines` is the number of played lines to keep: the moment
    /// alone does not tell, because a line of a script can take no time.
    pub(crate) fn truncate_after(&mut self, (steps, at): (u64, Time), lines: usize) {
        self.branch_mut().truncate_after(Position { steps, at }, lines);
    }

    /// Advances to the next event. Skips its texts if it is a replay and far from the target.
    fn replay_next(&mut self, is_far: impl Fn(&M) -> bool, until: Time) -> Result<bool, Refused> {
        let muted = self.present.steps() < self.branch().end.steps && is_far(&self.present);
        self.present.mute_events(muted);
        let more = self.step_until(until);
        self.present.mute_events(false);
        more
    }

    /// Goes to exactly this moment.
    ///
    /// # Errors
    ///
    /// If the run has no such moment.
    pub(crate) fn seek_moment(&mut self, when: Moment) -> Result<(), Refused> {
        match when.steps {
            Some(steps) => self.seek_position(Position { steps, at: when.at }),
            None => self.seek_time(when.at),
        }
    }

    /// Goes to exactly this position of the branch.
    pub(super) fn seek_position(&mut self, position: Position) -> Result<(), Refused> {
        self.seek(position.steps)?;
        self.advance_clock(position.at.max(self.present.now()))
    }

    /// The number of steps just after the last key event before this moment.
    pub(crate) fn previous_key_event(&self) -> Option<u64> {
        let events = &self.branch().key_events;
        let before = events.partition_point(|event| event.steps < self.present.steps());
        events.get(before.checked_sub(1)?).map(|event| event.steps)
    }

    /// The number of steps just after the next key event, if the branch has one.
    pub(crate) fn next_key_event(&self) -> Option<u64> {
        let events = &self.branch().key_events;
        events.get(events.partition_point(|event| event.steps <= self.present.steps())).map(|event| event.steps)
    }

    /// Whether the last step was a key event.
    pub(crate) fn is_key_event(&self) -> bool {
        !self.present.landmarks().is_empty()
    }

    /// The step that [`Timeline::undo`] would undo: the last one that a person applied.
    pub(crate) fn step_to_undo(&self) -> Option<&RecordedStep> {
        self.steps_by_hand().next()
    }

    /// The steps that a person has applied up to this moment, newest first.
    pub(crate) fn steps_by_hand(&self) -> impl Iterator<Item = &RecordedStep> {
        self.script().iter().rev().filter(|recorded| self.branch().by_hand(recorded))
    }

    /// Whether there is something to redo.
    pub(crate) fn can_redo(&self) -> bool {
        !self.undone.is_empty()
    }

    /// Undoes the last step that a person applied: goes to the moment before it, on a new branch. The branch with the
    /// step is kept.
    ///
    /// # Errors
    ///
    /// If there is no such step before this moment.
    pub(crate) fn undo(&mut self) -> Result<(), Refused> {
        let Some(recorded) = self.step_to_undo() else {
            return Err(Refused("there is nothing to undo before this moment".to_string()));
        };
        self.undo_from(&recorded.clone())
    }

    /// Like [`Timeline::undo`], for this step and all that follow it.
    pub(crate) fn undo_from(&mut self, recorded: &RecordedStep) -> Result<(), Refused> {
        let continuation = self.branch().continuation_after(recorded.before);
        self.rewind_to(Moment { at: recorded.when.at, steps: Some(recorded.before) })?;
        if let Some(continuation) = continuation {
            self.branch_mut().continue_like(&continuation);
        }
        Ok(())
    }

    /// Goes back to an earlier moment on a new branch, where the run can go on in another way. [`Timeline::redo`]
    /// returns.
    ///
    /// # Errors
    ///
    /// If the run has no such moment.
    pub(crate) fn rewind_to(&mut self, when: Moment) -> Result<(), Refused> {
        let from = RedoPoint { branch: self.branch().id, position: self.position() };
        self.seek_moment(when)?;
        self.undone.push(from);
        self.fork_at(self.position());
        self.branch_mut().created_by_undo = true;
        Ok(())
    }

    /// Goes back to where the last undo was requested.
    ///
    /// # Errors
    ///
    /// If nothing was undone, or a step was applied since.
    pub(crate) fn redo(&mut self) -> Result<(), Refused> {
        let nothing = || Refused("there is nothing to redo".to_string());
        let RedoPoint { branch: id, position } = self.undone.pop().ok_or_else(nothing)?;
        let target = self.branches.iter().position(|branch| branch.id == id).ok_or_else(nothing)?;
        let previous = std::mem::replace(&mut self.current, target);
        self.restart();
        self.seek_position(position)?;
        if self.branches[previous].created_by_undo {
            self.remove_branch(self.branches[previous].id);
        }
        Ok(())
    }

    /// Goes to the start of the current branch.
    pub(super) fn restart(&mut self) {
        self.present = self.branch().start().snapshot();
        self.recent_checkpoint = None;
        self.replayed = 0;
    }

    /// The lines of the script that were played by this moment.
    pub(crate) fn played_lines(&self) -> &[PlayedLine] {
        self.branch().lines_played_by(self.position())
    }

    /// Records that a line of a script was played by the steps since `from`.
    pub(crate) fn mark_line_played(&mut self, line: usize, from: u64) {
        let to = self.present.steps();
        let at = self.present.now();
        let played = self.played_lines().len();
        self.branch_mut().played_lines.truncate(played);
        self.branch_mut().played_lines.push(PlayedLine { line, from, to, at });
    }

    /// Lets the script play this line and later ones again. A rewind to a moment keeps the lines that were played at
    /// this very moment.
    pub(crate) fn continue_with_line(&mut self, line: usize) {
        self.branch_mut().played_lines.retain(|played| played.line < line);
    }

    /// Makes the steps of these lines a person's, for a script from which the lines are removed. They must be in order.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn remove_lines(&mut self, lines: &[usize]) {
        self.branch_mut().played_lines.retain_mut(|played| {
            let Err(removed_before) = lines.binary_search(&played.line) else { return false };
            played.line -= removed_before;
            true
        });
    }

    /// The first step that a person has applied on this branch, even if it lies in the future.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn first_step_by_hand(&self) -> Option<&RecordedStep> {
        self.branch().script.iter().find(|recorded| self.branch().by_hand(recorded))
    }

    /// The present moment, always with its number of steps.
    pub(crate) fn exact_moment(&self) -> Moment {
        Moment { at: self.present.now(), steps: Some(self.present.steps()) }
    }
}

#[cfg(test)]
mod tests {
    use super::RECENT_CHECKPOINT_DISTANCE;
    use crate::playground::timeline::{ObservedRun, Timeline};
    use crate::raft::{Config, Raft};
    use crate::sim::{Setup, Step};
    use crate::types::NodeId;

    fn run_of(steps: u64) -> Timeline<ObservedRun<Raft>> {
        let mut timeline = Timeline::new(Setup::new(1, Config::new(3)));
        timeline.seek(steps).expect("the cluster runs");
        timeline
    }

    #[test]
    fn a_seek_near_the_last_target_replays_few_steps() {
        let mut timeline = run_of(4_000);
        timeline.seek(3_000).expect("an earlier step");

        assert_eq!(timeline.seek_slice(2_900, RECENT_CHECKPOINT_DISTANCE), Ok(true));

        let fresh = run_of(2_900);
        assert_eq!(timeline.cluster().trace_hash(), fresh.cluster().trace_hash());
        assert_eq!(timeline.events(0).last(), fresh.events(0).last());
    }

    #[test]
    fn no_seek_starts_from_a_moment_of_another_branch() {
        let mut timeline = run_of(3_000);
        let first_hash = timeline.cluster().trace_hash();
        timeline.seek(100).expect("an earlier step");
        timeline.apply(Step::Crash(NodeId(1))).expect("a running node");

        timeline.seek(3_000).expect("the cluster runs");
        assert_ne!(timeline.cluster().trace_hash(), first_hash);

        timeline.switch(1).expect("the first branch");
        timeline.seek(3_000).expect("its end");
        assert_eq!(timeline.cluster().trace_hash(), first_hash);
    }
}
