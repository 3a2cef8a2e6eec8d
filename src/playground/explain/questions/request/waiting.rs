//! A request has no answer yet: it is in a log, a node holds it back, or its last attempt failed.

use super::attempts::{
    describe_appends, explain_append_without_majority, explain_failed_attempt, explain_redirection, late_since,
};
use super::awaited::{explain_lag, explain_lagging_followers, explain_lost_lease};
use super::last_attempt::note_last_attempt;
use super::logged::{EntryStatus, note_entry};
use crate::playground::explain::mechanisms::{cite, faults, other_protocols, progress, reach, replicas, serving};
use crate::playground::explain::subjects::no_leader;
use crate::playground::explain::{
    Account, Diagnosis, Facts, Finding, LoggedRequest, RequestName, Run, Situation, StepIndex, first_fact,
};
use crate::playground::view::{ClientCard, RunningRequest};
use crate::protocol::{Mechanism, Point, Topic};

/// Why a node holds a request back or refuses it. Each includes its rule.
const HOLDS: [Point; 5] =
    [Point::HeldForTransfer, Point::ReadNeedsCommit, Point::ReadUnconfirmed, Point::ReadBehind, Point::BackPressure];
/// What shows a leader waiting for a commit.
const COMMIT_WAITS: [Point; 5] =
    [Point::CopiesMissing, Point::AcceptsMissing, Point::EarlierTerm, Point::LeaderNotFlushed, Point::NotInLog];

/// Notes where the running request of a client is, what became of its last attempt, and when the client tries again.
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
    let mut status = note_entry(run, &mut facts, request);
    status.is_pending |= is_held;

    // Between two attempts, the client waits for no node but for the end of a backoff.
    let awaits_response = running.to.is_some();
    if awaits_response {
        note_last_attempt(run, &mut facts, client, &status);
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
        explain_wait(run, &facts, &mut account, request, status);
        // The leader may have said already that it has dropped the request.
        if !account.mechanism.iter().any(|finding| finding.makes_point(Point::NotInLog)) {
            let during = run.record.steps_of_request(request);
            other_protocols::explain_abort(run, &mut account, during, &|entry| entry.text == running.text);
        }
        account
    });
    Diagnosis::new(run, account, facts)
}

/// Explains where a request is stuck, by the first reason that applies: a node holds it back, no node leads, its entry
/// has been superseded or waits for its commit, or messages from or to the client fail.
fn explain_wait(run: &Run<'_>, facts: &Facts, account: &mut Account, request: &LoggedRequest, status: EntryStatus) {
    if let Some(missing) = facts.statement(Point::ReadIndexMissing) {
        account.add(first_fact!(facts, MessageLost { .. }).unwrap_or(missing));
        return cite::add_rule(run, account, Mechanism::FollowerRead);
    }
    if let Some(hold) = facts.first_statement(&HOLDS) {
        return explain_hold(run, facts, account, request, hold);
    }

    // The lack of a leader does not hold up a local read, or a first attempt that is still in flight.
    let is_uncommitted = status.place.is_some() && status.committed.is_none() && status.superseded.is_none();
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
        account.add(facts.statement(Point::EarlierTerm));
        account.add(replicas::find_missing_own_entry(run));
        return account.add(Finding::LinkCut { from: request.client.into(), to: leader.id.into() });
    }
    if let Some(superseded) = status.superseded {
        explain_append_without_majority(run, account, request);
        account.add(superseded);
        return cite::add_rule(run, account, Mechanism::Retry);
    }
    if is_uncommitted || facts.first_statement(&COMMIT_WAITS).is_some() {
        return explain_pending_commit(run, facts, account, request, &status);
    }
    explain_client_messages(run, facts, account, request, status);
}

/// Explains that a node holds a request back or refuses it, as `hold` says, and what that node is waiting for.
fn explain_hold(run: &Run<'_>, facts: &Facts, account: &mut Account, request: &LoggedRequest, hold: Finding) {
    let holder = run.source.claims(Topic::HeldRequest(request.client, request.seq)).waiting;
    if let Some(leader) = holder.filter(|_| hold.makes_point(Point::ReadUnconfirmed)) {
        explain_lost_lease(run, account, request, leader, run.end());
    }
    let is_behind = hold.makes_point(Point::ReadBehind);
    account.add(hold);
    if let Some(follower) = holder.filter(|_| is_behind) {
        explain_lag(run, account, follower);
    }

    // The node that holds a read can be a leader that has been replaced.
    let leader = holder.filter(|node| run.node(*node).is_leader()).or(run.latest_leader().map(|leader| leader.id));
    let Some(leader) = leader else { return };
    match reach::find_minority(run.view, leader) {
        Some(minority) => reach::explain_lack_of_majority(run, facts, account, minority),
        None if facts.has_statement(Point::CopiesMissing) => {
            explain_lagging_followers(run, account, leader, run.node(leader).node.committed + 1);
        }
        None => {}
    }
}

/// Explains that no node leads, and either what prevents an election or that a request has to wait for one.
fn explain_lack_of_leader(run: &Run<'_>, facts: &Facts, account: &mut Account) {
    let since = run.record.last_loss_of_leader();
    account.add(no_leader::headline(run, since));
    account.cite(since);
    let obstacles = no_leader::election_obstacles(run, facts);
    if obstacles.is_empty() {
        cite::add_rule(run, account, Mechanism::NeedsLeader);
    }
    account.add_all(obstacles);
}

/// Explains which node has appended a request, and what keeps it from committing that entry.
fn explain_pending_commit(
    run: &Run<'_>,
    facts: &Facts,
    account: &mut Account,
    request: &LoggedRequest,
    status: &EntryStatus,
) {
    let Some((node, slot)) = status.place else {
        account.add(facts.statement(Point::NotInLog));
        account.add(facts.first_obstacle().or_else(|| first_fact!(facts, Writing(_))));
        return cite::add_rule(run, account, Mechanism::Commit);
    };
    let appends = run.record.append_steps(request, node);
    let first = appends.first().copied();
    let is_still_waiting = true;
    let repeated = (appends.len() > 1).then(|| describe_appends(run, node, &appends, is_still_waiting));
    account.add(repeated.or_else(|| first_fact!(facts, InLog { .. })));
    account.cite(first.or(run.record.arrival_of_slot(node, slot)));

    // Retries are appended behind the first attempt, which is the one that holds them all up.
    let has_led_since = |first: &StepIndex| !run.record.steps[*first..].iter().any(|step| step.ex_leader == Some(node));
    let first_slot = first.filter(has_led_since).and_then(|first| run.step(first).proposed_slot());
    let slot = first_slot.unwrap_or(slot);
    replicas::explain_commit_wait(run, facts, account, node, slot);
    // Without a majority in reach, it does not matter how far the followers have come.
    if run.node(node).is_leader() && reach::find_minority(run.view, node).is_none() {
        explain_lagging_followers(run, account, node, slot);
    }
}

/// Explains the wait of a request that has no pending commit, so that only the messages between the client and the
/// nodes are left: the present attempt has failed, an earlier one has, or it just takes time.
fn explain_client_messages(
    run: &Run<'_>,
    facts: &Facts,
    account: &mut Account,
    request: &LoggedRequest,
    status: EntryStatus,
) {
    let failure = first_fact!(facts, TurnedAway(_), MessageLost { .. }, MessageHeld { .. }, Unanswered { .. });
    if failure.is_some() || first_fact!(facts, Abandoned { .. }).is_some() {
        let is_turned_away = matches!(failure, Some(Finding::TurnedAway(_)));
        // The request may have been carried out, although the client has not heard of that.
        let skipped_retry = serving::skipped_retry_of(run, request).and_then(|retry| retry.finding(run));
        account.add(skipped_retry.or(status.committed));
        explain_redirection(run, account, request, run.end() - 1);
        account.add(failure);
        account.add(first_fact!(facts, LinkCut { .. }, LinkLossy { .. }, Down(_), Paused(_)));
        return cite::add_rule(run, account, if is_turned_away { Mechanism::NeedsLeader } else { Mechanism::Retry });
    }

    let has_earlier_failure = request.retries > 0 && explain_failed_attempt(run, account, request).is_some();
    if !has_earlier_failure {
        account.add(first_fact!(facts, InFlight { .. }, Writing(_)));
    }
}
