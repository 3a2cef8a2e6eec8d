//! The disk of a server: a write-ahead log, and the latest snapshot.
//!
//! The first record of a file says whose it is and where it begins. In `wal`, each further record has the writes of one
//! fsync; in `snapshot`, a part of the data. A new file is written beside the old one, synced and renamed. After each
//! snapshot, and at each start, the log is written anew, as its next generation.
//!
//! A record is appended only after the one before it is synced, so a crash can tear only the last one. A bad record
//! with another behind it is damage. So is one before the first empty record, since the log had those before it got its
//! name, and one before the length in [`synced`].

use std::io;
use std::sync::Arc;
use std::time::Instant;

use super::files::{Folder, REPLACE, Reader, Writer, cannot_read, cannot_write, lost};
use super::identity::{Facts, Identity};
use super::record;
use super::synced::{self, Mark, Marker};
use crate::protocol::Durable;
use crate::raft::{Base, Disk, Members, Receipt, Snapshot, Write};
use crate::types::{LogIndex, MAX_NODES};

const WAL: &str = "wal";
const SNAPSHOT: &str = "snapshot";
/// An empty file. It tells a folder whose log was deleted from a new one.
const HAS_WAL: &str = "has-wal";
/// Stands in for a file name in errors about the directory itself.
const DIRECTORY: &str = "";
/// The end of the name of a file that is not in use yet.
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

    fn write_snapshot(&self, snapshot: &Snapshot, bytes_per_sync: usize) -> Result<(), String> {
        let write = || {
            let first = (&self.identity, snapshot.base(), snapshot.members, snapshot.data.len());
            let mut writer = Writer::create(&*self.folder, &partial_snapshot(snapshot.index), SNAPSHOT, &first)?;
            snapshot.data.chunks(bytes_per_sync).try_for_each(|parts| {
                for part in parts.chunks(PART_BYTES) {
                    writer.write(&record::header_of(writer.position, part))?;
                    writer.write(part)?;
                }
                writer.file.sync()
            })
        };
        write().map_err(|error| cannot_write(&*self.folder, SNAPSHOT, &error))
    }

    pub(super) fn discard_snapshot(&self, index: LogIndex) {
        drop(self.folder.remove(&partial_snapshot(index)));
    }

    fn read_snapshot(&self) -> Result<Option<Snapshot>, String> {
        let Some(mut reader) = Reader::open(&*self.folder, SNAPSHOT)? else { return Ok(None) };
        let (identity, base, members, length): (Identity, Base, Members, usize) = reader.value()?;
        if identity != self.identity {
            return Err(lost(&reader.path, "belongs to another node"));
        }
        let mut data = Vec::new();
        while let Some(part) = reader.content() {
            data.extend_from_slice(part);
        }
        if data.len() == length { Ok(Some(Snapshot::new(base, members, data.into()))) } else { Err(reader.damage()) }
    }

    /// Writes a log that has only what the snapshot lacks, beside the old one.
    fn prepare_log(&self, disk: &Disk, generation: u64, facts: Facts) -> io::Result<Writer> {
        let name = format!("{WAL}{PARTIAL}");
        let base = disk.snapshot().map(Snapshot::base).unwrap_or_default();
        let mut writer = Writer::create(&*self.folder, &name, WAL, &(&self.identity, base, generation, facts))?;
        writer.push(&vec![disk.term_and_vote()])?;
        let mut after = base.index;
        while after < disk.log().last_index() {
            let entries = disk.log().slice(after.next(), u64::MAX, PART_BYTES as u64);
            let last = LogIndex(after.0 + entries.len() as u64);
            writer.push(&vec![Write::Entries { term: None, after, entries }])?;
            after = last;
        }
        writer.push(&Vec::<Write>::new())?;
        writer.file.sync().map(|()| writer)
    }

    /// Puts the prepared log in the place of the old one.
    fn replace_log(&self) -> io::Result<()> {
        self.folder.rename(&format!("{WAL}{PARTIAL}"), WAL)?;
        self.folder.sync()
    }
}

/// What a replica has for its storage.
#[derive(Default)]
pub(crate) struct Batch {
    /// They are stored first, so that no log has what was written in reliance on them, and lacks them.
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
    generation: u64,
    marker: Marker,
    /// Whether an empty record follows the last writes.
    is_sealed: bool,
}

impl Storage {
    /// Opens the folder of this node, or makes an empty one its own. Also returns a warning, if it has repaired the
    /// log.
    pub(crate) fn open(folder: Arc<dyn Folder>, identity: Identity) -> Result<(Storage, Option<String>), String> {
        let mut files = Files { folder: folder.clone(), identity };
        let mut disk = Disk::default();
        let mut warning = None;
        let failed = |name: &str, error: io::Error| cannot_write(&*folder, name, &error);
        let names = folder.names().map_err(|error| cannot_read(&*folder, DIRECTORY, &error))?;
        let mut announced = None;
        let mark = synced::read(&*folder);
        let mut generation = 0;
        let mut facts = Facts::default();
        if let Some(mut reader) = Reader::open(&*folder, WAL)? {
            let ((Identity { node, cluster, founders }, base), extension) = reader.extended_value()?;
            (generation, facts) = extension.unwrap_or_default();
            if (node, &cluster) != (files.identity.node, &files.identity.cluster) {
                let path = reader.path;
                let remedy = format!("--id {node} --cluster {cluster}, or another folder");
                return Err(format!("{path} belongs to {node} of the cluster `{cluster}`: expected {remedy}"));
            }
            files.identity.founders = founders;
            disk = Disk::starting_after(base);
            let mut was_sealed = false;
            while !was_sealed || !reader.is_at_end() {
                let writes: Vec<Write> = reader.value()?;
                was_sealed |= writes.is_empty();
                for write in writes {
                    match write {
                        Write::Install { snapshot, .. } => announced = Some(snapshot.base()),
                        write if disk.can_take(&write) => _ = disk.write(&write),
                        _ => return Err(reader.damage()),
                    }
                }
            }
            let path = &reader.path;
            let torn = reader.unread_bytes();
            // An earlier release writes no generation, and leaves the mark as it was.
            if extension.is_some() {
                mark.check(Mark { generation, length: reader.position as u64 }).map_err(|what| lost(path, &what))?;
            }
            let is_unchecked = extension.is_some() && mark.generation == 0;
            let doubt = if is_unchecked { "; `synced` is unreadable, so that could also be damage" } else { "" };
            warning = (torn > 0)
                .then(|| format!("{path} ended in an incomplete write of {torn} bytes, which is removed{doubt}"));
        } else if names.iter().any(|name| [SNAPSHOT, HAS_WAL, synced::NAME].contains(&name.as_str())) {
            return Err(lost(&folder.path(WAL), "is missing"));
        }
        // A crash may have come between a new snapshot and the log that goes with it.
        let base = disk.log().base();
        match files.read_snapshot()? {
            Some(snapshot) if [Some(base), announced].contains(&Some(snapshot.base())) => {
                disk.write(&Write::Install { term: None, snapshot: Arc::new(snapshot) });
            }
            None if base.index == LogIndex::ZERO => {}
            _ => return Err(lost(&folder.path(SNAPSHOT), "is missing, or does not go with the log")),
        }
        if !disk.is_possible() || files.identity.founders > MAX_NODES {
            return Err(lost(&folder.path(WAL), "is damaged: no node writes such a log"));
        }
        for name in names.iter().filter(|name| name.ends_with(PARTIAL)) {
            folder.remove(name).map_err(|error| failed(name, error))?;
        }
        // What a killed process has written can be read, but need not be on the disk yet.
        let generation = generation.max(mark.generation).wrapping_add(1);
        folder.sync().map_err(|error| failed(DIRECTORY, error))?;
        let wal = files.prepare_log(&disk, generation, facts).map_err(|error| failed(WAL, error))?;
        files.replace_log().map_err(|error| failed(WAL, error))?;
        folder.create(HAS_WAL).map_err(|error| failed(HAS_WAL, error))?;
        let mark = Mark { generation, length: wal.position };
        let marker = Marker::create(&*folder, mark).map_err(|error| failed(synced::NAME, error))?;
        folder.sync().map_err(|error| failed(DIRECTORY, error))?;
        Ok((Storage { files, disk, facts, wal, generation, marker, is_sealed: true }, warning))
    }

    /// Returns when the batch is on the disk. After an error, the storage must not be used again.
    pub(crate) fn store(&mut self, batch: &Batch, now: Instant) -> Result<Vec<Receipt>, String> {
        if let Some(facts) = batch.facts {
            self.facts = facts;
            self.rewrite_log()?;
        }
        let receipts = self.write(&batch.writes)?;
        self.marker.sync_if_due(now).map_err(|error| self.cannot_write(synced::NAME, &error))?;
        self.check_presence().map(|()| receipts)
    }

    /// For a quiet moment: makes sure that damage to the last writes cannot pass for a torn end.
    pub(crate) fn seal(&mut self) -> Result<(), String> {
        if !self.is_sealed {
            self.append(&[])?;
            self.marker.sync().map_err(|error| self.cannot_write(synced::NAME, &error))?;
        }
        self.check_presence()
    }

    fn write(&mut self, writes: &[Write]) -> Result<Vec<Receipt>, String> {
        let mut receipts = Vec::with_capacity(writes.len());
        let mut appended = Vec::new();
        for write in writes {
            let (Write::Compact { snapshot, .. } | Write::Install { snapshot, .. }) = write else {
                receipts.push(self.disk.write(write));
                appended.push(write.clone());
                continue;
            };
            let old = self.disk.clone();
            receipts.push(self.disk.write(write));
            // The log names the snapshot and has its term first. So an old copy of the log cannot pass for this one.
            let empty = Arc::new(Snapshot::new(snapshot.base(), snapshot.members, Arc::default()));
            appended.extend([self.disk.term_and_vote(), Write::Install { term: None, snapshot: empty }]);
            self.append(&std::mem::take(&mut appended))?;
            if let Write::Install { .. } = write {
                // The log waits for all of it anyway.
                self.files.write_snapshot(snapshot, usize::MAX)?;
            }
            let folder = &*self.files.folder;
            let renamed = folder.rename(&partial_snapshot(snapshot.index), SNAPSHOT).and_then(|()| folder.sync());
            renamed.map_err(|error| cannot_write(folder, SNAPSHOT, &error))?;
            let old_wal = self.rewrite_log()?;
            // To free the old entries and the old file takes a while.
            drop(std::thread::Builder::new().spawn(move || drop((old, old_wal))));
        }
        if appended.is_empty() { Ok(receipts) } else { self.append(&appended).map(|()| receipts) }
    }

    /// Returns the old log, if it is still open.
    fn rewrite_log(&mut self) -> Result<Option<Writer>, String> {
        self.generation = self.generation.wrapping_add(1);
        self.is_sealed = false;
        let wal = self.files.prepare_log(&self.disk, self.generation, self.facts);
        let wal = wal.map_err(|error| self.cannot_write(WAL, &error))?;
        // Not every file system of Windows can replace a file that is open, so there the old log is closed first.
        let old = cfg!(unix).then_some(std::mem::replace(&mut self.wal, wal));
        self.files.replace_log().map_err(|error| self.cannot_write(WAL, &error))?;
        self.mark().map(|()| old)
    }

    fn append(&mut self, writes: &[Write]) -> Result<(), String> {
        self.is_sealed = writes.is_empty();
        let appended = self.wal.push(&writes).and_then(|()| self.wal.file.sync());
        appended.map_err(|error| self.cannot_write(WAL, &error))?;
        self.mark()
    }

    fn mark(&mut self) -> Result<(), String> {
        let mark = Mark { generation: self.generation, length: self.wal.position };
        self.marker.write(mark).map_err(|error| self.cannot_write(synced::NAME, &error))
    }

    /// A file that somebody has deleted stays open, and takes writes that no later start will find.
    fn check_presence(&self) -> Result<(), String> {
        let folder = &*self.files.folder;
        let name = if folder.size(WAL).ok() != Some(self.wal.position) {
            WAL
        } else if self.disk.snapshot().is_some() && folder.size(SNAPSHOT).is_err() {
            SNAPSHOT
        } else {
            return Ok(());
        };
        let path = folder.path(name);
        let remedy = "if it was only moved, put it back and start the node again";
        Err(format!("{path} was deleted, moved or changed while the node ran: {remedy}; otherwise {REPLACE}"))
    }

    fn cannot_write(&self, name: &str, error: &io::Error) -> String {
        cannot_write(&*self.files.folder, name, error)
    }
}
