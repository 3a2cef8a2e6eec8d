//! What an operator asks of a cluster. The node that was asked repeats the goal to the leader until it sees the result,
//! and the leader takes the next step towards it each time. So a goal outlives a change of the leader.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{ClientResult, Failure};
use crate::protocol::AdminCommand;
use crate::raft::Hosted;
use crate::types::{NodeId, NodeSet};

/// Longer than for a request, since a new voter has to catch up first. After it, the operator can ask again.
pub(super) const GOAL_TIME: Duration = Duration::from_secs(10);
/// A learner that lacks more committed entries would hold up the cluster as a voter (dissertation, §4.2.1).
const CAUGHT_UP: u64 = 1000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Goal {
    Voter(NodeId),
    Learner(NodeId),
    Removed(NodeId),
    Leader(NodeId),
}

impl Goal {
    /// None while the goal is possible and not reached.
    pub(super) fn answer(self, core: &Hosted) -> Option<ClientResult> {
        let members = core.committed_members();
        let refused = |why| Some(Err(Failure::Refused(why)));
        let is_reached = match self {
            Goal::Learner(id) | Goal::Removed(id) if members.voters == NodeSet::EMPTY.with(id) => {
                return refused(format!("{id} is the last voter: add another one first"));
            }
            Goal::Leader(id) if !members.voters.contains(id) => {
                return refused(format!("{id} does not vote, so it cannot lead: expected one of {}", members.voters));
            }
            Goal::Voter(id) => members.voters.contains(id),
            Goal::Learner(id) => members.learners.contains(id),
            Goal::Removed(id) => !members.all().contains(id),
            Goal::Leader(id) => core.leader() == Some(id),
        };
        is_reached.then_some(Ok(None))
    }

    /// The leader's next step. It takes none that would leave the cluster without a majority of `responsive` voters.
    pub(super) fn step(self, core: &Hosted, responsive: NodeSet) -> Option<AdminCommand> {
        let voters = core.members().voters;
        let learners = core.members().learners;
        let can_spare = |id| 2 * voters.without(id).and(responsive).len() > voters.without(id).len();
        let has_caught_up =
            |id| core.matched(id).0 > core.commit().0.saturating_sub(CAUGHT_UP) && responsive.contains(id);
        match self {
            Goal::Voter(id) if learners.contains(id) => has_caught_up(id).then_some(AdminCommand::Add(id)),
            Goal::Voter(id) => (!voters.contains(id)).then_some(AdminCommand::Learn(id)),
            Goal::Learner(id) => can_spare(id).then_some(AdminCommand::Learn(id)),
            Goal::Removed(id) => can_spare(id).then_some(AdminCommand::Remove(id)),
            // The leader holds writes back during a transfer.
            Goal::Leader(id) => (has_caught_up(id) && !core.is_transferring()).then_some(AdminCommand::Transfer(id)),
        }
    }

    pub(super) fn unfinished(self) -> Failure {
        let (id, state, need) = match self {
            Goal::Voter(id) => (id, "a voter", "it must run and catch up with the log"),
            Goal::Learner(id) => (id, "a learner", "a majority of the other voters must run"),
            Goal::Removed(id) => (id, "removed", "a majority of the other voters must run"),
            Goal::Leader(id) => (id, "the leader", "it must run and catch up with the log"),
        };
        Failure::Unfinished(format!("{id} is not {state} after {} s: {need}; then ask again", GOAL_TIME.as_secs()))
    }
}
