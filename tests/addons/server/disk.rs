//! The folder of a real process. src/addons/server/tests/ has crashes at every operation, and damage at every byte.

use std::fs;
use std::os::unix::fs::FileExt;
use std::path::Path;

use serde_json::Value;

use crate::common::{Cluster, Node, PROGRAM, command, copy_folder, init_founder, temporary_folder, wait_for};

const ALONE: &[&str] = &["--peers", "n1=127.0.0.1:0"];

#[test]
fn a_folder_of_format_1_opens_whole_and_only_for_its_node() {
    let folder = temporary_folder();
    let (data, wal) = (folder.path(), folder.path().join("wal"));
    for name in ["has-wal", "snapshot", "wal"] {
        fs::copy(format!("{}/tests/released/node-1/{name}", env!("CARGO_MANIFEST_DIR")), data.join(name)).unwrap();
    }
    let refuses = |id, arguments: &[&str], sentence| {
        let (status, why) = Node::start(id, data, arguments).err().unwrap();
        assert!(status == Some(2) && why.contains(sentence) && why.lines().count() == 1, "{status:?}: {why}");
    };
    refuses("n2", &["--peers", "n2=127.0.0.1:0"], "belongs to n1 of the cluster `default`");
    refuses("n1", &[ALONE, &["--cluster", "other"]].concat(), "`default`, but this node has --id n1 --cluster other");
    let mut node = Node::start("n1", data, ALONE).unwrap();
    refuses("n1", ALONE, "another node is running in");
    // The IDs 1 to 4 are in the snapshot. Each retry gets its first answer, and changes nothing.
    let retries = [("PUT", "a?id=1", 200), ("PUT", "a?id=2", 409), ("DELETE", "b?id=3", 404), ("PUT", "b?id=4", 200)];
    for (method, path, status) in [&retries[..], &[("DELETE", "a?id=5", 200), ("PUT", "c?id=1", 422)]].concat() {
        assert_eq!(node.client().insist(method, &format!("/v1/keys/{path}"), Some(r#"{"value":"1"}"#)).0, status);
    }
    node.kill();
    fs::write(&wal, [fs::read(&wal).unwrap(), b"torn".into()].concat()).unwrap();
    node.restart();
    let get = |key| node.client().insist("GET", &format!("/v1/keys/{key}"), None).1["value"].clone();
    assert_eq!(["a", "b", "%C3%BC"].map(get), ["again", "1", "two\nlines"]);
    let status = node.status();
    assert_eq!(format!("{} {} {}", status["keys"], status["voters"], status["learners"]), r#"3 ["n1"] ["n2","n3"]"#);
    node.kill();
    assert!(node.wait_for_end().1.contains("wal ended in an incomplete write of"));
    let bytes = fs::read(&wal).unwrap();
    fs::write(&wal, [&bytes[..80], &[!bytes[80]], &bytes[81..]].concat()).unwrap();
    refuses("n1", ALONE, "wal is damaged near byte");
}

/// `tests/released/README.md` lists the requests to the cluster that was recovered.
#[test]
fn a_folder_that_recover_wrote_opens_whole_and_in_its_new_cluster() {
    let stored = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/dd9743db/recovered-node");
    let folder = temporary_folder();
    let data = folder.path().join("n1");
    copy_folder(&stored, &data);
    fs::remove_file(data.join("status.json")).unwrap();
    let node = Node::start("n1", &data, &[ALONE, &["--cluster", "test"]].concat()).unwrap();
    // Each retry gets its first answer, and changes nothing.
    node.client().expect(
        r#"DELETE /v1/keys/a?id=3 → 200
        PUT /v1/keys/a?id=1 {"value":"1"} → 200
        GET /v1/keys/a → 404
        GET /v1/keys/b → 200 in the snapshot
        GET /v1/keys/%C3%BC → 200 in the log"#,
    );
    let status = node.status();
    let expected: Value = serde_json::from_slice(&fs::read(stored.join("status.json")).unwrap()).unwrap();
    for field in ["cluster", "cluster_id", "keys", "voters"] {
        assert_eq!(status[field], expected[field], "{field}");
    }
}

#[test]
fn a_node_deletes_and_overwrites_only_its_own_files() {
    let folder = temporary_folder();
    let own = ["wal.raft-partial", "snapshot-7.raft-partial"];
    let foreign = ["notes.raft-partial", "copy-of-snapshot-7.raft-partial", "snapshot-07.raft-partial", "lock"];
    for name in own.iter().chain(&foreign) {
        fs::write(folder.path().join(name), "mine").unwrap();
    }
    let mut node = Node::found("n1", folder.path(), ALONE);
    node.kill();
    assert!(own.iter().all(|name| !folder.path().join(name).exists()));
    for name in foreign {
        assert_eq!(fs::read_to_string(folder.path().join(name)).expect(name), "mine");
    }

    for name in ["wal", "snapshot", "synced", "has-wal", "stopped"] {
        let folder = temporary_folder();
        fs::write(folder.path().join(name), "mine").unwrap();
        assert!(Node::start("n1", folder.path(), ALONE).is_err(), "{name}");
        assert_eq!(fs::read_to_string(folder.path().join(name)).unwrap(), "mine");
    }
}

#[test]
fn a_full_disk_stops_the_node_and_loses_no_acknowledged_write() {
    let (folder, mut shell) = (temporary_folder(), command("sh"));
    shell.args(["-c", r#"ulimit -f 40 && exec "$0" "$@""#, PROGRAM]);
    init_founder("n1", folder.path(), ALONE);
    let mut node = Node::start_with(shell, "n1", folder.path(), ALONE).unwrap();
    let (mut client, body) = (node.client(), format!(r#"{{"value":"{}"}}"#, "x".repeat(3000)));
    let answers =
        (0..99).map_while(|key| Some((key, client.call("PUT", &format!("/v1/keys/{key}"), Some(&body)).ok()?.0)));
    let (stored, (status, why)) = (answers.filter(|answer| answer.1 == 200).collect::<Vec<_>>(), node.wait_for_end());
    assert!(
        !stored.is_empty() && status == Some(2) && why.contains("so the node is stopping: raise the file size limit"),
        "{why}"
    );
    node.restart();
    stored.iter().for_each(|(key, _)| assert_eq!(node.client().insist("GET", &format!("/v1/keys/{key}"), None).0, 200));
}

fn has_strace() -> bool {
    command("strace").arg("true").output().is_ok_and(|traced| traced.status.success())
}

#[test]
fn every_new_or_copied_folder_is_synced_into_its_parent() {
    if !has_strace() {
        return println!("skipped: only strace can see an fsync, and it does not run here");
    }
    let (folder, mut strace) = (temporary_folder(), command("strace"));
    strace.args(["-f", "-y", "-e", "trace=fsync,rename,renameat,renameat2", PROGRAM]).current_dir(&folder);
    let calls = String::from_utf8(strace.args(["init", "--out", "a/b/c"]).output().unwrap().stderr).unwrap();
    let (top, (_, calls)) = (folder.path().canonicalize().unwrap(), calls.rsplit_once("rename").unwrap());
    for parent in [top.join("a/b"), top.join("a"), top.clone()] {
        assert!(calls.contains(&format!("<{}>", parent.display())), "{} is not synced", parent.display());
    }

    let copy = top.join("copy");
    fs::create_dir(&copy).unwrap();
    for name in ["has-wal", "snapshot", "wal"] {
        fs::copy(format!("{}/tests/released/node-1/{name}", env!("CARGO_MANIFEST_DIR")), copy.join(name)).unwrap();
    }
    let mut strace = command("strace");
    strace.args(["-f", "-y", "-e", "trace=fsync", PROGRAM]);
    let node = Node::start_with(strace, "n1", &copy, ALONE).unwrap();
    for path in [copy.join("snapshot"), top] {
        let call = format!("<{}>", path.display());
        wait_for(&format!("an fsync of {call}"), || node.stderr().contains(&call).then_some(()));
    }
}

#[test]
fn no_failed_fsync_is_ignored() {
    if !has_strace() {
        return println!("skipped: only strace can make an fsync fail, and it does not run here");
    }
    let stored = format!("{}/tests/released/node-1", env!("CARGO_MANIFEST_DIR"));
    let folder = temporary_folder();
    copy_folder(stored.as_ref(), &folder.path().join("old"));
    for arguments in ["init --out new", "recover old --out new --peers n1=127.0.0.1:0"] {
        // Fails each fsync in turn, until the command has fewer of them.
        for call in 1.. {
            let mut strace = command("strace");
            strace.args(["-o", "trace", "-e", "trace=fsync", "-e", &format!("inject=fsync:error=EIO:when={call}")]);
            let output = strace.arg(PROGRAM).args(arguments.split(' ')).current_dir(&folder).output().unwrap();
            let has_failed = fs::read_to_string(folder.path().join("trace")).unwrap().contains("INJECTED");
            assert_eq!(output.status.code(), Some(if has_failed { 2 } else { 0 }), "{arguments}, fsync {call}");
            assert_eq!(fs::remove_dir_all(folder.path().join("new")).is_err(), has_failed);
            if !has_failed {
                assert!(call > 1);
                break;
            }
        }
    }
}

#[test]
fn damage_from_a_header_to_the_end_of_the_log_is_refused() {
    let folder = temporary_folder();
    let (mut node, wal) = (Node::found("n1", folder.path(), ALONE), folder.path().join("wal"));
    node.client().expect(r#"PUT /v1/keys/a?id=a {"value":"1"} → 200"#);
    let intact = fs::read(&wal).unwrap().len();
    node.client().expect(r#"PUT /v1/keys/b?id=b {"value":"1"} → 200"#);
    node.kill();
    let mut bytes = fs::read(&wal).unwrap();
    bytes[intact..].fill(0);
    fs::write(&wal, bytes).unwrap();
    let (status, why) = node.try_restart().unwrap_err();
    assert!(status == Some(2) && why.contains("wal is damaged or truncated near byte"), "{why}");
}

#[test]
fn a_node_whose_folder_is_deleted_acknowledges_nothing_more_and_stops() {
    let folder = temporary_folder();
    let mut node = Node::found("n1", &folder.path().join("data"), ALONE);
    node.client().expect(r#"PUT /v1/keys/a?id=a {"value":"1"} → 200"#);
    // Deleting the directory in place could fail, because the node may write its stop marker meanwhile.
    let trash = folder.path().join("trash");
    fs::rename(&node.data, &trash).unwrap();
    fs::remove_dir_all(trash).unwrap();
    assert!(node.client().call("PUT", "/v1/keys/b", Some(r#"{"value":"1"}"#)).ok().is_none_or(|it| it.0 != 200));
    let (status, why) = node.wait_for_end();
    assert!(status == Some(2) && why.contains("wal was deleted, moved or changed while the node was running"), "{why}");
}

#[test]
fn a_node_whose_file_is_changed_in_place_acknowledges_nothing_more_and_stops() {
    let empty: fn(fs::File) = |file| file.set_len(0).unwrap();
    let overwrite: fn(fs::File) = |file| file.write_all_at(b"other", 0).unwrap();
    // Overwriting the log can go unnoticed in the instant in which the node writes to it, so a test would be flaky.
    for (name, change) in [("wal", empty), ("snapshot", empty), ("snapshot", overwrite)] {
        let folder = temporary_folder();
        let mut node = Node::found("n1", folder.path(), ALONE);
        node.client().expect(r#"PUT /v1/keys/a?id=a {"value":"1"} → 200"#);
        node.client().expect("POST /v1/snapshot → 200");
        change(fs::File::options().write(true).open(folder.path().join(name)).unwrap());
        let answer = node.client().call("PUT", "/v1/keys/b", Some(r#"{"value":"1"}"#));
        assert!(!matches!(answer, Ok((200, _))), "{name}");
        let (status, why) = node.wait_for_end();
        assert!(status == Some(2) && why.contains(&format!("{name} was deleted, moved or changed while")), "{why}");
    }
}

#[test]
fn the_folder_of_another_cluster_with_the_same_name_serves_nobody() {
    let [first, mut second] = ["monday", "tuesday"].map(|day| {
        let mut cluster = Cluster::start(3, &[]);
        cluster.client(0).expect(&format!(r#"PUT /v1/keys/x?id=x {{"value":"{day}"}} → 200"#));
        // The ID of the cluster is on a node's disk before anything that it stores later.
        (0..3).for_each(|node| cluster.client(node).expect("GET /v1/keys/x → 200\nPOST /v1/snapshot → 200"));
        cluster.nodes.iter_mut().for_each(|node| node.kill());
        cluster
    });
    second.nodes[2].data.clone_from(&first.nodes[2].data);
    second.nodes.iter_mut().for_each(Node::restart);
    (0..2).for_each(|node| second.client(node).expect("GET /v1/keys/x → 200 tuesday"));
    wait_for("a warning", || second.nodes[2].stderr().contains("has the cluster ID").then_some(()));
    let (status, answer) = second.client(2).call("GET", "/v1/health", None).unwrap();
    assert!(status == 503 && answer.to_string().contains("have data directories from different clusters"), "{answer}");
    assert!(second.nodes[2].status()["problem"].as_str().unwrap().contains("different clusters"));
    assert_eq!(second.nodes[2].status()["keys"], 1);
}
