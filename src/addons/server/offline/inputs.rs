//! Finds the directories that the operator has named, and rejects those that must not be read.

use std::io::ErrorKind;
use std::path::{Path, PathBuf};

use clap::Args;

use crate::addons::server::files::ReadError;
use crate::addons::server::node::folder::{self, LockedFolder};
use crate::addons::server::storage::discarded_prefix;
use crate::host::private_files;
use crate::sim::Refused;

#[derive(Args)]
pub(super) struct Salvage {
    /// Use the intact part of a damaged directory, which may lack acknowledged writes
    #[arg(long)]
    salvage: bool,
}

impl Salvage {
    /// Rejects a directory that has `damage`, unless the operator has asked to salvage it.
    pub(super) fn check(&self, directory: &str, damage: Option<&ReadError>) -> Result<(), Refused> {
        match damage {
            Some(damage) if !self.salvage => Err(Refused(format!(
                "{damage}. Pass --salvage to use the intact part of {directory}, which may lack acknowledged writes"
            ))),
            _ => Ok(()),
        }
    }

    /// Rejects a directory of which nothing can be read, unless the operator has asked to use what is intact.
    pub(super) fn check_skipping(&self, directory: &str, damage: &ReadError) -> Result<(), Refused> {
        if self.salvage {
            return Ok(());
        }
        Err(Refused(format!("{damage}. Put the right file back, or pass --salvage to go on without {directory}")))
    }
}

/// If `path` names a log that a node has discarded, returns what the names of its files begin with.
pub(super) fn discarded_log(path: &Path) -> Option<String> {
    discarded_prefix(path.file_name()?.to_str()?)
}

/// Returns `path` if it is a node's data directory or a discarded log, followed by the data directories in it, as in a
/// backup or the `--data` of `cluster`. It has both if a node of an earlier release was started one level too high.
pub(super) fn data_directories(path: &Path) -> Result<Vec<PathBuf>, Refused> {
    let name = path.display();
    let cannot_read = |error| Refused(format!("cannot read {name} ({error}): check the path and its permissions"));
    match std::fs::metadata(path) {
        Ok(metadata) if metadata.is_dir() => {}
        Ok(_) if discarded_log(path).is_some() => return Ok(vec![path.into()]),
        Ok(_) => return Err(Refused(format!("{name} is a file: name the directory that contains it"))),
        Err(error) if error.kind() == ErrorKind::NotFound => {
            return Err(Refused(format!("{name} does not exist: check the path, and name only what is left")));
        }
        Err(error) => return Err(cannot_read(error)),
    }
    let mut directories = vec![path.to_path_buf()];
    directories.extend(private_files::list(path).map_err(cannot_read)?);
    directories.retain(|directory| !folder::is_new(directory));
    Ok(directories)
}

/// Opens a data directory, and keeps nodes out of it until the result is dropped.
pub(super) fn open(path: &Path) -> Result<LockedFolder, Refused> {
    let name = path.display();
    if folder::is_unfinished_output(path) {
        return Err(Refused(format!("{name} is the unfinished output of `init` or `recover`: name other directories")));
    }
    let opened = match discarded_log(path) {
        Some(prefix) => LockedFolder::open_discarded(&path.with_file_name("."), prefix),
        None => LockedFolder::open_to_read(path),
    };
    opened.map_err(|error| match error.kind() {
        ErrorKind::WouldBlock => Refused(format!("a node is running in {name}: stop it first")),
        _ => Refused(format!("cannot read {name} ({error}): {PERMISSIONS}")),
    })
}

const PERMISSIONS: &str = "run this command as the user that the node ran as, and check the disk";

/// The error for a directory of which nothing can be used.
pub(super) fn unusable(error: &ReadError) -> Refused {
    Refused(match error {
        ReadError::Io { .. } => format!("{error}: {PERMISSIONS}"),
        ReadError::BadFile { .. } => {
            format!("{error}, so no keys can be salvaged from its directory: name only other directories, or a backup")
        }
    })
}

pub(super) fn unreadable_snapshot(directory: &str) -> Refused {
    Refused(format!("the snapshot in {directory} was written by a later release: run that one"))
}

/// Tells the operator about the discarded logs, with these `names`, that a directory has besides its own.
pub(super) fn describe_discarded(directory: &str, names: &[String]) -> Option<String> {
    let paths: Vec<_> = names.iter().map(|name| Path::new(directory).join(name).display().to_string()).collect();
    (!paths.is_empty()).then(|| {
        format!(
            "{directory} also has logs that a leader has since replaced, which are not included. To read one, name it \
             like a directory: {}",
            paths.join(", ")
        )
    })
}
