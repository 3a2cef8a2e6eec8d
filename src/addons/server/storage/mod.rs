//! The disk of a server: a write-ahead log, and the latest snapshot.
//!
//! The first record of a file says whose it is and where it begins. In `wal`, each further record has the writes of one
//! fsync; in `snapshot`, a part of the data. A new file is written beside the old one, synced and renamed. After each
//! snapshot, and at each start, the log is written anew, as its next generation.
//!
//! A record is appended only after the one before it is synced, so a crash can tear only the last one. A bad record
//! with another behind it is damage. So is one before the first empty record, since the log had those before it got its
//! name, and one before the length in [`synced`].
//!
//! Another program can change the files of a running node. They are therefore checked after each fsync and before its
//! writes are acknowledged, before a new file replaces an old one, and regularly while the node is idle.
//!
//! This file decides what is written when, `new_files.rs` writes whole files and puts them in place, and `reading.rs`
//! reads the files back. `stopped.rs` keeps a node from starting after it has stopped to protect data, and
//! `discarded.rs` keeps the writes that a leader replaces.

mod discarded;
mod new_files;
mod reading;
mod stopped;

use std::sync::Arc;
use std::time::Instant;

use super::files::{Fingerprint, Folder, ReadError, Writer, cannot_read};
use super::identity::Facts;
use super::synced::{self, Mark, Marker, Synced};
use super::wire::Prefix;
use crate::protocol::Durable;
use crate::raft::{Disk, Receipt, Snapshot, Write};
use crate::types::NodeId;
pub(super) use discarded::{discarded_logs, discarded_prefix};
pub(crate) use new_files::Files;
pub(super) use new_files::{create_with_log, create_with_snapshot};
pub(super) use reading::{Contents, read_entries};
pub(super) use stopped::stop_reason;

const WAL: &str = "wal";
const SNAPSHOT: &str = "snapshot";
/// An empty file. It tells a folder whose log was deleted from a new one.
const HAS_WAL: &str = "has-wal";
/// Any of these files shows that a node has run in a folder.
pub(super) const USED_FOLDER_FILES: [&str; 5] = [WAL, SNAPSHOT, HAS_WAL, synced::NAME, stopped::NAME];
/// Stands in for a file name in errors about the directory itself.
const DIRECTORY: &str = "";
/// The suffix of a file that is still being written, and will be renamed when it is complete.
pub(super) const PARTIAL: &str = ".raft-partial";

/// The changes that a replica hands to its storage at one time.
#[derive(Default)]
pub(crate) struct Batch {
    /// Set if the facts have changed. They are stored before the writes, which may rely on them.
    pub facts: Option<Facts>,
    pub writes: Vec<Write>,
    /// Set if the commit index has risen: the committed part of the log as it is after the writes.
    pub committed: Option<Prefix>,
}

impl Batch {
    pub(crate) fn is_empty(&self) -> bool {
        self.facts.is_none() && self.writes.is_empty() && self.committed.is_none()
    }

    pub(crate) fn append(&mut self, later: Batch) {
        self.facts = later.facts.or(self.facts);
        self.writes.extend(later.writes);
        self.committed = later.committed.or(self.committed);
    }
}

pub(crate) struct Storage {
    pub files: Files,
    /// What the files contain. Its entries share their memory with those of the node.
    pub disk: Disk,
    pub facts: Facts,
    pub committed: Prefix,
    /// What the operator hasn't been told yet.
    pub notices: Vec<String>,
    wal: Writer,
    snapshot_file: Option<Fingerprint>,
    /// Goes up by one whenever the log is rewritten, so that an old copy of the log can be recognized.
    generation: u64,
    marker: Marker,
    /// Whether an empty record follows the last writes.
    is_sealed: bool,
}

impl Storage {
    /// Opens the directory of the node with this `--id` and `--cluster`. Also returns a warning if it dropped a torn
    /// write from the end of the log.
    pub(crate) fn open(
        folder: Arc<dyn Folder>,
        node: NodeId,
        cluster: &str,
    ) -> Result<(Storage, Option<String>), String> {
        let names = folder.names().map_err(|error| cannot_read(&folder.path(DIRECTORY), &error))?;
        stopped::check(&*folder, &names)?;
        let contents = Contents::for_node(&*folder, node, cluster).map_err(ReadError::for_node)?;
        let committed = contents.committed();
        let Contents { owner, disk, facts, generation, synced, snapshot_file, warning, .. } = contents;
        let files = Files::new(folder, owner);

        // Nothing was changed up to here, so a directory that is rejected stays as it was.
        for leftover in names.iter().filter(|name| new_files::is_partial(name)) {
            files.folder.remove(leftover).map_err(|error| files.cannot_write(leftover, &error))?;
        }
        // Release 0.1.2 writes logs without a generation, so the mark can be ahead of the log. The new log must be
        // ahead of both, or it could be mistaken for an old copy.
        let generation = generation.max(synced.mark.generation).wrapping_add(1);
        let (wal, marker) = files.start_generation(&disk, generation, facts, committed)?;
        let notices = Vec::new();
        let storage =
            Storage { files, disk, facts, committed, notices, wal, snapshot_file, generation, marker, is_sealed: true };
        Ok((storage, warning))
    }

    /// Returns once the batch is durable, with one receipt per write. After an error, the storage must not be used
    /// again.
    pub(crate) fn store(&mut self, batch: &Batch, now: Instant) -> Result<Vec<Receipt>, String> {
        if let Some(facts) = batch.facts {
            // The facts are part of the log's first record, so changing them takes a new log.
            self.facts = facts;
            self.rewrite_log()?;
        }
        let receipts = self.write(&batch.writes, batch.committed)?;
        self.marker.sync_if_due(now).map_err(|error| self.files.cannot_write(synced::NAME, &error))?;
        Ok(receipts)
    }

    /// Appends an empty record and syncs the mark, so that damage to the last writes can't be mistaken for a torn
    /// write. That costs two fsyncs, so call it when the node is idle.
    pub(crate) fn seal(&mut self) -> Result<(), String> {
        if self.is_sealed {
            self.check_files()?;
        } else {
            self.append(&[])?;
        }
        self.marker.sync().map_err(|error| self.files.cannot_write(synced::NAME, &error))
    }

    /// Applies the writes to `self.disk` and makes them durable. Consecutive writes share one record and one fsync,
    /// unless a snapshot comes between them.
    fn write(&mut self, writes: &[Write], committed: Option<Prefix>) -> Result<Vec<Receipt>, String> {
        let mut receipts = Vec::with_capacity(writes.len());
        let mut pending = Vec::new();
        for write in writes {
            if discarded::may_lose_writes(&self.disk, write) {
                self.check_files()?;
                self.notices.push(self.files.keep_discarded(&self.disk, self.facts)?);
            }
            let (Write::Compact { snapshot, .. } | Write::Install { snapshot, .. }) = write else {
                receipts.push(self.disk.write(write));
                pending.push(write.clone());
                continue;
            };
            // Keeps the entries that the snapshot replaces alive, so that they aren't freed on this thread.
            let old_disk = self.disk.clone();
            receipts.push(self.disk.write(write));

            // First the old log gets the current term and announces the snapshot, without its data. Recovery accepts a
            // newer snapshot only if the log announces it, so an old copy of the log can't pass for this one.
            let announcement = Arc::new(Snapshot::new(snapshot.base(), snapshot.members, Arc::default()));
            pending.extend([self.disk.term_and_vote(), Write::Install { term: None, snapshot: announcement }]);
            self.append(&std::mem::take(&mut pending))?;

            // `prepare_snapshot` has already written the node's own snapshots, but not one from the leader.
            if let Write::Install { .. } = write {
                // One fsync is enough here, because the log has to wait for the whole snapshot anyway.
                self.files.write_snapshot(snapshot, usize::MAX)?;
            }
            self.snapshot_file = Some(self.files.replace_snapshot(snapshot.index)?);
            let old_wal = self.rewrite_log()?;
            // Freeing the old entries and the old file is slow, and later writes shouldn't wait for it.
            drop(std::thread::Builder::new().spawn(move || drop((old_disk, old_wal))));
        }

        // Only the last mark may have the new commit index, because the files lack its entry until then.
        self.committed = committed.unwrap_or(self.committed);
        if pending.is_empty() {
            self.update_mark()?;
        } else {
            self.append(&pending)?;
        }
        Ok(receipts)
    }

    /// Replaces the log with its next generation, written from `self.disk`. Returns the old log if it is still open, so
    /// that the caller can choose where to pay for closing it.
    fn rewrite_log(&mut self) -> Result<Option<Writer>, String> {
        // The old log must not make way for one that builds on a damaged snapshot.
        self.check_files()?;
        self.generation = self.generation.wrapping_add(1);
        // The new mark won't be synced here, so the next call of `seal` has work to do.
        self.is_sealed = false;
        let new_wal = self
            .files
            .prepare_log(&self.disk, self.generation, self.facts)
            .map_err(|error| self.files.cannot_write(WAL, &error))?;
        let mut old_wal = Some(std::mem::replace(&mut self.wal, new_wal));
        if !cfg!(unix) {
            // Some Windows file systems can't replace a file that is open.
            drop(old_wal.take());
        }
        self.files.replace_log(&mut self.wal)?;
        self.update_mark()?;
        Ok(old_wal)
    }

    /// Appends the writes to the log as one record, and syncs it.
    fn append(&mut self, writes: &[Write]) -> Result<(), String> {
        self.is_sealed = writes.is_empty();
        self.wal.push(&writes).map_err(|error| self.files.cannot_write(WAL, &error))?;
        self.wal.file.sync().map_err(|error| self.files.cannot_write(WAL, &error))?;
        self.update_mark()
    }

    /// Records that the log is durable up to its current length, so the log must have been synced. Every write ends
    /// here before it is acknowledged, so this is also where the files are checked.
    fn update_mark(&mut self) -> Result<(), String> {
        self.check_files()?;
        let mark = Mark { generation: self.generation, length: self.wal.written.length };
        let content = Synced { mark, committed: self.committed };
        self.marker.write(content).map_err(|error| self.files.cannot_write(synced::NAME, &error))
    }

    /// Fails if another program has deleted, moved or changed one of the files in use.
    fn check_files(&mut self) -> Result<(), String> {
        let folder = &*self.files.folder;
        self.wal.written.check(folder, WAL).map_err(|mismatch| self.files.stop_for_mismatch(WAL, &mismatch))?;
        if let Some(snapshot) = &mut self.snapshot_file {
            snapshot.check(folder, SNAPSHOT).map_err(|mismatch| self.files.stop_for_mismatch(SNAPSHOT, &mismatch))?;
        }
        self.marker.check(folder).map_err(|mismatch| mismatch.restart_message(folder, synced::NAME))
    }
}
