//! The candidate's side of an election (paper, §5.2): when a node campaigns, how it counts votes, and how it becomes
//! the leader.
//!
//! ```text
//!              timeout                     majority                    majority
//!   follower ----------> pre-candidate ---------------> candidate ---------------> leader
//!                        (old term, if pre_vote)        (new term, votes for itself)
//! ```
//!
//! With pre-vote, a node first asks whether it could win and leaves its term as it is (dissertation, §9.6). So a node
//! that was cut off does not depose the leader when it returns. The voter's side is in `votes`.

use crate::protocol::After;
use crate::quorum::VoteResult;
use crate::raft::bugs::RaftBug;
use crate::raft::fired::fired;
use crate::raft::progress::Progress;
use crate::raft::state::{Candidate, Leader, Role};
use crate::raft::{CampaignReason, Config, Entry, Message, Note, Out, Raft, RequestVote, Timer};
use crate::types::{LogIndex, NodeId, NodeSet, Spread, Term};

/// An answer to a candidate: a RequestVoteReply, or its own vote.
pub(super) struct Vote {
    pub(super) from: NodeId,
    pub(super) term: Term,
    pub(super) granted: bool,
    /// Whether it answers a pre-vote.
    pub(super) pre: bool,
}

impl Raft {
    /// Whether this node may become a candidate: it is a voter, either now or if its uncommitted membership changes are
    /// lost. A node that has removed itself may have to lead until that change is committed (dissertation, §4.2.2).
    pub(super) fn may_campaign(&self) -> bool {
        self.membership.from(self.commit).any(|members| members.electorate().contains(self.id))
    }

    /// Starts an election, or a pre-vote if that is on.
    pub(super) fn campaign(&mut self, config: &Config, why: CampaignReason, out: Out<'_>) {
        if self.is_leader() || !self.may_campaign() {
            return;
        }
        self.election_attempts = self.election_attempts.saturating_add(1);
        let is_retry = self.election_attempts > 1 && why == CampaignReason::Timeout;
        let why = if is_retry { CampaignReason::Retry } else { why };
        if config.pre_vote {
            self.start_pre_vote(config, why, out);
        } else {
            match self.role {
                _ if why == CampaignReason::Operator => {}
                Role::Candidate(Candidate { pre: false, .. }) => fired!(out, CandidateTimeout, self.term),
                _ => fired!(out, FollowerTimeout, self.term),
            }
            self.start_election(config, why, out);
        }
    }

    /// The leader hands over to this node (dissertation, §3.10). There is no pre-vote, since the leader agrees.
    pub(super) fn handle_timeout_now(&mut self, config: &Config, from: NodeId, out: Out<'_>) {
        if self.leader() == Some(from) && self.may_campaign() {
            fired!(out, Transfer);
            self.start_election(config, CampaignReason::LeadershipTransfer(from), out);
        }
    }

    /// Asks the other voters whether they would vote for this node. Its term stays the same.
    fn start_pre_vote(&mut self, config: &Config, why: CampaignReason, out: Out<'_>) {
        self.role = Role::Candidate(Candidate { pre: true, ..Candidate::default() });
        out.note(Note::PreVoteStarted { term: self.term.next(), why });
        self.start_vote_timers(config, out);
        self.request_votes(config, self.voting_peers(), out);
        // A pre-vote is not a promise, so the node's own one counts before anything is on disk.
        self.count_vote(config, Vote { from: self.id, term: self.term.next(), granted: true, pre: true }, out);
    }

    /// Enters a new term, votes for itself and asks the other voters for their votes.
    fn start_election(&mut self, config: &Config, why: CampaignReason, out: Out<'_>) {
        self.term = self.term.next();
        self.vote = Some(self.id);
        // The node counts its own vote once it is on disk.
        self.persist_term_and_vote(config, out);
        let leadership_transfer = matches!(why, CampaignReason::LeadershipTransfer(_));
        self.role = Role::Candidate(Candidate { leadership_transfer, ..Candidate::default() });
        fired!(out, StartElection, self.term, self.voting_peers());
        out.note(Note::ElectionStarted { term: self.term, why });
        self.start_vote_timers(config, out);
        self.request_votes(config, self.voting_peers(), out);
    }

    /// Each election draws a new random timeout, so that split votes are rare (§5.2).
    fn start_vote_timers(&self, config: &Config, out: Out<'_>) {
        out.arm(Timer::Election, self.election_timeout(config));
        out.arm(Timer::Retry, Spread::exactly(config.heartbeat));
    }

    fn voting_peers(&self) -> NodeSet {
        self.members().electorate().without(self.id)
    }

    fn request_votes(&self, config: &Config, voters: NodeSet, out: Out<'_>) {
        let Role::Candidate(Candidate { pre, leadership_transfer, .. }) = self.role else { return };
        let term = if pre { self.term.next() } else { self.term };
        let last_index = self.log.last_index();
        let last_term = self.log.last_term();
        let apart = config.has_bug(RaftBug::TermAndVoteApart);
        let after = if apart { After::Write(self.writes.term_and_vote) } else { After::Everything };
        for to in voters.iter() {
            let request = RequestVote { term, last_index, last_term, pre, leadership_transfer };
            out.send_after(to, Message::RequestVote(request), after);
        }
    }

    /// Asks the voters that have not answered again, since messages can be lost (§5.1).
    pub(super) fn retry_vote_requests(&mut self, config: &Config, out: Out<'_>) {
        if let Role::Candidate(Candidate { granted, refused, .. }) = self.role {
            fired!(out, AskAgain);
            out.arm(Timer::Retry, Spread::exactly(config.heartbeat));
            self.request_votes(config, self.voting_peers().minus(granted).minus(refused), out);
        }
    }

    /// Counts a vote, including the candidate's own. Ignores duplicates and answers to earlier elections.
    pub(super) fn count_vote(&mut self, config: &Config, vote: Vote, out: Out<'_>) {
        let Vote { from, term, granted, pre } = vote;
        let Role::Candidate(candidate) = &mut self.role else { return };
        let expected_term = match (candidate.pre, granted) {
            (false, _) => self.term,
            (true, true) => self.term.next(),
            // A node that refuses a pre-vote answers with its own term.
            (true, false) => term,
        };
        let old = config.has_bug(RaftBug::CountVotesOfOldTerm) && granted && term < expected_term;
        if pre != candidate.pre || term != expected_term && !old {
            return;
        }
        let answers = if granted { &mut candidate.granted } else { &mut candidate.refused };
        let is_duplicate = !answers.insert(from);
        if is_duplicate && !(granted && candidate.count_duplicate(config, from)) {
            return;
        }
        let granted_by = candidate.granted;
        let refused_by = candidate.refused;
        let twice = candidate.counted_twice();
        let members = *self.members();
        if from != self.id {
            let count =
                |voters: NodeSet| (granted_by.and(voters).len() + twice.and(voters).len(), config.quorum_size(voters));
            let (votes, needed) = count(members.voters);
            let old = members.is_joint().then(|| count(members.outgoing));
            out.note(Note::VoteCounted { from, granted, votes, needed, old, pre });
        }
        let result = config.vote_result(&members, (granted_by, twice), refused_by);
        if pre {
            fired!(out, PreVote);
        } else {
            fired!(out, CountVotes, granted_by, members.voters, members.outgoing, result == VoteResult::Won);
        }
        match result {
            VoteResult::Pending => {}
            VoteResult::Won if pre => self.start_election(config, CampaignReason::PreVoteWon, out),
            VoteResult::Won => {
                let electorate = members.electorate();
                out.note(Note::Elected {
                    term: self.term,
                    votes: granted_by.and(electorate).len(),
                    of: electorate.len(),
                });
                self.become_leader(out);
                self.start_leading(config, out);
            }
            // Another candidate may win. If none does, the election timer starts the next election.
            VoteResult::Lost => {
                fired!(out, ElectionLost);
                out.note(Note::ElectionLost { term: expected_term, pre });
                self.become_follower(config, self.term, None, out);
            }
        }
    }

    /// Becomes the leader of its term. [`Raft::start_leading`] then announces it to the other nodes.
    pub(super) fn become_leader(&mut self, out: Out<'_>) {
        let next = self.log.last_index().next();
        let nodes = self.members().all().with(self.id).iter().last().map_or(0, |last| usize::from(last.0));
        let uncommitted = (self.commit.0 + 1..next.0).filter_map(|index| self.log.get(LogIndex(index)));
        let leader = Leader {
            progress: vec![Progress::new(next); nodes],
            uncommitted_earlier: uncommitted.map(Entry::bytes).sum(),
            clock: self.log.last_time(),
            ..Leader::default()
        };
        self.role = Role::Leader(Box::new(leader));
        self.election_attempts = 0;
        self.priority_refusals = 0;
        self.incoming_snapshot = None;
        out.disarm(Timer::Election);
        out.disarm(Timer::Retry);
        self.forget_leader_contact(out);
    }

    /// Follows no leader until one is heard again, and stops withholding votes (etcd: `ForgetLeader`).
    pub(super) fn forget_leader(&mut self, config: &Config, out: Out<'_>) {
        out.note(Note::LeaderForgotten { leader: self.leader() });
        // A candidate has no leader to forget and stays a candidate.
        if self.leader().is_some() {
            self.become_follower(config, self.term, None, out);
        }
        self.forget_leader_contact(out);
    }
}

impl Candidate {
    /// Injected bug: counts the second answer of a voter. Returns whether it does.
    fn count_duplicate(&mut self, config: &Config, from: NodeId) -> bool {
        #[cfg(feature = "bugs")]
        if config.has_bug(RaftBug::CountDuplicateVotes) {
            return self.twice.insert(from);
        }
        let _ = (config, from);
        false
    }

    /// Injected bug: the voters whose vote was counted twice.
    pub(super) fn counted_twice(&self) -> NodeSet {
        #[cfg(feature = "bugs")]
        return self.twice;
        #[cfg(not(feature = "bugs"))]
        NodeSet::EMPTY
    }
}
