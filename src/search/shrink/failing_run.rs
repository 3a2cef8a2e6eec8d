//! A run that breaks an invariant, as a list of actions of which any can be removed.

use crate::check::{LIVENESS, PATIENCE, Violation};
use crate::drive::replay::{Action, NumberedAction, RecordMode, ReplayResult, ReplayedAction, TimedStep};
use crate::playground;
use crate::playground::settings::{Environment, Settings};
use crate::rng::StableHasher;
use crate::scenario::{Condition, Failure, Run, Scenario, ScriptAction};
use crate::sim::{Refused, Step};
use crate::types::Time;

/// A run that breaks an invariant.
///
/// Shrinking must not change the cause of the failure. If a run has an injected bug or turns a safety rule off, each
/// candidate also needs a *control run*: the same actions with correct settings. A candidate whose control run fails is
/// rejected.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct FailingRun {
    /// The settings at the start.
    pub settings: Settings,
    /// The actions, in order.
    pub actions: Vec<NumberedAction>,
    /// After the last action, the schedule runs until this time. [`Time::START`] if no time passes.
    pub end: Time,
    /// The name of the invariant that breaks.
    pub invariant: String,
    /// Whether a control run must pass.
    pub needs_control_run: bool,
}

/// The result of a replay that broke the invariant.
pub(super) struct ConfirmedFailure {
    /// The actions up to the violation. Actions that had no effect are left out.
    pub(super) done: Vec<ReplayedAction>,
    pub(super) violation: Violation,
    /// How many steps the replay took.
    pub(super) steps: u64,
}

/// The result of one replay.
struct Replay {
    failure: Option<ConfirmedFailure>,
    /// Whether the cluster made progress in the end. Only checked for `liveness`.
    has_progress: bool,
    /// How many steps were simulated.
    steps: u64,
}

impl FailingRun {
    /// Runs a scenario. The run breaks the last invariant that the script expects to break, or else the first one that
    /// breaks.
    ///
    /// # Errors
    ///
    /// If no invariant breaks.
    pub fn from_scenario(scenario: &Scenario) -> Result<FailingRun, Refused> {
        let mut run = Run::new(scenario)?;
        let result = run.play(&mut |_| ());
        FailingRun::from_played(&run, result)
    }

    /// The same for a scenario that was played already, with this result.
    pub(crate) fn from_played(run: &Run, result: Result<(), Failure>) -> Result<FailingRun, Refused> {
        let cluster = run.cluster();
        let scenario = run.scenario();
        let broken = cluster.view(None).broken;
        let mut expected = scenario.script.iter().filter_map(|line| match &line.action {
            Some(ScriptAction::Expect(Condition::Violation(Some(name)))) => Some(name.as_str()),
            _ => None,
        });
        let expected = expected.rfind(|name| broken.contains(name));
        let Some(invariant) = expected.or(broken.first().copied()) else {
            let why = result.err().map(|failure| format!(" ({failure})")).unwrap_or_default();
            return Err(Refused(format!("nothing to shrink: this run does not violate any invariant{why}")));
        };
        let steps = cluster.script().iter().map(|timed| TimedStep {
            at: timed.when.at,
            before: Some(timed.before),
            step: timed.step.clone(),
        });
        let steps: Vec<TimedStep> = steps.collect();
        FailingRun::from_steps(cluster.settings(), &steps, cluster.moment().at, invariant)
    }

    /// Records a run in which these steps were taken by hand or by a fault injector, and in which the invariant broke
    /// at `end`.
    ///
    /// If possible, the result has no times: only the order of the actions counts. This is not possible if the failure
    /// depends on time, for example on a lease that outlives its bound because of a slow clock.
    ///
    /// # Errors
    ///
    /// If the invariant does not break again.
    pub(crate) fn from_steps(
        settings: &Settings,
        steps: &[TimedStep],
        end: Time,
        invariant: &str,
    ) -> Result<FailingRun, Refused> {
        let record = |mode| -> Result<Vec<NumberedAction>, Refused> {
            let replayed = playground::record_actions(settings, steps, end, invariant, mode)?;
            Ok(replayed.done.into_iter().map(|done| done.action).collect())
        };
        let timeless = FailingRun {
            settings: without_timing(settings),
            actions: record(RecordMode::Steps)?,
            end: Time::START,
            invariant: invariant.to_string(),
            needs_control_run: true,
        };
        let timed = || -> Result<FailingRun, Refused> {
            let actions = record(RecordMode::Waits)?;
            Ok(FailingRun { settings: settings.clone(), actions, end, ..timeless.clone() })
        };
        // Missing progress needs time to show. And a node that stays down or isolated can be reason enough for it, so
        // the control run is required.
        if invariant == LIVENESS {
            return timed()?.confirmed().ok_or_else(|| {
                Refused(format!(
                    "the {invariant} violation is not reproducible, or occurs even without an injected bug"
                ))
            });
        }
        // Without injected bugs or unsafe options, wrong clocks may be the cause.
        let time_matters = || !timeless.has_unsafe_options() && depends_on_clocks(settings, steps, end, invariant);
        if !time_matters()
            && let Some(run) = timeless.confirmed()
        {
            return Ok(run);
        }
        let timed = timed()?;
        // If every control run fails, a result without one is better than none.
        let without_control_run = |run: &FailingRun| FailingRun { needs_control_run: false, ..run.clone() };
        let candidates = [timed.clone(), without_control_run(&timed), without_control_run(&timeless)];
        let found = candidates.iter().find_map(FailingRun::confirmed);
        found.ok_or_else(|| Refused(format!("cannot reproduce the {invariant} violation when replaying the run")))
    }

    /// The run without its useless parts; `None` if it does not fail.
    fn confirmed(&self) -> Option<FailingRun> {
        self.replay().map(|failure| self.clone().trim(&failure))
    }

    /// Replays the run, and its control run if it needs one. Returns `None` if the invariant holds or the control run
    /// fails.
    pub(super) fn replay(&self) -> Option<ConfirmedFailure> {
        self.replay_within(u64::MAX).0
    }

    /// Like [`FailingRun::replay`], but gives up after `max_steps`. Also returns how many steps were simulated.
    pub(super) fn replay_within(&self, max_steps: u64) -> (Option<ConfirmedFailure>, u64) {
        let Replay { failure, steps, .. } = self.replay_once(max_steps);
        if failure.is_none() || !self.needs_control_run || !self.has_unsafe_options() {
            return (failure, steps);
        }
        // The control run has no limit: it must not pass only because it was stopped early.
        let control = self.control_run().replay_once(u64::MAX);
        // If links stay cut, a correct cluster may be unable to elect a leader. Then nothing is missing, but there is
        // no progress either.
        let is_inconclusive = self.invariant == LIVENESS && !control.has_progress;
        let control_passes = control.failure.is_none() && !is_inconclusive;
        let confirmed = if control_passes { failure } else { None };
        (confirmed, steps + control.steps)
    }

    /// Whether the run has an injected bug or turns a safety rule off, at the start or later.
    pub(in crate::search) fn has_unsafe_options(&self) -> bool {
        self.settings.clone().without_unsafe_options() != self.settings || self.actions.iter().any(sets_unsafe_option)
    }

    /// Whether the run keeps to the procedure for replacing a disk, if it replaces any.
    pub(super) fn replaces_disks_safely(&self) -> bool {
        playground::replaces_disks_safely(&self.settings, &self.actions, &self.invariant)
    }

    /// The same run without injected bugs and with all safety rules.
    fn control_run(&self) -> FailingRun {
        let actions = self.actions.iter().filter(|numbered| !sets_unsafe_option(numbered)).cloned().collect();
        FailingRun { settings: self.settings.clone().without_unsafe_options(), actions, ..self.clone() }
    }

    /// Replays the run once, without its control run.
    fn replay_once(&self, max_steps: u64) -> Replay {
        // A candidate can be a run that no schedule would produce. If it makes the program panic, it is rejected.
        let replay = std::panic::AssertUnwindSafe(|| {
            playground::replay_actions(&self.settings, &self.actions, self.end, &self.invariant, max_steps)
        });
        let Ok(Ok(result)) = std::panic::catch_unwind(replay) else {
            return Replay { failure: None, has_progress: false, steps: self.actions.len() as u64 };
        };
        let ReplayResult { done, violation, progress, steps } = result;
        let failure = violation.map(|violation| ConfirmedFailure { done, violation, steps });
        Replay { failure, has_progress: progress, steps }
    }

    /// Removes actions that had no effect, and everything after the violation.
    pub(super) fn trim(self, failure: &ConfirmedFailure) -> FailingRun {
        let actions = failure.done.iter().map(|done| done.action.clone()).collect();
        FailingRun { actions, end: self.end.min(failure.violation.at), ..self }
    }

    /// For `liveness`: the same run with the shortest wait at the end that still counts as missing progress. `None` if
    /// it would not be shorter.
    pub(super) fn with_shortest_wait(&self) -> Option<FailingRun> {
        let waits = self.actions.iter().filter_map(|numbered| match numbered.action {
            Action::Wait(time) => Some(time),
            _ => None,
        });
        let end = waits.max().unwrap_or(Time::START) + PATIENCE;
        (self.invariant == LIVENESS && end < self.end).then(|| FailingRun { end, ..self.clone() })
    }

    /// A hash of the settings, the actions and the end.
    pub(super) fn hash(&self) -> u64 {
        let settings = (self.settings.to_string(), self.settings.environment.to_string());
        StableHasher::of(&(settings, &self.actions, self.end))
    }
}

fn sets_unsafe_option(numbered: &NumberedAction) -> bool {
    match &numbered.action {
        Action::Step(Step::Set(name, _) | Step::SetOn(_, name, _)) => Settings::is_unsafe_option(name),
        _ => false,
    }
}

/// The same settings without those that only matter if time passes.
fn without_timing(settings: &Settings) -> Settings {
    let old = &settings.environment;
    let environment = Environment {
        latency: None,
        loss: None,
        duplication: None,
        reordering: None,
        clocks: Vec::new(),
        disk: old.disk,
        disks: old.disks.clone(),
        given: old.given.clone(),
    };
    Settings { environment, traffic: false, requests_per_client: None, deletes: None, ..settings.clone() }
}

/// Whether clocks drift in a run, and the invariant holds without this.
fn depends_on_clocks(settings: &Settings, steps: &[TimedStep], end: Time, invariant: &str) -> bool {
    let is_drift = |timed: &TimedStep| matches!(timed.step, Step::Drift(..));
    if settings.environment.clocks.is_empty() && !steps.iter().any(is_drift) {
        return false;
    }
    let mut settings = settings.clone();
    settings.environment.clocks.clear();
    let steps: Vec<TimedStep> = steps.iter().filter(|timed| !is_drift(timed)).cloned().collect();
    let replayed = playground::record_actions(&settings, &steps, end, invariant, RecordMode::Waits);
    replayed.is_ok_and(|replayed| replayed.violation.is_none())
}
