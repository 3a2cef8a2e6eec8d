//! Finds out whether two logs differ where Raft takes them for equal.
//!
//! Raft compares only terms and indexes, since a term has one leader, and that leader fills each index once (paper,
//! §5.3). Nodes that start from old copies of their folders can elect a second leader for a past term, or one that
//! lacks committed entries. The logs then differ for good, and Raft would go on serving both.
//!
//! So each packet carries digests of its sender's log, and there are two checks:
//!
//! - A follower compares the leader's entries with its own before it takes any of them.
//! - A leader compares what a peer has committed or acknowledged with its own log. The follower can't do that alone,
//!   because it can't tell a leader whose log is too short from a message that is merely late.
//!
//! Neither check reaches entries that the leader has compacted. `lineage.rs` compares those.
//!
//! Without an operator's mistake, neither check ever fails. That follows from Log Matching and Leader Completeness.

use super::wire::{Extension, Frame, Prefix};
use crate::protocol::Protocol;
use crate::raft::{AppendEntries, AppendResult, Hosted, Log, Message};
use crate::types::{LogIndex, Term};

impl Prefix {
    /// The prefix of `log` up to `last`. Returns `None` if that entry is compacted or past the end.
    pub(super) fn of(log: &Log, last: LogIndex) -> Option<Prefix> {
        Some(Prefix { last, digest: log.digest_at(last)? })
    }

    /// Whether `log` has another digest at the end of this prefix. A compacted entry proves nothing.
    fn differs_from(self, log: &Log) -> bool {
        log.digest_at(self.last).is_some_and(|digest| digest != self.digest)
    }
}

/// The extension for a frame that leaves now.
pub(super) fn extension_for(frame: &Frame, core: &Hosted) -> Extension {
    let committed = Prefix::of(core.log(), core.commit()).expect("a snapshot has only committed entries");
    Extension { term: core.term(), committed, matching: matching_prefix(frame, core) }
}

fn matching_prefix(frame: &Frame, core: &Hosted) -> Option<Prefix> {
    let Frame::Raft(message) = frame else { return None };
    // The message may have waited for the disk, and a later leader may have replaced its entries meanwhile.
    if message.term() != core.term() {
        return None;
    }
    match message {
        Message::AppendEntries(append) => Prefix::of(core.log(), append.prev_index),
        Message::AppendEntriesReply { result: AppendResult::Matched(last), .. } => Prefix::of(core.log(), *last),
        _ => None,
    }
}

/// A node that receives a leader's frame.
pub(super) struct Follower<'a> {
    pub term: Term,
    pub log: &'a Log,
    /// The last entry that it knows to be committed.
    pub committed: LogIndex,
}

impl Follower<'_> {
    /// The follower's check. Returns an index up to which its log should equal the sender's, but doesn't.
    pub(super) fn difference_from_leader(&self, frame: &Frame, extension: &Extension) -> Option<LogIndex> {
        let Frame::Raft(message) = frame else { return None };
        // A deposed leader may well lack committed entries.
        if message.term() < self.term {
            return None;
        }
        match message {
            Message::AppendEntries(append) => self.difference_in_entries(append, extension.matching?),
            Message::InstallSnapshot(part) => {
                let snapshot = Prefix { last: part.base.index, digest: part.base.digest };
                self.contradicts(snapshot, part.base.term).then_some(snapshot.last)
            }
            _ => None,
        }
    }

    /// Extends the leader's prefix `previous` by one entry after another, as far as the follower's log goes.
    fn difference_in_entries(&self, append: &AppendEntries, previous: Prefix) -> Option<LogIndex> {
        if self.contradicts(previous, append.prev_term) {
            return Some(previous.last);
        }
        let mut prefix = previous;
        for entry in append.entries.iter() {
            if prefix.last >= self.log.last_index() {
                break;
            }
            prefix = Prefix { last: prefix.last.next(), digest: entry.digest_after(prefix.digest) };
            if self.contradicts(prefix, entry.term) {
                return Some(prefix.last);
            }
        }
        None
    }

    /// Whether the follower's log contradicts a prefix of the leader's, whose last entry has this term. An uncommitted
    /// entry of another term is an ordinary conflict, which Raft resolves.
    fn contradicts(&self, prefix: Prefix, last_term: Term) -> bool {
        let has_same_term = self.log.term_at(prefix.last) == Some(last_term);
        let must_be_equal = has_same_term || prefix.last <= self.committed;
        must_be_equal && prefix.differs_from(self.log)
    }
}

/// The leader's check. Returns a prefix of the sender's log with which this node's log should begin, but doesn't.
pub(super) fn difference_from_follower(core: &Hosted, frame: &Frame, extension: &Extension) -> Option<Prefix> {
    // A peer in a later term may know of entries that a later leader has committed.
    if !core.node.is_leader() || extension.term > core.term() {
        return None;
    }
    let is_missing = |prefix: &Prefix| prefix.last > core.log().last_index() || prefix.differs_from(core.log());
    if is_missing(&extension.committed) {
        return Some(extension.committed);
    }
    // An acknowledgement may have been meant for an earlier leader of this very term.
    let acknowledges_to_this_term =
        matches!(frame, Frame::Raft(Message::AppendEntriesReply { term, .. }) if *term == core.term());
    if acknowledges_to_this_term { extension.matching.filter(is_missing) } else { None }
}
