//! What a release has stored gives the results that this release gave. `www/test/released-links.test.js` has the links.

use std::path::{Path, PathBuf};

use raft_playground::internals::methods::*;
use raft_playground::internals::scenario::ReplayCheck;
use raft_playground::internals::scenario::SeekTarget;
use raft_playground::scenario::{Run, Scenario};
use serde_json::Value;

use crate::common::cli::{empty_folder, path_text, run, stderr, stdout};
use crate::common::clusters::{current_format, open_run, play, scenario, start};

/// A follower answered for a snapshot that was not on its disk. No option brings that back.
const CORRECTED_BUG: &str = "e15841b/stored/saved-snapshot-bug.toml";
/// It has neither a format nor a hash, and depends on a rule that has changed.
const NEEDS_AN_OPTION: &str = "e15841b/stored/shipped-snapshot-extended.toml";
/// Its given logs have no terms, so the CLI notes which ones it has inferred, as its release did.
const INFERRED_TERMS: &str = "aa8033db/stored/saved-inferred-terms.toml";

fn released(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released").join(path)
}

fn read(path: &Path) -> String {
    std::fs::read_to_string(path).unwrap_or_else(|error| panic!("{}: {error}", path.display()))
}

/// The folder `stored` of each release.
fn folders() -> Vec<PathBuf> {
    let entries = std::fs::read_dir(released("")).expect("the folder exists");
    let releases = entries.map(|entry| entry.expect("an entry").path()).filter(|path| path.is_dir());
    let folders: Vec<PathBuf> = releases.map(|release| release.join("stored")).filter(|path| path.is_dir()).collect();
    assert!(folders.len() >= 2, "{folders:?}");
    folders
}

/// The words of each line in a list of results.
fn rows(list: &Path) -> Vec<Vec<String>> {
    let words = |line: &str| line.split(' ').map(str::to_string).collect();
    read(list).lines().filter(|line| !line.starts_with('#')).map(words).collect()
}

/// The hash that a release gave for `run FILE`.
fn released_hash(file: &Path) -> String {
    let row = rows(&file.with_file_name("results.txt")).into_iter().find(|row| file.ends_with(&row[1]));
    row.expect("a result for this file").remove(3)
}

fn hash(run: &Run) -> String {
    format!("{:016x}", run.cluster().hash())
}

/// Writes a file into an empty folder, and returns its path.
fn write(test: &str, text: &str) -> String {
    let file = empty_folder(test).join("file");
    std::fs::write(&file, text).expect("the file can be written");
    path_text(&file)
}

#[test]
fn every_stored_file_gives_the_result_of_its_release_without_a_warning() {
    for folder in folders() {
        for row in rows(&folder.join("results.txt")) {
            let file = folder.join(&row[1]);
            if file.ends_with(CORRECTED_BUG) || file.ends_with(NEEDS_AN_OPTION) {
                continue;
            }
            let output = run(&[&row[0], &path_text(&file)]);
            let said = stderr(&output);
            assert_eq!(output.status.code(), row[2].parse().ok(), "{file:?}: {said}");
            if file.ends_with(INFERRED_TERMS) {
                assert!(said.starts_with("raft-playground: note: ") && said.contains("start in term 5"), "{said}");
                assert_eq!(said.lines().count(), 1, "{said}");
            } else {
                assert_eq!(said, "", "{file:?}");
            }
            let Some(expected) = row.get(3) else { continue };
            assert!(stdout(&output).contains(&format!("\nhash {expected} at ")), "{file:?}");
            let stored = scenario(&read(&file));
            if stored.hash.is_some() {
                assert!(run(&["replay", &path_text(&file)]).status.success(), "{file:?}");
            }
            for again in [stored.to_string(), Scenario::from_run(play(&stored).cluster()).to_string()] {
                assert!(again.starts_with("format = "), "{again}");
                let mut run = start(&scenario(&again));
                // A saved run does not expect the violation that it has.
                let _ = run.play(&mut |_| ());
                assert_eq!(hash(&run), *expected, "{again}");
            }
        }
    }
}

/// A pointer has no effect on the run, so the hash would not show its loss.
#[test]
fn a_file_in_format_8_keeps_its_pointers_when_it_is_written_again() {
    let point_lines =
        |text: &str| text.lines().filter(|line| line.starts_with("point ")).map(String::from).collect::<Vec<_>>();
    for (name, count) in [("saved-pointers.toml", 2), ("every-pointer.toml", 8)] {
        let text = read(&released(&format!("dd9743db/stored/{name}")));
        assert!(text.starts_with("format = 8\n"), "{name}");
        assert_eq!(point_lines(&text).len(), count, "{name}");
        assert_eq!(point_lines(&scenario(&text).to_string()), point_lines(&text), "{name}");
    }
}

#[test]
fn a_stored_branch_gets_the_rules_of_the_run_that_it_joins() {
    for folder in folders() {
        let opened = rows(&folder.join("opened.txt"));
        let expected = |name: &str| &opened.iter().find(|row| row[0] == name).expect("a result")[1];
        let mut run = open_run(&scenario(&read(&folder.join("branch-shown.toml"))));
        assert_eq!((&hash(&run), run.replay_check()), (expected("branch-shown.toml"), Some(ReplayCheck::Same)));
        let other = read(&folder.join("branch-other.toml")).replace("format = ", "# format = ");
        // Whichever rules the branch seems to have.
        for format in 1..=current_format() {
            let mut branch = start(&scenario(&format!("format = {format}\n{other}")));
            let _ = branch.open();
            run.import_run(branch, "other").expect("a branch of this run");
            let imported = run.cluster().branches().pop().expect("the new branch");
            run.cluster_mut().switch(imported.id).expect("the new branch");
            run.seek_to(SeekTarget::Time(imported.end)).expect("its end");
            assert_eq!(&hash(&run), expected("branch-other.toml"), "{folder:?} as format {format}");
        }
    }
}

#[test]
fn a_run_that_depends_on_a_corrected_bug_says_that_it_is_different() {
    let file = path_text(&released(CORRECTED_BUG));
    for (arguments, status) in [(&["replay", &file][..], 1), (&["run", &file], 0), (&["why", &file, "leader"], 0)] {
        let output = run(arguments);
        let said = stderr(&output);
        assert_eq!(output.status.code(), Some(status), "{said}");
        assert!(said.contains("the run is different") && said.contains("a bug was corrected"), "{said}");
    }
}

#[test]
fn a_script_that_needs_an_earlier_rule_names_the_option() {
    let file = released(NEEDS_AN_OPTION);
    let output = run(&["run", &path_text(&file)]);
    assert_eq!(output.status.code(), Some(1));
    assert!(stderr(&output).contains("add `early_probe = false` as its first line"), "{}", stderr(&output));
    for line in ["early_probe = false", "format = 1"] {
        assert_eq!(hash(&play(&scenario(&format!("{line}\n{}", read(&file))))), released_hash(&file), "{line}");
    }
    let with_format = write("stored-advice", &format!("format = 2\n{}", read(&file)));
    assert!(!stderr(&run(&["run", &with_format])).contains("earlier version"));
}

#[test]
fn only_a_file_without_a_format_is_tried_against_its_hash() {
    let file = released("e15841b/stored/saved-with-loss.toml");
    let today = released_hash(&released("ceef027/stored/saved-with-loss.toml"));
    let text = read(&file);
    assert_ne!(released_hash(&file), today);
    assert_eq!(hash(&play(&scenario(&format!("format = 2\n{text}")))), today);
    assert_eq!(hash(&play(&scenario(&text.replace("hash =", "# hash =")))), today);
}

#[test]
fn a_preset_or_an_injected_bug_leaves_earlier_rules_as_they_are() {
    let mut cluster = start(&scenario("format = 1\npreset = 'practice'\nbug = 'forget_vote'")).into_cluster();
    for step in ["set preset paper", "set bug none", "set heartbeat 500us"] {
        cluster.apply(step).expect("a valid step");
        let option = cluster.options().into_iter().find(|option| option.name == "early_probe").expect("an option");
        assert_eq!(option.value, "false", "{step}");
    }
}

#[test]
fn each_line_of_a_trace_and_of_a_history_has_the_values_of_the_release_and_a_format() {
    let out = empty_folder("stored-lines");
    for folder in folders() {
        for kind in ["trace", "history"] {
            let (name, flag) = (format!("{kind}.jsonl"), format!("--{kind}"));
            let output = run(&["run", &path_text(&folder.join("traced.toml")), &flag, &path_text(&out.join(&name))]);
            assert!(output.status.success(), "{}", stderr(&output));
            let [stored, today] = [&folder, &out].map(|folder| {
                let text = read(&folder.join(&name));
                text.lines().map(|line| serde_json::from_str(line).expect("JSON")).collect::<Vec<Value>>()
            });
            assert_eq!(stored.len(), today.len());
            for (stored, today) in stored.iter().zip(&today) {
                assert_eq!(today["format"], 1);
                for (field, value) in stored.as_object().expect("an object") {
                    assert_eq!(today.get(field), Some(value), "{field} in {folder:?}");
                }
            }
        }
    }
}

#[test]
fn a_newer_format_is_refused_before_anything_else() {
    // Only a file with a `point` line is written in the newest format.
    let pointing = scenario("script = 'point server n1'").to_string();
    let current: u64 = pointing.lines().next().and_then(|line| line.strip_prefix("format = ")?.parse().ok()).unwrap();
    let newer = current + 1;
    for rest in ["colour = 'red'", "protocol = 'zab'", "nodes = [1, 2]"] {
        let file = write("stored-newer", &format!("{rest}\nformat = {newer}\n"));
        for command in ["run", "replay", "shrink"] {
            let output = run(&[command, &file]);
            let why = format!(
                "this scenario uses format {newer}, but this version only reads formats up to {current}: open it with \
                 a newer version"
            );
            assert!(output.status.code() == Some(2) && stderr(&output).contains(&why), "{}", stderr(&output));
        }
    }
    let why = |text: &str| Scenario::parse(text).expect_err("not a format").why;
    assert!(why("format = 99999999999999999999999").contains("newer version"));
    for value in ["0", "-1", "true"] {
        let expected = format!("`format = {value}` is invalid: expected a whole number from 1 to {current}");
        assert_eq!(why(&format!("format = {value}")), expected);
    }

    let output = run(&["check", &write("stored-newer", r#"{"client":"c1","format":3}"#)]);
    let why = ":1: this history uses format 3, but this version only reads formats up to 2";
    assert!(output.status.code() == Some(2) && stderr(&output).contains(why), "{}", stderr(&output));
    // Other programs may use the name for something else.
    let foreign = r#"{"client":1,"op":"get","key":"x","call":1,"return":2,"result":{"ok":false},"format":"edn"}"#;
    assert!(run(&["check", &write("stored-newer", foreign)]).status.success());
}
