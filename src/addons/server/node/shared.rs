//! The replica, as the connections and the loop that drives it share it.

use std::sync::{Mutex, MutexGuard};
use std::time::Instant;

use tokio::sync::Notify;

use crate::addons::server::Replica;

pub(super) struct SharedReplica {
    replica: Mutex<Replica>,
    has_input: Notify,
}

impl SharedReplica {
    pub(super) fn new(replica: Replica) -> SharedReplica {
        SharedReplica { replica: Mutex::new(replica), has_input: Notify::new() }
    }

    pub(super) fn lock(&self) -> MutexGuard<'_, Replica> {
        self.replica.lock().expect("a node does not go on after a panic")
    }

    /// Gives the replica an input, and wakes the loop that drives it. That loop gets its turn only after all
    /// connections that are ready have had theirs, so inputs that arrive together form one batch.
    pub(super) fn input(&self, give: impl FnOnce(&mut Replica, Instant)) {
        give(&mut self.lock(), Instant::now());
        self.has_input.notify_one();
    }

    pub(super) async fn wait_for_input(&self) {
        self.has_input.notified().await;
    }
}
