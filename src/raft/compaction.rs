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
use crate::raft::progress::{ProgressState, is_too_large_to_repeat};
use crate::raft::state::{IncomingSnapshot, Role};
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

    /// Whether `part` belongs to this snapshot. It may come from any leader, since equal logs give equal snapshots.
    pub(super) fn is_snapshot_of(&self, part: &InstallSnapshot) -> bool {
        self.base == part.base && self.total == part.total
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
        let takes_snapshots = config.snapshot_every > 0;
        if takes_snapshots && self.applied.0 - self.snapshot_index().0 >= config.snapshot_every {
            self.compact(config, out);
        }
    }

    /// Takes a snapshot of all applied entries and removes them from the log, except the last `snapshot_keep` and those
    /// that a follower needs after an earlier snapshot (see `catch_up`).
    pub(super) fn compact(&mut self, config: &Config, out: Out<'_>) {
        if self.is_compacted() {
            return;
        }
        let Some(end) = self.log.base_at(self.applied) else { return };
        fired!(out, Snapshot);
        // Not the current members: a later change may still be deleted from the log, and then these apply again.
        let members = self.membership.at(self.applied).members;
        let snapshot = Arc::new(Snapshot::new(end, members, self.state_machine.encode()));
        let followers = self.update_catching_up(config, snapshot.index);
        let needed = self.entries_needed_by(config, followers, &snapshot);
        self.compact_to(snapshot, config.snapshot_keep.max(needed), out);
    }

    /// Removes the entries of a new snapshot from the log, except the last `keep`.
    pub(super) fn compact_to(&mut self, snapshot: Arc<Snapshot>, keep: u64, out: Out<'_>) {
        // The kept entries spare a follower that is a little behind the whole snapshot. The log may have fewer.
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
        let Some(peer) = self.progress_mut(to) else { return };
        let index = snapshot.index;
        peer.state = ProgressState::Snapshot { snapshot, offset: 0, sent_since_heartbeat: false, sent_in: None };
        out.note(Note::SnapshotSent { to, index });
        self.send_snapshot_part(config, to, out);
    }

    /// Sends the part of the snapshot that begins where the follower's data ends.
    pub(super) fn send_snapshot_part(&mut self, config: &Config, to: NodeId, out: Out<'_>) {
        fired!(out, Snapshot);
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(peer) = leader.progress.get_mut(to.index()) else { return };
        let ProgressState::Snapshot { snapshot, offset, sent_since_heartbeat, sent_in } = &mut peer.state else {
            return;
        };
        *sent_since_heartbeat = true;
        *sent_in = is_too_large_to_repeat(config, snapshot.data.len() as u64).then_some(leader.round);
        let within_data = |position: u64| usize::try_from(position).unwrap_or(usize::MAX).min(snapshot.data.len());
        let start = within_data(*offset);
        let end = within_data(offset.saturating_add(config.chunk.max(1)));
        let message = InstallSnapshot {
            term: self.term,
            round: leader.round,
            base: snapshot.base(),
            members: snapshot.members,
            total: snapshot.data.len() as u64,
            offset: *offset,
            part: snapshot.data[start..end].into(),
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
        let Some(peer) = self.progress_mut(from) else { return };
        let ProgressState::Snapshot { snapshot, offset, .. } = &mut peer.state else { return };
        let is_about_this_snapshot = index == snapshot.index && received <= snapshot.data.len() as u64;
        // The part that a duplicate asks for is already on its way. If it is lost, a heartbeat sends it again.
        let is_duplicate = received == *offset;
        if !is_about_this_snapshot || is_duplicate {
            return;
        }
        // This can move backward, for example if the follower has lost the first parts in a crash.
        *offset = received;
        self.send_snapshot_part(config, from, out);
    }

    /// Receives a part of the leader's snapshot, and installs the snapshot once it is complete (Figure 13). If
    /// `is_new_term`, this node has just adopted the leader's term and has yet to persist it.
    pub(super) fn handle_install_snapshot(
        &mut self,
        config: &Config,
        from: NodeId,
        message: &InstallSnapshot,
        is_new_term: bool,
        out: Out<'_>,
    ) {
        fired!(out, Snapshot);
        let follows = self.follow_leader(config, from, message.term, out);
        // A snapshot that ends at or before `commitIndex` has nothing new, and could only set the state machine back.
        let is_needed = message.base.index > self.commit || config.has_bug(RaftBug::SnapshotOverwritesNewer);
        let mut received = 0;
        if follows && is_needed {
            received = self.receive_part(from, message, out);
            if received == message.total {
                return self.install_snapshot(config, from, message, is_new_term, out);
            }
        }

        if is_new_term {
            self.persist_term_and_vote(config, out);
        }
        if follows && !is_needed {
            // Committed entries match the leader's, so this lets it end the transfer and continue with entries.
            let result = AppendResult::Matched(self.commit);
            self.reply_to_append(from, message.round, result, self.flush_of_entry(config, self.commit), out);
        } else {
            // The current leader learns where to continue, and a deposed one learns the new term.
            self.reply_to_snapshot_part(config, from, message, received, out);
        }
    }

    /// Tells the sender of `message` how many bytes of its snapshot this node has.
    fn reply_to_snapshot_part(
        &self,
        config: &Config,
        to: NodeId,
        message: &InstallSnapshot,
        received: u64,
        out: Out<'_>,
    ) {
        let index = message.base.index;
        let reply = Message::InstallSnapshotReply { term: self.term, round: message.round, index, received };
        out.send_after(to, reply, self.flush_of_term(config));
    }

    /// Adds a part to the data received so far, and returns how many bytes of its snapshot this node now has.
    fn receive_part(&mut self, from: NodeId, message: &InstallSnapshot, out: Out<'_>) -> u64 {
        let total = message.total;
        let incoming = match &mut self.incoming_snapshot {
            Some(incoming) if incoming.is_snapshot_of(message) => incoming,
            // Parts of different snapshots must not be mixed, so this one replaces any other.
            other => other.insert(IncomingSnapshot { base: message.base, total, data: Vec::new() }),
        };
        // A duplicate, or a part after a gap, is dropped. The reply tells the leader which part is needed instead.
        let is_next_part = message.offset == incoming.received();
        if is_next_part {
            incoming.data.extend_from_slice(&message.part);
            if incoming.received() < total {
                out.note(Note::SnapshotPartReceived { from, received: incoming.received(), total });
            }
        }
        incoming.received()
    }

    /// Replaces this node's state with the complete snapshot in `incoming_snapshot`, whose last part was `message`.
    fn install_snapshot(
        &mut self,
        config: &Config,
        from: NodeId,
        message: &InstallSnapshot,
        is_new_term: bool,
        out: Out<'_>,
    ) {
        let data: Arc<[u8]> = self.incoming_snapshot.take().map(|incoming| incoming.data.into()).unwrap_or_default();
        // A real server decodes the data into its own state machine, see `hosted`.
        let decoded = if self.is_hosted() { Some(StateMachine::default()) } else { StateMachine::decode(&data) };
        let Some(state_machine) = decoded else {
            if is_new_term {
                self.persist_term_and_vote(config, out);
            }
            out.note(Note::InvalidMessage { from, what: "sends an unreadable snapshot" });
            // Reporting no bytes makes the leader start over.
            return self.reply_to_snapshot_part(config, from, message, 0, out);
        };

        let snapshot = Arc::new(Snapshot::new(message.base, message.members, data));
        let index = snapshot.index;
        self.report_wrong_install(config, &snapshot, out);
        let kept_later_entries = self.continue_log_after(config, &snapshot);
        self.state_machine = state_machine;
        // A snapshot contains only committed entries.
        self.commit = index;
        self.applied = index;
        self.snapshot = Some(snapshot.clone());
        out.note(Note::SnapshotInstalled { index, from, kept: kept_later_entries });

        self.persist(Write::Install { term: is_new_term.then_some(self.term), snapshot }, out);
        if is_new_term {
            self.writes.mark_latest_as_term_write();
        }
        if config.has_bug(RaftBug::SnapshotOverwritesNewer) {
            self.persist(Write::Entries { term: None, after: index, entries: Arc::new([]) }, out);
        }
        // The leader counts this answer as a replica of all entries in the snapshot, so it waits for the write.
        self.reply_to_append(from, message.round, AppendResult::Matched(index), After::Everything, out);

        self.answer_follower_reads(out);
        // The snapshot may have changed the members, and with them whether this node may campaign.
        self.reset_election_timer(config, out);
    }

    /// Makes the log, and the members that follow from it, begin after a leader's snapshot. Returns whether the log
    /// matches the snapshot, so that its later entries stay (Figure 13, steps 6 and 7).
    fn continue_log_after(&mut self, config: &Config, snapshot: &Snapshot) -> bool {
        // If the log matches, this node may have acknowledged the later entries, and must not lose them.
        let mut keeps_later_entries = self.log.digest_at(snapshot.index) == Some(snapshot.digest);
        self.log.install(snapshot.base());
        if config.has_bug(RaftBug::SnapshotOverwritesNewer) {
            self.log.replace_after(snapshot.index, &[]);
            keeps_later_entries = false;
        }

        let former_members = self.members().all();
        if keeps_later_entries {
            self.membership.compact(snapshot.index);
        } else {
            self.membership = MembershipLog::new(snapshot.index, snapshot.members);
            // Until the snapshot is written, the disk may hold other entries after `commit`.
            self.flushed = self.flushed.min(self.commit);
        }
        self.remember_non_members(former_members);
        keeps_later_entries
    }
}
