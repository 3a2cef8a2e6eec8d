//! What must hold even after an operator's mistake. The committed log can then have several branches, so this checker
//! keeps a tree of them, and judges each node by the branch that it is on.

use std::collections::BTreeMap;

use super::checker::require;
use super::{Checked, NODES};
use crate::addons::server::identity::ClusterId;
use crate::addons::server::{ClientResult, Goal, is_client_write};
use crate::kv::Command;
use crate::raft::{Entry, Hosted, Log, Members};
use crate::types::{LogIndex, NodeId, NodeSet};

/// The digest of a log up to some entry. It identifies that entry across all branches.
pub(super) type Digest = u64;

struct Committed {
    entry: Entry,
    previous: Digest,
    /// The number of founders of the cluster that committed it.
    founders: u8,
}

/// How far a node has committed, as of its last event.
#[derive(Clone, Copy, Default)]
struct Position {
    digest: Digest,
    /// Zero for a node that has joined.
    founders: u8,
}

#[derive(Default)]
pub(super) struct Histories {
    committed: BTreeMap<Digest, Committed>,
    /// The nodes that have had each entry on disk at some time. The operator may have taken it away since.
    stored_by: BTreeMap<Digest, NodeSet>,
    positions: [Position; NODES as usize],
}

fn is_cluster_id(entry: &Entry) -> bool {
    entry.request().is_some_and(|request| ClusterId::proposed_by(request).is_some())
}

impl Histories {
    pub(super) fn stored(&mut self, id: NodeId, log: &Log) {
        for index in (log.base().index.0..=log.last_index().0).rev() {
            let digest = log.digest_at(LogIndex(index)).unwrap();
            let is_new = self.stored_by.entry(digest).or_default().insert(id);
            if !is_new {
                break;
            }
        }
    }

    /// Adds what the node has committed. If that is new, a majority must have stored this very log.
    pub(super) fn observe(&mut self, id: NodeId, core: &Hosted) -> Checked {
        let log = core.log();
        let commit = core.commit();
        let digest = log.digest_at(commit).unwrap();
        let founders = core.config.nodes;
        self.positions[id.index()] = Position { digest, founders };
        if commit == LogIndex::ZERO || self.committed.contains_key(&digest) {
            return Ok(());
        }

        let mut index = commit;
        while let Some(entry) = log.get(index) {
            let digest = log.digest_at(index).unwrap();
            if self.committed.contains_key(&digest) {
                break;
            }
            index = index.prev();
            let previous = log.digest_at(index).unwrap();
            self.committed.insert(digest, Committed { entry: entry.clone(), previous, founders });
        }

        // `init` writes the first entry for all founders, whether or not their directories are ever used.
        if commit == LogIndex(1) && log.get(commit).is_some_and(is_cluster_id) {
            return Ok(());
        }
        let voters = core.members().voters;
        let replicas = self.stored_by.get(&digest).copied().unwrap_or_default().and(voters);
        require(2 * replicas.len() > voters.len(), || {
            format!("{id} commits a log up to {commit} that only [{replicas}] of {voters} have stored")
        })
    }

    /// The clients' writes in `log` or its snapshot that some node has committed, the latest first.
    pub(super) fn committed_writes(&self, log: &Log) -> impl Iterator<Item = Digest> {
        let indexes = (log.base().index.0..=log.last_index().0).rev().map(LogIndex);
        let last = indexes.filter_map(|index| log.digest_at(index)).find(|digest| self.committed.contains_key(digest));
        let digests = std::iter::successors(last, |digest| Some(self.committed.get(digest)?.previous));
        digests.filter(|digest| self.committed.get(digest).is_some_and(|committed| is_client_write(&committed.entry)))
    }

    /// The entries that the node has committed, the latest first.
    fn branch(&self, id: NodeId) -> impl Iterator<Item = &Committed> {
        let last = self.committed.get(&self.positions[id.index()].digest);
        std::iter::successors(last, |committed| self.committed.get(&committed.previous))
    }

    /// Checks the response that a node has just given to a client.
    pub(super) fn check_answer(&self, id: NodeId, command: &Command, answer: &ClientResult) -> Checked {
        let Ok(value) = answer else { return Ok(()) };
        let expected = match (command, value) {
            (Command::Get { key }, Some(value)) => &Command::Put { key: key.clone(), value: value.clone() },
            _ => command,
        };
        let mut requests = self.branch(id).filter_map(|committed| committed.entry.request());
        require(requests.any(|request| request.command == *expected), || {
            format!("{id} answers ok to `{command}`, but its committed log lacks `{expected}`")
        })
    }

    /// Checks a goal that a node has just reported as reached.
    pub(super) fn check_reached(&self, id: NodeId, goal: Goal) -> Checked {
        let members = self.committed_members(id);
        let is_true = match goal {
            Goal::Voter(node) | Goal::Leader(node) => members.voters.contains(node),
            Goal::Learner(node) => members.learners.contains(node),
            Goal::Removed(node) => !members.all().contains(node),
        };
        require(is_true, || format!("{id} answers ok to {goal:?}, but the committed members are {members}"))
    }

    fn committed_members(&self, id: NodeId) -> Members {
        if let Some(members) = self.branch(id).find_map(|committed| committed.entry.members()) {
            return *members;
        }
        // Clusters of different sizes begin with the same no-op, so the entries are asked only if the node can't tell.
        let own_founders = self.positions[id.index()].founders;
        let recorded_founders = self.branch(id).map(|committed| committed.founders);
        let mut founders = std::iter::once(own_founders).chain(recorded_founders);
        Members::first(founders.find(|count| *count > 0).unwrap_or(0))
    }
}
