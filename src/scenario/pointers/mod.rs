//! Finds what the `point` lines of a run point at.

#[cfg(all(test, feature = "cli"))]
mod tests;

use serde::Serialize;

use crate::kv::ShownKeys;
use crate::playground::Playground;
use crate::playground::timeline::PlayedLine;
use crate::playground::view::{NodeCard, WINDOW};
use crate::scenario::condition::node_card;
use crate::scenario::point_line::{PointLine, PointerKind};
use crate::scenario::{Failure, Line, Run, ScriptAction, Wait};
use crate::types::{NodeId, NodeSet};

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

/// A pointer that shows from a step until its scene ends.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct TimedPointer {
    /// How many steps the run has had when it appears.
    pub(crate) step: u64,
    /// What it points at.
    pub(crate) pointer: Pointer,
}

/// A `point` line whose target does not exist.
pub(crate) struct MissingTarget {
    /// The index of the line in the script.
    #[cfg_attr(target_arch = "wasm32", allow(dead_code))]
    pub(crate) line: usize,
    pub(crate) failure: Failure,
}

/// What some lines of a script point at.
#[derive(Default)]
pub(crate) struct ScriptPointers {
    pub(crate) found: Vec<TimedPointer>,
    /// The first line without a target. None once a visitor has changed the run, since that is no fault of the script.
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
        let mut replay: Option<Playground> = None;
        for (index, step) in lines.filter(|(index, _)| *index >= first_line) {
            let Some(text) = script.get(index).and_then(|line| line.action.as_ref()?.point_text()) else { continue };
            // The run has been at this step, so a replay gets there, too.
            replay = match replay {
                Some(cluster) if cluster.steps() == step => Some(cluster),
                Some(mut cluster) => cluster.seek(step).ok().map(|_| cluster),
                None => self.cluster.copy_at(step).ok(),
            };
            let Some(cluster) = &replay else { break };

            let words: Vec<&str> = text.split(' ').collect();
            match PointLine::parse(&words).and_then(|line| line.find(cluster)) {
                Ok(pointer) => pointers.found.push(TimedPointer { step, pointer }),
                Err(why) => {
                    let failure = Failure::Refused { line: format!("point {text}"), at: cluster.moment(), why };
                    pointers.missing.get_or_insert(MissingTarget { line: index, failure });
                }
            }
        }
        pointers.missing.take_if(|_| self.may_be_changed());
        pointers
    }

    /// Whether somebody has taken a step, or may have done so before the run was saved.
    fn may_be_changed(&self) -> bool {
        let scenario = self.scenario();
        let is_saved = scenario.opens_hash.is_some() || scenario.opens_at.is_some_and(|moment| moment.steps.is_some());
        let played = self.cluster.played_lines();
        is_saved || self.cluster.script().iter().any(|recorded| !PlayedLine::any_includes(played, recorded))
    }
}

/// Whether a line can stand between the last step of a scene and the next `say`.
fn closes_scene(line: &Line) -> bool {
    match (&line.wait, &line.action) {
        (None, Some(ScriptAction::Note(_) | ScriptAction::Ask(_) | ScriptAction::Expect(_))) => true,
        // The last step has made the condition true, but the run has yet to notice.
        (Some(Wait::For(_)), None) => true,
        _ => false,
    }
}

impl PointLine {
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

impl Pointer {
    /// Fails unless all that it points at exists at the present moment.
    fn check(&self, cluster: &Playground) -> Result<(), String> {
        let view = cluster.with_details(cluster.brief_view(Some(1), ShownKeys::None));
        for node in self.nodes.iter() {
            let card = node_card(&view, node)?;
            match self.kind {
                PointerKind::Entries | PointerKind::Copies => self.check_entries(cluster, node)?,
                PointerKind::Stores if card.node.store.is_none() => {
                    return Err(format!("{node} has no store: name a node that has one"));
                }
                PointerKind::CommitIndex if !view.details[node.index()].tracks_commits => {
                    return Err(format!(
                        "{node} keeps no commitIndex: point at something else, such as `server {node}`"
                    ));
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
