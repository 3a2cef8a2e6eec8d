//! Rust items and programs of each release. They are compiled here as a user's crate, against today's library.

use std::fmt::Write;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

use super::{not_kept, releases};
use crate::common::cli::{empty_folder, stderr};

/// The output directories of all units that cargo has compiled in this profile: `build/PACKAGE/HASH/out`.
fn output_directories() -> Vec<PathBuf> {
    let children = |folder: PathBuf| fs::read_dir(folder).into_iter().flatten().flatten().map(|entry| entry.path());
    let build = Path::new(env!("OUT_DIR")).ancestors().nth(3).expect("cargo's build directory");
    children(build.into()).flat_map(children).map(|unit| unit.join("out")).collect()
}

/// Finds today's library with the features of this test. Cargo also keeps builds with other features or older sources.
fn find_library(directories: &[PathBuf]) -> PathBuf {
    // Each set of features has its own `OUT_DIR`, which rustc notes among the inputs of the library.
    let has_our_features = |directory: &&PathBuf| {
        let inputs = fs::read_to_string(directory.join("raft_playground.d"));
        inputs.is_ok_and(|inputs| inputs.contains(env!("OUT_DIR")))
    };
    // Cargo puts no hash into this name, because the crate is also a `cdylib`.
    let libraries = directories.iter().filter(has_our_features).map(|out| out.join("libraft_playground.rlib"));
    let dated = libraries.filter_map(|library| Some((library.metadata().ok()?.modified().ok()?, library)));
    let (_, newest) = dated.max().expect("cargo has built the library");
    newest
}

/// Compiles a file against today's library. Returns the errors of the compiler, if any.
fn compile(source: &Path, arguments: &[&str], out: &Path) -> Result<(), String> {
    let directories = output_directories();
    let mut rustc = Command::new(Path::new(env!("CARGO")).with_file_name("rustc"));
    rustc.args(["--edition", "2024", "--cap-lints", "allow"]).args(arguments).arg(source).arg("-o").arg(out);
    rustc.arg("--extern").arg(format!("raft_playground={}", find_library(&directories).display()));
    rustc.args(directories.iter().map(|directory| format!("-Ldependency={}", directory.display())));
    let output = rustc.output().expect("rustc runs");
    if output.status.success() { Ok(()) } else { Err(stderr(&output)) }
}

/// `tools/compat/rust-api.mjs` explains the lines of the list.
#[test]
fn every_public_item_can_be_used_as_in_each_release() {
    let folder = empty_folder("released_items");
    for (release, files) in releases() {
        let list = fs::read_to_string(files.join("rust-api.txt")).expect("tools/release-lists.mjs wrote the list");
        let mut excused = not_kept(&release, "rust");
        let mut source = String::from("use raft_playground::*;\n");
        for (number, line) in list.lines().enumerate() {
            let (name, function) = line.split_once('\t').expect("a name and a function");
            if !excused.remove(name) {
                writeln!(source, "/* {name} */ fn item_{number}{function}").expect("a string");
            }
        }
        assert!(source.lines().count() > 2000, "the list of {release} is too short");
        assert!(excused.is_empty(), "not_kept.txt names what {release} never had: {excused:?}");
        let file = folder.join("items.rs");
        fs::write(&file, source).expect("the file can be written");
        if let Err(errors) = compile(&file, &["--crate-type=lib", "--emit=metadata"], &folder.join("items.rmeta")) {
            panic!(
                "{errors}\nThis breaks programs of the release {release}. Keep old names as aliases in src/compat/. Put \
                 new data into new types, and give new items of a trait a default."
            );
        }
    }
}

/// Each program checks its own results.
#[test]
fn the_programs_of_each_release_compile_and_run() {
    let program = empty_folder("released_programs").join("program");
    for (release, files) in releases() {
        let sources = fs::read_dir(files.join("rust")).expect("each release has programs");
        let sources: Vec<_> = sources.map(|entry| entry.expect("a file").path()).collect();
        assert!(!sources.is_empty(), "{release} has no programs");
        for source in sources {
            compile(&source, &[], &program).unwrap_or_else(|errors| panic!("{errors}"));
            let output = Command::new(&program).output().expect("the program starts");
            assert!(output.status.success(), "{}: {}", source.display(), stderr(&output));
        }
    }
}
