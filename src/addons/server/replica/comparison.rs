//! What a replica does if [`digests`] finds that its log differs from a peer's. Nobody can tell which of the two is
//! right, so the leader goes on, and the follower stops without changing its log.

use super::Replica;
use crate::addons::server::digests::{self, Follower};
use crate::addons::server::lineage::Lineage;
use crate::addons::server::machine::Machine;
use crate::addons::server::remedies::{RECOVER_CLUSTER, advise};
use crate::addons::server::wire::{Extension, Frame, Prefix};
use crate::raft::InstallSnapshot;
use crate::types::{LogIndex, NodeId, Term};

const CAUSE: &str = "A node was probably started from an old copy of its data directory, and either log may be the \
                     wrong one";

impl Replica {
    /// Returns false if the sender's log differs from this node's, in which case the frame must be dropped.
    pub(super) fn compare_logs(&mut self, from: NodeId, frame: &Frame, extension: &Extension) -> bool {
        if let Some(prefix) = digests::difference_from_follower(&self.core, frame, extension) {
            self.tell_follower_to_stop(from, prefix);
            // Two leaders that differ tell each other, and neither would ever stop if it dropped that frame, too.
            return matches!(frame, Frame::LogDiffers(..));
        }
        let follower = Follower { term: self.core.term(), log: self.core.log(), committed: self.core.commit() };
        if let Some(index) = follower.difference_from_leader(frame, extension) {
            self.stop_for_difference(from, index);
            return false;
        }
        true
    }

    /// Returns false if this part would complete a snapshot that the node must not install: one that the state machine
    /// can't load, or that lacks entries which this node has committed.
    pub(super) fn may_take_part(&mut self, leader: NodeId, part: &InstallSnapshot) -> bool {
        let lineage_if_readable = |data: &[u8]| Machine::is_readable(data).then(|| Lineage::in_snapshot(data));
        let Some(inspected) = self.core.inspect_snapshot(part, lineage_if_readable) else { return true };
        let Some(theirs) = inspected else { return false };

        let commit = self.core.commit();
        let own = Lineage::up_to(commit, self.core.snapshot(), self.core.log());
        let has_forked = own.agrees_with(&theirs, commit) == Some(false);
        if has_forked {
            self.stop_for_difference(leader, commit);
        }
        !has_forked
    }

    /// Handles [`Frame::LogDiffers`]. It may be late, and meant for a node that this one has replaced.
    pub(super) fn stop_if_still_different(&mut self, leader: NodeId, term: Term, prefix: Prefix) {
        let has_prefix = Prefix::of(self.core.log(), prefix.last) == Some(prefix);
        if has_prefix && term >= self.core.term() {
            self.stop_for_difference(leader, prefix.last);
        }
    }

    fn tell_follower_to_stop(&mut self, follower: NodeId, prefix: Prefix) {
        let term = self.core.term();
        self.frames.push((follower, Frame::LogDiffers(term, prefix)));
        let peer = &mut self.peers[follower.index()];
        if peer.reported_difference_in < term {
            peer.reported_difference_in = term;
            let observation = format!(
                "{} is telling {follower} to stop, because their logs differ at or before entry {}. {CAUSE}",
                self.id, prefix.last
            );
            self.output.warnings.push(advise(observation, RECOVER_CLUSTER));
        }
    }

    fn stop_for_difference(&mut self, leader: NodeId, index: LogIndex) {
        self.output.stop = Some(format!(
            "{} is stopping, because its log differs from that of the leader {leader} at or before entry {index}. \
             {CAUSE}",
            self.id
        ));
    }
}
