//! Log replication, the leader's side (paper, §5.3): it appends entries to its log, sends them to the followers, and
//! finds out how far each follower's log matches. What it knows of a follower is in `progress`; the follower's side is
//! in `follower`.

use std::iter::once;
use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::Breach;
use crate::raft::bugs::RaftBug;
use crate::raft::config::EARLY_PROBE;
use crate::raft::fired::fired;
use crate::raft::heartbeat::RoundFor;
use crate::raft::progress::{InFlight, ProgressState, is_too_large_to_repeat};
use crate::raft::state::Role;
use crate::raft::{AppendEntries, AppendResult, Config, Content, Entry, Log, Message, Note, Out, Raft, Write};
use crate::types::{LogIndex, NodeId, Span, Term};

/// Entries that were just appended to the leader's log.
pub(super) struct Batch {
    /// The entry before them.
    pub after: LogIndex,
    pub entries: Arc<[Entry]>,
    /// The total size of the entries.
    bytes: u64,
}

impl Batch {
    /// The index of the last entry.
    pub(super) fn last(&self) -> LogIndex {
        LogIndex(self.after.0 + self.entries.len() as u64)
    }

    /// Whether all entries fit in one AppendEntries. A single entry always does, or a large one could never be sent.
    fn fits(&self, config: &Config) -> bool {
        let count = self.entries.len() as u64;
        let is_within_limits = count <= config.batch && self.bytes <= config.batch_bytes;
        count == 1 || is_within_limits
    }
}

/// Whether an AppendEntries with the entries from `next` on would be too large to repeat.
fn is_next_batch_large(config: &Config, log: &Log, next: LogIndex) -> bool {
    // This runs for each write while a follower is down, so it stops as early as it can.
    let mut bytes = 0;
    for (position, index) in (0..config.batch.max(1)).zip(next.0..) {
        let Some(entry) = log.get(LogIndex(index)) else { break };
        bytes += entry.bytes();
        if position > 0 && bytes > config.batch_bytes {
            break;
        }
        if is_too_large_to_repeat(config, bytes) {
            return true;
        }
    }
    false
}

impl Raft {
    /// Appends an entry without a command (§8).
    pub(super) fn append_noop(&mut self, out: Out<'_>) -> Batch {
        let request = self.hosted_noop.clone().unwrap_or_else(Request::noop);
        self.append_entry(Content::Command { request, session: None }, out)
    }

    /// Appends an entry that no client has requested. Unlike a request, it is never refused because of its size.
    pub(super) fn append_entry(&mut self, content: Content, out: Out<'_>) -> Batch {
        if let Some(leader) = self.as_leader() {
            leader.uncommitted_own += content.bytes();
        }
        self.append_to_log(once(content), out)
    }

    /// Appends entries of the current term to the leader's log, in one write. The caller counts their size in
    /// `uncommitted_own`, and replicates them.
    pub(super) fn append_to_log(&mut self, contents: impl Iterator<Item = Content>, out: Out<'_>) -> Batch {
        let term = self.term;
        let after = self.log.last_index();
        let time = self.as_leader().map_or(Span::ZERO, |leader| leader.clock);
        let entries: Arc<[Entry]> = contents.map(|content| Entry { term, time, content }).collect();
        self.log.replace_after(after, &entries);
        self.persist(Write::Entries { term: None, after, entries: entries.clone() }, out);
        Batch { after, bytes: entries.iter().map(Entry::bytes).sum(), entries }
    }

    /// Sends each follower the entries that it is missing, as far as its window allows. `batch` was just appended.
    pub(super) fn replicate_to_all(&mut self, config: &Config, batch: &Batch, out: Out<'_>) {
        for peer in self.replication_targets() {
            self.send_missing_entries(config, peer, Some(batch), out);
        }
    }

    /// Sends a follower the entries that it is missing, as far as its window allows.
    pub(super) fn replicate_to(&mut self, config: &Config, to: NodeId, out: Out<'_>) {
        self.send_missing_entries(config, to, None, out);
    }

    /// Sends AppendEntries while `last log index >= nextIndex` (Figure 2, Rules for Leaders) and flow control allows.
    fn send_missing_entries(&mut self, config: &Config, to: NodeId, batch: Option<&Batch>, out: Out<'_>) {
        let last = self.log.last_index();
        while let Some(peer) = self.progress_mut(to)
            && peer.next <= last
            && peer.may_send_entries(config)
        {
            let has_more = self.send_append(config, to, batch, out);
            if !has_more {
                return;
            }
        }
    }

    /// Sends a follower its message of a new round: whatever it needs next, or else an empty AppendEntries. Its
    /// answer confirms the round.
    pub(super) fn send_round_message(&mut self, config: &Config, to: NodeId, purpose: RoundFor, out: Out<'_>) {
        let last = self.log.last_index();
        let Some(peer) = self.progress_mut(to) else { return };
        match &mut peer.state {
            // The last probe or its answer may have been lost, so send it again, even if it carries no entries.
            // `send_append` keeps it small.
            ProgressState::Probe { waiting } => {
                *waiting = None;
                self.send_append(config, to, None, out);
            }
            ProgressState::Replicate(window) => {
                let can_send_entries = peer.next <= last && !window.is_full(config);
                if can_send_entries {
                    self.send_append(config, to, None, out);
                } else {
                    self.send_heartbeat(config, to, out);
                }
            }
            // Rounds for reads can follow each other quickly, so they say nothing about whether a part is overdue.
            ProgressState::Snapshot { .. } if purpose == RoundFor::Reads => self.send_heartbeat(config, to, out),
            // A part of a large snapshot counts as lost once the follower has answered a later message.
            ProgressState::Snapshot { sent_in: Some(round), .. } => {
                if peer.round > *round {
                    self.send_snapshot_part(config, to, out);
                } else {
                    self.send_heartbeat(config, to, out);
                }
            }
            // Any other part counts as lost if it stays unanswered from one heartbeat to the next.
            ProgressState::Snapshot { sent_since_heartbeat, .. } => {
                if *sent_since_heartbeat {
                    *sent_since_heartbeat = false;
                    self.send_heartbeat(config, to, out);
                } else {
                    self.send_snapshot_part(config, to, out);
                }
            }
        }
    }

    /// Sends one AppendEntries with the entries from `nextIndex` on, or starts to send a snapshot if the log no longer
    /// has them. Returns whether the log has further entries that another AppendEntries could carry.
    ///
    /// If `batch` holds exactly what the follower needs next, the message shares its entries instead of copying them.
    fn send_append(&mut self, config: &Config, to: NodeId, batch: Option<&Batch>, out: Out<'_>) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(peer) = leader.progress.get_mut(to.index()) else { return false };
        let prev_index = peer.next.prev();
        let Some(prev_term) = self.log.term_at(prev_index) else {
            // The entry is compacted (§7).
            self.start_sending_snapshot(config, to, out);
            return false;
        };

        // A probe is repeated with each round and may be rejected, so large entries wait until the logs are known to
        // match. Until then, an empty probe asks the same question.
        if let ProgressState::Probe { waiting } = &mut peer.state
            && is_next_batch_large(config, &self.log, peer.next)
        {
            if waiting.is_none() {
                *waiting = Some(InFlight { last: prev_index, bytes: 0, round: leader.round });
                self.send_empty_append(config, to, prev_index, out);
            }
            return false;
        }

        let (entries, bytes) = match batch {
            Some(batch) if batch.after == prev_index && batch.fits(config) => (batch.entries.clone(), batch.bytes),
            _ => {
                let entries = self.log.slice(peer.next, config.batch.max(1), config.batch_bytes);
                let bytes = entries.iter().map(Entry::bytes).sum();
                (entries, bytes)
            }
        };
        let round = leader.round;
        let append = AppendEntries { term: self.term, prev_index, prev_term, entries, commit: self.commit, round };
        let last_sent = append.last_index();
        let last = self.log.last_index();
        if !append.entries.is_empty() {
            fired!(out, SendEntries, to, last, peer.next, last_sent);
        }

        peer.record_sent(InFlight { last: last_sent, bytes, round });
        self.send_as_leader(config, to, Message::AppendEntries(append), out);
        last_sent < last
    }

    /// Handles a follower's answer to an AppendEntries of the current term (Figure 2, Rules for Leaders). Its log ends
    /// with `follower_last`.
    pub(super) fn handle_append_result(
        &mut self,
        config: &Config,
        from: NodeId,
        result: AppendResult,
        follower_last: LogIndex,
        out: Out<'_>,
    ) {
        let has_large_window = self.progress_mut(from).is_some_and(|peer| peer.has_large_window(config));
        match result {
            AppendResult::Matched(index) => self.handle_acknowledgement(config, from, index, out),
            // The follower rejects every message after a lost one, and each rejection would send the whole window
            // again. `detect_loss` does that only once, because it can tell old answers by their round.
            AppendResult::Mismatch { prev, .. } if has_large_window && prev > follower_last => {}
            AppendResult::Mismatch { prev, hint } => self.handle_rejection(config, from, prev, hint, out),
        }
    }

    /// The follower has this leader's log on disk up to `matched`: raises its `matchIndex` and `nextIndex`, and commits
    /// what now has a majority.
    fn handle_acknowledgement(&mut self, config: &Config, from: NodeId, mut matched: LogIndex, out: Out<'_>) {
        let last = self.log.last_index();
        let Some(peer) = self.progress_mut(from) else { return };
        if config.has_bug(RaftBug::MatchIsLeaderLast) {
            if last > matched.max(peer.matched) {
                out.breach(Breach::new("bug-assumes-copy").toward(from).at(last.0));
            }
            matched = last;
        } else if config.bugs.any() {
            // Injected bugs can make a follower acknowledge too much. Believe it, so that the damage becomes visible.
            matched = matched.min(last);
        }
        if matched > last {
            return out.note(Note::InvalidMessage { from, what: "acknowledges entries that were never sent" });
        }

        let old_match = peer.matched;
        let old_next = peer.next;
        let has_advanced = peer.acknowledge(matched);
        fired!(out, Accepted, matched, old_match, peer.matched, old_next, peer.next);
        if has_advanced && matched > self.commit {
            self.maybe_commit(config, out);
        }
        // The answer may have made room in the follower's window.
        self.replicate_to(config, from, out);
        // A removal and a leadership transfer both wait for a follower to catch up.
        self.release_removed_node(config, from, out);
        self.continue_transfer(config, from, out);
    }

    /// The follower's log does not match at `prev`: lowers its `nextIndex` and tries again (§5.3). `hint` is the last
    /// entry of the follower that may match.
    fn handle_rejection(
        &mut self,
        config: &Config,
        from: NodeId,
        prev: LogIndex,
        hint: Option<(LogIndex, Term)>,
        out: Out<'_>,
    ) {
        let Role::Leader(leader) = &mut self.role else { return };
        let Some(peer) = leader.progress.get_mut(from.index()) else { return };
        if prev > self.log.last_index() {
            return out.note(Note::InvalidMessage { from, what: "rejects entries that were never sent" });
        }

        // With a hint, the leader needs at most one round trip per conflicting term (§5.3, last paragraphs). Without
        // it, the leader goes back one entry per round trip.
        let may_match = match hint {
            Some((index, term)) if config.hints => self.log.find_conflict_by_term(index, term),
            _ => LogIndex(prev.0.saturating_sub(1)),
        };
        let old_next = peer.next;
        let must_retry = peer.reject(prev, may_match);
        fired!(out, Rejected, prev, old_next, peer.next, must_retry);
        if must_retry {
            out.note(Note::NextIndexLowered { peer: from, next: peer.next });
            self.send_append(config, from, None, out);
        }
    }

    /// Recovers from lost messages, without a timer for each. The follower has answered a message of `round`, and its
    /// log then ended with `follower_last`. Entries that were sent in earlier rounds should have arrived by then:
    ///
    /// - If they are not in its log, they were lost, so the leader sends them again.
    /// - If they are in its log but still unacknowledged, the answer may have been lost, so the leader asks again.
    pub(super) fn detect_loss(
        &mut self,
        config: &Config,
        from: NodeId,
        follower_last: LogIndex,
        round: u64,
        out: Out<'_>,
    ) {
        let Some(leader) = self.as_leader() else { return };
        let heartbeat_round = leader.heartbeat_round;
        let Some(peer) = leader.progress.get_mut(from.index()) else { return };
        let asks_for_lost_answers = config.follows(EARLY_PROBE);

        // Runs that were stored before that rule recover from a lost answer by sending the entries again, later.
        let gives_up_waiting = !asks_for_lost_answers && peer.has_overdue_entries(round);
        if peer.has_lost_entries(follower_last, round) || gives_up_waiting {
            peer.start_probe();
            fired!(out, Resend);
            out.note(Note::EntriesResent { peer: from, next: peer.next });
            return self.replicate_to(config, from, out);
        }

        let has_answered_last_heartbeat = round >= heartbeat_round;
        if asks_for_lost_answers
            && has_answered_last_heartbeat
            && let Some(index) = peer.take_unacknowledged(follower_last, heartbeat_round)
        {
            self.ask_for_acknowledgement(config, from, index, out);
        }
    }

    /// Asks a follower whether it has the log up to `index`, without sending the entries again.
    fn ask_for_acknowledgement(&mut self, config: &Config, to: NodeId, index: LogIndex, out: Out<'_>) {
        if self.log.term_at(index).is_some() {
            return self.send_empty_append(config, to, index, out);
        }
        // The question needs the term of that entry, which is compacted by now. Start over from `matchIndex`.
        if let Some(peer) = self.progress_mut(to) {
            peer.start_probe();
        }
        self.replicate_to(config, to, out);
    }
}
