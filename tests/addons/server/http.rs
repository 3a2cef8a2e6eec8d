//! What any client may expect of an HTTP server (RFC 9110 and 9112).

use std::io::{self, Read, Write};
use std::net::TcpStream;

use crate::common::*;

const SECRET: &str = "0123456789abcdef";
const ADMITTED: &str = "authorization: Bearer 0123456789abcdef\r\n";

fn node_with_secret() -> (Node, tempfile::TempDir) {
    let (mut program, folder) = (command(PROGRAM), temporary_folder());
    program.env(SECRET_VARIABLE, SECRET);
    init_founder("n1", folder.path(), &[]);
    (Node::start_with(program, "n1", folder.path(), &["--peers", "n1=127.0.0.1:0"]).unwrap(), folder)
}

/// Sends all of the request before it reads, as simple clients do. Returns the head of the answer, and its body.
fn exchange(node: &Node, start: &str, headers: &str, body: &str) -> io::Result<(String, String)> {
    let (mut stream, mut answer) = (TcpStream::connect(node.address)?, String::new());
    stream.set_read_timeout(Some(PATIENCE))?;
    stream
        .write_all(format!("{start} HTTP/1.1\r\nhost: node\r\nconnection: close\r\n{headers}\r\n{body}").as_bytes())?;
    stream.read_to_string(&mut answer)?;
    let (head, body) = answer.split_once("\r\n\r\n").ok_or(io::ErrorKind::UnexpectedEof)?;
    Ok((head.into(), body.into()))
}

#[test]
fn an_early_answer_reaches_a_client_that_is_still_sending() {
    let (node, _folder) = node_with_secret();
    // More than the buffers of both sockets hold.
    let body = "x".repeat(20_000_000);
    let (length, chunks) =
        (format!("content-length: {}\r\n", body.len()), format!("{:x}\r\n{body}\r\n0\r\n\r\n", body.len()));
    for (start, headers, body, status) in [
        ("PUT /v1/keys/x", format!("{ADMITTED}{length}"), &body, "413"),
        ("PUT /v1/keys/x", format!("{ADMITTED}transfer-encoding: chunked\r\n"), &chunks, "413"),
        ("PUT /v1/keys/x", length.clone(), &body, "401"),
        ("PUT /v1/keys/x?typo=1", format!("{ADMITTED}{length}"), &body, "400"),
        ("GET /v1/status", format!("{ADMITTED}{length}"), &body, "200"),
        ("GET /v1/status", format!("cookie: {body}\r\n"), &String::new(), "431"),
        ("PUT /v1/keys/x", format!("{ADMITTED}{length}expect: 100-continue\r\n"), &String::new(), "413"),
    ] {
        let answer = exchange(&node, start, &headers, body);
        assert!(answer.as_ref().is_ok_and(|(head, _)| &head[9..12] == status), "{start} {headers:.99}: {answer:?}");
    }
}

#[test]
fn a_node_hangs_up_on_a_body_without_end() {
    let (node, _folder) = node_with_secret();
    let mut stream = TcpStream::connect(node.address).unwrap();
    stream.write_all(b"PUT /v1/keys/x HTTP/1.1\r\nhost: node\r\ncontent-length: 99999999999\r\n\r\n").unwrap();
    assert!(io::copy(&mut io::repeat(b'x').take(500_000_000), &mut stream).is_err());
}

#[test]
fn head_is_get_without_the_body() {
    let (node, _folder) = node_with_secret();
    let mut client = node.client();
    client.headers += ADMITTED;
    client.expect(r#"PUT /v1/keys/x?id=1 {"value":"7"} → 200"#);
    for path in ["/v1/keys/x", "/v1/keys/y", "/v1/status", "/metrics", "/v1/watch", "/nothing"] {
        let [get, head] =
            ["GET", "HEAD"].map(|method| exchange(&node, &format!("{method} {path}"), ADMITTED, "").unwrap());
        assert_eq!((head.0.lines().next(), head.1.as_str()), (get.0.lines().next(), ""), "{path}");
        if path.starts_with("/v1/keys/") {
            assert!(head.0.contains(&format!("content-length: {}\r\n", get.1.len())), "{head:?}");
        }
    }
}

#[test]
fn only_http_1_0_may_leave_out_the_host_and_nobody_may_double_it() {
    let (node, _folder) = node_with_secret();
    for (version, hosts, status) in
        [("1.0", 0, 200), ("1.0", 2, 400), ("1.1", 0, 400), ("1.1", 1, 200), ("1.1", 2, 400)]
    {
        let request = format!("GET /v1/status HTTP/{version}\r\n{}{ADMITTED}\r\n", "host: node\r\n".repeat(hosts));
        let mut client = node.client();
        client.send_bytes(request.as_bytes()).unwrap();
        assert_eq!(client.receive().unwrap().0, status, "{request}");
    }
}

#[test]
fn a_condition_is_honored_or_refused_but_never_ignored() {
    let cluster = Cluster::start(1, &[]);
    let expect = |conditions: &[&str], script: &str| {
        let mut client = cluster.client(0);
        client.headers.extend(conditions.iter().map(|condition| format!("{condition}\r\n")));
        client.expect(script);
    };
    expect(
        &["if-none-match: *"],
        r#"PUT /v1/keys/x?id=1 {"value":"first"} → 200
        PUT /v1/keys/x?id=1 {"value":"first"} → 200
        PUT /v1/keys/x?id=2&overwrite=true {"value":"second"} → 412 key-exists
        PUT /v1/keys/x?id=1 {"value":"second"} → 422
        DELETE /v1/keys/x → 400 unsupported `if-none-match`"#,
    );
    // Without its condition, that write would be another one.
    expect(&[], r#"PUT /v1/keys/x?id=2&overwrite=true {"value":"second"} → 422"#);

    let date = "if-unmodified-since: Sat, 29 Oct 1994 19:43:31 GMT";
    let writes = r#"PUT /v1/keys/x?overwrite=true {"value":"second"} → 400 nothing was changed
        DELETE /v1/keys/x → 400 nothing was changed"#;
    let others = "PUT /v1/members/n1 → 400
        DELETE /v1/members/n2 → 400
        PUT /v1/leader/n1 → 400
        POST /v1/snapshot → 400";
    for unsupported in
        [&[r#"if-match: "1""#][..], &[r#"if-none-match: "1""#], &[date], &["if-match: *", "if-none-match: *"]]
    {
        expect(unsupported, writes);
        expect(unsupported, others);
        expect(unsupported, "GET /v1/keys/x → 200 first");
    }
    expect(&["if-none-match: *"], others);
    expect(&["if-match: *"], others);
    expect(
        &["if-match: *"],
        r#"PUT /v1/keys/y?overwrite=true {"value":"first"} → 400
        DELETE /v1/keys/x?id=3 → 200
        DELETE /v1/keys/x?id=3 → 200
        DELETE /v1/keys/x?id=4 → 412 key-not-found"#,
    );
}

#[test]
fn a_missing_secret_gets_a_challenge() {
    let (node, _folder) = node_with_secret();
    let (head, _) = exchange(&node, "GET /v1/status", "", "").unwrap();
    assert!(head.contains(" 401 ") && head.contains("www-authenticate: Bearer realm=\"raft-playground\""), "{head}");
}
