//! What the page shows of a node or a message, in terms that fit every protocol.
//!
//! Raft's term and the ballot of Multi-Paxos are both an *epoch*, and a log entry is a *slot*. Each protocol brings its
//! own names for these in a [`Vocabulary`]. So the page can write "term 3" without knowing what a term is. A protocol
//! leaves out what it does not have.
//!
//! Types that derive `Serialize` and `ts_rs::TS` cross to JavaScript. A test writes their declarations to
//! `src/wasm/wasm.d.ts`.

mod content;
mod details;
mod event;
mod message_kind;
pub(crate) mod phrase;
mod slot_run;
mod vocabulary;

pub(crate) use content::{LabelContent, client_command};
pub(crate) use details::{Quorum, Retry, SnapshotProgress};
pub(crate) use event::Description;
pub use event::{AppliedRequest, LeadAttempt};
pub use event::{DescribeNote, EventText, Landmark, Weight};
pub(crate) use message_kind::MessageKind;
pub(crate) use phrase::Phrase;
pub(crate) use slot_run::SlotRun;
pub(crate) use vocabulary::CommitWords;
pub use vocabulary::{
    ANY_MESSAGE, AdminCommandWord, CommandTarget, Kind, MessageWord, RoleMark, RoleWord, Shape, Vocabulary,
};

use serde::Serialize;
use serde::ser::{SerializeStruct, Serializer};

use crate::kv::Command;
use crate::types::{NodeId, NodeSet, Term};

/// The epoch of a node, a message or a slot: Raft's term, or a ballot. It only grows.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Epoch {
    /// Selects the colour.
    pub number: u64,
    /// The text for people: `3`, `2.1`.
    pub text: String,
}

impl From<Term> for Epoch {
    fn from(term: Term) -> Self {
        Epoch { number: term.0, text: term.to_string() }
    }
}

/// A named value, such as `votedFor: n2`. The inspector lists them.
///
/// Scenarios can check the facts of a node (`expect fact n2 votedFor = n1`), so a changed name or value breaks saved
/// files.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Fact {
    /// The protocol's name for it.
    pub name: &'static str,
    /// The value as text.
    pub value: String,
}

impl Fact {
    /// Creates a fact from any value that has a text.
    pub fn new(name: &'static str, value: impl ToString) -> Self {
        Fact { name, value: value.to_string() }
    }

    /// One for each item of the value. None unless all of them have one.
    pub(crate) fn phrases(&self) -> Option<Vec<Phrase>> {
        match self.name {
            "answer" => Some(vec![Phrase::of_label(&self.value)?]),
            "entries" => {
                let items = self.value.split_inclusive("), ");
                items.map(|item| Phrase::of_detail(item.trim_end_matches(", "))).collect()
            }
            _ => Some(vec![Phrase::of_detail(&self.value)?]),
        }
    }
}

impl Serialize for Fact {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Fact { name, value } = self;
        let mut fact = serializer.serialize_struct("Fact", 4)?;
        fact.serialize_field("name", name)?;
        fact.serialize_field("value", value)?;
        // These are only for the page. A trace file also has facts, and its format is fixed.
        if cfg!(target_arch = "wasm32") {
            let members = if *name == "members" { content::read_members(value) } else { None };
            fact.serialize_field("content", &members)?;
            fact.serialize_field("phrases", &self.phrases())?;
        }
        fact.end()
    }
}

/// One slot of a node's log.
#[derive(Clone, PartialEq, Eq, Debug)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Slot {
    /// Its position in the log, from 1.
    pub index: u64,
    /// The epoch in which a leader proposed it.
    pub epoch: Epoch,
    /// What kind of content it has.
    pub kind: SlotKind,
    /// The content for people: `put a val_7`.
    pub text: String,
    /// A hash of the content. Two nodes have the same content in a slot if the hashes are equal.
    pub digest: String,
    /// Whether this content is what the cluster has committed in this slot, whether or not the node knows it.
    // `Protocol::observe` leaves it false, because only the view knows all nodes.
    pub committed: bool,
}

impl Slot {
    /// The client's command. None for a no-op or a membership change.
    pub(crate) fn command(&self) -> Option<Command> {
        client_command(&self.text)
    }
}

/// Adds `content`, which is derived from the slot's text.
impl Serialize for Slot {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let Slot { index, epoch, kind, text, digest, committed } = self;
        let mut slot = serializer.serialize_struct("Slot", 7)?;
        slot.serialize_field("index", index)?;
        slot.serialize_field("epoch", epoch)?;
        slot.serialize_field("kind", kind)?;
        slot.serialize_field("text", text)?;
        slot.serialize_field("digest", digest)?;
        slot.serialize_field("committed", committed)?;
        slot.serialize_field("content", &LabelContent::read(text))?;
        slot.end()
    }
}

/// The kind of content in a slot.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum SlotKind {
    /// A command for the key-value store.
    Command,
    /// The members of the cluster from here on.
    Members,
    /// Nothing, such as the first entry of a new leader.
    Empty,
}

/// The snapshot that has replaced the first slots of a log.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct SnapshotView {
    /// The last slot that it contains.
    pub slot: u64,
    /// The epoch of that slot.
    pub epoch: Epoch,
    /// Its size in bytes.
    pub bytes: u64,
}

/// The votes that a candidate is counting.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Tally {
    /// The nodes that may vote.
    pub voters: NodeSet,
    /// The nodes that granted their vote.
    pub granted: NodeSet,
    /// The nodes that refused it.
    pub refused: NodeSet,
    /// The number of votes that wins.
    pub needed: u32,
}

/// What a leader knows about another node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Peer {
    /// The other node.
    pub node: NodeId,
    /// The next slot that the leader will send it. In Raft: `nextIndex`.
    pub next: u64,
    /// The highest slot up to which the leader knows the logs to be equal. In Raft: `matchIndex`.
    pub matched: u64,
    /// How the leader sends slots at the moment: `probe`, `replicate`. Empty if the protocol has no such states.
    pub state: &'static str,
    /// The number of messages that the node has not acknowledged yet.
    pub in_flight: u64,
    /// The size of the slots in these messages, in bytes.
    pub bytes: u64,
    /// If the leader is sending a snapshot: the number of bytes that have arrived, and the total.
    pub snapshot: Option<(u64, u64)>,
}

/// A node at one moment. Start from [`NodeView::new`] and set what the protocol has.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct NodeView {
    /// The protocol's name for the role: `leader`. Must be in [`Vocabulary::roles`].
    pub role: &'static str,
    /// How the page draws the role.
    pub mark: RoleMark,
    /// The current epoch, if the protocol has epochs.
    pub epoch: Option<Epoch>,
    /// The node that got this node's vote in this epoch.
    pub vote: Option<NodeId>,
    /// The node that this node believes to be the leader.
    pub leader: Option<NodeId>,
    /// The votes that the node is counting, if it is a candidate.
    pub tally: Option<Tally>,
    /// The slots that are in the requested [`Window`], in order. A log may have gaps.
    pub slots: Vec<Slot>,
    /// The lowest slot that is still in the log. Higher than 1 if a snapshot has replaced earlier slots.
    pub first_slot: u64,
    /// The highest slot in the log, or 0.
    pub last_slot: u64,
    /// The highest slot that the node knows to be committed.
    pub committed: u64,
    /// The highest slot that the node has applied to its key-value store.
    pub applied: u64,
    /// The highest slot that is on the node's own disk, if the protocol keeps track of that.
    pub durable: Option<u64>,
    /// The snapshot that has replaced the first slots, if there is one.
    pub snapshot: Option<SnapshotView>,
    /// The groups of voters, as this node knows them. A decision needs a majority of each group. There are two groups
    /// only during a change of members.
    pub quorums: Vec<NodeSet>,
    /// The nodes that replicate the log but do not vote, as this node knows them.
    pub learners: NodeSet,
    /// What the node, as the leader, knows about the others.
    pub peers: Vec<Peer>,
    /// The node's copy of the key-value store, sorted by key. None if it has no copy.
    pub store: Option<Vec<(String, String)>>,
    /// Everything else worth showing.
    pub facts: Vec<Fact>,
}

impl NodeView {
    /// A node with a role, an empty log and nothing else.
    pub fn new(role: &'static str, mark: RoleMark) -> Self {
        NodeView {
            role,
            mark,
            epoch: None,
            vote: None,
            leader: None,
            tally: None,
            slots: Vec::new(),
            first_slot: 1,
            last_slot: 0,
            committed: 0,
            applied: 0,
            durable: None,
            snapshot: None,
            quorums: Vec::new(),
            learners: NodeSet::EMPTY,
            peers: Vec::new(),
            store: None,
            facts: Vec::new(),
        }
    }
}

/// The range of slots that a caller wants to see of each log.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Window {
    /// The first slot, from 1.
    pub from: u64,
    /// The number of slots.
    pub count: u64,
}

impl Window {
    /// Whether the slot is in the range.
    pub fn shows(self, index: u64) -> bool {
        index >= self.from && index - self.from < self.count
    }
}

/// What the page shows of a message, apart from its sender, receiver and timing.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct MessageView {
    /// The protocol's name for its kind: `AppendEntries`. [`Vocabulary::messages`] must have it, or [`ANY_MESSAGE`].
    pub kind: &'static str,
    /// How the page draws it.
    pub shape: Shape,
    /// Whether it answers another message.
    pub reply: bool,
    /// Whether it says yes or no, if it does.
    pub sign: Option<Sign>,
    /// The sender's epoch when it sent the message.
    pub epoch: Option<Epoch>,
    /// A short label to draw next to it: `put a 1`. May be empty.
    pub label: String,
    /// Its content. The inspector lists it.
    pub facts: Vec<Fact>,
}

/// Whether a reply says yes or no. Drawn as + or −.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum Sign {
    /// Yes: granted, accepted.
    Plus,
    /// No: refused.
    Minus,
}

/// Describes a message for the page and for metrics.
pub trait DescribeMessage {
    /// The name of its kind: `AppendEntries`. The same as in [`DescribeMessage::view`], but cheaper.
    fn kind(&self) -> &'static str;

    /// Its size in bytes in a simple binary format, without the headers of a transport: 1 for the kind, 8 for each
    /// number, 1 for each node ID and each boolean, plus the size of commands and snapshots.
    fn bytes(&self) -> u64;

    /// All that the page shows.
    fn view(&self) -> MessageView;

    /// The slots that it asks the receiver to store. Empty if there are none, or if they have no epochs.
    #[doc(hidden)]
    fn slot_runs(&self) -> Vec<SlotRun> {
        Vec::new()
    }
}
