//! What nodes and `cluster` print, also if nobody reads it.

use std::io::{BufRead, BufReader, Write};
use std::os::fd::OwnedFd;
use std::os::unix::net::UnixStream;
use std::path::Path;
use std::process::{Command, Stdio};
use std::time::{SystemTime, UNIX_EPOCH};

use crate::common::*;

/// An output that takes no further byte, and the end to read it. Unlike a pipe, a socket can tell when it is full.
fn full_output() -> (Stdio, UnixStream) {
    let (mut writer, reader) = UnixStream::pair().unwrap();
    writer.set_nonblocking(true).unwrap();
    while writer.write(b"\n").is_ok() {}
    writer.set_nonblocking(false).unwrap();
    reader.set_read_timeout(Some(PATIENCE)).unwrap();
    (OwnedFd::from(writer).into(), reader)
}

fn first_node(mut program: Command, data: &Path, peers: &str) -> Command {
    program.args(["node", "--end-with-stdin", "--id", "n1", "--peers", peers, "--data"]).arg(data);
    program
}

/// What follows the time, which must be the present.
#[track_caller]
fn after_time(line: &str) -> &str {
    let (time, rest) = line.split_once(' ').unwrap();
    assert_eq!(time.replace(|c: char| c.is_ascii_digit(), "0"), "0000-00-00T00:00:00.000Z", "{line}");
    let time = chrono::DateTime::parse_from_rfc3339(time).unwrap().timestamp().unsigned_abs();
    assert!(time.abs_diff(SystemTime::now().duration_since(UNIX_EPOCH).unwrap().as_secs()) < 600, "{line}");
    rest
}

#[test]
fn lines_have_a_time_except_the_first() {
    let mut cluster = Cluster::start(1, &[]);
    let node = &mut cluster.nodes[0];
    node.kill();
    std::fs::File::options().append(true).open(node.data.join("wal")).unwrap().write_all(b"torn").unwrap();
    node.restart();
    node.line_after("n1 leads term").unwrap();
    node.signal(Signal::Term);
    assert!(after_time(&node.wait_for_end().1).starts_with("raft-playground: warning: "));
    let printed = node.stdout();
    let lines: Vec<_> = printed.lines().collect();
    assert_eq!(lines[0], format!("n1 listens at http://{}/ as process {}", node.address, node.pid()));
    assert!(after_time(lines[1]).starts_with("n1 uses the data directory"));
    assert!(after_time(lines[2]).starts_with("n1 leads term"));
}

#[test]
fn a_node_with_full_outputs_serves_and_ends() {
    let folder = temporary_folder();
    let ports = [reserve_port(), reserve_port()];
    // n1 warns that another node is at the address of n3.
    let stranger = Cluster::start(1, &["--cluster", "other"]);
    stranger.client(0).expect("PUT /v1/keys/y?id=1 {\"value\":\"1\"} → 200");
    let peers = format!("n1={},n2={},n3={}", ports[0].address, ports[1].address, stranger.nodes[0].address);
    let ((stdout, _unread), (stderr, _unread_too)) = (full_output(), full_output());
    init_cluster(folder.path(), &["--peers", &peers]);
    let mut program = first_node(command(PROGRAM), &folder.path().join("n1"), &peers);
    let mut node = Process::spawn_with(&mut program, stdout, stderr);
    let _second = Node::start("n2", &folder.path().join("n2"), &["--peers", &peers]).unwrap();
    Client::new(ports[0].address).expect("PUT /v1/keys/x?id=1 {\"value\":\"7\"} → 200\nGET /v1/status → 200");
    node.signal(Signal::Term);
    assert_eq!(node.wait_for_end().0, Some(0));
}

#[test]
fn a_late_reader_gets_the_latest_lines_and_the_number_of_the_others() {
    let (folder, ports, (stdout, reader)) = (temporary_folder(), [reserve_port(), reserve_port()], full_output());
    let peers = format!("n1={},n2={}", ports[0].address, ports[1].address);
    init_cluster(folder.path(), &["--peers", &peers]);
    let mut program = first_node(command(PROGRAM), &folder.path().join("n1"), &peers);
    let _first = Process::spawn_with(&mut program, stdout, Stdio::piped());
    let _second = Node::start("n2", &folder.path().join("n2"), &["--peers", &peers]).unwrap();
    let mut client = Client::new(ports[0].address);
    (0..130).for_each(|_| client.expect("PUT /v1/leader/n2 → 200\nPUT /v1/leader/n1 → 200"));
    let last = format!(" term {}", client.insist("GET", "/v1/status", None).1["term"]);
    let mut lines = BufReader::new(reader).lines().map(Result::unwrap).filter(|line| !line.is_empty());
    assert!(lines.next().unwrap().starts_with("n1 listens at"));
    assert!(
        after_time(&lines.next().unwrap())
            .starts_with("log lines dropped here because the output was not being read: ")
    );
    assert!(lines.any(|line| line.ends_with(&last)));
}

#[test]
fn the_last_sentence_needs_only_standard_error_and_does_not_wait_for_it() {
    for has_room in [true, false] {
        let (folder, port, mut shell) = (temporary_folder(), reserve_port(), command("sh"));
        shell.args(["-c", r#"ulimit -f 40 && exec "$0" "$@""#, PROGRAM]);
        let ((stdout, _unread), (stderr, _unread_too)) = (full_output(), full_output());
        init_founder("n1", folder.path(), &[]);
        let mut program = first_node(shell, folder.path(), &format!("n1={}", port.address));
        let mut node = Process::spawn_with(&mut program, stdout, if has_room { Stdio::piped() } else { stderr });
        let (mut client, body) = (Client::new(port.address), format!(r#"{{"value":"{}"}}"#, "x".repeat(99_000)));
        let (status, why) = wait_for("a full disk", || {
            drop(client.call("PUT", "/v1/keys/x", Some(&body)));
            node.ended()
        });
        assert!(status == Some(2) && (!has_room || after_time(&why).contains("so the node is stopping")), "{why}");
    }
}

#[test]
fn the_command_cluster_with_full_outputs_serves_and_ends() {
    let (page, node) = wait_for("two ports in a row", || {
        let page = reserve_port();
        reserve(page.address.port().checked_add(1)?).map(|node| (page, node))
    });
    let (site, (stdout, _unread), (stderr, _unread_too)) = (temporary_folder(), full_output(), full_output());
    std::fs::write(site.path().join("index.html"), "").unwrap();
    let mut program = command(PROGRAM);
    program.args(["cluster", "--nodes", "1", "--port", &page.address.port().to_string(), "--site"]).arg(site.path());
    let mut cluster = Process::spawn_with(&mut program, stdout, stderr);
    let (mut page, mut node) = (Client::new(page.address), Client::new(node.address));
    node.expect("GET /v1/keys/x → 404");
    send_signal(node.insist("GET", "/v1/status", None).1["pid"].to_string().parse().unwrap(), Signal::Kill);
    wait_for("the end of n1", || {
        (page.insist("GET", "/cluster/nodes.json", None).1["nodes"][0]["state"] == "down").then_some(())
    });
    cluster.signal(Signal::Term);
    assert_eq!(cluster.wait_for_end().0, Some(0));
}
