//! No node leads: none is able to win, the votes are split, or an election is still going on.

use crate::playground::outcomes::Outcome;
use crate::playground::why::mechanisms::{cite, election, lost_terms, progress, reach, timeouts, timing};
use crate::playground::why::{Account, Facts, Finding, LeaderTerm, Run, Situation, find};
use crate::protocol::view::RoleMark;
use crate::protocol::{Mechanism, Point};
use crate::types::NodeSet;

/// Call it only if no node leads.
pub(crate) fn account(run: &Run<'_>, facts: &Facts) -> Account {
    if let Some(account) = split_vote_account(run) {
        return account;
    }
    let since = run.record.loss_of_leader();
    let situation = if run.has_leaders() { Situation::NoLeader } else { Situation::Ordinary("state") };
    // Every run starts without a leader, which is no problem until the first election is overdue.
    let began = match since {
        None if run.record.is_complete && run.end() > 0 => run.overdue_since(Some(0)),
        _ => run.record.stamp(since),
    };
    let term = last_leader_term(run);
    let mut account = Account::new(situation, began, headline(run, since));
    account.cite(since);
    account.leader_faults.extend(term.as_ref().and_then(|term| run.record.crash_in(term)));

    let obstacles = election_obstacles(run, facts);
    if obstacles.is_empty() {
        tell_election_so_far(run, facts, &mut account, term.as_ref());
        return account;
    }
    if let Some(term) = term {
        timeouts::tell_crash(run, &mut account, &term);
        tell_fatal_challenge(run, &mut account, &term);
        timeouts::tell_resignation(run, &mut account, &term);
    }
    account.tell_all(obstacles);
    account
}

/// `since` is the event in which the last leader was lost.
pub(crate) fn headline(run: &Run<'_>, since: Option<usize>) -> Finding {
    // Protocols without kinds of their own say it in their first note.
    let note = Facts::from(progress::no_leader_reasons(run)).stated(&[Point::Note]);
    note.unwrap_or(Finding::NoLeader { since: since.map(|index| run.event(index).at) })
}

/// What keeps every node from winning an election. Empty if nothing does. These findings include their rules.
pub(crate) fn election_obstacles(run: &Run<'_>, facts: &Facts) -> Vec<Finding> {
    let reasons = Facts::from(progress::no_leader_reasons(run));
    let Some(obstacle) = reasons.stated(&[Point::ElectionObstacle]) else { return timing_fault(run) };
    let circumstances = [facts.stated(&[Point::JointConsensus]), reasons.stated(&[Point::LearnersRunning])];
    [obstacle].into_iter().chain(circumstances.into_iter().flatten()).collect()
}

/// The most serious way in which the timeouts do not suit the network and the disks, if there is one.
fn timing_fault(run: &Run<'_>) -> Vec<Finding> {
    let timing = timing::bad_timing(run);
    match timing.stated(&[Point::TimeoutTooShort, Point::TimeoutTight]) {
        // Only these refer to the duration of an election.
        Some(fault) => timing.stated(&[Point::ElectionDuration]).into_iter().chain([fault]).collect(),
        None => timing.stated(&[Point::TimeoutsTooSimilar, Point::HeartbeatTooRare]).into_iter().collect(),
    }
}

fn last_leader_term(run: &Run<'_>) -> Option<LeaderTerm> {
    let last_winner = run.record.last_win(run.end()).map(|won| won.node);
    let leader = last_winner.or_else(|| run.event(run.record.loss_of_leader()?).ex_leader)?;
    Some(run.record.leader_term(leader, run.end()))
}

/// Tells what set off the election that has made the leader of a term step down, if one has.
fn tell_fatal_challenge(run: &Run<'_>, account: &mut Account, term: &LeaderTerm) -> Option<()> {
    let end = run.record.end_of(term)?;
    let (_, line) = run.event(end).step_down()?;
    let during = term.events.start..end;
    let fatal = run.record.starts(run.all_nodes(), during.clone()).find(|start| start.epoch == line.number("new"))?;
    let first = run.record.first_start(fatal.node, during)?;
    timeouts::tell_timeout(run, account, Some(term), Some(run.record.trigger_of(first)));
    Some(())
}

/// Tells how the last leader was lost, and how far the nodes have come in replacing it.
fn tell_election_so_far(run: &Run<'_>, facts: &Facts, account: &mut Account, term: Option<&LeaderTerm>) {
    let reasons = Facts::from(progress::no_leader_reasons(run));
    let candidates = run.view.running().filter(|card| card.node.mark == RoleMark::Seeking);
    let candidate = candidates.max_by_key(|card| card.epoch_number());

    // A candidate that hears nothing keeps everyone else from starting an election, so this is told before the rest.
    if candidate.is_some()
        && let Some(votes_unheard) = reasons.stated(&[Point::VotesUnheard])
        && let Some(cannot_hear) = find!(facts, CannotHear { .. })
    {
        account.tell(cannot_hear);
        timeouts::tell_step_down(run, account, run.record.loss_of_leader());
        account.tell(votes_unheard);
    }
    let nodes = run.view.heard_by(run.nodes_where(&|card| run.view.reaches_quorum(card.id)));
    let rule = election::tell_campaigns(run, account, term, nodes, None);

    let Some(candidate) = candidate else {
        let awaited = if run.words.has_elections() { Mechanism::Timeout } else { Mechanism::Election };
        account.tell(find!(facts, NextTimeout { .. }));
        return account.tell(rule.or_else(|| cite::rule_for(run, awaited)));
    };
    if run.has_votes()
        && let Some(minority) = reach::minority_of(run.view, candidate.id)
    {
        account.tell(find!(facts, Down(_)));
        account.tell(find!(facts, Paused(_)));
        account.tell(find!(facts, CutOff { .. }));
        account.tell(Finding::ReachesMinority(minority));
        return account.tell(rule);
    }
    if !lost_terms::is_turned_down(run, candidate.id) {
        account.tell(reasons.stated(&[Point::Campaign]));
    }
    account.tell(rule.or_else(|| cite::rule_for(run, Mechanism::Election)));
}

fn split_vote_account(run: &Run<'_>) -> Option<Account> {
    let (term, candidates) = Outcome::in_state(run.view).into_iter().find_map(|outcome| match outcome {
        Outcome::SplitVote { term, candidates } => Some((term, candidates)),
        _ => None,
    })?;
    // Nodes that have lost their disks can go through a term again.
    if run.record.wins().any(|won| won.epoch == term) {
        return None;
    }
    // If no election can succeed, it does not matter how the votes of this one fell.
    let timing = timing::bad_timing(run);
    if timing.states(Point::TimeoutTooShort)
        || Facts::from(progress::no_leader_reasons(run)).states(Point::ElectionObstacle)
    {
        return None;
    }
    let nodes: NodeSet = candidates.iter().map(|candidate| candidate.id).collect();
    let starts = || run.record.starts(nodes, 0..run.end()).filter(|start| start.epoch == term);

    let began = run.record.stamp(starts().next_back().map(|start| start.event));
    let mut account = Account::new(Situation::SplitVote { term }, began, Finding::VotesSplit { nodes, term });
    account.cite(starts().map(|start| start.event));
    for start in starts() {
        account.cite(run.all_nodes().iter().filter_map(|voter| run.record.vote_of(voter, start)));
    }
    for candidate in &candidates {
        account.tell(Finding::HasVotes { node: candidate.id, term, votes: candidate.votes });
    }

    let since = last_leader_term(run).map_or(0, |term| term.events.start);
    cite::tell_last_line(run, &mut account, "timers-aligned", since..run.end());
    lost_terms::tell_lost_terms(run, &mut account, run.view.heard_by(nodes), since..run.end(), None);
    if timing.states(Point::TimeoutTight) {
        account.tell_all(timing_fault(run));
    }
    account.tell(timing.stated(&[Point::TimeoutsTooSimilar]).or_else(|| cite::rule_for(run, Mechanism::SplitVote)));
    Some(account)
}
