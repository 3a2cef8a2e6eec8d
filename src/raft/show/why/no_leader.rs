//! Explains why there is no leader: too few voters run, no node can reach a majority, the logs of those that can are
//! behind, or an election is still going on.

use std::cmp::Reverse;

use super::members::{add_disagreement, add_joint, add_non_voters, all_nodes, eligible, is_agreed, log_end, newest};
use super::{State, VoterGroup, in_words, reachable_from, running, voter_groups};
use crate::protocol::{Awaited, Claims, Point, claim, listed};
use crate::raft::state::{Candidate, Role};
use crate::raft::{Config, Members, Raft};
use crate::types::{LogIndex, NodeSet};

const ELECTION: &str = "Raft §5.2";

/// Adds all reasons why no node leads now.
pub(super) fn explain(state: &State<'_>, out: &mut Claims) {
    out.electable = contenders(state).map(|node| node.id).collect();

    // Nodes can disagree about the members. The explanation goes by those of the node that is closest to being elected.
    let all = all_nodes(state);
    let favorite = eligible(&all).max_by_key(|node| prospects(state, node));
    let reference = favorite.or(newest(&all));
    let members = reference.map(|node| *node.members()).unwrap_or_default();
    if let Some(node) = reference
        && is_agreed(&all, &members)
    {
        add_joint(state, node, out);
    }

    let can_any_win = contenders(state).any(|node| can_win(state, node));
    if !can_any_win {
        add_why_none_can_win(state, &members, out);
    }
    if !out.electable.is_empty() {
        add_non_voters(&all, out);
        describe_candidates(state, can_any_win, out);
    } else if running(state).next().is_some() {
        out.state(
            Point::ElectionObstacle,
            "Raft §6",
            claim!("no-voter-runs"(), "No running node is a voter, so none asks for votes."),
        );
    }
    if let Some(favorite) = favorite {
        add_disagreement(&all, favorite, out);
    }
}

/// The running nodes that start elections, whether or not they are candidates right now.
fn contenders<'a>(state: &State<'a>) -> impl DoubleEndedIterator<Item = &'a Raft> + use<'a> {
    running(state).filter(|node| node.may_campaign())
}

/// A sort key that is higher the less has to be repaired for a node to be elected.
fn prospects(state: &State<'_>, node: &Raft) -> impl Ord + use<> {
    let up: NodeSet = running(state).map(|other| other.id).collect();
    let reaches_majority = node.members().is_majority(reachable_from(state, node.id, up));
    let is_majority_up = node.members().is_majority(up);
    let is_up = up.contains(node.id);
    // The oldest log breaks a tie, and then the lowest ID.
    (reaches_majority, is_majority_up, is_up, Reverse(log_end(node)), Reverse(node.id))
}

/// The voters of `node` with which it can exchange messages.
fn reachable_voters(state: &State<'_>, node: &Raft) -> NodeSet {
    reachable_from(state, node.id, node.members().electorate())
}

/// The reachable voters that refuse `node` their vote, because their logs are more up to date (§5.4.1).
fn refusing_voters(state: &State<'_>, node: &Raft) -> NodeSet {
    let last_term = node.log.last_term();
    let last_index = node.log.last_index();
    let refuses = |voter: &&Raft| {
        let has_newer_log = !voter.log.allows_vote_for(last_term, last_index);
        // An injected bug can make it vote all the same.
        has_newer_log && !voter.is_candidate_up_to_date(state.config, last_term, last_index)
    };
    let with_newer_log: NodeSet = running(state).filter(refuses).map(|voter| voter.id).collect();
    with_newer_log.and(reachable_voters(state, node))
}

/// Whether `node` wins an election if it tries often enough, and nothing else changes.
fn can_win(state: &State<'_>, node: &Raft) -> bool {
    let votes = reachable_voters(state, node).minus(refusing_voters(state, node));
    state.config.is_majority(node.members(), votes)
}

/// Adds the most basic obstacle to an election: voters that are down, or else cut links, or else logs that are behind.
/// Call it only if no node [`can_win`].
fn add_why_none_can_win(state: &State<'_>, members: &Members, out: &mut Claims) {
    let missing_voters = add_voters_down(state, members, out);
    if !missing_voters.is_empty() {
        out.waiting_for = missing_voters;
        add_running_learners(state, members, out);
        return;
    }

    let reaches_majority = |node: &&Raft| state.config.is_majority(node.members(), reachable_voters(state, node));
    let well_connected: Vec<&Raft> = contenders(state).filter(reaches_majority).collect();
    if well_connected.is_empty() {
        add_no_majority_reachable(state, out);
    }
    // A node that reaches a majority and still cannot win must be failing on its log.
    for node in well_connected {
        add_log_too_old(state, node, out);
    }
}

/// Adds a claim for each group of voters of which no majority is running. Returns the voters in these that are down.
fn add_voters_down(state: &State<'_>, members: &Members, out: &mut Claims) -> NodeSet {
    let up: NodeSet = running(state).map(|node| node.id).collect();
    let mut missing = NodeSet::EMPTY;
    for VoterGroup { prefix, voters } in voter_groups(members) {
        let voters_up = voters.and(up);
        let needed = state.config.quorum_size(voters);
        if voters_up.len() >= needed {
            continue;
        }
        let nodes = voters.minus(up);
        let claim = if voters.len() == 1 {
            claim!(
                "voters-down"(needed, voters, running = voters_up, nodes),
                "A leader needs {voters}'s vote, but {voters} is not running."
            )
        } else {
            claim!(
                "voters-down"(needed, voters, running = voters_up, nodes),
                "A leader needs votes from {} of {}{voters}, but {}{}{running} {} running.",
                in_words(needed),
                prefix,
                // Learners and other nodes may be running, too.
                if voters_up == up { "" } else { "of these " },
                if voters_up.is_empty() { "" } else { "only " },
                if voters_up.len() > 1 { "are" } else { "is" }
            )
        };
        out.state(Point::ElectionObstacle, ELECTION, claim);
        missing = missing.or(voters.minus(up));
    }
    missing
}

/// Names the running nodes that are no help in an election, because they are learners.
fn add_running_learners(state: &State<'_>, members: &Members, out: &mut Claims) {
    let learners = members.all().minus(members.electorate());
    let nodes: NodeSet = running(state).map(|node| node.id).filter(|id| learners.contains(*id)).collect();
    if !nodes.is_empty() {
        let status = nodes.verb("is a learner and does", "are learners and do");
        out.state(
            Point::LearnersRunning,
            "dissertation §4.2.1",
            claim!("learners-running"(nodes), "{nodes} {} not vote.", status),
        );
    }
}

/// Says that no node reaches a majority, and which one reaches the most voters.
fn add_no_majority_reachable(state: &State<'_>, out: &mut Claims) {
    // `max_by_key` returns the last of equal elements, so reversing prefers the lowest ID.
    let Some(closest) = contenders(state).rev().max_by_key(|node| reachable_voters(state, node).len()) else { return };
    let reached = reachable_voters(state, closest);
    let voters = closest.members().electorate();
    let reach = match reached.without(closest.id).is_empty() {
        true => ", for example, reaches no other voter".to_string(),
        false => format!(" comes closest, and reaches only {}", listed(reached.iter())),
    };
    let claim = claim!(
        "no-majority-reachable"(node = closest.id, reached, voters),
        "A leader needs votes from a majority of {voters}, but no node reaches that many: {node}{}.",
        reach
    );
    out.state(Point::ElectionObstacle, ELECTION, claim);
}

/// Says that a node reaches a majority, and which voters refuse it because of its log.
fn add_log_too_old(state: &State<'_>, raft: &Raft, out: &mut Claims) {
    let reached = reachable_voters(state, raft);
    let newer = refusing_voters(state, raft);
    let last = raft.log.last_index();
    let term = raft.log.last_term();
    let own_log = if last == LogIndex::ZERO {
        "its log is empty".to_string()
    } else {
        format!("its log ends with entry {last} of term {term}")
    };
    let claim = claim!(
        "log-too-old"(node = raft.id, reached, last, term, newer),
        "{node} reaches a majority ({reached}), but {}, and {newer} {}.",
        own_log,
        newer
            .verb("has a more up-to-date log and refuses its vote", "have more up-to-date logs and refuse their votes")
    );
    out.state(Point::ElectionObstacle, "Raft §5.4.1", claim);
}

/// The running nodes that are asking for votes or pre-votes right now.
fn candidates<'a>(state: &State<'a>) -> impl Iterator<Item = (&'a Raft, &'a Candidate)> + use<'a> {
    running(state).filter_map(|node| match &node.role {
        Role::Candidate(candidate) => Some((node, candidate)),
        _ => None,
    })
}

/// Adds how the current elections stand. Unless some node can win, the tallies matter little, so only the candidate
/// that is closest to winning gets one.
fn describe_candidates(state: &State<'_>, can_any_win: bool, out: &mut Claims) {
    // The closest one to winning has the most votes in the latest term.
    let closest = candidates(state).max_by_key(|(node, answers)| (node.term, answers.granted.len()));
    let Some((closest, answers)) = closest else {
        let claim = claim!(
            "no-candidate"(),
            "No node is asking for votes now. A voter waits for a leader until its election timer runs out."
        );
        return out.state(Point::NoCandidate, ELECTION, claim);
    };
    out.waiting = Some(closest.id);
    out.awaited = Some(Awaited::Support);
    out.waiting_for = silent_voters(closest, answers);

    for (node, answers) in candidates(state) {
        if can_any_win || node.id == closest.id {
            add_tally(state.config, node, answers, out);
        }
    }
    add_unheard_votes(state, closest, out);
    if can_any_win {
        add_split_vote(state, closest, out);
    }
}

/// The other voters that have not answered a candidate.
fn silent_voters(raft: &Raft, answers: &Candidate) -> NodeSet {
    raft.members().electorate().minus(answers.granted).minus(answers.refused).without(raft.id)
}

/// Says if several candidates compete for the votes of the term that `closest` is in.
fn add_split_vote(state: &State<'_>, closest: &Raft, out: &mut Claims) {
    let term = closest.term;
    let mut rivals = NodeSet::EMPTY;
    let mut has_any_answer = false;
    for (node, answers) in candidates(state) {
        // A pre-vote takes no vote away from another candidate.
        if node.term == term && !answers.pre {
            rivals.insert(node.id);
            let other_answers = answers.granted.or(answers.refused).without(node.id);
            has_any_answer |= !other_answers.is_empty();
        }
    }
    // Candidates that hear nothing do not take votes from each other.
    if rivals.len() > 1 && has_any_answer {
        let claim = claim!(
            "rival-candidates"(nodes = rivals, term),
            "{nodes} are competing in term {term}, and each node votes only once per term."
        );
        out.state(Point::RivalCandidates, ELECTION, claim);
    }
}

/// Names the voters in `out.waiting_for` that voted for a candidate with which they cannot exchange messages. If only
/// their answers are lost, they keep voting for it and never campaign themselves.
fn add_unheard_votes(state: &State<'_>, candidate: &Raft, out: &mut Claims) {
    let node = candidate.id;
    let is_unheard = |voter: &&Raft| {
        let waits_for_candidate = voter.vote == Some(node) && voter.leader().is_none();
        waits_for_candidate && out.waiting_for.contains(voter.id) && !(state.connected)(node, voter.id)
    };
    let unheard: Vec<&Raft> = running(state).filter(is_unheard).collect();
    let Some(term) = unheard.iter().map(|voter| voter.term).max() else { return };
    // While the latest request is on its way, the votes are those of the term before. Older ones explain nothing.
    let is_recent = term.next() >= candidate.term;
    if !is_recent {
        return;
    }
    let nodes: NodeSet = unheard.iter().filter(|voter| voter.term == term).map(|voter| voter.id).collect();
    let claim = claim!(
        "votes-unheard"(node, nodes, term),
        "{nodes} {} voted for {node} in term {term}, and granting a vote resets a node's election timer.",
        nodes.verb("has", "have")
    );
    out.state(Point::VotesUnheard, ELECTION, claim);
}

/// Adds how many votes a candidate has, and which nodes have answered.
fn add_tally(config: &Config, raft: &Raft, answers: &Candidate, out: &mut Claims) {
    let pre = answers.pre;
    let electorate = raft.members().electorate();
    let granted = answers.granted.and(electorate);
    let refused = answers.refused.and(electorate);
    let silent = silent_voters(raft, answers);

    // For example: "2 of the 3 votes it needs: n1 and n2 voted for it. It is still waiting to hear from n4"
    let count_in_group = |VoterGroup { prefix, voters }| {
        let from = if prefix.is_empty() { String::new() } else { format!(" from {}", prefix.trim_end()) };
        format!("{} of the {} votes it needs{from}", granted.and(voters).len(), config.quorum_size(voters))
    };
    let mut tally = listed(voter_groups(raft.members()).map(count_in_group));
    if !granted.is_empty() {
        tally += &format!(": {} {}", listed(granted.iter()), if pre { "would vote for it" } else { "voted for it" });
    }
    if !refused.is_empty() {
        let separator = if granted.is_empty() { ":" } else { ";" };
        // A refusal carries the voter's term, so a candidate also counts one that answers a request of an earlier term.
        tally += &format!("{separator} {} refused this request or an earlier one", listed(refused.iter()));
    }
    if !silent.is_empty() {
        tally += &format!(". It is still waiting to hear from {}", listed(silent.iter()));
    }

    // A pre-vote is about the next term.
    let term = if pre { raft.term.next() } else { raft.term };
    let claim = claim!(
        "campaigning"(node = raft.id, term, pre, granted, refused, silent),
        "{node} is asking {} term {term}{}. It has {}.",
        if pre { "whether it would win" } else { "for votes in" },
        if pre { " (pre-vote)" } else { "" },
        tally
    );
    out.state(Point::Campaign, if pre { "dissertation §9.6" } else { ELECTION }, claim);
}
