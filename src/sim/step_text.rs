//! The text of steps. Scenarios, links and the command line use it.
//!
//! | text | step |
//! | --- | --- |
//! | `until 250ms` | virtual time passes |
//! | `deliver ID`, `drop ID`, `duplicate ID`, `delay ID 20ms` | one message; ID is `n1->n3#17` |
//! | `timeout n3`, `timeout n3 heartbeat` | a timer; the main one if none is named |
//! | `flush n3`, `wake c1` | steps that normally only the schedule takes |
//! | `crash n3`, `tear n3`, `restart n3`, `start n6`, `pause n3`, `resume n3`, `resume` | one node; `resume` alone restarts and resumes all nodes |
//! | `wipe n3`, `backup n3`, `restore n3` | a node's disk |
//! | `cut LINKS`, `heal LINKS`, `heal` | LINKS is `n1->n3`, `n1--n3` or `all` |
//! | `isolate n3`, `partition n1 n2 \| n3 n4 n5` | several links at once |
//! | `latency LINKS 10ms..20ms`, `loss LINKS 5%`, `duplication LINKS 2%`, `reordering LINKS 10%` | the network |
//! | `drift n3 +5%`, `disk n3 0ms..5ms`, `disk all 0ms..5ms` | a clock, a disk |
//! | `put c1 a val_7`, `get c1 a`, `delete c1 a`, with or without `to n3`; `get c1 a by index` | a client's request |
//! | `tell n1 transfer n3`, `campaign`, `forget`, `compact`, `add n6`, `learn n6`, `remove n2`, `leave`, `cancel`, `members n1 n2 learners n3 stay`, `force-new-cluster` | an admin command |
//! | `set pre_vote true`, `set pre_vote true n3` | an option, for all nodes or for one |
//! | `traffic on`, `traffic off`, `align`, `spread` | all clients, or the timers of all nodes |
//!
//! [`Step::read`] also accepts `leader` and `follower` instead of a node, except in `start` and in the ID of a message.

use std::fmt;
use std::str::FromStr;

use crate::kv::Command;
use crate::protocol::AdminCommand;
use crate::sim::{DiskOp, Links, Roles, Rule, Step};
use crate::types::{NodeId, NodeSet, did_you_mean, read_switch, unknown_name};

/// The first words of all steps, for error messages.
const FIRST_WORDS: &str = "crash, restart, pause, resume, timeout, isolate, partition, cut, heal, deliver, drop, \
     duplicate, delay, put, get, delete, tell, set, start, tear, wipe, backup, restore, traffic, latency, loss, \
     duplication, reordering, drift, disk, align, spread, until, flush or wake";

impl Step {
    /// Whether some step begins with this word.
    pub(crate) fn is_first_word(word: &str) -> bool {
        // The list is written for users, so it contains an "or" that is no step.
        word != "or" && FIRST_WORDS.split([',', ' ']).any(|known| known == word)
    }

    /// Whether the error about an unknown first word suggests another one.
    pub(crate) fn has_similar_first_word(word: &str) -> bool {
        !did_you_mean(word, FIRST_WORDS.split(", ").flat_map(|part| part.split(" or "))).is_empty()
    }

    /// Reads a step from its text. `timers` are the names of the protocol's timers, beginning with the main one.
    ///
    /// # Errors
    ///
    /// One sentence that says what is wrong and what was expected.
    pub fn parse(line: &str, timers: &[&'static str]) -> Result<Step, String> {
        Step::read(line, timers, Roles::default())
    }

    /// Like [`Step::parse`], but `leader` and `follower` stand for the nodes with these roles.
    ///
    /// # Errors
    ///
    /// As [`Step::parse`], or if no node has the role.
    pub(crate) fn read(line: &str, timers: &[&'static str], roles: Roles) -> Result<Step, String> {
        let words: Vec<&str> = line.split_whitespace().collect();
        let Some((&verb, rest)) = words.split_first() else {
            return Err(format!("the step is empty: expected {FIRST_WORDS}"));
        };
        let usage = |expected: &str| {
            let has_too_many = rest.len() > expected.split(' ').count();
            let problem = if has_too_many { "has too many words" } else { "is not complete" };
            Err(format!("`{line}` {problem}: expected `{verb} {expected}`"))
        };
        Ok(match (verb, rest) {
            ("until", [time]) => Step::Until(time.parse()?),
            ("until", _) => return usage("250ms"),
            ("deliver", [id]) => Step::Deliver(id.parse()?),
            ("drop", [id]) => Step::Drop(id.parse()?),
            ("duplicate", [id]) => Step::Duplicate(id.parse()?),
            ("deliver" | "drop" | "duplicate", _) => return usage("n1->n3#17"),
            ("delay", [id, span]) => Step::Delay(id.parse()?, span.parse()?),
            ("delay", _) => return usage("n1->n3#17 20ms"),
            ("timeout", [node]) => Step::Timeout(roles.node(node)?, parse_timer(timers.first().copied(), timers)?),
            ("timeout", [node, timer]) => Step::Timeout(roles.node(node)?, parse_timer(Some(timer), timers)?),
            ("timeout", _) => return usage("n3"),
            ("flush", [node]) => Step::Flush(roles.node(node)?),
            ("wake", [client]) => Step::Wake(client.parse()?),
            ("wake", _) => return usage("c1"),
            ("tear", [node]) => Step::Tear(roles.node(node)?),
            ("start", [node]) => Step::Start(node.parse()?),
            ("tell", [node, command @ ..]) if !command.is_empty() => {
                Step::AdminCommand(roles.node(node)?, AdminCommand::read(command, roles)?)
            }
            ("tell", _) => return usage("n1 transfer n3"),
            // A value can have several words, so only the form of the last word tells whether a node follows it.
            ("set", [name, value @ .., node]) if !value.is_empty() && is_node_or_role(node) => {
                Step::SetOn(roles.node(node)?, (*name).into(), value.join(" ").into())
            }
            ("set", [name, value @ ..]) if !value.is_empty() => Step::Set((*name).into(), value.join(" ").into()),
            ("set", _) => return usage("pre_vote true"),
            ("crash", [node]) => Step::Crash(roles.node(node)?),
            ("restart", [node]) => Step::Restart(roles.node(node)?),
            ("pause", [node]) => Step::Pause(roles.node(node)?),
            ("resume", []) => Step::ResumeAll,
            ("resume", [node]) => Step::Resume(roles.node(node)?),
            ("isolate", [node]) => Step::Isolate(roles.node(node)?),
            ("start", _) => return usage("n6"),
            ("tear" | "crash" | "restart" | "pause" | "resume" | "isolate", [first, .., last])
                if is_node_or_role(first) && is_node_or_role(last) =>
            {
                // Nodes that are isolated one by one cannot reach each other either.
                let for_group =
                    if verb == "isolate" { ", or use `partition` to keep them connected to each other" } else { "" };
                return Err(format!(
                    "`{verb}` takes one node: write one step per line, such as `{verb} {first}`{for_group}"
                ));
            }
            ("tear" | "crash" | "restart" | "pause" | "resume" | "isolate" | "flush", _) => return usage("n3"),
            ("cut", [links]) => Step::Cut(roles.links(links)?),
            ("heal", []) => Step::Heal(Links::All),
            ("heal", [links]) => Step::Heal(roles.links(links)?),
            ("cut" | "heal", _) => return usage("n1->n3"),
            ("partition", [_, ..]) => Step::Partition(parse_groups(rest, roles)?),
            ("partition", []) => return usage("n1 n2 | n3 n4 n5"),
            ("latency", [links, value]) => Step::Rule(roles.links(links)?, Rule::Latency(value.parse()?)),
            ("latency", _) => return usage("all 10ms..20ms"),
            ("loss", [links, value]) => Step::Rule(roles.links(links)?, Rule::Loss(value.parse()?)),
            ("duplication", [links, value]) => Step::Rule(roles.links(links)?, Rule::Duplication(value.parse()?)),
            ("reordering", [links, value]) => Step::Rule(roles.links(links)?, Rule::Reordering(value.parse()?)),
            ("loss" | "duplication" | "reordering", _) => return usage("all 5%"),
            ("drift", [node, value]) => Step::Drift(roles.node(node)?, value.parse()?),
            ("drift", _) => return usage("n3 +5%"),
            ("disk", ["all", value]) => Step::Disk(None, value.parse()?),
            ("disk", [node, value]) => Step::Disk(Some(roles.node(node)?), value.parse()?),
            ("disk", _) => return usage("n3 0ms..5ms"),
            ("put" | "get" | "delete", [client, rest @ ..]) => parse_request(line, verb, client, rest, roles)?,
            ("put", []) => return usage("c1 a val_7"),
            ("get" | "delete", []) => return usage("c1 a"),
            ("traffic", _) => {
                let invalid = || format!("`{line}` is invalid: expected `traffic on` or `traffic off`");
                Step::Traffic(read_switch(rest.join(" ").trim_start_matches('=')).ok_or_else(invalid)?)
            }
            ("align", []) => Step::Align,
            ("spread", []) => Step::Spread,
            ("align" | "spread", _) => return Err(format!("`{line}` has too many words: expected `{verb}`")),
            _ => match (DiskOp::find(verb), rest) {
                (Some(op), [node]) => Step::ChangeDisk(roles.node(node)?, op),
                (Some(_), _) => return usage("n3"),
                _ => return Err(unknown_name(verb, "a step", FIRST_WORDS)),
            },
        })
    }
}

fn is_node_or_role(word: &str) -> bool {
    word.parse::<NodeId>().is_ok() || Roles::named_in(word)
}

/// Finds a timer among those of the protocol. `name` is None if the step names none and the protocol has no main timer.
fn parse_timer(name: Option<&str>, timers: &[&'static str]) -> Result<&'static str, String> {
    let name = name.ok_or("this protocol has no timers")?;
    timers
        .iter()
        .copied()
        .find(|timer| *timer == name)
        .ok_or_else(|| unknown_name(name, "a timer", &timers.join(" or ")))
}

impl FromStr for Links {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let wrong = || format!("`{text}` is not a link: expected n1->n3, n1--n3 or all");
        if text == "all" {
            return Ok(Links::All);
        }
        let (one_way, (from, to)) = match (text.split_once("->"), text.split_once("--")) {
            (Some(ends), None) => (true, ends),
            (None, Some(ends)) => (false, ends),
            _ => return Err(wrong()),
        };
        let from = from.parse().map_err(|_: String| wrong())?;
        let to = to.parse().map_err(|_: String| wrong())?;
        if from == to {
            return Err(format!("`{text}` joins {from} to itself: expected two different ends"));
        }
        Ok(if one_way { Links::One(from, to) } else { Links::Both(from, to) })
    }
}

/// Reads `n1 n2 | n3 n4 n5`. No group may be empty, and no node may appear twice.
fn parse_groups(words: &[&str], roles: Roles) -> Result<Vec<NodeSet>, String> {
    let mut seen = NodeSet::EMPTY;
    let mut groups = vec![NodeSet::EMPTY];
    for word in words {
        if *word == "|" {
            groups.push(NodeSet::EMPTY);
            continue;
        }
        let id = roles.node(word)?;
        if !seen.insert(id) {
            return Err(format!("{id} is in two groups: expected each node at most once"));
        }
        if let Some(group) = groups.last_mut() {
            group.insert(id);
        }
    }
    if groups.iter().any(|group| group.is_empty()) {
        return Err("a group is empty: expected nodes on both sides of each `|`".to_string());
    }
    Ok(groups)
}

/// Reads a key, a value for `put`, and optionally `to NODE` and `by READ`. The key and the value may be `to` or `by`,
/// too.
fn parse_request(line: &str, verb: &str, client: &str, words: &[&str], roles: Roles) -> Result<Step, String> {
    let client = client.parse()?;
    // The optional parts are taken from the end, and only if a word is left before them, which can be the key.
    let (words, read) = match words {
        [words @ .., "by", read] if verb == "get" && !words.is_empty() => (words, Some(read.parse()?)),
        _ => (words, None),
    };
    let (words, to) = match words {
        [words @ .., "to", node] if !words.is_empty() => (words, Some(roles.node(node)?)),
        _ => (words, None),
    };
    let (operands, expected) = if verb == "put" { (2, "KEY VALUE") } else { (1, "KEY") };
    if words.len() != operands {
        return Err(format!("`{line}` is not a request: expected `{verb} {client} {expected}`"));
    }
    let command = Command::read(&[&[verb], words].concat())?;
    Ok(Step::Request { client, command, to, read })
}

impl fmt::Display for Links {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Links::One(from, to) => write!(f, "{from}->{to}"),
            Links::Both(a, b) => write!(f, "{a}--{b}"),
            Links::All => f.write_str("all"),
        }
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (verb, operands): (&str, &[&dyn fmt::Display]) = match self {
            Step::Until(time) => ("until", &[time]),
            Step::Deliver(id) => ("deliver", &[id]),
            Step::Drop(id) => ("drop", &[id]),
            Step::Duplicate(id) => ("duplicate", &[id]),
            Step::Delay(id, span) => ("delay", &[id, span]),
            Step::Timeout(node, timer) => ("timeout", &[node, timer]),
            Step::Flush(node) => ("flush", &[node]),
            Step::Wake(client) => ("wake", &[client]),
            Step::Tear(node) => ("tear", &[node]),
            Step::Start(node) => ("start", &[node]),
            Step::AdminCommand(node, command) => ("tell", &[node, command]),
            Step::Set(name, value) => ("set", &[name, value]),
            Step::SetOn(node, name, value) => ("set", &[name, value, node]),
            Step::ChangeDisk(node, op) => (op.name(), &[node]),
            Step::Crash(node) => ("crash", &[node]),
            Step::Restart(node) => ("restart", &[node]),
            Step::Pause(node) => ("pause", &[node]),
            Step::Resume(node) => ("resume", &[node]),
            Step::ResumeAll => ("resume", &[]),
            Step::Cut(links) => ("cut", &[links]),
            Step::Heal(Links::All) => ("heal", &[]),
            Step::Heal(links) => ("heal", &[links]),
            Step::Isolate(node) => ("isolate", &[node]),
            Step::Partition(groups) => return write_partition(f, groups),
            Step::Rule(links, Rule::Latency(value)) => ("latency", &[links, value]),
            Step::Rule(links, Rule::Loss(value)) => ("loss", &[links, value]),
            Step::Rule(links, Rule::Duplication(value)) => ("duplication", &[links, value]),
            Step::Rule(links, Rule::Reordering(value)) => ("reordering", &[links, value]),
            Step::Drift(node, value) => ("drift", &[node, value]),
            Step::Disk(Some(node), value) => ("disk", &[node, value]),
            Step::Disk(None, value) => ("disk all", &[value]),
            Step::Request { client, command, to, read } => {
                write!(f, "{} {client}", command.op())?;
                if let Some(key) = command.key() {
                    write!(f, " {key}")?;
                }
                if let Some(value) = command.value() {
                    write!(f, " {value}")?;
                }
                if let Some(node) = to {
                    write!(f, " to {node}")?;
                }
                if let Some(read) = read {
                    write!(f, " by {read}")?;
                }
                return Ok(());
            }
            Step::Traffic(true) => ("traffic on", &[]),
            Step::Traffic(false) => ("traffic off", &[]),
            Step::Align => ("align", &[]),
            Step::Spread => ("spread", &[]),
        };
        f.write_str(verb)?;
        for operand in operands {
            write!(f, " {operand}")?;
        }
        Ok(())
    }
}

/// Writes `partition n1 n2 | n3 n4 n5`.
fn write_partition(f: &mut fmt::Formatter<'_>, groups: &[NodeSet]) -> fmt::Result {
    f.write_str("partition")?;
    for (index, group) in groups.iter().enumerate() {
        if index > 0 {
            f.write_str(" |")?;
        }
        for id in group.iter() {
            write!(f, " {id}")?;
        }
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    const TIMERS: &[&str] = &["election", "heartbeat"];

    #[test]
    fn parsing_a_step_reverses_formatting_it() {
        for line in [
            "until 250ms",
            "deliver n1->n3#17",
            "drop n1->c3#17.2",
            "duplicate c1->n1#1",
            "delay n1->n3#17 20ms",
            "timeout n3 election",
            "timeout n3 heartbeat",
            "flush n2",
            "wake c1",
            "crash n3",
            "restart n3",
            "pause n3",
            "resume n3",
            "resume",
            "cut n1->n3",
            "cut c1--n3",
            "cut all",
            "heal",
            "heal n1--n3",
            "isolate n16",
            "partition n1 n2 | n3 n4 n5",
            "partition n2",
            "latency all 10ms..20ms",
            "latency n1->n3 1.5ms",
            "loss all 5%",
            "duplication n1--n2 0.5%",
            "reordering all 100%",
            "drift n3 +5%",
            "drift n3 -0.25%",
            "disk all 0ms..5ms",
            "disk n3 0ms..5ms",
            "put c1 a val_7",
            "put c1 to n3 to n3",
            "get c1 a to n3",
            "get c1 a by index",
            "get c1 a to n3 by local",
            "tear n3",
            "start n6",
            "tell n1 campaign",
            "tell n1 transfer n3",
            "tell n1 forget",
            "tell n1 compact",
            "tell n1 add n6",
            "tell n1 learn n6",
            "tell n1 remove n2",
            "tell n1 members n1 n2 n3",
            "tell n1 members n1 n2 learners n3 n4 stay",
            "tell n1 leave",
            "set pre_vote true",
            "set priority n1=2 n3=1",
            "set pre_vote true n1",
            "set priority n1=2 n3=1 n2",
            "wipe n2",
            "backup n2",
            "restore n2",
            "tell n1 cancel",
            "tell n1 force-new-cluster",
            "delete c2 a",
            "traffic on",
            "traffic off",
            "align",
            "spread",
        ] {
            assert_eq!(Step::parse(line, TIMERS).map(|step| step.to_string()), Ok(line.to_string()));
        }
        assert_eq!(Step::parse("timeout n3", TIMERS), Ok(Step::Timeout(crate::types::NodeId(3), "election")));
    }

    #[test]
    fn errors_say_what_is_wrong_and_what_was_expected() {
        let error = |line: &str| Step::parse(line, TIMERS).unwrap_err();
        assert_eq!(error("crash"), "`crash` is not complete: expected `crash n3`");
        assert_eq!(error("crash n0"), "`n0` is not a node: expected n1 to n16");
        assert_eq!(error("cut n1->n1"), "`n1->n1` joins n1 to itself: expected two different ends");
        assert_eq!(error("partition n1 | n1"), "n1 is in two groups: expected each node at most once");
        assert_eq!(error("partition n1 |"), "a group is empty: expected nodes on both sides of each `|`");
        assert_eq!(error("put c1 a"), "`put c1 a` is not a request: expected `put c1 KEY VALUE`");
        assert_eq!(error("timeout n1 tea"), "`tea` is not a timer: expected election or heartbeat");
        assert_eq!(error("loss all 5"), "`5` is not a percentage: expected 0% to 100%, such as 5% or 0.25%");
        assert!(error("explode n1").starts_with("`explode` is not a step: expected crash, restart"));
        assert!(error("  ").starts_with("the step is empty: expected crash, restart"));
    }
}
