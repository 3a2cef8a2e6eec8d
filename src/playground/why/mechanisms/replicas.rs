//! Tells which nodes have an entry, and why the others have not got it, or only slowly.

use super::{cite, faults, reach, timing};
use crate::playground::view::DetailedView;
use crate::playground::view::lookup::holders_of;
use crate::playground::why::{Account, Facts, Finding, Proposal, Run, Situation, find};
use crate::protocol::view::Slot;
use crate::protocol::{Mechanism, Point, Topic};
use crate::sim::LossReason;
use crate::types::{MessageId, NodeId, NodeSet, Time};

/// The messages that a leader sent when it appended an entry, as far as they were dropped or lost at random: each with
/// its receiver and the event of its loss.
pub(crate) fn lost_copies(run: &Run<'_>, proposal: Proposal) -> Vec<(NodeId, usize, LossReason)> {
    let sent = &run.event(proposal.event).sent;
    let mut copies = Vec::new();
    for index in proposal.event..run.end() {
        let losses = run.event(index).chance_losses().filter(|(id, _)| sent.contains(&(*id, "AppendEntries")));
        copies.extend(losses.filter_map(|(id, why)| Some((id.to.node()?, index, why))));
    }
    copies
}

/// Returns the nodes whose copies were lost.
pub(crate) fn tell_lost_copies(run: &Run<'_>, account: &mut Account, proposal: Proposal, slot: u64) -> NodeSet {
    let copies = lost_copies(run, proposal);
    let nodes: NodeSet = copies.iter().map(|(receiver, ..)| *receiver).collect();
    let dropped = copies.iter().all(|(.., why)| *why == LossReason::Manual);
    account.tell(nodes.nonempty().map(|nodes| Finding::CopiesLost { leader: proposal.leader, slot, nodes, dropped }));
    account.cite(copies.iter().map(|(_, event, _)| *event));
    nodes
}

/// Tells why a leader did not get an entry to a majority before an event, if its links or its messages show why.
pub(crate) fn tell_failed_replication(run: &Run<'_>, account: &mut Account, entry: &Slot, before: usize) {
    let Some(proposal) = run.record.proposal_of(entry) else { return };
    account.cite([proposal.event]);
    match reach::past_minority(run, proposal.leader, proposal.event..before) {
        Some(minority) => account.tell(Finding::ReachesMinority(minority)),
        None => _ = tell_lost_copies(run, account, proposal, entry.index),
    }
}

/// The nodes that have an entry, if they are too few for a quorum of `node`. `at` is the time of the view, unless that
/// is the present.
fn held_by_minority(view: &DetailedView, node: NodeId, entry: &Slot, at: Option<Time>) -> Option<Finding> {
    let holders = holders_of(view, entry);
    Some(Finding::HeldByMinority { slot: entry.index, holders, quorum: view.unmet_quorum(node, holders)?, at })
}

/// The nodes that had an entry in a view of the past, and whether that was a quorum of `node`.
pub(crate) fn past_holders(view: &DetailedView, node: NodeId, entry: &Slot) -> Finding {
    let majority =
        Finding::HeldByMajority { slot: entry.index, holders: holders_of(view, entry), term: entry.epoch.number };
    held_by_minority(view, node, entry, Some(view.now)).unwrap_or(majority)
}

/// The first loss of each disk after it had got an entry in this slot, and before the event `end`.
pub(crate) fn lost_replicas(run: &Run<'_>, slot: u64, end: usize) -> Vec<Finding> {
    let loss_of = |node: NodeId| {
        let stored = run.record.last_slots.iter().find(|change| change.node == node && change.reaches(slot))?;
        let since_stored = run.record.events.get(stored.event..end)?;
        let lost = since_stored.iter().find(|event| event.loses_disk() && event.who.contains(&node.into()))?;
        Some(Finding::DataLost { node, at: lost.at, wiped: lost.has("disk-wiped") })
    };
    run.all_nodes().iter().filter_map(loss_of).collect()
}

/// Whether the leader has appended nothing in its own term.
pub(crate) fn no_own_entry(run: &Run<'_>) -> Option<Finding> {
    let won = run.election_of(run.latest_leader()?.id)?;
    let has_appended = run.record.last_slots.iter().any(|it| it.node == won.node && it.event >= won.event);
    (run.has_votes() && !has_appended).then_some(Finding::NoOwnEntry { node: won.node, term: won.epoch })
}

/// Tells what keeps the entry that a node has in a slot from being committed.
pub(crate) fn tell_commit_wait(run: &Run<'_>, facts: &Facts, account: &mut Account, node: NodeId, slot: u64) {
    let view = run.source.with_details(run.source.view(Some(slot)));
    let entry = if run.has_votes() { view.card(node).slot(slot) } else { None };

    let too_few_holders = entry.and_then(|entry| held_by_minority(&view, node, entry, None));
    let lacks_replicas = too_few_holders.is_some();
    let shortfall = too_few_holders.or_else(|| {
        let claims = run.source.claims(Topic::Uncommitted(slot, Some(node)));
        Facts::from(claims).stated(&[Point::CopiesMissing, Point::AcceptsMissing])
    });
    // A shortfall includes the rule.
    let needs_rule = shortfall.is_none();
    account.tell(shortfall);

    if facts.lack_own_entry() {
        account.tell(facts.stated(&[Point::EarlierTerm]));
        return account.tell(no_own_entry(run));
    }
    if let Some(minority) = reach::minority_as_leader(&view, node) {
        return reach::tell_lack_of_majority(run, facts, account, minority);
    }
    if lacks_replicas && let Some(proposal) = entry.and_then(|entry| run.record.proposal_of(entry)) {
        let has_lost_copies = !tell_lost_copies(run, account, proposal, slot).is_empty();
        if has_lost_copies && view.card(node).is_leader() {
            return cite::tell_rule(run, account, &[Mechanism::Resend]);
        }
    }

    // The first sentence about a stalled leader names the disks already.
    if !matches!(account.situation, Situation::Stalled { .. }) {
        account.tell(find!(facts, Writing(_)));
    }
    account.tell(facts.obstacle());
    account.tell(find!(facts, InFlight { .. }, MessageLost { .. }));
    if needs_rule {
        // A majority has the entry, but the next leader will have a later term.
        let awaits_leader = entry.is_some() && run.lacks_leader();
        cite::tell_rule(run, account, &[if awaits_leader { Mechanism::OwnEpoch } else { Mechanism::Commit }]);
    }
}

// ---------------------------------------------------------------------------------------------------- slow commits

/// A leader has taken unusually long to commit its own entry.
#[derive(Clone, Copy)]
pub(crate) struct SlowCommit {
    proposal: Proposal,
    slot: u64,
    /// The follower whose reply made the leader commit.
    follower: NodeId,
    event: usize,
}

impl SlowCommit {
    pub(crate) fn of(run: &Run<'_>, proposal: Proposal, slot: u64) -> Option<SlowCommit> {
        let event = run.record.commit_event(slot)?;
        let follower = run.event(event).sender()?;
        let took = run.record.time_between(proposal.event, event);
        timing::is_slow(took).then_some(SlowCommit { proposal, slot, follower, event })
    }

    /// The first message between the leader and that follower that was dropped or lost at random, with the event of
    /// its loss.
    pub(crate) fn first_loss(self, run: &Run<'_>) -> Option<(usize, MessageId)> {
        let ends = [self.proposal.leader.into(), self.follower.into()];
        (self.proposal.event..self.event).find_map(|index| {
            let (id, _) =
                run.event(index).chance_losses().find(|(id, _)| ends.contains(&id.from) && ends.contains(&id.to))?;
            Some((index, id))
        })
    }
}

/// Tells what the leader had to wait for. `None` if the record does not show it.
pub(crate) fn tell_slow_commit(run: &Run<'_>, account: &mut Account, commit: SlowCommit) -> Option<()> {
    let SlowCommit { proposal, slot, follower, event: committed } = commit;
    let record = run.record;
    let leader = proposal.leader;
    let sent = tell_write_before_sending(run, account, proposal, slot).unwrap_or(proposal.event);
    if !timing::is_slow(record.time_between(sent, committed)) {
        return Some(());
    }

    if let Some((index, id)) = commit.first_loss(run) {
        let is_told = tell_lost_copies(run, account, proposal, slot).contains(follower);
        if !is_told {
            account.tell_of(index, faults::message_lost(run, id, index));
        }
        cite::tell_rule(run, account, &[Mechanism::Resend]);
    }
    reach::tell_regained_majority(run, account, leader, proposal.event..committed);

    let stored = record.last_arrival(follower, slot, committed)?;
    let at = run.event(committed).at;
    account.tell(Finding::DecidingReply { leader, node: follower, slot, stored: run.event(stored).at, at });
    account.cite([committed, stored]);

    let replied = record.sender_of(committed)?;
    let was_writing = run.view_before(replied, None)?.card(follower).unflushed > 0;
    if was_writing && timing::is_slow(record.time_between(stored, replied)) {
        cite::tell_rule(run, account, &[Mechanism::WriteBeforeReply]);
    }
    // A write to disk breaks the chain of messages, so each half needs its own search.
    account.tell_all(timing::slow_messages(run, proposal.event..stored));
    account.tell_all(timing::slow_messages(run, proposal.event..committed));
    Some(())
}

/// Tells if a leader sent an entry only after a long write. Returns the event in which it did.
fn tell_write_before_sending(run: &Run<'_>, account: &mut Account, proposal: Proposal, slot: u64) -> Option<usize> {
    let Proposal { leader, event } = proposal;
    let is_append = |(id, kind): &(MessageId, &str)| id.from == leader.into() && *kind == "AppendEntries";
    let sent = (event..run.end()).find(|index| run.event(*index).sent.iter().any(is_append))?;
    let waited = run.record.time_between(event, sent);
    if !timing::is_slow(waited) || run.view_before(sent, None)?.card(leader).unflushed == 0 {
        return None;
    }
    account.tell_of(event, Finding::SentAfterWrite { leader, slot, waited, at: run.event(sent).at });
    Some(sent)
}
