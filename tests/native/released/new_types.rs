//! A new public struct or enum must be `#[non_exhaustive]`. Otherwise users can list all its fields or variants, and
//! after its first release it could never get another one.
//!
//! This reads the sources, so it covers every target and feature.

use std::collections::BTreeSet;
use std::fs;

use crate::common::sources::{is_name_char, module_of, read_files, without_comments_and_strings, without_tests};

/// The last release that added exhaustive types. They must stay so, because the attribute would break users' code.
const RELEASED_API: &str = "tests/released/69c3f533/rust-api.txt";

/// Types of that release that its list omits, because they exist only in wasm or have no public path.
const UNLISTED: &[&str] = &[
    "protocol::view::Description",
    "protocols::two_phase_commit::Disk",
    "protocols::two_phase_commit::Message",
    "protocols::viewstamped::Disk",
    "protocols::viewstamped::Message",
    "wasm::Explorer",
    "wasm::Fuzzer",
    "wasm::Hunt",
    "wasm::JudgedHistory",
    "wasm::Playground",
    "wasm::TestRun",
];

/// Modules that users import under another name.
const PUBLIC_NAMES: &[(&str, &str)] = &[
    ("addons::history", "history"),
    ("bug_search", "search"),
    ("playground::why", "playground::explain"),
    ("simple_protocol", "node"),
];

/// The names of the `pub` structs and enums in a file that lack the attribute.
fn exhaustive_types(source: &str) -> Vec<String> {
    let code = without_tests(&without_comments_and_strings(source));
    let mut names = Vec::new();
    for (start, keywords) in code.match_indices("pub struct ").chain(code.match_indices("pub enum ")) {
        let end_of_previous_item = code[..start].rfind([';', '{', '}']).unwrap_or(0);
        let attributes = &code[end_of_previous_item..start];
        if !attributes.contains("#[non_exhaustive]") {
            let rest = &code[start + keywords.len()..];
            names.push(rest.chars().take_while(|&c| is_name_char(c) || c == '$').collect());
        }
    }
    names
}

/// The paths under which a type may be exported: in its own module, and then in each module around that one.
fn possible_paths(file: &str, name: &str) -> Vec<String> {
    let mut module = module_of(file);
    for (private, public) in PUBLIC_NAMES {
        module = module.replace(private, public);
    }

    let parts: Vec<&str> = module.split("::").collect();
    (1..=parts.len()).rev().map(|depth| format!("{}::{name}", parts[..depth].join("::"))).collect()
}

fn new_exhaustive_types(sources: &[(String, String)]) -> Vec<String> {
    let list = fs::read_to_string(RELEASED_API).expect("the list of the release");
    let mut released: BTreeSet<&str> = list.lines().filter_map(|line| line.split('\t').next()).collect();
    released.extend(UNLISTED);

    let mut found = Vec::new();
    for (file, source) in sources {
        for name in exhaustive_types(source) {
            // A path counts only once, so that a new type can't pass for a released one with the same name.
            let is_released = possible_paths(file, &name).iter().any(|path| released.remove(path.as_str()));
            if !is_released {
                found.push(format!("{name} in src/{file}"));
            }
        }
    }
    found
}

#[test]
fn new_public_types_are_non_exhaustive() {
    let found = new_exhaustive_types(&read_files("src", ".rs"));
    assert!(found.is_empty(), "make these `pub(crate)` or, if users need them, `#[non_exhaustive]`: {found:#?}");
}

#[test]
fn a_new_exhaustive_type_is_found() {
    let source = "
        #[non_exhaustive] #[derive(Clone)] pub struct Open { pub a: u8 }
        pub struct Closed(pub u8);
        /// Not #[non_exhaustive].
        pub enum Choice<T> { One(T) }
        pub(crate) enum Private {}
        pub enum Step {}";
    let sources = [("sim/step.rs", "pub enum Step {}"), ("sim/new.rs", source)];

    let found = new_exhaustive_types(&sources.map(|(file, source)| (file.to_string(), source.to_string())));
    assert_eq!(found, ["Closed in src/sim/new.rs", "Choice in src/sim/new.rs", "Step in src/sim/new.rs"]);
}
