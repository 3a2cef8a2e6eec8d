//! Finds the steps of the user that have removed a leader.
//!
//! The record shows that such a step is a cause, but an experiment may not: in a replay without the other causes, it can
//! hit a follower, or a leader that is already useless.

use super::Tenure;
use super::silence::Silence;
use crate::playground::why::answer::Explainer;
use crate::playground::why::event::{FaultyLink, LinkFault};
use crate::playground::why::record::Attempt;

impl Explainer<'_> {
    /// The crash that has ended a tenure.
    pub(super) fn crash_in(&self, tenure: &Tenure) -> Option<usize> {
        self.end_of(tenure).filter(|end| self.record.events[*end].stops_a_node)
    }

    /// The command to hand over the leadership, if it has set off the election that was `won`.
    pub(super) fn transfer_behind(&self, won: &Attempt) -> Option<usize> {
        let events = &self.record.events;
        let start = self.start_of(won).filter(|start| events[start.event].is_election_for("transfer"))?;
        let mut earlier = self.tenure_before(won)?.events.start..start.event;
        earlier.rfind(|index| events[*index].has("transfer-started")).filter(|index| events[*index].is_intervention)
    }

    /// The forced election, the pause or the cut with which the replacement of a running leader began.
    pub(super) fn disturbance_behind(&self, won: &Attempt) -> Option<usize> {
        let tenure = self.tenure_before(won)?;
        let leader = tenure.leader;
        let (node, trigger) = self.first_trigger(won)?;
        if self.end_of(&tenure).is_some_and(|end| end < trigger) || trigger < tenure.events.start {
            return None;
        }
        if self.record.events[trigger].is_intervention {
            return Some(trigger);
        }
        match self.silence_before(leader, node, tenure.events.start..trigger)? {
            Silence::Paused => self.record.last_event_of(leader.into(), trigger, |event| event.stops_a_node),
            Silence::CutOff(_) => {
                let link = FaultyLink { from: leader.into(), to: node.into(), fault: LinkFault::Cut };
                self.record.last_link_fault(link, trigger)
            }
            _ => None,
        }
    }
}
