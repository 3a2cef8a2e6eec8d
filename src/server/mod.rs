//! A real server, without its sockets, threads and file system: `node/` brings those.
//!
//! A [`Replica`] drives the Raft core. It takes requests, frames from peers and the time, and returns frames to send and
//! writes for the [`Storage`]. Any node serves clients. It hands a write to the leader and answers when it applies the
//! entry itself; for a read, it asks the leader how far it must apply the log first.

mod backlog;
mod files;
mod goals;
mod identity;
mod joining;
mod machine;
mod metrics;
mod reads;
pub(crate) mod record;
mod replica;
mod settings;
mod snapshots;
mod status;
mod storage;
mod synced;
#[cfg(any(test, fuzzing))]
pub(crate) mod tests;
mod transfers;
mod watch;
mod wire;
mod writes;

// The commands.
pub(crate) mod cluster;
pub(crate) mod node;

use std::time::Duration;

pub(crate) use files::{File, Folder};
pub(crate) use goals::Goal;
pub(crate) use identity::Identity;
pub(crate) use replica::{Flushed, Replica};
pub(crate) use settings::Settings;
pub(crate) use storage::{Batch, Storage};
pub(crate) use wire::Packet;

use crate::kv::KvError;
use crate::types::{ClientId, Text};

// docs/limits.md states these numbers.
pub(crate) const KEY_BYTES: usize = 4 << 10;
pub(crate) const VALUE_BYTES: usize = 256 << 10;
/// After so long without a write, the log is sealed.
pub(crate) const QUIET_TIME: Duration = Duration::from_millis(100);
/// How long a node tries to serve a read or a write.
pub(crate) const REQUEST_TIME: Duration = Duration::from_secs(5);

// The core knows a request by a client and a number. Here the "client" is a kind of request, and the number has 64 bits.
/// A write with a request ID. The number is a hash of the ID.
const WITH_ID: ClientId = ClientId(1);
/// A write without one. The number is unique.
const WITHOUT_ID: ClientId = ClientId(2);
/// The reads of one node that share a read index.
const READS: ClientId = ClientId(3);
/// A joining node's questions for its floor.
const JOINING: ClientId = ClientId(4);

/// Why a request has not succeeded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Failure {
    Store(KvError),
    /// The request ID belongs to another command.
    IdReused,
    /// Nothing was changed.
    Unavailable,
    /// The write may have been applied, or may still be.
    Unknown,
    /// A goal is impossible, for this reason.
    Refused(String),
    /// A goal was not reached in time.
    Unfinished(String),
}

/// The value of a get, or nothing.
pub(crate) type Answer = Result<Option<Text>, Failure>;
pub(crate) type Reply = tokio::sync::oneshot::Sender<Answer>;
