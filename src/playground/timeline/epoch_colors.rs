//! Keeps the colors of the nodes' epochs apart.
//!
//! Epochs take the colors in turn, so a node that is far behind can have the color that is due for a new epoch. The new
//! epoch then gets another one, and keeps it after that node has caught up. That depends on the past of a run, which is
//! why it is decided here. `www/core/model/epoch-colors.js` has the same order of colors.

use serde::Serialize;

use crate::protocol::Protocol;
use crate::sim::Cluster;
use crate::types::MAX_NODES;

/// More than there can be nodes, so one is always free.
const COLORS: u64 = 12;
/// How far to move on from the usual color, best first. The near ones belong to the epochs just before and after.
const DETOURS: [u64; 11] = [6, 4, 8, 2, 10, 5, 7, 3, 9, 1, 11];
/// A node that is cut off can go through epochs forever, so the oldest exceptions are forgotten.
const MAX_EXCEPTIONS: usize = 32;

/// An epoch that does not have its usual color.
#[derive(Clone, Copy, PartialEq, Debug, Serialize)]
pub(crate) struct EpochColor {
    /// The epoch's position among all epochs, from 1. A ballot of Multi-Paxos has one for each of three leaders.
    rank: u64,
    /// From 1.
    color: u64,
}

#[derive(Clone, Debug, Default)]
pub(crate) struct EpochColors {
    /// The rank of each node's epoch, or 0. A crashed node keeps its last one.
    ranks: [u64; MAX_NODES as usize],
    /// The oldest first.
    exceptions: Vec<EpochColor>,
}

fn rank_of(number: u64, leader: u8) -> u64 {
    if leader == 0 { number } else { 3 * number.saturating_sub(1) + u64::from(leader) }
}

impl EpochColors {
    /// Call it after every step.
    pub(crate) fn record_step<P: Protocol>(&mut self, cluster: &Cluster<P>) {
        for (node, state) in cluster.states().iter().enumerate() {
            let Some(state) = state else { continue };
            let rank = rank_of(state.epoch(), state.epoch_leader());
            if rank != self.ranks[node] {
                self.enter(node, rank);
            }
        }
    }

    fn enter(&mut self, node: usize, rank: u64) {
        self.ranks[node] = rank;
        if rank == 0 {
            return;
        }
        let is_free = |color: u64| {
            let mut others = self.ranks.iter().filter(|other| **other != 0 && **other != rank);
            others.all(|other| self.color_of(*other) != color)
        };
        let due = self.color_of(rank);
        if is_free(due) {
            return;
        }
        let mut detours = DETOURS.iter().map(|detour| (due - 1 + detour) % COLORS + 1);
        let color = detours.find(|color| is_free(*color)).unwrap_or(due);

        self.exceptions.retain(|exception| exception.rank != rank);
        if self.exceptions.len() == MAX_EXCEPTIONS
            && let Some(unused) = self.exceptions.iter().position(|exception| !self.ranks.contains(&exception.rank))
        {
            self.exceptions.remove(unused);
        }
        self.exceptions.push(EpochColor { rank, color });
    }

    fn color_of(&self, rank: u64) -> u64 {
        let exception = self.exceptions.iter().find(|exception| exception.rank == rank);
        exception.map_or((rank - 1) % COLORS + 1, |exception| exception.color)
    }

    pub(crate) fn exceptions(&self) -> Vec<EpochColor> {
        self.exceptions.clone()
    }
}
