//! Remembers what the nodes had at the start of a run.

use crate::protocol::Protocol;
use crate::sim::Cluster;

/// How far the logs and epochs reach that a scenario has given to the nodes. Both are 0 if it has given none.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct GivenLogs {
    pub(crate) last_slot: u64,
    pub(crate) epoch: u64,
}

impl GivenLogs {
    /// Call it before the first step.
    pub(crate) fn of<P: Protocol>(cluster: &Cluster<P>) -> GivenLogs {
        let mut given = GivenLogs::default();
        for (id, _) in &cluster.setup().initial_disks {
            let Some(Some(state)) = cluster.states().get(id.index()) else { continue };
            given.last_slot = given.last_slot.max(state.last_slot());
            given.epoch = given.epoch.max(state.epoch());
        }
        given
    }
}
