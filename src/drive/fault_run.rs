//! Runs one cluster under random faults, and then waits until it makes progress.
//!
//! A run has two phases. While faults occur, all invariants are checked after each step. Then the faults end, and the
//! cluster must make progress, see [`crate::check::PATIENCE`]. Some runs end with a healed network, some without a
//! minority of the nodes, and some with a partial partition: links that stay cut, in one or both directions.

mod aimed;

use std::fmt;

use aimed::AimedFaults;

use crate::check::liveness::{LivenessCheck, LivenessStatus, PATIENCE, Stuck};
use crate::check::{CheckedCluster, Gap, Gaps, LIVENESS, Violation};
use crate::drive::replay::TimedStep;
use crate::protocol::Protocol;
use crate::rng::{Purpose, Rng};
use crate::sim::faults::{self, FaultConfig, FaultKind, PlannedStep};
use crate::sim::{Setup, Step};
use crate::types::{NodeId, Span, Time};

/// Figures of a run without a failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Passed {
    /// The number of steps.
    pub steps: u64,
    /// The number of answered requests.
    pub answered: u64,
    /// The number of faults that took effect.
    pub faults: u64,
    /// The virtual time from the last fault until the cluster made progress; zero if that was not checked.
    pub recovery: Span,
    /// A hash of all events.
    pub hash: u64,
}

/// Why a run failed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Failed {
    /// An invariant is broken.
    Broken(Violation),
    /// The program panicked, with this message. See [`Protocol::CATCH_PANICS`] for the panics of nodes.
    Panicked(String),
    /// The faults have ended, but no node leads or a client gets no answer.
    Stuck {
        /// What is missing for progress.
        what: Stuck,
        /// The end of the wait.
        at: Time,
    },
}

impl fmt::Display for Failed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Failed::Broken(v) => {
                write!(f, "{} is broken at {} after {} steps: {}", v.invariant, v.at, v.steps, v.text)
            }
            Failed::Panicked(message) => write!(f, "the program panicked: {message}"),
            Failed::Stuck { what, at } => write!(f, "no progress by {at}, {PATIENCE} after the faults ended: {what}"),
        }
    }
}

/// The faults of a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct FaultPlan {
    /// The steps, in the order of their times. The last ones, at `end`, undo the faults, except those that last.
    pub steps: Vec<PlannedStep>,
    /// When the faults end.
    pub end: Time,
    /// Whether some links stay cut after `end`.
    pub links_stay_cut: bool,
}

impl FaultPlan {
    /// Faults of every kind for this time, all undone at the end.
    pub(crate) fn full<P: Protocol>(seed: u64, config: &P::Config, span: Span) -> FaultPlan {
        let end = Time::START + span;
        FaultPlan { steps: faults::plan::<P>(seed, P::node_count(config), end), end, links_stay_cut: false }
    }

    /// Faults of the configured kinds. If no fault changes the members, some seeds end in a partial partition. Others
    /// end without as many nodes as the protocol tolerates.
    pub(crate) fn drawn<P: Protocol>(
        seed: u64,
        config: &P::Config,
        span: Span,
        fault_config: &FaultConfig,
    ) -> FaultPlan {
        let nodes = P::node_count(config);
        let end = Time::START + span;
        let mut steps = faults::plan_with::<P>(seed, nodes, end, fault_config);
        let mut links_stay_cut = false;
        if !fault_config.has(FaultKind::Members) {
            let endpoints = P::client_endpoints(config);
            let star = if fault_config.is_aimed { aimed::star(seed, nodes, &endpoints) } else { None };
            let partition = star.unwrap_or_else(|| faults::partial_partition(seed, nodes, &endpoints));
            links_stay_cut = !partition.is_empty();
            let lasting =
                if links_stay_cut { partition } else { remove_nodes(seed, nodes, P::tolerated_failures(nodes)) };
            steps.extend(lasting.into_iter().map(|step| (end, step)));
        }
        FaultPlan { steps, end, links_stay_cut }
    }
}

/// The time between the end of the faults and the start of the liveness check, if links stay cut.
const SETTLE: Span = Span::secs(1);

/// Crashes or isolates random nodes for good, up to `max_count` of them.
fn remove_nodes(seed: u64, nodes: u8, max_count: u8) -> Vec<Step> {
    let draw = |what: u64, bound: u64| Rng::new(seed).below(Purpose::Fault, [0, 100 + what], bound);
    let max_count = u64::from(max_count);
    let mut count = if draw(0, 2) == 0 { max_count } else { draw(1, max_count + 1) };
    let mut steps = Vec::new();
    for id in NodeId::all(nodes) {
        // Selection sampling: each set of `count` nodes is equally likely.
        let left = u64::from(nodes - id.0) + 1;
        if draw(10 + u64::from(id.0), left) < count {
            count -= 1;
            steps.push(if draw(50 + u64::from(id.0), 2) == 0 { Step::Crash(id) } else { Step::Isolate(id) });
        }
    }
    steps
}

/// Runs one cluster for `span` under faults that are drawn from its seed, and then until it makes progress.
///
/// # Errors
///
/// The first failure.
pub fn run<P: Protocol>(setup: Setup<P>, span: Span) -> Result<Passed, Failed> {
    let plan = FaultPlan::full::<P>(setup.seed, &setup.protocol, span);
    let mut run = FaultRun::new(setup, plan);
    loop {
        if let Some(end) = run.advance(u64::MAX) {
            return end;
        }
    }
}

/// A run under faults, which can advance in slices.
pub(crate) struct FaultRun<P: Protocol> {
    checked: CheckedCluster<P>,
    plan: FaultPlan,
    aimed: AimedFaults,
    /// The place of the next step in the plan.
    next: usize,
    taken: Vec<TimedStep>,
    /// Whether the run ends with the faults, without a liveness check.
    safety_only: bool,
    /// `None` until the faults have ended.
    liveness: Option<LivenessCheck>,
    /// Whether the liveness check has ended without a result, because no node can lead.
    is_progress_excused: bool,
}

impl<P: Protocol> FaultRun<P> {
    /// Starts a cluster with clients that send requests all the time.
    pub(crate) fn new(setup: Setup<P>, plan: FaultPlan) -> Self {
        let mut checked = CheckedCluster::new(Setup { traffic: true, ..setup });
        checked.cluster.skip_unchecked_events();
        FaultRun {
            checked,
            plan,
            aimed: AimedFaults::default(),
            next: 0,
            taken: Vec::new(),
            safety_only: false,
            liveness: None,
            is_progress_excused: false,
        }
    }

    /// Checks only this invariant, and no liveness.
    ///
    /// # Errors
    ///
    /// One sentence if the protocol has no such invariant.
    pub(crate) fn check_only(mut self, invariant: &str) -> Result<Self, String> {
        self.checked.checker.check_only(&[invariant])?;
        self.safety_only = true;
        Ok(self)
    }

    /// The planned faults and repairs. Change them only before the run advances.
    pub(crate) fn planned_steps(&mut self) -> &mut Vec<PlannedStep> {
        &mut self.plan.steps
    }

    /// The steps of the plan that took effect so far.
    pub(crate) fn taken(&self) -> &[TimedStep] {
        &self.taken
    }

    /// The number of steps so far.
    pub(crate) fn steps(&self) -> u64 {
        self.checked.cluster.steps()
    }

    /// Advances by about this many steps. Returns the result once the run has ended.
    pub(crate) fn advance(&mut self, steps: u64) -> Option<Result<Passed, Failed>> {
        let limit = self.steps().saturating_add(steps.max(1));
        // Catches a panic, so that the seed is reported. This is unwind safe: after a panic, only `taken` is read.
        let run = std::panic::AssertUnwindSafe(|| {
            let end = self.advance_to(limit);
            match self.checked.violations.first() {
                Some(violation) => Some(Err(Failed::Broken(violation.clone()))),
                None => end,
            }
        });
        std::panic::catch_unwind(run).unwrap_or_else(|payload| {
            let text = payload.downcast_ref::<String>().cloned();
            let text = text.or_else(|| payload.downcast_ref::<&str>().map(|text| (*text).to_string()));
            Some(Err(Failed::Panicked(text.unwrap_or_else(|| "no message".to_string()))))
        })
    }

    /// Takes a step now, and returns whether that was possible.
    fn take(&mut self, step: Step) -> bool {
        let at = self.checked.cluster.now();
        let before = Some(self.steps());
        if self.checked.apply(&step).is_err() {
            return false;
        }
        if matches!(step, Step::AdminCommand(..)) {
            self.note_sole_voters();
        }
        self.taken.push(TimedStep { at, before, step });
        true
    }

    /// Runs up to the last planned or aimed fault that is due by `until`. Returns false if it stops before, at the
    /// limit of steps or at a violation.
    fn follow_plan(&mut self, until: Time, limit: u64) -> bool {
        loop {
            let planned = self.plan.steps.get(self.next).map(|(at, _)| *at);
            // At equal times, the planned fault goes first.
            let aimed = self.aimed.moments.last().copied().filter(|moment| planned.is_none_or(|at| *moment < at));
            let Some(at) = aimed.or(planned).filter(|at| *at <= until) else { return true };
            if !self.checked.run_until(at, limit, &mut |_| ()) {
                return false;
            }
            if aimed.is_some() {
                self.inject_aimed_fault();
            } else {
                let (_, step) = self.plan.steps[self.next].clone();
                self.next += 1;
                self.take(step);
            }
        }
    }

    /// Applies the remaining faults, and then waits for progress. Returns `None` if it stops before the end, at the
    /// limit of steps or at a violation. A later call with a higher limit goes on from there.
    fn advance_to(&mut self, limit: u64) -> Option<Result<Passed, Failed>> {
        // The initial state can already break an invariant.
        if self.steps() == 0 {
            self.checked.check();
        }
        if !self.follow_plan(Time(u64::MAX), limit) {
            return None;
        }
        let FaultRun { checked, plan, .. } = self;
        if !self.safety_only {
            // A leader without a majority appends entries for a moment, which changes who can lead.
            let begin = plan.end + if plan.links_stay_cut { SETTLE } else { Span::ZERO };
            if checked.cluster.now() < begin && !checked.run_until(begin, limit, &mut |_| ()) {
                return None;
            }
            let start = || LivenessCheck::start(&checked.cluster, plan.links_stay_cut);
            let liveness = self.liveness.get_or_insert_with(start);
            match checked.await_progress(liveness, limit) {
                LivenessStatus::Pending(_) => return None,
                LivenessStatus::Stuck(what) => return Some(Err(Failed::Stuck { what, at: checked.cluster.now() })),
                LivenessStatus::Impossible => self.is_progress_excused = true,
                LivenessStatus::Progress => {}
            }
        }
        let cluster = &checked.cluster;
        Some(Ok(Passed {
            steps: cluster.steps(),
            answered: cluster.clients().iter().map(|client| client.answered).sum(),
            faults: self.taken.len() as u64,
            recovery: if self.is_progress_excused { Span::ZERO } else { cluster.now().since(plan.end) },
            hash: cluster.trace_hash(),
        }))
    }
}

/// A [`FaultRun`] of any protocol.
pub(crate) trait AnyFaultRun {
    /// Advances by about this many steps. Returns the result once the run has ended.
    fn advance(&mut self, steps: u64) -> Option<Result<Passed, Failed>>;

    /// The planned faults and repairs. Change them only before the run advances.
    fn planned_steps(&mut self) -> &mut Vec<PlannedStep>;

    /// The moments of the faults that look at the cluster, the first one last. Change them only before the run
    /// advances.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "only the CLI and `TestCluster` use it"))]
    fn aimed_moments(&mut self) -> Option<&mut Vec<Time>> {
        None
    }

    /// The faults and requests that were applied so far.
    fn taken(&self) -> &[TimedStep];

    /// How many steps the run has had.
    fn steps(&self) -> u64;

    /// What the chosen checks have left out so far.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code, reason = "only the CLI and `TestCluster` use it"))]
    fn gaps(&self) -> Vec<Gap> {
        Vec::new()
    }
}

fn with_liveness_gap(gaps: &[Gap], is_progress_excused: bool) -> Vec<Gap> {
    let mut gaps = Gaps(gaps.to_vec());
    if is_progress_excused {
        let text =
            "Liveness is not checked, because links stay cut, and the protocol promises no leader with the rest.";
        gaps.add(LIVENESS, Gap::LINKS_STAY_CUT, text);
    }
    gaps.0
}

impl<P: Protocol> AnyFaultRun for FaultRun<P> {
    fn advance(&mut self, steps: u64) -> Option<Result<Passed, Failed>> {
        self.advance(steps)
    }

    fn planned_steps(&mut self) -> &mut Vec<PlannedStep> {
        self.planned_steps()
    }

    fn aimed_moments(&mut self) -> Option<&mut Vec<Time>> {
        Some(&mut self.aimed.moments)
    }

    fn taken(&self) -> &[TimedStep] {
        self.taken()
    }

    fn steps(&self) -> u64 {
        self.steps()
    }

    fn gaps(&self) -> Vec<Gap> {
        with_liveness_gap(self.checked.checker.gaps(), self.is_progress_excused)
    }
}
