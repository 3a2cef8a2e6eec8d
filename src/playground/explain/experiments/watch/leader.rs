//! Watches whether a copy has a stable leader.
//!
//! The goal says by which deadline a node must lead. That leader must then hold its role until `limit`, the time at
//! which the copy is judged.

use crate::playground::explain::experiments::cluster::{ExperimentCluster, Leader};
use crate::playground::explain::experiments::goal::{HOLD_TIME, Leadership, Success, TrialOutcome};
use crate::protocol::AdminCommand;
use crate::sim::Step;
use crate::types::{NodeId, Span, Time};

/// A leader must last for [`HOLD_TIME`], and for so many times the longest timeout of any node. So a longer timeout,
/// which only puts off the next disturbance, seldom passes for a cure.
const HOLD_TIMEOUTS: u64 = 5;

/// A leadership transfer that an operator has asked for.
#[derive(Clone, Copy)]
struct Transfer {
    target: NodeId,
    until: Time,
}

#[derive(Clone)]
pub(crate) struct LeaderWatch {
    goal: Leadership,
    deadline: Time,
    pub(super) limit: Time,
    started: Time,
    leader: Option<Leader>,
    /// When the leader last changed; `None` if not in this copy.
    changed: Option<Time>,
    transfer: Option<Transfer>,
    /// Whether the old leader has made way for the target of the transfer, which has not won yet.
    is_handing_over: bool,
}

impl LeaderWatch {
    pub(super) fn new(goal: Leadership, deadline: Time, start: &dyn ExperimentCluster) -> LeaderWatch {
        let leader = start.leader();
        let started = start.now();
        let mut watch = LeaderWatch {
            goal,
            deadline,
            limit: deadline,
            started,
            leader,
            changed: None,
            transfer: None,
            is_handing_over: false,
        };
        watch.limit = watch.hold_from().map_or(deadline, |from| from + HOLD_TIME);
        watch
    }

    /// The time from which the leader has to last. `None` while a leader may still come.
    fn hold_from(&self) -> Option<Time> {
        match self.goal {
            Leadership::Settles if self.leader.is_none() => None,
            Leadership::Settles => Some(self.changed.unwrap_or(self.started)),
            Leadership::Wins { .. } => Some(self.changed.map_or(self.deadline, |changed| changed.max(self.deadline))),
            _ => Some(self.deadline),
        }
    }

    /// Remembers a planned leadership transfer, if the goal allows for one.
    pub(super) fn note_planned(&mut self, step: &Step, now: Time) {
        if let Leadership::Steady { transfer_time: Some(allowed), .. } = self.goal
            && let Step::AdminCommand(_, AdminCommand::Transfer(target)) = step
        {
            self.transfer = Some(Transfer { target: *target, until: now + allowed });
        }
    }

    /// Notes a change of leader, and moves the limit accordingly. The outcome is bad if the goal forbids that change.
    pub(super) fn observe(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        let leader = copy.leader();
        if leader == self.leader {
            return None;
        }
        let now = copy.now();
        let had_leader = self.leader.is_some() || self.is_handing_over;
        // The change is part of a requested transfer if that has not timed out, and no other node than its target wins.
        let open_transfer = self.transfer.filter(|transfer| now <= transfer.until);
        let is_transfer = open_transfer.is_some_and(|transfer| leader.is_none_or(|new| new.node == transfer.target));
        self.is_handing_over = is_transfer && leader.is_none();
        self.leader = leader;
        self.changed = Some(now);
        // The new leader has to last before the copy is judged. Without one, the copy has until the deadline.
        self.limit = self.hold_from().map_or(self.deadline, |from| (from + HOLD_TIME).max(now));

        let is_after_deadline = now > self.deadline;
        let has_lost_leader_late = had_leader && is_after_deadline;
        let breaks_goal = match self.goal {
            // The leader at the deadline must be the last one, so any later change is too late.
            Leadership::Settles | Leadership::Exists => is_after_deadline,
            // A copy without a leader may still elect one after the deadline, but must not lose it.
            Leadership::Remains => has_lost_leader_late,
            Leadership::Wins { epoch } => has_lost_leader_late || leader.is_some_and(|new| new.epoch > epoch),
            // The deadline plays no part here: from `since` on, only a transfer may end a leadership.
            Leadership::Steady { since, .. } => had_leader && now >= since && !is_transfer,
        };
        breaks_goal.then_some(TrialOutcome::Bad)
    }

    /// Judges the copy: it is good if it has a running leader that reaches a majority. Returns `None` and moves the
    /// limit if that leader has yet to outlast several of the longest timeouts.
    pub(super) fn reach_limit(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        let (Some(Leader { node, .. }), Some(hold_from)) = (self.leader, self.hold_from()) else {
            return Some(TrialOutcome::Bad);
        };
        let is_paused = copy.machine(node).paused;
        let longest_timeout = copy.nodes().map(|id| copy.machine(id).timeout.0).max().unwrap_or(0);
        // A paused leader does not count, but another node may still replace it.
        let end = if is_paused { self.deadline } else { hold_from + Span(HOLD_TIMEOUTS * longest_timeout) };
        if end > self.limit {
            self.limit = end;
            return None;
        }
        let can_commit = !is_paused && copy.reaches_majority(node);
        Some(if can_commit {
            TrialOutcome::Good(Success::Leads { node, elected: self.changed })
        } else {
            TrialOutcome::Bad
        })
    }
}
