//! Asks other nodes for `/v1/status`, which they answer even without a majority.

use std::sync::Arc;
use std::time::Duration;

use tokio::time::sleep;

use super::Peers;
use super::greeting::PeerStatus;
use crate::types::NodeId;

/// More than a status with sixteen peers takes.
const STATUS_BYTES: u64 = 64 << 10;
/// How long to wait for a status at an address that shows no other sign of life. A caller that has moved waits this
/// long if its old address drops all packets.
const ANSWER_TIME: Duration = Duration::from_millis(500);
/// How often a node without a leader asks each peer for the members.
const INQUIRY_INTERVAL: Duration = Duration::from_secs(1);

impl Peers {
    /// The status of the process at `address`, if that answers and runs as `id` of a cluster with this one's name.
    pub(super) async fn status_at(&self, id: NodeId, address: &str) -> Option<PeerStatus> {
        // As long as the peer's pings arrive, it is only slow, and must not be taken for gone.
        let give_up = async {
            sleep(ANSWER_TIME).await;
            while self.with_link(id, |link| link.is_connected && link.address == address) {
                sleep(ANSWER_TIME).await;
            }
        };
        let status: PeerStatus = tokio::select! {
            biased;
            status = self.secret.get_json(address, "/v1/status", STATUS_BYTES) => status.ok()?,
            () = give_up => return None,
        };
        (status.id == id && status.cluster == self.own.identity.cluster).then_some(status)
    }

    /// A leader soon gives up on a removed node that doesn't answer, so one that was down can only find out by asking.
    pub(super) async fn ask_for_members_while_leaderless(self: Arc<Self>, id: NodeId) {
        loop {
            sleep(INQUIRY_INTERVAL).await;
            let knows_leader = self.replica.lock().knows_leader();
            let Some(address) = self.with_link(id, |link| link.is_connected.then(|| link.address.clone())) else {
                continue;
            };
            if !knows_leader
                && let Some(status) = self.status_at(id, &address).await
                && !self.is_foreign(status.cluster_id.as_deref())
            {
                self.replica
                    .input(|replica, _| replica.on_members_report(id, status.commit_index, status.committed_members));
            }
        }
    }
}
