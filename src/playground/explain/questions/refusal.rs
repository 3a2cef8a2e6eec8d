//! `refusal n3`: what did this node refuse last? For Raft, also how the two nodes came to disagree, and what came of
//! it.

use crate::playground::explain::mechanisms::{cite, election, faults, missed_entries, timeouts};
use crate::playground::explain::step_record::Rule;
use crate::playground::explain::{
    Account, Diagnosis, ElectionTrigger, Facts, Finding, Quote, Run, Situation, StepIndex, StepRecord, VoteRefusal,
    kind,
};
use crate::playground::timeline::{EventData, RefusalReason};
use crate::protocol::{Mechanism, Point, Value};
use crate::types::NodeId;

/// Quotes the refusals in the last step in which a node refused anything, each with its rule. For a refused vote, a
/// stale leader and mismatching logs, the account adds the background.
pub(super) fn diagnose(run: &Run<'_>, node: NodeId) -> Diagnosis {
    let mut facts = Facts::default();
    let refuses = |step: &StepRecord| step.refusals.iter().any(|refusal| refusal.node == node);
    let Some(index) = run.record.last_step_of(node.into(), run.end(), refuses) else {
        facts.add(Finding::NoRefusal(node));
        cite::note_unrecorded(run, &mut facts);
        faults::note_lost_data(run, &mut facts, node);
        return Diagnosis::new(run, None, facts);
    };

    let step = run.step(index);
    for refusal in step.refusals.iter().filter(|refusal| refusal.node == node) {
        let (kind, values, text) = refusal.description.write(&|id| run.name(id.into()));
        let rule =
            refusal.rule.map(|(name, rule)| Rule { name, text: rule, section: text.section, weight: text.weight });
        let data = EventData::decode(kind, &values);
        let quote = Quote { at: step.at, steps: step.number, who: Some(node.into()), data, kind, values, text };
        facts.add(Finding::Quoted(Box::new(quote)));
        if let Some(rule) = rule {
            cite::note_rule(run, &mut facts, rule);
        }
    }
    facts.cite([index]);
    faults::note_lost_data(run, &mut facts, node);

    let mut account = Account::from_facts(run, "state", &facts);
    if let Some(refusal) = step.vote_refusals().find(|refusal| refusal.voter == node) {
        account.situation = Situation::Ordinary("vote-refused");
        explain_refused_vote(run, &mut account, &refusal, index);
        let has_just_started = refusal.event.values.get("started") == Some(&Value::Bool(true));
        if has_just_started && let Some((restart, _)) = run.record.last_event_of(node, kind!(Restarted), index) {
            cite::quote_step(run, &mut account, restart);
        }
    } else if step.has_at(node, kind!(StaleAppend)) {
        explain_later_term(run, &mut account, node, index);
    } else if step.has_at(node, kind!(LogMismatch)) {
        missed_entries::explain_first_missed_commit(run, &mut account, node, index);
        let takeover = run.record.last_win_before(index).filter(|win| win.is_takeover());
        account.add(takeover.and_then(|win| election::describe_win(run, win)));
        // A leader never goes back behind what a follower has once acknowledged.
        if !facts.has_statement(Point::StaleMatchIndex) {
            cite::add_rule(run, &mut account, Mechanism::LogRepair);
        }
    }
    Diagnosis { facts, account }
}

/// Explains the election in which a vote is refused in the step `index`: why the candidate's log was behind or why it
/// timed out, which rival got the vote, and what the election did to the leader.
fn explain_refused_vote(
    run: &Run<'_>,
    account: &mut Account,
    refusal: &VoteRefusal<'_>,
    index: StepIndex,
) -> Option<()> {
    let record = run.record;
    let candidate = refusal.candidate;
    let is_for_log = refusal.reason.is_about_log();
    if is_for_log {
        missed_entries::explain_first_missed_commit(run, account, candidate, index);
    }

    if refusal.is_pre_vote {
        let (step, _) = record.last_event_of(candidate, kind!(PreVoteStarted), index)?;
        timeouts::explain_timeout_under_leader(run, account, ElectionTrigger { node: candidate, step });
        return Some(());
    }

    let start = record.last_election_start(candidate, index)?;
    if is_for_log {
        account.add(timeouts::find_forced_timeout(run, record.trigger_of(start).step));
    } else {
        timeouts::explain_timeout_under_leader(run, account, record.trigger_of(start));
    }
    if let RefusalReason::AlreadyVoted { other: rival } = *refusal.reason
        && let Some(rival_start) = record.last_election_start(rival, index)
    {
        account.add(timeouts::find_forced_timeout(run, rival_start.step));
        if let Some(vote) = record.vote_of(refusal.voter, rival_start) {
            cite::quote_last_event(run, account, kind!(VoteGranted), vote..vote + 1);
        }
    }
    // Even a candidate that cannot win makes the leader step down, because its term is later.
    explain_step_down_for(run, account, start.epoch)
}

/// A node rejects a stale leader in the step `index`. Explains how its own term began, and who has won that term.
fn explain_later_term(run: &Run<'_>, account: &mut Account, node: NodeId, index: StepIndex) -> Option<()> {
    let term = run.view_after(index)?.card(node).epoch_number();
    if let Some(start) = run.record.election_starts(run.all_nodes(), 0..index).find(|start| start.epoch == term) {
        timeouts::explain_timeout_under_leader(run, account, run.record.trigger_of(start));
        match run.record.last_win_before(index).filter(|win| win.epoch == term) {
            Some(win) => account.add(election::describe_win(run, win)),
            None => _ = cite::quote_last_event(run, account, kind!(ElectionStarted), start.step..start.step + 1),
        }
    }
    explain_step_down_for(run, account, term)
}

/// If a leader has stepped down because it learned of this term, explains that.
fn explain_step_down_for(run: &Run<'_>, account: &mut Account, term: u64) -> Option<()> {
    let is_for_term = |step: &StepRecord| step.step_down().is_some_and(|step_down| step_down.later_term == term);
    timeouts::explain_step_down(run, account, run.record.steps.iter().position(is_for_term))
}
