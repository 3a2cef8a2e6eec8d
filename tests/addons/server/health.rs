//! What a node says about whether it can serve, and how well.

use crate::common::{Cluster, Node, advice, wait_for};

fn wait_for_refusal(node: &Node, sentence: &str) {
    wait_for(sentence, || {
        let (status, answer) = node.client().call("GET", "/v1/health", None).unwrap();
        (status == 503 && answer["code"] == "unavailable" && answer.to_string().contains(sentence)).then_some(())
    });
}

#[test]
fn a_node_is_healthy_only_as_a_member_with_a_leader() {
    let mut cluster = Cluster::start(3, &[]);
    (0..3).for_each(|node| cluster.client(node).expect(r#"GET /v1/health → 200 {"ok":true}"#));
    cluster.client(0).expect("DELETE /v1/members/n3 → 200");
    wait_for_refusal(&cluster.nodes[2], "n3 is not a member of the cluster, whose members are n1 n2");
    cluster.nodes[1].kill();
    wait_for_refusal(&cluster.nodes[0], "n1 knows no leader");
}

#[test]
fn a_node_that_was_removed_while_it_was_down_says_so() {
    let mut cluster = Cluster::start(3, &[]);
    cluster.client(2).expect("GET /v1/keys/x → 404");
    cluster.nodes[2].kill();
    cluster.client(0).expect("DELETE /v1/members/n3 → 200");
    // A leader tries for a while to tell a removed node. One that starts from a snapshot doesn't know of it.
    (0..2).for_each(|node| cluster.client(node).expect("GET /v1/keys/x → 404\nPOST /v1/snapshot → 200"));
    cluster.nodes[..2].iter_mut().for_each(|node| node.kill());
    cluster.nodes[..2].iter_mut().for_each(Node::restart);
    cluster.client(0).expect("GET /v1/keys/x → 404");
    cluster.nodes[2].restart();
    // If a busy computer causes another election, the new leader tells n3. Either way it learns the members.
    wait_for_refusal(&cluster.nodes[2], "the cluster, whose members are n1 n2");
    let advice = format!("so stop it unless you want to add it again{}", advice("Add a node"));
    wait_for("a notice", || {
        let printed = cluster.nodes[2].stdout();
        (printed.contains(&advice) || printed.contains("has committed the members n1 n2")).then_some(())
    });
    cluster.client(0).expect("PUT /v1/members/n3 → 200");
    cluster.client(2).expect("GET /v1/health → 200");
}

#[test]
fn a_node_that_waits_to_be_added_says_so() {
    let cluster = Cluster::start(1, &[]);
    let peers = format!("{},n4=127.0.0.1:0", cluster.peers());
    let node = Node::join("n4", &cluster.folder.path().join("n4"), &["--peers", &peers]);
    let (status, answer) = node.client().call("PUT", "/v1/keys/x", Some(r#"{"value":"1"}"#)).unwrap();
    let sentence =
        "n4 is not a member until you add it by sending PUT /v1/members/n4 to another node, and this request changed";
    assert!(status == 503 && answer["error"].as_str().unwrap().starts_with(sentence), "{answer}");
}

#[test]
fn the_metrics_have_the_lag_of_each_follower_and_histograms() {
    let mut cluster = Cluster::start(3, &[]);
    cluster.nodes[2].kill();
    cluster.client(1).expect("PUT /v1/leader/n1 → 200\nDELETE /v1/keys/x → 404\nDELETE /v1/keys/x → 404");
    let metrics = |node: usize| cluster.client(node).insist("GET", "/metrics", None).1.as_str().unwrap().to_string();
    let value = |text: &str, name: &str| {
        text.lines().find_map(|line| line.strip_prefix(&format!("raft_{name} "))?.parse::<u64>().ok())
    };
    let lag = |text: &str, node: &str| value(text, &format!("follower_lag_entries{{follower=\"{node}\"}}"));
    let leader = wait_for("a leader that is ahead only of n3", || {
        cluster.client(0).expect("PUT /v1/leader/n1 → 200");
        Some(metrics(0)).filter(|text| lag(text, "n2") == Some(0))
    });
    assert!(lag(&leader, "n3") >= Some(2) && lag(&leader, "n1").is_none(), "{leader}");
    let follower = metrics(1);
    let counts = ["write", "read", "sync"].map(|kind| value(&follower, &format!("{kind}_duration_seconds_count")));
    assert!(counts[0] >= Some(2) && counts[1] == Some(0) && counts[2] == value(&follower, "syncs_total"), "{follower}");
    assert_eq!(value(&follower, r#"write_duration_seconds_bucket{le="+Inf"}"#), counts[0]);
}
