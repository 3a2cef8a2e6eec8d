//! Who a node is, and which cluster it belongs to.
//!
//! Two clusters often have the same name and the same founders, and then their logs also have the same terms and
//! indexes. Raft takes such entries for equal. So each cluster has a random *cluster ID*, which every frame carries.
//! `init` writes it into all directories as their first entry. In a cluster that has none, such as one that `cluster`
//! has just created, the first leader proposes it and takes no write before it is committed.
//!
//! A cluster that `recover` has founded needs more than a new ID, because a node that doesn't know its own ID follows
//! anybody, and the former nodes may run any release. So its ID is also part of its name: `default@0123456789abcdef`.
//! Every release checks a caller's cluster name, and takes neither frames nor addresses from one with another name.

use std::fmt;
use std::sync::Arc;

use serde::{Deserialize, Serialize};

use super::joining::JoinPoint;
use super::machine::{ID_KEY, Machine};
use super::remedies::{RECOVER_CLUSTER, advise};
use crate::kv::{Command, Request};
use crate::raft::Log;
use crate::types::{LogIndex, NodeId, excerpt};

/// Comes before the ID in the name of a recovered cluster. A name that an operator chooses can't contain it.
pub(super) const ID_SEPARATOR: char = '@';

pub(super) const DEFAULT_NAME: &str = "default";

/// The part of a cluster's name that its operator has chosen.
pub(super) fn chosen_name(cluster: &str) -> &str {
    cluster.split_once(ID_SEPARATOR).map_or(cluster, |(chosen, _)| chosen)
}

/// Whose folder it is.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Identity {
    pub node: NodeId,
    pub cluster: String,
    /// The cluster began with the nodes from n1 to this number. Zero for a node that has joined it later.
    pub founders: u8,
}

impl Identity {
    /// Whether a node that is started with this `--id` and `--cluster` may use the directory. The command line may omit
    /// the ID of a recovered cluster, so that existing start scripts keep working.
    pub(super) fn matches(&self, node: NodeId, cluster: &str) -> bool {
        let is_same_cluster = cluster == self.cluster || cluster == chosen_name(&self.cluster);
        node == self.node && is_same_cluster
    }

    /// Says that `recover` has separated the clusters of this node and another one, if that is so.
    pub(super) fn separation_from(&self, other: &Identity) -> Option<String> {
        let is_separated = self.cluster != other.cluster && chosen_name(&self.cluster) == chosen_name(&other.cluster);
        is_separated.then(|| {
            format!(
                "{} belongs to the cluster `{}`, and {} to `{}`. `recover` has separated these clusters, so their \
                 nodes ignore each other: stop the ones that are left over, or check --peers. Keep their data \
                 directories, because `dump` may find writes there that the recovered cluster lacks",
                other.node,
                excerpt(&other.cluster),
                self.node,
                self.cluster
            )
        })
    }

    /// Checks the greeting of a peer `from` that believes it is calling the node `to`. The error tells that peer's
    /// operator why this node won't take its frames.
    pub(crate) fn admit(&self, from: &Identity, to: NodeId) -> Result<(), String> {
        let Identity { node, cluster, founders } = self;
        if let Some(separation) = self.separation_from(from) {
            return Err(separation);
        }
        if from.cluster != *cluster {
            let other = excerpt(&from.cluster);
            return Err(format!("it belongs to the cluster `{cluster}`, not `{other}`: check --cluster and --peers"));
        }
        if to != *node || from.node == *node {
            return Err(format!("that is the address of {node}: check --peers"));
        }
        if self.has_other_founders_than(from) {
            let observation = format!(
                "{node} started in a cluster of size {founders}, but {} in one of size {}, and either may have the \
                 only copy of your data",
                from.node, from.founders
            );
            return Err(advise(observation, RECOVER_CLUSTER));
        }
        Ok(())
    }

    /// Whether this node and another one have founded clusters with the same name but different members.
    pub(crate) fn has_other_founders_than(&self, other: &Identity) -> bool {
        let are_both_founders = self.founders > 0 && other.founders > 0;
        let is_peer = self.cluster == other.cluster && self.node != other.node;
        is_peer && are_both_founders && self.founders != other.founders
    }
}

/// The message about two nodes with different cluster IDs. Both may print it, and neither knows which one is right.
pub(super) fn different_ids(node: NodeId, own: impl fmt::Display, peer: NodeId, theirs: impl fmt::Display) -> String {
    let observation = format!(
        "{peer} has the cluster ID {theirs} and {node} has {own}, and either may have the only copy of your data"
    );
    advise(observation, RECOVER_CLUSTER)
}

/// What a node learns once, and must remember besides the state of Raft.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Facts {
    pub join_point: Option<JoinPoint>,
    pub cluster_id: Option<ClusterId>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct ClusterId(#[serde(with = "postcard::fixint::le")] pub u64);

impl ClusterId {
    /// The write that proposes this ID. A put fails if its key exists, so the first proposal to be committed wins.
    pub(super) fn proposal(self) -> Arc<Request> {
        Request::without_client(Command::Put { key: ID_KEY.into(), value: self.to_string().into() })
    }

    /// The ID that `request` proposes, if it is such a write.
    pub(super) fn proposed_by(request: &Request) -> Option<ClusterId> {
        match &request.command {
            Command::Put { key, value } if **key == *ID_KEY => Some(ClusterId::from_stored(value)),
            _ => None,
        }
    }

    /// The name of the cluster with this ID that `recover` founds from the cluster `former`.
    pub(super) fn recovered_name(self, former: &str) -> String {
        format!("{}{ID_SEPARATOR}{self}", chosen_name(former))
    }

    /// The index of the entry that proposed this ID, unless `log` lacks it.
    pub(super) fn index_in(self, log: &Log) -> Option<LogIndex> {
        let proposal = self.proposal();
        let (index, _) = log.numbered_entries().find(|(_, entry)| entry.request() == Some(&proposal))?;
        Some(index)
    }

    /// The committed ID, if the state machine has applied a proposal.
    pub(super) fn of(machine: &Machine) -> Option<ClusterId> {
        let Ok(Some(hex)) = machine.get(&ID_KEY.into()) else { return None };
        Some(ClusterId::from_stored(&hex))
    }

    /// Parses the value that the store has under [`ID_KEY`].
    pub(super) fn from_stored(hex: &str) -> ClusterId {
        ClusterId(u64::from_str_radix(hex, 16).unwrap_or_default())
    }
}

impl fmt::Display for ClusterId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:016x}", self.0)
    }
}
