//! `raft-playground apply`, and how it finds its room server.

use std::io::{BufRead, BufReader, Write};
use std::net::{TcpListener, TcpStream};
use std::thread::{self, JoinHandle};

use serde_json::{Value, json};
use tungstenite::handshake::server::{Request, Response};

use crate::common::{PROGRAM, RoomServer};

const STORY: &str = "title = \"Für drei\"\nnum_nodes = 3\nscript = '''\nsay \"One.\"\ntimeout n1\n'''\n";
const TALK: &str = "title = \"Talk\"\n[[part]]\nscenario = \"mine\"\n";

fn with_files(server: RoomServer) -> RoomServer {
    server.write("mine.toml", STORY);
    server.write("talk.toml", TALK);
    server
}

fn apply(server: &RoomServer, arguments: &[&str]) -> String {
    let (status, printed, said) = server.run(&[&["apply"], arguments].concat());
    assert_eq!((status, said.as_str()), (0, ""));
    printed.trim_end().to_string()
}

#[track_caller]
fn assert_refused(server: &RoomServer, arguments: &[&str], expected: &str) {
    let (status, printed, said) = server.run(&[&["apply"], arguments].concat());
    assert!(status == 2 && printed.is_empty() && said.contains(expected), "{status} {printed} {said}");
}

fn definitions(server: &RoomServer) -> Value {
    server.overview().wait_for("overview", |_| true)["definitions"].clone()
}

/// A server for one connection. Returns its address.
fn serve_once<T: Send + 'static>(answer: impl FnOnce(TcpStream) -> T + Send + 'static) -> (String, JoinHandle<T>) {
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let url = format!("http://{}/", listener.local_addr().unwrap());
    (url, thread::spawn(move || answer(listener.accept().unwrap().0)))
}

#[test]
fn apply_counts_revisions_and_a_running_room_keeps_its_own() {
    let server = with_files(RoomServer::start(&[]));
    let mut overview = server.overview();
    assert_eq!(apply(&server, &["talk.toml", "mine.toml"]), "2 created, 0 updated, 0 unchanged");
    overview.wait_for("overview", |overview| overview["definitions"][1]["name"] == "talk");
    let code = server.start_room(Some("mine"));

    let typed = format!("\u{feff}# As Windows saves it\n{STORY}").replace('\n', "\r\n");
    std::fs::write(server.path("Mine.txt"), typed.encode_utf16().flat_map(u16::to_le_bytes).collect::<Vec<_>>())
        .unwrap();
    assert_eq!(apply(&server, &["Mine.txt", "talk.toml"]), "0 created, 0 updated, 2 unchanged");

    server.write("mine.toml", &STORY.replace("One.", "Changed."));
    let printed: Value = serde_json::from_str(&apply(&server, &["mine.toml", "talk.toml", "--json"])).unwrap();
    assert_eq!(printed, json!({ "created": 0, "updated": 2, "unchanged": 0, "warnings": [] }));
    assert_eq!(overview.ok(json!({ "do": "definition", "name": "mine", "revision": 1 })), STORY);
    for (code, sentence) in [(code, "One."), (server.start_room(Some("talk")), "Changed.")] {
        let mut presenter = server.presenter(&code);
        presenter.ok(json!({ "do": "open", "part": 0 }));
        assert_eq!(presenter.latest["scene"]["sentence"], sentence);
    }
}

#[test]
fn one_wrong_file_applies_nothing_and_a_warning_does_not_stop_the_others() {
    let server = with_files(RoomServer::start(&[]));
    server.write("talk.toml", &TALK.replace("mine", "mien"));
    assert_refused(&server, &["mine.toml", "talk.toml"], "talk.toml:3:12: unknown scenario `mien`");
    assert_eq!(definitions(&server), json!([]));

    server.write("talk.toml", &format!("{TALK}\"\\u001b[2Jnotes\" = 1"));
    let (status, printed, said) = server.run(&["apply", "mine.toml", "talk.toml"]);
    assert_eq!((status, printed.as_str()), (0, "2 created, 0 updated, 0 unchanged\n"));
    assert!(said.starts_with("raft-playground: warning: talk.toml:4:") && !said.contains('\x1b'), "{said}");
}

#[test]
fn files_are_checked_before_the_room_server_is_looked_for() {
    let server = with_files(RoomServer::prepare());
    server.write("wrong.toml", "seed = 1\nnum_nodes = 99\n");
    server.write("large.toml", &"#".repeat(2 << 20));
    for (file, expected) in [
        ("wrong.toml", "wrong.toml:2:13: `num_nodes = 99` is out of range"),
        ("missing.toml", "cannot read missing.toml: no such file"),
        ("large.toml", "large.toml is too large: the limit is 1 MB"),
        ("-", "cannot apply standard input"),
        ("talk.toml", "no room server is running on this computer: start one with `raft-playground master`"),
    ] {
        assert_refused(&server, &["mine.toml", file], expected);
    }
}

#[test]
fn of_several_room_servers_one_is_chosen_and_a_killed_one_is_forgotten() {
    let (first, mut second) = (with_files(RoomServer::start(&[])), RoomServer::prepare());
    second.prelude =
        format!("export XDG_DATA_HOME='{}' HOME='{}'", first.path("data").display(), first.path("home").display());
    second.launch(&[]);
    let state = second.path("state").display().to_string();
    assert_refused(&first, &["mine.toml"], "2 room servers are running on this computer: choose one with --state ");
    assert_eq!(apply(&first, &["mine.toml", "--state", &state]), "1 created, 0 updated, 0 unchanged");
    let url = second.address.replace("127.0.0.1", "localhost");
    assert_eq!(apply(&first, &["mine.toml", "--master", &url]), "0 created, 0 updated, 1 unchanged");

    second.kill();
    assert_refused(&first, &["mine.toml", "--state", &state], "no room server is running in that directory");
    // Anybody may have its port now.
    assert_refused(&first, &["mine.toml", "--master", &url], "requires the presenter key");
    assert_eq!(apply(&first, &["mine.toml"]), "1 created, 0 updated, 0 unchanged");
}

#[test]
fn another_room_server_needs_its_own_key_and_never_gets_the_local_one() {
    let (local, other) = (with_files(RoomServer::start(&[])), RoomServer::start(&[]));
    let listener = TcpListener::bind("127.0.0.1:0").unwrap();
    let stranger = listener.local_addr().unwrap().to_string();
    assert_refused(&local, &["mine.toml", "--master", &stranger], "requires the presenter key");
    listener.set_nonblocking(true).unwrap();
    assert!(listener.accept().is_err(), "nothing was sent");

    let with_key = |file| ["mine.toml", "--master", &other.address, "--key-file", file];
    for file in ["state/presenter.key", "mine.toml"] {
        assert_refused(&local, &with_key(file), &format!("the key in {file} is wrong for the room server at http://"));
    }
    local.write("copy.key", &format!("\u{feff}{}\r\n", other.key));
    assert_eq!(apply(&local, &with_key("copy.key")), "1 created, 0 updated, 0 unchanged");
    let mut command = local.command(PROGRAM);
    command.args(["apply", "mine.toml", "--master", &other.address]).env("RAFT_PLAYGROUND_KEY", &other.key);
    assert_eq!(command.output().unwrap().stdout, b"0 created, 0 updated, 1 unchanged\n");
    assert_eq!(definitions(&local), json!([]));
}

#[test]
fn a_server_that_is_no_room_server_is_named() {
    let user = with_files(RoomServer::prepare());
    user.write("key", "abc");
    for (response, expected) in [
        ("HTTP/1.1 404 Not Found\r\n\r\n", "is not a room server (it responded with `404 Not Found`)"),
        ("HTTP/1.1 302 Found\r\nLocation: /login\r\n\r\n", "is not a room server (it responded with `302 Found`)"),
        ("HTTP/1.1 502 Bad Gateway\r\n\r\n", "cannot connect to http://"),
        ("HTTP/1.1 403 Forbidden\r\n\r\nUnknown host.", "rejected the connection: Unknown host."),
        ("SSH-2.0\r\n", "is not a room server (the WebSocket handshake failed)"),
    ] {
        let (url, server) = serve_once(move |mut stream| {
            let lines = BufReader::new(&stream).lines().map(Result::unwrap);
            let request: Vec<String> = lines.take_while(|line| !line.is_empty()).collect();
            stream.write_all(response.as_bytes()).unwrap();
            request
        });
        assert_refused(&user, &["mine.toml", "--master", &format!("{url}raft"), "--key-file", "key"], expected);
        assert_eq!(server.join().unwrap()[0], "GET /raft/api/socket HTTP/1.1");
    }
}

#[test]
#[allow(clippy::result_large_err, reason = "tungstenite prescribes the type")]
fn a_room_server_of_another_version_or_one_that_leaves_is_named() {
    let user = with_files(RoomServer::prepare());
    user.write("key", "abc");
    let hello = json!({ "type": "hello" });
    for (protocol, first, expected) in [
        ("raft-room-2", hello.clone(), "a different version of Raft Playground"),
        ("raft-room-1", json!({ "type": "bye", "reason": "version" }), "a different version of Raft Playground"),
        ("raft-room-1", json!({ "type": "bye", "reason": "full", "text": "Full." }), "closed the connection: Full."),
        ("raft-room-1", hello, "lost the connection"),
    ] {
        let (url, server) = serve_once(move |stream| {
            let choose = |_: &Request, mut response: Response| {
                response.headers_mut().insert("Sec-WebSocket-Protocol", protocol.parse().unwrap());
                Ok(response)
            };
            let mut socket = tungstenite::accept_hdr(stream, choose).unwrap();
            drop(socket.send(first.to_string().into()).and_then(|()| socket.read()));
        });
        assert_refused(&user, &["mine.toml", "--master", &url, "--key-file", "key"], expected);
        server.join().unwrap();
    }
}
