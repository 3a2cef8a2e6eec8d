//! Watches whether a copy reaches a good state, and then stays in it.

use std::ops::Range;

use crate::playground::explain::experiments::cluster::ExperimentCluster;
use crate::playground::explain::experiments::goal::{GoodState, HOLD_TIME, Success, TrialOutcome};
use crate::types::{NodeId, Time};

#[derive(Clone)]
pub(crate) struct StateWatch {
    state: GoodState,
    /// The time in which the copy has to reach it, including its end.
    period: Range<Time>,
    reached: Option<Reached>,
    last_test: Option<StateTest>,
}

/// Since when in the period the state has held, and under which leader.
#[derive(Clone, Copy)]
struct Reached {
    since: Time,
    leader: NodeId,
}

/// Whether the state held under a leader.
#[derive(Clone, Copy)]
struct StateTest {
    leader: NodeId,
    held: bool,
}

impl StateWatch {
    pub(super) fn new(state: GoodState, period: Range<Time>) -> StateWatch {
        StateWatch { state, period, reached: None, last_test: None }
    }

    pub(super) fn limit(&self) -> Time {
        self.reached.map_or(self.period.end, |reached| reached.since + HOLD_TIME)
    }

    /// Notes since when the state has held under one leader. The outcome is bad if it does not hold, or holds under
    /// another leader, after the period has ended.
    pub(super) fn observe(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        let now = copy.now();
        let leader = copy.leader().map(|leader| leader.node);
        self.last_test = leader.map(|leader| StateTest { leader, held: self.holds_under(leader, copy) });
        let holds_under = self.last_test.filter(|test| test.held).map(|test| test.leader);
        let still_holds = self.reached.is_some_and(|reached| holds_under == Some(reached.leader));
        if still_holds {
            return None;
        }
        self.reached = holds_under.map(|leader| Reached { since: now.max(self.period.start), leader });
        (now > self.period.end).then_some(TrialOutcome::Bad)
    }

    /// Whether the copy is in the good state, given that this node leads.
    fn holds_under(&self, leader: NodeId, copy: &dyn ExperimentCluster) -> bool {
        match self.state {
            GoodState::OneLeader => copy.nodes().all(|id| id == leader || copy.machine(id).leads.is_none()),
            GoodState::Follows(node) if !copy.has_node(node) => false,
            GoodState::Follows(node) => match self.last_test {
                // Reuse the last result, because a view costs more than a step, and most steps concern other nodes.
                Some(test) if test.leader == leader && !copy.has_changed(node) => test.held,
                _ => node == leader || copy.view(node).is_some_and(|view| view.leader == Some(leader)),
            },
        }
    }

    /// Judges the copy: it is good if the state holds under a leader that reaches a majority.
    pub(super) fn reach_limit(&self, copy: &dyn ExperimentCluster) -> TrialOutcome {
        match self.reached.filter(|reached| copy.reaches_majority(reached.leader)) {
            Some(Reached { since, leader }) => TrialOutcome::Good(Success::Holds { leader, at: since }),
            None => TrialOutcome::Bad,
        }
    }
}
