//! How a user would undo a fault that is in force.

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;

/// The steps that undo a recorded step. There are none for what cannot be undone, such as a wiped disk.
pub(super) fn repair_of(step: &str, run: &Playground) -> Vec<String> {
    match step.split(' ').collect::<Vec<_>>()[..] {
        ["crash", node] => vec![format!("restart {node}")],
        ["pause", node] => vec![format!("resume {node}")],
        ["cut", links] => vec![format!("heal {links}")],
        ["isolate" | "partition", ref nodes @ ..] => {
            let first_group = nodes.split(|word| *word == "|").next().unwrap_or_default();
            heal_around(first_group, run)
        }
        [rule @ ("loss" | "duplication" | "reordering"), links, _] => vec![format!("{rule} {links} 0%")],
        ["latency", links, _] => vec![format!("latency {links} 10ms..20ms")],
        ["disk", nodes, _] => vec![format!("disk {nodes} 0ms")],
        ["drift", node, _] => vec![format!("drift {node} 0%")],
        ["set", name, ..] => {
            let options = run.options().into_iter().filter(|option| option.name == name);
            options.map(|option| format!("set {name} {}", option.default)).collect()
        }
        _ => Vec::new(),
    }
}

/// Heals the links between a group and all other nodes.
fn heal_around(group: &[&str], run: &Playground) -> Vec<String> {
    let nodes = run.view(None).nodes;
    let others = nodes.iter().map(|card| card.id.to_string()).filter(|node| !group.contains(&&node[..]));
    others.flat_map(|other| group.iter().map(move |node| format!("heal {node}--{other}"))).collect()
}
