//! Log replication, the leader's side (paper, §5.3): it appends entries to its log, sends them to the followers, and
//! finds out how far each follower's log matches. What it knows of a follower is in `progress`; the follower's side is
//! in `follower`.

use std::iter::once;
use std::sync::Arc;

use crate::kv::Request;
use crate::raft::bugs::RaftBug;
use crate::raft::config::EARLY_PROBE;
use crate::raft::fired::fired;
use crate::raft::progress::{InFlight, ProgressState};
use crate::raft::state::Role;
use crate::raft::{AppendEntries, AppendResult, Config, Content, Entry, Message, Note, Out, Raft, Write};
use crate::types::{LogIndex, NodeId, Span};

/// Entries that were just appended to the leader's log.
pub(super) struct Batch {
    /// The entry before them.
    pub after: LogIndex,
    pub entries: Arc<[Entry]>,
    bytes: u64,
}

impl Batch {
    /// The index of the last entry.
    pub(super) fn last(&self) -> LogIndex {
        LogIndex(self.after.0 + self.entries.len() as u64)
    }

    /// Whether all entries fit in one AppendEntries.
    fn fits(&self, config: &Config) -> bool {
        let count = self.entries.len() as u64;
        count == 1 || count <= config.batch && self.bytes <= config.batch_bytes
    }
}

impl Raft {
    /// Appends an entry without a command (§8).
    pub(super) fn append_noop(&mut self, out: Out<'_>) -> Batch {
        self.append_entry(Content::Command { request: Request::noop(), session: None }, out)
    }

    /// Appends an entry that no client has requested.
    pub(super) fn append_entry(&mut self, content: Content, out: Out<'_>) -> Batch {
        if let Some(leader) = self.as_leader() {
            leader.uncommitted_own += content.bytes();
        }
        self.append_to_log(once(content), out)
    }

    /// Appends entries of the current term to the leader's log, in one write.
    pub(super) fn append_to_log(&mut self, contents: impl Iterator<Item = Content>, out: Out<'_>) -> Batch {
        let term = self.term;
        let after = self.log.last_index();
        let time = self.as_leader().map_or(Span::ZERO, |leader| leader.clock);
        let entries: Arc<[Entry]> = contents.map(|content| Entry { term, time, content }).collect();
        self.log.replace_after(after, &entries);
        self.persist(Write::Entries { term: None, after, entries: entries.clone() }, out);
        Batch { after, bytes: entries.iter().map(Entry::bytes).sum(), entries }
    }

    /// Sends each follower the entries that it is missing, as far as its window allows.
    pub(super) fn replicate_to_all(&mut self, config: &Config, batch: &Batch, out: Out<'_>) {
        for peer in self.replication_targets() {
            self.send_missing_entries(config, peer, Some(batch), out);
        }
    }

    /// Sends a follower the entries that it is missing, as far as its window allows.
    pub(super) fn replicate_to(&mut self, config: &Config, to: NodeId, out: Out<'_>) {
        self.send_missing_entries(config, to, None, out);
    }

    fn send_missing_entries(&mut self, config: &Config, to: NodeId, batch: Option<&Batch>, out: Out<'_>) {
        let last = self.log.last_index();
        loop {
            let Role::Leader(leader) = &self.role else { return };
            let Some(peer) = leader.progress.get(to.index()) else { return };
            let may_send = match &peer.state {
                // A probe without entries does not delay the first entries.
                ProgressState::Probe { waiting } => waiting.is_none_or(|sent| sent.last < peer.next),
                ProgressState::Replicate(window) => !window.is_full(config),
                ProgressState::Snapshot { .. } => false,
            };
            if !may_send || peer.next > last || !self.send_append(config, to, batch, out) {
                return;
            }
        }
    }

    /// Sends a follower its message of a new round: entries if there are any to send, else a heartbeat. `is_heartbeat`:
    /// also sends an unanswered part of a snapshot again.
    pub(super) fn contact(&mut self, config: &Config, to: NodeId, is_heartbeat: bool, out: Out<'_>) {
        let last = self.log.last_index();
        let Some(peer) = self.as_leader().and_then(|leader| leader.progress.get_mut(to.index())) else { return };
        match &mut peer.state {
            // Without an answer, the probe is sent again, even if it carries no entries.
            ProgressState::Probe { waiting } => {
                *waiting = None;
                self.send_append(config, to, None, out);
            }
            ProgressState::Snapshot { sent, .. } if is_heartbeat && !*sent => self.send_snapshot_part(config, to, out),
            ProgressState::Snapshot { sent, .. } => {
                *sent &= !is_heartbeat;
                self.send_heartbeat(config, to, out);
            }
            ProgressState::Replicate(window) if peer.next <= last && !window.is_full(config) => {
                self.send_append(config, to, None, out);
            }
            ProgressState::Replicate(_) => self.send_heartbeat(config, to, out),
        }
    }

    /// Sends one AppendEntries with the entries from `nextIndex` on, or a snapshot if the log no longer has them.
    /// Returns whether there are more entries to send. `batch` saves copying the entries for each follower.
    fn send_append(&mut self, config: &Config, to: NodeId, batch: Option<&Batch>, out: Out<'_>) -> bool {
        let last = self.log.last_index();
        let commit = self.commit;
        let term = self.term;
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(peer) = leader.progress.get_mut(to.index()) else { return false };
        let prev_index = peer.next.prev();
        let Some(prev_term) = self.log.term_at(prev_index) else {
            self.start_sending_snapshot(config, to, out);
            return false;
        };
        let is_next = |batch: &&Batch| batch.after == prev_index && batch.fits(config);
        let (entries, bytes) = match batch.filter(is_next) {
            Some(batch) => (batch.entries.clone(), batch.bytes),
            None => {
                let entries = self.log.slice(peer.next, config.batch.max(1), config.batch_bytes);
                let bytes = entries.iter().map(Entry::bytes).sum();
                (entries, bytes)
            }
        };
        let last_sent = LogIndex(prev_index.0 + entries.len() as u64);
        if !entries.is_empty() {
            fired!(out, SendEntries, to, last, peer.next, last_sent);
        }
        let round = leader.round;
        let in_flight = InFlight { last: last_sent, bytes, round };
        match &mut peer.state {
            ProgressState::Probe { waiting } => *waiting = Some(in_flight),
            ProgressState::Replicate(window) => {
                window.push(in_flight);
                peer.next = last_sent.next();
            }
            ProgressState::Snapshot { .. } => {}
        }
        let append = AppendEntries { term, prev_index, prev_term, entries, commit, round };
        self.send_as_leader(config, to, Message::AppendEntries(append), out);
        last_sent < last
    }

    /// Updates `matchIndex` and `nextIndex` after an AppendEntries was accepted or rejected (Figure 2, Rules for
    /// Leaders).
    pub(super) fn handle_append_result(&mut self, config: &Config, from: NodeId, result: AppendResult, out: Out<'_>) {
        let last = self.log.last_index();
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(peer) = leader.progress.get_mut(from.index()) else { return };
        let result = match result {
            AppendResult::Matched(_) if config.has_bug(RaftBug::MatchIsLeaderLast) => AppendResult::Matched(last),
            // Injected bugs can make a follower acknowledge too much.
            AppendResult::Matched(index) if config.bugs.any() => AppendResult::Matched(index.min(last)),
            result => result,
        };
        let old_match = peer.matched;
        let old_next = peer.next;
        match result {
            AppendResult::Matched(index) if index > last => {
                out.note(Note::InvalidMessage { from, what: "acknowledges entries that were never sent" });
            }
            AppendResult::Matched(index) => {
                let is_news = peer.acknowledge(index);
                fired!(out, Accepted, index, old_match, peer.matched, old_next, peer.next);
                if is_news && index > self.commit {
                    self.maybe_commit(config, out);
                }
                self.replicate_to(config, from, out);
                self.release_removed_node(config, from, out);
                self.continue_transfer(config, from, out);
            }
            AppendResult::Mismatch { prev, .. } if prev > last => {
                out.note(Note::InvalidMessage { from, what: "rejects entries that were never sent" });
            }
            AppendResult::Mismatch { prev, hint } => {
                // The hint skips all entries of conflicting terms at once (§5.3, last paragraphs). Without it, the
                // leader goes back one entry at a time.
                let may_match = match hint.filter(|_| config.hints) {
                    Some((index, term)) => self.log.find_conflict_by_term(index, term),
                    None => LogIndex(prev.0.saturating_sub(1)),
                };
                let retries = peer.reject(prev, may_match);
                fired!(out, Rejected, prev, old_next, peer.next, retries);
                if retries {
                    let next = peer.next;
                    out.note(Note::NextIndexLowered { peer: from, next });
                    self.send_append(config, from, None, out);
                }
            }
        }
    }

    /// Detects lost messages. The follower's log ended with entry `last` when it answered a message of `round`. Entries
    /// that were sent before that round and are not in its log were lost, so they are sent again. If they are in its
    /// log but were not acknowledged, the answer was lost, so the leader asks for it again.
    pub(super) fn detect_loss(&mut self, config: &Config, from: NodeId, last: LogIndex, round: u64, out: Out<'_>) {
        let Some(leader) = self.as_leader() else { return };
        let heartbeat_round = leader.heartbeat_round;
        let Some(peer) = leader.progress.get_mut(from.index()) else { return };
        let is_early = config.follows(EARLY_PROBE);
        if peer.probe_if_lost(last, round) || !is_early && peer.probe_if_overdue(round) {
            let next = peer.next;
            fired!(out, Resend);
            out.note(Note::EntriesResent { peer: from, next });
            self.replicate_to(config, from, out);
        } else if is_early
            && round >= heartbeat_round
            && let Some(index) = peer.unacknowledged(last, heartbeat_round)
        {
            if self.log.term_at(index).is_some() {
                return self.send_empty_append(config, from, index, out);
            }
            // That entry is compacted by now, so the leader cannot ask about it.
            if let Some(peer) = self.as_leader().and_then(|leader| leader.progress.get_mut(from.index())) {
                peer.start_probe();
            }
            self.replicate_to(config, from, out);
        }
    }
}
