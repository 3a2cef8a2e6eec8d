//! A real server, without its sockets, threads and file system: `cli/node/` brings those.
//!
//! A [`Replica`] drives the Raft core. It takes requests, frames from peers and the time, and returns frames to send and
//! writes for the [`Storage`]. Any node serves clients. It hands a write to the leader and answers when it applies the
//! entry itself; for a read, it asks the leader how far it must apply the log first.

mod goals;
mod machine;
mod reads;
pub(crate) mod record;
mod replica;
mod snapshots;
mod status;
mod storage;
#[cfg(test)]
mod tests;
mod watch;
mod writes;

use std::time::Duration;

use serde::{Deserialize, Serialize};

pub(crate) use goals::Goal;
pub(crate) use replica::{DiskWrites, Flushed, Replica};
pub(crate) use storage::{File, Folder, Identity, Storage};

use crate::kv::KvError;
use crate::raft::Message;
use crate::types::{ClientId, LogIndex, Term, Text};

// docs/limits.md states these numbers.
pub(crate) const KEY_BYTES: usize = 4 << 10;
pub(crate) const VALUE_BYTES: usize = 256 << 10;
/// How long a node tries to serve a read or a write.
pub(crate) const REQUEST_TIME: Duration = Duration::from_secs(5);

// The core knows a request by a client and a number. Here the "client" is a kind of request, and the number has 64 bits.
/// A write with a request ID. The number is a hash of the ID.
const WITH_ID: ClientId = ClientId(1);
/// A write without one. The number is unique.
const WITHOUT_ID: ClientId = ClientId(2);
/// The reads of one node that share a read index.
const READS: ClientId = ClientId(3);

/// What one node sends to another. A change needs a new version of the wire format.
#[derive(Debug, Serialize, Deserialize)]
pub(crate) enum Frame {
    Raft(Message),
    /// To the leader of this term.
    Goal(Term, Goal),
    /// From the leader of this term: the receiver has acknowledged this entry, but seems to lack it.
    LogLost(Term, LogIndex),
}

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
