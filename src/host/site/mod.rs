//! The site that `serve`, the master and `cluster` hand to browsers.

#[cfg(feature = "room")]
pub(crate) mod compressed;
pub(crate) mod page;
pub(crate) mod responses;

use std::collections::BTreeMap;
use std::path::{Path, PathBuf};
use std::time::SystemTime;

use axum::body::Bytes;

/// Files of the site, by their path without a slash at the start.
pub(crate) type Files = BTreeMap<String, Bytes>;

/// When a file was written last, or each file in a folder.
pub(crate) fn modified(path: &Path) -> Vec<SystemTime> {
    list_files(path).iter().flat_map(|file| file.metadata()?.modified()).collect()
}

/// The files below a folder, or the path itself if it is no folder.
fn list_files(path: &Path) -> Vec<PathBuf> {
    let Ok(entries) = std::fs::read_dir(path) else { return vec![path.into()] };
    // Editors write hidden files while the user types.
    let visible = entries.flatten().filter(|entry| !entry.file_name().to_string_lossy().starts_with('.'));
    visible.flat_map(|entry| list_files(&entry.path())).collect()
}
