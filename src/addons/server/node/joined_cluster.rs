//! Finds the full name of the cluster that a new node is about to join.
//!
//! The name of a recovered cluster ends in its ID, which `--cluster` may omit. A member has that ID in its directory,
//! but a node that starts with `--join` and an empty one has to ask.

use std::collections::BTreeMap;
use std::time::Duration;

use serde::Deserialize;
use tokio::task::JoinSet;
use tokio::time::timeout;

use super::access::{Addresses, Secret};
use crate::addons::server::Identity;
use crate::addons::server::identity::chosen_name;
use crate::sim::Refused;
use crate::types::NodeId;

/// A suspended peer never responds, and delays the start by this much.
const ANSWER_TIME: Duration = Duration::from_secs(2);
const STATUS_BYTES: u64 = 64 << 10;

/// The part of `/v1/status` that matters here.
#[derive(Deserialize)]
struct PeerStatus {
    cluster: String,
}

/// Returns the name that the running `peers` have for the cluster that `own` names, or that name itself if none of them
/// responds. Fails if they belong to several such clusters.
pub(super) async fn full_name(own: &Identity, peers: &Addresses, secret: &Secret) -> Result<String, Refused> {
    let mut inquiries = JoinSet::new();
    for (id, address) in peers.clone().into_iter().filter(|(id, _)| *id != own.node) {
        let secret = secret.clone();
        inquiries.spawn(async move {
            let status = timeout(ANSWER_TIME, secret.get_json::<PeerStatus>(&address, "/v1/status", STATUS_BYTES));
            Some((status.await.ok()?.ok()?.cluster, id))
        });
    }
    let responses = inquiries.join_all().await.into_iter().flatten();
    let mut clusters: BTreeMap<String, NodeId> =
        responses.filter(|(name, _)| chosen_name(name) == own.cluster).collect();

    let Some((name, member)) = clusters.pop_first() else { return Ok(own.cluster.clone()) };
    if let Some((other_name, other_member)) = clusters.pop_first() {
        return Err(Refused(format!(
            "{member} belongs to the cluster `{name}` and {other_member} to `{other_name}`, so it is unclear which one \
             to join: stop the nodes that are left over, or check --peers"
        )));
    }
    Ok(name)
}
