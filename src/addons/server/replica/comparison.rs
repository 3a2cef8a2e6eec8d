//! What a replica does if [`digests`] finds that its log differs from a peer's. Nobody can tell which of the two is
//! right, so the leader goes on, and the follower stops without changing its log.

use super::Replica;
use crate::addons::server::digests::{self, Follower};
use crate::addons::server::remedies::{RECOVER_CLUSTER, advise};
use crate::addons::server::wire::{Extension, Frame, Prefix};
use crate::types::{LogIndex, NodeId, Term};

const CAUSE: &str = "A node was probably started from an old copy of its data directory, or from an empty one, and \
                     either log may be the wrong one";

impl Replica {
    /// Returns false if the sender's log differs from this node's, in which case the frame must be dropped.
    pub(super) fn compare_logs(&mut self, from: NodeId, frame: &Frame, extension: &Extension) -> bool {
        if let Some(prefix) = digests::difference_from_follower(&self.core, frame, extension) {
            self.tell_follower_to_stop(from, prefix);
            // Two leaders that differ tell each other, and neither would ever stop if it dropped that frame, too.
            return matches!(frame, Frame::LogDiffers(..));
        }
        // The ID's entry keeps nodes with empty folders from overwriting the last copy of a cluster's log.
        let committed = self.core.commit().max(self.id_index.unwrap_or_default());
        let follower = Follower { term: self.core.term(), log: self.core.log(), committed };
        if let Some(index) = follower.difference_from_leader(frame, extension) {
            self.stop_for_difference(from, index);
            return false;
        }
        true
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
