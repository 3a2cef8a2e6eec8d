//! Rust items and programs of each release. They are compiled here as a user's crate, against today's library.

use std::fmt::Write;
use std::fs;
use std::path::Path;
use std::process::Command;

use super::{not_kept, releases};
use crate::common::cli::{empty_folder, stderr};

/// Compiles a file against the library that this test uses. Returns the errors of the compiler, if any.
fn compile(source: &Path, arguments: &[&str], out: &Path) -> Result<(), String> {
    let test = std::env::current_exe().expect("the path of this test");
    let libraries = test.parent().expect("its folder");
    let mut rustc = Command::new(Path::new(env!("CARGO")).with_file_name("rustc"));
    rustc.args(["--edition", "2024", "--cap-lints", "allow"]).args(arguments).arg(source).arg("-o").arg(out);
    // Cargo puts no hash into this name, because the crate is also a `cdylib`.
    rustc.arg("--extern").arg(format!("raft_playground={}", libraries.join("libraft_playground.rlib").display()));
    let output = rustc.arg("-L").arg(libraries).output().expect("rustc runs");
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
