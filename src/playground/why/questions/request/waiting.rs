//! A request has no answer yet: it is in a log, a node holds it back, or its last attempt failed.

use super::attempts::{
    describe_appends, explain_append_without_majority, explain_failed_attempt, explain_redirection, late_since,
};
use super::last_attempt::note_last_attempt;
use super::logged::{EntryStatus, note_entry};
use crate::playground::view::{ClientCard, RunningRequest};
use crate::playground::why::mechanisms::{cite, faults, other_protocols, progress, reach, replicas, serving};
use crate::playground::why::subjects::no_leader;
use crate::playground::why::{
    Account, Diagnosis, Facts, Finding, LoggedRequest, RequestName, Run, Situation, StepIndex, first_fact,
};
use crate::protocol::{Mechanism, Point, Topic};

/// Why a node holds a request back or refuses it. Each includes its rule.
const HOLDS: [Point; 5] =
    [Point::HeldForTransfer, Point::ReadNeedsCommit, Point::ReadUnconfirmed, Point::ReadBehind, Point::BackPressure];
/// What shows a leader waiting for a commit.
const COMMIT_WAITS: [Point; 5] =
    [Point::CopiesMissing, Point::AcceptsMissing, Point::EarlierTerm, Point::LeaderNotFlushed, Point::NotInLog];

pub(super) fn diagnose(run: &Run<'_>, card: &ClientCard, running: &RunningRequest) -> Diagnosis {
    let client = card.id;
    let RunningRequest { seq, since, attempts, .. } = *running;
    let request = RequestName { client, seq };
    let waiting = Finding::Waiting { request, command: running.text.clone(), since, attempts };

    let mut facts = Facts::default();
    facts.add(waiting.clone());
    let holds = run.source.claims(Topic::HeldRequest(client, seq));
    let is_held = !holds.list.is_empty();
    faults::note_claims(run, &mut facts, holds);
    let mut logged = note_entry(run, &mut facts, request);
    logged.is_pending |= is_held;

    if running.to.is_some() {
        note_last_attempt(run, &mut facts, client, &logged);
    } else if running.busy
        && let Some(node) = card.leader
    {
        facts.add(Finding::Throttled { client, node });
        faults::note_claims(run, &mut facts, run.source.claims(Topic::Busy(node)));
    } else {
        facts.add(Finding::TurnedAway(client));
        facts.add(run.latest_leader().map(|leader| Finding::Leads(leader.id)));
    }
    if run.lacks_leader() {
        progress::note_no_leader(run, &mut facts);
    }
    facts.add(Finding::NextAttempt { client, due: running.retry });

    let account = run.record.requests.find(client, seq).map(|request| {
        let mut account = Account::new(Situation::Waiting(request.name()), late_since(run, request), waiting);
        account.cite(run.record.answer_and_request_steps(request));
        explain_wait(run, &facts, &mut account, request, logged);
        // The leader may have said already that it has dropped the request.
        if !account.mechanism.iter().any(|told| told.makes_point(Point::NotInLog)) {
            let during = run.record.steps_of_request(request);
            other_protocols::explain_abort(run, &mut account, during, &|entry| entry.text == running.text);
        }
        account
    });
    Diagnosis::new(run, account, facts)
}

/// Explains where a request is stuck.
fn explain_wait(run: &Run<'_>, facts: &Facts, account: &mut Account, request: &LoggedRequest, logged: EntryStatus) {
    if let Some(missing) = facts.first_statement(&[Point::ReadIndexMissing]) {
        account.add(first_fact!(facts, MessageLost { .. }).unwrap_or(missing));
        return cite::add_rule(run, account, &[Mechanism::FollowerRead]);
    }
    if let Some(hold) = facts.first_statement(&HOLDS) {
        account.add(hold);
        if let Some(minority) = run.latest_leader().and_then(|leader| reach::find_minority(run.view, leader.id)) {
            reach::explain_lack_of_majority(run, facts, account, minority);
        }
        return;
    }

    // The lack of a leader does not hold up a local read, or a first attempt that is still in flight.
    let is_uncommitted = logged.place.is_some() && logged.committed.is_none() && logged.superseded.is_none();
    let is_first_attempt = first_fact!(facts, Waiting { attempts: 1, .. }).is_some();
    let is_on_its_way = is_first_attempt && !is_uncommitted && first_fact!(facts, InFlight { .. }).is_some();
    if run.lacks_leader() && !is_on_its_way && !serving::is_local_read(run, request) {
        return explain_lack_of_leader(run, facts, account);
    }

    // A retry that reached the leader would be the entry of its own term that it lacks.
    if facts.awaits_own_term_entry()
        && let Some(leader) = run.latest_leader()
        && run.view.is_cut(request.client, leader.id)
    {
        account.add(facts.first_statement(&[Point::EarlierTerm]));
        account.add(replicas::find_missing_own_entry(run));
        return account.add(Finding::LinkCut { from: request.client.into(), to: leader.id.into() });
    }
    if let Some(superseded) = logged.superseded {
        explain_append_without_majority(run, account, request);
        account.add(superseded);
        return cite::add_rule(run, account, &[Mechanism::Retry]);
    }
    if is_uncommitted || facts.first_statement(&COMMIT_WAITS).is_some() {
        return explain_pending_commit(run, facts, account, request, &logged);
    }
    explain_client_messages(run, facts, account, request, logged);
}

fn explain_lack_of_leader(run: &Run<'_>, facts: &Facts, account: &mut Account) {
    let since = run.record.last_loss_of_leader();
    account.add(no_leader::headline(run, since));
    account.cite(since);
    let obstacles = no_leader::election_obstacles(run, facts);
    if obstacles.is_empty() {
        cite::add_rule(run, account, &[Mechanism::NeedsLeader]);
    }
    account.add_all(obstacles);
}

fn explain_pending_commit(
    run: &Run<'_>,
    facts: &Facts,
    account: &mut Account,
    request: &LoggedRequest,
    logged: &EntryStatus,
) {
    let Some((node, slot)) = logged.place else {
        account.add(facts.first_statement(&[Point::NotInLog]));
        account.add(facts.first_obstacle().or_else(|| first_fact!(facts, Writing(_))));
        return cite::add_rule(run, account, &[Mechanism::Commit]);
    };
    let appends = run.record.append_steps(request, node);
    let first = appends.first().copied();
    let repeated = (appends.len() > 1).then(|| describe_appends(run, node, &appends, true));
    account.add(repeated.or_else(|| first_fact!(facts, InLog { .. })));
    account.cite(first.or(run.record.arrival_of_slot(node, slot)));

    // Retries are appended behind the first attempt, which is the one that holds them all up.
    let has_led_since = |first: &StepIndex| !run.record.steps[*first..].iter().any(|step| step.ex_leader == Some(node));
    let first_slot = first.filter(has_led_since).and_then(|first| run.step(first).proposed_slot());
    replicas::explain_commit_wait(run, facts, account, node, first_slot.unwrap_or(slot));
}

/// No commit is pending, so what remains is the exchange between the client and the nodes.
fn explain_client_messages(
    run: &Run<'_>,
    facts: &Facts,
    account: &mut Account,
    request: &LoggedRequest,
    logged: EntryStatus,
) {
    let setback = first_fact!(facts, TurnedAway(_), MessageLost { .. }, MessageHeld { .. }, Unanswered { .. });
    if setback.is_some() || first_fact!(facts, Abandoned { .. }).is_some() {
        let is_turned_away = matches!(setback, Some(Finding::TurnedAway(_)));
        account.add(serving::skipped_retry_of(run, request).and_then(|retry| retry.finding(run)).or(logged.committed));
        explain_redirection(run, account, request, run.end() - 1);
        account.add(setback);
        account.add(first_fact!(facts, LinkCut { .. }, LinkLossy { .. }, Down(_), Paused(_)));
        cite::add_rule(run, account, &[if is_turned_away { Mechanism::NeedsLeader } else { Mechanism::Retry }]);
    } else if request.retries == 0 || explain_failed_attempt(run, account, request).is_none() {
        account.add(first_fact!(facts, InFlight { .. }, Writing(_)));
    }
}
