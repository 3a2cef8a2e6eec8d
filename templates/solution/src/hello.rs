//! Stage 1: every server hears from every other.

use raft_playground::node::{Context, Node, NodeId, NodeSet};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Hello,
    /// The answer, for a server that has missed the first greeting.
    Welcome,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Hello {
    /// The other servers from which a message has arrived since this one started.
    pub heard: NodeSet,
}

impl Node for Hello {
    const NAME: &'static str = "hello";
    type Message = Message;
    type Disk = ();

    fn start(_: &(), context: &mut Context<Self>) -> Self {
        context.send_to_all(Message::Hello);
        Hello { heard: NodeSet::EMPTY }
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<Self>) {
        self.heard.insert(from);
        if message == Message::Hello {
            context.send(from, Message::Welcome);
        }
    }
}
