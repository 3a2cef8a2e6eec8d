//! Finds the node whose store answers each client's get.
//!
//! In every built-in protocol, the node that reads its store also sends the answer, even to a forwarded request. So it
//! is enough to watch the answers. Watching the stores would not do, because all nodes apply a get that is in the log.

use serde::Serialize;

use crate::kv::{Command, Request};
use crate::protocol::{Answer, Protocol};
use crate::sim::{Client, Cluster, Payload, SimEvent, StepEvent};
use crate::types::{ClientId, NodeId, Process};

/// A get that a node has answered from its store.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct StoreRead {
    pub(crate) client: ClientId,
    /// The node whose answer the client has taken. While the client waits, the node that has answered last.
    pub(crate) node: NodeId,
    pub(crate) key: String,
}

/// At most one read for each client.
#[derive(Clone, Debug, Default)]
pub(crate) struct ReadTracker {
    reads: Vec<StoreRead>,
}

impl ReadTracker {
    /// Call it after every step.
    pub(crate) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        for event in cluster.events() {
            let StepEvent::Sim(event) = event else { continue };
            if let SimEvent::Sent(id) = event
                && let (Process::Node(node), Process::Client(client)) = (id.from, id.to)
                && let Some(client) = cluster.clients().get(client.index())
                && let Some(flight) = cluster.network().flight(*id)
                && let Payload::Answer(seq, Answer::Done(_)) = flight.payload
            {
                self.record_answer(client, seq, node);
            }
            self.record_client_event(event);
        }
    }

    /// The reads, including those whose answers still wait for a disk.
    pub(crate) fn current<P: Protocol>(&self, cluster: &Cluster<P>) -> Vec<StoreRead> {
        let mut all = self.clone();
        for node in NodeId::all(cluster.count()) {
            for (_, to, payload) in cluster.host(node).disk.waiting_messages() {
                if let (Process::Client(client), Payload::Answer(seq, Answer::Done(_))) = (to, payload)
                    && let Some(client) = cluster.clients().get(client.index())
                {
                    all.record_answer(client, *seq, node);
                }
            }
        }
        all.reads
    }

    /// A node answers the request with this number, for which the client may no longer be waiting.
    fn record_answer(&mut self, client: &Client, seq: u64, node: NodeId) {
        if let Some(pending) = &client.pending
            && pending.seq == seq
        {
            self.remember(client.id, &pending.request, node);
        }
    }

    fn record_client_event(&mut self, event: &SimEvent) {
        match event {
            SimEvent::RequestAnswered(client, request, node, Answer::Done(_)) => self.remember(*client, request, *node),
            SimEvent::RequestAnswered(client, _, _, Answer::Failed | Answer::Expired)
            | SimEvent::RequestSent { client, attempt: 1, .. } => self.reads.retain(|read| read.client != *client),
            _ => {}
        }
    }

    fn remember(&mut self, client: ClientId, request: &Request, node: NodeId) {
        let Command::Get { key } = &request.command else { return };
        match self.reads.iter_mut().find(|read| read.client == client) {
            Some(read) => read.node = node,
            None => self.reads.push(StoreRead { client, node, key: key.to_string() }),
        }
    }
}
