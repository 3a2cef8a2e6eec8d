//! The messages of Raft: the RPCs of the paper (Figures 2 and 13) and of the dissertation.
//!
//! Requests and replies are separate messages, since the network may lose, delay, reorder or duplicate each of them.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

use crate::kv::Request;
use crate::protocol::view::{DescribeMessage, Fact, MessageView, Shape, Sign};
use crate::raft::{Base, Entry, Members};
use crate::types::{ClientId, LogIndex, Term};

/// A message between two nodes. Each one contains a term, see [`Message::term`].
#[derive(Clone, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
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

/// The result of an AppendEntries.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Serialize, Deserialize)]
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

    /// Whether the sender is in the message's term. Only then the receiver may have to adopt it.
    pub(super) fn has_senders_term(&self) -> bool {
        match self {
            Message::RequestVote(request) => !request.pre,
            Message::RequestVoteReply { granted, pre, .. } => !(*pre && *granted),
            _ => true,
        }
    }
}

impl DescribeMessage for Message {
    fn kind(&self) -> &'static str {
        match self {
            Message::RequestVote(RequestVote { pre: true, .. }) => "PreVote",
            Message::RequestVote(_) => "RequestVote",
            Message::RequestVoteReply { pre: true, .. } => "PreVoteReply",
            Message::RequestVoteReply { .. } => "RequestVoteReply",
            Message::AppendEntries(_) => "AppendEntries",
            Message::AppendEntriesReply { .. } => "AppendEntriesReply",
            Message::InstallSnapshot(_) => "InstallSnapshot",
            Message::InstallSnapshotReply { .. } => "InstallSnapshotReply",
            Message::TimeoutNow { .. } => "TimeoutNow",
            Message::Forward { .. } => "Forward",
            Message::ReadIndex { .. } => "ReadIndex",
            Message::ReadIndexReply { .. } => "ReadIndexReply",
        }
    }

    fn bytes(&self) -> u64 {
        1 + match self {
            Message::RequestVote(_) => 3 * 8 + 2,
            Message::RequestVoteReply { .. } => 8 + 2,
            Message::AppendEntries(append) => 5 * 8 + append.entries.iter().map(Entry::bytes).sum::<u64>(),
            Message::AppendEntriesReply { result: AppendResult::Matched(_), .. } => 3 * 8 + 1 + 8,
            Message::AppendEntriesReply { result: AppendResult::Mismatch { hint, .. }, .. } => {
                3 * 8 + 1 + 8 + 1 + if hint.is_some() { 2 * 8 } else { 0 }
            }
            // Two numbers, four in the base, and two for total and offset.
            Message::InstallSnapshot(part) => (2 + 4 + 2) * 8 + Entry::MEMBERS_BYTES + part.part.len() as u64,
            Message::InstallSnapshotReply { .. } => 4 * 8,
            Message::TimeoutNow { .. } => 8,
            Message::Forward { request, .. } => 8 + request.bytes(),
            Message::ReadIndex { .. } => 8 + 1 + 8,
            Message::ReadIndexReply { .. } => 8 + 1 + 8 + 8,
        }
    }

    fn view(&self) -> MessageView {
        let sign = |yes| Some(if yes { Sign::Plus } else { Sign::Minus });
        let (shape, reply, sign, label, mut facts) = match self {
            Message::RequestVote(request) => {
                let facts =
                    vec![Fact::new("lastLogIndex", request.last_index), Fact::new("lastLogTerm", request.last_term)];
                let label = if request.pre { "pre-vote?" } else { "vote?" };
                (Shape::Triangle, false, None, label.to_string(), facts)
            }
            Message::RequestVoteReply { granted, .. } => {
                let facts = vec![Fact::new("voteGranted", granted)];
                (Shape::Triangle, true, sign(*granted), String::new(), facts)
            }
            Message::AppendEntries(append) => {
                let texts: Vec<String> =
                    append.entries.iter().map(|entry| format!("{} (term {})", entry.text(), entry.term)).collect();
                let label = match &*append.entries {
                    [] => String::new(),
                    [one] => one.text(),
                    many => format!("{} entries", many.len()),
                };
                let facts = vec![
                    Fact::new("prevLogIndex", append.prev_index),
                    Fact::new("prevLogTerm", append.prev_term),
                    Fact::new("entries", if texts.is_empty() { "none".to_string() } else { texts.join(", ") }),
                    Fact::new("leaderCommit", append.commit),
                ];
                (if append.entries.is_empty() { Shape::Dot } else { Shape::Square }, false, None, label, facts)
            }
            Message::AppendEntriesReply { result, .. } => {
                let (yes, fact) = match result {
                    AppendResult::Matched(index) => (true, Fact::new("matchIndex", index)),
                    AppendResult::Mismatch { prev, .. } => (false, Fact::new("had no matching entry at", prev)),
                };
                let mut facts = vec![Fact::new("success", yes), fact];
                if let AppendResult::Mismatch { hint: Some((index, term)), .. } = result {
                    facts.push(Fact::new("might match at", format!("{index} (term {term})")));
                }
                (Shape::Square, true, sign(yes), String::new(), facts)
            }
            Message::InstallSnapshot(part) => {
                let facts = vec![
                    Fact::new("lastIncludedIndex", part.base.index),
                    Fact::new("lastIncludedTerm", part.base.term),
                    Fact::new("members", part.members),
                    Fact::new("offset", part.offset),
                    Fact::new("bytes", format!("{} of {}", part.part.len(), part.total)),
                ];
                (Shape::Block, false, None, format!("up to {}", part.base.index), facts)
            }
            Message::InstallSnapshotReply { index, received, .. } => {
                let facts = vec![Fact::new("lastIncludedIndex", index), Fact::new("bytes received", received)];
                (Shape::Block, true, None, String::new(), facts)
            }
            Message::TimeoutNow { .. } => (Shape::Diamond, false, None, "take over".to_string(), Vec::new()),
            Message::Forward { request, .. } => {
                let origin = request.origin.map(|(client, seq)| Fact::new("request", format!("{seq} of {client}")));
                let facts = origin.into_iter().chain([Fact::new("command", &request.command)]).collect();
                (Shape::Tag, false, None, request.command.to_string(), facts)
            }
            Message::ReadIndex { request: (client, seq), .. } => {
                let facts = vec![Fact::new("for request", format!("{seq} of {client}"))];
                (Shape::Diamond, false, None, "read index?".to_string(), facts)
            }
            Message::ReadIndexReply { request: (client, seq), index, .. } => {
                let facts = vec![Fact::new("for request", format!("{seq} of {client}")), Fact::new("readIndex", index)];
                (Shape::Diamond, true, None, format!("{index}"), facts)
            }
        };
        facts.insert(0, Fact::new("term", self.term()));
        MessageView { kind: self.kind(), shape, reply, sign, epoch: Some(self.term().into()), label, facts }
    }
}
