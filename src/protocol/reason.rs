//! How a protocol explains why an entry is not committed or why there is no leader.
//!
//! A protocol explains its own rules only. `playground::explain` adds crashed nodes, cut links and delays.

use serde::Serialize;

use crate::kv::Command;
use crate::protocol::{Mechanism, NodeName, Protocol, Sentence, StatedRule, claim};
use crate::types::{ClientId, NodeId, NodeSet, Spread, Time};

/// The state of the cluster that a protocol explains.
#[non_exhaustive]
pub struct ClusterState<'a, P: Protocol> {
    /// The current configuration.
    pub config: &'a P::Config,
    /// All nodes, in order. None for a node that is down.
    pub nodes: &'a [Option<P>],
    /// What is on each node's disk, in order.
    pub disks: Vec<&'a P::Durable>,
    /// Whether two nodes can exchange messages: both run, neither is paused, and no link between them is cut or loses
    /// every message.
    pub connected: &'a dyn Fn(NodeId, NodeId) -> bool,
}

/// One reason, in one or more sentences.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Reason {
    /// The sentences.
    pub text: String,
    /// Where the rule is stated: `Raft §5.4.2`. Empty if it needs no reference.
    pub section: &'static str,
}

impl Reason {
    /// A reason with the section that states its rule.
    pub fn new(section: &'static str, text: impl Into<String>) -> Self {
        Reason { text: text.into(), section }
    }
}

/// Why an entry is not committed, or why there is no leader.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Explanation {
    /// The reasons, the most important one first.
    pub reasons: Vec<Reason>,
    /// The node that waits for other nodes to answer, if any: the leader or a candidate.
    pub waiting: Option<NodeId>,
    /// The nodes whose answers are missing. The waiting node may not need all of them.
    pub waiting_for: NodeSet,
    /// The running nodes that may try to become leader.
    pub electable: NodeSet,
}

impl Explanation {
    /// An explanation with a single reason.
    pub fn because(section: &'static str, text: impl Into<String>) -> Self {
        Explanation { reasons: vec![Reason::new(section, text)], ..Explanation::default() }
    }
}

/// What an answer needs to know about the rules of a protocol.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub enum Topic<'a> {
    /// See [`Protocol::explain_uncommitted`].
    Uncommitted(u64, Option<NodeId>),
    /// See [`Protocol::explain_no_leader`].
    NoLeader,
    /// Why a committed slot stays. Asked only while the assumptions of the protocol hold.
    Committed(u64),
    /// Which node holds back a request that is in no log, and why. The request has this client and number.
    HeldRequest(ClientId, u64),
    /// Why this node answers that it is too busy.
    Busy(NodeId),
    /// What follows if this node has lost data.
    LostData(NodeId),
    /// Which timeouts do not suit the network and the disks, for the fastest node.
    Timing(Delays<'a>),
    /// Whether this slot is decided although no process knows it.
    Chosen(u64),
    /// Why a request can be carried out twice.
    Repeated,
    /// The general rule for a mechanism.
    Rule(Mechanism),
    /// Which nodes ever try to lead, if not all do. The answer is in `electable`.
    Candidates,
    /// A new leader has proposed a command again that some of its supporters had accepted.
    Adopted { leader: NodeId, slot: u64, command: &'a str, from: NodeSet },
    /// A leader has proposed its own command, because none of its supporters had accepted an earlier leader's.
    NothingToAdopt { leader: NodeId, slot: u64, command: &'a str, from: NodeSet },
    /// These nodes have had to give up so many attempts to lead.
    Duel { nodes: NodeSet, count: u64, since: Time },
    /// Which node is meant to lead this epoch.
    Turn(u64),
    /// What follows from the fact that these nodes hear nothing from their leader.
    Unreached(NodeSet),
    /// A node has removed a command from its log, when it `restarted` or else when its timer ran out.
    Withdrawn { node: NodeId, command: &'a str, at: Time, restarted: bool },
    /// The timestamp of the last write of a key in a node's copy, and why that wins if a `rival` has a lower one.
    LastWrite { node: NodeId, key: &'a str, rival: Option<(&'a Command, Timestamp)> },
    /// Which writes of other nodes this one lacks, if there is no log that would show it.
    MissingWrites(NodeId),
    /// Which nodes can become leader with the present logs, in `electable`. The first claim names them. Not asked in a
    /// run with an injected bug.
    Electable,
    /// Why an uncommitted entry stays, if that is certain. Asked only while the assumptions of the protocol hold and
    /// no node is writing to its disk.
    Safe(UncommittedEntry<'a>),
}

/// The entry of `holder` in a slot, with what the state of the nodes does not show.
#[derive(Clone, Copy)]
#[non_exhaustive]
pub struct UncommittedEntry<'a> {
    pub(crate) holder: NodeId,
    pub(crate) slot: u64,
    /// The last slot that any node has ever known to be committed.
    pub(crate) committed: u64,
    /// The epochs of the leaders whose entries or snapshots are in flight.
    pub(crate) terms_in_flight: &'a [u64],
}

/// Orders writes without a log: a counter, and the node that has taken the write.
pub(crate) type Timestamp = (u64, NodeId);

/// How long a message from one node to another takes, and how long a write of the first one takes.
pub(crate) type Delays<'a> = &'a dyn Fn(NodeId, NodeId) -> (Spread, Spread);

/// An [`Explanation`] whose reasons are claims with kinds and values.
#[derive(Default)]
pub struct Claims {
    pub(crate) list: Vec<(Point, Statement)>,
    pub(crate) waiting: Option<NodeId>,
    pub(crate) waiting_for: NodeSet,
    pub(crate) electable: NodeSet,
    /// Only messages that serve this are worth naming.
    pub(crate) awaited: Option<Awaited>,
    /// See [`Topic::LastWrite`].
    pub(crate) timestamp: Option<Timestamp>,
}

/// A sentence in which a protocol explains itself.
#[derive(Clone, PartialEq)]
pub(crate) struct Statement {
    /// Where its rule is stated.
    pub section: &'static str,
    pub sentence: Sentence,
}

/// What a [`Statement`] establishes. An answer selects and places statements by this, whatever their protocol.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Point {
    /// Nothing that an answer looks for, so it is shown as a detail.
    Other,
    /// A reason of a plain [`Explanation`].
    Note,
    /// The general rule for a [`Mechanism`].
    Rule,

    // Why no node leads.
    /// No node is able to win. The most basic obstacle is stated first.
    ElectionObstacle,
    LearnersRunning,
    NoCandidate,
    /// How far a candidate has come.
    Campaign,
    RivalCandidates,
    VotesUnheard,
    /// It is this node's turn to lead.
    Turn(NodeId),
    JointConsensus,
    /// Nodes disagree about the members. The protocol infers this from its guarantees.
    UncommittedChange,

    // Whether the timeouts suit the network and the disks.
    ElectionDuration,
    TimeoutTooShort,
    TimeoutTight,
    TimeoutsTooSimilar,
    HeartbeatTooRare,

    // Why an entry is committed, or not.
    NeverOverwritten,
    /// It is not committed, but cannot be overwritten either.
    Safe,
    /// These acceptors have chosen a command, but no process knows that.
    Chosen(NodeSet),
    /// These nodes can neither commit nor abort it.
    Blocked(NodeSet),
    NoLeaderToCommit,
    LeaderLacksEntry,
    CopiesMissing,
    AcceptsMissing,
    EarlierTerm,
    LeaderNotFlushed,
    StaleMatchIndex,

    // Why a request waits, or runs twice.
    /// A node has queued or dropped it.
    NotInLog,
    HeldForTransfer,
    ReadNeedsCommit,
    ReadUnconfirmed,
    ReadBehind,
    ReadIndexMissing,
    BackPressure,
    NoSessions,
}

/// What a node waits for from other nodes.
#[derive(Clone, Copy)]
pub(crate) enum Awaited {
    /// Their support in its current attempt to lead.
    Support,
    /// That they acknowledge their logs up to this slot.
    LogUpTo(u64),
}

impl Claims {
    /// The claim that `protocol` has this rule for a mechanism. No claim if it has none.
    pub(crate) fn of_rule(mechanism: Mechanism, protocol: &'static str, rule: Option<StatedRule>) -> Claims {
        let mut claims = Claims::default();
        if let Some(StatedRule { section, text }) = rule {
            claims.state(Point::Rule, section, claim!("mechanism"(name = mechanism.name(), protocol), "{}", text));
        }
        claims
    }

    #[inline(never)]
    pub(crate) fn state(&mut self, point: Point, section: &'static str, sentence: Sentence) {
        self.list.push((point, Statement { section, sentence }));
    }

    pub(crate) fn add(&mut self, section: &'static str, sentence: Sentence) {
        self.state(Point::Other, section, sentence);
    }

    pub(crate) fn write(self, name: NodeName<'_>) -> Explanation {
        let Claims { list, waiting, waiting_for, electable, .. } = self;
        let reasons = list.iter().map(|(_, it)| Reason::new(it.section, it.sentence.write(name).2)).collect();
        Explanation { reasons, waiting, waiting_for, electable }
    }
}

impl From<Explanation> for Claims {
    fn from(Explanation { reasons, waiting, waiting_for, electable }: Explanation) -> Claims {
        let mut claims = Claims { waiting, waiting_for, electable, ..Claims::default() };
        for reason in reasons {
            claims.state(Point::Note, reason.section, claim!("note"(), "{}", reason.text));
        }
        claims
    }
}
