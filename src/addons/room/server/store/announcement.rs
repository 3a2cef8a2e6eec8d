//! How `apply` and `steer` find the room servers of this user.
//!
//! A room server writes its address into its own folder and into the user's data folder, and keeps both files locked.
//! An address without a lock is ignored, because another program may have that port by now, and must not get the key.

use std::fs;
use std::path::{Path, PathBuf};

use serde::{Deserialize, Serialize};

use super::{Store, cannot_save};
use crate::host::net::random_hex;
use crate::host::output;
use crate::host::private_files::{self as files, Lock};

const ADDRESS_FILE: &str = "master.address";

#[derive(Serialize, Deserialize)]
pub(in crate::addons::room) struct Address {
    pub(in crate::addons::room) url: String,
    /// Of its state.
    pub(in crate::addons::room) folder: PathBuf,
}

/// The room server can be found until this is dropped.
pub(in crate::addons::room) struct Announcement(Vec<(PathBuf, Lock)>);

impl Store {
    /// A failure is only a warning, since the room server works all the same.
    pub(in crate::addons::room) fn announce(&self, local_url: &str) -> Announcement {
        let stale = announced().into_iter().filter(|path| !Lock::is_held(path));
        stale.for_each(|path| drop(fs::remove_file(path)));
        let address = serde_json::json!({ "url": local_url, "folder": self.folder.to_string_lossy() }).to_string();
        let write = |path: PathBuf| {
            let written = files::create_folder(path.parent()?).and_then(|()| files::replace(&path, address.as_bytes()));
            let warn = |error| {
                format!("warning: `apply` and `steer` may not find this server: {}", cannot_save(&path, &error))
            };
            written.map_err(|error| output::report(warn(error))).ok().map(|lock| (path, lock))
        };
        let paths = [Some(self.folder.join(ADDRESS_FILE)), list_folder().map(|folder| folder.join(random_hex(8)))];
        Announcement(paths.into_iter().flatten().filter_map(write).collect())
    }
}

impl Drop for Announcement {
    fn drop(&mut self) {
        self.0.iter().for_each(|(path, _)| drop(fs::remove_file(path)));
    }
}

impl Address {
    /// The address of the room server that runs with this state.
    pub(in crate::addons::room) fn in_folder(folder: &Path) -> Option<Address> {
        Some(Address { folder: folder.into(), ..Address::read(&folder.join(ADDRESS_FILE))? })
    }

    /// The addresses of all room servers that this user is running.
    pub(in crate::addons::room) fn all() -> Vec<Address> {
        announced().iter().filter_map(|path| Address::read(path)).collect()
    }

    fn read(path: &Path) -> Option<Address> {
        // In this order, the address of a killed room server is never taken for that of its successor.
        Lock::is_held(path).then(|| serde_json::from_slice(&fs::read(path).ok()?).ok())?
    }
}

fn list_folder() -> Option<PathBuf> {
    Some(files::data_folder()?.join("running"))
}

fn announced() -> Vec<PathBuf> {
    let paths = list_folder().and_then(|folder| files::list(&folder).ok()).unwrap_or_default();
    paths.into_iter().filter(|path| !files::is_partial(path)).collect()
}
