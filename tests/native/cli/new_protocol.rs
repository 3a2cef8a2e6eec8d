//! `new-protocol`. `tests/crates/` builds, tests and serves the crate that it writes.

use std::fs::read_to_string;

use crate::common::cli::{empty_folder, program, stderr, stdout, write_file};

#[test]
fn new_protocol_writes_a_crate_with_the_chosen_name() {
    let folder = empty_folder("new_protocol");
    let write = |name: &str| {
        program(&["new-protocol", name, "--library", "published"])
            .current_dir(&folder)
            .output()
            .expect("the program starts")
    };
    let output = write("two_rounds");
    assert_eq!((output.status.code(), stderr(&output).as_str()), (Some(0), ""));
    assert!(stdout(&output).ends_with("cd two_rounds && cargo test\n"));
    let read = |file: &str| read_to_string(folder.join("two_rounds").join(file)).expect(file);
    assert!(read("src/lib.rs").contains("pub struct TwoRounds {"));
    assert!(read("src/main.rs").contains("Member<two_rounds::TwoRounds>"));
    assert!(read("scenario.toml").contains("protocol = \"two_rounds\""));
    assert!(read("Cargo.toml").contains(&format!("raft-playground = {{ version = \"{}\"", env!("CARGO_PKG_VERSION"))));
    assert!(read("docs/your-own-protocol.md").contains("](scenarios.md)"));
    assert!(read("docs/your-own-protocol/reference.md").starts_with("# "));
    assert!(read("docs/scenarios.md").contains("](scenarios/reference.md#steps)"));
    for link in ["](#conditions)", "](../scenarios.md)", "](https://toml.io)"] {
        assert!(read("docs/scenarios/reference.md").contains(link), "{link}");
    }
    assert!(!read("docs/scenarios/reference.md").contains("](../bugs.md)"), "the crate has no copy of that page");

    for (name, why) in [
        ("two_rounds", "two_rounds already exists"),
        ("raft", "is reserved"),
        ("loop", "is reserved"),
        ("2pc", "invalid protocol name `2pc`"),
    ] {
        let output = write(name);
        assert_eq!(output.status.code(), Some(2));
        assert!(stderr(&output).contains(why), "{}", stderr(&output));
    }
}

#[test]
fn the_path_of_the_library_is_written_as_toml() {
    let folder = empty_folder("library_path");
    let library = "u\u{308}ber \u{200b}it's";
    std::fs::create_dir(folder.join(library)).expect("the folder can be created");
    write_file(&folder.join(library).join("Cargo.toml"), "");
    let output = program(&["new-protocol", "mine", "--library", library]).current_dir(&folder).output();
    assert!(output.expect("the program starts").status.success());
    let manifest = read_to_string(folder.join("mine/Cargo.toml")).expect("a manifest");
    let manifest = toml::de::DeTable::parse(&manifest).expect("TOML").into_inner();
    let path = manifest["dependencies"].get_ref()["raft-playground"].get_ref()["path"].get_ref();
    assert!(path.as_str().is_some_and(|path| path.ends_with(library)), "{path:?}");
}
