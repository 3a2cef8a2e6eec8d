//! Inputs: everything that a node reacts to.

use std::sync::Arc;

use super::{Durable, Protocol};
use crate::kv::Request;
use crate::types::{NodeId, NodeSet};

/// One thing that a node reacts to in [`Protocol::handle`].
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Input<P: Protocol> {
    /// A message from another node arrives.
    Deliver {
        /// The sender.
        from: NodeId,
        /// The message.
        message: P::Message,
    },
    /// A timer fires. It is no longer running.
    Timeout(P::Timer),
    /// A client's request arrives.
    Request(Arc<Request>),
    /// Several requests arrive at once, so that the node can write and send them together. The simulation never sends
    /// this.
    Requests(Vec<Arc<Request>>),
    /// The oldest unflushed write is on disk now.
    Flushed(<P::Durable as Durable>::Receipt),
    /// An operator sends a command that [`Protocol::check_admin_command`] has accepted.
    AdminCommand(AdminCommand),
    /// An option has changed. This call and all later ones get the new configuration.
    ConfigChanged,
}

/// A command from an operator to one node: `tell n1 transfer n3`.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum AdminCommand {
    /// Act as if the election timer had fired: start an election now, or a pre-vote if that is on.
    Campaign,
    /// Transfer leadership to this node.
    Transfer(NodeId),
    /// Forget who the leader is until a message from a leader arrives.
    Forget,
    /// Replace all applied log entries with a snapshot.
    Compact,
    /// Make this node a voter.
    Add(NodeId),
    /// Make this node a learner: it replicates the log but does not vote.
    Learn(NodeId),
    /// Remove this node from the cluster.
    Remove(NodeId),
    /// Replace all members at once, by joint consensus.
    Members {
        /// The new voters.
        voters: NodeSet,
        /// The new learners.
        learners: NodeSet,
        /// Whether to stay in the joint configuration until an operator sends [`AdminCommand::Leave`].
        stay: bool,
    },
    /// Leave the joint configuration and finish the change of members.
    Leave,
    /// Cancel a change of members that is not committed yet.
    Cancel,
    /// Make this node the only member, without the agreement of a majority. For clusters that have lost their majority
    /// for good. This is unsafe: committed entries may be lost.
    ForceNewCluster,
}

impl AdminCommand {
    /// The nodes that the command names.
    pub fn names(self) -> NodeSet {
        match self {
            AdminCommand::Transfer(id) | AdminCommand::Add(id) | AdminCommand::Learn(id) | AdminCommand::Remove(id) => {
                NodeSet::EMPTY.with(id)
            }
            AdminCommand::Members { voters, learners, .. } => voters.or(learners),
            AdminCommand::Campaign
            | AdminCommand::Forget
            | AdminCommand::Compact
            | AdminCommand::Leave
            | AdminCommand::Cancel
            | AdminCommand::ForceNewCluster => NodeSet::EMPTY,
        }
    }
}
