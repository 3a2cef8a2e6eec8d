//! `--mit` with a stand-in for each layout of the course. `mit/README.md` lists their switches.

use std::sync::{Mutex, PoisonError};

use crate::common::{Ended, Folder, each_at_once, source};

/// Runs the cases two at a time, and never beside those of another test in this file. Together they would start more
/// than a hundred processes, and a network that gets too little CPU time keeps a correct Raft from electing a leader.
fn each_in_turn<T: Sync>(cases: &[T], test: impl Fn(&T) + Sync) {
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock().unwrap_or_else(PoisonError::into_inner);
    for pair in cases.chunks(2) {
        each_at_once(pair, &test);
    }
}

fn test_solution(layout: &str, switches: &str, options: &[&str]) -> Ended {
    let folder = Folder::new();
    let solution = source(&format!("tests/addons/tester/mit/{layout}"));
    let mut command = folder.command(&[&["--mit", &solution], options].concat());
    folder.finish(command.env("SWITCHES", switches))
}

#[test]
fn both_layouts_pass_and_are_crashed_without_the_flag() {
    let layouts = [
        ("old", "int_commands,persist_last_applied", "not judged   snapshot-restart"),
        ("new", "decode_snapshot", "passed       snapshot-restart"),
    ];
    each_in_turn(&layouts, |(layout, switches, snapshot_line)| {
        let ended = test_solution(layout, switches, &["--seconds", "2"]);
        ended.expect(0, &["passed       restart-all", snapshot_line, "your course's rules on tools apply"]);
    });
}

#[test]
fn no_output_replaces_a_source_file() {
    let folder = Folder::new();
    std::fs::write(folder.path("raft.go"), "func Make(").unwrap();
    for option in ["--save", "--junit"] {
        folder.test(&["--mit", ".", option, "raft.go"]).expect(2, &["would overwrite the input"]);
    }
}

#[test]
fn a_harmless_design_is_never_accused() {
    let designs: [(&str, &[&str], i32, &str); 9] = [
        ("one_append_at_a_time", &["--only", "calm", "--only", "falling-leader"], 0, "falling-leader"),
        ("cond_install_snapshot", &["--only", "snapshot-late", "--only", "snapshot-restart"], 0, "3 tests passed"),
        ("roll_back_to_base", &["--only", "snapshot-late", "--only", "snapshot-prefix"], 0, "3 tests passed"),
        ("one_call_at_a_time", &["--only", "snapshot-late", "--only", "snapshot-prefix"], 0, "1 not judged"),
        ("empty_snapshot", &["--only", "snapshot-install"], 2, "Snapshot saves nothing in the Persister"),
        ("empty_heartbeats", &["--only", "stale-commit"], 0, "2 tests passed"),
        ("ask_for_own_vote", &["--only", "two-candidates", "--repeat", "1"], 0, "2 tests passed"),
        ("panic_in_make", &[], 2, "panic: a file is missing"),
        ("call_unknown_method", &[], 2, "a peer calls \"Ping\", but *raft.Raft has no such exported method"),
    ];
    each_in_turn(&designs, |(switch, options, status, text)| {
        test_solution("new", switch, options).expect(*status, &[text]);
    });
}

#[test]
fn each_mistake_is_found_and_explained() {
    const LOST_ENTRIES: &[&str] = &["Broken rule", "InstallSnapshot Data=", "has discarded later entries"];
    let mistakes: [(&str, &str, &[&str]); 14] = [
        ("match_position_on_reply", "snapshot-commit", &["rule: majority-to-commit", "in the shortened log"]),
        ("forget_vote", "restart-voter", &["one-vote-per-term", "is killed, and started again", "not on disk"]),
        ("commit_stale_tail", "stale-commit", &["rule: same-commands", "not to the end of your own log"]),
        ("skip_index", "calm", &["rule: same-commands", "applies index 3", "lastApplied jumps"]),
        ("panic_in_snapshot", "snapshot-install", &["rule: keep-running", "panic: an index is out of range"]),
        ("hide_snapshot", "snapshot-install", &["rule: same-commands", "without sending that snapshot"]),
        ("install_stale_snapshot", "snapshot-late", &["rule: same-commands", "has taken it back"]),
        ("ignore_snapshot_age", "snapshot-late", LOST_ENTRIES),
        ("ignore_snapshot_age,never_roll_back", "snapshot-late", LOST_ENTRIES),
        ("discard_log_at_base,cond_install_snapshot", "snapshot-late", LOST_ENTRIES),
        ("discard_log", "snapshot-prefix", LOST_ENTRIES),
        ("discard_log,compare_with_base", "snapshot-prefix", LOST_ENTRIES),
        ("forget_installed_snapshot", "snapshot-restart", &["rule: same-commands", "not in the Persister"]),
        ("erase_snapshot", "snapshot-restart", &["rule: same-commands", "has restored no snapshot"]),
    ];
    each_in_turn(&mistakes, |(switch, test, texts)| {
        // On a busy machine, an election at the wrong moment can hide a mistake, or show it in another way.
        let run = || test_solution("new", switch, &["--only", test, "--repeat", "1"]);
        let is_as_expected = |ended: &Ended| texts.iter().all(|text| ended.stdout.contains(text));
        let ended = std::iter::repeat_with(run).take(3).find(is_as_expected).unwrap_or_else(run);
        ended.expect(1, texts);
        assert!(!ended.stdout.contains("gob"));
    });
}
