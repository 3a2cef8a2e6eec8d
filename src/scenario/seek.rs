//! Moves a run to another moment, one slice at a time. Between two slices the page can draw, show the progress, and
//! cancel. After a cancel the run is the same as before.
//!
//! A slice is limited by a number of events and not by time, so the result is the same on slow and fast computers.
//!
//! Each target has a private method that plays at most one event or line. Like [`Run::continue_seek`], it returns
//! `None` while there is more to do, and at the end whether the run has reached the target.

use crate::playground::timeline::Moment;
use crate::protocol::view::Weight;
use crate::scenario::run_state::{ReplayCheck, Seek, SeekTarget};
use crate::scenario::{Run, Scenario, ScriptAction, StepOutcome};
use crate::sim::Refused;
use crate::types::{Span, Time};

/// How many events [`SeekTarget::NextKeyEvent`] simulates at most.
const MAX_EVENTS_TO_KEY_EVENT: u64 = 20_000;
/// How many events [`SeekTarget::Story`] simulates at most: a second of an idle cluster.
const MAX_EVENTS_TO_STORY: u64 = 200;

impl Run {
    /// Starts to seek. [`Run::continue_seek`] does the work.
    pub(crate) fn start_seek(&mut self, target: SeekTarget) {
        let cluster = self.cluster();
        let known_steps = match target {
            SeekTarget::PreviousKeyEvent => Some(cluster.previous_key_event().unwrap_or(0)),
            SeekTarget::NextKeyEvent => cluster.next_key_event(),
            _ => None,
        };
        let last_text = if target == SeekTarget::Story { self.last_event_text() } else { 0 };
        self.seek = Some(Seek {
            target: known_steps.map_or(target, SeekTarget::Steps),
            start: cluster.exact_moment(),
            known_end: cluster.end(),
            played_lines: cluster.branch_script(cluster.current_branch()).map_or(0, |branch| branch.played_lines.len()),
            waits_since: self.waits_since,
            stopped: self.stopped.clone(),
            had_violation: cluster.has_violation(),
            count: 0,
            steps_before: cluster.steps(),
            has_event: None,
            last_text,
            has_open_goal: target == SeekTarget::NextKeyEvent && self.has_open_goal(),
        });
    }

    /// Continues the current seek with at most `max_events` events and lines. Returns `None` while there is more to do.
    /// Otherwise returns whether the run has reached the target: false if there is no such moment.
    ///
    /// # Errors
    ///
    /// If the run never reaches the moment.
    pub(crate) fn continue_seek(&mut self, max_events: u64) -> Result<Option<bool>, Refused> {
        let Some(mut seek) = self.seek.take() else { return Ok(Some(false)) };
        let result = self.seek_slice(&mut seek, max_events);
        self.seek = Some(seek);
        result
    }

    /// Seeks without a pause.
    pub(crate) fn seek_to(&mut self, target: SeekTarget) -> Result<bool, Refused> {
        self.start_seek(target);
        loop {
            if let Some(has_arrived) = self.continue_seek(u64::MAX)? {
                return Ok(has_arrived);
            }
        }
    }

    /// How many events and lines the last seek had.
    pub(super) fn seek_count(&self) -> u64 {
        self.seek.as_ref().map_or(0, |seek| seek.count)
    }

    /// Returns to the moment at which the last seek started, and forgets everything that was simulated since.
    ///
    /// # Errors
    ///
    /// None: the run has been at that moment, and a replay repeats steps that succeeded.
    pub(crate) fn cancel_seek(&mut self) -> Result<(), Refused> {
        let Some(seek) = self.seek.take() else { return Ok(()) };
        self.settling = None;
        self.cluster.seek_moment(seek.start)?;
        self.cluster.truncate_after(seek.known_end, seek.played_lines);
        self.waits_since = seek.waits_since;
        self.stopped = seek.stopped;
        Ok(())
    }

    /// The progress of the current seek, in thousandths. `None` if it is unknown.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn seek_progress(&self) -> Option<u64> {
        let seek = self.seek.as_ref()?;
        let target = match seek.target {
            SeekTarget::Opening => self.scenario().opens_at.or(self.scenario().length)?.at,
            SeekTarget::Time(at) | SeekTarget::Until(at) => at,
            _ => return None,
        };
        let now = self.cluster.moment().at;
        let start = seek.start.at;
        Some((now.since(start).0 * 1_000 / target.since(start).0.max(1)).min(1_000))
    }

    /// Whether the scenario has replayed as the same run. `None` if it is not a saved run.
    pub(crate) fn replay_check(&self) -> Option<ReplayCheck> {
        self.replay_check
    }

    fn seek_slice(&mut self, seek: &mut Seek, max_events: u64) -> Result<Option<bool>, Refused> {
        match seek.target {
            SeekTarget::Steps(steps) => return Ok(self.cluster.seek_slice(steps, max_events)?.then_some(true)),
            SeekTarget::Time(at) => {
                let (_, end) = self.cluster.end();
                if !self.cluster.seek_time_slice(at.min(end), max_events)? {
                    return Ok(None);
                }
                if at <= end {
                    return Ok(Some(true));
                }
                // The rest lies beyond the known future, where the script has to be played, too.
                seek.target = SeekTarget::Until(at);
                seek.had_violation = self.cluster.has_violation();
            }
            _ => {}
        }
        for _ in 0..max_events {
            let result = match seek.target {
                SeekTarget::Opening => match self.trial.take() {
                    Some(trial) => {
                        self.continue_trial(trial)?;
                        None
                    }
                    None => self.seek_opening()?,
                },
                SeekTarget::Event => self.seek_event(seek),
                SeekTarget::Story => self.seek_story(seek),
                SeekTarget::Scene => self.seek_scene(seek),
                SeekTarget::PastLine(line) => self.seek_past_line(line),
                SeekTarget::NextKeyEvent => self.advance_to_next_key_event(seek)?,
                SeekTarget::Until(until) => self.seek_until(seek, until)?,
                // These were replaced or finished above.
                SeekTarget::Steps(_) | SeekTarget::Time(_) | SeekTarget::PreviousKeyEvent => None,
            };
            if result.is_some() {
                return Ok(result);
            }
        }
        Ok(None)
    }

    /// Plays one event or line toward the moment at which the scenario opens. Returns `None` while there is more to do.
    /// On arrival it sets `replay_check`, and returns `Some(true)`.
    ///
    /// If the run never reaches this exact moment, because the program has changed, this sets `missed` and stops at the
    /// same time instead.
    pub(super) fn seek_opening(&mut self) -> Result<Option<bool>, Refused> {
        let Some(mut target) = self.scenario().opens_at else { return Ok(Some(true)) };
        if self.missed.is_some() {
            target.steps = None;
        }

        let needs_more_steps = target.steps.is_none_or(|steps| self.cluster.steps() < steps);
        // A `settle` is played to its end even beyond the target, so that it counts as a played line.
        if needs_more_steps || self.settling.is_some() {
            let has_played = self.step_or_stop(target.at) != StepOutcome::Nothing;
            if has_played {
                return Ok(None);
            }
        }

        // One line can take several steps, and so go beyond the target. Then the run has to go back.
        let has_overshot = target.steps.is_some_and(|steps| steps < self.cluster.steps());
        let arrival = if has_overshot { self.cluster.seek_moment(target) } else { self.cluster.advance_to(target) };
        if let Err(why) = arrival {
            if target.steps.is_none() {
                return Err(why);
            }
            // The next call aims for the time alone.
            self.missed = Some(why);
            return Ok(None);
        }
        self.replay_check = self.compare_with_saved_run(target);
        Ok(Some(true))
    }

    /// Whether the run, which has arrived at its opening, is the one that was saved. `None` if the scenario has neither
    /// a hash for this moment nor an exact number of steps, and so does not look like a saved run.
    fn compare_with_saved_run(&self, opening: Moment) -> Option<ReplayCheck> {
        if self.missed.is_some() {
            return Some(ReplayCheck::Differs);
        }
        let Scenario { opens_hash, length, hash, .. } = **self.scenario();
        // A run that was saved at its end may have only the hash of the whole run.
        let opens_at_end = length.is_some_and(|end| end == opening || end == Moment::from(opening.at));
        let is_over = opens_at_end && self.next_line().is_none();
        let expected = if is_over { opens_hash.or(hash) } else { opens_hash };
        match expected {
            Some(expected) if expected == self.cluster.hash() => Some(ReplayCheck::Same),
            Some(_) => Some(ReplayCheck::Differs),
            None if opening.steps.is_some() => Some(ReplayCheck::Unknown),
            None => None,
        }
    }

    /// Plays up to the next thing that the user can see, and then the `expect` lines right after it. `seek.has_event`
    /// is `None` during the first of these two phases.
    fn seek_event(&mut self, seek: &mut Seek) -> Option<bool> {
        if seek.has_event.is_none() {
            // A text belongs to the event after it.
            if self.is_ready(|action| action.is_some_and(ScriptAction::is_text)) {
                self.step_or_stop(Time::END);
                return None;
            }
            let waited_for_user = self.waits_for_user();
            let outcome = self.step_or_stop(Time::END);
            let is_visible = waited_for_user || self.cluster.steps() != seek.steps_before || self.waits_for_user();
            seek.has_event = match outcome {
                StepOutcome::Nothing => Some(false),
                // A line that has only finished waiting changes nothing on the screen.
                _ => (self.settling.is_none() && is_visible).then_some(true),
            };
            return None;
        }
        // Checks that follow belong to this moment.
        if self.next_line_is_check() {
            self.step_or_stop(Time::END);
            return None;
        }
        seek.has_event
    }

    /// Plays up to the next `say`, apart from one at which the seek starts, or else to the end of the script.
    fn seek_scene(&mut self, seek: &mut Seek) -> Option<bool> {
        let is_say = |action: Option<&ScriptAction>| matches!(action, Some(ScriptAction::Say { .. }));
        let is_over = self.next_line().is_none() || self.failure().is_some();
        if is_over || (seek.count > 0 && self.is_ready(is_say)) {
            return Some(seek.count > 0);
        }
        seek.count += 1;
        (self.step_or_stop(Time::END) == StepOutcome::Nothing).then_some(true)
    }

    /// Plays up to and including a line.
    fn seek_past_line(&mut self, line: usize) -> Option<bool> {
        if self.next_line_index() > line {
            return Some(true);
        }
        let has_stopped = self.next_line().is_none() || self.failure().is_some();
        (has_stopped || self.step_or_stop(Time::END) == StepOutcome::Nothing).then_some(false)
    }

    /// Repeats [`Run::seek_event`] until the event list has a new line that is more than a detail.
    fn seek_story(&mut self, seek: &mut Seek) -> Option<bool> {
        let has_event = self.seek_event(seek)?;
        let has_text =
            self.cluster.logged_events(seek.last_text).iter().any(|it| it.line.event.weight != Weight::Detail);
        seek.count += 1;
        if has_text || !has_event || seek.count == MAX_EVENTS_TO_STORY {
            return Some(has_text);
        }
        seek.last_text = self.last_event_text();
        seek.steps_before = self.cluster.steps();
        seek.has_event = None;
        None
    }

    /// The number of the latest line in the event list.
    fn last_event_text(&self) -> u64 {
        self.cluster.view_without_messages(Some(1)).event_count
    }

    /// Simulates new events until one is a key event or solves the learner's task. If none does, returns to the start
    /// of the seek.
    fn advance_to_next_key_event(&mut self, seek: &mut Seek) -> Result<Option<bool>, Refused> {
        seek.count += 1;
        if seek.count > MAX_EVENTS_TO_KEY_EVENT || self.step_or_stop(Time::END) == StepOutcome::Nothing {
            self.cluster.seek_moment(seek.start)?;
            return Ok(Some(false));
        }
        let is_solved = seek.has_open_goal && !self.has_open_goal();
        let is_key_event = self.cluster.steps() != seek.steps_before && self.cluster.is_key_event();
        Ok((is_solved || is_key_event).then_some(true))
    }

    /// Plays up to a time, but stops at the first violation and before a line that waits for the user.
    fn seek_until(&mut self, seek: &mut Seek, until: Time) -> Result<Option<bool>, Refused> {
        if self.waits_for_user() {
            return Ok(Some(true));
        }
        if self.step_or_stop(until) == StepOutcome::Nothing {
            let rest: Span = until.since(self.cluster.moment().at);
            self.cluster.advance(rest)?;
            return Ok(Some(true));
        }
        seek.count += 1;
        Ok((!seek.had_violation && self.cluster.has_violation()).then_some(true))
    }
}
