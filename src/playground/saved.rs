//! Saves and restores all branches of a [`Playground`]; see [`super::timeline::saved`].

use super::Playground;
use super::any_run::AnyRun;
use super::timeline::saved::{Restoration, SavedTimeline};
use crate::sim::{Refused, Step};

/// The replay of a saved timeline, for any protocol.
pub(crate) struct Replay(Restoration<Box<dyn AnyRun>>);

impl Replay {
    pub(crate) fn new(saved: SavedTimeline) -> Replay {
        Replay(Restoration::new(saved))
    }

    /// Whether a branch has ended early, because this release runs differently from the one that saved it.
    pub(crate) fn differs(&self) -> bool {
        self.0.differs
    }
}

impl Playground {
    pub(crate) fn save(&self) -> SavedTimeline {
        self.timeline.save()
    }

    /// Replays at most `max_events` events on a cluster that was new before the first call. Returns whether it is the
    /// saved one now.
    pub(crate) fn restore(&mut self, replay: &mut Replay, max_events: u32) -> Result<bool, Refused> {
        let timers = self.present().timers();
        let parse = |text: &str| Step::parse(text, &timers).ok();
        for _ in 0..max_events {
            if replay.0.advance(&mut self.timeline, &parse)? {
                return Ok(true);
            }
        }
        Ok(false)
    }

    /// Makes the steps of these lines a person's, for a script from which the lines are removed. They must be in order.
    pub(crate) fn remove_lines(&mut self, lines: &[usize]) {
        self.timeline.remove_lines(lines);
    }
}
