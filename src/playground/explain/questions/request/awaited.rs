//! Explains what was wrong with a node that a request waits for, or has waited for. This reuses what the answer about
//! that node says.

use std::ops::Range;

use crate::kv::Read;
use crate::playground::explain::mechanisms::{cite, missed_entries, reach};
use crate::playground::explain::questions::node;
use crate::playground::explain::subjects::lag;
use crate::playground::explain::{Account, Finding, LoggedRequest, Run, StepIndex, kind};
use crate::protocol::{Point, Topic};
use crate::types::NodeId;

/// If a node lags behind the commits of the cluster, explains why.
pub(super) fn explain_lag(run: &Run<'_>, account: &mut Account, node: NodeId) -> Option<()> {
    let card = run.node(node);
    let mut lag = lag::account_for_lag(run, &node::facts_about(run, card), card, run.view.committed)?;
    // The rules about followers would crowd out those about the request.
    lag.mechanism.retain(|finding| !finding.makes_point(Point::Rule));
    account.add_all(lag.opening);
    account.add_all(lag.mechanism);
    Some(())
}

/// Of the followers that a leader reaches and needs for the commit of a slot, explains those that must first get
/// earlier entries.
pub(super) fn explain_lagging_followers(run: &Run<'_>, account: &mut Account, leader: NodeId, slot: u64) {
    let awaited = run.source.claims(Topic::Uncommitted(slot, Some(leader))).waiting_for;
    for follower in awaited.and(run.view.reachable_from(leader)).iter() {
        if missed_entries::last_stored_commit(run, run.node(follower)) < run.view.committed {
            explain_lag(run, account, follower);
        }
    }
}

/// If a leader has to ask the others about a read because it has lost its lease before the step `before`, quotes that.
pub(super) fn explain_lost_lease(
    run: &Run<'_>,
    account: &mut Account,
    request: &LoggedRequest,
    leader: NodeId,
    before: StepIndex,
) -> Option<()> {
    let would_use_lease = request.request.read.is_none_or(|how| how == Read::Lease);
    let (expired, event) = run.record.last_event_of(leader, kind!(LeaseExpired), before)?;
    let has_led_since = !run.record.steps[expired..before].iter().any(|step| step.ex_leader == Some(leader));
    (would_use_lease && has_led_since).then(|| account.add_and_cite(expired, Finding::quote(run.step(expired), event)))
}

/// Explains why a node that had received a request did not answer it before the client's timeout in the step
/// `timed_out`. `None` if the request never reached it.
pub(super) fn explain_silent_node(
    run: &Run<'_>,
    account: &mut Account,
    request: &LoggedRequest,
    node: NodeId,
    timed_out: StepIndex,
) -> Option<()> {
    let client = request.client.into();
    let sent = run.record.last_step_of(client, timed_out, |step| step.first_sent_by(client).is_some())?;
    let arrival = run.record.arrival_of(run.step(sent).first_sent_by(client)?).filter(|step| *step < timed_out)?;

    if run.step(arrival).has_at(node, kind!(ReadRoundStarted)) {
        explain_lost_lease(run, account, request, node, arrival);
    }
    let holding = kind!(ReadRoundStarted | ReadDelayed | ReadIndexRequested | RequestHeld);
    cite::quote_last_event(run, account, holding, arrival..arrival + 1);
    if run.step(arrival).has_at(node, kind!(ReadIndexRequested)) {
        explain_snapshot_so_far(run, account, node, arrival..timed_out);
    }
    account.add(reach::find_past_minority(run, node, arrival..timed_out).map(Finding::ReachesMinority));
    Some(())
}

/// Explains that a follower has installed a snapshot in these steps, or else how much of one it had received.
fn explain_snapshot_so_far(run: &Run<'_>, account: &mut Account, node: NodeId, during: Range<StepIndex>) -> Option<()> {
    if missed_entries::explain_snapshot(run, account, node, during.clone()).is_some() {
        return Some(());
    }
    let part = run.record.steps_with(node, kind!(SnapshotPartReceived), during).pop()?;
    cite::quote_last_event(run, account, kind!(SnapshotPartReceived), part..part + 1)
}
