//! Random settings, including `given` states that no real cluster could reach.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::{ProtocolCard, bugs, validate};
use raft_playground::playground::open;
use raft_playground::playground::settings::Settings;

use super::values;
use crate::common::random::Random;

pub(super) fn settings(random: &mut Random, card: &ProtocolCard) -> Settings {
    let protocol = card.words.protocol;
    let mut settings = Settings { protocol: protocol.into(), seed: random.below(1_000) as u64, ..Settings::default() };
    for kind in &card.counts {
        let count = random.choose(&[kind.min, 2, 2, 3, 3, 3, 3, 4, kind.value, kind.max]);
        set_if_valid(&mut settings, kind.name, &count.to_string());
    }
    let cluster = open(&settings).expect("the settings are valid");
    let nodes = cluster.view(None).nodes.len();

    let bugs = values::bugs(random, bugs(protocol).expect("a protocol"));
    let clock = format!("clocks.{}", values::node(random, nodes));
    // Each is set in one of so many runs.
    for (one_in, name, value) in [
        (2, "traffic", "true"),
        (2, "overwrite", "true"),
        (2, "bug", bugs.as_str()),
        (3, "snapshot_every", random.choose(&["1", "3", "8"])),
        (3, "snapshot_keep", "3"),
        (3, "disk.all", values::spread(random)),
        (4, "deletes", random.choose(&["true", "false"])),
        (8, "requests_per_client", random.choose(&["0", "3", "18446744073709551615"])),
        (8, "network.latency", values::spread(random)),
        (8, "network.loss", values::share(random)),
        (8, "network.duplication", values::share(random)),
        (8, "network.reordering", values::share(random)),
        (8, clock.as_str(), values::drift(random)),
    ] {
        if random.below(one_in) == 0 {
            set_if_valid(&mut settings, name, value);
        }
    }
    for option in cluster.options() {
        if random.below(8) == 0 {
            set_if_valid(&mut settings, option.name, &values::option_value(random, &option));
        }
    }
    if random.below(3) == 0 {
        for _ in 0..nodes {
            give_state(&mut settings, random, nodes);
        }
    }
    settings
}

fn set_if_valid(settings: &mut Settings, name: &str, value: &str) {
    let mut changed = settings.clone();
    if changed.set(name, value).is_ok() && validate(&changed).is_ok() {
        *settings = changed;
    }
}

/// Gives one of the nodes a log, and some of the other fields.
fn give_state(settings: &mut Settings, random: &mut Random, nodes: usize) {
    let node = values::node(random, nodes);
    set_if_valid(settings, &format!("given.{node}.log"), &log(random, nodes));
    for (field, value) in [
        ("snapshot", format!("{} term {}", random.choose(&[1, 2, 5, 70]), 1 + random.below(2))),
        ("term", random.choose(&[0, 3, 5, 9, 1_000_000_000]).to_string()),
        ("vote", values::node(random, nodes)),
        ("commit", random.below(8).to_string()),
        ("members", members(random, nodes)),
    ] {
        if random.below(3) == 0 {
            set_if_valid(settings, &format!("given.{node}.{field}"), &value);
        }
    }
}

fn log(random: &mut Random, nodes: usize) -> String {
    let mut term = 1;
    let mut entries = Vec::new();
    for _ in 0..random.below(8) {
        term += random.choose(&[0, 0, 0, 1, 2]);
        entries.push(match random.below(8) {
            0 => format!("{term} members {}", members(random, nodes)),
            1 => format!("{term} delete {}", values::word(random)),
            2 | 3 => format!("{term} put {} {}", values::word(random), values::word(random)),
            _ => term.to_string(),
        });
    }
    entries.join(", ")
}

/// Members that are sometimes in joint consensus.
fn members(random: &mut Random, nodes: usize) -> String {
    let [old_voters, _] = values::two_groups(random, nodes);
    let members = values::members(random, nodes);
    if random.below(3) == 0 { format!("{old_voters} | {members}") } else { members }
}
