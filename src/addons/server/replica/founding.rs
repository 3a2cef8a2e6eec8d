//! Stops a node that is about to found a second cluster beside an existing one.
//!
//! Nodes that should join a cluster but are started without `--join` take themselves for founders. If they are a
//! majority of their own `--peers`, they elect a leader without the existing nodes, and then both clusters acknowledge
//! writes.

use super::Replica;
use crate::addons::server::identity::Identity;
use crate::types::{NodeId, NodeSet};

impl Replica {
    /// Call this when a greeting or a refusal shows that the node `peer` has a cluster ID.
    pub(crate) fn on_established_peer(&mut self, peer: &Identity) {
        let own = &self.status.identity;
        let is_own_founder = NodeSet::first(own.founders).contains(peer.node);
        if is_own_founder && own.has_other_founders_than(peer) {
            self.stop_if_founding(peer.node, &format!("that started with size {}", peer.founders));
        }
    }

    /// `members` are committed at the node `peer`. Its cluster may have begun with the same founders as this node, and
    /// have removed so many of them that they are a majority when they come back with empty folders.
    pub(super) fn check_removed_founders(&mut self, peer: NodeId, members: NodeSet) {
        let founders = NodeSet::first(self.status.identity.founders);
        let removed = founders.minus(members);
        let could_elect_own_leader = removed.contains(self.id) && 2 * removed.len() > founders.len();
        if founders.contains(peer) && could_elect_own_leader {
            self.stop_if_founding(peer, &format!("whose members are {members}"));
        }
    }

    /// `description` says what is known of the cluster that `peer` belongs to.
    fn stop_if_founding(&mut self, peer: NodeId, description: &str) {
        if self.is_founding() {
            let id = self.id;
            let founders = self.status.identity.founders;
            self.output.stop = Some(format!(
                "{id} would create a new cluster of size {founders}, but {peer} already belongs to one {description}"
            ));
        }
    }

    /// Whether this node knows of no write that its cluster could have acknowledged.
    fn is_founding(&self) -> bool {
        if self.facts.cluster_id.is_some() || self.core.snapshot().is_some() {
            return false;
        }
        // A log from release 0.1.2 has writes, but no cluster ID.
        let mut requests = self.core.log().numbered_entries().filter_map(|(_, entry)| entry.request());
        requests.all(|request| request.origin.is_none())
    }
}
