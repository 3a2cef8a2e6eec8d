//! Founds a new cluster from the directories of stopped nodes.
//!
//! If the directories include one from every majority of the voters, the most up-to-date log among them has every
//! committed entry (paper, §5.4.1). A node learns of a commit only afterward, so the whole log counts, as it would
//! if that node won an election. Its entries are applied, and each new node gets the result as a snapshot with the new
//! members. No election is involved, so it doesn't matter whether the log is a voter's.
//!
//! The new cluster has its own ID and name, which keep it apart from the old one (see `identity.rs`).
//!
//! A directory can be as large as a node's memory allows, so only one is loaded at a time. Each is read once for its
//! summary, and again when its turn comes.
//!
//! | file | content |
//! | --- | --- |
//! | `survivor.rs` | the summary of one directory, which directory to use, and whether there are enough |
//! | `left_out.rs` | what another log has that the chosen one lacks |

mod left_out;
mod survivor;

pub(super) use left_out::{Compacted, LeftOut, describe_entry};
pub(super) use survivor::{Survivor, Turnout, choose_source};

use std::io;
use std::sync::Arc;

use super::files::{Folder, ReadError};
use super::identity::{ClusterId, Facts, Identity};
use super::machine::{Machine, Unreadable};
use super::storage::{self, Contents};
use crate::raft::{Base, Members};
use crate::types::{NodeId, NodeSet};
use left_out::Outline;

/// Why no cluster can be founded. Each directory is given by its [`Survivor::name`].
pub(super) enum RecoveryError {
    Read(ReadError),
    UnreadableSnapshot {
        directory: String,
    },
    /// It has another log than when it was summarized.
    Changed {
        directory: String,
    },
    DifferentClusters {
        first: String,
        second: String,
    },
    NoEntries,
}

impl From<ReadError> for RecoveryError {
    fn from(error: ReadError) -> RecoveryError {
        RecoveryError::Read(error)
    }
}

/// The result of applying the whole log of one directory.
pub(super) struct Recovery {
    former_name: String,
    machine: Machine,
    last: Base,
    outline: Outline,
}

impl Recovery {
    pub(super) fn load(source: &Survivor) -> Result<Recovery, RecoveryError> {
        let disk = Contents::of_stopped_node(&*source.folder)?.disk;
        source.check_unchanged(disk.log())?;
        let outline = Outline::of(&disk);
        let machine = Machine::after_all_entries(disk)
            .map_err(|Unreadable| RecoveryError::UnreadableSnapshot { directory: source.name.clone() })?;
        Ok(Recovery { former_name: source.owner.cluster.clone(), machine, last: source.last, outline })
    }

    pub(super) fn keys(&self) -> usize {
        self.machine.keys()
    }

    /// What the directory `other` has that this recovery lacks.
    pub(super) fn left_out_from(&self, other: &Survivor) -> Result<LeftOut, RecoveryError> {
        let log = storage::read_entries(&*other.folder, other.base)?;
        other.check_unchanged(&log)?;
        Ok(LeftOut::find(&log, &other.lineage, &self.outline))
    }

    /// Founds a cluster of these voters. `id` must be random.
    pub(super) fn into_cluster(mut self, id: ClusterId, voters: NodeSet) -> NewCluster {
        self.machine.apply(&id.proposal().for_store(true));
        let members = Members { voters, ..Members::default() };
        NewCluster { name: id.recovered_name(&self.former_name), id, last: self.last, members, machine: self.machine }
    }
}

/// What all nodes of a recovered cluster start from.
pub(super) struct NewCluster {
    pub name: String,
    id: ClusterId,
    last: Base,
    members: Members,
    machine: Machine,
}

impl NewCluster {
    /// Fills an empty directory for one of the voters.
    pub(super) fn write(&self, node: NodeId, folder: Arc<dyn Folder>) -> io::Result<()> {
        // Like a node that has joined, it gets the members from its snapshot. Their numbers may therefore have gaps,
        // and it starts with or without `--join`.
        let owner = Identity { node, cluster: self.name.clone(), founders: 0 };
        let facts = Facts { cluster_id: Some(self.id), ..Facts::default() };
        storage::create_with_snapshot(folder, owner, facts, self.last, self.members, &self.machine)
    }
}
