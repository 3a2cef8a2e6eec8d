//! The crate on crates.io has what a Rust user needs, and nothing else. `./build.sh package` also builds it.

use std::path::Path;
use std::process::Command;

use raft_playground::scenario::shipped;

use crate::common::sources::read_files;

/// The files that `cargo package` packs.
fn packed() -> Vec<String> {
    cargo("package --list --allow-dirty --offline")
}

/// The lines that cargo prints.
fn cargo(arguments: &str) -> Vec<String> {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(arguments.split_whitespace()).arg("--locked").current_dir(env!("CARGO_MANIFEST_DIR"));
    let output = cargo.output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("cargo prints UTF-8").lines().map(str::to_string).collect()
}

/// The files that a source file includes with `include_str!`.
fn included((file, text): &(String, String)) -> Vec<String> {
    let root = Path::new(env!("CARGO_MANIFEST_DIR")).canonicalize().expect("the project");
    let folder = root.join("src").join(file).parent().expect("a folder").to_path_buf();
    let names = text.split("include_str!(\"").skip(1).filter_map(|rest| rest.split('"').next());
    let paths = names.map(|name| folder.join(name).canonicalize().expect("the included file exists"));
    paths.map(|path| path.strip_prefix(&root).expect("a file of the project").display().to_string()).collect()
}

#[test]
fn the_package_has_all_files_that_the_crate_includes() {
    let mut needed: Vec<String> = shipped().iter().map(|(name, _)| format!("www/scenarios/{name}.toml")).collect();
    needed.extend(read_files("src", ".rs").iter().flat_map(included));
    for file in ["docs/your-own-protocol.md", "src/cli/template.toml", "www/scenarios/election.toml"] {
        assert!(needed.iter().any(|needed| needed == file), "{file} is not found");
    }
    let packed = packed();
    needed.retain(|file| !packed.contains(file));
    assert!(needed.is_empty(), "`include` in Cargo.toml lacks {needed:?}");
}

#[test]
fn the_package_has_no_sources_of_the_page_or_of_tests() {
    let mut others = packed();
    let folders = ["src/", "examples/", "templates/", "www/scenarios/", "dist/"];
    others.retain(|path| !folders.iter().any(|folder| path.starts_with(folder)));
    let added_by_cargo = [".cargo_vcs_info.json", "Cargo.lock", "Cargo.toml", "Cargo.toml.orig"];
    others.retain(|path| !added_by_cargo.contains(&path.as_str()));
    assert_eq!(
        others,
        [
            "CHANGELOG.md",
            "LICENSE-APACHE",
            "LICENSE-MIT",
            "README.md",
            "build.rs",
            "docs/scenarios/reference.md",
            "docs/scenarios.md",
            "docs/your-own-protocol/reference.md",
            "docs/your-own-protocol.md",
            "tests/released/dd9743db/manual/docs/your-own-protocol.md",
            "www/site/pages/live-reload.js",
            "www/teaching/lecture/lectures/building_on_raft.toml",
            "www/teaching/lecture/lectures/how_raft_works.toml",
            "www/teaching/lecture/lectures/in_practice.toml",
            "www/teaching/lecture/lectures/ten_minutes.toml",
        ]
    );
}

#[test]
fn the_web_server_reaches_neither_the_wasm_nor_the_library_alone() {
    let has_server = |flags: &str| {
        let tree = cargo(&format!("tree --edges normal --prefix none {flags}"));
        ["axum ", "tokio ", "tower-http ", "ratatui ", "rustls "]
            .iter()
            .any(|name| tree.iter().any(|line| line.starts_with(name)))
    };
    assert!(has_server(""));
    assert!(!has_server("--no-default-features --features all-protocols,bugs"));
    assert!(!has_server("--all-features --target wasm32-unknown-unknown"));
}

#[test]
fn a_new_crate_compiles_nothing_of_the_room() {
    assert!(
        include_str!("../../templates/Cargo.toml.txt").contains(r#"default-features = false, features = ["serve"]"#)
    );
    let tree = cargo("tree --edges normal --prefix none --no-default-features --features serve");
    let of_room = ["ratatui ", "rustls ", "tungstenite "];
    assert!(!tree.iter().any(|line| of_room.iter().any(|name| line.starts_with(name))));
}
