//! A Raft node as the page shows it.

use crate::kv::{Command, Read, ShownKeys};
use crate::protocol::listed;
use crate::protocol::view::{
    Fact, NodeView, Peer, Retry, RoleMark, Slot, SlotKind, SnapshotProgress, SnapshotView, Tally, Window, phrase,
};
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

    pub(in crate::raft) fn incoming_snapshot_view(&self) -> Option<SnapshotProgress> {
        let incoming = self.incoming_snapshot.as_ref()?;
        Some(SnapshotProgress { slot: incoming.index().0, received: incoming.received(), total: incoming.total() })
    }

    /// The entries from `from` on that repeat the request of an earlier one among them.
    pub(in crate::raft) fn retries_from(&self, from: u64) -> Vec<Retry> {
        struct FirstEntry {
            origin: (ClientId, u64),
            slot: u64,
            /// Whether this entry or a retry has left the request in the client's session.
            is_in_session: bool,
        }
        let mut seen: Vec<FirstEntry> = Vec::new();
        let mut retries = Vec::new();
        for slot in from.max(self.log.base().index.0 + 1)..=self.log.last_index().0 {
            let Some(Entry { term, content: Content::Command { request, session }, .. }) = self.log.get(LogIndex(slot))
            else {
                continue;
            };
            let Some(origin) = request.origin else { continue };
            let has_session = session.is_some();
            if let Some(first) = seen.iter_mut().find(|first| first.origin == origin) {
                let is_skipped = has_session && first.is_in_session;
                retries.push(Retry { slot, epoch: term.0, first: first.slot, is_skipped });
                first.is_in_session |= has_session;
            } else {
                seen.push(FirstEntry { origin, slot, is_in_session: has_session });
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
            Fact::new("votedFor", self.vote.map_or(phrase::NONE.text.to_string(), |id| id.to_string())),
            Fact::new("last entry", phrase::ENTRY_WITH_TERM.write(&[&self.log.last_index(), &self.log.last_term()])),
            Fact::new("commitIndex", self.commit),
            Fact::new("lastApplied", self.applied),
            Fact::new("members", self.members()),
        ];
        if config.has_bug(RaftBug::HalfQuorum) {
            let size = |voters: NodeSet| phrase::SHARE.write(&[&config.quorum_size(voters), &voters.len()]);
            facts.push(Fact::new("quorum", listed(self.members().quorums().map(size))));
        }
        if let Some(snapshot) = &self.snapshot {
            let index = snapshot.index;
            let term = snapshot.term;
            let bytes = snapshot.data.len();
            facts.push(Fact::new("snapshot", phrase::OWN_SNAPSHOT.write(&[&index, &term, &bytes])));
        }
        if let Some(incoming) = &self.incoming_snapshot {
            let index = incoming.index();
            let received = incoming.received();
            let total = incoming.total();
            facts.push(Fact::new("snapshot on its way", phrase::INCOMING_SNAPSHOT.write(&[&index, &received, &total])));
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
        let idle = Peer {
            node,
            next: self.next.0,
            matched: self.matched.0,
            state: self.state_name(),
            in_flight: 0,
            bytes: 0,
            snapshot: None,
        };
        match &self.state {
            ProgressState::Probe { waiting: None } => idle,
            ProgressState::Probe { waiting: Some(sent) } => Peer { in_flight: 1, bytes: sent.bytes, ..idle },
            ProgressState::Replicate(window) => Peer { in_flight: window.len() as u64, bytes: window.bytes(), ..idle },
            ProgressState::Snapshot { snapshot, offset, .. } => {
                Peer { in_flight: 1, snapshot: Some((*offset, snapshot.data.len() as u64)), ..idle }
            }
        }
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
            facts.push(Fact::new("lease", if self.has_lease() { phrase::HELD.text } else { phrase::NONE.text }));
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

#[cfg(test)]
mod tests {
    use crate::protocol::view::LabelContent;
    use crate::raft::Members;
    use crate::types::{NodeId, NodeSet};

    #[test]
    fn the_text_of_a_configuration_entry_is_read_back_whole() {
        let nodes = |numbers: &[u8]| numbers.iter().copied().map(NodeId).collect::<NodeSet>();
        let voters = nodes(&[1, 2, 4]);
        for old_voters in [NodeSet::EMPTY, nodes(&[1, 2, 3])] {
            for learners in [NodeSet::EMPTY, nodes(&[5]), nodes(&[5, 6])] {
                let members = Members { voters, outgoing: old_voters, learners, ..Members::default() };
                let text = format!("members {members}");
                assert_eq!(LabelContent::read(&text), Some(LabelContent::Members { old_voters, voters, learners }));
            }
        }
    }
}
