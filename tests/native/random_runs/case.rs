//! A run with the list of what was done to it, so that a panic can be repeated and shrunk.

use std::panic::{AssertUnwindSafe, catch_unwind};

use raft_playground::internals::check::NO_PANIC;
use raft_playground::internals::methods::*;
use raft_playground::playground::settings::Settings;
use raft_playground::playground::view::View;
use raft_playground::playground::{Playground, open};
use raft_playground::scenario::Scenario;

/// Something that a user does. The cluster may refuse it.
#[derive(Clone, Debug)]
pub(super) enum Action {
    Step(String),
    Events(usize),
    /// Travels back by so many steps.
    GoBack(u64),
    /// Builds what the web app shows, with the logs from this slot on.
    Show(Option<u64>),
    AskForFacts(Vec<String>),
    /// Also tries an election for each node.
    AskWithExperiments(String),
}

/// The text of a panic.
pub(super) struct Panic(String);

impl Panic {
    /// The text without its numbers, which differ between runs that have the same bug.
    pub(super) fn kind(&self) -> String {
        self.0.replace(|c: char| c.is_ascii_digit(), "")
    }
}

pub(super) struct Case {
    cluster: Playground,
    actions: Vec<Action>,
}

impl Case {
    pub(super) fn new(settings: Settings) -> Case {
        let opened = catch(|| open(&settings).expect("the settings are valid"));
        let mut cluster = opened.unwrap_or_else(|Panic(text)| panic!("{text}\n{settings}{}", settings.environment));
        cluster.record();
        Case { cluster, actions: Vec::new() }
    }

    pub(super) fn cluster(&self) -> &Playground {
        &self.cluster
    }

    pub(super) fn view(&self) -> Result<View, Panic> {
        catch(|| self.cluster.view(None))
    }

    pub(super) fn perform(&mut self, action: Action) -> Result<(), Panic> {
        self.actions.push(action.clone());
        catch(|| {
            perform(&mut self.cluster, &action);
            assert_no_node_panicked(&self.cluster);
        })
    }

    /// Removes the actions that the panic does not need, and returns the rest as a scenario.
    pub(super) fn shrink_and_report(mut self, panic: &Panic) -> String {
        for length in [32, 8, 3, 2, 1, 1] {
            for start in (0..self.actions.len()).step_by(length).rev() {
                let kept = self.actions.iter().take(start).chain(self.actions.iter().skip(start + length));
                let mut shorter = Case::new(self.cluster.settings().clone());
                let result = kept.cloned().try_for_each(|action| shorter.perform(action));
                if result.is_err_and(|other| other.kind() == panic.kind()) {
                    self = shorter;
                }
            }
        }
        format!("{}\nlast action: {:?}\n{}", panic.0, self.actions.last(), Scenario::from_run(&self.cluster))
    }
}

fn catch<T>(call: impl FnOnce() -> T) -> Result<T, Panic> {
    catch_unwind(AssertUnwindSafe(call)).map_err(|payload| {
        let text = payload.downcast_ref::<String>().map(String::as_str).or(payload.downcast_ref::<&str>().copied());
        Panic(text.unwrap_or("no message").to_string())
    })
}

/// In most protocols the simulation catches a node's panic, and reports it as one violation among others.
pub(super) fn assert_no_node_panicked(cluster: &Playground) {
    let check = cluster.checks().into_iter().find(|check| check.invariant == NO_PANIC);
    if let Some(violation) = check.and_then(|check| check.violation) {
        panic!("{}", violation.text);
    }
}

fn perform(cluster: &mut Playground, action: &Action) {
    match action {
        Action::Step(text) => {
            let _ = cluster.apply(text);
        }
        Action::Events(count) => {
            for _ in 0..*count {
                cluster.step().expect("an event that is due is possible");
            }
        }
        Action::GoBack(steps) => cluster.seek(cluster.steps().saturating_sub(*steps)).expect("the past replays"),
        Action::Show(from_slot) => show(cluster, *from_slot),
        Action::AskForFacts(questions) => {
            let explanations = cluster.explanations().expect("the past replays");
            for question in questions {
                let _ = explanations.facts(question);
            }
        }
        Action::AskWithExperiments(question) => {
            let _ = cluster.explain(question);
            cluster.candidacies();
        }
    }
}

fn show(cluster: &Playground, from_slot: Option<u64>) {
    let view = cluster.view(from_slot);
    for message in view.messages.iter().take(10) {
        let _ = cluster.message(&message.id.to_string());
    }
    cluster.logged_events(view.event_count.saturating_sub(100));
    cluster.transition();
    cluster.retries();
    cluster.options();
    cluster.metrics();
    cluster.branches();
    cluster.strip(50);
    cluster.check_linearizability(1_000);
}
