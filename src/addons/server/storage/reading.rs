//! Reads a node's log and snapshot, and decides whether they can be trusted. Nothing here writes.

use std::sync::Arc;

use super::{SNAPSHOT, WAL};
use crate::addons::server::files::{Fingerprint, Folder, ReadError, Reader};
use crate::addons::server::identity::{Facts, Identity};
use crate::addons::server::synced::{self, Mark, Synced};
use crate::addons::server::wire::Prefix;
use crate::protocol::Durable;
use crate::raft::{Base, Disk, Log, Members, Snapshot, Write};
use crate::types::{LogIndex, MAX_NODES, NodeId};

/// What a directory contains.
pub(in crate::addons::server) struct Contents {
    pub owner: Identity,
    pub disk: Disk,
    pub facts: Facts,
    /// Set if the log ended in a torn write, which `disk` leaves out.
    pub warning: Option<String>,
    /// Set if `disk` has only the intact part of what the node has stored. A node must not start from that.
    pub damage: Option<ReadError>,
    pub(super) generation: u64,
    pub(super) synced: Synced,
    pub(super) snapshot_file: Option<Fingerprint>,
    /// A snapshot that the log says was about to be put in place. A crash may have come before or after its rename.
    announced_snapshot: Option<Base>,
}

struct SnapshotFile {
    owner: Identity,
    snapshot: Snapshot,
    fingerprint: Fingerprint,
}

impl Contents {
    fn empty(owner: Identity) -> Contents {
        Contents {
            owner,
            disk: Disk::default(),
            facts: Facts::default(),
            warning: None,
            damage: None,
            generation: 0,
            synced: Synced::default(),
            snapshot_file: None,
            announced_snapshot: None,
        }
    }

    /// Reads the directory of a node that is starting with this `--id` and `--cluster`, or returns why it must not
    /// start from it.
    pub(super) fn for_node(folder: &dyn Folder, node: NodeId, cluster: &str) -> Result<Contents, ReadError> {
        let contents = read_log(folder)?.ok_or_else(|| missing_log(folder))?;
        let owner = &contents.owner;
        if !owner.matches(node, cluster) {
            let problem = format!(
                "belongs to {} of the cluster `{}`, but this node has --id {node} --cluster {cluster}",
                owner.node, owner.cluster
            );
            return Err(ReadError::misplaced(&folder.path(WAL), &problem));
        }
        contents.complete(folder)
    }

    /// Reads the directory of any stopped node. If it is damaged, returns what is intact and sets `damage`.
    pub(in crate::addons::server) fn of_stopped_node(folder: &dyn Folder) -> Result<Contents, ReadError> {
        let whole = read_log(folder).and_then(|log| log.ok_or_else(|| missing_log(folder))?.complete(folder));
        match whole {
            Ok(contents) => Ok(contents),
            // The files may well be intact, so using only some of them would lose data needlessly.
            Err(error @ ReadError::Io { .. }) => Err(error),
            Err(damage) => match salvage(folder)? {
                Some(intact) => Ok(Contents { damage: Some(damage), ..intact }),
                None => Err(damage),
            },
        }
    }

    /// The part of the log that the directory shows to be committed.
    pub(in crate::addons::server) fn committed(&self) -> Prefix {
        let log = self.disk.log();
        let stored = self.synced.committed;
        let applies_to_log = Prefix::of(log, stored.last) == Some(stored);
        let commit = if applies_to_log { stored.last } else { log.base().index };
        // A node adopts the cluster ID only once it is committed.
        let id_index = self.facts.cluster_id.and_then(|id| id.index_in(log));
        Prefix::of(log, commit.max(id_index.unwrap_or_default())).expect("the log has these entries")
    }

    /// Whether the keys and values can be computed. They can't if a salvaged log lacks the snapshot that it builds on.
    pub(in crate::addons::server) fn has_store(&self) -> bool {
        self.disk.snapshot().is_some() || self.disk.log().base().index == LogIndex::ZERO
    }

    /// Adds the snapshot to what [`read_log`] has found, and fails unless both are intact.
    ///
    /// The snapshot must be the one that the log starts after, or the one that it announces: a crash may have come
    /// between renaming a new snapshot and rewriting the log.
    fn complete(mut self, folder: &dyn Folder) -> Result<Contents, ReadError> {
        if let Some(damage) = self.damage {
            return Err(damage);
        }
        let log_base = self.disk.log().base();
        let is_expected = |base| base == log_base || Some(base) == self.announced_snapshot;
        match read_snapshot(folder)? {
            Some(file) if file.owner != self.owner => {
                return Err(ReadError::misplaced(&folder.path(SNAPSHOT), "belongs to another node"));
            }
            Some(file) if is_expected(file.snapshot.base()) => self.install(file),
            // A log that was never compacted needs no snapshot.
            None if log_base.index == LogIndex::ZERO => {}
            _ => return Err(ReadError::misplaced(&folder.path(SNAPSHOT), "is missing or does not match the log")),
        }
        if !self.disk.is_possible() || self.owner.founders > MAX_NODES {
            return Err(ReadError::lost(&folder.path(WAL), "is damaged (its contents are inconsistent)"));
        }
        Ok(self)
    }

    fn install(&mut self, file: SnapshotFile) {
        self.disk.write(&Write::Install { term: None, snapshot: Arc::new(file.snapshot) });
        self.snapshot_file = Some(file.fingerprint);
    }
}

fn missing_log(folder: &dyn Folder) -> ReadError {
    ReadError::misplaced(&folder.path(WAL), "is missing")
}

/// What the intact parts of a damaged directory add up to. Like a backup, that is a state that the node has been in,
/// or a prefix of that log. If the snapshot is lost, only the entries after it are left (see [`Contents::has_store`]).
fn salvage(folder: &dyn Folder) -> Result<Option<Contents>, ReadError> {
    let snapshot = unless_damaged(read_snapshot(folder))?;
    let Some(mut contents) = unless_damaged(read_log(folder))? else {
        let Some(file) = snapshot else { return Ok(None) };
        let mut contents = Contents::empty(file.owner.clone());
        contents.install(file);
        return Ok(Some(contents));
    };
    if let Some(file) = snapshot {
        let log = contents.disk.log();
        // The damage may have cut off the entries of the node's own snapshot, and the announcement of it.
        let is_own_and_recent = file.owner == contents.owner && file.snapshot.index >= log.base().index;
        // Equal logs give equal snapshots, so another node's will do if it fits.
        let fits_log = log.digest_at(file.snapshot.index) == Some(file.snapshot.digest);
        if is_own_and_recent || fits_log {
            contents.install(file);
        }
    }
    Ok(Some(contents))
}

/// Treats a damaged file like a missing one. A file that the disk can't deliver may be intact, so that stays an error.
fn unless_damaged<T>(read: Result<Option<T>, ReadError>) -> Result<Option<T>, ReadError> {
    match read {
        Err(ReadError::BadFile { .. }) => Ok(None),
        read => read,
    }
}

/// Reads the log that [`Contents::of_stopped_node`] has found to start after `base`, without loading the snapshot.
pub(in crate::addons::server) fn read_entries(folder: &dyn Folder, base: Base) -> Result<Log, ReadError> {
    // Without a log, only the snapshot was salvaged.
    let mut log = unless_damaged(read_log(folder))?.map(|contents| contents.disk.log().clone()).unwrap_or_default();
    log.install(base);
    Ok(log)
}

/// Replays the log up to any damage. Returns `None` if there is no log, and fails if even its header is unreadable.
fn read_log(folder: &dyn Folder) -> Result<Option<Contents>, ReadError> {
    let Some(mut reader) = Reader::open(folder, WAL)? else { return Ok(None) };
    let ((owner, base), extension) = reader.extended_value::<(Identity, Base), (u64, Facts)>()?;
    let (generation, facts) = extension.unwrap_or_default();
    let synced = synced::read(folder)?;
    let mut contents =
        Contents { disk: Disk::starting_after(base), facts, generation, synced, ..Contents::empty(owner) };
    if let Err(damage) = replay_writes(&mut reader, &mut contents) {
        contents.damage = Some(damage);
        return Ok(Some(contents));
    }

    // Release 0.1.2 writes no extension and doesn't update the mark, so the mark says nothing about its log.
    let mark = extension.is_some().then_some(synced.mark);
    if let Some(mark) = mark {
        let intact = Mark { generation, length: reader.position as u64 };
        contents.damage = mark.check(&reader.path, intact).err();
    }
    let torn_bytes = reader.unread_bytes();
    if torn_bytes > 0 && contents.damage.is_none() {
        let path = &reader.path;
        let mut warning = format!("{path} ended in an incomplete write of {torn_bytes} bytes, which was discarded");
        // Generations count from 1, so this is the default mark that stands in for an unreadable file.
        if mark.is_some_and(|mark| mark.generation == 0) {
            warning += "; the file `synced` is unreadable, so the log may instead be damaged";
        }
        contents.warning = Some(warning);
    }
    Ok(Some(contents))
}

/// Applies all intact records to `contents`, and leaves the reader in front of a torn last record, if there is one.
fn replay_writes(reader: &mut Reader, contents: &mut Contents) -> Result<(), ReadError> {
    // Everything up to the first empty record was synced before the file got its name, so no crash can have torn it.
    // A bad record in that part is damage even if it is the last one.
    let mut has_seen_empty_record = false;
    while !has_seen_empty_record || !reader.is_at_end() {
        let writes: Vec<Write> = reader.value()?;
        has_seen_empty_record |= writes.is_empty();
        for write in writes {
            if let Write::Install { snapshot, .. } = &write {
                // The log only names the snapshot. Its data is in a file of its own.
                contents.announced_snapshot = Some(snapshot.base());
            } else if contents.disk.can_take(&write) {
                contents.disk.write(&write);
            } else {
                return Err(reader.damage());
            }
        }
    }
    Ok(())
}

/// Returns `None` if there is no snapshot file.
fn read_snapshot(folder: &dyn Folder) -> Result<Option<SnapshotFile>, ReadError> {
    let Some(mut reader) = Reader::open(folder, SNAPSHOT)? else { return Ok(None) };
    let (owner, base, members, length): (Identity, Base, Members, usize) = reader.value()?;
    let mut data = Vec::with_capacity(reader.unread_bytes());
    while let Some(part) = reader.content() {
        data.extend_from_slice(part);
    }
    // The loop stops at a damaged record just as it does at the end of the file, so only the length can tell.
    if data.len() != length {
        return Err(reader.damage());
    }
    let fingerprint = reader.fingerprint();
    // The conversion below copies the data, so the file's bytes would make a third copy in memory.
    drop(reader);
    Ok(Some(SnapshotFile { owner, snapshot: Snapshot::new(base, members, data.into()), fingerprint }))
}
