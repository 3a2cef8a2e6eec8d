//! Finds out how a node served a request without applying an entry: a get from its store, or a retry from a session.

use super::{cite, gaps};
use crate::kv::Command;
use crate::playground::why::{Account, Finding, LoggedRequest, Run};
use crate::protocol::Mechanism;
use crate::types::ClientId;

/// How a node last answered this get, if it did so without an entry in the log.
pub(crate) fn read_mechanism(run: &Run<'_>, read: &LoggedRequest) -> Option<Mechanism> {
    let line = run.record.events.iter().rev().find_map(|event| {
        // Each read from the store has one such line, in the same order.
        let mut reads = event.applied.iter().filter(|(_, applied)| !applied.in_log);
        let position = reads.position(|(_, applied)| applied.request.origin == Some((read.client, read.seq)))?;
        event.lines.iter().filter(|line| line.kind == "read-answered").nth(position)
    })?;
    Some(match line.word("how") {
        "local" => Mechanism::LocalRead,
        "lease" => Mechanism::Lease,
        "follower" => Mechanism::FollowerRead,
        _ => Mechanism::ReadIndex,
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

/// Whether a node answered a read by its lease in this event.
pub(crate) fn read_by_lease(run: &Run<'_>, index: usize) -> Option<Finding> {
    let event = run.event(index);
    let node = event.line("read-answered")?.line.who?;
    let mut reads = event.lines.iter().filter(|line| line.kind == "read-answered");
    reads.all(|line| line.word("how") == "lease").then_some(Finding::ReadByLease { node, at: event.at })
}

/// Tells if the node that answered a read in the event `index` had not applied the entry of a write yet.
pub(crate) fn tell_outdated_copy(
    run: &Run<'_>,
    account: &mut Account,
    index: usize,
    read: &LoggedRequest,
    write: &LoggedRequest,
) -> Option<()> {
    let (node, applied) = run.event(index).execution_of(read.request.origin)?;
    let slot = run.record.first_execution(write.request.origin)?.applied.slot;
    if applied.in_log || applied.slot >= slot || !run.has_votes() {
        return None;
    }

    let view = run.view_after(index, None)?;
    let card = view.card(node);
    let has_successor = view.nodes.iter().any(|other| other.is_leader() && other.epoch_number() > card.epoch_number());
    let replaced = card.is_leader() && has_successor;
    gaps::tell_gap(run, account, node, slot);
    account.tell(Finding::CopyOutdated { node, applied: applied.slot, slot, replaced });
    Some(())
}

// ---------------------------------------------------------------------------------------------------- retries

/// An entry that a node did not apply, because the entry `first` had the same request.
pub(crate) struct SkippedRetry {
    origin: Option<(ClientId, u64)>,
    pub first: u64,
    pub slot: u64,
    pub event: usize,
}

/// In the order in which nodes reached them.
pub(crate) fn skipped_retries(run: &Run<'_>) -> impl Iterator<Item = SkippedRetry> {
    run.record.events.iter().enumerate().flat_map(move |(index, event)| {
        let skipped = event.applied.iter().filter(|(_, applied)| applied.in_log && applied.outcome.is_none());
        skipped.filter_map(move |(_, applied)| {
            // A node can skip several entries in one step, for different reasons.
            let mut skips = event.lines.iter().filter(|line| line.kind == "entry-skipped");
            skips.find(|line| line.number("index") == applied.slot && line.word("why") == "duplicate")?;
            let origin = applied.request.origin;
            let first = run.record.first_execution(origin)?.applied.slot;
            Some(SkippedRetry { origin, first, slot: applied.slot, event: index })
        })
    })
}

pub(crate) fn skipped_retry_of(run: &Run<'_>, request: &LoggedRequest) -> Option<SkippedRetry> {
    skipped_retries(run).find(|retry| retry.origin == request.request.origin)
}

impl SkippedRetry {
    /// `None` if the request or its second entry is older than the record.
    pub(crate) fn finding(&self, run: &Run<'_>) -> Option<Finding> {
        let SkippedRetry { origin, first, slot, .. } = *self;
        let (client, seq) = origin?;
        let logged = run.record.requests.find(client, seq)?;
        // The network can also have made the second copy.
        let appended = run.record.last_slots.iter().find(|change| change.reaches(slot))?;
        let resent = logged.first_retry.is_some_and(|retry| retry.steps < run.event(appended.event).steps);
        Some(Finding::RetrySkipped { client, command: logged.command(), first, slot, resent })
    }
}
