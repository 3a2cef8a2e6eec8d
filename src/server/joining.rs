//! A node that joins with an empty folder may have the name of a former member, which has promised things that this one
//! does not know. A node that has missed the removal would count it all the same: as a vote for a log that lacks
//! committed entries, or as an answer to a deposed leader.
//!
//! So it first asks for a read index, which only a leader sends that a majority has confirmed (dissertation, §6.4).
//! That entry is its *floor*. It is committed, and so is any removal before it, so every rightful leader has it. The
//! node helps nobody who lacks it, itself included. It need not have the entry to vote for another node that does
//! (§4.1).

use serde::{Deserialize, Serialize};

use super::JOINING;
use crate::raft::{Log, Message};
use crate::types::{LogIndex, Term};

/// An entry. The order is that of logs that end with it (paper, §5.4.1).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Floor(Term, LogIndex);

impl Floor {
    pub(super) fn is_reached_by(self, log: &Log) -> bool {
        Floor(log.last_term(), log.last_index()) >= self
    }

    pub(super) fn is_above(self, commit: LogIndex) -> bool {
        self.1 > commit
    }

    /// Whether a node with this floor and this log may take the message.
    pub(super) fn admits(self, message: &Message, log: &Log) -> bool {
        match message {
            Message::RequestVote(request) => Floor(request.last_term, request.last_index) >= self,
            Message::TimeoutNow { .. } => self.is_reached_by(log),
            // Another node may be asking for its floor, and knows no term.
            Message::ReadIndex { .. } => true,
            _ => message.term() >= self.0,
        }
    }
}

/// The questions of a node that has no floor yet. Each has its own number, since a leader would drop the earlier one of
/// two that are equal.
pub(super) struct Questions {
    /// A random number, so that an answer to the former member does not fit.
    first: u64,
    count: u64,
}

impl Questions {
    pub(super) fn new(first: u64) -> Questions {
        Questions { first, count: 0 }
    }

    pub(super) fn ask(&mut self) -> Message {
        let number = self.first.wrapping_add(self.count);
        self.count += 1;
        Message::ReadIndex { term: Term::default(), request: (JOINING, number) }
    }

    /// A leader answers only once it has committed an entry of its own term, so the read index is of that term.
    pub(super) fn floor_in(&self, message: &Message) -> Option<Floor> {
        let Message::ReadIndexReply { term, request: (JOINING, number), index } = message else { return None };
        (number.wrapping_sub(self.first) < self.count).then_some(Floor(*term, *index))
    }
}
