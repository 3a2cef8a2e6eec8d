//! A Raft node as the page shows it.

use crate::kv::{Command, Read, ShownKeys};
use crate::protocol::listed;
use crate::protocol::view::{Fact, NodeView, Peer, Retry, RoleMark, Slot, SlotKind, SnapshotView, Tally, Window};
use crate::raft::bugs::RaftBug;
use crate::raft::progress::{Progress, ProgressState};
use crate::raft::state::{Candidate, Leader, Role};
use crate::raft::{Config, Content, Entry, Raft};
use crate::types::{ClientId, LogIndex, NodeId, NodeSet};

impl Raft {
    /// Everything that the page shows, with the part of the log that is in `window`.
    pub(in crate::raft) fn node_view(&self, config: &Config, window: Window, keys: ShownKeys<'_>) -> NodeView {
        let (role, mark) = self.role_name();
        let members = self.members();
        let tally = match self.role {
            Role::Candidate(Candidate { granted, refused, .. }) => {
                let needed = config.quorum_size(members.voters);
                Some(Tally { voters: members.electorate(), granted, refused, needed })
            }
            _ => None,
        };
        let snapshot = self.snapshot.as_ref().map(|snapshot| SnapshotView {
            slot: snapshot.index.0,
            epoch: snapshot.term.into(),
            bytes: snapshot.data.len() as u64,
        });
        NodeView {
            role,
            mark,
            epoch: Some(self.term.into()),
            vote: self.vote,
            leader: self.leader(),
            tally,
            slots: self.slots(window),
            first_slot: self.log.base().index.0 + 1,
            last_slot: self.log.last_index().0,
            committed: self.commit.0,
            applied: self.applied.0,
            durable: Some(self.flushed.0),
            snapshot,
            quorums: members.quorums().collect(),
            learners: members.learners.or(members.demoted),
            peers: self.peer_views(),
            store: Some(self.state_machine.store.texts(keys)),
            facts: self.facts(config),
        }
    }

    /// The entries from `from` on that repeat the request of an earlier one among them.
    pub(in crate::raft) fn retries_from(&self, from: u64) -> Vec<Retry> {
        // Each request with its first index, and whether one of its entries has left it in the client's session.
        let mut seen: Vec<((ClientId, u64), u64, bool)> = Vec::new();
        let mut retries = Vec::new();
        for slot in from.max(self.log.base().index.0 + 1)..=self.log.last_index().0 {
            let Some(Entry { term, content: Content::Command { request, session }, .. }) = self.log.get(LogIndex(slot))
            else {
                continue;
            };
            let Some(origin) = request.origin else { continue };
            let has_session = session.is_some();
            if let Some((_, first, is_known)) = seen.iter_mut().find(|(other, _, _)| *other == origin) {
                retries.push(Retry { slot, epoch: term.0, first: *first, is_skipped: has_session && *is_known });
                *is_known |= has_session;
            } else {
                seen.push((origin, slot, has_session));
            }
        }
        retries
    }

    fn role_name(&self) -> (&'static str, RoleMark) {
        let members = self.members();
        match self.role {
            Role::Leader(_) => ("leader", RoleMark::Crown),
            Role::Candidate(Candidate { pre: true, .. }) => ("pre-candidate", RoleMark::Seeking),
            Role::Candidate(_) => ("candidate", RoleMark::Seeking),
            Role::Follower { .. } if !members.all().contains(self.id) => ("outsider", RoleMark::Absent),
            Role::Follower { .. } if !members.electorate().contains(self.id) => ("learner", RoleMark::Passive),
            Role::Follower { .. } => ("follower", RoleMark::Plain),
        }
    }

    fn facts(&self, config: &Config) -> Vec<Fact> {
        let mut facts = vec![
            Fact::new("currentTerm", self.term),
            Fact::new("votedFor", self.vote.map_or("none".to_string(), |id| id.to_string())),
            Fact::new("last entry", format!("{} (term {})", self.log.last_index(), self.log.last_term())),
            Fact::new("commitIndex", self.commit),
            Fact::new("lastApplied", self.applied),
            Fact::new("members", self.members()),
        ];
        if config.has_bug(RaftBug::HalfQuorum) {
            let size = |voters: NodeSet| format!("{} of {}", config.quorum_size(voters), voters.len());
            facts.push(Fact::new("quorum", listed(self.members().quorums().map(size))));
        }
        if let Some(snapshot) = &self.snapshot {
            let index = snapshot.index;
            let term = snapshot.term;
            let bytes = snapshot.data.len();
            facts.push(Fact::new("snapshot", format!("up to {index} (term {term}), {bytes} bytes")));
        }
        if let Some(incoming) = &self.incoming_snapshot {
            let index = incoming.index();
            let received = incoming.received();
            let total = incoming.total();
            facts.push(Fact::new("snapshot on its way", format!("up to {index}, {received} of {total} bytes")));
        }
        if self.flushed < self.log.last_index() {
            facts.push(Fact::new("on disk", self.flushed));
        }
        if !self.follower_reads.is_empty() {
            facts.push(Fact::new("reads that wait", self.follower_reads.len()));
        }
        facts.push(Fact::new("sessions", self.state_machine.open_sessions()));
        if let Role::Leader(leader) = &self.role {
            facts.extend(leader.facts(config));
        }
        facts
    }

    /// The entries in `window`, as far as the log has them.
    fn slots(&self, window: Window) -> Vec<Slot> {
        let first = window.from.max(self.log.base().index.0 + 1);
        let indexes = first..window.from.saturating_add(window.count);
        let entries = indexes.map_while(|index| self.log.get(LogIndex(index)).map(|entry| (index, entry)));
        entries.map(|(index, entry)| entry.slot(index, entry.text())).collect()
    }

    fn peer_views(&self) -> Vec<Peer> {
        let Role::Leader(leader) = &self.role else { return Vec::new() };
        let view = |node: NodeId| leader.progress.get(node.index()).map(|peer| peer.view(node));
        self.replication_targets().filter_map(view).collect()
    }
}

impl Progress {
    fn view(&self, node: NodeId) -> Peer {
        let (in_flight, bytes, snapshot) = match &self.state {
            ProgressState::Probe { waiting } => {
                (u64::from(waiting.is_some()), waiting.map_or(0, |sent| sent.bytes), None)
            }
            ProgressState::Replicate(window) => (window.len() as u64, window.bytes(), None),
            ProgressState::Snapshot { snapshot, offset, .. } => (1, 0, Some((*offset, snapshot.data.len() as u64))),
        };
        let next = self.next.0;
        let matched = self.matched.0;
        let state = self.state_name();
        Peer { node, next, matched, state, in_flight, bytes, snapshot }
    }
}

impl Leader {
    /// What only a leader knows.
    fn facts(&self, config: &Config) -> Vec<Fact> {
        let mut facts = vec![Fact::new("uncommitted bytes", self.uncommitted_bytes())];
        if let Some(transfer) = self.transfer {
            facts.push(Fact::new("hands over to", transfer.target));
            facts.push(Fact::new("requests held", self.held.len()));
        }
        if config.reads == Read::Lease {
            facts.push(Fact::new("lease", if self.has_lease() { "held" } else { "none" }));
        }
        if !self.reads.is_empty() {
            facts.push(Fact::new("reads that wait", self.reads.len()));
        }
        facts
    }
}

impl Entry {
    /// The entry at `index` as the page shows it, with this text.
    pub(crate) fn slot(&self, index: u64, text: String) -> Slot {
        let kind = match &self.content {
            Content::Members(_) => SlotKind::Members,
            Content::Command { request, .. } if request.command == Command::Noop => SlotKind::Empty,
            Content::Command { .. } => SlotKind::Command,
        };
        // Includes the client: two clients may send the same command.
        let digest = format!("{:016x}", self.digest());
        Slot { index, epoch: self.term.into(), kind, text, digest, committed: false }
    }
}
