//! The messages of Raft: the RPCs of the paper (Figures 2 and 13) and of the dissertation.
//!
//! Requests and replies are separate messages, since the network may lose, delay, reorder or duplicate each of them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::kv::Request;
use crate::raft::{Base, Entry, Members};
use crate::types::{ClientId, LogIndex, Term};

/// A message between two nodes. Each one contains a term, see [`Message::term`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Message {
    /// A candidate asks for a vote (§5.2), or for a pre-vote (dissertation, §9.6).
    RequestVote(RequestVote),
    /// A node grants or refuses its vote.
    RequestVoteReply {
        /// The voter's term. In a granted pre-vote, the term of the election to come.
        term: Term,
        /// Whether the vote is granted.
        granted: bool,
        /// Whether this answers a pre-vote.
        pre: bool,
    },
    /// A leader sends entries, or none as a heartbeat (§5.3).
    AppendEntries(AppendEntries),
    /// A follower accepts or rejects entries.
    AppendEntriesReply {
        /// The follower's term.
        term: Term,
        /// The round of the request, see [`AppendEntries::round`].
        round: u64,
        /// The last entry of the follower's log, on disk or not. The leader detects lost messages by it.
        last: LogIndex,
        /// How far the two logs match.
        result: AppendResult,
    },
    /// A leader sends a part of a snapshot (§7, Figure 13). Boxed because it is much larger than the other messages.
    InstallSnapshot(Box<InstallSnapshot>),
    /// A follower says how much of the snapshot it has.
    InstallSnapshotReply {
        /// The follower's term.
        term: Term,
        /// The round of the request, see [`AppendEntries::round`].
        round: u64,
        /// The last entry in the snapshot.
        index: LogIndex,
        /// How many bytes the follower has, from the beginning without gaps.
        received: u64,
    },
    /// A leader asks a node to start an election at once and take over (dissertation, §3.10).
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
    /// A follower forwards a client's request to the leader (dissertation, §6.2).
    Forward {
        /// The follower's term.
        term: Term,
        /// The request. The leader answers the client directly.
        request: Arc<Request>,
    },
    /// A follower asks for the read index of a client's `get` (dissertation, §6.4).
    ReadIndex {
        /// The follower's term.
        term: Term,
        /// The client and the number of its request. The reply names them too, so that it is not taken for the answer
        /// to another request.
        request: (ClientId, u64),
    },
    /// The leader sends the read index.
    ReadIndexReply {
        /// The leader's term.
        term: Term,
        /// The client and the number of its request.
        request: (ClientId, u64),
        /// The follower must apply the log up to this entry before it answers the client.
        index: LogIndex,
    },
}

/// The RequestVote RPC (Figure 2).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct RequestVote {
    /// The candidate's term. In a pre-vote, the term of the election to come.
    pub term: Term,
    /// `lastLogIndex`.
    pub last_index: LogIndex,
    /// `lastLogTerm`.
    pub last_term: Term,
    /// Whether this is a pre-vote.
    pub pre: bool,
    /// Whether the leader asked the candidate to campaign. Then nodes that hear from this leader vote all the same
    /// (dissertation, §4.2.3).
    pub leadership_transfer: bool,
}

/// The AppendEntries RPC (Figure 2).
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct AppendEntries {
    /// The leader's term.
    pub term: Term,
    /// `prevLogIndex`: the entry just before the new ones.
    pub prev_index: LogIndex,
    /// `prevLogTerm`.
    pub prev_term: Term,
    /// The new entries. A heartbeat has none.
    pub entries: Arc<[Entry]>,
    /// `leaderCommit`. In a heartbeat, at most the last entry that the follower is known to have.
    pub commit: LogIndex,
    /// The leader's latest round, counted from the start of its term. An answer confirms that this node still led when
    /// the round began (dissertation, §6.4).
    pub round: u64,
}

impl AppendEntries {
    /// The log index of the `number`th entry in this message, counted from 1. For 0 it is `prev_index`.
    pub(super) fn index_of_entry(&self, number: usize) -> LogIndex {
        LogIndex(self.prev_index.0 + number as u64)
    }

    /// The log index of the last entry in this message, or `prev_index` if there is none.
    pub(super) fn last_index(&self) -> LogIndex {
        self.index_of_entry(self.entries.len())
    }
}

/// The result of an AppendEntries.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub enum AppendResult {
    /// The follower's log matches the leader's up to this entry, and is on disk.
    Matched(LogIndex),
    /// The follower's log has no entry with this index and term before the new ones.
    Mismatch {
        /// `prevLogIndex` of the request.
        prev: LogIndex,
        /// The last entry of the follower that may match, with its term. Saves the leader from trying entry by entry
        /// (§5.3).
        hint: Option<(LogIndex, Term)>,
    },
}

/// The InstallSnapshot RPC (Figure 13): one part of a snapshot.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
pub struct InstallSnapshot {
    /// The leader's term.
    pub term: Term,
    /// The leader's latest round, see [`AppendEntries::round`].
    pub round: u64,
    /// `lastIncludedIndex` and `lastIncludedTerm`.
    pub base: Base,
    /// The members at that entry.
    pub members: Members,
    /// The size of the whole snapshot, in bytes.
    pub total: u64,
    /// Where this part begins, in bytes.
    pub offset: u64,
    /// The bytes of this part.
    pub part: Arc<[u8]>,
}

impl Message {
    /// The sender's term. In a pre-vote request and in a granted pre-vote, the term of the election to come.
    pub fn term(&self) -> Term {
        match self {
            Message::RequestVote(request) => request.term,
            Message::AppendEntries(append) => append.term,
            Message::InstallSnapshot(part) => part.term,
            Message::RequestVoteReply { term, .. }
            | Message::AppendEntriesReply { term, .. }
            | Message::InstallSnapshotReply { term, .. }
            | Message::TimeoutNow { term }
            | Message::Forward { term, .. }
            | Message::ReadIndex { term, .. }
            | Message::ReadIndexReply { term, .. } => *term,
        }
    }

    /// Whether the sender is in the message's term. The receiver must not adopt the term otherwise.
    pub(super) fn has_senders_term(&self) -> bool {
        match self {
            Message::RequestVote(request) => !request.pre,
            Message::RequestVoteReply { granted, pre, .. } => !(*pre && *granted),
            _ => true,
        }
    }
}
