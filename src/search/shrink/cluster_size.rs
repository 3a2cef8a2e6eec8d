//! The number of processes of each kind in a cluster, and smaller clusters.

use crate::drive::replay::Renumber;
use crate::playground;
use crate::playground::settings::{CLIENTS, Settings};
use crate::protocol::ProcessKind;
use crate::types::NodeId;

/// A setting for the number of processes of one kind: `num_nodes`, `num_clients`.
pub(in crate::search) struct Size {
    pub(in crate::search) name: &'static str,
    pub(in crate::search) counts_clients: bool,
    pub(in crate::search) value: u64,
    pub(in crate::search) min: u64,
    pub(in crate::search) max: u64,
}

/// The sizes of a cluster, clients included.
pub(in crate::search) fn cluster_sizes(settings: &Settings) -> Vec<Size> {
    let Ok(card) = playground::card(&settings.protocol) else { return Vec::new() };
    let size = |kind: &ProcessKind| Size {
        name: kind.name,
        counts_clients: kind.name == CLIENTS.name,
        value: settings.chosen(kind.name).unwrap_or(u64::from(kind.value)),
        min: u64::from(kind.min),
        max: u64::from(kind.max),
    };
    card.counts.iter().map(size).collect()
}

/// How many nodes a cluster has, of all kinds.
pub(super) fn node_count(settings: &Settings) -> usize {
    let sizes = cluster_sizes(settings);
    let nodes: u64 = sizes.iter().filter(|size| !size.counts_clients).map(|size| size.value).sum();
    usize::try_from(nodes).unwrap_or(usize::MAX)
}

/// The settings of a cluster with one process less of this kind. `renumber` says which one is removed.
pub(super) fn remove_process(settings: &Settings, size: &Size, renumber: Renumber) -> Settings {
    let mut smaller = settings.clone().with(size.name, size.value - 1);
    let environment = &mut smaller.environment;
    renumber_all(&mut environment.disks, renumber);
    renumber_all(&mut environment.clocks, renumber);
    renumber_all(&mut environment.given, renumber);
    for (_, given) in &mut environment.given {
        given.vote = given.vote.and_then(|node| renumber.node(node));
    }
    smaller
}

fn renumber_all<T: Clone>(per_node: &mut Vec<(NodeId, T)>, renumber: Renumber) {
    *per_node = per_node.iter().filter_map(|(id, value)| Some((renumber.node(*id)?, value.clone()))).collect();
}
