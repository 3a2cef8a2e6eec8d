//! Runs copies with and without a change, in several schedules, and compares them.

use std::cell::Cell;
use std::ops::Range;

use super::cluster::ExperimentCluster;
use super::goal::{Goal, Success, Watch};
use crate::playground::timeline::{Moment, RecordedStep};
use crate::sim::{SEED, Step};
use crate::types::{MessageId, Span, Time};

/// How many schedules an experiment has. The first is that of the run, and the others go on with another seed.
pub(super) const SCHEDULES: u64 = 5;

/// The experiments of one answer have used up their steps.
pub(super) struct OutOfSteps;

/// What an experiment does differently, from one place in the plan on.
#[derive(Clone, Default)]
pub(super) struct Change {
    /// The first step of the plan that it comes before; none if it begins at the start.
    pub from: Option<usize>,
    /// The steps that it takes there, each after a wait. Only a run without a plan can wait.
    pub steps: Vec<(Span, Step)>,
    /// The steps of the plan that it leaves out, or replaces.
    pub edits: Vec<(usize, Option<Step>)>,
}

impl Change {
    pub(super) fn taking(from: Option<usize>, step: Step) -> Change {
        Change { from, steps: vec![(Span::ZERO, step)], edits: Vec::new() }
    }

    /// Both changes together.
    pub(super) fn and(mut self, other: &Change) -> Change {
        self.from = self.from.min(other.from);
        self.steps.extend_from_slice(&other.steps);
        self.edits.extend_from_slice(&other.edits);
        self
    }
}

/// A copy on its way.
pub(super) struct ExperimentRun {
    copy: Box<dyn ExperimentCluster>,
    watch: Watch,
    /// How many steps the run had had where it starts, and where its change begins.
    pub start: u64,
    pub shared_steps: u64,
    /// The steps that it got from outside since its start.
    pub script: Vec<(Moment, Step)>,
    /// How many steps the schedule has had since the last step of the plan.
    scheduled: u64,
    /// The steps of the plan in which it has dropped a message on a cut link.
    cut_drops: Vec<usize>,
    /// The steps of the plan that no longer applied.
    pub skipped: Vec<usize>,
}

impl ExperimentRun {
    fn fork(&self) -> ExperimentRun {
        ExperimentRun {
            copy: self.copy.fork(),
            script: self.script.clone(),
            cut_drops: self.cut_drops.clone(),
            skipped: self.skipped.clone(),
            ..*self
        }
    }

    pub(super) fn moment(&self) -> Moment {
        Moment { at: self.copy.now(), steps: Some(self.copy.steps()) }
    }

    pub(super) fn success(&self) -> Option<Success> {
        self.watch.outcome.flatten()
    }

    fn is_cut(&self, MessageId { from, to, .. }: MessageId) -> bool {
        let links = self.copy.links();
        // A node that a skipped step would have started has no links.
        [from, to].iter().all(|end| links.processes().any(|it| it == *end)) && links.get(from, to).cut
    }

    /// Takes a step, or skips it if it no longer applies.
    fn take(&mut self, step: &Step) {
        let moment = self.moment();
        if self.watch.outcome.is_none() && self.copy.take(step) {
            self.script.push((moment, step.clone()));
            self.watch.observe(&*self.copy);
        }
    }

    /// Follows the schedule to the time `at`, or until the outcome is known. Steps that are due at this very time are
    /// taken only until there have been `most` since the last step of the plan.
    fn run_to(&mut self, at: Time, most: u64, budget: &Cell<u64>) -> Result<(), OutOfSteps> {
        while self.watch.outcome.is_none() {
            let limit = self.watch.limit;
            let is_enough = self.scheduled >= most;
            let until = if is_enough { at.0.checked_sub(1).map(Time) } else { Some(at) };
            if until.is_some_and(|until| self.copy.step_until(until.min(limit))) {
                budget.set(budget.get().checked_sub(1).ok_or(OutOfSteps)?);
                self.scheduled += 1;
                self.watch.observe(&*self.copy);
                continue;
            }
            self.copy.take(&Step::Until(at.min(limit)));
            if at <= limit {
                break;
            }
            self.watch.reach_limit(&*self.copy);
        }
        Ok(())
    }
}

/// A change that has made a difference.
pub(super) struct Finding {
    /// In how many schedules the outcome is bad without the change.
    pub failing: u64,
    /// In how many of those it is good with the change.
    pub agreed: u64,
    /// One of the latter.
    pub example: ExperimentRun,
}

/// Experiments from one start: the present of a run, or an earlier moment with a plan of the steps that the run got
/// since.
pub(super) struct ExperimentRunner<'a> {
    plan: &'a [RecordedStep],
    /// The run's own seed, which no other schedule may have.
    seed: u64,
    budget: &'a Cell<u64>,
    /// The unchanged copy at the start, and at each place where a change has begun; in order.
    places: Vec<Place>,
    /// See [`ExperimentRun::cut_drops`], for the run itself. A script that moves messages by hand drops these only
    /// because of the cut, so a replay without the cut delivers them.
    pub cut_drops: Vec<usize>,
}

struct Place {
    /// As [`Change::from`].
    from: Option<usize>,
    trial: ExperimentRun,
    /// For each schedule that has been run from here without a change, whether it ended well.
    controls: Vec<bool>,
}

impl<'a> ExperimentRunner<'a> {
    pub(super) fn new(
        (start, plan): (&dyn ExperimentCluster, &'a [RecordedStep]),
        (goal, deadline): (Goal, Time),
        seed: u64,
        budget: &'a Cell<u64>,
    ) -> Self {
        let watch = Watch::new(goal, deadline, start);
        let copy = start.fork();
        let start = start.steps();
        let trial = ExperimentRun {
            copy,
            watch,
            start,
            shared_steps: start,
            script: Vec::new(),
            scheduled: 0,
            cut_drops: Vec::new(),
            skipped: Vec::new(),
        };
        ExperimentRunner {
            plan,
            seed,
            budget,
            places: vec![Place { from: None, trial, controls: Vec::new() }],
            cut_drops: Vec::new(),
        }
    }

    /// Lets all copies begin with a step.
    pub(super) fn begin_with(&mut self, step: &Step) {
        self.places[0].trial.take(step);
    }

    /// Runs to the moment of a step of the plan. In an unchanged copy, that is exactly the moment that it had in the
    /// run.
    fn wait_for(&self, trial: &mut ExperimentRun, index: usize) -> Result<(), OutOfSteps> {
        let RecordedStep { when, before, .. } = &self.plan[index];
        let previous = index.checked_sub(1).map_or(trial.start, |at| self.plan[at].before + 1);
        trial.run_to(
            when.at,
            if when.steps.is_some() { before.saturating_sub(previous) } else { u64::MAX },
            self.budget,
        )
    }

    /// Plays these steps of the plan, each at its time.
    fn play(&self, trial: &mut ExperimentRun, steps: Range<usize>, change: &Change) -> Result<(), OutOfSteps> {
        for index in steps {
            self.wait_for(trial, index)?;
            trial.scheduled = 0;
            match (change.edits.iter().find(|(edited, _)| *edited == index), &self.plan[index].step) {
                (Some((_, instead)), _) => instead.iter().for_each(|step| trial.take(step)),
                (None, step @ Step::Drop(id)) if trial.is_cut(*id) => {
                    trial.cut_drops.push(index);
                    trial.take(step);
                }
                (None, Step::Drop(id)) if self.cut_drops.contains(&index) => trial.take(&Step::Deliver(*id)),
                (None, step) => {
                    let taken = trial.script.len();
                    trial.take(step);
                    trial
                        .skipped
                        .extend((trial.script.len() == taken && trial.watch.outcome.is_none()).then_some(index));
                }
            }
        }
        Ok(())
    }

    /// The index of the place where a change begins.
    fn place_of(&mut self, from: Option<usize>) -> Result<usize, OutOfSteps> {
        let earlier = self.places.partition_point(|place| place.from <= from) - 1;
        if self.places[earlier].from == from {
            return Ok(earlier);
        }
        let Some(index) = from else { return Ok(earlier) };
        let mut trial = self.places[earlier].trial.fork();
        self.play(&mut trial, self.places[earlier].from.unwrap_or(0)..index, &Change::default())?;
        self.wait_for(&mut trial, index)?;
        trial.shared_steps = trial.copy.steps();
        self.places.insert(earlier + 1, Place { from, trial, controls: Vec::new() });
        Ok(earlier + 1)
    }

    fn run(&self, place: usize, schedule: u64, change: &Change) -> Result<ExperimentRun, OutOfSteps> {
        let Place { from, trial, .. } = &self.places[place];
        let mut trial = trial.fork();
        if schedule > 0 {
            let seed = schedule + u64::from((1..=schedule).contains(&self.seed));
            trial.take(&Step::Set(SEED.into(), seed.to_string().into()));
        }
        for (wait, step) in &change.steps {
            if *wait > Span::ZERO {
                trial.run_to(trial.copy.now() + *wait, u64::MAX, self.budget)?;
            }
            trial.take(step);
        }
        self.play(&mut trial, from.unwrap_or(0)..self.plan.len(), change)?;
        trial.run_to(Time::END, u64::MAX, self.budget)?;
        Ok(trial)
    }

    /// Whether a schedule ends well without a change.
    fn control(&mut self, place: usize, schedule: u64) -> Result<bool, OutOfSteps> {
        for next in self.places[place].controls.len() as u64..=schedule {
            let is_good = self.run(place, next, &Change::default())?.success().is_some();
            self.places[place].controls.push(is_good);
        }
        Ok(self.places[place].controls[usize::try_from(schedule).unwrap_or(0)])
    }

    /// Whether the run's own schedule ends well. Call it before any other replay.
    pub(super) fn ends_well(&mut self) -> Result<bool, OutOfSteps> {
        let trial = self.run(0, 0, &Change::default())?;
        let is_good = trial.success().is_some();
        self.places[0].controls = vec![is_good];
        self.cut_drops = trial.cut_drops;
        Ok(is_good)
    }

    /// In how many schedules the outcome is bad without a change.
    pub(super) fn failing(&mut self) -> Result<u64, OutOfSteps> {
        (0..SCHEDULES).try_fold(0, |count, schedule| Ok(count + u64::from(!self.control(0, schedule)?)))
    }

    /// The first schedule that ends well without a change.
    pub(super) fn good_control(&self) -> Result<Option<ExperimentRun>, OutOfSteps> {
        let schedule = self.places[0].controls.iter().position(|is_good| *is_good);
        schedule.map(|schedule| self.run(0, schedule as u64, &Change::default())).transpose()
    }

    /// Runs each schedule with and without a change. None unless the change makes a clear difference.
    pub(super) fn test(&mut self, change: &Change) -> Result<Option<Finding>, OutOfSteps> {
        let place = self.place_of(change.from)?;
        let mut failing = 0;
        let mut agreed = 0;
        let mut bad = 0;
        let mut example = None;
        for schedule in 0..SCHEDULES {
            let trial = self.run(place, schedule, change)?;
            let is_good = trial.success().is_some();
            bad += u64::from(!is_good);
            // Most changes do nothing, and the first schedule shows that.
            if bad > u64::from(schedule > 0) {
                return Ok(None);
            }
            if !self.control(place, schedule)? {
                failing += 1;
                agreed += u64::from(is_good);
                example = example.or(is_good.then_some(trial));
            }
        }
        // One bad schedule is bad luck only if nearly all are bad without the change.
        let is_clear = bad == 0 || failing + 1 >= SCHEDULES;
        if !is_clear {
            return Ok(None);
        }
        Ok(example.map(|example| Finding { failing, agreed, example }))
    }
}
