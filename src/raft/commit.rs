//! Commitment (paper, §5.3 and §5.4.2): when an entry is safe, and how committed entries reach the state machine.

use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::Breach;
use crate::raft::bugs::RaftBug;
use crate::raft::config::RETRIES_RENEW;
use crate::raft::fired::fired;
use crate::raft::state::Role;
use crate::raft::{Applied, Config, Content, Members, NO_WAIT, Note, Out, Raft};
use crate::types::{LogIndex, NodeSet, Term};

impl Raft {
    /// The entries up to `last`, whose term is `term`, have reached this node's own disk. From now on a leader counts
    /// itself toward their majority.
    pub(super) fn handle_entries_flushed(&mut self, config: &Config, last: LogIndex, term: Term, out: Out<'_>) {
        // The entries may have been replaced while they were being written. Their replacements are not on disk yet.
        let is_still_in_log = self.log.term_at(last) == Some(term);
        if !is_still_in_log {
            return;
        }
        self.flushed = self.flushed.max(last);
        if last > self.commit {
            self.maybe_commit(config, out);
        }
    }

    /// The leader's commit rule (Figure 2): commits the highest entry that a majority has on disk, provided that it is
    /// from the current term. Does nothing on other nodes.
    pub(super) fn maybe_commit(&mut self, config: &Config, out: Out<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        // The leader's own copy counts like any other: only once it is on disk.
        let match_index = |id| if id == self.id { self.flushed } else { leader.matched(id) };
        let replicated = config.majority_match_index(self.members(), self.id, match_index);
        let is_committable = replicated > self.commit && self.may_commit_by_counting(config, replicated);
        let is_stuck = is_committable && self.is_commit_loop_stuck(config);
        let commits = is_committable && !is_stuck;

        // This block only reports to observers. If no new entry has a majority, the next one shows what is missing.
        if out.keeps_rules() {
            let n = replicated.max(self.commit.next());
            let Members { voters, outgoing, .. } = *self.members();
            let stored: NodeSet = voters.or(outgoing).iter().filter(|id| match_index(*id) >= n).collect();
            fired!(out, Commit, n, self.commit, self.log.term_at(n), self.term, stored, voters, outgoing, commits);
        }
        if is_stuck {
            out.breach(Breach::new("bug-stops-at-old-term").at(self.commit.next().0));
        }
        if commits {
            self.report_wrong_commit(config, replicated, match_index, out);
            self.advance_commit(config, replicated, out);
            // Reads wait for the first commit of the term, and a joint configuration ends once it is committed.
            self.start_read_round(config, out);
            self.finish_joint_change(config, out);
        }
    }

    /// Whether a majority of replicas is enough to commit the entry at `index`. For an entry of an earlier term it is
    /// not: a node whose log ends in a later term could still be elected and overwrite it (§5.4.2, Figure 8). Such an
    /// entry is committed only together with a later one of the current term.
    fn may_commit_by_counting(&self, config: &Config, index: LogIndex) -> bool {
        let Some(entry_term) = self.log.term_at(index) else { return false };
        let is_rule_off = !config.own_term_only || config.has_bug(RaftBug::CommitOldTerm);
        entry_term == self.term || is_rule_off
    }

    /// Whether the bug `commit_stops_at_old_term` keeps this leader from committing. Its loop goes upward from
    /// `commitIndex`, and ends at the first entry that may not be committed by counting. Terms never fall along a log,
    /// so if there is such an entry, the very first one is.
    pub(super) fn is_commit_loop_stuck(&self, config: &Config) -> bool {
        config.has_bug(RaftBug::CommitStopsAtOldTerm) && !self.may_commit_by_counting(config, self.commit.next())
    }

    /// Raises `commitIndex` to `new_commit` and applies the newly committed entries in order (Figure 2, Rules for All
    /// Servers). Never lowers it, because a delayed message can carry an old `leaderCommit`.
    pub(super) fn advance_commit(&mut self, config: &Config, new_commit: LogIndex, out: Out<'_>) {
        if new_commit <= self.commit {
            return;
        }
        assert!(new_commit <= self.log.last_index(), "committed entries are in the log");
        let old_commit = self.commit;
        self.commit = new_commit;
        let joint = self.members().is_joint();
        out.note(Note::Committed { first: old_commit.next(), last: new_commit, led: self.is_leader(), joint });

        fired!(out, Apply, self.commit, self.applied);
        while self.applied < self.commit {
            self.apply_next_entry(config, out);
        }

        // Each of these may have been waiting for an entry to be committed or applied.
        self.answer_follower_reads(out);
        self.step_down_if_removed(config, old_commit, out);
        self.compact_if_due(config, out);
    }

    /// Increments `lastApplied` and applies that entry to the state machine. It must be committed.
    fn apply_next_entry(&mut self, config: &Config, out: Out<'_>) {
        self.applied = self.applied.next();
        let index = self.applied;
        let entry = self.log.get(index).expect("committed entries are in the log");
        match &entry.content {
            // There is nothing to do: the members took effect when the entry was appended (§6).
            Content::Members(members) => out.note(Note::MembersCommitted { index, members: *members }),
            // A real server applies the commands to its own state machine, see `hosted`.
            Content::Command { .. } if self.is_hosted() => {}
            Content::Command { request, session } => {
                let applied = match session {
                    Some(timeout) => self.state_machine.apply_once(request, entry.time, *timeout),
                    // The filter on arrival needs the result, although nothing is checked here.
                    None if config.filters_on_arrival() => self.state_machine.execute_in_session(request, entry.time),
                    None => self.state_machine.apply(request),
                };
                if matches!(applied, Applied::Duplicate(_)) && config.follows(RETRIES_RENEW) {
                    self.state_machine.renew_session(request, entry.time);
                }
                self.answer_client(request, &applied, out);
                out.note_with(|| Note::Applied { index, request: request.clone(), applied });
            }
        }

        // The entry no longer counts against the limit `uncommitted_bytes`, which makes room for new requests.
        if let Role::Leader(leader) = &mut self.role {
            let is_own_term = entry.term == self.term;
            let uncommitted = if is_own_term { &mut leader.uncommitted_own } else { &mut leader.uncommitted_earlier };
            *uncommitted = uncommitted.saturating_sub(entry.bytes());
        }
    }

    /// If this node leads, sends the client the result of the entry that was just applied. It does so even if an
    /// earlier leader received the request, because the client may still be waiting.
    fn answer_client(&self, request: &Arc<Request>, applied: &Applied, out: Out<'_>) {
        if !self.is_leader() {
            return;
        }
        let Some(answer) = applied.answer() else { return };
        if let Some((client, _)) = request.origin {
            fired!(out, AnswerClient, self.applied, client.0);
        }
        // Committed entries are on the disks of a majority, so the answer need not wait for this node's own disk.
        out.reply_after(request, answer, NO_WAIT);
    }
}
