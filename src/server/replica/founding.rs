//! Stops a node that is about to found a second cluster beside an existing one.
//!
//! Nodes that should join a cluster but are started without `--join` take themselves for founders. The existing nodes
//! refuse them, but if the new ones are a majority of their own `--peers`, they elect a leader anyway, and then both
//! clusters acknowledge writes.

use super::Replica;
use crate::server::identity::Identity;
use crate::types::{LogIndex, NodeSet};

impl Replica {
    /// Call this when a greeting or a refusal shows that the node `peer` has a cluster ID.
    pub(crate) fn meet_established(&mut self, peer: &Identity) {
        let own = &self.status.identity;
        let is_own_founder = NodeSet::first(own.founders).contains(peer.node);
        if is_own_founder && own.began_differently(peer) && self.is_founding() {
            self.output.stop = Some(format!(
                "{id} would found a new cluster of {}, but {} already belongs to one that began with {}: to add {id} to \
                 that cluster, start it with --join and an empty folder; otherwise check --peers",
                own.founders,
                peer.node,
                peer.founders,
                id = self.id,
            ));
        }
    }

    /// Whether this node knows of no write that its cluster could have acknowledged.
    fn is_founding(&self) -> bool {
        if self.facts.cluster_id.is_some() || self.core.snapshot().is_some() {
            return false;
        }
        // Release 0.1.2 takes writes without a cluster ID.
        let log = self.core.log();
        let mut requests = (1..=log.last_index().0).filter_map(|index| log.get(LogIndex(index))?.request());
        requests.all(|request| request.origin.is_none())
    }
}
