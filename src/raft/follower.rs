//! Log replication, the follower's side (paper, §5.3; Figure 2, AppendEntries RPC).
//!
//! A follower acknowledges entries only once they are on its disk, because a majority must still have a committed entry
//! after a crash.

use crate::protocol::{After, Breach, HarmlessIf};
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::state::Role;
use crate::raft::{AppendEntries, AppendResult, Config, Entry, Message, NO_WAIT, Note, Out, Raft, Write};
use crate::types::{LogIndex, NodeId, Term};

impl Raft {
    /// Handles an AppendEntries in the five steps of Figure 2, and answers how far the logs match. If `is_new_term`,
    /// this node has just adopted the leader's term and has yet to persist it.
    pub(super) fn handle_append_entries(
        &mut self,
        config: &Config,
        from: NodeId,
        append: &AppendEntries,
        is_new_term: bool,
        out: Out<'_>,
    ) {
        // 1. Reject a leader of an earlier term (§5.1). The term in the reply makes it step down.
        let was_candidate = self.is_candidate();
        let follows = self.follow_leader(config, from, append.term, out);
        fired!(out, AppendTerm, append.term, self.term, follows);
        if !follows {
            let result = AppendResult::Mismatch { prev: append.prev_index, hint: None };
            return self.reply_to_append(from, append.round, result, self.flush_of_term(config), out);
        }
        if was_candidate {
            fired!(out, LeaderFound, append.term);
        }

        // 2. Reject the entries unless this log has the entry just before them. Log Matching rests on this (§5.3).
        if !self.has_previous_entry(config, append, out) {
            return self.reject_entries(config, from, append, append.prev_index, is_new_term, out);
        }

        // 3. and 4. Delete the entries that conflict with the leader's, and append those that are new.
        let present = self.count_present(config, append);
        self.report_wrong_truncation(config, from, append, present, out);
        let new_entries = &append.entries[present..];
        if let Some(first_new) = new_entries.first() {
            let last_kept = append.index_of_entry(present);
            // With an injected bug, the node trusts the message, so that the damage becomes visible.
            if self.would_corrupt_log(last_kept, first_new) && !config.bugs.any() {
                fired!(out, Invalid);
                out.note(Note::InvalidMessage { from, what: "contradicts committed entries" });
                return self.reject_entries(config, from, append, last_kept.next(), is_new_term, out);
            }
            self.store_new_entries(config, from, append, present, is_new_term, out);
        } else if is_new_term {
            // There is no write of entries that could carry the term.
            self.persist_term_and_vote(config, out);
        }
        fired!(out, Append, append.prev_index, append.entries.len(), new_entries.len());

        // 5. Commit what the leader has committed.
        self.follow_leader_commit(config, append, out);
        self.acknowledge_entries(config, from, append, out);
    }

    /// Handles a message's claim that its sender leads `term`. Returns true if this node now follows the sender, and
    /// false if the message must be rejected.
    pub(super) fn follow_leader(&mut self, config: &Config, from: NodeId, term: Term, out: Out<'_>) -> bool {
        // A deposed leader could overwrite entries that its successor has committed.
        if term < self.term && !config.has_bug(RaftBug::AcceptOldTermAppends) {
            out.note(Note::StaleAppend { from, term });
            return false;
        }
        if self.is_leader() {
            // Two leaders in one term: Election Safety is already broken.
            out.note(Note::InvalidMessage { from, what: "claims to lead this node's own term" });
            return false;
        }
        if term < self.term {
            out.breach(Breach::new("bug-follows-old-leader").toward(from));
        }
        let is_first_contact = self.leader() != Some(from);
        if is_first_contact {
            // For a candidate this means that it has lost the election (§5.2).
            out.note(Note::LeaderRecognized { leader: from, term: self.term });
            self.become_follower(config, self.term, Some(from), out);
            self.resend_read_index_requests(out);
        }
        if config.has_bug(RaftBug::ClearVote) && self.vote.take().is_some() {
            out.breach(Breach::new("bug-clears-vote").toward(from));
        }

        // The leader is alive, so there is no need for an election.
        self.election_attempts = 0;
        self.priority_refusals = 0;
        self.reset_election_timer(config, out);
        self.record_leader_contact(config, out);
        true
    }

    /// The consistency check of §5.3: whether this log has an entry at `prevLogIndex` whose term is `prevLogTerm`.
    fn has_previous_entry(&self, config: &Config, append: &AppendEntries, out: Out<'_>) -> bool {
        let prev = append.prev_index;
        let own_term = self.log.term_at(prev);
        let base = self.log.base().index;
        // Compacted entries are committed, so they match the log of every leader.
        let is_compacted = prev < base;
        let skips_term_check = config.has_bug(RaftBug::SkipPrevLogTerm) && prev <= self.log.last_index();
        let is_match = own_term == Some(append.prev_term) || is_compacted;
        if skips_term_check && !is_match {
            out.breach(Breach::new("bug-skips-term-check").at(prev.0));
        }
        let has_entry = is_match || skips_term_check;
        fired!(out, PreviousEntry, prev, append.prev_term, own_term, self.log.last_index(), base, has_entry);
        has_entry
    }

    /// How many of the leader's entries, from the first one on, are already in this log. They must not be written
    /// again: the message may be old, and replacing them would delete later entries that this node has acknowledged.
    fn count_present(&self, config: &Config, append: &AppendEntries) -> usize {
        let base = self.log.base().index;
        let is_present = |index: LogIndex, entry: &Entry| {
            // Compacted entries are committed, so they match the log of every leader.
            if index <= base {
                return true;
            }
            if config.has_bug(RaftBug::AlwaysTruncate) {
                return false;
            }
            if config.has_bug(RaftBug::NeverTruncate) {
                return index <= self.log.last_index();
            }
            // By Log Matching, the same index and term mean the same entry.
            self.log.term_at(index) == Some(entry.term)
        };
        let indexes = (append.prev_index.0 + 1..).map(LogIndex);
        indexes.zip(append.entries.iter()).take_while(|(index, entry)| is_present(*index, entry)).count()
    }

    /// Whether replacing everything after `last_kept` with entries that begin with `first_new` would delete a committed
    /// entry, leave a gap or make the terms decrease. No correct leader asks for that.
    fn would_corrupt_log(&self, last_kept: LogIndex, first_new: &Entry) -> bool {
        let deletes_entries = last_kept < self.log.last_index();
        let deletes_committed = deletes_entries && last_kept < self.commit;
        let continues_log = self.log.term_at(last_kept).is_some_and(|term| term <= first_new.term);
        deletes_committed || !continues_log
    }

    /// Stores the leader's entries except the first `present` ones, in memory and on disk. There must be at least one.
    /// Whatever this log has in their place or after it conflicts with the leader's log, and is deleted (§5.3).
    fn store_new_entries(
        &mut self,
        config: &Config,
        leader: NodeId,
        append: &AppendEntries,
        present: usize,
        is_new_term: bool,
        out: Out<'_>,
    ) {
        let new_entries = &append.entries[present..];
        let last_kept = append.index_of_entry(present);
        let first = last_kept.next();
        let old_last = self.log.last_index();
        let has_conflict = old_last > last_kept;
        if has_conflict {
            fired!(out, Conflict, first, self.log.term_at(first), new_entries[0].term, old_last);
            out.note(Note::ConflictRemoved { first, last: old_last, leader });
        }
        self.replace_entries_after(last_kept, new_entries);

        // Usually all entries are new, and the write can share them with the message instead of copying them.
        let entries = if present == 0 { append.entries.clone() } else { new_entries.into() };
        self.persist(Write::Entries { term: is_new_term.then_some(self.term), after: last_kept, entries }, out);
        if is_new_term {
            self.writes.mark_latest_as_term_write();
        }
        out.note(Note::EntriesStored { first, last: self.log.last_index(), leader });

        // Adding or deleting a membership change can change whether this node may campaign.
        let members_may_differ = has_conflict || new_entries.iter().any(|entry| entry.members().is_some());
        if members_may_differ {
            self.reset_election_timer(config, out);
        }
    }

    /// Replaces all entries after `after` in memory. Membership changes take effect as soon as they are in the log, and
    /// are undone if they are deleted from it (dissertation, §4.1).
    fn replace_entries_after(&mut self, after: LogIndex, entries: &[Entry]) {
        self.log.replace_after(after, entries);
        // What the disk has beyond `after` is no longer a part of this log.
        self.flushed = self.flushed.min(after);

        let mut members_so_far = self.members().all();
        self.membership.truncate(after);
        for (index, entry) in (after.0 + 1..).zip(entries) {
            if let Some(members) = entry.members() {
                self.membership.push(LogIndex(index), *members);
                members_so_far = members_so_far.or(members.all());
            }
        }
        // Those that have dropped out may not know it. This node tells them if it becomes the leader.
        self.remember_non_members(members_so_far);
    }

    /// Raises `commitIndex` to `min(leaderCommit, index of last new entry)` (Figure 2).
    fn follow_leader_commit(&mut self, config: &Config, append: &AppendEntries, out: Out<'_>) {
        // The logs are known to match only up to the last entry of the message. Beyond it, this log may still have
        // entries that the leader will replace, and those must not be applied.
        let last_matching = append.last_index();
        let mut new_commit = append.commit.min(last_matching);

        let old_commit = self.commit;
        if config.has_bug(RaftBug::CommitFalls) && new_commit < old_commit {
            out.breach(Breach::new("bug-commit-falls").at(old_commit.0));
            self.commit = new_commit;
        }
        if config.has_bug(RaftBug::CommitWithoutMinimum) {
            new_commit = append.commit.min(self.log.last_index());
            if new_commit > last_matching.max(old_commit) {
                out.breach(Breach::new("bug-commits-unchecked").at(new_commit.0));
            }
        }
        self.advance_commit(config, new_commit, out);
        fired!(out, FollowCommit, append.commit, last_matching, old_commit, self.commit);
    }

    /// Tells the leader up to which entry the logs match, as soon as that entry is on disk.
    fn acknowledge_entries(&self, config: &Config, leader: NodeId, append: &AppendEntries, out: Out<'_>) {
        // Later entries of this log may differ from the leader's, so the leader must not count them as replicas.
        let mut matched = append.last_index();
        if config.ack_committed {
            // Committed entries match the log of every leader.
            matched = matched.max(self.commit);
        }
        if config.has_bug(RaftBug::AckOwnLast) {
            if self.log.last_index() > matched {
                out.breach(Breach::new("bug-acks-unchecked").toward(leader).at(self.log.last_index().0));
            }
            matched = self.log.last_index();
        }
        if config.has_bug(RaftBug::AckBeforeFsync) && matched > self.flushed {
            let breach = Breach::new("bug-acks-before-disk").toward(leader).at(matched.0);
            out.breach(breach.harmless_if(HarmlessIf::SlotIsDurable));
        }
        let after =
            if config.has_bug(RaftBug::AckBeforeFsync) { NO_WAIT } else { self.flush_of_entry(config, matched) };
        self.reply_to_append(leader, append.round, AppendResult::Matched(matched), after, out);
    }

    /// Tells the leader that its entries do not continue this log, so that it tries earlier ones. `mismatch` is the
    /// index at which the two logs differ.
    fn reject_entries(
        &mut self,
        config: &Config,
        leader: NodeId,
        append: &AppendEntries,
        mismatch: LogIndex,
        is_new_term: bool,
        out: Out<'_>,
    ) {
        if is_new_term {
            self.persist_term_and_vote(config, out);
        }
        out.note(Note::LogMismatch { from: leader, at: mismatch, own: self.log.term_at(mismatch) });
        let hint = config.hints.then(|| self.conflict_hint(append));
        let result = AppendResult::Mismatch { prev: append.prev_index, hint };
        self.reply_to_append(leader, append.round, result, self.flush_of_term(config), out);
    }

    /// The last entry of this log that may match the leader's, with its term (§5.3, last paragraphs). The leader's
    /// entries before `prev_index` have at most the term `prev_term`, so entries of later terms cannot match.
    fn conflict_hint(&self, append: &AppendEntries) -> (LogIndex, Term) {
        let last = self.log.last_index().min(append.prev_index.prev());
        let index = self.log.find_conflict_by_term(last, append.prev_term);
        (index, self.log.term_at(index).unwrap_or_default())
    }

    /// Answers the leader's message of `round`, once the write `after` is on disk.
    pub(super) fn reply_to_append(&self, to: NodeId, round: u64, result: AppendResult, after: After, out: Out<'_>) {
        self.report_response(matches!(result, AppendResult::Matched(_)), out);
        let reply = Message::AppendEntriesReply { term: self.term, round, last: self.log.last_index(), result };
        out.send_after(to, reply, after);
    }

    /// Reports the rule "Respond to RPCs". Candidates and leaders respond, too, but Figure 2 lists it only for
    /// followers.
    pub(super) fn report_response(&self, is_positive: bool, out: Out<'_>) {
        if matches!(self.role, Role::Follower { .. }) {
            fired!(out, Respond, is_positive);
        }
    }
}
