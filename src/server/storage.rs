//! The disk of a server: a write-ahead log, and the latest snapshot.
//!
//! Each file is a line with its format, followed by records. The first record says whose file it is and where it begins.
//! In `wal`, each further record has the writes of one fsync; in `snapshot`, a part of the data. A new file is written
//! beside the old one, synced and renamed. After each snapshot, and at each start, the log is written anew.
//!
//! A record is appended only after the one before it is synced, so a crash can tear only the last one. A bad record with
//! another behind it is damage. So is one before the first empty record, since the log had those before it got its name.

use std::io::{self, ErrorKind};
use std::sync::Arc;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use super::record::{self, HEADER_BYTES};
use crate::protocol::Durable;
use crate::raft::{Base, Disk, Members, Receipt, Snapshot, Write};
use crate::types::{LogIndex, NodeId};

const WAL: &str = "wal";
const SNAPSHOT: &str = "snapshot";
/// An empty file. It tells a folder whose log was deleted from a new one.
const HAS_WAL: &str = "has-wal";
const FORMAT: u32 = 1;
/// The end of the name of a file that is not in use yet.
const PARTIAL: &str = ".raft-partial";
/// A large file is written and synced in parts. Otherwise an fsync of the log could have to wait for all of it.
const PART_BYTES: usize = 2 << 20;

/// The files of one node. Tests put in a folder that loses what was not synced.
pub(crate) trait Folder: Send + Sync {
    /// For sentences.
    fn path(&self, name: &str) -> String;
    fn names(&self) -> io::Result<Vec<String>>;
    fn read(&self, name: &str) -> io::Result<Vec<u8>>;
    fn create(&self, name: &str) -> io::Result<Box<dyn File>>;
    fn rename(&self, from: &str, to: &str) -> io::Result<()>;
    fn remove(&self, name: &str) -> io::Result<()>;
    /// Makes the names of the files last.
    fn sync(&self) -> io::Result<()>;
}

pub(crate) trait File: io::Write + Send {
    fn sync(&mut self) -> io::Result<()>;
}

/// Whose folder it is.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub(crate) struct Identity {
    pub node: NodeId,
    pub cluster: String,
    /// The cluster began with the nodes from n1 to this number. Zero for a node that has joined it later.
    pub founders: u8,
}

/// The first line of a file.
fn format_line(name: &str) -> String {
    format!("raft-playground {name} {FORMAT}\n")
}

fn partial_snapshot(index: LogIndex) -> String {
    format!("{SNAPSHOT}-{index}{PARTIAL}")
}

struct Writer {
    file: Box<dyn File>,
    position: u64,
}

impl Writer {
    fn create(folder: &dyn Folder, name: &str, kind: &str, first: &impl Serialize) -> io::Result<Writer> {
        let mut writer = Writer { file: folder.create(name)?, position: 0 };
        writer.write(format_line(kind).as_bytes())?;
        writer.push(first).map(|()| writer)
    }

    fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.position += bytes.len() as u64;
        self.file.write_all(bytes)
    }

    fn push(&mut self, value: &impl Serialize) -> io::Result<()> {
        let mut bytes = Vec::with_capacity(1 << 10);
        record::push(&mut bytes, self.position, value);
        self.write(&bytes)
    }
}

struct Reader {
    path: String,
    bytes: Vec<u8>,
    position: usize,
}

impl Reader {
    /// None if the file does not exist.
    fn open(folder: &dyn Folder, name: &str) -> Result<Option<Reader>, String> {
        let (path, line) = (folder.path(name), format_line(name));
        match folder.read(name) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(format!("{path} cannot be read ({error}): repair that, and start the node again")),
            Ok(bytes) if bytes.starts_with(line.as_bytes()) => Ok(Some(Reader { path, bytes, position: line.len() })),
            Ok(_) => Err(format!(
                "{path} does not begin with `{}`: it is damaged, of a later release, or not the file of a node",
                line.trim_end()
            )),
        }
    }

    fn content(&mut self) -> Option<&[u8]> {
        let content = record::content(&self.bytes[self.position..], self.position as u64)?;
        self.position += HEADER_BYTES + content.len();
        Some(content)
    }

    fn value<T: DeserializeOwned>(&mut self) -> Result<T, String> {
        self.content().and_then(|content| postcard::from_bytes(content).ok()).ok_or_else(|| self.damage())
    }

    /// Whether the next record is incomplete or missing, and no other begins behind it.
    fn is_at_end(&self) -> bool {
        let is_header = |at: usize| record::length(&self.bytes[at..], at as u64).is_some();
        let (rest, position) = (&self.bytes[self.position..], self.position as u64);
        match record::length(rest, position) {
            Some(length) => rest.len() - HEADER_BYTES <= length && record::content(rest, position).is_none(),
            None => !(self.position + 1..self.bytes.len()).any(is_header),
        }
    }

    fn damage(&self) -> String {
        lost(&self.path, &format!("is damaged near byte {}", self.position))
    }
}

fn lost(path: &str, what: &str) -> String {
    format!("{path} {what}: remove this node from the cluster, and add it again with --join and an empty folder")
}

/// After a failed fsync, nobody knows what is on the disk, so the node must not try again.
fn cannot_write(folder: &dyn Folder, name: &str, error: &io::Error) -> String {
    let remedy = match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded | ErrorKind::FileTooLarge => "make room",
        _ => "check the disk",
    };
    format!("{} cannot be written ({error}), so the node stops: {remedy}, and start it again", folder.path(name))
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
        let write = || {
            let first = (&self.identity, snapshot.base(), snapshot.members, snapshot.data.len());
            let mut writer = Writer::create(&*self.folder, &partial_snapshot(snapshot.index), SNAPSHOT, &first)?;
            snapshot.data.chunks(PART_BYTES).try_for_each(|part| {
                writer.write(&record::header_of(writer.position, part))?;
                writer.write(part)?;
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
    fn prepare_log(&self, disk: &Disk) -> io::Result<Writer> {
        let (name, base) = (format!("{WAL}{PARTIAL}"), disk.snapshot().map(Snapshot::base).unwrap_or_default());
        let mut writer = Writer::create(&*self.folder, &name, WAL, &(&self.identity, base))?;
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

pub(crate) struct Storage {
    pub files: Files,
    /// What the files contain. Its entries share their memory with those of the node.
    pub disk: Disk,
    wal: Writer,
    /// Whether an empty record follows the last writes.
    is_sealed: bool,
}

impl Storage {
    /// Opens the folder of this node, or makes an empty one its own. Also returns a warning, if it has repaired the log.
    pub(crate) fn open(folder: Arc<dyn Folder>, identity: Identity) -> Result<(Storage, Option<String>), String> {
        let (mut files, mut disk, mut warning) = (Files { folder: folder.clone(), identity }, Disk::default(), None);
        let failed = |error| cannot_write(&*folder, WAL, &error);
        let (names, mut announced) = (folder.names().map_err(failed)?, None);
        if let Some(mut reader) = Reader::open(&*folder, WAL)? {
            let (Identity { node, cluster, founders }, base) = reader.value()?;
            if (node, &cluster) != (files.identity.node, &files.identity.cluster) {
                let (path, remedy) = (reader.path, format!("--id {node} --cluster {cluster}, or another folder"));
                return Err(format!("{path} belongs to {node} of the cluster `{cluster}`: expected {remedy}"));
            }
            (files.identity.founders, disk) = (founders, Disk::starting_after(base));
            let mut was_sealed = false;
            while !was_sealed || !reader.is_at_end() {
                let writes: Vec<Write> = reader.value()?;
                was_sealed |= writes.is_empty();
                for write in writes {
                    match write {
                        Write::Install { snapshot, .. } => announced = Some(snapshot.base()),
                        write => _ = disk.write(&write),
                    }
                }
            }
            let (path, torn) = (&reader.path, reader.bytes.len() - reader.position);
            warning =
                (torn > 0).then(|| format!("{path} ended in an incomplete write of {torn} bytes, which is removed"));
        } else if names.iter().any(|name| name == SNAPSHOT || name == HAS_WAL) {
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
        names.iter().filter(|name| name.ends_with(PARTIAL)).try_for_each(|name| folder.remove(name)).map_err(failed)?;
        // What a killed process has written can be read, but need not be on the disk yet.
        let wal = folder.sync().and_then(|()| files.prepare_log(&disk)).map_err(failed)?;
        files.replace_log().map_err(failed)?;
        folder.create(HAS_WAL).map_err(failed)?;
        Ok((Storage { files, disk, wal, is_sealed: true }, warning))
    }

    /// Returns when all these writes are on the disk. After an error, the storage must not be used again.
    pub(crate) fn write(&mut self, writes: &[Write]) -> Result<Vec<Receipt>, String> {
        let (mut receipts, mut appended) = (Vec::with_capacity(writes.len()), Vec::new());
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
                self.files.prepare_snapshot(snapshot)?;
            }
            let folder = &*self.files.folder;
            let renamed = folder.rename(&partial_snapshot(snapshot.index), SNAPSHOT).and_then(|()| folder.sync());
            renamed.map_err(|error| cannot_write(folder, SNAPSHOT, &error))?;
            let wal = self.files.prepare_log(&self.disk).map_err(|error| cannot_write(folder, WAL, &error))?;
            // Not every file system of Windows can replace a file that is open, so there the old log is closed first.
            let old_wal = cfg!(unix).then_some(std::mem::replace(&mut self.wal, wal));
            self.files.replace_log().map_err(|error| cannot_write(folder, WAL, &error))?;
            // To free the old entries and the old file takes a while.
            drop(std::thread::Builder::new().spawn(move || drop((old, old_wal))));
        }
        if appended.is_empty() { Ok(receipts) } else { self.append(&appended).map(|()| receipts) }
    }

    /// For a quiet moment: appends an empty record, so that damage to the last writes cannot pass for a torn end.
    pub(crate) fn seal(&mut self) -> Result<(), String> {
        if self.is_sealed { Ok(()) } else { self.append(&[]) }
    }

    fn append(&mut self, writes: &[Write]) -> Result<(), String> {
        self.is_sealed = writes.is_empty();
        let appended = self.wal.push(&writes).and_then(|()| self.wal.file.sync());
        appended.map_err(|error| cannot_write(&*self.files.folder, WAL, &error))
    }
}
