//! A check that gives up or leaves something out says so wherever results are reported, and counts none of it as checked.

use std::process::Command;

use raft_playground::playground::Playground;
use raft_playground::raft::Raft;
use raft_playground::test_cluster::Harness;
use serde_json::Value;

use crate::common::cli::{assert_contains, empty_folder, json_lines, output_of, run_with_status, stdout, write_file};
use crate::common::clusters::{play_script, script};

const NINE_CLIENTS: &str = "num_nodes=3 num_clients=9";
/// Nine requests for one key overlap.
const CROWD: &str = "timeout n1; settle; put c1 a 1 to n1; put c2 a 2 to n1; put c3 a 3 to n1; delete c4 a to n1; \
    delete c5 a to n1; delete c6 a to n1; get c7 a to n1; get c8 a to n1; get c9 a to n1";
const GAVE_UP: &str = "Linearizability is no longer checked for the key a: ";

fn checked(cluster: &Playground, invariant: &str) -> Option<u64> {
    cluster.checks().iter().find(|check| check.invariant == invariant).map(|check| check.checked)
}

fn last_object(status: i32, arguments: &[&str]) -> Value {
    json_lines(&stdout(&run_with_status(status, &[arguments, &["--json"]].concat()))).pop().expect("a last object")
}

fn causes(object: &Value) -> Vec<&str> {
    object["gaps"].as_array().expect("a list").iter().filter_map(|gap| gap["cause"].as_str()).collect()
}

#[test]
fn each_way_to_leave_something_out_is_a_gap() {
    let put = "timeout n1; settle; put c1 a 1 to n1; settle";
    for (settings, lines, expected) in [
        ("num_nodes=3", format!("{put}; get c1 a by index; settle"), ""),
        (NINE_CLIENTS, format!("{CROWD}; settle"), "linearizability too-many-states"),
        (
            NINE_CLIENTS,
            format!("{CROWD}; settle; set reads local"),
            "linearizability too-many-states, linearizability not-promised",
        ),
        ("num_nodes=3", format!("{put}; get c1 a by local; settle"), "linearizability weak-reads"),
        (
            "num_nodes=3 withhold_votes=true",
            format!("{put}; set reads lease; set reads log"),
            "linearizability not-promised",
        ),
        ("num_nodes=3 given.n1.log=1", "settle".to_string(), "linearizability initial-data"),
        ("protocol=multi_paxos", "settle".to_string(), "linearizability not-promised"),
        ("num_nodes=3 sessions=false", put.to_string(), "linearizability not-promised, exactly-once not-promised"),
        (
            "num_nodes=3 noop=false bug=half_quorum",
            "timeout n1; timeout n2; expect violation election-safety".to_string(),
            "election-safety broken",
        ),
    ] {
        let cluster = play_script(settings, &lines);
        let gaps: Vec<String> = cluster.gaps().iter().map(|gap| format!("{} {}", gap.invariant, gap.cause)).collect();
        assert_eq!(gaps.join(", "), expected, "{settings}: {lines}");
    }
}

#[test]
fn what_was_left_out_is_not_counted() {
    let count = |more: &str| checked(&play_script(NINE_CLIENTS, &format!("{CROWD}; settle{more}")), "linearizability");
    assert_eq!(["", "; get c1 a; settle", "; get c1 b; settle"].map(count), [Some(0), Some(0), Some(1)]);
    let count = |more: &str| {
        checked(
            &play_script("num_nodes=3 sessions=false noop=false", &format!("timeout n1; settle{more}")),
            "exactly-once",
        )
    };
    assert_eq!(count("; put c1 a 1 to n1; settle"), count(""));
}

#[test]
fn a_command_is_inconclusive_if_the_check_gave_up() {
    let folder = empty_folder("gaps");
    let file = |name: &str, lines: &str| write_file(&folder.join(name), &script(NINE_CLIENTS, lines).to_string());
    // In the exploration the check gives up only after some moves.
    let (before, after) = (file("before.toml", CROWD), file("after.toml", &format!("{CROWD}; settle")));
    let explore =
        ["explore", &before, "--log", "20", "--terms", "1", "--requests", "0", "--invariant", "linearizability"];
    let explore = |more: &[&'static str]| [&explore[..], &["--max-states", "60"], more].concat();
    let timed: Vec<String> = CROWD.split("; ").skip(2).map(|step| format!("100ms {step}")).collect();
    let mut watch = vec!["watch", "-s", "num_nodes=3", "-s", "num_clients=9", "0ms timeout n1"];
    watch.extend(timed.iter().map(String::as_str));
    for command in
        [vec!["run", &after], watch, explore(&["--search", "random"]), explore(&["--search", "depth", "--in-order"])]
    {
        assert_contains(&stdout(&run_with_status(2, &command)), &[GAVE_UP]);
        let object = last_object(2, &command);
        assert_eq!(causes(&object), ["too-many-states"], "{command:?}");
        assert!(object["failure"].is_string() || object["inconclusive"].is_string(), "{object}");
    }
    assert_eq!(causes(&last_object(0, &["run", &before])), [""; 0]);
    assert_contains(&output_of(&["watch", "-s", "reads=local"]), &["Linearizability is not checked, because"]);
}

#[test]
fn an_exploration_names_the_guarantees_that_broke_before_it() {
    let explore = ["explore", "bug/commit_falls", "--depth", "0"];
    assert_eq!(causes(&last_object(2, &explore)), ["broken", "no-reads"]);
    assert_eq!(causes(&last_object(2, &[&explore[..], &["--invariant", "log-matching"]].concat())), [""; 0]);
}

#[test]
fn a_swarm_counts_the_runs_with_each_gap_and_calls_none_of_them_recovered() {
    let swarm = |more: &[&'static str]| [&["swarm", "--for", "100ms", "--seeds"], more].concat();
    let paxos = swarm(&["3..6", "--protocol", "multi_paxos"]);
    let gap = &last_object(0, &paxos)["gaps"][0];
    assert_eq!((&gap["cause"], &gap["runs"], &gap["first_seed"]), (&"not-promised".into(), &3.into(), &3.into()));
    assert_contains(&output_of(&paxos), &["In 3 runs, such as that of seed 3: Linearizability is not checked"]);
    let one_check = [&paxos[..], &["--invariant", "in-order"]].concat();
    assert_eq!(causes(&last_object(0, &one_check)), [""; 0], "only the chosen check can have a gap");

    let cut_links = swarm(&["16..19", "--protocol", "two_phase_commit"]);
    assert_eq!(causes(&last_object(0, &cut_links)), ["links-stay-cut"]);
    assert_contains(&output_of(&cut_links), &["2 of the clusters recovered", "seed 18: Liveness is not checked"]);
}

#[test]
#[ignore = "it registers a protocol, which other tests would see, so the next test runs it in a process of its own"]
#[should_panic = "The test is inconclusive"]
fn a_test_cluster_panics_if_a_check_gives_up() {
    let mut cluster = Harness::<Raft>::with_settings(NINE_CLIENTS);
    cluster.apply("timeout n1");
    cluster.run("100ms");
    CROWD.split("; ").skip(2).for_each(|step| cluster.apply(step));
    cluster.run("200ms");
}

#[test]
fn a_test_fails_if_a_check_gives_up() {
    let mut tests = Command::new(std::env::current_exe().expect("this program"));
    let output = tests.args(["--ignored", "a_test_cluster_panics_if_a_check_gives_up"]).output().expect("it starts");
    assert_contains(&stdout(&output), &["test result: ok. 1 passed"]);
}
