//! The folder of a node in the file system. It is locked while the node runs, since two nodes would destroy one log.

use std::fs;
use std::io::{self, ErrorKind, Seek, Write};
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::SystemTime;

use crate::addons::server::identity::{Facts, Identity};
use crate::addons::server::remedies::{USE_LAST_DIRECTORY, advise, cannot_use};
use crate::addons::server::storage::{self, PARTIAL, USED_FOLDER_FILES};
use crate::addons::server::{File, Folder, Stat};
use crate::host::private_files::{self, Lock};

/// Whether a directory is missing, or has none of a node's files. One that can't be read doesn't count as new.
pub(in crate::addons::server) fn is_new(path: &Path) -> bool {
    let means_missing = |error: io::Error| matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory);
    USED_FOLDER_FILES.iter().all(|name| fs::metadata(path.join(name)).is_err_and(means_missing))
}

/// Creates the directory of a node that has never run, or fills an existing one that has no node's files.
pub(in crate::addons::server) fn create(path: &Path, owner: Identity, facts: Facts) -> Result<(), String> {
    let in_use = || advise(format!("{} already has a node's files", path.display()), USE_LAST_DIRECTORY);
    let folder = LockedFolder::create(path).map_err(|error| match error.kind() {
        ErrorKind::WouldBlock => in_use(),
        _ => cannot_use(path, &error),
    })?;
    if !is_new(path) {
        return Err(in_use());
    }
    storage::create_with_log(Arc::new(folder), owner, facts).map_err(|error| cannot_use(path, &error))
}

/// The name under which `init` and `recover` write their output `path`. Returns `None` if that can't be told from
/// `path` itself.
pub(in crate::addons::server) fn unfinished_name(path: &Path) -> Option<PathBuf> {
    let mut name = path.file_name().filter(|_| !is_unfinished(path))?.to_owned();
    name.push(PARTIAL);
    Some(path.with_file_name(name))
}

/// Whether a data directory is part of an output that `init` or `recover` hasn't finished.
pub(in crate::addons::server) fn is_unfinished_output(path: &Path) -> bool {
    let resolved = path.canonicalize().or_else(|_| std::path::absolute(path));
    resolved.is_ok_and(|path| path.parent().is_some_and(is_unfinished))
}

fn is_unfinished(output: &Path) -> bool {
    output.file_name().is_some_and(|name| name.as_encoded_bytes().ends_with(PARTIAL.as_bytes()))
}

const LOCK: &str = "lock";

pub(in crate::addons::server) struct LockedFolder {
    path: PathBuf,
    /// For messages, whose reader may not know the node's working directory.
    pub absolute: PathBuf,
    /// What the names of its files begin with. It is empty, except for a discarded log.
    prefix: String,
    _lock: Option<Lock>,
}

impl LockedFolder {
    /// Opens the directory of a node that is starting.
    pub(super) fn open(path: &Path) -> Result<LockedFolder, String> {
        let absolute = std::path::absolute(path).map_err(|error| cannot_use(path, &error))?;
        let name = absolute.display();
        if is_unfinished_output(path) {
            return Err(format!(
                "{name} is the unfinished output of `init` or `recover`: delete that output, and run the command again"
            ));
        }
        LockedFolder::lock(path).map_err(|error| match error.kind() {
            ErrorKind::WouldBlock => format!(
                "another node is running in {name}, or `recover` or `dump` is reading it: check --data, or stop that \
                 process first"
            ),
            _ => cannot_use(&absolute, &error),
        })
    }

    /// Creates the directory if necessary, and locks it until this value is dropped.
    pub(in crate::addons::server) fn create(path: &Path) -> io::Result<LockedFolder> {
        private_files::create_folder(path)?;
        LockedFolder::lock(path)
    }

    fn lock(path: &Path) -> io::Result<LockedFolder> {
        // Even a directory that has files may be new, because somebody may just have copied or moved it here.
        private_files::sync_ancestors(path)?;
        LockedFolder::new(path, String::new(), Some(Lock::exclusive(&path.join(LOCK))?))
    }

    /// Opens a directory without changing it. Fails with `WouldBlock` if a node is running there.
    pub(in crate::addons::server) fn open_to_read(path: &Path) -> io::Result<LockedFolder> {
        let lock = match Lock::shared(&path.join(LOCK)) {
            Ok(lock) => Some(lock),
            // A copy may have been made without this empty file.
            Err(error) if error.kind() == ErrorKind::NotFound => None,
            Err(error) => return Err(error),
        };
        LockedFolder::new(path, String::new(), lock)
    }

    /// Opens the discarded log in the directory `path` whose files have this prefix. They never change, so its node
    /// may be running.
    pub(in crate::addons::server) fn open_discarded(path: &Path, prefix: String) -> io::Result<LockedFolder> {
        LockedFolder::new(path, prefix, None)
    }

    fn new(path: &Path, prefix: String, lock: Option<Lock>) -> io::Result<LockedFolder> {
        Ok(LockedFolder { path: path.into(), absolute: std::path::absolute(path)?, prefix, _lock: lock })
    }

    fn file(&self, name: &str) -> PathBuf {
        self.path.join(self.prefix.clone() + name)
    }
}

impl Folder for LockedFolder {
    fn path(&self, name: &str) -> String {
        self.absolute.join(self.prefix.clone() + name).display().to_string()
    }

    fn names(&self) -> io::Result<Vec<String>> {
        let mut names = Vec::new();
        for entry in fs::read_dir(&self.path)? {
            names.extend(entry?.file_name().to_string_lossy().strip_prefix(&self.prefix).map(String::from));
        }
        Ok(names)
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        fs::read(self.file(name))
    }

    fn stat(&self, name: &str) -> io::Result<Stat> {
        let metadata = fs::metadata(self.file(name))?;
        Ok(Stat { length: metadata.len(), modified: metadata.modified()? })
    }

    fn create(&self, name: &str) -> io::Result<Box<dyn File>> {
        // The standard library can't truncate a file and open it for appending in one step.
        self.create_overwritable(name)?;
        Ok(Box::new(fs::File::options().append(true).open(self.file(name))?))
    }

    fn create_overwritable(&self, name: &str) -> io::Result<Box<dyn File>> {
        let file = fs::File::create(self.file(name))?;
        private_files::keep_private_if_possible(&self.file(name), 0o600)?;
        Ok(Box::new(file))
    }

    fn sync_file(&self, name: &str) -> io::Result<()> {
        // Windows syncs only files that are open for writing.
        fs::File::options().read(true).write(cfg!(windows)).open(self.file(name))?.sync_all()
    }

    fn link(&self, from: &str, to: &str) -> io::Result<()> {
        private_files::unless_unsupported(fs::hard_link(self.file(from), self.file(to)))?;
        // Some file systems have no hard links.
        if !fs::exists(self.file(to))? {
            fs::copy(self.file(from), self.file(to))?;
        }
        self.sync_file(to)
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        fs::rename(self.file(from), self.file(to))
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        fs::remove_file(self.file(name))
    }

    fn sync(&self) -> io::Result<()> {
        // The parent of any file in it is the directory itself.
        private_files::sync_parent(&self.path.join(LOCK))
    }
}

impl File for fs::File {
    fn overwrite(&mut self, bytes: &[u8]) -> io::Result<()> {
        self.rewind()?;
        self.write_all(bytes)
    }

    fn sync(&mut self) -> io::Result<()> {
        self.sync_data()
    }

    fn modified(&self) -> io::Result<SystemTime> {
        self.metadata()?.modified()
    }

    fn stamp(&mut self) -> io::Result<SystemTime> {
        // The kernel may stamp writes with a clock that ticks only every few milliseconds, so another program's write
        // could get the same time as ours. The precise time differs from that. Some file systems don't let us set it.
        private_files::unless_unsupported(self.set_modified(SystemTime::now()))?;
        self.modified()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// A running node usually notices the new modification time first, so a test with a process can't show this.
    #[test]
    fn a_truncated_file_stays_short_after_the_next_write() {
        let directory = tempfile::tempdir().unwrap();
        let folder = LockedFolder::open(directory.path()).unwrap();
        let mut file = folder.create("wal").unwrap();
        file.write_all(b"first").unwrap();
        fs::write(directory.path().join("wal"), "").unwrap();
        file.write_all(b"second").unwrap();
        assert_eq!(folder.read("wal").unwrap(), b"second");
    }
}
