//! One interface to a cluster of any protocol, for the page, the command line and scenarios.
//!
//! A [`Playground`] takes steps and settings as texts and returns views, so its callers do not depend on the
//! protocol. Only the [registry](add) names the protocols.
//!
//! ```
//! use raft_playground::playground::open;
//! use raft_playground::playground::settings::Settings;
//! use raft_playground::types::Span;
//!
//! let mut cluster = open(&Settings { protocol: "raft".into(), seed: 7, ..Settings::default() })?;
//! cluster.advance(Span::secs(1))?;
//! cluster.apply("put c1 a val_1")?;
//! cluster.advance(Span::secs(1))?;
//! let view = cluster.view(None);
//! assert_eq!(view.clients[0].last.as_ref().map(|last| last.answer.as_str()), Some("OK"));
//! # Ok::<(), raft_playground::sim::Refused>(())
//! ```

mod any_run;
pub(crate) mod client_history;
pub mod explain;
mod explanations;
pub(crate) mod explore;
mod fault_runs;
mod impossible_states;
pub(crate) mod outcomes;
#[cfg(target_arch = "wasm32")]
pub(crate) mod past_steps;
pub(crate) mod registry;
#[cfg(all(feature = "room", not(target_arch = "wasm32")))]
pub(crate) mod request_trace;
#[cfg(target_arch = "wasm32")]
pub(crate) mod saved;
mod set_by_name;
pub mod settings;
pub(crate) mod submission;
pub mod timeline;
#[cfg(not(target_arch = "wasm32"))]
pub(crate) mod tla_trace;
mod travel;
#[cfg(target_arch = "wasm32")]
pub(crate) mod unread_events;
pub mod view;

pub(crate) use crate::drive::fault_run::AnyFaultRun;
pub(crate) use client_history::LinearizabilityReport;
pub(crate) use explore::{AnyExplorer, Schedule};
pub(crate) use fault_runs::{record_actions, replaces_disks_safely, replay_actions, start_fault_run, swarm_variants};
pub use registry::add;
pub(crate) use registry::{
    InvariantCard, ProtocolCard, bugs, card, fuzzed_options, invariants, own_protocol, protocols,
};
#[cfg(target_arch = "wasm32")]
pub(crate) use submission::Submission;

use std::any::Any;

use crate::check::{Gap, ViolationKind};
use crate::drive::explore::{Bounds, Search};
use crate::kv::{Command, ShownKeys};
use crate::metrics::Metrics;
use crate::playground::settings::{Settings, SettingsError};
use crate::playground::timeline::{LoggedEvent, Moment, ObservedRun, RecordedStep, RequestRow, RunState, Timeline};
use crate::playground::view::{
    CheckCard, EventLine, MessageDetails, OptionCard, ShownMessages, TimelineStatus, Transition, View,
};
use crate::protocol::Protocol;
use crate::protocol::view::{Kind, Retry};
use crate::sim::{Links, Refusal, Refused, Roles, Step, read_as_typed, split_steps};
use crate::types::{MessageId, NodeId, Process, Span, Time, read_switch};
use any_run::AnyRun;
pub(crate) use explanations::Explanations;
#[cfg(any(target_arch = "wasm32", feature = "cli"))]
pub(crate) use impossible_states::{given_logs, inferred_terms};
pub(crate) use impossible_states::{impossible_states, impossible_terms, keep_default_terms};

/// A run of a cluster of any protocol. It can be advanced, changed and inspected, and it can travel through its past;
/// see [`timeline`].
pub struct Playground {
    settings: Settings,
    timeline: Timeline<Box<dyn AnyRun>>,
}

/// Creates a cluster.
///
/// # Errors
///
/// If the settings are not valid.
pub fn open(settings: &Settings) -> Result<Playground, SettingsError> {
    let run = registry::entry(&settings.protocol)?.runner.open(settings).map_err(|error| settings.name_owner(error))?;
    Ok(Playground { settings: settings.clone(), timeline: Timeline::from(run) })
}

/// Checks settings without creating a cluster.
///
/// # Errors
///
/// As [`open`].
pub(crate) fn validate(settings: &Settings) -> Result<(), SettingsError> {
    registry::entry(&settings.protocol)?.runner.validate(settings).map_err(|error| settings.name_owner(error))
}

impl Playground {
    fn present(&self) -> &dyn AnyRun {
        &**self.timeline.present()
    }

    pub(crate) fn typed<P: Protocol>(&self) -> Option<&ObservedRun<P>> {
        (self.present() as &dyn Any).downcast_ref()
    }

    /// Advances to the next event. Returns false if nothing will ever happen.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub fn step(&mut self) -> Result<bool, Refused> {
        self.timeline.step()
    }

    /// Advances virtual time by `span` and returns the number of events. Stops early at the first violation.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub fn advance(&mut self, span: Span) -> Result<u64, Refused> {
        self.timeline.advance(span)
    }

    /// Advances to the next event if it is due by `until`; returns false otherwise.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub(crate) fn step_until(&mut self, until: Time) -> Result<bool, Refused> {
        self.timeline.step_until(until)
    }

    /// The present moment, in its shortest form.
    pub fn moment(&self) -> Moment {
        self.timeline.moment()
    }

    /// How many steps the run has had.
    pub(crate) fn steps(&self) -> u64 {
        self.timeline.present().steps()
    }

    /// What the last step did. Its cause and its disk writes are included only after [`Playground::record`].
    pub(crate) fn transition(&self) -> Transition {
        self.present().transition()
    }

    /// The rules of Raft that the last step has fired: for each its number, how many values follow, and the values.
    pub(crate) fn rules(&self) -> &[u64] {
        self.present().rules()
    }

    /// What an injected bug has made a node do in the last step.
    pub(crate) fn breach(&self) -> Option<crate::protocol::Breach> {
        self.present().breach()
    }

    /// The slots near the end of the log whose put or delete the store has refused.
    pub(crate) fn refused_slots(&self) -> &[u64] {
        self.present().refused()
    }

    /// The slots near the end of the logs that repeat the request of an earlier slot.
    pub(crate) fn retries(&self) -> Vec<Retry> {
        self.present().retries()
    }

    /// Advances to a later moment.
    ///
    /// # Errors
    ///
    /// If the moment has passed, or the run has no such moment.
    pub(crate) fn advance_to(&mut self, when: Moment) -> Result<(), Refused> {
        self.timeline.advance_to(when)
    }

    /// Applies a step that is given as a text: `crash n3`.
    ///
    /// # Errors
    ///
    /// If the text is not a step, or the step is not possible in the current state. Nothing changes then.
    pub fn apply(&mut self, text: &str) -> Result<(), Refused> {
        Ok(self.try_apply(text)?)
    }

    /// Like [`Playground::apply`].
    ///
    /// # Errors
    ///
    /// A [`Refusal`], which also has a kind and values.
    pub fn try_apply(&mut self, text: &str) -> Result<(), Refusal> {
        let (step, spelling) = self.parse_as_typed(text).map_err(Refusal::unreadable)?;
        self.try_apply_step(step)?;
        self.note_roles(&spelling);
        Ok(())
    }

    /// Call it after a step that was read from this text. If the text names a role, experiments can then repeat the
    /// step with the node that has the role in their copy.
    pub(crate) fn note_roles(&mut self, text: &str) {
        if text.split_whitespace().any(Roles::named_in) {
            self.timeline.note_role(text);
        }
    }

    pub(crate) fn try_apply_step(&mut self, step: Step) -> Result<(), Refusal> {
        self.timeline.try_apply(step)
    }

    /// Applies a step.
    ///
    /// # Errors
    ///
    /// If the step is not possible in the current state. Nothing changes then.
    pub(crate) fn apply_step(&mut self, step: Step) -> Result<(), Refused> {
        self.timeline.apply(step)
    }

    /// The state of the cluster for display. Shows the part of the logs that starts at `from_slot`, or else their ends.
    pub fn view(&self, from_slot: Option<u64>) -> View {
        View {
            timeline: TimelineStatus::of(&self.timeline),
            due: self.timeline.next_event_at(),
            ..self.present().view(from_slot, ShownMessages::InFlight, ShownKeys::All)
        }
    }

    /// Like [`Playground::view`], but without messages and without [`View::timeline`]. Fast enough to call after every
    /// event: thousands of messages can wait for a paused node.
    pub(crate) fn view_without_messages(&self, from_slot: Option<u64>) -> View {
        self.brief_view(from_slot, ShownKeys::All)
    }

    /// The same, but the stores may lack other keys than these.
    pub(crate) fn brief_view(&self, from_slot: Option<u64>, keys: ShownKeys<'_>) -> View {
        self.present().view(from_slot, ShownMessages::None, keys)
    }

    /// A view with messages, but without [`View::timeline`], whose stores may lack other keys than these.
    #[cfg(all(feature = "room", not(target_arch = "wasm32")))]
    pub(crate) fn view_with_keys(&self, keys: ShownKeys<'_>) -> View {
        self.present().view(None, ShownMessages::InFlight, keys)
    }

    /// Adds the details to a view of the present moment.
    #[cfg(any(feature = "cli", target_arch = "wasm32"))]
    pub(crate) fn with_details(&self, view: View) -> view::DetailedView {
        self.present().explain_source().with_details(view)
    }

    /// What is under way at the present moment. `shown` are some or all messages of its view, in the same order.
    #[cfg(any(feature = "room", target_arch = "wasm32"))]
    pub(crate) fn activity(&self, shown: &[view::MessageCard]) -> view::activity::ClusterActivity {
        self.present().activity(shown)
    }

    /// The events with a number above `since`; only the latest ones are kept.
    pub fn events(&self, since: u64) -> Vec<EventLine> {
        self.logged_events(since).into_iter().map(|event| event.line).collect()
    }

    /// Like [`Playground::events`], with the kind and the values of each event.
    pub fn logged_events(&self, since: u64) -> Vec<LoggedEvent> {
        self.present().events(since)
    }

    /// The content of a message.
    ///
    /// # Errors
    ///
    /// If no message with this id is in flight or was lost recently.
    pub(crate) fn message(&self, id: &str) -> Result<MessageDetails, Refused> {
        Ok(self.present().message(id.parse()?)?)
    }

    /// The settings with which the run was started.
    pub(crate) fn settings(&self) -> &Settings {
        &self.settings
    }

    /// The recorded steps up to this moment.
    pub fn script(&self) -> &[RecordedStep] {
        self.timeline.script()
    }

    /// From now on keeps every client request for [`Playground::requests`], and the details that
    /// [`Playground::transition`] and traces need.
    pub(crate) fn record(&mut self) {
        self.timeline.record(|present| present.record());
    }

    /// The state of each node, in order; none for a node that is down. None if the cluster runs another protocol.
    pub fn states<P: Protocol>(&self) -> Option<&[Option<P>]> {
        Some(self.typed::<P>()?.cluster().states())
    }

    /// Adds the last step to a trace for the TLA+ specification of Raft. Call it once at the start of a run that is
    /// recorded, and after every step.
    ///
    /// # Errors
    ///
    /// If the specification does not allow what happened, or the run is not one of Raft.
    #[cfg(not(target_arch = "wasm32"))]
    pub(crate) fn record_tla_step(&self, trace: &mut crate::playground::tla_trace::TlaTrace) -> Result<(), Refused> {
        match self.typed() {
            Some(run) => trace.record_step(run.cluster()),
            None => Err(Refused(format!(
                "cannot trace a run of {} against raft.tla: set protocol = \"raft\"",
                self.settings.protocol
            ))),
        }
    }

    /// Every client request since [`Playground::record`].
    pub(crate) fn requests(&self) -> Vec<&RequestRow> {
        self.present().requests()
    }

    /// The options that can be changed while the cluster runs, with their current values.
    pub(crate) fn options(&self) -> Vec<OptionCard> {
        self.present().options()
    }

    /// The names of the injected bugs that are on, see [`bugs`]; `none` if there are none.
    pub(crate) fn bug(&self) -> String {
        self.present().bug()
    }

    /// The metrics of each node up to this moment; see [`crate::metrics`].
    pub(crate) fn metrics(&self) -> Metrics {
        self.present().metrics()
    }

    /// Every invariant that is checked, with its result up to this moment.
    pub fn checks(&self) -> Vec<CheckCard> {
        self.present().checks()
    }

    /// How this invariant was broken up to this moment, for translations.
    pub(crate) fn violation_kind(&self, invariant: &str) -> Option<&ViolationKind> {
        self.present().violation_kind(invariant)
    }

    /// What the checks have left out up to this moment. Without a violation, a guarantee is known to hold only if it
    /// has no gap.
    pub fn gaps(&self) -> &[Gap] {
        self.present().gaps()
    }

    /// Why the current options do not guarantee linearizability; none if they do.
    pub(crate) fn why_not_linearizable(&self) -> Option<&'static str> {
        self.present().why_not_linearizable()
    }

    /// How many writes were acknowledged up to this moment, and how many of them are lost.
    #[cfg(any(test, target_arch = "wasm32"))]
    pub(crate) fn count_writes(&self) -> crate::check::WriteCount {
        self.present().count_writes()
    }

    /// A hash of everything that has happened so far. Equal runs have equal hashes on every platform.
    pub fn hash(&self) -> u64 {
        self.present().hash()
    }

    /// Starts to explore all schedules that can follow this moment; see [`crate::drive::explore`].
    ///
    /// # Errors
    ///
    /// If an invariant is violated already, or schedules cannot be explored from this state.
    pub(crate) fn explore(&self, bounds: Bounds, search: Search) -> Result<Box<dyn AnyExplorer>, Refused> {
        self.present().explore(bounds, search)
    }

    /// Checks whether the answers to clients since [`Playground::record`] are linearizable. `steps` limits the search
    /// for each key; see [`crate::check::linearizability`].
    pub(crate) fn check_linearizability(&self, steps: u64) -> LinearizabilityReport {
        client_history::check(self, steps).0
    }

    /// The command in a slot of a node's log, for the shrinker. Always `None` in a build without searches.
    pub(crate) fn command_in_slot(&self, node: NodeId, slot: u64) -> Option<Command> {
        self.present().command_in_slot(node, slot)
    }

    /// The clients with their commands and answers, of which a view has only the texts.
    pub(crate) fn clients(&self) -> &[crate::sim::Client] {
        self.present().clients()
    }

    /// When the last of the messages in flight arrives; none if there is none. Those that wait for a paused node have
    /// arrived.
    #[cfg(any(feature = "room", target_arch = "wasm32"))]
    pub(crate) fn last_arrival(&self) -> Option<Time> {
        self.present().last_arrival()
    }

    /// The steps that deliver all messages on these links, the oldest first; see
    /// [`Cluster::delivery_steps`](crate::sim::Cluster::delivery_steps).
    pub(crate) fn delivery_steps(&self, links: Links) -> Vec<Step> {
        self.present().delivery_steps(links)
    }

    /// The oldest message on a link, of this kind or of any.
    pub(crate) fn oldest_message(&self, from: Process, to: Process, kind: Option<&str>) -> Option<MessageId> {
        self.present().oldest_message(from, to, kind)
    }

    /// Parses a step. In the text `leader` and `follower` mean the nodes that have these roles now.
    ///
    /// # Errors
    ///
    /// If the text is not a step, or no node has the role.
    pub(crate) fn parse_step(&self, text: &str) -> Result<Step, Refused> {
        Ok(self.parse_as_typed(text)?.0)
    }

    /// Also returns the text as it was understood, without a comment and in the usual spelling.
    fn parse_as_typed(&self, text: &str) -> Result<(Step, String), String> {
        let read = |text: &str| {
            let names_role = text.split_whitespace().any(Roles::named_in);
            let roles = if names_role { self.brief_view(Some(1), ShownKeys::None).roles() } else { Roles::default() };
            let step = Step::read(text, &self.present().timers(), roles)?;
            self.check_switch(&step)?;
            Ok((step, text.to_string()))
        };
        let read_step = |part: &str| read_as_typed(part, Vec::new, read).ok().map(|(_, text)| text);
        read_as_typed(text, Vec::new, read).map_err(|why| match split_steps(text, &read_step) {
            Some(steps) => {
                format!("one step at a time: enter `{}` separately", steps.rest_with_client().unwrap_or(steps.rest))
            }
            None => why,
        })
    }

    /// Refuses `set pre_vote on`, so that it is respelled: a run records a switch only as `true` or `false`.
    fn check_switch(&self, step: &Step) -> Result<(), String> {
        let (Step::Set(name, value) | Step::SetOn(_, name, value)) = step else { return Ok(()) };
        let is_other_word = read_switch(value).is_some() && value.parse::<bool>().is_err();
        let is_switch = |option: &OptionCard| option.name == &**name && matches!(option.kind, Kind::Switch);
        if is_other_word && self.options().iter().any(is_switch) {
            return Err(format!("`{name} = {value}` is invalid: expected true or false"));
        }
        Ok(())
    }
}
