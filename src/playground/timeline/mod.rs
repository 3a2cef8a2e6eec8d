//! Time travel: a run that goes back and forth in time and has branches.
//!
//! The simulation is deterministic, so the setup and the *recorded steps* describe a run completely. Recorded steps are
//! those that a person or a script applied, each with its moment. [`Playground::script`](super::Playground::script)
//! returns them; they are also a bug report that anybody can replay.
//!
//! A `Timeline` keeps a snapshot of the run every few thousand steps. To seek a moment it restores the last snapshot
//! before it and replays the steps from there. A step that is applied in the past starts a new branch; the original
//! branch stays as it is.
//!
//! Undo starts a branch in the same way. The steps of the schedule are never stored, since a replay repeats them,
//! and snapshots share the parts of logs that are equal. A seek can proceed in slices, so that the page stays
//! responsive and can cancel it.

mod branch;
mod epoch_colors;
mod event_data;
mod event_log;
mod given_logs;
mod interruption;
mod moment;
pub(crate) mod observed_run;
pub(crate) mod present;
mod reads;
mod repairs;
#[cfg(target_arch = "wasm32")]
pub(crate) mod saved;
pub(crate) mod strip;
mod travel;
mod tree;

pub(crate) use branch::RoleStep;
pub(crate) use epoch_colors::EpochColor;
pub(crate) use event_data::{ElectionReason, EventData, ReactionData, RefusalReason, SkipReason};
// Only `story` needs these.
pub(crate) use crate::check::RequestRow;
pub(crate) use branch::PlayedLine;
pub use branch::RecordedStep;
#[cfg(any(feature = "room", target_arch = "wasm32"))]
pub(crate) use event_data::{MismatchReason, TimerName};
pub use event_log::{EventLine, LoggedEvent};
pub(crate) use given_logs::GivenLogs;
pub use moment::Moment;
pub(crate) use observed_run::{ObservedRun, RunState};
pub(crate) use present::Future;
pub(crate) use present::Timeline;
pub(crate) use reads::StoreRead;
pub(crate) use repairs::LogRepair;
pub(crate) use strip::Strip;
pub use tree::BranchCard;
pub(crate) use tree::{BranchScript, NextStep};
