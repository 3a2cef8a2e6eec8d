//! Recognizes the event that a step of the run has waited for.
//!
//! A run records a line such as `when answered c1 1 get c2 a` only with its time. If the answer comes later in a
//! replay, a get at that time would overlap the write, and the change would pass for a cure of a stale read.

use super::cluster::{ExperimentCluster, Leader};
use crate::types::ClientId;

/// What happened in the run right before a step, and at the same time.
#[derive(Clone, Copy)]
pub(super) enum Trigger {
    Answer(ClientId),
    /// `deposed` is the node that still led before.
    Election {
        deposed: Option<Leader>,
    },
}

/// All that a trigger can change in a cluster.
pub(super) struct Progress {
    leader: Option<Leader>,
    answered: Vec<u64>,
}

impl Progress {
    pub(super) fn of(copy: &dyn ExperimentCluster) -> Progress {
        Progress { leader: copy.leader(), answered: copy.clients().iter().map(|client| client.answered).collect() }
    }
}

impl Trigger {
    /// What has happened in a copy since it had made this progress.
    pub(super) fn since(earlier: &Progress, copy: &dyn ExperimentCluster) -> Option<Trigger> {
        if copy.leader() > earlier.leader {
            return Some(Trigger::Election { deposed: earlier.leader });
        }
        let answered = copy.clients().iter().find(|client| client.answered > earlier.answered[client.id.index()])?;
        Some(Trigger::Answer(answered.id))
    }

    pub(super) fn has_happened(self, copy: &dyn ExperimentCluster) -> bool {
        match self {
            Trigger::Answer(client) => copy.clients()[client.index()].pending.is_none(),
            Trigger::Election { deposed } => copy.leader() > deposed,
        }
    }
}
