//! The connections between nodes.
//!
//! Each node connects to every other one whose address it knows, and only sends on that connection. It begins as an
//! HTTP upgrade, whose header says who calls and which addresses the caller knows. So a new node needs the address of
//! one member. Frames that cannot be sent are dropped, since Raft expects that of a network.
//!
//! | file | content |
//! | --- | --- |
//! | `links.rs` | what a node knows of one peer |
//! | `outgoing.rs`, `incoming.rs` | calls the peers; decides which callers to accept |
//! | `inquiries.rs` | asks other nodes for their status |
//! | `greeting.rs`, `frames.rs` | what nodes say about themselves; what follows on the connection |

mod frames;
mod greeting;
mod incoming;
mod inquiries;
mod links;
mod outgoing;

pub(super) use greeting::PROTOCOL;

use std::collections::{BTreeMap, BTreeSet};
use std::net::SocketAddr;
use std::sync::{Arc, Mutex};

use serde_json::{Value, json};
use tokio::sync::mpsc;

use super::access::{Addresses, Secret};
use super::shared::SharedReplica;
use crate::addons::server::{Identity, Packet};
use crate::host::net::{lock, random_hex};
use crate::types::NodeId;
use links::{Link, Source};

/// Frames that wait for one peer. A whole window must fit, with the heartbeats that queue behind it on a slow link;
/// beyond that they are dropped.
const QUEUE: usize = 65_536;

/// How this process introduces itself.
pub(super) struct OwnProcess {
    identity: Identity,
    /// Where the others reach this node.
    address: String,
    listens: SocketAddr,
    /// Tells this process from others with the same name. Process IDs can't, since they repeat across machines.
    pub instance: String,
}

impl OwnProcess {
    pub(super) fn new(identity: Identity, address: String, listens: SocketAddr) -> OwnProcess {
        OwnProcess { identity, address, listens, instance: random_hex(8) }
    }
}

pub(super) struct Peers {
    pub own: OwnProcess,
    pub secret: Secret,
    replica: Arc<SharedReplica>,
    links: Mutex<BTreeMap<NodeId, Link>>,
    /// The warnings about callers that were printed. A refused caller tries again ten times a second.
    warnings: Mutex<BTreeSet<String>>,
}

impl Peers {
    pub(super) fn start(own: OwnProcess, given: &Addresses, secret: Secret, replica: Arc<SharedReplica>) -> Arc<Peers> {
        let peers = Arc::new(Peers { own, secret, replica, links: Mutex::default(), warnings: Mutex::default() });
        for (id, address) in given {
            peers.add(*id, address, Source::Given);
        }
        peers
    }

    /// Starts connecting to a peer, unless it is already known.
    fn add(self: &Arc<Self>, id: NodeId, address: &str, source: Source) {
        let mut links = lock(&self.links);
        if id == self.own.identity.node || links.contains_key(&id) {
            return;
        }
        let (queue, frames) = mpsc::channel(QUEUE);
        let link = Link::new(address, source, queue);
        tokio::spawn(self.clone().keep_connected(id, frames, link.signals.clone()));
        tokio::spawn(self.clone().ask_for_members_while_leaderless(id));
        links.insert(id, link);
    }

    fn with_link<T>(&self, id: NodeId, change: impl FnOnce(&mut Link) -> T) -> T {
        change(lock(&self.links).get_mut(&id).expect("links are never removed"))
    }

    fn cluster_id(&self) -> Option<String> {
        self.replica.lock().cluster_id().map(|id| id.to_string())
    }

    /// Whether a node that gives this cluster ID is known to belong to another cluster.
    fn is_foreign(&self, theirs: Option<&str>) -> bool {
        self.cluster_id().zip(theirs).is_some_and(|(own, theirs)| own != theirs)
    }

    /// All known addresses, including this node's.
    pub(super) fn addresses(&self) -> Addresses {
        let own = (self.own.identity.node, self.own.address.clone());
        lock(&self.links).iter().map(|(id, link)| (*id, link.address.clone())).chain([own]).collect()
    }

    pub(super) fn json(&self) -> Value {
        let describe = |link: &Link| json!({ "address": link.address, "connected": link.is_connected });
        lock(&self.links).iter().map(|(id, link)| (id.to_string(), describe(link))).collect()
    }

    /// Queues packets without waiting. A packet is dropped if its peer is unknown, disconnected, or has a full queue.
    pub(super) fn send(&self, packets: Vec<(NodeId, Packet)>) {
        let links = lock(&self.links);
        for (to, packet) in packets {
            if let Some(link) = links.get(&to)
                && link.is_connected
            {
                drop(link.queue.try_send(packet));
            }
        }
    }
}
