//! Lets tests call the private methods of public types, with `use raft_playground::internals::methods::*`.
//!
//! Rust can't re-export a method. But outside this crate, a call skips a private method and finds the trait's method of
//! the same name.

// Once a private method is gone, its namesake here would call itself.
#![deny(unconditional_recursion)]

use std::hash::Hash;
use std::sync::Arc;

use crate::check::RequestRow;
use crate::drive::explore::{Bounds, Search};
use crate::kv::{Command, Request};
use crate::metrics::Metrics;
use crate::playground::explain::Candidacy;
use crate::playground::settings::{Settings, SettingsError};
use crate::playground::timeline::{Moment, PlayedLine, Strip};
#[cfg(not(target_arch = "wasm32"))]
use crate::playground::tla_trace::TlaTrace;
use crate::playground::view::{Difference, MessageDetails, OptionCard, Transition, View};
use crate::playground::{AnyExplorer, Explanations, LinearizabilityReport, Playground};
use crate::protocol::view::Retry;
use crate::protocol::{FromSizes, Protocol};
use crate::raft::{Applied, Base, Entry, Log, Members, Session, Snapshot, StateMachine};
use crate::rng::StableHasher;
use crate::scenario::{
    Failure, GoalCard, Observer, ReplayCheck, Run, Scenario, ScriptPosition, SeekTarget, StepOutcome, Story,
};
use crate::sim::{Links, Refused, Roles, Setup, Step};
use crate::types::{ClientId, LogIndex, MessageId, NodeSet, Process, Span, Term, Text, Time};

/// Declares each trait, and implements it by calling the type's own methods. Generic parameters go in square brackets.
macro_rules! expose {
    ($(trait $name:ident for $owner:ty {$(
        $(#[$condition:meta])?
        fn $method:ident $([$($generics:tt)+])? ($($argument:ident: $type:ty),*) $(-> $result:ty)?;
    )+})+) => {$(
        pub trait $name: Sized {$(
            $(#[$condition])?
            fn $method $(<$($generics)+>)? ($($argument: $type),*) $(-> $result)?;
        )+}

        impl $name for $owner {$(
            $(#[$condition])?
            fn $method $(<$($generics)+>)? ($($argument: $type),*) $(-> $result)? {
                Self::$method($($argument),*)
            }
        )+}
    )+};
}

expose! {
    trait CommandMethods for Command {
        fn key(self: &Self) -> Option<&Text>;
        fn read(words: &[&str]) -> Result<Command, String>;
        fn value(self: &Self) -> Option<&Text>;
    }

    trait EntryMethods for Entry {
        fn bytes(self: &Self) -> u64;
        fn command(term: Term, request: Arc<Request>, session: Option<Span>, time: Span) -> Self;
        fn digest(self: &Self) -> u64;
        fn members(self: &Self) -> Option<&Members>;
        fn plain(term: Term, request: Arc<Request>) -> Self;
        fn request(self: &Self) -> Option<&Arc<Request>>;
    }

    trait LogMethods for Log {
        fn base(self: &Self) -> Base;
        fn get(self: &Self, index: LogIndex) -> Option<&Entry>;
        fn last_index(self: &Self) -> LogIndex;
    }

    trait MembersMethods for Members {
        fn first(count: u8) -> Self;
        fn is_joint(self: &Self) -> bool;
        fn joint_with(self: &Self, voters: NodeSet, learners: NodeSet, stays: bool) -> Self;
    }

    trait PlaygroundMethods for Playground {
        fn advance_to(self: &mut Self, when: Moment) -> Result<(), Refused>;
        fn apply_step(self: &mut Self, step: Step) -> Result<(), Refused>;
        fn bug(self: &Self) -> String;
        fn candidacies(self: &Self) -> Vec<Candidacy>;
        fn check_linearizability(self: &Self, steps: u64) -> LinearizabilityReport;
        fn compare(self: &Self, left: u32, right: u32) -> Result<Difference, Refused>;
        fn current_branch(self: &Self) -> u32;
        fn delete(self: &mut Self, id: u32) -> Result<(), Refused>;
        fn delivery_steps(self: &Self, links: Links) -> Vec<Step>;
        fn end(self: &Self) -> (u64, Time);
        fn exact_moment(self: &Self) -> Moment;
        fn explanations(self: &Self) -> Result<Explanations<'_>, Refused>;
        fn explore(self: &Self, bounds: Bounds, search: Search) -> Result<Box<dyn AnyExplorer>, Refused>;
        fn has_violation(self: &Self) -> bool;
        fn is_live(self: &Self) -> bool;
        fn message(self: &Self, id: &str) -> Result<MessageDetails, Refused>;
        fn metrics(self: &Self) -> Metrics;
        fn oldest_message(self: &Self, from: Process, to: Process, kind: Option<&str>) -> Option<MessageId>;
        fn options(self: &Self) -> Vec<OptionCard>;
        fn parse_step(self: &Self, text: &str) -> Result<Step, Refused>;
        fn played_lines(self: &Self) -> &[PlayedLine];
        fn previous_key_event(self: &Self) -> Option<u64>;
        fn record(self: &mut Self);
        #[cfg(not(target_arch = "wasm32"))]
        fn record_tla_step(self: &Self, trace: &mut TlaTrace) -> Result<(), Refused>;
        fn rename(self: &mut Self, id: u32, name: &str) -> Result<(), Refused>;
        fn requests(self: &Self) -> Vec<&RequestRow>;
        fn retries(self: &Self) -> Vec<Retry>;
        fn rewind_to(self: &mut Self, when: Moment) -> Result<(), Refused>;
        fn rules(self: &Self) -> &[u64];
        fn seek(self: &mut Self, steps: u64) -> Result<(), Refused>;
        fn seek_moment(self: &mut Self, when: Moment) -> Result<(), Refused>;
        fn settings(self: &Self) -> &Settings;
        fn step_until(self: &mut Self, until: Time) -> Result<bool, Refused>;
        fn steps(self: &Self) -> u64;
        fn strip(self: &Self, places: u32) -> Strip;
        fn transition(self: &Self) -> Transition;
        fn view_without_messages(self: &Self, from_slot: Option<u64>) -> View;
    }

    trait RunMethods for Run {
        fn advance(self: &mut Self, span: Span) -> Result<u64, Refused>;
        fn cancel_seek(self: &mut Self) -> Result<(), Refused>;
        fn continue_seek(self: &mut Self, max_events: u64) -> Result<Option<bool>, Refused>;
        fn failure(self: &Self) -> Option<&Failure>;
        fn goal(self: &Self) -> Option<GoalCard>;
        fn import_branch(self: &mut Self, scenario: &Scenario, name: &str) -> Result<(), Refused>;
        fn import_run(self: &mut Self, other: Run, name: &str) -> Result<(), Refused>;
        fn into_cluster(self: Self) -> Playground;
        fn open(self: &mut Self) -> Result<(), Refused>;
        fn record(self: &mut Self);
        fn replay_check(self: &Self) -> Option<ReplayCheck>;
        fn restart_goal(self: &mut Self) -> Result<(), Refused>;
        fn script_position(self: &Self) -> ScriptPosition;
        fn seek_to(self: &mut Self, target: SeekTarget) -> Result<bool, Refused>;
        fn show_solution(self: &mut Self) -> Result<(), Refused>;
        fn start_seek(self: &mut Self, target: SeekTarget);
        fn step(self: &mut Self) -> bool;
        fn step_until(self: &mut Self, until: Time, observer: Observer<'_>) -> Result<StepOutcome, Failure>;
        fn story(self: &Self) -> Story;
    }

    trait SettingsMethods for Settings {
        fn chosen(self: &Self, name: &str) -> Option<u64>;
        fn pairs(self: &Self) -> Vec<(&'static str, String)>;
        fn setup[P: Protocol<Config: FromSizes>](self: &Self) -> Result<Setup<P>, SettingsError>;
    }

    trait SnapshotMethods for Snapshot {
        fn new(base: Base, members: Members, data: Arc<[u8]>) -> Self;
    }

    trait StableHasherMethods for StableHasher {
        fn of[T: Hash + ?Sized](value: &T) -> u64;
    }

    trait StateMachineMethods for StateMachine {
        fn apply_once(self: &mut Self, request: &Request, time: Span, timeout: Span) -> Applied;
        fn encode(self: &Self) -> Arc<[u8]>;
        fn session(self: &Self, client: ClientId) -> Option<&Session>;
    }

    trait ViewMethods for View {
        fn roles(self: &Self) -> Roles;
    }
}
