//! The state of a room server, in a folder that only one process can use at a time.
//!
//! `presenter.key` has the key, `definitions.json` all revisions, and `rooms/CODE.json` a room. Each file is replaced
//! as a whole, so damage to one of them costs nothing else.
//!
//! A file that cannot be opened is one of two things, and a checksum tells them apart. If it is damaged, it is set
//! aside and the room server goes on without it. If it is whole, another version has written it, and it stays as it is
//! for that version.
//!
//! `announcement.rs` publishes the address of the running room server.

mod announcement;
#[cfg(test)]
mod tests;

use std::fs;
use std::io::{self, ErrorKind};
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use serde_json::value::RawValue;

use crate::addons::room::definitions::{Definitions, sha256_hex};
use crate::addons::room::notice::{Notice, notice};
use crate::host::net::random_hex;
use crate::host::private_files::{self as files, Lock};
pub(in crate::addons::room) use announcement::{Address, Announcement};

/// Raise it when an older room server would misunderstand a file, and keep reading all earlier ones.
///
/// Format 2 adds slides, and format 3 their diagrams and answers. A file gets the oldest format that it needs, so that
/// an older room server can open it.
const FORMAT: u64 = 3;
pub(in crate::addons::room) const KEY_FILE: &str = "presenter.key";
const DEFINITIONS_FILE: &str = "definitions.json";
const ROOMS: &str = "rooms";
/// The end of a key is a checksum of the rest, so that its file needs nothing else.
const KEY_CHECK_DIGITS: usize = 8;

pub(in crate::addons::room) struct Store {
    folder: PathBuf,
    _lock: Lock,
}

pub(in crate::addons::room) struct Loaded<Room> {
    pub(in crate::addons::room) key: String,
    pub(in crate::addons::room) definitions: Definitions,
    /// By their codes.
    pub(in crate::addons::room) rooms: Vec<(String, Room)>,
    pub(in crate::addons::room) warnings: Vec<Notice>,
}

/// All formats keep this form, so that a newer file can be told from a damaged one.
#[derive(Serialize, Deserialize)]
struct Stored<'a> {
    format: u64,
    /// Of `format`, a space, and `state` as it is written.
    sha256: &'a str,
    #[serde(borrow)]
    state: &'a RawValue,
}

impl Store {
    pub(in crate::addons::room) fn default_folder() -> Result<PathBuf, String> {
        let folder =
            files::data_folder().ok_or("cannot find your home directory: choose a state directory with --state")?;
        Ok(folder.join("master"))
    }

    /// Creates the folder if need be. Damaged files are set aside, but only after all files have been read.
    pub(in crate::addons::room) fn open<Room: DeserializeOwned>(
        folder: &Path,
    ) -> Result<(Store, Loaded<Room>), String> {
        let unusable = |error: io::Error| {
            format!(
                "cannot use {} as the state directory ({}): choose another with --state",
                folder.display(),
                cause(&error)
            )
        };
        files::create_folder(folder).map_err(unusable)?;
        let lock = Lock::exclusive(&folder.join("master.lock")).map_err(|error| match error.kind() {
            ErrorKind::WouldBlock => {
                let at = Address::in_folder(folder).map(|address| format!(" (at {})", address.url)).unwrap_or_default();
                format!(
                    "another room server{at} is using {}: stop it, or choose another directory with --state",
                    folder.display()
                )
            }
            _ => unusable(error),
        })?;
        let store = Store { folder: std::path::absolute(folder).map_err(unusable)?, _lock: lock };
        let rooms_folder = store.folder.join(ROOMS);
        let key_file = store.folder.join(KEY_FILE);
        let mut rooms = Vec::new();
        let mut damaged = Vec::new();
        let mut warnings = Vec::new();
        // Without them, the next `apply` would overwrite their file.
        let definitions = load(&store.folder.join(DEFINITIONS_FILE), &mut damaged)
            .map_err(|why| format!("{why}, or choose another directory with --state"))?
            .unwrap_or_default();
        for path in files::list(&rooms_folder).map_err(unusable)? {
            let code = path.file_name().and_then(|name| name.to_str()?.strip_suffix(".json"));
            if let Some(code) = code.filter(|code| code.chars().all(|c| c.is_ascii_alphanumeric())) {
                match load(&path, &mut damaged) {
                    Ok(room) => rooms.extend(room.map(|room| (code.to_string(), room))),
                    Err(why) => warnings.push(left_out(code, &why)),
                }
            }
        }
        let mut key = read(&key_file)?.map(|bytes| String::from_utf8_lossy(&bytes).trim().to_string());
        let is_whole = |key: &String| {
            key.split_at_checked(key.len().saturating_sub(KEY_CHECK_DIGITS))
                .is_some_and(|(rest, _)| *key == key_of(rest))
        };
        if key.take_if(|key| !is_whole(key)).is_some() {
            damaged.push(key_file.clone());
        }
        for path in damaged {
            warnings.push(set_aside(&path, path == key_file)?);
        }
        files::create_folder(&rooms_folder).map_err(unusable)?;
        for folder in [&store.folder, &rooms_folder] {
            files::remove_partial(folder).map_err(unusable)?;
        }
        let key = match key {
            Some(key) => files::keep_private(&key_file, 0o600).map(|()| key).map_err(unusable)?,
            None => {
                let key = key_of(&random_hex(20));
                write(&key_file, format!("{key}\n").as_bytes()).map(|()| key).map_err(|why| why.text)?
            }
        };
        Ok((store, Loaded { key, definitions, rooms, warnings }))
    }

    /// When this returns, the definitions are on disk. After an error, the old or the new ones are, whole.
    pub(in crate::addons::room) fn save_definitions(&self, definitions: &Definitions) -> Result<(), Notice> {
        save(&self.folder.join(DEFINITIONS_FILE), definitions, definitions.oldest_format())
    }

    /// As [`Store::save_definitions`].
    pub(in crate::addons::room) fn save_room(
        &self,
        code: &str,
        room: &impl Serialize,
        format: u64,
    ) -> Result<(), Notice> {
        save(&self.room_file(code), room, format)
    }

    pub(in crate::addons::room) fn remove_room(&self, code: &str) -> Result<(), Notice> {
        let path = self.room_file(code);
        files::remove(&path).map_err(|error| {
            notice!(
                "presenter.cannot-remove"(path = path.display().to_string(), error = cause(&error)),
                "cannot remove {path}: {error}"
            )
        })
    }

    /// Also true for a room that does not run.
    pub(in crate::addons::room) fn has_room(&self, code: &str) -> bool {
        self.room_file(code).exists()
    }

    /// None if the file system does not tell.
    pub(in crate::addons::room) fn room_saved_at(&self, code: &str) -> Option<SystemTime> {
        fs::metadata(self.room_file(code)).ok()?.modified().ok()
    }

    /// The warning about a room whose file is whole, but cannot be restored.
    pub(in crate::addons::room) fn unrestored(&self, code: &str, why: &str) -> Notice {
        left_out(code, &other_version(&self.room_file(code), why))
    }

    fn room_file(&self, code: &str) -> PathBuf {
        self.folder.join(ROOMS).join(format!("{code}.json"))
    }
}

fn key_of(random: &str) -> String {
    format!("{random}{}", &sha256_hex(random)[..KEY_CHECK_DIGITS])
}

/// The reason for an I/O error, in plain words where the kind is a common one.
fn cause(error: &io::Error) -> String {
    match error.kind() {
        ErrorKind::StorageFull | ErrorKind::QuotaExceeded => "the disk is full".to_string(),
        ErrorKind::AlreadyExists | ErrorKind::NotADirectory => "a file is in the way of a directory".to_string(),
        ErrorKind::PermissionDenied => "permission denied".to_string(),
        _ => error.to_string(),
    }
}

/// None if there is no such file.
fn read(path: &Path) -> Result<Option<Vec<u8>>, String> {
    match fs::read(path) {
        Err(error) if error.kind() == ErrorKind::NotFound => Ok(None),
        read => read.map(Some).map_err(|error| format!("cannot read {}: {}", path.display(), cause(&error))),
    }
}

/// None if the file is missing or damaged. `damaged` gets it in the second case.
fn load<T: DeserializeOwned>(path: &Path, damaged: &mut Vec<PathBuf>) -> Result<Option<T>, String> {
    let Some(bytes) = read(path)? else { return Ok(None) };
    let is_whole = |Stored { format, sha256, state }: &Stored<'_>| *sha256 == sha256_hex(&format!("{format} {state}"));
    let state = match serde_json::from_slice(&bytes).ok().filter(is_whole) {
        Some(Stored { format: ..=FORMAT, state, .. }) => {
            serde_json::from_str(state.get()).map_err(|why| why.to_string())
        }
        Some(Stored { format, .. }) => {
            Err(format!("it has format {format}, but the newest supported format is {FORMAT}"))
        }
        None => {
            damaged.push(path.into());
            return Ok(None);
        }
    };
    state.map(Some).map_err(|why| other_version(path, &why))
}

fn other_version(path: &Path, why: &str) -> String {
    let advice = "use the version of Raft Playground that wrote it";
    format!("{} is intact, but this version cannot open it ({why}): {advice}", path.display())
}

fn left_out(code: &str, why: &str) -> Notice {
    notice!(
        "presenter.room-skipped"(code = code.to_string(), error = why.to_string()),
        "skipped room {code} and left its file unchanged: {error}"
    )
}

fn save(path: &Path, state: &impl Serialize, format: u64) -> Result<(), Notice> {
    let state = &serde_json::value::to_raw_value(state).expect("the state is plain data");
    let stored = Stored { format, sha256: &sha256_hex(&format!("{format} {state}")), state };
    write(path, &serde_json::to_vec(&stored).expect("the state is plain data"))
}

fn write(path: &Path, bytes: &[u8]) -> Result<(), Notice> {
    files::replace(path, bytes).map(drop).map_err(|error| cannot_save(path, &error))
}

fn cannot_save(path: &Path, error: &io::Error) -> Notice {
    let path = path.display().to_string();
    if matches!(error.kind(), ErrorKind::StorageFull | ErrorKind::QuotaExceeded) {
        return notice!(
            "presenter.disk-full"(path),
            "cannot save {path} (the disk is full): free some disk space and try again"
        );
    }
    notice!(
        "presenter.cannot-save"(path, error = cause(error)),
        "cannot save {path} ({error}): fix the problem and try again"
    )
}

/// Returns the warning.
fn set_aside(path: &Path, is_key: bool) -> Result<Notice, String> {
    let shown = path.display().to_string();
    let name = path.file_name().unwrap_or_default().display();
    let free = (1..).map(|number| format!("{name}.damaged-{number}")).find(|name| !path.with_file_name(name).exists());
    let free = free.expect("a folder has fewer files than there are numbers");
    match fs::rename(path, path.with_file_name(&free)) {
        Ok(()) if is_key => Ok(notice!(
            "presenter.key-damaged"(path = shown, name = free),
            "{path} is damaged: renamed it to {name} and continued without it, using a new presenter key"
        )),
        Ok(()) => Ok(notice!(
            "presenter.file-damaged"(path = shown, name = free),
            "{path} is damaged: renamed it to {name} and continued without it"
        )),
        Err(error) => Err(format!("{shown} is damaged and cannot be renamed: {}", cause(&error))),
    }
}
