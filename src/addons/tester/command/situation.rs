//! Checks that a test's situation has really come about. On a busy machine, an unplanned election can make its decisive
//! message harmless, and a faulty program would pass.

use std::collections::BTreeSet;

use super::network::Network;
use super::packet::Packet;
use super::setup::Stop;
use crate::addons::tester::checker::{Happening, Kind, Leader};

/// Ends the attempt unless `has_happened`. `what` names the awaited event for the report.
pub(super) fn require(has_happened: bool, what: &str) -> Result<(), Stop> {
    if has_happened { Ok(()) } else { Err(Stop::Missed(what.to_string())) }
}

impl Network<'_> {
    /// Whether a node has shown a term above `term`, or has been told of one.
    pub(super) fn may_have_left_term(&self, node: usize, term: i64) -> bool {
        // A pre-vote names a term that has not begun, and the term of an unknown message may mean anything.
        let has_later_term = |packet: &&Packet| {
            let is_binding = !matches!(packet.meaning.kind, Kind::PreVote | Kind::Other);
            packet.to == node && is_binding && packet.reply_term().unwrap_or(packet.meaning.term) > term
        };
        let news: BTreeSet<u64> = self.packets.iter().filter(has_later_term).map(|packet| packet.id).collect();
        let mut events = self.record.events.iter();
        let was_told = events.any(|event| matches!(event.what, Happening::Deliver { id } if news.contains(&id)));
        was_told || self.checker.term_of(node) > term
    }

    pub(super) fn require_in_term(&self, node: usize, term: i64) -> Result<(), Stop> {
        require(!self.may_have_left_term(node, term), "a node to stay in its term until a message arrived")
    }

    pub(super) fn require_still_leader(&self, leader: Leader) -> Result<(), Stop> {
        require(!self.may_have_left_term(leader.node, leader.term), "a leader to stay in office")
    }

    /// Ends the attempt if `follower` has rejected every AppendEntries since the message `after_id` for its term alone.
    /// It need not have replied to any, because a leader may send nothing that the test lets through.
    pub(super) fn require_following(&self, follower: usize, after_id: u64) -> Result<(), Stop> {
        let is_reply =
            |packet: &&Packet| packet.id > after_id && packet.from == follower && packet.is_reply(Kind::Append);
        let replies: Vec<&Packet> = self.packets.iter().filter(is_reply).collect();
        let has_followed = replies.iter().any(|reply| reply.reply_term() <= Some(reply.meaning.term));
        require(replies.is_empty() || has_followed, "the old leader to follow the new one")
    }
}
