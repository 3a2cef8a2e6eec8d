//! Two processes with one name, and the cases that only look like that.

use std::path::PathBuf;

use serde_json::{Value, json};

use crate::common::*;
use crate::peers::{hello, open_connection};

/// A cluster in which every node knows the cluster ID and has stored it.
fn established(count: usize) -> Cluster {
    let cluster = Cluster::start(count, &[]);
    cluster.client(0).expect(r#"PUT /v1/keys/x?id=x {"value":"1"} → 200"#);
    (0..count).for_each(|node| cluster.client(node).expect("GET /v1/keys/x → 200\nPOST /v1/snapshot → 200"));
    cluster
}

/// Copies the folder of a node, which is down meanwhile.
fn copy_of(node: &mut Node) -> PathBuf {
    node.kill();
    let copy = node.data.with_extension("copy");
    copy_folder(&node.data, &copy);
    node.restart();
    copy
}

fn wait_for_connection(node: &Node, to: &Node) {
    let link = json!({ "address": to.address, "connected": true });
    wait_for("a connection", || (node.status()["peers"][&to.id] == link).then_some(()));
}

/// Waits until `node` has refused `other` in favor of `real`, and both have said so.
fn expect_refusal(node: &Node, real: &Node, other: &Node, reason: &str) {
    let sentence = format!(
        "two processes are running as {}, so {} keeps the one at {}, {reason}, and rejects the one at {}. \
         Keep every data directory, and follow \"Recover a cluster\"",
        real.id, node.id, real.address, other.address
    );
    other.wait_for_warning(&sentence);
    node.wait_for_warning(&sentence);
    // A cluster of two confirms no read unless frames pass in both directions.
    real.client().expect("GET /v1/keys/x → 200");
    assert_eq!(node.stderr().matches(&sentence).count(), 1);
    assert!(!real.stderr().contains("two processes"), "{}", real.stderr());
}

#[test]
fn the_process_at_the_address_in_peers_keeps_its_name() {
    let mut former = established(2);
    former.nodes.iter_mut().for_each(|node| node.kill());
    let mut cluster = established(2);
    let copy = copy_of(&mut cluster.nodes[0]);
    let same_peers = cluster.nodes[0].arguments[1].clone();
    let other_peers = format!("n1=127.0.0.1:0,n2={}", cluster.nodes[1].address);
    for (data, arguments) in [
        (&copy, &["--peers", &same_peers, "--listen", "127.0.0.1:0"][..]),
        (&copy, &["--peers", &other_peers]),
        (&former.nodes[0].data, &["--peers", &same_peers, "--listen", "127.0.0.1:0"]),
    ] {
        wait_for_connection(&cluster.nodes[1], &cluster.nodes[0]);
        let other = Node::start("n1", data, arguments).unwrap();
        expect_refusal(&cluster.nodes[1], &cluster.nodes[0], &other, "which is listed in its --peers");
    }

    // While the real n1 is down, nothing shows that there are two. It gets its name back as soon as it runs.
    cluster.nodes[0].kill();
    let other = Node::start("n1", &copy, &["--peers", &same_peers, "--listen", "127.0.0.1:0"]).unwrap();
    wait_for_connection(&other, &cluster.nodes[1]);
    cluster.nodes[0].restart();
    expect_refusal(&cluster.nodes[1], &cluster.nodes[0], &other, "which is listed in its --peers");
}

#[test]
fn a_joined_node_can_move_but_a_copy_cannot_take_its_address() {
    let cluster = established(1);
    let n1 = &cluster.nodes[0];
    // n1 can know the address of n2 only from its greeting.
    let arguments = ["--peers", &format!("n1={},n2=127.0.0.1:0", n1.address)];
    let mut n2 = Node::join("n2", &cluster.folder.path().join("n2"), &arguments);
    wait_for_connection(n1, &n2);
    n1.client().expect("PUT /v1/members/n2 → 200");
    // With port 0, each start is a move.
    let copy = copy_of(&mut n2);
    wait_for_connection(n1, &n2);
    n2.client().expect("GET /v1/keys/x → 200");

    let other = Node::start("n2", &copy, &arguments).unwrap();
    expect_refusal(n1, &n2, &other, "which it saw first");
    assert_eq!(n1.status()["peers"]["n2"]["address"], json!(n2.address));
}

/// Greets `node` as `from`, with these `addresses` and a cluster ID if there is one. Returns the status code.
fn greet(node: &Node, from: &str, addresses: Value, cluster_id: Option<&str>) -> String {
    let mut hello = hello(from, &node.id, addresses);
    hello["cluster_id"] = json!(cluster_id);
    let (_, status) = open_connection(node, &hello);
    status
}

fn known_peers(node: &Node) -> Vec<String> {
    node.status()["peers"].as_object().unwrap().keys().cloned().collect()
}

#[test]
fn a_namesake_or_a_node_of_another_cluster_teaches_no_address() {
    let mut cluster = established(2);
    let ports = [reserve_port(), reserve_port()];
    let [own, third] = ports.each_ref().map(|port| port.address);
    let addresses = |id: &str| json!({ id: own, "n9": third });
    wait_for_connection(&cluster.nodes[0], &cluster.nodes[1]);
    assert_eq!(greet(&cluster.nodes[0], "n2", addresses("n2"), None), "409");
    assert_eq!(greet(&cluster.nodes[0], "n3", addresses("n3"), Some("0")), "409");
    cluster.nodes[0].wait_for_warning(&format!("n1 rejected n3 at {own}: n3 has the cluster ID 0 and n1 has"));
    cluster.nodes[1].kill();
    assert_eq!(greet(&cluster.nodes[0], "n2", addresses("n2"), Some("0")), "101");
    assert_eq!(known_peers(&cluster.nodes[0]), ["n2"]);
}
