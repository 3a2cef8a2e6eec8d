//! Tells what became of the earlier attempts of a request, whether it still waits or was answered late.

use crate::playground::timeline::LoggedEvent;
use crate::playground::why::finding::AttemptFailure;
use crate::playground::why::mechanisms::{cite, faults, reach};
use crate::playground::why::{Account, Finding, LoggedRequest, Run, Stamp};
use crate::protocol::Mechanism;
use crate::types::{MessageId, NodeId, Process};

pub(super) const TIMED_OUT: &str = "request-timed-out";
/// Each way in which an attempt fails, with the kind of its line in the event list and the rule behind the wait that
/// follows. The most telling one comes first.
const FAILURES: [(AttemptFailure, &str, Mechanism); 3] = [
    (AttemptFailure::TimedOut, TIMED_OUT, Mechanism::Retry),
    (AttemptFailure::Throttled, "request-throttled", Mechanism::BackPressure),
    (AttemptFailure::KnewNoLeader, "request-rejected", Mechanism::NeedsLeader),
];

/// When a request became late: at its first retry, or after an election timeout. Until then it is the present.
pub(super) fn late_since(run: &Run<'_>, request: &LoggedRequest) -> Stamp {
    let overdue = run.overdue_since(run.record.event_after_steps(request.sent.steps));
    let moments = [Some(overdue), request.first_retry, request.answer.as_ref().map(|(_, answered)| *answered)];
    moments.into_iter().flatten().min_by_key(|moment| moment.steps).unwrap_or(overdue)
}

/// The last line of a kind about the client while this request ran, with its event.
pub(super) fn last_client_line<'a>(
    run: &Run<'a>,
    request: &LoggedRequest,
    kind: &str,
) -> Option<(usize, &'a LoggedEvent)> {
    let is_it = |line: &&LoggedEvent| line.kind == kind && line.line.who == Some(request.client.into());
    let during = run.record.events_of_request(request);
    during.rev().find_map(|index| Some((index, run.event(index).lines.iter().find(is_it)?)))
}

/// `appends` is not empty. `waiting` is false if the node no longer tries to commit them.
pub(super) fn appended(run: &Run<'_>, node: NodeId, appends: &[usize], waiting: bool) -> Finding {
    let first = run.event(appends[0]).proposed_slot().unwrap_or(0);
    Finding::Appended { node, count: appends.len() as u64, first, waiting }
}

/// Tells if a leader has appended a request while it reached no majority. Returns whether one has.
pub(super) fn tell_vain_attempts(run: &Run<'_>, account: &mut Account, request: &LoggedRequest) -> bool {
    let end = run.record.events_of_request(request).end;
    for node in run.all_nodes().iter() {
        let appends = run.record.appends(request, node);
        let Some(&first) = appends.first() else { continue };
        // What a leader reaches after the commit has nothing to do with the entry.
        let slot = run.event(first).proposed_slot().unwrap_or(0);
        let mut commits = run.record.commits.iter().filter(|commit| commit.event > first);
        let committed = commits.find(|commit| commit.node == node && commit.reaches(slot));
        let during = first..committed.map_or(end, |commit| commit.event.min(end));
        let Some(minority) = reach::past_minority(run, node, during) else { continue };
        account.tell(appended(run, node, &appends, false));
        account.tell_of(first, Finding::ReachesMinority(minority));
        return true;
    }
    false
}

/// Tells the last loss of a message after which the client timed out, or else the last attempt that failed.
pub(crate) fn tell_setback(run: &Run<'_>, account: &mut Account, request: &LoggedRequest) -> Option<()> {
    if let Some((timed_out, _)) = last_client_line(run, request, TIMED_OUT)
        && let Some((index, id)) = last_lost_message(run, request, timed_out)
    {
        account.cite([index, timed_out]);
        tell_detour(run, account, request, index);
        account.tell(faults::message_lost(run, id, index));
        cite::tell_rule(run, account, &[Mechanism::Retry]);
        return Some(());
    }

    for (failure, kind, mechanism) in FAILURES {
        let Some((index, line)) = last_client_line(run, request, kind) else { continue };
        let node = line.node_named("node")?;
        let at = run.event(index).at;
        account.tell_of(index, Finding::AttemptFailed { client: request.client, node, failure, at });
        cite::tell_rule(run, account, &[mechanism]);
        return Some(());
    }
    None
}

/// Tells how a request was last redirected or forwarded, up to an event.
pub(super) fn tell_detour(run: &Run<'_>, account: &mut Account, request: &LoggedRequest, end: usize) {
    let client = Some(request.client.into());
    let detour_in = |index: usize| {
        let line = run.event(index).lines.iter().find(|line| match line.kind {
            "request-redirected" => line.line.who == client,
            "request-forwarded" => run.record.requester(index) == client,
            _ => false,
        })?;
        Some(Finding::quote(run.event(index), line))
    };
    account.tell((run.record.events_of_request(request).start..=end).rev().find_map(detour_in));
}

/// The last attempt of a request, or result of it, that was lost up to the event `end`, with the event of its loss.
fn last_lost_message(run: &Run<'_>, request: &LoggedRequest, end: usize) -> Option<(usize, MessageId)> {
    let during = run.record.events_of_request(request).start..=end;
    let client = Process::Client(request.client);

    // An earlier request of the client can still have had a message on its way.
    let is_own = |id: MessageId, lost_in: usize| {
        let Some(sent_in) = run.record.sent_in(id, lost_in) else { return false };
        let sending = run.event(sent_in);
        let passes_it_on = (sending.has("request-forwarded") || sending.has("read-index-requested"))
            && run.record.requester(sent_in) == Some(client);
        let is_attempt = (id.from == client || passes_it_on) && during.contains(&sent_in);
        let is_result = id.to == client && sending.execution_of(request.request.origin).is_some();
        is_attempt || is_result
    };

    during.clone().rev().find_map(|index| {
        let &(id, _) = run.event(index).lost.iter().find(|(id, _)| is_own(*id, index))?;
        Some((index, id))
    })
}
