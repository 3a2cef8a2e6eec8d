//! Follows a copy step by step until it is clear whether it reaches its goal.

mod lag;
mod leader;
mod request;
mod state;

use super::cluster::ExperimentCluster;
use super::goal::{Goal, Success, TrialOutcome};
use crate::playground::explain::subject::EntryName;
use crate::sim::Step;
use crate::types::{Span, Time};
use lag::LagWatch;
use leader::LeaderWatch;
use request::RequestWatch;
use state::StateWatch;

#[derive(Clone)]
pub(super) enum Watch {
    Leader(LeaderWatch),
    Lag(LagWatch),
    State(StateWatch),
    Commit { entry: EntryName, deadline: Time },
    Request(RequestWatch),
    Safety { deadline: Time },
}

impl Watch {
    pub(super) fn new(goal: Goal, deadline: Time, start: &dyn ExperimentCluster) -> Watch {
        match goal {
            Goal::Leadership(goal) => Watch::Leader(LeaderWatch::new(goal, deadline, start)),
            Goal::CatchesUp { node, slot, since } => Watch::Lag(LagWatch::new(node, slot, since..deadline, start)),
            Goal::Holds { state, since } => Watch::State(StateWatch::new(state, since..deadline)),
            Goal::Commits(entry) => Watch::Commit { entry, deadline },
            Goal::Request { request, demand } => Watch::Request(RequestWatch::new(request, demand, deadline, start)),
            Goal::Safe => Watch::Safety { deadline },
        }
    }

    /// When the copy is judged if nothing decides before. It moves while a good state has yet to last.
    pub(super) fn limit(&self) -> Time {
        match self {
            Watch::Leader(watch) => watch.limit,
            Watch::Lag(watch) => watch.limit(),
            Watch::Request(watch) => watch.deadline,
            Watch::State(watch) => watch.limit(),
            Watch::Commit { deadline, .. } | Watch::Safety { deadline } => *deadline,
        }
    }

    /// Call it when the rest of the plan is delayed, which would also delay a violation.
    pub(super) fn postpone(&mut self, delay: Span) {
        if let Watch::Safety { deadline } = self {
            *deadline = *deadline + delay;
        }
    }

    /// Call it when the copy has taken a step of the plan, before [`Watch::observe`].
    pub(super) fn note_planned(&mut self, before: u64, step: &Step, copy: &dyn ExperimentCluster) {
        match self {
            Watch::Leader(watch) => watch.note_planned(step, copy.now()),
            Watch::Request(watch) => watch.note_planned(before, copy),
            Watch::Lag(_) | Watch::State(_) | Watch::Commit { .. } | Watch::Safety { .. } => {}
        }
    }

    /// Call it after every step. Returns `None` while the outcome is open.
    pub(super) fn observe(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        match self {
            Watch::Leader(watch) => watch.observe(copy),
            Watch::Lag(watch) => watch.observe(copy),
            Watch::State(watch) => watch.observe(copy),
            Watch::Commit { entry, .. } => judge_commit(entry, copy),
            Watch::Request(watch) => watch.observe(copy),
            Watch::Safety { .. } => copy.is_broken().then_some(TrialOutcome::Bad),
        }
    }

    /// Call it when the copy has come to [`Watch::limit`]. Returns `None` if that has moved.
    pub(super) fn reach_limit(&mut self, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
        match self {
            Watch::Leader(watch) => watch.reach_limit(copy),
            Watch::Lag(watch) => Some(watch.reach_limit(copy)),
            Watch::State(watch) => Some(watch.reach_limit(copy)),
            Watch::Commit { .. } | Watch::Request(_) => Some(TrialOutcome::Bad),
            Watch::Safety { .. } => Some(TrialOutcome::Good(Success::Unbroken)),
        }
    }
}

/// Good once the awaited entry is committed, bad once one of a later epoch has taken its place, and `None` until then.
/// In a replay, other requests can overtake that of the entry, so `awaited` moves on to the next slot whenever another
/// entry is committed in its own.
fn judge_commit(awaited: &mut EntryName, copy: &dyn ExperimentCluster) -> Option<TrialOutcome> {
    loop {
        let node = copy.nodes().find(|id| copy.machine(*id).committed >= awaited.slot)?;
        match copy.entry_in(node, awaited.slot) {
            Some(entry) if entry == *awaited => {
                return Some(TrialOutcome::Good(Success::Committed { slot: entry.slot, at: copy.now() }));
            }
            Some(entry) if entry.epoch <= awaited.epoch => awaited.slot += 1,
            _ => return Some(TrialOutcome::Bad),
        }
    }
}
