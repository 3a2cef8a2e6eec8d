//! Compares round trips and disk writes with the timeouts (paper, §5.6).

use std::cmp::Reverse;

use super::{State, running};
use crate::protocol::{Claims, Delays, Point, claim};
use crate::raft::Raft;
use crate::types::{NodeId, Span, Spread};

const TIMING: &str = "Raft §5.6";

/// How long each step of getting one vote takes, in the order of the steps.
struct VoteTiming {
    candidate: NodeId,
    voter: NodeId,
    /// The candidate writes its term before it asks.
    candidate_write: Spread,
    request: Spread,
    /// The voter writes its vote before it answers.
    voter_write: Spread,
    reply: Spread,
}

impl VoteTiming {
    fn new(candidate: NodeId, voter: NodeId, delays: Delays<'_>) -> Self {
        let (request, candidate_write) = delays(candidate, voter);
        let (reply, voter_write) = delays(voter, candidate);
        VoteTiming { candidate, voter, candidate_write, request, voter_write, reply }
    }

    fn round_trip(&self) -> Spread {
        sum(self.request, self.reply)
    }

    /// The time from the start of the election until the vote arrives.
    fn total(&self) -> Spread {
        sum(self.round_trip(), sum(self.candidate_write, self.voter_write))
    }
}

fn sum(a: Spread, b: Spread) -> Spread {
    Spread { min: Span(a.min.0 + b.min.0), max: Span(a.max.0 + b.max.0) }
}

/// Names each timeout that does not suit the network and the disks. If an election may time out, it first says how long
/// one takes for the node that can win fastest.
pub(super) fn explain(state: &State<'_>, delays: Delays<'_>, out: &mut Claims) {
    let candidates = running(state).filter(|raft| raft.may_campaign());
    let deciding_votes = candidates.filter_map(|raft| deciding_vote(state, raft, delays));
    let Some(vote) = deciding_votes.min_by_key(|vote| vote.total().min) else { return };

    let timeout = state.config.election;
    let heartbeat = state.config.heartbeat;
    let total = vote.total();
    let election_may_time_out = total.max >= timeout.min;
    // The gap is longest if a fast heartbeat is followed by a slow one.
    let longest_heartbeat_gap = heartbeat.0 + vote.request.max.0 - vote.request.min.0;
    // If the latency alone spoils elections, more frequent heartbeats would not help.
    let is_jitter_to_blame = !election_may_time_out && longest_heartbeat_gap >= timeout.min.0;
    let heartbeat_may_be_late = heartbeat >= timeout.min || is_jitter_to_blame;
    // Random timeouts prevent split votes only if one node's request can arrive before the next node times out (§5.2).
    let fastest_request = vote.candidate_write.min.0 + vote.request.min.0;
    let timeouts_are_too_similar = timeout.max.0 - timeout.min.0 < fastest_request;

    if election_may_time_out {
        add_duration(&vote, out);
    }
    // Growing timeouts may still become long enough.
    let election_always_times_out = total.min > timeout.max && !state.config.growing_timeouts;
    if election_always_times_out {
        let claim = claim!(
            "timeout-too-short"(total, timeout),
            "That is longer than the election timeout ({timeout}), so a candidate starts its next election before the \
             votes for the last one arrive."
        );
        out.state(Point::TimeoutTooShort, TIMING, claim);
    } else if election_may_time_out {
        let claim = claim!(
            "timeout-tight"(total, timeout),
            "That is not safely below the election timeout ({timeout}), which Raft needs to keep a steady leader."
        );
        out.state(Point::TimeoutTight, TIMING, claim);
    }
    if heartbeat_may_be_late {
        let claim = claim!(
            "heartbeat-too-rare"(heartbeat, timeout),
            "A leader sends a heartbeat only every {heartbeat}, which is not often enough for an election timeout of \
             {timeout}."
        );
        out.state(Point::HeartbeatTooRare, TIMING, claim);
    }
    // Timeouts that are too short have been named already, and are the larger problem.
    if timeouts_are_too_similar && !election_may_time_out {
        let claim = claim!(
            "timeouts-too-similar"(timeout),
            "The election timeouts ({timeout}) differ by less than the time that a vote request takes to arrive."
        );
        out.state(Point::TimeoutsTooSimilar, "Raft §5.2", claim);
    }
}

/// The vote that completes a majority for this node if all votes arrive as early as they can. `None` if the node needs
/// no other vote, or reaches no majority.
fn deciding_vote(state: &State<'_>, raft: &Raft, delays: Delays<'_>) -> Option<VoteTiming> {
    let candidate = raft.id;
    // `reached_by_majority` looks for a high value, so this ranks earlier votes higher, and a missing one lowest.
    let earliness = |voter: NodeId| {
        if voter == candidate {
            Some(Reverse(Span::ZERO))
        } else if (state.connected)(candidate, voter) {
            Some(Reverse(VoteTiming::new(candidate, voter, delays).total().min))
        } else {
            None
        }
    };
    let deciding = state.config.reached_by_majority(raft.members(), earliness)?;
    let other_voters = raft.members().electorate().without(candidate);
    let voter = other_voters.iter().find(|voter| earliness(*voter) == Some(deciding))?;
    Some(VoteTiming::new(candidate, voter, delays))
}

/// Says how long an election takes that `vote` decides, and what the time is spent on.
fn add_duration(vote: &VoteTiming, out: &mut Claims) {
    let VoteTiming { candidate: node, voter, candidate_write: own_write, voter_write, .. } = *vote;
    let total = vote.total();
    let round_trip = vote.round_trip();
    let are_writes_instant = own_write.max == Span::ZERO && voter_write.max == Span::ZERO;
    let claim = if are_writes_instant {
        claim!(
            "election-duration"(node, voter, total, round_trip, own_write, voter_write),
            "Even the quickest election takes {total}, the time for a round trip from {node} to {voter}."
        )
    } else {
        claim!(
            "election-duration"(node, voter, total, round_trip, own_write, voter_write),
            "Even the quickest election takes {total}: {own_write} for {node} to write its term to disk, \
             {round_trip} for the round trip to {voter}, and {voter_write} for {voter} to write its vote to disk."
        )
    };
    out.state(Point::ElectionDuration, TIMING, claim);
}
