//! The room server as its users meet it: how it starts, what it serves and pushes, and how it ends.

use std::io::Read;
use std::net::TcpListener;

use serde_json::{Value, json};

use crate::common::{Client, RoomServer, eventually};

const STORY: &str = "title = \"Mine\"\nscript = \"\"\"\nsay \"One.\"\nat 1s\nsay \"Two.\"\n\"\"\"\n";

fn step(text: &str) -> Value {
    json!({ "do": "step", "step": text })
}

/// The scene and the room.
fn picture(client: &mut Client) -> [Value; 2] {
    client.sync();
    ["scene", "room"].map(|kind| client.latest[kind].clone())
}

fn steps(client: &mut Client) -> Vec<String> {
    let [_, room] = picture(client);
    room["steps"].as_array().unwrap().iter().map(|step| step["text"].as_str().unwrap().to_string()).collect()
}

#[test]
fn one_command_opens_a_room_which_goes_on_until_it_stops_or_its_file_changes() {
    let mut server = RoomServer::prepare();
    let mut launch = |text: &str, summary: &str| {
        server.kill();
        server.write("My Story.toml", text);
        server.launch(&["My Story.toml"]);
        assert!(server.printed.starts_with(summary), "{}", server.printed);
        server.code()
    };
    let first = launch(STORY, "1 created, 0 updated, 0 unchanged");
    assert_eq!(launch(&format!("# A comment\n{STORY}"), "0 created, 0 updated, 1 unchanged"), first);
    let second = launch(&STORY.replace("Two", "Three"), "0 created, 1 updated, 0 unchanged");
    assert!(second != first && server.printed.contains(&format!("Room {first} still runs an older revision")));
    server.presenter(&second).ok(json!({ "do": "stop" }));
    server.kill();
    server.launch(&["my_story"]);
    assert!(![&first, &second].contains(&&server.code()));
    assert!(server.code().len() == 4 && !server.code().contains(|c| "AEIOUY01L".contains(c)));
    assert!(!server.printed.contains(&server.key) && server.printed.contains("--listen to let others join"));
    assert!(server.address.starts_with("127.0.0.1:"));
}

#[test]
fn what_keeps_it_from_starting_is_one_sentence() {
    let (server, taken) = (RoomServer::prepare(), TcpListener::bind("127.0.0.1:0").unwrap());
    let port = taken.local_addr().unwrap().port().to_string();
    server.write("bad.toml", "script = 'explode n1'");
    for (arguments, expected) in [
        (&["--site", "site", "--port", &port][..], format!("port {port} is already in use").as_str()),
        (&["--site", "nowhere", "--port", "0"], "cannot find index.html in nowhere"),
        (&["--site", "site", "--port", "0", "ten_minuts"], "ten_minutes"),
        (&["--site", "site", "--port", "0", "ten_minutes.toml"], "no such file"),
        (&["--site", "site", "--port", "0", "bad.toml"], "bad.toml"),
        (&["--site", "site", "--port", "0", "--url", "http://class.test/room"], "choose another path"),
        (&["--listen", "ten_minutes"], "put files before --listen"),
        (&["--url", "class.test"], "expected a URL such as"),
    ] {
        let (status, stdout, stderr) = server.run(&[&["master"], arguments].concat());
        assert!(status == 2 && stdout.is_empty() && stderr.contains(expected), "{arguments:?}: {stdout}{stderr}");
    }
}

#[test]
fn files_are_compressed_and_can_be_cached() {
    let (mut server, script) = (RoomServer::prepare(), "let a = 1;\n".repeat(500));
    server.write("site/chunk-2COEA74Q.js", &script);
    server.launch(&[]);
    let (head, gzip) = server.get("/chunk-2COEA74Q.js", &["Accept-Encoding: gzip, br"]);
    assert!(head.contains("immutable") && !head.contains("no-store") && head.contains("text/javascript"), "{head}");
    let mut unpacked = String::new();
    flate2::read::GzDecoder::new(&gzip[..]).read_to_string(&mut unpacked).unwrap();
    assert!(unpacked == script && gzip.len() < 200);

    let (head, page) = server.get("/room/", &[]);
    assert!(page == b"<h1>The room</h1>" && head.contains("cache-control: no-cache"), "{head}");
    let etag = head.lines().find_map(|line| line.strip_prefix("etag: ")).unwrap();
    assert!(server.get("/room/", &[&format!("If-None-Match: {etag}")]).0.contains(" 304 "));
    for path in ["/../state/presenter.key", "/state/presenter.key", "/%2e%2e/state/presenter.key", "/nothing"] {
        assert!(server.get(path, &[]).0.contains(" 404 "), "{path}");
    }
}

#[test]
fn under_a_path_it_works_with_any_kind_of_proxy() {
    let server = RoomServer::start(&["ten_minutes", "--url", "https://Class.test:443/raft"]);
    let code = server.code();
    assert!(server.printed.contains(&format!("join at https://class.test/raft/{code}\n")), "{}", server.printed);
    let location = |path: &str| {
        let (head, _) = server.get(path, &[]);
        head.lines().find_map(|line| line.strip_prefix("location: ")).unwrap_or(&head).to_string()
    };
    assert_eq!(location("/raft"), "./raft/");
    for base in ["", "/raft"] {
        assert_eq!(server.get(&format!("{base}/"), &[]).1, b"<h1>The site</h1>");
        assert_eq!(location(&format!("{base}/kq7m")), "./room/?code=KQ7M");
        assert_eq!(location(&format!("{base}/kq0")), "./room/?code=KQ0");
        assert_eq!(location(&format!("{base}/KQ7M/?lang=de")), "../room/?code=KQ7M&lang=de");
        assert_eq!(location(&format!("{base}/room?code=KQ7M")), "./room/?code=KQ7M");
        for host in ["class.test", &server.address] {
            let path = format!("{base}/api/socket?room={}", code.to_lowercase());
            let mut screen =
                server.open(&path, "raft-room-1", &[("host", host), ("origin", "https://class.test")]).unwrap();
            assert_eq!(screen.wait_for("hello", |_| true)["url"], "https://class.test/raft/");
        }
    }
}

#[test]
fn two_presenters_both_get_through_and_all_screens_agree_also_a_late_one() {
    let server = RoomServer::start(&[]);
    let code = server.start_room(None);
    let (mut screen, mut phone) = (server.screen(&code), server.participant(&code, "anna"));
    let (mut first, mut second) = (server.presenter(&code), server.overview());
    let at = |text: &str| json!({ "do": "step", "step": text, "room": code });
    second.ok(at("crash n3"));
    first.ok(step("restart n3"));
    assert_eq!(steps(&mut screen), ["crash n3", "restart n3"]);
    // A restart is refused unless it comes after its crash.
    std::thread::scope(|scope| {
        for (presenter, node) in [(&mut first, "n1"), (&mut second, "n2")] {
            scope.spawn(move || {
                presenter.send(at(&format!("crash {node}")));
                presenter.ok(at(&format!("restart {node}")));
            });
        }
    });
    let mut all = steps(&mut screen);
    all.sort();
    assert_eq!(all, ["crash n1", "crash n2", "crash n3", "restart n1", "restart n2", "restart n3"]);
    // The consequences of a step play by themselves.
    first.ok(json!({ "do": "stop" }));
    let mut late = server.participant(&code, "anna");
    let expected = picture(&mut first);
    assert!([&mut screen, &mut phone, &mut late].into_iter().all(|client| picture(client) == expected));
    let kinds: Vec<&Value> = late.received.iter().map(|message| &message["type"]).take(6).collect();
    assert_eq!(kinds, ["hello", "program", "runs", "scene", "room", "you"]);
    let runs = first.ok(json!({ "do": "runs" }));
    assert!(phone.request(json!({ "do": "runs" })).is_err(), "that would be a copy for each request");
    assert!([screen, phone, late].iter().all(|client| client.latest["runs"]["runs"] == runs));
}

#[test]
fn a_participant_counts_once_and_hears_only_what_has_changed_for_them() {
    let server = RoomServer::start(&["ten_minutes"]);
    let code = server.code();
    let (mut screen, mut anna) = (server.screen(&code), server.participant(&code, "anna"));
    let heard = anna.received.len();
    let mut tabs: Vec<Client> = (0..5).map(|_| server.participant(&code, "ben")).collect();
    assert_eq!(tabs[0].bye(), "replaced");
    screen.wait_for("tally", |tally| tally["joined"] == 2);
    drop(tabs);
    screen.wait_for("tally", |tally| tally["joined"] == 1);
    assert!(screen.received.iter().all(|message| message["joined"].as_u64() < Some(3)));
    anna.sync();
    assert_eq!(anna.received.len(), heard + 1);
}

#[test]
fn rooms_have_unique_names_and_give_their_definition_its_state() {
    let mut server = RoomServer::start(&[]);
    let (mut presenter, mut other) = (server.overview(), server.overview());
    let mut await_state = |state: &str| other.wait_for("overview", |all| all["definitions"][0]["state"] == state);
    presenter.ok(json!({ "do": "apply", "files": [{ "name": "mine.toml", "text": STORY }] }));
    await_state("pending");
    let codes = [server.start_room(Some("mine")), server.start_room(Some("mine"))];
    presenter.ok(json!({ "do": "next", "room": codes[0] }));
    let rooms = &await_state("running")["rooms"];
    assert_eq!([&rooms[0]["name"], &rooms[1]["name"]], ["mine", "mine-2"]);
    for (command, expected) in [
        (json!({ "do": "start", "name": "mine" }), format!("is taken by room {}", codes[0]).as_str()),
        (json!({ "do": "start", "name": "a\nb" }), "expected one line"),
        (json!({ "do": "start", "definition": "yours" }), "unknown scenario or lecture `yours`"),
        (json!({ "do": "remove", "room": codes[0] }), "stop it first"),
        (json!({ "do": "next" }), "missing `room`"),
        (json!({ "do": "next", "room": "AAAA" }), "there is no room"),
    ] {
        let error = presenter.request(command).unwrap_err();
        assert!(error.contains(expected), "{error}");
    }
    let mut screen = server.screen(&codes[0]);
    codes.iter().for_each(|code| drop(presenter.ok(json!({ "do": "stop", "room": code }))));
    await_state("stopped");
    presenter.ok(json!({ "do": "remove", "room": codes[0] }));
    assert_eq!(screen.bye(), "no-room");
    server.restart();
    let rooms = &server.overview().latest["overview"]["rooms"];
    assert!(rooms[0]["code"] == codes[1] && rooms[1].is_null(), "{rooms}");
}

#[test]
fn the_number_of_rooms_has_a_limit() {
    let server = RoomServer::start(&[]);
    // The socket of the overview would get all rooms after each start.
    let mut presenter = server.presenter(&server.start_room(None));
    presenter.ok(json!({ "do": "apply", "files": [{ "name": "mine.toml", "text": STORY }] }));
    let start = json!({ "do": "start", "definition": "mine" });
    let (count, error) = (1..=100).find_map(|count| Some((count, presenter.request(start.clone()).err()?))).unwrap();
    assert!(count == 100 && error.contains("remove a stopped room"), "{count}: {error}");
}

#[test]
fn a_room_plays_by_itself() {
    let server = RoomServer::start(&[]);
    let code = server.start_room(None);
    let mut presenter = server.presenter(&code);
    presenter.ok(step("crash leader"));
    let scene = presenter.latest["scene"].clone();
    assert!(scene["rest"].is_u64(), "{}", scene["rest"]);
    presenter.wait_for("scene", |next| next["id"] != scene["id"]);
}

#[test]
fn a_failed_save_changes_nothing_and_warns_once() {
    let server = RoomServer::start(&["ten_minutes"]);
    let code = server.code();
    let (mut presenter, mut phone) = (server.presenter(&code), server.participant(&code, "anna"));
    let next = json!({ "do": "next" });
    presenter.ok(next.clone());
    let before = picture(&mut phone);
    std::fs::rename(server.path("state"), server.path("away")).unwrap();
    let errors = [(); 2].map(|()| presenter.request(next.clone()).unwrap_err());
    let printed = eventually("the warning", || Some(server.warnings()).filter(|text| text.ends_with('\n')));
    assert_eq!(printed, format!("raft-playground: warning: {}\n", errors[0]));
    assert!(picture(&mut phone) == before && picture(&mut server.participant(&code, "anna")) == before);
    assert_eq!(server.overview().latest["overview"]["warnings"], json!([errors[0]]));
    let refusal = server.connect(&code, "participant.new").receive().unwrap();
    assert_eq!(refusal["text"], "the server cannot save this right now: try again later");
    std::fs::rename(server.path("away"), server.path("state")).unwrap();
    presenter.ok(next);
    assert_eq!(picture(&mut phone)[1]["number"], 2);
    assert_eq!(server.overview().latest["overview"]["warnings"], json!([]));
}

#[cfg(target_os = "linux")]
#[test]
fn a_warning_that_nobody_reads_stops_neither_the_room_nor_the_end() {
    let mut server = RoomServer::prepare();
    server.prelude = "mkfifo full; exec 2<>full; dd if=/dev/zero of=full bs=4096 oflag=nonblock 2>/dev/null".into();
    server.launch(&["ten_minutes"]);
    let mut presenter = server.presenter(&server.code());
    std::fs::rename(server.path("state"), server.path("away")).unwrap();
    assert!(presenter.request(json!({ "do": "next" })).unwrap_err().contains("cannot save "));
    std::fs::rename(server.path("away"), server.path("state")).unwrap();
    presenter.ok(json!({ "do": "next" }));
    assert_eq!(server.stop("TERM").code(), Some(0));
}

#[test]
fn a_signal_tells_every_client_and_the_room_goes_on_after_a_restart() {
    let mut server = RoomServer::start(&["ten_minutes"]);
    let code = server.code();
    for signal in ["INT", "TERM"] {
        let mut clients =
            [server.presenter(&code), server.screen(&code), server.participant(&code, "a"), server.overview()];
        clients[0].ok(json!({ "do": "next" }));
        let (before, _idle) = (picture(&mut clients[0]), server.stream());
        // No client reads or answers in the meantime.
        assert_eq!(server.stop(signal).code(), Some(0));
        assert!(clients.iter_mut().all(|client| client.bye() == "shutdown"));
        server.launch(&["ten_minutes"]);
        assert!(server.code() == code && server.printed.contains("goes on where it was"));
        let after = picture(&mut server.screen(&code));
        assert!(after[1] == before[1] && after[0]["views"] == before[0]["views"]);
    }
}
