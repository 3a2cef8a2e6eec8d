//! The voter's side of an election: which candidates get a vote (paper, §5.2 and §5.4.1).
//!
//! A node votes for at most one candidate per term, and only if the candidate's log is at least as up to date as its
//! own. So two nodes cannot win the same term, and each new leader has all committed entries. The candidate's side is
//! in `election`.

use crate::quorum::VoteResult;
use crate::raft::bugs::RaftBug;
use crate::raft::config::PRIORITY_YIELDS;
use crate::raft::fired::fired;
use crate::raft::{Config, Message, Note, Out, Raft, RequestVote, VoteRefusal};
use crate::types::{NodeId, NodeSet, Term};

/// How often a node may refuse its vote because of priority before it hears from a leader. Until then the preferred
/// node has had time for its own election. If it has not won, the candidate may be the only node that can.
const MAX_PRIORITY_REFUSALS: u8 = 2;

impl Raft {
    /// Whether this node ignores a candidate because there already is a leader: this node, or one that it recently
    /// heard (dissertation, §4.2.3). So a node that was cut off, or was removed and does not know it, does not depose
    /// the leader. If the leader itself asked the candidate to campaign, the node does not withhold its vote.
    pub(super) fn withholds_vote(&self, config: &Config, from: NodeId, request: &RequestVote) -> bool {
        let enabled = config.withhold_votes || request.pre && config.pre_vote;
        // This node may already be in the candidate's term without having voted in it.
        let is_open = request.term > self.term || !request.pre && request.term == self.term && self.vote.is_none();
        // A successor may have been removed since it was asked. One that was just added has a later log.
        let is_ahead = (request.last_term, request.last_index) > (self.log.last_term(), self.log.last_index());
        let is_successor = request.leadership_transfer && (is_ahead || !self.shuts_out(config, from));
        enabled && !is_successor && is_open && (self.heard_leader_recently || self.is_leader())
    }

    /// Refuses a vote without adopting the candidate's term.
    pub(super) fn withhold_vote(&self, from: NodeId, request: &RequestVote, out: Out<'_>) {
        fired!(out, VoteWithheld);
        let why = if self.is_leader() { VoteRefusal::IsLeader } else { VoteRefusal::LeaderHeard };
        out.note(Note::VoteRefused { candidate: from, why, pre: request.pre });
        out.send(from, Message::RequestVoteReply { term: self.term, granted: false, pre: request.pre });
    }

    /// Answers a pre-vote: would this node vote for the candidate (dissertation, §9.6)? The answer promises nothing and
    /// changes neither term nor vote.
    pub(super) fn handle_pre_vote_request(
        &mut self,
        config: &Config,
        from: NodeId,
        request: &RequestVote,
        out: Out<'_>,
    ) {
        fired!(out, PreVote);
        if config.has_bug(RaftBug::PreVoteAnswersDropped) && request.term <= self.term {
            return;
        }
        let refusal = if request.term <= self.term {
            // The request names the term after the candidate's own.
            Some(VoteRefusal::OldTerm(Term(request.term.0.saturating_sub(1))))
        } else {
            self.log_or_priority_refusal(config, from, request)
        };
        let granted = refusal.is_none();
        match refusal {
            Some(why) => out.note(Note::VoteRefused { candidate: from, why, pre: true }),
            None => out.note(Note::PreVoteGranted { candidate: from, term: request.term }),
        }
        let term = if granted { request.term } else { self.term };
        out.send(from, Message::RequestVoteReply { term, granted, pre: true });
    }

    /// Grants or refuses a vote (Figure 2, RequestVote RPC). `new_term`: this node has just adopted the candidate's
    /// term and must persist it.
    pub(super) fn handle_vote_request(
        &mut self,
        config: &Config,
        from: NodeId,
        request: &RequestVote,
        new_term: bool,
        out: Out<'_>,
    ) {
        let other = self.vote.filter(|other| *other != from && !config.has_bug(RaftBug::IgnoreVotedFor));
        let is_old = request.term < self.term;
        fired!(out, VoteTerm, request.term, self.term, !is_old);
        let refusal = if is_old {
            Some(VoteRefusal::OldTerm(request.term))
        } else if let Some(other) = other {
            Some(VoteRefusal::VotedFor(other))
        } else if self.is_leader() {
            Some(VoteRefusal::VotedFor(self.id))
        } else {
            self.log_or_priority_refusal(config, from, request)
        };
        let granted = refusal.is_none();
        if !is_old {
            let index = self.log.last_index();
            let term = self.log.last_term();
            fired!(out, Vote, self.vote, request.last_index, request.last_term, index, term, granted);
        }
        let again = self.vote == Some(from);
        if granted {
            self.vote = Some(from);
        }
        if new_term || granted && !again {
            self.persist_term_and_vote(config, out);
        }
        if let Some(why) = refusal {
            out.note(Note::VoteRefused { candidate: from, why, pre: false });
        } else {
            // Give the candidate time to win (§5.2).
            self.reset_election_timer(config, out);
            out.note(Note::VoteGranted { candidate: from, term: self.term, again });
        }
        self.report_response(granted, out);
        out.send(from, Message::RequestVoteReply { term: self.term, granted, pre: false });
    }

    /// Refuses a candidate whose log is less up to date (§5.4.1). If both logs end alike, refuses one of lower
    /// priority, and counts that refusal.
    fn log_or_priority_refusal(&mut self, config: &Config, from: NodeId, request: &RequestVote) -> Option<VoteRefusal> {
        let theirs = (request.last_term, request.last_index);
        let ours = (self.log.last_term(), self.log.last_index());
        let is_up_to_date = if config.has_bug(RaftBug::SkipUpToDate) {
            true
        } else if config.has_bug(RaftBug::LengthOnly) {
            theirs.1 >= ours.1
        } else if config.has_bug(RaftBug::LastTermOnly) {
            theirs.0 >= ours.0
        } else {
            self.log.allows_vote_for(request.last_term, request.last_index)
        };
        if !is_up_to_date {
            return Some(VoteRefusal::LogBehind { theirs, ours });
        }
        let own = config.priority_of(self.id);
        let other = config.priority_of(from);
        let enforced = self.priority_refusals < MAX_PRIORITY_REFUSALS || config.has_bug(RaftBug::PriorityNeverDecays);
        // The leader's choice of a successor matters more than priority.
        let yields = config.follows(PRIORITY_YIELDS) && (!enforced || request.leadership_transfer);
        if theirs == ours && own > other && !yields {
            self.priority_refusals = self.priority_refusals.saturating_add(1);
            return Some(VoteRefusal::LowerPriority { own, other });
        }
        None
    }
}

/// The nodes that can win an election and stay leader. Each exchanges messages with a majority of voters whose logs are
/// not ahead of its own. A joint configuration takes a majority of both sides.
///
/// Empty unless pre-vote, withheld votes and check quorum are all on. Without them, nodes that are cut off can depose
/// leaders again and again, and a leader that has lost its majority stays (dissertation, §4.2.3, §6.2 and §9.6).
pub(super) fn electable(config: &Config, nodes: &[Option<Raft>], linked: &dyn Fn(NodeId, NodeId) -> bool) -> NodeSet {
    if !config.pre_vote || !config.withhold_votes || !config.check_quorum {
        return NodeSet::EMPTY;
    }
    let can_win = |node: &&Raft| {
        let last_term = node.log.last_term();
        let last_index = node.log.last_index();
        let would_vote = |id: &NodeId| {
            let voter = nodes.get(id.index()).and_then(Option::as_ref);
            voter.is_some_and(|voter| voter.log.allows_vote_for(last_term, last_index)) && linked(node.id, *id)
        };
        let votes = node.members().electorate().iter().filter(would_vote).collect();
        node.may_campaign() && node.members().vote_result(votes, NodeSet::EMPTY) == VoteResult::Won
    };
    nodes.iter().filter_map(Option::as_ref).filter(can_win).map(|node| node.id).collect()
}
