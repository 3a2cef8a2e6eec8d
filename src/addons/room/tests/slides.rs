//! Slides, the questions that a lecture leaves out, and what the class must not see before an answer.

use super::*;
use crate::addons::room::SavedRoom;
use crate::addons::room::wire::{DefinitionKind, File};

const STORY: &str = r#"title = "Mine"
num_nodes = 3
script = '''
say "One."
crash n3
say "Two."
timeout n1
ask "Who will vote for n1?" vote ? = n1
say "Three."
settle
ask "Does n2 lead?" now leader n2
say "Four."
'''"#;
const QUESTION: &str = "[[part.question]]\ntext = 'Why?'\nchoices = ['So', 'Thus']\nright = 'A'\n";
const SLIDE: &str = "[[part]]\ntitle = 'Terms'\nslide = \"A `term`:\\n- one leader\"\nnote = 'Slowly.'\n";
const MINE: &str = "[[part]]\nscenario = 'mine'\n";

fn program(lecture: &str) -> Program {
    let file = |name: &str, text: &str| File { name: name.into(), text: text.into() };
    let files = [file("mine", STORY), file("talk", lecture)];
    let (definitions, applied) = Definitions::default().apply(&files).expect("two files");
    assert_eq!(applied.warnings, [""; 0]);
    definitions.program("talk", None).expect("it is applied")
}

fn id(lecture: &str) -> String {
    program(lecture).source.expect("a source").id
}

/// A room at the first part of a lecture.
fn presenting(lecture: &str) -> Room {
    let mut room = Room::new("KQ7M", "", program(lecture)).expect("a room");
    press(&mut room, "next");
    room
}

pub(super) fn restarted(room: &Room) -> Room {
    let saved: SavedRoom = serde_json::from_value(json!(room.saved())).expect("a saved room");
    Room::restore(&saved).expect("it opens")
}

/// What is hidden after each of these commands, as in `title verdicts`. A restart must not change that.
fn hidden_after(room: &mut Room, commands: &str) -> Vec<String> {
    let mut seen = Vec::new();
    for command in commands.split(' ') {
        press(room, command);
        let hidden = room.public()["hidden"].take();
        assert_eq!(restarted(room).public()["hidden"], hidden);
        let names: Vec<_> = ["title", "verdicts", "roles"].into_iter().filter(|name| hidden[name] == true).collect();
        seen.push(names.join(" "));
    }
    seen
}

/// The questions that the presenter is offered on the way through a lecture.
fn offered_questions(lecture: &str) -> Vec<String> {
    let mut room = presenting(lecture);
    let mut texts = Vec::new();
    while room.public()["place"] != "end" {
        texts.extend(room.notes()["question"]["text"].as_str().map(String::from));
        press(&mut room, "pass");
    }
    texts
}

#[test]
fn a_slide_is_one_step_in_both_directions_and_has_no_run() {
    let mut room = presenting(&format!("{MINE}{SLIDE}{MINE}"));
    steer(&mut room, json!({ "do": "open", "part": 1 }));
    let lines = json!([{ "text": "A `term`:", "is_bullet": false }, { "text": "one leader", "is_bullet": true }]);
    let mut room = restarted(&room);
    assert_eq!(room.public()["slide"], lines);
    assert_eq!(room.scene_id(), None);
    assert_eq!(room.notes()["notes"], json!(["Slowly."]));
    assert!(!room.public().to_string().contains("Slowly."));
    assert_eq!(room.summary()["place"], "part 2 of 3, a slide");
    assert_eq!(room.summary()["sentence"], "Terms");

    press(&mut room, "class");
    assert_eq!(room.public().get("slide"), None);
    assert_eq!(room.notes()["notes"], json!([]));
    press(&mut room, "return");
    assert_eq!(room.public()["slide"], lines);
    press(&mut room, "back");
    assert_eq!(scene(&room)["sentence"], "Four.");
    press(&mut room, "next");
    press(&mut room, "next");
    assert_eq!(scene(&room)["sentence"], "One.");
    assert_eq!(replayed_runs(&mut room).len(), 3, "two stories and the cluster of the class");
}

#[test]
fn the_class_gets_the_diagram_of_a_slide_and_only_the_presenter_its_answer() {
    let lecture = format!("{SLIDE}diagram = 'roles'\nanswer = 'Never two.'\n");
    let room = restarted(&presenting(&lecture));
    assert_eq!(room.public()["diagram"], "roles");
    assert_eq!(room.notes()["notes"], json!(["Slowly.", "Never two."]));
    assert!(!room.public().to_string().contains("Never two."));
    for (old, new) in [("roles", "rpcs"), ("Never", "Not")] {
        assert_ne!(id(&lecture), id(&lecture.replace(old, new)));
    }
}

#[test]
fn the_question_of_a_slide_has_a_page_of_its_own() {
    let mut room = presenting(&format!("{SLIDE}{QUESTION}"));
    assert_eq!(hidden_after(&mut room, "ask next next"), ["title", "title", ""]);
    assert_eq!(room.public()["poll"]["coversFigure"], true);
    press(&mut room, "next");
    assert_eq!(room.public()["place"], "end");
}

#[test]
fn the_id_of_a_slide_ignores_its_layout_and_nothing_else() {
    assert_eq!(id(SLIDE), id(&format!("format = 2\n{}", SLIDE.replace("\\n", " \\n\\n  "))));
    for (old, new) in [("Terms", "Votes"), ("- one", "one"), ("Slowly.", "Fast.")] {
        assert_ne!(id(SLIDE), id(&SLIDE.replace(old, new)));
    }
}

/// A release without slides has computed these IDs.
#[test]
fn a_lecture_without_slides_keeps_its_id() {
    let id = |lecture: &str| {
        // An ID covers the lecture as it was applied, before it got its file's name as a title.
        let applied = Program { title: String::new(), ..program(lecture) };
        applied.id_in_format_6(DefinitionKind::Lecture)
    };
    assert_eq!(id(MINE), "4e1635b0d44b566af7a71ddb4341e5deafe730a167735eec98e9c364c959ad0e");
    assert_eq!(
        id(&format!("{MINE}skip = [3]\n{QUESTION}")),
        "54da9fa43d570cbe872c27decc729f0d21a014eeb1c14dc8a0943af45f1c1786"
    );
}

#[test]
fn a_question_is_asked_unless_it_is_removed_or_a_scene_that_it_needs_is_skipped() {
    let vote = "Who will vote for n1?";
    let lead = "Does n2 lead?";
    let asked = |keys: &str| offered_questions(&format!("{MINE}{keys}"));
    assert_eq!(asked("skip = [1]"), [vote, lead]);
    assert_eq!(asked("skip_questions = [2]"), [lead]);
    assert_eq!(asked("skip = [2]"), [lead]);
    // The votes are counted at the end of scene 3, which would now contain scene 4.
    assert_eq!(asked("skip = [4]"), [""; 0]);
    assert_eq!(asked("skip = [3]"), [""; 0]);
    assert_eq!(asked("skip = [4]\nskip_questions = [2]"), [""; 0]);
}

#[test]
fn verdicts_are_hidden_from_the_start_of_a_scene_until_its_answer() {
    let mut room = presenting(&format!("{MINE}skip_questions = [3]"));
    let hidden = "title verdicts";
    assert_eq!(
        hidden_after(&mut room, "next ask next next back back back pass"),
        [hidden, hidden, hidden, "", "", hidden, "title", hidden]
    );
    assert_eq!(hidden_after(&mut room, "pass"), [""]);
}

#[test]
fn an_answer_brings_the_verdicts_back_only_if_no_other_question_needs_the_scene() {
    let mut room = presenting(&format!("{MINE}{QUESTION}scene = 3"));
    let hidden = "title verdicts roles";
    // The prediction of scene 2, whose answer is scene 3.
    assert_eq!(hidden_after(&mut room, "next ask next next next")[3..], [hidden; 2]);
    // The lecturer's question.
    assert_eq!(hidden_after(&mut room, "ask next next next"), [hidden; 4]);
    // The story's question, whose answer is then taken back.
    assert_eq!(hidden_after(&mut room, "ask next next back"), [hidden, hidden, "", hidden]);
}
