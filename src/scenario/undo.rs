//! The web app's Undo. Unlike the timeline's, it takes back a whole action.

use super::undo_groups::start_of_last_action;
use crate::scenario::Run;
use crate::sim::Refused;

impl Run {
    /// Undoes a person's last action.
    pub(crate) fn undo_action(&mut self) -> Result<(), Refused> {
        match start_of_last_action(self.cluster.steps_by_hand()).cloned() {
            Some(first) => self.cluster.undo_from(&first),
            None => Err(Refused("there is nothing to undo before this moment".to_string())),
        }
    }
}
