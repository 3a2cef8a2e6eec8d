//! A request from one node to another, with its indexes converted to those of the paper.

use serde_json::Value;

use super::Field;
use super::leader_terms::{NO_TERM, Position};
use super::message::Reply;
use super::numbering::LogSlice;
use super::outcome::Outcome;

/// A summary of a message between two nodes, for code that filters or displays messages. A reply has the values of the
/// request that it belongs to.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Meaning {
    pub(crate) kind: Kind,
    pub(crate) term: i64,
    /// For an AppendEntries: `prevLogIndex`, counted as in the paper. Otherwise 0.
    pub(crate) prev_index: i64,
    /// For an AppendEntries: the index of its last entry, or `prev_index` if it has none. Otherwise 0. In a positive
    /// reply that confirms less than that, it is the index up to which it does.
    pub(crate) end_index: i64,
    /// `None` unless this is a reply whose request was found.
    pub(crate) reply_to: Option<ReplyTo>,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct ReplyTo {
    /// The ID of the request.
    pub(crate) request: u64,
    pub(crate) is_positive: bool,
    /// False if the reply has a status whose meaning is not known. It then does not count as positive.
    pub(crate) is_understood: bool,
    /// The term in the reply itself.
    pub(crate) term: Option<i64>,
}

/// The meaning of a message that is not part of Raft.
impl Default for Meaning {
    fn default() -> Meaning {
        Meaning { kind: Kind::Other, term: NO_TERM, prev_index: 0, end_index: 0, reply_to: None }
    }
}

impl Meaning {
    pub(crate) fn is_reply(&self) -> bool {
        self.reply_to.is_some()
    }

    pub(crate) fn is_rejection(&self) -> bool {
        self.reply_to.is_some_and(|reply| !reply.is_positive)
    }

    /// Whether this is a reply that says yes, or whose status is not understood.
    pub(crate) fn may_accept(&self) -> bool {
        self.reply_to.is_some_and(|reply| reply.is_positive || !reply.is_understood)
    }

    pub(crate) fn has_entries(&self) -> bool {
        self.end_index > self.prev_index
    }
}

/// The RPC that a request or reply belongs to.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Kind {
    Vote,
    PreVote,
    Append,
    Snapshot,
    Other,
}

impl Kind {
    pub(crate) fn is_vote_or_pre_vote(self) -> bool {
        matches!(self, Kind::Vote | Kind::PreVote)
    }

    /// The field in which a reply to such a request says yes or no.
    pub(crate) fn result(self) -> Field {
        if self.is_vote_or_pre_vote() { Field::VoteGranted } else { Field::Success }
    }
}

/// The arguments of an RPC from Figure 2 or 13. A log or slice is `None` if the program's indexes can't be converted.
#[derive(Clone, Debug)]
pub(super) enum Rpc {
    Vote { candidate_log: Option<Position> },
    PreVote,
    Append { slice: Option<LogSlice> },
    Snapshot,
}

#[derive(Clone, Debug)]
pub(super) struct Request {
    /// The ID that the network gave the message.
    pub(super) id: u64,
    pub(super) from: usize,
    /// The sender's own ID for the message, which the reply may repeat as `in_reply_to`.
    pub(super) msg_id: Option<Value>,
    pub(super) term: i64,
    pub(super) rpc: Rpc,
}

impl Request {
    pub(super) fn kind(&self) -> Kind {
        match self.rpc {
            Rpc::Vote { .. } => Kind::Vote,
            Rpc::PreVote => Kind::PreVote,
            Rpc::Append { .. } => Kind::Append,
            Rpc::Snapshot => Kind::Snapshot,
        }
    }

    pub(super) fn slice(&self) -> Option<&LogSlice> {
        if let Rpc::Append { slice } = &self.rpc { slice.as_ref() } else { None }
    }

    /// The entry at `prevLogIndex`, if this is an AppendEntries whose indexes are understood.
    pub(super) fn previous_entry(&self) -> Option<Position> {
        self.slice().map(|slice| slice.prev)
    }

    /// The longest log that the receiver can get from this request, or `None` if the request can't change a log.
    pub(super) fn offered_log(&self) -> Option<Position> {
        match &self.rpc {
            Rpc::Append { slice: Some(slice) } if slice.is_heartbeat() => Some(Position::EMPTY),
            Rpc::Append { slice: Some(slice) } => Some(slice.end()),
            // The checker doesn't know how far these reach, so it allows any part of the leader's log.
            Rpc::Append { slice: None } | Rpc::Snapshot => Some(Position::leader_log(self.term)),
            Rpc::Vote { .. } | Rpc::PreVote => None,
        }
    }

    pub(super) fn meaning(&self) -> Meaning {
        let slice = self.slice();
        Meaning {
            kind: self.kind(),
            term: self.term,
            prev_index: slice.map_or(0, |slice| slice.prev.index),
            end_index: slice.map_or(0, |slice| slice.end().index),
            reply_to: None,
        }
    }
}

impl Reply {
    /// What it says to a request of this kind.
    pub(super) fn outcome(&self, kind: Kind) -> Outcome {
        if kind.is_vote_or_pre_vote() { self.vote } else { self.success }
    }
}
