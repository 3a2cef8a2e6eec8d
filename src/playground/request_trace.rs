//! Finds the messages of one client request. A copy replays the steps since it was sent, so the run stays where it is.
//!
//! These are the messages between the client and the nodes, what a node sends at once when it gets the request, what
//! [`Protocol::is_about_request`] names, and the replies to all of them.

use std::hash::{BuildHasher, RandomState};

use crate::protocol::Protocol;
use crate::protocol::view::{DescribeMessage, MessageView};
use crate::sim::{Cluster, LossReason, Payload, SimEvent, StepEvent};
use crate::types::{ClientId, MessageId, NodeId, Process, Time};

/// What has become of a message.
#[derive(Clone, Copy)]
pub(crate) enum MessageFate {
    InFlight,
    /// It waits for a paused node.
    Held,
    Arrived(Time),
    Lost(LossReason),
}

pub(crate) struct TracedMessage {
    pub id: MessageId,
    pub sent: Time,
    pub view: MessageView,
    pub fate: MessageFate,
}

pub(crate) struct RequestTrace {
    origin: (ClientId, u64),
    /// In the order in which they were sent.
    pub messages: Vec<TracedMessage>,
    /// Messages of the request that wait for their sender's disk, and so have no ID yet: sender, receiver and hash.
    unsent: Vec<(NodeId, NodeId, u64)>,
    hasher: RandomState,
}

impl RequestTrace {
    pub(crate) fn new(origin: (ClientId, u64)) -> Self {
        RequestTrace { origin, messages: Vec::new(), unsent: Vec::new(), hasher: RandomState::new() }
    }

    /// Call it after every step of a [recorded](Cluster::record) run.
    pub(super) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        // The sender of a message of the request, if this step handles one that is no reply.
        let mut asker = None;
        for event in cluster.events() {
            match event {
                StepEvent::Delivered(flight) => {
                    let known = self.set_fate(flight.id, MessageFate::Arrived(cluster.now()));
                    asker = known.filter(|known| !known.view.reply).map(|known| known.id.from);
                }
                StepEvent::Lost(flight, why) => drop(self.set_fate(flight.id, MessageFate::Lost(*why))),
                StepEvent::Sim(SimEvent::Held(id)) => drop(self.set_fate(*id, MessageFate::Held)),
                StepEvent::Sim(SimEvent::Crashed(node, _) | SimEvent::Torn(node, _)) => {
                    self.unsent.retain(|(from, ..)| from != node);
                }
                StepEvent::Outgoing { from, to, message } => {
                    let is_caused = match asker {
                        Some(Process::Node(asker)) => asker == *to && message.view().reply,
                        asker => asker.is_some(),
                    };
                    let sender = cluster.states()[from.index()].as_ref();
                    if is_caused || sender.is_some_and(|sender| sender.is_about_request(message, self.origin)) {
                        self.unsent.push((*from, *to, self.hasher.hash_one(message)));
                    }
                }
                StepEvent::Sim(SimEvent::Sent(id) | SimEvent::Duplicated { copy: id, .. }) => {
                    let Some(flight) = cluster.network().flight(*id) else { continue };
                    if self.claim(*id, &flight.payload) {
                        let sent = cluster.now();
                        let view = flight.payload.view();
                        self.messages.push(TracedMessage { id: *id, sent, view, fate: MessageFate::InFlight });
                    }
                }
                _ => {}
            }
        }
    }

    /// Whether a message that was just sent belongs to the request.
    fn claim(&mut self, id: MessageId, payload: &Payload<impl std::hash::Hash>) -> bool {
        match payload {
            _ if id.copy > 0 => self.messages.iter().any(|known| known.id == MessageId { copy: 0, ..id }),
            Payload::Request(request) => request.origin == Some(self.origin),
            Payload::Answer(seq, _) => (id.to, *seq) == (self.origin.0.into(), self.origin.1),
            Payload::Protocol(message) => {
                let index = self.unsent.iter().position(|&(from, to, hash)| {
                    (id.from, id.to) == (from.into(), to.into()) && hash == self.hasher.hash_one(message)
                });
                index.map(|index| self.unsent.remove(index)).is_some()
            }
        }
    }

    fn set_fate(&mut self, id: MessageId, fate: MessageFate) -> Option<&TracedMessage> {
        let known = self.messages.iter_mut().rfind(|known| known.id == id)?;
        known.fate = fate;
        Some(known)
    }
}
