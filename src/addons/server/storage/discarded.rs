//! Keeps a copy of the log and the snapshot before a leader replaces writes in them.
//!
//! In Raft, a follower only ever loses entries that were never committed. But if other nodes have started from old
//! copies of their directories, such entries may have been acknowledged, and this disk may be the last to have them. A
//! node that can prove that stops (see `digests.rs`). If it can't, it follows the leader, and keeps what it had as
//! `discarded-N.wal` and `discarded-N.snapshot`, which `dump` and `recover` read like a directory.

use super::new_files::partial_log;
use super::{DIRECTORY, Files, SNAPSHOT, WAL};
use crate::addons::server::files::{Folder, ReadError};
use crate::addons::server::identity::Facts;
use crate::addons::server::is_client_write;
use crate::addons::server::lineage::Lineage;
use crate::raft::{Disk, Log, Write};
use crate::types::LogIndex;

/// A directory has at most this many discarded logs. docs/limits.md states it.
const KEPT_LOGS: u64 = 5;

/// What the names of the files of a discarded log begin with.
fn prefix(number: u64) -> String {
    format!("discarded-{number}.")
}

/// The number of the discarded log whose file of this `kind` has exactly this name. A similar name may be the user's.
fn number_in(name: &str, kind: &str) -> Option<u64> {
    let number = name.trim_matches(|c: char| !c.is_ascii_digit()).parse().ok()?;
    (name == prefix(number) + kind).then_some(number)
}

/// If `name` is that of a file of a discarded log, returns what the names of its files begin with.
pub(in crate::addons::server) fn discarded_prefix(name: &str) -> Option<String> {
    number_in(name, WAL).or(number_in(name, SNAPSHOT)).map(prefix)
}

/// The names of the discarded logs in a directory, oldest first.
pub(in crate::addons::server) fn discarded_logs(folder: &dyn Folder) -> Result<Vec<String>, ReadError> {
    let mut names = folder.names().map_err(|error| ReadError::io(folder, DIRECTORY, error))?;
    names.retain(|name| number_in(name, WAL).is_some());
    names.sort_by_key(|name| number_in(name, WAL));
    Ok(names)
}

/// The last entry that a client has written, or else the end of the snapshot, which may hold any number of them.
fn last_write(log: &Log) -> LogIndex {
    let mut latest_first = (log.base().index.0 + 1..=log.last_index().0).rev().map(LogIndex);
    latest_first.find(|index| log.get(*index).is_some_and(is_client_write)).unwrap_or(log.base().index)
}

/// Whether `write` would remove a client's write from `disk` that isn't known to be in the leader's log.
pub(super) fn may_lose_writes(disk: &Disk, write: &Write) -> bool {
    let log = disk.log();
    match write {
        Write::Entries { after, .. } => *after < log.last_index() && *after < last_write(log),
        Write::Install { snapshot, .. } => {
            let last_write = last_write(log);
            let matches_log = log.digest_at(snapshot.index) == Some(snapshot.digest);
            if matches_log || last_write == LogIndex::ZERO {
                return false;
            }
            Lineage::of_disk(disk).agrees_with(&Lineage::in_snapshot(&snapshot.data), last_write) != Some(true)
        }
        _ => false,
    }
}

impl Files {
    /// Durably keeps `disk`, whose snapshot must be the one in use, as the next discarded log. Then deletes those that
    /// are beyond the limit. Returns what to tell the operator.
    pub(super) fn keep_discarded(&self, disk: &Disk, facts: Facts) -> Result<String, String> {
        let folder = &*self.folder;
        let names = folder.names().map_err(|error| self.cannot_write(DIRECTORY, &error))?;
        let numbers = |kind| names.iter().filter_map(move |name| number_in(name, kind));
        let number = numbers(WAL).max().unwrap_or(0).saturating_add(1);
        let wal = prefix(number) + WAL;
        let snapshot = prefix(number) + SNAPSHOT;

        // A crash may have left a snapshot without its log.
        if names.contains(&snapshot) {
            folder.remove(&snapshot).map_err(|error| self.cannot_write(&snapshot, &error))?;
        }
        if disk.snapshot().is_some() {
            folder.link(SNAPSHOT, &snapshot).map_err(|error| self.cannot_write(&snapshot, &error))?;
        }
        let any_generation = 1;
        let mut log = self.prepare_log(disk, any_generation, facts).map_err(|error| self.cannot_write(&wal, &error))?;
        self.replace(&wal, &partial_log(), &mut log.written)?;

        let mut notice = format!(
            "{} replaces its entries with the leader's, and keeps its former log as {}. No client was told that the \
             replaced writes succeeded, unless a node has run from an old copy of its directory. If so, `dump` and \
             `recover` can read them in that file",
            self.identity.node,
            folder.path(&wal)
        );
        for kind in [WAL, SNAPSHOT] {
            for expired in numbers(kind).filter(|old| old.saturating_add(KEPT_LOGS) <= number) {
                let name = prefix(expired) + kind;
                folder.remove(&name).map_err(|error| self.cannot_write(&name, &error))?;
                if kind == WAL {
                    notice += &format!(". It keeps only {KEPT_LOGS} such logs, so it has deleted {name}");
                }
            }
        }
        Ok(notice)
    }
}
