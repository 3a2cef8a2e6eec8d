//! When the disk of a removed node may be replaced. No node can tell, since it takes the state of all others.

use crate::raft::Raft;
use crate::types::NodeId;

/// Whether all other nodes run, have the latest change of members on disk, and know it to be committed, and `node` is
/// no member by it. A node that lags behind could win an election with the vote of the empty one.
pub(in crate::raft) fn is_forgotten(nodes: &[Option<Raft>], node: NodeId) -> bool {
    let latest = nodes.iter().flatten().map(|other| other.membership.last().0).max().unwrap_or_default();
    let knows = |other: &Raft| other.commit.min(other.flushed) >= latest && !other.members().all().contains(node);
    NodeId::all(u8::MAX).zip(nodes).all(|(id, other)| id == node || other.as_ref().is_some_and(knows))
}
