//! Messages that a correct node handles without harm, but that a common mistake turns into a fault. They never cause a
//! finding. They only choose its likely mistake, and complete its proof.

use std::collections::BTreeMap;

use super::leader_terms::Position;
use super::request::Meaning;

/// The IDs of a request and its reply.
pub(super) type Exchange = [u64; 2];

/// The suspects for one node.
#[derive(Default)]
pub(super) struct Suspects {
    /// The AppendEntries that it accepted when it already had later entries, by the log that it would be left with if
    /// it truncated unconditionally.
    pub(super) truncating_appends: BTreeMap<Position, Exchange>,
    /// An AppendEntries that it accepted although it had some of its entries. One that was overtaken is preferred.
    pub(super) repeating_append: Option<RepeatingAppend>,
    /// In order of arrival.
    pub(super) refusals: Vec<ReceivedRefusal>,
    /// For each term, the ID of the first message with that term that reached the node.
    pub(super) first_news_of_term: BTreeMap<i64, u64>,
    /// The ID of the last message that reached it from another node.
    pub(super) last_arrival: Option<u64>,
    pub(super) commit_over_stale_entries: Option<StaleCommit>,
}

#[derive(Clone, Copy)]
pub(super) struct RepeatingAppend {
    pub(super) exchange: Exchange,
    /// Whether the node already had entries beyond those in the request.
    pub(super) was_overtaken: bool,
}

/// A reply that rejects a request, or whose term is above that of its request, and that has reached the requester.
#[derive(Clone, Copy)]
pub(super) struct ReceivedRefusal {
    pub(super) from: usize,
    pub(super) request: Meaning,
    /// The term in the reply itself.
    pub(super) term: Option<i64>,
    /// The receiver had reached this term when the refusal arrived.
    pub(super) receiver_term: i64,
    pub(super) exchange: Exchange,
    /// The event at which it arrived.
    pub(super) arrived_at: usize,
}

/// An accepted AppendEntries whose `leaderCommit` covers entries of the follower that may differ from the leader's.
#[derive(Clone, Copy)]
pub(super) struct StaleCommit {
    pub(super) exchange: Exchange,
    /// Whether it is a heartbeat whose previous entry the follower lacked.
    pub(super) is_unchecked: bool,
}

/// A reply that accepts, or may accept, an AppendEntries, and has reached the sender of that request.
#[derive(Clone, Copy)]
pub(super) struct ReceivedAck {
    pub(super) follower: usize,
    /// The term and the `prevLogIndex` of the request.
    pub(super) term: i64,
    pub(super) prev_index: i64,
    /// The index up to which the follower confirms the leader's log.
    pub(super) end_index: i64,
    pub(super) exchange: Exchange,
    /// The event at which it arrived.
    pub(super) arrived_at: usize,
}

/// Picks the suspects to cite from a series of similar ones. The first could already do the damage, and the last is
/// closest to its effect, while all of them would bury the rest of the evidence.
pub(super) fn first_and_last<T>(mut suspects: impl DoubleEndedIterator<Item = T>) -> impl Iterator<Item = T> {
    let first = suspects.next();
    first.into_iter().chain(suspects.next_back())
}
