//! Explains what became of the earlier attempts of a request, whether it still waits or was answered late.

use super::awaited::explain_silent_node;
use crate::playground::explain::finding::AttemptFailure;
use crate::playground::explain::mechanisms::{cite, faults, reach};
use crate::playground::explain::{Account, EventKind, Finding, LoggedRequest, Run, Stamp, StepIndex, kind};
use crate::playground::timeline::{EventData, LoggedEvent};
use crate::protocol::Mechanism;
use crate::types::{MessageId, NodeId, Process};

/// Each way in which an attempt fails, with the kind of its event and the rule behind the wait that follows. The most
/// informative one comes first.
const FAILURES: [(AttemptFailure, EventKind, Mechanism); 3] = [
    (AttemptFailure::TimedOut, kind!(RequestTimedOut), Mechanism::Retry),
    (AttemptFailure::Throttled, kind!(RequestThrottled), Mechanism::BackPressure),
    (AttemptFailure::KnewNoLeader, kind!(RequestRejected), Mechanism::NeedsLeader),
];

/// When a request became late: at its first retry, or after an election timeout. Until then it is the present.
pub(super) fn late_since(run: &Run<'_>, request: &LoggedRequest) -> Stamp {
    let overdue = run.overdue_since(run.record.index_of_step(request.sent.steps));
    let moments = [Some(overdue), request.first_retry, request.answer.as_ref().map(|(_, answered)| *answered)];
    moments.into_iter().flatten().min_by_key(|moment| moment.steps).unwrap_or(overdue)
}

/// The last event of a kind about the client while this request ran, with its step.
pub(super) fn last_client_event<'a>(
    run: &Run<'a>,
    request: &LoggedRequest,
    kind: EventKind,
) -> Option<(StepIndex, &'a LoggedEvent)> {
    let matches = |event: &&LoggedEvent| kind(&event.data) && event.line.who == Some(request.client.into());
    let during = run.record.steps_of_request(request);
    during.rev().find_map(|index| Some((index, run.step(index).events.iter().find(matches)?)))
}

/// The finding that a node has appended a request in these steps, of which there is at least one. `waiting` is false if
/// the node no longer tries to commit it.
pub(super) fn describe_appends(run: &Run<'_>, node: NodeId, appends: &[StepIndex], waiting: bool) -> Finding {
    let first = run.step(appends[0]).proposed_slot().unwrap_or(0);
    Finding::Appended { node, count: appends.len() as u64, first, waiting }
}

/// If a leader has appended a request while it reached no majority, explains that. Returns whether one has.
pub(super) fn explain_append_without_majority(run: &Run<'_>, account: &mut Account, request: &LoggedRequest) -> bool {
    let end = run.record.steps_of_request(request).end;
    for node in run.all_nodes().iter() {
        let appends = run.record.append_steps(request, node);
        let Some(&first) = appends.first() else { continue };
        // What a leader reaches after the commit has nothing to do with the entry. A sole voter commits at once.
        let slot = run.step(first).proposed_slot().unwrap_or(0);
        let mut commits = run.record.commits.iter().filter(|commit| commit.step >= first);
        let committed = commits.find(|commit| commit.node == node && commit.reaches(slot));
        let during = first..committed.map_or(end, |commit| commit.step.min(end));
        let Some(minority) = reach::find_past_minority(run, node, during) else { continue };
        let is_still_waiting = false;
        account.add(describe_appends(run, node, &appends, is_still_waiting));
        account.add_and_cite(first, Finding::ReachesMinority(minority));
        return true;
    }
    false
}

/// Explains the last loss of a message after which the client timed out, or else the last attempt that failed. `None`
/// if no attempt has failed.
pub(crate) fn explain_failed_attempt(run: &Run<'_>, account: &mut Account, request: &LoggedRequest) -> Option<()> {
    if let Some((timed_out, _)) = last_client_event(run, request, kind!(RequestTimedOut))
        && let Some((index, id)) = last_lost_message(run, request, timed_out)
    {
        account.cite([index, timed_out]);
        explain_redirection(run, account, request, index);
        account.add(faults::describe_lost_message(run, id, index));
        cite::add_rule(run, account, Mechanism::Retry);
        return Some(());
    }

    for (failure, kind, mechanism) in FAILURES {
        let Some((index, event)) = last_client_event(run, request, kind) else { continue };
        let (EventData::RequestTimedOut { node }
        | EventData::RequestThrottled { node }
        | EventData::RequestRejected { node }) = event.data
        else {
            return None;
        };
        let at = run.step(index).at;
        account.add_and_cite(index, Finding::AttemptFailed { client: request.client, node, failure, at });
        if failure == AttemptFailure::TimedOut {
            explain_silent_node(run, account, request, node, index);
        }
        cite::add_rule(run, account, mechanism);
        return Some(());
    }
    None
}

/// Quotes the last redirection or forwarding of a request, up to and including the step `end`.
pub(super) fn explain_redirection(run: &Run<'_>, account: &mut Account, request: &LoggedRequest, end: StepIndex) {
    let client = Some(request.client.into());
    let redirection_in = |index: StepIndex| {
        let event = run.step(index).events.iter().find(|event| match event.data {
            EventData::RequestRedirected => event.line.who == client,
            EventData::RequestForwarded => run.record.requester(index) == client,
            _ => false,
        })?;
        Some(Finding::quote(run.step(index), event))
    };
    account.add((run.record.steps_of_request(request).start..=end).rev().find_map(redirection_in));
}

/// The last lost message that carried this request or its result, up to the step `end`, with the step of its loss.
fn last_lost_message(run: &Run<'_>, request: &LoggedRequest, end: StepIndex) -> Option<(StepIndex, MessageId)> {
    let during = run.record.steps_of_request(request).start..=end;
    let client = Process::Client(request.client);

    // An earlier request of the client can still have had a message on its way.
    let belongs_to_request = |id: MessageId, lost_in: StepIndex| {
        let Some(sent_in) = run.record.sent_in(id, lost_in) else { return false };
        let sending = run.step(sent_in);
        let passes_it_on =
            sending.has(kind!(RequestForwarded | ReadIndexRequested)) && run.record.requester(sent_in) == Some(client);
        let is_attempt = (id.from == client || passes_it_on) && during.contains(&sent_in);
        let is_result = id.to == client && sending.execution_of(request.request.origin).is_some();
        is_attempt || is_result
    };

    during.clone().rev().find_map(|index| {
        let &(id, _) = run.step(index).lost.iter().find(|(id, _)| belongs_to_request(*id, index))?;
        Some((index, id))
    })
}
