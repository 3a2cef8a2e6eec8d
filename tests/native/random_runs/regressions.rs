//! Inputs that once caused a panic.

use raft_playground::internals::methods::*;

use super::case::assert_no_node_panicked;
use crate::common::clusters::{advance, apply_all, cluster_after, protocols, script, start};

/// The invariants that a script breaks.
fn broken_by(settings: &str, lines: &str) -> Vec<&'static str> {
    let mut run = start(&script(settings, lines));
    run.play(&mut |_| ()).expect_err("the script does not expect its violations");
    let cluster = run.into_cluster();
    assert_no_node_panicked(&cluster);
    cluster.view(None).broken
}

#[test]
fn a_wiped_primary_hears_of_entries_that_it_has_lost() {
    let lines = "put c1 x 1; at 500ms crash n1; wipe n1; restart n1; at 1s";
    assert_eq!(broken_by("protocol=viewstamped num_nodes=3", lines), ["agreement"]);
}

#[test]
fn a_promise_stays_forgotten_after_the_bug_is_switched_off() {
    let settings = "protocol=multi_paxos num_leaders=2 bug=forget_promise";
    let forget = "at 500ms isolate n4; put c2 y 2 to n4; timeout n5; when leader n5 put c1 x 1 to n5; \
                  when answered c1 1; crash n5; crash n1; restart n1";
    let broken = broken_by(settings, &format!("{forget}; set bug none; heal; at 2s"));
    assert!(broken.contains(&"promises-kept"), "{broken:?}");
    assert_eq!(broken, broken_by(settings, &format!("{forget}; heal; at 2s")));
}

#[test]
fn a_question_can_name_the_highest_slot() {
    for protocol in protocols() {
        let cluster = cluster_after(&format!("protocol={protocol} traffic=true"), 500);
        assert!(cluster.view(Some(u64::MAX)).nodes.iter().all(|card| card.node.slots.is_empty()));
        let _ = cluster.explain(&format!("entry {}", u64::MAX));
    }
}

#[test]
fn experiments_replay_a_step_that_follows_until() {
    let mut cluster = cluster_after("num_nodes=3", 500);
    apply_all(&mut cluster, &["until 500ms", "crash leader", "until 500ms", "put c1 x 1"]);
    advance(&mut cluster, 1_500);
    for question in ["leader", "changes", "client c1"] {
        cluster.explain(question).expect("a question");
    }
}
