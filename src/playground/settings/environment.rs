//! The environment of a run at its start: network, disks, clocks, and the content of the disks.
//!
//! | name | value |
//! | --- | --- |
//! | `network.latency` | the time from sending to delivery: `10ms..20ms` |
//! | `network.loss`, `network.duplication`, `network.reordering` | a percentage of the messages: `5%` |
//! | `disk.all`, `disk.n3` | the time until a write is durable: `0ms..5ms` |
//! | `clocks.n3` | how much too fast a clock runs: `+5%` |
//! | `given.n3.term`, `given.n3.vote`, `given.n3.log` | the content of a node's disk |
//! | `given.n3.commit`, `given.n3.members`, `given.n3.snapshot` | its commit index; `n1 n2 n3`; `6 term 2` |
//!
//! A log is a list of terms, `1 1 2`, or a list of terms with commands, separated by commas:
//! `1 put a val_1, 2, 2 delete a`. An entry without a command is a no-op, and `2 members n1 n2` changes the members.

use std::fmt;

use crate::kv::Command;
use crate::playground::settings::given::{self, epoch};
use crate::playground::settings::{SettingsError, TomlString};
use crate::protocol::{InitialDisk, InitialState, Protocol};
use crate::rng::Ratio;
use crate::sim::{Drift, LinkRules, Setup, read_command};
use crate::types::{NodeId, Spread};

/// The environment of a run at its start. Values that are not set have the default.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Environment {
    /// The time from sending to delivery.
    pub latency: Option<Spread>,
    /// The share of messages that are lost.
    pub loss: Option<Ratio>,
    /// The share of messages that arrive twice.
    pub duplication: Option<Ratio>,
    /// The share of messages that later ones can overtake.
    pub reordering: Option<Ratio>,
    /// The time until a write is durable, on every node.
    pub disk: Option<Spread>,
    /// The time until a write is durable, on single nodes.
    pub disks: Vec<(NodeId, Spread)>,
    /// How much too fast the clocks of single nodes run.
    pub clocks: Vec<(NodeId, Drift)>,
    /// The initial content of nodes' disks. [`Settings::set`](super::Settings::set) also stores a given commit index,
    /// members and a snapshot among the slots, as puts whose key has a space.
    pub given: Vec<(NodeId, InitialDisk)>,
}

/// What a node starts with.
enum Start<'a> {
    Disk(&'a InitialDisk),
    State(&'a InitialState),
}

impl Environment {
    /// Sets a value by its name. Returns false if there is no such name.
    ///
    /// # Errors
    ///
    /// If the value has the wrong syntax.
    pub(in crate::playground) fn set(&mut self, name: &str, value: &str) -> Result<bool, SettingsError> {
        self.parse(name, value).map_err(|why| SettingsError::value(name, why))
    }

    fn parse(&mut self, name: &str, value: &str) -> Result<bool, String> {
        let path: Vec<&str> = name.split('.').collect();
        match path[..] {
            ["network", "latency"] => self.latency = Some(value.parse()?),
            ["network", "loss"] => self.loss = Some(value.parse()?),
            ["network", "duplication"] => self.duplication = Some(value.parse()?),
            ["network", "reordering"] => self.reordering = Some(value.parse()?),
            ["disk", "all"] => self.disk = Some(value.parse()?),
            ["disk", node] => set_entry(&mut self.disks, node.parse()?, value.parse()?),
            ["clocks", node] => set_entry(&mut self.clocks, node.parse()?, value.parse()?),
            // Rust evaluates the right side first, so an invalid value adds no entry.
            ["given", node, "term"] => entry(&mut self.given, node.parse()?).epoch = Some(epoch(value)?),
            ["given", node, "vote"] if matches!(value, "none" | "null") => {
                entry(&mut self.given, node.parse()?).vote = None;
            }
            ["given", node, "vote"] => entry(&mut self.given, node.parse()?).vote = Some(value.parse()?),
            ["given", node, "log"] => {
                let log = slots(value)?;
                let disk = entry(&mut self.given, node.parse()?);
                disk.slots = [given::fields(disk), &log].concat();
            }
            ["given", node, name @ ("commit" | "members" | "snapshot")] => {
                let field = given::parse_field(name, value)?;
                given::set_field(entry(&mut self.given, node.parse()?), field);
            }
            _ => return Ok(false),
        }
        Ok(true)
    }

    fn check_nodes(&self, count: u8) -> Result<(), SettingsError> {
        let disks = self.disks.iter().map(|(node, _)| ("disk", *node));
        let clocks = self.clocks.iter().map(|(node, _)| ("clocks", *node));
        for (table, node) in disks.chain(clocks).chain(self.given.iter().map(|(node, _)| ("given", *node))) {
            if node.0 > count {
                let why = format!("there is no {node}: expected n1 to n{count}");
                return Err(SettingsError::value(&format!("{table}.{node}"), why));
            }
        }
        Ok(())
    }

    /// Copies the environment into a setup.
    ///
    /// # Errors
    ///
    /// If it names a node that the cluster does not have, or a disk content that is impossible.
    pub(super) fn apply_to<P: Protocol>(&self, setup: &mut Setup<P>) -> Result<(), SettingsError> {
        let Setup { protocol, client, link, disk, disks, clocks, initial_disks, .. } = setup;
        let count = P::node_count(protocol);
        self.check_nodes(count)?;
        self.apply_to_links(link);
        *disk = self.disk.unwrap_or(*disk);
        *disks = self.disks.clone();
        *clocks = self.clocks.clone();
        self.for_each_start(count, client.overwrites(), &mut |node, start| {
            let disk = match start {
                Start::Disk(disk) => P::initial_disk(protocol, disk),
                Start::State(state) => P::initial_state(protocol, state),
            };
            initial_disks.push((node, disk?));
            Ok(())
        })
    }

    fn apply_to_links(&self, link: &mut LinkRules) {
        link.latency = self.latency.unwrap_or(link.latency);
        link.loss = self.loss.unwrap_or(link.loss);
        link.duplication = self.duplication.unwrap_or(link.duplication);
        link.reordering = self.reordering.unwrap_or(link.reordering);
    }

    /// Calls `start` for each node that does not start empty. This is compiled once, and not for each protocol.
    fn for_each_start(
        &self,
        count: u8,
        overwrites: bool,
        start: &mut dyn FnMut(NodeId, Start<'_>) -> Result<(), String>,
    ) -> Result<(), SettingsError> {
        let overwrites = overwrites && self.given_commands().any(|(.., command)| command.value().is_some());
        if overwrites || self.gives_more_than_disks() {
            for (node, state) in self.given_states(count)? {
                // A node without a table can only fail because of the protocol.
                let blamed = self.given.iter().find(|(own, _)| *own == node).unwrap_or(&self.given[0]).0;
                start(node, Start::State(&InitialState { overwrites, ..state }))
                    .map_err(|why| given::error(blamed, &why))?;
            }
            return Ok(());
        }
        for (node, disk) in &self.given {
            start(*node, Start::Disk(disk)).map_err(|why| given::error(*node, &why))?;
        }
        Ok(())
    }

    /// Whether a commit index, members or a snapshot are given. Then the states of the nodes depend on each other.
    pub(crate) fn gives_more_than_disks(&self) -> bool {
        self.given.iter().any(|(_, disk)| given::is_extended(disk))
    }

    /// The given disk of a node, which is added if there is none.
    pub(super) fn given_disk(&mut self, id: NodeId) -> &mut InitialDisk {
        entry(&mut self.given, id)
    }

    /// The states in which the nodes of a cluster start, in any order.
    pub(crate) fn given_states(&self, count: u8) -> Result<Vec<(NodeId, InitialState)>, SettingsError> {
        given::states(&self.given, count)
    }

    /// Whether anything shows that some node has reached this term: its `term`, its snapshot, or a log of several
    /// entries. A log of one entry does not count, because that is what a typo such as `112` for `1 1 2` gives.
    pub(crate) fn confirms_term(&self, term: u64) -> bool {
        self.given.iter().any(|(_, disk)| {
            let by_term = disk.epoch.is_some_and(|own| own >= term);
            let by_snapshot = given::base(disk).term >= term;
            let by_log = matches!(given::log(disk), [_, .., (last_term, _)] if *last_term >= term);
            by_term || by_snapshot || by_log
        })
    }

    /// The commands in all given logs, each with its position in the log and its epoch.
    pub(crate) fn given_commands(&self) -> impl Iterator<Item = (usize, u64, &Command)> {
        let entries = self.given.iter().flat_map(|(_, disk)| (given::base(disk).index..).zip(given::log(disk)));
        let commands = entries.map(|(position, (epoch, command))| (position, *epoch, command));
        commands.filter(|(.., command)| given::change(command).is_none())
    }
}

/// The value for a node in a list that is sorted by node. Inserts the default if there is none.
fn entry<T: Default>(list: &mut Vec<(NodeId, T)>, id: NodeId) -> &mut T {
    let index = list.partition_point(|(node, _)| *node < id);
    if list.get(index).is_none_or(|(node, _)| *node != id) {
        list.insert(index, (id, T::default()));
    }
    &mut list[index].1
}

/// The node is parsed before the value, since a wrong name makes every value look wrong.
fn set_entry<T: Default>(list: &mut Vec<(NodeId, T)>, id: NodeId, value: T) {
    *entry(list, id) = value;
}

/// Parses a log.
fn slots(text: &str) -> Result<Vec<(u64, Command)>, String> {
    let entries: Vec<&str> = match text.contains(',') || text.bytes().any(|b| b.is_ascii_alphabetic()) {
        true => text.split(',').map(str::trim).collect(),
        false => text.split_whitespace().collect(),
    };
    let invalid = |entry: &str| {
        let expected = "expected terms, `1 1 2`, or terms with commands and commas, `1 put a val_1, 2, 2 delete a`";
        format!("`{entry}` is not a log entry: {expected}")
    };
    let entry = |entry: &str| -> Result<(u64, Command), String> {
        let words: Vec<&str> = entry.split_whitespace().collect();
        let (term, command) = words.split_first().ok_or_else(|| invalid(entry))?;
        let command = match command {
            [] => Command::Noop,
            ["members", members @ ..] => given::parse_change(members)?,
            _ => Command::read(command).or_else(|why| read_command(command).ok_or(why))?,
        };
        Ok((epoch(term).map_err(|_| invalid(entry))?, command))
    };
    entries.into_iter().map(entry).collect()
}

/// A log as [`slots`] parses it.
fn slots_text(slots: &[(u64, Command)]) -> String {
    let has_commands = slots.iter().any(|(_, command)| *command != Command::Noop);
    let texts: Vec<String> = slots
        .iter()
        .map(|(term, command)| match given::change(command) {
            Some(members) => format!("{term} members {members}"),
            None if *command == Command::Noop => term.to_string(),
            None => format!("{term} {command}"),
        })
        .collect();
    texts.join(if has_commands { ", " } else { " " })
}

/// A table of a scenario file. It is not printed if it has no lines.
struct Table(String);

impl Table {
    fn line(&mut self, name: &dyn fmt::Display, value: Option<&dyn fmt::Display>) {
        if let Some(value) = value {
            self.0 += &format!("{name} = {}\n", TomlString(&value.to_string()));
        }
    }

    fn write(self, f: &mut fmt::Formatter<'_>, name: &str) -> fmt::Result {
        if self.0.is_empty() { Ok(()) } else { write!(f, "\n[{name}]\n{}", self.0) }
    }
}

/// Makes a trait object, as a function that [`Option::map`] takes.
fn display<T: fmt::Display>(value: &T) -> &dyn fmt::Display {
    value
}

/// The tables of a scenario file.
impl fmt::Display for Environment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let table = || Table(String::new());
        let mut network = table();
        let mut disk = table();
        let mut clocks = table();
        network.line(&"latency", self.latency.as_ref().map(display));
        network.line(&"loss", self.loss.as_ref().map(display));
        network.line(&"duplication", self.duplication.as_ref().map(display));
        network.line(&"reordering", self.reordering.as_ref().map(display));
        network.write(f, "network")?;
        disk.line(&"all", self.disk.as_ref().map(display));
        self.disks.iter().for_each(|(node, value)| disk.line(node, Some(value)));
        disk.write(f, "disk")?;
        self.clocks.iter().for_each(|(node, value)| clocks.line(node, Some(value)));
        clocks.write(f, "clocks")?;
        for (node, given) in &self.given {
            let mut lines = table();
            if let Some(epoch) = given.epoch {
                lines.0 += &format!("term = {epoch}\n");
            }
            lines.line(&"vote", given.vote.as_ref().map(display));
            for (name, value) in given::fields(given).iter().filter_map(given::field) {
                lines.line(&name, Some(&value));
            }
            let log = given::log(given);
            // An empty table is not printed, and the node would then be missing when the file is read again.
            if !log.is_empty() || lines.0.is_empty() {
                lines.line(&"log", Some(&slots_text(log)));
            }
            lines.write(f, &format!("given.{node}"))?;
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_log_parses_from_its_own_text() {
        for text in ["", "1", "1 1 2", "1 put a val_1", "1 put a val_1, 2, 2 delete a", "1 get a, 1"] {
            assert_eq!(slots(text).map(|slots| slots_text(&slots)), Ok(text.to_string()));
        }
        for wrong in ["x", "1 2 x", "1 put a", "1,,2", "1, put a b", "-1", "1 noop", "1000000001"] {
            assert!(slots(wrong).is_err(), "`{wrong}` is not a log");
        }
    }
}
