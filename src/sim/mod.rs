//! The simulation: nodes, network, disks, clocks and clients of a whole cluster, in virtual time.
//!
//! `Cluster::apply` carries out one `Step` and is the only way to change a cluster. Steps come from the
//! `schedule` (what is due next), from a user, from random faults, or from the model checker. All random
//! numbers come from the seed. So the same setup and the same steps give the same run on every platform.
//!
//! The simulation runs any [`Protocol`](crate::protocol::Protocol) and knows none of them.

mod admin;
mod clients;
mod clocks;
mod cluster;
mod command_text;
mod config;
mod disk;
mod event;
mod event_text;
mod execute;
#[doc(hidden)]
pub mod faults;
mod flights;
mod links;
mod messages;
mod network;
mod payload;
mod refused;
mod request_text;
mod respell;
mod roles;
#[doc(hidden)]
pub mod schedule;
mod setup;
#[cfg(test)]
mod shortcut_tests;
mod snapshot;
mod step;
mod step_text;
mod typed_line;

pub(crate) use config::SEED;
pub(crate) use event_text::{describe_change, links_name};
pub use refused::Refused;
pub(crate) use request_text::{TypedRequest, is_request_verb, read_command};
pub(crate) use respell::{
    IGNORED_AT_END, INVISIBLE, QUOTES, respell_line, respell_names, respell_value, starts_comment, unquote,
    without_comment,
};
pub(crate) use typed_line::{ShortRequest, read_as_typed, short_request, split_steps};
#[doc(hidden)]
pub use {
    clients::{Client, ClientRules, ClientState, LastAnswer, Pending, QueuedRequest},
    clocks::{Drift, RunningTimer, Timers},
    cluster::{Cluster, Host},
    disk::Disk,
    event::{SimEvent, StepEvent},
    flights::Flight,
    links::{Link, LinkRules, LinkTable, Links, LossReason, Rule},
    messages::{MAX_SETTLED_MESSAGES, MessageOp, message_kind},
    network::{FlightView, Network},
    payload::Payload,
    roles::Roles,
    setup::Setup,
    snapshot::ClusterSnapshot,
    step::{DiskOp, Step},
};

pub use crate::protocol::Refusal;
