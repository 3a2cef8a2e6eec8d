//! The files of a node: each is a line with its format, followed by records.
//!
//! The line is plain text, so that a person can tell what a file is, and a node can refuse one of a later release
//! before it misreads it. All access goes through [`Folder`] and [`File`], which have only the operations whose order
//! matters after a power cut.

use std::fmt;
use std::io::{self, ErrorKind};
use std::time::SystemTime;

use serde::Serialize;
use serde::de::DeserializeOwned;

use super::record::{self, HEADER_BYTES};
use super::remedies::{self, Procedure, REPLACE_DISK, RESTART, USE_LAST_DIRECTORY, advise};

/// The disk format. docs/CONTRIBUTING/releasing.md says what a change needs.
const FORMAT: u32 = 1;
pub(super) const OTHER_CONTENT: &str = "its content is not what the node wrote";

/// The files of one node. Tests put in a folder that loses what was not synced.
pub(crate) trait Folder: Send + Sync {
    /// The path of a file, for error messages.
    fn path(&self, name: &str) -> String;
    fn names(&self) -> io::Result<Vec<String>>;
    fn read(&self, name: &str) -> io::Result<Vec<u8>>;
    fn stat(&self, name: &str) -> io::Result<Stat>;
    /// Creates or empties a file whose writes always go to its current end (`O_APPEND`). If somebody truncates it, it
    /// therefore stays too short. A write at the old offset would leave a hole and restore the expected length.
    fn create(&self, name: &str) -> io::Result<Box<dyn File>>;
    /// Creates or empties a file for [`File::overwrite`].
    fn create_overwritable(&self, name: &str) -> io::Result<Box<dyn File>>;
    /// Syncs a file that another program may have written.
    fn sync_file(&self, name: &str) -> io::Result<()>;
    /// Gives the durable content of a file that never changes a second name, which must not exist yet.
    fn link(&self, from: &str, to: &str) -> io::Result<()>;
    fn rename(&self, from: &str, to: &str) -> io::Result<()>;
    fn remove(&self, name: &str) -> io::Result<()>;
    /// Syncs the directory itself, which makes earlier creations, renames and removals durable.
    fn sync(&self) -> io::Result<()>;
}

pub(crate) trait File: io::Write + Send {
    /// Writes over the beginning of the file.
    fn overwrite(&mut self, bytes: &[u8]) -> io::Result<()>;
    fn sync(&mut self) -> io::Result<()>;
    fn modified(&self) -> io::Result<SystemTime>;
    /// Gives the file a modification time that a later write won't give it again, and returns that time.
    fn stamp(&mut self) -> io::Result<SystemTime>;
}

pub(crate) struct Stat {
    pub length: u64,
    pub modified: SystemTime,
}

/// What a file must contain, as long as no other program changes it.
#[derive(Clone, Default)]
pub(super) struct Fingerprint {
    pub length: u64,
    checksum: crc32fast::Hasher,
    /// The modification time at which the file was known to be right, if there is one.
    modified: Option<SystemTime>,
}

impl Fingerprint {
    fn add(&mut self, bytes: &[u8]) {
        self.length += bytes.len() as u64;
        self.checksum.update(bytes);
    }

    /// Fails if the file `name` is missing or has other content. A deleted file stays open and keeps accepting writes,
    /// which no later start would find, so this looks the file up by its name.
    ///
    /// The file is read only if its modification time has changed. That alone is no error, since `touch` does no harm.
    pub(super) fn check(&mut self, folder: &dyn Folder, name: &str) -> Result<(), Mismatch> {
        let Stat { length, modified } = folder.stat(name)?;
        if length != self.length {
            return Err(Mismatch::Changed(format!("it has {length} bytes instead of {}", self.length)));
        }
        if self.modified != Some(modified) {
            let bytes = folder.read(name)?;
            if crc32fast::hash(&bytes) != self.checksum.clone().finalize() {
                return Err(Mismatch::Changed(OTHER_CONTENT.into()));
            }
            self.modified = Some(modified);
        }
        Ok(())
    }
}

/// The first line of a file.
fn format_line(name: &str) -> String {
    format!("raft-playground {name} {FORMAT}\n")
}

/// Appends records. It counts the bytes, because the header of a record depends on its position.
pub(super) struct Writer {
    pub file: Box<dyn File>,
    pub written: Fingerprint,
}

impl Writer {
    /// Creates the file `name`, and writes its format line and its first record. `kind` is the name that the file will
    /// have once it is in use, which is what the format line states.
    pub(super) fn create(folder: &dyn Folder, name: &str, kind: &str, header: &impl Serialize) -> io::Result<Writer> {
        let file = folder.create(name)?;
        let written = Fingerprint { modified: Some(file.modified()?), ..Fingerprint::default() };
        let mut writer = Writer { file, written };
        writer.write(format_line(kind).as_bytes())?;
        writer.push(header)?;
        Ok(writer)
    }

    /// Appends raw bytes.
    fn write(&mut self, bytes: &[u8]) -> io::Result<()> {
        // This write replaces the modification time, which may be the only sign of somebody else's.
        let was_untouched = self.written.modified == Some(self.file.modified()?);
        self.written.add(bytes);
        self.file.write_all(bytes)?;
        self.written.modified = if was_untouched { Some(self.file.stamp()?) } else { None };
        Ok(())
    }

    /// Appends bytes as one record.
    pub(super) fn push_bytes(&mut self, content: &[u8]) -> io::Result<()> {
        self.write(&record::header_of(self.written.length, content))?;
        self.write(content)
    }

    /// Appends a value as one record.
    pub(super) fn push(&mut self, value: &impl Serialize) -> io::Result<()> {
        let mut bytes = Vec::with_capacity(1 << 10);
        record::push(&mut bytes, self.written.length, value);
        self.write(&bytes)
    }
}

/// Reads the records of a file, which it holds in memory.
pub(super) struct Reader {
    pub path: String,
    bytes: Vec<u8>,
    pub position: usize,
    /// The file's modification time before it was read.
    modified: SystemTime,
}

impl Reader {
    /// Reads a file and checks its format line. Returns `None` if the file doesn't exist.
    pub(super) fn open(folder: &dyn Folder, name: &str) -> Result<Option<Reader>, ReadError> {
        let path = folder.path(name);
        let line = format_line(name);
        match folder.stat(name).and_then(|stat| Ok((stat.modified, folder.read(name)?))) {
            Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
            Err(error) => Err(ReadError::io(folder, name, error)),
            Ok((modified, bytes)) if bytes.starts_with(line.as_bytes()) => {
                Ok(Some(Reader { path, bytes, position: line.len(), modified }))
            }
            Ok((_, bytes)) if line.as_bytes().starts_with(&bytes) => Err(ReadError::lost(&path, "is truncated")),
            Ok(_) => {
                let problem = format!(
                    "does not begin with `{}`, so it is damaged, comes from a newer release, or is not a node's file",
                    line.trim_end()
                );
                Err(ReadError::misplaced(&path, &problem))
            }
        }
    }

    /// Returns the content of the next record and moves past it. Returns `None`, and stays put, if that record is
    /// missing or damaged.
    pub(super) fn content(&mut self) -> Option<&[u8]> {
        let content = record::content(&self.bytes[self.position..], self.position as u64)?;
        self.position += HEADER_BYTES + content.len();
        Some(content)
    }

    /// Decodes the next record.
    pub(super) fn value<T: DeserializeOwned>(&mut self) -> Result<T, ReadError> {
        let Some(content) = self.content() else { return Err(self.damage()) };
        postcard::from_bytes(content).map_err(|_| self.damage())
    }

    /// Decodes the next record as a value followed by an optional extension. Newer releases add fields this way,
    /// because older ones ignore the rest of a record.
    pub(super) fn extended_value<T, U>(&mut self) -> Result<(T, Option<U>), ReadError>
    where
        T: DeserializeOwned,
        U: DeserializeOwned,
    {
        let Some(content) = self.content() else { return Err(self.damage()) };
        let Ok((value, rest)) = postcard::take_from_bytes(content) else { return Err(self.damage()) };
        let extension = postcard::from_bytes(rest).ok();
        Ok((value, extension))
    }

    pub(super) fn fingerprint(&self) -> Fingerprint {
        let mut fingerprint = Fingerprint { modified: Some(self.modified), ..Fingerprint::default() };
        fingerprint.add(&self.bytes);
        fingerprint
    }

    pub(super) fn unread_bytes(&self) -> usize {
        self.bytes.len() - self.position
    }

    /// Whether the rest of the file is empty or could be a torn write. A crash can tear only the last record, so a bad
    /// record with another one after it doesn't count as the end.
    pub(super) fn is_at_end(&self) -> bool {
        let rest = &self.bytes[self.position..];
        let position = self.position as u64;
        match record::length(rest, position) {
            Some(length) => {
                let is_last_record = rest.len() - HEADER_BYTES <= length;
                is_last_record && record::content(rest, position).is_none()
            }
            None => {
                // Without an intact header the record's length is unknown, so another could start at any later byte.
                let starts_record = |at: usize| record::length(&self.bytes[at..], at as u64).is_some();
                !(self.position + 1..self.bytes.len()).any(starts_record)
            }
        }
    }

    /// The error for damage at the current position.
    pub(super) fn damage(&self) -> ReadError {
        ReadError::lost(&self.path, &format!("is damaged near byte {} of {}", self.position, self.bytes.len()))
    }
}

/// Why the files of a directory can't be used. It displays as an observation without advice.
pub(super) enum ReadError {
    Io { path: String, error: io::Error },
    BadFile { observation: String, remedy_for_node: Procedure },
}

impl ReadError {
    pub(super) fn io(folder: &dyn Folder, name: &str, error: io::Error) -> ReadError {
        ReadError::Io { path: folder.path(name), error }
    }

    /// For a file whose content is lost, so that the node has to be replaced.
    pub(super) fn lost(path: &str, problem: &str) -> ReadError {
        ReadError::BadFile { observation: format!("{path} {problem}"), remedy_for_node: REPLACE_DISK }
    }

    /// For a file that is missing or the wrong one, so that the right one may still exist.
    pub(super) fn misplaced(path: &str, problem: &str) -> ReadError {
        ReadError::BadFile { observation: format!("{path} {problem}"), remedy_for_node: USE_LAST_DIRECTORY }
    }

    /// The error message of a node that can't start.
    pub(super) fn for_node(self) -> String {
        match self {
            ReadError::Io { path, error } => cannot_read(&path, &error),
            ReadError::BadFile { observation, remedy_for_node } => advise(observation, remedy_for_node),
        }
    }
}

impl fmt::Display for ReadError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ReadError::Io { path, error } => write!(f, "cannot read {path} ({error})"),
            ReadError::BadFile { observation, .. } => f.write_str(observation),
        }
    }
}

/// Why a file of a running node has failed its check.
pub(super) enum Mismatch {
    /// Another program has changed it, as this evidence shows.
    Changed(String),
    /// It may well be intact.
    Unreadable(io::Error),
}

impl From<io::Error> for Mismatch {
    fn from(error: io::Error) -> Mismatch {
        match error.kind() {
            ErrorKind::NotFound => Mismatch::Changed("it no longer exists".into()),
            _ => Mismatch::Unreadable(error),
        }
    }
}

impl Mismatch {
    /// The error message for the file `name`, which the next start writes anew.
    pub(super) fn restart_message(&self, folder: &dyn Folder, name: &str) -> String {
        match self {
            Mismatch::Changed(evidence) => format!("{}: {RESTART}", describe_change(folder, name, evidence)),
            Mismatch::Unreadable(error) => cannot_read(&folder.path(name), error),
        }
    }
}

pub(super) fn describe_change(folder: &dyn Folder, name: &str, evidence: &str) -> String {
    format!("{} was deleted, moved or changed while the node was running ({evidence})", folder.path(name))
}

pub(super) fn cannot_read(path: &str, error: &io::Error) -> String {
    let remedy = remedies::for_io_error(error);
    format!("cannot read {path} ({error}): {remedy} and start the node again")
}

/// The error message for a failed write. After a failed fsync nobody knows what is on the disk, so the node stops
/// instead of retrying.
pub(super) fn cannot_write(folder: &dyn Folder, name: &str, error: &io::Error) -> String {
    let remedy = remedies::for_io_error(error);
    format!("cannot write {} ({error}), so the node is stopping: {remedy} and start it again", folder.path(name))
}
