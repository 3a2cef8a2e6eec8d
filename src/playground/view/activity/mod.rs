//! What is under way in a cluster: the slots that messages carry, the logs that leaders repair, and reads.
//!
//! No node remembers that a follower has rejected entries, or that it has answered a read. Adding that to a node would
//! multiply the states of the model checker, so the [`ObservedRun`] keeps track of both, also in its snapshots.

#[cfg(all(test, feature = "room"))]
mod tests;

use serde::Serialize;

use crate::playground::timeline::{LogRepair, ObservedRun, StoreRead};
use crate::playground::view::MessageCard;
use crate::protocol::Protocol;
use crate::protocol::view::{DescribeMessage, SlotRun};
use crate::types::MessageId;

/// What the stage gets in addition to the fields of a view.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ClusterActivity {
    /// One for each message of the view that replicates slots with known epochs.
    pub(crate) carried_slots: Vec<CarriedSlots>,
    /// The followers that have rejected a leader's slots and have not caught up yet.
    pub(crate) repairs: Vec<LogRepair>,
    /// One for each client whose running or last request is a get that a node has answered.
    pub(crate) reads: Vec<StoreRead>,
}

/// The slots in a message.
#[derive(Clone, PartialEq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct CarriedSlots {
    pub(crate) message: MessageId,
    /// In the order of the log; never empty.
    pub(crate) runs: Vec<SlotRun>,
}

impl CarriedSlots {
    pub(crate) fn new(message: MessageId, runs: Vec<SlotRun>) -> Option<CarriedSlots> {
        (!runs.is_empty()).then_some(CarriedSlots { message, runs })
    }
}

impl ClusterActivity {
    /// `shown` are some or all messages of the present view, in its order.
    pub(crate) fn of<P: Protocol>(run: &ObservedRun<P>, shown: &[MessageCard]) -> ClusterActivity {
        ClusterActivity {
            carried_slots: carried_slots(run, shown),
            repairs: run.repairs().current(),
            reads: run.reads().current(run.cluster()),
        }
    }
}

fn carried_slots<P: Protocol>(run: &ObservedRun<P>, shown: &[MessageCard]) -> Vec<CarriedSlots> {
    // Thousands of messages can be pending. They are in the same order as the cards, so one pass finds them all.
    let mut pending = run.cluster().pending_messages();
    let mut carried = Vec::new();
    for card in shown {
        let runs = if card.lost.is_some() {
            run.lost_slot_runs(card.id)
        } else {
            pending.find(|flight| flight.id == card.id).map_or_else(Vec::new, |flight| flight.payload.slot_runs())
        };
        carried.extend(CarriedSlots::new(card.id, runs));
    }
    carried
}
