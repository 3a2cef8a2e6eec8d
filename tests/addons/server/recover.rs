//! `raft-playground recover` and `dump`. The simulation loses random directories, and
//! src/addons/server/tests/recovery.rs has the cases of two logs that differ.

use std::collections::BTreeMap;
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Output;

use crate::common::*;

const WRITE_OLD: &str = r#"PUT /v1/keys/x?id=old {"value":"old"} → 200"#;
const WRITE_NEW: &str = r#"PUT /v1/keys/x?id=new&overwrite=true {"value":"new"} → 200"#;
const ALTERNATIVE: &str = "To keep the other side";
const SEPARATED: &str = "`recover` has separated these clusters, so their nodes ignore each other";

/// A cluster whose directories have the names in the manual, and in which every node has stored `WRITE_OLD`.
fn cluster_of_the_manual() -> Cluster {
    let mut cluster = Cluster::start(3, &[]);
    cluster.client(0).expect(WRITE_OLD);
    for node in &cluster.nodes {
        node.client().expect("GET /v1/keys/x → 200 old");
        wait_for("its disk", || has_stored(node, "old").then_some(()));
    }
    cluster.stop_all();
    fs::create_dir(cluster.folder.path().join("data")).unwrap();
    for node in &mut cluster.nodes {
        let renamed = node.data.with_file_name("data").join(&node.id);
        fs::rename(&node.data, &renamed).unwrap();
        node.data = renamed;
    }
    cluster
}

/// A follower may apply an entry before its own disk has it.
fn has_stored(node: &Node, value: &str) -> bool {
    let wal = fs::read(node.data.join("wal")).unwrap_or_default();
    wal.windows(value.len()).any(|bytes| bytes == value.as_bytes())
}

/// The `sh` blocks in a section of the manual.
fn commands_in(section: &str) -> Vec<String> {
    let manual =
        fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("docs/real-cluster/operations.md")).unwrap();
    let text = manual.split("\n## ").find(|text| text.starts_with(section)).unwrap();
    text.split("```sh").skip(1).map(|block| block.split_once("```").unwrap().0.trim().to_string()).collect()
}

/// Runs a script in the cluster's directory, with `$peers` set as in the manual.
fn run(cluster: &Cluster, script: &str) -> Output {
    shell_in(cluster.folder.path(), script).env("peers", cluster.peers()).output().unwrap()
}

fn text(bytes: &[u8]) -> &str {
    str::from_utf8(bytes).unwrap()
}

#[track_caller]
fn succeed(cluster: &Cluster, script: &str) -> String {
    let output = run(cluster, script);
    assert!(output.status.success(), "{script}: {}", text(&output.stderr));
    text(&output.stdout).into()
}

#[track_caller]
fn expect_error(cluster: &Cluster, script: &str, message: &str) {
    let output = run(cluster, script);
    let error = text(&output.stderr);
    assert!(output.status.code() == Some(2) && error.contains(message) && error.lines().count() == 1, "{error}");
}

/// Every file below `directory`, with its content and modification time.
fn files_in(directory: &Path) -> BTreeMap<PathBuf, (Vec<u8>, std::time::SystemTime)> {
    let mut files = BTreeMap::new();
    for path in fs::read_dir(directory).unwrap().map(|entry| entry.unwrap().path()) {
        if path.is_dir() {
            files.extend(files_in(&path));
        } else {
            files.insert(path.clone(), (fs::read(&path).unwrap(), fs::metadata(&path).unwrap().modified().unwrap()));
        }
    }
    files
}

#[test]
fn the_commands_in_the_manual_recover_from_the_directories_that_are_left() {
    let [recover, compare] = &commands_in("Recover a cluster")[..] else { panic!("the section has two blocks") };
    for lost in [&[][..], &["data/n2"], &["data/n1", "data/n3"]] {
        let cluster = cluster_of_the_manual();
        assert_eq!(succeed(&cluster, compare), "");
        for name in lost {
            fs::remove_dir_all(cluster.folder.path().join(name)).unwrap();
        }
        let before = files_in(cluster.folder.path());

        let has_too_few = lost.len() == 2;
        let mut recover = recover.clone();
        if has_too_few {
            let reason = "of the voters n1 n2 n3, the latest intact directories of n1 n3 are missing";
            expect_error(&cluster, &recover, &format!("{reason}. Read the report, and name other directories or pass"));
            assert!(before == files_in(cluster.folder.path()), "there is output");
            succeed(&cluster, "mkdir empty");
            recover += &format!(" {ACCEPT_LOSS} empty");
        }
        let report = succeed(&cluster, &recover);
        assert!(report.contains("latest directories of at least half") && !report.contains(ALTERNATIVE), "{report}");
        assert!(report.contains("don't store a secret"), "{report}");
        assert_eq!(report.contains("fewer than half"), has_too_few, "{report}");
        assert_eq!(report.contains("only in the directory of n2."), lost.len() == 1, "{report}");
        assert_eq!(report.contains("empty has no node's files"), has_too_few, "{report}");
        let mut after = files_in(cluster.folder.path());
        after.retain(|path, _| !path.starts_with(cluster.folder.path().join("new")));
        assert!(before == after, "the input has changed");

        for node in &mut start_as_printed(&report) {
            // Without the request ID, this put would fail because its key exists.
            node.client.expect(&format!("GET /v1/health → 200\nGET /v1/keys/x → 200 old\n{WRITE_OLD}"));
        }
    }
}

#[test]
fn the_commands_in_the_manual_start_no_empty_cluster_if_directories_are_missing() {
    let cluster = cluster_of_the_manual();
    let recover = &commands_in("Recover a cluster")[0];
    let report = succeed(&cluster, recover);
    succeed(&cluster, "rm -r data new");
    expect_error(&cluster, recover, "data does not exist");
    for command in start_commands(&report) {
        expect_error(&cluster, command, "does not exist");
    }
    assert!(files_in(cluster.folder.path()).is_empty());
}

#[test]
fn a_backup_becomes_a_staging_copy_that_cannot_reach_the_live_cluster() {
    let mut cluster = cluster_of_the_manual();
    let back_up = &commands_in("Back up a cluster")[0];
    succeed(&cluster, back_up);
    assert!(!run(&cluster, back_up).status.success(), "a second backup would be mixed with the first");
    cluster.nodes.iter_mut().for_each(Node::restart);
    cluster.client(2).expect(WRITE_NEW);

    // The live n3's address is left in `--peers` by mistake.
    let ports = [reserve_port(), reserve_port()];
    let peers = format!("n1={},n2={},n3={}", ports[0].address, ports[1].address, cluster.nodes[2].address);
    let report =
        succeed(&cluster, &format!("raft-playground recover backup {ACCEPT_LOSS} --out staging --peers {peers}"));
    let mut staging: Vec<_> = start_commands(&report).take(2).map(Started::from_command).collect();
    staging[0].client.expect("GET /v1/keys/x → 200 old\nPUT /v1/keys/y?id=y {\"value\":\"staging\"} → 200");
    staging[0].process.wait_for_warning(SEPARATED);
    cluster.nodes[2].wait_for_warning(SEPARATED);
    cluster.client(2).expect("GET /v1/keys/x → 200 new\nGET /v1/keys/y → 404");
}

#[test]
fn a_recovered_cluster_runs_with_the_old_options_and_replaces_a_disk() {
    let mut cluster = cluster_of_the_manual();
    cluster.nodes[2].restart();
    let old_id = cluster.nodes[2].status()["cluster_id"].clone();
    cluster.nodes[2].kill();
    succeed(&cluster, "raft-playground recover data --out new --peers $peers");
    let new = cluster.folder.path().join("new");
    let [n1, n2, n3] = &mut cluster.nodes[..] else { unreachable!() };
    for node in [&mut *n1, &mut *n2] {
        node.data = new.join(&node.id);
        node.restart();
    }
    n1.client().expect(WRITE_NEW);
    let status = n1.status();
    assert_ne!(status["cluster_id"], old_id);
    assert_eq!(status["cluster"], format!("default@{}", status["cluster_id"].as_str().unwrap()));

    // The old n3 comes back at its address.
    n3.restart();
    n1.wait_for_warning(SEPARATED);
    assert_eq!(n3.status()["cluster_id"], old_id);

    n3.kill();
    n1.client().expect("DELETE /v1/members/n3 → 200");
    n3.rejoin(&new.join("n3-new"));
    n1.client().expect("PUT /v1/members/n3 → 200");
    n3.restart();
    n3.client().expect("GET /v1/keys/x → 200 new");
}

#[test]
fn a_learner_of_a_cluster_that_has_changed_is_enough_for_nodes_with_any_names() {
    let mut cluster = Cluster::start(2, &[]);
    cluster.client(1).expect("PUT /v1/members/n1?learner=true → 200");
    cluster.client(1).expect(WRITE_OLD);
    wait_for("the learner's disk", || has_stored(&cluster.nodes[0], "old").then_some(()));
    cluster.stop_all();

    let peers = format!("n2={},n7={}", cluster.ports[0].address, cluster.ports[1].address);
    let report = succeed(&cluster, &format!("raft-playground recover n1 {ACCEPT_LOSS} --out new --peers {peers}"));
    assert!(report.contains("n2, learner n1") && report.contains("fewer than half"), "{report}");
    let mut nodes = start_as_printed(&report);
    nodes[1].client.expect("GET /v1/keys/x → 200 old\nGET /v1/status → 200 \"voters\":[\"n2\",\"n7\"]");
}

#[test]
fn the_old_directory_of_a_replaced_disk_is_not_counted_as_a_voter() {
    let mut cluster = cluster_of_the_manual();
    let [n1, n2, n3] = &mut cluster.nodes[..] else { unreachable!() };
    n1.restart();
    n2.restart();
    n1.client().expect("DELETE /v1/members/n3 → 200");
    n3.rejoin(&n3.data.with_file_name("n3-new"));
    n1.client().expect("PUT /v1/members/n3 → 200");
    n1.client().expect(r#"PUT /v1/keys/y?id=y {"value":"replaced"} → 200"#);
    for node in &cluster.nodes {
        wait_for("its disk", || has_stored(node, "replaced").then_some(()));
    }
    cluster.stop_all();

    let report =
        succeed(&cluster, "raft-playground recover data/n2 data/n3 --accept-data-loss --out old --peers $peers");
    assert!(report.contains("data/n3 ends before n3 last joined") && report.contains("fewer than half"), "{report}");
    let report = succeed(&cluster, "raft-playground recover data/n2 data/n3 data/n3-new --out new --peers $peers");
    assert!(report.contains("was given for: n2 n3.") && !report.contains("fewer than half"), "{report}");
}

#[test]
fn the_report_of_a_fork_lists_the_other_side_and_says_how_to_keep_it() {
    let mut cluster = Cluster::start(1, &[]);
    cluster.client(0).expect(WRITE_OLD);
    cluster.stop_all();
    succeed(&cluster, "cp -a n1 copy");
    cluster.nodes[0].restart();
    cluster.client(0).expect(WRITE_NEW);
    cluster.stop_all();
    // Each start begins a term, so the copy overtakes the original without having its write.
    cluster.nodes[0].data.set_file_name("copy");
    for _ in 0..2 {
        cluster.nodes[0].restart();
        cluster.client(0).expect("GET /v1/keys/x → 200 old");
    }
    cluster.stop_all();

    let recover = "raft-playground recover n1 copy --out new --peers $peers";
    expect_error(&cluster, recover, "copy may lack writes that are in n1");
    let report = succeed(&cluster, &format!("{recover} {ACCEPT_LOSS}"));
    for text in ["the whole log of copy", r#"put "x" "new" (overwrite)"#, ALTERNATIVE] {
        assert!(report.contains(text), "{report}");
    }
}

#[test]
fn salvaging_reports_what_cannot_be_read() {
    let mut cluster = cluster_of_the_manual();
    // A start rewrites the log, after which a missing end can't pass for a torn write.
    cluster.nodes[2].restart();
    cluster.stop_all();
    succeed(&cluster, "rm data/n2/wal && truncate -s -20 data/n3/wal");

    let recover = "raft-playground recover data/n1 data/n2 data/n3 --out new --peers $peers";
    expect_error(&cluster, recover, "data/n2/wal is missing. Put the right file back, or pass --salvage");
    expect_error(&cluster, &format!("{recover} --salvage"), ACCEPT_LOSS);
    let report = succeed(&cluster, &format!("{recover} --salvage {ACCEPT_LOSS}"));
    for text in ["so data/n2 is skipped", "which can't be read or listed", "was given for: n1.", "gives 1 key"] {
        assert!(report.contains(text), "{report}");
    }
}

#[test]
fn bad_input_is_named_and_leaves_no_output() {
    let mut cluster = cluster_of_the_manual();
    let mut other = Cluster::start(3, &[]);
    other.client(0).expect(&format!("{WRITE_OLD}\nPOST /v1/snapshot → 200"));
    other.stop_all();
    copy_folder(&other.nodes[0].data, &cluster.folder.path().join("other"));
    // This also rewrites the log of data/n2, after which a missing end can't pass for a torn write.
    cluster.nodes[1].restart();
    succeed(
        &cluster,
        "mkdir empty taken && cp -r data/n2 cut && truncate -s -1 cut/wal && cp -r other lost && rm lost/snapshot",
    );

    for (arguments, message) in [
        ("data/n1 other --out new", "data/n1 and other belong to different clusters"),
        ("data/n1 data/n2 --out new", "a node is running in data/n2: stop it first"),
        ("data --out new", "a node is running in data/n2"),
        ("data/n1 --out taken", "taken already exists"),
        ("data/n1 --out data/n1/sub/new", "is inside the input data/n1"),
        ("data/n1 d9 --out new", "d9 does not exist"),
        ("empty --out new", "there are no node's files in empty"),
        ("data/n1/wal --out new", "data/n1/wal is a file"),
        ("data/n1 cut --out new", "Pass --salvage to use the intact part of cut"),
        ("lost --salvage --out new", "none of these directories has a usable log"),
        ("data/n1 data/n3 --out other/wal/new", "so no cluster was created"),
    ] {
        expect_error(&cluster, &format!("raft-playground recover {arguments} --peers $peers"), message);
    }
    expect_error(&cluster, "raft-playground dump data/n2", "a node is running in data/n2");
    expect_error(&cluster, "raft-playground dump .", "name one of them");
    expect_error(&cluster, "raft-playground dump cut", "Pass --salvage");
    expect_error(&cluster, "raft-playground dump lost --salvage", "so no keys can be salvaged");
    assert_eq!(succeed(&cluster, "ls"), "cut\ndata\nempty\nlost\nother\ntaken\n");
}

#[test]
fn data_directories_are_found_one_level_down() {
    let cluster = cluster_of_the_manual();
    succeed(&cluster, "raft-playground recover data --out new --peers $peers");
    expect_error(&cluster, "raft-playground node --id n1 --data new --peers $peers", "new/n1 does. Keep");
    // An earlier release would have started there.
    succeed(&cluster, "cp data/n1/* new/");
    expect_error(
        &cluster,
        "raft-playground recover new --out newer --peers $peers",
        "new and new/n1 belong to different",
    );
}

#[test]
fn the_file_size_limit_is_reported() {
    let cluster = cluster_of_the_manual();
    let recover = "ulimit -f 0; raft-playground recover data --out new --peers $peers";
    expect_error(&cluster, recover, "so no cluster was created: raise the file size limit");
    assert_eq!(succeed(&cluster, "ls"), "data\n");
    let dump = run(&cluster, "ulimit -f 0; raft-playground dump data/n1 > dump");
    assert!(dump.status.code() == Some(2) && text(&dump.stderr).contains("cannot write to stdout: File too large"));
}

#[test]
fn no_node_starts_from_the_output_of_a_run_that_was_killed() {
    let cluster = cluster_of_the_manual();
    let recover = "raft-playground recover data --out new --peers $peers";
    succeed(&cluster, &format!("{recover} && mv new new.raft-partial"));
    for id in ["n1", "n2"] {
        let start = format!("raft-playground node --id {id} --data new.raft-partial/{id} --peers $peers");
        expect_error(&cluster, &start, "is the unfinished output of `init` or `recover`");
    }
    succeed(&cluster, "mkdir site && touch site/index.html");
    let start_all = "timeout 20 raft-playground cluster --data new/ --port 0 --site site";
    expect_error(&cluster, start_all, "has not finished writing new/");
    expect_error(&cluster, recover, "new.raft-partial is the unfinished output of another `init` or `recover`");
    succeed(&cluster, &format!("rm -r new.raft-partial && {recover}"));
}

#[test]
fn a_backup_of_hard_links_is_salvaged() {
    let mut cluster = cluster_of_the_manual();
    succeed(&cluster, "mkdir backup && ln data/n1/* backup/");
    cluster.nodes[0].restart();
    cluster.stop_all();
    let recover = "raft-playground recover backup --out new --peers $peers";
    expect_error(&cluster, recover, "wal is an old copy");
    let report = succeed(&cluster, &format!("{recover} --salvage {ACCEPT_LOSS}"));
    assert!(report.contains("only the intact part of backup is used"), "{report}");
    assert_eq!(succeed(&cluster, "raft-playground dump new/n2"), "{\"key\":\"x\",\"value\":\"old\"}\n");
}

#[test]
fn a_dump_is_sorted_json_and_says_which_entries_it_includes() {
    let mut cluster = Cluster::start(1, &[]);
    cluster.client(0).expect(
        r#"PUT /v1/keys/b?id=1 {"value":"two\nlines \u001b[0m"} → 200
        PUT /v1/keys/gone?id=2 {"value":""} → 200
        POST /v1/snapshot → 200
        PUT /v1/keys/%C3%BC?id=3 {"value":""} → 200
        PUT /v1/keys/a?id=4 {"value":"1"} → 200
        PUT /v1/keys/a?id=5 {"value":"rejected"} → 409
        DELETE /v1/keys/gone?id=6 → 200"#,
    );
    let status = cluster.nodes[0].status();
    cluster.stop_all();

    let output = run(&cluster, "raft-playground dump n1");
    let lines =
        [r#"{"key":"a","value":"1"}"#, r#"{"key":"b","value":"two\nlines \u001b[0m"}"#, r#"{"key":"ü","value":""}"#];
    assert_eq!(text(&output.stdout).lines().collect::<Vec<_>>(), lines);
    let snapshot = status["snapshot_index"].as_u64().unwrap();
    let included =
        format!("up to entry {snapshot}, and entries {} to {} of its log", snapshot + 1, status["last_index"]);
    assert!(text(&output.stderr).contains(&included), "{}", text(&output.stderr));
}
