//! `swarm`, `shrink`, `explore` and `bugs`.

use std::collections::BTreeSet;
use std::process::{Output, Stdio};

use serde_json::Value;

use crate::common::cli::{
    assert_contains, empty_folder, json_lines, output_of, path_text, program, refusal_of, run, run_with_status, stderr,
    stdout,
};

#[test]
fn swarm_prints_a_summary() {
    let printed = output_of(&["swarm", "--seeds", "1..4", "--for", "5s"]);
    let summary = "3 runs with 5s of faults each: no guarantee is broken, every cluster recovered\n";
    assert!(printed.starts_with(summary), "{printed}");
}

#[test]
fn swarm_writes_shrunk_scenarios_to_a_new_folder() {
    let folder = empty_folder("swarm").join("new").join("found");
    let swarm = ["swarm", "--bug", "half_quorum", "--seeds", "1..51", "--for", "10s", "--shrink", "--out"];
    run_with_status(1, &[&swarm[..], &[&path_text(&folder)]].concat());
    let files = std::fs::read_dir(&folder).expect("the folder exists").map(|file| file.expect("a file").path());
    let files: Vec<String> = files.map(|file| path_text(&file)).collect();
    let [file] = &files[..] else { panic!("one file for the first failure: {files:?}") };
    assert!(file.contains("swarm-") && file.ends_with(".toml"), "{file}");
    assert_eq!(run(&["run", file]).status.code(), Some(0), "the file expects the violation");

    std::fs::write(file, "edited").expect("the file can be written");
    let again = run_with_status(1, &[&swarm[..], &[&path_text(&folder)]].concat());
    assert_eq!(std::fs::read_to_string(file).expect("the file exists"), "edited");
    assert_contains(&stderr(&again), &[&file.replace(".toml", "-2.toml")]);

    let output = run(&[&swarm[..], &[file]].concat());
    assert_eq!(output.status.code(), Some(2), "a file is not a folder");
}

#[test]
fn the_result_of_a_swarm_does_not_depend_on_shards_or_threads() {
    let swarm = ["swarm", "--bug", "ignore_voted_for", "--seeds", "1..31", "--for", "20s", "--keep-going", "--json"];
    let failed_seeds = |output: &Output| -> BTreeSet<u64> {
        json_lines(&stdout(output)).iter().filter_map(|object| object["seed"].as_u64()).collect()
    };
    let whole = run(&swarm);
    let expected = failed_seeds(&whole);
    assert!(expected.len() > 3, "only {expected:?} fail");
    let (mut all, mut runs) = (BTreeSet::new(), 0);
    for shard in ["1/4", "2/4", "3/4", "4/4"] {
        let output = run(&[&swarm[..], &["--shard", shard]].concat());
        let summary = json_lines(&stdout(&output)).pop().expect("a summary");
        runs += summary["runs"].as_u64().expect("a number of runs");
        let failed = failed_seeds(&output);
        assert!(all.is_disjoint(&failed), "no seed is in two shards");
        all.extend(failed);
    }
    assert_eq!((runs, all), (30, expected));
    for threads in ["1", "5"] {
        let output = program(&swarm).env("RAYON_NUM_THREADS", threads).output().expect("the program starts");
        assert_eq!(stdout(&output), stdout(&whole), "with {threads} threads");
    }
}

#[test]
fn a_failure_can_be_repeated_with_the_printed_command_and_with_the_shrunk_scenario() {
    let folder = path_text(&empty_folder("repeat"));
    let swarm = ["swarm", "--set", "keep_vote=false", "--seeds", "1..101", "--for", "20s", "--json", "--shrink"];
    let output = run_with_status(1, &[&swarm[..], &["--out", &folder]].concat());
    let failure = &json_lines(&stdout(&output))[0];
    let text = |name: &str| failure[name].as_str().expect(name);
    let command = text("again");
    let repeated = run_with_status(1, &command.split_whitespace().skip(1).collect::<Vec<_>>());
    let expected = format!("seed {}: {}\nrepeat it with: {command}\n", failure["seed"], text("failure"));
    assert_eq!(stderr(&repeated), expected);
    run_with_status(0, &["run", text("file")]);
    assert!(failure["lines"].as_u64() > Some(1), "{failure}");
}

#[test]
fn shrink_writes_a_scenario_that_expects_the_violation() {
    let file = path_text(&empty_folder("shrink").join("shrunk.toml"));
    let printed = output_of(&["shrink", "direct_change", "--out", &file]);
    assert!(printed.contains(" both lead term 2: election-safety is broken in "), "{printed}");
    assert!(printed.ends_with(&format!("Run it with: raft-playground run {file}\n")), "{printed}");
    assert_eq!(run(&["run", &file]).status.code(), Some(0), "the file expects the violation");

    let text = std::fs::read_to_string(&file).expect("the file exists");
    assert_eq!(output_of(&["shrink", "direct_change"]), text, "without --out it prints the scenario");
    let object: Value = serde_json::from_str(&output_of(&["shrink", "direct_change", "--json"])).expect("JSON");
    assert_eq!((object["invariant"].as_str(), object["scenario"].as_str()), (Some("election-safety"), Some(&*text)));
    assert!(object["steps"].as_u64() < object["from"].as_u64(), "{object}");
}

/// A search that needs less than a second.
const SMALL_SEARCH: [&str; 9] = ["explore", "-s", "num_nodes=3", "--terms", "1", "--log", "1", "--requests", "1"];

#[test]
fn explore_searches_all_states_or_writes_a_scenario_that_breaks_an_invariant() {
    let printed = output_of(&SMALL_SEARCH);
    assert_contains(&printed, &["No guarantee is broken: all states within the bounds were searched."]);

    let file = path_text(&empty_folder("explore").join("found.toml"));
    let unsafe_options = ["-s", "keep_vote=false", "--crashes", "1", "--invariant", "election-safety", "--out", &file];
    let output = run_with_status(1, &[&SMALL_SEARCH[..], &unsafe_options].concat());
    assert_contains(&stdout(&output), &["election-safety is broken after"]);
    assert_eq!(run(&["run", &file]).status.code(), Some(0), "the file expects the violation");

    let refused = run_with_status(2, &["explore", &file, "--invariant", "election-safety"]);
    assert_contains(&stderr(&refused), &["is already violated at this point: explore from an earlier one"]);
    run_with_status(2, &[&SMALL_SEARCH[..], &["--may", "jump n1"]].concat());
}

#[test]
fn the_program_does_not_panic_if_its_output_is_closed() {
    let mut child =
        program(&SMALL_SEARCH).stdout(Stdio::piped()).stderr(Stdio::piped()).spawn().expect("the program starts");
    drop(child.stdout.take());
    let output = child.wait_with_output().expect("the program ends");
    assert_eq!((output.status.code(), stderr(&output).as_str()), (Some(141), ""), "the status of SIGPIPE");
}

#[test]
#[cfg(feature = "bugs")]
fn bugs_lists_all_bugs_or_explains_one() {
    use raft_playground::internals::playground;

    let json = |arguments: &[&str]| -> Value { serde_json::from_str(&output_of(arguments)).expect("JSON") };
    let printed = output_of(&["bugs"]);
    assert_contains(&printed, &["Raft\n", "\nMulti-Paxos\n", "  forget_vote    ", "  ignore_phase_1 "]);
    let bugs_of = |card: &playground::ProtocolCard| playground::bugs(card.words.protocol).map_or(0, |bugs| bugs.len());
    let count: usize = playground::protocols().iter().map(bugs_of).sum();
    assert_eq!(printed.lines().filter(|line| line.starts_with("  ")).count(), count);
    assert_eq!(json(&["bugs", "--json"]).as_array().map(Vec::len), Some(count));

    let printed = output_of(&["bugs", "lease_without_drift_bound"]);
    let expected = ["  buggy      lease = election_timeout\n", "  needs      clock skew, a partition or loss\n"];
    assert_contains(&printed, &expected);
    let list = json(&["bugs", "pre_vote_answers_dropped", "--json"]);
    assert_eq!(list[0]["protocol"], "raft");
    assert_eq!(list[0]["with"], serde_json::json!({ "pre_vote": "true" }));

    let refusal = refusal_of(&["bugs", "forget_votes"]);
    assert_contains(&refusal, &["unknown bug `forget_votes`: expected forget_vote, "]);
}
