//! A lecture as the web app needs it: the file for its editor, and the stories for its projector.

use serde::{Serialize, Serializer};

use super::{Lecture, LecturePart, LectureQuestion, SceneChanges, Slide, SlideDiagram, SlideLine, Story};
use super::{advice_for_prose, last_asking_scene, remove_questions};
use crate::scenario::{Scenario, ScenarioError};
use crate::story::script_scenes::script_scenes;

/// The keys of a lecture file.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct LectureFile {
    /// The title.
    title: String,
    /// The line below the title.
    subtitle: String,
    /// The text of the last page.
    end: String,
    /// The stories in their order.
    part: Vec<LectureFilePart>,
}

/// A story or a slide in a lecture file. It knows the scenes by their IDs, such as `3` or `2a`.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct LectureFilePart {
    /// The name of a shipped scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    scenario: Option<String>,
    /// A scenario file, if the part names none.
    #[serde(skip_serializing_if = "Option::is_none")]
    text: Option<String>,
    /// In place of a scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    slide: Option<Slide>,
    /// In place of the title of the scenario.
    #[serde(skip_serializing_if = "Option::is_none")]
    title: Option<String>,
    /// The scenes that are left out.
    #[cfg_attr(test, ts(type = "Array<number | string>"))]
    skip: Vec<WrittenId>,
    /// The scenes whose questions are removed from the story.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<_>", optional))]
    skip_questions: Vec<String>,
    /// Other sentences, by scene.
    #[cfg_attr(test, ts(type = "Record<string, string>"))]
    say: Table,
    /// Notes for the presenter in place of those of the scenario, by scene.
    #[cfg_attr(test, ts(type = "Record<string, string>"))]
    note: Table,
    /// The questions of the lecturer.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[cfg_attr(test, ts(as = "Option<_>", optional))]
    question: Vec<LectureQuestion>,
}

/// The ID of a scene as a file has it: `3` or `"2a"`.
#[derive(PartialEq, Debug, Serialize)]
#[serde(untagged)]
enum WrittenId {
    Number(i32),
    Text(String),
}

/// Pairs that become an object in JavaScript.
struct Table(Vec<(String, String)>);

impl Serialize for Table {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_map(self.0.iter().map(|(key, value)| (key, value)))
    }
}

/// A lecture with its stories.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct PreparedLecture {
    /// The lecture as a file of the present format must say it.
    file: LectureFile,
    /// What to show for each part.
    parts: Vec<PreparedPart>,
    /// Sentences about what the lecture says in vain.
    warnings: Vec<String>,
}

/// A story with the changes of the lecturer, or a slide.
#[derive(Default, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
struct PreparedPart {
    /// The lecturer's title, or else that of the story.
    title: String,
    /// The sentence of its first scene; can be empty.
    sentence: String,
    /// The scenario file.
    text: String,
    /// The name of the shipped story, if the part has its sentences.
    story: Option<String>,
    /// What the story calls the scenes that are shown. In `text`, those after a skipped one have other numbers.
    scene_ids: Vec<String>,
    /// The number of the last scene that has a question beside it, from 1; or else 0.
    last_asking_scene: usize,
    /// The lines of a slide.
    slide: Option<Vec<SlideLine>>,
    /// The presenter's note for a slide; can be empty.
    note: String,
    /// The diagram of a slide.
    diagram: Option<SlideDiagram>,
    /// The answer to what a slide asks.
    answer: Option<String>,
    /// Why the story cannot be read. The other parts can be shown all the same.
    error: Option<String>,
}

impl Lecture {
    /// The lecture with the keys of its file, for the editor.
    pub(crate) fn to_file(&self) -> LectureFile {
        let file_part = |LecturePart { story, title, changes, questions, .. }: LecturePart| {
            let SceneChanges { skip, skip_questions, say, note, .. } = changes;
            let skip = skip.into_iter().map(|id| id.parse().map_or(WrittenId::Text(id), WrittenId::Number)).collect();
            let mut part = LectureFilePart {
                scenario: None,
                text: None,
                slide: None,
                title: (!title.is_empty()).then_some(title),
                skip,
                skip_questions,
                say: Table(say),
                note: Table(note),
                question: questions,
            };
            match story {
                Story::Named(name) => part.scenario = Some(name),
                Story::Text(text) => part.text = Some(text),
                Story::Slide(slide) => part.slide = Some(slide),
            }
            part
        };
        let part = self.parts.iter().cloned().map(file_part).collect();
        LectureFile { title: self.title.clone(), subtitle: self.subtitle.clone(), end: self.end.clone(), part }
    }

    /// Applies each part to its story. `stories` has the scenario file of each part, and any text for a slide. A story
    /// that cannot be read becomes an error of its part, so that the others can still be shown.
    pub(crate) fn prepare(mut self, stories: Vec<String>) -> PreparedLecture {
        let mut warnings: Vec<String> = self.warnings.drain(..).map(|(_, why)| why).collect();
        let mut parts = Vec::new();
        for ((part, text), number) in self.parts.iter_mut().zip(stories).zip(1_usize..) {
            let place = format!("part {number}");
            parts.push(part.prepare(&text, &place, &mut warnings).unwrap_or_else(|why| {
                let error = Some(format!("Error in the text of {place}, {why}{}", advice_for_prose(&text)));
                PreparedPart { title: part.title.clone(), text, error, ..PreparedPart::default() }
            }));
        }
        PreparedLecture { file: self.to_file(), parts, warnings }
    }
}

impl LecturePart {
    /// Applies the lecturer's changes to the scenario file `text`, or lays out a slide. It also updates the scene IDs
    /// of this part to those of today's story, so that the editor saves them in the present format.
    fn prepare(&mut self, text: &str, place: &str, warnings: &mut Vec<String>) -> Result<PreparedPart, ScenarioError> {
        if let Story::Slide(slide) = &self.story {
            return Ok(PreparedPart {
                title: self.title.clone(),
                slide: Some(slide.lines()),
                note: slide.note.clone(),
                diagram: slide.diagram,
                answer: slide.answer.clone(),
                ..PreparedPart::default()
            });
        }

        // An edited scenario is printed again. For an old saved run that takes its format, which only playing it can
        // tell. An unedited text is passed on as it is, so any candidate for its format will do.
        let SceneChanges { skip, skip_questions, .. } = &self.changes;
        let is_edited = self.has_own_texts() || !skip.is_empty() || !skip_questions.is_empty();
        let (mut scenario, scenario_warnings) = if is_edited {
            Scenario::parse_with_warnings(text)?
        } else {
            let (mut candidates, scenario_warnings) = Scenario::read_candidates(text)?;
            (candidates.remove(0), scenario_warnings)
        };
        for ScenarioError { line, why, .. } in scenario_warnings {
            let period = if why.ends_with('?') { "" } else { "." };
            warnings.push(format!("In the text of {place}, line {line}: {why}{period}"));
        }

        let original_scenes = script_scenes(&scenario.script);
        // The name of a built-in story is passed on only while its own sentences, and so its translations, still apply.
        let story = match &self.story {
            Story::Named(name) if !original_scenes.is_empty() && !self.has_own_sentences() => Some(name.clone()),
            _ => None,
        };

        warnings.extend(self.edit(&mut scenario, place).into_iter().map(|(_, why)| why));
        remove_questions(&mut scenario.script, &self.spoiled_questions);
        self.changes = self.changes_for(&original_scenes);
        self.predates_inserted_scenes = false;

        let first_edited_scene = script_scenes(&scenario.script).into_iter().next();
        let original_ids = original_scenes.into_iter().map(|scene| scene.id);
        Ok(PreparedPart {
            title: if self.title.is_empty() { scenario.title.clone() } else { self.title.clone() },
            sentence: first_edited_scene.map(|scene| scene.sentence).unwrap_or_default(),
            text: if is_edited { scenario.to_string() } else { text.to_string() },
            story,
            scene_ids: original_ids.filter(|id| !self.changes.skip.contains(id)).collect(),
            last_asking_scene: last_asking_scene(&scenario.script, &self.questions),
            ..PreparedPart::default()
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn prepare(lecture: &str, stories: &[&str]) -> PreparedLecture {
        Lecture::parse(lecture).expect("a lecture").prepare(stories.iter().map(ToString::to_string).collect())
    }

    #[test]
    fn a_wrong_story_spoils_only_its_part() {
        let stories = ["\nnum_nodes = 99", "script = 'say \"Fine.\"'"];
        let parts = prepare("[[part]]\nscenario = 'a'\n[[part]]\nscenario = 'b'", &stories).parts;
        let error = parts[0].error.as_deref().expect("an error");
        assert!(error.starts_with("Error in the text of part 1, line 2, column 13: "), "{error}");
        assert_eq!((&parts[1].error, &*parts[1].sentence, &*parts[1].text), (&None, "Fine.", stories[1]));
    }

    #[test]
    fn what_looks_wrong_in_a_story_is_a_warning_of_the_lecture() {
        let warnings = prepare("[[part]]\ntext = ''", &["\nlength = '2.000ms'"]).warnings;
        assert!(
            matches!(&warnings[..], [only] if only.starts_with("In the text of part 1, line 2: `2.000ms` means 2ms"))
        );
    }

    #[test]
    fn the_file_of_an_old_lecture_names_the_pieces_of_its_scenes() {
        let story = "script = ['say 0a \"A.\"', 'say \"B.\"', 'say 1a \"C.\"', 'say \"D.\"']";
        let lecture = "[[part]]\nscenario = 'x'\nskip = [2]\nsay = { 1 = 'Mine.' }\nnote = { 1 = 'N.' }";
        let LectureFilePart { skip, say, note, .. } = prepare(lecture, &[story]).file.part.remove(0);
        let pair = |id: &str, text: &str| (id.to_string(), text.to_string());
        assert_eq!(skip, [WrittenId::Number(2), WrittenId::Number(1), WrittenId::Text("1a".into())]);
        assert_eq!((say.0, note.0), (vec![pair("0a", "Mine.")], vec![pair("1", "N."), pair("0a", "N.")]));
    }
}
