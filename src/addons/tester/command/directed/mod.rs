//! Tests that each force one difficult situation. They only steer messages, and leave it to the checker to find
//! violations.
//!
//! A test works with whichever leader it gets, because choosing one takes many elections. Pre-votes are let through
//! wherever that keeps the situation possible.

mod clients;
mod commits;
mod logs;
mod restarts;
mod rivals;
mod terms;
mod votes;

use super::case::{Case, Need};
use super::network::Network;
use super::packet::Delivery;
use super::setup::Stop;
use crate::addons::tester::checker::Leader;

/// The three longest tests come last. The random faults start after them, and leave room for them to run meanwhile.
pub(super) const CASES: &[Case] = &[
    Case::directed("two-candidates", votes::two_candidates, "a second candidate asks after the first has won")
        .needing(&[Need::Votes]),
    Case::directed("shorter-log", logs::shorter_log, "a candidate with a shorter log asks"),
    Case::directed("late-vote", votes::late_vote, "a vote arrives in the candidate's next term")
        .needing(&[Need::Votes]),
    Case::directed("late-request", votes::late_request, "a RequestVote arrives in the voter's next term")
        .needing(&[Need::Votes]),
    Case::directed("late-append", logs::late_append, "an old AppendEntries arrives after newer ones")
        .needing(&[Need::Entries]),
    Case::directed("figure-7", logs::figure_7, "a longer, older log asks, is repaired, and leads"),
    Case::directed("figure-8", commits::figure_8, "a new leader copies an entry of an old term")
        .needing(&[Need::Entries]),
    Case::directed("figure-8-stored", commits::figure_8_stored, "a new leader finds an old entry on a majority")
        .needing(&[Need::Entries]),
    Case::directed("figure-8-write", commits::figure_8_write, "an old entry is acknowledged after a new write")
        .needing(&[Need::Entries]),
    Case::directed("figure-8-five", commits::figure_8_five, "a majority has an old entry, and a minority a new one")
        .among(5)
        .needing(&[Need::Entries]),
    Case::directed("older-entry", logs::older_entry_wins, "an older term's entry replaces a newer one's")
        .needing(&[Need::Entries]),
    Case::directed("stale-tail", commits::stale_tail, "a follower with old entries answers late")
        .needing(&[Need::Entries]),
    Case::directed("deposed-leader", clients::deposed_leader, "a replaced leader gets a read, and sends entries"),
    Case::directed("late-refusals", logs::late_refusals, "a follower's refusals arrive together"),
    Case::directed("lonely-follower", clients::lonely_follower, "a follower that is cut off gets requests"),
    Case::directed("two-of-four", commits::minority, "half of the nodes try to commit and to elect")
        .among(4)
        .needing(&[Need::Votes]),
    Case::directed("two-of-five", commits::minority, "a minority's answers arrive twice")
        .among(5)
        .needing(&[Need::Votes]),
    Case::directed("restart-voter", restarts::restart_voter, "a node restarts between two candidates")
        .needing(&[Need::Crashes, Need::Votes]),
    Case::directed("restart-candidate", restarts::restart_candidate, "a candidate restarts, and its rival asks again")
        .needing(&[Need::Crashes, Need::Votes]),
    Case::directed("restart-winner", restarts::restart_winner, "a new leader restarts, and the loser asks")
        .needing(&[Need::Crashes, Need::Votes]),
    Case::directed("restart-follower", restarts::restart_follower, "a follower restarts right after it accepts")
        .needing(&[Need::Crashes]),
    Case::directed("restart-all", restarts::restart_all, "all nodes restart after a commit").needing(&[Need::Crashes]),
    Case::directed("falling-candidate", terms::falling_candidate, "an old RequestVote is refused with a new term")
        .needing(&[Need::Votes]),
    Case::directed("falling-leader", terms::falling_leader, "an old AppendEntries is refused with a new term")
        .needing(&[Need::Entries]),
    Case::directed("falling-term", votes::falling_term, "refusals arrive after their terms have passed")
        .needing(&[Need::Votes]),
    Case::directed("stale-heartbeat", commits::stale_heartbeat, "a follower with old entries hears of a commit"),
    Case::directed("second-reign", commits::reelected_leader, "a leader is elected again with another log")
        .among(5)
        .needing(&[Need::Entries]),
];

/// Settles a cluster of three, and returns its leader and its two followers.
fn settle_three(network: &mut Network<'_>) -> Result<(Leader, [usize; 2]), Stop> {
    let leader = network.settle()?;
    let followers = network.others(leader.node);
    Ok((leader, [followers[0], followers[1]]))
}

fn hold_if(condition: bool) -> Delivery {
    if condition { Delivery::Hold } else { Delivery::Pass }
}

pub(super) fn lose_if(condition: bool) -> Delivery {
    if condition { Delivery::Lose } else { Delivery::Pass }
}
