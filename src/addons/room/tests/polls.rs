//! The lecturer's own questions, and peer instruction.

use super::lectures::{ASKS, answer};
use super::*;
use crate::addons::room::wire::File;

const QUESTIONS: &str = "
[[part.question]]
text = 'At the end?'
choices = ['Yes', 'No']
right = 'A'
[[part.question]]
scene = 1
text = 'Größe?'
choices = ['1/2', 'Three', 'All']
right = 'B'
why = 'A majority.'
[[part.question]]
scene = 1
text = 'Which?'
choices = ['n1', 'n2', 'n3']
right = ['A', 'C']
";

fn program(questions: &str) -> Program {
    let text = format!("[[part]]\ntitle = '3.10'\ntext = {}\n{questions}", json!(ASKS));
    let (definitions, applied) =
        Definitions::default().apply(&[File { name: "talk.toml".into(), text }]).expect("valid");
    assert_eq!(applied.warnings, [""; 0]);
    definitions.program("talk", None).expect("it was applied")
}

/// The participants a, b and c are at the first scene.
fn room() -> Room {
    let mut room = Room::new("KQ7M", "", program(QUESTIONS)).expect("a room");
    ["a", "b", "c"].into_iter().for_each(|token| room.join(token).expect("the room admits"));
    press(&mut room, "next");
    room
}

fn vote(room: &mut Room, choices: &[&str]) {
    for (token, choice) in ["a", "b", "c"].into_iter().zip(choices) {
        answer(room, token, &[choice]).expect("an answer");
    }
}

fn restarted(stored: Value) -> Room {
    Room::restore(&serde_json::from_value(stored).expect("a room")).expect("it replays")
}

#[test]
fn each_question_comes_once_after_its_scene_and_those_of_the_lecturer_first() {
    let mut room = room();
    let mut asked = Vec::new();
    while room.public()["place"] == "part" {
        let asks = room.public()["hasQuestion"] == true && room.public().get("poll").is_none();
        press(&mut room, if asks { "ask" } else { "next" });
        asked.extend(asks.then(|| json!([room.public()["number"], room.public()["poll"]["text"]])));
        room = restarted(json!(room.saved()));
    }
    let expected =
        json!([[1, "Größe?"], [1, "Which?"], [1, "Who will vote for n1?"], [2, "+Does n2 lead?"], [3, "At the end?"]]);
    assert_eq!(json!(asked), expected);
}

#[test]
fn a_detour_does_not_bring_back_a_question_whose_answer_was_shown() {
    let class = || json!({ "do": "class" });
    let crash = || json!({ "do": "step", "step": "crash n2" });
    for detour in [vec![class()], vec![crash()], vec![crash(), class(), crash()]] {
        // The first press of `next` closes the poll, the second reveals its answer, and the third dismisses it.
        for (presses, expected) in [(0, "Größe?"), (1, "Größe?"), (2, "Which?"), (3, "Which?")] {
            let mut room = room();
            press(&mut room, "ask");
            for _ in 0..presses {
                press(&mut room, "next");
            }
            for command in &detour {
                steer(&mut room, command.clone());
            }
            let mut room = restarted(json!(room.saved()));
            press(&mut room, "return");
            assert_eq!(room.notes()["question"]["text"], expected, "{detour:?} after {presses} presses");
        }
    }
}

#[test]
fn a_changed_run_has_no_question_and_a_changed_question_is_a_new_revision() {
    let mut room = room();
    inject(&mut room, "crash n2");
    assert_eq!(room.public()["hasQuestion"], false);
    let id = |questions: &str| program(questions).source.expect("a source").id;
    assert_eq!(id(QUESTIONS), id(&QUESTIONS.replace("'B'", "\"b\" # So.")));
    assert_ne!(id(QUESTIONS), id(&QUESTIONS.replace("'B'", "'C'")));
}

#[test]
fn the_class_votes_twice_and_then_sees_both_results() {
    let mut room = room();
    let refuses_another_vote = |room: &mut Room| send(room, Sender::Presenter, json!({ "do": "again" })).is_err();
    assert!(refuses_another_vote(&mut room));
    press(&mut room, "ask");
    assert!(answer(&mut room, "a", &["A", "B"]).is_err() && answer(&mut room, "a", &[]).is_err());
    vote(&mut room, &["A", "B", "C"]);
    press(&mut room, "again");
    let open = json!({ "id": 2, "phase": "open", "text": "Größe?", "kind": "one", "vote": 2, "votes": [],
        "choices": ["A", "B", "C"], "labels": ["1/2", "Three", "All"], "coversFigure": false });
    assert_eq!((&room.public()["poll"], room.you("a").get("answer")), (&open, None));
    assert!(send(&mut room, Sender::Participant("c"), json!({ "do": "answer", "poll": 1, "choices": ["C"] })).is_err());
    assert!(refuses_another_vote(&mut room));
    vote(&mut room, &["B", "B"]);

    let mut room = restarted(json!(room.saved()));
    press(&mut room, "next");
    let mut votes =
        json!([{ "counts": [1, 1, 1], "none": 0, "answered": 3 }, { "counts": [0, 2, 0], "none": 0, "answered": 2 }]);
    assert_eq!(room.public()["poll"]["votes"], votes, "the number of right answers would tell the solution");
    press(&mut room, "next");
    votes[0]["right"] = json!(1);
    votes[1]["right"] = json!(2);
    assert_eq!((&room.public()["poll"]["votes"], &scene(&room)["sentence"]), (&votes, &json!("One.")));
    let fetched = press(&mut room, "results");
    assert_eq!(fetched.as_str().expect("a text").lines().nth(1), Some(r#"1,"3.10","Größe?","A) 1/2",false,1,3,1,1"#));
    let csv = send(&mut room, Sender::Presenter, json!({ "do": "results", "spreadsheet": true })).expect("a file");
    let rows: Vec<&str> = csv.as_str().expect("a text").lines().collect();
    assert!(rows[0].starts_with("\u{feff}poll,"));
    assert_eq!(rows[1], r#"1,"'3.10","Größe?","A) 1/2",false,1,3,1,1"#);
    assert_eq!((rows[5], rows.len()), (r#"2,"'3.10","Größe?","B) Three",true,2,2,2,2"#, 7));
}

#[test]
fn back_loses_no_vote_and_pass_shows_no_answer() {
    let mut room = room();
    press(&mut room, "ask");
    vote(&mut room, &["A"]);
    press(&mut room, "again");
    vote(&mut room, &["B"]);
    let phases = ["next", "next", "back", "back"].map(|command| {
        press(&mut room, command);
        room.public()["poll"]["phase"].clone()
    });
    assert_eq!(phases, ["closed", "revealed", "closed", "open"]);
    assert!(send(&mut room, Sender::Presenter, json!({ "do": "back" })).is_err_and(|why| why.contains("press N")));
    assert_eq!([0, 1].map(|vote| room.notes()["votes"][vote]["counts"].clone()), [json!([1, 0, 0]), json!([0, 1, 0])]);
    press(&mut room, "pass");
    assert_eq!((room.public().get("poll"), &scene(&room)["sentence"]), (None, &json!("Two.")));
}

#[test]
fn a_withdrawn_answer_does_not_count() {
    let mut room = room();
    press(&mut room, "ask");
    vote(&mut room, &["A", "B"]);
    send(&mut room, Sender::Participant("a"), json!({ "do": "answer", "poll": 1 })).expect("it is open");
    assert_eq!(room.notes()["votes"], json!([{ "counts": [0, 1, 0], "none": 0, "answered": 1, "right": 1 }]));
}

#[test]
fn the_rows_that_an_earlier_release_has_stored_get_the_new_columns() {
    let mut stored = json!(playing(ASKS).saved());
    stored["polls"] = json!({ "current": null, "count": 1, "results": "1,\"P\",\"Q?\",yes,true,4,5\r\n" });
    let csv = press(&mut restarted(stored), "results");
    assert!(
        csv.as_str().is_some_and(|csv| csv.ends_with("wholly_right\r\n1,\"P\",\"Q?\",yes,true,4,5,1,\r\n")),
        "{csv}"
    );
}
