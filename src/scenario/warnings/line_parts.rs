//! The step and the conditions of a line, with any node in place of a role.

use crate::scenario::condition::Formula;
use crate::scenario::roles::read_with_roles;
use crate::scenario::{GoalLine, Line, ScriptAction, Wait};
use crate::sim::Step;

pub(super) fn step_of(line: &Line) -> Option<Step> {
    step_in(line.action.as_ref()?)
}

pub(super) fn step_in(action: &ScriptAction) -> Option<Step> {
    match action {
        ScriptAction::Step(step) => Some(step.clone()),
        ScriptAction::ByRole(text) => read_with_roles(|roles| Step::read(text, &[], roles)).ok().map(|(_, step)| step),
        _ => None,
    }
}

pub(super) fn formulas_of(line: &Line) -> Vec<Formula> {
    let mut formulas = Vec::new();
    if let Some(Wait::For(condition)) = &line.wait {
        formulas.extend(Formula::of(condition));
    }
    match &line.action {
        Some(ScriptAction::Expect(condition)) => formulas.extend(Formula::of(condition)),
        Some(ScriptAction::Ask(ask)) => formulas.extend(ask.first_condition().ok().as_ref().and_then(Formula::of)),
        Some(ScriptAction::Goal(GoalLine::Goal { conditions, .. })) => {
            for condition in conditions {
                formulas.extend(Formula::of(condition));
            }
        }
        _ => {}
    }
    formulas
}
