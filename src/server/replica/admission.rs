//! Whose frames a replica takes: none from another cluster ([`identity`](crate::server::identity)), and none that would
//! make it count as a former member of its name ([`joining`](crate::server::joining)).

use super::Replica;
use crate::protocol::Input;
use crate::rng::{Purpose, Rng};
use crate::server::identity::{ClusterId, Facts};
use crate::server::joining::Questions;
use crate::server::wire::{Frame, Trailer};
use crate::types::{MAX_NODES, NodeId};

impl Replica {
    pub(super) fn admit(&mut self, from: NodeId, frame: &Frame, cluster_id: Option<ClusterId>) -> bool {
        !self.is_foreign(from, cluster_id) && self.passes_floor(frame, cluster_id)
    }

    /// Whether a leader has sent a frame before this node joined, and so to a former member of its name.
    pub(super) fn is_for_former_member(&self, trailer: Option<Trailer>) -> bool {
        self.facts.floor.zip(trailer).is_some_and(|(floor, trailer)| floor.is_above(trailer.commit))
    }

    pub(super) fn may_campaign(&self) -> bool {
        self.facts.floor.is_none_or(|floor| floor.is_reached_by(self.core.log()))
    }

    /// The node knows no members yet, so it asks all that it can reach.
    pub(super) fn ask_for_floor(&mut self) {
        if let Some(question) = self.questions.as_mut().map(Questions::ask) {
            let others = NodeId::all(MAX_NODES).filter(|id| *id != self.id);
            self.frames.extend(others.map(|to| (to, Frame::Raft(question.clone()))));
        }
    }

    /// Once in each term that this node leads.
    pub(super) fn propose_cluster_id(&mut self) {
        if self.proposed_id < self.core.term() {
            self.proposed_id = self.core.term();
            let id = ClusterId(Rng::new(self.unused_number()).draw(Purpose::Timer, [0, 0]));
            self.handle(Input::Request(id.proposal()));
        }
    }

    pub(super) fn learn_cluster_id(&mut self) {
        if self.facts.cluster_id.is_none()
            && let cluster_id @ Some(_) = ClusterId::of(&self.machine)
        {
            self.learn(Facts { cluster_id, ..self.facts });
        }
    }

    fn learn(&mut self, facts: Facts) {
        self.facts = facts;
        self.output.batch.facts = Some(facts);
    }

    fn is_foreign(&mut self, from: NodeId, theirs: Option<ClusterId>) -> bool {
        let Some((own, theirs)) = self.facts.cluster_id.zip(theirs).filter(|(own, theirs)| own != theirs) else {
            self.status.foreign = self.status.foreign.without(from);
            return false;
        };
        if self.status.foreign.insert(from) {
            let remedy =
                "check --data and --peers, or remove the wrong node and add it again with --join and an empty folder";
            let id = self.id;
            let warning = format!("{id} ignores {from}, whose folder has the cluster ID {theirs}, not {own}: {remedy}");
            self.output.warnings.push(warning);
        }
        true
    }

    fn passes_floor(&mut self, frame: &Frame, cluster_id: Option<ClusterId>) -> bool {
        let Frame::Raft(message) = frame else { return true };
        let Some(questions) = &self.questions else {
            return self.facts.floor.is_none_or(|floor| floor.admits(message, self.core.log()));
        };
        if let floor @ Some(_) = questions.floor_in(message) {
            self.questions = None;
            self.learn(Facts { floor, cluster_id });
        }
        false
    }
}
