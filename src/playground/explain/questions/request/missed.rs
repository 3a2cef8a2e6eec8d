//! A get has missed an acknowledged write, or would miss it if it were sent now.

use std::ops::RangeInclusive;

use crate::kv::Command;
use crate::playground::explain::mechanisms::{cite, other_protocols, serving};
use crate::playground::explain::subjects::violation;
use crate::playground::explain::{
    Account, Facts, Finding, LoggedRequest, Original, Run, Situation, Stamp, StepRecord, experiments,
};
use crate::protocol::Mechanism;
use crate::types::Time;

/// The account of a get with a stale result. `None` for any other request.
pub(super) fn account_for_stale_read(run: &Run<'_>, read: &LoggedRequest) -> Option<Account> {
    let missed = run.record.requests.missed_write(read)?;
    let (_, Stamp { at, .. }) = missed.result()?;
    let get = read.command();
    let headline = Finding::StaleRead { read: read.name(), get, writer: missed.client, write: missed.command(), at };
    account_for_stale_result(run, read, missed, headline)
}

/// The account of a write that a later get has missed. `None` for any other request.
pub(super) fn account_for_missed_write(run: &Run<'_>, missed: &LoggedRequest) -> Option<Account> {
    let read = run.record.requests.read_that_missed(missed)?;
    let (_, Stamp { at, .. }) = missed.result()?;
    let (_, Stamp { at: read_at, .. }) = read.result()?;
    let write = missed.command();
    let headline =
        Finding::WriteMissed { request: missed.name(), write, at, reader: read.client, get: read.command(), read_at };
    account_for_stale_result(run, read, missed, headline)
}

/// The account of why a `read` has missed an acknowledged `write`. The `headline` is about whichever of the two was
/// asked for.
fn account_for_stale_result(
    run: &Run<'_>,
    read: &LoggedRequest,
    write: &LoggedRequest,
    headline: Finding,
) -> Option<Account> {
    let (_, answered) = read.result()?;
    let mut account = Account::new(Situation::StaleRead { read: read.name(), write: write.name() }, answered, headline);
    account.cite(run.record.answer_and_request_steps(read));
    account.cite(run.record.answer_step(write));

    let origin = read.request.origin;
    let executes_read = |step: &StepRecord| step.number < answered.steps && step.execution_of(origin).is_some();
    if let Some(index) = run.record.last_step(executes_read) {
        account.cite([index]);
        serving::explain_outdated_copy(run, &mut account, index, read, write);
    }
    account.add(other_protocols::find_winning_write(run, write, Some(read)));
    let mechanism = serving::unchecked_read(run, read).or_else(|| mechanism_that_undid_write(run, write, answered.at));
    cite::add_rule(run, &mut account, mechanism.unwrap_or(Mechanism::OwnCopies));
    Some(account)
}

/// The account of an acknowledged write that a get would miss if it were sent now, which only an experiment can show.
/// `None` if it would not, or if a real get has missed it already.
pub(super) fn account_for_lost_write(
    run: &Run<'_>,
    facts: &Facts,
    write: &LoggedRequest,
    original: &Original<'_>,
) -> Option<Account> {
    if run.record.requests.read_that_missed(write).is_some() {
        return None;
    }
    let situation = Situation::LostWrite(write.name());
    let now = Stamp { at: run.view.now, steps: run.view.steps };
    let headline = experiments::try_new_read(run, situation, now, original)?;
    let mut account = Account::new(situation, now, Finding::Tested(Box::new(headline)));

    let acknowledged = run.record.answer_step(write);
    account.cite(acknowledged);
    if let Some(win) = run.record.wins().find(|win| win.is_win() && Some(win.step) > acknowledged) {
        account.cite([win.step]);
        violation::explain_unsafe_win(run, facts, &mut account, win.step);
    }
    account.add(other_protocols::find_winning_write(run, write, None));
    let mechanism = mechanism_that_undid_write(run, write, now.at).or(run.source.unchecked_reads());
    cite::add_rule(run, &mut account, mechanism.unwrap_or(Mechanism::OwnCopies));
    Some(account)
}

/// What may have undone a write between its first attempt and the time `until`.
fn mechanism_that_undid_write(run: &Run<'_>, write: &LoggedRequest, until: Time) -> Option<Mechanism> {
    let during = write.sent.at..=until;
    let loss = run.broken_assumptions().iter().find_map(|assumption| match assumption {
        Finding::DataLost { at, .. } if during.contains(at) => Some(Mechanism::StableStorage),
        Finding::ClusterForced { at, .. } if during.contains(at) => Some(Mechanism::ForcedCluster),
        _ => None,
    });
    loss.or_else(|| has_other_write_run_twice(run, write, &during).then_some(Mechanism::Repetition))
}

/// Whether another write of the same key was carried out for a second time in this period.
fn has_other_write_run_twice(run: &Run<'_>, write: &LoggedRequest, during: &RangeInclusive<Time>) -> bool {
    let mut seen = Vec::new();
    for execution in run.record.executions() {
        let request = &execution.applied.request;
        let is_write = !matches!(request.command, Command::Get { .. });
        let is_rival = request.command.key() == write.request.command.key() && request.origin != write.request.origin;
        if !is_write || !is_rival {
            continue;
        }
        if seen.contains(&request.origin) && during.contains(&run.step(execution.step).at) {
            return true;
        }
        seen.push(request.origin);
    }
    false
}
