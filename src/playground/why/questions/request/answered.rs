//! A request has its answer: where that came from, and whether it is wrong, unknown, late or ordinary.

use super::attempts::explain_redirection;
use super::logged::note_entry;
use super::{late, missed};
use crate::check::LINEARIZABILITY;
use crate::kv::{Command, KvError, outcome_text};
use crate::playground::timeline::EventData;
use crate::playground::why::finding::StoreRule;
use crate::playground::why::mechanisms::{cite, faults, other_protocols, reach, serving, timing};
use crate::playground::why::subjects::violation;
use crate::playground::why::{
    Account, Diagnosis, Facts, Finding, LoggedRequest, Original, RequestName, Run, Situation, Stamp, StepIndex,
    first_fact, kind,
};
use crate::protocol::view::AppliedRequest;
use crate::protocol::{Mechanism, Point, Topic};
use crate::types::NodeId;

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

// ---------------------------------------------------------------------------------------------------- facts

/// Notes that a request was carried out before its session expired, and what became of that answer.
fn note_forgotten_outcome(run: &Run<'_>, facts: &mut Facts, request: RequestName) {
    let Some(first) = run.record.first_execution(Some(request.origin())) else {
        return cite::note_unrecorded(run, facts);
    };
    let Some(outcome) = first.applied.outcome.as_ref().map(outcome_text) else { return };
    facts.add(Finding::OutcomeForgotten { request, slot: first.applied.slot, outcome });
    note_lost_answer(run, facts, request, first.step);
}

/// Notes if the answer that a node sent to the client in the step `index` was lost.
fn note_lost_answer(run: &Run<'_>, facts: &mut Facts, request: RequestName, index: StepIndex) {
    facts.cite([index]);
    if let Some(answer) = run.step(index).sent.iter().find(|message| message.id.to == request.client.into()) {
        faults::note_loss(run, facts, answer.id);
    }
}

/// Notes where the answer came from that reached the client in the step `arrival`.
fn note_execution(run: &Run<'_>, facts: &mut Facts, request: RequestName, arrival: StepIndex) {
    let Some((index, node, applied)) = find_answering_execution(run, request, arrival) else { return };
    let slot = applied.slot;
    let at = run.step(index).at;
    if applied.in_log {
        facts.add(Finding::Applied { request, node, slot, at });
    } else {
        facts.add(Finding::ReadFromStore { request, node, slot, at });
        facts.add(serving::find_lease_read(run, index));
    }
    if breaks_guarantee(run, index, arrival) {
        facts.add(Finding::AnswerBrokeGuarantee(request));
    }

    // The request ran twice if it was also applied in an earlier slot. A read from the store has no slot of its own.
    if applied.in_log
        && let Some(first) =
            run.record.first_execution(Some(request.origin())).filter(|first| first.applied.slot < slot)
        && let Some(outcome) = first.applied.outcome.as_ref().map(outcome_text)
    {
        let command = applied.request.command.clone();
        facts.add(Finding::AppliedTwice { request, command, outcome, slot: first.applied.slot, again: slot });
        note_lost_answer(run, facts, request, first.step);
        facts.add_statements(run.source.claims(Topic::Repeated));
    }
    facts.cite([index]);
    facts.cite(run.record.commit_step(slot));
    if run.assumptions_hold() {
        note_earlier_command(run, facts, applied);
    }
}

/// The step, the node and the execution whose outcome reached the client in the step `arrival`. A request that was
/// sent again can have been executed several times, with different outcomes.
fn find_answering_execution<'a>(
    run: &Run<'a>,
    request: RequestName,
    arrival: StepIndex,
) -> Option<(StepIndex, NodeId, &'a AppliedRequest)> {
    let answer = run.step(arrival).event(kind!(RequestAnswered))?;
    let EventData::RequestAnswered { outcome } = &answer.data else { return None };
    let sender = run.step(arrival).sender()?;
    for index in (0..=run.record.sending_step(arrival)?).rev() {
        for (node, applied) in &run.step(index).applied {
            let is_same_request = *node == sender && applied.request.origin == Some(request.origin());
            if is_same_request && applied.outcome.as_ref().is_some_and(|result| outcome_text(result) == *outcome) {
                return Some((index, *node, applied));
            }
        }
    }
    None
}

/// Whether an answer broke a guarantee about answers: when a node gave it in the step `given`, or when it reached the
/// client in the step `arrived`.
fn breaks_guarantee(run: &Run<'_>, given: StepIndex, arrived: StepIndex) -> bool {
    let Some(broken) = &run.view.violation else { return false };
    match broken.invariant {
        LINEARIZABILITY => run.step(arrived).number == broken.steps,
        // If the step carried out several requests, any of them may have broken it.
        "fresh-reads" | "exactly-once" => run.step(given).number == broken.steps && run.step(given).applied.len() == 1,
        _ => false,
    }
}

/// Notes the last earlier change of the same key, if that explains the outcome of a request: the value of a get, or an
/// error because the key exists or is missing.
fn note_earlier_command(run: &Run<'_>, facts: &mut Facts, applied: &AppliedRequest) {
    let Some(key) = applied.request.command.key() else { return };
    let rule = match (&applied.request.command, &applied.outcome) {
        (_, Some(Err(KvError::KeyExists(_)))) => StoreRule::NoOverwrite,
        (_, Some(Err(KvError::KeyNotFound(_)))) => StoreRule::NoValue,
        (Command::Get { .. }, Some(Ok(_))) => StoreRule::LastValue,
        _ => return,
    };
    let changes_key = |earlier: &AppliedRequest| {
        earlier.request.command.key() == Some(key)
            && matches!(earlier.outcome, Some(Ok(_)))
            && !matches!(earlier.request.command, Command::Get { .. })
    };
    // A read from the store has no slot of its own: its `slot` is the last one that the store included.
    let before = if applied.in_log { applied.slot } else { applied.slot + 1 };
    // Older slots are in the record only if a node applied them again, so they may have gaps.
    let recorded_slots = run.record.committed_before + 1..before;
    let key = key.to_string();
    let mut executions = run.record.executions();
    match executions.rfind(|earlier| recorded_slots.contains(&earlier.applied.slot) && changes_key(&earlier.applied)) {
        Some(earlier) => {
            let command = earlier.applied.request.command.clone();
            let own = earlier.applied.request.origin == applied.request.origin;
            facts.add(Finding::LastChange { key, before, slot: earlier.applied.slot, command, own, rule });
            facts.cite([earlier.step]);
        }
        None if run.record.committed_before == 0 => facts.add(Finding::NoChange { key, before, rule }),
        None => cite::note_unrecorded(run, facts),
    }
}

// ---------------------------------------------------------------------------------------------------- subjects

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
