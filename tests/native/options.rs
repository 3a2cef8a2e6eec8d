//! Options that change while a cluster runs, and what the page shows about them.

use raft_playground::internals::methods::*;
use raft_playground::internals::playground::Submission;
use raft_playground::playground::Playground;
use raft_playground::types::Span;

use crate::common::clusters::{apply_all, cluster, cluster_after};

/// The current value of an option, and its default.
fn option(cluster: &Playground, name: &str) -> (String, String) {
    let card = cluster.options().into_iter().find(|card| card.name == name).expect("an option with this name");
    (card.value, card.default)
}

fn pair(value: &str, default: &str) -> (String, String) {
    (value.to_string(), default.to_string())
}

#[test]
fn an_option_shows_its_value_and_its_default() {
    let mut cluster = cluster("");
    assert_eq!(option(&cluster, "pre_vote"), pair("false", "false"));
    cluster.apply("set pre_vote true").expect("a valid step");
    assert_eq!(option(&cluster, "pre_vote"), pair("true", "false"));
    assert_eq!(option(&cluster, "preset"), pair("own", "paper"));
}

#[test]
fn a_preset_changes_all_its_options_in_one_step_that_can_be_undone() {
    let mut cluster = cluster_after("", 500);
    cluster.apply("set preset practice").expect("a valid step");
    assert_eq!(option(&cluster, "preset"), pair("practice", "paper"));
    assert_eq!(option(&cluster, "reads"), pair("index", "log"));
    assert_eq!(option(&cluster, "check_quorum"), pair("true", "false"));
    cluster.undo().expect("a step to undo");
    assert_eq!(option(&cluster, "preset"), pair("paper", "paper"));
    assert_eq!(option(&cluster, "reads"), pair("log", "log"));
    let refused = cluster.apply("set preset fast").expect_err("no such preset");
    assert_eq!(refused.0, "`preset = fast` is invalid: expected paper or practice");
}

#[test]
fn only_a_get_can_choose_how_it_is_answered() {
    let get = Submission { client: "c1", op: "get", key: "a", value: None, to: None, by: Some("index") };
    assert_eq!(get.step().expect("a valid request").to_string(), "get c1 a by index");
    let refused = Submission { op: "delete", ..get }.step().expect_err("not a get");
    assert_eq!(refused, "`by` applies only to a get, not to a delete");
    let refused = Submission { by: Some("magic"), ..get }.step().expect_err("no such way to read");
    assert_eq!(refused, "`magic` is not a way of reading: expected log, index, lease, follower, local");
}

#[test]
fn a_client_waits_while_the_leader_is_overloaded_and_is_answered_later() {
    let mut cluster = cluster_after("", 1_000);
    apply_all(&mut cluster, &["set uncommitted_bytes 1", "put c1 a v", "put c2 b v", "put c3 c v"]);
    let mut waiting = 0;
    for _ in 0..100 {
        let clients = cluster.view(None).clients;
        waiting += clients.iter().filter(|client| client.running.as_ref().is_some_and(|request| request.busy)).count();
        cluster.advance(Span::millis(5)).expect("time advances");
    }
    assert!(waiting > 0, "the leader accepts one uncommitted entry at a time");
    assert!(cluster.view(None).clients.iter().all(|client| client.answered == 1));
}

#[test]
fn a_node_shows_which_entries_are_on_its_disk() {
    let mut cluster = cluster("");
    cluster.apply("timeout n1").expect("a valid step");
    cluster.advance(Span::millis(100)).expect("time advances");
    apply_all(&mut cluster, &["disk all 50ms..50ms", "put c1 a v to n1"]);
    cluster.advance(Span::millis(30)).expect("time advances");
    let node = cluster.view(None).nodes.remove(0);
    assert_eq!((node.node.last_slot, node.node.durable, node.unflushed), (2, Some(1), 1));
    cluster.advance(Span::millis(100)).expect("time advances");
    assert_eq!(cluster.view(None).nodes[0].node.durable, Some(2));
}
