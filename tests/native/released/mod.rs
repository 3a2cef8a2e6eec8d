//! Both promises of a release: programs that were written against it keep working, and what users stored with it opens.
//! The programs and files are in `tests/released/`.

mod answers;
mod command_line;
mod library;
mod new_types;
mod stored;

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

/// The name and the folder of each release.
fn releases() -> Vec<(String, PathBuf)> {
    let entries =
        fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released")).expect("the folder exists");
    let folders = entries.map(|entry| entry.expect("an entry")).filter(|entry| entry.path().is_dir());
    let mut releases: Vec<_> = folders.map(|entry| (entry.file_name().display().to_string(), entry.path())).collect();
    // tests/addons/room/stored.rs opens the states of room servers, and tests/addons/server/disk.rs the folders of
    // nodes.
    releases.retain(|(name, _)| !name.starts_with("state-") && !name.starts_with("node-"));
    releases.sort();
    assert!(releases.len() >= 2, "a release is missing");
    releases
}

/// What a release had and today's code cannot offer: the lines below `[RELEASE KIND]` in `not_kept.txt`.
fn not_kept(release: &str, kind: &str) -> BTreeSet<String> {
    let heading = format!("[{release} {kind}]");
    let lines = include_str!("not_kept.txt").lines().skip_while(|line| *line != heading).skip(1);
    lines.take_while(|line| !line.is_empty()).map(str::to_string).collect()
}
