//! The advice that several messages share.
//!
//! Operators follow it literally, so it must agree with docs/real-cluster/operations.md. Above all, a member that
//! starts from an empty directory has forgotten its promises, so no message suggests one without removal and `--join`.

use std::io::{self, ErrorKind};
use std::path::Path;

/// The remedy for a node that has lost something.
pub(super) const REPLACE: &str =
    "remove this node from the cluster, then add it again with --join and an empty directory";
/// The remedy if a file was changed that the next start writes anew.
pub(super) const RESTART: &str = "the node does not need that file to recover, so start it again";

/// Refers to a procedure that is too long for a message.
pub(super) fn see(section: &str) -> String {
    format!("see \"{section}\" in the manual (docs/real-cluster/operations.md)")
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
