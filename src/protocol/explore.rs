//! What the model checker needs to know about a protocol.
//!
//! The model checker explores all schedules of a small cluster. It must notice when two schedules lead to states that
//! have the same future, because then it explores only one of them. So a protocol hashes the parts of its state that
//! affect the future. It leaves out statistics, and whatever only affects durations, since the model checker ignores
//! time.
//!
//! Two more rules reduce the number of states. With *symmetry*, states that differ only in the IDs of their nodes count
//! as one. And a message that can no longer have any effect is left out of the state.

use std::hash::Hash;

use crate::protocol::{Durable, Protocol};
use crate::rng::StableHasher;
use crate::types::{NodeId, NodeSet, Renaming};

/// A protocol whose schedules can be explored.
///
/// Only [`Explorable::timer_kind`] and [`Explorable::fold_invariant_state`] are required. The defaults hash the whole
/// state and use no symmetry, which is always correct. The other methods make an exploration smaller.
///
/// States with equal hashes must have the same future, whichever messages are in flight: the model checker simulates
/// a step and checks the invariants in only one of them. If in doubt, hash more: that only costs time. All hashes
/// together must cover the whole state. For symmetry each part has two methods: `fold_node` hashes what does not depend
/// on node IDs, once per state, and `fold_names` hashes the IDs themselves, once for each renaming. A vote for `n2`,
/// for example, is hashed as `names.of(n2)`.
pub trait Explorable:
    Protocol<
        Config: Send + Sync,
        Durable: Send + Sync + Durable<Write: Send + Sync, Receipt: Send + Sync>,
        Message: Send + Sync,
        Timer: Send + Sync,
        Note: Send + Sync,
        InvariantState: Send + Sync,
    > + Send
    + Sync
{
    /// What a timer does, which decides how often it may fire in an exploration.
    fn timer_kind(timer: Self::Timer) -> TimerKind;

    /// Groups of nodes that follow the same rules, so that exchanging their IDs changes nothing, now or later. In Raft:
    /// all nodes, if all are voters and none has a priority. An empty list (the default) turns symmetry off. With
    /// symmetry, implement all `fold` methods.
    fn interchangeable(config: &Self::Config, nodes: &[Option<Self>]) -> Vec<NodeSet> {
        let _ = (config, nodes);
        Vec::new()
    }

    /// Hashes the node, without node IDs. `unflushed` is the number of its writes that are not on disk yet.
    fn fold_node(&self, unflushed: u64, hasher: &mut StableHasher) {
        (self, unflushed).hash(hasher);
    }

    /// Hashes the node IDs in the node's state, renamed by `names`.
    fn fold_names(&self, names: &Renaming, hasher: &mut StableHasher) {
        let _ = (names, hasher);
    }

    /// Hashes a disk, without node IDs.
    fn fold_disk(disk: &Self::Durable, hasher: &mut StableHasher) {
        disk.hash(hasher);
    }

    /// Hashes the node IDs on a disk, renamed by `names`.
    fn fold_disk_names(disk: &Self::Durable, names: &Renaming, hasher: &mut StableHasher) {
        let _ = (disk, names, hasher);
    }

    /// Hashes what the invariants know about earlier states, without node IDs. Leave out what follows from nodes and
    /// disks.
    fn fold_invariant_state(past: &Self::InvariantState, hasher: &mut StableHasher);

    /// Hashes the node IDs in the invariant state, renamed by `names`.
    fn fold_invariant_state_names(past: &Self::InvariantState, names: &Renaming, hasher: &mut StableHasher) {
        let _ = (past, names, hasher);
    }

    /// Whether a message to this node can never have any effect again, not even an answer, whatever happens before it
    /// arrives. Remember that the node may crash first and restart from `disk`. Returns false by default.
    ///
    /// Example: a vote for a term that has passed.
    fn is_obsolete(&self, config: &Self::Config, disk: &Self::Durable, message: &Self::Message) -> bool {
        let _ = (config, disk, message);
        false
    }

    /// Whether a message belongs to an epoch that this node and its disk have left behind. The node may still answer
    /// it, so an exploration that leaves such messages out is faster but incomplete. False by default.
    fn is_stale(&self, disk: &Self::Durable, from: NodeId, message: &Self::Message) -> bool {
        let _ = (disk, from, message);
        false
    }
}

/// What a timer does when it fires. An exploration has a separate limit for each kind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub enum TimerKind {
    /// Starts a new epoch, such as an election. Limited by the highest epoch.
    Epoch,
    /// Repeats something in the same epoch, such as a heartbeat. Limited by a number.
    Repeat,
    /// Ends something, such as a lease. Not limited.
    Expiry,
}
