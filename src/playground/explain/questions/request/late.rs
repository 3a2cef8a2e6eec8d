//! A request was answered late: how long it took, and what it waited for.

use std::ops::Range;

use super::attempts::{explain_append_without_majority, explain_failed_attempt, last_client_event, late_since};
use crate::playground::explain::finding::{Wait, WaitedFor};
use crate::playground::explain::mechanisms::{
    cite, election, missed_entries, other_protocols, progress, reach, replicas, serving, timeouts, timing,
};
use crate::playground::explain::run::NOTABLE_PART;
use crate::playground::explain::{
    Account, Facts, Finding, IndexChange, LoggedRequest, Proposal, Run, Situation, StepIndex, StepRecord, Tenure,
    first_fact, kind,
};
use crate::playground::timeline::EventData;
use crate::protocol::Mechanism;
use crate::protocol::view::Slot;
use crate::types::{NodeId, Span};

/// The account of a request that was answered late, or after a notable wait or a lost or slow message. `None` if it was
/// not, got no result, or began before the record.
pub(super) fn account_for_late_answer(run: &Run<'_>, facts: &Facts, request: &LoggedRequest) -> Option<Account> {
    let (outcome, answered) = request.result()?;
    let took = request.duration()?;
    let sent = run.record.index_of_step(request.sent.steps)?;
    let arrival = run.record.index_of_step(answered.steps)?;

    let has_waited = longest_wait(run, request).is_some_and(|wait| run.is_notable(wait.length));
    let has_lost_message = find_slow_commit(run, request).is_some_and(|commit| commit.first_loss(run).is_some());
    let has_slow_message = run.is_notable(took) && !timing::find_slow_messages(run, sent..arrival).is_empty();
    if !request.is_late(run.longest_timeout()) && !has_waited && !has_lost_message && !has_slow_message {
        return None;
    }

    let attempts = count_attempts(request, &run.record.steps[sent..=arrival]);
    let command = request.command();
    let headline = Finding::AnsweredLate { request: request.name(), command, took, retries: request.retries, attempts };

    let mut account = Account::new(Situation::Late(request.name()), late_since(run, request), headline);
    account.cite([arrival, sent]);
    let has_its_command = |entry: &Slot| entry.text == request.command().to_string();
    other_protocols::explain_abort(run, &mut account, sent..arrival, &has_its_command);
    if let Some(Finding::Applied { slot, .. }) = first_fact!(facts, Applied { .. })
        && let Some((_, entry)) = progress::committed_entry(run.view, slot)
    {
        account.add(other_protocols::find_adoption(run, entry));
    }
    explain_delay(run, facts, &mut account, request);
    if let Some(retry) = serving::skipped_retry_of(run, request) {
        account.add_and_cite(retry.step, retry.finding(run));
    }
    // The delay can have let another request go first.
    if outcome.is_err() {
        cite::quote_last_event(run, &mut account, kind!(RequestAnswered), arrival..arrival + 1);
        account.add(first_fact!(facts, LastChange { .. }));
    }
    Some(account)
}

/// How often the client has sent a request in these steps. Unlike `retries`, this includes the attempts that follow a
/// redirect, as the event list does.
fn count_attempts(request: &LoggedRequest, steps: &[StepRecord]) -> u64 {
    let events = steps.iter().flat_map(|step| &step.events);
    let attempt_numbers = events.filter_map(|event| match event.data {
        EventData::RequestSent { attempt, .. } if event.line.who == Some(request.client.into()) => Some(attempt),
        _ => None,
    });
    attempt_numbers.max().unwrap_or(1)
}

/// Explains what held a request up before its answer: a leader without a majority, a failed attempt, a new leader, slow
/// replication, a transfer or slow messages. It ends with the general rule behind the longest wait.
fn explain_delay(run: &Run<'_>, facts: &Facts, account: &mut Account, request: &LoggedRequest) {
    let mut during = run.record.steps_of_request(request);
    // The last of these steps is the answer itself.
    during.end -= 1;
    let was_appended_without_majority = explain_append_without_majority(run, account, request);
    explain_leader_without_majority(run, account, during.clone());

    let wait = notable_wait(run, request);
    let awaited = wait.map(|wait| wait.awaited);
    let lacked_leader = matches!(awaited, Some(WaitedFor::Leader | WaitedFor::Restart(_)));
    let has_timed_out = last_client_event(run, request, kind!(RequestTimedOut)).is_some();
    // While there is no leader, a client can also be waiting for one that will never answer.
    let has_asked_lost_leader = lacked_leader && has_timed_out;
    let is_unexplained = wait.is_none() && !was_appended_without_majority;
    if has_asked_lost_leader || is_unexplained {
        explain_failed_attempt(run, account, request);
    }

    // A new leader is what ends most waits. Then it is not for lack of replicas that a commit had to wait.
    let has_new_leader = explain_new_leader(run, facts, account, request).is_some();
    let is_replication_explained = !has_new_leader && explain_slow_replication(run, account, request).is_some();
    let is_wait_explained = is_replication_explained && matches!(awaited, Some(WaitedFor::Commit(_)));
    if !is_wait_explained {
        account.add(wait.map(Finding::Waited));
    }
    explain_slow_follower_read(run, account, request);
    election::explain_failed_transfer(run, account, during.clone());
    account.add_all(timing::find_slow_messages(run, during));

    if let Some(confirmation @ (Mechanism::ReadIndex | Mechanism::FollowerRead)) = serving::read_mechanism(run, request)
    {
        cite::add_rule(run, account, confirmation);
    }
    let rule = match awaited {
        Some(WaitedFor::Commit(_)) if !has_new_leader && !is_replication_explained => Mechanism::Commit,
        Some(WaitedFor::TransferBy(_)) => Mechanism::TransferHold,
        _ if lacked_leader && !has_timed_out && request.retries > 0 => Mechanism::NeedsLeader,
        None if was_appended_without_majority => Mechanism::Retry,
        _ => return,
    };
    cite::add_rule(run, account, rule);
}

/// If the leader changed while a request ran, explains the first and the last takeover, and how the new leader came to
/// answer it. Otherwise returns `None`.
fn explain_new_leader(run: &Run<'_>, facts: &Facts, account: &mut Account, request: &LoggedRequest) -> Option<()> {
    let during = run.record.steps_of_request(request);
    let mut takeovers = run.record.wins().filter(|win| win.is_takeover() && during.contains(&win.step));
    let first = takeovers.next()?;
    let last = takeovers.next_back();

    // Without a retry, the new leader must have inherited the entry.
    let inherited =
        if request.retries == 0 { run.record.append_steps(request, first.predecessor?).first().copied() } else { None };
    if let Some(appended) = inherited {
        cite::quote_last_event(run, account, kind!(EntryProposed), appended..appended + 1);
    }
    for win in [first].into_iter().chain(last) {
        election::explain_election_briefly(run, account, win);
    }
    if inherited.is_some() {
        cite::quote_last_event(run, account, kind!(EntriesCommitted), during.clone());
    }
    account.add(first_fact!(facts, Applied { .. }, ReadFromStore { .. }));
    Some(())
}

/// If the leader at the start of these steps lacked a majority in them, explains that, and whether it stepped down or
/// got its majority back.
fn explain_leader_without_majority(run: &Run<'_>, account: &mut Account, during: Range<StepIndex>) -> Option<()> {
    let leader = run.record.last_win_before(during.start)?.node;
    account.add(Finding::ReachesMinority(reach::find_past_minority(run, leader, during.clone())?));
    let tenure = Tenure { leader, steps: during };
    timeouts::explain_resignation(run, account, &tenure);
    if run.record.step_ending(&tenure).is_none() {
        reach::explain_regained_majority(run, account, leader, tenure.steps);
    }
    Some(())
}

/// Explains why the commit of a request was slow, if it was.
pub(super) fn explain_slow_replication(run: &Run<'_>, account: &mut Account, request: &LoggedRequest) -> Option<()> {
    let commit = find_slow_commit(run, request)?;
    replicas::explain_slow_commit(run, account, commit)?;
    missed_entries::explain_snapshot(run, account, commit.follower, run.record.steps_of_request(request));
    Some(())
}

/// If a follower had to install a snapshot before it could answer a read, explains that.
pub(super) fn explain_slow_follower_read(run: &Run<'_>, account: &mut Account, request: &LoggedRequest) -> Option<()> {
    if serving::read_mechanism(run, request)? != Mechanism::FollowerRead {
        return None;
    }
    let follower = run.step(run.record.answer_step(request)?).sender()?;
    missed_entries::explain_snapshot(run, account, follower, run.record.steps_of_request(request))
}

/// The commit of a request, if one leader both appended and committed it, and was slow to.
fn find_slow_commit(run: &Run<'_>, request: &LoggedRequest) -> Option<replicas::SlowCommit> {
    let slot = run.record.first_execution(request.request.origin)?.applied.slot;
    let leader = run.record.commit_of(slot)?.node;
    let appends = run.record.append_steps(request, leader);
    let step = appends.into_iter().rfind(|index| run.step(*index).proposed_slot() == Some(slot))?;
    replicas::SlowCommit::of(run, Proposal { leader, step }, slot)
}

// ---------------------------------------------------------------------------------------------------- waits

/// The longest wait of an answered request, if it makes up a notable part of the whole time.
fn notable_wait(run: &Run<'_>, request: &LoggedRequest) -> Option<Wait> {
    let took = request.duration()?;
    longest_wait(run, request).filter(|wait| wait.length.0 * NOTABLE_PART >= took.0)
}

/// The longest of the three waits that a request can have: for its commit, for a leadership transfer, and for a leader.
fn longest_wait(run: &Run<'_>, request: &LoggedRequest) -> Option<Wait> {
    let during = run.record.steps_of_request(request);
    let steps = &run.record.steps[during.clone()];
    let waits = [
        wait_for_commit(run, request, during),
        wait_for_transfer(request, steps),
        wait_for_leader(run, request, steps),
    ];
    waits.into_iter().flatten().max_by_key(|wait| wait.length)
}

fn wait_between(awaited: WaitedFor, first: &StepRecord, last: &StepRecord) -> Wait {
    Wait { awaited, length: last.at.since(first.at), since: first.at, until: last.at }
}

/// The time from the request's entry into a log until its commit.
fn wait_for_commit(run: &Run<'_>, request: &LoggedRequest, during: Range<StepIndex>) -> Option<Wait> {
    let record = run.record;
    let slot = record.first_execution(Some(request.name().origin()))?.applied.slot;
    let commit = record.commit_of(slot).filter(|commit| during.contains(&commit.step))?;

    let before_commit = during.start..commit.step;
    let appended = if run.words.has_elections() {
        committed_proposal(run, request, slot, commit)?
    } else {
        // These protocols report no proposals. While the leader stays, the slot holds only this one request.
        let has_election = record.election_events.iter().any(|election| before_commit.contains(&election.step));
        let first = record.last_slots.iter().find(|change| change.reaches(slot))?;
        if has_election || !before_commit.contains(&first.step) {
            return None;
        }
        first.step
    };
    Some(wait_between(WaitedFor::Commit(slot), run.step(appended), run.step(commit.step)))
}

/// The step that proposed the entry of a commit, if that is certain. Several leaders can have proposed the same
/// request for the same slot.
fn committed_proposal(run: &Run<'_>, request: &LoggedRequest, slot: u64, commit: &IndexChange) -> Option<StepIndex> {
    let IndexChange { step: committed, node: leader, .. } = *commit;
    let steps = &run.record.steps;
    let before_commit = run.record.steps_of_request(request).start..committed;
    let proposals =
        Vec::from_iter(before_commit.filter(|index| steps[*index].proposes(&request.request.command, slot)));
    if let [only] = proposals[..] {
        return Some(only);
    }
    // A leader keeps its own entries for as long as it leads, so then it has committed its last proposal.
    let own = proposals.into_iter().rfind(|index| steps[*index].participants.contains(&leader.into()))?;
    let has_led_since = !steps[own + 1..committed].iter().any(|step| step.changes_election_of(leader.into()));
    has_led_since.then_some(own)
}

/// The time in these steps from when a leader first held the request back until its leadership transfer ended.
fn wait_for_transfer(request: &LoggedRequest, steps: &[StepRecord]) -> Option<Wait> {
    let leader_holding_it = |step: &StepRecord| {
        let event = step.event(kind!(RequestHeld))?;
        let EventData::RequestHeld { command, .. } = &event.data else { return None };
        let is_from_client = step.arrived.iter().any(|id| id.from == request.client.into());
        if is_from_client && command.as_ref() == Some(&request.request.command) { event.line.who } else { None }
    };
    let (held_in, leader) =
        steps.iter().enumerate().find_map(|(index, step)| Some((index, leader_holding_it(step)?)))?;

    // The transfer ends when the leader gives it up or stops leading.
    let gives_up = |step: &StepRecord| step.has(kind!(TransferAborted)) && step.participants.contains(&leader);
    let end = steps[held_in..].iter().find(|step| gives_up(step) || step.changes_election_of(leader))?;
    Some(wait_between(WaitedFor::TransferBy(leader), &steps[held_in], end))
}

/// The total time in these steps during which no node led, if the request needs a leader.
fn wait_for_leader(run: &Run<'_>, request: &LoggedRequest, steps: &[StepRecord]) -> Option<Wait> {
    let leaderless = steps.windows(2).filter(|pair| !pair[0].has_leader);
    let length = Span(leaderless.map(|pair| pair[1].at.since(pair[0].at).0).sum());
    if length == Span::ZERO || !run.has_leaders() || serving::is_local_read(run, request) {
        return None;
    }
    let awaited = irreplaceable_leader(run).map_or(WaitedFor::Leader, WaitedFor::Restart);
    Some(Wait { length, ..wait_between(awaited, steps.first()?, steps.last()?) })
}

/// The node that has crashed as the leader, in a protocol in which no other one can take its place.
fn irreplaceable_leader(run: &Run<'_>) -> Option<NodeId> {
    if run.has_epochs() || !run.record.election_events.is_empty() {
        return None;
    }
    run.record.steps.iter().rfind(|step| step.ex_leader.is_some() && step.stops_a_node)?.ex_leader
}
