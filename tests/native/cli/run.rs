//! `run`, `watch`, `list` and `new`.

use raft_playground::internals::scenario::themes;
use raft_playground::scenario::shipped;
use serde_json::{Value, json};

use crate::common::cli::{
    assert_contains, empty_folder, json_lines, output_of, path_text, refusal_of, run_with_status, stderr, stdout,
    write_file,
};
use crate::common::clusters::{protocols, shipped_scenario};

#[test]
fn watch_prints_the_events_and_ends_with_the_hash() {
    let steps = ["--for", "900ms", "400ms put c1 a val_1", "600ms crash n5"];
    let printed = output_of(&[&["watch", "--seed", "1"][..], &steps].concat());
    let expected = [
        "[n5] is leader of term 1, with 3 of 5 votes  (Raft §5.2)",
        "[n5] adds `put a val_1` to its log as entry 2  (Raft §5.3)",
        "[c1] is answered: put a val_1 → OK",
        "600ms  [n5] crashes; only data on disk survives",
    ];
    assert_contains(&printed, &expected);
    let last = printed.lines().last().expect("some lines");
    assert!(last.starts_with("hash ") && last.len() == 21, "the last line is `{last}`");
    assert_eq!(printed, output_of(&[&["watch"][..], &steps].concat()), "1 is the default seed");
}

/// The last line, which has the hash of the run.
fn last_line(arguments: &[&str]) -> String {
    output_of(arguments).lines().last().expect("some lines").to_string()
}

#[test]
fn a_step_can_come_between_two_events_of_the_same_time() {
    // After `align`, all five election timers fire at 183.389 ms.
    let hash = |crash: &str| last_line(&["watch", "--set", "seed=1", "--for", "600ms", "173389us align", crash]);
    assert_ne!(hash("183389us#5 crash n5"), hash("183389us crash n5"));
    assert_eq!(hash("183389us#6 crash n5"), hash("183389us crash n5"));
}

#[test]
fn the_seed_is_also_a_setting() {
    assert_eq!(last_line(&["watch", "--set", "seed=7"]), last_line(&["watch", "--seed", "7"]));
    assert_ne!(last_line(&["watch", "--set", "seed=7"]), last_line(&["watch"]));
}

#[test]
fn an_event_about_several_entries_has_its_verb_in_the_plural() {
    let printed = output_of(&["run", "figure_7", "--all"]);
    assert!(printed.contains("learns that entries 1 to 11 are committed"), "{printed}");
}

#[test]
fn processes_have_the_names_of_their_protocol() {
    let printed = output_of(&["watch", "--set", "protocol=multi_paxos", "--for", "700ms", "500ms put c1 a 1"]);
    assert!(printed.contains("[leader 1]   Phase 2 for slot 1: 2/3 accepted (2 needed)"), "{printed}");
}

#[test]
fn an_unknown_option_points_to_set_in_commands_that_take_settings() {
    for command in ["watch", "swarm", "explore"] {
        let error = refusal_of(&[command, "--nodes", "three"]);
        assert_contains(&error, &["unexpected argument '--nodes'", "'--set num_nodes=3'"]);
        assert!(!error.contains("as a value"), "{error}");
    }
    assert!(!refusal_of(&["run", "--nodes", "three"]).contains("--set"));
}

#[test]
fn invalid_arguments_are_reported_in_one_sentence_with_status_2() {
    let unknown_protocol = format!("`zab` is not a protocol: expected {}", protocols().join(", "));
    let cases: &[(&[&str], &str)] = &[
        (&["watch", "--set", "nodes"], "invalid setting `--set nodes`: expected NAME=VALUE"),
        (&["watch", "--set", "num_nodes=0"], "`num_nodes = 0` is out of range: expected 1 to 9 nodes"),
        (&["watch", "--for", "soon"], "`soon` is not a time: expected a number and us, ms or s, such as 150ms or 1.5s"),
        (&["watch", "Cargo.toml"], "`Cargo.toml` is a file, but `watch` takes steps: use `run` for a scenario file"),
        (
            &["watch", "x"],
            "incomplete step `x`: expected a time and a step in one argument, such as \"400ms crash n3\"",
        ),
        (&["watch", "5ms crash n9"], "there is no n9: expected n1 to n5"),
        (&["watch", "5ms crash leader"], "no node leads"),
        (&["watch", "9s set pre_vote maybe"], "`pre_vote = maybe` is invalid: expected true or false"),
        (
            &["watch", "--set", "heartbeat=1us"],
            "`heartbeat = 1us` is invalid: expected at least 1ms, since a shorter timer keeps a run from ending",
        ),
        (
            &["watch", "9ms crash n1", "5ms crash n2"],
            "`at 5ms` is earlier than the preceding `at 9ms`: use 9ms or later, or reorder the lines",
        ),
        (&["watch", "5ms#x crash n1"], "invalid moment `5ms#x`: expected a time and a step count, such as 250ms#312"),
        (&["watch", "5ms#3 crash n1"], "this run never reaches `5ms#3`: at 5ms it has taken 0 steps, not 3"),
        (&["watch", "9ms crash n1", "9ms#0 crash n2"], "`9ms#0` is in the past: the run is already at 9ms#1"),
        (&["shrink", "election"], "election: nothing to shrink: this run does not violate any invariant"),
        (&["swarm", "--shard", "5/4"], "invalid `--shard 5/4`: expected I/N with I from 1 to N, such as 3/16"),
        (
            &["swarm", "--seeds", "1..3", "--shard", "3/3"],
            "`--shard 3/3` of `--seeds 1..3` is empty: use more seeds or fewer shards",
        ),
        (&["swarm", "--seeds", "5"], "invalid range `--seeds 5`: expected A..B with A < B, such as 1..1001"),
        (&["swarm", "--seeds", "5..5"], "invalid range `--seeds 5..5`: expected A..B with A < B, such as 1..1001"),
        (&["swarm", "--set", "protocol=zab"], &unknown_protocol),
    ];
    for (arguments, sentence) in cases {
        assert_eq!(stderr(&run_with_status(2, arguments)), format!("raft-playground: {sentence}\n"));
    }
}

#[test]
fn run_prints_the_events_the_answers_and_the_final_state() {
    let printed = output_of(&["run", "replication"]);
    assert!(printed.starts_with(&format!("{}\n\n", shipped_scenario("replication").title)), "{printed}");
    let expected = [
        "         0ms  [n1] asks for votes in term 1: its election timer has run out  (Raft §5.2)",
        "[n1] commits entry 1: a majority holds it  (Raft §5.3)",
        "Answers to clients\n  [c1] put x 7 -> OK\n",
        "Final state of each process\n  [n1] down; term 1; last index 1; commitIndex 0; store empty\n  [n2] follower; term 1; last index 1; commitIndex 1; store x = 7\n",
    ];
    assert_contains(&printed, &expected);
    let with_seed_2 = || output_of(&["run", "raft_kv", "--seed", "2"]);
    assert_eq!(with_seed_2(), with_seed_2());
    assert_ne!(with_seed_2(), output_of(&["run", "raft_kv"]));
    let longer = output_of(&["run", "raft_kv", "--for", "3s"]);
    assert!(longer.trim_end().ends_with(" at 3s"), "{longer}");
}

#[test]
fn run_prints_a_refused_step_in_the_place_where_it_was_tried() {
    let printed = output_of(&["run", "joint_explicit"]);
    let refused = "         0ms       Refused: tell n1 remove n5: the members are `n1 n2 n3 -> n1 n2 n3 n4 n5`: expected `leave` \
                   before any other change\n";
    let (_, after) = printed.split_once(refused).unwrap_or_else(|| panic!("`{refused}` is missing in:\n{printed}"));
    assert!(after.lines().next().is_some_and(|line| line.contains("sends `put a 1` to n1")), "{printed}");
}

#[test]
fn run_prints_json_with_one_object_per_line() {
    let lines = json_lines(&output_of(&["run", "kv_store", "--json"]));
    let result = lines.last().expect("a last line");
    assert_eq!(result["failure"], Value::Null);
    assert_eq!(result["requests"].as_array().map(Vec::len), Some(30));
    assert!(result.get("metrics").is_none());
    assert!(lines.len() > 90 && lines[0]["text"].is_string(), "{lines:?}");
}

#[test]
fn watch_prints_the_same_json_as_run() {
    let file = write_file(&empty_folder("watch_json").join("s.toml"), "script = 'at 400ms put c1 a 1'\nlength = '1s'");
    assert_eq!(output_of(&["watch", "400ms put c1 a 1", "--json"]), output_of(&["run", &file, "--json"]));
}

#[test]
fn a_run_that_would_take_too_long_ends_with_the_result_so_far() {
    let folder = empty_folder("too_long");
    let file = write_file(&folder.join("s.toml"), "script = 'at 900000s crash n1'");
    let saved = path_text(&folder.join("saved.toml"));
    let sentence = "after 50000 steps, because it would take too long to reach 900000s: the limit is 172800s";
    for arguments in [&["run", &file, "--json", "--save", &saved][..], &["watch", "--for", "900000s", "--json"]] {
        let output = run_with_status(2, arguments);
        let result = json_lines(&stdout(&output)).pop().expect("a last line");
        assert_contains(&stderr(&output), &[result["failure"].as_str().expect("a sentence"), sentence]);
    }
    assert!(std::fs::read_to_string(&saved).is_ok_and(|text| text.contains("\nhash = ")));
    assert_contains(&refusal_of(&["why", &file, "leader"]), &[sentence]);
    // Nothing happens in this cluster, so its time costs nothing.
    run_with_status(0, &["watch", "--set", "protocol=single_server", "--for", "900000s"]);
    assert_contains(&refusal_of(&["exercise", "--check", "100001"]), &["100000"]);
}

#[test]
fn metrics_are_printed_as_a_table_or_as_json() {
    let steps = ["0ms timeout n1", "45ms put c1 a val_1 to n1"];
    let settings = ["num_nodes=3", "num_clients=1", "network.latency=10ms", "pre_vote=false"];
    let settings = settings.iter().flat_map(|setting| ["--set", setting]);
    let arguments: Vec<&str> =
        ["watch", "--metrics", "--for", "85ms"].into_iter().chain(settings).chain(steps).collect();
    let printed = output_of(&arguments);
    // common/metrics_example.rs explains the numbers.
    let cells = |row: &str| row.split_whitespace().map(str::to_string).collect::<Vec<_>>();
    for row in [
        "elections led messages bytes commitIndex commit time",
        "node started won time share sent received sent received highest 50% 99%",
        "n1 1 1 65ms 76% 9 7 450 181 2 20ms 20ms",
        "n2 0 0 0ms 0% 4 4 113 220 1 - -",
        "n3 0 0 0ms 0% 4 4 113 220 1 - -",
        "Answers to clients: 1. Answer time: median 40ms, 99th percentile 40ms, longest 40ms.",
    ] {
        assert!(printed.lines().any(|line| cells(line) == cells(row)), "`{row}` is missing in:\n{printed}");
    }
    let result = json_lines(&output_of(&["run", "--json", "--metrics", "kv_store"])).pop().expect("a last line");
    assert_eq!(result["metrics"]["nodes"][0]["totals"]["lead_attempts"], 0);
    let requests = result["requests"].as_array().map(|rows| rows.len() as u64);
    assert_eq!(result["metrics"]["answer"]["count"].as_u64(), requests);
}

#[test]
fn new_writes_a_valid_scenario_and_never_overwrites_a_file() {
    let file = path_text(&empty_folder("new").join("mine.toml"));
    run_with_status(0, &["new", &file]);
    run_with_status(0, &["run", &file]);
    assert_eq!(refusal_of(&["new", &file]), format!("raft-playground: {file} already exists: choose another name\n"));
}

#[test]
fn list_prints_every_shipped_scenario_with_its_title_below_its_theme() {
    let printed = output_of(&["list"]);
    let lines: Vec<&str> = printed.lines().collect();
    let rows: Vec<Value> = serde_json::from_str(&output_of(&["list", "--json"])).expect("a JSON array");
    let width = shipped().iter().map(|(name, _)| name.len()).max().expect("some scenarios");
    for (theme, names) in themes() {
        let at = lines.iter().position(|line| line == theme).unwrap_or_else(|| panic!("no `{theme}` in:\n{printed}"));
        for (name, line) in names.iter().zip(&lines[at + 1..]) {
            // The titles are in one column.
            assert_eq!(*line, format!("  {name:<width$}  {}", shipped_scenario(name).title));
            assert!(rows.contains(&json!({ "name": name, "title": shipped_scenario(name).title, "theme": theme })));
        }
    }
}

#[test]
fn list_starts_with_the_three_key_value_stores() {
    let printed = output_of(&["list"]);
    let first_names: Vec<&str> =
        printed.lines().skip(1).take(3).filter_map(|line| line.split_whitespace().next()).collect();
    assert_eq!(first_names, ["raft_kv", "multipaxos_kv", "kv_store"]);
}

#[test]
fn a_failed_expectation_is_reported_with_the_command_that_repeats_it() {
    let path = empty_folder("failures").join("s.toml");
    let check = |script: &str, sentence: &str| {
        let file = write_file(&path, &format!("script = '''\n{script}\n'''\n"));
        let printed = stderr(&run_with_status(1, &["run", &file]));
        let place = format!("the script stopped at {file}:{}", script.lines().count() + 1);
        assert!(printed.starts_with(&format!("raft-playground: {sentence}\n{place}\nseed 1, step ")), "{printed}");
        assert!(printed.ends_with(&format!("; repeat it with: raft-playground run {file} --seed 1\n")), "{printed}");
    };
    for (line, why) in [
        ("expect waits c1", "c1 does not wait for an answer"),
        ("expect members n1 = n1 n2 | n1 n2 n3", "the voters in n1's log: n1 n2 n3 n4 n5"),
        ("expect learners n1 = n4", "the learners in n1's log: none"),
        ("expect joint n1", "the voters in n1's log: n1 n2 n3 n4 n5"),
        ("expect snapshot n1 = 6", "snapshot n1 is none"),
        ("expect state n1 n3 = probe", "n1 does not replicate to n3"),
        ("expect fact n1 lease = held", "n1 has no value `lease`"),
        ("expect refused crash n1", "the step succeeded"),
        (
            "expect refused restart n1 because n1 is tired",
            "the step was refused for another reason, `already-running`: n1 runs already: expected a node that is down",
        ),
    ] {
        check(line, &format!("at 0ms, `{line}` does not hold: {why}"));
    }
    for (script, time, failure) in [
        ("timeout n1\nexpect leader n2", "0ms", "does not hold: no node leads"),
        ("when leader restart n1", "217.595ms", "failed: n1 runs already: expected a node that is down"),
        ("deliver n1->n2 RequestVote", "0ms", "failed: no RequestVote is on its way from n1 to n2"),
        ("when committed 9", "59.997456s", "does not hold: the last committed entry is 1, after waiting 60s"),
        ("at 5ms crash n1\nat 5ms#0 crash n2", "5ms", "failed: `5ms#0` is in the past: the run is already at 5ms#1"),
    ] {
        let last_line = script.lines().last().expect("a line");
        check(script, &format!("at {time}, `{last_line}` {failure}"));
    }
}

#[test]
fn a_violation_is_reported_before_other_failures_unless_the_script_expects_it() {
    let path = empty_folder("broken").join("s.toml");
    // Two entries have the same index and term but different commands. Raft never gets into this state.
    let given = "[given.n1]\nlog = \"1 put a 1, 1\"\n[given.n2]\nlog = \"1 put a 2, 1\"\n";
    for (expected, status) in [("leader n5", 1), ("no violation", 1), ("violation log-matching", 0)] {
        let file = write_file(&path, &format!("script = 'expect {expected}'\n{given}"));
        let printed = stderr(&run_with_status(status, &["run", &file]));
        assert!(status == 0 || printed.contains("\nraft-playground: at 0ms, log-matching is broken: "), "{printed}");
    }
}

#[test]
fn an_invalid_scenario_does_not_start() {
    let folder = empty_folder("invalid");
    let file = write_file(&folder.join("s.toml"), "script = '''\nput c1 a val_1\ncrush n1\n'''\n");
    let printed = refusal_of(&["run", &file]);
    let start = format!("raft-playground: {file}:3:1: `crush` is not a step: expected ");
    assert!(printed.starts_with(&start), "{printed}");
    assert!(printed.ends_with("\n  |\n3 | crush n1\n  | ^^^^^^^^\n"), "{printed}");

    let text = "num_nodes = 3\nscript = '''\nwhen leader\nat 30s set pre_vote maybe\n'''";
    let printed = refusal_of(&["run", &write_file(&folder.join("late.toml"), text)]);
    assert_contains(&printed, &["late.toml:4:1: `pre_vote = maybe` is invalid: expected true or false"]);

    assert_contains(&refusal_of(&["run", "nowhere.toml"]), &["expected a scenario file or a name from"]);
    // It has no hash to compare with.
    run_with_status(2, &["replay", "raft_kv"]);
}

#[test]
fn the_sentences_of_a_story_stand_between_its_events() {
    let story = "num_nodes = 3\nscript = '''\nsay \"First.\"\ntimeout n1\nwhen leader n1 say won \"Second.\"\n\
        expect refused restart n1\nsay \"Third.\"\ncrash n2\nat 60ms say \"Last.\"\n'''";
    let file = write_file(&empty_folder("story").join("story.toml"), story);
    let printed = output_of(&["run", &file]);
    let parts =
        ["# First.", "election", "is leader", "# Second.", "Refused", "# Third.", "crashes", "# Last.", "Answers"];
    let places = parts.map(|part| printed.find(part).unwrap_or_else(|| panic!("no {part} in {printed}")));
    assert!(places.is_sorted(), "{printed}");

    let mut events = json_lines(&output_of(&["run", &file, "--json"]));
    let end = events.pop().expect("a last object");
    assert!(events.iter().all(|event| event["kind"].is_string()), "every other line is an event");
    let [_, second, third, last] = &end["scenes"].as_array().expect("a list")[..] else { panic!("{end}") };
    assert_eq!((&second["name"], &last["text"], &last["at"]), (&"won".into(), &"Last.".into(), &60_000.into()));
    let next = events.iter().find(|event| event["number"].as_u64() > third["after_event"].as_u64());
    assert_contains(&next.expect("an event")["text"].to_string(), &["crashes"]);
}

#[test]
fn run_reports_a_pointer_without_a_target_unless_the_seed_is_another() {
    let file = write_file(
        &empty_folder("run-point").join("story.toml"),
        "script = '''\nsay \"A.\"\ntimeout n1\npoint entry 1 on n2\nsettle\n'''",
    );
    let error = stderr(&run_with_status(1, &["run", &file]));
    let place = format!("the script stopped at {file}:4");
    assert_contains(&error, &["`point entry 1 on n2` failed: n2 has no entry 1 (its log is empty)", &place]);
    assert!(!error.contains("--seed"), "{error}");
    run_with_status(0, &["run", &file, "--seed", "2"]);
}

#[test]
fn a_script_can_point_at_what_its_protocol_has() {
    let path = empty_folder("run-point-protocols").join("story.toml");
    let run = |status, protocol: &str, line: &str| {
        let script = format!("say \"A.\"\nat 1s put c1 x 1\nat 2s point {line}");
        let file = write_file(&path, &format!("protocol = '{protocol}'\nscript = '''\n{script}\n'''"));
        stderr(&run_with_status(status, &["run", &file]))
    };
    for protocol in ["raft", "multi_paxos", "single_server", "viewstamped", "two_phase_commit"] {
        run(0, protocol, "copies of entry 1 on n1");
    }
    run(0, "eventual", "stores n1 n2");
    assert_contains(&run(1, "eventual", "commitIndex n1"), &["n1 keeps no commitIndex"]);
    assert_contains(&run(1, "multi_paxos", "store n1"), &["n1 has no store"]);
}
