//! Follows each log repair, from the rejection that a leader handles until the follower has caught up.

use serde::Serialize;

use crate::protocol::Protocol;
use crate::sim::{Cluster, StepEvent};
use crate::types::NodeId;

/// A leader that brings a follower's log in line with its own.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct LogRepair {
    pub(crate) leader: NodeId,
    pub(crate) follower: NodeId,
    /// The next slot that the leader will send. In Raft: `nextIndex`.
    pub(crate) next: u64,
}

#[derive(Clone, Copy, Debug)]
struct OpenRepair {
    shown: LogRepair,
    /// The end of the leader's log at the latest rejection.
    goal: u64,
}

/// The repairs that are in progress.
#[derive(Clone, Debug, Default)]
pub(crate) struct RepairTracker {
    open: Vec<OpenRepair>,
}

impl RepairTracker {
    /// Call it after every step.
    pub(crate) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        let state_of = |id: NodeId| cluster.states()[id.index()].as_ref();
        for event in cluster.events() {
            if let StepEvent::Noted(leader, note) = event
                && let Some(follower) = P::follower_to_repair(note)
                && let Some(state) = state_of(*leader)
            {
                self.start(*leader, follower, state.last_slot());
            }
        }
        self.update(&|OpenRepair { shown, goal }| state_of(shown.leader)?.next_slot_of_repair(shown.follower, goal));
    }

    /// Leaves `next` for [`RepairTracker::update`] to fill in.
    fn start(&mut self, leader: NodeId, follower: NodeId, goal: u64) {
        match self.open.iter_mut().find(|open| open.shown.leader == leader && open.shown.follower == follower) {
            Some(open) => open.goal = goal,
            None => self.open.push(OpenRepair { shown: LogRepair { leader, follower, next: 0 }, goal }),
        }
    }

    /// Moves each repair to its next slot, and drops those that have none.
    fn update(&mut self, next_slot: &dyn Fn(OpenRepair) -> Option<u64>) {
        self.open.retain_mut(|open| {
            let Some(next) = next_slot(*open) else { return false };
            open.shown.next = next;
            true
        });
    }

    pub(crate) fn current(&self) -> Vec<LogRepair> {
        self.open.iter().map(|open| open.shown).collect()
    }
}
