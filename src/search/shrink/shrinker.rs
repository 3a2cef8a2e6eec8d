//! Shrinks a failing run, one slice at a time.

use crate::scenario::Scenario;
use crate::search::FailingRun;
use crate::search::shrink::add_write::with_harmed_write;
use crate::search::shrink::strategy::{Attempts, Goal, ShrinkStrategy};
use crate::search::shrink::to_scenario::{ShrinkProgress, shrunk_scenario};
use crate::sim::Refused;

/// A result with this many actions is short enough: no other strategy is tried.
const SHORT_ENOUGH: usize = 12;

/// After this many simulated steps, no other strategy starts. After twice as many, the current one stops if there
/// already is a result.
const MAX_STEPS: u64 = 5_000_000;

/// Whom a shrunk run is for.
#[derive(Clone, Copy)]
pub(in crate::search) enum Audience {
    /// Wants the shortest run.
    Tester,
    /// Watches the run on the page. If possible it harms a client's write, even if that takes more steps.
    Learner,
}

/// Makes a failing run smaller until no action can be removed.
///
/// The order in which it tries changes can lead to different results. So it has several strategies, and keeps the
/// shortest result. The same run always gives the same result, whatever the size of the slices.
pub struct Shrinker {
    /// The run before shrinking.
    original: FailingRun,
    /// How many actions the run had at its longest. Unlike `original`, this does not fall when a write is added.
    from: u64,
    /// The strategies, in the order in which they are tried.
    order: [usize; ShrinkStrategy::COUNT],
    current: ShrinkStrategy,
    /// The shortest result of an earlier strategy.
    best: Option<ShrinkStrategy>,
    /// How many strategies have finished.
    finished: usize,
    attempts: Attempts,
    /// How many steps were simulated.
    steps: u64,
    done: bool,
}

impl Shrinker {
    /// Starts with a failing run.
    ///
    /// # Errors
    ///
    /// If the run does not fail.
    pub fn new(run: FailingRun) -> Result<Shrinker, Refused> {
        Shrinker::for_audience(run, Audience::Tester)
    }

    pub(in crate::search) fn for_audience(run: FailingRun, audience: Audience) -> Result<Shrinker, Refused> {
        match audience {
            Audience::Tester => Shrinker::with_goal(run, Goal::Shortest),
            Audience::Learner => Shrinker::with_goal(run, Goal::PlainNames),
        }
    }

    fn with_goal(run: FailingRun, goal: Goal) -> Result<Shrinker, Refused> {
        let order = ShrinkStrategy::order(&run);
        let current = ShrinkStrategy::start(&run, order[0]).ok_or_else(|| {
            Refused(format!("cannot reproduce the {} violation when replaying the run", run.invariant))
        })?;
        let original = current.run.clone();
        let from = original.actions.len() as u64;
        let attempts = Attempts::new(&current.run, goal);
        Ok(Shrinker { original, from, order, current, best: None, finished: 0, attempts, steps: 0, done: false })
    }

    /// Replays candidates for about this many simulated steps, at least one candidate. Returns false once nothing more
    /// can be removed.
    pub fn advance(&mut self, steps: u64) -> bool {
        let until = self.steps.saturating_add(steps.max(1));
        while !self.done && self.steps < until {
            match self.current.try_next(&mut self.attempts) {
                Some(_) if self.best.is_some() && self.steps > 2 * MAX_STEPS => self.stop(),
                Some(steps) => self.steps += steps,
                None => self.start_next_strategy(),
            }
            if self.done && self.attempts.goal == Goal::PlainNames {
                self.start_over_with_write();
                // The count of steps has started over, too, so `until` no longer limits this call.
                break;
            }
        }
        !self.done
    }

    /// Shrinks once more, from a version of the result that harms a write, if there is one.
    fn start_over_with_write(&mut self) {
        let single_steps = FailingRun::from_scenario(&self.scenario()).ok();
        let Some(harmful) = single_steps.as_ref().and_then(with_harmed_write) else { return };
        let Ok(next) = Shrinker::with_goal(harmful, Goal::HarmedWrite) else { return };
        *self = Shrinker { from: self.from.max(next.from), ..next };
    }

    /// Shrinks until nothing more can be removed.
    pub fn finish(&mut self) {
        while self.advance(u64::MAX) {}
    }

    /// Keeps the shorter of the result that just finished and the best one so far. Then starts the next strategy from
    /// the original run, or ends with that result in `current`.
    fn start_next_strategy(&mut self) {
        self.finished += 1;
        if let Some(best) = self.best.take().filter(|best| best.action_count() <= self.current.action_count()) {
            self.current = best;
        }
        let is_enough = self.current.action_count() <= SHORT_ENOUGH || self.steps > MAX_STEPS;
        let next = if is_enough { None } else { self.order.get(self.finished) };
        match next.and_then(|strategy| ShrinkStrategy::start(&self.original, *strategy)) {
            Some(next) => self.best = Some(std::mem::replace(&mut self.current, next)),
            None => self.done = true,
        }
    }

    /// Stops the current strategy early, and returns to the best result.
    fn stop(&mut self) {
        if let Some(best) = self.best.take() {
            self.current = best;
        }
        self.done = true;
    }

    fn shortest(&self) -> &ShrinkStrategy {
        self.best.as_ref().unwrap_or(&self.current)
    }

    /// How far shrinking has come.
    pub fn progress(&self) -> ShrinkProgress {
        let left = self.shortest().action_count() as u64;
        ShrinkProgress { trials: self.attempts.trials, from: self.from, left, done: self.done }
    }

    /// The name of the invariant that breaks.
    pub fn invariant(&self) -> &str {
        &self.original.invariant
    }

    /// The shortest run so far as a scenario. Its last line expects the violation.
    pub fn scenario(&self) -> Scenario {
        let ShrinkStrategy { run, failure, .. } = self.shortest();
        // The story of a finished run says that the violation needs every step, but some may serve only the write.
        let is_minimal = self.done && self.attempts.goal != Goal::HarmedWrite;
        shrunk_scenario(run, &failure.done, &failure.violation, ShrinkProgress { done: is_minimal, ..self.progress() })
    }
}
