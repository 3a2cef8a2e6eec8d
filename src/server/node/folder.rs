//! The folder of a node in the file system. It is locked while the node runs, since two nodes would destroy one log.

use std::fs;
use std::io::{self, ErrorKind, Seek, Write};
use std::path::{Path, PathBuf};

use crate::host::private_files::{self, Lock};
use crate::server::{File, Folder};

pub(super) struct LockedFolder {
    path: PathBuf,
    _lock: Lock,
}

impl LockedFolder {
    /// Creates the directory if necessary, and locks it until this value is dropped.
    pub(super) fn open(path: &Path) -> Result<LockedFolder, String> {
        let explain = |error: io::Error| match error.kind() {
            ErrorKind::WouldBlock => {
                format!("another node runs in {}: stop it, or choose another --data", path.display())
            }
            _ => format!("{} cannot be used ({error}): choose another folder with --data", path.display()),
        };
        private_files::create_folder(path).map_err(explain)?;
        let lock = Lock::exclusive(&path.join("lock")).map_err(explain)?;
        Ok(LockedFolder { path: path.into(), _lock: lock })
    }
}

impl Folder for LockedFolder {
    fn path(&self, name: &str) -> String {
        self.path.join(name).display().to_string()
    }

    fn names(&self) -> io::Result<Vec<String>> {
        fs::read_dir(&self.path)?.map(|entry| Ok(entry?.file_name().to_string_lossy().into_owned())).collect()
    }

    fn read(&self, name: &str) -> io::Result<Vec<u8>> {
        fs::read(self.path.join(name))
    }

    fn size(&self, name: &str) -> io::Result<u64> {
        fs::metadata(self.path.join(name)).map(|file| file.len())
    }

    fn create(&self, name: &str) -> io::Result<Box<dyn File>> {
        let file = fs::File::create(self.path.join(name))?;
        // Ignore a failure, since some file systems have no permissions.
        drop(private_files::keep_private(&self.path.join(name), 0o600));
        Ok(Box::new(file))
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
}
