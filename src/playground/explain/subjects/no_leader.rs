//! No node leads: none is able to win, the votes are split, or an election is still going on.

use crate::playground::explain::mechanisms::{cite, election, lost_terms, progress, reach, timeouts, timing};
use crate::playground::explain::{Account, Facts, Finding, Run, Situation, StepIndex, Tenure, first_fact, kind};
use crate::playground::outcomes::Outcome;
use crate::protocol::{Mechanism, Point};
use crate::types::NodeSet;

/// The account of why no node leads: how the last leader was lost, and what prevents or delays the next. Call it only
/// if no node leads.
pub(crate) fn account_for_no_leader(run: &Run<'_>, facts: &Facts) -> Account {
    if let Some(account) = account_for_split_vote(run) {
        return account;
    }
    let since = run.record.last_loss_of_leader();
    let situation = if run.has_leaders() { Situation::NoLeader } else { Situation::Ordinary("state") };
    // Every run starts without a leader, which is no problem until the first election is overdue.
    let began = match since {
        None if run.record.is_complete && run.end() > 0 => run.overdue_since(Some(0)),
        _ => run.record.stamp(since),
    };
    let tenure = last_tenure(run);
    let mut account = Account::new(situation, began, headline(run, since));
    account.cite(since);
    account.leader_faults.extend(tenure.as_ref().and_then(|tenure| run.record.crash_ending(tenure)));

    let obstacles = election_obstacles(run, facts);
    if obstacles.is_empty() {
        explain_election_so_far(run, facts, &mut account, tenure.as_ref());
        return account;
    }
    if let Some(tenure) = tenure {
        timeouts::explain_crash(run, &mut account, &tenure);
        explain_deposing_election(run, &mut account, &tenure);
        timeouts::explain_resignation(run, &mut account, &tenure);
    }
    account.add_all(obstacles);
    account
}

/// The finding that no node leads. `since` is the step in which the last leader was lost.
pub(crate) fn headline(run: &Run<'_>, since: Option<StepIndex>) -> Finding {
    // Protocols without kinds of their own say it in their first note.
    let note = Facts::from(progress::no_leader_reasons(run)).statement(Point::Note);
    note.unwrap_or(Finding::NoLeader { since: since.map(|index| run.step(index).at) })
}

/// What keeps every node from winning an election. Empty if nothing does. These findings include their rules.
pub(crate) fn election_obstacles(run: &Run<'_>, facts: &Facts) -> Vec<Finding> {
    let reasons = Facts::from(progress::no_leader_reasons(run));
    let Some(obstacle) = reasons.statement(Point::ElectionObstacle) else {
        return find_worst_timing_problem(run);
    };
    let circumstances = [facts.statement(Point::JointConsensus), reasons.statement(Point::LearnersRunning)];
    [obstacle].into_iter().chain(circumstances.into_iter().flatten()).collect()
}

/// The most serious way in which the timeouts do not suit the network and the disks. Empty if they do.
fn find_worst_timing_problem(run: &Run<'_>) -> Vec<Finding> {
    let timing = timing::find_timing_problems(run);
    match timing.first_statement(&[Point::TimeoutTooShort, Point::TimeoutTight]) {
        // These two compare the timeout with the duration of an election, so that is stated first.
        Some(fault) => timing.statement(Point::ElectionDuration).into_iter().chain([fault]).collect(),
        None => timing.first_statement(&[Point::TimeoutsTooSimilar, Point::HeartbeatTooRare]).into_iter().collect(),
    }
}

fn last_tenure(run: &Run<'_>) -> Option<Tenure> {
    let last_winner = run.record.latest_win().map(|win| win.node);
    let leader = last_winner.or_else(|| run.step(run.record.last_loss_of_leader()?).ex_leader)?;
    Some(run.record.tenure_of(leader, run.end()))
}

/// If a tenure has ended because its leader learned of a later term, explains why the node that began that term started
/// its first election.
fn explain_deposing_election(run: &Run<'_>, account: &mut Account, tenure: &Tenure) -> Option<()> {
    let end = run.record.step_ending(tenure)?;
    let later_term = run.step(end).step_down()?.later_term;
    let during = tenure.steps.start..end;
    let deposing =
        run.record.election_starts(run.all_nodes(), during.clone()).find(|start| start.epoch == later_term)?;
    let first = run.record.first_election_start(deposing.node, during)?;
    timeouts::explain_timeout(run, account, Some(tenure), Some(run.record.trigger_of(first)));
    Some(())
}

/// Explains how the last leader was lost, and how far the nodes have come in replacing it.
fn explain_election_so_far(run: &Run<'_>, facts: &Facts, account: &mut Account, tenure: Option<&Tenure>) {
    let reasons = Facts::from(progress::no_leader_reasons(run));
    let candidates = run.view.running().filter(|card| card.is_candidate());
    let candidate = candidates.max_by_key(|card| card.epoch_number());

    // A candidate that hears nothing keeps everyone else from starting an election, so this comes first.
    if candidate.is_some()
        && let Some(votes_unheard) = reasons.statement(Point::VotesUnheard)
        && let Some(cannot_hear) = first_fact!(facts, CannotHear { .. })
    {
        account.add(cannot_hear);
        timeouts::explain_step_down(run, account, run.record.last_loss_of_leader());
        account.add(votes_unheard);
    }
    // Only the elections that a possible winner can hear matter.
    let nodes = run.view.nodes_heard_by(run.nodes_where(&|card| run.view.reaches_quorum(card.id)));
    let rule = election::explain_campaigns(run, account, tenure, nodes, None);

    let Some(candidate) = candidate else {
        let awaited = if run.words.has_elections() { Mechanism::Timeout } else { Mechanism::Election };
        account.add(first_fact!(facts, NextTimeout { .. }));
        return account.add(rule.or_else(|| cite::rule_for(run, awaited)));
    };
    if run.elects_by_votes()
        && let Some(minority) = reach::find_minority(run.view, candidate.id)
    {
        account.add(first_fact!(facts, Down(_)));
        account.add(first_fact!(facts, Paused(_)));
        account.add(first_fact!(facts, CutOff { .. }));
        account.add(Finding::ReachesMinority(minority));
        return account.add(rule);
    }
    if !lost_terms::is_rejected_for_log(run, candidate.id) {
        account.add(reasons.statement(Point::Campaign));
    }
    account.add(rule.or_else(|| cite::rule_for(run, Mechanism::Election)));
}

/// The account of a term whose votes are split so that no candidate can win it. `None` if they are not, or if something
/// more basic prevents any election.
fn account_for_split_vote(run: &Run<'_>) -> Option<Account> {
    let (term, candidates) = Outcome::in_state(run.view).into_iter().find_map(|outcome| match outcome {
        Outcome::SplitVote { term, candidates } => Some((term, candidates)),
        _ => None,
    })?;
    // Nodes that have lost their disks can go through a term again.
    if run.record.wins().any(|win| win.epoch == term) {
        return None;
    }
    // If no election can succeed, it does not matter how the votes of this one fell.
    let timing = timing::find_timing_problems(run);
    if timing.has_statement(Point::TimeoutTooShort)
        || Facts::from(progress::no_leader_reasons(run)).has_statement(Point::ElectionObstacle)
    {
        return None;
    }
    let nodes: NodeSet = candidates.iter().map(|candidate| candidate.id).collect();
    let starts = || run.record.election_starts(nodes, 0..run.end()).filter(|start| start.epoch == term);

    let began = run.record.stamp(starts().next_back().map(|start| start.step));
    let mut account = Account::new(Situation::SplitVote { term }, began, Finding::VotesSplit { nodes, term });
    account.cite(starts().map(|start| start.step));
    for start in starts() {
        account.cite(run.all_nodes().iter().filter_map(|voter| run.record.vote_of(voter, start)));
    }
    for candidate in &candidates {
        account.add(Finding::HasVotes { node: candidate.id, term, votes: candidate.votes });
    }

    let since = last_tenure(run).map_or(0, |tenure| tenure.steps.start);
    cite::quote_last_event(run, &mut account, kind!(TimersAligned), since..run.end());
    lost_terms::explain_lost_terms(run, &mut account, run.view.nodes_heard_by(nodes), since..run.end(), None);
    if timing.has_statement(Point::TimeoutTight) {
        account.add_all(find_worst_timing_problem(run));
    }
    let too_similar = timing.statement(Point::TimeoutsTooSimilar);
    account.add(too_similar.or_else(|| cite::rule_for(run, Mechanism::SplitVote)));
    Some(account)
}
