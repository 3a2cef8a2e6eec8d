//! Records a failing run as a list of actions without times, and replays any part of this list in a fresh cluster.
//! Shrinking rests on both.
//!
//! A run under the schedule is hard to shrink: if you remove one fault, everything after it happens at other times. So
//! [`Replayer::record`] first turns the run into explicit actions, one [`Action`] for each step: this message arrives,
//! that timer runs out, this client sends a request. Times, latencies, losses and clocks are gone then, because no
//! protocol reads a clock, and a lost message is one that never arrives. If the violation itself depends on time (such
//! as a lease that a slow clock outlives), the recording keeps the schedule: it lists only what a person or a fault
//! did, with waits in between.
//!
//! An action names a message by its [origin](MessageOrigin) and not by its number on the link, so the name stays valid
//! if other actions are removed. [`Replayer::play`] skips actions whose message does not exist. It checks the invariant
//! after each step, and reports which actions were possible and how a script writes them.
//!
//! `search` decides which actions to remove.

mod action;
mod cluster;
mod recorder;
mod renumber;
mod replayer;

pub(crate) use action::{Action, MessageOrigin, NumberedAction, ReplayedAction};
pub(crate) use recorder::RecordMode;
pub(crate) use renumber::Renumber;
pub(crate) use replayer::{ReplayResult, TimedStep};

pub(crate) use {
    cluster::{ReplayedCluster, start},
    replayer::Replayer,
};
