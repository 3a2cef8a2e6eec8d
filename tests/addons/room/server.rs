//! The master as its users meet it: how it starts, what it serves and pushes, and how it ends.

use std::io::Read;
use std::net::TcpListener;

use serde_json::{Value, json};

use crate::common::{Client, Master, eventually};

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
    let mut master = Master::prepare();
    let mut launch = |text: &str, summary: &str| {
        master.kill();
        master.write("My Story.toml", text);
        master.launch(&["My Story.toml"]);
        assert!(master.printed.starts_with(summary), "{}", master.printed);
        master.code()
    };
    let first = launch(STORY, "1 created, 0 updated, 0 unchanged");
    assert_eq!(launch(&format!("# A comment\n{STORY}"), "0 created, 0 updated, 1 unchanged"), first);
    let second = launch(&STORY.replace("Two", "Three"), "0 created, 1 updated, 0 unchanged");
    assert!(second != first && master.printed.contains(&format!("Room {first} still runs an older revision")));
    master.presenter(&second).ok(json!({ "do": "stop" }));
    master.kill();
    master.launch(&["my_story"]);
    assert!(![&first, &second].contains(&&master.code()));
    assert!(master.code().len() == 4 && !master.code().contains(|c| "AEIOUY01L".contains(c)));
    assert!(!master.printed.contains(&master.key) && master.printed.contains("--listen to let others join"));
    assert!(master.address.starts_with("127.0.0.1:"));
}

#[test]
fn what_keeps_it_from_starting_is_one_sentence() {
    let (master, taken) = (Master::prepare(), TcpListener::bind("127.0.0.1:0").unwrap());
    let port = taken.local_addr().unwrap().port().to_string();
    master.write("bad.toml", "script = 'explode n1'");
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
        let (status, stdout, stderr) = master.run(&[&["master"], arguments].concat());
        assert!(status == 2 && stdout.is_empty() && stderr.contains(expected), "{arguments:?}: {stdout}{stderr}");
    }
}

#[test]
fn files_are_compressed_and_can_be_cached() {
    let (mut master, script) = (Master::prepare(), "let a = 1;\n".repeat(500));
    master.write("site/chunk-2COEA74Q.js", &script);
    master.launch(&[]);
    let (head, gzip) = master.get("/chunk-2COEA74Q.js", &["Accept-Encoding: gzip, br"]);
    assert!(head.contains("immutable") && !head.contains("no-store") && head.contains("text/javascript"), "{head}");
    let mut unpacked = String::new();
    flate2::read::GzDecoder::new(&gzip[..]).read_to_string(&mut unpacked).unwrap();
    assert!(unpacked == script && gzip.len() < 200);

    let (head, page) = master.get("/room/", &[]);
    assert!(page == b"<h1>The room</h1>" && head.contains("cache-control: no-cache"), "{head}");
    let etag = head.lines().find_map(|line| line.strip_prefix("etag: ")).unwrap();
    assert!(master.get("/room/", &[&format!("If-None-Match: {etag}")]).0.contains(" 304 "));
    for path in ["/../state/presenter.key", "/state/presenter.key", "/%2e%2e/state/presenter.key", "/nothing"] {
        assert!(master.get(path, &[]).0.contains(" 404 "), "{path}");
    }
}

#[test]
fn under_a_path_it_works_with_any_kind_of_proxy() {
    let master = Master::start(&["ten_minutes", "--url", "https://Class.test:443/raft"]);
    let code = master.code();
    assert!(master.printed.contains(&format!("join at https://class.test/raft/{code}\n")), "{}", master.printed);
    let location = |path: &str| {
        let (head, _) = master.get(path, &[]);
        head.lines().find_map(|line| line.strip_prefix("location: ")).unwrap_or(&head).to_string()
    };
    assert_eq!(location("/raft"), "./raft/");
    for base in ["", "/raft"] {
        assert_eq!(master.get(&format!("{base}/"), &[]).1, b"<h1>The site</h1>");
        assert_eq!(location(&format!("{base}/kq7m")), "./room/?code=KQ7M");
        assert_eq!(location(&format!("{base}/kq0")), "./room/?code=KQ0");
        assert_eq!(location(&format!("{base}/KQ7M/?lang=de")), "../room/?code=KQ7M&lang=de");
        assert_eq!(location(&format!("{base}/room?code=KQ7M")), "./room/?code=KQ7M");
        for host in ["class.test", &master.address] {
            let path = format!("{base}/api/socket?room={}", code.to_lowercase());
            let mut screen =
                master.open(&path, "raft-room-1", &[("host", host), ("origin", "https://class.test")]).unwrap();
            assert_eq!(screen.wait_for("hello", |_| true)["url"], "https://class.test/raft/");
        }
    }
}

#[test]
fn two_presenters_both_get_through_and_all_screens_agree_also_a_late_one() {
    let master = Master::start(&[]);
    let code = master.start_room(None);
    let (mut screen, mut phone) = (master.screen(&code), master.participant(&code, "anna"));
    let (mut first, mut second) = (master.presenter(&code), master.overview());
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
    let mut late = master.participant(&code, "anna");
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
    let master = Master::start(&["ten_minutes"]);
    let code = master.code();
    let (mut screen, mut anna) = (master.screen(&code), master.participant(&code, "anna"));
    let heard = anna.received.len();
    let mut tabs: Vec<Client> = (0..5).map(|_| master.participant(&code, "ben")).collect();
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
    let mut master = Master::start(&[]);
    let (mut presenter, mut other) = (master.overview(), master.overview());
    let mut await_state = |state: &str| other.wait_for("overview", |all| all["definitions"][0]["state"] == state);
    presenter.ok(json!({ "do": "apply", "files": [{ "name": "mine.toml", "text": STORY }] }));
    await_state("pending");
    let codes = [master.start_room(Some("mine")), master.start_room(Some("mine"))];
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
    let mut screen = master.screen(&codes[0]);
    codes.iter().for_each(|code| drop(presenter.ok(json!({ "do": "stop", "room": code }))));
    await_state("stopped");
    presenter.ok(json!({ "do": "remove", "room": codes[0] }));
    assert_eq!(screen.bye(), "no-room");
    master.restart();
    let rooms = &master.overview().latest["overview"]["rooms"];
    assert!(rooms[0]["code"] == codes[1] && rooms[1].is_null(), "{rooms}");
}

#[test]
fn the_number_of_rooms_has_a_limit() {
    let master = Master::start(&[]);
    // The socket of the overview would get all rooms after each start.
    let mut presenter = master.presenter(&master.start_room(None));
    presenter.ok(json!({ "do": "apply", "files": [{ "name": "mine.toml", "text": STORY }] }));
    let start = json!({ "do": "start", "definition": "mine" });
    let (count, error) = (1..=100).find_map(|count| Some((count, presenter.request(start.clone()).err()?))).unwrap();
    assert!(count == 100 && error.contains("remove a stopped room"), "{count}: {error}");
}

#[test]
fn a_room_plays_by_itself() {
    let master = Master::start(&[]);
    let code = master.start_room(None);
    let mut presenter = master.presenter(&code);
    presenter.ok(step("crash leader"));
    let scene = presenter.latest["scene"].clone();
    assert!(scene["rest"].is_u64(), "{}", scene["rest"]);
    presenter.wait_for("scene", |next| next["id"] != scene["id"]);
}

#[test]
fn a_failed_save_changes_nothing_and_warns_once() {
    let master = Master::start(&["ten_minutes"]);
    let code = master.code();
    let (mut presenter, mut phone) = (master.presenter(&code), master.participant(&code, "anna"));
    let next = json!({ "do": "next" });
    presenter.ok(next.clone());
    let before = picture(&mut phone);
    std::fs::rename(master.path("state"), master.path("away")).unwrap();
    let errors = [(); 2].map(|()| presenter.request(next.clone()).unwrap_err());
    let printed = eventually("the warning", || Some(master.warnings()).filter(|text| text.ends_with('\n')));
    assert_eq!(printed, format!("raft-playground: warning: {}\n", errors[0]));
    assert!(picture(&mut phone) == before && picture(&mut master.participant(&code, "anna")) == before);
    assert_eq!(master.overview().latest["overview"]["warnings"], json!([errors[0]]));
    let refusal = master.connect(&code, "participant.new").receive().unwrap();
    assert_eq!(refusal["text"], "the server cannot save this right now: try again later");
    std::fs::rename(master.path("away"), master.path("state")).unwrap();
    presenter.ok(next);
    assert_eq!(picture(&mut phone)[1]["number"], 2);
    assert_eq!(master.overview().latest["overview"]["warnings"], json!([]));
}

#[cfg(target_os = "linux")]
#[test]
fn a_warning_that_nobody_reads_stops_neither_the_room_nor_the_end() {
    let mut master = Master::prepare();
    master.prelude = "mkfifo full; exec 2<>full; dd if=/dev/zero of=full bs=4096 oflag=nonblock 2>/dev/null".into();
    master.launch(&["ten_minutes"]);
    let mut presenter = master.presenter(&master.code());
    std::fs::rename(master.path("state"), master.path("away")).unwrap();
    assert!(presenter.request(json!({ "do": "next" })).unwrap_err().contains("cannot save "));
    std::fs::rename(master.path("away"), master.path("state")).unwrap();
    presenter.ok(json!({ "do": "next" }));
    assert_eq!(master.stop("TERM").code(), Some(0));
}

#[test]
fn a_signal_tells_every_client_and_the_room_goes_on_after_a_restart() {
    let mut master = Master::start(&["ten_minutes"]);
    let code = master.code();
    for signal in ["INT", "TERM"] {
        let mut clients =
            [master.presenter(&code), master.screen(&code), master.participant(&code, "a"), master.overview()];
        clients[0].ok(json!({ "do": "next" }));
        let (before, _idle) = (picture(&mut clients[0]), master.stream());
        // No client reads or answers in the meantime.
        assert_eq!(master.stop(signal).code(), Some(0));
        assert!(clients.iter_mut().all(|client| client.bye() == "shutdown"));
        master.launch(&["ten_minutes"]);
        assert!(master.code() == code && master.printed.contains("goes on where it was"));
        let after = picture(&mut master.screen(&code));
        assert!(after[1] == before[1] && after[0]["views"] == before[0]["views"]);
    }
}
