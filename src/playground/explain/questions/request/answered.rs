//! A request has its answer: whether that is wrong, unknown, late or ordinary.

use super::attempts::explain_redirection;
use super::execution::{note_execution, note_forgotten_outcome};
use super::logged::note_entry;
use super::{late, missed};
use crate::playground::explain::mechanisms::{cite, other_protocols, reach, serving, timing};
use crate::playground::explain::subjects::violation;
use crate::playground::explain::{
    Account, Diagnosis, Facts, Finding, LoggedRequest, Original, RequestName, Run, Situation, Stamp, StepIndex,
    first_fact, kind,
};
use crate::protocol::{Mechanism, Point};

/// Notes where the answer came from, which the client got in the step `arrival`.
pub(super) fn diagnose(
    run: &Run<'_>,
    name: RequestName,
    arrival: StepIndex,
    original: Option<&Original<'_>>,
) -> Diagnosis {
    let mut facts = Facts::default();
    cite::note_events(run, &mut facts, arrival);
    if run.step(arrival).has(kind!(RequestFailed)) {
        facts.add(Finding::OutcomeUnknown(name));
        note_entry(run, &mut facts, name);
    }
    if run.step(arrival).has(kind!(RequestExpired)) {
        note_forgotten_outcome(run, &mut facts, name);
    } else {
        note_execution(run, &mut facts, name, arrival);
    }

    let request = run.record.requests.find(name.client, name.seq);
    let account = request.and_then(|request| account_for_answer(run, &facts, request, original));
    Diagnosis::new(run, account, facts)
}

/// The most important subject about an answered request. A wrong result takes precedence over one that is only unknown
/// or late.
fn account_for_answer(
    run: &Run<'_>,
    facts: &Facts,
    request: &LoggedRequest,
    original: Option<&Original<'_>>,
) -> Option<Account> {
    let (_, answered) = *request.answer.as_ref()?;
    let account_for_violation = || {
        let mut account = violation::account_for_violation(run, facts)?;
        account.add(first_fact!(facts, ReadFromStore { .. }));
        account.add(serving::rule_for_unchecked_read(run, request));
        Some(account)
    };
    original
        .and_then(|original| missed::account_for_lost_write(run, facts, request, original))
        .or_else(|| missed::account_for_stale_read(run, request))
        .or_else(|| account_for_repeated_execution(run, facts, request, answered))
        .or_else(account_for_violation)
        .or_else(|| missed::account_for_missed_write(run, request))
        .or_else(|| account_for_failed_request(run, facts, request, answered))
        .or_else(|| late::account_for_late_answer(run, facts, request))
        .or_else(|| Some(account_for_timely_answer(run, facts, request, answered)))
}

/// The account of a request that ran twice. `None` if it did not.
fn account_for_repeated_execution(
    run: &Run<'_>,
    facts: &Facts,
    request: &LoggedRequest,
    answered: Stamp,
) -> Option<Account> {
    // A get that runs twice does no harm, so there is only its delay to explain.
    let has_failed = request.result().is_none_or(|(outcome, _)| outcome.is_err());
    let situation = if has_failed { Situation::Failed(request.name()) } else { Situation::Late(request.name()) };
    let mut account = Account::new(situation, answered, first_fact!(facts, AppliedTwice { .. })?);
    account.cite(run.record.answer_and_request_steps(request));
    let executions =
        run.record.executions().filter(|execution| execution.applied.request.origin == request.request.origin);
    account.cite(executions.map(|execution| execution.step));
    account.add(first_fact!(facts, MessageLost { .. }));
    cite::quote_last_event(run, &mut account, kind!(RequestAnswered), run.record.steps_of_request(request));
    if request.retries > 0 {
        cite::add_rule(run, &mut account, Mechanism::Retry);
    }
    account.add(facts.statement(Point::NoSessions).or_else(|| cite::rule_for(run, Mechanism::Repetition)));
    Some(account)
}

/// The account of a request that got no result, although its client no longer waits. `None` if it got one.
fn account_for_failed_request(
    run: &Run<'_>,
    facts: &Facts,
    request: &LoggedRequest,
    answered: Stamp,
) -> Option<Account> {
    if request.result().is_some() {
        return None;
    }
    let mut account = Account::from_facts(run, "answered", facts);
    account.situation = Situation::Failed(request.name());
    account.began = answered;
    if let Some(unknown) = first_fact!(facts, OutcomeUnknown(_)) {
        account.leading_facts.clear();
        account.add(unknown);
        account.add(facts.statement(Point::AcceptsMissing).or_else(|| cite::rule_for(run, Mechanism::Commit)));
    }
    Some(account)
}

/// The account of a request that was answered correctly and in time: the facts, and anything unusual on its way.
fn account_for_timely_answer(run: &Run<'_>, facts: &Facts, request: &LoggedRequest, answered: Stamp) -> Account {
    let mut account = Account::from_facts(run, "answered", facts);
    account.began = answered;
    account.cite(run.record.answer_and_request_steps(request));

    let during = run.record.steps_of_request(request);
    let arrival = during.end - 1;
    account.add(other_protocols::find_write_conflict(run, request));
    explain_redirection(run, &mut account, request, arrival);
    account.add_all(timing::find_slow_messages(run, during.start..arrival));
    late::explain_slow_replication(run, &mut account, request);
    late::explain_slow_follower_read(run, &mut account, request);
    account.add(serving::skipped_retry_of(run, request).and_then(|retry| retry.finding(run)));
    // A read that asks no other node succeeds even while the leader has no majority.
    if serving::unchecked_read(run, request).is_some()
        && let Some(win) = run.record.last_win_before(arrival)
    {
        account.add(reach::find_past_minority(run, win.node, during).map(Finding::ReachesMinority));
    }
    if let Some(mechanism) = serving::read_mechanism(run, request) {
        cite::add_rule(run, &mut account, mechanism);
    }
    account
}
