//! The lectures in `tests/released/RELEASE/lectures/` show what their release showed.
//! `www/test/stored-lectures.test.js` asks the same of the page, and explains the files.

use std::fs;
use std::path::{Path, PathBuf};

use serde_json::{Value, json};

use crate::addons::room::definitions::{Definitions, Program};
use crate::addons::room::wire::File;
use crate::scenario::{self, Scenario, ScriptAction};
use crate::story::lecture::{Lecture, LectureQuestion, Slide, Story};

#[derive(Clone, PartialEq, Debug)]
struct ScriptedScene {
    /// How many lines before it are no texts.
    start: usize,
    sentence: String,
    notes: Vec<String>,
}

/// The scenes with their IDs.
fn scenes_of(text: &str) -> Vec<(String, ScriptedScene)> {
    let mut scenes = Vec::new();
    let mut start = 0;
    let mut number = 0;
    for line in Scenario::parse(text).unwrap().script {
        match line.action {
            _ if line.is_point() => {}
            Some(ScriptAction::Say { name, text }) => {
                let inserted = name.filter(|name| name.starts_with(char::is_numeric));
                number += usize::from(inserted.is_none());
                let id = inserted.unwrap_or_else(|| number.to_string());
                scenes.push((id, ScriptedScene { start, sentence: text, notes: Vec::new() }));
            }
            Some(ScriptAction::Note(note)) => scenes.last_mut().unwrap().1.notes.push(note),
            Some(ScriptAction::Ask(_)) => {}
            _ => start += 1,
        }
    }
    scenes
}

/// `split` has the scenes of the release that were split later.
fn expected_scenes(split: &Value, story: &Story, shown: &Value) -> Vec<ScriptedScene> {
    let (name, text) = match story {
        Story::Named(name) => *scenario::shipped().iter().find(|(known, _)| known == name).unwrap(),
        Story::Text(text) => ("", text.as_str()),
        Story::Slide(_) => return Vec::new(),
    };
    let today = scenes_of(text);
    let mut expected = Vec::new();
    for scene in shown.as_array().unwrap() {
        let [id, say, note] = ["scene", "say", "note"].map(|key| scene[key].as_str());
        let mut pieces = split[format!("{name} {}", id.unwrap())].as_array().cloned().unwrap_or(vec![json!(id)]);
        if say.is_some() {
            // The lecturer's sentence tells the whole scene.
            pieces.truncate(1);
        }
        for piece in pieces {
            let (_, ours) = today.iter().find(|(id, _)| piece == *id).expect("a story keeps its scenes").clone();
            let sentence = say.map_or(ours.sentence, String::from);
            expected.push(ScriptedScene { sentence, notes: note.map_or(ours.notes, |note| vec![note.into()]), ..ours });
        }
    }
    expected
}

fn describe_slide(slide: &Slide) -> Value {
    json!({ "lines": slide.lines(), "note": slide.note, "diagram": slide.diagram, "answer": slide.answer })
}

fn describe_question(LectureQuestion { text, kind, choices, scene, .. }: &LectureQuestion) -> Value {
    json!({ "text": text, "kind": kind, "choices": choices, "scene": scene })
}

fn read_json(path: &Path) -> Value {
    serde_json::from_slice(&fs::read(path).unwrap()).unwrap()
}

/// Nothing, if there is no such folder.
fn paths_in(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path())
}

fn program_of(text: &str) -> Program {
    let (definitions, applied) = Definitions::default().apply(&[File { name: "x".into(), text: text.into() }]).unwrap();
    assert_eq!(applied.warnings, [""; 0]);
    definitions.program("x", None).unwrap()
}

#[test]
fn the_lectures_of_each_release_show_what_they_showed() {
    let project = Path::new(env!("CARGO_MANIFEST_DIR"));
    let split = read_json(&project.join("www/test/split-scenes.json"));
    let mut count = 0;
    for release in paths_in(&project.join("tests/released")) {
        let split = &split[release.file_name().unwrap().to_str().unwrap()];
        for path in paths_in(&release.join("lectures")).filter(|path| path.extension().unwrap() == "toml") {
            let text = fs::read_to_string(&path).unwrap();
            let shown = read_json(&path.with_extension("json"));
            let Program { title, subtitle, end, parts, .. } = program_of(&text);
            assert_eq!(json!([title, subtitle, end]), json!([shown["title"], shown["subtitle"], shown["end"]]));
            for (at, part) in Lecture::parse(&text).unwrap().parts.iter().enumerate() {
                let shown = &shown["parts"][at];
                let place = format!("part {} of {}", at + 1, path.display());
                let scenes: Vec<ScriptedScene> =
                    scenes_of(&parts[at].text).into_iter().map(|(_, scene)| scene).collect();
                assert_eq!(scenes, expected_scenes(split, &part.story, &shown["scenes"]), "{place}");
                assert!(shown.get("title").is_none_or(|title| *title == parts[at].title), "{place}");
                let slide = parts[at].slide.as_ref().map(describe_slide).unwrap_or_default();
                assert_eq!(slide.is_null(), shown["slide"].is_null(), "{place}");
                for key in ["lines", "note", "diagram", "answer"] {
                    assert_eq!(slide[key], shown["slide"][key], "{key} of {place}");
                }
                let questions: Vec<Value> = parts[at].questions.iter().map(describe_question).collect();
                assert_eq!(questions, shown["questions"].as_array().cloned().unwrap_or_default(), "{place}");
            }
            count += 1;
        }
    }
    assert!(count > 0);
}

#[test]
fn a_format_line_changes_the_id_only_if_it_changes_the_scenes() {
    let id = |head: &str, skip: &str| {
        program_of(&format!("{head}\n[[part]]\nscenario = 'partition'\nskip = {skip}")).source.unwrap().id
    };
    assert_ne!(id("", "[8]"), id("format = 1", "[8]"));
    assert_eq!(id("", "[8]"), id("format = 1", "['7a', '7b', 8]"));
    assert_eq!(id("", "[7]"), id("format = 1", "[7]"));
    assert_eq!(id("Format = 1", "[8]"), id("format = 1", "[8]"));
}

#[test]
fn an_appended_scene_follows_the_last_one() {
    let story = "script = '''\nsay 0a \"Before.\"\nsay \"One.\"\nsay \"Two.\"\nsay 2a \"After.\"\n'''";
    for (skip, expected) in [(1, ["Two.", "After."]), (2, ["Before.", "One."])] {
        let files = [("story", story.to_string()), ("talk", format!("[[part]]\nscenario = 'story'\nskip = {skip}"))];
        let files = files.map(|(name, text)| File { name: name.into(), text });
        let program = Definitions::default().apply(&files).unwrap().0.program("talk", None).unwrap();
        let shown: Vec<String> =
            scenes_of(&program.parts[0].text).into_iter().map(|(_, scene)| scene.sentence).collect();
        assert_eq!(shown, expected);
    }
}
