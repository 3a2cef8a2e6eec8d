//! Who may do what, and the room server's limits. Its time limits are tested in src/addons/room/server/tests.rs.

use std::io::{Read, Write};

use serde_json::json;
use tungstenite::Message;

use crate::common::{Client, RoomServer, eventually};

#[test]
fn other_hosts_and_origins_are_refused() {
    let server = RoomServer::start(&["ten_minutes", "--url", "https://class.test/"]);
    for (host, status) in
        [("localhost:1", " 200 "), ("class.test", " 200 "), ("other.test", " 403 "), ("127.0.0.9", " 403 ")]
    {
        assert!(server.get("/", &[&format!("Host: {host}")]).0.contains(status), "{host}");
    }
    let open = |host: &str, origin: &str| {
        let path = format!("/api/socket?room={}", server.code());
        server.open(&path, "raft-room-1", &[("host", host), ("origin", origin)]).err()
    };
    assert_eq!(open(&server.address, &format!("http://{}", server.address)), None);
    for origin in ["http://other.test", "null", "http://127.0.0.1:1", "https://class.test:444", "http://class.test"] {
        assert_eq!([open(&server.address, origin), open("class.test", origin)], [Some(403); 2], "{origin}");
    }
    assert_eq!(open("other.test", "http://other.test"), Some(403));
}

/// Only Linux has more than one loopback address.
#[cfg(target_os = "linux")]
#[test]
fn with_listen_it_answers_at_its_own_address() {
    let server = RoomServer::start(&["--listen", "127.0.0.2"]);
    assert!(server.printed.contains("join at http://127.0.0.2:"), "{}", server.printed);
    assert!(server.get("/", &[]).0.contains(" 200 "));
}

#[test]
fn a_ticket_works_once_and_the_printed_one_only_here() {
    let server = RoomServer::start(&["ten_minutes"]);
    let redeem = |ticket: &str, headers: &[(&str, &str)]| {
        let mut client = server.open("/api/socket", &format!("raft-room-1, ticket.{ticket}"), headers).unwrap();
        client.receive().unwrap()["key"] == server.key
    };
    let (printed, elsewhere) = (server.printed_after("#ticket="), [("x-forwarded-for", "127.0.0.2")]);
    assert_eq!([redeem(printed, &elsewhere), redeem(printed, &[]), redeem(printed, &[])], [false, true, false]);
    let link = server.overview().ok(json!({ "do": "link" }));
    let (page, ticket) = link.as_str().unwrap().split_once("#ticket=").unwrap();
    assert_eq!(page, format!("http://{}/room/steer.html", server.address));
    assert_eq!([redeem("", &[]), redeem(ticket, &elsewhere), redeem(ticket, &[])], [false, true, false]);
}

#[test]
fn a_client_that_is_refused_learns_why() {
    let server = RoomServer::start(&["ten_minutes"]);
    let (code, short_key) = (server.code(), format!("key.{}", &server.key[1..]));
    for (code, credential) in [("", ""), ("", "participant.anna"), ("", "key."), (&code, &short_key)] {
        let mut client = server.connect(code, credential);
        assert!(client.bye() == "wrong-key" && client.received.len() == 1, "{credential}");
    }
    assert_eq!(server.connect("AAAA", "").bye(), "no-room");
    assert_eq!(server.open("/api/socket", "raft-room-2", &[]).unwrap().bye(), "version");
    let _anna = server.participant(&code, "anna");
    server.presenter(&code).ok(json!({ "do": "set", "admits": false }));
    assert_eq!(server.connect(&code, "participant.ben").bye(), "closed");
    server.participant(&code, "anna");
}

/// Whether a message has a field or a type named `runs`, other than in the picture's `carried_slots`.
fn has_runs(value: &serde_json::Value) -> bool {
    match value {
        serde_json::Value::Object(fields) => {
            fields.iter().any(|(name, field)| name == "runs" || (name != "carried_slots" && has_runs(field)))
        }
        serde_json::Value::Array(items) => items.iter().any(has_runs),
        other => other == "runs",
    }
}

#[test]
fn guests_cannot_steer_and_get_no_secrets() {
    let server = RoomServer::start(&["ten_minutes"]);
    let code = server.code();
    let (mut presenter, mut guests) =
        (server.presenter(&code), [server.screen(&code), server.participant(&code, "anna")]);
    for _ in 0..100 {
        if presenter.latest["room"]["hasQuestion"] == true {
            break;
        }
        presenter.ok(json!({ "do": "next" }));
    }
    presenter.ok(json!({ "do": "ask" }));
    assert!(presenter.latest["notes"]["question"].is_object());
    let commands = "next back open class return step ask skip set results messages stop runs write apply start remove definition link";
    for guest in &mut guests {
        for name in commands.split(' ') {
            let command = json!({
                "do": name, "room": code, "part": 1, "step": "crash n1", "node": "n1", "writes": true, "client": "c1",
                "request": 1, "key": "x", "value": "1", "files": [], "name": "ten_minutes",
            });
            let error = guest.request(command).unwrap_err();
            assert!(!error.contains("invalid command"), "{name}: {error}");
        }
        assert_eq!(guest.latest["room"], presenter.latest["room"]);
        let heard = json!(guest.received).to_string();
        for secret in [&server.key, "\"notes\"", "\"overview\"", "\"graded\"", "\"counts\""] {
            assert!(!heard.contains(secret), "{secret}");
        }
        // The entries that a message carries are also called `runs`, but they are part of the picture.
        assert!(guest.received.iter().all(|message| !has_runs(message)), "saved runs");
    }
    let poll = &presenter.latest["room"]["poll"];
    let answer = json!({ "do": "answer", "poll": poll["id"], "choices": [poll["choices"][0]] });
    assert_eq!(guests.map(|mut guest| guest.request(answer.clone()).is_ok()), [false, true]);
}

#[test]
fn nonsense_gets_an_error_and_a_flood_ends_only_its_own_connection() {
    let server = RoomServer::start(&["ten_minutes"]);
    let code = server.code();
    let (mut presenter, mut anna) = (server.presenter(&code), server.participant(&code, "anna"));
    for text in ["", "{", "[]", "7", r#"{"do":"dance"}"#, r#"{"do":"answer"}"#, &"[".repeat(4000)] {
        anna.socket.send(Message::text(text)).unwrap();
        assert!(anna.receive().unwrap()["error"].as_str().unwrap().contains("invalid command"), "{text}");
    }
    let padded = |bytes: usize| json!({ "do": "ping", "padding": "x".repeat(bytes) });
    let mut large = server.participant(&code, "large");
    large.send(padded(4096));
    assert_eq!(large.bye(), "flood");
    presenter.ok(padded(4 << 20));
    for message in [Message::text(r#"{"do":"ping"}"#), Message::Pong(Default::default())] {
        let mut flood = server.participant(&code, "flood");
        (0..2000).for_each(|_| drop(flood.socket.write(message.clone())));
        drop(flood.socket.flush());
        presenter.ok(json!({ "do": "next" }));
        assert_eq!(flood.bye(), "flood");
    }
    anna.wait_for("room", |room| *room == presenter.latest["room"]);

    let (mut stream, mut status) = (server.stream(), [0; 12]);
    drop(stream.write_all(format!("GET / HTTP/1.1\r\nCookie: {}", "x".repeat(100_000)).as_bytes()));
    assert!(stream.read_exact(&mut status).is_err() || status == *b"HTTP/1.1 431");
}

#[test]
fn the_presenter_gets_into_a_full_room_server() {
    let mut server = RoomServer::prepare();
    server.prelude = "ulimit -n 168".to_string();
    server.launch(&["ten_minutes"]);
    eventually("the warning", || server.warnings().find("allows only 30 participants"));
    let code = server.code();
    let mut guests: Vec<Client> = (0..30).map(|_| server.screen(&code)).collect();
    assert_eq!(server.connect(&code, "participant.late").bye(), "full");
    let _idle: Vec<_> = (0..200).map(|_| server.stream()).collect();
    assert!(server.get("/", &[]).0.contains(" 200 "));
    server.presenter(&code).ok(json!({ "do": "next" }));
    guests.pop().unwrap().wait_for("room", |room| room["part"] == 0);
    eventually("a free place", || {
        server.connect(&code, "participant.late").receive().filter(|first| first["type"] == "hello")
    });
}

#[test]
fn screens_cannot_take_the_places_of_participants() {
    let server = RoomServer::start(&["ten_minutes"]);
    let code = server.code();
    let _screens: Vec<Client> = (0..100).map(|_| server.screen(&code)).collect();
    assert_eq!(server.connect(&code, "").bye(), "full");
    server.participant(&code, "anna");
    server.presenter(&code);
}

#[test]
fn a_thousand_participants_fit_whatever_the_soft_limit_of_open_files_is() {
    assert!(rlimit::increase_nofile_limit(4096).unwrap() >= 2048, "this test needs more open files");
    let mut server = RoomServer::prepare();
    server.prelude = "ulimit -S -n 256".to_string();
    server.launch(&["ten_minutes"]);
    let code = server.code();
    let mut phones: Vec<Client> =
        (0..1000).map(|number| server.connect(&code, &format!("participant.{number}"))).collect();
    let mut presenter = server.presenter(&code);
    presenter.wait_for("tally", |tally| tally["joined"] == 1000);
    presenter.ok(json!({ "do": "next" }));
    phones.iter_mut().for_each(|phone| drop(phone.wait_for("room", |room| room["part"] == 0)));
}
