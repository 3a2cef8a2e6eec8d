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

use crate::protocol::{After, Breach};
use crate::quorum::VoteResult;
use crate::raft::bugs::{RaftBug, Votes};
use crate::raft::fired::fired;
use crate::raft::progress::Progress;
use crate::raft::state::{Candidate, Leader, Role};
use crate::raft::{CampaignReason, Config, Entry, Members, Message, Note, Out, Raft, RequestVote, Timer};
use crate::types::{LogIndex, NodeId, NodeSet, Spread, Term};

/// An answer to a candidate: a RequestVoteReply, or its own vote.
#[derive(Clone, Copy)]
pub(super) struct Vote {
    pub(super) from: NodeId,
    /// The voter's term. In a granted pre-vote, the term of the election to come.
    pub(super) term: Term,
    pub(super) granted: bool,
    /// Whether it answers a pre-vote.
    pub(super) pre: bool,
}

impl Raft {
    pub(super) fn may_campaign(&self) -> bool {
        self.membership.lets_campaign(self.id, self.commit)
    }

    /// Starts an election (Figure 2, Rules for Followers and for Candidates), or first a pre-vote if that option is on.
    pub(super) fn campaign(&mut self, config: &Config, why: CampaignReason, out: Out<'_>) {
        if self.is_leader() || !self.may_campaign() {
            return;
        }
        self.election_attempts = self.election_attempts.saturating_add(1);
        let is_retry = why == CampaignReason::Timeout && self.election_attempts > 1;
        let why = if is_retry { CampaignReason::Retry } else { why };
        if config.pre_vote {
            return self.start_pre_vote(config, why, out);
        }

        // Figure 2 has one timeout rule for candidates and one for followers, and none for an operator's command.
        if why != CampaignReason::Operator {
            if self.is_candidate() {
                fired!(out, CandidateTimeout, self.term);
            } else {
                fired!(out, FollowerTimeout, self.term);
            }
        }
        self.start_election(config, why, out);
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
        // The node counts its own vote only once this write is on disk, in `handle_flushed`. Its requests wait for
        // the same write, so this matters only for a sole voter, which would otherwise lead a term that a crash can
        // make it forget.
        self.persist_term_and_vote(config, out);
        if config.has_bug(RaftBug::TermAndVoteApart) {
            out.breach(Breach::new("bug-term-and-vote-apart"));
        }
        let leadership_transfer = matches!(why, CampaignReason::LeadershipTransfer(_));
        self.role = Role::Candidate(Candidate { leadership_transfer, ..Candidate::default() });
        fired!(out, StartElection, self.term, self.voting_peers());
        out.note(Note::ElectionStarted { term: self.term, why });
        self.start_vote_timers(config, out);
        self.request_votes(config, self.voting_peers(), out);
    }

    /// Starts the timers of a candidate. Each election draws a new random timeout, so that two candidates that split
    /// the vote are unlikely to split it again (§5.2).
    fn start_vote_timers(&self, config: &Config, out: Out<'_>) {
        out.arm(Timer::Election, self.election_timeout(config));
        out.arm(Timer::Retry, Spread::exactly(config.heartbeat));
    }

    fn voting_peers(&self) -> NodeSet {
        self.members().electorate().without(self.id)
    }

    /// Sends this candidate's RequestVote to `voters`.
    fn request_votes(&self, config: &Config, voters: NodeSet, out: Out<'_>) {
        let Role::Candidate(Candidate { pre, leadership_transfer, .. }) = self.role else { return };
        let request = RequestVote {
            // A pre-vote asks about the next term without entering it.
            term: if pre { self.term.next() } else { self.term },
            last_index: self.log.last_index(),
            last_term: self.log.last_term(),
            pre,
            leadership_transfer,
        };
        // The request waits until the candidate's term and its own vote are on disk (dissertation, §3.8).
        let mut after = After::Everything;
        if config.has_bug(RaftBug::TermAndVoteApart) {
            after = After::Write(self.writes.term_and_vote);
        }
        for to in voters.iter() {
            out.send_after(to, Message::RequestVote(request), after);
        }
    }

    /// Repeats the request to the voters that have not answered, since messages can be lost (§5.1).
    pub(super) fn retry_vote_requests(&mut self, config: &Config, out: Out<'_>) {
        let Role::Candidate(Candidate { granted, refused, .. }) = self.role else { return };
        fired!(out, AskAgain);
        out.arm(Timer::Retry, Spread::exactly(config.heartbeat));
        let silent_voters = self.voting_peers().minus(granted).minus(refused);
        self.request_votes(config, silent_voters, out);
    }

    /// Counts a vote or a refusal, including the candidate's own vote, and ends the election if that decides it.
    /// Ignores duplicates and answers of an earlier term, except refused pre-votes: those carry the voter's own term,
    /// so an old one cannot be told from a current one.
    pub(super) fn count_vote(&mut self, config: &Config, vote: Vote, out: Out<'_>) {
        let Role::Candidate(candidate) = &mut self.role else { return };
        // A pre-vote promises nothing, so it must never count as a vote.
        if vote.pre != candidate.pre {
            return;
        }
        // A vote from an earlier term must not count: the voter may have chosen another candidate in this one.
        let expected_term = vote.expected_term(self.term);
        let counts_old_vote = config.has_bug(RaftBug::CountVotesOfOldTerm) && vote.granted && vote.term < expected_term;
        if vote.term != expected_term && !counts_old_vote {
            return;
        }
        let is_new_answer = candidate.record(config, vote);
        if !is_new_answer {
            return;
        }

        let votes = candidate.votes();
        if counts_old_vote {
            out.breach(Breach::new("bug-counts-old-vote").toward(vote.from));
        } else if vote.granted && votes.counted_twice.contains(vote.from) {
            out.breach(Breach::new("bug-counts-vote-twice").toward(vote.from));
        }
        let members = *self.members();
        if vote.from != self.id {
            out.note(vote_counted_note(config, &members, vote, votes));
        }
        let result = config.vote_result(&members, votes);
        if vote.pre {
            fired!(out, PreVote);
        } else {
            fired!(out, CountVotes, votes.granted, members.voters, members.outgoing, result == VoteResult::Won);
        }

        match result {
            VoteResult::Pending => {}
            VoteResult::Won if vote.pre => self.start_election(config, CampaignReason::PreVoteWon, out),
            VoteResult::Won => {
                self.report_wrong_victory(config, votes, out);
                let voters = members.electorate();
                out.note(Note::Elected { term: self.term, votes: votes.granted.and(voters).len(), of: voters.len() });
                self.become_leader(out);
                self.start_leading(config, out);
            }
            // Another candidate may win. If none does, the election timer starts the next election.
            VoteResult::Lost => {
                fired!(out, ElectionLost);
                // After a pre-vote, this is the term of the voter that refused last.
                out.note(Note::ElectionLost { term: expected_term, pre: vote.pre });
                self.become_follower(config, self.term, None, out);
            }
        }
    }

    /// Becomes the leader of its term. [`Raft::start_leading`] then announces it to the other nodes.
    pub(super) fn become_leader(&mut self, out: Out<'_>) {
        // The leader first assumes that each follower has its whole log, and backs up when one disagrees (§5.3).
        let next = self.log.last_index().next();
        // `progress` is indexed by node, so it must reach up to the highest ID.
        let highest_id = self.members().all().with(self.id).iter().last().map_or(0, |id| usize::from(id.0));
        let uncommitted = (self.commit.0 + 1..next.0).filter_map(|index| self.log.get(LogIndex(index)));
        let leader = Leader {
            progress: vec![Progress::new(next); highest_id],
            uncommitted_earlier: uncommitted.map(Entry::bytes).sum(),
            clock: self.log.last_time(),
            ..Leader::default()
        };
        self.role = Role::Leader(Box::new(leader));

        // Drop what only followers and candidates need.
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

impl Vote {
    /// The term that this answer carries if it belongs to the current election of a candidate in `candidate_term`.
    fn expected_term(&self, candidate_term: Term) -> Term {
        if !self.pre {
            candidate_term
        } else if self.granted {
            candidate_term.next()
        } else {
            // A node that refuses a pre-vote answers with its own term, so any term is possible.
            self.term
        }
    }
}

/// The event for a counted `vote`, with the tally that results.
fn vote_counted_note(config: &Config, members: &Members, vote: Vote, votes: Votes) -> Note {
    let old_tally = || (votes.granted_among(members.outgoing), config.quorum_size(members.outgoing));
    Note::VoteCounted {
        from: vote.from,
        granted: vote.granted,
        votes: votes.granted_among(members.voters),
        needed: config.quorum_size(members.voters),
        old: members.is_joint().then(old_tally),
        pre: vote.pre,
    }
}

impl Candidate {
    /// Records an answer, and returns whether it changes the tally. The answers are sets rather than counters, because
    /// the network may duplicate a message.
    fn record(&mut self, config: &Config, vote: Vote) -> bool {
        if !vote.granted {
            return self.refused.insert(vote.from);
        }
        let is_first_answer = self.granted.insert(vote.from);
        is_first_answer || self.count_duplicate(config, vote.from)
    }

    fn votes(&self) -> Votes {
        Votes { granted: self.granted, refused: self.refused, counted_twice: self.counted_twice() }
    }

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
