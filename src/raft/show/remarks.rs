//! What a Raft node adds to its events, see [`Remark`].

use super::note_text::vote_refused;
use crate::protocol::{Remark, reason};
use crate::raft::{Raft, RequestVote};
use crate::types::NodeId;

impl Raft {
    /// Says whether a node that withholds its vote has really heard from a leader.
    pub(in crate::raft) fn remark_on_withheld_vote(&self, candidate: NodeId, request: &RequestVote) -> Option<Remark> {
        if self.is_leader() {
            return None;
        }
        let started = self.assumes_leader_contact;
        let why = if started {
            reason!(
                "leader-heard"(started),
                "it has just started, and withholds its vote for one election timeout in case it backed a lease before \
                 a crash"
            )
        } else {
            reason!("leader-heard"(started), "it has recently heard from a leader")
        };
        Some(Remark::Rewording(vote_refused(candidate, request.pre, why)))
    }
}
