//! What nodes advise is safe, and the procedures in docs/real-cluster/operations.md work. `command.rs` follows
//! the one for a local cluster, and `recover.rs` has more about recovery.

use std::fs;
use std::path::Path;

use crate::common::*;

const WRITE_OLD: &str = r#"PUT /v1/keys/x?id=old {"value":"old"} → 200"#;
const WRITE_NEW: &str = r#"PUT /v1/keys/x?id=new&overwrite=true {"value":"new"} → 200"#;
/// A write to a cluster that was founded by mistake.
const WRITE_STRAY: &str = r#"PUT /v1/keys/y?id=stray {"value":"stray"} → 200"#;
const READ_STRAY: &str = "GET /v1/keys/y → 200 stray";
const EITHER_SIDE: &str = "either may have the only copy of your data";

/// The code in `folder` without tests, comments and remedies. A string that spans several lines becomes one line.
fn code_lines(folder: &Path) -> Vec<String> {
    let mut lines = Vec::new();
    for path in fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path()) {
        if path.ends_with("tests") || path.ends_with("remedies.rs") {
            continue;
        }
        if path.is_file() {
            let source = fs::read_to_string(path).unwrap();
            let code: Vec<_> = source.lines().map(str::trim).filter(|line| !line.starts_with("//")).collect();
            lines.extend(code.join("\n").replace("\\\n", "").lines().map(String::from));
        } else {
            lines.extend(code_lines(&path));
        }
    }
    lines
}

/// This reads the source, so that it also covers messages that no test provokes.
#[test]
fn no_message_has_its_own_advice_about_directories_or_members() {
    let mut phrases = vec!["choose another", "change --data", "} away", "put it back", "up-to-date", "the manual"];
    phrases.extend(["remove it", "remove this", "with --join", "omit --join", "-X DELETE"]);
    let mut phrases: Vec<_> = phrases.into_iter().map(String::from).collect();
    for adjective in ["another", "empty", "a new", "a different", "fresh"] {
        phrases.extend(["directory", "data directory", "folder"].map(|noun| format!("{adjective} {noun}")));
    }
    let mut lines = code_lines(&Path::new(env!("CARGO_MANIFEST_DIR")).join("src/addons/server"));
    assert!(!lines.is_empty());
    lines.retain(|line| phrases.iter().any(|phrase| line.contains(phrase)));
    assert!(lines.is_empty(), "{lines:#?}");
}

#[test]
fn every_procedure_is_a_heading_in_the_manual_and_has_a_test() {
    let read = |path| fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join(path)).unwrap();
    let source = read("src/addons/server/remedies.rs");
    let manual = read("docs/real-cluster/operations.md");
    let files = ["tests/addons/server/remedies.rs", "tests/addons/server/command.rs", "tests/addons/server/init.rs"];
    let tests = files.map(read).concat();
    let titles: Vec<_> = source.split("Procedure(\"").skip(1).map(|rest| rest.split_once('"').unwrap().0).collect();
    assert!(!titles.is_empty());
    for title in titles {
        // Punctuation or a second heading of that name would change the anchor.
        assert!(title.chars().all(|c| c.is_ascii_alphabetic() || c == ' '), "{title}");
        assert_eq!(manual.matches(&format!("## {title}\n")).count(), 1, "{title}");
        assert!(tests.contains(&format!("(\"{title}\")")), "{title}");
    }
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
    assert!(why.contains(&advice("When a node stays stopped")), "{why}");
    expect_refusal(node, reason);
    expect_refusal(node, node.data.join("stopped").to_str().unwrap());
}

/// "Add a node", through `member`.
fn add_node(member: &Node, id: &str, peers: &str) -> Node {
    let node = Node::join(id, &member.data.with_file_name(id), &["--peers", peers]);
    wait_for("its greeting", || member.status()["peers"].get(id).map(drop));
    member.client().expect(&format!("PUT /v1/members/{id} → 200"));
    node
}

/// "Replace a disk", through `member`.
fn replace_disk(node: &mut Node, member: &Node) {
    node.kill();
    member.client().expect(&format!("DELETE /v1/members/{} → 200", node.id));
    node.rejoin(&node.data.with_extension("replaced"));
    member.client().expect(&format!("PUT /v1/members/{} → 200", node.id));
    node.client().expect("GET /v1/health → 200");
}

/// A cluster that n1 has founded alone and that has grown to three, and its current `--peers`.
fn grown_cluster() -> (Cluster, String) {
    let mut cluster = Cluster::start(1, &[]);
    cluster.ports.extend([reserve_port(), reserve_port()]);
    let n1 = &cluster.nodes[0];
    let peers = format!("n1={},n2={},n3={}", n1.address, cluster.ports[1].address, cluster.ports[2].address);
    n1.client().expect(WRITE_OLD);
    expect_error(n1, "PUT", "/v1/members/n2", &advice("Add a node"));
    let added = ["n2", "n3"].map(|id| add_node(n1, id, &peers));
    cluster.nodes.extend(added);
    // With a snapshot, each node has the members and the cluster ID on its disk.
    expect_everywhere(&cluster, "GET /v1/keys/x → 200 old\nPOST /v1/snapshot → 200");
    (cluster, peers)
}

/// "Recover a cluster". The nodes must be stopped.
fn recover_and_expect(directories: &[&Path], peers: &str, options: &[&str], script: &str) {
    let folder = temporary_folder();
    for node in &mut start_as_printed(&recover(directories, folder.path(), peers, options)) {
        node.client.expect(script);
    }
}

#[track_caller]
fn expect_everywhere(cluster: &Cluster, script: &str) {
    for node in &cluster.nodes {
        node.client().expect(script);
    }
}

#[track_caller]
fn expect_error(node: &Node, method: &str, path: &str, ending: &str) {
    let (_, response) = node.client().call(method, path, None).unwrap();
    assert!(response["error"].as_str().unwrap().ends_with(ending), "{response}");
}

fn damage_log(node: &mut Node) {
    node.kill();
    fs::write(node.data.join("wal"), "").unwrap();
    expect_refusal(node, &advice("Replace a disk"));
}

#[test]
fn a_founder_is_refused_in_place_of_a_node_that_has_joined() {
    let mut cluster = Cluster::start(1, &[]);
    cluster.nodes[0].arguments.push("--join".into());
    let refusal = format!("but this node has --join{}", advice("Restart from the last directory"));
    expect_refusal(&mut cluster.nodes[0], &refusal);
}

#[test]
fn the_writes_of_both_sides_survive_after_two_added_nodes_have_founded_a_cluster() {
    let (mut cluster, peers) = grown_cluster();
    cluster.stop_all();
    let second = temporary_folder();
    init_cluster(second.path(), &["--peers", &peers]);
    let [n1, n2, n3] = &mut cluster.nodes[..] else { unreachable!() };
    for node in [&mut *n2, &mut *n3] {
        node.data = second.path().join(&node.id);
        node.restart();
    }
    n2.client().expect(WRITE_STRAY);
    n3.client().expect(READ_STRAY);
    n1.arguments = vec!["--peers".into(), peers.clone()];
    n1.restart();
    for node in [&n1, &n2, &n3] {
        node.wait_for_warning(&format!("{EITHER_SIDE}{}", advice("Recover a cluster")));
    }

    cluster.stop_all();
    let [n1, n2, n3] = &cluster.nodes[..] else { unreachable!() };
    recover_and_expect(&[&n1.data], &peers, &[ACCEPT_LOSS], "GET /v1/keys/x → 200 old");
    recover_and_expect(&[&n2.data, &n3.data], &peers, &[], READ_STRAY);
}

#[test]
fn a_write_survives_damage_to_one_of_the_two_nodes_that_have_it() {
    let mut cluster = Cluster::start(3, &[]);
    let [n1, n2, n3] = &mut cluster.nodes[..] else { unreachable!() };
    n1.kill();
    n2.client().expect(WRITE_NEW);
    damage_log(n3);
    n1.restart();
    replace_disk(n3, n1);
    expect_everywhere(&cluster, "GET /v1/keys/x → 200 new");
}

#[test]
fn a_cluster_of_two_recovers_from_damage_to_one() {
    let mut cluster = Cluster::start(2, &[]);
    let [n1, n2] = &mut cluster.nodes[..] else { unreachable!() };
    n2.client().expect(WRITE_NEW);
    damage_log(n2);
    expect_error(n1, "DELETE", "/v1/members/n2", &advice("Recover a cluster"));
    n1.kill();
    recover_and_expect(&[&n1.data], &n1.arguments[1], &[], "GET /v1/keys/x → 200 new");
}

#[test]
fn a_stop_marker_of_release_0_1_5_counts_but_its_advice_is_not_repeated() {
    let replace = "otherwise remove this node from the cluster, then add it again with --join and an empty directory";
    let reasons = [
        (
            "n1 has acknowledged entries that are missing from its data directory",
            format!(": start it with its up-to-date directory if that still exists; {replace}"),
        ),
        (
            "/a: b/wal was deleted, moved or changed while the node was running (it no longer exists)",
            format!(
                ": if it was only moved, put it back (a moved directory must replace the one that the node leaves in \
                 its place); {replace}"
            ),
        ),
        (
            "n1 would create a new cluster of size 3, but n2 already belongs to one whose members are n2",
            ": to add n1 to that cluster, remove it first if it is a member, then start it with --join and an empty \
             directory; otherwise check --peers"
                .into(),
        ),
        (
            "n1 is stopping, because its log differs from that of the leader n2 at or before entry 4",
            ". Keep this node's data directory, which may have the only copy of a write, and see \"When logs differ\""
                .into(),
        ),
    ];
    for (observation, former_advice) in reasons {
        let folder = temporary_folder();
        let marker = format!("raft-playground stopped 1\n{observation}{former_advice}\n");
        fs::write(folder.path().join("stopped"), marker).unwrap();
        let (status, why) = Node::start("n1", folder.path(), &["--peers=n1=127.0.0.1:0"]).err().unwrap();
        let recovery = "or \"Recover a cluster\" if logs differ or no majority is left";
        let ending = format!("{observation}{}, {recovery}\n", advice("When a node stays stopped"));
        assert!(status == Some(2) && why.ends_with(&ending), "{why}");
    }
}

#[test]
fn a_node_says_where_its_directory_is() {
    let folder = temporary_folder();
    let data = folder.path().canonicalize().unwrap().join("d1");
    init_founder("n1", &data, &[]);
    let mut program = command(PROGRAM);
    program.current_dir(&folder);
    let mut node = Node::start_with(program, "n1", "d1".as_ref(), &["--peers=n1=127.0.0.1:0"]).unwrap();
    assert_eq!(node.line_after("n1 uses the data directory ").unwrap(), data.to_str().unwrap());
}

#[test]
fn a_node_whose_directory_is_moved_stays_stopped_until_it_is_back() {
    let mut cluster = Cluster::start(1, &[]);
    let node = &mut cluster.nodes[0];
    node.client().expect(WRITE_OLD);
    let moved = node.data.with_extension("moved");
    fs::rename(&node.data, &moved).unwrap();
    let (status, why) = node.wait_for_end();
    assert!(status == Some(2) && why.contains(&advice("Restart from the last directory")), "{why}");
    expect_refusal(node, "does not exist");

    fs::rename(&moved, &node.data).unwrap();
    node.restart();
    node.client().expect("GET /v1/keys/x → 200 old");
}

#[test]
fn a_node_whose_log_is_moved_stays_stopped_until_it_is_back() {
    let mut cluster = Cluster::start(1, &[]);
    let node = &mut cluster.nodes[0];
    node.client().expect(WRITE_OLD);
    let moved = node.data.with_extension("wal");
    fs::rename(node.data.join("wal"), &moved).unwrap();
    expect_to_stay_stopped(node, "wal was deleted, moved or changed");

    fs::rename(&moved, node.data.join("wal")).unwrap();
    fs::remove_file(node.data.join("stopped")).unwrap();
    node.restart();
    node.client().expect("GET /v1/keys/x → 200 old");
}
