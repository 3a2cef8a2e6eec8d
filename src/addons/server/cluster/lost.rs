//! The nodes whose directories are missing. Each stays down until the others confirm that it has been removed.
//!
//! An empty node in its place would turn the missing directory into an old copy, and putting that back could then lose
//! writes.

use std::collections::BTreeMap;
use std::ffi::OsString;
use std::path::PathBuf;
use std::time::Duration;

use tokio::time::sleep;

use super::processes::{Processes, Start};
use crate::addons::server::node::access::Secret;
use crate::addons::server::node::membership::Membership;
use crate::addons::server::node::{folder, log};
use crate::sim::Refused;
use crate::types::NodeId;

const POLL_INTERVAL: Duration = Duration::from_millis(200);

#[derive(Default)]
pub(super) struct LostNodes {
    pub directories: BTreeMap<NodeId, PathBuf>,
    /// The addresses of the nodes that still have their directories.
    pub witnesses: Vec<String>,
    /// The command-line options that all nodes get.
    pub arguments: Vec<OsString>,
}

impl LostNodes {
    /// Waits until one of the nodes is removed, which is forever if none is lost. Also returns the evidence.
    pub(super) async fn next_removed(&self, secret: &Secret) -> (NodeId, Membership) {
        if self.directories.is_empty() {
            return std::future::pending().await;
        }
        loop {
            for address in &self.witnesses {
                if let Ok(membership) = Membership::fetch(address, secret).await
                    && let Some(id) = self.directories.keys().find(|id| membership.lets_join(**id))
                {
                    return (*id, membership);
                }
            }
            sleep(POLL_INTERVAL).await;
        }
    }

    /// Starts a removed node as a new one. A failure leaves the other nodes running.
    pub(super) fn start_joining(&mut self, id: NodeId, membership: &Membership, processes: &mut Processes) {
        let Some(directory) = self.directories.remove(&id) else { return };
        // The user may have put the directory back in the meantime.
        if !folder::is_new(&directory) {
            return;
        }
        let mut arguments = self.arguments.clone();
        arguments.push("--join".into());
        let created = membership.create_directory(id, &directory).map_err(Refused);
        match created.and_then(|()| processes.start(id, &directory, &arguments)) {
            Ok(Start::Listening) => {
                log::notice(format!("{id} is no longer a voter, so it was started as a new node that you can add"));
            }
            Ok(Start::Failed { .. }) => log::warn(format!("{id} could not start: see the message above")),
            Err(why) => log::warn(format!("{id} could not start: {why}")),
        }
    }
}
