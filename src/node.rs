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

pub use crate::simple_protocol::*;
