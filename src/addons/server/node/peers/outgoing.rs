//! Keeps this node connected to each peer, and reports a peer that refuses it.

use std::sync::Arc;
use std::time::Duration;

use serde::Deserialize;
use serde_json::Value;
use tokio::net::TcpStream;
use tokio::sync::mpsc::Receiver;
use tokio::time::timeout;

use super::Peers;
use super::frames::{SILENT_TIME, send_frames};
use super::greeting::{Hello, Refuser};
use super::links::Signals;
use crate::addons::server::Packet;
use crate::addons::server::node::access::Unreachable;
use crate::addons::server::node::log;
use crate::types::NodeId;

/// Below the default election timeout, so that a node which has started again hears its leader in time.
const RECONNECT_TIME: Duration = Duration::from_millis(100);
/// A peer that is connected to this node but can't be reached in this many attempts probably has a wrong address.
const ATTEMPTS_BEFORE_WARNING: u64 = 10;

impl Peers {
    /// Connects to a peer and sends it `frames`, reconnecting forever. A peer that is merely down causes no warning,
    /// but one that rejects this node or seems to have a wrong address does.
    pub(super) async fn keep_connected(
        self: Arc<Self>,
        to: NodeId,
        mut frames: Receiver<Packet>,
        signals: Arc<Signals>,
    ) {
        let mut last_problem = String::new();
        // Consecutive attempts during which the peer was connected to this node, and therefore running.
        let mut attempts_while_running: u64 = 0;
        loop {
            // A greeting can change a learned address at any time, including while the attempt below is under way.
            let has_moved = signals.has_moved.notified();
            let address = self.with_link(to, |link| link.address.clone());
            let headers = self.hello(to).to_headers();
            let is_running = self.with_link(to, |link| link.has_incoming());
            attempts_while_running = if is_running { attempts_while_running + 1 } else { 0 };

            let mut has_moved = std::pin::pin!(has_moved);
            let attempt = tokio::select! {
                attempt = timeout(SILENT_TIME, self.secret.request(&address, "/v1/peer", &headers)) => attempt,
                () = &mut has_moved => continue,
            };
            let problem = match attempt {
                Ok(Ok(stream)) => {
                    self.send_until_disconnected(to, stream.into_inner(), &mut frames, has_moved).await;
                    attempts_while_running = 0;
                    None
                }
                Ok(Err(Unreachable::Rejected { why, response })) => Some(self.describe_rejection(why, &response)),
                Ok(Err(Unreachable::Refused(why))) => Some(why),
                _ if attempts_while_running >= ATTEMPTS_BEFORE_WARNING => {
                    Some("it is running, but does not respond at that address: check --peers".to_string())
                }
                _ => None,
            };
            if let Some(problem) = problem
                && problem != last_problem
            {
                log::warn(format!("{} cannot connect to {to} at {address}: {problem}", self.own.identity.node));
                last_problem = problem;
            }
            // Pause before the next attempt, but not if the peer calls in the meantime.
            drop(timeout(RECONNECT_TIME, signals.has_called.notified()).await);
        }
    }

    /// The problem to report after a peer's error `response`. `why` is the peer's own wording.
    fn describe_rejection(&self, why: String, response: &Value) -> String {
        let Ok(Refuser { identity }) = Refuser::deserialize(&response["refused_by"]) else { return why };
        // A leftover node may run a release without `recover`, which takes the new name for a mistake in --cluster.
        self.own.identity.separation_from(&identity).unwrap_or(why)
    }

    fn hello(&self, to: NodeId) -> Hello {
        let committed = self.replica.lock().committed();
        Hello {
            from: self.own.identity.clone(),
            to,
            addresses: self.addresses(),
            cluster_id: self.cluster_id(),
            committed,
            instance: self.own.instance.clone(),
            listens: self.own.listens,
        }
    }

    async fn send_until_disconnected(
        &self,
        to: NodeId,
        stream: TcpStream,
        frames: &mut Receiver<Packet>,
        has_moved: impl Future<Output = ()>,
    ) {
        self.with_link(to, |link| link.is_connected = true);
        tokio::select! {
            _ = send_frames(stream, frames) => {}
            () = has_moved => {}
        }
        self.with_link(to, |link| link.is_connected = false);
        // Discard what is still queued. It would be stale by the next connection, and Raft resends what matters.
        while frames.try_recv().is_ok() {}
    }
}
