//! Explains which nodes have an entry, and why the others have not got it, or only slowly.

use super::{cite, faults, reach, timing};
use crate::playground::explain::{
    Account, Facts, Finding, Proposal, Run, SentMessage, Situation, StepIndex, first_fact, kind,
};
use crate::playground::view::DetailedView;
use crate::playground::view::lookup::holders_of;
use crate::protocol::view::{MessageKind, Slot};
use crate::protocol::{Mechanism, Point, Topic};
use crate::sim::LossReason;
use crate::types::{MessageId, NodeId, NodeSet, Time};

/// An AppendEntries that did not arrive.
pub(crate) struct LostCopy {
    pub receiver: NodeId,
    lost_in: StepIndex,
    why: LossReason,
}

/// The AppendEntries that a leader sent when it appended an entry, as far as they were dropped or lost at random.
pub(crate) fn lost_copies(run: &Run<'_>, proposal: Proposal) -> Vec<LostCopy> {
    let sending = run.step(proposal.step);
    let mut copies = Vec::new();
    for index in proposal.step..run.end() {
        for (id, why) in run.step(index).drops_and_random_losses() {
            let is_copy = sending.sent_message(id).is_some_and(|message| message.is(MessageKind::AppendEntries));
            if is_copy && let Some(receiver) = id.to.node() {
                copies.push(LostCopy { receiver, lost_in: index, why });
            }
        }
    }
    copies
}

/// Explains which of the AppendEntries for a new entry were dropped or lost, and returns the nodes that they were meant
/// for.
pub(crate) fn explain_lost_copies(run: &Run<'_>, account: &mut Account, proposal: Proposal, slot: u64) -> NodeSet {
    let copies = lost_copies(run, proposal);
    let nodes: NodeSet = copies.iter().map(|copy| copy.receiver).collect();
    let dropped = copies.iter().all(|copy| copy.why == LossReason::Manual);
    account.add(nodes.nonempty().map(|nodes| Finding::CopiesLost { leader: proposal.leader, slot, nodes, dropped }));
    account.cite(copies.iter().map(|copy| copy.lost_in));
    nodes
}

/// Explains why a leader did not get an entry to a majority before a step, if its links or its messages show why.
pub(crate) fn explain_failed_replication(run: &Run<'_>, account: &mut Account, entry: &Slot, before: StepIndex) {
    let Some(proposal) = run.record.proposal_of(entry) else { return };
    account.cite([proposal.step]);
    match reach::find_past_minority(run, proposal.leader, proposal.step..before) {
        Some(minority) => account.add(Finding::ReachesMinority(minority)),
        None => _ = explain_lost_copies(run, account, proposal, entry.index),
    }
}

/// The nodes that have an entry, if they are too few for a quorum of `node`. `at` is the time of the view, unless that
/// is the present.
fn find_too_few_holders(view: &DetailedView, node: NodeId, entry: &Slot, at: Option<Time>) -> Option<Finding> {
    let holders = holders_of(view, entry);
    Some(Finding::HeldByMinority { slot: entry.index, holders, quorum: view.unmet_quorum(node, holders)?, at })
}

/// The nodes that had an entry in a view of the past, and whether that was a quorum of `node`.
pub(crate) fn describe_past_holders(view: &DetailedView, node: NodeId, entry: &Slot) -> Finding {
    let majority =
        Finding::HeldByMajority { slot: entry.index, holders: holders_of(view, entry), term: entry.epoch.number };
    find_too_few_holders(view, node, entry, Some(view.now)).unwrap_or(majority)
}

/// One finding for each node whose disk was wiped or restored after it had stored this slot, and before the step `end`.
pub(crate) fn find_lost_replicas(run: &Run<'_>, slot: u64, end: StepIndex) -> Vec<Finding> {
    let loss_of = |node: NodeId| {
        let stored = run.record.last_slots.iter().find(|change| change.node == node && change.reaches(slot))?;
        let since_stored = run.record.steps.get(stored.step..end)?;
        let lost = since_stored.iter().find(|step| step.loses_disk() && step.participants.contains(&node.into()))?;
        Some(Finding::DataLost { node, at: lost.at, wiped: lost.has(kind!(DiskWiped)) })
    };
    run.all_nodes().iter().filter_map(loss_of).collect()
}

/// The finding that the latest Raft leader has appended nothing in its own term.
pub(crate) fn find_missing_own_entry(run: &Run<'_>) -> Option<Finding> {
    let win = run.election_of(run.latest_leader()?.id)?;
    let has_appended = run.record.last_slots.iter().any(|change| change.node == win.node && change.step >= win.step);
    (run.elects_by_votes() && !has_appended).then_some(Finding::NoOwnEntry { node: win.node, term: win.epoch })
}

/// Explains what keeps the entry that a node has in a slot from being committed. It says how many replicas are missing,
/// and then gives the first reason that applies: an old term, no majority, lost messages, or slow disks and links.
pub(crate) fn explain_commit_wait(run: &Run<'_>, facts: &Facts, account: &mut Account, node: NodeId, slot: u64) {
    let view = run.source.with_details(run.source.view(Some(slot)));
    let entry = if run.elects_by_votes() { view.card(node).slot(slot) } else { None };

    let too_few_holders = entry.and_then(|entry| find_too_few_holders(&view, node, entry, None));
    let lacks_replicas = too_few_holders.is_some();
    let missing_replicas = too_few_holders.or_else(|| {
        let claims = run.source.claims(Topic::Uncommitted(slot, Some(node)));
        Facts::from(claims).first_statement(&[Point::CopiesMissing, Point::AcceptsMissing])
    });
    // The sentence about missing replicas includes the rule for commits.
    let needs_rule = missing_replicas.is_none();
    account.add(missing_replicas);

    if facts.awaits_own_term_entry() {
        account.add(facts.statement(Point::EarlierTerm));
        return account.add(find_missing_own_entry(run));
    }
    if let Some(minority) = reach::find_leader_minority(&view, node) {
        return reach::explain_lack_of_majority(run, facts, account, minority);
    }
    if lacks_replicas && let Some(proposal) = entry.and_then(|entry| run.record.proposal_of(entry)) {
        let has_lost_copies = !explain_lost_copies(run, account, proposal, slot).is_empty();
        if has_lost_copies && view.card(node).is_leader() {
            return cite::add_rule(run, account, Mechanism::Resend);
        }
    }

    // The first sentence about a stalled leader names the disks already.
    if !matches!(account.situation, Situation::Stalled { .. }) {
        account.add(first_fact!(facts, Writing(_)));
    }
    account.add(facts.first_obstacle());
    account.add(first_fact!(facts, InFlight { .. }, MessageLost { .. }));
    if needs_rule {
        // A majority has the entry, but the next leader will have a later term.
        let awaits_leader = entry.is_some() && run.lacks_leader();
        cite::add_rule(run, account, if awaits_leader { Mechanism::OwnEpoch } else { Mechanism::Commit });
    }
}

// ---------------------------------------------------------------------------------------------------- slow commits

/// A leader has taken unusually long to commit its own entry.
#[derive(Clone, Copy)]
pub(crate) struct SlowCommit {
    proposal: Proposal,
    slot: u64,
    /// The follower whose reply made the leader commit.
    pub follower: NodeId,
    step: StepIndex,
}

impl SlowCommit {
    /// `None` unless its leader was slow to commit this proposal, and a follower's reply decided that.
    pub(crate) fn of(run: &Run<'_>, proposal: Proposal, slot: u64) -> Option<SlowCommit> {
        // After a violation, a second leader of the same term can have committed an equal entry.
        let step = run.record.commit_of(slot).filter(|commit| commit.node == proposal.leader)?.step;
        let follower = run.step(step).sender()?;
        let took = run.record.time_between(proposal.step, step);
        timing::is_slow(took).then_some(SlowCommit { proposal, slot, follower, step })
    }

    /// The first message between the leader and that follower that was dropped or lost at random, with the step of
    /// its loss.
    pub(crate) fn first_loss(self, run: &Run<'_>) -> Option<(StepIndex, MessageId)> {
        let pair = [self.proposal.leader.into(), self.follower.into()];
        let is_between_them = |id: &MessageId| pair.contains(&id.from) && pair.contains(&id.to);
        (self.proposal.step..self.step).find_map(|index| {
            let mut lost = run.step(index).drops_and_random_losses().map(|(id, _)| id);
            Some((index, lost.find(is_between_them)?))
        })
    }
}

/// Explains what a leader had to wait for until it could commit: its own disk, a lost message, a repair, or the disk
/// and the links of the deciding follower. `None` if the record does not show it.
pub(crate) fn explain_slow_commit(run: &Run<'_>, account: &mut Account, commit: SlowCommit) -> Option<()> {
    let SlowCommit { proposal, slot, follower, step: committed } = commit;
    let record = run.record;
    let leader = proposal.leader;
    let sent = explain_write_before_sending(run, account, proposal, slot).unwrap_or(proposal.step);
    // The leader's own write may account for the whole delay.
    if !timing::is_slow(record.time_between(sent, committed)) {
        return Some(());
    }

    if let Some((index, id)) = commit.first_loss(run) {
        let is_explained = explain_lost_copies(run, account, proposal, slot).contains(follower);
        if !is_explained {
            account.add_and_cite(index, faults::describe_lost_message(run, id, index));
        }
        cite::add_rule(run, account, Mechanism::Resend);
    }
    reach::explain_regained_majority(run, account, leader, proposal.step..committed);

    let stored = record.arrival_of_slot_before(follower, slot, committed)?;
    let at = run.step(committed).at;
    account.add(Finding::DecidingReply { leader, node: follower, slot, stored: run.step(stored).at, at });
    account.cite([committed, stored]);

    let replied = record.sending_step(committed)?;
    let was_writing = run.view_before(replied)?.card(follower).is_writing();
    if was_writing && timing::is_slow(record.time_between(stored, replied)) {
        cite::add_rule(run, account, Mechanism::WriteBeforeReply);
    }
    // A write to disk breaks the chain of messages, so each half needs its own search.
    account.add_all(timing::find_slow_messages(run, proposal.step..stored));
    account.add_all(timing::find_slow_messages(run, proposal.step..committed));
    Some(())
}

/// If a leader sent an entry only after a long write to its own disk, explains that, and returns the step in which it
/// sent it.
fn explain_write_before_sending(
    run: &Run<'_>,
    account: &mut Account,
    proposal: Proposal,
    slot: u64,
) -> Option<StepIndex> {
    let Proposal { leader, step } = proposal;
    let is_append = |message: &SentMessage| message.id.from == leader.into() && message.is(MessageKind::AppendEntries);
    let sent = (step..run.end()).find(|index| run.step(*index).sent.iter().any(is_append))?;
    let waited = run.record.time_between(step, sent);
    if !timing::is_slow(waited) || !run.view_before(sent)?.card(leader).is_writing() {
        return None;
    }
    account.add_and_cite(step, Finding::SentAfterWrite { leader, slot, waited, at: run.step(sent).at });
    Some(sent)
}
