//! Runs copies with and without a change, in several schedules, and compares them.
//!
//! A *schedule* is one random order of events: the run's own, or one with another seed. A *control* is a trial without
//! the change. A trial ends well if it reaches the goal of the design.
//!
//! A method returns `None` if the budget runs out before it has a result.

use super::Original;
use super::budget::Budget;
use super::cluster::ExperimentCluster;
use super::plan::{Change, Design, PlannedStep, make_plan};
use super::trial::{Reseed, TrialRun};
use crate::playground::timeline::RecordedStep;
use crate::types::Time;

/// How many schedules an experiment has. The first is that of the run, and the others go on with another seed.
pub(super) const SCHEDULES: u64 = 5;

/// Whether so many schedules are more than half of them.
pub(super) fn is_majority(schedules: u64) -> bool {
    2 * schedules > SCHEDULES
}

/// The counts for a change with which the run's own schedule ends well.
pub(super) struct Evidence {
    /// How many schedules end badly without the change.
    pub failing: u64,
    /// How many of those end well with it.
    pub agreed: u64,
    /// How many schedules end well with it.
    pub good: u64,
    /// One of those that agree.
    pub example: TrialRun,
    pub is_replay: bool,
    /// If the replay lacks the steps that the run got after its outcome: the first of them.
    pub first_omitted: Option<RecordedStep>,
}

impl Evidence {
    /// Whether the other schedules confirm that the change makes the difference.
    ///
    /// Either all schedules end well with it and at least two end badly without it, or all but one do each.
    pub(super) fn is_confirmed(&self) -> bool {
        let bad_with_change = SCHEDULES - self.good;
        match bad_with_change {
            0 => self.failing > 1,
            // One bad schedule is bad luck only if nearly all are bad without the change.
            1 => self.failing >= SCHEDULES - 1,
            _ => false,
        }
    }
}

/// The unchanged copy just before a step of the plan, from which changes can begin.
struct Checkpoint {
    /// An index into the plan. `None` is the start, before the wait for step 0. It always exists, and sorts first.
    next_step: Option<usize>,
    trial: TrialRun,
}

/// The experiments of one design.
pub(super) struct Runner<'a> {
    pub plan: Vec<PlannedStep>,
    pub budget: &'a Budget,
    is_replay: bool,
    /// The first step of the run's script that a truncated replay leaves out.
    first_omitted: Option<RecordedStep>,
    /// The run's own seed, which no other schedule may have.
    seed: u64,
    /// In order, beginning with the start.
    checkpoints: Vec<Checkpoint>,
    /// The controls, which are the schedules without a change. A replay keeps only the first one here, because its
    /// other schedules depend on the change.
    controls: Vec<TrialRun>,
}

impl<'a> Runner<'a> {
    /// Makes the plan for copies that begin as `start`, and runs the controls.
    pub(super) fn new(
        original: &Original<'_>,
        design: &Design,
        start: &dyn ExperimentCluster,
        budget: &'a Budget,
    ) -> Option<Runner<'a>> {
        let is_replay = design.replay.is_some();
        let script_end = design.replay.filter(|replay| replay.is_truncated).map(|replay| replay.faults_until);
        let first_omitted =
            script_end.and_then(|end| original.script.iter().find(|recorded| recorded.before >= end)).cloned();
        let mut runner = Runner {
            plan: make_plan(original, design, start),
            budget,
            is_replay,
            first_omitted,
            seed: original.seed,
            checkpoints: vec![Checkpoint { next_step: None, trial: TrialRun::new(design, start) }],
            controls: Vec::new(),
        };
        // The other controls of a replay depend on the change, so `compare` runs them.
        let control_count = if is_replay { 1 } else { SCHEDULES };
        for schedule in 0..control_count {
            let control = runner.run(&Change::default(), runner.reseed(schedule, 0))?;
            runner.controls.push(control);
        }
        Some(runner)
    }

    pub(super) fn into_controls(self) -> Vec<TrialRun> {
        self.controls
    }

    /// When the copies start, if the run has had steps before.
    pub(super) fn late_start(&self) -> Option<Time> {
        let TrialRun { start, start_steps, .. } = *self.baseline();
        (start_steps > 0).then_some(start)
    }

    /// How many controls end badly.
    pub(super) fn failing(&self) -> u64 {
        self.controls.iter().filter(|control| control.success().is_none()).count() as u64
    }

    /// The first control: the run's own schedule without a change.
    pub(super) fn baseline(&self) -> &TrialRun {
        &self.controls[0]
    }

    /// The run's own schedule with a change.
    pub(super) fn try_once(&mut self, change: &Change) -> Option<TrialRun> {
        self.run(change, None)
    }

    /// Runs each schedule with and without a change, and counts the outcomes. `None` if the change makes no difference.
    /// Most changes do nothing, so it gives up at once unless the run's own schedule ends well.
    pub(super) fn compare(&mut self, change: &Change) -> Option<Evidence> {
        let own = self.try_once(change).filter(|own| own.success().is_some())?;
        let reseed_after = if self.is_replay { own.reseed_point(self.baseline()) } else { 0 };

        let mut trials = vec![own];
        for schedule in 1..SCHEDULES {
            trials.push(self.run(change, self.reseed(schedule, reseed_after))?);
        }
        let mut failing = 0;
        let mut good = 0;
        let mut agreeing = Vec::new();
        for (schedule, trial) in (0..SCHEDULES).zip(trials) {
            let fails_unchanged = self.control_fails(change, schedule, reseed_after)?;
            let ends_well = trial.success().is_some();
            failing += u64::from(fails_unchanged);
            good += u64::from(ends_well);
            if fails_unchanged && ends_well {
                agreeing.push(trial);
            }
        }
        let agreed = agreeing.len() as u64;
        let example = agreeing.into_iter().next()?;
        Some(Evidence {
            failing,
            agreed,
            good,
            example,
            is_replay: self.is_replay,
            first_omitted: self.first_omitted.clone(),
        })
    }

    /// Whether a schedule ends badly without the change. Unless that control is stored, this runs it from the point at
    /// which the change begins, so that it is reseeded at the same step as the changed trial.
    fn control_fails(&mut self, change: &Change, schedule: u64, reseed_after: usize) -> Option<bool> {
        if let Some(control) = usize::try_from(schedule).ok().and_then(|index| self.controls.get(index)) {
            return Some(control.success().is_none());
        }
        let unchanged = Change { from: change.from, ..Change::default() };
        Some(self.run(&unchanged, self.reseed(schedule, reseed_after))?.success().is_none())
    }

    /// The seed of a schedule, to be set `after` so many steps. Schedule 0 keeps the run's seed. The others have the
    /// seeds 1, 2, 3 and so on, skipping the run's own.
    fn reseed(&self, schedule: u64, after: usize) -> Option<Reseed> {
        if schedule == 0 {
            return None;
        }
        let has_passed_own_seed = (1..=schedule).contains(&self.seed);
        let seed = if has_passed_own_seed { schedule + 1 } else { schedule };
        Some(Reseed { after, seed })
    }

    /// Runs one trial to its outcome. It begins as a copy of the unchanged run, at the point where the change begins.
    fn run(&mut self, change: &Change, reseed: Option<Reseed>) -> Option<TrialRun> {
        let next_step = change.from.map(|from| self.plan.partition_point(|planned| planned.before < from));
        let mut trial = self.checkpoint(next_step)?.fork();
        trial.begin(change, reseed, self.budget).ok()?;
        trial.play(&self.plan[next_step.unwrap_or(0)..], change, self.budget).ok()?;
        trial.finish(self.budget).ok()?;
        Some(trial)
    }

    /// The unchanged trial just before the step at this index of the plan, or at the start for `None`. A missing one is
    /// played from the nearest earlier checkpoint, and kept.
    fn checkpoint(&mut self, next_step: Option<usize>) -> Option<&TrialRun> {
        let place = self.checkpoints.partition_point(|checkpoint| checkpoint.next_step < next_step);
        let exists = self.checkpoints.get(place).is_some_and(|checkpoint| checkpoint.next_step == next_step);
        if !exists && let Some(index) = next_step {
            let earlier = &self.checkpoints[place - 1];
            let mut trial = earlier.trial.fork();
            trial.play(&self.plan[earlier.next_step.unwrap_or(0)..index], &Change::default(), self.budget).ok()?;
            trial.wait_for(&self.plan[index], self.budget).ok()?;
            self.checkpoints.insert(place, Checkpoint { next_step, trial });
        }
        Some(&self.checkpoints[place].trial)
    }
}
