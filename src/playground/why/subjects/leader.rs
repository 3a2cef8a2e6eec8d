//! A node leads: it is paused, has a rival, commits nothing, or has simply won its election.

use super::{challenge, takeover};
use crate::playground::outcomes::Outcome;
use crate::playground::view::NodeCard;
use crate::playground::why::mechanisms::{cite, election, ideas, progress, reach, replicas, timeouts};
use crate::playground::why::{Account, Attempt, Facts, Finding, MAX_LOOKS, Minority, Run, Situation, find};
use crate::protocol::view::{Quorum, RoleMark};
use crate::protocol::{Mechanism, Point};
use crate::types::NodeId;

/// The most important subject about the latest leader.
pub(crate) fn account(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    paused_account(run, leader)
        .or_else(|| trouble_account(run, facts, leader))
        .or_else(|| forgotten_commits_account(run, leader))
        .or_else(|| election_account(run, leader))
}

/// A paused leader keeps its title, but does no more than one that is down.
pub(crate) fn paused_account(run: &Run<'_>, leader: &NodeCard) -> Option<Account> {
    if !leader.paused {
        return None;
    }
    let since = run.stop_event(leader.id);
    let mut account = Account::since(run, since, Situation::NoLeader, Finding::LeaderPaused(leader.id));

    let reasons = progress::no_leader_reasons(run);
    let timeout = progress::next_timeout(run, reasons.electable).map(|(due, node)| Finding::NextTimeout { node, due });
    account.tell(Facts::from(reasons).stated(&[Point::ElectionObstacle, Point::Campaign]).or(timeout));
    cite::tell_rule(run, &mut account, &[Mechanism::Timeout, Mechanism::NeedsLeader]);
    Some(account)
}

/// `None` unless there is a second leader, or this one cannot commit.
pub(crate) fn trouble_account(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    if let Some(stale) = run.leaders().get(1) {
        return Some(two_leaders_account(run, stale, leader));
    }
    match reach::minority_of(run.view, leader.id) {
        Some(minority) => Some(minority_account(run, facts, minority)),
        None => stall_account(run, facts, leader),
    }
}

pub(crate) fn two_leaders_account(run: &Run<'_>, stale: &NodeCard, leader: &NodeCard) -> Account {
    let won = run.election_of(leader.id);
    // In some protocols, a node that restarts believes that it still leads.
    let began = run.record.stamp(won.map(|won| won.event).max(run.record.last_restart(stale.id)));
    let headline = Finding::OtherLeader { stale: stale.id, leader: leader.id };
    let mut account = Account::new(Situation::TwoLeaders, began, headline);
    match won {
        Some(won) if won.predecessor == Some(stale.id) => election::tell_election(run, &mut account, won),
        _ => {
            account.cite(won.map(|won| won.event));
            account.tell(won.and_then(|won| election::win(run, won)));
            account.tell(stale.paused.then(|| Finding::paused(stale.id)));
        }
    }
    account.tell(reach::minority_of(run.view, stale.id).map(Finding::ReachesMinority));
    // The first of these rules says that the log is safe.
    let rules = [Mechanism::TwoLeaders, Mechanism::StaleLeader];
    cite::tell_rule(run, &mut account, if run.assumptions_hold() { &rules } else { &rules[1..] });
    account
}

// ---------------------------------------------------------------------------------------------------- no commits

fn minority_account(run: &Run<'_>, facts: &Facts, minority: Minority) -> Account {
    let leader = minority.node;
    let since = loss_of_majority(run, leader);
    // The entry that the stage names, if there is one.
    let command = Outcome::in_state(run.view).into_iter().find_map(|outcome| match outcome {
        Outcome::CannotCommit { leader: named, entry, .. } if named == leader => Some(entry.text),
        _ => None,
    });
    let headline = Finding::LeaderWithoutMajority { minority, command };
    let mut account = Account::since(run, since, Situation::Stalled { leader }, headline);
    if let Some(won) = run.election_of(leader).filter(|won| won.predecessor.is_some()) {
        account.tell(election::win(run, won));
    }
    reach::tell_lack_of_majority(run, facts, &mut account, minority);

    // The leader does not know what the others have done without it.
    if let Some(successor) = run.record.last_win(run.end()).filter(|won| won.node != leader) {
        account.tell(election::win(run, successor));
        timeouts::tell_crash(run, &mut account, &run.record.leader_term(successor.node, run.end()));
    }
    if tell_lack_of_successor(run, facts, &mut account, minority).is_none() {
        challenge::tell_last_challenge(run, &mut account, leader);
    }
    cite::tell_rule(run, &mut account, &[Mechanism::KeepsLead, Mechanism::Commit]);
    account
}

/// The event since which a leader has had no majority. `None` if that was so before the record.
fn loss_of_majority(run: &Run<'_>, leader: NodeId) -> Option<usize> {
    let elected = run.election_of(leader).map(|won| won.event);
    let may_change_reach = |index: &usize| {
        let event = run.event(*index);
        let changes_members = event.has("members-changed") || event.has("joint-change-started");
        event.is_intervention || changes_members || Some(*index) == elected
    };

    let mut since = None;
    for index in (elected.unwrap_or(0)..run.end()).rev().filter(may_change_reach).take(MAX_LOOKS) {
        if reach::minority_of(&*run.view_after(index, None)?, leader).is_none() {
            return since;
        }
        since = Some(index);
    }
    // The earliest of these events is the beginning only if the leader had its majority before.
    if reach::minority_as_leader(&*run.view_before(since?, None)?, leader).is_none() { since } else { None }
}

/// Tells if the nodes that have lost touch with a leader are too few to elect another one.
fn tell_lack_of_successor(run: &Run<'_>, facts: &Facts, account: &mut Account, leader: Minority) -> Option<()> {
    let is_rival = |card: &&NodeCard| card.node.mark == RoleMark::Seeking && !leader.reached.contains(card.id);
    let rivals: Option<Vec<Minority>> =
        run.view.running().filter(is_rival).map(|card| reach::minority_of(run.view, card.id)).collect();
    let strongest = rivals?.into_iter().max_by_key(|rival| rival.reached.len())?;
    account.tell(find!(facts, Down(_)));
    account.tell(find!(facts, Paused(_)));
    if let Some(start) = run.record.last_start(strongest.node, run.end()) {
        account.tell(cite::main_quotes(run, start.event, Some(start.node.into())).pop());
    }
    account.tell(Finding::ReachesMinority(strongest));
    Some(())
}

/// `None` unless an entry of a leader waits unusually long for its replicas.
fn stall_account(run: &Run<'_>, facts: &Facts, leader: &NodeCard) -> Option<Account> {
    // An inherited entry that waits only for a new one is no trouble of the leader.
    if !progress::is_stalled(run, leader) || facts.lack_own_entry() {
        return None;
    }
    let node = leader.id;
    let slot = leader.node.committed + 1;
    let appended = run.record.arrival_of_slot(node, slot);
    let began = run.overdue_since(appended.max(run.election_of(node).map(|won| won.event)));
    let mut account = Account::new(Situation::Stalled { leader: node }, began, stalled_commit(run, leader));
    account.cite(appended);
    replicas::tell_commit_wait(run, facts, &mut account, node, slot);
    Some(account)
}

pub(crate) fn stalled_commit(run: &Run<'_>, leader: &NodeCard) -> Finding {
    // The slot can be waiting for a disk, including that of the leader.
    let needed = progress::next_commit(run, leader).waiting_for.with(leader.id);
    let writing = run.nodes_where(&|card| card.unflushed > 0).and(needed);
    Finding::CommitStalled { node: leader.id, slot: leader.node.committed + 1, writing }
}

/// `None` unless a leader has lost its commit index in a crash, and has no entry of its own to restore it with.
fn forgotten_commits_account(run: &Run<'_>, leader: &NodeCard) -> Option<Account> {
    let has_own_entry = leader.node.slots.last().is_some_and(|entry| entry.epoch.number == leader.epoch_number());
    let committed = run.view.committed;
    if !run.has_votes() || has_own_entry || run.source.knows_committed(committed).is_some() || committed == 0 {
        return None;
    }
    let restart = run.record.last_restart(leader.id)?;
    if leader.node.last_slot < committed || leader.node.committed >= leader.node.first_slot {
        return None;
    }

    let headline = Finding::CommitsForgotten(leader.id);
    let mut account = Account::since(run, Some(restart), Situation::Ordinary("commits-forgotten"), headline);
    account.cite(run.record.last_stop(leader.id, restart));
    cite::tell_rule(run, &mut account, &[Mechanism::Persistence]);
    if let Some(won) = run.election_of(leader.id) {
        account.tell_of(won.event, election::win(run, won));
    }
    account.tell(replicas::no_own_entry(run));
    cite::tell_rule(run, &mut account, &[Mechanism::OwnEpoch]);
    Some(account)
}

// ---------------------------------------------------------------------------------------------------- a working leader

/// Why this node leads: it has taken over, or it has won the first election.
fn election_account(run: &Run<'_>, leader: &NodeCard) -> Option<Account> {
    let node = leader.id;
    let won = run.election_of(node)?;
    let takeovers = takeover::last_takeovers(run);
    let mut account = if takeovers.last().is_some_and(|last| last.event == won.event) {
        let mut account = takeover::account(run, &takeovers)?;
        match takeovers.len() {
            1 => account.opening = vec![Finding::LeadsSince { node, before: won.predecessor?, at: won.at }],
            _ => account.opening.push(Finding::Leads(node)),
        }
        account
    } else {
        first_leader_account(run, won)
    };
    account.tell(ideas::last_adoption(run, won));
    tell_why_still_leader(run, &mut account, won);
    Some(account)
}

fn first_leader_account(run: &Run<'_>, won: &Attempt) -> Account {
    let mut account = Account::since(run, Some(won.event), Situation::Ordinary("leader"), Finding::Leads(won.node));
    if won.is_imposed {
        account.tell(election::win(run, won));
        cite::tell_rule(run, &mut account, &[Mechanism::ForcedCluster]);
    } else if run.record.events[won.event + 1..].iter().any(|event| event.is_interference()) {
        election::tell_election_briefly(run, &mut account, won);
    } else {
        election::tell_election(run, &mut account, won);
    }
    account
}

/// Tells what a leader has outlasted since it `won`, if anybody has interfered.
pub(crate) fn tell_why_still_leader(run: &Run<'_>, account: &mut Account, won: &Attempt) {
    let during = won.event + 1..run.end();
    let interventions: Vec<usize> = during.clone().rev().filter(|index| run.event(*index).is_interference()).collect();
    // A takeover has causes of its own, from which the later steps should not distract.
    let is_survival_the_news = won.predecessor.is_none() && !interventions.is_empty();
    if is_survival_the_news {
        tell_outage(run, account, won.node, &interventions);
    }
    election::tell_failed_transfer(run, account, during.clone());
    challenge::tell_last_challenge(run, account, won.node);
    account.tell(remaining_majority(run, won));
    if is_survival_the_news {
        account.tell(reach::heartbeats_heard(run, won.node));
        account.events = [&[won.event][..], &interventions, &account.events].concat();
    }
}

/// Quotes the first of these interventions that paused the leader or harmed its links, and the repair that followed.
fn tell_outage(run: &Run<'_>, account: &mut Account, leader: NodeId, interventions: &[usize]) -> Option<()> {
    let silences_leader = |index: &&usize| {
        let event = run.event(**index);
        event.line_of(leader, "paused").is_some() || event.link_faults.iter().any(|it| it.from == leader.into())
    };
    let fault = *interventions.iter().find(silences_leader)?;
    cite::tell_event(run, account, fault);
    let repair = if run.event(fault).stops_a_node { "resumed" } else { "links-healed" };
    cite::tell_last_line(run, account, repair, fault..run.end())
}

/// Why a leader goes on, if it has lost touch with some voters. Those that stopped before its election are old news,
/// and count only together with others.
fn remaining_majority(run: &Run<'_>, won: &Attempt) -> Option<Finding> {
    let node = won.node;
    let [Quorum { voters, .. }] = run.view.details[node.index()].quorums[..] else { return None };
    let reached = run.view.partners_of(node).and(voters);
    let is_news = voters.minus(reached).iter().any(|id| run.stop_event(id).is_none_or(|stop| stop > won.event));
    let has_majority = 2 * reached.len() > voters.len() && reach::minority_of(run.view, node).is_none();
    (is_news && has_majority).then_some(Finding::ReachesMajority { node, reached, voters })
}
