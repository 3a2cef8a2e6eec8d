//! A request was answered late: how long it took, and what it waited for.

use std::ops::Range;

use super::attempts::{TIMED_OUT, last_client_line, late_since, tell_setback, tell_vain_attempts};
use crate::playground::why::finding::{Wait, WaitedFor};
use crate::playground::why::mechanisms::{cite, election, ideas, progress, reach, replicas, serving, timeouts, timing};
use crate::playground::why::run::NOTABLE_PART;
use crate::playground::why::{
    Account, Event, Facts, Finding, IndexChange, LeaderTerm, LoggedRequest, Proposal, Run, Situation, find,
};
use crate::protocol::{Mechanism, Value};
use crate::types::{NodeId, Span};

/// `None` if the request was answered in time and without a notable wait, got no result, or began before the record.
pub(super) fn account(run: &Run<'_>, facts: &Facts, request: &LoggedRequest) -> Option<Account> {
    let (outcome, answered) = request.result()?;
    let took = request.duration()?;
    let sent = run.record.event_after_steps(request.sent.steps)?;
    let arrival = run.record.event_after_steps(answered.steps)?;

    let has_waited = longest_wait(run, request).is_some_and(|wait| run.is_notable(wait.length));
    let has_lost_message = slow_commit(run, request).is_some_and(|commit| commit.first_loss(run).is_some());
    let has_slow_message = run.is_notable(took) && !timing::slow_messages(run, sent..arrival).is_empty();
    if !request.is_late(run.longest_timeout()) && !has_waited && !has_lost_message && !has_slow_message {
        return None;
    }

    // Unlike `retries`, this includes the attempts that follow a redirect, as the event list does.
    let lines = run.record.events[sent..=arrival].iter().flat_map(|event| &event.lines);
    let sendings = lines.filter(|line| line.kind == "request-sent" && line.line.who == Some(request.client.into()));
    let attempts = sendings.map(|line| line.number("attempt")).max().unwrap_or(1);
    let command = request.command();
    let headline = Finding::AnsweredLate { request: request.name(), command, took, retries: request.retries, attempts };

    let mut account = Account::new(Situation::Late(request.name()), late_since(run, request), headline);
    account.cite([arrival, sent]);
    ideas::tell_abort(run, &mut account, sent..arrival, &|entry| entry.text == request.command().to_string());
    if let Some(Finding::Applied { slot, .. }) = find!(facts, Applied { .. }) {
        account.tell(progress::committed_entry(run.view, slot).and_then(|(_, entry)| ideas::adoption(run, entry)));
    }
    tell_delay(run, facts, &mut account, request);
    if let Some(retry) = serving::skipped_retry_of(run, request) {
        account.tell_of(retry.event, retry.finding(run));
    }
    // The delay can have let another request go first.
    if outcome.is_err() {
        cite::tell_last_line(run, &mut account, "request-answered", arrival..arrival + 1);
        account.tell(find!(facts, LastChange { .. }));
    }
    Some(account)
}

/// Tells what held a request up in the events before its answer.
fn tell_delay(run: &Run<'_>, facts: &Facts, account: &mut Account, request: &LoggedRequest) {
    let mut during = run.record.events_of_request(request);
    during.end -= 1;
    let has_vain_attempts = tell_vain_attempts(run, account, request);
    tell_weak_leader(run, account, during.clone());

    // While there is no leader, a client can also be waiting for one that will never answer.
    let wait = notable_wait(run, request);
    let awaited = wait.map(|wait| wait.awaited);
    let lacked_leader = matches!(awaited, Some(WaitedFor::Leader | WaitedFor::Restart(_)));
    let has_timed_out = last_client_line(run, request, TIMED_OUT).is_some();
    if (lacked_leader && has_timed_out) || (wait.is_none() && !has_vain_attempts) {
        tell_setback(run, account, request);
    }

    // A new leader is what ends most waits. Then it is not for lack of replicas that a commit had to wait.
    let has_new_leader = tell_new_leader(run, facts, account, request).is_some();
    let is_replication_told = !has_new_leader && tell_replication(run, account, request).is_some();
    if !(is_replication_told && matches!(awaited, Some(WaitedFor::Commit(_)))) {
        account.tell(wait.map(Finding::Waited));
    }
    election::tell_failed_transfer(run, account, during.clone());
    account.tell_all(timing::slow_messages(run, during));

    if let Some(confirmation @ (Mechanism::ReadIndex | Mechanism::FollowerRead)) = serving::read_mechanism(run, request)
    {
        cite::tell_rule(run, account, &[confirmation]);
    }
    let rule = match awaited {
        Some(WaitedFor::Commit(_)) if !has_new_leader && !is_replication_told => Mechanism::Commit,
        Some(WaitedFor::TransferBy(_)) => Mechanism::TransferHold,
        _ if lacked_leader && !has_timed_out && request.retries > 0 => Mechanism::NeedsLeader,
        None if has_vain_attempts => Mechanism::Retry,
        _ => return,
    };
    cite::tell_rule(run, account, &[rule]);
}

/// Tells if the leader changed while a request ran, and how the new one came to answer it.
fn tell_new_leader(run: &Run<'_>, facts: &Facts, account: &mut Account, request: &LoggedRequest) -> Option<()> {
    let during = run.record.events_of_request(request);
    let mut takeovers = run.record.wins().filter(|won| won.predecessor.is_some() && during.contains(&won.event));
    let first = takeovers.next()?;
    let last = takeovers.next_back();

    // Without a retry, the new leader must have inherited the entry.
    let inherited =
        if request.retries == 0 { run.record.appends(request, first.predecessor?).first().copied() } else { None };
    if let Some(appended) = inherited {
        cite::tell_last_line(run, account, "entry-proposed", appended..appended + 1);
    }
    for won in [first].into_iter().chain(last) {
        election::tell_election_briefly(run, account, won);
    }
    if inherited.is_some() {
        cite::tell_last_line(run, account, "entries-committed", during.clone());
    }
    account.tell(find!(facts, Applied { .. }, ReadFromStore { .. }));
    Some(())
}

/// Tells if the leader at the start of these events was without a majority in them, and what became of it.
fn tell_weak_leader(run: &Run<'_>, account: &mut Account, during: Range<usize>) -> Option<()> {
    let leader = run.record.last_win(during.start)?.node;
    account.tell(Finding::ReachesMinority(reach::past_minority(run, leader, during.clone())?));
    let term = LeaderTerm { leader, events: during };
    timeouts::tell_resignation(run, account, &term);
    if run.record.end_of(&term).is_none() {
        reach::tell_regained_majority(run, account, leader, term.events);
    }
    Some(())
}

/// Tells why the commit of a request was slow, if it was.
pub(super) fn tell_replication(run: &Run<'_>, account: &mut Account, request: &LoggedRequest) -> Option<()> {
    replicas::tell_slow_commit(run, account, slow_commit(run, request)?)
}

/// `None` unless one leader both appended and committed the request, and was slow to.
fn slow_commit(run: &Run<'_>, request: &LoggedRequest) -> Option<replicas::SlowCommit> {
    let slot = run.record.first_execution(request.request.origin)?.applied.slot;
    let leader = run.record.commit_of(slot)?.node;
    let event =
        run.record.appends(request, leader).into_iter().rfind(|it| run.event(*it).proposed_slot() == Some(slot))?;
    replicas::SlowCommit::of(run, Proposal { leader, event }, slot)
}

// ---------------------------------------------------------------------------------------------------- waits

/// The longest wait of an answered request, if it makes up a notable part of the whole time.
pub(crate) fn notable_wait(run: &Run<'_>, request: &LoggedRequest) -> Option<Wait> {
    let took = request.duration()?;
    longest_wait(run, request).filter(|wait| wait.length.0 * NOTABLE_PART >= took.0)
}

fn longest_wait(run: &Run<'_>, request: &LoggedRequest) -> Option<Wait> {
    let during = run.record.events_of_request(request);
    let events = &run.record.events[during.clone()];
    let waits = [for_commit(run, request, during), for_transfer(request, events), for_leader(run, request, events)];
    waits.into_iter().flatten().max_by_key(|wait| wait.length)
}

fn between(awaited: WaitedFor, first: &Event, last: &Event) -> Wait {
    Wait { awaited, length: last.at.since(first.at), since: first.at, until: last.at }
}

/// The time from the request's entry into a log until its commit.
fn for_commit(run: &Run<'_>, request: &LoggedRequest, during: Range<usize>) -> Option<Wait> {
    let record = run.record;
    let slot = record.first_execution(Some(request.name().origin()))?.applied.slot;
    let commit = record.commit_of(slot).filter(|commit| during.contains(&commit.event))?;

    let before_commit = during.start..commit.event;
    let appended = if run.words.has_elections() {
        committed_proposal(run, request, slot, commit)?
    } else {
        // These protocols report no proposals. While the leader stays, the slot holds only this one request.
        let has_election = record.attempts.iter().any(|attempt| before_commit.contains(&attempt.event));
        let first = record.last_slots.iter().find(|change| change.reaches(slot))?;
        (!has_election && before_commit.contains(&first.event)).then_some(first.event)?
    };
    Some(between(WaitedFor::Commit(slot), run.event(appended), run.event(commit.event)))
}

/// The event that proposed the entry of a commit, if that is certain. Several leaders can have proposed the same
/// request for the same slot.
fn committed_proposal(run: &Run<'_>, request: &LoggedRequest, slot: u64, commit: &IndexChange) -> Option<usize> {
    let IndexChange { event: committed, node: leader, .. } = *commit;
    let events = &run.record.events;
    let before_commit = run.record.events_of_request(request).start..committed;
    let proposals = Vec::from_iter(before_commit.filter(|it| events[*it].proposes(&request.request.command, slot)));
    if let [only] = proposals[..] {
        return Some(only);
    }
    // A leader keeps its own entries for as long as it leads.
    let own = proposals.into_iter().rfind(|index| events[*index].who.contains(&leader.into()))?;
    let has_led_since = !events[own + 1..committed].iter().any(|event| event.changes_election_of(leader.into()));
    has_led_since.then_some(own)
}

/// The time from when a leader first held the request back until its transfer ended.
fn for_transfer(request: &LoggedRequest, events: &[Event]) -> Option<Wait> {
    let command = Value::text(&request.request.command);
    let (held_in, held) = events.iter().enumerate().find_map(|(index, event)| {
        let is_from_client = event.arrived.iter().any(|id| id.from == request.client.into());
        let line = event.line("request-held")?;
        let is_same_command = line.values.get("command") == Some(&command);
        (is_from_client && is_same_command).then_some((index, line))
    })?;

    // The transfer ends when the leader gives it up or stops leading.
    let node = held.line.who?;
    let gives_up = |event: &Event| event.has("transfer-aborted") && event.who.contains(&node);
    let end = events[held_in..].iter().find(|event| gives_up(event) || event.changes_election_of(node))?;
    Some(between(WaitedFor::TransferBy(node), &events[held_in], end))
}

/// The time between these events during which no node led, if the request needs a leader.
fn for_leader(run: &Run<'_>, request: &LoggedRequest, events: &[Event]) -> Option<Wait> {
    let leaderless = events.windows(2).filter(|pair| !pair[0].has_leader);
    let length = Span(leaderless.map(|pair| pair[1].at.since(pair[0].at).0).sum());
    if length == Span::ZERO || !run.has_leaders() || serving::is_local_read(run, request) {
        return None;
    }
    let awaited = sole_leader(run).map_or(WaitedFor::Leader, WaitedFor::Restart);
    Some(Wait { length, ..between(awaited, events.first()?, events.last()?) })
}

/// The node that has crashed as the leader, in a protocol in which no other one can take its place.
fn sole_leader(run: &Run<'_>) -> Option<NodeId> {
    if run.has_epochs() || !run.record.attempts.is_empty() {
        return None;
    }
    run.record.events.iter().rfind(|event| event.ex_leader.is_some() && event.stops_a_node)?.ex_leader
}
