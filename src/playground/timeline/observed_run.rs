//! A run at one moment: the cluster, the state of the checks, the event log and the metrics.
//!
//! An [`ObservedRun`] only moves forward. Time travel keeps snapshots of it and sees it as a [`RunState`], which does
//! not mention the protocol's types. So that code is compiled once and not once for each protocol.

use crate::check::{CheckedCluster, Gap, InvariantChecker, RequestLog, RequestRow, Violation, ViolationKind};
#[cfg(any(test, target_arch = "wasm32"))]
use crate::check::{WriteChecker, WriteCount};
use crate::kv::{Command, ShownKeys};
use crate::metrics::{Metrics, MetricsCollector};
use crate::playground::timeline::epoch_colors::EpochColors;
use crate::playground::timeline::event_log::{EventLine, EventLog, LoggedEvent};
use crate::playground::timeline::given_logs::GivenLogs;
use crate::playground::timeline::reads::ReadTracker;
use crate::playground::timeline::repairs::RepairTracker;
use crate::protocol::view::{AppliedRequest, DescribeNote, Epoch, Landmark, SlotRun, Window};
use crate::protocol::{Protocol, Refusal, refusal};
use crate::sim::{Cluster, FlightView, Refused, Setup, Step, StepEvent, schedule};
use crate::types::{MessageId, Time};

/// A run at one moment, as time travel sees it.
pub trait RunState {
    /// A copy from which the run can continue. It has no event texts: a replay produces them again.
    fn snapshot(&self) -> Self
    where
        Self: Sized;

    /// Saves memory before a snapshot: equal parts of the nodes' logs and disks share one copy from now on.
    fn share(&mut self);

    /// The virtual time.
    fn now(&self) -> Time;

    /// How many steps the run has had.
    fn steps(&self) -> u64;

    /// The time of the last event; the start if there was none.
    fn last_event_at(&self) -> Time;

    /// The next step of the schedule, with its time.
    fn next_scheduled(&self) -> Option<(Time, Step)>;

    /// Advances to the next scheduled event if it is due by `until`; returns false otherwise.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible.
    fn step_until(&mut self, until: Time) -> Result<bool, Refused>;

    /// Advances the clock to `until`.
    ///
    /// # Errors
    ///
    /// If an event is due before.
    fn advance_clock(&mut self, until: Time) -> Result<(), Refused>;

    /// Applies a step of a person or a script.
    ///
    /// # Errors
    ///
    /// If the step is not possible in the current state. Nothing changes then.
    fn apply(&mut self, step: &Step) -> Result<(), Refused>;

    /// [`RunState::apply`] with the kind of a refusal.
    fn try_apply(&mut self, step: &Step) -> Result<(), Refusal> {
        self.apply(step).map_err(|Refused(why)| refusal!("other"(), "{}", why))
    }

    /// While muted, events are counted but get no texts. That makes a replay faster.
    fn mute_events(&mut self, muted: bool);

    /// What the last step marks on the timeline.
    fn landmarks(&self) -> &[Landmark];

    /// The highest epoch of the nodes that the last step changed, if it is above `number`.
    fn epoch_above(&self, number: u64) -> Option<Epoch>;

    /// Whether an invariant has been violated.
    fn has_violation(&self) -> bool;
}

/// For how many of the latest slots the refused commands are kept: more than a view shows of the end of a log.
const REFUSED_SLOTS: u64 = 32;

/// A run at one moment.
#[derive(Debug)]
pub struct ObservedRun<P: Protocol> {
    checked: CheckedCluster<P>,
    /// How many violations are in the event log.
    logged: usize,
    event_log: EventLog,
    metrics: MetricsCollector,
    last_event_at: Time,
    /// Whether events are counted only; see [`RunState::mute_events`].
    muted: bool,
    /// None unless [`ObservedRun::record`] was called: it grows with every request.
    requests: Option<RequestLog>,
    /// The rules that the last step has fired.
    rules: Vec<u64>,
    /// The latest slots whose command the store has refused, in order.
    refused: Vec<u64>,
    repairs: RepairTracker,
    reads: ReadTracker,
    epoch_colors: EpochColors,
    given_logs: GivenLogs,
    /// It grows with every write, and only the web app asks for it.
    #[cfg(any(test, target_arch = "wasm32"))]
    writes: WriteChecker,
}

impl<P: Protocol> ObservedRun<P> {
    /// A new cluster at the start of its run.
    pub(crate) fn new(setup: Setup<P>) -> Self {
        let checked = CheckedCluster::new(setup);
        let mut run = ObservedRun {
            given_logs: GivenLogs::of(&checked.cluster),
            checked,
            logged: 0,
            event_log: EventLog::default(),
            metrics: MetricsCollector::default(),
            last_event_at: Time::START,
            muted: false,
            requests: None,
            rules: Vec::new(),
            refused: Vec::new(),
            repairs: RepairTracker::default(),
            reads: ReadTracker::default(),
            epoch_colors: EpochColors::default(),
            #[cfg(any(test, target_arch = "wasm32"))]
            writes: WriteChecker::default(),
        };
        run.checked.check();
        run.record_step();
        run
    }

    /// Logs and measures the last step.
    fn record_step(&mut self) {
        self.checked.cluster.take_rules(&mut self.rules);
        let cluster = &self.checked.cluster;
        self.last_event_at = cluster.now();
        if self.muted {
            self.event_log.count(cluster);
        } else {
            self.event_log.record_step(cluster);
        }
        self.metrics.record_step(cluster);
        self.repairs.record_step(cluster);
        self.reads.record_step(cluster);
        self.epoch_colors.record_step(cluster);
        #[cfg(any(test, target_arch = "wasm32"))]
        self.writes.record_step(cluster);
        for event in cluster.events() {
            if let StepEvent::Noted(_, note) = event
                && let Some(applied) = note.applied_request()
            {
                remember_refused(&mut self.refused, &applied);
            }
        }
        if let Some(requests) = &mut self.requests {
            requests.record_step(cluster);
        }
        // One step can break several invariants, and each check finds one.
        while let Some(violation) = self.checked.violations.get(self.logged) {
            self.event_log.log_violation(violation);
            self.logged += 1;
            self.checked.check();
        }
    }

    /// The cluster at this moment.
    pub(crate) fn cluster(&self) -> &Cluster<P> {
        &self.checked.cluster
    }

    /// Copies of the cluster and of the checker's state, to continue without a log and metrics.
    pub(crate) fn fork_cluster(&self) -> (Cluster<P>, InvariantChecker<P>) {
        (self.cluster().fork(), self.checked.checker.clone())
    }

    /// The first violation up to this moment.
    pub(crate) fn violation(&self) -> Option<&Violation> {
        self.checked.violations.first()
    }

    /// The first violation of each invariant up to this moment, in order of time.
    pub(crate) fn violations(&self) -> &[Violation] {
        &self.checked.violations
    }

    /// See [`InvariantChecker::violation_kind`].
    pub(crate) fn violation_kind(&self, invariant: &str) -> Option<&ViolationKind> {
        self.checked.checker.violation_kind(invariant)
    }

    /// What the invariants remember of the run so far.
    pub(crate) fn invariant_state(&self) -> &P::InvariantState {
        self.checked.checker.invariant_state()
    }

    /// See [`InvariantChecker::general_checks`].
    pub(crate) fn general_checks(&self) -> impl Iterator<Item = (&'static str, &'static str, &'static str, u64)> {
        self.checked.checker.general_checks(self.cluster().steps())
    }

    /// See [`InvariantChecker::gaps`].
    pub(crate) fn gaps(&self) -> &[Gap] {
        self.checked.checker.gaps()
    }

    /// See [`InvariantChecker::check_counts`].
    pub(crate) fn check_counts(&self) -> &[u32] {
        self.checked.checker.check_counts()
    }

    /// From now on keeps every request of a client, see [`ObservedRun::requests`], and the details that a trace needs.
    pub(crate) fn record(&mut self) {
        self.checked.cluster.record();
        self.requests.get_or_insert_default();
    }

    /// Every client request since [`ObservedRun::record`].
    pub(crate) fn requests(&self) -> Vec<&RequestRow> {
        self.requests.as_ref().map_or_else(Vec::new, RequestLog::rows)
    }

    /// The metrics of each node up to this moment.
    pub(crate) fn metrics(&self) -> Metrics {
        self.metrics.metrics(self.cluster())
    }

    /// How many events the log has had up to this moment.
    pub(crate) fn event_count(&self) -> u64 {
        self.event_log.count_so_far()
    }

    /// The events with a number above `since`; only the latest ones are kept.
    pub(crate) fn events(&self, since: u64) -> impl Iterator<Item = &EventLine> {
        self.event_log.events(since).map(|entry| entry.line(&|id| P::node_name(self.cluster().config(), id)))
    }

    pub(crate) fn logged_events(&self, since: u64) -> Vec<LoggedEvent> {
        self.event_log.write(since, &|id| P::node_name(self.cluster().config(), id))
    }

    /// From the next step on, the log keeps all events of the last step, and no others.
    #[cfg(target_arch = "wasm32")]
    pub(crate) fn log_single_steps(&mut self) {
        self.event_log.keeps_single_step = true;
    }

    /// The rules that the last step has fired, as numbers that only the protocol and the page understand.
    pub(crate) fn rules(&self) -> &[u64] {
        &self.rules
    }

    /// The latest slots whose command the store has refused.
    pub(crate) fn refused(&self) -> &[u64] {
        &self.refused
    }

    pub(crate) fn repairs(&self) -> &RepairTracker {
        &self.repairs
    }

    pub(crate) fn reads(&self) -> &ReadTracker {
        &self.reads
    }

    pub(crate) fn epoch_colors(&self) -> &EpochColors {
        &self.epoch_colors
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn count_writes(&self) -> WriteCount {
        self.writes.count(self.cluster())
    }

    pub(crate) fn given_logs(&self) -> GivenLogs {
        self.given_logs
    }

    /// The slots in one of the [recently lost](ObservedRun::recently_lost) messages.
    pub(crate) fn lost_slot_runs(&self, id: MessageId) -> Vec<SlotRun> {
        self.event_log.lost_slot_runs(id)
    }

    /// Messages that were lost during the last 100 ms, each with the time of its loss.
    pub(crate) fn recently_lost(&self) -> impl Iterator<Item = &(Time, FlightView)> {
        self.event_log.recently_lost(self.cluster().now())
    }
}

/// Adds the slot of a write that the store has refused, and forgets old slots. Every node applies the same slot, so
/// only the first report counts.
fn remember_refused(slots: &mut Vec<u64>, AppliedRequest { slot, in_log, request, outcome }: &AppliedRequest) {
    let is_write = *in_log && !matches!(request.command, Command::Get { .. });
    if is_write && matches!(outcome, Some(Err(_))) && slots.last() < Some(slot) {
        slots.retain(|old| old + REFUSED_SLOTS > *slot);
        slots.push(*slot);
    }
}

impl<P: Protocol> RunState for ObservedRun<P> {
    fn snapshot(&self) -> Self {
        let mut checked = self.checked.fork();
        // A fork keeps no rules until it is asked for them.
        checked.cluster.take_rules(&mut Vec::new());
        ObservedRun {
            checked,
            logged: self.logged,
            event_log: self.event_log.without_events(self.cluster().now()),
            metrics: self.metrics.clone(),
            last_event_at: self.last_event_at,
            muted: false,
            requests: self.requests.clone(),
            rules: self.rules.clone(),
            refused: self.refused.clone(),
            repairs: self.repairs.clone(),
            reads: self.reads.clone(),
            epoch_colors: self.epoch_colors.clone(),
            given_logs: self.given_logs,
            #[cfg(any(test, target_arch = "wasm32"))]
            writes: self.writes.clone(),
        }
    }

    fn share(&mut self) {
        self.checked.cluster.share();
    }

    fn now(&self) -> Time {
        self.cluster().now()
    }

    fn steps(&self) -> u64 {
        self.cluster().steps()
    }

    fn last_event_at(&self) -> Time {
        self.last_event_at
    }

    fn next_scheduled(&self) -> Option<(Time, Step)> {
        schedule::next(self.cluster())
    }

    fn step_until(&mut self, until: Time) -> Result<bool, Refused> {
        let more = self.checked.step_until(until);
        if more {
            self.record_step();
        }
        Ok(more)
    }

    fn advance_clock(&mut self, until: Time) -> Result<(), Refused> {
        self.checked.cluster.apply(&Step::Until(until))
    }

    fn apply(&mut self, step: &Step) -> Result<(), Refused> {
        Ok(self.try_apply(step)?)
    }

    fn try_apply(&mut self, step: &Step) -> Result<(), Refusal> {
        self.checked.apply(step)?;
        self.record_step();
        Ok(())
    }

    fn mute_events(&mut self, muted: bool) {
        self.muted = muted;
    }

    fn landmarks(&self) -> &[Landmark] {
        self.event_log.landmarks()
    }

    fn epoch_above(&self, number: u64) -> Option<Epoch> {
        let changed =
            self.cluster().changed_nodes().iter().filter_map(|id| self.cluster().states()[id.index()].as_ref());
        let highest = changed.max_by_key(|state| state.epoch()).filter(|state| state.epoch() > number)?;
        highest.observe_keys(self.cluster().config(), Window { from: 1, count: 0 }, ShownKeys::None).epoch
    }

    fn has_violation(&self) -> bool {
        !self.checked.violations.is_empty()
    }
}
