//! A [`Timeline`], and how it moves forward from the present.

use std::sync::Arc;

use super::branch::{Branch, Position};
use super::{EventLine, Moment, ObservedRun, RecordedStep, RoleStep, RunState};
use crate::check::Violation;
use crate::protocol::Protocol;
use crate::sim::{Cluster, Refusal, Refused, Setup, Step};
use crate::types::{Span, Time};

/// A run with its past and its branches. For a cluster of one protocol this is a `Timeline<ObservedRun<P>>`.
#[derive(Debug)]
pub struct Timeline<M> {
    /// The run at the moment that is shown.
    pub(super) present: M,
    /// A snapshot from shortly before the target of the last long seek, because the next target is usually close by.
    /// It always lies in the past of `present`, so no new step can outdate it.
    pub(super) recent_checkpoint: Option<Arc<M>>,
    /// In the order in which they were created; never empty.
    pub(super) branches: Vec<Branch<M>>,
    /// The index of the current branch.
    pub(super) current: usize,
    /// How many recorded steps of the current branch are before the present.
    pub(super) replayed: usize,
    /// One for each undo that can be redone, the latest last.
    pub(super) undone: Vec<RedoPoint>,
    /// The id of the newest branch. Ids are not reused.
    pub(super) last_id: u32,
    /// Set while a step in the past is an interruption, and no ordinary fork.
    pub(super) interruption: Option<Future>,
}

/// Whether a person has seen any of the steps that an interruption discards.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[cfg_attr(not(target_arch = "wasm32"), allow(dead_code))]
pub(crate) enum Future {
    /// Its branch stays in the list, as after any fork.
    Seen,
    /// The new branch takes the place of the old one.
    Unseen,
}

/// Where the run was when an undo was requested.
#[derive(Clone, Copy, Debug)]
pub(super) struct RedoPoint {
    /// The id of the branch.
    pub(super) branch: u32,
    pub(super) position: Position,
}

impl<P: Protocol> Timeline<ObservedRun<P>> {
    /// A new cluster at the start of its run.
    pub fn new(setup: Setup<P>) -> Self {
        Timeline::from(ObservedRun::new(setup))
    }

    /// The cluster at this moment.
    pub fn cluster(&self) -> &Cluster<P> {
        self.present.cluster()
    }

    /// The first violation up to this moment.
    pub fn violation(&self) -> Option<&Violation> {
        self.present.violation()
    }

    /// The events with a number above `since`; only the latest ones are kept.
    pub fn events(&self, since: u64) -> impl Iterator<Item = &EventLine> {
        self.present.events(since)
    }
}

/// A timeline of a run that is at its start.
impl<M: RunState> From<M> for Timeline<M> {
    fn from(present: M) -> Self {
        let branches = vec![Branch::new(&present)];
        Timeline {
            present,
            recent_checkpoint: None,
            branches,
            current: 0,
            replayed: 0,
            undone: Vec::new(),
            last_id: 1,
            interruption: None,
        }
    }
}

impl<M: RunState> Timeline<M> {
    /// The run at this moment.
    pub(crate) fn present(&self) -> &M {
        &self.present
    }

    /// Turns on something in the run that does not change how it continues; see [`ObservedRun::record`].
    pub(crate) fn record(&mut self, record: impl FnOnce(&mut M)) {
        record(&mut self.present);
        self.recent_checkpoint = None;
        // Otherwise it would be off again after a return to the start.
        self.branches[self.current].replace_start(&self.present);
    }

    /// The time of the last event; the start if there was none.
    pub(crate) fn last_event_at(&self) -> Time {
        self.present.last_event_at()
    }

    /// The time of the next event; none if nothing will ever happen.
    pub(crate) fn next_event_at(&self) -> Option<Time> {
        let scheduled = || self.present.next_scheduled().map(|(due, _)| due);
        self.next_recorded_step().map(|recorded| recorded.when.at).or_else(scheduled)
    }

    /// Advances to the next event. Returns false if nothing will ever happen.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub fn step(&mut self) -> Result<bool, Refused> {
        self.step_until(Time(u64::MAX))
    }

    /// Advances to the next event if it is due by `until`; returns false otherwise. In the past this replays the event
    /// that happened then.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub fn step_until(&mut self, until: Time) -> Result<bool, Refused> {
        if let Some(RecordedStep { when, step, .. }) = self.next_recorded_step() {
            let at = when.at;
            let step = step.clone();
            if at > until {
                return Ok(false);
            }
            self.present.advance_clock(at)?;
            self.present.apply(&step)?;
            self.replayed += 1;
        } else if !self.present.step_until(until)? {
            return Ok(false);
        }
        self.branches[self.current].extend(&mut self.present);
        Ok(true)
    }

    /// Advances the clock to `until`. No event may be due before.
    pub(super) fn advance_clock(&mut self, until: Time) -> Result<(), Refused> {
        self.present.advance_clock(until)?;
        self.branches[self.current].extend(&mut self.present);
        Ok(())
    }

    /// Advances virtual time by `span` and returns the number of events. Stops early at the first violation.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub fn advance(&mut self, span: Span) -> Result<u64, Refused> {
        let until = self.present.now() + span;
        let mut events = 0;
        let had_violation = self.present.has_violation();
        while self.step_until(until)? {
            events += 1;
            if !had_violation && self.present.has_violation() {
                return Ok(events);
            }
        }
        self.advance_clock(until)?;
        Ok(events)
    }

    /// The present moment, in its shortest form.
    pub fn moment(&self) -> Moment {
        Moment::of(&self.present)
    }

    /// Advances to a later moment.
    ///
    /// # Errors
    ///
    /// If the moment has passed; nothing changes then. If the run never has that number of steps at that time.
    pub(crate) fn advance_to(&mut self, when: Moment) -> Result<(), Refused> {
        let Moment { at, steps } = when;
        let done = || self.present.steps();
        if at < self.present.now() || steps.is_some_and(|steps| steps < done()) {
            return Err(Refused(format!(
                "`{when}` is in the past: the run is already at {}#{}",
                self.present.now(),
                done()
            )));
        }
        while steps != Some(self.present.steps()) && self.step_until(at)? {}
        if let Some(steps) = steps.filter(|steps| *steps != self.present.steps()) {
            let done = self.present.steps();
            return Err(Refused(format!(
                "this run never reaches `{when}`: at {at} it has taken {done} steps, not {steps}"
            )));
        }
        self.advance_clock(at)
    }

    /// Applies a step now and records it. In the past this starts a new branch; the current branch keeps its future.
    ///
    /// # Errors
    ///
    /// If the step is not possible in the current state. Nothing changes then.
    pub fn apply(&mut self, step: Step) -> Result<(), Refused> {
        Ok(self.try_apply(step)?)
    }

    pub(crate) fn try_apply(&mut self, step: Step) -> Result<(), Refusal> {
        let when = self.moment();
        let before = self.position();
        // This comes first, so that a refused step leaves the branches as they are.
        self.present.try_apply(&step)?;
        let is_in_past = before.steps < self.branch().end.steps;
        if is_in_past {
            match self.interruption {
                Some(future) => self.interrupt_at(before, future),
                None => self.fork_at(before),
            }
        }
        self.clear_redo();

        // Even without later steps, the branch can reach to a later time and have lines played there. That is dropped.
        let lines = self.branch().lines_played_by(before).len();
        let branch = &mut self.branches[self.current];
        branch.script.truncate(self.replayed);
        branch.played_lines.truncate(lines);
        branch.script.push(RecordedStep { when, before: before.steps, step });
        branch.end = before;
        branch.extend(&mut self.present);
        self.replayed += 1;
        Ok(())
    }

    /// Changes the branches as a step would, for an action that has no step in this cluster.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn pass(&mut self) {
        let position = self.position();
        if position.steps < self.branch().end.steps {
            self.fork_at(position);
        }
        self.clear_redo();
    }

    /// The recorded steps up to this moment.
    pub fn script(&self) -> &[RecordedStep] {
        &self.branch().script[..self.replayed]
    }

    /// Remembers that the step which was just applied was written with a role, as this text.
    pub(crate) fn note_role(&mut self, text: &str) {
        let Some(before) = self.script().last().map(|recorded| recorded.before) else { return };
        self.branch_mut().role_steps.push(RoleStep { before, text: text.into() });
    }

    /// The steps of this branch that were written with a role.
    pub(crate) fn role_steps(&self) -> &[RoleStep] {
        &self.branch().role_steps
    }
}
