//! Whose frames a replica takes: none from another cluster ([`identity`](crate::addons::server::identity)), and none
//! that would make it count as a former member of its name ([`joining`](crate::addons::server::joining)).

use super::Replica;
use crate::addons::server::identity::{ClusterId, Facts, different_ids};
use crate::addons::server::wire::{Frame, Trailer};
use crate::protocol::Input;
use crate::rng::{Purpose, Rng};
use crate::types::{MAX_NODES, NodeId};

impl Replica {
    /// Whether the replica may process a frame. `cluster_id` is the sender's, if the sender knows it. This also updates
    /// the set of foreign peers, and learns the join point from the frame that brings it.
    pub(super) fn admit(&mut self, from: NodeId, frame: &Frame, cluster_id: Option<ClusterId>) -> bool {
        self.check_cluster_id(from, cluster_id) && self.check_join_point(frame, cluster_id)
    }

    /// Whether a leader sent a frame before this node joined, which means that it was meant for a former member with
    /// the same name.
    pub(super) fn is_for_former_member(&self, trailer: Trailer) -> bool {
        self.facts.join_point.is_some_and(|join_point| join_point.is_after(trailer.commit))
    }

    /// A node that joined later must not become a candidate before its log has reached its join point.
    pub(super) fn may_campaign(&self) -> bool {
        self.facts.join_point.is_none_or(|join_point| join_point.is_reached_by(self.core.log()))
    }

    /// Sends another request for the join point, if the node still lacks one. It knows no members yet, so it asks every
    /// possible node.
    pub(super) fn request_join_point(&mut self) {
        let Some(join_point_requests) = &mut self.join_point_requests else { return };
        let request = join_point_requests.next_request();
        for to in NodeId::all(MAX_NODES).filter(|id| *id != self.id) {
            self.frames.push((to, Frame::Raft(request.clone())));
        }
    }

    /// Whether a joining node may get its join point now.
    ///
    /// No entry names the founders, so a joining node normally learns the members from the entry that adds it. If it
    /// has taken the place of a member that was never removed, there is no such entry. It would count as a voter
    /// without knowing that, and never campaign, even if only its log could win. So the leader first commits an entry
    /// that repeats the members, and whoever reaches the join point has that entry, too.
    pub(super) fn may_send_join_point_to(&self, joiner: NodeId) -> bool {
        let is_member = self.core.members().all().contains(joiner);
        let has_repeated_members = self.members_repeated_term == self.core.term();
        let is_committed = self.core.members_index() <= self.core.commit();
        !is_member || (has_repeated_members && is_committed)
    }

    /// Appends the entry that [`Replica::may_send_join_point_to`] waits for, if this node leads and hasn't done so yet.
    pub(super) fn repeat_members_once(&mut self) {
        if self.members_repeated_term < self.core.term() && self.core.repeat_members() {
            self.members_repeated_term = self.core.term();
            self.carry_out(None);
        }
    }

    /// Proposes a random cluster ID, at most once per term. Only a leader calls this.
    pub(super) fn propose_cluster_id(&mut self) {
        if self.id_proposal_term < self.core.term() {
            self.id_proposal_term = self.core.term();
            let id = ClusterId(Rng::new(self.unused_number()).draw(Purpose::Timer, [0, 0]));
            self.handle(Input::Request(id.proposal()));
        }
    }

    /// Adopts the cluster ID as soon as the state machine has applied one.
    pub(super) fn learn_cluster_id(&mut self) {
        if self.facts.cluster_id.is_none()
            && let Some(cluster_id) = ClusterId::of(&self.machine)
        {
            self.learn(Facts { cluster_id: Some(cluster_id), ..self.facts });
        }
    }

    /// Adopts new facts, and has them stored with the next batch.
    fn learn(&mut self, facts: Facts) {
        self.facts = facts;
        self.output.batch.facts = Some(facts);
    }

    /// Returns false if the sender belongs to another cluster, and warns when that first happens. While either side
    /// doesn't know its cluster ID, the sender passes.
    fn check_cluster_id(&mut self, from: NodeId, theirs: Option<ClusterId>) -> bool {
        match (self.facts.cluster_id, theirs) {
            (Some(own), Some(theirs)) if own != theirs => {
                let is_newly_foreign = self.status.foreign.insert(from);
                if is_newly_foreign {
                    let id = self.id;
                    let difference = different_ids(id, own, from, theirs);
                    self.output.warnings.push(format!("{id} is ignoring {from}: {difference}"));
                }
                false
            }
            _ => {
                self.status.foreign = self.status.foreign.without(from);
                true
            }
        }
    }

    /// Returns false if the join point rules out the frame. A node that is still asking for its join point takes no
    /// Raft message at all, and only looks for the response among them.
    fn check_join_point(&mut self, frame: &Frame, cluster_id: Option<ClusterId>) -> bool {
        let Frame::Raft(message) = frame else { return true };
        if let Some(join_point_requests) = &self.join_point_requests {
            if let Some(join_point) = join_point_requests.join_point_in(message) {
                self.join_point_requests = None;
                self.learn(Facts { join_point: Some(join_point), cluster_id: self.facts.cluster_id.or(cluster_id) });
            }
            return false;
        }
        self.facts.join_point.is_none_or(|join_point| join_point.admits(message, &self.core))
    }
}
