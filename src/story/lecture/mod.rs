//! Lectures: several stories in order, with a title page and an end. The web app and the room server both use this.
//!
//! ```toml
//! format = 1
//! title = "Raft in ten minutes"
//! subtitle = "How servers keep data when some of them fail"
//! end = "Questions?"
//!
//! [[part]]
//! scenario = "election"     # a shipped scenario; or `text`, a whole scenario file
//! title = "Who leads?"      # in place of the title of the scenario
//! skip = [2, 5]             # these scenes are not shown: what happens in them belongs to the scene before
//! skip_questions = [4]      # the story's own question after this scene is not asked
//! say = { 3 = "Now n2 asks for votes." }
//! note = { 3 = "Ask the audience: how many does it need?" }
//!
//! [[part.question]]
//! scene = 3                 # after this scene, or else at the end of the part
//! text = "Can n3 win this term, too?"
//! choices = ["Yes", "No"]
//! right = "B"
//! why = "Each server votes once in a term."
//!
//! [[part]]                  # a slide; a file that has one gets format 2
//! title = "Terms"
//! slide = '''
//! Raft divides time into terms.
//! - Each has at most one leader.
//! '''
//! diagram = "roles"         # a file with `diagram` or `answer` gets format 3
//! answer = "For the presenter, and for a handout with answers."
//! ```
//!
//! A lecture is read in two stages, because the web app must fetch the stories that it names in between.
//!
//! 1. [`Lecture::parse`] reads the file (`file.rs`). Lecturers type it by hand, often just before they speak, so the
//!    reader repairs what has only one meaning, and warns of what it ignores instead of refusing the file.
//! 2. [`LecturePart::edit`] gives a story the lecturer's sentences and notes (`edit.rs`). It changes only `say`,
//!    `note` and `ask` lines, so the run stays the same.
//!
//! `www/test/lecture-files.json` has the cases that the web app and the room server must both pass.

mod edit;
mod file;
#[cfg(any(test, target_arch = "wasm32"))]
pub(crate) mod for_page;
mod keys;
mod questions;
mod right_choices;
mod slide;
mod story_questions;
mod values;

use std::ops::Range;

#[cfg(not(target_arch = "wasm32"))]
pub(crate) use file::fold_name;
#[cfg(target_arch = "wasm32")]
pub(crate) use file::is_meant_as_lecture;

pub(crate) use questions::LectureQuestion;
pub(crate) use slide::{Slide, SlideDiagram, SlideLine, advice_for_prose};
pub(crate) use story_questions::{last_asking_scene, remove_questions};

use crate::scenario::{ScenarioError, tidy_toml};

/// The newest format that this version reads. Format 2 adds slides, and format 3 their diagrams and answers. The web
/// app writes the oldest format that a lecture needs, so that older releases can open it; see
/// `www/core/model/formats.js`.
const FORMAT: u8 = 3;

/// A sentence about some bytes of the file.
pub(crate) type Remark = (Range<usize>, String);

#[derive(Default)]
pub(crate) struct Lecture {
    pub(crate) title: String,
    pub(crate) subtitle: String,
    pub(crate) end: String,
    pub(crate) parts: Vec<LecturePart>,
    /// What is ignored.
    pub(crate) warnings: Vec<Remark>,
}

#[derive(Clone)]
pub(crate) struct LecturePart {
    pub(crate) story: Story,
    /// Where the file names the story.
    pub(crate) span: Range<usize>,
    /// Empty for the title of the story.
    pub(crate) title: String,
    pub(crate) changes: SceneChanges,
    pub(crate) questions: Vec<LectureQuestion>,
    /// The story's questions that `skip` spoils, for [`remove_questions`]. [`LecturePart::edit`] finds them, but leaves
    /// them in the script, because a room server derives the ID of a revision from that.
    pub(crate) spoiled_questions: Vec<usize>,
    /// The lecture names neither its format nor an inserted scene, so its numbers mean scenes as they were before any
    /// was split.
    predates_inserted_scenes: bool,
}

/// What a lecturer changes in a story. It names scenes by their IDs, such as `3` or `2a`.
#[derive(Clone, Default)]
pub(crate) struct SceneChanges {
    pub(crate) skip: Vec<String>,
    /// The scenes whose questions are removed from the story.
    pub(crate) skip_questions: Vec<String>,
    /// Other sentences. Of two for one scene, the later one counts.
    pub(crate) say: Vec<(String, String)>,
    /// Notes in place of those of the story.
    pub(crate) note: Vec<(String, String)>,
    /// Whether `say` or `note` was a list, so that a warning has already explained its scene 0.
    has_list: bool,
}

/// What a part shows.
#[derive(Clone, PartialEq)]
pub(crate) enum Story {
    Named(String),
    /// A whole scenario file.
    Text(String),
    Slide(Slide),
}

/// Why a file is no lecture. The web app and the room server word the first two in their own ways.
#[derive(Debug)]
pub(crate) enum LectureError {
    /// The message of the TOML parser.
    NotToml(Remark),
    /// Where the file names a format that this version does not know.
    Newer(Range<usize>),
    Invalid(Remark),
}

impl From<Remark> for LectureError {
    fn from(remark: Remark) -> LectureError {
        LectureError::Invalid(remark)
    }
}

impl From<LectureError> for Remark {
    fn from(error: LectureError) -> Remark {
        match error {
            LectureError::NotToml((span, why)) => (span, format!("Cannot read this lecture: {why}.")),
            LectureError::Newer(span) => {
                let why = "A newer version of Raft Playground wrote this lecture. Upgrade to open it.";
                (span, why.to_string())
            }
            LectureError::Invalid(remark) => remark,
        }
    }
}

/// Gives a remark the line of the file that it is about.
pub(crate) fn locate(source: &str, (span, why): Remark) -> ScenarioError {
    ScenarioError::at(&tidy_toml(source), span, why).with_line_of(source)
}
