//! All advice about a node's data.
//!
//! Operators follow advice literally, and one node can't tell which directories are right, or whether a majority is
//! left. So a message never says what to remove or to start. It says what this node saw, says to keep every directory,
//! and names one [`Procedure`]. Only failures that leave the data intact, such as a full disk, get a direct remedy.

use std::fmt::Display;
use std::io::{self, ErrorKind};
use std::path::Path;

use crate::types::NodeId;

/// The title of a section in docs/real-cluster/operations.md. tests/addons/server/remedies.rs follows each one.
#[derive(Clone, Copy)]
pub(super) struct Procedure(&'static str);

const START_CLUSTER: Procedure = Procedure("Start a cluster");
pub(super) const ADD_NODE: Procedure = Procedure("Add a node");
/// For a node that hasn't started, and whose files may be intact elsewhere.
pub(super) const USE_LAST_DIRECTORY: Procedure = Procedure("Restart from the last directory");
/// For a node whose own files are damaged.
pub(super) const REPLACE_DISK: Procedure = Procedure("Replace a disk");
/// For a directory that `cluster` misses.
pub(super) const REPAIR_LOCAL_CLUSTER: Procedure = Procedure("Repair a local cluster");
/// For a cluster without a majority, and for nodes that contradict each other, of which either may be right.
pub(super) const RECOVER_CLUSTER: Procedure = Procedure("Recover a cluster");
const RESOLVE_STOP: Procedure = Procedure("When a node stays stopped");

/// The remedy if a file was changed that the next start writes anew.
pub(super) const RESTART: &str = "the node does not need that file to recover, so start it again";

/// The whole message for an `observation`, which has no final period.
pub(super) fn advise(observation: impl Display, Procedure(title): Procedure) -> String {
    let anchor = title.to_lowercase().replace(' ', "-");
    format!(
        "{observation}. Keep every data directory, and follow \"{title}\" in the manual \
         (docs/real-cluster/operations.md#{anchor})"
    )
}

/// The whole message about a `--data` without any files of a node. Usually the path is wrong, so `init` comes last.
pub(super) fn advise_on_empty_directory(observation: impl Display, node: NodeId) -> String {
    let advice = advise(format!("{observation}. If {node} has run before, check --data"), USE_LAST_DIRECTORY);
    let [Procedure(start), Procedure(add)] = [START_CLUSTER, ADD_NODE];
    format!(
        "{advice}. If {node} has never run, `raft-playground init` creates its directory: \
         see \"{start}\" or \"{add}\""
    )
}

/// The whole message about a node that stays stopped.
pub(super) fn advise_on_stop(observation: impl Display) -> String {
    let Procedure(recovery) = RECOVER_CLUSTER;
    let advice = advise(observation, RESOLVE_STOP);
    format!("{advice}, or \"{recovery}\" if logs differ or no majority is left")
}

/// The observation in the reason of a `stopped` file. Release 0.1.5 stored advice after it, which could lose writes.
pub(super) fn without_former_advice(reason: &str) -> &str {
    const OPENINGS: [&str; 4] =
        [": if it was only moved", ": start it with its up-to-date", ": to add n", ". Keep this node's data directory"];
    let parts = OPENINGS.iter().find_map(|opening| reason.rsplit_once(opening));
    parts.map_or(reason, |(observation, _)| observation)
}

/// How to fix a file system error while keeping the node's data.
pub(super) fn for_io_error(error: &io::Error) -> &'static str {
    match error.kind() {
        ErrorKind::PermissionDenied => {
            "if the directory or its files belong to another user, run as that user or change their owner; otherwise \
             correct their permissions"
        }
        ErrorKind::ReadOnlyFilesystem => "make the file system writable",
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => "free some disk space",
        ErrorKind::FileTooLarge => "raise the file size limit",
        ErrorKind::AlreadyExists | ErrorKind::NotADirectory | ErrorKind::NotFound => {
            "check that --data leads to a directory on a mounted disk"
        }
        _ => "check the disk and the system's limits",
    }
}

/// The error message for a directory that can't be opened.
pub(super) fn cannot_use(directory: &Path, error: &io::Error) -> String {
    format!("cannot use {} ({error}): {}", directory.display(), for_io_error(error))
}
