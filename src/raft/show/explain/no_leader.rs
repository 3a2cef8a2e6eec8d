//! Explains why there is no leader: too few voters run, no node can reach a majority, the logs of those that can are
//! behind, or an election is still going on.

use std::cmp::Reverse;

use super::members::{add_disagreement, add_joint, add_non_voters, all_nodes, eligible, is_agreed, log_end};
use super::{State, voter_groups};
use crate::protocol::{Claims, Listed, claim, listed};
use crate::quorum::VoteResult;
use crate::raft::state::{Candidate, Role};
use crate::raft::{Config, Members, Raft};
use crate::types::NodeSet;

const ELECTION: &str = "Raft §5.2";

/// All reasons why no node leads now.
pub(super) fn explain(state: &State<'_>, out: &mut Claims) {
    let running = || state.nodes.iter().filter_map(Option::as_ref);
    out.electable = running().filter(|node| node.may_campaign()).map(|node| node.id).collect();
    let all = all_nodes(state);
    let newest = all.iter().map(|node| &**node).max_by_key(|node| log_end(node));
    let best = eligible(&all).max_by_key(|node| prospects(state, node));
    let members = best.or(newest).map(|node| *node.members()).unwrap_or_default();
    if let Some(node) = best.or(newest).filter(|_| is_agreed(&all, &members)) {
        add_joint(state, node, out);
    }
    let can_win = can_win(state, &members, out);
    if !out.electable.is_empty() {
        add_non_voters(&all, out);
        describe_candidates(state, can_win, out);
    } else if running().next().is_some() {
        out.add("Raft §6", claim!("no-voter-runs"(), "No running node is a voter, so none asks for votes."));
    }
    best.iter().for_each(|node| add_disagreement(&all, node, out));
}

/// Orders nodes by how little they lack to be elected. The answer counts the members of the best one.
fn prospects(state: &State<'_>, node: &Raft) -> impl Ord + use<> {
    let is_majority = |votes: NodeSet| node.members().vote_result(votes, NodeSet::EMPTY) == VoteResult::Won;
    let up: NodeSet = state.nodes.iter().flatten().map(|other| other.id).collect();
    let reached: NodeSet = up.iter().filter(|other| (state.connected)(node.id, *other)).collect();
    (is_majority(reached), is_majority(up), up.contains(node.id), Reverse(log_end(node)), Reverse(node.id))
}

/// Whether a running node wins an election if it tries often enough. If not, adds why: nodes that are down, cut links,
/// or logs that are behind.
fn can_win(state: &State<'_>, members: &Members, out: &mut Claims) -> bool {
    let running = || state.nodes.iter().filter_map(Option::as_ref);
    let wins = |node: &Raft, votes: NodeSet| {
        state.config.vote_result(node.members(), (votes, NodeSet::EMPTY), NodeSet::EMPTY) == VoteResult::Won
    };
    let reachable = |node: &Raft| -> NodeSet {
        node.members().electorate().iter().filter(|other| (state.connected)(node.id, *other)).collect()
    };
    // The nodes that refuse their vote because they have newer entries (§5.4.1).
    let refusing = |node: &Raft| -> NodeSet {
        let refuses = |other: &&Raft| !other.log.allows_vote_for(node.log.last_term(), node.log.last_index());
        running().filter(refuses).map(|other| other.id).collect::<NodeSet>().and(reachable(node))
    };
    let candidates = || running().filter(|node| node.may_campaign());
    if candidates().any(|node| wins(node, reachable(node).minus(refusing(node)))) {
        return true;
    }
    let up: NodeSet = running().map(|node| node.id).collect();
    for (group, voters) in voter_groups(members) {
        let running = Listed(voters.and(up));
        let needed = state.config.quorum_size(voters);
        if running.0.len() < needed {
            let claim = claim!(
                "voters-down"(needed, voters = Listed(voters), running),
                "A leader needs the votes of a majority, {needed} of {}{voters}, but {}{running} {} running.",
                group,
                if running.0.is_empty() { "" } else { "only " },
                if running.0.len() > 1 { "are" } else { "is" }
            );
            out.add(ELECTION, claim);
            out.waiting_for = out.waiting_for.or(voters.minus(up));
        }
    }
    if !out.waiting_for.is_empty() {
        return false;
    }
    let mut with_majority = candidates().filter(|node| wins(node, reachable(node))).peekable();
    if with_majority.peek().is_none()
        && let Some(best) = candidates().rev().max_by_key(|node| reachable(node).len())
    {
        let claim = claim!(
            "no-majority-reachable"(
                node = best.id,
                reached = Listed(reachable(best)),
                voters = Listed(best.members().electorate())
            ),
            "A leader needs the votes of a majority, but cut links, crashes or pauses keep every node from reaching one. \
             {node} comes closest: of {voters}, it reaches {reached}."
        );
        out.add(ELECTION, claim);
    }
    for raft in with_majority {
        let reached = Listed(reachable(raft));
        let newer = Listed(refusing(raft));
        let last = raft.log.last_index();
        let term = raft.log.last_term();
        let claim = claim!(
            "log-too-old"(node = raft.id, reached, last, term, newer),
            "{node} reaches a majority ({reached}), but {}, and {newer} {}.",
            if last.0 == 0 {
                "its log is empty".to_string()
            } else {
                format!("its log ends with entry {last} of term {term}")
            },
            newer.verb(
                "has a more up-to-date log and refuses its vote",
                "have more up-to-date logs and refuse their votes"
            )
        );
        out.add("Raft §5.4.1", claim);
    }
    false
}

/// Adds how many votes each candidate has. If no node can win (`!can_win`), only for the closest one.
fn describe_candidates(state: &State<'_>, can_win: bool, out: &mut Claims) {
    let candidates = || {
        state.nodes.iter().filter_map(Option::as_ref).filter_map(|node| match &node.role {
            Role::Candidate(candidate) => Some((node, candidate)),
            _ => None,
        })
    };
    // The closest one to winning has the most votes in the latest term.
    let Some((closest, votes)) = candidates().max_by_key(|(node, candidate)| (node.term, candidate.granted.len()))
    else {
        let claim = claim!(
            "no-candidate"(),
            "No node is asking for votes now. A voter waits for a leader until its election timer runs out."
        );
        return out.add(ELECTION, claim);
    };
    out.waiting = Some(closest.id);
    out.waiting_for = closest.members().electorate().minus(votes.granted).minus(votes.refused).without(closest.id);
    for (node, candidate) in candidates().filter(|(node, _)| can_win || node.id == closest.id) {
        add_tally(state.config, node, candidate, out);
    }
    add_unheard_votes(state, closest, out);
    let rivals = || candidates().filter(|(node, candidate)| node.term == closest.term && !candidate.pre);
    let nodes = Listed(rivals().map(|(node, _)| node.id).collect());
    // Candidates that hear nothing do not take votes from each other.
    let is_split = rivals().any(|(node, votes)| !votes.granted.or(votes.refused).without(node.id).is_empty());
    if can_win && nodes.0.len() > 1 && is_split {
        let claim = claim!(
            "rival-candidates"(nodes, term = closest.term),
            "{nodes} compete for the votes of term {term}, and a node votes only once in a term."
        );
        out.add(ELECTION, claim);
    }
}

/// Names the nodes whose last vote went to a candidate that they have no connection with.
fn add_unheard_votes(state: &State<'_>, candidate: &Raft, out: &mut Claims) {
    let node = candidate.id;
    let is_unheard = |voter: &&Raft| {
        voter.vote == Some(node)
            && voter.leader().is_none()
            && out.waiting_for.contains(voter.id)
            && !(state.connected)(node, voter.id)
    };
    let voters = || state.nodes.iter().flatten().filter(is_unheard);
    // While the latest request is on its way, the votes are those of the term before.
    let Some(term) = voters().map(|voter| voter.term).max().filter(|term| term.next() >= candidate.term) else {
        return;
    };
    let nodes = Listed(voters().filter(|voter| voter.term == term).map(|voter| voter.id).collect());
    let claim = claim!(
        "votes-unheard"(node, nodes, term),
        "{nodes} {} voted for {node} in term {term}, and each vote restarts the election timer of the voter.",
        nodes.verb("has", "have")
    );
    out.add(ELECTION, claim);
}

/// Adds how many votes a candidate has, and which nodes have answered.
fn add_tally(config: &Config, raft: &Raft, candidate: &Candidate, out: &mut Claims) {
    let members = raft.members();
    let voters = raft.members().electorate();
    let Candidate { pre, granted, refused, .. } = *candidate;
    let granted = Listed(granted.and(voters));
    let refused = Listed(refused.and(voters));
    let silent = Listed(voters.minus(granted.0).minus(refused.0).without(raft.id));
    let count = |(group, voters): (&str, NodeSet)| {
        let from = if group.is_empty() { String::new() } else { format!(" from {}", group.trim_end()) };
        format!("{} of the {} votes that it needs{from}", granted.0.and(voters).len(), config.quorum_size(voters))
    };
    let mut text = listed(voter_groups(members).map(count));
    let answers = [(granted, if pre { "would vote for it" } else { "voted for it" }), (refused, "refused")];
    for (index, (nodes, answer)) in answers.into_iter().filter(|(nodes, _)| !nodes.0.is_empty()).enumerate() {
        text += &format!("{} {} {answer}", if index == 0 { ":" } else { ";" }, listed(nodes.0.iter()));
    }
    if !silent.0.is_empty() {
        text += &format!(". It has no answer from {}", listed(silent.0.iter()));
    }
    let claim = claim!(
        "campaigning"(
            node = raft.id,
            term = if pre { raft.term.next() } else { raft.term },
            pre,
            granted,
            refused,
            silent
        ),
        "{node} is asking {} term {term}{}. It has {}.",
        if pre { "whether it would win" } else { "for votes in" },
        if pre { " (pre-vote)" } else { "" },
        text
    );
    out.add(if pre { "dissertation §9.6" } else { ELECTION }, claim);
}
