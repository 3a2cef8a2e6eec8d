//! A node that joins with an empty folder may have the name of a former member, which has promised things that this one
//! does not know. A node that has missed the removal would count it all the same: as a vote for a log that lacks
//! committed entries, or as an answer to a deposed leader.
//!
//! So it first asks for a read index, which only a leader sends that a majority has confirmed (dissertation, §6.4).
//! That entry is its *join point*. It is committed, and so is any removal before it, so every rightful leader has it.
//! The node helps nobody who lacks it, itself included. It need not have the entry to vote for another node that does
//! (§4.1).

use serde::{Deserialize, Serialize};

use super::JOINING;
use crate::raft::{Hosted, Log, Message};
use crate::types::{LogIndex, Term};

/// The term and index of the entry that a joined node requires of every candidate and leader. The derived order, term
/// first, is Raft's "at least as up-to-date" comparison (paper, §5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(crate) struct JoinPoint(Term, LogIndex);

impl JoinPoint {
    /// Whether `log` is at least as up-to-date as a log that ends with this entry.
    pub(super) fn is_reached_by(self, log: &Log) -> bool {
        JoinPoint(log.last_term(), log.last_index()) >= self
    }

    /// Whether this entry comes after the commit index `commit`.
    pub(super) fn is_after(self, commit: LogIndex) -> bool {
        let JoinPoint(_, index) = self;
        index > commit
    }

    /// Whether a node with this join point may pass the message on to its core.
    pub(super) fn admits(self, message: &Message, core: &Hosted) -> bool {
        let JoinPoint(join_point_term, _) = self;
        match message {
            Message::RequestVote(request) => JoinPoint(request.last_term, request.last_index) >= self,
            // This would make the node itself a candidate.
            Message::TimeoutNow { .. } => self.is_reached_by(core.log()),
            // Another joining node may be asking for its join point, and it doesn't know the term yet.
            Message::ReadIndex { .. } => true,
            // Once the core has reached the join point's term, it rejects a leader of an earlier one by itself, which
            // makes that leader step down. If it got no reply, a leader with an old copy of its folder would go on
            // serving.
            Message::AppendEntries(_) | Message::InstallSnapshot(_) if core.term() >= join_point_term => true,
            // A leader of an earlier term has been deposed, and must not count this node's responses.
            _ => message.term() >= join_point_term,
        }
    }
}

/// The read index requests with which a joining node asks for its join point. Each gets its own number, since a leader
/// would drop the earlier of two equal requests.
pub(super) struct JoinPointRequests {
    /// The number of the first request. It is random, so that a response meant for a former member won't match.
    first: u64,
    /// How many requests were made.
    count: u64,
}

impl JoinPointRequests {
    pub(super) fn new(first: u64) -> JoinPointRequests {
        JoinPointRequests { first, count: 0 }
    }

    pub(super) fn next_request(&mut self) -> Message {
        let number = self.first.wrapping_add(self.count);
        self.count += 1;
        Message::ReadIndex { term: Term::default(), request: (JOINING, number) }
    }

    /// The join point, if `message` responds to one of these requests. A leader responds only after it has committed an
    /// entry of its own term, so the entry at the read index has the response's term.
    pub(super) fn join_point_in(&self, message: &Message) -> Option<JoinPoint> {
        let Message::ReadIndexReply { term, request: (JOINING, number), index } = message else { return None };
        let is_own_request = number.wrapping_sub(self.first) < self.count;
        is_own_request.then_some(JoinPoint(*term, *index))
    }
}
