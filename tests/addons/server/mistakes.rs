//! Operators' mistakes, as far as they depend on the command line and on the process. The simulation has the rest.

use crate::common::*;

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
    let report = recover(&directories, copies.path(), &cluster.peers(), &[ACCEPT_LOSS]);
    let mut recovered = start_as_printed(&report);
    let kept = recovered[0].client.insist("GET", "/v1/keys/x", None).1["value"].clone();
    let sign = if kept == "monday" { r#"put "x" "tuesday""# } else { "points to a fork" };
    assert!(report.contains(sign), "{kept}: {report}");
}

#[test]
fn dump_and_recover_read_the_log_that_a_deposed_leader_has_kept() {
    let mut cluster = Cluster::start(3, &["--election-timeout", "1s"]);
    let folder = cluster.folder.path().to_path_buf();
    cluster.client(2).expect("PUT /v1/keys/first?id=first {\"value\":\"\"} → 200\nPOST /v1/snapshot → 200");
    let [n1, n2, n3] = &mut cluster.nodes[..] else { unreachable!() };
    // A leader without followers steps down within two seconds, so a busy computer may need another attempt.
    wait_for("a write that only n3 has", || {
        n3.client().expect("PUT /v1/leader/n3 → 200");
        [&mut *n1, &mut *n2].into_iter().for_each(|node| node.kill());
        let mut client = n3.client();
        client.timeout = std::time::Duration::from_millis(300);
        drop(client.call("PUT", "/v1/keys/x", Some(r#"{"value":"only on n3"}"#)));
        n3.kill();
        let has_write = shell_in(&folder, "grep -q 'only on n3' n3/wal").status().unwrap().success();
        [&mut *n1, &mut *n2].into_iter().for_each(Node::restart);
        n1.client().expect("GET /v1/keys/x → 404");
        n3.restart();
        has_write.then_some(())
    });
    n3.line_after("keeps its former log as").unwrap();
    n3.client().expect("GET /v1/keys/x → 404");
    assert_eq!(n3.stderr(), "");

    let dump = shell_in(&folder, "cd n3 && raft-playground dump discarded-1.wal").output().unwrap();
    assert!(String::from_utf8(dump.stdout).unwrap().contains("only on n3"));
    let report = recover(&[&folder.join("n3/discarded-1.wal")], &folder, "n1=127.0.0.1:0", &[ACCEPT_LOSS]);
    assert!(report.contains("fewer than half"), "{report}");
    start_as_printed(&report)[0].client.expect("GET /v1/keys/first → 200\nGET /v1/keys/x → 200 only on n3");
}
