//! Random steps and texts: a printed step parses to the same step, no text makes a parser panic, safe steps break no
//! invariant, and a refused step changes nothing. `random_runs` searches for panics in clusters.

use std::fmt::{Debug, Display};
use std::str::FromStr;

use proptest::prelude::*;
use raft_playground::internals::check::NO_PANIC;
use raft_playground::internals::raft::OPTIONS;
use raft_playground::internals::sim::{DiskOp, Step};
use raft_playground::kv::Read;
use raft_playground::playground::Playground;
use raft_playground::playground::view::View;
use raft_playground::protocol::AdminCommand;
use raft_playground::rng::Ratio;
use raft_playground::scenario::Scenario;
use raft_playground::sim::Drift;
use raft_playground::types::{ClientId, MessageId, NodeId, Process, Span, Spread, Time};

use crate::common::any_step::{TIMERS, any_step};
use crate::common::clusters::{cluster, protocols};
use crate::common::seeded::seeded;

// ------------------------------------------------------------------------------------------------ texts

/// Texts that look like steps: the words of steps in any order.
fn almost_step() -> impl Strategy<Value = String> {
    let word = prop_oneof![
        "(until|deliver|drop|delay|timeout|crash|partition|cut|heal|loss|latency|drift|disk|put|get|traffic|resume)",
        "(n[0-9]{1,3}|c[0-9]|all|to|on|\\||->|--|n1->n2#[0-9]{0,11}\\.?[0-9]{0,4}|n1--c1)",
        "[+-]?[0-9]{0,22}\\.?[0-9]{0,22}(us|ms|s|%|)(\\.\\.)?[0-9]{0,21}(us|ms|s|%|)",
        ".{0,8}",
    ];
    proptest::collection::vec(word, 0..6).prop_map(|words| words.join(" "))
}

/// Parses a text. If it is valid, the value must print as a text that parses to the same value.
fn check_parse<T: FromStr<Err = String> + Display + PartialEq + Debug>(text: &str) -> Result<(), TestCaseError> {
    match text.parse::<T>() {
        Ok(value) => prop_assert_eq!(value.to_string().parse::<T>(), Ok(value)),
        Err(why) => prop_assert!(why.contains("expected") || why.contains("neither"), "not a helpful error: {}", why),
    }
    Ok(())
}

fn check_all_parsers(text: &str) -> Result<(), TestCaseError> {
    check_parse::<Span>(text)?;
    check_parse::<Time>(text)?;
    check_parse::<Spread>(text)?;
    check_parse::<Ratio>(text)?;
    check_parse::<Drift>(text)?;
    check_parse::<MessageId>(text)?;
    check_parse::<NodeId>(text)?;
    check_parse::<ClientId>(text)?;
    check_parse::<Process>(text)?;
    match Step::parse(text, TIMERS) {
        Ok(step) => prop_assert_eq!(Step::parse(&step.to_string(), TIMERS), Ok(step)),
        Err(why) => prop_assert!(!why.is_empty()),
    }
    // For a protocol without timers.
    let _ = Step::parse(text, &[]);
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..seeded(1_000) })]

    #[test]
    fn a_printed_step_parses_to_the_same_step(step in any_step()) {
        prop_assert_eq!(Step::parse(&step.to_string(), TIMERS), Ok(step));
    }

    #[test]
    fn no_text_makes_a_parser_panic(text in any::<String>()) {
        check_all_parsers(&text)?;
    }

    #[test]
    fn no_text_that_looks_like_a_step_makes_a_parser_panic(text in almost_step()) {
        check_all_parsers(&text)?;
        for word in text.split(' ') {
            check_all_parsers(word)?;
        }
    }
}

// ------------------------------------------------------------------------------------------------ clusters

/// Something that happens to a cluster.
#[derive(Clone, Debug)]
enum Action {
    /// A step that is often impossible.
    Step(Step),
    /// A step that is often possible.
    Text(String),
    /// `deliver`, `drop`, `duplicate` or `delay`, and the index of a message in flight.
    Message(&'static str, usize),
    /// This many events.
    Events(u8),
}

fn actions() -> impl Strategy<Value = Vec<Action>> {
    let text = prop_oneof![
        "(crash|restart|pause|resume|isolate|timeout|flush) n[1-5]",
        "(cut|heal) n[1-5](->|--)n[1-5]",
        "(latency|disk) (all|n[1-5]) (0ms|1000000s)",
        "latency all (0ms|999999s)\\.\\.1000000s",
        "(loss|duplication|reordering) all (0|50|100)%",
        "drift n[1-5] (-50|\\+50|0)%",
        "(put|get) c[1-3] [a-c] v( to n[1-5])?",
        "(align|spread|heal|resume|traffic on|traffic off|wake c[1-3])",
        "partition n1 n[2-5]",
        "(wipe|backup|restore) n[1-5]",
        "tell n[1-5] (cancel|force-new-cluster|remove n[1-5]|add n[1-5])",
        "set (pre_vote|withhold_votes|check_quorum) (true|false) n[1-5]",
    ];
    let verb = prop::sample::select(vec!["deliver", "drop", "duplicate", "delay"]);
    let action = prop_oneof![
        2 => any_step().prop_map(Action::Step),
        6 => text.prop_map(Action::Text),
        2 => (verb, 0..64usize).prop_map(|(verb, index)| Action::Message(verb, index)),
        4 => (1..60u8).prop_map(Action::Events),
    ];
    proptest::collection::vec(action, 1..50)
}

/// Whether invariants may break after this step. It changes a safety option, loses data on a disk, forces new members,
/// or reads without a majority.
fn is_unsafe(step: &Step) -> bool {
    match step {
        // Leases need clocks that drift only a little, and steps can change clocks a lot.
        Step::Request { read, .. } => matches!(read, Some(Read::Local | Read::Lease)),
        Step::ChangeDisk(_, op) => *op != DiskOp::Backup,
        Step::AdminCommand(_, command) => matches!(command, AdminCommand::ForceNewCluster),
        Step::Set(name, _) | Step::SetOn(_, name, _) => {
            let is_safety_option = OPTIONS.iter().any(|option| option.safety && option.name == &**name);
            is_safety_option || ["reads", "drift_bound"].contains(&&**name)
        }
        _ => false,
    }
}

/// Applies a step if it is possible. A refused step must not change the view.
fn try_apply(cluster: &mut Playground, step: &str) -> Result<(), TestCaseError> {
    let before = cluster.view(Some(1));
    if let Err(why) = cluster.apply(step) {
        prop_assert!(!why.0.is_empty());
        prop_assert_eq!(cluster.view(Some(1)), before, "`{}` was refused: {}", step, why);
    }
    Ok(())
}

proptest! {
    #![proptest_config(ProptestConfig { failure_persistence: None, ..seeded(1_000) })]

    #[test]
    fn no_step_makes_a_cluster_panic_and_a_refused_step_changes_nothing(
        seed in 0..1_000u64,
        protocol in prop::sample::select(protocols()),
        actions in actions(),
    ) {
        let mut cluster = cluster(&format!("protocol={protocol} seed={seed}"));
        let mut is_safe = true;
        for action in actions {
            match action {
                Action::Step(step) => {
                    is_safe &= !is_unsafe(&step);
                    try_apply(&mut cluster, &step.to_string())?;
                }
                Action::Text(text) => {
                    is_safe &= !Step::parse(&text, TIMERS).is_ok_and(|step| is_unsafe(&step));
                    try_apply(&mut cluster, &text)?;
                }
                Action::Message(verb, index) => {
                    let messages = cluster.view(Some(1)).messages;
                    let span = if verb == "delay" { " 1000000s" } else { "" };
                    if let Some(message) = messages.get(index % messages.len().max(1)) {
                        try_apply(&mut cluster, &format!("{verb} {}{span}", message.id))?;
                    }
                }
                Action::Events(count) => {
                    for _ in 0..count {
                        cluster.step().expect("an event that is due is possible");
                    }
                }
            }
            let View { violation, broken, .. } = cluster.view(Some(1));
            prop_assert!(!broken.contains(&NO_PANIC), "{}", Scenario::from_run(&cluster));
            prop_assert!(violation.is_none() || !is_safe, "{:?}\n{}", violation, Scenario::from_run(&cluster));
        }
    }
}
