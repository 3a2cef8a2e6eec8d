//! The worst partial partition in which a cluster must still make progress. Random cuts hardly ever lead to it.

use crate::sim::faults::{Draws, Stream};
use crate::sim::{Links, Step};
use crate::types::{NodeId, NodeSet};

/// For one seed in three: cuts all links between nodes, except those from one of the `endpoints` to a bare majority.
pub(in crate::drive::fault_run) fn star(seed: u64, nodes: u8, endpoints: &[NodeId]) -> Option<Vec<Step>> {
    let mut draws = Draws::new(seed, Stream::StarPartition);
    let hub = *draws.pick(endpoints)?;
    if !draws.one_in(3) {
        return None;
    }
    let mut majority = NodeSet::EMPTY.with(hub);
    for _ in 0..nodes / 2 {
        majority.insert(draws.pick(NodeSet::first(nodes).minus(majority).iter())?);
    }
    let mut cuts = Vec::new();
    for high in NodeId::all(nodes) {
        for low in NodeId::all(high.0 - 1) {
            let is_spoke = (low == hub && majority.contains(high)) || (high == hub && majority.contains(low));
            if !is_spoke {
                cuts.push(Step::Cut(Links::Both(low.into(), high.into())));
            }
        }
    }
    Some(cuts)
}
