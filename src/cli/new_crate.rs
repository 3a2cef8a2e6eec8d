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
const DOCUMENTS: [(&str, &str); 2] = [
    ("docs/your-own-protocol.md", include_str!("../../docs/your-own-protocol.md")),
    ("docs/scenarios.md", include_str!("../../docs/scenarios.md")),
];

/// Makes links point to the repository if a new crate has no copy of their file.
fn link_to_repository(document: &str) -> String {
    const FOLDER: &str = concat!(env!("CARGO_PKG_REPOSITORY"), "/blob/main/docs/");
    let mut parts = document.split("](");
    let mut text = parts.next().unwrap_or_default().to_string();
    for link in parts {
        let copies = DOCUMENTS.iter().map(|(file, _)| file.trim_start_matches("docs/"));
        let works = copies.chain(["#", "https:"]).any(|start| link.starts_with(start));
        text.extend(["](", if works { "" } else { FOLDER }, link]);
    }
    text
}

// No doc comment: clap would use it as the description of each command that has these arguments.
#[derive(Args)]
pub(super) struct NewCrate {
    /// Depend on the playground in this folder, or on the `published` one [default: the source of this program]
    #[arg(long, value_name = "FOLDER")]
    library: Option<PathBuf>,
}

impl NewCrate {
    /// Writes the crate `name` to a new folder, completely or not at all. Of two files with one path, the last counts.
    pub(super) fn write(&self, folder: &Path, name: &str, files: &[(&str, String)]) -> Result<(), Refused> {
        if folder == Path::new("-") {
            return Err(Refused("standard output cannot hold several files: expected a folder".to_string()));
        }
        let library = self.library()?;
        let dependency = match &library {
            Library::Copy => format!("path = {COPY:?}"),
            Library::Folder(path) => {
                let why = || format!("cargo cannot use the path {}: expected one in UTF-8", path.display());
                format!("path = {}", TomlString(path.to_str().ok_or_else(|| Refused(why()))?))
            }
            Library::Published => format!("version = \"{}\"", env!("CARGO_PKG_VERSION")),
        };
        let manifest = MANIFEST.replace("my_protocol", name).replace("LIBRARY", &dependency);
        let refuse = |error: io::Error| match error.kind() {
            io::ErrorKind::AlreadyExists => {
                Refused(format!("{} already exists: expected a new name", folder.display()))
            }
            _ => Refused(format!("{} cannot be written: {error}", folder.display())),
        };
        std::fs::create_dir(folder).map_err(refuse)?;
        let documents = DOCUMENTS.map(|(file, text)| (file, link_to_repository(text)));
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
        if path == Path::new("published") {
            return Ok(Library::Published);
        }
        let found = std::path::absolute(path).ok().filter(|path| path.join("Cargo.toml").exists());
        let expected = "expected the folder of the playground, or `published`";
        found.map(Library::Folder).ok_or_else(|| Refused(format!("{} has no Cargo.toml: {expected}", path.display())))
    }
}

/// Where a new crate finds the playground.
enum Library {
    /// In its own folder [`COPY`], so that the crate also works on another computer.
    Copy,
    Folder(PathBuf),
    Published,
}
