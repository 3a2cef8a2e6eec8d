//! The conditions that a script can use after `when` and `expect`.
//!
//! Conditions read the `View`, in its neutral words, so they work for every protocol.
//!
//! | condition | it holds if |
//! | --- | --- |
//! | `leader`, `leader n2`, `no leader`, `two leaders` | some node leads; n2 leads; no node leads; two nodes lead at once |
//! | `role n3 = candidate` | the node has this role; `down` if it does not run |
//! | `term n3 = 2` | the node is in this term (or ballot: `2.1`) |
//! | `vote n3 = n1`, `vote n3 = none` | the node has voted for n1 in its term; it has not voted |
//! | `electable n3` | the node would win an election now |
//! | `log n3 = 1 1 2` | the entries in the log of the node have these terms; `log n3 =` is an empty log |
//! | `first n3 = 7`, `last n3 = 9` | the index of the first entry that is not in a snapshot; the index of the last entry |
//! | `snapshot n3 = 6`, `snapshot n3 = none` | the last entry in the snapshot of the node; it has no snapshot |
//! | `commit n3 = 2`, `applied n3 = 2` | the commitIndex of the node; the last entry that it has applied |
//! | `committed 2` | the commitIndex of some node has reached this entry, now or earlier |
//! | `highest commit = 2`, `highest term = 2` | the highest value that a node has now |
//! | `next n1 n3 = 5`, `match n1 n3 = 4` | nextIndex and matchIndex that leader n1 has for n3 |
//! | `state n1 n3 = replicate` | how leader n1 sends entries to n3 |
//! | `members n1 = n1 n2 n3` | the voters in the log of n1; during joint consensus both sides: `n1 n2 \| n1 n2 n3` |
//! | `learners n1 = n4`, `learners n1 = none` | the learners in the log of n1 |
//! | `joint n1`, `no joint n1` | n1 is in a joint configuration, which needs two majorities |
//! | `fact n1 requests held = 1` | a value that the page shows for the node, up to the end of the line |
//! | `kv n3 a = val_1`, `no kv n3 a` | the value of a key in the store of the node |
//! | `same kv` | the stores of all running nodes are equal |
//! | `up n3`, `down n3` | the node runs; it does not |
//! | `answered c1 2` | the client has at least this many answers |
//! | `waits c1`, `waits c1 2s` | the client waits for an answer; it has waited at least this long |
//! | `answer c1 = OK` | the last answer of the client, up to the end of the line: `"val_1"`, `key not found: a` |
//! | `violation election-safety`, `no violation` | this invariant is broken; no invariant is broken |
//!
//! `not` or `no` negates any condition, `!=` can replace any `=`, and numbers compare with `<`, `<=`, `>` and `>=`.
//!
//! Before `=`, `leader` and `follower` can stand for a node: `last leader = 9`. The condition `leader n2` needs a
//! number.

mod check;
mod formula;
mod text;

pub(super) use check::{client_card, node_card};
pub(super) use formula::Formula;
#[cfg(target_arch = "wasm32")]
pub(super) use formula::number_in;

use crate::types::{ClientId, NodeId, NodeSet, Span, Text};

/// A condition on a cluster at one moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Condition {
    /// A condition that names a node by its role, `last leader = 9`, or that no other variant can express: `not up n3`,
    /// `term n1 > 2`. The text is parsed again at each check.
    ByRole(String),
    /// Some node leads, or this one does.
    Leader(Option<NodeId>),
    /// No node leads.
    NoLeader,
    /// Two or more nodes lead, each in another epoch.
    TwoLeaders,
    /// The node would win an election now; see `Candidacy`.
    Electable(NodeId),
    /// A field of a node has this value.
    Node(NodeId, NodeField, String),
    /// The slots of a node have these epochs.
    Log(NodeId, Vec<String>),
    /// The commit index of some node has reached this slot, now or earlier.
    Committed(u64),
    /// What a leader knows about another node.
    Peer {
        /// Whether the condition is about the next slot to send, and not about the last slot that the node is known to
        /// have.
        next: bool,
        /// The leader.
        leader: NodeId,
        /// The other node.
        of: NodeId,
        /// The expected slot.
        slot: u64,
    },
    /// How a leader sends slots to another node.
    State {
        /// The leader.
        leader: NodeId,
        /// The other node.
        of: NodeId,
        /// The protocol's name for it: `probe`.
        state: String,
    },
    /// The voters that a node knows: one set, or two during joint consensus. Each set needs a majority.
    Members(NodeId, Vec<NodeSet>),
    /// The learners that a node knows.
    Learners(NodeId, NodeSet),
    /// Whether a node is in a joint configuration.
    Joint(NodeId, bool),
    /// The value of a fact that the page shows for a node.
    Fact(NodeId, String, String),
    /// The value of a key in the store of a node. `None` if the store does not have the key.
    Kv(NodeId, Text, Option<Text>),
    /// The stores of all running nodes are equal.
    SameKv,
    /// Whether a node runs.
    Up(NodeId, bool),
    /// A client has at least this many answers.
    Answered(ClientId, u64),
    /// A client has waited for an answer at least this long.
    Waits(ClientId, Span),
    /// The last answer of a client.
    Answer(ClientId, String),
    /// This invariant is broken. `None` if no invariant is broken.
    Violation(Option<String>),
}

/// A field of a node whose value is one word.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NodeField {
    /// The role.
    Role,
    /// The current epoch.
    Term,
    /// The node that it voted for, or `none`.
    Vote,
    /// The first slot that is not in a snapshot.
    First,
    /// The last slot.
    Last,
    /// The last slot in the snapshot, or `none`.
    Snapshot,
    /// The commit index: the last slot that this node knows to be committed.
    Commit,
    /// The last applied slot.
    Applied,
}

const NODE_FIELDS: [(&str, NodeField); 8] = [
    ("role", NodeField::Role),
    ("term", NodeField::Term),
    ("vote", NodeField::Vote),
    ("first", NodeField::First),
    ("last", NodeField::Last),
    ("snapshot", NodeField::Snapshot),
    ("commit", NodeField::Commit),
    ("applied", NodeField::Applied),
];

impl NodeField {
    fn name(self) -> &'static str {
        NODE_FIELDS.iter().find(|(_, field)| *field == self).expect("every field is in the list").0
    }
}
