//! The past of a run, step by step: what each step did, and how the cluster looked after it.

use std::rc::Rc;

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::view::{Message, Transition};
use raft_playground::playground::timeline::LoggedEvent;
use raft_playground::playground::view::View;
use raft_playground::types::{NodeId, NodeSet, Process, Time};

use super::history::{History, text_of};

/// What is compared after each step. The default stands for a node that is down.
#[derive(Clone, Copy, Default)]
pub(super) struct NodeState {
    pub up: bool,
    pub committed: u64,
    pub last_slot: u64,
    pub epoch: u64,
    pub leads: bool,
    pub voters: NodeSet,
}

/// One step of a run.
pub(super) struct Frame {
    pub steps: u64,
    pub at: Time,
    pub transition: Transition,
    pub events: Vec<LoggedEvent>,
    pub nodes_before: Vec<NodeState>,
    pub nodes_after: Vec<NodeState>,
}

/// A field of a message as a text.
pub(super) fn field<'m>(message: &'m Message, name: &str) -> &'m str {
    message.message.facts.iter().find(|fact| fact.name == name).map_or("", |fact| &fact.value)
}

/// The command that a client sends in an event. Its `request` can also say how a get is to be read.
pub(super) fn sent_command(event: &LoggedEvent) -> String {
    text_of(event, "request").split(" by ").next().unwrap_or_default().to_string()
}

/// Zero if the event has no such number.
pub(super) fn number_of(event: &LoggedEvent, name: &str) -> u64 {
    text_of(event, name).parse().unwrap_or(0)
}

/// Whether a slot is among the entries from `first` to `last` of an event.
pub(super) fn covers(event: &LoggedEvent, slot: u64) -> bool {
    (number_of(event, "first")..=number_of(event, "last")).contains(&slot)
}

impl Frame {
    pub(super) fn before(&self, node: NodeId) -> NodeState {
        self.nodes_before.get(node.index()).copied().unwrap_or_default()
    }

    pub(super) fn after(&self, node: NodeId) -> NodeState {
        self.nodes_after.get(node.index()).copied().unwrap_or_default()
    }

    pub(super) fn has_leader(&self) -> bool {
        self.nodes_after.iter().any(|node| node.leads)
    }

    pub(super) fn has(&self, kind: &str) -> bool {
        self.events.iter().any(|event| event.kind == kind)
    }

    pub(super) fn events_of(&self, who: impl Into<Process>, kind: &str) -> impl Iterator<Item = &LoggedEvent> {
        let who = Some(who.into());
        self.events.iter().filter(move |event| event.kind == kind && event.line.who == who)
    }

    pub(super) fn event(&self, who: impl Into<Process>, kind: &str) -> Option<&LoggedEvent> {
        self.events_of(who, kind).next()
    }

    /// The message that has arrived on a link in this step.
    pub(super) fn arrival(&self, from: NodeId, to: NodeId) -> Option<&Message> {
        let ends = (from.into(), to.into());
        self.transition.delivered.iter().find(|message| (message.id.from, message.id.to) == ends)
    }

    /// Whether the commit index of a node reaches a slot in this step, other than by a restart from its snapshot.
    pub(super) fn commits(&self, node: NodeId, slot: u64) -> bool {
        let is_restored = !self.before(node).up && !self.has("entries-committed") && !self.has("note");
        !is_restored && self.before(node).committed < slot && slot <= self.after(node).committed
    }
}

impl History {
    pub(super) fn frames_where(&self, matches: impl Fn(&Frame) -> bool) -> Vec<Rc<Frame>> {
        self.frames.iter().filter(|frame| matches(frame)).cloned().collect()
    }

    pub(super) fn last_frame(&self, matches: impl Fn(&Frame) -> bool) -> Option<Rc<Frame>> {
        self.frames.iter().rfind(|frame| matches(frame)).cloned()
    }

    pub(super) fn any_frame(&self, matches: impl Fn(&Frame) -> bool) -> bool {
        self.frames.iter().any(|frame| matches(frame))
    }

    /// The steps after the step `after`, and before the step `before`.
    pub(super) fn frames_between(&self, after: u64, before: u64) -> &[Rc<Frame>] {
        let first = self.frames.partition_point(|frame| frame.steps <= after);
        let end = self.frames.partition_point(|frame| frame.steps < before);
        &self.frames[first..end.max(first)]
    }

    /// The step in which a node last began to lead before the step `before`. A primary that restarts only goes on.
    pub(super) fn start_of_lead(&self, node: NodeId, before: u64) -> Option<u64> {
        let begins = |frame: &Frame| frame.after(node).leads && !frame.before(node).leads && !frame.has("restarted");
        self.last_frame(|frame| frame.steps < before && begins(frame)).map(|frame| frame.steps)
    }

    /// The cluster after so many steps, with its logs from a slot on.
    pub(super) fn view_after(&mut self, steps: u64, from_slot: Option<u64>) -> Rc<View> {
        let run = &mut self.run;
        let replay = || {
            let here = run.exact_moment();
            run.seek(steps).expect("an earlier moment");
            let view = run.view_without_messages(from_slot);
            run.seek_moment(here).expect("the present");
            Rc::new(view)
        };
        self.past_views.entry((steps, from_slot)).or_insert_with(replay).clone()
    }

    /// Whether something held after one of the steps at this time.
    pub(super) fn held_at(&mut self, at: Time, from_slot: Option<u64>, holds: impl Fn(&View) -> bool) -> bool {
        let frames = self.frames_where(|frame| frame.at == at);
        frames.iter().rev().any(|frame| holds(&self.view_after(frame.steps, from_slot)))
    }
}
