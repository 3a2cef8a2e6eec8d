//! When the disk of a removed node may be replaced. No node can tell, since it takes the state of all others.

use crate::raft::Raft;
use crate::types::NodeId;

/// Whether `node` may safely come back with an empty disk. That takes all other nodes: each must be running, and have
/// committed and stored the latest membership change, by which `node` is not a member. A node that lags behind would
/// still count `node` as a voter, and could win an election with the vote of the empty one.
pub(in crate::raft) fn is_forgotten(nodes: &[Option<Raft>], node: NodeId) -> bool {
    let latest_change = nodes.iter().flatten().map(|other| other.membership.last().index).max().unwrap_or_default();
    let has_forgotten = |other: &Raft| {
        let has_latest_change = other.commit >= latest_change && other.flushed >= latest_change;
        has_latest_change && !other.members().all().contains(node)
    };
    let mut others = NodeId::all(u8::MAX).zip(nodes).filter(|(id, _)| *id != node);
    others.all(|(_, other)| other.as_ref().is_some_and(has_forgotten))
}
