//! The outline of a state: all that the search has to know of it, as a few hashes. It has no type of any protocol.
//!
//! A state consists of the messages in flight and of its *core*, which is everything else: nodes, disks, clients, what
//! the invariants remember, and how much of the bounds was used. Times and message numbers are left out, because no
//! move depends on them.
//!
//! The fingerprint is a sum of hashes, so the order of the messages does not matter. There is one sum for every
//! permutation of the node ids, and the least of them counts, so the fingerprint is the same for states that differ
//! only in the ids of their nodes.

use crate::rng::StableHasher;
use crate::types::{MAX_CLIENTS, MAX_NODES, NodeId, Process, Renaming};

use super::bounds::SearchSpace;
use super::moves::Move;

/// Each permutation costs a hash for every change. More than these cost more time than they save.
pub(super) const MAX_RENAMINGS: usize = 24;

const MAX_PROCESSES: u8 = MAX_NODES + MAX_CLIENTS;

/// A number below [`MAX_PROCESSES`] for each process. That of a node is its index.
pub(super) fn process_index(process: Process) -> u8 {
    match process {
        Process::Node(id) => id.0 - 1,
        Process::Client(id) => MAX_NODES + id.0 - 1,
    }
}

/// A hash of two numbers.
pub(super) fn mix(one: u64, other: u64) -> u64 {
    StableHasher::of(&(one, other))
}

/// A number for the link between two processes, which are given by their [`process_index`].
fn link(from: u8, to: u8) -> u16 {
    u16::from(from) * u16::from(MAX_PROCESSES) + u16::from(to)
}

/// For each link and each renaming, an odd random number that stands for the renamed link.
pub(super) fn link_factors(renamings: &[Renaming]) -> Vec<u64> {
    let mut factors = Vec::new();
    for from in 0..MAX_PROCESSES {
        for to in 0..MAX_PROCESSES {
            for names in renamings {
                // A renaming leaves the numbers of clients alone.
                let renamed = |index| names.of(NodeId(index + 1)).0 - 1;
                factors.push(mix(1, link(renamed(from), renamed(to)).into()) | 1);
            }
        }
    }
    factors
}

/// A message in flight.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Message {
    /// A hash of the other fields.
    pub key: u64,
    /// A hash of the payload.
    content: u64,
    /// The [`process_index`] of the sender.
    from: u8,
    /// The [`process_index`] of the receiver.
    pub to: u8,
}

impl Message {
    pub(super) fn new(from: Process, to: Process, content: u64) -> Message {
        let from = process_index(from);
        let to = process_index(to);
        Message { key: mix(content, link(from, to).into()), content, from, to }
    }

    fn link(&self) -> usize {
        link(self.from, self.to).into()
    }
}

/// A node as the receiver of messages.
#[derive(Clone, Copy, Debug)]
pub(super) struct Receiver {
    /// A hash of all that decides which messages it ignores.
    pub key: u64,
    /// A bit for the [`process_index`] of each process whose messages can arrive now.
    pub senders: u32,
}

/// A state without its messages.
#[derive(Debug, Default)]
pub(super) struct Core {
    /// Its hash for each renaming.
    pub hashes: Vec<u64>,
    pub receivers: Vec<Receiver>,
    /// The possible moves that concern no message in flight.
    pub moves: Vec<Move>,
    pub can_duplicate: bool,
    pub can_drop: bool,
}

impl Core {
    /// A hash that is equal for cores with the same future and the same node ids.
    pub(super) fn key(&self) -> u64 {
        self.hashes[0]
    }

    /// Makes this core equal to another one, and reuses its memory.
    pub(super) fn copy_from(&mut self, other: &Core) {
        self.hashes.clone_from(&other.hashes);
        self.receivers.clone_from(&other.receivers);
        self.moves.clone_from(&other.moves);
        self.can_duplicate = other.can_duplicate;
        self.can_drop = other.can_drop;
    }

    /// The fingerprint of this core with these messages: a hash that is equal for states with the same future.
    pub(super) fn fingerprint(&self, space: &SearchSpace, messages: &[Message]) -> u64 {
        let mut sums = [0; MAX_RENAMINGS];
        let width = self.hashes.len();
        let sums = &mut sums[..width];
        sums.copy_from_slice(&self.hashes);
        for (place, message) in messages.iter().enumerate() {
            let mut content = message.content;
            if space.bounds.in_order {
                // A sum ignores order, so the position on the link must be a part of the message.
                let position = messages[..place].iter().filter(|other| other.link() == message.link()).count();
                content = mix(content, position as u64);
            }
            for (sum, factor) in sums.iter_mut().zip(&space.link_factors[message.link() * width..]) {
                *sum = sum.wrapping_add(content.wrapping_mul(*factor));
            }
        }
        // The least of several hashes is often small. Hashing it again spreads it evenly.
        mix(sums.iter().copied().fold(u64::MAX, u64::min), 0)
    }
}

/// The outline of a state.
#[derive(Debug, Default)]
pub(super) struct Outline {
    pub core: Core,
    /// In the order in which they were sent. All are for nodes, because answers arrive at once.
    pub messages: Vec<Message>,
}

impl Outline {
    pub(super) fn fingerprint(&self, space: &SearchSpace) -> u64 {
        self.core.fingerprint(space, &self.messages)
    }

    /// Writes all possible moves to `moves`. Their order is the same whenever the state is reached by the same path.
    ///
    /// Of several equal messages on a link, only one counts. If links keep their order, it is the first of each link.
    pub(super) fn enabled(&self, space: &SearchSpace, moves: &mut Vec<Move>) {
        moves.clear();
        for (place, message) in self.messages.iter().enumerate() {
            let takes_precedence = |earlier: &Message| {
                if space.bounds.in_order { earlier.link() == message.link() } else { earlier.key == message.key }
            };
            let senders = self.core.receivers[usize::from(message.to)].senders;
            let can_arrive = senders & (1 << message.from) != 0;
            if !can_arrive || self.messages[..place].iter().any(takes_precedence) {
                continue;
            }
            moves.push(Move::Deliver(place));
            if self.core.can_duplicate {
                moves.push(Move::Duplicate(place));
            }
            if self.core.can_drop {
                moves.push(Move::Drop(place));
            }
        }
        moves.extend_from_slice(&self.core.moves);
    }
}
