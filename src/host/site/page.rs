//! Finds the built page. A packed crate contains it; from any other source, `./build.sh build` makes it once.

use std::hash::{DefaultHasher, Hash, Hasher};
use std::io;
use std::path::{Path, PathBuf};
use std::process::Command;

use axum::body::Bytes;

use super::{Files, list_files, modified};
use crate::host::{output, source};
use crate::sim::Refused;

/// If one of these has changed in a clone, its page is out of date.
const SOURCES: [&str; 7] = ["src", "www", "tools", "docs", "examples/front-end", "README.md", "CHANGELOG.md"];

pub(crate) fn load() -> Result<Files, Refused> {
    if let Some(clone) = source::clone()? {
        let built = modified(&clone.join("dist/index.html")).pop();
        if built < SOURCES.iter().flat_map(|name| modified(&clone.join(name))).max() {
            build(clone)?;
        }
        return read(&clone.join("dist"));
    }
    let packed: Files = source::FILES
        .iter()
        .filter_map(|(name, content)| Some((name.strip_prefix("dist/")?.to_string(), Bytes::from_static(content))))
        .collect();
    if !packed.is_empty() {
        Ok(packed)
    } else if source::FILES.iter().any(|(name, _)| *name == "build.sh") {
        read(&build_in_cache()?)
    } else {
        Err(Refused("this crate was packaged without the web app: package it with `./build.sh crate`".to_string()))
    }
}

/// Builds the source that the program contains, unless a program with the same source has done so. Returns the folder
/// of the page.
fn build_in_cache() -> Result<PathBuf, Refused> {
    // The same folder as in tools/shell/install.sh.
    let chosen = std::env::var_os("XDG_CACHE_HOME").filter(|folder| !folder.is_empty()).map(PathBuf::from);
    let cache = chosen.or_else(|| Some(std::env::home_dir()?.join(".cache")));
    let cache = cache.ok_or_else(|| {
        Refused("cannot find a home directory to build the web app in: set XDG_CACHE_HOME".to_string())
    })?;
    let mut hasher = DefaultHasher::new();
    source::FILES.hash(&mut hasher);
    let page = cache.join(format!("raft-playground/page-{:016x}", hasher.finish()));
    if !page.join("index.html").exists() {
        let refuse = |error: io::Error| {
            Refused(format!("cannot write {}: {error}: set XDG_CACHE_HOME to another directory", page.display()))
        };
        // After a failure or Ctrl-C this folder stays, and the next build reuses what it has downloaded.
        let work = page.with_extension("build");
        source::write_files(&work, source::FILES.iter().copied()).map_err(refuse)?;
        build(&work)?;
        drop(std::fs::remove_dir_all(&page));
        std::fs::rename(work.join("dist"), &page).map_err(refuse)?;
        drop(std::fs::remove_dir_all(work));
    }
    Ok(page)
}

/// The script prints its progress, installs what it can, and names a tool that it cannot install.
fn build(folder: &Path) -> Result<(), Refused> {
    eprintln!("Building the web app in {}. The first build takes a few minutes.", folder.display());
    let status =
        Command::new("bash").args(["build.sh", "build"]).current_dir(folder).stdout(output::stderr_of_child()).status();
    match status {
        Ok(status) if status.success() => Ok(()),
        // There `bash` is missing, or starts WSL, which has neither the Rust nor the Node of Windows.
        _ if cfg!(windows) => {
            let advice = "install raft-playground in WSL, or use an archive or packaged crate, which includes it";
            Err(Refused(format!("cannot build the web app on Windows: {advice}")))
        }
        Ok(_) => Err(Refused("cannot build the web app: see the output above".to_string())),
        Err(error) => {
            Err(Refused(format!("cannot run bash to build the web app: {error}: install bash and try again")))
        }
    }
}

pub(crate) fn read(folder: &Path) -> Result<Files, Refused> {
    let read_one = |path: PathBuf| {
        let content =
            std::fs::read(&path).map_err(|error| Refused(format!("cannot read {}: {error}", path.display())))?;
        let name = path.strip_prefix(folder).unwrap_or(&path).to_string_lossy().replace('\\', "/");
        Ok((name, content.into()))
    };
    list_files(folder).into_iter().map(read_one).collect()
}
