//! The moves of an exploration. A move is one step, or a few steps that nothing can separate.

use crate::kv::Command;
use crate::protocol::TimerName;
use crate::protocol::explore::{Explorable, TimerKind};
use crate::sim::Step;
use crate::types::{ClientId, MessageId, NodeId};

use super::bounds::{SearchSpace, Usage};

/// Something that can happen next. A message is given by its place among those in flight.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(super) enum Move {
    /// A message arrives.
    Deliver(usize),
    /// The oldest pending write reaches a node's disk.
    Flush(NodeId),
    /// A timer fires, given by its place in [`TimerName::ALL`].
    Timeout(NodeId, usize),
    /// A client sends a write, which arrives at once.
    Request(ClientId, NodeId),
    /// A client sends a read, which arrives at once.
    Read(ClientId, NodeId),
    /// A node crashes and restarts at once. For the other nodes, a longer downtime is the same as slow messages.
    Reboot(NodeId),
    /// A node starts that was down when the exploration started.
    Restart(NodeId),
    /// A client gives up waiting and tries another node.
    Retry(ClientId),
    /// The network duplicates a message.
    Duplicate(usize),
    /// The network loses a message.
    Drop(usize),
    /// One of [`Bounds::extra_steps`](super::Bounds::extra_steps), given by its place.
    Extra(usize),
}

impl Move {
    /// The place of the message that the move takes from the network.
    pub(super) fn taken_message(self) -> Option<usize> {
        if let Move::Deliver(place) | Move::Drop(place) = self { Some(place) } else { None }
    }

    /// The steps of the move; `None` if its message does not exist. `State::apply` adds the deliveries that follow.
    pub(super) fn steps<P: Explorable>(
        self,
        space: &SearchSpace,
        used: &Usage,
        id_at: impl Fn(usize) -> Option<MessageId>,
    ) -> Option<Vec<Step>> {
        Some(match self {
            Move::Deliver(place) => vec![Step::Deliver(id_at(place)?)],
            Move::Flush(node) => vec![Step::Flush(node)],
            Move::Timeout(node, place) => vec![Step::Timeout(node, P::Timer::ALL[place].name())],
            Move::Request(client, node) => {
                vec![Step::Request {
                    client,
                    command: command(used.requests, space.overwrites),
                    to: Some(node),
                    read: None,
                }]
            }
            Move::Read(client, node) => {
                vec![Step::Request { client, command: Command::Get { key: "a".into() }, to: Some(node), read: None }]
            }
            Move::Reboot(node) => vec![Step::Crash(node), Step::Restart(node)],
            Move::Restart(node) => vec![Step::Restart(node)],
            Move::Retry(client) => vec![Step::Wake(client)],
            Move::Duplicate(place) => vec![Step::Duplicate(id_at(place)?)],
            Move::Drop(place) => vec![Step::Drop(id_at(place)?)],
            Move::Extra(place) => vec![space.bounds.extra_steps[place].clone()],
        })
    }

    /// Counts the move against the bounds.
    pub(super) fn count<P: Explorable>(self, used: &mut Usage) {
        match self {
            Move::Request(..) => used.requests += 1,
            Move::Read(..) => used.reads += 1,
            Move::Reboot(_) | Move::Restart(_) => used.crashes += 1,
            Move::Retry(_) => used.retries += 1,
            Move::Duplicate(_) => used.duplicates += 1,
            Move::Drop(_) => used.losses += 1,
            Move::Extra(place) => used.extra_steps |= 1 << place,
            Move::Timeout(_, place) if P::timer_kind(P::Timer::ALL[place]) == TimerKind::Repeat => used.beats += 1,
            Move::Deliver(_) | Move::Flush(_) | Move::Timeout(..) => {}
        }
    }
}

/// The command of the request with this number. If puts overwrite, all are for the key that reads ask for. Otherwise
/// each has another key, so that none is refused.
fn command(number: u8, overwrites: bool) -> Command {
    let key = char::from(b'a' + if overwrites { 0 } else { number % 26 });
    Command::Put { key: key.to_string().into(), value: (number + 1).to_string().into() }
}
