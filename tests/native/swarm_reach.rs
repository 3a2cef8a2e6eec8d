//! What the swarm of the command line reaches. A swarm without a failure proves nothing about code that it never runs.

use std::collections::BTreeSet;
use std::fmt::Debug;

use raft_playground::internals::methods::*;
use raft_playground::internals::search::SwarmConfig;
use raft_playground::internals::sim::Step;
use raft_playground::playground::{Playground, open};
use raft_playground::protocol::Protocol;
use raft_playground::raft::{Config, Raft};
use raft_playground::types::Span;

use crate::common::settings::settings;
use crate::common::sources::{is_name_char, without_comments_and_strings};

const SEEDS: u64 = 80;
const FAULTS: Span = Span::secs(10);

const UNSAFE: &str = "it breaks guarantees on purpose; an injected bug stands for it";
const INVALID: &str = "no correct node sends an invalid message";
const OLD_RULE: &str = "without this rule, which is off only in stored runs, a cluster need not recover";

/// What the swarm does not reach, and why.
const EXCEPTIONS: &[(&str, &str)] = &[
    ("step Until", "time passes between the steps"),
    ("command ForceNewCluster", "it loses committed entries on purpose"),
    ("option joint", UNSAFE),
    ("option own_term_first", UNSAFE),
    ("option own_term_only", UNSAFE),
    ("option keep_vote", UNSAFE),
    ("option ignore_old_refusals", UNSAFE),
    ("option ignore_old_acks", UNSAFE),
    ("option priority_yields", OLD_RULE),
    ("option tell_removed", OLD_RULE),
    ("option ignore_removed", OLD_RULE),
    ("option timer_limits", "it only decides which settings are refused"),
    ("option extra_noops", "the random histories of src/scenario/log_history/tests.rs use it"),
    ("event admin-command-refused", "the simulation refuses such a command before the node gets it"),
    ("event invalid-message", INVALID),
    ("event seed-set", "each run of the swarm has a seed of its own already"),
    ("event note", "only other protocols have it"),
    ("event request-failed", "only Multi-Paxos gives up a request"),
    ("event panicked", "it would be a failure"),
    ("event violation", "it would be a failure"),
    ("rule Invalid", INVALID),
];

/// The variants of an enum, in order.
fn variants(source: &str, name: &str) -> Vec<String> {
    names_in_block(source, &format!("enum {name} {{"))
}

/// The first name in each line of the block that begins with `opening`.
fn names_in_block(source: &str, opening: &str) -> Vec<String> {
    let code = without_comments_and_strings(source);
    let (_, rest) = code.split_once(opening).expect("the block is there");
    let lines = rest.lines().take_while(|line| *line != "}").filter_map(|line| line.strip_prefix("    "));
    let names = lines.filter_map(|line| line.split(|c| !is_name_char(c)).next());
    names.filter(|name| !name.is_empty()).map(String::from).collect()
}

fn variant(value: &impl Debug) -> String {
    format!("{value:?}").chars().take_while(|c| is_name_char(*c)).collect()
}

fn rules() -> Vec<String> {
    names_in_block(include_str!("../../src/raft/fired.rs"), "\nrules! {")
}

/// The kinds of events that a Raft cluster can have. `kinds.rs` keeps their list complete.
fn events() -> Vec<String> {
    let documented = crate::kinds::documented_kinds("events").into_iter();
    documented.filter(|item| item.heading != "Multi-Paxos events").map(|item| item.kind.to_string()).collect()
}

/// All that a swarm could reach.
fn everything() -> BTreeSet<String> {
    let steps = include_str!("../../src/sim/step.rs");
    let groups = [
        ("step", variants(steps, "Step")),
        ("disk", variants(steps, "DiskOp")),
        ("link", variants(include_str!("../../src/sim/links.rs"), "Rule")),
        ("command", variants(include_str!("../../src/protocol/input.rs"), "AdminCommand")),
        ("option", Raft::options().iter().map(|option| option.name.to_string()).collect()),
        ("event", events()),
        ("rule", rules()),
    ];
    groups.iter().flat_map(|(group, names)| names.iter().map(move |name| format!("{group} {name}"))).collect()
}

#[derive(Default)]
struct Reached {
    names: BTreeSet<String>,
    events: BTreeSet<&'static str>,
    rules: BTreeSet<u64>,
    /// The number of the last event of the present run.
    last_event: u64,
}

impl Reached {
    /// An option counts if it has another value than by default.
    fn add_option(&mut self, name: &str, value: &str) {
        if Raft::options().iter().any(|option| option.name == name && (option.get)(&Config::new(3)) != value) {
            self.names.insert(format!("option {name}"));
        }
    }

    /// A step of a fault, which has taken effect.
    fn add_step(&mut self, step: &Step) {
        self.names.insert(format!("step {}", variant(step)));
        match step {
            Step::ChangeDisk(_, op) => self.names.extend([format!("disk {}", variant(op))]),
            Step::Rule(_, rule) => self.names.extend([format!("link {}", variant(rule))]),
            Step::AdminCommand(_, command) => self.names.extend([format!("command {}", variant(command))]),
            Step::Set(name, value) | Step::SetOn(_, name, value) => self.add_option(name, value),
            _ => {}
        }
    }

    /// The events and rules of the last step.
    fn add_effects(&mut self, cluster: &Playground) {
        for event in cluster.logged_events(self.last_event) {
            self.events.insert(event.kind);
            self.last_event = event.line.number;
        }
        let mut rest = cluster.rules();
        while let [rule, count, values @ ..] = rest {
            self.rules.insert(*rule);
            rest = &values[usize::try_from(*count).expect("a few values")..];
        }
    }

    /// Runs a seed, and replays its faults in a cluster that can be watched.
    fn add_seed(&mut self, config: &SwarmConfig, seed: u64) {
        let mut run = config.start_aimed(seed).expect("valid settings");
        let passed = run.advance(u64::MAX).expect("the run ends");
        let passed = passed.unwrap_or_else(|failed| panic!("seed {seed}: {}", failed.failure));
        let (settings, taken) = run.taken();
        settings.options.iter().for_each(|(name, value)| self.add_option(name, value));
        let mut cluster = open(settings).expect("valid settings");
        self.last_event = 0;
        for taken in taken {
            while cluster.step_until(taken.at).expect("a step of the schedule") {
                self.add_effects(&cluster);
            }
            cluster.advance_to(taken.at.into()).expect("no event is due");
            cluster.apply_step(taken.step.clone()).expect("the step was possible");
            self.add_step(&taken.step);
            self.add_effects(&cluster);
        }
        while cluster.steps() < passed.steps && cluster.step().expect("a step of the schedule") {}
        assert_eq!(cluster.hash(), passed.hash, "seed {seed} replays differently");
    }

    fn into_names(mut self) -> BTreeSet<String> {
        let rules = (0..).zip(rules()).filter(|(number, _)| self.rules.contains(number));
        self.names.extend(rules.map(|(_, name)| format!("rule {name}")));
        self.names.extend(self.events.iter().map(|kind| format!("event {kind}")));
        self.names
    }
}

#[test]
fn the_swarm_reaches_every_step_option_event_and_rule_but_the_exceptions() {
    let config = SwarmConfig { settings: settings(""), span: FAULTS, invariant: None, randomize: true };
    let mut reached = Reached::default();
    (1..=SEEDS).for_each(|seed| reached.add_seed(&config, seed));
    let (reached, everything) = (reached.into_names(), everything());
    let exceptions: BTreeSet<String> = EXCEPTIONS.iter().map(|(name, _)| name.to_string()).collect();
    let missed = &everything - &reached;
    assert_eq!(&reached - &everything, BTreeSet::new(), "the lists of this test lack these");
    assert_eq!(&missed - &exceptions, BTreeSet::new(), "draw a fault that reaches these, or give the reason");
    assert_eq!(&exceptions - &missed, BTreeSet::new(), "these are no exceptions");
}
