//! What a test can see of a message, and what it can do with it.

use std::time::Duration;

use crate::addons::tester::checker::{Kind, Meaning, NO_TERM};

/// A message between two nodes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Packet {
    /// IDs increase in the order of sending.
    pub(super) id: u64,
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) meaning: Meaning,
}

impl Packet {
    pub(super) fn is_request(&self, kind: Kind) -> bool {
        self.meaning.kind == kind && !self.meaning.is_reply()
    }

    /// Whether it asks for a vote or a pre-vote.
    pub(super) fn is_campaign(&self) -> bool {
        self.is_request(Kind::Vote) || self.is_request(Kind::PreVote)
    }

    /// Whether it may be a request from a leader to a follower. That includes unknown messages with a term, because a
    /// program may have heartbeats that the checker doesn't recognize.
    pub(super) fn may_be_from_leader(&self) -> bool {
        let is_unknown_with_term = self.is_request(Kind::Other) && self.meaning.term != NO_TERM;
        self.is_request(Kind::Append) || self.is_request(Kind::Snapshot) || is_unknown_with_term
    }

    pub(super) fn is_reply(&self, kind: Kind) -> bool {
        self.meaning.kind == kind && self.meaning.is_reply()
    }

    pub(super) fn is_positive_reply(&self, kind: Kind) -> bool {
        self.is_reply(kind) && !self.meaning.is_rejection()
    }

    /// Whether it is a reply that says yes, or whose status is not understood.
    pub(super) fn may_accept(&self, kind: Kind) -> bool {
        self.meaning.kind == kind && self.meaning.may_accept()
    }

    pub(super) fn is_reply_to(&self, request: &Packet) -> bool {
        self.meaning.reply_to.is_some_and(|reply_to| reply_to.request == request.id)
    }

    pub(super) fn is_positive_reply_to(&self, request: &Packet) -> bool {
        self.is_reply_to(request) && !self.meaning.is_rejection()
    }

    /// Whether it is a later request of the same kind, from the same sender to the same receiver.
    pub(super) fn follows(&self, request: &Packet) -> bool {
        let is_on_same_link = self.from == request.from && self.to == request.to;
        is_on_same_link && self.id > request.id && self.is_request(request.meaning.kind)
    }

    /// The term in a reply itself, whereas `meaning.term` is that of its request.
    pub(super) fn reply_term(&self) -> Option<i64> {
        self.meaning.reply_to?.term
    }

    /// Whether it accepts an AppendEntries that reaches beyond `index`.
    pub(super) fn acknowledges_beyond(&self, index: i64) -> bool {
        self.is_positive_reply(Kind::Append) && self.meaning.end_index > index
    }

    /// Whether this node is its sender or its receiver.
    pub(super) fn involves(&self, node: usize) -> bool {
        self.from == node || self.to == node
    }
}

/// What the network does with a message.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Delivery {
    Pass,
    Lose,
    /// It waits until the test releases it.
    Hold,
    /// It arrives twice.
    Repeat,
    Delay(Duration),
}
