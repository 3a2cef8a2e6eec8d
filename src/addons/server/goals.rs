//! What an operator asks of a cluster. The node that was asked repeats the goal to the leader until it sees the result,
//! and the leader takes the next step towards it each time. So a goal outlives a change of the leader.

use std::time::Duration;

use serde::{Deserialize, Serialize};

use super::{ClientResult, RequestError};
use crate::protocol::AdminCommand;
use crate::raft::Hosted;
use crate::types::{NodeId, NodeSet};

/// Longer than for a request, since a new voter has to catch up first. After it, the operator can ask again.
pub(super) const GOAL_TIME: Duration = Duration::from_secs(10);
/// A node has caught up once it lacks fewer committed entries than this. One that is further behind would hold up the
/// cluster as a voter (dissertation, §4.2.1).
const MAX_LAG: u64 = 1000;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
pub(crate) enum Goal {
    Voter(NodeId),
    Learner(NodeId),
    Removed(NodeId),
    Leader(NodeId),
}

impl Goal {
    /// The response for the operator, judged by the committed membership: success if the goal is reached, and an error
    /// if it is impossible. Returns `None` while it is still in progress.
    pub(super) fn answer(self, core: &Hosted) -> Option<ClientResult> {
        let members = core.committed_members();
        if members.all().is_empty() {
            // A node that took a member's place before release 0.1.4 may have no entry that names the members. It would
            // take everybody for removed.
            return Some(Err(RequestError::Unavailable));
        }
        let is_last_voter = |id| members.voters == NodeSet::EMPTY.with(id);
        let refused = |why| Some(Err(RequestError::Refused(why)));
        let is_reached = match self {
            Goal::Learner(id) | Goal::Removed(id) if is_last_voter(id) => {
                return refused(format!("{id} is the last voter: add another one first"));
            }
            Goal::Leader(id) if !members.voters.contains(id) => {
                return refused(format!(
                    "{id} is not a voter, so it cannot become the leader: choose one of {}",
                    members.voters
                ));
            }
            Goal::Voter(id) => members.voters.contains(id),
            Goal::Learner(id) => members.learners.contains(id),
            Goal::Removed(id) => !members.all().contains(id),
            Goal::Leader(id) => core.leader() == Some(id),
        };
        is_reached.then_some(Ok(None))
    }

    /// The leader's next command toward the goal, or `None` if it has to wait. `responsive` holds the nodes that are
    /// known to be running. No command leaves the cluster without a responsive majority of voters.
    pub(super) fn step(self, core: &Hosted, responsive: NodeSet) -> Option<AdminCommand> {
        let voters = core.members().voters;
        let learners = core.members().learners;
        let has_majority_without = |id| {
            let remaining = voters.without(id);
            2 * remaining.and(responsive).len() > remaining.len()
        };
        let has_caught_up = |id| {
            let is_close = core.matched(id).0 > core.commit().0.saturating_sub(MAX_LAG);
            is_close && responsive.contains(id)
        };
        match self {
            // A new voter first becomes a learner, and is promoted once it has caught up.
            Goal::Voter(id) if learners.contains(id) => has_caught_up(id).then_some(AdminCommand::Add(id)),
            Goal::Voter(id) if voters.contains(id) => None,
            Goal::Voter(id) => Some(AdminCommand::Learn(id)),
            Goal::Learner(id) => has_majority_without(id).then_some(AdminCommand::Learn(id)),
            Goal::Removed(id) => has_majority_without(id).then_some(AdminCommand::Remove(id)),
            // The leader holds back writes during a transfer, so it only starts one that can finish quickly.
            Goal::Leader(id) => (has_caught_up(id) && !core.is_transferring()).then_some(AdminCommand::Transfer(id)),
        }
    }

    /// The error for a goal that wasn't reached within [`GOAL_TIME`].
    pub(super) fn unfinished(self) -> RequestError {
        let (id, state, need) = match self {
            Goal::Voter(id) => (id, "a voter", "it is running and can catch up with the log"),
            Goal::Learner(id) => (id, "a learner", "a majority of the other voters is running"),
            Goal::Removed(id) => (id, "removed", "a majority of the other voters is running"),
            Goal::Leader(id) => (id, "the leader", "it is running and can catch up with the log"),
        };
        RequestError::Unfinished(format!(
            "{id} is still not {state} after {} s: make sure that {need}, then try again",
            GOAL_TIME.as_secs()
        ))
    }
}
