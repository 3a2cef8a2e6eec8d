//! Hashes of the invariant state for the model checker: everything that later checks depend on. The last state of each
//! node is left out, because it follows from the nodes and their disks.

use std::hash::Hash;

use super::InvariantState;
use crate::rng::StableHasher;
use crate::types::{LogIndex, Renaming};

impl InvariantState {
    /// Hashes everything that contains no node IDs.
    pub(in crate::raft) fn fold(&self, hasher: &mut StableHasher) {
        let indexes = (1..).map(LogIndex);
        let first = indexes.zip(self.prefixes.iter()).map(|(index, (term, digest))| (index, *term, *digest));
        let others = self.other_prefixes.iter().map(|((index, term), digest)| (*index, *term, *digest));
        // It does not matter which entry was the first at its index, so the sum ignores the order.
        hasher.fold(first.chain(others).map(|entry| StableHasher::of(&entry)).fold(0, u64::wrapping_add));
        (&self.committed, &self.committed_by_term, &self.applied, &self.requests, &self.executed).hash(hasher);
    }

    /// Hashes the leader of each term.
    pub(in crate::raft) fn fold_names(&self, names: &Renaming, hasher: &mut StableHasher) {
        for (term, leader) in self.leader_of.iter() {
            (term, names.of(*leader)).hash(hasher);
        }
    }
}
