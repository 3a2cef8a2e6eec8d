//! The voter's side of an election: which candidates get a vote (paper, §5.2 and §5.4.1).
//!
//! A node votes for at most one candidate per term, and only if the candidate's log is at least as up to date as its
//! own. So two nodes cannot win the same term, and each new leader has all committed entries. The candidate's side is
//! in `election`.

use crate::protocol::Breach;
use crate::raft::bugs::RaftBug;
use crate::raft::config::PRIORITY_YIELDS;
use crate::raft::fired::fired;
use crate::raft::{Config, Message, Note, Out, Raft, RequestVote, VoteRefusal};
use crate::types::{LogIndex, NodeId, NodeSet, Term};

/// How many votes a node may refuse because of priority before it hears from a leader again. By then the preferred
/// node has had time for an election of its own. If it has not won, the candidate may be the only node that can.
const MAX_PRIORITY_REFUSALS: u8 = 2;

impl Raft {
    /// Grants or refuses a vote (Figure 2, RequestVote RPC). If `is_new_term`, this node has just adopted the
    /// candidate's term and has yet to persist it.
    pub(super) fn handle_vote_request(
        &mut self,
        config: &Config,
        from: NodeId,
        request: &RequestVote,
        is_new_term: bool,
        out: Out<'_>,
    ) {
        let refusal = self.decide_vote(config, from, request, out);
        let granted = refusal.is_none();
        // A candidate asks again if the answer was lost. It then gets the same vote, which needs no second write.
        let is_repeat = self.vote == Some(from);
        let is_new_vote = granted && !is_repeat;
        if is_new_vote {
            self.report_wrong_vote(config, from, request, out);
            self.vote = Some(from);
        }
        // A node that forgot its vote in a crash could vote for a second candidate in the same term.
        if is_new_term || is_new_vote {
            self.persist_term_and_vote(config, out);
        }

        if let Some(why) = refusal {
            out.remark(|| self.remark_on_own_vote(from, why));
            out.note(Note::VoteRefused { candidate: from, why, pre: false });
        } else {
            // Give the candidate time to win (§5.2). A refusal must not do this, or a candidate that cannot win would
            // keep the others from campaigning.
            self.reset_election_timer(config, out);
            out.note(Note::VoteGranted { candidate: from, term: self.term, again: is_repeat });
        }
        self.report_response(granted, out);
        // `send` holds the reply back until the write above is on disk.
        out.send(from, Message::RequestVoteReply { term: self.term, granted, pre: false });
    }

    /// Makes the two checks of Figure 2. Returns why the vote is refused, or `None` if it is granted.
    fn decide_vote(
        &mut self,
        config: &Config,
        candidate: NodeId,
        request: &RequestVote,
        out: Out<'_>,
    ) -> Option<VoteRefusal> {
        // 1. Refuse a candidate of an earlier term (§5.1).
        let is_old_term = request.term < self.term;
        fired!(out, VoteTerm, request.term, self.term, !is_old_term);
        if is_old_term {
            return Some(VoteRefusal::OldTerm(request.term));
        }

        // 2. Vote for only one candidate per term, or two could win it (§5.2), and only if its log is up to date.
        let refusal = match self.vote {
            Some(other) if other != candidate && !config.has_bug(RaftBug::IgnoreVotedFor) => {
                Some(VoteRefusal::VotedFor(other))
            }
            // A leader has voted for itself, so only an injected bug lets it get past the first case.
            _ if self.is_leader() => Some(VoteRefusal::VotedFor(self.id)),
            _ => self.log_or_priority_refusal(config, candidate, request, out),
        };
        let own_index = self.log.last_index();
        let own_term = self.log.last_term();
        fired!(out, Vote, self.vote, request.last_index, request.last_term, own_index, own_term, refusal.is_none());
        refusal
    }

    /// The checks that votes and pre-votes share. Returns why the candidate is refused, or `None` if it passes. Counts
    /// a refusal because of priority in `priority_refusals`.
    fn log_or_priority_refusal(
        &mut self,
        config: &Config,
        candidate: NodeId,
        request: &RequestVote,
        out: Out<'_>,
    ) -> Option<VoteRefusal> {
        let theirs = (request.last_term, request.last_index);
        let ours = (self.log.last_term(), self.log.last_index());
        // A candidate whose log is behind may lack committed entries, and as leader it would overwrite them (§5.4.1).
        if !self.is_candidate_up_to_date(config, request.last_term, request.last_index) {
            return Some(VoteRefusal::LogBehind { theirs, ours });
        }

        // Priority only breaks ties: a candidate whose log is ahead may be the only node that can win.
        let own_priority = config.priority_of(self.id);
        let candidate_priority = config.priority_of(candidate);
        let prefers_itself = theirs == ours && own_priority > candidate_priority;
        if prefers_itself && !self.waives_priority(config, request) {
            if config.has_bug(RaftBug::PriorityNeverDecays) && self.priority_refusals >= MAX_PRIORITY_REFUSALS {
                out.breach(Breach::new("bug-insists-on-priority").toward(candidate));
            }
            self.priority_refusals = self.priority_refusals.saturating_add(1);
            return Some(VoteRefusal::LowerPriority { own: own_priority, other: candidate_priority });
        }
        None
    }

    /// Whether the candidate's log is at least as up to date as this node's (§5.4.1).
    pub(super) fn is_candidate_up_to_date(&self, config: &Config, last_term: Term, last_index: LogIndex) -> bool {
        if config.has_bug(RaftBug::SkipUpToDate) {
            return true;
        }
        if config.has_bug(RaftBug::LengthOnly) {
            return last_index >= self.log.last_index();
        }
        if config.has_bug(RaftBug::LastTermOnly) {
            return last_term >= self.log.last_term();
        }
        self.log.allows_vote_for(last_term, last_index)
    }

    /// Whether this node votes for a candidate of lower priority after all: because it has refused often enough, or
    /// because the leader chose this candidate as its successor.
    fn waives_priority(&self, config: &Config, request: &RequestVote) -> bool {
        let has_refused_enough =
            self.priority_refusals >= MAX_PRIORITY_REFUSALS && !config.has_bug(RaftBug::PriorityNeverDecays);
        config.follows(PRIORITY_YIELDS) && (has_refused_enough || request.leadership_transfer)
    }
}

/// Two extensions that keep a node from deposing a working leader: pre-votes and withheld votes.
impl Raft {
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
        // The request names the term that the candidate would start, which is one after its own.
        let is_old_term = request.term <= self.term;
        if is_old_term && config.has_bug(RaftBug::PreVoteAnswersDropped) {
            out.breach(Breach::new("bug-ignores-pre-vote").toward(from));
            return;
        }
        let refusal = if is_old_term {
            let candidate_term = Term(request.term.0.saturating_sub(1));
            Some(VoteRefusal::OldTerm(candidate_term))
        } else {
            self.log_or_priority_refusal(config, from, request, out)
        };

        if let Some(why) = refusal {
            out.note(Note::VoteRefused { candidate: from, why, pre: true });
            // The reply carries this node's term, so that a candidate that is behind catches up.
            out.send(from, Message::RequestVoteReply { term: self.term, granted: false, pre: true });
        } else {
            out.note(Note::PreVoteGranted { candidate: from, term: request.term });
            // The reply repeats the requested term, so that the candidate can tell which election it is about.
            out.send(from, Message::RequestVoteReply { term: request.term, granted: true, pre: true });
        }
    }

    /// Whether this node turns a candidate away because there already is a leader: this node, or one that it heard from
    /// recently (dissertation, §4.2.3). Otherwise a node that was cut off, or was removed and does not know it, would
    /// depose the leader with its later term.
    pub(super) fn withholds_vote(&self, config: &Config, from: NodeId, request: &RequestVote) -> bool {
        // Pre-vote includes this rule for its own requests (dissertation, §9.6).
        let is_enabled = config.withhold_votes || (request.pre && config.pre_vote);
        let has_leader = self.heard_leader_recently || self.is_leader();
        if !is_enabled || !has_leader {
            return false;
        }

        // A request that can neither raise the term nor get a new vote is harmless, and gets the ordinary answer.
        let has_vote_left = request.term == self.term && self.vote.is_none();
        let could_depose_leader = request.term > self.term || (has_vote_left && !request.pre);

        // The leader wants to be replaced by the successor that it chose, unless that node has been removed since. A
        // successor that was just added may look removed, too, but its log is ahead: it has the entry that adds it.
        let is_log_ahead = (request.last_term, request.last_index) > (self.log.last_term(), self.log.last_index());
        let was_removed = self.is_ignored_non_member(config, from) && !is_log_ahead;
        let is_successor = request.leadership_transfer && !was_removed;

        could_depose_leader && !is_successor
    }

    /// Refuses a vote without adopting the candidate's term.
    pub(super) fn withhold_vote(&self, from: NodeId, request: &RequestVote, out: Out<'_>) {
        fired!(out, VoteWithheld);
        let why = if self.is_leader() { VoteRefusal::IsLeader } else { VoteRefusal::LeaderHeard };
        out.note(Note::VoteRefused { candidate: from, why, pre: request.pre });
        out.send(from, Message::RequestVoteReply { term: self.term, granted: false, pre: request.pre });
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
    let mut electable = NodeSet::EMPTY;
    for candidate in nodes.iter().flatten() {
        let would_vote = |id: &NodeId| {
            // A node that is down, or does not exist yet, gives no vote.
            let Some(Some(voter)) = nodes.get(id.index()) else { return false };
            let is_up_to_date = voter.log.allows_vote_for(candidate.log.last_term(), candidate.log.last_index());
            is_up_to_date && linked(candidate.id, *id)
        };
        let votes = candidate.members().electorate().iter().filter(would_vote).collect();
        if candidate.may_campaign() && candidate.members().is_majority(votes) {
            electable.insert(candidate.id);
        }
    }
    electable
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::protocol::Effects;
    use crate::raft::Disk;

    /// The liveness check demands nothing of a cluster with cut links unless some node is electable.
    #[test]
    fn nodes_that_reach_a_majority_are_electable_if_all_three_extensions_are_on() {
        let electable_without_n3 = |config: Config| {
            let start = |id| Some(Raft::start(id, &config, &Disk::default(), &mut Effects::without_notes()));
            let nodes: Vec<_> = NodeId::all(3).map(start).collect();
            electable(&config, &nodes, &|from, to| (from == NodeId(3)) == (to == NodeId(3)))
        };
        let all_on = Config::in_practice(3);
        assert_eq!(electable_without_n3(all_on.clone()), NodeSet::first(2));
        assert_eq!(electable_without_n3(Config { pre_vote: false, ..all_on.clone() }), NodeSet::EMPTY);
        assert_eq!(electable_without_n3(Config { withhold_votes: false, ..all_on.clone() }), NodeSet::EMPTY);
        assert_eq!(electable_without_n3(Config { check_quorum: false, ..all_on }), NodeSet::EMPTY);
    }
}
