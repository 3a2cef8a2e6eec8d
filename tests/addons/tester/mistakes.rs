//! Our Raft in Python: it passes as it is, and each of its mistakes is found by the test that is meant for it.

use serde_json::Value;

use crate::common::{Folder, each_at_once};

/// A line of mistakes.txt.
struct Mistake {
    name: &'static str,
    test: &'static str,
    rules: Vec<&'static str>,
    hint: String,
}

impl Mistake {
    fn all() -> Vec<Mistake> {
        include_str!("mistakes.txt").lines().filter(|line| !line.starts_with('#')).map(Mistake::parse).collect()
    }

    fn parse(line: &'static str) -> Mistake {
        let words: Vec<&str> = line.split_whitespace().collect();
        Mistake { name: words[0], test: words[1], rules: words[2].split(',').collect(), hint: words[3..].join(" ") }
    }

    /// Runs its test once. The error is the report.
    fn find(&self) -> Result<(), String> {
        let options = ["--json", "--only", self.test, "--repeat", "1"];
        let ended = Folder::new().test_raft(&options, &["--mistake", self.name]);
        // A mistake may also show in the calm test, where it only raises a question.
        let finding = ended.json()["findings"].as_array().unwrap().last().cloned().unwrap_or_default();
        let is_failure = ended.status == 1 && finding["certain"] == true;
        let has_rule = self.rules.iter().any(|rule| finding["rule"] == *rule);
        let has_hint = finding["likely"].as_str().is_some_and(|likely| likely.contains(&self.hint));
        if is_failure && has_rule && has_hint { Ok(()) } else { Err(ended.stdout) }
    }
}

#[test]
fn each_mistake_is_found_by_its_test_and_named() {
    // A lack of progress takes long to show, and reports.rs covers it. The solution in Go has its own tests.
    let mut mistakes = Mistake::all();
    mistakes.retain(|mistake| mistake.rules != ["progress"] && !mistake.name.starts_with("mit:"));
    each_at_once(&mistakes, |mistake| {
        // No two runs of real processes are the same. benches/mistakes.mjs measures how often the first one is enough.
        let found = mistake.find().or_else(|_| mistake.find()).or_else(|_| mistake.find());
        found.unwrap_or_else(|report| panic!("{}: {report}", mistake.name));
    });
}

#[test]
fn a_sound_raft_passes_all_tests_whatever_its_habits() {
    let designs = [
        "",
        "pre_vote snapshots bare_heartbeats repeats_vote keeps_role",
        "no_op_guards_vote no_ids success_on_mismatch refuses_heartbeats",
        "unchecked_heartbeats commit_shortcut pipelining sticky check_quorum asks_before_saving",
    ];
    for habits in designs {
        let switches: Vec<&str> = habits.split_whitespace().flat_map(|habit| ["--habit", habit]).collect();
        let folder = Folder::new();
        let ended = folder.test_raft(&["--json", "--crashes", "--seconds", "3", "--junit", "all.xml"], &switches);
        ended.expect(0, &[]);
        let report = ended.json();
        assert_eq!(report["tests"].as_array().unwrap().len(), 30);
        assert_eq!(report["judged"].as_object().unwrap().len(), 12, "{report}");
        assert_eq!(report["saved"], Value::Null);
        let is_unchecked = |name: &str| ended.stdout.contains(&format!("{name} (used, not checked)"));
        assert_eq!([is_unchecked("pre-vote"), is_unchecked("snapshots")], [habits.contains("pre_vote"); 2]);
        assert!(folder.read("all.xml").contains(r#"tests="30" failures="0" errors="0""#));
    }
}
