//! Stage 1: every server hears from every other.

use raft_playground::node::{Context, Node, NodeId, NodeSet};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Hello,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Hello {
    /// The other servers from which a message has arrived since this one started. The tests read it.
    pub heard: NodeSet,
}

#[allow(unused_variables)]
impl Node for Hello {
    const NAME: &'static str = "hello";
    type Message = Message;
    type Disk = ();

    fn start(disk: &(), context: &mut Context<Self>) -> Self {
        // Your code: greet the others.
        Hello { heard: NodeSet::EMPTY }
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<Self>) {
        // Your code: remember the sender.
    }
}
