//! The interface between a consensus protocol and the simulation.
//!
//! A protocol is a deterministic state machine. [`Protocol::handle`] gets one [`Input`], such as a message or a
//! timeout, and returns [`Effects`]: messages to send, data to write to disk, timers to start. The simulation carries
//! them out. A protocol has no clock, no random numbers, no I/O, no floats and no hash maps. So the same inputs give
//! the same effects on every platform, and two states can be compared.
//!
//! A node names only the range of a timeout, from which the simulation draws the duration, and the node's clock may run
//! too fast or too slow. Each input comes with the configuration, which keeps the state of a node small and lets nodes
//! have different options, as in a rolling upgrade. A protocol describes its options, messages and roles in tables,
//! from which the page, files, links and the command line take all names.
//!
//! # Writes to disk
//!
//! The simulation carries out effects in the order in which the node lists them. [`Effects::persist`] begins a write,
//! and [`Input::Flushed`] reports that it is on disk. Until then a crash loses it. So each message and each answer to a
//! client says [`After`] which write it may leave the node: a vote, for example, only after the vote is on disk.
//!
//! # How to add a protocol
//!
//! [`Node`](crate::node::Node) is the short way, and `docs/your-own-protocol.md` is the guide. For the full interface:
//!
//! 1. Implement [`Protocol`] for the state of one node. `src/protocols/single_server.rs` is the smallest complete
//!    example.
//! 2. Implement [`explore::Explorable`], so that the model checker can explore all schedules.
//! 3. Implement [`FromSizes`] for its configuration, and register the protocol with
//!    [`playground::add`](crate::playground::add), or in the list of `src/playground/registry.rs`.
//!
//! This module knows neither the protocols nor the simulation.

mod added_rule;
mod breach;
mod durable;
mod effects;
mod evidence;
pub mod explore;
mod initial_state;
mod injected_bug;
mod input;
mod invariant;
mod mechanism;
mod option;
mod reason;
mod remark;
mod sentence;
mod sizes;
mod storable;
pub mod view;

pub(crate) use added_rule::{ADDED_RULES, AddedRule, FIXED_RULES, added_rule_option};
pub(crate) use breach::{Breach, HarmlessIf};
pub use durable::{Durable, InitialDisk, TimerName};
pub use effects::{After, Answer, Effect, Effects};
pub(crate) use evidence::{Evidence, command_fact, earlier_fact};
pub(crate) use initial_state::InitialState;
pub(crate) use initial_state::{InitialContent, InitialMembers};
pub(crate) use injected_bug::injected_bugs;
pub use injected_bug::{Bug, NO_BUG};
pub use injected_bug::{Bugs, Need};
pub use input::{AdminCommand, Input};
pub use invariant::StepActivity;
pub use invariant::{ANY_CHANGE, CheckResult, Claim, Contradiction, Invariant, NodeChange, StepContext};
pub(crate) use mechanism::{Mechanism, StatedRule};
pub use option::ProtocolOption;
pub(crate) use reason::{Awaited, Delays, Point, Statement};
pub(crate) use reason::{Claims, Topic, UncommittedEntry};
pub use reason::{ClusterState, Explanation, Reason};
pub(crate) use remark::{Reaction, Remark, already_counted, known_entries, known_request, note_that, nothing_new};
pub(crate) use sentence::listed;
pub(crate) use sentence::{
    NodeName, Part, Sentence, claim, declare, fact, impl_part, node_id, reason, refusal, sentence, violation,
};
pub use sentence::{Refusal, Value, Values};
pub use sizes::{FromSizes, ProcessKind};
pub(crate) use storable::storable;

use std::fmt::Debug;
use std::hash::Hash;

use crate::kv::{Command, ShownKeys};
use crate::protocol::view::{
    CommitWords, DescribeMessage, DescribeNote, NodeView, Quorum, Retry, SnapshotProgress, Vocabulary, Window,
};
use crate::rng::Ratio;
use crate::types::{ClientId, NodeId, NodeSet};

/// A consensus protocol. The implementing type is the state of one node in memory.
///
/// Here, *slot* stands for a position in the log and *epoch* for Raft's term or the ballot of Multi-Paxos. Slots are
/// numbered from 1.
pub trait Protocol: Clone + Eq + Hash + Debug + 'static {
    /// The settings of the protocol, such as the number of nodes and the election timeout.
    type Config: Clone + PartialEq + Hash + Debug;
    /// The part of a node's state that survives a crash. In Raft: term, vote, log and snapshot.
    type Durable: Durable;
    /// The messages between nodes.
    type Message: Clone + Eq + Hash + Debug + DescribeMessage;
    /// The timers of a node.
    type Timer: TimerName;
    /// An event that a node reports to observers with [`Effects::note`], such as "won the election". Notes never affect
    /// the run.
    type Note: Clone + Debug + DescribeNote;
    /// What the [invariants](Protocol::invariants) need to know about earlier states, such as the leader of each term.
    type InvariantState: Clone + Default + Debug;

    /// The protocol's own names for roles, messages, slots and epochs. The page and the command line use them.
    const VOCABULARY: Vocabulary;

    /// Whether a panic in [`Protocol::from_disk`] or [`Protocol::handle`] crashes only this node and breaks the
    /// guarantee `no-panic`. Then every tool reports it with its schedule. Otherwise a panic ends the simulation, which
    /// is faster in the page.
    const CATCH_PANICS: bool = true;

    /// Whether nodes become leader in elections, with votes. Otherwise explanations use more general words.
    #[doc(hidden)]
    const ELECTS_BY_VOTES: bool = false;

    /// Whether each slot is decided separately, as in Multi-Paxos, rather than a whole prefix of the log.
    #[doc(hidden)]
    const DECIDES_SLOTS_SEPARATELY: bool = false;

    /// The words of the stage for what is committed.
    #[doc(hidden)]
    const COMMIT_WORDS: CommitWords = match Self::VOCABULARY.committed {
        index if index.is_empty() => CommitWords::USUAL,
        index => CommitWords { index, ..CommitWords::USUAL },
    };

    // The cluster.

    /// The number of nodes in a new cluster, from 1 to [`MAX_NODES`](crate::types::MAX_NODES).
    fn node_count(config: &Self::Config) -> u8;

    /// The name of a node in texts for people: `n3`, `acceptor 2`.
    fn node_name(config: &Self::Config, id: NodeId) -> String;

    /// The nodes that accept requests from clients. At least one.
    fn client_endpoints(config: &Self::Config) -> Vec<NodeId>;

    /// The disk of a node that starts with existing data, for scenarios that begin with a certain log.
    ///
    /// # Errors
    ///
    /// One sentence that says why no node can have this data, or that the protocol supports empty disks only (the
    /// default).
    fn initial_disk(config: &Self::Config, initial: &InitialDisk) -> Result<Self::Durable, String> {
        let _ = (config, initial);
        Err(format!("{} starts with empty disks only", Self::VOCABULARY.title))
    }

    /// Like [`Protocol::initial_disk`], if a scenario also gives commit indexes, members, snapshots or puts that
    /// overwrite.
    #[doc(hidden)]
    fn initial_state(config: &Self::Config, state: &InitialState) -> Result<Self::Durable, String> {
        let _ = config;
        let what = if state.overwrites { "puts with `overwrite = true`" } else { "`commit`, `members` or `snapshot`" };
        Err(format!("{} takes no {what}: only Raft does", Self::VOCABULARY.title))
    }

    // A node.

    /// Starts a node from its disk: at the beginning of a run, with an empty or [initial](Protocol::initial_disk) disk,
    /// and after each crash.
    ///
    /// No timer is running yet, so the node has to start the ones that it needs. The web app also calls this to display
    /// a crashed node.
    fn from_disk(id: NodeId, config: &Self::Config, durable: &Self::Durable, out: &mut Effects<Self>) -> Self;

    /// Handles one input and appends the resulting effects to `out`, in order. A running node changes only here.
    ///
    /// Messages can arrive late, out of order and more than once, even from nodes that are no longer members.
    fn handle(&mut self, config: &Self::Config, input: Input<Self>, out: &mut Effects<Self>);

    /// Saves memory before the caller keeps a copy of all nodes and disks: makes equal data, such as the same log on
    /// two nodes, share one allocation. Must not change any value. Does nothing by default.
    ///
    /// `PersistentVec::share` does this for logs.
    fn share(nodes: &mut [Option<Self>], disks: Vec<&mut Self::Durable>) {
        let _ = (nodes, disks);
    }

    /// The highest slot in the node's log, or 0 if the log is empty.
    ///
    /// This method, `committed`, `is_leader` and `epoch` are called often, so keep them cheap.
    fn last_slot(&self) -> u64;

    /// The highest slot for which the node has proposed a value as the leader. Metrics measure from here how long a
    /// commit takes. Only used while [`Protocol::is_leader`] is true.
    fn last_proposed(&self) -> u64 {
        self.last_slot()
    }

    /// The highest slot up to which the node knows all slots to be committed, or 0. In Raft: `commitIndex`.
    fn committed(&self) -> u64;

    /// Whether the node believes that it is the leader. Two nodes may believe so at the same time.
    fn is_leader(&self) -> bool;

    /// The node's current epoch: the number of the epoch in [`Protocol::observe`]. 0 if the protocol has no epochs.
    fn epoch(&self) -> u64;

    /// The leader's number in the current epoch, if epochs with the same number can differ in it, as ballots do. Else 0.
    #[doc(hidden)]
    fn epoch_leader(&self) -> u8 {
        0
    }

    /// Whether [`Protocol::committed`] means anything for this node. If it does for no node, the protocol has no commits.
    #[doc(hidden)]
    fn tracks_commits(&self) -> bool {
        !Self::VOCABULARY.committed.is_empty() || self.last_slot() > 0
    }

    /// Each key of the store with the timestamp of its value, if the latest write wins.
    #[doc(hidden)]
    fn timestamps(&self) -> Vec<(String, String)> {
        Vec::new()
    }

    /// The slot in which this node has a client's request, committed or not; the highest one if there are several.
    /// `origin` is the client and the number of its request. None by default.
    fn slot_of(&self, origin: (ClientId, u64)) -> Option<u64> {
        let _ = origin;
        None
    }

    /// The client's command in a slot that this node shows. A protocol is only required to describe a slot as text, so
    /// the default has to parse that.
    #[doc(hidden)]
    fn command_in_slot(&self, config: &Self::Config, slot: u64) -> Option<Command> {
        let view = self.observe(config, Window { from: slot, count: 1 });
        view.slots.iter().find(|shown| shown.index == slot)?.command()
    }

    /// The slots from `from` on that repeat the request of an earlier one among them.
    #[doc(hidden)]
    fn retried_slots(&self, from: u64) -> Vec<Retry> {
        let _ = from;
        Vec::new()
    }

    /// Whether this node has all slots in a message that it has just received, and also later ones.
    #[doc(hidden)]
    fn is_late_copy(&self, message: &Self::Message) -> bool {
        let _ = message;
        false
    }

    /// The follower whose log does not match, if a leader reports with this note that it goes back to an earlier slot.
    #[doc(hidden)]
    fn follower_to_repair(note: &Self::Note) -> Option<NodeId> {
        let _ = note;
        None
    }

    /// The next slot for a follower that rejected slots when this node's log ended at `goal`. None once the follower
    /// has caught up, or if this node no longer replicates to it.
    #[doc(hidden)]
    fn next_slot_of_repair(&self, follower: NodeId, goal: u64) -> Option<u64> {
        let _ = (follower, goal);
        None
    }

    /// Whether a message that this node has just sent is about a client's request. Replies need not say so.
    #[doc(hidden)]
    fn is_about_request(&self, message: &Self::Message, origin: (ClientId, u64)) -> bool {
        let _ = (message, origin);
        false
    }

    /// The node as the page shows it, with the part of its log that is in `window`. Script conditions read it too. It
    /// must agree with `last_slot`, `committed`, `is_leader` and `epoch`.
    fn observe(&self, config: &Self::Config, window: Window) -> NodeView;

    /// The same, but the store may lack other keys than these.
    #[doc(hidden)]
    fn observe_keys(&self, config: &Self::Config, window: Window, keys: ShownKeys<'_>) -> NodeView {
        let _ = keys;
        self.observe(config, window)
    }

    /// What a decision of a node needs, given the groups of voters that it shows in [`NodeView::quorums`].
    #[doc(hidden)]
    fn required_quorums(config: &Self::Config, groups: &[NodeSet]) -> Vec<Quorum> {
        let _ = config;
        groups.iter().copied().map(Quorum::majority_of).collect()
    }

    /// The snapshot of which this node has received only a part.
    #[doc(hidden)]
    fn snapshot_progress(&self) -> Option<SnapshotProgress> {
        None
    }

    /// The highest slot that any node has known to be committed so far in this run. Nodes forget this in a crash, the
    /// page does not. The default is for protocols whose nodes never forget it.
    fn last_committed(past: &Self::InvariantState) -> u64 {
        let _ = past;
        0
    }

    /// Whether a slot of this node has the content that the cluster has committed there, whether or not the node knows
    /// it. By default, only if this node knows it; views then also mark the same content in the other logs.
    fn has_committed(&self, past: &Self::InvariantState, slot: u64) -> bool {
        let _ = past;
        slot <= self.committed()
    }

    // Options and injected bugs.

    /// The options that can change while a cluster runs (`set pre_vote true`), in the order in which the page lists
    /// them.
    fn options() -> &'static [ProtocolOption<Self::Config>] {
        &[]
    }

    /// An option that sets many others at once, if there is one. Its kind is a list of words, and the first one is the
    /// default: `paper`, `practice`.
    fn preset() -> Option<&'static ProtocolOption<Self::Config>> {
        None
    }

    /// Adds a message to the hash of a run. Only a protocol whose stored runs have other hashes needs its own.
    #[doc(hidden)]
    fn hash_message(config: &Self::Config, message: &Self::Message, hasher: &mut impl std::hash::Hasher) {
        let _ = config;
        message.hash(hasher);
    }

    /// The bugs that can be injected. Empty without the cargo feature `bugs`.
    fn bugs() -> &'static [Bug] {
        &[]
    }

    /// The option that turns [bugs](Protocol::bugs) on by name: `set bug forget_vote`. Its default is [`NO_BUG`].
    fn bug_option() -> Option<&'static ProtocolOption<Self::Config>> {
        None
    }

    /// Why clients may see results that are not linearizable with this configuration, as part of a sentence without a
    /// capital letter or a full stop. None (the default) if the protocol guarantees linearizability: then every answer
    /// is checked.
    fn why_not_linearizable(config: &Self::Config) -> Option<&'static str> {
        let _ = config;
        None
    }

    /// Options and values that random fault runs choose from while a cluster runs: `("pre_vote", "true")`. List only
    /// options that safety does not depend on. If the list is empty, these runs send no admin commands either.
    const FUZZED_OPTIONS: &'static [(&'static str, &'static str)] = &[];

    /// Options that are set when the faults of a random run end. With them, the cluster must be able to make progress
    /// again, whatever [`Protocol::FUZZED_OPTIONS`] were set before.
    const RECOVERY_OPTIONS: &'static [(&'static str, &'static str)] = &[];

    /// Groups of options that some runs with aimed faults have from start to end. Safety and progress depend on none.
    #[doc(hidden)]
    const SWARM_VARIANTS: &'static [&'static [(&'static str, &'static str)]] = &[];

    /// How far clocks may drift, if safety relies on them in this configuration.
    #[doc(hidden)]
    fn drift_bound(config: &Self::Config) -> Option<Ratio> {
        let _ = config;
        None
    }

    /// The voters as this node knows them; during a change, the new ones. Empty if members never change.
    #[doc(hidden)]
    fn voters(&self) -> NodeSet {
        NodeSet::EMPTY
    }

    /// Whether no other node can count on this one any more, so that its disk may be replaced.
    #[doc(hidden)]
    fn is_forgotten(nodes: &[Option<Self>], node: NodeId) -> bool {
        let _ = (nodes, node);
        false
    }

    /// Checks whether the node can carry out an admin command now. The simulation calls this first, and sends
    /// [`Input::AdminCommand`] only after an `Ok`.
    ///
    /// # Errors
    ///
    /// One sentence for the operator that says why not, and what to do instead: `n2 does not lead: expected n1`.
    fn check_admin_command(&self, config: &Self::Config, command: AdminCommand) -> Result<(), String> {
        let _ = (config, command);
        Err(format!("{} has no admin commands", Self::VOCABULARY.title))
    }

    /// [`Protocol::check_admin_command`] with a kind. Only Raft has kinds of its own.
    #[doc(hidden)]
    fn check_admin_command_with_kind(&self, config: &Self::Config, command: AdminCommand) -> Result<(), Refusal> {
        self.check_admin_command(config, command).map_err(|why| match Self::VOCABULARY.admin_commands {
            [] => refusal!("no-admin-commands"(), "{}", why),
            _ => refusal!("other"(), "{}", why),
        })
    }

    // Explanations, for a user who asks why nothing happens.

    /// Explains why a slot is not committed. Called only if no node knows the slot to be committed.
    ///
    /// If `leader` is a node that leads, explain it from that node's view; otherwise from the view of the latest
    /// leader.
    fn explain_uncommitted(state: &ClusterState<'_, Self>, slot: u64, leader: Option<NodeId>) -> Explanation {
        let _ = (state, slot, leader);
        Explanation::default()
    }

    /// Explains why there is no leader. Called only if no running node is a leader.
    fn explain_no_leader(state: &ClusterState<'_, Self>) -> Explanation {
        let _ = state;
        Explanation::default()
    }

    /// The explanations as claims, and on further topics. Only Raft and Multi-Paxos have claims of their own.
    #[doc(hidden)]
    fn claims(state: &ClusterState<'_, Self>, topic: Topic<'_>) -> Claims {
        match topic {
            Topic::Uncommitted(slot, leader) => Self::explain_uncommitted(state, slot, leader).into(),
            Topic::NoLeader => Self::explain_no_leader(state).into(),
            _ => Claims::default(),
        }
    }

    /// The upper end of the election timeout, if the configuration has one.
    #[doc(hidden)]
    fn longest_timeout(_config: &Self::Config) -> Option<crate::types::Span> {
        None
    }

    /// How this configuration answers a get without asking other nodes, if it does.
    #[doc(hidden)]
    fn unchecked_reads(_config: &Self::Config) -> Option<Mechanism> {
        None
    }

    /// The nodes that could become leader and serve clients with the current logs and links. `linked` says whether two
    /// nodes run and can exchange messages in both directions.
    ///
    /// The liveness check relies on this: if one node stays in the set, clients must get answers soon. Return the empty
    /// set (the default) if the protocol guarantees no progress while links are cut.
    fn electable(config: &Self::Config, nodes: &[Option<Self>], linked: &dyn Fn(NodeId, NodeId) -> bool) -> NodeSet {
        let _ = (config, nodes, linked);
        NodeSet::EMPTY
    }

    /// How many nodes may be missing while the others still have to serve clients: a minority in Raft. None by default.
    fn tolerated_failures(nodes: u8) -> u8 {
        let _ = nodes;
        0
    }

    // Invariants.

    /// The invariants that are checked after every step, such as "at most one leader in each term". A protocol can have
    /// up to 16.
    fn invariants() -> &'static [Invariant<Self>];

    /// An invariant whose check has let something pass that the options do not promise: its name, and a sentence that
    /// says so. From then on it is reported as not fully checked.
    #[doc(hidden)]
    fn skipped_invariant(past: &Self::InvariantState) -> Option<(&'static str, &'static str)> {
        let _ = past;
        None
    }

    /// Which parts of a node a step has changed, as the bits that [`Invariant::depends_on`] uses. An invariant is
    /// checked only if a part that it depends on has changed. May report too many parts, never too few. Reports all by
    /// default.
    fn changed_parts(past: &Self::InvariantState, change: &NodeChange<'_, Self>) -> u32 {
        let _ = (past, change);
        ANY_CHANGE
    }

    /// Updates the invariant state after a step that changed a node. The invariants were checked before, so they
    /// compare the new state with the old one.
    fn remember(past: &mut Self::InvariantState, change: &NodeChange<'_, Self>);

    /// Updates the invariant state after a step that changed no node, for a client's new requests. Does nothing by
    /// default.
    fn remember_requests(past: &mut Self::InvariantState, context: &dyn StepContext<Self>) {
        let _ = (past, context);
    }
}
