//! Upgrades a cluster of an earlier release one node at a time. `./build.sh test upgrade` builds each release that has
//! real nodes from the Git history, and runs this test with it.

use serde_json::json;

use crate::common::{Node, PROGRAM, command, reserve_port, temporary_folder, wait_for};

/// Writes a key at each node, and reads all keys so far at each node. `written` counts them.
fn write_and_read_everywhere(nodes: &[Node], written: &mut usize) {
    for node in nodes {
        // Large enough for a snapshot in several parts.
        let body = json!({ "value": format!("<{written}>").repeat(10_000) });
        node.client().expect(&format!("PUT /v1/keys/{written}?id={written} {body} → 200"));
        *written += 1;
    }
    for node in nodes {
        let mut client = node.client();
        for key in 0..*written {
            client.expect(&format!("GET /v1/keys/{key} → 200 <{key}>"));
        }
    }
}

#[test]
#[ignore = "it needs the program of an earlier release"]
fn a_cluster_of_an_earlier_release_is_upgraded_one_node_at_a_time() {
    let earlier = std::env::var("EARLIER_RELEASE").expect("EARLIER_RELEASE names the program");
    let folder = temporary_folder();
    let ports = [(); 4].map(|()| reserve_port());
    let peers = |count: usize| {
        let entries: Vec<_> = (0..count).map(|index| format!("n{}={}", index + 1, ports[index].address)).collect();
        entries.join(",")
    };
    let start = |program: &str, index: usize| {
        let id = format!("n{}", index + 1);
        let peers = peers(3.max(index + 1));
        let mut arguments = vec!["--peers", &peers, "--snapshot-every", "7"];
        if index == 3 {
            arguments.push("--join");
        }
        Node::start_with(command(program), &id, &folder.path().join(&id), &arguments).unwrap()
    };
    let mut nodes: Vec<_> = (0..3).map(|index| start(&earlier, index)).collect();
    let mut written = 0;
    write_and_read_everywhere(&nodes, &mut written);

    for index in 0..4 {
        // The others compact their logs meanwhile, so the upgraded node needs a snapshot.
        drop(nodes.remove(0));
        for _ in 0..4 {
            write_and_read_everywhere(&nodes, &mut written);
        }
        nodes.push(start(PROGRAM, index));
        if index == 0 {
            // A node of the earlier release joins under a leader of this one.
            nodes[2].client().expect("PUT /v1/leader/n1 → 200");
            let joiner = start(&earlier, 3);
            wait_for("n4's call", || nodes[2].status()["peers"].get("n4").map(drop));
            nodes[2].client().expect("PUT /v1/members/n4 → 200");
            nodes.insert(2, joiner);
        }
        for leader in &nodes {
            leader.client().expect(&format!("PUT /v1/leader/{} → 200", leader.id));
            write_and_read_everywhere(&nodes, &mut written);
        }
        for node in &mut nodes {
            assert_eq!(node.ended(), None);
            assert_eq!(node.stderr(), "");
        }
    }
}
