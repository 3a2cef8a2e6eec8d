//! Reads a node's log and snapshot at startup, and decides whether the node can trust them. Nothing here writes.

use std::sync::Arc;

use super::{Files, SNAPSHOT, USED_FOLDER_FILES, WAL};
use crate::addons::server::files::{Fingerprint, Reader, lost, misplaced};
use crate::addons::server::identity::{Facts, Identity};
use crate::addons::server::synced::Mark;
use crate::protocol::Durable;
use crate::raft::{Base, Disk, Members, Snapshot, Write};
use crate::types::{LogIndex, MAX_NODES};

/// What a directory contains. The default describes a new one.
#[derive(Default)]
pub(super) struct Recovered {
    pub disk: Disk,
    pub facts: Facts,
    pub generation: u64,
    pub snapshot_file: Option<Fingerprint>,
    /// Set if the log ended in a torn write, which `disk` leaves out.
    pub warning: Option<String>,
    /// A snapshot that the log says was about to be put in place. A crash may have come before or after its rename.
    announced_snapshot: Option<Base>,
}

/// Reads the directory that holds the files `names`, or returns why the node must not start from it.
///
/// If there is a log, this also sets `files.identity.founders` to the stored number, which overrides the command line.
pub(super) fn recover(files: &mut Files, names: &[String], mark: Mark) -> Result<Recovered, String> {
    let was_used = names.iter().any(|name| USED_FOLDER_FILES.contains(&name.as_str()));
    let mut recovered = match Reader::open(&*files.folder, WAL)? {
        Some(reader) => read_log(reader, &mut files.identity, mark)?,
        // Starting with an empty log would forget votes and entries that other nodes rely on.
        None if was_used => return Err(misplaced(&files.folder.path(WAL), "is missing")),
        None => Recovered::default(),
    };
    restore_snapshot(files, &mut recovered)?;
    if !recovered.disk.is_possible() || files.identity.founders > MAX_NODES {
        return Err(lost(&files.folder.path(WAL), "is damaged (its contents are inconsistent)"));
    }
    Ok(recovered)
}

/// Replays the log, after checking that it belongs to `identity`. Fails if it is shorter or older than `mark` demands.
fn read_log(mut reader: Reader, identity: &mut Identity, mark: Mark) -> Result<Recovered, String> {
    let ((owner, base), extension) = reader.extended_value::<(Identity, Base), (u64, Facts)>()?;
    let Identity { node, cluster, founders } = owner;
    if node != identity.node || cluster != identity.cluster {
        let problem = format!(
            "belongs to {node} of the cluster `{cluster}`, but this node has --id {} --cluster {}",
            identity.node, identity.cluster
        );
        return Err(misplaced(&reader.path, &problem));
    }
    identity.founders = founders;

    let (generation, facts) = extension.unwrap_or_default();
    let mut recovered = Recovered { disk: Disk::starting_after(base), facts, generation, ..Recovered::default() };
    replay_writes(&mut reader, &mut recovered)?;

    // Release 0.1.2 writes no extension and doesn't update the mark, so the mark says nothing about its log.
    let mark_applies = extension.is_some();
    if mark_applies {
        let intact = Mark { generation, length: reader.position as u64 };
        mark.check(&reader.path, intact)?;
    }
    let torn_bytes = reader.unread_bytes();
    if torn_bytes > 0 {
        let path = &reader.path;
        let mut warning = format!("{path} ended in an incomplete write of {torn_bytes} bytes, which was discarded");
        // Generations count from 1, so this is the default mark that stands in for an unreadable file.
        if mark_applies && mark.generation == 0 {
            warning += "; the file `synced` is unreadable, so the log may instead be damaged";
        }
        recovered.warning = Some(warning);
    }
    Ok(recovered)
}

/// Applies all intact records to `recovered`, and leaves the reader in front of a torn last record, if there is one.
fn replay_writes(reader: &mut Reader, recovered: &mut Recovered) -> Result<(), String> {
    // Everything up to the first empty record was synced before the file got its name, so no crash can have torn it.
    // A bad record in that part is damage even if it is the last one.
    let mut has_seen_empty_record = false;
    while !has_seen_empty_record || !reader.is_at_end() {
        let writes: Vec<Write> = reader.value()?;
        has_seen_empty_record |= writes.is_empty();
        for write in writes {
            if let Write::Install { snapshot, .. } = &write {
                // The log only names the snapshot. Its data is in a file of its own.
                recovered.announced_snapshot = Some(snapshot.base());
            } else if recovered.disk.can_take(&write) {
                recovered.disk.write(&write);
            } else {
                return Err(reader.damage());
            }
        }
    }
    Ok(())
}

/// Adds the snapshot file to `recovered`. It must be the one that the log starts after, or the one that it announces:
/// a crash may have come between renaming a new snapshot and rewriting the log.
fn restore_snapshot(files: &Files, recovered: &mut Recovered) -> Result<(), String> {
    let log_base = recovered.disk.log().base();
    match read_snapshot(files)? {
        Some((snapshot, file))
            if snapshot.base() == log_base || Some(snapshot.base()) == recovered.announced_snapshot =>
        {
            recovered.disk.write(&Write::Install { term: None, snapshot: Arc::new(snapshot) });
            recovered.snapshot_file = Some(file);
            Ok(())
        }
        // A log that was never compacted needs no snapshot.
        None if log_base.index == LogIndex::ZERO => Ok(()),
        _ => Err(misplaced(&files.folder.path(SNAPSHOT), "is missing or does not match the log")),
    }
}

/// Returns `None` if there is no snapshot file.
fn read_snapshot(files: &Files) -> Result<Option<(Snapshot, Fingerprint)>, String> {
    let Some(mut reader) = Reader::open(&*files.folder, SNAPSHOT)? else { return Ok(None) };
    let (owner, base, members, length): (Identity, Base, Members, usize) = reader.value()?;
    if owner != files.identity {
        return Err(misplaced(&reader.path, "belongs to another node"));
    }
    let mut data = Vec::new();
    while let Some(part) = reader.content() {
        data.extend_from_slice(part);
    }
    // The loop stops at a damaged record just as it does at the end of the file, so only the length can tell.
    if data.len() != length {
        return Err(reader.damage());
    }
    Ok(Some((Snapshot::new(base, members, data.into()), reader.fingerprint())))
}
