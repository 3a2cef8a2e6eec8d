//! Nodes come and go, and the leader changes, while clients write.

use std::sync::mpsc::{TryRecvError, channel};

use serde_json::json;

use crate::common::{Cluster, Node, copy_folder, reserve_port, wait_for};

#[test]
fn members_and_leaders_change_at_any_node_while_a_client_writes() {
    let (mut cluster, port) = (Cluster::start(3, &[]), reserve_port());
    let large = json!({ "value": "v".repeat(256 << 10) });
    (0..10).for_each(|n| cluster.client(0).expect(&format!("PUT /v1/keys/large{n}?id=large{n} {large} → 200")));
    (0..3).for_each(|node| cluster.client(node).expect("GET /v1/keys/x → 404\nPOST /v1/snapshot → 200"));
    let ((running, stop), mut client) = (channel::<()>(), cluster.client(2));
    let writer = std::thread::spawn(move || {
        let keys = (0..).take_while(|_| stop.try_recv() == Err(TryRecvError::Empty));
        // Without an ID, a write that a node has sent twice would get 409.
        keys.inspect(|n| match client.call("PUT", &format!("/v1/keys/{n}"), Some(r#"{"value":""}"#)).unwrap() {
            (503 | 504, _) => client.expect(&format!(r#"PUT /v1/keys/{n}?overwrite=true {{"value":""}} → 200"#)),
            (status, answer) => assert_eq!(status, 200, "{answer}"),
        })
        .count()
    });
    cluster.client(1).expect(
        "PUT /v1/members/n4 → 409 n4 has not contacted this node. Keep every data directory, and follow \\\"Add a node
        PUT /v1/members/n17 → 400 expected n1 to n16
        PUT /v1/leader/n1 → 200",
    );
    let peers = format!("n2={},n4={}", cluster.ports[1].address, port.address);
    let arguments = ["--join", "--peers", &peers, "--snapshot-every", "1000000"];
    cluster.nodes.push(Node::join("n4", &cluster.folder.path().join("n4"), &arguments));
    wait_for("n4's call", || {
        cluster.nodes.iter().all(|node| node.status()["peers"].as_object().unwrap().len() == 3).then_some(())
    });
    for (node, line) in [
        (1, "PUT /v1/members/n4?learner=true → 200\nGET /v1/status → 200 \"learners\":[\"n4\"]"),
        (3, "GET /v1/keys/large9 → 200 vvv\nGET /metrics → 200 \\nraft_snapshot_bytes 262"),
        (0, "PUT /v1/leader/n4 → 409 n4 is not a voter, so it cannot become the leader: choose one of n1 n2 n3"),
        (3, "PUT /v1/members/n4 → 200"),
        (1, "DELETE /v1/members/n2 → 200"),
        (0, "PUT /v1/leader/n1 → 200\nDELETE /v1/members/n1 → 200"),
        (2, "PUT /v1/leader/n4 → 200\nPUT /v1/members/n4?learner=true → 200"),
        (3, "DELETE /v1/members/n3 → 409 n3 is the last voter\nPUT /v1/members/n3?learner=true → 409 last voter"),
        (2, "PUT /v1/members/n1 → 200\nPUT /v1/leader/n1 → 200\nDELETE /v1/members/n1 → 200"),
        (3, "DELETE /v1/members/n1 → 200\nGET /v1/status → 200 \"voters\":[\"n3\"]"),
    ] {
        cluster.client(node).expect(line);
    }
    drop(running);
    let keys = writer.join().unwrap() + 10;
    cluster.client(3).expect(&format!("GET /v1/keys/0 → 200\nGET /v1/status → 200 \"keys\":{keys},"));
    cluster.nodes[2].kill();
    wait_for("the learner to miss its leader", || cluster.nodes[3].status()["leader"].is_null().then_some(()));
}

#[test]
fn a_node_with_an_old_copy_of_its_folder_stops_and_its_remedy_works() {
    let mut cluster = Cluster::start(3, &[]);
    let copy = cluster.nodes[2].data.with_extension("copy");
    cluster.nodes[2].kill();
    copy_folder(&cluster.nodes[2].data, &copy);
    cluster.nodes[2].restart();
    // Only a leader that has heard from the old folder can know, so an election calls for another attempt.
    let (status, error) = wait_for("a leader that notices", || {
        cluster.client(0).expect("PUT /v1/leader/n3 → 200\nPUT /v1/leader/n1 → 200\nDELETE /v1/keys/x → 404");
        let node = &mut cluster.nodes[2];
        node.client().expect("GET /v1/keys/x → 404");
        let commit = node.status()["commit_index"].as_u64();
        node.kill();
        copy_folder(&copy, &node.data);
        node.restart();
        wait_for("its end or its log", || match node.client().call("GET", "/v1/status", None) {
            Ok((_, status)) => (status["commit_index"].as_u64() >= commit).then_some(None),
            Err(_) => Some(Some(node.wait_for_end())),
        })
    });
    assert!(
        status == Some(2) && error.contains("n3 has acknowledged entries that are missing from its data directory"),
        "{error}"
    );
    assert!(cluster.nodes[2].try_restart().unwrap_err().1.contains("n3 has acknowledged entries"));
    // Without n2, the majority would need the dead n3.
    let mut impatient = cluster.client(0);
    impatient.timeout = std::time::Duration::from_millis(300);
    assert!(impatient.call("DELETE", "/v1/members/n2", None).is_err());
    cluster.client(0).expect("DELETE /v1/members/n3 → 200\nGET /v1/status → 200 \"voters\":[\"n1\",\"n2\"]");
    cluster.nodes[2].rejoin(&copy.with_extension("new"));
    cluster.client(1).expect("PUT /v1/members/n3 → 200\nPUT /v1/leader/n3 → 200");
}

#[test]
fn a_member_starts_with_the_addresses_of_nodes_that_it_does_not_know_as_members() {
    let (mut cluster, ports) = (Cluster::start(3, &[]), [reserve_port(), reserve_port()]);
    // As if n4 and n5 had taken the places of the others while n3 was down.
    let (own, [n4, n5]) = (cluster.ports[2].address, ports.each_ref().map(|port| port.address));
    let arguments = vec![format!("--peers=n3={own},n4={n4},n5={n5}")];
    let usual = std::mem::replace(&mut cluster.nodes[2].arguments, arguments);
    cluster.nodes[2].restart();
    cluster.nodes[2].arguments = usual;
    cluster.nodes[2].restart();
    cluster.client(0).expect("DELETE /v1/members/n3 → 200\nDELETE /v1/members/n2 → 200");
    cluster.nodes[0].restart();
    cluster.client(0).expect("GET /v1/keys/x → 404");
}
