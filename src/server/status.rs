//! What a node says about itself: to its terminal, as JSON, and to Prometheus.

use std::time::Duration;

use serde_json::{Value, json};

use super::machine::Machine;
use super::storage::Identity;
use super::watch::node_view;
use crate::raft::{Hosted, Members};
use crate::types::{NodeId, Term};

pub(super) struct Status {
    identity: Identity,
    /// A leader that is no longer heard. The core of a node that does not vote would name it for ever.
    pub silent: Option<NodeId>,
    syncs: u64,
    sync_time: Duration,
    leader_changes: u64,
    /// What the terminal was last told.
    leader: Option<(NodeId, Term)>,
    members: Option<Members>,
}

impl Status {
    pub(super) fn new(identity: Identity) -> Status {
        let sync_time = Duration::ZERO;
        Status { identity, silent: None, syncs: 0, sync_time, leader_changes: 0, leader: None, members: None }
    }

    fn leader(&self, core: &Hosted) -> Option<NodeId> {
        core.leader().filter(|leader| self.silent != Some(*leader))
    }

    pub(super) fn count_sync(&mut self, took: Duration) {
        self.syncs += 1;
        self.sync_time += took;
    }

    pub(super) fn news(&mut self, core: &Hosted) -> Vec<String> {
        let (id, mut news, members) = (self.identity.node, Vec::new(), core.committed_members());
        let leader = self.leader(core).map(|leader| (leader, core.term()));
        if std::mem::replace(&mut self.leader, leader) != leader {
            self.leader_changes += u64::from(leader.is_some());
            news.push(match leader {
                Some((leader, term)) if leader == id => format!("{id} leads term {term}"),
                Some((leader, term)) => format!("{id} follows {leader} in term {term}"),
                None => format!("{id} knows no leader"),
            });
        }
        if self.members.replace(members).is_some_and(|old| old != members) {
            news.push(format!("{id} has committed the members {members}"));
        }
        news
    }

    pub(super) fn json(&self, core: &Hosted, machine: &Machine) -> Value {
        let (view, members) = (node_view(core), core.members());
        json!({
            "ok": true, "id": self.identity.node, "cluster": self.identity.cluster, "role": view.role,
            "term": core.term(), "leader": self.leader(core), "voters": members.voters, "learners": members.learners,
            "commit_index": core.commit(), "last_index": view.last_slot,
            "snapshot_index": view.snapshot.map_or(0, |snapshot| snapshot.slot), "keys": machine.keys,
        })
    }

    /// In the text format of Prometheus.
    pub(super) fn metrics(&self, core: &Hosted, machine: &Machine) -> String {
        let (snapshot, leader) = (core.snapshot(), self.leader(core));
        let metrics: [(&str, &str, Value); 12] = [
            ("term", "The current term.", core.term().0.into()),
            ("is_leader", "1 if this node leads.", u8::from(leader == Some(self.identity.node)).into()),
            ("has_leader", "1 if this node knows a leader.", u8::from(leader.is_some()).into()),
            ("leader_changes_total", "How often this node has learned of a leader.", self.leader_changes.into()),
            ("voters", "The members that vote.", core.members().voters.len().into()),
            ("last_index", "The last entry of the log.", core.log().last_index().0.into()),
            ("commit_index", "The last entry that is committed and applied.", core.commit().0.into()),
            ("snapshot_index", "The last entry of the snapshot.", snapshot.map_or(0, |it| it.index.0).into()),
            ("snapshot_bytes", "The size of the snapshot.", snapshot.map_or(0, |it| it.data.len()).into()),
            ("keys", "The keys of the store.", machine.keys.into()),
            ("syncs_total", "Batches of writes that were synced to the disk.", self.syncs.into()),
            ("sync_seconds_total", "The time that these batches took.", self.sync_time.as_secs_f64().into()),
        ];
        let lines = metrics.map(|(name, help, value)| {
            let kind = if name.ends_with("_total") { "counter" } else { "gauge" };
            format!("# HELP raft_{name} {help}\n# TYPE raft_{name} {kind}\nraft_{name} {value}\n")
        });
        lines.concat()
    }
}
