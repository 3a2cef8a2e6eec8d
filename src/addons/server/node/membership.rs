//! Asks a running node whether a name is free for a node with an empty log.
//!
//! As long as its name is a voter, such a node votes and acknowledges writes, although it has forgotten what it
//! promised. So nothing creates a directory for a joining node before the cluster confirms that the name is no voter.

use std::io::{self, ErrorKind};
use std::path::Path;
use std::time::Duration;

use serde::Deserialize;
use serde::de::IgnoredAny;
use tokio::time::timeout;

use super::access::{Secret, Unreachable};
use super::folder;
use crate::addons::server::identity::{ClusterId, Facts, Identity};
use crate::types::{LogIndex, NodeId, NodeSet};

/// A suspended node never responds, and must not keep the others from being asked.
const ANSWER_TIME: Duration = Duration::from_secs(2);
const RESPONSE_BYTES: u64 = 64 << 10;

/// The part of `/v1/status` that shows the cluster and its members.
#[derive(Deserialize)]
pub(in crate::addons::server) struct Membership {
    pub cluster: String,
    pub cluster_id: Option<String>,
    /// These may not be committed yet.
    voters: NodeSet,
    committed_members: NodeSet,
    commit_index: LogIndex,
    last_index: LogIndex,
}

impl Membership {
    pub(in crate::addons::server) async fn fetch(address: &str, secret: &Secret) -> Result<Membership, Unreachable> {
        let ask = async {
            // A node that lags may show a removal that has since been undone. The health check is a linearizable read.
            secret.get_json::<IgnoredAny>(address, "/v1/health", RESPONSE_BYTES).await?;
            secret.get_json(address, "/v1/status", RESPONSE_BYTES).await
        };
        timeout(ANSWER_TIME, ask).await.map_err(|_| io::Error::from(ErrorKind::TimedOut))?
    }

    /// A learner may join, because a node that is removed and added again before it runs is one until then.
    pub(in crate::addons::server) fn lets_join(&self, id: NodeId) -> bool {
        let is_committed = !self.committed_members.contains(id) || self.commit_index == self.last_index;
        is_committed && !self.voters.contains(id)
    }

    /// Creates the directory with which `node` joins this cluster.
    pub(in crate::addons::server) fn create_directory(&self, node: NodeId, path: &Path) -> Result<(), String> {
        let owner = Identity { node, cluster: self.cluster.clone(), founders: 0 };
        let facts = Facts { cluster_id: self.cluster_id.as_deref().map(ClusterId::from_stored), ..Facts::default() };
        folder::create(path, owner, facts)
    }
}
