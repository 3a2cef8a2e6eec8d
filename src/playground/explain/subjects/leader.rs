//! A node leads: it is paused, has a rival, commits nothing, or has simply won its election.

use super::{challenge, takeover};
use crate::playground::explain::mechanisms::{cite, election, other_protocols, progress, reach, replicas, timeouts};
use crate::playground::explain::{
    Account, ElectionEvent, Facts, Finding, MAX_REPLAYS, Minority, Run, Situation, StepIndex, first_fact, kind,
};
use crate::playground::outcomes::Outcome;
use crate::playground::view::NodeCard;
use crate::protocol::view::Quorum;
use crate::protocol::{Mechanism, Point};
use crate::types::NodeId;

/// The most important subject about the latest leader.
pub(crate) fn account_for_leader(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    account_for_paused_leader(run, leader)
        .or_else(|| account_for_leader_problem(run, facts, leader))
        .or_else(|| account_for_forgotten_commits(run, leader))
        .or_else(|| account_for_election(run, leader))
}

/// The account of a paused leader, and of what happens next. It counts as no leader, because it does no more than one
/// that is down. `None` if it is not paused.
pub(crate) fn account_for_paused_leader(run: &Run<'_>, leader: &NodeCard) -> Option<Account> {
    if !leader.paused {
        return None;
    }
    let since = run.stop_step(leader.id);
    let mut account = Account::since_step(run, since, Situation::NoLeader, Finding::LeaderPaused(leader.id));

    let reasons = progress::no_leader_reasons(run);
    let timeout = progress::next_timeout(run, reasons.electable).map(|(due, node)| Finding::NextTimeout { node, due });
    account.add(Facts::from(reasons).first_statement(&[Point::ElectionObstacle, Point::Campaign]).or(timeout));
    cite::add_first_rule(run, &mut account, &[Mechanism::Timeout, Mechanism::NeedsLeader]);
    Some(account)
}

/// The account of a leader that has a stale rival, lacks a majority, or is slow to commit. `None` if it has no such
/// problem.
pub(crate) fn account_for_leader_problem(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    if let Some(stale) = run.leaders().get(1) {
        return Some(account_for_two_leaders(run, stale, leader));
    }
    match reach::find_minority(run.view, leader.id) {
        Some(minority) => Some(account_for_lost_majority(run, facts, minority)),
        None => account_for_stalled_commit(run, facts, leader),
    }
}

/// The account of a `stale` leader that has not heard of its successor: how that was elected, and why the news has not
/// arrived.
pub(crate) fn account_for_two_leaders(run: &Run<'_>, stale: &NodeCard, leader: &NodeCard) -> Account {
    let win = run.election_of(leader.id);
    // In some protocols, a node that restarts believes that it still leads.
    let began = run.record.stamp(win.map(|win| win.step).max(run.record.last_restart(stale.id)));
    let headline = Finding::OtherLeader { stale: stale.id, leader: leader.id };
    let mut account = Account::new(Situation::TwoLeaders, began, headline);
    match win {
        Some(win) if win.predecessor == Some(stale.id) => election::explain_election(run, &mut account, win),
        _ => {
            account.cite(win.map(|win| win.step));
            account.add(win.and_then(|win| election::describe_win(run, win)));
            account.add(stale.paused.then(|| Finding::paused(stale.id)));
        }
    }
    account.add(reach::find_minority(run.view, stale.id).map(Finding::ReachesMinority));
    // The rule about two leaders says that the log is safe, which is a guarantee.
    let guarantee = if run.assumptions_hold() { cite::rule_for(run, Mechanism::TwoLeaders) } else { None };
    account.add(guarantee.or_else(|| cite::rule_for(run, Mechanism::StaleLeader)));
    account
}

// ---------------------------------------------------------------------------------------------------- no commits

/// The account of a leader that reaches only a minority: why that is, and what the other nodes have done about it.
fn account_for_lost_majority(run: &Run<'_>, facts: &Facts, minority: Minority) -> Account {
    let leader = minority.node;
    let since = loss_of_majority(run, leader);
    // If the caption on screen names an entry that it cannot commit, the answer names the same one.
    let command = Outcome::in_state(run.view).into_iter().find_map(|outcome| match outcome {
        Outcome::CannotCommit { leader: named, entry, .. } if named == leader => Some(entry.text),
        _ => None,
    });
    let headline = Finding::LeaderWithoutMajority { minority, command };
    let mut account = Account::since_step(run, since, Situation::Stalled { leader }, headline);
    if let Some(win) = run.election_of(leader).filter(|win| win.is_takeover()) {
        account.add(election::describe_win(run, win));
    }
    reach::explain_lack_of_majority(run, facts, &mut account, minority);

    // The leader does not know what the others have done without it.
    if let Some(successor) = run.record.latest_win().filter(|win| win.node != leader) {
        account.add(election::describe_win(run, successor));
        timeouts::explain_crash(run, &mut account, &run.record.tenure_of(successor.node, run.end()));
    }
    if explain_lack_of_successor(run, facts, &mut account, minority).is_none() {
        challenge::explain_last_challenge(run, &mut account, leader);
    }
    cite::add_first_rule(run, &mut account, &[Mechanism::KeepsLead, Mechanism::Commit]);
    account
}

/// The step since which a leader has had no majority. `None` if that was so before the record.
fn loss_of_majority(run: &Run<'_>, leader: NodeId) -> Option<StepIndex> {
    let elected = run.election_of(leader).map(|win| win.step);
    let may_change_reach = |index: &StepIndex| {
        let step = run.step(*index);
        let changes_members = step.has(kind!(MembersChanged | JointChangeStarted));
        step.is_intervention || changes_members || Some(*index) == elected
    };

    // Goes back through the steps that can have changed its majority, until one after which it still had it.
    let mut since = None;
    for index in (elected.unwrap_or(0)..run.end()).rev().filter(may_change_reach).take(MAX_REPLAYS) {
        if reach::find_minority(&*run.view_after(index)?, leader).is_none() {
            return since;
        }
        since = Some(index);
    }
    // The earliest of these steps is the beginning only if the leader had its majority before.
    if reach::find_leader_minority(&*run.view_before(since?)?, leader).is_none() { since } else { None }
}

/// If there are candidates beyond a leader's reach, and each of them lacks a majority too, explains that for the
/// strongest. Otherwise returns `None`.
fn explain_lack_of_successor(run: &Run<'_>, facts: &Facts, account: &mut Account, leader: Minority) -> Option<()> {
    let is_rival = |card: &&NodeCard| card.is_candidate() && !leader.reached.contains(card.id);
    let rivals: Option<Vec<Minority>> =
        run.view.running().filter(is_rival).map(|card| reach::find_minority(run.view, card.id)).collect();
    let strongest = rivals?.into_iter().max_by_key(|rival| rival.reached.len())?;
    account.add(first_fact!(facts, Down(_)));
    account.add(first_fact!(facts, Paused(_)));
    if let Some(start) = run.record.last_election_start(strongest.node, run.end()) {
        account.add(cite::main_quotes(run, start.step, Some(start.node.into())).pop());
    }
    account.add(Finding::ReachesMinority(strongest));
    Some(())
}

/// The account of a leader whose next entry waits unusually long for its replicas. `None` if it does not.
fn account_for_stalled_commit(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    // An inherited entry that waits only for a new one is no trouble of the leader.
    if !progress::is_stalled(run, leader) || facts.awaits_own_term_entry() {
        return None;
    }
    let node = leader.id;
    let slot = leader.node.committed + 1;
    let appended = run.record.arrival_of_slot(node, slot);
    let began = run.overdue_since(appended.max(run.election_of(node).map(|win| win.step)));
    let mut account = Account::new(Situation::Stalled { leader: node }, began, describe_stalled_commit(run, leader));
    account.cite(appended);
    replicas::explain_commit_wait(run, facts, &mut account, node, slot);
    Some(account)
}

/// The finding that a leader has not committed its next entry, with the nodes whose disks it is waiting for.
fn describe_stalled_commit(run: &Run<'_>, leader: &NodeCard) -> Finding {
    // The slot can be waiting for a disk, including that of the leader.
    let needed = progress::claims_on_next_commit(run, leader).waiting_for.with(leader.id);
    let writing = run.nodes_where(&|card| card.is_writing()).and(needed);
    Finding::CommitStalled { node: leader.id, slot: leader.node.committed + 1, writing }
}

/// The account of a Raft leader that has lost its commit index in a crash, and has no entry of its own term to restore
/// it with. `None` otherwise, or if another node still knows that index.
fn account_for_forgotten_commits(run: &Run<'_>, leader: &NodeCard) -> Option<Account> {
    let has_own_entry = leader.node.slots.last().is_some_and(|entry| entry.epoch.number == leader.epoch_number());
    let committed = run.view.committed;
    if !run.elects_by_votes() || has_own_entry || run.source.knows_committed(committed).is_some() || committed == 0 {
        return None;
    }
    let restart = run.record.last_restart(leader.id)?;
    let has_committed_entries = leader.node.last_slot >= committed;
    if !has_committed_entries || !leader.knows_no_commit_in_log() {
        return None;
    }

    let headline = Finding::CommitsForgotten(leader.id);
    let mut account = Account::since_step(run, Some(restart), Situation::Ordinary("commits-forgotten"), headline);
    account.cite(run.record.last_stop(leader.id, restart));
    cite::add_rule(run, &mut account, Mechanism::Persistence);
    if let Some(win) = run.election_of(leader.id) {
        account.add_and_cite(win.step, election::describe_win(run, win));
    }
    account.add(replicas::find_missing_own_entry(run));
    cite::add_rule(run, &mut account, Mechanism::OwnEpoch);
    Some(account)
}

// ---------------------------------------------------------------------------------------------------- a working leader

/// The account of why this node leads: it has taken over, or it has won the first election.
fn account_for_election(run: &Run<'_>, leader: &NodeCard) -> Option<Account> {
    let node = leader.id;
    let win = run.election_of(node)?;
    let takeovers = takeover::last_takeovers(run);
    let mut account = if takeovers.last().is_some_and(|last| last.step == win.step) {
        let mut account = takeover::account_for_takeovers(run, &takeovers)?;
        match takeovers.len() {
            1 => account.opening = vec![Finding::LeadsSince { node, before: win.predecessor?, at: win.at }],
            _ => account.opening.push(Finding::Leads(node)),
        }
        account
    } else {
        account_for_first_leader(run, win)
    };
    account.add(other_protocols::find_last_adoption(run, win));
    explain_why_still_leader(run, &mut account, win);
    Some(account)
}

/// The account of a leader that has replaced no other. Its election is kept short if the user has interfered since, to
/// leave room for that.
fn account_for_first_leader(run: &Run<'_>, win: &ElectionEvent) -> Account {
    let mut account = Account::since_step(run, Some(win.step), Situation::Ordinary("leader"), Finding::Leads(win.node));
    if win.is_imposed {
        account.add(election::describe_win(run, win));
        cite::add_rule(run, &mut account, Mechanism::ForcedCluster);
    } else if run.record.steps[win.step + 1..].iter().any(|step| step.is_disturbance()) {
        election::explain_election_briefly(run, &mut account, win);
    } else {
        election::explain_election(run, &mut account, win);
    }
    account
}

/// Explains what a leader has outlasted since its `win`: outages, failed transfers, challengers and the loss of
/// followers.
pub(crate) fn explain_why_still_leader(run: &Run<'_>, account: &mut Account, win: &ElectionEvent) {
    let during = win.step + 1..run.end();
    let interventions: Vec<StepIndex> =
        during.clone().rev().filter(|index| run.step(*index).is_disturbance()).collect();
    // A takeover has causes of its own, from which the later steps should not distract.
    let is_about_survival = !win.is_takeover() && !interventions.is_empty();
    if is_about_survival {
        explain_outage(run, account, win.node, &interventions);
    }
    election::explain_failed_transfer(run, account, during.clone());
    challenge::explain_last_challenge(run, account, win.node);
    account.add(find_remaining_majority(run, win));
    if is_about_survival {
        account.add(reach::find_steady_followers(run, win.node));
        // Only the first steps are listed, so these go in front.
        account.steps = [&[win.step][..], &interventions, &account.steps].concat();
    }
}

/// Quotes the first of these interventions that paused the leader or harmed its links, and the repair that followed.
fn explain_outage(run: &Run<'_>, account: &mut Account, leader: NodeId, interventions: &[StepIndex]) -> Option<()> {
    let silences_leader = |index: &&StepIndex| {
        let step = run.step(**index);
        step.has_at(leader, kind!(Paused)) || step.link_faults.iter().any(|link| link.from == leader.into())
    };
    let fault = *interventions.iter().find(silences_leader)?;
    cite::quote_step(run, account, fault);
    let repair = if run.step(fault).stops_a_node { kind!(Resumed) } else { kind!(LinksHealed) };
    cite::quote_last_event(run, account, repair, fault..run.end())
}

/// The finding that a leader has lost touch with some voters, but still has a majority. `None` if all of those had
/// stopped before its election, or during joint consensus.
fn find_remaining_majority(run: &Run<'_>, win: &ElectionEvent) -> Option<Finding> {
    let node = win.node;
    let [Quorum { voters, .. }] = run.view.details[node.index()].quorums[..] else { return None };
    let reached = run.view.reachable_from(node).and(voters);
    let has_lost_voter_since_win =
        voters.minus(reached).iter().any(|id| run.stop_step(id).is_none_or(|stop| stop > win.step));
    let has_majority = 2 * reached.len() > voters.len() && reach::find_minority(run.view, node).is_none();
    (has_lost_voter_since_win && has_majority).then_some(Finding::ReachesMajority { node, reached, voters })
}
