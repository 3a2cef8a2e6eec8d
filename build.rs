//! Includes files in the program: the shipped scenarios, a run for each injected bug, and its own source if
//! that will not stay where it is.

use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs};

fn main() {
    let [root, out] =
        ["CARGO_MANIFEST_DIR", "OUT_DIR"].map(|name| PathBuf::from(env::var_os(name).expect("cargo sets it")));
    for (name, code) in [
        ("scenarios.rs", scenarios(&root.join("www/scenarios"))),
        ("bug_runs.rs", bug_runs(&root.join("src/host/bug_runs"))),
        ("source.rs", source(&root)),
    ] {
        fs::write(out.join(name), code).expect("the build folder can be written");
    }
    // The `cdylib` is only for wasm, but cargo links it everywhere. MinGW would export all symbols, more than a DLL can have.
    if env::var("TARGET").is_ok_and(|target| target.ends_with("windows-gnu")) {
        println!("cargo::rustc-link-arg-cdylib=-Wl,--exclude-all-symbols");
    }
}

/// Everything that list.toml names.
fn scenarios(folder: &Path) -> String {
    println!("cargo::rerun-if-changed={}", folder.display());
    let list = fs::read_to_string(folder.join("list.toml")).expect("www/scenarios/list.toml can be read");
    let mut themes = String::new();
    let mut files = String::new();
    // The list has one name per line. A test compares the result with what a TOML parser reads.
    for line in list.lines().map(str::trim) {
        if let Some(theme) = line.strip_prefix("name = ") {
            write!(themes, "{}({theme}, &[", if themes.is_empty() { "" } else { "]), " }).expect("a string");
        } else if let Some(name) = line.strip_prefix('"').and_then(|rest| rest.strip_suffix("\",")) {
            write!(themes, "{name:?}, ").expect("a string");
            let path = folder.join(name).with_extension("toml");
            write!(files, "({name:?}, include_str!({path:?})), ").expect("a string");
        }
    }
    format!("const THEMES: &[(&str, &[&str])] = &[{themes}])];\nconst FILES: &[(&str, &str)] = &[{files}];\n")
}

fn bug_runs(folder: &Path) -> String {
    println!("cargo::rerun-if-changed={}", folder.display());
    let mut files = String::new();
    include_folder(folder, "", is_scenario, &mut files);
    format!("&[{files}]")
}

/// Editors and file managers leave files such as `.DS_Store`, `._a.toml` and `a.toml~` beside the scenarios.
fn is_scenario(name: &str) -> bool {
    name.ends_with(".toml") && !name.starts_with('.')
}

/// The files for src/host/source.rs: those of a packed crate, or of cargo's copy of a git repository. A clone gives none,
/// because each edit of the page would then compile the program again.
fn source(root: &Path) -> String {
    let mut files = String::new();
    if ["Cargo.toml.orig", ".cargo-ok"].iter().any(|mark| root.join(mark).exists()) {
        include_folder(root, "", is_source, &mut files);
    }
    format!("&[{files}]")
}

fn is_source(name: &str) -> bool {
    ![".git", ".github", "node_modules", "target", "tests", "www/pkg", "www/test"].contains(&name)
}

fn include_folder(folder: &Path, prefix: &str, is_wanted: fn(&str) -> bool, files: &mut String) {
    let entries = fs::read_dir(folder).expect("the source can be read");
    let mut paths: Vec<PathBuf> = entries.map(|entry| entry.expect("the source can be read").path()).collect();
    paths.sort();
    for path in paths {
        let name = format!("{prefix}{}", path.file_name().unwrap_or_default().to_string_lossy());
        // Cargo puts this file into each target folder, whatever its name is.
        let is_target = path.join("CACHEDIR.TAG").exists();
        // Emacs marks a file that it edits with a link to nowhere.
        let is_dangling_link = !path.exists();
        if !is_wanted(&name) || is_target || is_dangling_link {
            continue;
        }
        if path.is_dir() {
            include_folder(&path, &format!("{name}/"), is_wanted, files);
        } else {
            write!(files, "({name:?}, include_bytes!({path:?})), ").expect("a string");
        }
    }
}
