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
//! This file does the writing, and `recovery.rs` reads the files back at startup.

mod recovery;

use std::io;
use std::sync::Arc;
use std::time::Instant;

use super::files::{Folder, REPLACE, Writer, cannot_read, cannot_write};
use super::identity::{Facts, Identity};
use super::record;
use super::synced::{self, Mark, Marker};
use crate::protocol::Durable;
use crate::raft::{Disk, Receipt, Snapshot, Write};
use crate::types::LogIndex;
use recovery::Recovered;

const WAL: &str = "wal";
const SNAPSHOT: &str = "snapshot";
/// An empty file. It tells a folder whose log was deleted from a new one.
const HAS_WAL: &str = "has-wal";
/// Stands in for a file name in errors about the directory itself.
const DIRECTORY: &str = "";
/// The suffix of a file that is still being written, and will be renamed when it is complete.
const PARTIAL: &str = ".raft-partial";
/// A large file is written and synced in parts. Otherwise an fsync of the log could have to wait for all of it.
const PART_BYTES: usize = 2 << 20;

fn partial_snapshot(index: LogIndex) -> String {
    format!("{SNAPSHOT}-{index}{PARTIAL}")
}

/// A folder with its owner: all that another thread needs to write a snapshot.
#[derive(Clone)]
pub(crate) struct Files {
    folder: Arc<dyn Folder>,
    pub identity: Identity,
}

impl Files {
    /// Writes a snapshot beside the one in use. [`Write::Compact`] then puts it in its place.
    pub(super) fn prepare_snapshot(&self, snapshot: &Snapshot) -> Result<(), String> {
        self.write_snapshot(snapshot, PART_BYTES)
    }

    /// Writes a snapshot under its temporary name, with an fsync after every `bytes_per_sync` bytes and at the end.
    fn write_snapshot(&self, snapshot: &Snapshot, bytes_per_sync: usize) -> Result<(), String> {
        let write = || -> io::Result<()> {
            let header = (&self.identity, snapshot.base(), snapshot.members, snapshot.data.len());
            let mut writer = Writer::create(&*self.folder, &partial_snapshot(snapshot.index), SNAPSHOT, &header)?;
            for synced_together in snapshot.data.chunks(bytes_per_sync) {
                for part in synced_together.chunks(PART_BYTES) {
                    writer.write(&record::header_of(writer.position, part))?;
                    writer.write(part)?;
                }
                writer.file.sync()?;
            }
            Ok(())
        };
        write().map_err(|error| self.cannot_write(SNAPSHOT, &error))
    }

    /// Removes a prepared snapshot that won't be used. If that fails, the next start removes it.
    pub(super) fn discard_snapshot(&self, index: LogIndex) {
        drop(self.folder.remove(&partial_snapshot(index)));
    }

    /// Durably replaces the current snapshot with the prepared one that ends at `index`.
    fn replace_snapshot(&self, index: LogIndex) -> io::Result<()> {
        self.folder.rename(&partial_snapshot(index), SNAPSHOT)?;
        self.folder.sync()
    }

    /// Writes and syncs a new log under a temporary name. It holds the term, the vote, and the entries after the
    /// snapshot.
    fn prepare_log(&self, disk: &Disk, generation: u64, facts: Facts) -> io::Result<Writer> {
        let name = format!("{WAL}{PARTIAL}");
        let base = disk.snapshot().map(Snapshot::base).unwrap_or_default();
        let header = (&self.identity, base, generation, facts);
        let mut writer = Writer::create(&*self.folder, &name, WAL, &header)?;
        writer.push(&vec![disk.term_and_vote()])?;
        let mut after = base.index;
        while after < disk.log().last_index() {
            let entries = disk.log().slice(after.next(), u64::MAX, PART_BYTES as u64);
            let last = LogIndex(after.0 + entries.len() as u64);
            writer.push(&vec![Write::Entries { term: None, after, entries }])?;
            after = last;
        }
        // The empty record tells recovery that nothing before it can be a torn write.
        writer.push(&Vec::<Write>::new())?;
        // Without this, a power cut could keep the rename that follows and lose the content.
        writer.file.sync()?;
        Ok(writer)
    }

    /// Durably replaces the current log with the prepared one.
    fn replace_log(&self) -> io::Result<()> {
        self.folder.rename(&format!("{WAL}{PARTIAL}"), WAL)?;
        self.folder.sync()
    }

    /// Rewrites the log at startup, along with the two files that guard it. Returns the open log and its marker.
    ///
    /// What a killed process wrote can be read back even if it never reached the disk. The node is about to make
    /// promises based on it, so it must be made durable first.
    fn start_generation(&self, disk: &Disk, generation: u64, facts: Facts) -> Result<(Writer, Marker), String> {
        // That process may have renamed a snapshot. The name must be durable before a log that builds on it is.
        self.folder.sync().map_err(|error| self.cannot_write(DIRECTORY, &error))?;
        let wal = self.prepare_log(disk, generation, facts).map_err(|error| self.cannot_write(WAL, &error))?;
        // The log comes first. If a power cut kept the next two files but not the log, the node would refuse to start.
        self.replace_log().map_err(|error| self.cannot_write(WAL, &error))?;
        self.folder.create(HAS_WAL).map_err(|error| self.cannot_write(HAS_WAL, &error))?;
        let mark = Mark { generation, length: wal.position };
        let marker = Marker::create(&*self.folder, mark).map_err(|error| self.cannot_write(synced::NAME, &error))?;
        // Their names must be durable too, or a directory whose log was deleted could pass for a new one.
        self.folder.sync().map_err(|error| self.cannot_write(DIRECTORY, &error))?;
        Ok((wal, marker))
    }

    fn cannot_write(&self, name: &str, error: &io::Error) -> String {
        cannot_write(&*self.folder, name, error)
    }
}

/// The changes that a replica hands to its storage at one time.
#[derive(Default)]
pub(crate) struct Batch {
    /// Set if the facts have changed. They are stored before the writes, which may rely on them.
    pub facts: Option<Facts>,
    pub writes: Vec<Write>,
}

impl Batch {
    pub(crate) fn is_empty(&self) -> bool {
        self.facts.is_none() && self.writes.is_empty()
    }

    pub(crate) fn append(&mut self, later: Batch) {
        self.facts = later.facts.or(self.facts);
        self.writes.extend(later.writes);
    }
}

pub(crate) struct Storage {
    pub files: Files,
    /// What the files contain. Its entries share their memory with those of the node.
    pub disk: Disk,
    pub facts: Facts,
    wal: Writer,
    /// Goes up by one whenever the log is rewritten, so that an old copy of the log can be recognized.
    generation: u64,
    marker: Marker,
    /// Whether an empty record follows the last writes.
    is_sealed: bool,
}

impl Storage {
    /// Opens this node's directory, or initializes an empty one. Also returns a warning if it dropped a torn write from
    /// the end of the log.
    pub(crate) fn open(folder: Arc<dyn Folder>, identity: Identity) -> Result<(Storage, Option<String>), String> {
        let names = folder.names().map_err(|error| cannot_read(&*folder, DIRECTORY, &error))?;
        let mark = synced::read(&*folder);
        let mut files = Files { folder, identity };
        let Recovered { disk, facts, generation, warning, .. } = recovery::recover(&mut files, &names, mark)?;

        // Nothing was changed up to here, so a directory that is rejected stays as it was.
        for leftover in names.iter().filter(|name| name.ends_with(PARTIAL)) {
            files.folder.remove(leftover).map_err(|error| files.cannot_write(leftover, &error))?;
        }
        // Release 0.1.2 writes logs without a generation, so the mark can be ahead of the log. The new log must be
        // ahead of both, or it could be mistaken for an old copy.
        let generation = generation.max(mark.generation).wrapping_add(1);
        let (wal, marker) = files.start_generation(&disk, generation, facts)?;
        Ok((Storage { files, disk, facts, wal, generation, marker, is_sealed: true }, warning))
    }

    /// Returns once the batch is durable, with one receipt per write. After an error, the storage must not be used
    /// again.
    pub(crate) fn store(&mut self, batch: &Batch, now: Instant) -> Result<Vec<Receipt>, String> {
        if let Some(facts) = batch.facts {
            // The facts are part of the log's first record, so changing them takes a new log.
            self.facts = facts;
            self.rewrite_log()?;
        }
        let receipts = self.write(&batch.writes)?;
        self.marker.sync_if_due(now).map_err(|error| self.files.cannot_write(synced::NAME, &error))?;
        self.check_presence()?;
        Ok(receipts)
    }

    /// Appends an empty record and syncs the mark, so that damage to the last writes can't be mistaken for a torn
    /// write. That costs two fsyncs, so call it when the node is idle.
    pub(crate) fn seal(&mut self) -> Result<(), String> {
        if !self.is_sealed {
            self.append(&[])?;
            self.marker.sync().map_err(|error| self.files.cannot_write(synced::NAME, &error))?;
        }
        self.check_presence()
    }

    /// Applies the writes to `self.disk` and makes them durable. Consecutive writes share one record and one fsync,
    /// unless a snapshot comes between them.
    fn write(&mut self, writes: &[Write]) -> Result<Vec<Receipt>, String> {
        let mut receipts = Vec::with_capacity(writes.len());
        let mut pending = Vec::new();
        for write in writes {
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
            self.files.replace_snapshot(snapshot.index).map_err(|error| self.files.cannot_write(SNAPSHOT, &error))?;
            let old_wal = self.rewrite_log()?;
            // Freeing the old entries and the old file is slow, and later writes shouldn't wait for it.
            drop(std::thread::Builder::new().spawn(move || drop((old_disk, old_wal))));
        }
        if !pending.is_empty() {
            self.append(&pending)?;
        }
        Ok(receipts)
    }

    /// Replaces the log with its next generation, written from `self.disk`. Returns the old log if it is still open, so
    /// that the caller can choose where to pay for closing it.
    fn rewrite_log(&mut self) -> Result<Option<Writer>, String> {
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
        self.files.replace_log().map_err(|error| self.files.cannot_write(WAL, &error))?;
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

    /// Records that the log is durable up to its current length, so the log must have been synced.
    fn update_mark(&mut self) -> Result<(), String> {
        let mark = Mark { generation: self.generation, length: self.wal.position };
        self.marker.write(mark).map_err(|error| self.files.cannot_write(synced::NAME, &error))
    }

    /// Fails if the log or the snapshot is no longer in the directory. A deleted log stays open and keeps accepting
    /// writes, which no later start would find.
    fn check_presence(&self) -> Result<(), String> {
        let folder = &*self.files.folder;
        let gone = |name: &str| {
            let path = folder.path(name);
            let remedy = "if it was only moved, put it back and start the node again";
            format!("{path} was deleted, moved or changed while the node ran: {remedy}; otherwise {REPLACE}")
        };
        // Comparing the length also catches another file under the same name.
        let is_wal_in_place = folder.size(WAL).is_ok_and(|size| size == self.wal.position);
        if !is_wal_in_place {
            return Err(gone(WAL));
        }
        if self.disk.snapshot().is_some() && folder.size(SNAPSHOT).is_err() {
            return Err(gone(SNAPSHOT));
        }
        Ok(())
    }
}
