//! Reports the steps in which an injected bug makes a difference, as a [`Breach`].
//!
//! A bug that is on changes nothing in most steps: most candidates would get their votes anyway. So each function here
//! compares what the node does with what a correct one would do. None of them changes the node. Where the difference is
//! plain in the line of the bug itself, the report is in that line.

use crate::kv::Request;
use crate::protocol::Breach;
use crate::raft::bugs::{RaftBug, Votes};
use crate::raft::state::Role;
use crate::raft::{AppendEntries, Config, Entry, Members, Message, Out, Raft, RequestVote, Snapshot};
use crate::types::{LogIndex, NodeId, NodeSet};

/// Whether there can be a breach, and somebody wants to know of it. Searches do not, and so do not pay for it.
fn is_watched(config: &Config, out: Out<'_>) -> bool {
    config.bugs.any() && out.keeps_rules()
}

/// Elections.
impl Raft {
    fn has_voted_for_other_than(&self, candidate: NodeId) -> bool {
        self.vote.is_some_and(|vote| vote != candidate)
    }

    /// Call it when a vote is granted, before the node records it.
    pub(super) fn report_wrong_vote(&self, config: &Config, to: NodeId, request: &RequestVote, out: Out<'_>) {
        if !is_watched(config, out) {
            return;
        }
        if self.has_voted_for_other_than(to) {
            out.breach(Breach::new("bug-second-vote").toward(to));
        } else if request.last_term < self.log.last_term() {
            let is_empty = request.last_index == LogIndex::ZERO;
            let kind = if is_empty { "bug-vote-for-shorter-log" } else { "bug-vote-for-older-log" };
            out.breach(Breach::new(kind).toward(to));
        } else if !self.log.allows_vote_for(request.last_term, request.last_index) {
            out.breach(Breach::new("bug-vote-for-shorter-log").toward(to));
        }
    }

    /// Call it when a message has restarted the election timer whatever it says. That does harm if it comes from a
    /// candidate that gets no vote.
    pub(super) fn report_timer_reset(&self, from: NodeId, message: &Message, out: Out<'_>) {
        let Message::RequestVote(request) = message else { return };
        let has_no_vote_left = request.term == self.term && self.has_voted_for_other_than(from);
        let is_log_behind = !self.log.allows_vote_for(request.last_term, request.last_index);
        let gets_no_vote = request.pre || request.term < self.term || has_no_vote_left || is_log_behind;
        if gets_no_vote && self.may_campaign() {
            out.breach(Breach::new("bug-timer-reset").toward(from));
        }
    }

    /// Call it when these votes have won an election.
    pub(super) fn report_wrong_victory(&self, config: &Config, votes: Votes, out: Out<'_>) {
        if config.has_bug(RaftBug::HalfQuorum) && !self.members().is_majority(votes.granted) {
            out.breach(Breach::new("bug-leads-without-majority"));
        }
    }
}

/// Replication.
impl Raft {
    /// Call it before a follower stores entries, of which it takes the first `present` ones to be in its log.
    pub(super) fn report_wrong_truncation(
        &self,
        config: &Config,
        leader: NodeId,
        append: &AppendEntries,
        present: usize,
        out: Out<'_>,
    ) {
        if !is_watched(config, out) {
            return;
        }

        let is_in_log = |(index, entry): &(u64, &Entry)| {
            LogIndex(*index) <= self.log.base().index || self.log.term_at(LogIndex(*index)) == Some(entry.term)
        };
        let matching = (append.prev_index.0 + 1..).zip(append.entries.iter()).take_while(is_in_log).count();

        let has_later_entries = self.log.last_index() > append.last_index();
        let has_no_conflict = matching == append.entries.len();
        if present > matching {
            let first_conflict = append.index_of_entry(matching).next();
            out.breach(Breach::new("bug-keeps-conflict").toward(leader).at(first_conflict.0));
        } else if present < matching && has_no_conflict && has_later_entries {
            out.breach(Breach::new("bug-deletes-without-conflict").toward(leader).at(self.log.last_index().0));
        }
    }

    /// Call it before a leader commits up to `index`. `match_index` returns the last entry that a node is known to
    /// have.
    pub(super) fn report_wrong_commit(
        &self,
        config: &Config,
        index: LogIndex,
        match_index: impl Fn(NodeId) -> LogIndex,
        out: Out<'_>,
    ) {
        if !is_watched(config, out) {
            return;
        }
        let has_majority = self.members().reached_by_majority(match_index) >= index;
        let is_of_old_term = self.log.term_at(index) != Some(self.term);
        let mut report = |bug: RaftBug, has_effect: bool, kind: &'static str| {
            if config.has_bug(bug) && has_effect {
                out.breach(Breach::new(kind).at(index.0));
            }
        };
        report(RaftBug::HalfQuorum, !has_majority, "bug-commits-without-majority");
        report(RaftBug::LearnersInQuorum, !has_majority, "bug-counts-learner");
        report(RaftBug::RemovedLeaderCountsItself, !has_majority, "bug-counts-itself");
        report(RaftBug::CommitOldTerm, is_of_old_term, "bug-commits-old-term");
    }

    /// Call it before a follower installs a snapshot.
    pub(super) fn report_wrong_install(&self, config: &Config, snapshot: &Snapshot, out: Out<'_>) {
        if !config.has_bug(RaftBug::SnapshotOverwritesNewer) {
            return;
        }
        let last = self.log.last_index();
        let matches_log = snapshot.index <= self.commit || self.log.digest_at(snapshot.index) == Some(snapshot.digest);
        if matches_log && last > snapshot.index {
            out.breach(Breach::new("bug-snapshot-deletes").at(last.0));
        }
    }
}

/// Requests, reads and members.
impl Raft {
    /// Call it when a leader has appended a request at `index`.
    pub(super) fn report_unrecognized_retry(&self, config: &Config, request: &Request, index: LogIndex, out: Out<'_>) {
        if !config.has_bug(RaftBug::NoSessions) || !out.keeps_rules() || request.origin.is_none() {
            return;
        }
        // A client sends one request at a time, so only its latest entry can have the same one.
        let client_of = |request: &Request| request.origin.map(|(client, _)| client);
        let earlier_entries = (1..index.0).rev().map_while(|earlier| self.log.get(LogIndex(earlier)));
        let latest = earlier_entries.filter_map(Entry::request).find(|it| client_of(it) == client_of(request));
        if latest.is_some_and(|latest| latest.origin == request.origin) {
            out.breach(Breach::new("bug-no-session").at(index.0));
        }
    }

    /// Call it when a leader has appended a request at `index`. A correct leader appends a retry too, but this one has
    /// just made its only check for duplicates.
    pub(super) fn report_unfiltered_retry(&self, config: &Config, request: &Request, index: LogIndex, out: Out<'_>) {
        if !config.filters_on_arrival() || !out.keeps_rules() || request.origin.is_none() {
            return;
        }
        let unapplied = (self.applied.next().0..index.0).filter_map(|earlier| self.log.get(LogIndex(earlier)));
        if unapplied.filter_map(Entry::request).any(|earlier| earlier.origin == request.origin) {
            out.breach(Breach::new("bug-filter-misses-retry").at(index.0));
        }
    }

    /// Call it when a leader goes ahead with a read.
    pub(super) fn report_early_read(&self, config: &Config, out: Out<'_>) {
        if config.has_bug(RaftBug::ReadIndexBeforeOwnTermCommit) && !self.has_committed_in_term() {
            out.breach(Breach::new("bug-early-read"));
        }
    }

    /// Call it before a leader records an answer to `round` that may reject a message of an earlier term.
    pub(super) fn report_late_refusal(&self, config: &Config, from: NodeId, round: u64, out: Out<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        let is_news = leader.progress.get(from.index()).is_some_and(|peer| round > peer.round);
        if config.has_bug(RaftBug::LateRefusalConfirmsRead) && is_news && !leader.reads.is_empty() {
            out.breach(Breach::new("bug-late-refusal").toward(from));
        }
    }

    /// Call it when a leader has counted an answer to `round` by its client, but not yet by its round.
    pub(super) fn report_late_read_ack(&self, from: NodeId, round: u64, out: Out<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        for read in &leader.reads {
            let Some(own_round) = read.round else { continue };
            let Some((client, _)) = read.reader.origin() else { continue };

            // A correct leader counts only answers to the read's own round or a later one.
            let has_answered = |id: &NodeId| {
                let is_this_answer = *id == from && round >= own_round;
                is_this_answer || leader.progress.get(id.index()).is_some_and(|peer| peer.round >= own_round)
            };
            let rightly_counted: NodeSet = self.members().all().iter().filter(has_answered).collect();

            let is_confirmed = |acks: NodeSet| self.members().is_majority(acks.with(self.id));
            if is_confirmed(leader.acks_by_client.acks(client)) && !is_confirmed(rightly_counted) {
                out.breach(Breach::new("bug-late-read-ack"));
            }
        }
    }

    /// Call it before a leader appends the members that an operator has asked for.
    pub(super) fn report_wrong_change(&self, config: &Config, new: &Members, out: Out<'_>) {
        let Role::Leader(leader) = &self.role else { return };
        let old = self.members();
        let skips_joint = !old.is_joint() && !new.is_joint() && old.needs_joint(new.voters);
        if config.has_bug(RaftBug::OneStepSwap) && skips_joint {
            out.breach(Breach::new("bug-one-step-change"));
        }
        if config.has_bug(RaftBug::SingleServerBeforeOwnTerm) && !self.has_committed_in_term() {
            out.breach(Breach::new("bug-early-change"));
        }
        let was_member = |id: &NodeId| leader.progress.get(id.index()).is_some_and(|peer| peer.was_contacted());
        if config.has_bug(RaftBug::LateAckAfterRejoin)
            && let Some(returning) = new.all().minus(old.all()).iter().find(was_member)
        {
            out.breach(Breach::new("bug-trusts-old-acks").toward(returning));
        }
    }
}
