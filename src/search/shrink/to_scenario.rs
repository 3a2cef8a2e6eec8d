//! Writes a shrunk run as a scenario, with a title, a story and a script.

use crate::check::{LIVENESS, MissingProgress, Violation};
use crate::drive::replay::{Action, ReplayedAction};
use crate::scenario::{Condition, Line, Scenario, ScriptAction, Wait};
use crate::search::FailingRun;
use crate::sim::LastAnswer;
use crate::types::{Span, Time};

/// How far shrinking has come.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, serde::Serialize)]
pub struct ShrinkProgress {
    /// How many candidates were replayed.
    pub trials: u64,
    /// How many actions the run had at first.
    pub from: u64,
    /// How many actions are left.
    pub left: u64,
    /// Whether shrinking has finished.
    pub done: bool,
}

/// The scenario of a run. `done` are its actions as they were replayed. The last line expects the violation.
pub(super) fn shrunk_scenario(
    run: &FailingRun,
    done: &[ReplayedAction],
    violation: &Violation,
    progress: ShrinkProgress,
) -> Scenario {
    let mut script: Vec<Line> = Vec::new();
    for done in done {
        let line = script_line(&done.script_action);
        match script.last_mut() {
            // The action after a wait goes into the same line.
            Some(last) if last.action.is_none() && line.wait.is_none() => last.action = line.action,
            _ => script.push(line),
        }
    }
    let wait = (run.end > Time::START).then(|| Wait::At(violation.at.into()));
    let expected = match violation.missing_progress {
        Some(missing) => missing_progress(missing),
        None => Condition::Violation(Some(violation.invariant.to_string())),
    };
    script.push(Line { wait, action: Some(ScriptAction::Expect(expected)) });
    let steps = match done.len() {
        1 => "1 step".to_string(),
        count => format!("{count} steps"),
    };
    let bug = run.settings.bug.as_ref().map(|bug| format!(", with the bug {bug}")).unwrap_or_default();
    let title = format!("{}: {} is broken in {steps}{bug}", violation.text, violation.invariant);
    let mut story = format!("Broken guarantee: {} ({})", violation.sentence, violation.section);
    let from = progress.from;
    let left = progress.left;
    if progress.done && left == 0 {
        story += &format!(" None of the {from} steps of the original run is needed.");
    } else if progress.done {
        let holds = if violation.invariant == LIVENESS { "the cluster makes progress" } else { "the guarantee holds" };
        story += &format!(" This run was shrunk from {from} steps to {left}. If you remove any of them, {holds}.");
    }
    Scenario { title, story, settings: run.settings.clone(), script, ..Scenario::default() }
}

/// The condition that holds if the cluster makes no progress.
pub(in crate::search) fn missing_progress(missing: MissingProgress) -> Condition {
    match missing {
        MissingProgress::Leader => Condition::NoLeader,
        MissingProgress::Answer(client) => Condition::Waits(client, Span::ZERO),
        MissingProgress::Result { client, expired: false } => Condition::Answer(client, LastAnswer::Unknown.text()),
        MissingProgress::Result { client, expired: true } => Condition::Answer(client, LastAnswer::Expired.text()),
    }
}

fn script_line(action: &Action) -> Line {
    let action = match action {
        Action::Step(step) => ScriptAction::Step(step.clone()),
        Action::Wait(time) => return Line { wait: Some(Wait::At((*time).into())), action: None },
        Action::Oldest { op, from, to, kind } => {
            ScriptAction::Message { op: *op, from: *from, to: *to, kind: Some((*kind).to_string()) }
        }
        Action::All(links) => ScriptAction::AllMessages { drop: false, links: *links },
        Action::Settle => ScriptAction::Settle,
        Action::Message(..) => unreachable!("a replayed action names its message as a script does"),
    };
    Line { wait: None, action: Some(action) }
}
