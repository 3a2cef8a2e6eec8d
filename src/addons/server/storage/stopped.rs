//! The file `stopped`, which keeps a node stopped until an operator has dealt with the cause.
//!
//! Some evidence ends with the process: its commit index, what its peers have told it, and what it wrote to files that
//! have since been replaced. If a supervisor restarted such a node, it would look healthy, and could vote or let its
//! log be overwritten. Failures that a restart cures or finds again, such as a full disk, need no marker.
//!
//! Only the file's existence counts, so it works even if a crash or a full disk has left it empty.

use std::io::{self, ErrorKind};

use super::{Files, HAS_WAL, WAL};
use crate::addons::server::files::{Folder, Mismatch};
use crate::addons::server::remedies::{REPLACE, see};

pub(super) const NAME: &str = "stopped";
const FORMAT_LINE: &str = "raft-playground stopped 1\n";
const MANUAL_SECTION: &str = "When a node stays stopped";

/// Fails if the directory, which holds the files `names`, has a marker.
pub(super) fn check(folder: &dyn Folder, names: &[String]) -> Result<(), String> {
    if !names.iter().any(|name| name == NAME) {
        return Ok(());
    }
    let bytes = folder.read(NAME).unwrap_or_default();
    let text = String::from_utf8_lossy(&bytes);
    let reason = text.strip_prefix(FORMAT_LINE).and_then(|rest| rest.lines().next());
    Err(format!(
        "this node stopped to protect the cluster's data, and will not start while {} exists: {} before you delete \
         that file. The reason was: {}",
        folder.path(NAME),
        see(MANUAL_SECTION),
        reason.unwrap_or("unknown, because the file is unreadable")
    ))
}

fn write(folder: &dyn Folder, reason: &str) -> io::Result<()> {
    // If the whole directory is gone, the next start would create it and take the node for a new one.
    folder.create_if_missing()?;
    let mut file = folder.create(NAME)?;
    // The name comes first, because it is what counts, and a full disk may have no room for the text.
    folder.sync()?;
    let text = format!("{FORMAT_LINE}{reason}\nBefore you delete this file, {}.\n", see(MANUAL_SECTION));
    file.write_all(text.as_bytes())?;
    file.sync()?;
    // Without this, deleting the marker could leave a directory that passes for a new one.
    folder.create(HAS_WAL)?;
    folder.sync()
}

impl Files {
    /// Writes the marker, and returns the node's last message. `reason` has no final period. If several threads have a
    /// reason, the first one counts, and the others wait until its marker is written.
    pub(crate) fn stay_stopped(&self, reason: &str) -> String {
        let path = self.folder.path(NAME);
        let message = self.stop_message.get_or_init(|| match write(&*self.folder, reason) {
            Ok(()) => format!("{reason}. The node will not start while {path} exists: {}.", see(MANUAL_SECTION)),
            Err(error) => format!(
                "{reason}. The node could not write {path} ({error}), so it may not stay stopped: turn off automatic \
                 restarts now, and {}.",
                see(MANUAL_SECTION)
            ),
        });
        message.clone()
    }

    /// Returns the node's last message after the log or the snapshot in use has failed its check.
    pub(super) fn stop_for_mismatch(&self, name: &str, mismatch: &Mismatch) -> String {
        let remedy = format!(
            "if it was only moved, put it back (a moved directory must replace the one that the node leaves in its \
             place); otherwise {REPLACE}"
        );
        let message = mismatch.message(&*self.folder, name, &remedy);
        match mismatch {
            Mismatch::Changed(_) => self.stay_stopped(&message),
            Mismatch::Unreadable(_) => message,
        }
    }

    /// Returns the node's last message after any `failure`. A deleted directory can first show as a harmless one, such
    /// as a snapshot that can't be written.
    pub(crate) fn stop_after(&self, failure: String) -> String {
        match self.folder.stat(WAL) {
            Err(error) if error.kind() == ErrorKind::NotFound => self.stop_for_mismatch(WAL, &error.into()),
            _ => failure,
        }
    }
}
