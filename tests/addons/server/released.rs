//! What the nodes of each release have stored, and what those of the last one have sent.
//! `tests/released/README.md` lists the requests behind it.

use std::fs;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::common::*;

const JOINED: &[&str] = &["--cluster", "test", "--peers", "n2=127.0.0.1:0", "--join"];

/// The IDs 1 and 2 are in the snapshot, and 3 is in the log. Each retry gets its first answer, and changes nothing.
const STORED_REQUESTS: &str = r#"PUT /v1/keys/a?id=1 {"value":"1"} → 200
    PUT /v1/keys/b?id=2 {"value":"in the snapshot"} → 200
    DELETE /v1/keys/a?id=3 → 200
    GET /v1/keys/a → 404
    GET /v1/keys/b → 200 in the snapshot
    GET /v1/keys/%C3%BC → 200 in the log
    GET /v1/health → 200"#;

/// The folder of this name from each release in `tests/released/` that has one.
fn released(name: &str) -> Vec<PathBuf> {
    let releases = fs::read_dir(Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released")).unwrap();
    let paths = releases.map(|release| release.unwrap().path().join(name));
    let paths: Vec<PathBuf> = paths.filter(|path| path.exists()).collect();
    assert!(!paths.is_empty(), "no release has {name}");
    paths
}

fn copy_of(stored: &Path) -> tempfile::TempDir {
    let folder = temporary_folder();
    for name in ["has-wal", "snapshot", "synced", "wal"] {
        fs::copy(stored.join(name), folder.path().join(name)).unwrap();
    }
    folder
}

/// What `GET /v1/status` answered when the files beside it were recorded.
fn stored_status(stored: &Path) -> Value {
    serde_json::from_slice(&fs::read(stored.join("status.json")).unwrap()).unwrap()
}

#[test]
fn the_folder_of_each_release_opens_whole() {
    for stored in released("node") {
        let folder = copy_of(&stored);
        let node = Node::start("n2", folder.path(), JOINED).unwrap();
        node.client().expect(STORED_REQUESTS);
        let status = node.status();
        let expected = stored_status(&stored);
        for field in ["cluster_id", "keys", "voters", "learners"] {
            assert_eq!(status[field], expected[field], "{field} in {stored:?}");
        }
    }
}

#[test]
fn a_cluster_is_recovered_from_the_folder_of_each_release() {
    let recover_and_expect = |stored: &Path, options: &[&str], script: &str| {
        let folder = temporary_folder();
        let report = recover(&[stored], folder.path(), "n1=127.0.0.1:0", options);
        start_as_printed(&report)[0].client.expect(script);
    };
    for stored in released("node") {
        recover_and_expect(&stored, &[], STORED_REQUESTS);
    }
    for stored in released("stopped-node") {
        let keys = &stored_status(&stored)["keys"];
        recover_and_expect(
            &stored,
            &[ACCEPT_LOSS],
            &format!("GET /v1/health → 200\nGET /v1/status → 200 \"keys\":{keys},"),
        );
    }
    let release_0_1_2 = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/node-1");
    recover_and_expect(&release_0_1_2, &[], "PUT /v1/keys/a?id=2 {\"value\":\"1\"} → 409\nGET /v1/keys/a → 200 again");
}

/// Without the mark in `synced`, the missing byte would pass for a torn write.
#[test]
fn the_mark_of_each_release_protects_the_end_of_its_log() {
    for stored in released("node") {
        let folder = copy_of(&stored);
        let wal = fs::read(stored.join("wal")).unwrap();
        fs::write(folder.path().join("wal"), &wal[..wal.len() - 1]).unwrap();
        let (status, why) = Node::start("n2", folder.path(), JOINED).err().expect("the node refuses to start");
        assert!(status == Some(2) && why.contains("wal is damaged or truncated"), "{why}");
    }
}

/// `tests/released/README.md` says why the node has stopped.
#[test]
fn a_stopped_node_of_each_release_stays_stopped_and_keeps_its_data() {
    for stored in released("stopped-node") {
        let folder = temporary_folder();
        let data = folder.path().join("n3");
        copy_folder(&stored, &data);
        let [n1, n2] = [reserve_port(), reserve_port()];
        let peers = format!("n1={},n2={},n3=127.0.0.1:0", n1.address, n2.address);
        let start = || Node::start("n3", &data, &["--cluster", "test", "--peers", &peers]);

        let (status, why) = start().err().expect("the node refuses to start");
        assert!(status == Some(2) && why.contains("its log differs from that of the leader"), "{why}");
        for name in ["snapshot", "stopped", "synced", "wal"] {
            assert_eq!(fs::read(data.join(name)).unwrap(), fs::read(stored.join(name)).unwrap(), "{name}");
        }

        fs::remove_file(data.join("stopped")).unwrap();
        let status = start().unwrap().status();
        let expected = stored_status(&stored);
        for field in ["cluster_id", "snapshot_index", "keys", "voters"] {
            assert_eq!(status[field], expected[field], "{field} in {stored:?}");
        }
    }
}

#[test]
fn a_node_follows_the_recorded_leader_of_the_last_release() {
    let stored = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released/dd9743db/wire");
    let folder = temporary_folder();
    let [n1, n3] = [reserve_port(), reserve_port()];
    let peers = format!("n1={},n2=127.0.0.1:0,n3={}", n1.address, n3.address);
    copy_folder(&stored.with_file_name("unused-founder"), folder.path());
    let node = Node::start("n2", folder.path(), &["--peers", &peers]).unwrap();

    // As the leader did, send the frames only after the upgrade.
    let mut stream = TcpStream::connect(node.address).unwrap();
    stream.set_read_timeout(Some(PATIENCE)).unwrap();
    stream.write_all(&fs::read(stored.join("upgrade.http")).unwrap()).unwrap();
    let mut status_line = [0; 12];
    stream.read_exact(&mut status_line).unwrap();
    assert_eq!(&status_line, b"HTTP/1.1 101");
    stream.write_all(&fs::read(stored.join("frames")).unwrap()).unwrap();

    let expected = stored_status(&stored);
    let has_caught_up = |status: &Value| status["commit_index"] == expected["commit_index"];
    let status = wait_for("the last commit", || Some(node.status()).filter(has_caught_up));
    for field in ["cluster_id", "term", "last_index", "keys", "voters"] {
        assert_eq!(status[field], expected[field], "{field}");
    }
}
