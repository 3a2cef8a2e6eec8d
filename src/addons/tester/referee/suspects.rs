//! Messages that a correct node handles without harm, but that a common mistake turns into a fault. They never cause a
//! finding. They only choose its likely mistake, and complete its proof.

use std::collections::BTreeMap;

use super::leader_terms::Position;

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
    pub(super) late_refusal: Option<LateRefusal>,
    pub(super) commit_over_stale_entries: Option<StaleCommit>,
}

#[derive(Clone, Copy)]
pub(super) struct RepeatingAppend {
    pub(super) exchange: Exchange,
    /// Whether the node already had entries beyond those in the request.
    pub(super) was_overtaken: bool,
}

/// A refusal whose term is above that of its request, but not above that of its receiver anymore.
#[derive(Clone, Copy)]
pub(super) struct LateRefusal {
    pub(super) exchange: Exchange,
    /// The receiver had reached this term when the refusal arrived.
    pub(super) receiver_term: i64,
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
