//! The run has broken a guarantee. Only its first violation is explained.

use crate::playground::explain::mechanisms::{cite, election, missed_entries, other_protocols, serving, timeouts};
use crate::playground::explain::{Account, Facts, Finding, Run, Situation, Stamp, StepIndex, first_fact, kind};
use crate::protocol::Mechanism;

/// The account of the run's violation, and of the win, read or vote that caused it. `None` unless one of the facts
/// mentions that violation.
pub(crate) fn account_for_violation(run: &Run<'_>, facts: &Facts) -> Option<Account> {
    let broken = run.view.violation.as_ref()?;
    let mentions_violation = |fact: &Finding| match fact {
        Finding::Violation | Finding::AnswerBrokeGuarantee(_) => true,
        Finding::Quoted(quote) => quote.is_violation() && quote.steps == broken.steps,
        _ => false,
    };
    if !facts.list.iter().any(mentions_violation) {
        return None;
    }

    let began = Stamp { at: broken.at, steps: broken.steps };
    let mut account = Account::new(Situation::Violation, began, Finding::Violation);
    account.opening.push(Finding::Guarantee);
    let step = run.record.index_of_step(broken.steps);
    account.cite(step);
    if let Some(step) = step {
        explain_unsafe_win(run, facts, &mut account, step);
        explain_stale_read(run, &mut account, step);
        explain_double_vote(run, &mut account, step);
        other_protocols::explain_unsafe_view_change(run, &mut account, step);
    }
    if first_fact!(facts, ReadByLease { .. }).is_some() {
        cite::add_rule(run, &mut account, Mechanism::Lease);
    }
    account.cite(run.record.with_triggers(step.as_slice()));
    Some(account)
}

/// If a Raft node wins an election in this step, explains which committed entry it had missed, and who voted for it
/// anyway.
pub(crate) fn explain_unsafe_win(run: &Run<'_>, facts: &Facts, account: &mut Account, step: StepIndex) -> Option<()> {
    if !run.elects_by_votes() {
        return None;
    }
    let win = run.record.last_win_before(step + 1).filter(|win| win.step == step)?;
    let data_lost = first_fact!(facts, DataLost { .. });
    missed_entries::explain_first_missed_commit(run, account, win.node, step);
    account.add(data_lost.clone());
    if let Some(tenure) = run.record.tenure_before(win) {
        timeouts::explain_crash(run, account, &tenure);
    }
    add_winners_of_term(run, account, win.epoch);
    if data_lost.is_some() {
        cite::add_rule(run, account, Mechanism::StableStorage);
    }
    Some(())
}

/// Adds each win of a term. In a run that breaks guarantees, there can be several.
fn add_winners_of_term(run: &Run<'_>, account: &mut Account, term: u64) {
    for win in run.record.wins().filter(|win| win.epoch == term) {
        account.add(election::describe_win(run, win));
    }
}

/// If a node votes for a second candidate of one term in this step, quotes its first vote, and explains how it forgot
/// that and who won the term.
fn explain_double_vote(run: &Run<'_>, account: &mut Account, step: StepIndex) -> Option<()> {
    let second = run.step(step).granted_votes().next()?;
    let node = second.voter;
    let (first_step, _) = run.record.last_event_of(node, kind!(VoteGranted), step)?;
    let first = run.step(first_step).vote_granted_by(node)?;
    if first.term != second.term || first.candidate == second.candidate {
        return None;
    }

    account.add(Finding::quote(run.step(first_step), first.event));
    let restart = run.record.steps_with(node, kind!(Restarted), first_step..step).pop();
    account.add(restart.map(|restart| Finding::VoteForgotten { node, at: run.step(restart).at }));
    add_winners_of_term(run, account, second.term);
    Some(())
}

/// If a node answers a read in this step that misses a write, explains how far its copy was behind.
fn explain_stale_read(run: &Run<'_>, account: &mut Account, step: StepIndex) -> Option<()> {
    let requests = &run.record.requests;
    let mut origins = run.step(step).applied.iter().filter_map(|(_, applied)| applied.request.origin);
    let (read, write) = origins.find_map(|(client, seq)| {
        let read = requests.find(client, seq)?;
        Some((read, requests.missed_write(read)?))
    })?;
    serving::explain_outdated_copy(run, account, step, read, write);
    account.add(serving::rule_for_unchecked_read(run, read));
    Some(())
}
