//! Sets up an election with two candidates in the same term, from which several tests start.

use super::{lose_if, settle_three};
use crate::addons::tester::checker::Kind;
use crate::addons::tester::command::network::Network;
use crate::addons::tester::command::packet::{Delivery, Packet};
use crate::addons::tester::command::setup::Stop;

/// Two RequestVotes of the same term, from different candidates to the same voter.
pub(super) struct RivalRequests {
    /// The one that gets the vote.
    pub(super) first: Packet,
    pub(super) second: Packet,
}

/// Which of two candidates gets the vote.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum VoteWinner {
    /// It has the most time left before it gives up.
    LastToAsk,
    /// One that has voted for its rival in the term before. If it persists its new term together with that old vote, it
    /// will vote for the rival again after a restart.
    FormerVoter,
}

/// Makes both followers campaign in the same term, and gets the old leader to vote for one of them. On return, that
/// vote and the other candidate's requests are held.
///
/// The old leader is the voter because it has no election timer that could make it a third candidate. But it may refuse
/// to vote while it leads, or step down and campaign, so this can take several rounds.
pub(super) fn vote_for_one_of_two_rivals(
    network: &mut Network<'_>,
    vote_winner: VoteWinner,
) -> Result<RivalRequests, Stop> {
    const ROUNDS: usize = 4;
    let (old_leader, followers) = settle_three(network)?;
    let voter = old_leader.node;
    let chosen = match vote_winner {
        VoteWinner::LastToAsk => None,
        VoteWinner::FormerVoter => Some(let_one_follower_vote_for_the_other(network, voter)?),
    };

    // Holding the heartbeats makes the followers time out, and holding the votes keeps either from winning.
    network.set_filter(|packet| {
        if packet.is_campaign() || packet.is_positive_reply(Kind::Vote) || packet.is_request(Kind::Append) {
            Delivery::Hold
        } else if packet.is_reply(Kind::PreVote) || packet.is_reply(Kind::Append) {
            Delivery::Pass
        } else {
            Delivery::Lose
        }
    });
    for round in 0..ROUNDS {
        // The followers' terms may have drifted apart. Seeing each other's requests brings them to the same one.
        // A voter that has stepped down and campaigned may be ahead of both, so they see its requests too.
        network.release(|held| held.is_request(Kind::Vote) && held.to != voter)?;
        let round_start = network.last_packet_id();
        let is_new_between_followers =
            |held: &Packet| held.id > round_start && held.is_campaign() && !held.involves(voter);
        for follower in followers {
            network.await_held("both followers to campaign", |held| {
                held.from == follower && is_new_between_followers(held)
            })?;
        }
        // With pre-vote, each of them needs the other's consent before it asks for real votes.
        network.release(|held| held.is_request(Kind::PreVote) && is_new_between_followers(held))?;

        let found =
            network.run_until(network.timeout * 2, |network| held_rivals(network, voter, chosen, round_start))?;
        let Some(rivals) = found else { continue };
        // A leader that ignores candidates still steps down when its AppendEntries is refused.
        let heartbeat = network.held().rfind(|held| held.is_request(Kind::Append) && held.to == rivals.first.from);
        if round > 0
            && let Some(heartbeat) = heartbeat
        {
            network.deliver_and_await_answer(heartbeat)?;
        }
        network.deliver_and_await_answer(rivals.first)?;
        if network.held().any(|held| held.is_positive_reply_to(&rivals.first)) {
            return Ok(rivals);
        }
    }
    Err(Stop::Missed("a vote for one of two candidates in a term".to_string()))
}

/// Returns the follower that has voted. Its vote is lost, so the term gets no leader.
fn let_one_follower_vote_for_the_other(network: &mut Network<'_>, leader: usize) -> Result<usize, Stop> {
    network.set_filter(move |packet| lose_if(packet.involves(leader) || packet.is_reply(Kind::Vote)));
    let vote = network.await_next("one follower to vote for the other", |packet| {
        packet.is_positive_reply(Kind::Vote) && !packet.involves(leader)
    })?;
    Ok(vote.from)
}

/// Two held RequestVotes to `voter` with IDs above `after_id`: the latest one, from the `chosen` candidate if there is
/// one, and one from another candidate of the same term. Earlier ones won't do, because their copies for the other
/// candidate have been delivered.
fn held_rivals(network: &Network<'_>, voter: usize, chosen: Option<usize>, after_id: u64) -> Option<RivalRequests> {
    let requests =
        || network.held().filter(|held| held.is_request(Kind::Vote) && held.to == voter && held.id > after_id);
    let first = requests().rfind(|request| chosen.is_none_or(|chosen| request.from == chosen))?;
    let second = requests().find(|request| request.from != first.from && request.meaning.term == first.meaning.term)?;
    Some(RivalRequests { first, second })
}

impl RivalRequests {
    /// The loser's held RequestVote to the winner. There may be none, if a candidate asks one node at a time.
    pub(super) fn request_to_winner(&self, network: &Network<'_>) -> Option<Packet> {
        held_sibling(network, self.second, self.first.from)
    }

    pub(super) fn request_to_loser(&self, network: &Network<'_>) -> Option<Packet> {
        held_sibling(network, self.first, self.second.from)
    }

    /// Cuts the loser off, and delivers the vote that decides the election.
    pub(super) fn release_vote(&self, network: &mut Network<'_>) -> Result<(), Stop> {
        network.cut_off(&[self.second.from])?;
        network.release(|held| held.is_positive_reply_to(&self.first))
    }

    /// Waits until the winner has reached the voter as its leader. The filter must let its requests pass.
    pub(super) fn await_win(&self, network: &mut Network<'_>) -> Result<(), Stop> {
        let term = self.first.meaning.term;
        let leader = network.await_following(self.first.to, term)?;
        if leader.term > term {
            return Err(Stop::Missed("the first candidate to win".to_string()));
        }
        Ok(())
    }
}

/// The held RequestVote to `voter` that belongs to the same campaign as `request`.
fn held_sibling(network: &Network<'_>, request: Packet, voter: usize) -> Option<Packet> {
    network.held().find(|held| {
        let is_same_campaign = held.from == request.from && held.meaning.term == request.meaning.term;
        held.is_request(Kind::Vote) && is_same_campaign && held.to == voter
    })
}
