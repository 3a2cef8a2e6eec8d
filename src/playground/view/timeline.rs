//! The position of a moment in the timeline, and the difference between two branches.

use serde::Serialize;

use crate::playground::timeline::{NextStep, RunState, Timeline};
use crate::playground::view::{NodeCard, View};
use crate::protocol::view::Vocabulary;
use crate::types::{NodeId, Time};

/// The position of a moment in the timeline.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[non_exhaustive]
pub struct TimelineStatus {
    /// The time of the last event; the start if there was none.
    pub since: Time,
    /// The time up to which the branch was simulated.
    pub end: Time,
    /// How many steps the branch has up to there.
    pub end_steps: u64,
    /// Whether this moment is the end of the branch: the next event will be new, not a replay.
    pub live: bool,
    /// The id of the current branch.
    pub branch: u32,
    /// How many branches there are.
    pub branches: u64,
    /// The step that `undo` would undo.
    pub undo: Option<String>,
    /// Whether there is something to redo.
    pub redo: bool,
}

impl TimelineStatus {
    /// The position of a timeline's present moment.
    pub(crate) fn of<M: RunState>(timeline: &Timeline<M>) -> TimelineStatus {
        let (end_steps, end) = timeline.end();
        TimelineStatus {
            since: timeline.last_event_at(),
            end,
            end_steps,
            live: timeline.is_live(),
            branch: timeline.current_branch(),
            branches: timeline.branch_count(),
            undo: timeline.step_to_undo().map(|recorded| recorded.step.to_string()),
            redo: timeline.can_redo(),
        }
    }
}

/// The first difference between two branches.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Difference {
    /// The number of the first event that differs, from 1.
    pub number: u64,
    /// That event on the first branch; none if the branch ends before it.
    pub left: Option<NextStep>,
    /// That event on the second branch.
    pub right: Option<NextStep>,
    /// The differences between the nodes just after it.
    pub differences: Vec<NodeDifference>,
}

/// A value of a node that differs between two branches.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeDifference {
    /// The node.
    pub node: NodeId,
    /// The name of the value: `role`, or a term of the protocol.
    pub what: &'static str,
    /// The value on the first branch.
    pub left: String,
    /// The value on the second branch.
    pub right: String,
}

impl NodeDifference {
    /// All differences between the nodes of two views.
    pub(crate) fn between(left: &View, right: &View, words: &Vocabulary) -> Vec<NodeDifference> {
        let mut differences = Vec::new();
        for (left, right) in left.nodes.iter().zip(&right.nodes) {
            let node = left.id;
            for ((what, left), (_, right)) in values(left, words).into_iter().zip(values(right, words)) {
                if left != right {
                    differences.push(NodeDifference { node, what, left, right });
                }
            }
        }
        differences
    }
}

/// The values of a node that are compared, with their names.
fn values(card: &NodeCard, words: &Vocabulary) -> Vec<(&'static str, String)> {
    let NodeCard { node, up, paused, .. } = card;
    let machine = match (up, paused) {
        (false, _) => "crashed",
        (true, true) => "paused",
        (true, false) => "runs",
    };
    let none = || "none".to_string();
    let epoch = node.epoch.as_ref().map_or_else(none, |epoch| epoch.text.clone());
    let mut values = vec![("machine", machine.to_string()), ("role", node.role.to_string())];
    if !words.epoch.is_empty() {
        values.push((words.epoch, epoch));
    }
    values.push(("leader", node.leader.map_or_else(none, |leader| leader.to_string())));
    values.push(("length", node.last_slot.to_string()));
    values.push((words.committed, node.committed.to_string()));
    values.push((words.applied, node.applied.to_string()));
    values
}
