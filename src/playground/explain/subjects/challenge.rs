//! A node challenges the leader: it starts elections or pre-votes although there is one.

use std::mem::discriminant;
use std::ops::Range;

use crate::playground::explain::mechanisms::{cite, missed_entries, progress, reach, timeouts};
use crate::playground::explain::{
    Account, ElectionTrigger, Facts, Finding, Run, Situation, StepIndex, StepRecord, Tenure, first_fact, kind,
};
use crate::playground::timeline::RefusalReason;
use crate::playground::view::NodeCard;
use crate::protocol::Mechanism;
use crate::types::{NodeId, NodeSet};

/// The first election of a node since the step `since`, or else its first pre-vote, with the finding that counts them.
fn find_challenge(run: &Run<'_>, node: NodeId, leader: NodeId, since: StepIndex) -> Option<(ElectionTrigger, Finding)> {
    let Some(first) = run.record.first_election_start(node, since..run.end()) else {
        return find_failed_pre_votes(run, node, since..run.end());
    };
    let count = run.record.election_starts(NodeSet::only(node), since..run.end()).count() as u64;
    Some((ElectionTrigger { node, step: first.step }, Finding::Challenger { node, leader, count, since: first.at }))
}

/// The first pre-vote of a node in these steps, and the finding that none of them has led to an election.
pub(crate) fn find_failed_pre_votes(
    run: &Run<'_>,
    node: NodeId,
    during: Range<StepIndex>,
) -> Option<(ElectionTrigger, Finding)> {
    let starts = run.record.steps_with(node, kind!(PreVoteStarted), during);
    let step = *starts.first()?;
    let finding = Finding::PreVotesOnly { node, count: starts.len() as u64, since: run.step(step).at };
    Some((ElectionTrigger { node, step }, finding))
}

/// The account of a node that keeps challenging the leader: why it began, and why it neither wins nor follows. `None`
/// if it does not, or no longer does.
pub(crate) fn account_for_challenge(run: &Run<'_>, facts: &Facts, card: &NodeCard) -> Option<Account> {
    let record = run.record;
    let node = card.id;
    let leader = run.latest_leader().filter(|leader| leader.id != node)?;
    let since = record.first_step_since_following(node, run.end());
    let (first, finding) = find_challenge(run, node, leader.id, since)?;
    let is_pre_vote_only = matches!(finding, Finding::PreVotesOnly { .. });

    // A node whose pre-vote was refused is a follower until its next timeout.
    let is_between_pre_votes = is_pre_vote_only && card.node.leader.is_none();
    let is_ahead = card.epoch_number() > leader.epoch_number();
    let is_trying = card.is_candidate() || is_ahead || is_between_pre_votes;
    if !card.is_running() || !is_trying || has_just_lost_to(run, card, leader) {
        return None;
    }
    let mut account = Account::since_step(run, Some(first.step), Situation::Campaigning { node }, finding);
    account.cite(record.last_election_start(node, run.end()).map(|start| start.step).filter(|last| *last >= since));

    // The node may have begun under an earlier leader. It was that leader itself if it stepped down just before.
    let tenure = match since.checked_sub(1).filter(|last| run.step(*last).has(kind!(QuorumLost))) {
        Some(resigned) => Some(Tenure { leader: node, steps: resigned..first.step + 1 }),
        None => record.tenure_at(first.step),
    };
    let rule = timeouts::explain_timeout(run, &mut account, tenure.as_ref(), Some(first));
    account.add(reach::find_minority(run.view, node).map(Finding::ReachesMinority));
    explain_refusals(run, &mut account, first);
    if let Some(not_member) = first_fact!(facts, NotMember { .. }) {
        missed_entries::explain_membership_change(run, &mut account, node);
        account.add(not_member);
    }
    if card.node.last_slot < run.view.committed && run.elects_by_votes() {
        let stored = missed_entries::last_stored_commit(run, card);
        account.add(Finding::Behind { node, known: card.node.committed, stored });
        missed_entries::explain_first_missed_commit(run, &mut account, node, first.step);
    }

    if is_pre_vote_only {
        account.add(rule.or_else(|| cite::rule_for(run, Mechanism::PreVote)));
        return Some(account);
    }
    account.add(progress::find_later_epoch(card, leader));
    let is_requested = run.step(first.step).is_intervention;
    account.add(rule.or_else(|| if is_requested { None } else { cite::rule_for(run, Mechanism::LaterEpoch) }));
    Some(account)
}

/// Whether a node is a candidate only because the first heartbeat of its term's winner has yet to arrive.
fn has_just_lost_to(run: &Run<'_>, card: &NodeCard, leader: &NodeCard) -> bool {
    let Some(win) = run.election_of(leader.id) else { return false };
    let last_timeout = run.record.last_step_of(card.id.into(), run.end(), StepRecord::is_election_timeout);
    card.epoch_number() == win.epoch && last_timeout <= Some(win.step) && !run.is_unreachable(leader.id, card.id)
}

/// Explains the last time that a node's election timer ran out under the present leader, without deposing it.
pub(crate) fn explain_last_challenge(run: &Run<'_>, account: &mut Account, leader: NodeId) -> Option<()> {
    if !run.elects_by_votes() {
        return None;
    }
    let record = run.record;
    let tenure = record.tenure_of(leader, run.end());
    let last = record.last_step(StepRecord::is_election_timeout).filter(|last| tenure.steps.contains(last))?;
    let node = run.step(last).timer_fired?;
    let followed_until = record.first_step_since_following(node, last);
    // A candidate that has only lost to this leader is no challenger, and neither is one that has replaced it.
    if followed_until < tenure.steps.start || record.latest_win()?.node != leader {
        return None;
    }
    let (first, finding) = find_challenge(run, node, leader, followed_until)?;
    let is_pre_vote_only = matches!(finding, Finding::PreVotesOnly { .. });

    timeouts::explain_leader_silence(run, account, &tenure, Some(first));
    account.add(timeouts::find_forced_timeout(run, first.step));
    account.add(finding);
    explain_refusals(run, account, first);
    if is_pre_vote_only {
        cite::add_rule(run, account, Mechanism::PreVote);
    }
    Some(())
}

/// For each reason for which voters have refused a candidate since its `first` attempt, quotes the last such refusal.
pub(crate) fn explain_refusals(run: &Run<'_>, account: &mut Account, first: ElectionTrigger) {
    let candidate = first.node;
    let mut quoted_reasons = Vec::new();
    for index in (first.step..run.end()).rev() {
        let step = run.step(index);
        let Some(refusal) = step.vote_refusals().find(|refusal| refusal.candidate == candidate) else { continue };
        let reason = discriminant(refusal.reason);
        if quoted_reasons.contains(&reason) {
            continue;
        }
        // A refusal that does not reach the candidate explains nothing that the candidate did.
        let is_lost = |reply| run.record.steps[index..].iter().any(|step| step.has_lost(reply));
        if run.view.blocks(refusal.voter, candidate) || step.first_sent_by(refusal.voter.into()).is_some_and(is_lost) {
            continue;
        }

        quoted_reasons.push(reason);
        account.add(Finding::quote(step, refusal.event));
        if *refusal.reason == RefusalReason::LeaderHeard && !refusal.is_pre_vote {
            cite::add_rule(run, account, Mechanism::WithheldVotes);
        }
    }
}
