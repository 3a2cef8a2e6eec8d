//! What a test sees of a message, and what it can do with it.

use std::time::Duration;

use crate::referee::{Kind, Meaning, NO_TERM};

/// A message between two nodes.
#[derive(Clone, Copy, Debug)]
pub(super) struct Packet {
    pub(super) id: u64,
    pub(super) from: usize,
    pub(super) to: usize,
    pub(super) meaning: Meaning,
}

impl Packet {
    pub(super) fn is(&self, kind: Kind) -> bool {
        self.meaning.kind == kind && !self.meaning.is_reply()
    }

    /// Whether it asks for a vote or a pre-vote.
    pub(super) fn is_campaign(&self) -> bool {
        self.is(Kind::Vote) || self.is(Kind::PreVote)
    }

    /// Whether it may be a leader's word to a follower. A program may have heartbeats that the referee does not know.
    pub(super) fn leads(&self) -> bool {
        self.is(Kind::Append) || self.is(Kind::Snapshot) || self.is(Kind::Other) && self.meaning.term != NO_TERM
    }

    pub(super) fn answers(&self, kind: Kind) -> bool {
        self.meaning.kind == kind && self.meaning.is_reply()
    }

    pub(super) fn grants(&self, kind: Kind) -> bool {
        self.meaning.kind == kind && self.meaning.reply_to.is_some_and(|reply_to| reply_to.is_positive)
    }

    pub(super) fn is_reply_to(&self, request: &Packet) -> bool {
        self.meaning.reply_to.is_some_and(|reply_to| reply_to.request == request.id)
    }

    pub(super) fn is_positive_reply_to(&self, request: &Packet) -> bool {
        self.is_reply_to(request) && !self.meaning.is_rejection()
    }

    pub(super) fn touches(&self, node: usize) -> bool {
        self.from == node || self.to == node
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Fate {
    Pass,
    Lose,
    /// Until the test releases it.
    Hold,
    /// It arrives twice.
    Repeat,
    Delay(Duration),
}
