//! A copy of a cluster to experiment with. Only this file depends on the protocol, so the rest is compiled once.

use crate::check::CheckedCluster;
use crate::playground::timeline::ObservedRun;
use crate::playground::view::OptionCard;
use crate::protocol::{NO_BUG, Protocol, TimerName};
use crate::rng::Ratio;
use crate::sim::{Client, Drift, LinkTable, Step};
use crate::types::{NodeId, Span, Spread, Time};

/// A checked cluster without an event log, which makes it several times faster than a run of the timeline.
pub(crate) trait ExperimentCluster {
    fn fork(&self) -> Box<dyn ExperimentCluster>;
    fn now(&self) -> Time;
    fn steps(&self) -> u64;
    /// Takes the next step of the schedule. Returns false if none is due by `until`.
    fn step_until(&mut self, until: Time) -> bool;
    /// Takes a step. Returns false if it is not possible.
    fn take(&mut self, step: &Step) -> bool;
    /// Whether a guarantee has been broken since this copy was made from the run.
    fn is_broken(&self) -> bool;
    fn count(&self) -> u8;
    fn machine(&self, id: NodeId) -> Machine;
    fn links(&self) -> &LinkTable;
    fn clients(&self) -> &[Client];
    fn options(&self) -> Vec<OptionCard>;
    /// The names of the injected bugs.
    fn bug(&self) -> Option<String>;
    /// See [`Protocol::drift_bound`].
    fn drift_bound(&self) -> Option<Ratio>;
}

/// What experiments need to know about a node and its machine.
pub(crate) struct Machine {
    pub up: bool,
    pub paused: bool,
    /// Its epoch, if it leads.
    pub leads: Option<u64>,
    pub committed: u64,
    /// How long its main timer runs in all; zero if that does not run.
    pub timeout: Span,
    pub disk: Spread,
    pub drift: Drift,
    pub takes_requests: bool,
}

impl<P: Protocol> ObservedRun<P> {
    pub(crate) fn experiment_cluster(&self) -> Box<dyn ExperimentCluster> {
        let (mut cluster, checker) = self.fork_cluster();
        cluster.skip_unchecked_events();
        Box::new(CheckedCluster::resume(cluster, checker))
    }
}

impl<P: Protocol> ExperimentCluster for CheckedCluster<P> {
    fn fork(&self) -> Box<dyn ExperimentCluster> {
        Box::new(CheckedCluster::fork(self))
    }

    fn now(&self) -> Time {
        self.cluster.now()
    }

    fn steps(&self) -> u64 {
        self.cluster.steps()
    }

    fn step_until(&mut self, until: Time) -> bool {
        CheckedCluster::step_until(self, until)
    }

    fn take(&mut self, step: &Step) -> bool {
        match step {
            // The checks have seen the last step already.
            Step::Until(_) => self.cluster.apply(step).is_ok(),
            _ => self.apply(step).is_ok(),
        }
    }

    fn is_broken(&self) -> bool {
        !self.violations.is_empty()
    }

    fn count(&self) -> u8 {
        self.cluster.count()
    }

    fn machine(&self, id: NodeId) -> Machine {
        let host = self.cluster.host(id);
        let state = self.cluster.states()[id.index()].as_ref();
        let main_timer = P::VOCABULARY.main_timer.and_then(P::Timer::find);
        let timer = main_timer.and_then(|timer| host.timers.get(timer));
        Machine {
            up: state.is_some(),
            paused: host.paused,
            leads: state.filter(|state| state.is_leader()).map(P::epoch),
            committed: state.map_or(0, P::committed),
            timeout: timer.map_or(Span::ZERO, |timer| timer.due.since(timer.started)),
            disk: host.disk.flush_time,
            drift: host.timers.drift,
            takes_requests: self.cluster.client_endpoints().contains(&id),
        }
    }

    fn links(&self) -> &LinkTable {
        &self.cluster.network().links
    }

    fn clients(&self) -> &[Client] {
        self.cluster.clients()
    }

    fn options(&self) -> Vec<OptionCard> {
        OptionCard::all(&self.cluster)
    }

    fn bug(&self) -> Option<String> {
        P::bug_option().map(|option| (option.get)(self.cluster.config())).filter(|bug| bug != NO_BUG)
    }

    fn drift_bound(&self) -> Option<Ratio> {
        self.cluster.configs().filter_map(P::drift_bound).min()
    }
}
