//! The events of a step, in order.
//!
//! Everything that the program reports about a run comes from these events: the event list, traces, metrics and
//! explanations. A cluster keeps only the events of its last step, so an observer has to read them after every step.

use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::{AdminCommand, Answer, Durable, Protocol};
use crate::sim::{DiskOp, Flight, LossReason, Step};
use crate::types::{ClientId, MessageId, NodeId, NodeSet, Span, Time};

/// One event of a step.
#[derive(Clone, Debug)]
pub enum StepEvent<P: Protocol> {
    /// A message arrived, and its receiver handled it.
    Delivered(Flight<P::Message>),
    /// A message was lost.
    Lost(Flight<P::Message>, LossReason),
    /// A node began to write to its disk. Only in [recorded](super::Cluster::record) runs.
    Persisted(NodeId, <P::Durable as Durable>::Write),
    /// A node wants to send a message. It leaves the node when the writes that it depends on are flushed. Only in
    /// [recorded](super::Cluster::record) runs.
    Outgoing {
        /// The sender.
        from: NodeId,
        /// The receiver.
        to: NodeId,
        /// The message.
        message: P::Message,
    },
    /// A node reported an event of its protocol.
    Noted(NodeId, P::Note),
    /// An event of the simulation.
    Sim(SimEvent),
}

/// An event of machines, links or clients. These are the same for all protocols.
#[derive(Clone, Debug)]
pub enum SimEvent {
    /// A message was sent. `Network::flight` returns it.
    Sent(MessageId),
    /// A message was duplicated.
    Duplicated {
        /// The ID of the copy.
        copy: MessageId,
        /// Whether the user did it, not the network.
        forced: bool,
    },
    /// A message arrived at a paused node, which will read it later.
    Held(MessageId),
    /// The user delayed a message by this duration.
    Delayed(MessageId, Span),
    /// A timer fired.
    TimerFired {
        /// The node.
        node: NodeId,
        /// The name of the timer.
        timer: &'static str,
        /// Whether the user triggered it early.
        forced: bool,
    },
    /// The oldest unflushed write of a node reached the disk.
    Flushed(NodeId),
    /// A node crashed and lost this number of unflushed writes.
    Crashed(NodeId, usize),
    /// The code of a node panicked, with this text. The node crashes next; see [`Protocol::CATCH_PANICS`].
    Panicked(NodeId, String),
    /// A node restarted from its disk.
    Restarted(NodeId),
    /// A new node started with an empty disk.
    Started(NodeId),
    /// A node crashed during a write. The number of lost writes includes that one.
    Torn(NodeId, usize),
    /// An operator sent a command to a node.
    AdminCommand(NodeId, AdminCommand),
    /// An operator wiped, backed up or restored a node's disk. The time is that of the backup.
    DiskChanged(NodeId, DiskOp, Time),
    /// A node was paused.
    Paused(NodeId),
    /// A paused node resumed.
    Resumed(NodeId),
    /// This step changed links, clocks, disk speed, client traffic or an option.
    EnvironmentChanged(Step),
    /// A client sent a request.
    RequestSent {
        /// The client.
        client: ClientId,
        /// The node that it sent the request to.
        to: NodeId,
        /// The request.
        request: Arc<Request>,
        /// 1 for the first attempt.
        attempt: u64,
    },
    /// A client got no answer from a node in time.
    RequestTimedOut(ClientId, NodeId),
    /// A client got an answer to its running request.
    RequestAnswered(ClientId, Arc<Request>, NodeId, Answer),
}

/// Which kinds of events a step produced. Most observers need only a few kinds, and can skip steps without them.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct EventSummary {
    /// The nodes that reported events.
    pub(super) noted: NodeSet,
    /// The nodes that sent messages.
    pub(super) sent: NodeSet,
    /// Whether a client sent a request.
    pub(super) requested: bool,
    /// Whether a client got an answer.
    pub(super) answered: bool,
    /// Whether the step is one of those that happen by themselves. They change no configuration.
    pub(super) is_scheduled: bool,
}
