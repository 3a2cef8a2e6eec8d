//! Finds out how a node served a request without applying an entry: a get from its store, or a retry from a session.

use super::{cite, missed_entries};
use crate::kv::{Command, Read};
use crate::playground::explain::{Account, Finding, LoggedRequest, Run, StepIndex, StepRecord, kind};
use crate::playground::timeline::{EventData, SkipReason};
use crate::protocol::Mechanism;
use crate::protocol::view::AppliedRequest;
use crate::types::{ClientId, NodeId};

/// How a node last answered this get, if it did so from its store and without an entry in the log.
pub(crate) fn read_mechanism(run: &Run<'_>, read: &LoggedRequest) -> Option<Mechanism> {
    let how = run.record.steps.iter().rev().find_map(|step| {
        // Events do not name the request, but each read from the store has one, in the same order.
        let mut reads = step.applied.iter().filter(|(_, applied)| !applied.in_log);
        let position = reads.position(|(_, applied)| applied.request.origin == Some((read.client, read.seq)))?;
        ways_of_reading(step).nth(position)
    })?;
    Some(match how {
        Read::Local => Mechanism::LocalRead,
        Read::Lease => Mechanism::Lease,
        Read::Follower => Mechanism::FollowerRead,
        Read::Index | Read::Log => Mechanism::ReadIndex,
    })
}

/// For each get that a node answered from its store in this step, how it did so.
fn ways_of_reading(step: &StepRecord) -> impl Iterator<Item = Read> {
    step.events.iter().filter_map(|event| match event.data {
        EventData::ReadAnswered { how, .. } => Some(how),
        _ => None,
    })
}

/// How a node answered this get without asking the others, if it did.
pub(crate) fn unchecked_read(run: &Run<'_>, read: &LoggedRequest) -> Option<Mechanism> {
    read_mechanism(run, read).filter(|mechanism| matches!(mechanism, Mechanism::LocalRead | Mechanism::Lease))
}

pub(crate) fn rule_for_unchecked_read(run: &Run<'_>, read: &LoggedRequest) -> Option<Finding> {
    cite::rule_for(run, unchecked_read(run, read)?)
}

/// Whether a request is a get that nodes answer without a leader.
pub(crate) fn is_local_read(run: &Run<'_>, request: &LoggedRequest) -> bool {
    let is_get = matches!(request.request.command, Command::Get { .. });
    is_get && read_mechanism(run, request).or(run.source.unchecked_reads()) == Some(Mechanism::LocalRead)
}

/// The finding that a node answered reads in this step, if it answered all of them by its lease.
pub(crate) fn find_lease_read(run: &Run<'_>, index: StepIndex) -> Option<Finding> {
    let step = run.step(index);
    let node = step.event(kind!(ReadAnswered))?.line.who?;
    ways_of_reading(step).all(|how| how == Read::Lease).then_some(Finding::ReadByLease { node, at: step.at })
}

/// If the node that answered a `read` from its store in the step `index` had not applied a `write` yet, explains why.
pub(crate) fn explain_outdated_copy(
    run: &Run<'_>,
    account: &mut Account,
    index: StepIndex,
    read: &LoggedRequest,
    write: &LoggedRequest,
) -> Option<()> {
    let (node, applied) = run.step(index).execution_of(read.request.origin)?;
    let slot = run.record.first_execution(write.request.origin)?.applied.slot;
    if applied.in_log || applied.slot >= slot || !run.elects_by_votes() {
        return None;
    }

    let view = run.view_after(index)?;
    let card = view.card(node);
    let has_successor = view.nodes.iter().any(|other| other.is_leader() && other.epoch_number() > card.epoch_number());
    let replaced = card.is_leader() && has_successor;
    missed_entries::explain_missed_commit(run, account, node, slot);
    account.add(Finding::CopyOutdated { node, applied: applied.slot, slot, replaced });
    Some(())
}

// ---------------------------------------------------------------------------------------------------- retries

/// An entry that a node did not apply, because the entry `first` had the same request.
pub(crate) struct SkippedRetry {
    origin: Option<(ClientId, u64)>,
    pub first: u64,
    pub slot: u64,
    pub step: StepIndex,
}

/// The entries that nodes did not apply because they repeat an earlier request, in the order in which that happened.
pub(crate) fn skipped_retries(run: &Run<'_>) -> impl Iterator<Item = SkippedRetry> {
    run.record.steps.iter().enumerate().flat_map(move |(index, step)| {
        let skipped = step.applied.iter().filter(|(_, applied)| applied.in_log && applied.outcome.is_none());
        skipped.filter_map(move |(node, applied)| {
            // A node can skip several entries in one step, for different reasons.
            let as_duplicate = EventData::EntrySkipped { index: applied.slot, why: SkipReason::Duplicate };
            if !step.events.iter().any(|event| event.data == as_duplicate) {
                return None;
            }
            let origin = applied.request.origin;
            let first = run.record.first_execution(origin)?.applied.slot;
            // After a violation, the node can have the first copy in another slot than other nodes do.
            let mut own = run.record.steps[..=index].iter().flat_map(|step| &step.applied).filter(|(id, _)| id == node);
            let has_applied_it = |(_, it): &(NodeId, AppliedRequest)| {
                it.slot == first && it.request.origin == origin && it.outcome.is_some()
            };
            if run.view.violation.is_some() && !own.any(has_applied_it) {
                return None;
            }
            Some(SkippedRetry { origin, first, slot: applied.slot, step: index })
        })
    })
}

pub(crate) fn skipped_retry_of(run: &Run<'_>, request: &LoggedRequest) -> Option<SkippedRetry> {
    skipped_retries(run).find(|retry| retry.origin == request.request.origin)
}

impl SkippedRetry {
    /// The finding that this entry was skipped. `None` if the request or its second entry is older than the record.
    pub(crate) fn finding(&self, run: &Run<'_>) -> Option<Finding> {
        let SkippedRetry { origin, first, slot, .. } = *self;
        let (client, seq) = origin?;
        let logged = run.record.requests.find(client, seq)?;
        // The second copy is a retry only if the client had resent by then. Otherwise the network has duplicated it.
        let appended = run.record.last_slots.iter().find(|change| change.reaches(slot))?;
        let resent = logged.first_retry.is_some_and(|retry| retry.steps < run.step(appended.step).number);
        Some(Finding::RetrySkipped { client, command: logged.command(), first, slot, resent })
    }
}
