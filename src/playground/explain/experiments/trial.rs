//! One copy of the cluster on its way through a plan, in one schedule.
//!
//! A trial takes two kinds of steps. *Planned* steps come from the run's script, such as a crash. Between them it takes
//! *scheduled* steps, such as the arrival of a message, which the simulator picks. After each step, a [`Watch`] checks
//! whether the outcome is known.

use super::budget::{Budget, OutOfSteps};
use super::cluster::ExperimentCluster;
use super::goal::{Goal, Success, TrialOutcome};
use super::plan::{AddedStep, Change, Design, PlannedStep};
use super::swap::Swap;
use super::watch::Watch;
use crate::playground::timeline::Moment;
use crate::sim::{SEED, Step};
use crate::types::{Span, Time};

/// The steps of a replay wait at most so long in all for their awaited events, which may never come.
const MAX_DELAY: Span = Span::secs(1);

/// Makes another schedule: the copy goes on with this seed after so many steps of the schedule.
#[derive(Clone, Copy)]
pub(super) struct Reseed {
    pub after: usize,
    pub seed: u64,
}

pub(super) struct TrialRun {
    copy: Box<dyn ExperimentCluster>,
    watch: Watch,
    pub goal: Goal,
    pub deadline: Time,
    /// `None` while the outcome is open.
    pub outcome: Option<TrialOutcome>,
    /// The moment of the run at which it starts.
    pub start: Time,
    pub start_steps: u64,
    /// It is the same as the run for so many steps.
    pub shared_steps: u64,
    /// The steps that it got from outside since its start.
    pub script: Vec<(Moment, Step)>,
    /// The steps of the plan that no longer applied, by [`PlannedStep::before`].
    pub skipped: Vec<u64>,
    /// The time of each step of the schedule. Two trials have the same timing as far as these agree.
    timing: Vec<Time>,
    /// The length of `timing` whenever the plan restarted a node.
    restarts: Vec<usize>,
    /// How many steps the run had had after the last step of the plan that this has played.
    planned_until: u64,
    /// The length of `timing` at that point.
    scheduled_until_then: usize,
    /// How much later than in the run the steps of the plan come, because they have waited for events.
    delay: Span,
    is_changed: bool,
    reseed: Option<Reseed>,
    swap: Option<Swap>,
}

impl TrialRun {
    pub(super) fn new(design: &Design, start: &dyn ExperimentCluster) -> TrialRun {
        TrialRun {
            copy: start.fork(),
            watch: Watch::new(design.goal, design.deadline, start),
            goal: design.goal,
            deadline: design.deadline,
            outcome: None,
            start: start.now(),
            start_steps: start.steps(),
            shared_steps: start.steps(),
            script: Vec::new(),
            skipped: Vec::new(),
            timing: Vec::new(),
            restarts: Vec::new(),
            planned_until: start.steps(),
            scheduled_until_then: 0,
            delay: Span::ZERO,
            is_changed: false,
            reseed: None,
            swap: None,
        }
    }

    pub(super) fn fork(&self) -> TrialRun {
        TrialRun {
            copy: self.copy.fork(),
            watch: self.watch.clone(),
            outcome: self.outcome.clone(),
            script: self.script.clone(),
            skipped: self.skipped.clone(),
            timing: self.timing.clone(),
            restarts: self.restarts.clone(),
            ..*self
        }
    }

    pub(super) fn moment(&self) -> Moment {
        Moment { at: self.copy.now(), steps: Some(self.copy.steps()) }
    }

    pub(super) fn success(&self) -> Option<&Success> {
        match &self.outcome {
            Some(TrialOutcome::Good(success)) => Some(success),
            _ => None,
        }
    }

    /// After how many scheduled steps the other schedules of this changed replay get their seeds: where its timing
    /// first differs from the control's, or at the last restart before that.
    ///
    /// As long as the change leaves the timing alone, nothing can be luck, and an earlier seed would only spoil what
    /// the script has timed by hand. But a restart draws the timeouts that decide the next election, so the seed must
    /// come before that.
    pub(super) fn reseed_point(&self, control: &TrialRun) -> usize {
        let same_timing = self.timing.iter().zip(&control.timing).take_while(|(own, other)| own == other).count();
        self.restarts.iter().copied().rfind(|restart| *restart <= same_timing).unwrap_or(same_timing)
    }

    /// Takes the steps of a change. If one is refused, or comes only after the outcome, the trial ends badly: an answer
    /// may describe only a repair that was really played.
    pub(super) fn begin(&mut self, change: &Change, reseed: Option<Reseed>, budget: &Budget) -> Result<(), OutOfSteps> {
        self.shared_steps = self.copy.steps();
        self.is_changed = !change.is_empty();
        self.reseed = reseed;
        self.reseed_if_due();
        for AddedStep { wait, step } in &change.steps {
            if *wait > Span::ZERO {
                self.run_to(self.copy.now() + *wait, None, budget)?;
            }
            if self.take(step) {
                self.observe();
            } else {
                self.outcome = Some(TrialOutcome::Bad);
            }
        }
        Ok(())
    }

    /// Runs to the moment of a step of the plan. In an unchanged copy, that is exactly the moment that it had in the
    /// run, even if steps of the schedule are due at the same time.
    pub(super) fn wait_for(&mut self, planned: &PlannedStep, budget: &Budget) -> Result<(), OutOfSteps> {
        let steps_between = usize::try_from(planned.before - self.planned_until).unwrap_or(0);
        // A moment without a step number means after everything that is due at that time.
        let max_scheduled = planned.when.steps.map(|_| self.scheduled_until_then + steps_between);
        self.run_to(planned.when.at + self.delay, max_scheduled, budget)
    }

    /// Delays a planned step until the event that it followed in the run has happened here too, such as an answer.
    ///
    /// That keeps the order of events on which a wrong result depends. It applies only to a copy that differs from the
    /// run, and only if the goal is a correct result. For a goal about time, the steps keep their times.
    fn wait_for_event(&mut self, planned: &PlannedStep, budget: &Budget) -> Result<(), OutOfSteps> {
        let Some(awaited) = planned.awaited else { return Ok(()) };
        if !self.is_changed || !self.goal.is_about_correctness() {
            return Ok(());
        }
        let due = self.copy.now();
        let latest = (planned.when.at + MAX_DELAY).min(self.watch.limit());
        while self.outcome.is_none() && !awaited.has_happened(&*self.copy) {
            let has_stepped = self.step_schedule(latest, budget)?;
            if !has_stepped {
                break;
            }
        }
        let waited = self.copy.now().since(due);
        self.delay = Span(self.delay.0 + waited.0);
        self.watch.postpone(waited);
        Ok(())
    }

    /// Plays these steps of the plan, each at its time, until the outcome is known.
    pub(super) fn play(&mut self, plan: &[PlannedStep], change: &Change, budget: &Budget) -> Result<(), OutOfSteps> {
        for planned in plan {
            self.wait_for(planned, budget)?;
            self.wait_for_event(planned, budget)?;
            if self.outcome.is_some() {
                // A step that drops, copies or delays a message counts as skipped, because here that message has come
                // earlier and the step would miss it.
                if planned.message.is_some() {
                    self.skipped.push(planned.before);
                }
                continue;
            }
            budget.spend_step()?;
            self.play_step(planned, change);
            self.planned_until = planned.before + 1;
            self.scheduled_until_then = self.timing.len();
        }
        Ok(())
    }

    /// Runs until the outcome is known.
    pub(super) fn finish(&mut self, budget: &Budget) -> Result<(), OutOfSteps> {
        self.run_to(Time::END, None, budget)
    }

    /// Takes one step of the plan, unless the change leaves it out. If it is no longer possible, it counts as skipped.
    fn play_step(&mut self, planned: &PlannedStep, change: &Change) {
        if change.keeps_roles_from == Some(planned.before) {
            self.swap = planned.leader.zip(self.copy.leader()).map(|(in_run, here)| Swap(in_run, here.node));
        }
        // A request that is left out is still sent, but without its read mode.
        let is_omitted = change.omitted.contains(&planned.before);
        let is_request = matches!(planned.step, Step::Request { .. });
        if is_omitted && !is_request {
            return;
        }

        let is_taken = if planned.is_scheduled && !self.is_changed {
            self.copy.step_until(planned.when.at)
        } else {
            self.step_for(planned, is_omitted).is_some_and(|step| self.take(&step))
        };
        if !is_taken {
            self.skipped.push(planned.before);
            return;
        }
        if planned.is_scheduled {
            self.timing.push(planned.when.at);
        }
        // Restarts are the points at which other schedules may get their seeds.
        if matches!(planned.step, Step::Restart(_) | Step::ResumeAll) {
            self.restarts.push(self.timing.len());
        } else if planned.message.is_some() {
            // With a seed from before, this step would miss its message.
            self.restarts.clear();
        }
        self.watch.note_planned(planned.before, &planned.step, &*self.copy);
        self.observe();
    }

    /// The step that this copy takes for a planned one: with two nodes swapped, or adapted to a changed copy, or just
    /// as in the run. An omitted request loses only its read mode. `None` if the copy has no such step.
    fn step_for(&self, planned: &PlannedStep, is_omitted: bool) -> Option<Step> {
        let mut step = match self.swap {
            Some(swap) if !matches!(planned.step, Step::Wake(_)) => swap.step(planned.step.clone()),
            _ if self.is_changed => planned.adapted_to(&*self.copy)?,
            _ => planned.step.clone(),
        };
        if is_omitted && let Step::Request { read, .. } = &mut step {
            *read = None;
        }
        Some(step)
    }

    /// Takes a step and adds it to the script. Returns false if it is not possible, or if the outcome is known already.
    fn take(&mut self, step: &Step) -> bool {
        let moment = self.moment();
        let is_taken = self.outcome.is_none() && self.copy.take(step);
        if is_taken {
            self.script.push((moment, step.clone()));
        }
        is_taken
    }

    fn observe(&mut self) {
        self.outcome = self.watch.observe(&*self.copy);
    }

    /// Switches to the seed of this schedule, once the copy has taken enough scheduled steps.
    fn reseed_if_due(&mut self) {
        let scheduled = self.timing.len();
        if let Some(Reseed { seed, .. }) = self.reseed.take_if(|reseed| reseed.after <= scheduled) {
            self.is_changed = true;
            self.take(&Step::Set(SEED.into(), seed.to_string().into()));
        }
    }

    /// Takes the next step of the schedule. Returns false if none is due by `until`.
    fn step_schedule(&mut self, until: Time, budget: &Budget) -> Result<bool, OutOfSteps> {
        self.reseed_if_due();
        if !self.copy.step_until(until) {
            return Ok(false);
        }
        budget.spend_step()?;
        self.timing.push(self.copy.now());
        self.observe();
        Ok(true)
    }

    /// Follows the schedule to the time `at`, or until the outcome is known. Steps that are due at this very time are
    /// taken only until the schedule has had `max_scheduled` in all.
    fn run_to(&mut self, at: Time, max_scheduled: Option<usize>, budget: &Budget) -> Result<(), OutOfSteps> {
        while self.outcome.is_none() {
            let limit = self.watch.limit();
            let has_enough = max_scheduled.is_some_and(|max| self.timing.len() >= max);
            let just_before = at.0.checked_sub(1).map(Time);
            let last_due = if has_enough { just_before } else { Some(at) };
            if let Some(due) = last_due
                && self.step_schedule(due.min(limit), budget)?
            {
                continue;
            }
            // No step is due, so let time pass: to `at`, or to the limit at which the watch judges the copy.
            self.copy.take(&Step::Until(at.min(limit)));
            if at <= limit {
                break;
            }
            self.outcome = self.watch.reach_limit(&*self.copy);
        }
        Ok(())
    }
}
