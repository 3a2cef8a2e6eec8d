//! The simulation: nodes, network, disks, clocks and clients of a whole cluster, in virtual time.
//!
//! `Cluster::apply` carries out one `Step` and is the only way to change a cluster. Steps come from the
//! `schedule` (what is due next), from a user, from random faults, or from the model checker. All random
//! numbers come from the seed. So the same setup and the same steps give the same run on every platform.
//!
//! The simulation runs any [`Protocol`](crate::protocol::Protocol) and knows none of them.

mod admin;
pub(crate) mod clients;
mod clocks;
pub(crate) mod cluster;
mod command_text;
mod config;
mod disk;
pub(crate) mod event;
mod event_text;
mod execute;
pub(crate) mod faults;
pub(crate) mod flights;
pub(crate) mod links;
mod messages;
mod network;
pub(crate) mod payload;
mod refused;
mod request_text;
mod respell;
pub(crate) mod roles;
pub(crate) mod schedule;
pub(crate) mod setup;
#[cfg(test)]
mod shortcut_tests;
mod snapshot;
pub(crate) mod step;
mod step_text;
mod typed_line;

pub(crate) use clients::{Client, ClientRules, ClientState, LastAnswer, QueuedRequest};
pub use clocks::Drift;
pub(crate) use clocks::Timers;
pub(crate) use cluster::{Cluster, Host};
pub(crate) use config::SEED;
pub(crate) use disk::Disk;
pub(crate) use event::{SimEvent, StepEvent};
pub(crate) use event_text::{describe_change, links_name};
pub(crate) use flights::Flight;
pub(crate) use links::{LinkRules, LinkTable, Links, LossReason, Rule};
pub(crate) use messages::{MAX_SETTLED_MESSAGES, MessageOp, message_kind};
pub(crate) use network::{FlightView, Network};
pub(crate) use payload::Payload;
pub use refused::Refused;
pub(crate) use request_text::{TypedRequest, is_request_verb, read_command};
pub(crate) use respell::{
    IGNORED_AT_END, INVISIBLE, QUOTES, respell_line, respell_names, respell_value, starts_comment, unquote,
    without_comment,
};
pub(crate) use roles::Roles;
pub(crate) use setup::Setup;
pub(crate) use snapshot::ClusterSnapshot;
pub(crate) use step::{DiskOp, Step};
pub(crate) use typed_line::{ShortRequest, read_as_typed, short_request, split_steps};

pub use crate::protocol::Refusal;
