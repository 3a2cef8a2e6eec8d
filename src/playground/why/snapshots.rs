//! Explains what snapshots have to do with the state of a follower.

use super::answer::Explainer;
use crate::protocol::claim;
use crate::types::{NodeId, Process};

impl Explainer<'_> {
    /// Says if the leader is sending the node a snapshot, and which ones the node has installed since its last entry.
    pub(super) fn add_snapshots(&mut self, node: NodeId) {
        self.add_snapshot_transfer(node);

        let process = Process::Node(node);
        let events = self.record.events_of.get(&process).map_or(&[][..], Vec::as_slice);
        let has_own_line = |index: usize, kind: &str| {
            self.record.events[index].lines.iter().any(|line| line.kind == kind && line.line.who == Some(process))
        };
        let since_last_entry = events.iter().rev().copied().take_while(|index| !has_own_line(*index, "entries-stored"));
        let installs: Vec<usize> =
            since_last_entry.filter(|index| has_own_line(*index, "snapshot-installed")).collect();

        // One snapshot is an ordinary way to catch up, so the claim takes at least two.
        if let [_, .., earliest] = installs[..] {
            let since = self.record.events[earliest].at;
            let claim = claim!(
                "snapshots-only"(node, count = installs.len() as u64, since),
                "Since {since}, {node} has installed {count} snapshots, and stored no entry between or after them."
            );
            self.push(self.write("Raft §7", &claim));
        }
        if let Some(&latest) = installs.first() {
            self.add_event_of(latest, process);
        }
    }

    fn add_snapshot_transfer(&mut self, node: NodeId) {
        let Some(card) = self.latest_leader() else { return };
        let peer = card.node.peers.iter().find(|peer| peer.node == node);
        let Some((received, total)) = peer.and_then(|peer| peer.snapshot) else { return };
        let claim = claim!(
            "snapshot-in-transit"(leader = card.id, node, received, total),
            "{leader} is sending {node} a snapshot, because it has compacted the entries that it would send next. \
             {node} has acknowledged {received} of {total} bytes."
        );
        self.push(self.write("Raft §7", &claim));
    }
}
