//! When a node takes a snapshot. Another thread encodes and writes it, from a copy of the state machine.
//!
//! The node goes on serving meanwhile. Only when the snapshot is on the disk does the core drop its entries, except for
//! those that a follower may still need: to send a few entries is far cheaper than to send the whole store.

use std::sync::Arc;

use super::Reply;
use super::machine::Machine;
use super::storage::Files;
use crate::raft::{Base, Entry, Hosted, Members, Snapshot};
use crate::types::{LogIndex, NodeSet};

/// By default a snapshot is due when the log has this size, or that of the last snapshot if that is more. Then
/// snapshots cost each write the same, however large the store is (dissertation, §5.1.2).
const LOG_BYTES: u64 = 4 << 20;
/// The core copies the entries that it keeps, and the node waits for that.
const KEPT_ENTRIES: u64 = 20_000;

pub(crate) struct SnapshotJob {
    base: Base,
    members: Members,
    machine: Machine,
    files: Files,
}

/// It is on the disk, but not in use yet.
pub(crate) struct TakenSnapshot(Arc<Snapshot>);

impl SnapshotJob {
    pub(crate) fn run(self) -> Result<TakenSnapshot, String> {
        let snapshot = Snapshot::new(self.base, self.members, { self.machine }.encode());
        self.files.prepare_snapshot(&snapshot).map(|()| TakenSnapshot(Arc::new(snapshot)))
    }
}

pub(super) struct Snapshots {
    files: Files,
    /// Entries between two snapshots, in place of the default.
    every: Option<u64>,
    /// The entries that were applied since the last snapshot began.
    bytes: u64,
    is_running: bool,
    /// Operators wait for a snapshot that includes these entries.
    pub wanted: Vec<(LogIndex, Reply)>,
    /// The last entry of the snapshot on the disk.
    pub stored: LogIndex,
}

fn last_index(core: &Hosted) -> LogIndex {
    core.snapshot().map_or(LogIndex::ZERO, |snapshot| snapshot.index)
}

impl Snapshots {
    pub(super) fn new(core: &Hosted, files: Files, every: Option<u64>) -> Snapshots {
        Snapshots { files, every, bytes: 0, is_running: false, wanted: Vec::new(), stored: last_index(core) }
    }

    pub(super) fn count(&mut self, applied: &Entry) {
        self.bytes += applied.bytes();
    }

    /// `machine` must have applied all committed entries.
    pub(super) fn start_if_due(&mut self, core: &Hosted, machine: &Machine) -> Option<SnapshotJob> {
        self.wanted
            .extract_if(.., |(index, _)| *index <= self.stored)
            .for_each(|(_, reply)| drop(reply.send(Ok(None))));
        let last = last_index(core);
        let size = core.snapshot().map_or(0, |snapshot| snapshot.data.len() as u64);
        let entries = core.commit().0 - last.0;
        let is_due = self.every.map_or(self.bytes >= LOG_BYTES.max(size), |every| entries >= every);
        if self.is_running || entries == 0 || !is_due && self.wanted.iter().all(|(index, _)| *index <= last) {
            return None;
        }
        let base = core.log().base_at(core.commit())?;
        self.is_running = true;
        self.bytes = 0;
        Some(SnapshotJob {
            base,
            members: core.committed_members(),
            machine: machine.clone(),
            files: self.files.clone(),
        })
    }

    /// `running` has the followers that may still catch up with the log.
    pub(super) fn finish(&mut self, core: &mut Hosted, TakenSnapshot(snapshot): TakenSnapshot, running: NodeSet) {
        self.is_running = false;
        // A quarter of its new entries stays in memory, for followers that are a little behind.
        let index = snapshot.index;
        let keep = snapshot.index.0.saturating_sub(last_index(core).0) / 4;
        // So does what a follower needs next, or it would have to begin again with this snapshot. If the link is faster
        // than the clients, it is never behind by more than a snapshot's worth of log, and what is written during its
        // transfer.
        let limit = 2 * snapshot.data.len() as u64 + core.config.backlog_bytes();
        let is_within_limit = |after: &LogIndex| {
            let sizes = (after.0 + 1..=index.0).map(|index| core.log().get(LogIndex(index)).map(Entry::bytes));
            sizes.sum::<Option<u64>>().is_some_and(|bytes| bytes <= limit)
        };
        let needed = running.iter().filter_map(|id| core.needs_after(id)).filter(is_within_limit).min();
        let keep = keep.min(KEPT_ENTRIES).max(needed.map_or(0, |after| index.0.saturating_sub(after.0)));
        let old = (core.log().clone(), core.snapshot().cloned());
        if !core.compact(snapshot, keep) {
            self.files.discard_snapshot(index);
        }
        // To free a million entries takes about as long as an election timeout.
        drop(std::thread::Builder::new().spawn(move || drop(old)));
    }
}
