//! Log compaction (paper, §7): each node replaces applied entries with a snapshot. If a follower needs entries that the
//! leader no longer has, the leader sends its snapshot.
//!
//! A snapshot is sent in parts, each with its offset (Figure 13). Each answer says how many bytes the follower has, so
//! the leader continues from there, whatever was lost.

use std::sync::Arc;

use crate::protocol::After;
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::membership::MembershipLog;
use crate::raft::progress::ProgressState;
use crate::raft::state::IncomingSnapshot;
use crate::raft::{AppendResult, Config, InstallSnapshot, Message, Note, Out, Raft, Snapshot, StateMachine, Write};
use crate::types::{LogIndex, NodeId};

impl IncomingSnapshot {
    /// The last entry in the snapshot.
    pub(super) fn index(&self) -> LogIndex {
        self.base.index
    }

    /// How many bytes have arrived.
    pub(super) fn received(&self) -> u64 {
        self.data.len() as u64
    }

    /// The size of the whole snapshot, in bytes.
    pub(super) fn total(&self) -> u64 {
        self.total
    }
}

impl Raft {
    /// The last entry in the latest snapshot; zero if there is none.
    pub(super) fn snapshot_index(&self) -> LogIndex {
        self.snapshot.as_ref().map_or(LogIndex::ZERO, |snapshot| snapshot.index)
    }

    /// Whether the latest snapshot already contains all applied entries.
    pub(super) fn is_compacted(&self) -> bool {
        self.applied <= self.snapshot_index()
    }

    /// Takes a snapshot if `snapshot_every` entries were applied since the last one.
    pub(super) fn compact_if_due(&mut self, config: &Config, out: Out<'_>) {
        if config.snapshot_every > 0 && self.applied.0 - self.snapshot_index().0 >= config.snapshot_every {
            self.compact(config, out);
        }
    }

    /// Takes a snapshot of all applied entries and removes them from the log, except the last `snapshot_keep`.
    pub(super) fn compact(&mut self, config: &Config, out: Out<'_>) {
        if self.is_compacted() {
            return;
        }
        let Some(end) = self.log.base_at(self.applied) else { return };
        fired!(out, Snapshot);
        let members = self.membership.at(self.applied).1;
        let snapshot = Arc::new(Snapshot::new(end, members, self.state_machine.encode()));
        self.compact_to(snapshot, config.snapshot_keep, out);
    }

    /// Removes the entries of a new snapshot from the log, except the last `keep`.
    pub(super) fn compact_to(&mut self, snapshot: Arc<Snapshot>, keep: u64, out: Out<'_>) {
        let base = LogIndex(snapshot.index.0.saturating_sub(keep)).max(self.log.base().index);
        self.log.compact(base);
        self.membership.compact(base);
        self.snapshot = Some(snapshot.clone());
        out.note(Note::Compacted { index: snapshot.index, base, bytes: snapshot.data.len() as u64 });
        self.persist(Write::Compact { snapshot, base }, out);
    }

    /// Sends the latest snapshot to a follower that needs compacted entries.
    pub(super) fn start_sending_snapshot(&mut self, config: &Config, to: NodeId, out: Out<'_>) {
        let Some(snapshot) = self.snapshot.clone() else { return };
        let Some(peer) = self.as_leader().and_then(|leader| leader.progress.get_mut(to.index())) else { return };
        let index = snapshot.index;
        peer.state = ProgressState::Snapshot { snapshot, offset: 0, sent: false };
        out.note(Note::SnapshotSent { to, index });
        self.send_snapshot_part(config, to, out);
    }

    /// Sends the next part of the snapshot.
    pub(super) fn send_snapshot_part(&mut self, config: &Config, to: NodeId, out: Out<'_>) {
        fired!(out, Snapshot);
        let term = self.term;
        let Some(leader) = self.as_leader() else { return };
        let round = leader.round;
        let Some(peer) = leader.progress.get_mut(to.index()) else { return };
        let ProgressState::Snapshot { snapshot, offset, sent } = &mut peer.state else { return };
        *sent = true;
        let clamp = |at: u64| usize::try_from(at).unwrap_or(usize::MAX).min(snapshot.data.len());
        let range = clamp(*offset)..clamp(offset.saturating_add(config.chunk.max(1)));
        let message = InstallSnapshot {
            term,
            round,
            base: snapshot.base(),
            members: snapshot.members,
            total: snapshot.data.len() as u64,
            offset: *offset,
            part: snapshot.data[range].into(),
        };
        self.send_as_leader(config, to, Message::InstallSnapshot(Box::new(message)), out);
    }

    /// A follower has the first `received` bytes of the snapshot up to `index`: sends it the next part.
    pub(super) fn handle_snapshot_reply(
        &mut self,
        config: &Config,
        from: NodeId,
        index: LogIndex,
        received: u64,
        out: Out<'_>,
    ) {
        let Some(peer) = self.as_leader().and_then(|leader| leader.progress.get_mut(from.index())) else { return };
        let ProgressState::Snapshot { snapshot, offset, .. } = &mut peer.state else { return };
        let is_duplicate = received == *offset;
        if snapshot.index != index || is_duplicate || received > snapshot.data.len() as u64 {
            return;
        }
        *offset = received;
        self.send_snapshot_part(config, from, out);
    }

    /// Receives a part of the leader's snapshot, and installs the snapshot once it is complete. `new_term`: this node
    /// has just adopted the leader's term and must persist it.
    pub(super) fn handle_install_snapshot(
        &mut self,
        config: &Config,
        from: NodeId,
        message: &InstallSnapshot,
        new_term: bool,
        out: Out<'_>,
    ) {
        fired!(out, Snapshot);
        let index = message.base.index;
        let follows = self.follow_leader(config, from, message.term, out);
        let is_newer = index > self.commit || config.has_bug(RaftBug::SnapshotOverwritesNewer);
        if follows && is_newer && self.receive_part(from, message, out) {
            return self.install_snapshot(config, from, message, new_term, out);
        }
        if new_term {
            self.persist_term_and_vote(config, out);
        }
        let term = self.term;
        let round = message.round;
        if follows && !is_newer {
            // This node already has all entries of the snapshot.
            let result = AppendResult::Matched(self.commit);
            return self.reply_to_append(from, round, result, self.flush_of_entry(config, self.commit), out);
        }
        let incoming = self.incoming_snapshot.as_ref().filter(|incoming| follows && incoming.base == message.base);
        let received = incoming.map_or(0, IncomingSnapshot::received);
        let reply = Message::InstallSnapshotReply { term, round, index, received };
        out.send_after(from, reply, self.flush_of_term(config));
    }

    /// Appends a part to the data received so far. Returns whether the snapshot is now complete.
    fn receive_part(&mut self, from: NodeId, message: &InstallSnapshot, out: Out<'_>) -> bool {
        let base = message.base;
        let total = message.total;
        let empty = || IncomingSnapshot { base, total, data: Vec::new() };
        let incoming = self.incoming_snapshot.get_or_insert_with(empty);
        if (incoming.base, incoming.total) != (base, total) {
            *incoming = empty();
        }
        if incoming.received() == message.offset {
            incoming.data.extend_from_slice(&message.part);
            if incoming.received() < total {
                out.note(Note::SnapshotPartReceived { from, received: incoming.received(), total });
            }
        }
        incoming.received() == total
    }

    /// Replaces the node's state with the received snapshot. Log entries after the snapshot stay if they match it (§7).
    fn install_snapshot(
        &mut self,
        config: &Config,
        from: NodeId,
        message: &InstallSnapshot,
        new_term: bool,
        out: Out<'_>,
    ) {
        let index = message.base.index;
        let round = message.round;
        let data: Arc<[u8]> = self.incoming_snapshot.take().map(|incoming| incoming.data.into()).unwrap_or_default();
        let decoded = if self.is_hosted { Some(StateMachine::default()) } else { StateMachine::decode(&data) };
        let Some(state_machine) = decoded else {
            if new_term {
                self.persist_term_and_vote(config, out);
            }
            out.note(Note::InvalidMessage { from, what: "sends an unreadable snapshot" });
            let reply = Message::InstallSnapshotReply { term: self.term, round, index, received: 0 };
            return out.send_after(from, reply, self.flush_of_term(config));
        };
        let overwrites = config.has_bug(RaftBug::SnapshotOverwritesNewer);
        let keeps_suffix = self.log.digest_at(index) == Some(message.base.digest) && !overwrites;
        let snapshot = Arc::new(Snapshot::new(message.base, message.members, data));
        self.log.install(message.base);
        if overwrites {
            self.log.replace_after(index, &[]);
        }
        let former = self.members().all();
        if keeps_suffix {
            self.membership.compact(index);
        } else {
            self.membership = MembershipLog::new(index, message.members);
            // Until the snapshot is written, the disk may hold other entries after `commit`.
            self.flushed = self.flushed.min(self.commit);
        }
        self.remember_untold(former);
        self.state_machine = state_machine;
        self.commit = index;
        self.applied = index;
        self.snapshot = Some(snapshot.clone());
        out.note(Note::SnapshotInstalled { index, from, kept: keeps_suffix });
        self.persist(Write::Install { term: new_term.then_some(self.term), snapshot }, out);
        if new_term {
            self.writes.term_and_vote = self.writes.started;
        }
        if overwrites {
            self.persist(Write::Entries { term: None, after: index, entries: Arc::new([]) }, out);
        }
        self.reply_to_append(from, round, AppendResult::Matched(index), After::Everything, out);
        self.answer_follower_reads(out);
        self.reset_election_timer(config, out);
    }
}
