//! All shipped scenarios run as their files say. The hashes of all runs, and the output of one for each protocol, are compared
//! with golden files.
//!
//! These files change when the simulation or a protocol behaves differently. If you intended that, accept the new ones:
//! `ACCEPT_GOLDEN=1 cargo test --test native scenarios::`.

use std::fs;
use std::path::Path;

use raft_playground::internals::scenario::{Condition, ScriptAction, themes};
use raft_playground::scenario::shipped;
use toml::de::DeTable;

use crate::common::cli::{assert_contains, output_of};
use crate::common::clusters::{protocols, scenario, shipped_scenario};
use crate::common::shipped::play_all;

/// Compares a text with a golden file, or writes it to this file.
fn compare_with_golden(file: &str, text: &str) {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden").join(file);
    if std::env::var_os("ACCEPT_GOLDEN").is_some() {
        return fs::write(&path, text).expect("the file can be written");
    }
    let golden = fs::read_to_string(&path).unwrap_or_default();
    let difference = golden.lines().zip(text.lines()).position(|(golden, new)| golden != new);
    let index = difference.unwrap_or_else(|| golden.lines().count().min(text.lines().count()));
    let line = |text: &str| text.lines().nth(index).unwrap_or("(the end)").to_string();
    assert!(
        golden == text,
        "{file} differs in line {}:\n  golden: {}\n  now:    {}\n\
         If you intended this, accept it: ACCEPT_GOLDEN=1 cargo test --test native scenarios::",
        index + 1,
        line(&golden),
        line(text)
    );
}

#[test]
fn every_shipped_scenario_runs_as_its_file_says_and_has_the_golden_hash() {
    let hashes: String = play_all().iter().map(|(name, hash)| format!("{name} {hash:016x}\n")).collect();
    compare_with_golden("hashes.txt", &hashes);
}

#[test]
fn the_output_of_one_scenario_per_protocol_equals_its_golden_file() {
    let names = ["raft_kv", "multipaxos_kv", "kv_store", "view_change", "coordinator_crash", "diverge_and_converge"];
    assert_eq!(names.map(|name| shipped_scenario(name).settings.protocol)[..], protocols());
    for name in names {
        compare_with_golden(&format!("{name}.txt"), &output_of(&["run", name]));
    }
}

#[test]
fn every_scenario_file_is_shipped_and_has_a_title_and_a_story() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/scenarios");
    let files = fs::read_dir(folder).expect("the folder exists").map(|file| file.expect("a file").file_name());
    let mut files: Vec<String> = files.map(|name| name.to_string_lossy().into_owned()).collect();
    files.retain(|name| name != "list.toml");
    let mut names: Vec<String> = shipped().iter().map(|(name, _)| format!("{name}.toml")).collect();
    files.sort();
    names.sort();
    assert_eq!(files, names);
    for (name, text) in shipped() {
        let scenario = scenario(text);
        assert!(!scenario.title.is_empty() && scenario.story.len() > 80, "{name} has no title or too short a story");
    }
}

/// build.rs reads the list without a TOML parser.
#[test]
fn the_program_has_the_themes_and_scenarios_of_the_list() {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("www/scenarios/list.toml");
    let text = fs::read_to_string(path).expect("the file exists");
    let table = DeTable::parse(&text).expect("valid TOML");
    let (_, list) = table.get_ref().iter().next().expect("the key `theme`");
    let mut expected = Vec::new();
    for theme in list.get_ref().as_array().expect("a list of themes").iter() {
        let field = |name: &str| theme.get_ref().get(name).expect("this field").get_ref();
        let names = field("scenarios").as_array().expect("a list of names").iter();
        let names: Vec<&str> = names.map(|name| name.get_ref().as_str().expect("a name")).collect();
        expected.push((field("name").as_str().expect("a name"), names));
    }
    let actual: Vec<(&str, Vec<&str>)> = themes().iter().map(|(theme, names)| (*theme, names.to_vec())).collect();
    assert_eq!(actual, expected);
}

/// A line such as `expect answered c1 0` looks like a check but checks nothing.
#[test]
fn no_scenario_expects_something_that_always_holds() {
    for (name, text) in shipped() {
        for line in scenario(text).script {
            let always_holds =
                matches!(line.action, Some(ScriptAction::Expect(Condition::Answered(_, 0) | Condition::Committed(0))));
            assert!(!always_holds, "{name}: `{line}`");
        }
    }
}

#[test]
fn the_output_says_why_something_does_not_happen_yet() {
    for (scenario, sentence) in [
        (
            "joint_election",
            "[n3] has the vote of n5: 3 of the 3 votes it needs from the new members, 1 of the 2 from the old members  \
             (Raft §6)",
        ),
        (
            "joint_consensus",
            "[n1] changes the members in entry 3: each decision now needs a majority of n1 n2 n3 and a majority of n3 n4 \
             n5  (Raft §6)",
        ),
        ("joint_consensus", "[n1] commits entry 3: both majorities hold it  (Raft §5.3)"),
        (
            "joint_consensus",
            "[n1] no longer leads: it is no longer a voter, so it asks n3 to take over  (dissertation §4.2.2)",
        ),
        ("single_server_change", "Refused: tell n2 remove n1: n2 has not committed an entry of term 2 yet"),
        (
            "read_before_noop",
            "[n2] cannot answer `get x` yet: it has not committed an entry of its own term  (dissertation §6.4)",
        ),
        (
            "stale_read",
            "[n1] GET \"x\" -> \"1\" at entry 1: it asked no other node, so the value may be stale  (unsafe)",
        ),
        ("check_quorum", "[n1] no longer leads: it has not heard from a majority for an election timeout"),
        ("snapshot_in_parts", "[n3] has 20 of the 70 bytes of n1's snapshot  (Raft §7, Figure 13)"),
        ("snapshot_extended", "[n3] installs n1's snapshot up to entry 2 and keeps the entries after it  (Raft §7)"),
        ("torn_write", "[n2] finds an incomplete write after the crash: its log is intact up to entry 1"),
        ("forwarding", "[n3] forwards `put a 1` to its leader n1  (dissertation §6.2)"),
        ("session_expiry", "  [c1] put a 1 -> session expired"),
    ] {
        assert_contains(&output_of(&["run", scenario]), &[sentence]);
    }
}

/// How often each of the followers (a) to (f) in Figure 7 of the Raft paper rejects entries of the leader.
fn rejections(scenario: &str) -> [usize; 6] {
    let output = output_of(&["run", scenario]);
    [2, 3, 4, 5, 6, 7].map(|n| output.lines().filter(|line| line.contains(&format!("[n{n}] cannot append"))).count())
}

#[test]
fn in_figure_7_a_follower_rejects_once_for_each_entry_that_the_leader_goes_back() {
    assert_eq!(rejections("figure_7"), [1, 6, 0, 0, 5, 7]);
}

#[test]
fn with_conflict_hints_no_follower_in_figure_7_rejects_twice() {
    assert_eq!(rejections("figure_7_hints"), [1, 1, 0, 0, 1, 1]);
}
