//! The site that `serve`, the room server and `cluster` hand to browsers.
//!
//! Each of them holds all files of `dist/` in memory, so no path in a request can lead outside the site, and a later
//! build cannot change files under a running server.
//!
//! # How the page is found
//!
//! Cargo or the user may delete the folder from which a program was installed. So `build.rs` includes that source in
//! the program ([`source`](super::source)), unless it is a clone, where each edit of the page would compile the program
//! again. That gives three cases:
//!
//! - In a **clone**, the page is its `dist/`, which is built first if a source is newer.
//! - A **packed crate** contains `dist/`, so the page is a part of the program.
//! - From **any other source**, such as cargo's copy of a git repository, the page is built once, in the user's cache.
//!
//! | file | content |
//! | --- | --- |
//! | `page.rs` | finds the page in these three ways |
//! | `responses.rs` | the names of hosts and files in a request; content types, redirects and errors |
//! | `compressed.rs` | the site for many browsers at once, with gzip and ETags |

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
