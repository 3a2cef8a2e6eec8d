//! A cluster that runs next to the model, with random actions.

use proptest::prelude::*;
use raft_playground::internals::methods::*;
use raft_playground::internals::playground::timeline::{ObservedRun, Timeline};
use raft_playground::internals::scenario::{Line, ScriptAction, Wait};
use raft_playground::internals::sim::Step;
use raft_playground::playground::settings::Settings;
use raft_playground::protocol::view::Window;
use raft_playground::protocol::{Protocol, TimerName};
use raft_playground::raft::{Raft, Timer};
use raft_playground::scenario::Scenario;
use raft_playground::types::Span;

use crate::common;
use crate::raft_model::model::Model;

/// Something that a random run does.
#[derive(Clone, Debug)]
pub(crate) enum Action {
    /// Applies a step, such as `crash n1`, if it is possible now.
    Step(String),
    /// Applies a step to a message in flight: the verb, and a number that selects the message.
    Message(&'static str, usize),
    /// Runs this many events of the schedule.
    Events(u8),
    /// Runs the cluster for this many milliseconds.
    Advance(u16),
}

/// Steps of clients, operators, machines and links. Clocks drift by less than leases allow for.
fn steps() -> impl Strategy<Value = String> {
    prop_oneof![
        10 => "put c[1-3] [ab] [1-9]( to n[1-5])?",
        6 => "delete c[1-3] [ab]( to n[1-5])?",
        8 => "get c[1-3] [ab]( to n[1-5])? by (log|index|lease|follower|local)",
        6 => "(crash|restart|tear|pause|resume|isolate|timeout|flush) n[1-6]",
        2 => "timeout n[1-5] heartbeat",
        3 => "(cut|heal) n[1-5](->|--)n[1-5]",
        2 => "partition n1 n[2-5]",
        6 => "(heal|resume|align|spread)",
        2 => "(latency|disk) (all|n[1-5]) (0ms|0ms\\.\\.40ms|5ms)",
        2 => "(loss|duplication|reordering) all (0|10|40)%",
        1 => "drift n[1-5] (-4%|\\+4%|0%)",
        3 => "tell n[1-5] (campaign|forget|compact|leave)",
        3 => "tell n[1-5] (transfer|add|remove|learn) n[1-5]",
        1 => "tell n[1-5] members n[1-2] n3 n[4-5]( learners n6)?( stay)?",
        1 => "start n[4-6]",
    ]
}

/// Changes of options. Sessions never expire, because the model remembers them forever.
fn option_changes() -> impl Strategy<Value = String> {
    let mut options: Vec<(&str, &str)> = Raft::FUZZED_OPTIONS.to_vec();
    options.retain(|(name, _)| *name != "session_timeout");
    options.extend([("noop", "false"), ("reads", "lease")]);
    proptest::sample::select(options).prop_map(|(name, value)| format!("set {name} {value}"))
}

/// All kinds of actions.
pub(crate) fn actions() -> impl Strategy<Value = Vec<Action>> {
    let message = (proptest::sample::select(vec!["deliver", "drop", "duplicate", "delay"]), 0..64usize);
    let action = prop_oneof![
        12 => steps().prop_map(Action::Step),
        2 => option_changes().prop_map(Action::Step),
        3 => message.prop_map(|(verb, position)| Action::Message(verb, position)),
        6 => (1..60u8).prop_map(Action::Events),
        6 => (1..600u16).prop_map(Action::Advance),
    ];
    proptest::collection::vec(action, 1..150)
}

/// Only elections, crashes and cut links, in a cluster of three nodes.
pub(crate) fn elections_and_crashes() -> impl Strategy<Value = Vec<Action>> {
    let step = prop_oneof!["timeout n[1-3]", "(crash|restart) n[1-3]", "(cut|heal) n[1-3]--n[1-3]"];
    let action = prop_oneof![3 => step.prop_map(Action::Step), 1 => (1..6u8).prop_map(Action::Events)];
    proptest::collection::vec(action, 1..30)
}

/// A cluster and its model.
pub(crate) struct ModelRun {
    settings: Settings,
    run: Timeline<ObservedRun<Raft>>,
    pub(crate) model: Model,
}

impl ModelRun {
    /// Starts a cluster. `settings` are separated by spaces: `num_nodes=3 keep_vote=false`.
    pub(crate) fn new(seed: u64, settings: &str) -> ModelRun {
        let settings = common::settings::settings(&format!("seed={seed} {settings}"));
        let run = Timeline::new(settings.setup::<Raft>().expect("valid settings"));
        ModelRun { settings, run, model: Model::default() }
    }

    /// Compares the events of the last step with the model.
    fn check_events(&mut self) -> Result<(), String> {
        self.run.cluster().events().iter().try_for_each(|event| self.model.observe(event))
    }

    /// Applies a step. Ignores it if it is not possible now.
    pub(crate) fn apply(&mut self, text: &str) -> Result<(), String> {
        let timers: Vec<&str> = Timer::ALL.iter().map(|timer| timer.name()).collect();
        let step = Step::parse(text, &timers).ok();
        if step.is_some_and(|step| self.run.apply(step).is_ok()) { self.check_events() } else { Ok(()) }
    }

    /// Runs the cluster for this long.
    pub(crate) fn advance(&mut self, millis: u64) -> Result<(), String> {
        let until = self.run.cluster().now() + Span::millis(millis);
        while self.run.step_until(until).expect("a scheduled step is possible") {
            self.check_events()?;
        }
        self.run.advance(until.since(self.run.cluster().now())).expect("no event is due");
        Ok(())
    }

    fn perform(&mut self, action: &Action) -> Result<(), String> {
        match action {
            Action::Step(text) => self.apply(text),
            Action::Advance(millis) => self.advance(u64::from(*millis)),
            Action::Events(count) => (0..*count).try_for_each(|_| {
                self.run.step().expect("a scheduled step is possible");
                self.check_events()
            }),
            Action::Message(verb, position) => {
                let ids: Vec<_> = self.run.cluster().network().flights().map(|flight| flight.id).collect();
                let span = if *verb == "delay" { " 500ms" } else { "" };
                ids.get(position % ids.len().max(1)).map_or(Ok(()), |id| self.apply(&format!("{verb} {id}{span}")))
            }
        }
    }

    /// Ends all faults, gives the cluster time to recover, and compares the stores of all nodes with the model. This
    /// finds lost writes.
    fn recover_and_compare(&mut self) -> Result<(), String> {
        for text in ["heal", "resume", "loss all 0%", "duplication all 0%", "reordering all 0%", "disk all 0ms"] {
            self.apply(text)?;
        }
        for (name, value) in Raft::RECOVERY_OPTIONS {
            self.apply(&format!("set {name} {value}"))?;
        }
        self.advance(2_000)?;
        ["put c1 z 1", "get c2 a by index", "get c3 b by log"].into_iter().try_for_each(|text| self.apply(text))?;
        self.advance(1_000)?;
        let cluster = self.run.cluster();
        for state in cluster.states().iter().flatten() {
            let view = state.observe(cluster.config(), Window { from: 1, count: 0 });
            let (store, expected) = (view.store.unwrap_or_default(), self.model.expected_store(view.applied));
            if *store != *expected {
                let applied = view.applied;
                return Err(format!("after {applied} entries, a node has the store {store:?}: expected {expected:?}"));
            }
        }
        Ok(())
    }

    /// A scenario file that repeats the run.
    fn scenario(&self, why: &str) -> Scenario {
        let line = |when, step| Line { wait: Some(Wait::At(when)), action: Some(ScriptAction::Step(step)) };
        Scenario {
            title: "The model and the cluster disagree".to_string(),
            story: why.to_string(),
            settings: self.settings.clone(),
            length: Some(self.run.moment()),
            script: self.run.script().iter().map(|recorded| line(recorded.when, recorded.step.clone())).collect(),
            hash: Some(self.run.cluster().trace_hash()),
            ..Scenario::default()
        }
    }
}

/// Performs all actions. The error is a scenario in which the cluster contradicts the model.
pub(crate) fn run(seed: u64, settings: &str, actions: &[Action]) -> Result<ModelRun, Box<Scenario>> {
    let mut run = ModelRun::new(seed, settings);
    let result = actions.iter().try_for_each(|action| run.perform(action)).and_then(|()| run.recover_and_compare());
    match result {
        Ok(()) => Ok(run),
        Err(why) => Err(Box::new(run.scenario(&why))),
    }
}

/// The text for a failed test: the scenario file, and how to run it.
pub(crate) fn report(scenario: &Scenario) -> String {
    let seed = scenario.settings.seed;
    format!("{}\n{scenario}\nsave this as FILE; then: raft-playground run FILE (seed {seed})", scenario.story)
}
