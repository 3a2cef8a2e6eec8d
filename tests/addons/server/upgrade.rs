//! Upgrades a cluster of the last release one node at a time, and recovers one. `./build.sh test upgrade` builds that
//! release from the Git history, and runs these tests with it.

use serde_json::json;

use crate::common::*;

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

#[test]
#[ignore = "it needs the program of an earlier release"]
fn the_nodes_of_an_earlier_release_and_a_cluster_recovered_from_them_ignore_each_other() {
    let earlier = std::env::var("EARLIER_RELEASE").expect("EARLIER_RELEASE names the program");
    let folder = temporary_folder();
    let ports = [(); 5].map(|()| reserve_port());
    let peers = |count: usize| {
        let entries: Vec<_> = (0..count).map(|index| format!("n{}={}", index + 1, ports[index].address)).collect();
        entries.join(",")
    };
    let start_old =
        |id: &str| Node::start_with(command(&earlier), id, &folder.path().join(id), &["--peers", &peers(5)]).unwrap();
    let old = ["n1", "n2", "n3"].map(start_old);
    old[0].client().expect(r#"PUT /v1/keys/x?id=1 {"value":"before"} → 200"#);
    drop(old);

    // The new n1 and n2 are a majority of three. The old n3 returns with two founders that have never run, and so have
    // no cluster ID. They are a majority of five.
    let directories = ["n1", "n2", "n3"].map(|id| folder.path().join(id));
    let report = recover(&directories.each_ref().map(|path| path.as_path()), folder.path(), &peers(3), &[]);
    let mut new: Vec<_> = start_commands(&report).take(2).map(Started::from_command).collect();
    new[0].client.expect(r#"PUT /v1/keys/new?id=2 {"value":""} → 200"#);
    let old = ["n3", "n4", "n5"].map(start_old);
    old[0].client().expect(r#"PUT /v1/keys/old?id=3 {"value":""} → 200"#);

    for node in &mut new {
        node.process.wait_for_warning("`recover` has separated these clusters");
        node.client.expect("GET /v1/keys/x → 200 before\nGET /v1/keys/new → 200\nGET /v1/keys/old → 404");
        assert_eq!(node.client.insist("GET", "/v1/status", None).1["peers"].as_object().unwrap().len(), 2);
    }
    for node in &old {
        node.client().expect("GET /v1/keys/x → 200 before\nGET /v1/keys/old → 200\nGET /v1/keys/new → 404");
    }
}
