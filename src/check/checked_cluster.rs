//! A cluster that is checked after every step. Fault runs, replays, the model checker and the timeline all drive one.

use crate::check::liveness::{LivenessCheck, LivenessStatus};
use crate::check::{InvariantChecker, Violation};
use crate::protocol::{Protocol, Refusal};
use crate::sim::schedule::Agenda;
use crate::sim::{Cluster, Setup, Step};
use crate::types::Time;

/// A cluster with the checker that has seen all its steps.
#[derive(Clone, Debug)]
pub(crate) struct CheckedCluster<P: Protocol> {
    /// A step that is applied here directly is not checked.
    pub(crate) cluster: Cluster<P>,
    pub(crate) checker: InvariantChecker<P>,
    /// The first violation of each invariant, in order of time.
    pub(crate) violations: Vec<Violation>,
}

impl<P: Protocol> CheckedCluster<P> {
    /// Starts a cluster. A node can break a guarantee when it starts, so choose the invariants and then call `check`.
    pub(crate) fn new(setup: Setup<P>) -> Self {
        Self::resume(Cluster::new(setup), InvariantChecker::default())
    }

    /// Continues with a cluster and the checker of its earlier steps.
    pub(crate) fn resume(cluster: Cluster<P>, checker: InvariantChecker<P>) -> Self {
        CheckedCluster { cluster, checker, violations: Vec::new() }
    }

    /// A copy to continue from; see [`Cluster::fork`].
    pub(crate) fn fork(&self) -> Self {
        Self { cluster: self.cluster.fork(), checker: self.checker.clone(), violations: self.violations.clone() }
    }

    /// Checks the last step, up to the first invariant that it breaks. That one is not checked again, so another call
    /// finds the next one.
    pub(crate) fn check(&mut self) {
        if let Err(violation) = self.checker.check(&self.cluster) {
            self.checker.stop_after_violation(violation.invariant);
            self.violations.push(violation);
        }
    }

    /// Carries out a step and checks it. A refused step changes nothing.
    pub(crate) fn apply(&mut self, step: &Step) -> Result<(), Refusal> {
        self.cluster.try_apply(step)?;
        self.check();
        Ok(())
    }

    /// Carries out and checks the next step of the schedule. Returns false if none is due by `until`.
    pub(crate) fn step_until(&mut self, until: Time) -> bool {
        self.step_by(&mut Agenda::new(&self.cluster), until)
    }

    /// Like [`Self::step_until`], with an agenda that is up to date. Reusing one saves rebuilding it for each step.
    fn step_by(&mut self, agenda: &mut Agenda, until: Time) -> bool {
        let is_due = agenda.step_until(&mut self.cluster, until).expect("the schedule offers only valid steps");
        if is_due {
            self.check();
        }
        is_due
    }

    /// Runs the schedule up to this time. Returns false if it stops before, because an invariant is broken or the run
    /// has `max_steps` steps.
    pub(crate) fn run_until(&mut self, until: Time, max_steps: u64, after_step: &mut dyn FnMut(&Cluster<P>)) -> bool {
        let mut agenda = Agenda::new(&self.cluster);
        while self.violations.is_empty() && self.cluster.steps() < max_steps {
            if !self.step_by(&mut agenda, until) {
                // Nothing more is due, so only the time is left to advance.
                if self.cluster.now() < until {
                    self.cluster.apply(&Step::Until(until)).expect("no event is due before");
                }
                return true;
            }
            after_step(&self.cluster);
        }
        false
    }

    /// Runs the schedule until the liveness check has a result. That is still pending if [`Self::run_until`] stops.
    pub(crate) fn await_progress(&mut self, liveness: &mut LivenessCheck, max_steps: u64) -> LivenessStatus {
        loop {
            let status = liveness.poll(&self.cluster);
            let LivenessStatus::Pending(next_poll) = status else { return status };
            let has_reached_poll = self.run_until(next_poll, max_steps, &mut |_| ());
            if !has_reached_poll {
                return status;
            }
        }
    }
}
