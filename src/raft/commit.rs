//! Commitment (paper, §5.3 and §5.4.2): when an entry is safe, and how committed entries reach the state machine.

use std::sync::Arc;

use crate::kv::Request;
use crate::protocol::{After, Answer};
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::state::Role;
use crate::raft::{Applied, Config, Content, Members, Note, Out, Raft};
use crate::types::{LogIndex, NodeSet, Term};

impl Raft {
    /// Entries up to `last` are on this node's own disk. From now on this node counts itself towards their majority.
    pub(super) fn handle_entries_flushed(&mut self, config: &Config, last: LogIndex, term: Term, out: Out<'_>) {
        // The log may have changed since the write started.
        if self.log.term_at(last) == Some(term) {
            self.flushed = self.flushed.max(last);
            if last > self.commit {
                self.maybe_commit(config, out);
            }
        }
    }

    /// Commits the highest entry that a majority has on disk, if it is from the leader's own term. Entries of earlier
    /// terms are never committed by counting copies, only together with a later entry of this term (§5.4.2, Figure 8).
    pub(super) fn maybe_commit(&mut self, config: &Config, out: Out<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        let match_index = |id| if id == self.id { self.flushed } else { leader.matched(id) };
        let replicated = config.majority_match_index(self.members(), self.id, match_index);
        let any_term = !config.own_term_only || config.has_bug(RaftBug::CommitOldTerm);
        let commits =
            replicated > self.commit && self.log.term_at(replicated).is_some_and(|term| any_term || term == self.term);
        if out.keeps_rules() {
            // Without a majority for any new entry, the next one shows what is missing.
            let (n, Members { voters, outgoing, .. }) = (replicated.max(self.commit.next()), *self.members());
            let stored: NodeSet = voters.or(outgoing).iter().filter(|id| match_index(*id) >= n).collect();
            fired!(out, Commit, n, self.commit, self.log.term_at(n), self.term, stored, voters, outgoing, commits);
        }
        if commits {
            self.advance_commit(config, replicated, out);
            // These may have waited for the first commit of the term, or for the commit of a membership change.
            self.start_read_round(config, out);
            self.finish_joint_change(config, out);
        }
    }

    /// Raises `commitIndex` to `to` and applies the entries in between. Never lowers it.
    pub(super) fn advance_commit(&mut self, config: &Config, to: LogIndex, out: Out<'_>) {
        if to <= self.commit {
            return;
        }
        assert!(to <= self.log.last_index(), "committed entries are in the log");
        let from = std::mem::replace(&mut self.commit, to);
        let joint = self.members().is_joint();
        out.note(Note::Committed { first: from.next(), last: to, led: self.is_leader(), joint });
        fired!(out, Apply, self.commit, self.applied);
        while self.applied < self.commit {
            self.applied = self.applied.next();
            self.apply(out);
        }
        self.answer_follower_reads(out);
        self.step_down_if_removed(config, from, out);
        self.compact_if_due(config, out);
    }

    /// Applies the entry at `self.applied` to the state machine.
    fn apply(&mut self, out: Out<'_>) {
        let entry = self.log.get(self.applied).expect("committed entries are in the log");
        let term = entry.term;
        let time = entry.time;
        let bytes = entry.bytes();
        match &entry.content {
            // Members are in effect since the entry was appended (§6).
            Content::Members(members) => {
                out.note(Note::MembersCommitted { index: self.applied, members: *members });
            }
            Content::Command { .. } if self.is_hosted => {}
            Content::Command { request, session } => {
                let request = request.clone();
                let applied = match session {
                    Some(timeout) => self.state_machine.apply_once(&request, time, *timeout),
                    None => self.state_machine.apply(&request),
                };
                self.answer_client(&request, &applied, out);
                let index = self.applied;
                out.note_with(|| Note::Applied { index, request, applied });
            }
        }
        if let Role::Leader(leader) = &mut self.role {
            let is_own = term == self.term;
            let uncommitted = if is_own { &mut leader.uncommitted_own } else { &mut leader.uncommitted_earlier };
            *uncommitted = uncommitted.saturating_sub(bytes);
        }
    }

    /// The leader answers the client, even if an earlier leader received the request: the client may still wait for it.
    fn answer_client(&self, request: &Arc<Request>, applied: &Applied, out: Out<'_>) {
        let answer = match applied {
            _ if !self.is_leader() => return,
            Applied::Executed(outcome) | Applied::Duplicate(outcome) => Answer::Done(outcome.clone()),
            Applied::Expired => Answer::Expired,
            Applied::Superseded => return,
        };
        if let Some((client, _)) = request.origin {
            fired!(out, AnswerClient, self.applied, client.0);
        }
        // Committed entries are on the disks of a majority, so the answer need not wait for this node's own disk.
        out.reply_after(request, answer, After::Write(0));
    }
}
