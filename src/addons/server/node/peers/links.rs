//! What a node knows of one peer: its address, and the connections in both directions.

use std::sync::Arc;

use tokio::sync::{Notify, mpsc};
use tokio::task::AbortHandle;

use crate::addons::server::Packet;

/// Where the address of a peer is from.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Source {
    /// From `--peers`. Then no node can change it.
    Given,
    /// From the greeting of a node.
    Learned,
}

pub(super) struct Link {
    pub address: String,
    pub source: Source,
    /// Whether this node's connection to the peer is up.
    pub is_connected: bool,
    /// The packets that wait for that connection.
    pub queue: mpsc::Sender<Packet>,
    pub signals: Arc<Signals>,
    /// The task that reads the peer's latest connection to this node.
    incoming: Option<AbortHandle>,
}

/// News for the task that keeps this node connected to the peer.
#[derive(Default)]
pub(super) struct Signals {
    /// A peer that calls is running again, so the next attempt to reach it need not wait.
    pub has_called: Notify,
    /// The connection leads to an address that is no longer the peer's.
    pub has_moved: Notify,
}

impl Link {
    pub(super) fn new(address: &str, source: Source, queue: mpsc::Sender<Packet>) -> Link {
        Link { address: address.into(), source, is_connected: false, queue, signals: Arc::default(), incoming: None }
    }

    /// Whether a connection from the peer to this node is open.
    pub(super) fn has_incoming(&self) -> bool {
        self.incoming.as_ref().is_some_and(|task| !task.is_finished())
    }

    /// Whether a greeting that gives `address` as the peer's own would change where this node calls the peer.
    pub(super) fn would_move_to(&self, address: &str) -> bool {
        self.source == Source::Learned && self.address != address
    }

    /// Records the task that reads a new connection from the peer, and ends the previous connection.
    pub(super) fn replace_incoming(&mut self, task: AbortHandle) {
        if let Some(previous) = self.incoming.replace(task) {
            previous.abort();
        }
    }
}
