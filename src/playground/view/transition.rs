//! The effects of one step, for the JSON trace: its cause, the messages that it sent, delivered or lost, and its disk
//! writes.

use serde::Serialize;

use crate::playground::timeline::ObservedRun;
use crate::protocol::view::{DescribeMessage, MessageView};
use crate::protocol::{Durable, Protocol};
use crate::sim::{LossReason, SimEvent, StepEvent};
use crate::types::{MessageId, NodeId, NodeSet, Time};

/// The effects of one step. Compare two views to see how it changed the nodes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Transition {
    /// The number of the step; 0 for the start of the run.
    pub step: u64,
    /// The time.
    pub at: Time,
    /// The step. None at the start of the run, and if the run is not recorded.
    pub cause: Option<String>,
    /// The nodes that handled an input or went down.
    pub nodes: NodeSet,
    /// Messages that were delivered.
    pub delivered: Vec<Message>,
    /// Messages that were lost.
    pub lost: Vec<LostMessage>,
    /// The disk writes in their order; empty if the run is not recorded.
    pub persisted: Vec<Persisted>,
    /// Nodes whose oldest write became durable, if disks have a delay.
    pub flushed: Vec<NodeId>,
    /// Messages that were sent, including duplicates that the network made.
    pub sent: Vec<Message>,
}

/// A message.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Message {
    /// The name in steps: `n1->n3#17`.
    pub id: MessageId,
    /// Its kind and content.
    #[serde(flatten)]
    pub message: MessageView,
}

/// A message that was lost.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct LostMessage {
    /// The name in steps: `n1->n3#17`.
    pub id: MessageId,
    /// The protocol's name for its kind.
    pub kind: &'static str,
    /// The reason: `random`, `cut`, `down` or `manual`.
    pub why: LossReason,
}

/// A disk write.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Persisted {
    /// The node.
    pub node: NodeId,
    /// The content: `term 2, vote n1`.
    pub what: String,
}

impl Transition {
    /// The effects of the last step.
    pub(crate) fn of<P: Protocol>(run: &ObservedRun<P>) -> Transition {
        let cluster = run.cluster();
        let mut transition = Transition {
            step: cluster.steps(),
            at: cluster.now(),
            cause: cluster.last_step().map(ToString::to_string),
            nodes: cluster.changed_nodes(),
            delivered: Vec::new(),
            lost: Vec::new(),
            persisted: Vec::new(),
            flushed: Vec::new(),
            sent: Vec::new(),
        };
        for event in cluster.events() {
            match event {
                StepEvent::Delivered(flight) => {
                    transition.delivered.push(Message { id: flight.id, message: flight.payload.view() });
                }
                StepEvent::Lost(flight, why) => {
                    transition.lost.push(LostMessage { id: flight.id, kind: flight.payload.kind(), why: *why });
                }
                StepEvent::Persisted(node, write) => {
                    transition.persisted.push(Persisted { node: *node, what: P::Durable::describe(write) });
                }
                StepEvent::Sim(SimEvent::Flushed(node)) => transition.flushed.push(*node),
                StepEvent::Sim(SimEvent::Sent(id) | SimEvent::Duplicated { copy: id, .. }) => {
                    let flight = cluster.network().flights().find(|flight| flight.id == *id);
                    transition.sent.extend(flight.map(|flight| Message { id: *id, message: flight.payload.view() }));
                }
                StepEvent::Outgoing { .. } | StepEvent::Noted(..) | StepEvent::Sim(_) => {}
            }
        }
        transition
    }
}
