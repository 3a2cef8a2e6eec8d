//! What the scenes of a room point at.

use super::slides::restarted;
use super::*;
use crate::addons::room::wire::File;

const STORY: &str = r#"num_nodes = 3
script = '''
say "One."
point server n1
note "Slowly."
timeout n1
say "Two."
settle
point entry 1 on n1 n2
ask "Does n2 lead?" now leader n2
say "Three."
point stores n1 n2
'''"#;

fn kinds(room: &Room) -> Vec<Value> {
    let pointers = room.public()["pointers"].take();
    assert_eq!(restarted(room).public()["pointers"], pointers);
    pointers.as_array().into_iter().flatten().map(|timed| timed["pointer"]["kind"].clone()).collect()
}

fn apply(files: &[(&str, &str)]) -> (Definitions, Vec<String>) {
    let files: Vec<File> =
        files.iter().map(|(name, text)| File { name: (*name).into(), text: (*text).into() }).collect();
    let (definitions, applied) = Definitions::default().apply(&files).expect("valid files");
    (definitions, applied.warnings)
}

#[test]
fn screens_get_the_pointers_of_a_scene_but_not_before_its_question_is_answered() {
    let mut room = playing(STORY);
    assert_eq!(room.public()["pointers"], json!([{ "step": 0, "pointer": { "kind": "servers", "nodes": ["n1"] } }]));
    assert_eq!(room.notes()["notes"], json!(["Slowly."]));
    for command in ["next", "ask", "next"] {
        press(&mut room, command);
        assert_eq!(kinds(&room), [""; 0], "after {command}");
        assert!(!scene(&room).to_string().contains("pointer"));
    }
    while room.public()["hidden"]["verdicts"] == true {
        press(&mut room, "next");
    }
    assert_eq!(kinds(&room), ["entries"]);
    assert!(replayed_runs(&mut room)[0].contains("point entry 1 on n1 n2"));

    inject(&mut room, "crash n3");
    assert_eq!(kinds(&room), [""; 0]);
}

#[test]
fn a_scene_that_a_lecture_skips_points_at_nothing() {
    let lecture = "format = 1\n[[part]]\nscenario = 'mine'\nskip = [2]\nnote = { 1 = 'Mine.' }";
    let (definitions, _) = apply(&[("mine", STORY), ("talk", lecture)]);
    let mut room = Room::new("KQ7M", "", definitions.program("talk", None).expect("it is applied")).expect("a room");
    press(&mut room, "next");
    assert_eq!(kinds(&room), ["servers"]);
    press(&mut room, "next");
    assert_eq!(kinds(&room), ["stores"]);
}

#[test]
fn apply_warns_of_a_missing_target() {
    let (_, warnings) = apply(&[("mine", &STORY.replace("entry 1", "entry 2"))]);
    assert!(matches!(&warnings[..], [only] if only.contains("n1 has no entry 2")), "{warnings:?}");
}
