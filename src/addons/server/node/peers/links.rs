//! What a node knows of one peer: its address, and the connections in both directions.

use std::sync::Arc;

use tokio::sync::{Notify, mpsc};
use tokio::task::AbortHandle;

use crate::addons::server::Packet;
use crate::types::NodeId;

/// How many connections with one name stay open if their callers can't be told apart.
const MAX_INCOMING: usize = 4;

/// Where the address of a peer is from.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Source {
    /// From `--peers`. Then no node can change it.
    Given,
    /// From the greeting of a node.
    Learned,
}

/// A process whose greeting this node has accepted.
#[derive(PartialEq)]
pub(in crate::addons::server::node) struct Caller {
    pub(super) node: NodeId,
    pub(super) address: String,
    /// `None` for releases up to 0.1.3.
    pub(super) instance: Option<String>,
}

struct Incoming {
    caller: Caller,
    /// The task that reads the connection.
    task: AbortHandle,
}

pub(super) struct Link {
    pub address: String,
    pub source: Source,
    /// Whether this node's connection to the peer is up.
    pub is_connected: bool,
    /// The packets that wait for that connection.
    pub queue: mpsc::Sender<Packet>,
    pub signals: Arc<Signals>,
    /// The peer's connections to this node, oldest first. Usually there is only one.
    incoming: Vec<Incoming>,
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
        Link {
            address: address.into(),
            source,
            is_connected: false,
            queue,
            signals: Arc::default(),
            incoming: Vec::new(),
        }
    }

    /// Whether a connection from the peer to this node is open.
    pub(super) fn has_incoming(&self) -> bool {
        self.incoming.iter().any(|incoming| !incoming.task.is_finished())
    }

    /// Whether a greeting that gives `address` as the peer's own would change where this node calls the peer.
    pub(super) fn would_move_to(&self, address: &str) -> bool {
        self.source == Source::Learned && self.address != address
    }

    /// Records a new connection from the peer, and ends the ones that it replaces.
    pub(super) fn replace_incoming(&mut self, caller: Caller, task: AbortHandle) {
        // Two processes of an earlier release can send the very same greeting. If each connection ended the other, both
        // would keep reconnecting, and the real node would hardly get a frame through.
        let may_be_needed = |old: &Incoming| caller.instance.is_none() && old.caller == caller;
        for old in self.incoming.extract_if(.., |old| old.task.is_finished() || !may_be_needed(old)) {
            old.task.abort();
        }
        if self.incoming.len() == MAX_INCOMING {
            self.incoming.remove(0).task.abort();
        }
        self.incoming.push(Incoming { caller, task });
    }
}
