//! A real server: the Raft core of the simulation, with TCP connections and a log on the disk.
//!
//! The files of this folder are its logic. They open no socket and no file; `node/` brings those. A [`Replica`] gets
//! the time as an argument, and the [`Storage`] gets its files through a trait. So `tests/simulation/` runs the code
//! that ships in one thread, on a disk that loses what was not synced.
//!
//! ```text
//!   clients, peers --> Replica --frames--> peers
//!                       |   ^
//!                 Batch v   | Flushed
//!                      Storage --> Folder
//! ```
//!
//! # Driving the core
//!
//! The replica carries out the effects of the core, as the simulation does. It takes requests, frames from peers and
//! the time, and returns frames to send and writes for the storage. The core says which write each message must wait
//! for, so the disk works while the replica goes on.
//!
//! The state machine is kept outside the core (`raft/hosted.rs`), because the one inside is made to be hashed and
//! shown, not to hold a million keys. So the replica applies committed entries itself, and another thread encodes
//! snapshots from a copy that shares its memory.
//!
//! # Clients
//!
//! Any node serves clients. A follower forwards a write, and answers when it applies the entry itself; the leader sends
//! it the commit index without waiting for the next heartbeat. All reads that wait at a node share one follower read of
//! the core (dissertation, §6.4).
//!
//! There are no sessions, and the core's client numbers only mark kinds of requests. A write is known by 64 bits of the
//! SHA-256 of its request ID. The state machine remembers its outcome and a digest of its command, so a retry gets the
//! same answer, and a reused ID is an error and no false success.
//!
//! # A name and its disk
//!
//! Raft assumes that a node keeps its name and its disk together, which an operator can easily break. So a node never
//! creates its directory, and five files guard the assumption. Each explains its rule: `joining.rs` for a name that is
//! used again, `synced.rs` for the end of a log, `identity.rs` for the folder of another cluster, and `digests.rs` and
//! `lineage.rs` for an old copy of a folder. What they store follows the fields of disk format 1, and may be missing
//! from the directory of an earlier release. Where they can't decide, `storage/discarded.rs` keeps the data.
//!
//! | file | content |
//! | --- | --- |
//! | `replica/`, `settings.rs` | drives the core; its options |
//! | `writes.rs`, `reads.rs`, `goals.rs` | what clients and operators wait for |
//! | `machine.rs` | the store, and the outcomes of writes with an ID |
//! | `backlog.rs` | writes on their way to the disk, and the messages that wait for them |
//! | `snapshots.rs`, `transfers.rs` | when to take a snapshot; how to send one quickly |
//! | `storage/`, `files.rs`, `record.rs` | log and snapshot; the form of a file; of a record |
//! | `digests.rs`, `identity.rs`, `joining.rs`, `lineage.rs`, `synced.rs` | the five guards |
//! | `recovery/` | founds a new cluster from the directories of stopped nodes |
//! | `remedies.rs` | the advice in error messages |
//! | `wire.rs` | the frames between nodes |
//! | `status.rs`, `metrics.rs`, `watch.rs` | what a node tells its operator, Prometheus and the page |
//! | `node/` | the command `node`: sockets, routes, threads and the real folder |
//! | `cluster/` | the command `cluster`, which starts several nodes and serves their page |
//! | `offline/` | the commands `init`, `recover` and `dump`, which create and read directories without running a node |

mod backlog;
mod digests;
mod files;
mod goals;
mod identity;
mod joining;
mod lineage;
mod machine;
mod metrics;
mod reads;
pub(crate) mod record;
mod recovery;
mod remedies;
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
pub(crate) mod offline;

use std::time::Duration;

pub(crate) use files::{File, Folder, Stat};
pub(crate) use goals::Goal;
pub(crate) use identity::Identity;
pub(crate) use replica::{Flushed, Replica, RequestKind};
pub(crate) use settings::Settings;
pub(crate) use storage::{Batch, Storage};
pub(crate) use wire::Packet;

use crate::kv::KvError;
use crate::raft::Entry;
use crate::types::{ClientId, Text};

/// docs/limits.md states these numbers. An entry cannot be split, so the largest key and value must fit into one frame.
pub(crate) const KEY_BYTES: usize = 4 << 10;
pub(crate) const VALUE_BYTES: usize = 256 << 10;
/// The log is sealed after this long without a write. Sealing costs two fsyncs, so it waits for a pause.
pub(crate) const QUIET_TIME: Duration = Duration::from_millis(100);
/// How long a node tries to serve a read or a write. With the default timeouts, that outlasts several elections.
pub(crate) const REQUEST_TIME: Duration = Duration::from_secs(5);

// The core identifies a request by a client ID and a sequence number. A server has no client sessions, so it uses the
// client ID to mark the kind of request.
/// A write with a request ID. The number is a hash of the ID.
const WITH_ID: ClientId = ClientId(1);
/// A write without one. The number is unique.
const WITHOUT_ID: ClientId = ClientId(2);
/// The reads of one node that share a read index.
const READS: ClientId = ClientId(3);
/// A joining node's requests for its join point.
const JOINING: ClientId = ClientId(4);
/// The no-op with which a leader begins its term. The number is random.
const LEADER_NOOP: ClientId = ClientId(5);

/// Whether a client has asked for this entry, so that losing it could lose an acknowledged write.
fn is_client_write(entry: &Entry) -> bool {
    entry.request().is_some_and(|request| matches!(request.origin, Some((WITH_ID | WITHOUT_ID, _))))
}

/// What a put does if its key has a value.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum IfExists {
    Fail,
    Overwrite,
}

impl IfExists {
    pub(crate) fn from_overwrites(overwrites: bool) -> IfExists {
        if overwrites { IfExists::Overwrite } else { IfExists::Fail }
    }
}

/// Why a request has not succeeded.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum RequestError {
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

/// What a client gets: the value of a get, nothing for any other success, or a failure.
pub(crate) type ClientResult = Result<Option<Text>, RequestError>;
/// Where a client waits for its result.
pub(crate) type Reply = tokio::sync::oneshot::Sender<ClientResult>;
