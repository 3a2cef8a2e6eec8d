//! The nodes whose directories are missing. Each stays down until the others confirm that it has been removed.
//!
//! Even with `--join`, an empty node votes and acknowledges writes as long as its name is a voter. That would turn the
//! missing directory into an old copy, and putting it back could then lose those writes.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use serde::Deserialize;
use serde::de::IgnoredAny;
use tokio::time::{sleep, timeout};

use super::processes::{Processes, Start};
use crate::addons::server::node::access::Secret;
use crate::addons::server::node::{folder, log};
use crate::types::{LogIndex, NodeId, NodeSet};

const POLL_INTERVAL: Duration = Duration::from_millis(200);
/// A suspended node never responds, and must not keep the others from being asked.
const ANSWER_TIME: Duration = Duration::from_secs(2);
const RESPONSE_BYTES: u64 = 64 << 10;

#[derive(Default)]
pub(super) struct LostNodes {
    pub directories: BTreeMap<NodeId, PathBuf>,
    /// The addresses of the nodes that still have their directories.
    pub witnesses: Vec<String>,
    /// The command-line options that all nodes get.
    pub arguments: Vec<OsString>,
}

impl LostNodes {
    /// Waits until one of the nodes is removed, which is forever if none is lost.
    pub(super) async fn next_removed(&self, secret: &Secret) -> NodeId {
        if self.directories.is_empty() {
            return std::future::pending().await;
        }
        loop {
            for address in &self.witnesses {
                if let Ok(Some(membership)) = timeout(ANSWER_TIME, Membership::fetch(address, secret)).await
                    && let Some(id) = self.directories.keys().find(|id| membership.confirms_removal(**id))
                {
                    return *id;
                }
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Starts a removed node as a new one. A failure leaves the other nodes running.
    pub(super) fn start_joining(&mut self, id: NodeId, processes: &mut Processes) {
        let Some(directory) = self.directories.remove(&id) else { return };
        // The user may have put the directory back in the meantime.
        if !folder::is_new(&directory) {
            return;
        }
        let mut arguments = self.arguments.clone();
        arguments.push("--join".into());
        match processes.start(id, &directory, &arguments) {
            Ok(Start::Listening) => {
                log::notice(format!("{id} is no longer a voter, so it was started as a new node that you can add"));
            }
            Ok(Start::Failed { .. }) => log::warn(format!("{id} could not start: see the message above")),
            Err(why) => log::warn(format!("{id} could not start: {why}")),
        }
    }
}

/// The part of `/v1/status` that shows who is a member.
#[derive(Deserialize)]
struct Membership {
    /// These may not be committed yet.
    voters: NodeSet,
    committed_members: NodeSet,
    commit_index: LogIndex,
    last_index: LogIndex,
}

impl Membership {
    async fn fetch(address: &str, secret: &Secret) -> Option<Membership> {
        // A node that lags may show a removal that has since been undone. The health check is a linearizable read.
        secret.get_json::<IgnoredAny>(address, "/v1/health", RESPONSE_BYTES).await.ok()?;
        secret.get_json(address, "/v1/status", RESPONSE_BYTES).await.ok()
    }

    /// A learner counts as removed, because a node that is removed and added between two polls is one until it runs.
    fn confirms_removal(&self, id: NodeId) -> bool {
        let is_committed = !self.committed_members.contains(id) || self.commit_index == self.last_index;
        is_committed && !self.voters.contains(id)
    }
}
