//! What a replica tells those who ask about it. None of this needs a majority, so it also works while the cluster is
//! down.

use std::time::{Duration, Instant};

use super::Replica;
use crate::addons::server::identity::ClusterId;
use crate::addons::server::status::MembersReport;
use crate::addons::server::watch::Watch;
use crate::types::{LogIndex, NodeId, NodeSet};

/// Which histogram counts a request.
#[derive(Clone, Copy)]
pub(crate) enum RequestKind {
    Read,
    Write,
}

impl Replica {
    pub(crate) fn cluster_id(&self) -> Option<ClusterId> {
        self.facts.cluster_id
    }

    pub(crate) fn knows_leader(&self) -> bool {
        self.status.leader(&self.core).is_some()
    }

    /// The commit index, and the members as of that entry.
    pub(crate) fn committed(&self) -> (LogIndex, NodeSet) {
        (self.core.commit(), self.core.committed_members().all())
    }

    /// Takes what [`Replica::committed`] has returned at the peer `from`. Raft never sees it: it can only change what
    /// this node says about itself.
    pub(crate) fn on_members_report(&mut self, from: NodeId, commit: LogIndex, members: NodeSet) {
        // A node that has joined knows no members until its log names some.
        if !members.is_empty() {
            self.status.add_report(MembersReport { from, commit, members });
        }
    }

    pub(crate) fn status(&self) -> serde_json::Value {
        let mut status = self.status.json(&self.core, &self.machine);
        status["cluster_id"] = self.facts.cluster_id.map(|id| id.to_string()).into();
        status
    }

    pub(crate) fn metrics(&self, now: Instant) -> String {
        self.status.metrics(&self.core, &self.machine, &self.backlog, self.running_until(now))
    }

    /// Records how long a client waited for its response.
    pub(crate) fn count_request(&mut self, kind: RequestKind, took: Duration) {
        match kind {
            RequestKind::Read => self.status.reads.add(took),
            RequestKind::Write => self.status.writes.add(took),
        }
    }

    /// Why the node cannot serve clients, if it can tell without asking the others.
    pub(crate) fn obstacle(&self, now: Instant) -> Option<String> {
        self.status.obstacle(&self.core, &self.backlog, self.running_until(now))
    }

    /// Like [`Replica::obstacle`], but also reports a missing leader, which a request would simply wait for.
    pub(crate) fn why_unhealthy(&self, now: Instant) -> Option<String> {
        if let Some(obstacle) = self.obstacle(now) {
            return Some(obstacle);
        }
        (!self.knows_leader()).then(|| format!("{} knows no leader", self.id))
    }

    /// The state of the node and its steps after this time. It records steps only while somebody keeps asking.
    pub(crate) fn watch(&mut self, after: u64, now: Instant) -> serde_json::Value {
        let watch = self.watch.get_or_insert_with(|| Watch::new(self.id, now));
        watch.report(&self.core, &self.machine, after, now)
    }
}
