//! What a task changes about scenes: the consequences stop as soon as it is solved, and some tasks hold time still.

use crate::scenario::{GoalLine, Line, Run, ScriptAction};

/// Whether the run has come to a task that is not solved.
pub(super) fn is_open(run: &Run) -> bool {
    run.goal().is_some_and(|goal| goal.missing.is_some())
}

/// Whether the reader works on a task, and does not watch its solution.
pub(super) fn is_readers_turn(run: &Run) -> bool {
    run.goal().is_some_and(|goal| !goal.shows_solution)
}

/// Whether the task of a script holds time still. It does if its solution takes two steps at the same instant, because
/// a reader could not do that while the consequences of the first step play.
pub(super) fn holds_time(script: &[Line]) -> bool {
    let is_solution = |line: &Line| matches!(line.action, Some(ScriptAction::Goal(GoalLine::Solution)));
    let mut follows_step = false;
    for line in script.iter().skip_while(|line| !is_solution(line)) {
        if line.wait.is_some() || line.action == Some(ScriptAction::Settle) {
            follows_step = false;
        }
        if let Some(
            ScriptAction::Step(_)
            | ScriptAction::ByRole(_)
            | ScriptAction::Message { .. }
            | ScriptAction::AllMessages { .. },
        ) = line.action
        {
            if follows_step {
                return true;
            }
            follows_step = true;
        }
    }
    false
}
