//! What the command says about a failure, and the options that choose its tests.

use std::io::{BufRead, BufReader};
use std::process::Command;

use serde_json::{Value, json};

use crate::common::{Folder, source};

#[test]
fn a_cluster_that_commits_nothing_fails_only_when_it_does_so_twice() {
    let ended = Folder::new().test_raft(&[], &["--mistake", "never_commit"]);
    ended.expect(1, &["(attempt 2)", "Broken rule: progress", "no write succeeded", "does not advance commitIndex"]);
    assert!(ended.stderr.lines().count() >= 4, "the wait is not silent: {}", ended.stderr);
}

#[test]
fn a_finding_teaches_and_its_run_is_saved_beside_earlier_ones() {
    let folder = Folder::new();
    std::fs::write(folder.path("failed-late-append.json"), "earlier").unwrap();
    std::fs::copy(source("tests/addons/tester/raft.py"), folder.path("my raft.py")).unwrap();
    let arguments =
        ["--only", "late-append", "--junit", "out.xml", "--", "python3", "my raft.py", "--mistake", "always_truncate"];
    folder.test(&arguments).expect(
        1,
        &[
            "Broken rule: keep-entries\nA node keeps the entries that it has acknowledged",
            "^ This one is late: it was sent at ",
            "Likely mistake: A late AppendEntries",
            "becomes candidate in term",
            "raft-playground test --only late-append -- python3 'my raft.py' --mistake always_truncate",
            "raft-playground serve failed-late-append-2.json",
            "raft-playground serve bug/always_truncate",
            "learn/log-repair.html",
            "the other tests (--only), crashes (add --crashes), pre-vote, snapshots",
        ],
    );
    assert_eq!(folder.read("failed-late-append.json"), "earlier");
    let run: Value = serde_json::from_str(&folder.read("failed-late-append-2.json")).unwrap();
    assert_eq!((&run["version"], &run["findings"][0]["rule"]), (&json!(1), &json!("keep-entries")));
    assert!(folder.read("out.xml").contains("<failure message=\"n"));
}

#[test]
fn an_ignored_rule_is_reported_as_not_judged() {
    let options = ["--only", "shorter-log", "--ignore", "up-to-date-vote"];
    Folder::new().test_raft(&options, &["--mistake", "skip_up_to_date"]).expect(0, &["up-to-date-vote (ignored)"]);
}

#[test]
fn a_test_that_misses_its_situation_is_repeated_and_does_not_pass() {
    let folder = Folder::new();
    let options = ["--only", "late-vote", "--junit", "out.xml"];
    let ended = folder.test_raft(&options, &["--habit", "campaigns_once", "--timeout", "0.1"]);
    ended.expect(2, &["late-vote is inconclusive. In 5 attempts it waited in vain for", "The result is inconclusive"]);
    assert!(folder.read("out.xml").contains(r#"failures="0" errors="1""#));
}

#[test]
fn a_failure_can_be_skipped_or_passed_by() {
    let mistake = ["--mistake", "half_quorum"];
    let both = ["--only", "two-of-four", "--only", "lonely-follower", "--repeat", "1"];
    let ended = Folder::new().test_raft(&[&both[..], &["--keep-going"]].concat(), &mistake);
    ended.expect(1, &["passed       lonely-follower", "A rule is broken: 2 tests passed, 1 failed in "]);

    let ended = Folder::new().test_raft(&["--json", "--skip", "random"], &["--mistake", "answer_early"]);
    let report = ended.json();
    assert!(report["tests"].as_array().unwrap().iter().all(|test| test["name"] != "random"));
    assert!(report["not_judged"].as_array().unwrap().contains(&json!("the test random (--skip)")));

    for (options, text) in [
        (&["--skip", "calm"][..], "cannot skip `calm`"),
        (&["--skip", "random", "--only", "random"], "`random` is passed to both --only and --skip"),
    ] {
        Folder::new().test_raft(options, &[]).expect(2, &[text]);
    }
}

#[test]
fn tests_that_a_failure_has_ended_are_counted_apart() {
    let options = ["--only", "late-vote", "--only", "figure-7", "--repeat", "1"];
    // With the no-op, the very first answer is certainly too early, so no history is left to check.
    let ended = Folder::new().test_raft(&options, &["--mistake", "answer_early", "--habit", "no_op"]);
    ended.expect(1, &["0 tests passed, 1 failed, 2 unfinished", "To run the other tests too, add `--keep-going`."]);
    ended.expect(1, &["linearizable (never checked)"]);
}

#[test]
fn a_finding_that_does_not_recur_gets_a_command_that_searches_longer() {
    // Only the first three nodes that start have the mistake.
    let script = r#"for n in 1 2 3; do
        mkdir "$1/$n" 2>/dev/null && exec python3 "$0" --mistake answer_early --habit no_op; done
        exec python3 "$0""#;
    let folder = Folder::new();
    let marks = folder.path("");
    let program = ["sh", "-c", script, &source("tests/addons/tester/raft.py"), marks.to_str().unwrap()];
    let ended = folder.test(&[&["--only", "calm", "--"], &program[..]].concat());
    ended.expect(1, &["one pass proves little: it showed in 0 of 3 further runs", "test --only calm --repeat 200 -- "]);
}

#[test]
fn the_last_run_is_saved_on_request_although_it_has_passed() {
    let folder = Folder::new();
    let options = ["--only", "lonely-follower", "--seconds", "61", "--save", "run.json"];
    folder.test_raft(&options, &[]).expect(0, &[]);
    let run: Value = serde_json::from_str(&folder.read("run.json")).unwrap();
    assert_eq!(run["test"], "lonely-follower");
    assert!(run["events"].as_array().unwrap().len() > 10);
}

#[test]
fn an_exit_that_does_not_recur_is_shown_and_not_put_down_to_the_names() {
    // Only the first node that starts exits.
    let script = r#"if mkdir "$1/once" 2>/dev/null; then read -r init
        echo '{"dest":"c0","body":{"type":"init_ok"}}'; sleep 0.1; exit 3; fi; exec python3 "$0""#;
    let folder = Folder::new();
    let marks = folder.path("");
    let program = ["sh", "-c", script, &source("tests/addons/tester/raft.py"), marks.to_str().unwrap()];
    let ended = folder.test(&[&["--only", "calm", "--"], &program[..]].concat());
    ended.expect(2, &["Rule: keep-running", "`--first-node n1` reports it as one"]);
}

#[test]
fn a_run_that_is_terminated_still_reports_and_saves_its_finding() {
    let folder = Folder::new();
    // The first test fails, and the second is repeated until the signal.
    let options = ["--keep-going", "--only=shorter-log", "--only=late-vote", "--repeat=1000", "--junit=out.xml"];
    let program = ["--", "python3", &source("tests/addons/tester/raft.py"), "--mistake", "skip_up_to_date"];
    let mut child = folder.command(&[&options[..], &program].concat()).spawn().unwrap();
    let mut lines = BufReader::new(child.stdout.take().unwrap()).lines().map(Result::unwrap);

    let has_failed = lines.by_ref().take(30).any(|line| line.starts_with("failed"));
    assert!(Command::new("sh").args(["-c", &format!("kill {}", child.id())]).status().unwrap().success());
    let report = lines.collect::<Vec<_>>().join("\n");
    assert_eq!(child.wait().unwrap().code(), Some(1), "{report}");
    assert!(has_failed && report.contains("Broken rule: up-to-date-vote"), "{report}");
    assert!(report.contains("Stopped early by SIGTERM"), "{report}");
    assert!(folder.read("failed-shorter-log.json").contains("up-to-date-vote"));
    assert!(folder.read("out.xml").contains("<failure "));
}
