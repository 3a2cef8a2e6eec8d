//! Which of a story's own questions, its `ask` lines, a lecture keeps.

use super::{LectureQuestion, SceneChanges};
use crate::scenario::{Ask, Line, ScriptAction};
use crate::story::script_scenes::{ScriptScene, script_scenes};

/// For each question of a script, how many scenes have begun before it.
fn scenes_before_questions(script: &[Line], scenes: &[ScriptScene]) -> Vec<usize> {
    let questions = script.iter().enumerate().filter(|(_, line)| question_in(line).is_some());
    questions.map(|(index, _)| scenes.partition_point(|scene| scene.line < index)).collect()
}

fn question_in(line: &Line) -> Option<&Ask> {
    match &line.action {
        Some(ScriptAction::Ask(ask)) => Some(ask),
        _ => None,
    }
}

/// The IDs of the scenes that have a question.
pub(super) fn asking_scenes<'a>(script: &[Line], scenes: &'a [ScriptScene]) -> Vec<&'a str> {
    let counts = scenes_before_questions(script, scenes).into_iter();
    counts.filter_map(|count| Some(scenes[..count].last()?.id.as_str())).collect()
}

/// The number of the last scene beside which the story or the lecturer asks something, from 1; or else 0.
pub(crate) fn last_asking_scene(script: &[Line], own: &[LectureQuestion]) -> usize {
    let of_story = scenes_before_questions(script, &script_scenes(script));
    own.iter().map(|question| question.after).chain(of_story).max().unwrap_or(0)
}

/// Removes some questions of a script, which are counted from 0. The run stays the same.
pub(crate) fn remove_questions(script: &mut Vec<Line>, removed: &[usize]) {
    for (number, line) in script.iter_mut().filter(|line| question_in(line).is_some()).enumerate() {
        if removed.contains(&number) {
            line.action = None;
        }
    }
    // A line that also waits keeps its wait.
    script.retain(|line| line.action.is_some() || line.wait.is_some());
}

/// The questions of a story that a lecture does not ask, counted from 0.
#[derive(Default)]
pub(super) struct Unasked {
    /// Those that `skip_questions` names.
    pub(super) removed: Vec<usize>,
    /// Those that `skip` spoils, counted among the ones that are not removed. What happens in a skipped scene plays in
    /// the scene before. So a question needs its own scene and the next one, which would show the answer too early. A
    /// prediction is graded at the end of the next scene, and so it also needs the one after that.
    pub(super) spoiled: Vec<usize>,
}

impl Unasked {
    /// Finds the questions that `skip_questions` removes, and those that are spoiled because `skip` hides a scene that
    /// they need.
    pub(super) fn find(script: &[Line], scenes: &[ScriptScene], changes: &SceneChanges) -> Unasked {
        let mut unasked = Unasked::default();
        let questions = script.iter().filter_map(question_in).zip(scenes_before_questions(script, scenes));
        for (number, (question, scenes_begun)) in questions.enumerate() {
            let Some(own_index) = scenes_begun.checked_sub(1) else { continue };
            // A question about the present needs its own scene and the next one. A prediction needs one more.
            let needed_count = if question.is_now { 2 } else { 3 };
            let mut needed = scenes[own_index..].iter().take(needed_count);
            if changes.skip_questions.contains(&scenes[own_index].id) {
                unasked.removed.push(number);
            } else if needed.any(|scene| changes.skip.contains(&scene.id)) {
                let number_after_removal = number - unasked.removed.len();
                unasked.spoiled.push(number_after_removal);
            }
        }
        unasked
    }
}
