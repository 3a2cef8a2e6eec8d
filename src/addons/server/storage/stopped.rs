//! The file `stopped`, which keeps a node stopped until an operator has dealt with the cause.
//!
//! Some evidence ends with the process: what its peers have told it, and what it wrote to files that have since been
//! replaced. If a supervisor restarted such a node, it would look healthy, and could vote or let its log be
//! overwritten. Failures that a restart cures or finds again, such as a full disk, need no marker.
//!
//! Only the file's existence counts, so it works even if a crash or a full disk has left it empty.

use std::io::{self, ErrorKind};

use super::{Files, WAL};
use crate::addons::server::files::{Folder, Mismatch, ReadError, cannot_read, describe_change};
use crate::addons::server::remedies::{USE_LAST_DIRECTORY, advise, advise_on_stop, without_former_advice};

pub(super) const NAME: &str = "stopped";
const FORMAT_LINE: &str = "raft-playground stopped 1\n";

/// Fails if the directory, which holds the files `names`, has a marker.
pub(super) fn check(folder: &dyn Folder, names: &[String]) -> Result<(), String> {
    if !names.iter().any(|name| name == NAME) {
        return Ok(());
    }
    let reason = stop_reason(folder).map_err(ReadError::for_node)?;
    let observation = format!(
        "this node stopped to protect the cluster's data, and will not start while {} exists. The reason was: {}",
        folder.path(NAME),
        reason.as_deref().unwrap_or("unknown, because the file is unreadable")
    );
    Err(advise_on_stop(observation))
}

/// The reason in the directory's marker, unless there is no marker or it has no reason.
pub(in crate::addons::server) fn stop_reason(folder: &dyn Folder) -> Result<Option<String>, ReadError> {
    let bytes = match folder.read(NAME) {
        Err(error) if error.kind() == ErrorKind::NotFound => return Ok(None),
        read => read.map_err(|error| ReadError::io(folder, NAME, error))?,
    };
    let text = String::from_utf8_lossy(&bytes);
    let reason = text.strip_prefix(FORMAT_LINE).and_then(|rest| rest.lines().next());
    Ok(reason.map(|reason| without_former_advice(reason).into()))
}

fn write(folder: &dyn Folder, reason: &str) -> io::Result<()> {
    // A file that somebody else has put here keeps the node stopped just as well.
    if folder.names()?.iter().any(|name| name == NAME) {
        return folder.sync();
    }
    let mut file = folder.create(NAME)?;
    // The name comes first, because it is what counts, and a full disk may have no room for the text.
    folder.sync()?;
    // The advice has its own line, so that a later release repeats only the reason.
    let advice = advise_on_stop("Do not delete this file yet");
    file.write_all(format!("{FORMAT_LINE}{reason}\n{advice}.\n").as_bytes())?;
    file.sync()
}

impl Files {
    /// Writes the marker, and returns the node's last message. `reason` has no final period. If several threads have a
    /// reason, the first one counts, and the others wait until its marker is written.
    pub(crate) fn stay_stopped(&self, reason: &str) -> String {
        let path = self.folder.path(NAME);
        let message = self.stop_message.get_or_init(|| match write(&*self.folder, reason) {
            Ok(()) => advise_on_stop(format!("{reason}. The node will not start while {path} exists")),
            // The whole directory is gone, and no node starts without one.
            Err(error) if error.kind() == ErrorKind::NotFound => advise(reason, USE_LAST_DIRECTORY),
            Err(error) => advise_on_stop(format!(
                "{reason}. The node could not write {path} ({error}), so it may not stay stopped: turn off automatic \
                 restarts now"
            )),
        });
        message.clone()
    }

    /// Returns the node's last message after the log or the snapshot in use has failed its check.
    pub(super) fn stop_for_mismatch(&self, name: &str, mismatch: &Mismatch) -> String {
        match mismatch {
            Mismatch::Changed(evidence) => self.stay_stopped(&describe_change(&*self.folder, name, evidence)),
            Mismatch::Unreadable(error) => cannot_read(&self.folder.path(name), error),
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
