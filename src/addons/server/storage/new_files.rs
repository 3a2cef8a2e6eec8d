//! Writes a whole snapshot or log under a temporary name, and then puts it in the place of the one in use.

use std::collections::BTreeMap;
use std::io;
use std::sync::atomic::{AtomicU64, Ordering};
use std::sync::{Arc, Mutex, MutexGuard, OnceLock};

use super::{DIRECTORY, HAS_WAL, PARTIAL, SNAPSHOT, WAL};
use crate::addons::server::files::{Fingerprint, Folder, Writer, cannot_write};
use crate::addons::server::identity::{Facts, Identity};
use crate::addons::server::lineage::Lineage;
use crate::addons::server::machine::Machine;
use crate::addons::server::synced::{self, Mark, Marker, Synced};
use crate::addons::server::wire::Prefix;
use crate::protocol::Durable;
use crate::raft::{Base, Disk, Entry, Members, Snapshot, Write};
use crate::types::{LogIndex, Term};

/// A large file is written and synced in parts. Otherwise an fsync of the log could have to wait for all of it.
const PART_BYTES: usize = 2 << 20;

fn partial_snapshot(index: LogIndex) -> String {
    format!("{SNAPSHOT}-{index}{PARTIAL}")
}

pub(super) fn partial_log() -> String {
    format!("{WAL}{PARTIAL}")
}

/// Whether a node gives exactly this name to a file that it is writing. A similar name may be the user's.
pub(super) fn is_partial(name: &str) -> bool {
    let digits = name.trim_matches(|c: char| !c.is_ascii_digit());
    name == partial_log() || digits.parse().is_ok_and(|index| name == partial_snapshot(LogIndex(index)))
}

/// Durably fills an empty directory for a node that has never run. The log of a node that joins is empty. That of a
/// founder begins with the cluster ID if `facts` has one, so that snapshots keep the ID, too.
pub(in crate::addons::server) fn create_with_log(
    folder: Arc<dyn Folder>,
    owner: Identity,
    facts: Facts,
) -> io::Result<()> {
    let mut disk = Disk::default();
    if owner.founders > 0
        && let Some(id) = facts.cluster_id
    {
        let term = Term(1);
        let entries = [Entry::plain(term, id.proposal())].into();
        disk.write(&Write::Entries { term: Some(term), after: LogIndex::ZERO, entries });
    }
    write_first_log(folder, owner, facts, &disk)
}

/// Durably fills an empty directory, as if its owner had installed a snapshot of `machine` and then stopped.
///
/// The snapshot is written as it is encoded, because holding all of it would take half as much memory again.
pub(in crate::addons::server) fn create_with_snapshot(
    folder: Arc<dyn Folder>,
    owner: Identity,
    facts: Facts,
    base: Base,
    members: Members,
    machine: &Machine,
) -> io::Result<()> {
    let lineage = Lineage::starting_at(base).encode();
    let length: usize = machine.encode_in_parts(&lineage).map(|part| part.len()).sum();
    let name = partial_snapshot(base.index);
    let mut writer = Writer::create(&*folder, &name, SNAPSHOT, &(&owner, base, members, length))?;
    for part in machine.encode_in_parts(&lineage) {
        writer.push_bytes(&part)?;
    }
    writer.file.sync()?;
    drop(writer);
    folder.rename(&name, SNAPSHOT)?;

    // The log needs only to know where the snapshot ends.
    let mut disk = Disk::default();
    disk.write(&Write::TermAndVote { term: base.term, vote: None });
    disk.write(&Write::Install { term: None, snapshot: Arc::new(Snapshot::new(base, members, Arc::default())) });
    write_first_log(folder, owner, facts, &disk)
}

fn write_first_log(folder: Arc<dyn Folder>, owner: Identity, facts: Facts, disk: &Disk) -> io::Result<()> {
    let first_generation = 1;
    Files::new(folder.clone(), owner).prepare_log(disk, first_generation, facts)?;
    folder.rename(&partial_log(), WAL)?;
    folder.sync()
}

/// A folder with its owner: all that another thread needs to write a snapshot.
#[derive(Clone)]
pub(crate) struct Files {
    pub(super) folder: Arc<dyn Folder>,
    pub identity: Identity,
    /// The snapshots that are written but not in place yet, by their last entry.
    prepared: Arc<Mutex<BTreeMap<LogIndex, Fingerprint>>>,
    /// How many fsyncs of snapshots have returned.
    snapshot_syncs: Arc<AtomicU64>,
    /// Set by [`Files::stay_stopped`].
    pub(super) stop_message: Arc<OnceLock<String>>,
}

impl Files {
    pub(super) fn new(folder: Arc<dyn Folder>, identity: Identity) -> Files {
        Files {
            folder,
            identity,
            prepared: Arc::default(),
            snapshot_syncs: Arc::default(),
            stop_message: Arc::default(),
        }
    }

    /// A number that keeps growing as long as the disk takes a snapshot, however large that is.
    pub(in crate::addons::server) fn snapshot_progress(&self) -> u64 {
        self.snapshot_syncs.load(Ordering::Relaxed)
    }

    fn prepared(&self) -> MutexGuard<'_, BTreeMap<LogIndex, Fingerprint>> {
        self.prepared.lock().expect("a node does not go on after a panic")
    }

    /// Writes a snapshot beside the one in use. [`Write::Compact`] then puts it in its place.
    pub(in crate::addons::server) fn prepare_snapshot(&self, snapshot: &Snapshot) -> Result<(), String> {
        self.write_snapshot(snapshot, PART_BYTES)
    }

    /// Writes a snapshot under its temporary name, with an fsync after every `bytes_per_sync` bytes and at the end.
    pub(super) fn write_snapshot(&self, snapshot: &Snapshot, bytes_per_sync: usize) -> Result<(), String> {
        let write = || -> io::Result<Fingerprint> {
            let header = (&self.identity, snapshot.base(), snapshot.members, snapshot.data.len());
            let mut writer = Writer::create(&*self.folder, &partial_snapshot(snapshot.index), SNAPSHOT, &header)?;
            for synced_together in snapshot.data.chunks(bytes_per_sync) {
                for part in synced_together.chunks(PART_BYTES) {
                    writer.push_bytes(part)?;
                }
                writer.file.sync()?;
                self.snapshot_syncs.fetch_add(1, Ordering::Relaxed);
            }
            Ok(writer.written)
        };
        let written = write().map_err(|error| self.cannot_write(SNAPSHOT, &error))?;
        self.prepared().insert(snapshot.index, written);
        Ok(())
    }

    /// Removes a prepared snapshot that won't be used.
    pub(in crate::addons::server) fn remove_prepared_snapshot(&self, index: LogIndex) -> Result<(), String> {
        self.prepared().remove(&index);
        let name = partial_snapshot(index);
        self.folder.remove(&name).map_err(|error| {
            let path = self.folder.path(&name);
            format!("cannot delete {path} ({error}), so it stays until the next start: check the disk")
        })
    }

    /// Durably replaces the current snapshot with the prepared one that ends at `index`.
    pub(super) fn replace_snapshot(&self, index: LogIndex) -> Result<Fingerprint, String> {
        let mut file = self.prepared().remove(&index).expect("a snapshot is written before it is put in place");
        self.replace(SNAPSHOT, &partial_snapshot(index), &mut file)?;
        Ok(file)
    }

    /// Writes and syncs a new log under a temporary name. It holds the term, the vote, and the entries after the
    /// snapshot.
    pub(super) fn prepare_log(&self, disk: &Disk, generation: u64, facts: Facts) -> io::Result<Writer> {
        let name = partial_log();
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
    pub(super) fn replace_log(&self, prepared: &mut Writer) -> Result<(), String> {
        self.replace(WAL, &partial_log(), &mut prepared.written)
    }

    pub(super) fn replace(&self, name: &str, partial_name: &str, partial: &mut Fingerprint) -> Result<(), String> {
        // Up to the rename, damage to the new file costs nothing, because the old one is still there.
        let folder = &*self.folder;
        partial.check(folder, partial_name).map_err(|mismatch| mismatch.restart_message(folder, partial_name))?;
        self.folder.rename(partial_name, name).map_err(|error| self.cannot_write(name, &error))?;
        self.folder.sync().map_err(|error| self.cannot_write(name, &error))
    }

    /// Rewrites the log at startup, along with the two files that guard it. Returns the open log and its marker.
    ///
    /// What a killed process or a copy wrote can be read back even if it never reached the disk. The node is about to
    /// make promises based on it, so it must be made durable first.
    pub(super) fn start_generation(
        &self,
        disk: &Disk,
        generation: u64,
        facts: Facts,
        committed: Prefix,
    ) -> Result<(Writer, Marker), String> {
        if disk.snapshot().is_some() {
            // A node syncs its snapshots, but `cp` doesn't.
            self.folder.sync_file(SNAPSHOT).map_err(|error| self.cannot_write(SNAPSHOT, &error))?;
        }
        // A killed process may have renamed a snapshot. The name must be durable before a log that builds on it is.
        self.folder.sync().map_err(|error| self.cannot_write(DIRECTORY, &error))?;
        let mut wal = self.prepare_log(disk, generation, facts).map_err(|error| self.cannot_write(WAL, &error))?;
        // The log comes first. If a power cut kept the next two files but not the log, the node would refuse to start.
        self.replace_log(&mut wal)?;
        self.folder.create(HAS_WAL).map_err(|error| self.cannot_write(HAS_WAL, &error))?;
        let content = Synced { mark: Mark { generation, length: wal.written.length }, committed };
        let marker = Marker::create(&*self.folder, content).map_err(|error| self.cannot_write(synced::NAME, &error))?;
        // Their names must be durable too, or a directory whose log was deleted could pass for a new one.
        self.folder.sync().map_err(|error| self.cannot_write(DIRECTORY, &error))?;
        Ok((wal, marker))
    }

    pub(super) fn cannot_write(&self, name: &str, error: &io::Error) -> String {
        cannot_write(&*self.folder, name, error)
    }
}
