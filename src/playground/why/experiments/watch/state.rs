//! Watches whether a copy reaches a good state, and then stays in it.

use std::ops::Range;

use crate::playground::why::experiments::cluster::ExperimentCluster;
use crate::playground::why::experiments::goal::{CALM, GoodState, Success, TrialOutcome};
use crate::types::{NodeId, Time};

#[derive(Clone)]
pub(crate) struct StateWatch {
    state: GoodState,
    /// The time in which the copy has to reach it, including its end.
    period: Range<Time>,
    /// Since when in the period it has held, and under which leader.
    reached: Option<(Time, NodeId)>,
    /// The leader under which the state was last tested, and whether it held.
    last_test: Option<(NodeId, bool)>,
}

impl StateWatch {
    pub(super) fn new(state: GoodState, period: Range<Time>) -> StateWatch {
        StateWatch { state, period, reached: None, last_test: None }
    }

    pub(super) fn limit(&self) -> Time {
        self.reached.map_or(self.period.end, |(since, _)| since + CALM)
    }

    pub(super) fn observe(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        let now = copy.now();
        self.last_test = copy.leader().map(|leader| (leader.node, self.holds_under(leader.node, copy)));
        let leader = self.last_test.and_then(|(leader, holds)| holds.then_some(leader));
        if leader.is_some() && leader == self.reached.map(|(_, leader)| leader) {
            return None;
        }
        self.reached = leader.map(|leader| (now.max(self.period.start), leader));
        (now > self.period.end).then_some(TrialOutcome::Bad)
    }

    fn holds_under(&self, leader: NodeId, copy: &dyn ExperimentCluster) -> bool {
        match self.state {
            GoodState::OneLeader => copy.nodes().all(|id| id == leader || copy.machine(id).leads.is_none()),
            // A step that a replay has skipped may be the one that starts the node.
            GoodState::Follows(node) if node.0 > copy.count() => false,
            GoodState::Follows(node) => match self.last_test {
                // A view costs more than a step, and most steps concern other nodes.
                Some((tested, held)) if tested == leader && !copy.has_changed(node) => held,
                _ => node == leader || copy.view(node).is_some_and(|it| it.leader == Some(leader)),
            },
        }
    }

    pub(super) fn reach_limit(&self, copy: &dyn ExperimentCluster) -> TrialOutcome {
        match self.reached.filter(|(_, leader)| copy.reaches_majority(*leader)) {
            Some((at, leader)) => TrialOutcome::Good(Success::Holds { leader, at }),
            None => TrialOutcome::Bad,
        }
    }
}
