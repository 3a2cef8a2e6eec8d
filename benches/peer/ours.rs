//! A cluster of this project's Raft core.

use std::collections::VecDeque;
use std::mem::{swap, take};
use std::sync::Arc;

use raft_playground::internals::protocol::effects_without_notes;
use raft_playground::internals::raft::Receipt;
use raft_playground::internals::types::PersistentVec;
use raft_playground::kv::{Command, Request};
use raft_playground::protocol::view::Window;
use raft_playground::protocol::{Answer, Effect, Effects, Input, Protocol};
use raft_playground::raft::{Config, Entry, Message, Raft, Timer, Write};
use raft_playground::types::{ClientId, LogIndex, NodeId, Term};

use crate::{RaftCluster, settle};

/// The nodes, their disks, and the messages between them.
#[derive(Clone)]
pub(super) struct OurCluster {
    config: Config,
    nodes: Vec<(Raft, Disk)>,
    proposed: Vec<Arc<Request>>,
    in_flight: Vec<(NodeId, NodeId, Message)>,
    /// This buffer and the next two are empty between two inputs. They are kept to reuse their memory.
    out: Effects<Raft>,
    flushed: VecDeque<Receipt>,
    arriving: Vec<(NodeId, NodeId, Message)>,
    answered: u64,
    sent: u64,
}

/// A disk in memory. TiKV's disk is a plain vector. This one shares its entries with copies, so that copying a long log
/// does not distort the second table.
#[derive(Clone, Default)]
struct Disk {
    term_and_vote: (Term, Option<NodeId>),
    entries: PersistentVec<Entry>,
}

impl Disk {
    fn write(&mut self, write: Write) -> Receipt {
        match write {
            Write::TermAndVote { term, vote } => {
                self.term_and_vote = (term, vote);
                Receipt::TermAndVote(term)
            }
            Write::Entries { term, after, entries } => {
                if let Some(term) = term {
                    self.term_and_vote = (term, None);
                }
                self.entries.truncate(usize::try_from(after.0).expect("the log fits in memory"));
                self.entries.extend(entries.iter().cloned());
                let last = self.entries.last().map_or(Term::default(), |entry| entry.term);
                Receipt::Entries(LogIndex(self.entries.len() as u64), last)
            }
            _ => unreachable!("nothing is compacted"),
        }
    }
}

impl OurCluster {
    const LEADER: NodeId = NodeId(1);

    fn handle(&mut self, at: NodeId, input: Input<Raft>) {
        let (node, disk) = &mut self.nodes[at.index()];
        node.handle(&self.config, input, &mut self.out);
        loop {
            for effect in self.out.drain() {
                match effect {
                    // The write is on disk at once, so messages that depend on it can leave.
                    Effect::Persist(write) => self.flushed.push_back(disk.write(write)),
                    Effect::Send { to, message, .. } => {
                        self.sent += 1;
                        self.in_flight.push((at, to, message));
                    }
                    Effect::Reply { answer: Answer::Done(outcome), .. } => {
                        self.answered += u64::from(outcome.is_ok());
                    }
                    _ => {}
                }
            }
            // Receipts arrive in the order of the writes.
            let Some(receipt) = self.flushed.pop_front() else { return };
            node.handle(&self.config, Input::Flushed(receipt), &mut self.out);
        }
    }
}

impl RaftCluster for OurCluster {
    fn start(nodes: u8) -> Self {
        // TiKV's core has no client sessions.
        let config = Config { sessions: false, ..Config::new(nodes) };
        let mut out = Effects::default();
        let from_disk = |id| (Raft::from_disk(id, &config, &Default::default(), &mut out), Disk::default());
        let nodes = NodeId::all(nodes).map(from_disk).collect();
        let mut cluster = OurCluster {
            config,
            nodes,
            proposed: Vec::new(),
            in_flight: Vec::new(),
            out: effects_without_notes(),
            flushed: VecDeque::new(),
            arriving: Vec::new(),
            answered: 0,
            sent: 0,
        };
        cluster.handle(Self::LEADER, Input::Timeout(Timer::Election));
        settle(&mut cluster);
        cluster
    }

    fn propose(&mut self, number: u64, command: &Command) {
        self.proposed.push(Request::new(ClientId(1), number, command.clone()));
    }

    fn deliver(&mut self) {
        // All proposals of a turn are one input, as with TiKV's core.
        if !self.proposed.is_empty() {
            let proposed = take(&mut self.proposed);
            self.handle(Self::LEADER, Input::Requests(proposed));
        }
        let mut arriving = take(&mut self.arriving);
        swap(&mut arriving, &mut self.in_flight);
        for (from, to, message) in arriving.drain(..) {
            self.handle(to, Input::Deliver { from, message });
        }
        self.arriving = arriving;
    }

    fn heartbeat(&mut self) {
        self.handle(Self::LEADER, Input::Timeout(Timer::Heartbeat));
    }

    fn is_quiet(&self) -> bool {
        self.proposed.is_empty() && self.in_flight.is_empty()
    }

    fn answered(&self) -> u64 {
        self.answered
    }

    fn sent(&self) -> u64 {
        self.sent
    }

    fn stores(&self) -> Vec<Vec<(String, String)>> {
        let no_slots = Window { from: 1, count: 0 };
        self.nodes
            .iter()
            .map(|(node, _)| node.observe(&self.config, no_slots).store.expect("Raft has a store"))
            .collect()
    }
}
