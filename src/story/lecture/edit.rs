//! Gives a story the sentences and notes of a lecturer, and takes away the questions that they remove.
//!
//! A scene is a `say` line of the story's script, with an ID such as `3`. When a later release splits a scene, the
//! *inserted* piece gets an ID with a letter, such as `2a`, so that the numbers of the others stay the same.

use super::story_questions::{Unasked, asking_scenes, remove_questions};
use super::{LecturePart, Remark, SceneChanges, Story};
use crate::scenario::{Line, Scenario, ScriptAction};
use crate::story::script_scenes::{ScriptScene, is_inserted, script_scenes};
use crate::types::excerpt;

/// The first half of a split scene gets the letter, but these were released as second halves.
const SECOND_HALVES: [(&str, &str); 1] = [("leader_crash", "7a")];
/// The value of [`LectureQuestion::after`](super::LectureQuestion::after) for a question that follows no scene.
const END_OF_PART: usize = 0;

impl LecturePart {
    /// Whether the lecturer has reworded scenes, so that neither the story's translations nor a link to it fit.
    pub(crate) fn has_own_sentences(&self) -> bool {
        !self.changes.say.is_empty()
    }

    pub(crate) fn has_own_texts(&self) -> bool {
        !self.changes.say.is_empty() || !self.changes.note.is_empty()
    }

    /// Gives the scenario the sentences and notes of this part, and removes those of the scenes that it skips. It also
    /// works out which shown scene each of the lecturer's questions follows.
    ///
    /// Returns warnings about scenes that the scenario lacks. `place` is how they refer to this part, such as `part 2`.
    pub(crate) fn edit(&mut self, scenario: &mut Scenario, place: &str) -> Vec<Remark> {
        let scenes = script_scenes(&scenario.script);
        let changes = self.changes_for(&scenes);
        let mut warnings = self.missing_scenes(&scenes, place);
        warnings.extend(self.missing_questions(&scenario.script, &scenes, place));

        let unasked = Unasked::find(&scenario.script, &scenes, &changes);
        scenario.script = changes.apply(std::mem::take(&mut scenario.script), &scenes);
        remove_questions(&mut scenario.script, &unasked.removed);
        self.spoiled_questions = unasked.spoiled;

        for question in &mut self.questions {
            question.after = changes.shown_number(&question.scene, &scenes).unwrap_or(END_OF_PART);
        }
        warnings.into_iter().map(|why| (self.span.clone(), why)).collect()
    }

    /// Each key of a part that names scenes, with the scene IDs that it names.
    pub(super) fn ids(&self) -> [(&'static str, Vec<&str>); 5] {
        fn keys(texts: &[(String, String)]) -> Vec<&str> {
            texts.iter().map(|(id, _)| id.as_str()).collect()
        }
        let SceneChanges { skip, skip_questions, say, note, .. } = &self.changes;
        let asked = self.questions.iter().map(|question| question.scene.as_str()).filter(|id| !id.is_empty());
        [
            ("skip", skip.iter().map(String::as_str).collect()),
            ("skip_questions", skip_questions.iter().map(String::as_str).collect()),
            ("say", keys(say)),
            ("note", keys(note)),
            ("question", asked.collect()),
        ]
    }

    /// A sentence for each key that names scenes which the story lacks.
    fn missing_scenes(&self, scenes: &[ScriptScene], place: &str) -> Vec<String> {
        let known = match scenes.first().zip(scenes.last()) {
            Some((first, last)) => format!("scenes {} to {}", first.id, last.id),
            None => "no scenes".to_string(),
        };
        let mut warnings = Vec::new();
        for (key, mut ids) in self.ids() {
            ids.retain(|id| {
                let exists = scenes.iter().any(|scene| scene.id == *id);
                // If `say` or `note` is a list, its first item is for scene 0, and parsing has warned of that already.
                let has_warning = self.changes.has_list && *id == "0";
                !exists && !has_warning
            });
            if !ids.is_empty() {
                let typed = excerpt(&ids.join(", ")).into_owned();
                warnings.push(format!("Scene {typed} in `{key}` of {place} is ignored: the story has {known}."));
            }
        }
        warnings
    }

    /// A sentence for each scene of `skip_questions` that exists, but has no question.
    fn missing_questions(&self, script: &[Line], scenes: &[ScriptScene], place: &str) -> Vec<String> {
        let asking = asking_scenes(script, scenes);
        let named = scenes.iter().map(|scene| &scene.id).filter(|id| self.changes.skip_questions.contains(id));
        let silent = named.filter(|id| !asking.contains(&id.as_str()));
        silent
            .map(|id| format!("Scene {id} in `skip_questions` of {place} is ignored: that scene has no question."))
            .collect()
    }

    /// The changes of this part, in terms of the scenes that the story has today.
    ///
    /// In an older lecture a number means a whole scene, which may have been split since. So each piece gets the
    /// changes of the scene that it was split from. Only a built-in story can have been split, not one inside the
    /// lecture.
    pub(crate) fn changes_for(&self, scenes: &[ScriptScene]) -> SceneChanges {
        let mut changes = self.changes.clone();
        if self.predates_inserted_scenes
            && let Story::Named(story) = &self.story
        {
            for (number, pieces) in (1_usize..).zip(pieces_of_origins(story, scenes)) {
                changes.spread(&number.to_string(), &pieces);
            }
        }
        changes
    }
}

/// For each numbered scene, the IDs of the pieces into which it has been split, in their order. An inserted scene was
/// split from the next numbered one, or else from the last: `1, 1a, 2` gives `[1]` and `[1a, 2]`.
fn pieces_of_origins(story: &str, scenes: &[ScriptScene]) -> Vec<Vec<String>> {
    let numbered_count = scenes.iter().filter(|scene| !is_inserted(&scene.id)).count();
    let mut pieces = vec![Vec::new(); numbered_count];
    let mut last_number = 0;
    for ScriptScene { id, .. } in scenes {
        if !is_inserted(id) {
            last_number += 1;
        }
        let belongs_to_next = is_inserted(id) && !SECOND_HALVES.contains(&(story, id));
        let origin = if belongs_to_next { numbered_count.min(last_number + 1) } else { last_number };
        // Scenes are numbered from 1.
        if let Some(index) = origin.checked_sub(1) {
            pieces[index].push(id.clone());
        }
    }
    pieces
}

/// The lecturer's text for a scene.
fn text_of<'a>(texts: &'a [(String, String)], id: &str) -> Option<&'a String> {
    texts.iter().rfind(|(scene, _)| scene == id).map(|(_, text)| text)
}

fn one_line(text: &str) -> String {
    text.split_whitespace().collect::<Vec<_>>().join(" ")
}

impl SceneChanges {
    /// The position of a scene among those that are shown, from 1. What happens in a skipped scene belongs to the shown
    /// scene before it, or else to the first. `None` if there is no such scene.
    fn shown_number(&self, id: &str, scenes: &[ScriptScene]) -> Option<usize> {
        let index = scenes.iter().position(|scene| scene.id == id)?;
        let shown = scenes[..=index].iter().filter(|scene| !self.skip.contains(&scene.id)).count();
        Some(shown.max(1))
    }

    /// Extends the note, the skipping and the sentence of the scene `origin` to all `pieces` into which it was split.
    fn spread(&mut self, origin: &str, pieces: &[String]) {
        let inserted = || pieces.iter().filter(|id| *id != origin).cloned();
        if let Some(note) = text_of(&self.note, origin).cloned() {
            self.note.extend(inserted().map(|id| (id, note.clone())));
        }
        if self.skip.iter().any(|id| id == origin) {
            self.skip.extend(inserted());
        } else if let Some(sentence) = text_of(&self.say, origin).cloned() {
            // The lecturer's sentence tells the whole scene, so it begins with the first piece and lasts through the
            // others.
            self.say.retain(|(id, _)| id != origin);
            self.say.push((pieces[0].clone(), sentence));
            self.skip.extend_from_slice(&pieces[1..]);
        }
    }

    /// Returns the script with these changes to its `say`, `note` and `point` lines. `scenes` are those of the script.
    fn apply(&self, script: Vec<Line>, scenes: &[ScriptScene]) -> Vec<Line> {
        let mut edited = Vec::new();
        let mut scenes = scenes.iter().peekable();
        // Whether the story's own notes for the current scene stay.
        let mut keeps_notes = true;
        let mut is_shown = true;
        let at_once = |action| Line { wait: None, action: Some(action) };
        for (index, line) in script.into_iter().enumerate() {
            if let Some(ScriptScene { id, name, sentence, .. }) = scenes.next_if(|scene| scene.line == index) {
                // This `say` line begins a scene.
                is_shown = !self.skip.contains(id);
                let note = text_of(&self.note, id).filter(|note| !note.is_empty());
                keeps_notes = is_shown && note.is_none();
                if is_shown {
                    let text = one_line(text_of(&self.say, id).unwrap_or(sentence));
                    edited.push(at_once(ScriptAction::Say { name: (!name.is_empty()).then(|| name.clone()), text }));
                    edited.extend(note.map(|note| at_once(ScriptAction::Note(one_line(note)))));
                }
            } else if line.is_point() {
                // A skipped scene plays under the sentence before it, which names other things, so only a wait stays.
                if is_shown {
                    edited.push(line);
                } else if line.wait.is_some() {
                    edited.push(Line { action: None, ..line });
                }
            } else {
                let is_note = matches!(line, Line { wait: None, action: Some(ScriptAction::Note(_)) });
                if keeps_notes || !is_note {
                    edited.push(line);
                }
            }
        }
        edited
    }
}
