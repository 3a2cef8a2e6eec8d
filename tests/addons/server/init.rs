//! `raft-playground init`, and that nothing else gives a node an empty directory.

use std::fs;

use crate::common::*;

const SECRET: &str = "0123456789abcdef";
const WRITE: &str = r#"PUT /v1/keys/b?id=b {"value":"acknowledged"} → 200"#;
const READ: &str = "GET /v1/keys/b → 200 acknowledged";

#[test]
fn the_printed_commands_start_a_cluster_and_add_a_node() {
    let folder = temporary_folder();
    let ports = [reserve_port(), reserve_port()];
    let run = |script: String| {
        let output = shell_in(folder.path(), &script).output().unwrap();
        output.status.success().then(|| String::from_utf8(output.stdout).unwrap())
    };
    let peers = format!("n1={}", ports[0].address);
    fs::write(folder.path().join("secret"), SECRET).unwrap();
    let init = "raft-playground init --secret-file secret";
    let start_with_secret = |printed: &str| {
        let mut node = start_as_printed(printed).remove(0);
        node.client.expect("GET /v1/status → 401");
        node.client = Client::new(node.client.address);
        node.client.headers += &format!("authorization: Bearer {SECRET}\r\n");
        node
    };
    let printed = run(format!("{init} --out data --cluster shop --peers {peers}")).unwrap();
    let mut n1 = start_with_secret(&printed);
    n1.client.expect(WRITE);

    let join = format!("{init} --join n2 --out data/n2 --peers {peers},n2={}", ports[1].address);
    let printed = wait_for("a leader", || run(join.clone()));
    let mut n2 = start_with_secret(&printed);
    assert!(printed.ends_with(&format!("SECRET' -X PUT {}/v1/members/n2\n", ports[0].address)), "{printed}");
    wait_for("its greeting", || n1.client.insist("GET", "/v1/status", None).1["peers"].get("n2").map(drop));
    n1.client.expect("PUT /v1/members/n2 → 200");
    n2.client.expect(READ);
}

#[test]
fn no_mistake_after_a_mistyped_directory_loses_a_write() {
    let mut cluster = Cluster::start(3, &[]);
    let peers = cluster.peers();
    let [n1, n2, n3] = &mut cluster.nodes[..] else { unreachable!() };
    n3.kill();
    n1.client().expect(WRITE);
    n2.kill();
    n3.restart();

    let typo = n2.data.with_extension("typo");
    n2.data.clone_from(&typo);
    for problem in ["does not exist", "has no node's files"] {
        let (status, why) = n2.try_restart().unwrap_err();
        let expected = format!("{} {problem}. If n2 has run before, check --data", typo.display());
        assert!(status == Some(2) && why.contains(&expected) && why.contains("`raft-playground init`"), "{why}");
        assert!(why.contains(&advice("Restart from the last directory")) && why.contains("Start a cluster"));
        fs::create_dir(&typo).ok();
    }

    // An operator who only wants the message to go away tries both kinds of `init`.
    let refusal = format!("so no directory was created{}", advice("Replace a disk"));
    wait_for("a leader", || init(&["--join", "n2"], &typo, &["--peers", &peers]).unwrap_err().find(&refusal));
    assert_eq!(fs::read_dir(&typo).unwrap().count(), 0);
    init_founder("n2", &typo, &["--peers", &peers]);
    n2.restart();
    n2.wait_for_warning("has the cluster ID");
    n3.client().expect(READ);
}

#[test]
fn init_replaces_nothing_and_names_what_is_wrong() {
    let mut cluster = Cluster::start(1, &[]);
    cluster.client(0).expect(WRITE);
    let other = Cluster::start(1, &[]);
    other.client(0).expect(WRITE);
    let used = cluster.nodes[0].data.clone();
    let unused = used.with_file_name("unused");
    let nobody = reserve_port();
    let peers = format!("{},n4=127.0.0.1:0", cluster.peers());
    let two_clusters = format!("{peers},n2={}", other.nodes[0].address);
    let wrong_address = format!("n1={},n4=127.0.0.1:0", nobody.address);
    let join = &["--join", "n4"][..];
    for (options, out, peers, message) in [
        (&[][..], &used, "n1=127.0.0.1:0", "already exists"),
        (&[], &unused, &peers, "--peers is missing n2: number the nodes of a new cluster without gaps"),
        (join, &used, &peers, "already has a node's files"),
        (join, &unused, "n1=127.0.0.1:0", "add n4=HOST:PORT"),
        (join, &unused, &two_clusters, "--peers lists two clusters"),
        (join, &unused, &wrong_address, "no running member in --peers can confirm that n4 may join (n1: "),
    ] {
        let why = init(options, out, &["--peers", peers]).unwrap_err();
        assert!(why.contains(message) && why.lines().count() == 1, "{why}");
    }
    assert!(!unused.exists());
    cluster.nodes[0].restart();
    cluster.client(0).expect(READ);
}
