//! Stage 8: a solution to break. Its author says:
//!
//! "I need no majorities. The primary waits for *all* backups that are alive, so each of them can take over. A server that
//! is silent for a while has crashed. This even works if only one server is left!"

use std::sync::Arc;

use raft_playground::node::{Context, Entry, Node, NodeId, NodeSet, Request};

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    Copy(State),
    Copied { view: u64, length: usize },
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct State {
    view: u64,
    log: Vec<Entry>,
    committed: usize,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    state: State,
    servers: Vec<NodeId>,
    /// The backups that have not confirmed the last copy.
    missing: NodeSet,
}

impl Replica {
    fn is_primary(&self, context: &Context<Self>) -> bool {
        self.leader() == Some(context.id())
    }

    fn save_and_copy(&mut self, context: &mut Context<Self>) {
        context.save(self.state.clone());
        if !self.is_primary(context) {
            return context.set_timer(300..600);
        }
        self.missing = context.all().collect::<NodeSet>().without(context.id());
        context.send_to_all(Message::Copy(self.state.clone()));
        context.set_heartbeat(100);
    }
}

impl Node for Replica {
    const NAME: &'static str = "classmate";
    const EPOCH: &'static str = "view";
    const ROLES: [&'static str; 2] = ["primary", "backup"];

    type Message = Message;
    type Disk = State;

    fn start(disk: &State, context: &mut Context<Self>) -> Self {
        let state = State { view: disk.view.max(1), ..disk.clone() };
        let mut replica = Replica { state, servers: context.all().collect(), missing: NodeSet::EMPTY };
        replica.save_and_copy(context);
        replica
    }

    fn request(&mut self, request: Arc<Request>, context: &mut Context<Self>) {
        if !self.is_primary(context) {
            return context.redirect(&request, self.leader());
        }
        self.state.log.push(Entry { epoch: self.state.view, request });
        self.save_and_copy(context);
    }

    fn deliver(&mut self, from: NodeId, message: Message, context: &mut Context<Self>) {
        let own = (self.state.view, self.state.log.len());
        match message {
            Message::Copy(state) if (state.view, state.log.len()) >= own => {
                self.state = state;
                self.save_and_copy(context);
                context.send(from, Message::Copied { view: self.state.view, length: self.state.log.len() });
            }
            Message::Copied { view, length } if (view, length) == own => {
                self.missing = self.missing.without(from);
                if self.missing.is_empty() {
                    self.state.committed = length;
                }
            }
            _ => {}
        }
    }

    fn timeout(&mut self, context: &mut Context<Self>) {
        if self.is_primary(context) {
            // The missing backups have crashed.
            self.state.committed = self.state.log.len();
        } else {
            // The primary has crashed.
            self.state.view += 1;
        }
        self.save_and_copy(context);
    }

    fn leader(&self) -> Option<NodeId> {
        Some(self.servers[(self.state.view - 1) as usize % self.servers.len()])
    }

    fn epoch(&self) -> u64 {
        self.state.view
    }

    fn log(&self) -> &[Entry] {
        &self.state.log
    }

    fn committed(&self) -> usize {
        self.state.committed
    }
}
