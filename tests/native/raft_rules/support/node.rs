//! One Raft node with its disk.

use std::sync::Arc;

use raft_playground::kv::Request;
use raft_playground::protocol::view::{NodeView, Window};
use raft_playground::protocol::{AdminCommand, Durable, Effect, Effects, Input, Protocol};
use raft_playground::raft::{Config, Disk, Message, Note, Raft, Timer};
use raft_playground::types::NodeId;

use super::{EffectList, disk, matched, notes, vote};

const WHOLE_LOG: Window = Window { from: 1, count: 1_000 };

/// A node with its disk. The test passes every input, and decides when writes reach the disk.
#[derive(Clone)]
pub(crate) struct Node {
    pub(crate) config: Config,
    pub(crate) disk: Disk,
    id: NodeId,
    raft: Raft,
}

impl Node {
    /// Starts a node from its disk.
    pub(crate) fn from_disk(id: u8, config: &Config, disk: Disk) -> Node {
        let raft = Raft::from_disk(NodeId(id), config, &disk, &mut Effects::default());
        Node { config: config.clone(), disk, id: NodeId(id), raft }
    }

    /// Node 1 of `nodes`, elected in the term after `term` with this log. It has no entry of its own term yet.
    pub(crate) fn leader(nodes: u8, term: u64, log: &str) -> Node {
        let mut node = Node::from_disk(1, &Config { noop: false, ..Config::new(nodes) }, disk(term, None, log));
        node.fire(Timer::Election);
        for voter in 2..=nodes / 2 + 1 {
            node.receive_and_flush(voter, vote(term + 1, true));
        }
        assert_eq!(node.role(), "leader", "with a majority of {nodes} votes");
        node
    }

    /// The only node of a cluster, as its leader with an empty log. It commits each request at once.
    pub(crate) fn alone(configure: impl FnOnce(&mut Config)) -> Node {
        let mut config = Config { noop: false, ..Config::new(1) };
        configure(&mut config);
        let mut node = Node::from_disk(1, &config, Disk::default());
        node.fire(Timer::Election);
        node
    }

    /// The same node after it has won an election with the votes of all other nodes.
    pub(crate) fn elected(mut self) -> Node {
        self.fire(Timer::Election);
        let (term, me) = (self.term(), self.id.0);
        for voter in (1..=16).filter(|id| *id != me) {
            self.receive_and_flush(voter, vote(term, true));
        }
        assert_eq!(self.role(), "leader", "with all votes");
        self
    }

    /// Passes an input to the node. Its writes are not flushed.
    pub(crate) fn handle(&mut self, input: Input<Raft>) -> EffectList {
        let mut out = Effects::default();
        self.raft.handle(&self.config, input, &mut out);
        out.drain().collect()
    }

    /// Passes an input to the node and flushes its writes.
    pub(crate) fn handle_and_flush(&mut self, input: Input<Raft>) -> EffectList {
        let effects = self.handle(input);
        self.flush(effects)
    }

    /// Flushes the writes among these effects, and those that follow from them. Returns all effects.
    pub(crate) fn flush(&mut self, mut effects: EffectList) -> EffectList {
        let mut done = 0;
        while done < effects.len() {
            if let Effect::Persist(write) = effects[done].clone() {
                let receipt = self.disk.write(&write);
                effects.extend(self.handle(Input::Flushed(receipt)));
            }
            done += 1;
        }
        effects
    }

    /// Receives a message. The node's writes are not flushed.
    pub(crate) fn receive(&mut self, from: u8, message: Message) -> EffectList {
        self.handle(Input::Deliver { from: NodeId(from), message })
    }

    /// Receives a message and flushes the node's writes.
    pub(crate) fn receive_and_flush(&mut self, from: u8, message: Message) -> EffectList {
        self.handle_and_flush(Input::Deliver { from: NodeId(from), message })
    }

    /// These followers acknowledge all entries up to `index`.
    pub(crate) fn acknowledge(&mut self, followers: &[u8], index: u64) -> EffectList {
        let term = self.term();
        followers.iter().flat_map(|id| self.receive_and_flush(*id, matched(term, index))).collect()
    }

    /// A timer fires, whether or not it is running. The node's writes are flushed.
    pub(crate) fn fire(&mut self, timer: Timer) -> EffectList {
        self.handle_and_flush(Input::Timeout(timer))
    }

    /// Receives a client's request and flushes the node's writes.
    pub(crate) fn submit(&mut self, request: Arc<Request>) -> EffectList {
        self.handle_and_flush(Input::Request(request))
    }

    /// Receives an admin command and flushes the node's writes.
    pub(crate) fn execute(&mut self, command: AdminCommand) -> EffectList {
        self.handle_and_flush(Input::AdminCommand(command))
    }

    /// Why the node refuses an admin command; empty if it accepts it. Checks that a refused command changes nothing.
    pub(crate) fn refusal(&mut self, command: AdminCommand) -> String {
        let why = self.raft.check_admin_command(&self.config, command).err().unwrap_or_default();
        if !why.is_empty() {
            let before = self.raft.clone();
            let effects = self.handle(Input::AdminCommand(command));
            assert_eq!(notes(&effects), [&Note::AdminCommandRefused { why: why.clone() }], "{command:?}");
            assert!(effects.len() == 1 && self.raft == before, "the refused {command:?} has an effect");
        }
        why
    }

    /// Changes options while the node runs.
    pub(crate) fn change_config(&mut self, change: impl FnOnce(&mut Config)) -> EffectList {
        change(&mut self.config);
        self.handle_and_flush(Input::ConfigChanged)
    }

    /// Crashes the node and starts it from its disk.
    pub(crate) fn restart(&mut self) -> EffectList {
        let mut out = Effects::default();
        self.raft = Raft::from_disk(self.id, &self.config, &self.disk, &mut out);
        out.drain().collect()
    }

    pub(crate) fn view(&self) -> NodeView {
        self.raft.observe(&self.config, WHOLE_LOG)
    }

    pub(crate) fn role(&self) -> &'static str {
        self.view().role
    }

    pub(crate) fn term(&self) -> u64 {
        self.raft.epoch()
    }

    pub(crate) fn committed(&self) -> u64 {
        self.view().committed
    }

    /// The terms of all entries: `112`.
    pub(crate) fn log(&self) -> String {
        self.view().slots.iter().map(|slot| slot.epoch.text.clone()).collect()
    }

    /// Role, term, log and commit index: `leader t3 112 c2`, or `follower t0 - c0` with an empty log.
    pub(crate) fn state(&self) -> String {
        format!("{} t{} {} c{}", self.role(), self.term(), self.log(), self.committed()).replace("  ", " - ")
    }

    /// The content of the key-value store: `a=1 b=2`.
    pub(crate) fn store(&self) -> String {
        let pairs = self.view().store.into_iter().flatten();
        pairs.map(|(key, value)| format!("{key}={value}")).collect::<Vec<_>>().join(" ")
    }

    /// What a leader knows of a follower, with `matchIndex` and `nextIndex`: `replicate, match 2, next 3`.
    pub(crate) fn progress_of(&self, id: u8) -> String {
        let peers = self.view().peers;
        let peer = peers.iter().find(|peer| peer.node.0 == id);
        peer.map_or("unknown".to_string(), |p| format!("{}, match {}, next {}", p.state, p.matched, p.next))
    }

    /// The members of the cluster according to this node: `n1 n2 n3`.
    pub(crate) fn members(&self) -> String {
        self.fact("members")
    }

    /// The value of a fact that the page shows; empty if there is none of this name.
    pub(crate) fn fact(&self, name: &str) -> String {
        let facts = self.view().facts;
        facts.into_iter().find(|fact| fact.name == name).map(|fact| fact.value).unwrap_or_default()
    }
}
