//! Chooses the likely mistake behind a wrong term, vote or election, from the messages that have reached the node.

use super::evidence::{GrantedVote, PendingRequest, Proved};
use super::hint::{Hint, LikelyCause};
use super::suspects::{ReceivedRefusal, first_and_last};
use super::{Kind, MessageChecker};

pub(super) const TERM_NOT_STORED: Hint<'_> =
    Hint::new("currentTerm is not on disk before the node answers, or is not read after a restart.");
const TERM_UNCHECKED: Hint<'_> = Hint::new(
    "The handler does not begin by refusing a term below currentTerm, or the node's term can fall: it must take \
     over only a higher one.",
);
const LATE_REFUSAL: Hint<'_> = Hint::new(
    "A late refusal lowered the node's term or cleared its vote. Compare the term of a reply with currentTerm, not \
     with the term of the request, and step down only if it is higher.",
);
const TERM_OF_REQUEST: Hint<'_> = Hint::new(
    "After a reply with a higher term, the node took over the term of its own request. Set currentTerm to the term of \
     the reply. Or the handler does not begin by refusing a term below currentTerm.",
);

const VOTE_NOT_STORED: Hint<'_> =
    Hint::new("votedFor is not on disk before the node answers, or is not read after a restart.").like("forget_vote");
const OWN_VOTE_NOT_STORED: Hint<'_> = Hint::new(
    "A candidate's vote for itself is not on disk, or is not read after a restart. When an election starts, set \
     both currentTerm and votedFor, and then persist them.",
)
.like("forget_vote");
const WINNER_VOTE_NOT_STORED: Hint<'_> = Hint::new(
    "The winner's vote for itself is not on disk. Either a candidate doesn't persist votedFor after setting it, or \
     the node clears votedFor when it wins, or doesn't read it after a restart.",
);
const FOREIGN_TERM: Hint<'_> = Hint::new(
    "An election uses a term that it did not start, because a thread reads currentTerm too late, or the node counts \
     votes although it is no longer a candidate.",
);
const WINNER_CLEARS_VOTE: Hint<'_> = Hint::new(
    "The node clears votedFor when it wins, or when it steps down within the term. Clear it only when the term \
     rises.",
);
const FOLLOWER_CLEARS_VOTE: Hint<'_> = Hint::new(
    "The node clears votedFor when it hears from the leader, or does not check it. Clear it only when the term \
     rises.",
)
.like("clear_vote");
const OWN_VOTE_UNCHECKED: Hint<'_> = Hint::new(
    "votedFor is not checked, or a candidate does not set it to itself, or clears it when it steps down within the \
     term.",
);
const VOTE_UNCHECKED: Hint<'_> = Hint::new(
    "votedFor is not checked, or is not set when a vote is granted, or is cleared although the term has not risen.",
)
.like("ignore_voted_for");

const STAYS_LEADER: Hint<'_> = Hint::new(
    "A leader that has moved to a higher term still sends AppendEntries. Become a follower whenever the term rises, \
     and check the role and read the term under one lock before each send.",
)
.like("higher_term_stay_leader");
const REPEATED_VOTE: Hint<'_> =
    Hint::new("A repeated answer is counted twice. Keep the set of voters, not a count.").like("count_duplicate_votes");
const HALF: Hint<'_> = Hint::new("Half is taken for a majority, which needs more than half.").like("half_quorum");
const CAMPAIGNS_WHILE_LEADING: Hint<'_> = Hint::new(
    "The node has started an election while it led, and still sends AppendEntries. A leader must ignore its \
     election timer and late pre-votes. Or a vote for its earlier election is counted again.",
);
const OLD_VOTE: Hint<'_> = Hint::new(
    "A vote for an earlier election is counted. Before you count an answer, check that the node is still a \
     candidate in the term of the request.",
)
.like("count_votes_of_old_term");
const MISCOUNT: Hint<'_> =
    Hint::new("The majority is computed from too few nodes, or refusals or old votes are counted.");

impl MessageChecker {
    /// Why `node` may have accepted the request in `pending`, whose term it had left behind.
    pub(super) fn cause_of_accepting_old_term(&self, node: usize, pending: &PendingRequest) -> LikelyCause {
        let mut causes = Vec::new();
        if pending.min_term.is_before_crash {
            causes.push(LikelyCause::new(TERM_NOT_STORED, []));
        }
        causes.extend(self.late_refusals(node, pending.min_term.value, pending.request.term));
        causes.extend(self.higher_refusals(node, pending.min_term.value, pending.request.term));

        let is_append = pending.request.kind() == Kind::Append;
        let fallback = if is_append { TERM_UNCHECKED.like("accept_old_term_appends") } else { TERM_UNCHECKED };
        LikelyCause::likeliest_of(causes, fallback)
    }

    /// Why `node` may have voted for `candidate` in `term`, after its `first_vote` for another node.
    pub(super) fn cause_of_second_vote(
        &self,
        node: usize,
        term: i64,
        first_vote: &Proved<usize>,
        candidate: usize,
    ) -> LikelyCause {
        let evidence = &self.evidence[node];
        let was_own_vote = first_vote.value == node;
        let has_won = self.leader_terms.by_term.get(&term).is_some_and(|won| won.leader == node);
        let mut causes = Vec::new();
        if first_vote.is_before_crash {
            let likely = if !was_own_vote {
                VOTE_NOT_STORED
            } else if has_won {
                WINNER_VOTE_NOT_STORED
            } else {
                OWN_VOTE_NOT_STORED
            };
            causes.push(LikelyCause::new(likely, []));
        }
        causes.extend(self.late_refusals(node, term, term));
        causes.extend(self.higher_refusals(node, term, term));

        if candidate == node {
            causes.push(LikelyCause::new(FOREIGN_TERM, []));
        } else if has_won {
            let votes = evidence.received_votes.iter().filter(|vote| vote.term == term);
            causes.push(LikelyCause::new(WINNER_CLEARS_VOTE, votes.map(|vote| vote.reply)));
        } else if evidence.newest_leader_term >= term {
            causes.push(LikelyCause::new(FOLLOWER_CLEARS_VOTE, evidence.followed_term.proof.iter().copied()));
        }
        LikelyCause::likeliest_of(causes, if was_own_vote { OWN_VOTE_UNCHECKED } else { VOTE_UNCHECKED })
    }

    /// Why `node` may act as the leader of `term`, in which too few nodes have voted for it.
    pub(super) fn cause_of_leading_without_majority(&self, node: usize, term: i64) -> LikelyCause {
        let evidence = &self.evidence[node];
        let mut causes = Vec::from_iter(self.late_refusals(node, term + 1, term));
        let Some(campaign) = evidence.campaigns.get(&term) else {
            causes.push(LikelyCause::new(STAYS_LEADER, evidence.suspects.first_news_of_term.get(&term).copied()));
            return LikelyCause::likeliest_of(causes, STAYS_LEADER);
        };

        let voters = self.voters(node, term);
        let votes_from_others = evidence.received_votes.iter().filter(|vote| vote.term == term && vote.voter != node);
        let other_voters = voters.iter().filter(|voter| **voter != node);
        if votes_from_others.count() > other_voters.count() {
            causes.push(LikelyCause::new(REPEATED_VOTE, []));
        }
        if voters.len() * 2 == self.names.len() {
            causes.push(LikelyCause::new(HALF, []));
        }

        // The last vote is suspect even if it came before the campaign, because the node may have handled it late.
        let first_suspect = campaign.earlier_votes.min(evidence.received_votes.len().saturating_sub(1));
        let is_stale = |vote: &&GrantedVote| vote.term < term && vote.request < campaign.first_request;
        for vote in evidence.received_votes[first_suspect..].iter().filter(is_stale).rev() {
            let has_led_that_term = self.acting_leader(vote.term) == Some(node);
            let likely = if has_led_that_term { CAMPAIGNS_WHILE_LEADING } else { OLD_VOTE };
            causes.push(LikelyCause::new(likely, [vote.request, vote.reply]));
        }

        let refuses_this_campaign =
            |refusal: &&ReceivedRefusal| refusal.request.kind == Kind::Vote && refusal.request.term == term;
        let refusals = evidence.suspects.refusals.iter().filter(refuses_this_campaign).take(self.majority());
        causes.extend(refusals.map(|refusal| LikelyCause::new(MISCOUNT, refusal.exchange)));
        LikelyCause::likeliest_of(causes, MISCOUNT)
    }

    /// The refusals that should have taken `node` beyond `reached_term`, but whose requests lead back to `acted_term`.
    fn higher_refusals(&self, node: usize, reached_term: i64, acted_term: i64) -> impl Iterator<Item = LikelyCause> {
        let suspects = self.evidence[node].suspects.refusals.iter().filter(move |refusal| {
            let is_higher = refusal.term > Some(refusal.receiver_term);
            is_higher && refusal.receiver_term >= reached_term && refusal.request.term <= acted_term
        });
        first_and_last(suspects).map(|refusal| LikelyCause::new(TERM_OF_REQUEST, refusal.exchange))
    }

    /// The refusals that may have taken `node` from `reached_term` back to `acted_term`, or cleared its vote there.
    fn late_refusals(&self, node: usize, reached_term: i64, acted_term: i64) -> Option<LikelyCause> {
        let is_suspect = |refusal: &&ReceivedRefusal| {
            let Some(term) = refusal.term else { return false };
            // A reply with a lower term than its request's has simply not been filled in.
            let could_lead_back = (refusal.request.term..=acted_term).contains(&term);
            let is_late = refusal.request.term < refusal.receiver_term;
            could_lead_back && is_late && refusal.receiver_term >= reached_term
        };

        // Each kind of reply has its own handler, and any one of those may be the faulty one.
        let mut messages = Vec::new();
        for kind in [Kind::Vote, Kind::PreVote, Kind::Append, Kind::Snapshot] {
            let refusals = self.evidence[node].suspects.refusals.iter().filter(|refusal| refusal.request.kind == kind);
            messages.extend(first_and_last(refusals.filter(is_suspect)).flat_map(|refusal| refusal.exchange));
        }
        if messages.is_empty() { None } else { Some(LikelyCause::new(LATE_REFUSAL, messages)) }
    }
}
