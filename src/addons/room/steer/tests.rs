//! The keys and the drawing of `steer`, without a terminal or a room server. tests/addons/room/steer.rs has both.

use ratatui::Terminal;
use ratatui::backend::TestBackend;
use ratatui::buffer::Buffer;
use ratatui::crossterm::event::KeyCode::{self, Backspace, Down, End, Enter, Esc, Left, PageDown, Right, Tab, Up};
use ratatui::style::{Color, Modifier};
use serde_json::{Value, json};

use super::*;

/// A room whose client c1 has sent so many requests.
fn room(code: &str, requests: u64) -> Value {
    let request = |number| json!({ "number": number, "text": format!("put k{number} v"), "at": 1_000, "duration": 40_000, "answer": "OK" });
    let latest: Vec<Value> = (1..=requests).rev().take(4).map(request).collect();
    json!({
        "code": code, "name": "Monday", "title": "Intro", "state": "running", "joined": 143, "place": "part 2 of 9, scene 3", "now": 1_500_000,
        "definition": { "name": "intro", "revision": 2, "id": "ab".repeat(32) },
        "nodes": [{ "id": "n1", "role": "leader", "epoch": 3, "last": 7, "committed": 6 }],
        "epoch": "term", "failure": "a guarantee is broken",
        "steps": [{ "number": 1, "text": "crash n3" }],
        "clients": [
            { "id": "c1", "requests": requests, "answered": requests, "mean": 32_000, "deviation": 16_500, "latest": latest },
            { "id": "c2", "requests": 0, "answered": 0, "latest": [] },
        ],
        "otherRuns": [],
    })
}

fn overview(rooms: &[Value], warnings: &[&str]) -> News {
    let revisions = [1, 2].map(|number| json!({ "revision": number, "id": format!("id{number}"), "title": "Intro" }));
    let kinds = vec![json!({ "kind": "any", "values": {} }); warnings.len()];
    let overview = json!({
        "rooms": rooms, "warnings": warnings, "warningKinds": kinds,
        "definitions": [{ "name": "intro", "kind": "lecture", "state": "running", "revisions": revisions }],
        "shipped": [{ "name": "split_vote", "kind": "scenario", "title": "A split vote" }],
    });
    News::Overview(serde_json::from_value(overview).expect("an overview"))
}

fn reply(request: Value, outcome: Result<Value, String>) -> News {
    News::Reply(serde_json::from_value(request).expect("a request"), outcome)
}

impl App {
    fn with_room() -> App {
        let mut app = App::default();
        app.hear(overview(&[room("KQ7M", 6)], &[]));
        app
    }

    fn keys(&mut self, keys: &[KeyCode]) -> &mut App {
        keys.iter().for_each(|key| self.press((*key).into()));
        self
    }

    fn types(&mut self, text: &str) -> &mut App {
        self.keys(&text.chars().map(KeyCode::Char).collect::<Vec<_>>())
    }

    fn buffer(&mut self, width: u16, height: u16, has_colors: bool) -> Buffer {
        let mut terminal = Terminal::new(TestBackend::new(width, height)).expect("a terminal");
        let drawn = terminal.draw(|frame| draw::draw(frame, self, &mut ListState::default(), has_colors));
        drawn.expect("a picture").buffer.clone()
    }

    fn screen(&mut self, width: u16, height: u16) -> String {
        let buffer = self.buffer(width, height, true);
        let line = |cells: &[ratatui::buffer::Cell]| cells.iter().map(|cell| cell.symbol()).collect::<String>();
        buffer.content.chunks(width.max(1).into()).map(line).collect::<Vec<_>>().join("\n")
    }

    /// At 80 × 24, and in this order.
    #[track_caller]
    fn shows(&mut self, texts: &[&str]) -> &mut App {
        let screen = self.screen(80, 24);
        texts.iter().fold(&screen[..], |rest, text| {
            rest.split_once(text).unwrap_or_else(|| panic!("no `{text}`:\n{screen}")).1
        });
        self
    }

    fn labels(&self) -> Vec<String> {
        self.tree.rows(&self.overview).into_iter().map(|row| row.path.join(" ")).collect()
    }

    fn sent(&mut self) -> Value {
        self.refresh_history();
        json!(std::mem::take(&mut self.outbox))
    }
}

#[test]
fn arrow_keys_move_expand_and_collapse_and_the_newest_request_is_first_and_bold() {
    let mut app = App::with_room();
    assert_eq!(app.labels(), ["KQ7M", "KQ7M c1", "KQ7M c2", "Definitions", "Definitions intro", "Shipped"]);
    app.keys(&[Down, Right]).shows(&["▾ c1 · 6 requests", "6 put k6 v → OK", "5 put k5", "4 put k4", "3 put k3", "c2"]);
    let buffer = app.buffer(80, 24, true);
    assert_eq!([3, 4, 5, 6].map(|y| buffer[(9, y)].modifier.contains(Modifier::BOLD)), [true, false, false, false]);
    assert_eq!(app.keys(&[Right, Down, Down, Up]).tree.selected, ["KQ7M", "c1", "5"]);
    assert_eq!(app.keys(&[Left, Left, Left, Left]).labels(), ["KQ7M", "Definitions", "Definitions intro", "Shipped"]);
}

#[test]
fn each_kind_of_row_has_its_details() {
    let mut app = App::with_room();
    app.shows(&["Room KQ7M", "Monday", "running, 143 joined, part 2 of 9", "Definition intro, revision 2", "ID abab"]);
    app.shows(&[
        "is broken",
        "term  log",
        "n1   leader           3    7      6",
        "Injected steps",
        "1 crash n3",
        "Inject a step into KQ7M",
        "q quit",
    ]);
    app.keys(&[Down]).shows(&["Client c1 of KQ7M", "6 (6 answered)", "Mean duration       32ms", "deviation  16.5ms"]);
    app.keys(&[End, Up]).shows(&["Applied lecture, running", "Revision 2: Intro", "ID id2", "Revision 1", "ID id1"]);
    app.hear(overview(&[], &["a.json is damaged"]));
    app.keys(&[Up, Up]).shows(&["Warnings (1)", "• a.json is damaged"]);
}

#[test]
fn a_search_shows_the_matches_with_the_rows_above_them() {
    let mut app = App::with_room();
    assert_eq!(app.types("/K4 v").labels(), ["KQ7M", "KQ7M c1", "KQ7M c1 4"]);
    app.types("q").shows(&["Nothing matches", "K4 vq"]).keys(&[Up, Down, Backspace, Enter, Esc]);
    assert_eq!((app.labels().len(), app.tree.selected.join(" ")), (10, "KQ7M c1 4".to_string()));
    assert_eq!(app.types("/a split").labels(), ["Shipped", "Shipped split_vote"]);
}

#[test]
fn the_selection_stays_on_the_same_thing() {
    let mut app = App::with_room();
    app.keys(&[Down, Right, Down]);
    app.hear(overview(&[room("CCCC", 1), room("KQ7M", 8)], &["new"]));
    app.shows(&["Request 6 of c1 in KQ7M", "put k6 v → OK"]);
    app.hear(overview(&[room("KQ7M", 20)], &[]));
    app.shows(&["Request 6 of c1 in KQ7M", "17 put k17", "6 (an earlier request)"]);
    // The room went back in time.
    app.hear(overview(&[room("CCCC", 1), room("KQ7M", 2)], &[]));
    app.shows(&["Client c1 of KQ7M"]);
}

#[test]
fn the_messages_of_a_request_scroll_and_are_refreshed() {
    let mut app = App::with_room();
    let command = json!({ "do": "messages", "room": "KQ7M", "client": "c1", "request": 6 });
    assert_eq!((app.keys(&[Down, Right, Down]).sent(), app.sent()), (json!([command]), json!([])));
    let message =
        |at: u64| json!({ "at": at * 1000, "from": "n1", "to": "n2", "text": format!("<{at}>"), "fate": "on its way" });
    app.hear(reply(command.clone(), Ok((1..=30).map(message).collect())));
    assert_eq!(app.shows(&["1–17/63", "1ms n1 → n2, on its way", "<1>"]).sent(), json!([]));
    app.keys(&[PageDown]).shows(&["18–34/63"]).keys(&[Tab, End]).shows(&["<30>"]).keys(&[Up]).shows(&["46–62/63"]);
    app.hear(overview(&[room("KQ7M", 6), room("CCCC", 1)], &[]));
    assert_eq!(app.sent(), json!([]));
    app.hear(overview(&[room("KQ7M", 7)], &[]));
    assert_eq!(app.shows(&["46–62/63"]).sent(), json!([command]));
    app.keys(&[Tab, Down]).shows(&["Request 5", "Asking the room server"]);
}

#[test]
fn a_step_goes_to_the_room_for_which_it_was_typed_and_a_refused_one_comes_back() {
    let mut app = App::with_room();
    app.types("icrash n9");
    app.hear(overview(&[room("CCCC", 1)], &[]));
    let command = json!({ "do": "step", "room": "KQ7M", "step": "crash n9" });
    assert_eq!(app.keys(&[Enter, Enter]).sent(), json!([command]));
    app.hear(reply(command, Err("there is no n9".to_string())));
    app.shows(&["Inject a step into KQ7M", "│crash n9 ", "crash n9: there is no n9"]);
}

#[test]
fn keys_play_start_and_stop_rooms() {
    let mut app = App::with_room();
    let command = |verb| json!({ "do": verb, "room": "KQ7M" });
    assert_eq!(app.types("nbxnx").shows(&["Stop room KQ7M"]).sent(), json!([command("next"), command("back")]));
    assert_eq!(app.types("y").sent(), json!([command("stop")]));
    app.keys(&[End, Right, Right]).types("n").shows(&["Select a room first"]);
    let start = json!({ "do": "start", "definition": "split_vote" });
    assert_eq!(app.types("s").keys(&[Enter]).sent(), json!([start]));
    app.hear(reply(start, Ok(json!({ "code": "CCCC" }))));
    let mut stopped = room("CCCC", 0);
    stopped["state"] = "stopped".into();
    app.hear(overview(&[room("KQ7M", 6), stopped], &[]));
    assert_eq!(app.types("xy").sent(), json!([{ "do": "remove", "room": "CCCC" }]));
    assert!(app.types("q").has_quit);
}

#[test]
fn a_part_that_has_ended_keeps_its_clients_and_asks_for_their_messages() {
    let with_part = |requests| {
        let mut now = room("KQ7M", requests);
        now["otherRuns"] = json!([{ "name": "part-1", "title": "One write", "clients": [room("", 2)["clients"][0]] }]);
        overview(&[now], &[])
    };
    let mut app = App::default();
    app.hear(with_part(6));
    app.keys(&[Down, Down, Down]).shows(&["Run part-1 of KQ7M", "It had 2 requests", "▸ part-1 · One write"]);
    app.keys(&[Right, Right]).shows(&["Client c1 of KQ7M, part-1", "2 (2 answered)"]);
    let command = json!({ "do": "messages", "room": "KQ7M", "run": "part-1", "client": "c1", "request": 2 });
    assert_eq!(app.keys(&[Right, Right]).shows(&["Request 2 of c1 in KQ7M, part-1"]).sent(), json!([command]));
    app.hear(reply(command, Ok(json!([]))));
    app.hear(with_part(7));
    assert_eq!(app.sent(), json!([]), "the run on screen is no reason to replay another one");
}

#[test]
fn an_applied_definition_is_removed_after_a_question() {
    let mut app = App::with_room();
    app.keys(&[End]).types("x").shows(&["Select a room or an applied definition first"]);
    app.keys(&[Up]).shows(&["x remove"]);
    assert_eq!(app.types("x").shows(&["Remove the definition intro", "Its rooms keep"]).types("n").sent(), json!([]));
    assert_eq!(app.types("xy").sent(), json!([{ "do": "delete", "name": "intro" }]));
}

#[test]
fn without_a_room_server_there_is_a_banner_and_nothing_is_kept_for_later() {
    let mut app = App::with_room();
    app.hear(News::Lost("Disconnected".to_string()));
    app.keys(&[Down]).types("n").shows(&["Disconnected", "Client c1", "next: not sent"]);
    app.hear(overview(&[room("KQ7M", 6)], &[]));
    assert!(!app.screen(80, 24).contains("Disconnected"));
    assert_eq!(app.sent(), json!([]));
}

#[test]
fn every_size_can_be_drawn_and_text_stays_text() {
    let mut app = App::default();
    let mut odd = room("KQ7M", 6);
    let text = "a\x1b[2J\n\u{202e}日本語👩‍👩‍👧 ".repeat(9);
    odd["name"] = json!(text);
    odd["steps"][0]["text"] = json!(text);
    app.hear(overview(&[odd], &[]));
    assert!(app.screen(80, 24).contains("a\\u001b[2J \\u202e日"));
    app.hear(News::Lost(text.clone()));
    for keys in ["", "x", "/", "i", &format!("i{text}")] {
        app.types(keys);
        for (width, height) in [0, 1, 2, 3, 12, 69, 70, 71]
            .into_iter()
            .flat_map(|width| [0, 1, 2, 5, 15, 16].map(|height| (width, height)))
        {
            assert!(!app.screen(width, height).contains(['\x1b', '\u{202e}']));
        }
        app.keys(&[Esc]);
    }
    assert!(app.buffer(80, 24, true).content.iter().any(|cell| cell.fg != Color::Reset));
    assert!(app.buffer(80, 24, false).content.iter().all(|cell| (cell.fg, cell.bg) == (Color::Reset, Color::Reset)));
}

#[test]
fn a_narrow_terminal_shows_one_half_at_a_time() {
    let mut app = App::with_room();
    let halves = |screen: String| ["▾ KQ7M", "Room KQ7M", "q quit"].map(|text| screen.contains(text));
    assert_eq!(halves(app.screen(40, 12)), [true, false, true]);
    assert_eq!(halves(app.keys(&[Tab]).screen(40, 12)), [false, true, true]);
}
