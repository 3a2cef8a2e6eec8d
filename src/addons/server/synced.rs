//! The file `synced`, which says how much of the log is known to be on the disk, and how much to be committed.
//!
//! Damage to the end of a log looks exactly like a write that a crash has torn, so the log alone cannot tell whether
//! the node has acknowledged what is missing. The mark is written after each fsync of the log, and is therefore a lower
//! bound. It may lag after a power cut, and so needs an fsync of its own only now and then.
//!
//! Raft doesn't need the commit index after a restart, but `digests.rs` does: without it, a leader that lacks committed
//! entries looks like one that repairs an ordinary conflict. It is a lower bound, too.

use std::io;
use std::time::{Duration, Instant};

use serde::{Deserialize, Serialize};

use super::files::{File, Folder, Mismatch, OTHER_CONTENT, ReadError};
use super::record;
use super::wire::Prefix;

pub(super) const NAME: &str = "synced";
const FORMAT: u8 = 1;
/// How far the mark on the disk lags under load. docs/real-cluster/storage.md states it.
const LAG: Duration = Duration::from_secs(1);

/// A position in the log: the first `length` bytes of this generation are durable.
#[derive(Clone, Copy, Default, Serialize, Deserialize)]
pub(super) struct Mark {
    pub generation: u64,
    pub length: u64,
}

impl Mark {
    /// Checks the log at `path`, which is intact up to `found`, against this mark.
    pub(super) fn check(self, path: &str, found: Mark) -> Result<(), ReadError> {
        if found.generation < self.generation {
            Err(ReadError::misplaced(path, "is an old copy"))
        } else if found.generation == self.generation && found.length < self.length {
            let problem = format!("is damaged or truncated near byte {} (it had {} bytes)", found.length, self.length);
            Err(ReadError::lost(path, &problem))
        } else {
            Ok(())
        }
    }
}

/// The content of the file. The default is satisfied by every log.
#[derive(Clone, Copy, Default)]
pub(super) struct Synced {
    pub mark: Mark,
    /// Its digest shows whether it applies to the log beside it.
    pub committed: Prefix,
}

/// Returns the default if the file is missing or damaged: release 0.1.2 writes none, and a power cut can tear it.
pub(super) fn read(folder: &dyn Folder) -> Result<Synced, ReadError> {
    let bytes = match folder.read(NAME) {
        Err(error) if error.kind() == io::ErrorKind::NotFound => Vec::new(),
        read => read.map_err(|error| ReadError::io(folder, NAME, error))?,
    };
    let decoded = record::content(&bytes, 0).and_then(|content| postcard::take_from_bytes(content).ok());
    let Some(((FORMAT, mark), rest)) = decoded else { return Ok(Synced::default()) };
    // Release 0.1.7 neither writes nor reads the rest.
    Ok(Synced { mark, committed: postcard::from_bytes(rest).unwrap_or_default() })
}

/// Keeps the file up to date.
pub(super) struct Marker {
    file: Box<dyn File>,
    /// What the file must contain: the last mark, and the rest of an earlier one if that was longer.
    written: Vec<u8>,
    is_synced: bool,
    /// When the first mark was written that is not synced yet.
    unsynced_since: Option<Instant>,
}

impl Marker {
    pub(super) fn create(folder: &dyn Folder, content: Synced) -> io::Result<Marker> {
        let file = folder.create_overwritable(NAME)?;
        let mut marker = Marker { file, written: Vec::new(), is_synced: false, unsynced_since: None };
        marker.write(content)?;
        // Creating the file emptied it, and an empty file would let an old copy of the log pass.
        marker.sync()?;
        Ok(marker)
    }

    /// Replaces the mark, without syncing it.
    pub(super) fn write(&mut self, Synced { mark, committed }: Synced) -> io::Result<()> {
        self.is_synced = false;
        let mut bytes = Vec::with_capacity(64);
        record::push(&mut bytes, 0, &(FORMAT, mark, committed));
        self.file.overwrite(&bytes)?;
        bytes.extend(self.written.iter().skip(bytes.len()));
        self.written = bytes;
        Ok(())
    }

    /// Fails if another program has changed the file. A change between this check and the next write can go unnoticed
    /// but does no harm, because that write replaces the whole mark.
    pub(super) fn check(&self, folder: &dyn Folder) -> Result<(), Mismatch> {
        let bytes = folder.read(NAME)?;
        if bytes != self.written {
            return Err(Mismatch::Changed(OTHER_CONTENT.into()));
        }
        Ok(())
    }

    /// Call this after writing a mark. It syncs once the oldest unsynced mark is [`LAG`] old.
    pub(super) fn sync_if_due(&mut self, now: Instant) -> io::Result<()> {
        let unsynced_since = *self.unsynced_since.get_or_insert(now);
        if now >= unsynced_since + LAG {
            self.sync()?;
        }
        Ok(())
    }

    pub(super) fn sync(&mut self) -> io::Result<()> {
        if !self.is_synced {
            self.file.sync()?;
            self.is_synced = true;
            self.unsynced_since = None;
        }
        Ok(())
    }
}
