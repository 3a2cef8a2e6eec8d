//! Recognizes the event that a step of the run has waited for.
//!
//! A run records a line such as `when answered c1 1 get c2 a` only with its time. If the answer comes later in a
//! replay, a get at that time would overlap the write, and the change would pass for a cure of a stale read.

use super::cluster::{ExperimentCluster, Leader};
use crate::types::ClientId;

/// What happened in the run right before a step, and at the same time.
#[derive(Clone, Copy)]
pub(super) enum AwaitedEvent {
    Answer(ClientId),
    /// `deposed` is the node that still led before.
    Election {
        deposed: Option<Leader>,
    },
}

/// All that an [`AwaitedEvent`] can change in a cluster.
pub(super) struct LeaderAndAnswers {
    leader: Option<Leader>,
    /// For each client, how many of its requests were answered.
    answered: Vec<u64>,
}

impl LeaderAndAnswers {
    pub(super) fn of(copy: &dyn ExperimentCluster) -> LeaderAndAnswers {
        LeaderAndAnswers {
            leader: copy.leader(),
            answered: copy.clients().iter().map(|client| client.answered).collect(),
        }
    }
}

impl AwaitedEvent {
    /// What has happened in a copy since it was in the `earlier` state.
    pub(super) fn since(earlier: &LeaderAndAnswers, copy: &dyn ExperimentCluster) -> Option<AwaitedEvent> {
        if copy.leader() > earlier.leader {
            return Some(AwaitedEvent::Election { deposed: earlier.leader });
        }
        let answered = copy.clients().iter().find(|client| client.answered > earlier.answered[client.id.index()])?;
        Some(AwaitedEvent::Answer(answered.id))
    }

    pub(super) fn has_happened(self, copy: &dyn ExperimentCluster) -> bool {
        match self {
            AwaitedEvent::Answer(client) => copy.clients()[client.index()].pending.is_none(),
            AwaitedEvent::Election { deposed } => copy.leader() > deposed,
        }
    }
}
