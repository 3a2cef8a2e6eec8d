//! Frames are lost, held and reordered, but never duplicated: TCP does not do that, and writes without an ID rely on
//! it.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use super::{MILLISECOND, NODES};
use crate::server::tests::Dice;
use crate::types::{NodeId, NodeSet};

pub(super) struct Network {
    pub latency: Duration,
    /// Of a thousand frames, so many are lost, and so many arrive after later ones.
    pub lost: usize,
    pub held: usize,
    pub cuts: BTreeSet<(NodeId, NodeId)>,
    /// No frame of a link arrives before this time, which keeps their order.
    pub busy_until: BTreeMap<(NodeId, NodeId), Duration>,
}

impl Default for Network {
    fn default() -> Network {
        Network { latency: MILLISECOND, lost: 0, held: 0, cuts: BTreeSet::new(), busy_until: BTreeMap::new() }
    }
}

impl Network {
    /// Cuts all links between these nodes and the others, and no other link.
    pub(super) fn split(&mut self, side: NodeSet) {
        let links = NodeId::all(NODES).flat_map(|from| NodeId::all(NODES).map(move |to| (from, to)));
        self.cuts = links.filter(|(from, to)| side.contains(*from) != side.contains(*to)).collect();
    }

    /// None if the frame is lost.
    pub(super) fn delay(&mut self, from: NodeId, to: NodeId, now: Duration, dice: &Dice) -> Option<Duration> {
        if self.cuts.contains(&(from, to)) || dice.below(1000) < self.lost {
            return None;
        }
        if dice.below(1000) < self.held {
            return Some(dice.millis(&[20, 200, 1000, 3000]));
        }
        let arrival = self.busy_until.entry((from, to)).or_default();
        *arrival = (now + dice.about(self.latency)).max(*arrival);
        Some(*arrival - now)
    }
}
