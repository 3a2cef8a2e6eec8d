//! A file that is given to the wrong command is recognized by its content, and the error says where it belongs.

use std::fs;
use std::path::Path;

use crate::common::cli::{assert_contains, empty_folder, output_of, path_text, refusal_of};

const TEST_RUN: &str = r#"{"format":"raft-playground-test","version":1,"test":"calm","events":[]}"#;

/// A name that says nothing true about the content.
const NAME: &str = "file.TXT";

/// The commands that read a scenario, and `check`.
const COMMANDS: [&str; 6] = ["run", "replay", "why", "explore", "shrink", "check"];

fn written_by(folder: &Path, command: &str) -> Vec<u8> {
    let out = path_text(&folder.join("out"));
    let arguments: Vec<&str> = command.split(' ').chain([out.as_str()]).collect();
    output_of(&arguments);
    fs::read(out).unwrap()
}

fn refusal(folder: &Path, command: &str, bytes: &[u8]) -> String {
    fs::write(folder.join(NAME), bytes).unwrap();
    let file = path_text(&folder.join(NAME));
    let question = (command == "why").then_some("changes");
    refusal_of(&[command, &file].into_iter().chain(question).collect::<Vec<_>>())
}

#[test]
fn every_command_names_the_kind_of_a_foreign_file() {
    let folder = empty_folder("foreign_files");
    let released = |path: &str| fs::read(Path::new("tests/released").join(path)).unwrap();
    for (bytes, kind, advice) in [
        (TEST_RUN.into(), "a run saved by `test`", "raft-playground serve "),
        (written_by(&folder, "run partition --trace"), "a trace from `run --trace`", "run --save"),
        (written_by(&folder, "run partition --tla"), "a trace from `run --tla`", "run --save"),
        (output_of(&["run", "partition", "--json"]).into(), "the output of `run --json`", "run --save"),
        (written_by(&folder, "exercise legal-log --count 1 --moodle"), "a Moodle XML quiz", "question bank"),
        (written_by(&folder, "exercise legal-log --count 1 --qti"), "a QTI quiz", "Canvas"),
        ("\u{feff}poll,part,question,choice\r\n".into(), "a table of poll results", "spreadsheet"),
        ("<?xml version=\"1.0\"?>\n<testsuite>".into(), "a JUnit report", "test --save"),
        (released("node-1/wal"), "a real node's data file", "node --data"),
        (released("node-1/snapshot"), "a real node's data file", "node --data"),
        (released("state-1/definitions.json"), "a room server's state file", "master --state"),
        (released("57d85ec4/stored/link-paxos.txt"), "a link", "browser"),
        (fs::read("www/teaching/lecture/lectures/ten_minutes.toml").unwrap(), "a lecture", "raft-playground serve "),
    ] {
        for command in COMMANDS {
            assert_contains(&refusal(&folder, command, &bytes), &[&format!("this is {kind}"), advice]);
        }
    }
}

#[test]
fn scenarios_and_histories_are_sent_to_each_other_s_commands() {
    let folder = empty_folder("swapped_files");
    for name in
        ["history.jsonl", "history-jepsen.edn", "history-jepsen.json", "history-jepsen.log", "history-porcupine.txt"]
    {
        let history = fs::read(Path::new("tests/released/57d85ec4/stored").join(name)).unwrap();
        for command in ["run", "serve"] {
            let expected = ["this is a history, not a scenario", "raft-playground check "];
            assert_contains(&refusal(&folder, command, &history), &expected);
        }
    }
    for scenario in [written_by(&folder, "run partition --save"), "# Mine\n[network]\nloss = 5%".into()] {
        let expected = ["this is a scenario, not a history", "raft-playground run "];
        assert_contains(&refusal(&folder, "check", &scenario), &expected);
    }
}

#[test]
fn size_and_encoding_do_not_hide_the_kind() {
    let folder = empty_folder("large_foreign_files");
    let large = TEST_RUN.to_string() + &" ".repeat(11 << 20);
    let utf16 = |text: &str| format!("\u{feff}{text}").encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<u8>>();
    for bytes in [utf16(TEST_RUN), utf16(&large), large.into()] {
        assert_contains(&refusal(&folder, "replay", &bytes), &["this is a run saved by `test`"]);
    }
}

#[test]
fn serve_gives_a_large_run_to_its_reader_and_keeps_the_limit_of_scenarios() {
    let folder = empty_folder("large_served_files");
    let padding = " ".repeat(11 << 20);
    // Only the reader of runs knows that fields are missing. A whole run would start the server.
    assert_contains(&refusal(&folder, "serve", format!("{TEST_RUN}{padding}").as_bytes()), &["missing field"]);
    assert_contains(&refusal(&folder, "serve", format!("seed = 1{padding}").as_bytes()), &["the limit is 10 MB"]);
}

#[test]
fn a_damaged_file_of_the_right_kind_keeps_its_own_error() {
    let folder = empty_folder("damaged_own_files");
    let scenario = "story = '0 :invoke :read'\nnum_nodes = 99";
    assert_contains(&refusal(&folder, "run", scenario.as_bytes()), &["`num_nodes = 99` is out of range"]);
    for history in ["client=1 op=put", "{\"client\":1}"] {
        assert!(!refusal(&folder, "check", history.as_bytes()).contains("not a history"), "{history}");
    }
}
