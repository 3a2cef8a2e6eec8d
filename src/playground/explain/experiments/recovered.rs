//! Finds the faults that a cluster had recovered from before a wrong result came about.
//!
//! The cause of a wrong result can lie dormant through any number of elections, so the replays go far back. There, any
//! earlier outage would pass for a cause, because it has decided which node leads.

use super::designer::Designer;
use super::faults::{Fault, FaultClass, Normal};
use crate::playground::explain::subject::Situation;
use crate::playground::view::{DetailedView, NodeCard};
use crate::protocol::AdminCommand;
use crate::sim::Step;

/// Each look at a past moment takes a replay.
const MAX_LOOKS: usize = 12;

impl Designer<'_> {
    /// Removes the outages and forced elections that were over at the last moment when all nodes were in sync.
    pub(super) fn drop_recovered_faults(&self, faults: &mut Vec<Fault>, normal: &Normal<'_>) {
        let Some(steps) = self.last_moment_in_sync() else { return };
        let Some(cluster) = (self.original.after_steps)(steps) else { return };
        let in_force = normal.in_force(&*cluster, self.original.steps_before(&*cluster));
        let was_over = |fault: &Fault| fault.when.is_some_and(|when| when.steps <= steps) && !fault.is_among(&in_force);
        faults.retain(|fault| !(is_transient(fault) && was_over(fault)));
    }

    /// The step number of the last moment at which all nodes were in sync, between the first change of leader and the
    /// request or violation that went wrong. `None` if none is found, or if the problem is not a wrong result.
    fn last_moment_in_sync(&self) -> Option<u64> {
        let record = self.run.record;
        let end_steps = match self.situation {
            Situation::Violation => self.began.steps,
            Situation::Failed(request)
            | Situation::LostWrite(request)
            | Situation::StaleRead { write: request, .. } => {
                record.requests.find(request.client, request.seq)?.sent.steps
            }
            _ => return None,
        };
        let end = record.index_of_step(end_steps)?;
        let takeover = record.election_events.iter().find(|attempt| attempt.predecessor.is_some())?.step;

        // A cluster is most likely to be at rest just before someone disturbs it again.
        let is_disturbance = |index: &usize| *index == end || record.steps[*index].is_intervention;
        let mut disturbances = (takeover + 1..=end).rev().filter(is_disturbance).take(MAX_LOOKS);
        let was_in_sync_before = |index: &usize| self.run.view_before(*index).is_some_and(|view| is_in_sync(&view));
        let disturbance = disturbances.find(was_in_sync_before)?;
        Some(record.steps[disturbance].number - 1)
    }
}

/// Whether the fault changes nothing for good but the leader and its epoch.
fn is_transient(fault: &Fault) -> bool {
    let forces_election = matches!(
        fault.step,
        Step::Timeout(..) | Step::AdminCommand(_, AdminCommand::Campaign | AdminCommand::Transfer(_))
    );
    fault.class == FaultClass::Failure || forces_election
}

/// Whether all nodes run and follow one leader, their logs end like its log, and no client is retrying.
fn is_in_sync(view: &DetailedView) -> bool {
    let Some(leader) = view.nodes.iter().find(|card| card.is_leader()) else { return false };
    let last_epoch = |card: &NodeCard| card.node.slots.last().map(|entry| entry.epoch.number);
    let is_up_to_date = |card: &NodeCard| {
        let has_entry_of_leader = last_epoch(card) == Some(leader.epoch_number());
        let has_same_end = card.node.last_slot == leader.node.last_slot && last_epoch(card) == last_epoch(leader);
        has_entry_of_leader || has_same_end
    };
    let follows = |card: &NodeCard| card.id == leader.id || card.node.leader == Some(leader.id);
    let is_retrying = view.clients.iter().any(|client| client.running.as_ref().is_some_and(|it| it.attempts > 1));
    !is_retrying && view.nodes.iter().all(|card| card.up && !card.paused && follows(card) && is_up_to_date(card))
}
