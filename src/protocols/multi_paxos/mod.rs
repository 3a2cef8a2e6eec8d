//! Multi-Paxos: a cluster of acceptors, leaders and replicas that agree on a sequence of commands.
//!
//! Each command gets a *slot*, a position in the sequence. A command is *chosen* for a slot as soon as a majority of
//! the acceptors has accepted it. There are three kinds of processes:
//!
//! - **Acceptors** store what was agreed. Each one promises a *ballot* (the number of a leader's attempt) and then
//!   rejects all lower ballots.
//! - **Leaders** propose commands. **Phase 1** happens once: a leader asks the acceptors to promise its ballot, and
//!   they send back what they have accepted so far. After that, each command needs only **Phase 2**: the leader
//!   proposes it, and the acceptors accept it.
//! - **Replicas** apply the chosen commands in slot order.
//!
//! In Raft, each server does all three jobs, a term takes the place of a ballot, and an election takes the place of
//! Phase 1. Some situations and what happens in them:
//!
//! - **A leader fails.** The next leader proposes all commands again that the acceptors report in Phase 1, since any of
//!   them may be chosen. It fills gaps with commands that do nothing.
//! - **A message is lost.** The sender repeats it until it gets an answer. A leader announces how many slots it has
//!   applied, so the others notice missing commands and ask for them.
//! - **No majority answers.** The client gets the answer `consensus failed`, although its command may still be chosen.
//!   After a while the leader steps down, so that another one can try.
//! - **Two leaders outbid each other.** Both wait for a random time, from a range that grows with each failure.
//!
//! Reads get a slot like all other commands. Reference: Lamport, *Paxos Made Simple* (2001).

mod acceptor;
pub(crate) mod ballot;
mod bugs;
pub(crate) mod config;
pub(crate) mod disk;
mod fingerprint;
mod ignored;
mod invariants;
mod leader;
pub(crate) mod message;
mod note;
mod replica;
pub(crate) mod slots;
pub(crate) mod timer;
mod view;
mod why;

pub(crate) use acceptor::Acceptor;
pub(crate) use ballot::Ballot;
pub(crate) use config::{Config, Kind};
pub(crate) use disk::{Accepted, Disk, Write};
pub(crate) use invariants::InvariantState;
pub(crate) use leader::Leader;
pub(crate) use message::Message;
pub(crate) use note::Note;
pub(crate) use replica::Replica;
pub(crate) use slots::{SlotId, Slots};
pub(crate) use timer::Timer;

use std::hash::{Hash, Hasher};

use crate::kv::{Command, ShownKeys};
use crate::protocol::view::{CommitWords, NodeView, Quorum, Vocabulary, Window, phrase};
use crate::protocol::{
    Bug, Claims, ClusterState, Effects, Explanation, Input, Invariant, NodeChange, Protocol, ProtocolOption, Remark,
    Topic,
};
use crate::types::{ClientId, NodeId, NodeSet};

/// The state of one process in memory.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum MultiPaxos {
    /// Stores what was agreed.
    Acceptor(Acceptor),
    /// Proposes commands, applies them and answers clients.
    Leader(Leader),
    /// Applies the chosen commands.
    Replica(Replica),
}

type Out<'a> = &'a mut Effects<MultiPaxos>;

impl MultiPaxos {
    fn highest_ballot(&self) -> Ballot {
        match self {
            MultiPaxos::Acceptor(acceptor) => acceptor.promised,
            MultiPaxos::Leader(leader) => leader.highest,
            MultiPaxos::Replica(_) => Ballot::default(),
        }
    }
}

impl Protocol for MultiPaxos {
    type Config = Config;
    type Durable = Disk;
    type Message = Message;
    type Timer = Timer;
    type Note = Note;
    type InvariantState = InvariantState;

    const VOCABULARY: Vocabulary = view::VOCABULARY;
    const CATCH_PANICS: bool = false;
    const DECIDES_SLOTS_SEPARATELY: bool = true;
    const COMMIT_WORDS: CommitWords = view::COMMIT_WORDS;

    fn node_count(config: &Config) -> u8 {
        config.acceptors + config.leaders + config.replicas
    }

    fn node_name(config: &Config, id: NodeId) -> String {
        let (kind, number) = config.kind(id);
        format!("{} {number}", kind.name())
    }

    fn client_endpoints(config: &Config) -> Vec<NodeId> {
        config.all(Kind::Leader).collect()
    }

    fn from_disk(id: NodeId, config: &Config, disk: &Disk, out: &mut Effects<Self>) -> Self {
        match config.kind(id) {
            (Kind::Acceptor, _) => MultiPaxos::Acceptor(Acceptor::from_disk(config, disk, out)),
            (Kind::Leader, number) => MultiPaxos::Leader(Leader::from_disk(number, config, disk, out)),
            (Kind::Replica, _) => MultiPaxos::Replica(Replica::from_disk(config, disk)),
        }
    }

    fn handle(&mut self, config: &Config, input: Input<Self>, out: &mut Effects<Self>) {
        out.remark(|| self.why_ignored(&input).map(Remark::detail));
        match (self, input) {
            (MultiPaxos::Acceptor(acceptor), Input::Deliver { from, message }) => {
                acceptor.receive(from, message, out);
            }
            (MultiPaxos::Acceptor(acceptor), Input::Flushed(ballot)) => acceptor.flushed = ballot,
            (MultiPaxos::Leader(leader), Input::Deliver { from, message }) => {
                leader.receive(config, from, message, out);
            }
            (MultiPaxos::Leader(leader), Input::Timeout(timer)) => leader.time_out(config, timer, out),
            (MultiPaxos::Leader(leader), Input::Request(request)) => leader.propose(config, &request, out),
            (MultiPaxos::Leader(leader), Input::Requests(requests)) => {
                requests.iter().for_each(|request| leader.propose(config, request, out));
            }
            (MultiPaxos::Replica(replica), Input::Deliver { from, message }) => {
                replica.receive(config, from, message, out);
            }
            // Only leaders have timers and get requests. Leaders and replicas need not know when a write is on disk,
            // because `Effects::send` waits for it.
            _ => {}
        }
    }

    fn last_slot(&self) -> u64 {
        match self {
            MultiPaxos::Acceptor(acceptor) => acceptor.accepted.last().0,
            MultiPaxos::Leader(leader) => leader.learned.chosen.last().0,
            MultiPaxos::Replica(replica) => replica.learned.chosen.last().0,
        }
    }

    fn last_proposed(&self) -> u64 {
        match self {
            MultiPaxos::Leader(leader) => leader.last_proposed().0,
            MultiPaxos::Acceptor(_) | MultiPaxos::Replica(_) => 0,
        }
    }

    fn committed(&self) -> u64 {
        match self {
            // An acceptor does not know which commands are chosen.
            MultiPaxos::Acceptor(_) => 0,
            MultiPaxos::Leader(leader) => leader.learned.applied.0,
            MultiPaxos::Replica(replica) => replica.learned.applied.0,
        }
    }

    fn last_committed(past: &InvariantState) -> u64 {
        past.last_chosen_without_gap().0
    }

    fn has_committed(&self, past: &InvariantState, slot: u64) -> bool {
        let slot = SlotId(slot);
        let digest = match self {
            MultiPaxos::Acceptor(acceptor) => acceptor.accepted.get(slot).map(|(_, request)| request.digest()),
            MultiPaxos::Leader(leader) => leader.learned.chosen.get(slot).map(|request| request.digest()),
            MultiPaxos::Replica(replica) => replica.learned.chosen.get(slot).map(|request| request.digest()),
        };
        past.is_chosen(slot, digest)
    }

    fn is_leader(&self) -> bool {
        matches!(self, MultiPaxos::Leader(leader) if leader.is_leader())
    }

    fn epoch(&self) -> u64 {
        self.highest_ballot().round
    }

    fn epoch_leader(&self) -> u8 {
        self.highest_ballot().leader
    }

    fn tracks_commits(&self) -> bool {
        !matches!(self, MultiPaxos::Acceptor(_))
    }

    fn slot_of(&self, origin: (ClientId, u64)) -> Option<u64> {
        why::slot_of(self, origin)
    }

    fn command_in_slot(&self, _: &Config, slot: u64) -> Option<Command> {
        let slot = SlotId(slot);
        let request = match self {
            MultiPaxos::Acceptor(acceptor) => acceptor.accepted.get(slot).map(|(_, request)| request),
            MultiPaxos::Leader(leader) => leader.learned.chosen.get(slot),
            MultiPaxos::Replica(replica) => replica.learned.chosen.get(slot),
        };
        request.map(|request| request.command.clone())
    }

    fn is_about_request(&self, message: &Message, origin: (ClientId, u64)) -> bool {
        matches!(message, Message::Accept { request, .. } | Message::Commit { request, .. } if request.origin == Some(origin))
    }

    /// Leaders and replicas have no vote, but depend on the acceptors all the same.
    fn required_quorums(config: &Config, _: &[NodeSet]) -> Vec<Quorum> {
        vec![Quorum::majority_of(config.all(Kind::Acceptor).collect())]
    }

    fn observe(&self, config: &Config, window: Window) -> NodeView {
        self.observe_keys(config, window, ShownKeys::All)
    }

    fn observe_keys(&self, config: &Config, window: Window, keys: ShownKeys<'_>) -> NodeView {
        match self {
            MultiPaxos::Acceptor(acceptor) => acceptor.view(window),
            MultiPaxos::Leader(leader) => leader.view(config, window, keys),
            MultiPaxos::Replica(replica) => replica.view(window, keys),
        }
    }

    fn options() -> &'static [ProtocolOption<Config>] {
        config::OPTIONS
    }

    fn hash_message(config: &Config, message: &Message, hasher: &mut impl Hasher) {
        match message {
            // `LeadsReply` came with this rule, and took the place of `Learn` among the variants.
            Message::Learn { from } if !config::STEP_DOWN.is_on(config.bugs) => {
                (std::mem::discriminant(&Message::LeadsReply { ballot: Ballot::default() }), from).hash(hasher);
            }
            _ => message.hash(hasher),
        }
    }

    fn bugs() -> &'static [Bug] {
        bugs::ALL
    }

    fn bug_option() -> Option<&'static ProtocolOption<Config>> {
        cfg!(feature = "bugs").then_some(&bugs::BUG_OPTION)
    }

    fn explain_uncommitted(state: &ClusterState<'_, Self>, slot: u64, leader: Option<NodeId>) -> Explanation {
        Self::claims(state, Topic::Uncommitted(slot, leader)).write(&|id| Self::node_name(state.config, id))
    }

    fn explain_no_leader(state: &ClusterState<'_, Self>) -> Explanation {
        Self::claims(state, Topic::NoLeader).write(&|id| Self::node_name(state.config, id))
    }

    fn claims(state: &ClusterState<'_, Self>, topic: Topic<'_>) -> Claims {
        why::claims(state, topic)
    }

    /// The leaders that can exchange messages with a majority of the acceptors.
    fn electable(config: &Config, _: &[Option<Self>], linked: &dyn Fn(NodeId, NodeId) -> bool) -> NodeSet {
        let reached = |leader: NodeId| config.all(Kind::Acceptor).filter(|id| linked(leader, *id)).count();
        config.all(Kind::Leader).filter(|id| reached(*id) > usize::from(config.acceptors) / 2).collect()
    }

    fn why_not_linearizable(_: &Config) -> Option<&'static str> {
        Some(phrase::RUNS_TWICE.text)
    }

    fn invariants() -> &'static [Invariant<Self>] {
        invariants::ALL
    }

    fn changed_parts(past: &InvariantState, change: &NodeChange<'_, Self>) -> u32 {
        past.changed_parts(change)
    }

    fn remember(past: &mut InvariantState, change: &NodeChange<'_, Self>) {
        past.remember(change);
    }
}
