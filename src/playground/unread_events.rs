//! Reads every event of a run once, however long ago it happened.
//!
//! The event log keeps only the latest events, so older ones come from a replay. A program that never reads events
//! therefore pays nothing for them.

use super::Playground;
use crate::playground::timeline::{LoggedEvent, RunState};
use crate::sim::Refused;

/// How far the events of a run have been read. The run must only move forward.
#[derive(Default)]
pub(crate) struct EventCursor {
    steps: u64,
    /// The number of the last event that was read.
    number: u64,
}

impl EventCursor {
    /// Passes the events since the last call to `visit`, in order. Make the first call before the first step, because
    /// no replay repeats the events of the start.
    pub(crate) fn read<E: From<Refused>>(
        &mut self,
        cluster: &Playground,
        visit: impl Fn(&[LoggedEvent]) -> Result<(), E>,
    ) -> Result<(), E> {
        let kept = cluster.logged_events(self.number);
        let latest = kept.last().map_or(self.number, |event| event.line.number);
        let is_complete = kept.len() as u64 == latest - self.number;
        if is_complete {
            visit(&kept)?;
        } else {
            let mut copy = cluster.timeline.branch_copy_at(cluster.current_branch(), self.steps)?;
            // One step can overflow the log, as when a restarted node applies all its entries.
            copy.record(|run| run.log_single_steps());
            while copy.present().steps() < cluster.steps() && copy.step()? {
                visit(&copy.present().events(self.number))?;
            }
        }
        *self = EventCursor { steps: cluster.steps(), number: latest };
        Ok(())
    }
}
