//! Operators' mistakes, as far as they depend on the command line and on the process. The simulation has the rest.

use crate::common::{Cluster, Node, copy_folder, recover, reserve_port, start_as_printed, temporary_folder, wait_for};

#[test]
fn after_two_folders_are_restored_a_node_stops_instead_of_serving_other_data() {
    let mut cluster = Cluster::start(3, &[]);
    let copies = temporary_folder();
    cluster.client(0).expect("GET /v1/keys/x → 404");
    cluster.client(0).expect(r#"PUT /v1/keys/first?id=first {"value":""} → 200"#);
    for node in &mut cluster.nodes[..2] {
        node.client().expect("GET /v1/keys/first → 200");
        node.kill();
        copy_folder(&node.data, &copies.path().join(&node.id));
        node.restart();
    }
    // With the snapshot, n3 knows that its entry is committed, so the outcome doesn't depend on the terms.
    cluster.client(2).expect("PUT /v1/keys/x?id=monday {\"value\":\"monday\"} → 200\nPOST /v1/snapshot → 200");
    cluster.stop_all();
    for node in &mut cluster.nodes[..2] {
        copy_folder(&copies.path().join(&node.id), &node.data);
        node.restart();
    }
    cluster.client(0).expect(r#"PUT /v1/keys/x?id=tuesday {"value":"tuesday"} → 200"#);
    cluster.client(1).expect("GET /v1/keys/x → 200 tuesday");

    cluster.nodes[2].restart();
    let (status, why) = wait_for("a node to stop", || cluster.nodes.iter_mut().find_map(|node| node.ended()));
    assert!(status == Some(2) && why.contains("its log differs from that of the leader"), "{why}");
    let stopped = cluster.nodes.iter_mut().position(|node| node.ended().is_some()).unwrap();
    assert!(cluster.nodes[stopped].try_restart().unwrap_err().1.contains("its log differs"));

    // Either side of the fork may have the more up-to-date log, and the report must show that the other one differs.
    cluster.stop_all();
    let directories: Vec<_> = cluster.nodes.iter().map(|node| node.data.as_path()).collect();
    let report = recover(&directories, copies.path(), &cluster.peers());
    let mut recovered = start_as_printed(&report);
    let kept = recovered[0].client.insist("GET", "/v1/keys/x", None).1["value"].clone();
    let sign = if kept == "monday" { r#"put "x" "tuesday""# } else { "points to a fork" };
    assert!(report.contains(sign), "{kept}: {report}");
}

#[test]
fn a_cluster_of_one_is_refused_with_three_peers_after_a_snapshot_too() {
    let folder = temporary_folder();
    let [n2, n3] = [reserve_port(), reserve_port()];
    let mut node = Node::start("n1", folder.path(), &["--peers=n1=127.0.0.1:0"]).unwrap();
    node.client().expect("PUT /v1/keys/x?id=1 {\"value\":\"1\"} → 200\nPOST /v1/snapshot → 200");
    node.arguments = vec![format!("--peers=n1=127.0.0.1:0,n2={},n3={}", n2.address, n3.address)];
    let (status, why) = node.try_restart().unwrap_err();
    assert!(status == Some(2) && why.contains("but --peers also lists n2 n3"), "{why}");
}
