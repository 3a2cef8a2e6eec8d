//! The `point` line, which frames what the sentence of a scene names: `point entry 10 on n1 n4`.
//!
//! The line is no step, and a run passes it without looking at it. Whoever shows a scene asks for its pointers
//! afterwards. So a story that is played with another seed or an injected bug never fails because of one, and only the
//! tools of an author report a missing target.

use std::fmt;

use serde::Serialize;

use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::view::{NodeCard, WINDOW};
use crate::scenario::condition::node_card;
use crate::scenario::{Failure, Line, Run, ScriptAction};
use crate::sim::Roles;
use crate::types::{NodeId, NodeSet, did_you_mean, fold_name};

/// [`ScriptAction`] is public and cannot get a variant, so the line is kept as a note, which programs know to change
/// nothing. This prefix tells it from a real note, whose text is always one line.
const NOTE_PREFIX: &str = "\npoint ";

const TARGETS: [&str; 8] =
    ["entry", "entries", "copies", "servers", "stores", "commitIndex", "nextIndex", "matchIndex"];

/// What a scene points at.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct Pointer {
    /// The part of the nodes.
    pub(crate) kind: PointerKind,
    /// Only one for `copies`, `nextIndex` and `matchIndex`.
    pub(crate) nodes: NodeSet,
    /// The index of the first entry, for `entries` and `copies`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) first: Option<u64>,
    /// The index of the last entry.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub(crate) last: Option<u64>,
}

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

/// A pointer that shows from a step until its scene ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TimedPointer {
    /// How many steps the run has had when it appears.
    pub(crate) step: u64,
    /// What it points at.
    pub(crate) pointer: Pointer,
}

/// What follows the word `point`.
#[derive(PartialEq, Debug)]
pub(super) struct PointLine {
    kind: PointerKind,
    entries: Option<(u64, u64)>,
    /// Nodes or roles.
    nodes: Vec<String>,
}

impl ScriptAction {
    /// What follows the word `point`, if this is such a line.
    pub(crate) fn point_text(&self) -> Option<&str> {
        match self {
            ScriptAction::Note(text) => text.strip_prefix(NOTE_PREFIX),
            _ => None,
        }
    }
}

impl Line {
    pub(crate) fn is_point(&self) -> bool {
        self.action.as_ref().is_some_and(|action| action.point_text().is_some())
    }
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
            return Err(format!("`point {}` is not complete: expected `point {example}`", words.join(" ")));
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

    pub(super) fn into_action(self) -> ScriptAction {
        ScriptAction::Note(format!("{NOTE_PREFIX}{self}"))
    }

    /// The pointer at the present moment. The error says what is missing.
    fn find(&self, cluster: &Playground) -> Result<Pointer, String> {
        let roles = cluster.brief_view(Some(1), ShownKeys::None).roles();
        let node_of = |text: &String| roles.node(text).map_err(|why| format!("{why}, so name a node such as n1"));
        let nodes = self.nodes.iter().map(node_of).collect::<Result<NodeSet, _>>()?;
        let (first, last) = self.entries.unzip();
        let pointer = Pointer { kind: self.kind, nodes, first, last };
        pointer.check(cluster)?;
        Ok(pointer)
    }
}

fn unknown_target(target: &str, rest: &[&str]) -> String {
    let words = [&[target], rest].concat();
    let lines = [[&["servers"], &words[..]].concat(), [&["entry"], &words[..]].concat(), rest.to_vec()];
    // The last reading is for `point at entry 3 on n1`.
    if let Some(line) = lines.iter().find_map(|words| PointLine::parse_known(words)) {
        return format!("cannot point at `{target}`: write `point {line}`");
    }
    format!("cannot point at `{target}`: expected one of {}{}", TARGETS.join(", "), did_you_mean(target, TARGETS))
}

impl PointLine {
    /// Like [`PointLine::parse`], but looks for no advice, which could take a call for each word.
    fn parse_known(words: &[&str]) -> Option<PointLine> {
        let is_known = words.first().is_some_and(|word| TARGETS.contains(word));
        if is_known { PointLine::parse(words).ok() } else { None }
    }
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

impl Pointer {
    /// Fails unless all that it points at exists at the present moment.
    pub(crate) fn check(&self, cluster: &Playground) -> Result<(), String> {
        let view = cluster.brief_view(Some(1), ShownKeys::None);
        for node in self.nodes.iter() {
            let card = node_card(&view, node)?;
            match self.kind {
                PointerKind::Entries | PointerKind::Copies => self.check_entries(cluster, node)?,
                PointerKind::Stores if card.node.store.is_none() => {
                    return Err(format!("{node} has no store: name a node that has one"));
                }
                PointerKind::NextIndex | PointerKind::MatchIndex => check_leader(card)?,
                PointerKind::Servers | PointerKind::Stores | PointerKind::CommitIndex => {}
            }
        }
        Ok(())
    }

    fn check_entries(&self, cluster: &Playground, node: NodeId) -> Result<(), String> {
        let Some((first, last)) = self.first.zip(self.last) else { return Ok(()) };
        // A view has only a window of the log.
        for from in (first..=last).step_by(usize::try_from(WINDOW).unwrap_or(1)) {
            let view = cluster.brief_view(Some(from.min(u64::MAX - WINDOW)), ShownKeys::None);
            let log = &node_card(&view, node)?.node;
            let mut indexes = from..=last.min(from.saturating_add(WINDOW - 1));
            let Some(missing) = indexes.find(|index| log.slots.iter().all(|slot| slot.index != *index)) else {
                continue;
            };
            let reason = if missing < log.first_slot {
                format!("its log starts at {}", log.first_slot)
            } else if log.last_slot == 0 {
                "its log is empty".to_string()
            } else if missing > log.last_slot {
                format!("its log ends at {}", log.last_slot)
            } else {
                "its log has a gap there".to_string()
            };
            return Err(format!(
                "{node} has no entry {missing} ({reason}): name another entry, or move the line to where {node} has it"
            ));
        }
        Ok(())
    }
}

fn check_leader(card: &NodeCard) -> Result<(), String> {
    let node = card.id;
    if !card.is_leader() {
        let state = if card.up { "does not lead" } else { "is down" };
        return Err(format!("{node} {state}: name the leader, or move the line to where {node} leads"));
    }
    if card.node.peers.is_empty() {
        return Err(format!("{node} keeps no indexes of other nodes: point at entries instead"));
    }
    Ok(())
}

/// A `point` line whose target does not exist.
pub(crate) struct MissingTarget {
    /// The index of the line in the script.
    pub(crate) line: usize,
    pub(crate) failure: Failure,
}

/// What some lines of a script point at.
#[derive(Default)]
pub(crate) struct ScriptPointers {
    pub(crate) found: Vec<TimedPointer>,
    /// The first line that has no pointer.
    pub(crate) missing: Option<MissingTarget>,
}

impl Run {
    /// The pointers of the lines that have been played, from the one with this index on.
    pub(crate) fn pointers_since(&self, first_line: usize) -> ScriptPointers {
        let script = &self.scenario().script;
        let played = self.cluster.played_lines().iter().map(|played| (played.line, played.to));
        // A saved run opens right after its last step, but the lines that close the scene belong to that moment.
        let closing = (self.next_line_index()..script.len()).take_while(|index| closes_scene(&script[*index]));
        let lines = played.chain(closing.map(|index| (index, self.cluster.steps())));

        let mut pointers = ScriptPointers::default();
        for (index, step) in lines.filter(|(index, _)| *index >= first_line) {
            let Some(text) = script.get(index).and_then(|line| line.action.as_ref()?.point_text()) else { continue };
            // The run has been at this step, so the copy cannot fail.
            let Ok(cluster) = self.cluster.copy_at(step) else { continue };
            let words: Vec<&str> = text.split(' ').collect();
            match PointLine::parse(&words).and_then(|line| line.find(&cluster)) {
                Ok(pointer) => pointers.found.push(TimedPointer { step, pointer }),
                Err(why) => {
                    let failure = Failure::Refused { line: format!("point {text}"), at: cluster.moment(), why };
                    pointers.missing.get_or_insert(MissingTarget { line: index, failure });
                }
            }
        }
        pointers
    }

    /// Plays the `point` lines that come next and wait for nothing. They go with the line before them, so a run stops
    /// at the same places with and without them.
    pub(super) fn pass_point_lines(&mut self) {
        while self.next_line().is_some_and(|line| line.is_point() && line.wait.is_none()) {
            self.cluster.mark_line_played(self.next_line_index(), self.cluster.steps());
        }
    }
}

/// Whether a line can stand between the last step of a scene and the next `say`.
fn closes_scene(line: &Line) -> bool {
    let is_still = matches!(line.action, Some(ScriptAction::Note(_) | ScriptAction::Ask(_) | ScriptAction::Expect(_)));
    is_still && line.wait.is_none()
}
