//! Stages 2 to 7: a replicated log. Add the messages and fields that you need.

use std::sync::Arc;

use raft_playground::node::{Context, Entry, Node, NodeId, Request};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {}

/// What survives a crash. You need it from stage 4 on.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Disk {}

/// The memory of one server. A crash deletes it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    log: Vec<Entry>,
    committed: usize,
}

#[allow(unused_variables)]
impl Node for Replica {
    const NAME: &'static str = "replica";
    const EPOCH: &'static str = "view";
    const ROLES: [&'static str; 2] = ["primary", "backup"];
    /// Clients need answers only when all servers of a majority reach each other.
    const TOLERATES_PARTIAL_PARTITIONS: bool = false;

    type Message = Message;
    type Disk = Disk;

    fn start(disk: &Disk, context: &mut Context<Self>) -> Self {
        Replica { log: Vec::new(), committed: 0 }
    }

    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        // Your code, from stage 2 on.
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<Self>) {
        // Your code, from stage 2 on.
    }

    fn timeout(&mut self, context: &mut Context<Self>) {
        // Your code, from stage 3 on.
    }

    /// The primary, as far as this server knows. It changes from stage 5 on.
    fn leader(&self) -> Option<NodeId> {
        Some(NodeId(1))
    }

    /// The number of the view. It changes from stage 5 on.
    fn epoch(&self) -> u64 {
        1
    }

    fn log(&self) -> &[Entry] {
        &self.log
    }

    /// How many entries are committed. The playground applies them to the store, and answers the clients.
    fn committed(&self) -> usize {
        self.committed
    }
}
