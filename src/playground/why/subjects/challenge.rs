//! A node starts elections or pre-votes although there is a leader.

use std::ops::Range;

use crate::playground::view::NodeCard;
use crate::playground::why::mechanisms::{cite, gaps, progress, reach, timeouts};
use crate::playground::why::{Account, Event, Facts, Finding, LeaderTerm, Run, Situation, Trigger, find};
use crate::protocol::Mechanism;
use crate::protocol::view::RoleMark;
use crate::types::{NodeId, NodeSet};

/// The first election or else pre-vote of a node since the event `since`, and how many it has started.
fn challenge_of(run: &Run<'_>, node: NodeId, leader: NodeId, since: usize) -> Option<(Trigger, Finding)> {
    let Some(first) = run.record.first_start(node, since..run.end()) else {
        return pre_votes(run, node, since..run.end());
    };
    let count = run.record.starts(NodeSet::only(node), since..run.end()).count() as u64;
    Some((Trigger { node, event: first.event }, Finding::Challenger { node, leader, count, since: first.at }))
}

/// The first pre-vote of a node in these events, and the finding that none of them has led to an election.
pub(crate) fn pre_votes(run: &Run<'_>, node: NodeId, during: Range<usize>) -> Option<(Trigger, Finding)> {
    let starts = run.record.events_with(node, "pre-vote-started", during);
    let event = *starts.first()?;
    let finding = Finding::PreVotesOnly { node, count: starts.len() as u64, since: run.event(event).at };
    Some((Trigger { node, event }, finding))
}

pub(crate) fn account(run: &Run<'_>, facts: &Facts, card: &NodeCard) -> Option<Account> {
    let record = run.record;
    let node = card.id;
    let leader = run.latest_leader().filter(|leader| leader.id != node)?;
    let since = record.since_following(node, run.end());
    let (first, finding) = challenge_of(run, node, leader.id, since)?;
    let is_pre_vote_only = matches!(finding, Finding::PreVotesOnly { .. });

    // A node whose pre-vote was refused is a follower until its next timeout.
    let is_between_pre_votes = is_pre_vote_only && card.node.leader.is_none();
    let is_ahead = card.epoch_number() > leader.epoch_number();
    let is_trying = card.node.mark == RoleMark::Seeking || is_ahead || is_between_pre_votes;
    if !card.is_running() || !is_trying || has_just_lost_to(run, card, leader) {
        return None;
    }
    let mut account = Account::since(run, Some(first.event), Situation::Campaigning { node }, finding);
    account.cite(record.last_start(node, run.end()).map(|start| start.event).filter(|last| *last >= since));

    // The node may have begun under an earlier leader, or have been that leader.
    let term = match since.checked_sub(1).filter(|last| run.event(*last).has("quorum-lost")) {
        Some(resigned) => Some(LeaderTerm { leader: node, events: resigned..first.event + 1 }),
        None => record.leader_term_at(first.event),
    };
    let rule = timeouts::tell_timeout(run, &mut account, term.as_ref(), Some(first));
    account.tell(reach::minority_of(run.view, node).map(Finding::ReachesMinority));
    tell_refusals(run, &mut account, first);
    if let Some(not_member) = find!(facts, NotMember { .. }) {
        gaps::tell_membership_change(run, &mut account, node);
        account.tell(not_member);
    }
    if card.node.last_slot < run.view.committed && run.has_votes() {
        account.tell(Finding::Behind { node, known: card.node.committed, stored: gaps::stored_commits(run, card) });
        gaps::tell_first_gap(run, &mut account, node, first.event);
    }

    if is_pre_vote_only {
        account.tell(rule.or_else(|| cite::rule_for(run, Mechanism::PreVote)));
        return Some(account);
    }
    account.tell(progress::later_epoch(card, leader));
    let is_requested = run.event(first.event).is_intervention;
    account.tell(rule.or_else(|| if is_requested { None } else { cite::rule_for(run, Mechanism::LaterEpoch) }));
    Some(account)
}

/// Whether a node is a candidate only because the first heartbeat of its term's winner has yet to arrive.
fn has_just_lost_to(run: &Run<'_>, card: &NodeCard, leader: &NodeCard) -> bool {
    let Some(won) = run.election_of(leader.id) else { return false };
    let last_timeout = run.record.last_event_of(card.id.into(), run.end(), Event::is_election_timeout);
    card.epoch_number() == won.epoch && last_timeout <= Some(won.event) && !run.is_unreachable(leader.id, card.id)
}

/// Tells of the last node whose timer has run out in the term of a leader, without ending it.
pub(crate) fn tell_last_challenge(run: &Run<'_>, account: &mut Account, leader: NodeId) -> Option<()> {
    let record = run.record;
    let term = record.leader_term(leader, run.end());
    let last =
        record.last_event(Event::is_election_timeout).filter(|last| run.has_votes() && term.events.contains(last))?;
    let node = run.event(last).timer_fired?;
    let followed_until = record.since_following(node, last);
    // A candidate that has only lost to this leader is no challenger, and neither is one that has replaced it.
    if followed_until < term.events.start || record.last_win(run.end())?.node != leader {
        return None;
    }
    let (first, finding) = challenge_of(run, node, leader, followed_until)?;
    let is_pre_vote_only = matches!(finding, Finding::PreVotesOnly { .. });

    timeouts::tell_silence(run, account, &term, Some(first));
    account.tell(timeouts::forced_timeout(run, first.event));
    account.tell(finding);
    tell_refusals(run, account, first);
    if is_pre_vote_only {
        cite::tell_rule(run, account, &[Mechanism::PreVote]);
    }
    Some(())
}

/// Quotes the last refusal of a candidate for each reason, since its first attempt. A refusal whose reply was lost
/// explains nothing that the candidate did.
pub(crate) fn tell_refusals(run: &Run<'_>, account: &mut Account, first: Trigger) {
    let candidate = first.node;
    let mut reasons = Vec::new();
    for index in (first.event..run.end()).rev() {
        let event = run.event(index);
        let mut refusals = event.lines.iter().filter(|line| line.kind == "vote-refused");
        let Some(refusal) = refusals.find(|line| line.node_named("candidate") == Some(candidate)) else { continue };
        let reason = refusal.word("why");
        let Some(voter) = refusal.node().filter(|_| !reasons.contains(&reason)) else { continue };
        let is_lost = |reply| run.record.events[index..].iter().any(|event| event.has_lost(reply));
        if run.view.blocks(voter, candidate) || event.first_sent_by(voter.into()).is_some_and(is_lost) {
            continue;
        }

        reasons.push(reason);
        account.tell(Finding::quote(event, refusal));
        if reason == "leader-heard" && !refusal.flag("pre") {
            cite::tell_rule(run, account, &[Mechanism::WithheldVotes]);
        }
    }
}
