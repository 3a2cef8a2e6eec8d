// The protocol that `new-protocol` writes, with its first test as `main`.
use std::sync::Arc;

use raft_playground::node::{Context, Entry, Node, NodeId, Request};

/// The server that decides the order of all requests.
const LEADER: NodeId = NodeId(1);

/// A server. n1 puts each request into its log, and the others copy it. That works as long as nothing fails.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct MyProtocol {
    log: Vec<Entry>,
}

impl Node for MyProtocol {
    const NAME: &'static str = "my_protocol";
    type Message = Entry;
    type Disk = ();

    fn start(_disk: &(), _context: &mut Context<Self>) -> Self {
        MyProtocol { log: Vec::new() }
    }

    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        if context.id() != LEADER {
            return context.redirect(&request, Some(LEADER));
        }
        let entry = Entry { epoch: 0, request };
        self.log.push(entry.clone());
        context.send_to_all(entry);
    }

    fn deliver(&mut self, _from: NodeId, entry: Entry, _context: &mut Context<Self>) {
        self.log.push(entry);
    }

    fn leader(&self) -> Option<NodeId> {
        Some(LEADER)
    }

    fn log(&self) -> &[Entry] {
        &self.log
    }

    fn committed(&self) -> usize {
        self.log.len()
    }
}

fn main() {
    let mut cluster = raft_playground::test_cluster::TestCluster::<MyProtocol>::new(3);
    cluster.apply("put c1 a 1");
    cluster.wait_for("answer c1 = OK");
    cluster.apply("get c2 a");
    cluster.wait_for("answer c2 = \"1\"");
}
