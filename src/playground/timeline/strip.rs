//! Data for the timeline strip: which epoch was the highest at which time, and where the key events are.

use serde::Serialize;

use crate::playground::timeline::{RunState, Timeline};
use crate::protocol::view::{Epoch, Landmark};
use crate::types::Time;

/// A branch as a strip.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Strip {
    /// The end of the branch so far.
    pub end: Time,
    /// The epochs in order. There is none before the first election.
    pub epochs: Vec<EpochSpan>,
    /// The key events in order.
    pub key_events: Vec<KeyEventGroup>,
}

/// The time during which one epoch was the highest in the cluster. It ends where the next one starts.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct EpochSpan {
    /// The start.
    pub at: Time,
    /// The epoch.
    pub epoch: Epoch,
}

/// Key events of one kind that are too close together to be drawn apart.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct KeyEventGroup {
    /// The time of the first one.
    pub at: Time,
    /// How many steps the run had had just after the first one.
    pub steps: u64,
    /// The kind.
    pub kind: Landmark,
    /// How many there are.
    pub count: u64,
}

impl<M: RunState> Timeline<M> {
    /// The current branch as a strip that is divided into `places` of equal length. Each place has at most one group of
    /// each kind.
    pub(crate) fn strip(&self, places: u32) -> Strip {
        let branch = self.branch();
        let width = (branch.end.at.0 / u64::from(places.max(1))).max(1);
        let mut key_events: Vec<KeyEventGroup> = Vec::new();
        for event in branch.key_events.iter() {
            // A place has few groups, so the matching one is near the end.
            let same_place = key_events.iter_mut().rev().take_while(|group| group.at.0 / width == event.at.0 / width);
            match same_place.into_iter().find(|group| group.kind == event.kind) {
                Some(group) => group.count += 1,
                None => key_events.push(KeyEventGroup { at: event.at, steps: event.steps, kind: event.kind, count: 1 }),
            }
        }
        let epochs = branch.epochs.iter().map(|start| EpochSpan { at: start.position.at, epoch: start.epoch.clone() });
        Strip { end: branch.end.at, epochs: epochs.collect(), key_events }
    }
}
