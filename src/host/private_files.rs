//! Files that are private, durable and locked, on each system.
//!
//! The folders of a room server and of a node hold secrets, must survive a power cut, and must never serve two
//! processes at once. A file is therefore written beside its place, synced and renamed, and then its folder is synced,
//! since the new name is a write of its own. Locks are those of the system, which end with their process and so are
//! never stale.

use std::fs::{self, File, OpenOptions};
use std::io::{self, ErrorKind, Write};
use std::path::{Path, PathBuf};

/// The start of the name of a file that is being written.
const PARTIAL: &str = ".raft-partial-";

pub(crate) fn data_folder() -> Option<PathBuf> {
    Some(directories::ProjectDirs::from("", "", "raft-playground")?.data_local_dir().into())
}

/// A folder that already has files keeps its permissions, since it may serve other purposes, too.
pub(crate) fn create_folder(folder: &Path) -> io::Result<()> {
    fs::create_dir_all(folder)?;
    if list(folder)?.is_empty() {
        keep_private_if_possible(folder, 0o700)?;
        // The folders above it may be new as well, even if another process has just made them.
        sync_ancestors(folder)?;
    }
    Ok(())
}

/// Renames a folder, and makes its new path durable.
#[cfg(feature = "cluster")]
pub(crate) fn rename_folder(from: &Path, to: &Path) -> io::Result<()> {
    fs::rename(from, to)?;
    sync_ancestors(to)
}

/// Makes the path to `folder` durable.
pub(crate) fn sync_ancestors(folder: &Path) -> io::Result<()> {
    for (height, ancestor) in std::path::absolute(folder)?.ancestors().enumerate() {
        match sync_parent(ancestor) {
            // A directory that this user may enter but not read can't be opened, so there is nothing to sync it with.
            Err(error) if error.kind() == ErrorKind::PermissionDenied => {}
            // Only the folder's own file system has to be writable.
            Err(error) if error.kind() == ErrorKind::ReadOnlyFilesystem && height > 0 => {}
            synced => synced?,
        }
    }
    Ok(())
}

/// Like [`keep_private`], but accepts a mount point of another user and a file system without permissions.
pub(crate) fn keep_private_if_possible(path: &Path, mode: u32) -> io::Result<()> {
    unless_unsupported(keep_private(path, mode))
}

/// For a change of a file's attributes, which some file systems don't allow. A failing disk is still an error.
pub(crate) fn unless_unsupported(change: io::Result<()>) -> io::Result<()> {
    use ErrorKind::{InvalidInput, PermissionDenied, Unsupported};
    match change {
        Err(error) if matches!(error.kind(), PermissionDenied | Unsupported | InvalidInput) => Ok(()),
        changed => changed,
    }
}

/// On Windows, the user's data folder is private by itself.
#[cfg_attr(not(unix), allow(unused_variables))]
pub(crate) fn keep_private(path: &Path, mode: u32) -> io::Result<()> {
    #[cfg(unix)]
    fs::set_permissions(path, std::os::unix::fs::PermissionsExt::from_mode(mode))?;
    Ok(())
}

/// Sorted. A missing folder has no files.
pub(crate) fn list(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let mut paths: Vec<PathBuf> = match fs::read_dir(folder) {
        Err(error) if error.kind() == ErrorKind::NotFound => Vec::new(),
        entries => entries?.map(|entry| Ok(entry?.path())).collect::<io::Result<_>>()?,
    };
    paths.sort();
    Ok(paths)
}

/// Writes beside the file and renames, so that it is whole at any moment. Only its owner can read it.
pub(crate) fn replace(path: &Path, bytes: &[u8]) -> io::Result<Lock> {
    replace_with(path, |mut file| file.write_all(bytes))
}

pub(crate) fn replace_with(path: &Path, write: impl FnOnce(&File) -> io::Result<()>) -> io::Result<Lock> {
    let partial = tempfile::Builder::new().prefix(PARTIAL).tempfile_in(path.parent().unwrap_or(path))?;
    #[cfg(unix)]
    partial.as_file().try_lock()?;
    write(partial.as_file())?;
    partial.as_file().sync_all()?;
    let file = partial.persist(path)?;
    sync_parent(path).map(|()| Lock(file))
}

pub(crate) fn remove(path: &Path) -> io::Result<()> {
    match fs::remove_file(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(()),
        removed => removed.and_then(|()| sync_parent(path)),
    }
}

/// Removes what a killed room server was writing.
pub(crate) fn remove_partial(folder: &Path) -> io::Result<()> {
    list(folder)?.iter().filter(|path| is_partial(path)).try_for_each(fs::remove_file)
}

pub(crate) fn is_partial(path: &Path) -> bool {
    path.file_name().is_some_and(|name| name.to_string_lossy().starts_with(PARTIAL))
}

/// Syncs the directory that contains `path`, which makes a new name in it durable. Does nothing on Windows, which can't
/// open a directory, or on network file systems that can't sync one.
pub(crate) fn sync_parent(path: &Path) -> io::Result<()> {
    if !cfg!(unix) {
        return Ok(());
    }
    let Some(folder) = path.parent() else { return Ok(()) };
    match File::open(folder)?.sync_all() {
        Err(error) if matches!(error.kind(), ErrorKind::InvalidInput | ErrorKind::Unsupported) => Ok(()),
        synced => synced,
    }
}

/// Holds a file until it is dropped, or the process ends in any way. On Windows, being open for writing is the lock.
pub(crate) struct Lock(#[cfg_attr(not(unix), allow(dead_code))] File);

#[derive(PartialEq)]
enum Purpose {
    Hold,
    /// A shared lock, so that two processes that only read or test do not take each other for the holder.
    Read,
}

impl Lock {
    /// Fails with `WouldBlock` if the file is locked.
    pub(crate) fn exclusive(path: &Path) -> io::Result<Lock> {
        Lock::open(path, Purpose::Hold)
    }

    /// Keeps others from taking [`Lock::exclusive`], and neither creates nor changes the file.
    pub(crate) fn shared(path: &Path) -> io::Result<Lock> {
        Lock::open(path, Purpose::Read)
    }

    pub(crate) fn is_held(path: &Path) -> bool {
        Lock::shared(path).is_err_and(|error| error.kind() == ErrorKind::WouldBlock)
    }

    fn open(path: &Path, purpose: Purpose) -> io::Result<Lock> {
        let is_exclusive = purpose == Purpose::Hold;
        let mut options = OpenOptions::new();
        options.read(true).write(is_exclusive).create(is_exclusive);
        #[cfg(unix)]
        {
            let file = std::os::unix::fs::OpenOptionsExt::mode(&mut options, 0o600).open(path)?;
            match purpose {
                Purpose::Hold => file.try_lock()?,
                Purpose::Read => file.try_lock_shared()?,
            }
            Ok(Lock(file))
        }
        #[cfg(windows)]
        {
            const FILE_SHARE_READ: u32 = 1;
            const ERROR_SHARING_VIOLATION: i32 = 32;
            match std::os::windows::fs::OpenOptionsExt::share_mode(&mut options, FILE_SHARE_READ).open(path) {
                Err(error) if error.raw_os_error() == Some(ERROR_SHARING_VIOLATION) => {
                    Err(ErrorKind::WouldBlock.into())
                }
                opened => opened.map(Lock),
            }
        }
    }
}

/// Closing is not enough while a child process that is just starting has a copy of the file.
#[cfg(unix)]
impl Drop for Lock {
    fn drop(&mut self) {
        let _ = self.0.unlock();
    }
}
