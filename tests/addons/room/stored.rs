//! Stored states open whole, and their rooms go on: that of each format in `tests/released/state-N/`, and that of each
//! release in `tests/released/RELEASE/master/`.
//!
//! To record a format before its release, run `cargo test --test room write_the_state -- --ignored`.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};
use sha2::{Digest, Sha256};

use crate::common::{Client, RoomServer};

const STORY: &str =
    "# The first revision\ntitle = \"Für drei\"\nnum_nodes = 3\nscript = '''\nsay \"One.\"\ntimeout n1\n'''\n";
const TALK: &str = "title = \"Talk\"\n[[part]]\nscenario = \"mine\"\n[[part]]\nscenario = \"election\"\n\
    [[part]]\nslide = \"The end.\"\n";

fn released() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/released")
}

fn copy_state(from: &Path, to: &Path) {
    fs::create_dir_all(to.join("rooms")).unwrap();
    let rooms =
        fs::read_dir(from.join("rooms")).unwrap().map(|entry| Path::new("rooms").join(entry.unwrap().file_name()));
    for name in rooms.chain(["presenter.key", "definitions.json"].map(PathBuf::from)) {
        fs::copy(from.join(&name), to.join(&name)).unwrap();
    }
}

/// What must last: the IDs of all revisions, and for each room its code, its place and the hashes of its runs.
fn summary(server: &RoomServer) -> Value {
    let overview = server.overview().wait_for("overview", |overview| overview["rooms"].as_array().unwrap().len() == 3);
    let each =
        |list: &Value, part: &dyn Fn(&Value) -> Value| list.as_array().unwrap().iter().map(part).collect::<Value>();
    let room = |summary: &Value| {
        let mut presenter = server.presenter(summary["code"].as_str().unwrap());
        let hash =
            |run: &Value| json!(run["text"].as_str().unwrap().lines().find(|line| line.contains("hash = ")).unwrap());
        let hashes = each(&presenter.ok(json!({ "do": "runs" })), &hash);
        let room = &presenter.latest["room"];
        let place = ["state", "place", "part", "number"].map(|name| &room[name]);
        json!({ "code": room["code"], "definition": summary["definition"], "place": place, "hashes": hashes })
    };
    let rooms = overview["rooms"].as_array().unwrap().iter().map(|each| (each["name"].as_str().unwrap(), room(each)));
    let ids = each(&overview["definitions"], &|one| each(&one["revisions"], &|revision| revision["id"].clone()));
    json!({ "ids": ids, "rooms": rooms.collect::<Value>() })
}

/// Starts a room server on a copy of this state, and checks it against the stored summary, which it also returns.
fn open_copy(folder: &Path) -> (RoomServer, Value) {
    let mut server = RoomServer::prepare();
    copy_state(folder, &server.path("state"));
    server.launch(&[]);
    assert_eq!(server.warnings(), "");
    assert_eq!(server.key, fs::read_to_string(folder.join("presenter.key")).unwrap().trim());
    let expected: Value = serde_json::from_slice(&fs::read(folder.join("summary.json")).unwrap()).unwrap();
    assert_eq!(summary(&server), expected);
    (server, expected)
}

fn next(presenter: &mut Client) -> Value {
    presenter.ok(json!({ "do": "next" }));
    presenter.latest["room"].clone()
}

#[test]
fn the_state_of_each_format_opens_whole_and_its_rooms_go_on() {
    let folders = (1..).map(|format| released().join(format!("state-{format}")));
    let folders: Vec<PathBuf> = folders.take_while(|folder| folder.exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        let (server, expected) = open_copy(&folder);
        assert_eq!(server.overview().ok(json!({ "do": "definition", "name": "mine", "revision": 1 })), STORY);
        let code = |name: &str| expected["rooms"][name]["code"].as_str().unwrap();

        let mut presenter = server.presenter(code("lecture"));
        let first_choice = &presenter.latest["room"]["poll"]["choices"][0];
        assert_eq!(server.participant(code("lecture"), "anna").latest["you"]["answer"][0], *first_choice);
        assert_eq!(next(&mut presenter)["poll"]["votes"][0]["counts"][0], 2);
        assert_eq!(next(&mut presenter)["poll"]["phase"], "revealed");
        assert!(next(&mut presenter)["number"].as_u64() > expected["rooms"]["lecture"]["place"][3].as_u64());

        let [anna, ben] = ["anna", "ben"].map(|token| server.participant(code("class"), token));
        assert_eq!(anna.latest["you"]["write"]["isOk"], true);
        assert_eq!(
            (&ben.latest["you"]["write"]["key"], &ben.latest["you"]["write"]["place"]),
            (&json!("ben"), &json!(1))
        );
        assert_eq!(ben.latest["you"]["team"]["yes"], true);
        assert_eq!(next(&mut server.presenter(code("class")))["round"]["phase"], "resolved");

        assert_eq!(server.participant(code("ended"), "anna").latest["runs"]["runs"][0]["title"], "Für drei");
        server.start_room(Some("talk"));
    }
}

/// `tests/released/README.md` describes the rooms.
#[test]
fn the_state_of_each_release_opens_whole_and_its_rooms_go_on() {
    let folders = fs::read_dir(released()).unwrap().map(|release| release.unwrap().path().join("master"));
    let folders: Vec<PathBuf> = folders.filter(|folder| folder.exists()).collect();
    assert!(!folders.is_empty());
    for folder in folders {
        let (server, expected) = open_copy(&folder);
        let code = |name: &str| expected["rooms"][name]["code"].as_str().unwrap();
        let results = fs::read_to_string(folder.join("results.csv")).unwrap();
        finish_second_vote(&server, code("lecture"), &results);
        show_slides(&server, code("lecture"), &folder);
        continue_class(&server, code("class"));
        assert_eq!(server.participant(code("ended"), "anna").latest["runs"]["runs"][0]["title"], "Für drei");
        server.start_room(Some("talk"));
    }
}

#[test]
fn a_stored_story_in_format_8_keeps_its_pointer() {
    let (server, _) = open_copy(&released().join("dd9743db/master"));
    let room = next(&mut server.presenter(&server.start_room(Some("mine"))));
    assert_eq!(room["pointers"][0]["pointer"], json!({ "kind": "servers", "nodes": ["n1", "n3"] }));
}

#[test]
fn applying_the_files_of_each_stored_state_again_changes_nothing() {
    let releases = fs::read_dir(released()).unwrap().map(|release| release.unwrap().path());
    let folders = releases.flat_map(|release| [release.join("master"), release]);
    let folders: Vec<PathBuf> = folders.filter(|folder| folder.join("definitions.json").exists()).collect();
    assert!(folders.len() >= 2);
    for folder in folders {
        let (mut server, expected) = open_copy(&folder);
        for name in ["mine", "talk"] {
            let text = server.overview().ok(json!({ "do": "definition", "name": name }));
            server.write(&format!("{name}.toml"), text.as_str().unwrap());
        }
        let (_, printed, warnings) = server.run(&["apply", "mine.toml", "talk.toml", "--state", "state"]);
        assert_eq!(printed + &warnings, "0 created, 0 updated, 2 unchanged\n");
        assert_eq!(summary(&server), expected);

        // In `state-1`, the user has edited a file since the room began.
        let lecture = &expected["rooms"]["lecture"];
        let latest_id = expected["ids"][1].as_array().unwrap().last().unwrap();
        if lecture["definition"]["id"] == *latest_id {
            server.kill();
            server.launch(&["mine.toml", "talk.toml"]);
            assert_eq!(lecture["code"], server.code());
            assert_eq!(summary(&server), expected);
        }
        let definitions = fs::read(server.path("state/definitions.json")).unwrap();
        assert_eq!(definitions, fs::read(folder.join("definitions.json")).unwrap());
    }
}

/// `tests/released/94e6b0bd/master-without-format/README.md` describes the files, whose script fails in format 7.
#[test]
fn a_file_without_a_format_line_keeps_the_rules_under_which_it_was_stored() {
    let mut server = RoomServer::prepare();
    copy_state(&released().join("94e6b0bd/master-without-format"), &server.path("state"));
    server.launch(&[]);
    for name in ["given", "talk"] {
        let text = server.overview().ok(json!({ "do": "definition", "name": name }));
        server.write(&format!("{name}.toml"), text.as_str().unwrap());
    }
    let (_, printed, warnings) = server.run(&["apply", "given.toml", "talk.toml", "--state", "state"]);
    assert_eq!(printed, "0 created, 0 updated, 2 unchanged\n");
    assert!(!warnings.contains("fails when played"), "{warnings}");

    let overview = server.overview().wait_for("overview", |overview| overview["rooms"][0].is_object());
    let running_room = overview["rooms"][0]["code"].as_str().unwrap().to_string();
    let rooms = [(running_room, 6), (server.start_room(Some("given")), 3), (server.start_room(Some("talk")), 6)];
    for (code, scene_count) in rooms {
        let mut presenter = server.presenter(&code);
        for _ in 0..scene_count {
            let room = next(&mut presenter);
            assert_eq!((&room["place"], room.get("failure")), (&json!("part"), None), "{room}");
        }
        assert_eq!(next(&mut presenter)["place"], "end");
    }
}

/// Begins the captions that [`backdate`] changes.
const EARLIER_CAPTION: &str = "Earlier: ";

/// Rewrites a file of the state as a release would have stored it that had an older default format, other captions in
/// the shipped stories, and therefore other IDs. A release reaches its successor only through these files.
fn backdate(path: &Path) {
    let mut file: Value = serde_json::from_slice(&fs::read(path).unwrap()).unwrap();
    backdate_programs(&mut file["state"]);
    let checksum = Sha256::digest(format!("{} {}", file["format"], file["state"]));
    file["sha256"] = checksum.iter().map(|byte| format!("{byte:02x}")).collect::<String>().into();
    fs::write(path, file.to_string()).unwrap();
}

fn backdate_programs(value: &mut Value) {
    if let Value::Array(items) = value {
        items.iter_mut().for_each(backdate_programs);
    }
    let Value::Object(fields) = value else { return };
    if let Some(format) = fields.get_mut("default_format") {
        *format = 5.into();
    }
    if let Some(Value::String(id)) = fields.get_mut("id") {
        let is_revision_id = id.len() == 64;
        if is_revision_id {
            *id = id.chars().rev().collect();
        }
    }
    for part in fields.get_mut("parts").and_then(Value::as_array_mut).into_iter().flatten() {
        // A slide has no scenario.
        let Some((_format, rest)) = part["text"].as_str().unwrap().split_once('\n') else { continue };
        let mut text = format!("format = 5\n{rest}");
        if part["story"].is_string() {
            text = text.replacen("\nsay \"", &format!("\nsay \"{EARLIER_CAPTION}"), 1);
        }
        part["text"] = text.into();
    }
    fields.values_mut().for_each(backdate_programs);
}

#[test]
fn a_room_outlasts_an_upgrade_that_changes_our_captions_and_the_default_format() {
    for arguments in [&["mine.toml", "talk.toml"][..], &["election"], &["ten_minutes"]] {
        let mut server = RoomServer::prepare();
        server.write("mine.toml", STORY);
        server.write("talk.toml", TALK);
        server.launch(arguments);
        let code = server.code();
        let mut presenter = server.presenter(&code);
        while next(&mut presenter)["hasQuestion"] != true {}
        presenter.ok(json!({ "do": "ask" }));
        let before = presenter.latest["room"].clone();
        let answer = json!([before["poll"]["choices"][0]]);
        server
            .participant(&code, "anna")
            .ok(json!({ "do": "answer", "poll": before["poll"]["id"], "choices": answer }));
        server.kill();
        let room_file = format!("state/rooms/{code}.json");
        let stored = [server.path(&room_file), server.path("state/definitions.json")];
        stored.iter().filter(|path| path.exists()).for_each(|path| backdate(path));

        server.launch(arguments);
        assert_eq!(server.warnings(), "");
        assert_eq!(server.code(), code, "{}", server.printed);
        assert_eq!(server.printed.contains("0 updated, 2 unchanged"), arguments.len() == 2, "{}", server.printed);
        let after = server.presenter(&code).latest["room"].clone();
        for key in ["part", "number", "poll"] {
            assert_eq!(after[key], before[key], "{key} of {arguments:?}");
        }
        assert_eq!(server.participant(&code, "anna").latest["you"]["answer"], answer);
        assert!(fs::read_to_string(server.path(&room_file)).unwrap().contains(EARLIER_CAPTION));

        // The next room has the captions of this release.
        server.presenter(&code).ok(json!({ "do": "stop" }));
        server.kill();
        server.launch(arguments);
        assert_ne!(server.code(), code);
        let new_room = fs::read_to_string(server.path(&format!("state/rooms/{}.json", server.code()))).unwrap();
        assert!(!new_room.contains(EARLIER_CAPTION));
    }
}

/// The class has discussed the lecturer's second question, and only Cleo has yet to vote again.
fn finish_second_vote(server: &RoomServer, code: &str, stored_results: &str) {
    let mut presenter = server.presenter(code);
    let poll = presenter.latest["room"]["poll"].clone();
    assert_eq!(poll["text"], "Which sets are majorities of five?");
    assert_eq!(poll["labels"], json!(["n1 n2 n3", "n4 n5", "n2 n3 n4 n5"]));
    assert_eq!(poll["vote"], 2);

    // The stored file is the one for spreadsheets. Later releases may append columns.
    let results = presenter.ok(json!({ "do": "results", "spreadsheet": true }));
    let rows: Vec<&str> = results.as_str().unwrap().lines().collect();
    assert_eq!(rows.len(), stored_results.lines().count());
    for (row, stored) in rows.iter().zip(stored_results.lines()) {
        assert!(row.starts_with(stored), "expected {stored}, not {row}");
    }

    assert_eq!(server.participant(code, "ben").latest["you"]["answer"], json!(["A", "C"]));
    server.participant(code, "cleo").ok(json!({ "do": "answer", "poll": poll["id"], "choices": ["C"] }));
    assert_eq!(next(&mut presenter)["poll"]["phase"], "closed");
    let revealed = next(&mut presenter);
    let votes = &revealed["poll"]["votes"];
    assert_eq!([&votes[0]["counts"], &votes[1]["counts"]], [&json!([2, 1, 1]), &json!([2, 0, 3])]);
    assert_eq!([&votes[0]["right"], &votes[1]["right"]], [1, 2]);
    assert_eq!(revealed["poll"]["graded"]["choices"][1]["reason"], "Two are too few.");
    assert_eq!(next(&mut presenter)["number"], 3);
}

/// `slides.json` has what the release showed for each slide of the lecture. Releases before 0.1.4 had no slides.
fn show_slides(server: &RoomServer, code: &str, folder: &Path) {
    let Ok(stored) = fs::read(folder.join("slides.json")) else { return };
    let slides: Vec<Value> = serde_json::from_slice(&stored).unwrap();
    let mut presenter = server.presenter(code);
    for slide in slides {
        presenter.ok(json!({ "do": "open", "part": slide["part"] }));
        assert_eq!(presenter.latest["room"]["slide"], slide["lines"]);
        assert_eq!(presenter.latest["room"]["diagram"], slide["diagram"]);
        assert_eq!(presenter.latest["notes"]["notes"], slide["notes"]);
        if presenter.latest["room"]["hasQuestion"] == true {
            presenter.ok(json!({ "do": "ask" }));
        }
        assert_eq!(presenter.latest["room"]["poll"]["text"], slide["question"]);
    }
}

/// The teams are deciding on a vote, and Anna's second write waits for them.
fn continue_class(server: &RoomServer, code: &str) {
    let mut presenter = server.presenter(code);
    assert_eq!(presenter.latest["room"]["freeText"], false);
    assert!(presenter.latest["scene"]["narration"]["saying"]["kind"].is_string());

    let mut ben = server.participant(code, "ben");
    assert_eq!(ben.latest["you"]["team"]["yes"], true);
    // Ben has not written yet, so he goes first.
    let program = &presenter.latest["program"];
    ben.ok(json!({ "do": "write", "key": program["keys"][0], "value": program["values"][0] }));
    assert_eq!(ben.latest["you"]["write"]["place"], 1);
    assert_eq!(server.participant(code, "anna").latest["you"]["write"]["place"], 2);
    assert_eq!(next(&mut presenter)["round"]["phase"], "resolved");
}

#[test]
#[ignore = "for a new format: cargo test --test room write_the_state -- --ignored"]
fn write_the_state_of_this_format() {
    let mut server = RoomServer::start(&[]);
    let mut overview = server.overview();
    let mut apply = |story: &str| {
        overview.ok(
            json!({ "do": "apply", "files": [{ "name": "mine", "text": story }, { "name": "talk", "text": TALK }] }),
        );
    };
    let start = |name: &str, definition: Option<&str>| {
        let started = server.overview().ok(json!({ "do": "start", "name": name, "definition": definition }));
        let code = started["code"].as_str().unwrap();
        (server.presenter(code), ["anna", "ben"].map(|token| server.participant(code, token)))
    };
    apply(STORY);
    let (mut presenter, participants) = start("lecture", Some("talk"));
    apply(&STORY.replace("first", "second").replace("One.", "Eins."));
    while next(&mut presenter)["hasQuestion"] != true {}
    presenter.ok(json!({ "do": "ask" }));
    let poll = &presenter.latest["room"]["poll"];
    for mut participant in participants {
        participant.ok(json!({ "do": "answer", "poll": poll["id"], "choices": [poll["choices"][0]] }));
    }

    let (mut presenter, _) = start("ended", Some("mine"));
    next(&mut presenter);
    presenter.ok(json!({ "do": "stop" }));

    let (mut presenter, [mut anna, mut ben]) = start("class", None);
    presenter.ok(json!({ "do": "set", "writes": true, "freeText": true }));
    anna.ok(json!({ "do": "write", "key": "anna", "value": "1" }));
    anna.wait_for("you", |you| you["write"]["isOk"] == true);
    presenter.ok(json!({ "do": "set", "teams": true }));
    presenter.ok(json!({ "do": "step", "step": "timeout n4" }));
    let round = presenter.wait_for("room", |room| room["round"]["phase"] == "open")["round"]["id"].clone();
    ben.ok(json!({ "do": "decide", "round": round, "yes": true }));
    ben.ok(json!({ "do": "write", "key": "ben", "value": "2" }));

    let summary = summary(&server);
    server.kill();
    let definitions: Value = serde_json::from_slice(&fs::read(server.path("state/definitions.json")).unwrap()).unwrap();
    let folder = released().join(format!("state-{}", definitions["format"]));
    fs::create_dir(&folder).expect("a format gets its folder only once");
    copy_state(&server.path("state"), &folder);
    fs::write(folder.join("summary.json"), format!("{summary:#}\n")).unwrap();
}
