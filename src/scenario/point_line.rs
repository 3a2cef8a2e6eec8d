//! The `point` line, which frames what the sentence of a scene names: `point entry 10 on n1 n4`.
//!
//! The line is no step, and a run passes it without looking at it. Whoever shows a scene asks for its pointers
//! afterwards (`pointers/`). So a story that is played with another seed or an injected bug never fails because of
//! one, and only the tools of an author report a missing target.

use std::fmt;

use serde::Serialize;

use crate::sim::Roles;
use crate::types::{did_you_mean, fold_name};

const TARGETS: [&str; 8] =
    ["entry", "entries", "copies", "servers", "stores", "commitIndex", "nextIndex", "matchIndex"];

/// The part of a node that a scene points at. `copies` are an entry and the same entry in every other log.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "camelCase")]
pub(crate) enum PointerKind {
    Entries,
    Copies,
    Servers,
    Stores,
    CommitIndex,
    NextIndex,
    MatchIndex,
}

/// What follows the word `point`.
#[derive(PartialEq, Debug)]
pub(super) struct PointLine {
    pub(super) kind: PointerKind,
    pub(super) entries: Option<(u64, u64)>,
    /// Nodes or roles.
    pub(super) nodes: Vec<String>,
}

impl PointLine {
    pub(super) fn parse(words: &[&str]) -> Result<PointLine, String> {
        let Some((target, rest)) = words.split_first() else {
            return Err("`point` is not complete: expected `point entry 3 on n1 n2` or `point servers n1`".to_string());
        };
        let (kind, example) = match fold_name(target).as_str() {
            "entry" => (PointerKind::Entries, "entry 3 on n1 n2"),
            "entries" => (PointerKind::Entries, "entries 3-5 on n1 n2"),
            "copies" => (PointerKind::Copies, "copies of entry 3 on n1"),
            "server" | "servers" => (PointerKind::Servers, "servers n1 n2"),
            "store" | "stores" => (PointerKind::Stores, "stores n1 n2"),
            "commitindex" => (PointerKind::CommitIndex, "commitIndex n1 n2"),
            "nextindex" => (PointerKind::NextIndex, "nextIndex n1"),
            "matchindex" => (PointerKind::MatchIndex, "matchIndex n1"),
            _ => return Err(unknown_target(target, rest)),
        };
        let (entries, nodes) = match (kind, rest) {
            (PointerKind::Entries, [range, "on", nodes @ ..]) => (Some(parse_range(range)?), nodes),
            (PointerKind::Copies, ["of", "entry", index, "on", nodes @ ..]) => {
                let index = parse_index(index)?;
                (Some((index, index)), nodes)
            }
            (PointerKind::Entries | PointerKind::Copies, _) => (None, &[][..]),
            _ => (None, rest),
        };
        if nodes.is_empty() {
            return Err(format!("cannot read `point {}`: expected a line such as `point {example}`", words.join(" ")));
        }
        let nodes = nodes.iter().map(|node| parse_node(node, example)).collect::<Result<Vec<_>, _>>()?;

        let only_node = match kind {
            PointerKind::Copies => Some("one that has the entry"),
            PointerKind::NextIndex | PointerKind::MatchIndex => Some("the leader"),
            _ => None,
        };
        match only_node {
            Some(which) if nodes.len() > 1 => {
                Err(format!("`point {target}` takes only one node: name {which}, as in `point {example}`"))
            }
            _ => Ok(PointLine { kind, entries, nodes }),
        }
    }
}

fn unknown_target(target: &str, rest: &[&str]) -> String {
    let words = [&[target], rest].concat();
    let lines = [[&["servers"], &words[..]].concat(), [&["entry"], &words[..]].concat(), rest.to_vec()];
    // The last reading is for `point at entry 3 on n1`. One with an unknown target would come back here.
    let mut readings = lines.iter().filter(|words| words.first().is_some_and(|word| TARGETS.contains(word)));
    if let Some(line) = readings.find_map(|words| PointLine::parse(words).ok()) {
        return format!("unexpected `{target}` after `point`: write `point {line}`");
    }
    format!("cannot point at `{target}`: expected one of {}{}", TARGETS.join(", "), did_you_mean(target, TARGETS))
}

fn parse_node(text: &str, example: &str) -> Result<String, String> {
    match Roles::default().node(text) {
        Ok(node) => Ok(node.to_string()),
        Err(why) if Roles::is_vacant(&why) => Ok(text.to_string()),
        Err(_) => Err(format!("`{text}` is not a node: expected a line such as `point {example}`")),
    }
}

fn parse_index(text: &str) -> Result<u64, String> {
    let index = text.parse().ok().filter(|index| *index > 0);
    index.ok_or_else(|| format!("invalid index `{text}`: expected a whole number from 1"))
}

fn parse_range(text: &str) -> Result<(u64, u64), String> {
    let ends = text.split_once("..").or_else(|| text.split_once('-')).unwrap_or((text, text));
    match (parse_index(ends.0), parse_index(ends.1)) {
        (Ok(first), Ok(last)) if first <= last => Ok((first, last)),
        (Ok(first), Ok(last)) => Err(format!("the range `{text}` is backwards: write `{last}-{first}`")),
        _ => Err(format!("invalid index `{text}`: expected a whole number from 1, or a range such as 3-5")),
    }
}

impl fmt::Display for PointLine {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (first, last) = self.entries.unwrap_or_default();
        let plural = if self.nodes.len() > 1 { "s" } else { "" };
        match self.kind {
            PointerKind::Entries if first == last => write!(f, "entry {first} on"),
            PointerKind::Entries => write!(f, "entries {first}-{last} on"),
            PointerKind::Copies => write!(f, "copies of entry {first} on"),
            PointerKind::Servers => write!(f, "server{plural}"),
            PointerKind::Stores => write!(f, "store{plural}"),
            PointerKind::CommitIndex => f.write_str("commitIndex"),
            PointerKind::NextIndex => f.write_str("nextIndex"),
            PointerKind::MatchIndex => f.write_str("matchIndex"),
        }?;
        write!(f, " {}", self.nodes.join(" "))
    }
}
