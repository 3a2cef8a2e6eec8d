//! Writes a crate that depends on the playground, from the files in `templates/`.

use std::io;
use std::path::{Path, PathBuf};

use clap::Args;

use crate::host::source;
use crate::playground::settings::TomlString;
use crate::sim::Refused;

const MANIFEST: &str = include_str!("../../templates/Cargo.toml.txt");
/// The folder in a new crate for its copy of the playground.
const COPY: &str = "raft-playground";
/// With these documents, the author of a crate needs nothing else.
const DOCUMENTS: [(&str, &str); 4] = [
    ("docs/your-own-protocol.md", include_str!("../../docs/your-own-protocol.md")),
    ("docs/your-own-protocol/reference.md", include_str!("../../docs/your-own-protocol/reference.md")),
    ("docs/scenarios.md", include_str!("../../docs/scenarios.md")),
    ("docs/scenarios/reference.md", include_str!("../../docs/scenarios/reference.md")),
];
/// Empty as long as Cargo.toml names no repository.
const REPOSITORY: &str = env!("CARGO_PKG_REPOSITORY");

/// Rewrites the links in the document at `path`, so that they also work in a new crate. A link that has nowhere to
/// point becomes plain text.
fn rewrite_links(path: &str, markdown: &str, repository: Option<&str>) -> String {
    let mut text = String::new();
    let mut rest = markdown;
    while let Some((before, after)) = rest.split_once("](") {
        let Some((target, following)) = after.split_once(')') else { break };
        let (prose, label) = before.rsplit_once('[').unwrap_or(("", before));
        text += prose;
        match target_in_crate(path, target, repository) {
            Some(target) => text += &format!("[{label}]({target})"),
            None => text += label,
        }
        rest = following;
    }
    text + rest
}

/// Where a link in `document` must point: to the repository, if a new crate has no copy of its target.
fn target_in_crate(document: &str, target: &str, repository: Option<&str>) -> Option<String> {
    let (file, fragment) = target.split_at(target.find('#').unwrap_or(target.len()));
    if file.is_empty() || file.contains("://") {
        return Some(target.to_string());
    }
    let path = resolve(document, file);
    if DOCUMENTS.iter().any(|(copied, _)| *copied == path) {
        return Some(target.to_string());
    }

    // A `blob` URL is an HTML page, which cannot be shown as a picture.
    let is_picture = Path::new(&path).extension().is_some_and(|extension| extension == "svg");
    let view = if is_picture { "raw" } else { "blob" };
    Some(format!("{}/{view}/main/{path}{fragment}", repository?))
}

/// Turns a path that is relative to `document` into one that is relative to the root of the repository.
fn resolve(document: &str, relative: &str) -> String {
    let mut segments: Vec<&str> = document.split('/').collect();
    segments.pop();
    for segment in relative.split('/') {
        match segment {
            "." => {}
            ".." => {
                segments.pop();
            }
            name => segments.push(name),
        }
    }
    segments.join("/")
}

// No doc comment: clap would use it as the description of each command that has these arguments.
#[derive(Args)]
pub(super) struct NewCrate {
    /// Path of the raft-playground crate to use [default: this binary's source]
    #[arg(long, value_name = "DIR")]
    library: Option<PathBuf>,
}

impl NewCrate {
    /// Writes the crate `name` to a new folder, completely or not at all. Of two files with one path, the last counts.
    pub(super) fn write(&self, folder: &Path, name: &str, files: &[(&str, String)]) -> Result<(), Refused> {
        if folder == Path::new("-") {
            return Err(Refused("cannot write multiple files to stdout: specify a directory".to_string()));
        }
        let library = self.library()?;
        let dependency = match &library {
            Library::Copy => format!("path = {COPY:?}"),
            Library::Folder(path) => {
                let why = || format!("invalid library path {}: Cargo requires a UTF-8 path", path.display());
                format!("path = {}", TomlString(path.to_str().ok_or_else(|| Refused(why()))?))
            }
            Library::Published => format!("version = \"{}\"", env!("CARGO_PKG_VERSION")),
        };
        let manifest = MANIFEST.replace("my_protocol", name).replace("LIBRARY", &dependency);
        let refuse = |error: io::Error| match error.kind() {
            io::ErrorKind::AlreadyExists => {
                Refused(format!("{} already exists: choose another name", folder.display()))
            }
            _ => Refused(format!("cannot write {}: {error}", folder.display())),
        };
        std::fs::create_dir(folder).map_err(refuse)?;
        let repository = Some(REPOSITORY).filter(|url| !url.is_empty());
        let documents = DOCUMENTS.map(|(file, text)| (file, rewrite_links(file, text, repository)));
        let common = [(".gitignore", "/target/\n".to_string()), ("Cargo.toml", manifest)];
        let files = files.iter().chain(&documents).chain(&common).map(|(file, text)| (*file, text.as_bytes()));
        let mut written = source::write_files(folder, files);
        if written.is_ok() && matches!(library, Library::Copy) {
            written = source::write_files(&folder.join(COPY), source::FILES.iter().copied());
        }
        if let Err(error) = written {
            // `create_dir` has succeeded, so the folder holds nothing of the user's.
            let _ = std::fs::remove_dir_all(folder);
            return Err(refuse(error));
        }
        match library {
            Library::Copy => println!("The crate has its own copy of the playground in {COPY}/; see --library."),
            Library::Folder(path) => {
                println!("The crate depends on the playground in {}; see --library.", path.display());
            }
            Library::Published => {}
        }
        Ok(())
    }

    fn library(&self) -> Result<Library, Refused> {
        let Some(path) = &self.library else {
            return Ok(source::clone()?.map_or(Library::Copy, |clone| Library::Folder(clone.into())));
        };
        // The help leaves this value out until the crate is on crates.io.
        if path == Path::new("published") {
            return Ok(Library::Published);
        }
        let found = std::path::absolute(path).ok().filter(|path| path.join("Cargo.toml").exists());
        let expected = "expected the raft-playground source directory";
        found
            .map(Library::Folder)
            .ok_or_else(|| Refused(format!("cannot find Cargo.toml in {}: {expected}", path.display())))
    }
}

/// Where a new crate finds the playground.
enum Library {
    /// In its own folder [`COPY`], so that the crate also works on another computer.
    Copy,
    Folder(PathBuf),
    Published,
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn links_to_copied_documents_and_other_sites_are_kept() {
        for (document, markdown) in [
            ("docs/scenarios.md", "[a](scenarios/reference.md#steps), [b](#steps) and [c](https://toml.io/#top)"),
            ("docs/scenarios/reference.md", "[a](../scenarios.md) and [b](../your-own-protocol/reference.md)"),
        ] {
            assert_eq!(rewrite_links(document, markdown, None), markdown);
        }
    }

    #[test]
    fn other_links_and_pictures_point_to_the_repository() {
        for (document, target, expected) in [
            ("docs/scenarios.md", "limits.md#memory", "blob/main/docs/limits.md#memory"),
            ("docs/scenarios.md", "../www/scenarios", "blob/main/www/scenarios"),
            ("docs/scenarios/reference.md", "../bugs.md", "blob/main/docs/bugs.md"),
            ("docs/scenarios/reference.md", "../election.svg", "raw/main/docs/election.svg"),
        ] {
            let rewritten =
                rewrite_links(document, &format!("See [this]({target})."), Some("https://example.org/raft"));
            assert_eq!(rewritten, format!("See [this](https://example.org/raft/{expected})."));
        }
    }

    #[test]
    fn without_a_repository_other_links_become_text() {
        let markdown = "In `[network]`, see [`the limits`](limits.md#memory) and [steps](#steps).";
        let expected = "In `[network]`, see `the limits` and [steps](#steps).";
        assert_eq!(rewrite_links("docs/scenarios.md", markdown, None), expected);
    }
}
