//! Who is turned away, and with which sentence.

use std::net::TcpListener;

use crate::common::*;

const SECRET: &str = "0123456789abcdef";

#[test]
fn a_node_outlives_web_pages_and_malformed_requests() {
    let cluster = Cluster::start(1, &[]);
    let put =
        |headers: &str| format!("PUT /v1/keys/x HTTP/1.1\r\n{headers}content-length: 13\r\n\r\n{{\"value\":\"1\"}}");
    let local = |start: &str, rest: &str| format!("{start} HTTP/1.1\r\nhost: localhost:1\r\n{rest}\r\n\r\n");
    for (request, status, text) in [
        (put("host: localhost\r\norigin: null\r\n"), 403, "does not accept requests from web pages"),
        (put("host: localhost\r\nsec-fetch-site: same-site\r\n"), 403, "does not accept requests from web pages"),
        (put("host: 127.0.0.1.example\r\n"), 403, "only requests addressed to 127.0.0.1 or localhost"),
        (put(""), 400, "0 `Host` headers"),
        (put("host: localhost\r\nhost: localhost\r\n"), 400, "2 `Host` headers"),
        ("GET /v1/status HTTP/1.0\r\n\r\n".into(), 403, "only requests addressed to"),
        (local("PUT /v1/keys/x", "content-length: 99999999999"), 413, "too long"),
        (local("PUT /v1/keys/x", "transfer-encoding: chunked\r\n\r\nzz"), 400, "incomplete"),
        (local("GET /v1/status", &"a: b\r\n".repeat(200)), 431, ""),
        (local("GET /v1/peer", "upgrade: raft-playground/2"), 409, "wire format raft-playground/1"),
        ("\u{16}\u{3}\u{1}\0ü\r\n\r\n".into(), 400, ""),
        (local("GET /v1/keys/x", "sec-fetch-site: none"), 404, "key not found"),
    ] {
        let mut client = cluster.client(0);
        let answer = client.send_bytes(request.as_bytes()).and_then(|()| client.receive()).unwrap();
        assert!(answer.0 == status && answer.1.to_string().contains(text), "{request:.99}: {answer:?}");
    }
    assert_eq!(cluster.client(0).call("GET", &"/a".repeat(1 << 20), None).unwrap().0, 431);
    cluster.client(0).expect("GET /v1/keys/x → 404");
}

#[test]
fn clients_need_the_secret_and_peers_the_same_cluster() {
    let (folder, ports) = (temporary_folder(), [reserve_port(), reserve_port()]);
    let (file, [one, two]) = (folder.path().join("secret"), ports.each_ref().map(|port| port.address));
    std::fs::write(&file, format!("\u{feff}{SECRET}\r\n")).unwrap();
    let both = format!("--peers=n1={one},n2={two}");
    init_cluster(folder.path(), &[&both]);
    let first =
        Node::start("n1", &folder.path().join("n1"), &[&both, "--secret-file", file.to_str().unwrap()]).unwrap();
    let start = |id, secret, arguments: &str| {
        let (mut program, data) = (command(PROGRAM), temporary_folder());
        program.env(SECRET_VARIABLE, secret);
        let arguments: Vec<_> = arguments.split(' ').collect();
        if arguments.iter().any(|argument| argument.contains("--cluster")) || id == "n3" {
            init_founder(id, data.path(), &arguments);
        } else {
            copy_folder(&folder.path().join(id), data.path());
        }
        (Node::start_with(program, id, data.path(), &arguments).unwrap(), data)
    };
    for (id, secret, arguments, text) in [
        ("n2", "", both.clone(), "the secret is missing or wrong: use the same --secret-file"),
        ("n2", "0123456789abcdeg", both.clone(), "the secret is missing or wrong"),
        ("n2", SECRET, format!("{both} --cluster=b"), "it belongs to the cluster `default`, not `b`"),
        ("n3", SECRET, format!("{both},n3=127.0.0.1:0"), "n1 started in a cluster of size 2, but n3 in one of size 3"),
        ("n2", SECRET, format!("--peers=n3={one},n2={two}"), "that is the address of n1"),
    ] {
        let (node, _data) = &start(id, secret, &arguments);
        wait_for(text, || node.stderr().contains(text).then_some(()));
    }
    let nobody = reserve_port();
    let (wrong, _data) = start("n2", SECRET, &format!("--peers=n1={},n2={two}", nobody.address));
    wait_for("a warning", || {
        wrong.stderr().contains("it is running, but does not respond at that address").then_some(())
    });
    drop(wrong);
    let (_second, mut client) = (start("n2", SECRET, &both), first.client());
    for header in ["", "authorization: Bearer 0123456789abcde\r\n", "authorization: Basic 0123456789abcdef\r\n"] {
        client.headers = format!("host: localhost\r\n{header}");
        client.expect("GET /metrics → 401 Bearer\nGET /v1/watch → 401\nGET /v1/peer → 401\nDELETE /v1/keys/x → 401");
    }
    client.headers = format!("host: any.example\r\nauthorization: Bearer {SECRET}\r\n");
    client.expect("DELETE /v1/keys/x → 404");
}

#[test]
fn bad_arguments_get_one_sentence_and_leave_nothing_behind() {
    let (free, listener) = wait_for("two ports in a row", || {
        let free = reserve_port();
        let listener = TcpListener::bind(("127.0.0.1", free.address.port() + 1)).ok()?;
        Some((free, listener))
    });
    let (folder, free, taken) = (temporary_folder(), free.address.port(), listener.local_addr().unwrap().port());
    std::fs::write(folder.path().join("index.html"), "short").unwrap();
    init_founder("n1", &folder.path().join("data"), &[]);
    let wal = || std::fs::read(folder.path().join("data/wal")).unwrap();
    let unused = wal();
    let table = format!(
        "node --id n2 → --peers does not include this node: add n2=HOST:PORT
        node --id n1 --peers n1=127.0.0.1 → invalid node address `n1=127.0.0.1`
        node --id n1 --peers n1=127.0.0.1:0,n2=127.0.0.1:0 → repeats a node or an address
        node --id n1 --listen 0.0.0.0:0 → 0.0.0.0:0 is not a loopback address, so all nodes need a shared secret
        node --id n1 --listen 8101 → expected an IP address with a port
        node --id n1 --listen 127.0.0.1:{taken} → in use: stop the program that is using it, or change --listen
        node --id n1 --cluster ä → expected 1 to 64 ASCII letters
        node --id n1 --election-timeout 300 → expected a duration from 30ms to 60s
        node --id n1 --snapshot-every 0 → expected an integer from 1 to
        node --id n1 --secret-file index.html → invalid secret in index.html: expected 16 to 256
        cluster --port 0 --nodes 17 → expected an integer from 1 to 16
        cluster --port 65520 → expected an integer from 0 to 65519
        cluster --site . --port {free} → 127.0.0.1:{taken} is already in use
        cluster --site . --port {taken} → is already in use: stop the program that is using it, or change --port"
    );
    for (arguments, text) in table.lines().map(|line| line.trim().split_once(" → ").unwrap()) {
        let mut program = command(PROGRAM);
        program.current_dir(&folder).args(arguments.split(' ')).arg("--data=data");
        let (status, error) = Process::spawn(&mut program).wait_for_end();
        let lines: Vec<_> = error.lines().filter(|line| !line.is_empty() && !line.contains("'--help'")).collect();
        assert!(status == Some(2) && lines.len() == 1 && lines[0].contains(text), "{arguments}: {error}");
        assert!(wal() == unused && !folder.path().join("data/n1").exists());
    }
}
