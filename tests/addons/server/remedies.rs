//! What nodes advise is safe, and the procedures in docs/real-cluster/operations.md work.

use std::fs;
use std::path::Path;

use crate::common::*;

const WRITE_OLD: &str = r#"PUT /v1/keys/x?id=old {"value":"old"} → 200"#;
const WRITE_NEW: &str = r#"PUT /v1/keys/x?id=new&overwrite=true {"value":"new"} → 200"#;

/// The code in `folder` without tests and comments. A string that spans several lines becomes one line.
fn code_lines(folder: &Path) -> Vec<String> {
    let mut lines = Vec::new();
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_file() {
            let source = fs::read_to_string(path).unwrap();
            let code: Vec<_> = source.lines().map(str::trim).filter(|line| !line.starts_with("//")).collect();
            lines.extend(code.join("\n").replace("\\\n", "").lines().map(String::from));
        } else if !path.ends_with("tests") {
            lines.extend(code_lines(&path));
        }
    }
    lines
}

/// This reads the source, so that it also covers messages that no test provokes.
#[test]
fn no_message_suggests_an_empty_directory_without_removal_and_join() {
    let mut phrases = vec!["choose another".to_string(), "change --data".to_string(), "} away".to_string()];
    for adjective in ["another", "empty", "a new", "a different", "fresh"] {
        phrases.extend(["directory", "data directory", "folder"].map(|noun| format!("{adjective} {noun}")));
    }
    let mut suggestions = code_lines(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/addons/server"));
    suggestions.retain(|line| phrases.iter().any(|phrase| line.contains(phrase)));
    assert!(!suggestions.is_empty());

    let removes_first = |line: &str| line.split_once("remove ").is_some_and(|(_, rest)| rest.contains("--join"));
    suggestions.retain(|line| !removes_first(line));
    assert!(suggestions.is_empty(), "{suggestions:#?}");
}

#[track_caller]
fn expect_refusal(node: &mut Node, text: &str) {
    let (status, why) = node.try_restart().unwrap_err();
    assert!(status == Some(2) && why.contains(text) && why.lines().count() == 1, "{why}");
}

/// Waits until the node stops for `reason`, and then restarts it as a supervisor would.
#[track_caller]
fn expect_to_stay_stopped(node: &mut Node, reason: &str) {
    let (status, why) = node.wait_for_end();
    assert!(status == Some(2) && why.contains(reason), "{why}");
    expect_refusal(node, reason);
    expect_refusal(node, node.data.join("stopped").to_str().unwrap());
}

fn stop_all(cluster: &mut Cluster) {
    cluster.nodes.iter_mut().for_each(|node| node.kill());
}

/// Starts a node with `--join` and an empty directory, and adds it through `member`.
fn add_node(member: &Node, id: &str, peers: &str) -> Node {
    let data = member.data.with_file_name(format!("{id}-new"));
    drop(fs::remove_dir_all(&data));
    let node = Node::start(id, &data, &["--join", "--peers", peers]).unwrap();
    wait_for("its greeting", || member.status()["peers"].get(id).map(drop));
    member.client().expect(&format!("PUT /v1/members/{id} → 200"));
    node
}

#[test]
fn a_node_says_where_its_directory_is_and_whether_it_is_new() {
    let folder = temporary_folder();
    let data = folder.path().canonicalize().unwrap().join("d1");
    for kind in ["new", "existing"] {
        let mut program = command(PROGRAM);
        program.current_dir(&folder);
        let mut node = Node::start_with(program, "n1", "d1".as_ref(), &["--peers=n1=127.0.0.1:0"]).unwrap();
        node.line_after("n1 leads").unwrap();
        assert!(node.stdout().contains(&format!("n1 uses the {kind} data directory {}", data.display())));
    }
}

#[test]
fn a_node_whose_directory_is_moved_stays_stopped_until_it_is_back() {
    let mut cluster = Cluster::start(1, &[]);
    let node = &mut cluster.nodes[0];
    node.client().expect(WRITE_OLD);
    let moved = node.data.with_extension("moved");
    fs::rename(&node.data, &moved).unwrap();
    expect_to_stay_stopped(node, "wal was deleted, moved or changed");
    fs::remove_file(node.data.join("stopped")).unwrap();
    expect_refusal(node, "wal is missing");

    copy_folder(&moved, &node.data);
    node.restart();
    node.client().expect("GET /v1/keys/x → 200 old");
}

#[test]
fn a_backup_of_hard_links_is_restored_without_its_marks() {
    let mut cluster = Cluster::start(3, &[]);
    cluster.client(0).expect(WRITE_OLD);
    cluster.client(0).expect("POST /v1/snapshot → 200");
    stop_all(&mut cluster);
    for node in &mut cluster.nodes {
        let backup = node.data.with_extension("backup");
        fs::create_dir(&backup).unwrap();
        for file in fs::read_dir(&node.data).unwrap().map(Result::unwrap) {
            fs::hard_link(file.path(), backup.join(file.file_name())).unwrap();
        }
        node.restart();
    }
    cluster.client(0).expect(WRITE_NEW);
    cluster.client(0).expect("POST /v1/snapshot → 200");

    stop_all(&mut cluster);
    for node in &mut cluster.nodes {
        copy_folder(&node.data.with_extension("backup"), &node.data);
        expect_refusal(node, "Restore a backup");
        fs::remove_file(node.data.join("synced")).unwrap();
        node.restart();
    }
    (0..3).for_each(|node| cluster.client(node).expect("GET /v1/keys/x → 200 old"));
}

#[test]
fn the_backup_of_one_node_is_restored_after_the_cluster_has_grown() {
    let mut cluster = Cluster::start(1, &[]);
    let ports = [reserve_port(), reserve_port()];
    let n1 = &mut cluster.nodes[0];
    let alone = n1.arguments[1].clone();
    let grown = format!("{alone},n2={},n3={}", ports[0].address, ports[1].address);
    let backup = n1.data.with_extension("backup");
    n1.client().expect(WRITE_OLD);
    n1.kill();
    copy_folder(&n1.data, &backup);
    n1.restart();
    let added = ["n2", "n3"].map(|id| add_node(n1, id, &grown));
    n1.client().expect(WRITE_NEW);

    drop(added);
    n1.kill();
    copy_folder(&backup, &n1.data);
    n1.arguments[1].clone_from(&grown);
    expect_refusal(n1, "Restore a backup");
    n1.arguments[1] = alone;
    n1.restart();
    let added = ["n2", "n3"].map(|id| add_node(n1, id, &grown));
    n1.arguments[1] = grown;
    n1.restart();
    added.iter().for_each(|node| node.client().expect("GET /v1/keys/x → 200 old"));
}

#[test]
fn a_founder_that_first_starts_with_the_peers_of_a_grown_cluster_stays_stopped_and_can_join() {
    let folder = temporary_folder();
    let ports = [(); 4].map(|()| reserve_port());
    let founders = format!("n1={},n2={},n3={}", ports[0].address, ports[1].address, ports[2].address);
    let grown = format!("{founders},n4={}", ports[3].address);
    let start = |id, peers| Node::start(id, &folder.path().join(id), &["--peers", peers]).unwrap();
    let n1 = start("n1", &founders);
    let _n2 = start("n2", &founders);
    n1.client().expect(WRITE_OLD);
    let _n4 = add_node(&n1, "n4", &grown);

    expect_to_stay_stopped(&mut start("n3", &grown), "n3 would create a new cluster of size 4");
    n1.client().expect("DELETE /v1/members/n3 → 200");
    add_node(&n1, "n3", &grown).client().expect("GET /v1/keys/x → 200 old");
}
