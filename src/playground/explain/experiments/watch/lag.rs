//! Watches whether a node of a copy catches up, and then keeps up.
//!
//! A node keeps up while it knows of every commit that is older than [`MAX_LAG`]. Older commits are *overdue*.

use std::collections::VecDeque;
use std::ops::Range;

use crate::playground::explain::experiments::cluster::ExperimentCluster;
use crate::playground::explain::experiments::goal::{HOLD_TIME, MAX_LAG, Success, TrialOutcome};
use crate::types::{NodeId, Time};

/// The commit of a slot, or the moment at which the node knew of it.
#[derive(Clone, Copy)]
struct TimedSlot {
    slot: u64,
    at: Time,
}

#[derive(Clone)]
pub(crate) struct LagWatch {
    node: NodeId,
    /// The time in which the node has to catch up, including its end.
    period: Range<Time>,
    /// The highest slot that any node has committed.
    committed: u64,
    /// The node is behind unless it knows of this slot.
    overdue: u64,
    /// The later commits, which the node may still lack, oldest first.
    recent: VecDeque<TimedSlot>,
    /// Since when in the period the node has kept up, and what it knew then.
    caught_up: Option<TimedSlot>,
}

impl LagWatch {
    pub(super) fn new(node: NodeId, slot: u64, period: Range<Time>, start: &dyn ExperimentCluster) -> LagWatch {
        let committed = highest_commit(start).max(slot);
        LagWatch { node, period, committed, overdue: committed, recent: VecDeque::new(), caught_up: None }
    }

    pub(super) fn limit(&self) -> Time {
        self.caught_up.map_or(self.period.end, |caught_up| caught_up.at + HOLD_TIME)
    }

    /// Notes new commits, and since when the node has kept up. The outcome is bad if it lags after the period has
    /// ended.
    pub(super) fn observe(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        let now = copy.now();
        let committed = highest_commit(copy);
        if committed > self.committed {
            self.committed = committed;
            self.recent.push_back(TimedSlot { slot: committed, at: now });
        }
        while let Some(oldest) = self.recent.front().filter(|oldest| oldest.at + MAX_LAG < now) {
            self.overdue = oldest.slot;
            self.recent.pop_front();
        }

        let known = if copy.has_node(self.node) { copy.machine(self.node).committed } else { 0 };
        if known < self.overdue {
            self.caught_up = None;
            return (now > self.period.end).then_some(TrialOutcome::Bad);
        }
        // Keeping up counts only from the start of the period.
        if self.caught_up.is_none() || now <= self.period.start {
            self.caught_up = Some(TimedSlot { slot: known, at: now.max(self.period.start) });
        }
        None
    }

    pub(super) fn reach_limit(&mut self, copy: &dyn ExperimentCluster) -> TrialOutcome {
        // Time has passed since the last step, so a commit may have become overdue.
        self.observe(copy);
        self.caught_up
            .map_or(TrialOutcome::Bad, |TimedSlot { slot, at }| TrialOutcome::Good(Success::CaughtUp { slot, at }))
    }
}

fn highest_commit(copy: &dyn ExperimentCluster) -> u64 {
    copy.nodes().map(|id| copy.machine(id).committed).max().unwrap_or(0)
}
