//! The lines of a trace for `raft.tla`. Each is written as a JSON object; fields without a value are left out.

use std::collections::BTreeMap;

use serde::Serialize;

use crate::types::{NodeId, Text};

/// A line of a trace.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(untagged)]
pub enum Line {
    /// The header.
    Start {
        /// All nodes.
        nodes: Vec<NodeId>,
        /// The term in which all of them start.
        term: u64,
        /// The deviations from `raft.tla` that the trace needs.
        allow: &'static [&'static str],
    },
    /// An action.
    Action(Action),
}

/// An action of `raft.tla`.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
pub struct Action {
    /// The kind of action.
    #[serde(rename = "e")]
    pub event: Event,
    /// The node that acts; none for an action of the network.
    #[serde(rename = "n", skip_serializing_if = "Option::is_none")]
    pub node: Option<NodeId>,
    /// The message that is sent, received, lost or duplicated.
    #[serde(rename = "m", skip_serializing_if = "Option::is_none")]
    pub message: Option<Message>,
    /// The value that a leader proposes.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub value: Option<Text>,
    /// The node's state after the input. If an input causes several transitions, only the last one has it.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub state: Option<State>,
}

/// A kind of action.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Event {
    /// An election timer fires, and the node votes for itself. In `raft.tla` that takes two messages to itself.
    Timeout,
    /// A node sends a message.
    Send,
    /// A node handles a message.
    Recv,
    /// A candidate becomes leader.
    Leader,
    /// A leader appends a command to its log.
    Propose,
    /// A leader advances its commit index.
    Commit,
    /// A node restarts after a crash.
    Restart,
    /// The network loses a message.
    Drop,
    /// The network duplicates a message.
    Dup,
}

/// A log entry: its term and its value.
pub(crate) type Entry = (u64, Text);

/// A message with its sender and receiver.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(tag = "type", rename_all_fields = "camelCase")]
pub enum Message {
    /// RequestVoteRequest.
    #[serde(rename = "RV")]
    RequestVote {
        /// The candidate.
        from: NodeId,
        /// The voter.
        to: NodeId,
        /// The candidate's term.
        term: u64,
        /// The index of its last entry.
        last_index: u64,
        /// The term of that entry.
        last_term: u64,
    },
    /// RequestVoteResponse.
    #[serde(rename = "RVR")]
    RequestVoteReply {
        /// The voter.
        from: NodeId,
        /// The candidate.
        to: NodeId,
        /// The voter's term.
        term: u64,
        /// Whether the voter grants its vote.
        granted: bool,
    },
    /// AppendEntriesRequest.
    #[serde(rename = "AE")]
    AppendEntries {
        /// The leader.
        from: NodeId,
        /// The follower.
        to: NodeId,
        /// The leader's term.
        term: u64,
        /// The index of the entry before the new ones.
        prev_index: u64,
        /// The term of that entry.
        prev_term: u64,
        /// The new entries.
        entries: Vec<Entry>,
        /// The leader's commit index, but at most the index of the last new entry.
        commit: u64,
    },
    /// AppendEntriesResponse.
    #[serde(rename = "AER")]
    AppendEntriesReply {
        /// The follower.
        from: NodeId,
        /// The leader.
        to: NodeId,
        /// The follower's term.
        term: u64,
        /// Whether the follower had the entry before the new ones.
        success: bool,
        /// The index up to which the follower's log matches the leader's; 0 without success.
        #[serde(rename = "match")]
        matched: u64,
    },
}

/// The state of a node.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "camelCase")]
pub struct State {
    /// `currentTerm`.
    pub term: u64,
    /// `Follower`, `Candidate` or `Leader`.
    pub role: &'static str,
    /// `n3`, or `none`.
    pub vote: String,
    /// `commitIndex`.
    pub commit: u64,
    /// The length of the log.
    pub len: u64,
    /// The term of the last entry.
    pub last_term: u64,
    /// `matchIndex` of a leader, for every node. The leader's own is 0, because it is never read.
    #[serde(rename = "match", skip_serializing_if = "Option::is_none")]
    pub matched: Option<BTreeMap<NodeId, u64>>,
    /// The whole log, if it changed since the node's last line with a state.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub log: Option<Vec<Entry>>,
}
