//! A small interface for a protocol of your own.
//!
//! Implement [`Node`] for the state of one server. You write what the server does when it starts, when a message
//! arrives and when its timer runs out. Everything else is there: the key-value store, the answers to clients and their
//! retries, the network, the disks, the pictures, and checks after every event.
//!
//! ```ignore-wasm32
//! use raft_playground::node::{Context, Node, NodeId};
//! use raft_playground::test_cluster::TestCluster;
//!
//! /// Every server says hello to all others, and counts what it hears.
//! #[derive(Clone, PartialEq, Eq, Hash, Debug)]
//! struct Hello {
//!     heard: u8,
//! }
//!
//! impl Node for Hello {
//!     const NAME: &'static str = "hello";
//!     type Message = &'static str;
//!     type Disk = ();
//!
//!     fn start(_: &(), context: &mut Context<Self>) -> Self {
//!         context.send_to_all("hello");
//!         Hello { heard: 0 }
//!     }
//!
//!     fn deliver(&mut self, _from: NodeId, _message: &'static str, _context: &mut Context<Self>) {
//!         self.heard += 1;
//!     }
//! }
//!
//! let mut cluster = TestCluster::<Hello>::new(3);
//! cluster.run("1s");
//! assert!(cluster.nodes().all(|hello| hello.heard == 2));
//! ```
//!
//! # Clients
//!
//! A client sends its request to any server, which gets it in [`Node::request`]. There are two ways to answer:
//!
//! - **A replicated log.** Put the request into [`Node::log`], agree on its place with the other servers, and let
//!   [`Node::committed`] grow. Then the request is applied to the store, and the client gets the outcome. A request
//!   that is in the log twice is applied once.
//! - **An answer of your own**, with [`Context::answer`].
//!
//! By default a put of a key that has a value must fail. With the setting `overwrite = true` it must replace the value;
//! see [`Store::execute`](crate::kv::Store::execute).
//!
//! # What is checked
//!
//! After every event: no two servers commit different requests in the same place (`agreement`), at most one server
//! leads in each epoch (`one-leader`), and the answers to clients are linearizable, unless
//! [`Node::WHY_NOT_LINEARIZABLE`] says why not. A panic crashes only its server, and breaks `no-panic`. So `assert!`
//! adds a check of your own.
//!
//! # How to grow
//!
//! [`Member`] implements [`Protocol`](crate::protocol::Protocol), the full interface, for every [`Node`]. If a protocol
//! needs more, such as several timers or options, wrap its member in a protocol of your own: see [`HasMember`].

mod context;
mod invariants;
mod member;
mod message;
mod why;
mod words;

use std::collections::VecDeque;
use std::fmt::Debug;
use std::hash::Hash;
use std::sync::Arc;

use crate::kv::{Outcome, Store};
use crate::protocol::view::{CommitWords, MessageView, MessageWord, NodeView};
use crate::protocol::{Claims, ClusterState, Mechanism, StatedRule, Topic};
use crate::types::{ClientId, SortedMap};

pub use crate::kv::Request;
pub use crate::types::{NodeId, NodeSet};
pub use context::Context;
pub use context::{Note, Timer};
pub use invariants::{HasMember, Past};
pub use member::{Cluster, Saved};
pub use message::Envelope;

/// A protocol of your own. The implementing type is the state of one server in memory. A crash deletes it.
///
/// A server changes only in these functions. Use no clock, no random numbers, no I/O, no floats and no hash maps, so
/// that each run can be repeated.
pub trait Node: Clone + Eq + Hash + Debug + Send + Sync + 'static {
    /// The name in settings and files, one word: `my_protocol`.
    const NAME: &'static str;

    /// What servers send each other, usually an enum.
    type Message: Clone + Eq + Hash + Debug + Send + Sync + 'static;

    /// What survives a crash. `()` if nothing does. [`Context::save`] replaces it.
    type Disk: Clone + Default + Eq + Hash + Debug + Send + Sync + 'static;

    /// Starts a server: at the beginning of a run, with an empty disk, and after each crash.
    fn start(disk: &Self::Disk, context: &mut Context<Self>) -> Self;

    /// A message arrives. It can be late, out of order, or there for the second time. By default, nothing happens.
    fn deliver(&mut self, from: NodeId, message: Self::Message, context: &mut Context<Self>) {
        let _ = (from, message, context);
    }

    /// The time of [`Context::set_timer`] or [`Context::set_heartbeat`] is over. By default, nothing happens.
    fn timeout(&mut self, context: &mut Context<Self>) {
        let _ = context;
    }

    /// A client sends a request, perhaps not for the first time. By default, the client gets no answer, and tries
    /// another server after a while.
    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        let _ = (request, context);
    }

    /// This is on disk now, and survives a crash. Messages wait for that by themselves, but a server must not count
    /// itself among those that have stored something before. By default, nothing happens.
    fn saved(&mut self, disk: &Self::Disk, context: &mut Context<Self>) {
        let _ = (disk, context);
    }

    // What the page shows, and what the checks compare.

    /// The server that leads, as far as this one knows. None by default.
    fn leader(&self) -> Option<NodeId> {
        None
    }

    /// The number of the current epoch: a term in Raft, a view in Viewstamped Replication. 0 (the default) if there are
    /// none: then `one-leader` is not checked. So the first epoch is 1.
    fn epoch(&self) -> u64 {
        0
    }

    /// All requests in their order, committed or not. Empty by default.
    fn log(&self) -> &[Entry] {
        &[]
    }

    /// How many entries of the log are committed: no later event can change them. 0 by default.
    fn committed(&self) -> usize {
        0
    }

    /// Whether a request waits here for its turn before it gets into the log. "Why?" says so. False by default.
    fn has_queued(&self, client: ClientId, number: u64) -> bool {
        let _ = (client, number);
        false
    }

    /// The values that this server would answer with, sorted by key. By default, those of the committed entries.
    fn store(&self) -> Option<Vec<(String, String)>> {
        None
    }

    /// Other values that the page shows for a server, with their names. None by default.
    fn facts(&self) -> Vec<(&'static str, String)> {
        Vec::new()
    }

    /// Changes anything else that the page shows of this server, such as the votes that it counts.
    fn show(&self, view: &mut NodeView) {
        let _ = view;
    }

    /// Changes what the page shows of a message, such as its label. By default, the label is the name of its variant.
    fn show_message(message: &Self::Message, view: &mut MessageView) {
        let _ = (message, view);
    }

    /// The entries that a message asks its receiver to store, so that the page can draw them with their own epochs.
    #[doc(hidden)]
    fn carried_entries(_message: &Self::Message) -> &[Entry] {
        &[]
    }

    /// Each key of [`Node::store`] with the timestamp of its value, if the latest write wins.
    #[doc(hidden)]
    fn timestamps(&self) -> Vec<(String, String)> {
        Vec::new()
    }

    // What the protocol promises after random faults.

    /// Whether clients get answers even if single links stay cut, perhaps in one direction, as long as a server
    /// [can serve](Node::can_serve). That is hard: Raft needs pre-vote and CheckQuorum for it. Safety is checked in any
    /// case.
    const TOLERATES_PARTIAL_PARTITIONS: bool = true;

    /// Whether a server that reaches so many servers, itself included, can lead the others, or answer clients alone.
    /// After random faults, the tests wait until clients have their answers. By default, a majority is enough.
    fn can_serve(server: NodeId, reached: usize, all: usize) -> bool {
        let _ = server;
        reached * 2 > all
    }

    // Words.

    /// The name for people. By default, [`Node::NAME`].
    const TITLE: &'static str = Self::NAME;
    /// One sentence that says how the protocol works.
    const SENTENCE: &'static str = "A protocol of your own.";
    /// What the protocol calls an epoch: `term`, `view`.
    const EPOCH: &'static str = "epoch";
    /// What the protocol calls the server that leads, and the others.
    const ROLES: [&'static str; 2] = ["leader", "follower"];
    /// The words of the stage for what is committed.
    #[doc(hidden)]
    const COMMIT_WORDS: CommitWords = CommitWords::USUAL;
    /// All kinds of messages between servers, at most 14, with their shapes, for the legend. Each has the name of a
    /// variant of [`Node::Message`]. By default, all messages have the same shape.
    const MESSAGES: &'static [MessageWord] = &[words::MESSAGE];

    /// Why clients may get answers that are not linearizable, as part of a sentence:
    /// `a server answers from its own copy`. None (the default) if the protocol guarantees it: then every answer is
    /// checked.
    const WHY_NOT_LINEARIZABLE: Option<&'static str> = None;
    /// What the leader has done if a request that it received is neither in its log nor [queued](Node::has_queued), as
    /// part of a sentence: `has aborted it`. None by default: then "Why?" does not guess.
    const WHY_DROPPED: Option<&'static str> = None;

    /// The general rule that "Why?" states for a mechanism. Only the built-in protocols have such rules.
    #[doc(hidden)]
    fn rule_for(_mechanism: Mechanism) -> Option<StatedRule> {
        None
    }

    /// What "Why?" says about the ideas that only this protocol has. Only the built-in protocols say anything.
    #[doc(hidden)]
    fn own_claims(_state: &ClusterState<'_, Member<Self>>, _topic: Topic<'_>) -> Claims {
        Claims::default()
    }
}

/// A request in a log. Two logs have the same entry in a place if both the epoch and the request are equal.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Entry {
    /// The epoch in which a leader put it there. 0 if there are no epochs.
    pub epoch: u64,
    /// The request.
    pub request: Arc<Request>,
}

/// A server of a cluster that runs the protocol `N`. It implements [`Protocol`](crate::protocol::Protocol).
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Member<N: Node> {
    id: NodeId,
    count: u8,
    /// The state that the protocol defines.
    pub node: N,
    store: Store,
    /// How many entries of the log are applied to the store.
    applied: usize,
    /// The last request of each client that was applied, and its outcome.
    last: SortedMap<ClientId, (u64, Outcome)>,
    /// The request of each client that waits here for its answer.
    waiting: SortedMap<ClientId, u64>,
    /// What was saved and is not on disk yet, the oldest first.
    unsaved: VecDeque<N::Disk>,
}
