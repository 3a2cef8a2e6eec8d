//! What a Raft node adds to its events, see [`Remark`].

use super::note_text::vote_refused;
use crate::kv::{Read, Request, error_kind, outcome_text, schedule_text};
use crate::protocol::{Remark, Sentence, already_counted, known_entries, nothing_new, reason, sentence};
use crate::raft::progress::ProgressState;
use crate::raft::state::Role;
use crate::raft::{AppendEntries, AppendResult, Config, InstallSnapshot, Message, Raft, RequestVote, VoteRefusal};
use crate::types::{LogIndex, NodeId, Term};

impl Raft {
    /// Says that a leader with the bug `local_read` has no lease or confirmation, although its note claims one.
    pub(in crate::raft) fn remark_on_unconfirmed_read(&self, request: &Request, how: Read) -> Option<Remark> {
        let command = &request.command;
        let found = self.state_machine.store.get(command.key()?);
        let result = schedule_text(command, &found);
        let outcome = outcome_text(&found);
        let error = error_kind(&found);
        Some(Remark::Rewording(sentence!(
            "read-answered"(result, index = self.applied, how, command, outcome, error, unconfirmed = true),
            "{result} at entry {index}: because of a bug, it has not checked that it still leads"
        )))
    }

    /// A note does not know whose it is, so it would say that n2 has voted for n2.
    pub(in crate::raft) fn remark_on_own_vote(&self, candidate: NodeId, why: VoteRefusal) -> Option<Remark> {
        (why == VoteRefusal::VotedFor(self.id)).then(|| {
            let why = reason!("already-voted"(other = self.id), "it has already voted for itself in this term");
            Remark::Rewording(vote_refused(candidate, false, why))
        })
    }

    /// Says whether a node that withholds its vote has really heard from a leader.
    pub(in crate::raft) fn remark_on_withheld_vote(&self, candidate: NodeId, request: &RequestVote) -> Option<Remark> {
        if self.is_leader() {
            return None;
        }
        let started = self.assumes_leader_contact;
        let why = if started {
            reason!(
                "leader-heard"(started),
                "it has just started, and withholds its vote for one election timeout in case it backed a lease before \
                 a crash"
            )
        } else {
            reason!("leader-heard"(started), "it has recently heard from a leader")
        };
        Some(Remark::Rewording(vote_refused(candidate, request.pre, why)))
    }
}

/// Why a message changes nothing. These look at the node before it handles the message.
impl Raft {
    /// None if the message has an effect, or gets a refusal, which is an event of its own.
    pub(in crate::raft) fn why_ignored(&self, config: &Config, from: NodeId, message: &Message) -> Option<Sentence> {
        // Many injected bugs consist in not ignoring a message.
        if config.bugs.any() {
            return None;
        }
        if self.ignores_term_of(config, from, message) {
            return Some(reason!(
                "sender-removed"(),
                "ignores it: {} is not a member, so its term does not count",
                from
            ));
        }
        let term = message.term();
        if let Message::InstallSnapshot(part) = message {
            let follows = term > self.term || (term == self.term && !self.is_leader());
            return if follows { self.why_part_ignored(part) } else { None };
        }
        if term > self.term && message.has_senders_term() {
            return None;
        }

        match *message {
            Message::RequestVote(_) | Message::InstallSnapshot(_) | Message::Forward { .. } => None,
            Message::AppendEntries(ref append) => self.why_nothing_stored(append),
            Message::RequestVoteReply { granted, pre, .. } => self.why_vote_ignored(from, term, granted, pre),
            Message::ReadIndex { .. } => (!self.is_leader()).then(not_leading),
            _ if term < self.term => Some(term_passed(term)),
            Message::TimeoutNow { .. } if !self.may_campaign() => {
                Some(reason!("may-not-campaign"(), "ignores it: it is not a voter"))
            }
            Message::TimeoutNow { .. } => (self.leader() != Some(from))
                .then(|| reason!("not-its-leader"(), "ignores it: it does not follow {}", from)),
            Message::ReadIndexReply { request, .. } => {
                let is_waiting = self.follower_reads.iter().any(|read| read.request.origin == Some(request));
                (!is_waiting).then(|| reason!("read-not-waiting"(), "ignores it: that read no longer waits here"))
            }
            _ if !self.is_leader() => Some(not_leading()),
            Message::AppendEntriesReply { round, .. } | Message::InstallSnapshotReply { round, .. }
                if self.is_before_rejoin(from, round) =>
            {
                Some(reason!("before-rejoin"(), "ignores it: it dates from before {} was added again", from))
            }
            Message::AppendEntriesReply { result, .. } => self.why_result_ignored(from, result),
            Message::InstallSnapshotReply { index, received, .. } => self.why_no_part_sent(from, index, received),
        }
    }

    fn why_vote_ignored(&self, from: NodeId, term: Term, granted: bool, pre: bool) -> Option<Sentence> {
        // A refused pre-vote carries the voter's term, and counts whatever that is.
        if !pre && term < self.term {
            return Some(term_passed(term));
        }
        let candidate = match &self.role {
            Role::Candidate(candidate) => candidate,
            Role::Leader(_) => return Some(reason!("already-leading"(), "ignores it: it already leads")),
            Role::Follower { .. } => return Some(reason!("not-candidate"(), "ignores it: it is not a candidate")),
        };
        let is_of_other_pre_vote = pre && granted && term != self.term.next();
        if pre != candidate.pre || is_of_other_pre_vote {
            return Some(reason!("earlier-election"(), "ignores it: it answers an earlier request for votes"));
        }
        let counted = if granted { candidate.granted } else { candidate.refused };
        counted.contains(from).then(already_counted)
    }

    fn why_nothing_stored(&self, append: &AppendEntries) -> Option<Sentence> {
        let last = append.last_index();
        let last_term = append.entries.last()?.term;
        let has_last = self.log.term_at(last) == Some(last_term) || last < self.log.base().index;
        let follows = append.term == self.term && !self.is_leader();
        (follows && has_last).then(|| known_entries(last.0))
    }

    /// The answer still shows the leader that the follower is alive, so it is not ignored as a whole.
    fn why_result_ignored(&self, from: NodeId, result: AppendResult) -> Option<Sentence> {
        let peer = self.progress_of_target(from)?;
        match result {
            AppendResult::Matched(index) => (index <= peer.matched).then(|| nothing_new(from, peer.matched.0)),
            AppendResult::Mismatch { prev, .. } => (!peer.is_current_rejection(prev))
                .then(|| reason!("rejection-outdated"(), "ignores the rejection, which answers an earlier attempt")),
        }
    }

    fn why_part_ignored(&self, part: &InstallSnapshot) -> Option<Sentence> {
        let index = part.base.index;
        if index <= self.commit {
            return Some(reason!(
                "snapshot-outdated"(index, applied = self.applied),
                "ignores the snapshot up to entry {index}: it has already applied entry {applied}"
            ));
        }
        let incoming = self.incoming_snapshot.as_ref().filter(|incoming| incoming.is_snapshot_of(part));
        let received = incoming.map_or(0, |incoming| incoming.received());
        (part.offset != received).then(|| {
            reason!(
                "part-unexpected"(offset = part.offset, received),
                "ignores this part of the snapshot: it begins at byte {offset}, and the next one must begin at \
                 {received}"
            )
        })
    }

    fn why_no_part_sent(&self, from: NodeId, index: LogIndex, received: u64) -> Option<Sentence> {
        match &self.progress_of_target(from)?.state {
            ProgressState::Snapshot { snapshot, offset, .. } if snapshot.index == index => (received == *offset)
                .then(|| reason!("part-already-sent"(), "has already sent the part that it asks for")),
            _ => Some(reason!("snapshot-not-sent"(), "sends no further part: it is no longer sending that snapshot")),
        }
    }
}

fn term_passed(term: Term) -> Sentence {
    reason!("term-passed"(term), "ignores it: it is from term {term}, which has passed")
}

fn not_leading() -> Sentence {
    reason!("not-leading"(), "ignores it: it does not lead")
}
