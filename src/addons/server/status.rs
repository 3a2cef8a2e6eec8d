//! What a node says about itself: to its terminal, as JSON, and to Prometheus.
//!
//! The terminal gets only changes of leader and members, so that a quiet cluster prints nothing. If a request fails,
//! the same facts give the reason in its answer.

use std::time::Instant;

use serde_json::{Value, json};

use super::backlog::Backlog;
use super::identity::Identity;
use super::machine::Machine;
use super::metrics::{Histogram, Metrics};
use super::remedies::{ADD_NODE, advise};
use super::watch::node_view;
use crate::raft::{Hosted, Members};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// The committed members according to a peer.
#[derive(Clone, Copy)]
pub(super) struct MembersReport {
    pub from: NodeId,
    pub commit: LogIndex,
    pub members: NodeSet,
}

pub(super) struct Status {
    pub identity: Identity,
    /// A leader that is no longer heard. The core of a node that does not vote would name it for ever.
    pub silent: Option<NodeId>,
    /// The peers whose last frame was from another cluster.
    pub foreign: NodeSet,
    pub syncs: Histogram,
    pub reads: Histogram,
    pub writes: Histogram,
    leader_changes: u64,
    /// The leader and the members as of the last call of [`Status::take_notices`].
    reported_leader: Option<(NodeId, Term)>,
    reported_members: Option<Members>,
    has_reported_removal: bool,
    /// The report with the highest commit index.
    latest_report: Option<MembersReport>,
}

impl Status {
    pub(super) fn new(identity: Identity) -> Status {
        Status {
            identity,
            silent: None,
            foreign: NodeSet::EMPTY,
            syncs: Histogram::default(),
            reads: Histogram::default(),
            writes: Histogram::default(),
            leader_changes: 0,
            reported_leader: None,
            reported_members: None,
            has_reported_removal: false,
            latest_report: None,
        }
    }

    /// The leader that the core knows, unless it has gone silent.
    pub(super) fn leader(&self, core: &Hosted) -> Option<NodeId> {
        core.leader().filter(|leader| self.silent != Some(*leader))
    }

    pub(super) fn add_report(&mut self, report: MembersReport) {
        if self.latest_report.is_none_or(|latest| latest.commit < report.commit) {
            self.latest_report = Some(report);
        }
    }

    /// Says that this node was removed, if a peer that is further ahead reports so and its own log doesn't show it.
    fn missed_removal(&self, core: &Hosted) -> Option<String> {
        let id = self.identity.node;
        let MembersReport { from, commit, members } = self.latest_report?;
        let is_news = commit > core.commit().max(core.members_index());
        let seems_member = core.members().all().contains(id);
        // A leader that sends its log here has added this node again, or is about to tell it of the removal.
        let is_left_out = !members.contains(id) && self.leader(core).is_none();
        (is_news && seems_member && is_left_out)
            .then(|| format!("{id} was removed from the cluster, whose members are {members} according to {from}"))
    }

    /// Returns a line for the terminal for each change of leader or committed membership since the last call.
    pub(super) fn take_notices(&mut self, core: &Hosted) -> Vec<String> {
        let id = self.identity.node;
        let mut notices = Vec::new();

        let leader = self.leader(core).map(|leader| (leader, core.term()));
        if leader != self.reported_leader {
            self.reported_leader = leader;
            if leader.is_some() {
                self.leader_changes += 1;
            }
            notices.push(match leader {
                Some((leader, term)) if leader == id => format!("{id} leads term {term}"),
                Some((leader, term)) => format!("{id} follows {leader} in term {term}"),
                None => format!("{id} knows no leader"),
            });
        }

        // The membership that the node starts with isn't a change, so the first call only records it.
        let members = core.committed_members();
        if self.reported_members.is_some_and(|reported| reported != members) {
            notices.push(format!("{id} has committed the members {members}"));
        }
        self.reported_members = Some(members);

        let removal = self.missed_removal(core);
        let was_reported = std::mem::replace(&mut self.has_reported_removal, removal.is_some());
        if !was_reported && let Some(removal) = removal {
            // Adding it again as it is would overwrite its log, which after a fork has writes that no member has.
            notices.push(advise(format!("{removal}, so stop it unless you want to add it again"), ADD_NODE));
        }
        notices
    }

    pub(super) fn json(&self, core: &Hosted, machine: &Machine) -> Value {
        let view = node_view(core);
        let members = core.members();
        json!({
            "ok": true, "id": self.identity.node, "cluster": self.identity.cluster, "role": view.role,
            "term": core.term(), "leader": self.leader(core), "voters": members.voters, "learners": members.learners,
            "commit_index": core.commit(), "last_index": view.last_slot,
            "snapshot_index": view.snapshot.map_or(0, |snapshot| snapshot.slot), "keys": machine.keys(),
            "committed_members": core.committed_members().all(),
        })
    }

    pub(super) fn metrics(&self, core: &Hosted, machine: &Machine, backlog: &Backlog, now: Instant) -> String {
        let id = self.identity.node;
        let snapshot = core.snapshot();
        let leader = self.leader(core);
        let numbers: [(&str, &str, Value); 14] = [
            ("term", "The current term.", core.term().0.into()),
            ("is_leader", "1 if this node leads.", u8::from(leader == Some(id)).into()),
            ("has_leader", "1 if this node knows a leader.", u8::from(leader.is_some()).into()),
            ("leader_changes_total", "How often this node has learned of a leader.", self.leader_changes.into()),
            ("voters", "The members that vote.", core.members().voters.len().into()),
            ("last_index", "The last entry of the log.", core.log().last_index().0.into()),
            ("commit_index", "The last entry that is committed and applied.", core.commit().0.into()),
            (
                "snapshot_index",
                "The last entry of the snapshot.",
                snapshot.map_or(0, |snapshot| snapshot.index.0).into(),
            ),
            ("snapshot_bytes", "The size of the snapshot.", snapshot.map_or(0, |snapshot| snapshot.data.len()).into()),
            ("keys", "The keys of the store.", machine.keys().into()),
            ("syncs_total", "Batches of writes that were synced to the disk.", self.syncs.count().into()),
            ("sync_seconds_total", "The time that these batches took.", self.syncs.sum.as_secs_f64().into()),
            ("disk_queue_bytes", "The entries that wait for the disk.", backlog.bytes.into()),
            ("disk_wait_seconds", "How long the oldest write has waited.", backlog.wait(now).as_secs_f64().into()),
        ];
        let mut metrics = Metrics::default();
        for (name, help, value) in numbers {
            metrics.number(name, help, value);
        }
        metrics.describe(
            "follower_lag_entries",
            "gauge",
            "On the leader, the entries that a member has not confirmed.",
        );
        if leader == Some(id) {
            for follower in core.members().all().without(id).iter() {
                let lag = core.log().last_index().0.saturating_sub(core.matched(follower).0);
                metrics.sample(&format!("follower_lag_entries{{follower=\"{follower}\"}}"), lag);
            }
        }
        metrics.histogram("sync_duration_seconds", "The time to write and sync a batch.", &self.syncs);
        metrics.histogram("read_duration_seconds", "The time to answer a client's read.", &self.reads);
        metrics.histogram("write_duration_seconds", "The time to answer a client's write.", &self.writes);
        metrics.text
    }

    /// Why the node cannot serve clients, if it can tell without asking the others.
    pub(super) fn obstacle(&self, core: &Hosted, backlog: &Backlog, now: Instant) -> Option<String> {
        let id = self.identity.node;
        let members = core.members().all();
        let wait = backlog.wait(now);
        let is_blocked_by_disk = wait >= core.config.patience() || backlog.bytes >= core.config.backlog_bytes();
        if is_blocked_by_disk {
            Some(format!("{id} has been waiting for its disk for {wait:.1?}"))
        } else if !self.foreign.is_empty() && self.leader(core).is_none() {
            Some(format!("{id} and {} have data directories from different clusters", self.foreign))
        } else if members.is_empty() {
            Some(format!("{id} is not a member until you add it by sending PUT /v1/members/{id} to another node"))
        } else if !members.contains(id) {
            Some(format!("{id} is not a member of the cluster, whose members are {members}"))
        } else {
            self.missed_removal(core)
        }
    }
}
