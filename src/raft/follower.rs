//! Log replication, the follower's side (paper, §5.3; Figure 2, AppendEntries RPC).
//!
//! A follower acknowledges entries only once they are on its disk, because a majority must still have a committed entry
//! after a crash.

use crate::protocol::After;
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::state::{Candidate, Role};
use crate::raft::{AppendEntries, AppendResult, Config, Entry, Message, Note, Out, Raft, Write};
use crate::types::{LogIndex, NodeId, Term};

impl Raft {
    /// Handles a message's claim that its sender leads `term`. Returns false if the message must be ignored, else
    /// follows the sender.
    pub(super) fn follow_leader(&mut self, config: &Config, from: NodeId, term: Term, out: Out<'_>) -> bool {
        if term < self.term && !config.has_bug(RaftBug::AcceptOldTermAppends) {
            out.note(Note::StaleAppend { from, term });
            return false;
        }
        if self.is_leader() {
            // Two leaders in one term: Election Safety is already broken.
            out.note(Note::InvalidMessage { from, what: "claims to lead this node's own term" });
            return false;
        }
        if self.leader() != Some(from) {
            out.note(Note::LeaderRecognized { leader: from, term: self.term });
            self.become_follower(config, self.term, Some(from), out);
            self.resend_read_index_requests(out);
        }
        if config.has_bug(RaftBug::ClearVote) {
            self.vote = None;
        }
        self.election_attempts = 0;
        self.priority_refusals = 0;
        self.reset_election_timer(config, out);
        self.record_leader_contact(config, out);
        true
    }

    /// Appends the leader's entries if the log has the entry just before them (the consistency check of §5.3), and
    /// answers how far the logs match. `new_term`: this node has just adopted the leader's term and must persist it.
    pub(super) fn handle_append_entries(
        &mut self,
        config: &Config,
        from: NodeId,
        append: &AppendEntries,
        new_term: bool,
        out: Out<'_>,
    ) {
        let prev = append.prev_index;
        let is_candidate = matches!(self.role, Role::Candidate(Candidate { pre: false, .. }));
        let follows = self.follow_leader(config, from, append.term, out);
        fired!(out, AppendTerm, append.term, self.term, follows);
        if !follows {
            let result = AppendResult::Mismatch { prev, hint: None };
            return self.reply_to_append(from, append.round, result, self.flush_of_term(config), out);
        }
        if is_candidate {
            fired!(out, LeaderFound, append.term);
        }
        let own_term = self.log.term_at(prev);
        let base = self.log.base().index;
        // Compacted entries are committed, so they match the log of every leader.
        let is_consistent = prev < base
            || own_term == Some(append.prev_term)
            || config.has_bug(RaftBug::SkipPrevLogTerm) && prev <= self.log.last_index();
        fired!(out, PreviousEntry, prev, append.prev_term, own_term, self.log.last_index(), base, is_consistent);
        let matched = if is_consistent { self.store_entries(config, from, append, new_term, out) } else { None };
        let result = match matched {
            Some(index) => AppendResult::Matched(index),
            None => {
                if new_term {
                    self.persist_term_and_vote(config, out);
                }
                out.note(Note::LogMismatch { from, at: prev, own: own_term });
                AppendResult::Mismatch { prev, hint: config.hints.then(|| self.conflict_hint(append)) }
            }
        };
        let after = match result {
            AppendResult::Matched(_) if config.has_bug(RaftBug::AckBeforeFsync) => After::Write(0),
            AppendResult::Matched(index) => self.flush_of_entry(config, index),
            AppendResult::Mismatch { .. } => self.flush_of_term(config),
        };
        self.reply_to_append(from, append.round, result, after, out);
    }

    pub(super) fn reply_to_append(&self, to: NodeId, round: u64, result: AppendResult, after: After, out: Out<'_>) {
        let term = self.term;
        let last = self.log.last_index();
        self.report_response(matches!(result, AppendResult::Matched(_)), out);
        out.send_after(to, Message::AppendEntriesReply { term, round, last, result }, after);
    }

    /// Candidates and leaders answer, too, but Figure 2 has this rule only for followers.
    pub(super) fn report_response(&self, is_positive: bool, out: Out<'_>) {
        if matches!(self.role, Role::Follower { .. }) {
            fired!(out, Respond, is_positive);
        }
    }

    /// The last entry of this log that may match the leader's: entries with a later term than `prev_term` cannot (§5.3,
    /// last paragraphs).
    fn conflict_hint(&self, append: &AppendEntries) -> (LogIndex, Term) {
        let last = self.log.last_index().min(append.prev_index.prev());
        let index = self.log.find_conflict_by_term(last, append.prev_term);
        (index, self.log.term_at(index).unwrap_or_default())
    }

    /// Stores the leader's entries and returns the last entry up to which the logs match. None if the entries
    /// contradict committed ones, which no correct leader sends.
    fn store_entries(
        &mut self,
        config: &Config,
        from: NodeId,
        append: &AppendEntries,
        new_term: bool,
        out: Out<'_>,
    ) -> Option<LogIndex> {
        let end = LogIndex(append.prev_index.0 + append.entries.len() as u64);
        let present = self.count_present(config, append);
        let new_entries = &append.entries[present..];
        if let Some(first) = new_entries.first() {
            let after = LogIndex(append.prev_index.0 + present as u64);
            let last = self.log.last_index();
            let removes = last > after;
            let contradicts =
                removes && after < self.commit || self.log.term_at(after).is_none_or(|term| term > first.term);
            // With an injected bug, the node trusts the message, so that the damage becomes visible.
            if contradicts && !config.bugs.any() {
                fired!(out, Invalid);
                out.note(Note::InvalidMessage { from, what: "contradicts committed entries" });
                return None;
            }
            if removes {
                fired!(out, Conflict, after.next(), self.log.term_at(after.next()), first.term, last);
                out.note(Note::ConflictRemoved { first: after.next(), last, leader: from });
            }
            self.replace_entries_after(after, new_entries);
            let term = new_term.then_some(self.term);
            let entries = if present == 0 { append.entries.clone() } else { new_entries.into() };
            self.persist(Write::Entries { term, after, entries }, out);
            if new_term {
                self.writes.term_and_vote = self.writes.started;
            }
            out.note(Note::EntriesStored { first: after.next(), last: self.log.last_index(), leader: from });
            if removes || new_entries.iter().any(|entry| entry.members().is_some()) {
                // The members may have changed, and with them whether this node may campaign.
                self.reset_election_timer(config, out);
            }
        } else if new_term {
            self.persist_term_and_vote(config, out);
        }
        fired!(out, Append, append.prev_index, append.entries.len(), new_entries.len());
        let old_commit = self.commit;
        if config.has_bug(RaftBug::CommitFalls) && append.commit.min(end) < self.commit {
            self.commit = append.commit.min(end);
        }
        // The logs match only up to `end`. Later entries may conflict with the leader's (Figure 2: "index of last new
        // entry").
        let limit = if config.has_bug(RaftBug::CommitWithoutMinimum) { self.log.last_index() } else { end };
        self.advance_commit(config, append.commit.min(limit), out);
        fired!(out, FollowCommit, append.commit, end, old_commit, self.commit);
        if config.has_bug(RaftBug::AckOwnLast) {
            return Some(self.log.last_index());
        }
        Some(if config.ack_committed { end.max(self.commit) } else { end })
    }

    /// How many of the leader's entries are already in this log. They stay: the message may be old, and later entries
    /// may have followed.
    fn count_present(&self, config: &Config, append: &AppendEntries) -> usize {
        let base = self.log.base().index;
        let last = self.log.last_index();
        let is_present = |(index, entry): &(u64, &Entry)| {
            let index = LogIndex(*index);
            let matches = if config.has_bug(RaftBug::AlwaysTruncate) {
                false
            } else if config.has_bug(RaftBug::NeverTruncate) {
                index <= last
            } else {
                self.log.term_at(index) == Some(entry.term)
            };
            index <= base || matches
        };
        (append.prev_index.0 + 1..).zip(append.entries.iter()).take_while(is_present).count()
    }

    /// Replaces all entries after `after`, and the membership changes in them.
    fn replace_entries_after(&mut self, after: LogIndex, entries: &[Entry]) {
        self.log.replace_after(after, entries);
        self.flushed = self.flushed.min(after);
        let mut former = self.members().all();
        self.membership.truncate(after);
        for (index, entry) in (after.0 + 1..).zip(entries) {
            if let Some(members) = entry.members() {
                self.membership.push(LogIndex(index), *members);
                former = former.or(members.all());
            }
        }
        self.remember_untold(former);
    }
}
