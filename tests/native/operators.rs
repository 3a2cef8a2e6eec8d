//! What operators do to a cluster: they wipe, back up and restore disks, and set options of single nodes.

use raft_playground::internals::methods::*;
use raft_playground::playground::Playground;
use raft_playground::scenario::Scenario;
use raft_playground::types::Span;

use crate::common::clusters::{apply_all, cluster_after, protocols, scenario, start};

fn refusal(cluster: &mut Playground, step: &str) -> String {
    cluster.apply(step).expect_err(step).0
}

/// The length of a node's log. If the node is down, this is the log on its disk.
fn log_length(cluster: &Playground, node: usize) -> u64 {
    cluster.view(None).nodes[node - 1].node.last_slot
}

/// The nodes that have another value of an option than the cluster: `n2 true`.
fn exceptions(cluster: &Playground, option: &str) -> String {
    cluster.options().into_iter().find(|card| card.name == option).expect("an option with this name").node_values
}

#[test]
fn a_disk_can_change_only_while_its_node_is_down_and_the_change_can_be_undone() {
    let mut cluster = cluster_after("", 1_000);
    let length = log_length(&cluster, 2);
    assert!(length > 0);
    assert_eq!(refusal(&mut cluster, "wipe n2"), "n2 runs: expected a node that is down");
    assert_eq!(refusal(&mut cluster, "restore n2"), "n2 runs: expected a node that is down");
    apply_all(&mut cluster, &["crash n2"]);
    assert_eq!(refusal(&mut cluster, "restore n2"), "n2 has no backup: expected `backup n2` before");
    apply_all(&mut cluster, &["backup n2", "wipe n2"]);
    assert_eq!(log_length(&cluster, 2), 0);
    apply_all(&mut cluster, &["restore n2"]);
    assert_eq!(log_length(&cluster, 2), length);
    cluster.undo().expect("a step to undo");
    assert_eq!(log_length(&cluster, 2), 0);
    cluster.redo().expect("a step to redo");
    assert_eq!(log_length(&cluster, 2), length);
}

#[test]
fn clusters_of_all_protocols_run_after_a_disk_has_lost_data() {
    for protocol in protocols() {
        let mut cluster = cluster_after(&format!("protocol={protocol}"), 1_000);
        for steps in [
            &["backup n1", "put c1 a 1"][..],
            &["crash n1", "restore n1", "restart n1", "put c1 b 2"],
            &["crash n1", "wipe n1", "restart n1", "put c1 c 3"],
        ] {
            apply_all(&mut cluster, steps);
            cluster.advance(Span::secs(1)).expect("time advances");
        }
    }
}

#[test]
fn options_of_single_nodes_are_shown_until_the_option_is_set_for_all() {
    let mut cluster = cluster_after("", 1_000);
    let steps = ["set pre_vote true n2", "set heartbeat 20ms n2", "crash n3", "set pre_vote true n3"];
    apply_all(&mut cluster, &steps);
    assert_eq!(exceptions(&cluster, "pre_vote"), "n2 true, n3 true");
    assert_eq!(exceptions(&cluster, "heartbeat"), "n2 20ms");
    apply_all(&mut cluster, &["restart n3", "partition n2 | n3"]);
    cluster.advance(Span::secs(1)).expect("time advances");
    let nodes = cluster.view(None).nodes;
    assert_eq!([nodes[1].node.role, nodes[2].node.role], ["pre-candidate"; 2], "both nodes use pre-vote");
    apply_all(&mut cluster, &["set pre_vote true"]);
    assert_eq!([exceptions(&cluster, "pre_vote"), exceptions(&cluster, "heartbeat")], ["", "n2 20ms"]);
    cluster.undo().expect("a step to undo");
    assert_eq!(exceptions(&cluster, "pre_vote"), "n2 true, n3 true");

    let refused = refusal(&mut cluster, "set bug forget_vote n1");
    let expected = "`bug` cannot be chosen for one node while Raft runs: expected election, ";
    assert!(refused.starts_with(expected), "{refused}");
    assert_eq!(refusal(&mut cluster, "set pre_vote true n9"), refusal(&mut cluster, "crash n9"));
}

#[test]
fn a_run_with_steps_of_operators_can_be_saved_and_replayed() {
    let mut cluster = cluster_after("", 1_000);
    let steps = ["set preset practice n2", "backup n1", "crash n1", "wipe n1", "restore n1", "restart n1"];
    apply_all(&mut cluster, &steps);
    cluster.advance(Span::secs(1)).expect("time advances");
    apply_all(&mut cluster, &["tell n4 force-new-cluster"]);
    cluster.advance(Span::secs(1)).expect("time advances");
    let mut replay = start(&scenario(&Scenario::from_run(&cluster).to_string()));
    // `force-new-cluster` can break an invariant. Then the replay stops early, so continue to the same moment.
    let _ = replay.play(&mut |_| ());
    replay.cluster_mut().seek_moment(cluster.exact_moment()).expect("a moment of this run");
    assert_eq!(replay.cluster().hash(), cluster.hash());
}
