//! The options of Raft in a server, and the limits that follow from them.

use std::time::Duration;

use super::REQUEST_TIME;
use crate::raft::Config;
use crate::types::{Span, Spread};

#[derive(Clone)]
pub(crate) struct Settings {
    /// Its `nodes` come from the folder.
    pub config: Config,
    /// Entries between two snapshots, in place of the default.
    pub snapshot_every: Option<u64>,
}

impl Settings {
    /// The options of `preset = "practice"`, sized for a real network. `election` is the minimum election timeout.
    pub(crate) fn new(election: Span, snapshot_every: Option<u64>) -> Settings {
        let config = Config {
            // The default gives elections after 300 to 450 ms, and a heartbeat every 50 ms. So several heartbeats can
            // be lost without an election.
            election: Spread { min: election, max: Span(election.0 * 3 / 2) },
            heartbeat: Span(election.0 / 6),
            // One message of the core. It travels in frames of at most `chunk` bytes.
            batch: 4096,
            batch_bytes: 1 << 20,
            // What may be on its way to one follower. It bounds the throughput over a long round trip.
            window: 64,
            window_bytes: 32 << 20,
            // Bounds the memory of a leader that commits nothing.
            uncommitted_bytes: 512 << 20,
            // One frame of entries or of a snapshot. At 1 Mbit/s it takes 131 ms, well within the default election
            // timeout.
            chunk: 16 << 10,
            // The server does these itself.
            snapshot_every: 0,
            sessions: false,
            ..Config::in_practice(0)
        };
        Settings { config, snapshot_every }
    }
}

/// docs/limits.md states these.
impl Config {
    /// The minimum election timeout.
    pub(super) fn election_time(&self) -> Duration {
        Duration::from_micros(self.election.min.0)
    }

    /// A leader takes no writes while so many bytes wait for its disk. A follower's are limited by the leader's window.
    pub(super) fn backlog_bytes(&self) -> u64 {
        2 * self.window_bytes
    }

    /// A disk or a follower that has not answered for so long is not merely slow.
    pub(super) fn patience(&self) -> Duration {
        REQUEST_TIME.max(4 * self.election_time())
    }
}
