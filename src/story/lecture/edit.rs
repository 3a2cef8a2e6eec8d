//! Gives a story the sentences and notes of a lecturer, and takes away the questions that they remove.

use super::story_questions::{Unasked, asking_scenes, remove_questions};
use super::{LecturePart, Remark, SceneChanges, Story};
use crate::scenario::{Line, Scenario, ScriptAction};
use crate::story::script_scenes::{ScriptScene, is_inserted, script_scenes};
use crate::types::excerpt;

/// The first half of a split scene gets the letter, but these were released as second halves.
const SECOND_HALVES: [(&str, &str); 1] = [("leader_crash", "7a")];

impl LecturePart {
    /// Whether the lecturer has reworded scenes, so that neither the story's translations nor a link to it fit.
    pub(crate) fn has_own_sentences(&self) -> bool {
        !self.changes.say.is_empty()
    }

    pub(crate) fn has_own_texts(&self) -> bool {
        !self.changes.say.is_empty() || !self.changes.note.is_empty()
    }

    /// Gives the scenario the sentences and notes of this part, and removes those of the scenes that it skips. The
    /// questions get their places. Returns warnings about scenes that the scenario lacks.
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
            // What happens in a skipped scene belongs to the scene before it.
            let shown = |at| scenes.iter().take(at + 1).filter(|scene| !changes.skip.contains(&scene.id)).count();
            question.after =
                scenes.iter().position(|scene| scene.id == question.scene).map_or(0, |at| shown(at).max(1));
        }
        warnings.into_iter().map(|why| (self.span.clone(), why)).collect()
    }

    /// The IDs under each key of the file.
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
                // A list of texts begins with scene 0, about which `read_texts` has warned already.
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

    /// The changes as a lecture that names its format must say them.
    ///
    /// In an older lecture a number means a whole scene, which may have been split since. So each piece is treated like
    /// its origin. A story inside the lecture cannot have grown.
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

/// For each numbered scene, the IDs of its pieces in their order. An inserted scene was split from the next numbered
/// one, or else from the last.
fn pieces_of_origins(story: &str, scenes: &[ScriptScene]) -> Vec<Vec<String>> {
    let count = scenes.iter().filter(|scene| !is_inserted(&scene.id)).count();
    let mut pieces = vec![Vec::new(); count];
    let mut number = 0;
    for ScriptScene { id, .. } in scenes {
        number += usize::from(!is_inserted(id));
        let is_first_half = is_inserted(id) && !SECOND_HALVES.contains(&(story, id));
        let origin = if is_first_half { count.min(number + 1) } else { number };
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
    /// Extends what is said of a scene to all pieces into which it was split.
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
            let Some(ScriptScene { id, name, sentence, .. }) = scenes.next_if(|scene| scene.line == index) else {
                let is_note = matches!(line, Line { wait: None, action: Some(ScriptAction::Note(_)) });
                if line.is_point() {
                    // A skipped scene plays under the sentence before it, which names other things.
                    if is_shown {
                        edited.push(line);
                    } else if line.wait.is_some() {
                        edited.push(Line { action: None, ..line });
                    }
                } else if keeps_notes || !is_note {
                    edited.push(line);
                }
                continue;
            };
            is_shown = !self.skip.contains(id);
            let note = text_of(&self.note, id).filter(|note| !note.is_empty());
            keeps_notes = is_shown && note.is_none();
            if is_shown {
                let text = one_line(text_of(&self.say, id).unwrap_or(sentence));
                edited.push(at_once(ScriptAction::Say { name: (!name.is_empty()).then(|| name.clone()), text }));
                edited.extend(note.map(|note| at_once(ScriptAction::Note(one_line(note)))));
            }
        }
        edited
    }
}
