//! Compares round trips and disk writes with the timeouts (paper, §5.6).

use super::State;
use crate::protocol::{Claims, Delays, claim};
use crate::raft::Raft;
use crate::types::{NodeId, Span, Spread};

const TIMING: &str = "Raft §5.6";

fn sum(a: Spread, b: Spread) -> Spread {
    Spread { min: Span(a.min.0 + b.min.0), max: Span(a.max.0 + b.max.0) }
}

/// The time from the start of an election until a vote arrives. The candidate writes its term before it asks, and the
/// voter writes its vote before it answers.
fn time_of_vote(node: NodeId, voter: NodeId, delays: Delays<'_>) -> Spread {
    let (there, own_write) = delays(node, voter);
    let (back, voter_write) = delays(voter, node);
    sum(sum(own_write, there), sum(voter_write, back))
}

/// The voter that completes a majority for this node if all are as fast as they can be. None if the node needs no other
/// one, or reaches no majority.
fn last_voter(state: &State<'_>, raft: &Raft, delays: Delays<'_>) -> Option<NodeId> {
    let node = raft.id;
    let speed = |voter: NodeId| match voter {
        _ if voter == node => u64::MAX,
        _ if (state.connected)(node, voter) => u64::MAX - 1 - time_of_vote(node, voter, delays).min.0,
        _ => 0,
    };
    let reached = raft.members().reached_by_majority(speed);
    raft.members().electorate().without(node).iter().find(|voter| reached > 0 && speed(*voter) == reached)
}

/// Adds how long an election takes, and each timeout that does not suit it. Adds nothing if all do.
pub(super) fn compare(state: &State<'_>, delays: Delays<'_>, of: Option<NodeId>, out: &mut Claims) {
    let config = state.config;
    let timeout = config.election;
    let heartbeat = config.heartbeat;
    let candidates = state
        .nodes
        .iter()
        .filter_map(Option::as_ref)
        .filter(|raft| raft.may_campaign() && of.is_none_or(|id| id == raft.id));
    let elections = candidates.filter_map(|raft| Some((raft.id, last_voter(state, raft, delays)?)));
    let fastest = elections.min_by_key(|(node, voter)| time_of_vote(*node, *voter, delays).min);
    let Some((node, voter)) = fastest else { return };
    let (there, own_write) = delays(node, voter);
    let (back, voter_write) = delays(voter, node);
    let total = time_of_vote(node, voter, delays);
    let round_trip = sum(there, back);
    let is_slow = total.max >= timeout.min;
    let is_rare = heartbeat.0 + there.max.0 - there.min.0 >= timeout.min.0;
    let is_narrow = timeout.max.0 - timeout.min.0 < own_write.min.0 + there.min.0;
    if !(is_slow || is_rare || is_narrow) {
        return;
    }
    let which = if of.is_some() { "" } else { "the fastest node, " };
    let claim = if own_write.max == Span::ZERO && voter_write.max == Span::ZERO {
        claim!(
            "election-duration"(node, voter, total, round_trip, own_write, voter_write),
            "An election takes {total} for {}{node}: that is its round trip to {voter}.",
            which
        )
    } else {
        claim!(
            "election-duration"(node, voter, total, round_trip, own_write, voter_write),
            "An election takes {total} for {}{node}: {own_write} to write its term to disk, \
             {round_trip} for the round trip to {voter}, and {voter_write} for {voter} to write its vote to disk.",
            which
        )
    };
    out.add(TIMING, claim);
    if total.min > timeout.max && !config.growing_timeouts {
        let claim = claim!(
            "timeout-too-short"(total, timeout),
            "That is longer than the election timeout ({timeout}), so a candidate starts its next election before the \
             votes for the last one arrive."
        );
        out.add(TIMING, claim);
    } else if is_slow {
        let claim = claim!(
            "timeout-tight"(total, timeout),
            "That is not safely below the election timeout ({timeout}), which Raft needs to keep a steady leader."
        );
        out.add(TIMING, claim);
    }
    if is_rare {
        let claim = claim!(
            "heartbeat-too-rare"(heartbeat, timeout),
            "A leader sends a heartbeat only every {heartbeat}, which is too seldom for an election timeout of {timeout}."
        );
        out.add(TIMING, claim);
    }
    if is_narrow && !is_slow {
        let claim = claim!(
            "timeouts-too-similar"(timeout),
            "The election timeouts ({timeout}) differ by less than a request for a vote takes."
        );
        out.add("Raft §5.2", claim);
    }
}
