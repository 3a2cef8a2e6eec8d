//! The scenes that a script starts with `say`, and their IDs.
//!
//! As in a screenplay, a scene keeps its number for ever, because links and lectures name it. One that is inserted
//! later has a name such as `2a`, and does not count.

use serde::Serialize;

use crate::scenario::{Line, ScriptAction};

/// A scene as the script announces it.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ScriptScene {
    /// What links and lectures call it: `3`, or `2a` for one that was inserted later.
    pub(crate) id: String,
    /// Its name in the script; can be empty.
    pub(crate) name: String,
    /// Its sentence.
    pub(crate) sentence: String,
    /// The notes for its presenter.
    pub(crate) notes: Vec<String>,
    /// The index of the line that starts it.
    pub(crate) line: usize,
}

/// What the script points at in a scene.
#[cfg(any(test, target_arch = "wasm32"))]
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ScenePointers {
    /// In the order of their lines.
    pointers: Vec<crate::scenario::TimedPointer>,
    /// The error for the author, if the target of a line does not exist.
    failure: Option<String>,
}

#[cfg(target_arch = "wasm32")]
impl ScenePointers {
    /// For the scene that the run has played since the line with this index.
    pub(crate) fn of(run: &crate::scenario::Run, line: usize) -> ScenePointers {
        let pointers = run.pointers_since(line);
        ScenePointers { pointers: pointers.found, failure: pointers.missing.map(|missing| missing.failure.to_string()) }
    }
}

/// Lines with `at` or `when` do not count, because a run does not rest before them.
pub(crate) fn script_scenes(script: &[Line]) -> Vec<ScriptScene> {
    let mut scenes = Vec::new();
    let mut number = 0_usize;
    for (line, Line { action, .. }) in
        script.iter().enumerate().filter(|(_, line)| line.wait.is_none() && !line.is_point())
    {
        match (action, scenes.last_mut()) {
            (Some(ScriptAction::Say { name, text }), _) => {
                let name = name.clone().unwrap_or_default();
                number += usize::from(!is_inserted(&name));
                let id = if is_inserted(&name) { name.clone() } else { number.to_string() };
                scenes.push(ScriptScene { id, name, sentence: text.clone(), notes: Vec::new(), line });
            }
            (Some(ScriptAction::Note(note)), Some(scene)) => scene.notes.push(note.clone()),
            _ => {}
        }
    }
    scenes
}

/// Whether a text is a number, or the ID of an inserted scene.
pub(super) fn is_scene_id(text: &str) -> bool {
    is_number(text) || is_inserted(text)
}

/// Whether a text is a number and one small letter.
pub(super) fn is_inserted(id: &str) -> bool {
    id.strip_suffix(|c: char| c.is_ascii_lowercase()).is_some_and(is_number)
}

fn is_number(text: &str) -> bool {
    !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_digit())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::scenario::Scenario;

    #[test]
    fn an_inserted_scene_does_not_count_and_a_line_that_waits_starts_none() {
        let script = r#"note "Before any scene."
            say "One."
            say 1a "Inserted."
            note "Kept."
            at 1s say "No scene."
            say named "Two.""#;
        let scenes = script_scenes(&Scenario::parse(&format!("script = '''{script}'''")).expect("a scenario").script);
        let found: Vec<_> = scenes.iter().map(|it| (&*it.id, &*it.name, it.line, it.notes.join(" "))).collect();
        assert_eq!(
            found,
            [("1", "", 1, String::new()), ("1a", "1a", 2, "Kept.".into()), ("2", "named", 5, String::new())]
        );
    }
}
