//! A run at one moment, for any protocol. Below this trait code is generic over the protocol; everything above it is
//! compiled once, which keeps the wasm packages small and the build short.

use std::any::Any;

use super::explore::AnyExplorer;
use crate::check::{Gap, ViolationKind};
use crate::drive::explore::{Bounds, Search};
use crate::kv::{Command, ShownKeys};
use crate::metrics::Metrics;
use crate::playground::explain::{ExperimentCluster, ExplainSource, Record};
use crate::playground::timeline::{LoggedEvent, ObservedRun, RequestRow, RunState};
use crate::playground::view::{CheckCard, MessageDetails, OptionCard, ShownMessages, Transition, View};
#[cfg(any(feature = "room", target_arch = "wasm32"))]
use crate::playground::view::{MessageCard, activity::ClusterActivity};
use crate::protocol::explore::Explorable;
use crate::protocol::view::{Epoch, Landmark, Retry};
use crate::protocol::{Breach, NO_BUG, TimerName};
use crate::sim::{Links, Refusal, Refused, Step};
use crate::types::{MessageId, NodeId, Process, Time};

/// Whether the model checker, fault runs and replays are compiled for each protocol. The page leaves searches to its
/// workers, but the linker keeps every method of a trait object, and these would make the page's package a third
/// larger.
pub(super) const HAS_SEARCHES: bool = cfg!(any(feature = "all-protocols", not(target_arch = "wasm32")));
pub(super) const NO_SEARCHES: &str =
    "fuzzing and model checking in WebAssembly require a build with the cargo feature `all-protocols`";

/// An [`ObservedRun`] of any protocol. Most methods are those of [`super::Playground`].
pub(super) trait AnyRun: RunState + Any {
    /// [`RunState::snapshot`] for a trait object.
    fn boxed_snapshot(&self) -> Box<dyn AnyRun>;

    /// The names of the protocol's timers.
    fn timers(&self) -> Vec<&'static str>;
    fn view(&self, from_slot: Option<u64>, messages: ShownMessages, keys: ShownKeys<'_>) -> View;
    fn message(&self, id: MessageId) -> Result<MessageDetails, String>;
    fn transition(&self) -> Transition;
    fn rules(&self) -> &[u64];
    fn breach(&self) -> Option<Breach>;
    fn refused(&self) -> &[u64];
    fn retries(&self) -> Vec<Retry>;
    #[cfg(any(feature = "room", target_arch = "wasm32"))]
    fn activity(&self, shown: &[MessageCard]) -> ClusterActivity;
    fn command_in_slot(&self, node: NodeId, slot: u64) -> Option<Command>;
    fn events(&self, since: u64) -> Vec<LoggedEvent>;
    #[cfg(target_arch = "wasm32")]
    fn log_single_steps(&mut self);
    fn record(&mut self);
    fn requests(&self) -> Vec<&RequestRow>;
    fn options(&self) -> Vec<OptionCard>;
    fn bug(&self) -> String;
    fn metrics(&self) -> Metrics;
    fn checks(&self) -> Vec<CheckCard>;
    fn violation_kind(&self, invariant: &str) -> Option<&ViolationKind>;
    fn gaps(&self) -> &[Gap];
    #[cfg(any(test, target_arch = "wasm32"))]
    fn count_writes(&self) -> crate::check::WriteCount;
    fn hash(&self) -> u64;
    fn clients(&self) -> &[crate::sim::Client];
    #[cfg(any(feature = "room", target_arch = "wasm32"))]
    fn last_arrival(&self) -> Option<Time>;
    fn delivery_steps(&self, links: Links) -> Vec<Step>;
    fn oldest_message(&self, from: Process, to: Process, kind: Option<&str>) -> Option<MessageId>;
    #[cfg(all(feature = "room", not(target_arch = "wasm32")))]
    fn add_to_trace(&self, trace: &mut super::request_trace::RequestTrace);
    fn explore(&self, bounds: Bounds, search: Search) -> Result<Box<dyn AnyExplorer>, Refused>;
    fn explain_source(&self) -> &dyn ExplainSource;
    /// A copy for experiments.
    fn experiment_cluster(&self) -> Box<dyn ExperimentCluster>;
    /// An empty record that starts here.
    fn start_record(&self) -> Record;
    /// Adds the last step to a record.
    fn add_to_record(&self, record: &mut Record, step: String);
    /// [`crate::protocol::Protocol::why_not_linearizable`], with the current configuration of the cluster.
    fn why_not_linearizable(&self) -> Option<&'static str>;
}

impl<P: Explorable> AnyRun for ObservedRun<P> {
    fn boxed_snapshot(&self) -> Box<dyn AnyRun> {
        Box::new(self.snapshot())
    }

    fn timers(&self) -> Vec<&'static str> {
        timers::<P>()
    }

    fn view(&self, from_slot: Option<u64>, messages: ShownMessages, keys: ShownKeys<'_>) -> View {
        View::with_keys(self, from_slot, messages, keys)
    }

    fn message(&self, id: MessageId) -> Result<MessageDetails, String> {
        MessageDetails::of(self, id)
    }

    fn transition(&self) -> Transition {
        Transition::of(self)
    }

    fn rules(&self) -> &[u64] {
        self.rules()
    }

    fn breach(&self) -> Option<Breach> {
        self.cluster().last_breach()
    }

    fn refused(&self) -> &[u64] {
        self.refused()
    }

    fn retries(&self) -> Vec<Retry> {
        super::view::retries(self.cluster())
    }

    #[cfg(any(feature = "room", target_arch = "wasm32"))]
    fn activity(&self, shown: &[MessageCard]) -> ClusterActivity {
        ClusterActivity::of(self, shown)
    }

    fn command_in_slot(&self, node: NodeId, slot: u64) -> Option<Command> {
        if HAS_SEARCHES { super::view::command_in_slot(self.cluster(), node, slot) } else { None }
    }

    fn events(&self, since: u64) -> Vec<LoggedEvent> {
        self.logged_events(since)
    }

    #[cfg(target_arch = "wasm32")]
    fn log_single_steps(&mut self) {
        self.log_single_steps();
    }

    fn record(&mut self) {
        self.record();
    }

    fn requests(&self) -> Vec<&RequestRow> {
        self.requests()
    }

    fn options(&self) -> Vec<OptionCard> {
        OptionCard::all(self.cluster())
    }

    fn bug(&self) -> String {
        let config = self.cluster().config();
        P::bug_option().map_or_else(|| NO_BUG.to_string(), |option| (option.get)(config))
    }

    fn metrics(&self) -> Metrics {
        self.metrics()
    }

    fn checks(&self) -> Vec<CheckCard> {
        CheckCard::all(self)
    }

    fn violation_kind(&self, invariant: &str) -> Option<&ViolationKind> {
        self.violation_kind(invariant)
    }

    fn gaps(&self) -> &[Gap] {
        self.gaps()
    }

    #[cfg(any(test, target_arch = "wasm32"))]
    fn count_writes(&self) -> crate::check::WriteCount {
        self.count_writes()
    }

    fn hash(&self) -> u64 {
        self.cluster().trace_hash()
    }

    fn clients(&self) -> &[crate::sim::Client] {
        self.cluster().clients()
    }

    #[cfg(any(feature = "room", target_arch = "wasm32"))]
    fn last_arrival(&self) -> Option<Time> {
        self.cluster().network().flights().map(|flight| flight.arrives).max()
    }

    fn delivery_steps(&self, links: Links) -> Vec<Step> {
        self.cluster().delivery_steps(links)
    }

    fn oldest_message(&self, from: Process, to: Process, kind: Option<&str>) -> Option<MessageId> {
        self.cluster().oldest_message(from, to, kind)
    }

    #[cfg(all(feature = "room", not(target_arch = "wasm32")))]
    fn add_to_trace(&self, trace: &mut super::request_trace::RequestTrace) {
        trace.record_step(self.cluster());
    }

    fn explore(&self, bounds: Bounds, search: Search) -> Result<Box<dyn AnyExplorer>, Refused> {
        if !HAS_SEARCHES {
            return Err(NO_SEARCHES.to_string().into());
        }
        super::explore::explore(self, bounds, search)
    }

    fn explain_source(&self) -> &dyn ExplainSource {
        self
    }

    fn experiment_cluster(&self) -> Box<dyn ExperimentCluster> {
        self.experiment_cluster()
    }

    fn start_record(&self) -> Record {
        Record::start(self)
    }

    fn add_to_record(&self, record: &mut Record, step: String) {
        record.record_step(self, step);
    }

    fn why_not_linearizable(&self) -> Option<&'static str> {
        self.cluster().why_not_linearizable()
    }
}

impl RunState for Box<dyn AnyRun> {
    fn snapshot(&self) -> Self {
        (**self).boxed_snapshot()
    }

    fn share(&mut self) {
        (**self).share();
    }

    fn now(&self) -> Time {
        (**self).now()
    }

    fn steps(&self) -> u64 {
        (**self).steps()
    }

    fn last_event_at(&self) -> Time {
        (**self).last_event_at()
    }

    fn next_scheduled(&self) -> Option<(Time, Step)> {
        (**self).next_scheduled()
    }

    fn step_until(&mut self, until: Time) -> Result<bool, Refused> {
        (**self).step_until(until)
    }

    fn advance_clock(&mut self, until: Time) -> Result<(), Refused> {
        (**self).advance_clock(until)
    }

    fn apply(&mut self, step: &Step) -> Result<(), Refused> {
        Ok(self.try_apply(step)?)
    }

    fn try_apply(&mut self, step: &Step) -> Result<(), Refusal> {
        (**self).try_apply(step)
    }

    fn mute_events(&mut self, muted: bool) {
        (**self).mute_events(muted);
    }

    fn landmarks(&self) -> &[Landmark] {
        (**self).landmarks()
    }

    fn epoch_above(&self, number: u64) -> Option<Epoch> {
        (**self).epoch_above(number)
    }

    fn has_violation(&self) -> bool {
        (**self).has_violation()
    }
}

/// The names of a protocol's timers.
pub(super) fn timers<P: Explorable>() -> Vec<&'static str> {
    P::Timer::ALL.iter().map(|timer| timer.name()).collect()
}
