//! Replays actions in a fresh cluster, checks it, and keeps track of message origins.

use std::collections::HashMap;

use crate::check::{LIVENESS, PATIENCE, Violation};
use crate::drive::replay::cluster::ReplayedCluster;
use crate::drive::replay::{Action, MessageOrigin, NumberedAction, ReplayedAction};
use crate::sim::{Links, MAX_SETTLED_MESSAGES, SimEvent, Step};
use crate::types::{MessageId, Process, SortedMap, Time};

/// Added to [`MessageOrigin::nth`] for a copy that the network made at random.
const RANDOM_COPY: u32 = 1 << 31;

/// A step that a person or a fault took, not the schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct TimedStep {
    /// The time of the step.
    pub at: Time,
    /// The number of steps before it; `None` if it came after all events that were due by `at`.
    pub before: Option<u64>,
    /// The step.
    pub step: Step,
}

/// The result of replaying actions.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct ReplayResult {
    /// The actions up to the violation, without the impossible ones.
    pub done: Vec<ReplayedAction>,
    /// The violation, if there was one.
    pub violation: Option<Violation>,
    /// For [`LIVENESS`]: whether the cluster made progress in the end.
    pub progress: bool,
    /// The number of steps, as a measure of cost.
    pub steps: u64,
}

/// Which action caused which message. Nothing iterates over the maps, so their order does not matter.
#[derive(Default)]
pub(super) struct Origins {
    ids: HashMap<MessageOrigin, MessageId>,
    /// The inverse of `ids`.
    origins: HashMap<MessageId, MessageOrigin>,
    /// The number of the action that has sent the last message.
    current_action: u32,
    /// How many messages that action has caused on each link.
    sent: SortedMap<(Process, Process), u32>,
}

impl Origins {
    pub(super) fn of(&self, id: MessageId) -> Option<MessageOrigin> {
        self.origins.get(&id).copied()
    }

    pub(super) fn insert(&mut self, origin: MessageOrigin, id: MessageId) {
        self.ids.insert(origin, id);
        self.origins.insert(id, origin);
    }

    /// Records the origin of the message, if this event sent one for the action of this number.
    fn record(&mut self, event: &SimEvent, action: u32) {
        let (id, is_random_copy) = match event {
            SimEvent::Sent(id) => (id, false),
            SimEvent::Duplicated { copy, forced } => (copy, !forced),
            _ => return,
        };
        if self.current_action != action {
            self.current_action = action;
            self.sent = SortedMap::default();
        }
        let link = (id.from, id.to);
        let count = self.sent.get(&link).copied().unwrap_or(0);
        let nth = if is_random_copy {
            // A random copy shares the number of its original, so that the messages after it keep their numbers.
            count | RANDOM_COPY
        } else {
            self.sent.insert(link, count + 1);
            count + 1
        };
        self.insert(MessageOrigin { action, from: id.from, to: id.to, nth }, *id);
    }
}

pub(crate) struct Replayer<'a> {
    pub(super) cluster: &'a mut dyn ReplayedCluster,
    /// Whether to check liveness at the end instead of an invariant.
    checks_liveness: bool,
    pub(super) origins: Origins,
    pub(super) done: Vec<ReplayedAction>,
    max_steps: u64,
}

impl<'a> Replayer<'a> {
    /// `cluster` comes from [`start`](super::start), with the same invariant.
    pub(crate) fn new(cluster: &'a mut dyn ReplayedCluster, invariant: &str) -> Self {
        let mut origins = Origins::default();
        cluster.events().into_iter().for_each(|event| origins.record(event, 0));
        Replayer { cluster, checks_liveness: invariant == LIVENESS, origins, done: Vec::new(), max_steps: u64::MAX }
    }

    /// Replays actions until the invariant breaks. The schedule runs where an action says so, and after the last action
    /// until `end`.
    ///
    /// [`LIVENESS`] breaks if the cluster made no progress in the last [`PATIENCE`] before `end`, although the network
    /// was healed, or although some node could lead in spite of the links that stayed cut. The replay gives up after
    /// `max_steps` steps.
    pub(crate) fn play(mut self, actions: &[NumberedAction], end: Time, max_steps: u64) -> ReplayResult {
        self.max_steps = max_steps;
        for action in actions {
            if self.is_over() {
                break;
            }
            self.replay(action);
        }
        self.finish(end)
    }

    /// Whether these actions replace only the disks of nodes that all others have forgotten.
    pub(crate) fn replaces_disks_safely(mut self, actions: &[NumberedAction]) -> bool {
        actions.iter().all(|numbered| {
            let is_safe = numbered.action.replaced_disk().is_none_or(|node| self.cluster.is_forgotten(node));
            self.replay(numbered);
            is_safe
        })
    }

    /// Whether the invariant is broken, or the limit of steps is reached.
    pub(super) fn is_over(&self) -> bool {
        self.cluster.violation().is_some() || self.cluster.steps() >= self.max_steps
    }

    /// Applies a step for the action of this number. Returns false if the step is impossible.
    pub(super) fn apply(&mut self, step: &Step, action: u32) -> bool {
        let done = self.cluster.apply(step);
        if done {
            self.cluster.events().into_iter().for_each(|event| self.origins.record(event, action));
        }
        done
    }

    /// Runs the schedule up to this time, for the action of this number. Returns false if the replay is over before.
    fn run_until(&mut self, until: Time, action: u32) -> bool {
        self.cluster.run_until(until, self.max_steps, &mut |event| self.origins.record(event, action))
    }

    /// Runs the schedule to the end. For liveness, the last [`PATIENCE`] of this time is the waiting window.
    pub(super) fn finish(mut self, end: Time) -> ReplayResult {
        let from = if self.checks_liveness { Time(end.0.saturating_sub(PATIENCE.0)) } else { end };
        let has_reached_window = self.run_until(from, 0) && self.cluster.now() == from;
        let progress = self.checks_liveness && has_reached_window && self.cluster.makes_progress(self.max_steps);
        ReplayResult { progress, ..self.into_result() }
    }

    pub(super) fn into_result(self) -> ReplayResult {
        let violation = self.cluster.violation().cloned();
        let steps = self.cluster.steps();
        ReplayResult { done: self.done, violation, progress: false, steps }
    }

    /// Replays an action, if it is possible.
    pub(super) fn replay(&mut self, numbered: &NumberedAction) {
        let NumberedAction { number, action } = numbered;
        let (script_action, done) = match action {
            Action::Step(step) => (action.clone(), self.apply(step, *number)),
            Action::Wait(time) => {
                let waits = self.cluster.now() < *time;
                self.run_until(*time, *number);
                (action.clone(), waits)
            }
            Action::Message(op, origin) => match self.origins.ids.get(origin).copied() {
                Some(id) => (self.cluster.script_action(*op, id), self.apply(&op.step(id), *number)),
                None => return,
            },
            Action::Oldest { op, from, to, kind } => match self.cluster.oldest_message(*from, *to, kind) {
                Some(id) => (action.clone(), self.apply(&op.step(id), *number)),
                None => return,
            },
            Action::All(links) => (action.clone(), self.deliver_all(*links, *number)),
            Action::Settle => (action.clone(), self.settle(*number)),
        };
        if done {
            self.done.push(ReplayedAction { action: numbered.clone(), script_action });
        }
    }

    /// Delivers the messages that are on these links now. Returns whether there were any.
    fn deliver_all(&mut self, links: Links, action: u32) -> bool {
        let steps = self.cluster.delivery_steps(links);
        for step in &steps {
            if self.is_over() || !self.apply(step, action) {
                break;
            }
        }
        !steps.is_empty()
    }

    /// Delivers messages, and those that they cause, until none is left. Returns whether it has delivered any.
    fn settle(&mut self, action: u32) -> bool {
        for count in 0..MAX_SETTLED_MESSAGES {
            let Some(step) = self.cluster.delivery_steps(Links::All).into_iter().next() else { return count > 0 };
            if self.is_over() || !self.apply(&step, action) {
                return count > 0;
            }
        }
        true
    }
}
