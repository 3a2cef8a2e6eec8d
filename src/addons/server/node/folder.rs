//! The folder of a node in the file system. It is locked while the node runs, since two nodes would destroy one log.

use std::fs;
use std::io::{self, ErrorKind, Seek, Write};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use crate::addons::server::remedies::cannot_use;
use crate::addons::server::storage::USED_FOLDER_FILES;
use crate::addons::server::{File, Folder, Stat};
use crate::host::private_files::{self, Lock};

/// Whether a directory is missing, or has none of a node's files. One that can't be read doesn't count as new.
pub(in crate::addons::server) fn is_new(path: &Path) -> bool {
    let means_missing = |error: io::Error| matches!(error.kind(), ErrorKind::NotFound | ErrorKind::NotADirectory);
    USED_FOLDER_FILES.iter().all(|name| fs::metadata(path.join(name)).is_err_and(means_missing))
}

pub(super) struct LockedFolder {
    path: PathBuf,
    /// For messages, whose reader may not know the node's working directory.
    pub absolute: PathBuf,
    _lock: Lock,
}

impl LockedFolder {
    /// Creates the directory if necessary, and locks it until this value is dropped.
    pub(super) fn open(path: &Path) -> Result<LockedFolder, String> {
        let absolute = std::path::absolute(path).map_err(|error| cannot_use(path, &error))?;
        let explain = |error: io::Error| match error.kind() {
            ErrorKind::WouldBlock => {
                format!("another node is running in {}: check --data, or stop that node first", absolute.display())
            }
            _ => cannot_use(&absolute, &error),
        };
        private_files::create_folder(path).map_err(explain)?;
        // Even a directory that has files may be new, because somebody may just have copied or moved it here.
        private_files::sync_ancestors(path).map_err(explain)?;
        let lock = Lock::exclusive(&path.join("lock")).map_err(explain)?;
        Ok(LockedFolder { path: path.into(), absolute, _lock: lock })
    }
}

impl Folder for LockedFolder {
    fn path(&self, name: &str) -> String {
        self.absolute.join(name).display().to_string()
    }

    fn create_if_missing(&self) -> io::Result<()> {
        private_files::create_folder(&self.path)
    }

    fn names(&self) -> io::Result<Vec<String>> {
        fs::read_dir(&self.path)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        fs::read(self.path.join(name))
    }

    fn stat(&self, name: &str) -> io::Result<Stat> {
        let metadata = fs::metadata(self.path.join(name))?;
        Ok(Stat { length: metadata.len(), modified: metadata.modified()? })
    }

    fn create(&self, name: &str) -> io::Result<Box<dyn File>> {
        // The standard library can't truncate a file and open it for appending in one step.
        self.create_overwritable(name)?;
        Ok(Box::new(fs::File::options().append(true).open(self.path.join(name))?))
    }

    fn create_overwritable(&self, name: &str) -> io::Result<Box<dyn File>> {
        let file = fs::File::create(self.path.join(name))?;
        // Ignore a failure, since some file systems have no permissions.
        drop(private_files::keep_private(&self.path.join(name), 0o600));
        Ok(Box::new(file))
    }

    fn sync_file(&self, name: &str) -> io::Result<()> {
        // Windows syncs only files that are open for writing.
        fs::File::options().read(true).write(cfg!(windows)).open(self.path.join(name))?.sync_all()
    }

    fn rename(&self, from: &str, to: &str) -> io::Result<()> {
        fs::rename(self.path.join(from), self.path.join(to))
    }

    fn remove(&self, name: &str) -> io::Result<()> {
        fs::remove_file(self.path.join(name))
    }

    fn sync(&self) -> io::Result<()> {
        // The parent of any file in it is the directory itself.
        private_files::sync_parent(&self.path.join("lock"))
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
        drop(self.set_modified(SystemTime::now()));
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
