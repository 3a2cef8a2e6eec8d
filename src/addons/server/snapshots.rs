//! When a node takes a snapshot. Another thread encodes and writes it, from a copy of the state machine.
//!
//! The node goes on serving meanwhile. Only when the snapshot is on the disk does the core drop its entries, except for
//! those that a follower may still need: to send a few entries is far cheaper than to send the whole store.

use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::{Duration, Instant};

use super::lineage::Lineage;
use super::machine::Machine;
use super::storage::Files;
use super::{Reply, RequestError};
use crate::raft::{Base, Entry, Hosted, Members, Snapshot};
use crate::types::{LogIndex, NodeId, NodeSet};

/// By default a snapshot is due when the log has this size, or that of the last snapshot if that is more. Then
/// snapshots cost each write the same, however large the store is (dissertation, §5.1.2).
const LOG_BYTES: u64 = 4 << 20;
/// The core copies the entries that it keeps, and the node waits for that.
const KEPT_ENTRIES: u64 = 20_000;
/// A snapshot counts as stuck once the disk has taken no part of it for this long. A limit on its total time would rule
/// out a large snapshot on a slow disk.
const STUCK_TIME: Duration = Duration::from_secs(10);

pub(crate) struct SnapshotJob {
    base: Base,
    members: Members,
    machine: Machine,
    lineage: Lineage,
    files: Files,
    is_encoding: Arc<AtomicBool>,
}

/// It is on the disk, but not in use yet.
pub(crate) struct TakenSnapshot(Arc<Snapshot>);

impl SnapshotJob {
    /// Encodes the state machine and writes it to disk. This is slow, so run it on another thread.
    pub(crate) fn run(self) -> Result<TakenSnapshot, String> {
        self.is_encoding.store(true, Ordering::Relaxed);
        let snapshot = Snapshot::new(self.base, self.members, self.machine.encode(&self.lineage.encode()));
        // Release the copy before the slow part. While it exists, the node has to copy each shard that it changes.
        drop(self.machine);
        self.is_encoding.store(false, Ordering::Relaxed);
        self.files.prepare_snapshot(&snapshot)?;
        Ok(TakenSnapshot(Arc::new(snapshot)))
    }
}

pub(super) struct Snapshots {
    files: Files,
    /// Entries between two snapshots, in place of the default.
    every: Option<u64>,
    /// The size of the entries that were applied since the last snapshot began.
    bytes: u64,
    is_running: bool,
    /// Set by the job while it needs only the processor, so that this time isn't blamed on the disk.
    is_encoding: Arc<AtomicBool>,
    /// Set while a snapshot is being written or waited for.
    wait: Option<Wait>,
    wanted: Vec<WantedSnapshot>,
    /// The last entry of the snapshot on the disk.
    pub stored: LogIndex,
}

/// A time in which snapshots have made no progress.
struct Wait {
    /// [`Files::snapshot_progress`] when it began.
    progress: u64,
    began: Instant,
    next_warning: Instant,
}

/// An operator's request for a snapshot.
struct WantedSnapshot {
    /// The snapshot must include this entry.
    index: LogIndex,
    reply: Reply,
}

/// The last entry that the core's current snapshot includes.
fn snapshot_index(core: &Hosted) -> LogIndex {
    core.snapshot().map_or(LogIndex::ZERO, |snapshot| snapshot.index)
}

impl Snapshots {
    pub(super) fn new(core: &Hosted, files: Files, every: Option<u64>) -> Snapshots {
        Snapshots {
            files,
            every,
            bytes: 0,
            is_running: false,
            is_encoding: Arc::default(),
            wait: None,
            wanted: Vec::new(),
            stored: snapshot_index(core),
        }
    }

    /// Counts an applied entry toward the next snapshot.
    pub(super) fn count(&mut self, applied: &Entry) {
        self.bytes += applied.bytes();
    }

    /// Asks for a snapshot that includes the entry at `index`. `reply` succeeds once one is on disk, and fails if
    /// the snapshot gets stuck.
    pub(super) fn request(&mut self, index: LogIndex, reply: Reply) {
        self.wanted.push(WantedSnapshot { index, reply });
    }

    /// Takes this time off the current wait for the disk.
    pub(super) fn exclude_from_wait(&mut self, time: Duration) {
        if let Some(wait) = &mut self.wait {
            wait.began += time;
        }
    }

    /// Looks for a snapshot that is stuck. Fails the requests that wait for it, and returns a warning now and then.
    pub(super) fn review(&mut self, id: NodeId, now: Instant) -> Option<String> {
        let is_busy = self.is_running || !self.wanted.is_empty();
        if !is_busy || self.is_encoding.load(Ordering::Relaxed) {
            self.wait = None;
            return None;
        }

        // A slow disk is not stuck, so any progress restarts the wait.
        let progress = self.files.snapshot_progress();
        self.wait.take_if(|wait| wait.progress != progress);
        let wait = self.wait.get_or_insert(Wait { progress, began: now, next_warning: now });
        let waited = now - wait.began;
        if waited < STUCK_TIME {
            return None;
        }

        let problem = format!("{id} is taking a snapshot, but has been waiting for its disk for {waited:.1?}");
        for wanted in self.wanted.drain(..) {
            drop(
                wanted.reply.send(Err(RequestError::Unfinished(format!("{problem}: check the disk, then try again")))),
            );
        }

        if now < wait.next_warning {
            return None;
        }
        wait.next_warning = now + STUCK_TIME;
        Some(format!("{problem}: check the disk, because the log cannot be compacted until the snapshot is written"))
    }

    /// Responds to operators whose snapshot is on disk, and returns a job if it is time for another snapshot. Only one
    /// job runs at a time. `machine` must have applied all committed entries.
    pub(super) fn start_if_due(&mut self, core: &Hosted, machine: &Machine) -> Option<SnapshotJob> {
        for fulfilled in self.wanted.extract_if(.., |wanted| wanted.index <= self.stored) {
            drop(fulfilled.reply.send(Ok(None)));
        }
        let last = snapshot_index(core);
        let new_entries = core.commit().0 - last.0;
        if self.is_running || new_entries == 0 {
            return None;
        }
        let last_size = core.snapshot().map_or(0, |snapshot| snapshot.data.len() as u64);
        let is_due = match self.every {
            Some(every) => new_entries >= every,
            None => self.bytes >= LOG_BYTES.max(last_size),
        };
        let is_wanted = self.wanted.iter().any(|wanted| wanted.index > last);
        if !is_due && !is_wanted {
            return None;
        }
        let base = core.log().base_at(core.commit())?;
        self.is_running = true;
        self.bytes = 0;
        Some(SnapshotJob {
            base,
            members: core.committed_members(),
            machine: machine.clone(),
            lineage: Lineage::up_to(base.index, core.snapshot(), core.log()),
            files: self.files.clone(),
            is_encoding: self.is_encoding.clone(),
        })
    }

    /// Hands a finished snapshot to the core, which compacts its log. `running` holds the followers that may still
    /// catch up from the log. Returns a warning if it can't delete a snapshot that has become useless.
    pub(super) fn finish(&mut self, core: &mut Hosted, taken: TakenSnapshot, running: NodeSet) -> Option<String> {
        let TakenSnapshot(snapshot) = taken;
        self.is_running = false;
        let index = snapshot.index;
        let keep = entries_to_keep(core, &snapshot, running);
        // Freeing a million entries takes about as long as an election timeout. These clones keep the old data alive
        // through the compaction, so that another thread can free it.
        let old_data = (core.log().clone(), core.snapshot().cloned());
        let is_adopted = core.compact(snapshot, keep);
        drop(std::thread::Builder::new().spawn(move || drop(old_data)));
        if is_adopted {
            return None;
        }
        // A snapshot from the leader overtook this one while it was being written.
        self.files.remove_prepared_snapshot(index).err()
    }
}

/// How many of the entries that a new snapshot covers should stay in the log, so that followers can do without it.
fn entries_to_keep(core: &Hosted, snapshot: &Snapshot, running: NodeSet) -> u64 {
    // A quarter of the newly covered entries stays, up to a limit, for followers that are slightly behind.
    let newly_covered = snapshot.index.0.saturating_sub(snapshot_index(core).0);
    let margin = (newly_covered / 4).min(KEPT_ENTRIES);

    // So do the entries that a running follower needs next, or it would have to start over with this snapshot.
    margin.max(core.entries_needed_by(running, snapshot))
}
