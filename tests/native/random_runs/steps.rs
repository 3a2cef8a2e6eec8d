//! Writes random steps that a cluster is likely to accept.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::OptionCard;
use raft_playground::internals::playground::{ProtocolCard, bugs};
use raft_playground::internals::sim::{Roles, Step};
use raft_playground::playground::Playground;
use raft_playground::playground::view::View;
use raft_playground::protocol::{AdminCommand, Bug};

use super::values;
use crate::common::random::Random;

/// The first words of all steps. They come from the parser, so a new step fails the test until it is written here.
pub(super) fn verbs() -> Vec<String> {
    expected_words(&Step::parse("", &[]).expect_err("an empty step"))
}

/// The same for the commands of `tell`.
pub(super) fn admin_verbs() -> Vec<String> {
    expected_words(&AdminCommand::read(&["?"], Roles::default()).expect_err("an unknown command"))
}

fn expected_words(error: &str) -> Vec<String> {
    let (_, list) = error.split_once("expected ").expect("the error lists the words");
    list.split(", ").flat_map(|part| part.split(" or ")).map(String::from).collect()
}

pub(super) struct StepWriter<'a> {
    card: &'a ProtocolCard,
    options: Vec<OptionCard>,
    bugs: &'static [Bug],
    /// The verbs of this run, the frequent ones several times.
    verbs: Vec<String>,
}

impl<'a> StepWriter<'a> {
    pub(super) fn new(random: &mut Random, card: &'a ProtocolCard, cluster: &Playground) -> Self {
        // With all faults in every run, few clusters would commit anything. So each run has its own mix, and repairs.
        let mut mix = ["resume", "heal", "put", "timeout", "set"].repeat(4);
        if !card.words.admin_commands.is_empty() {
            mix.extend(["tell", "tell", "set"].repeat(random.below(8)));
        }
        let all = verbs();
        for verb in &all {
            mix.extend([verb.as_str()].repeat(random.choose(&[0, 0, 1, 1, 4])));
        }
        // Lost data and stale leaders lead to the states that a protocol least expects.
        let themes: [&[&str]; 4] =
            [&[], &[], &["wipe", "wipe", "backup", "restore"], &["timeout", "put", "crash", "isolate", "delay"]];
        mix.extend(random.choose(&themes).repeat(20));
        let bugs = bugs(card.words.protocol).expect("a protocol");
        StepWriter { card, options: cluster.options(), bugs, verbs: mix.into_iter().map(String::from).collect() }
    }

    /// A step, often with those that make it possible or let it take effect.
    pub(super) fn next_steps(&self, random: &mut Random, view: &View) -> Vec<String> {
        let verb = self.verbs[random.below(self.verbs.len())].as_str();
        let node = match random.below(20) {
            0 => values::node(random, 16),
            1 | 2 => random.choose(&["leader", "follower"]).to_string(),
            // By its ID, which still names it after a crash.
            3..=8 => view.nodes.iter().find(|node| node.is_leader()).unwrap_or(&view.nodes[0]).id.to_string(),
            _ => values::node(random, view.nodes.len()),
        };
        let step = format!("{verb} {}", self.operands(random, view, verb, &node));
        if random.below(4) == 0 {
            return vec![step];
        }
        let crash = format!("crash {node}");
        let restart = format!("restart {node}");
        match verb {
            "wipe" | "restore" => vec![crash, step, restart],
            // Some bugs act only at a restart, and their damage then meets correct code and old leaders.
            "crash" | "restart" if !self.bugs.is_empty() && random.below(2) == 0 => {
                let inject = format!("set bug {}", values::bugs(random, self.bugs));
                vec![inject, crash, restart, "set bug none".to_string(), "heal".to_string()]
            }
            "crash" | "tear" => vec![step, restart],
            "pause" if random.below(2) == 0 => {
                vec![step, format!("deliver {}", values::message(random, view)), format!("resume {node}")]
            }
            "restart" => vec![crash, step],
            "start" => vec![step, format!("tell leader add n{}", view.nodes.len() + 1)],
            _ => vec![step],
        }
    }

    fn operands(&self, random: &mut Random, view: &View, verb: &str, node: &str) -> String {
        match verb {
            "align" | "spread" => String::new(),
            "resume" | "heal" if random.below(3) > 0 => String::new(),
            "crash" | "restart" | "pause" | "resume" | "isolate" | "wipe" | "backup" | "restore" => node.to_string(),
            "tear" | "flush" => {
                let writing = view.nodes.iter().find(|node| node.unflushed > 0);
                writing.map_or(node.to_string(), |node| node.id.to_string())
            }
            "timeout" => {
                let node = &view.nodes[random.below(view.nodes.len())];
                let timer = node.timers.get(random.below(node.timers.len() + 1));
                format!("{} {}", node.id, timer.map_or("", |timer| timer.name))
            }
            "start" => format!("n{}", view.nodes.len() + 1),
            "partition" => values::two_groups(random, view.nodes.len()).join(" | ").trim_end_matches("| ").to_string(),
            "cut" | "heal" => values::links(random, view),
            "deliver" | "drop" | "duplicate" => values::message(random, view),
            "delay" => format!("{} {}", values::message(random, view), values::span(random)),
            "latency" => format!("{} {}", values::links(random, view), values::spread(random)),
            "loss" | "duplication" | "reordering" => {
                format!("{} {}", values::links(random, view), values::share(random))
            }
            "drift" => format!("{node} {}", values::drift(random)),
            "disk" => format!("{} {}", random.choose(&["all", node]), values::spread(random)),
            "traffic" => random.choose(&["on", "off"]).to_string(),
            "until" => view.due.map_or("1000000s".to_string(), |due| due.to_string()),
            "wake" => values::client(random, view),
            "put" | "get" | "delete" => self.request(random, view, verb, node),
            "tell" => format!("{} {}", random.choose(&["leader", "leader", node]), admin_command(random, view)),
            "set" => self.setting(random, node),
            _ => panic!("add the operands of the new step `{verb}` here"),
        }
    }

    fn request(&self, random: &mut Random, view: &View, verb: &str, node: &str) -> String {
        let client = values::client(random, view);
        let mut words = vec![client.as_str(), values::word(random)];
        if verb == "put" {
            words.push(values::word(random));
        }
        if random.below(2) == 0 {
            words.extend(["to", node]);
        }
        let reads = self.card.words.reads;
        if verb == "get"
            && let Some(read) = reads.get(random.below(reads.len() + 1))
        {
            words.extend(["by", read]);
        }
        words.join(" ")
    }

    fn setting(&self, random: &mut Random, node: &str) -> String {
        if self.options.is_empty() || random.below(20) == 0 {
            return format!("seed {}", random.choose(&[0, 7, u64::MAX]));
        }
        if random.below(self.options.len() + self.bugs.len()) < self.bugs.len() {
            return format!("bug {}", values::bugs(random, self.bugs));
        }
        let option = &self.options[random.below(self.options.len())];
        format!("{} {} {}", option.name, values::option_value(random, option), random.choose(&["", "", node]))
    }
}

fn admin_command(random: &mut Random, view: &View) -> String {
    let verbs = admin_verbs();
    let verb = verbs[random.below(verbs.len())].as_str();
    let nodes = view.nodes.len();
    match verb {
        "campaign" | "forget" | "compact" | "leave" | "cancel" | "force-new-cluster" => verb.to_string(),
        "transfer" | "add" | "learn" | "remove" => format!("{verb} {}", values::node(random, nodes)),
        "members" => format!("members {} {}", values::members(random, nodes), random.choose(&["", "stay"])),
        _ => panic!("add the operands of the new command `{verb}` here"),
    }
}
