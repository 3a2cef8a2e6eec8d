//! A run that a user watches: it advances in small pieces, and lines without `at` or `when` wait for the user, so that
//! each can be seen.

use serde::Serialize;

use crate::playground::timeline::{BranchScript, PlayedLine, RecordedStep};
use crate::scenario::format::copy_rules;
use crate::scenario::run_state::Stopped;
use crate::scenario::{
    Failure, GoalLine, Line, ReplayCheck, Run, Scenario, ScriptAction, SeekTarget, StepOutcome, Wait,
};
use crate::sim::Refused;
use crate::types::{Span, Time};

/// How far a script has been played at a moment.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct ScriptPosition {
    /// The index of the next line, from 0. The number of lines if all were played.
    pub next: u64,
    /// Whether the next line waits for the user, and not for a time or a condition.
    pub by_hand: bool,
    /// When the next line is due, if it waits for a time or has finished waiting.
    pub due: Option<Time>,
    /// Why the script has stopped, if it failed.
    pub failed: Option<String>,
}

/// The texts of a scenario.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Story {
    /// The title; can be empty.
    pub title: String,
    /// A few sentences that explain what to see; can be empty.
    pub story: String,
    /// The lines of the script.
    pub lines: Vec<String>,
}

/// A script with the steps of the user among its lines.
#[derive(Default)]
pub(super) struct MergedScript {
    lines: Vec<Line>,
    /// The indexes of the lines that are steps of the user.
    pub(super) by_hand: Vec<usize>,
}

impl MergedScript {
    fn add_step_by_hand(&mut self, recorded: &RecordedStep) {
        self.by_hand.push(self.lines.len());
        let action = ScriptAction::Step(recorded.step.clone());
        self.lines.push(Line { wait: Some(Wait::At(recorded.when)), action: Some(action) });
    }
}

impl Run {
    /// The texts of the scenario.
    pub(crate) fn story(&self) -> Story {
        let Scenario { title, story, script, .. } = &**self.scenario();
        let lines = script[..self.shown_lines()].iter().map(ToString::to_string).collect();
        Story { title: title.clone(), story: story.clone(), lines }
    }

    /// How many lines of the script a user may see. The solution of a task is a secret until the user asks for it.
    pub(crate) fn shown_lines(&self) -> usize {
        let script = &self.scenario().script;
        let solution = script.iter().position(GoalLine::starts_solution);
        solution.filter(|start| self.next_line_index() <= *start).unwrap_or(script.len())
    }

    /// How far the script has been played at the current moment.
    pub(crate) fn script_position(&self) -> ScriptPosition {
        let failed = self.failure().map(ToString::to_string);
        let by_hand = self.waits_for_user();
        let plays_by_itself = failed.is_none() && self.cluster.is_live() && !by_hand;
        let due = if plays_by_itself { self.next_line_due() } else { None };
        ScriptPosition { next: self.next_line_index() as u64, by_hand, due, failed }
    }

    /// When the next line will be played. `None` if there is none, or if it is still waiting for a condition.
    fn next_line_due(&self) -> Option<Time> {
        let now = self.cluster.moment().at;
        match &self.next_line()?.wait {
            Some(Wait::At(when)) => Some(when.at.max(now)),
            Some(Wait::For(condition)) if condition.check(self.cluster()).is_err() => None,
            Some(Wait::For(_)) | None => Some(now),
        }
    }

    /// Why the script has failed at or before the current moment.
    pub(crate) fn failure(&self) -> Option<&Failure> {
        let is_here = |stopped: &&Stopped| {
            stopped.steps <= self.cluster.steps() && stopped.branch == self.cluster.current_branch()
        };
        self.stopped.as_ref().filter(is_here).map(|stopped| &stopped.why)
    }

    /// Leaves out the rest of the script from this moment on, on this branch: the schedule alone goes on. Does nothing
    /// in the past of a branch.
    pub(crate) fn end_script(&mut self) {
        if self.cluster.is_live() && self.next_line().is_some() {
            let line = self.scenario().script.len();
            let steps = self.cluster.steps();
            self.cluster.mark_line_played(line, steps);
        }
    }

    /// Whether the next line waits for the user.
    pub(super) fn waits_for_user(&self) -> bool {
        self.is_ready(|action| !action.is_some_and(ScriptAction::is_check))
    }

    /// Whether the next line waits for nothing and only checks something.
    pub(super) fn next_line_is_check(&self) -> bool {
        self.is_ready(|action| action.is_some_and(ScriptAction::is_check))
    }

    /// Whether the next line has no `at` or `when`, and its action is of this kind.
    pub(super) fn is_ready(&self, kind: impl Fn(Option<&ScriptAction>) -> bool) -> bool {
        let line = self.next_line().filter(|line| line.wait.is_none() && kind(line.action.as_ref()));
        line.is_some() && self.cluster.is_live() && self.failure().is_none()
    }

    /// Like [`Run::step_until`]. If a line fails, the script stops there, and later calls continue without it.
    pub(super) fn step_or_stop(&mut self, until: Time) -> StepOutcome {
        self.step_until(until, &mut |_| ()).unwrap_or_else(|why| {
            self.stopped = Some(Stopped { branch: self.cluster.current_branch(), steps: self.cluster.steps(), why });
            StepOutcome::Line
        })
    }

    /// Advances virtual time. Stops when an invariant breaks, and before a line that waits for the user. Returns how
    /// many events and lines there were.
    ///
    /// # Errors
    ///
    /// None: the schedule offers only steps that are possible, and a replay repeats steps that succeeded.
    pub(crate) fn advance(&mut self, span: Span) -> Result<u64, Refused> {
        self.seek_to(SeekTarget::Until(self.cluster.moment().at + span))?;
        Ok(self.seek_count())
    }

    /// Lets the next event happen, or plays the next line if it waits for the user. Returns false if nothing will ever
    /// happen.
    pub(crate) fn step(&mut self) -> bool {
        self.seek_to(SeekTarget::Event) == Ok(true)
    }

    /// Plays the scenario up to the moment at which it opens.
    ///
    /// # Errors
    ///
    /// If the run never reaches this moment.
    pub(crate) fn open(&mut self) -> Result<(), Refused> {
        self.seek_to(SeekTarget::Opening)?;
        self.missed.take().map_or(Ok(()), Err)
    }

    /// The run as a scenario that opens at the current moment. It has all steps so far, and the rest of the script.
    pub fn saved(&self) -> Scenario {
        let original = self.scenario();
        // If the script is over, the run ends here, so its hash is known.
        let is_over = self.cluster.is_live() && self.next_line_index() == self.scenario().script.len();
        let length = is_over.then(|| self.cluster.moment());
        let hash = is_over.then(|| self.cluster.hash());
        Scenario {
            title: original.title.clone(),
            story: original.story.clone(),
            settings: self.cluster.settings().clone(),
            opens_at: Some(self.cluster.exact_moment()),
            opens_hash: Some(self.cluster.hash()),
            length,
            hash,
            script: self.merged_script().lines,
        }
    }

    /// The current branch as a script: the lines that were played and the steps that the user took, merged in the order
    /// in which they happened, and then the lines that have not been played yet.
    pub(super) fn merged_script(&self) -> MergedScript {
        let branch = self.cluster.branch_script(self.cluster.current_branch()).expect("the current branch exists");
        let BranchScript { script, played_lines, .. } = branch;
        let original = self.scenario();
        let mut by_hand = script.iter().filter(|recorded| !PlayedLine::any_includes(played_lines, recorded)).peekable();

        let mut merged = MergedScript::default();
        for played in played_lines {
            while let Some(recorded) = by_hand.next_if(|recorded| recorded.before < played.from) {
                merged.add_step_by_hand(recorded);
            }
            let Some(written) = original.script.get(played.line) else { continue };
            match written.action {
                // Otherwise the saved run would rest here.
                Some(ScriptAction::Goal(GoalLine::Solution)) => {}
                Some(ScriptAction::ByRole(_)) => {
                    let steps = script.iter().filter(|recorded| played.includes(recorded));
                    merged.lines.extend(with_nodes(written, steps));
                }
                _ => merged.lines.push(written.clone()),
            }
        }
        for recorded in by_hand {
            merged.add_step_by_hand(recorded);
        }

        let first_unplayed = played_lines.last().map_or(0, |played| played.line + 1);
        merged.lines.extend(original.script.iter().skip(first_unplayed).cloned());
        merged
    }

    /// Plays another scenario to the moment at which it opens, and adds it as a branch. Both must start in the same
    /// way.
    ///
    /// # Errors
    ///
    /// If the scenario starts differently, or never reaches its moment. Nothing changes then.
    pub(crate) fn import_branch(&mut self, scenario: &Scenario, name: &str) -> Result<(), Refused> {
        // Stored branches may not tell their rules, but they have those of the run that they were stored with.
        let mut with_rules = scenario.clone();
        copy_rules(&mut with_rules.settings, self.cluster.settings());
        let has_other_rules = with_rules.settings != scenario.settings;
        let mut other = Run::new(&with_rules)?;
        other.open()?;
        if has_other_rules && other.replay_check == Some(ReplayCheck::Differs) {
            return Err(Refused("cannot add the other run as a branch of this one: its options differ".to_string()));
        }
        self.add_branch(other, name)
    }

    /// Adds another run as a branch. Both must start in the same way.
    ///
    /// # Errors
    ///
    /// If the other run starts differently. Nothing changes then.
    pub(crate) fn import_run(&mut self, other: Run, name: &str) -> Result<(), Refused> {
        let mut settings = other.cluster.settings().clone();
        copy_rules(&mut settings, self.cluster.settings());
        let is_stored = other.scenario().opens_at.is_some_and(|end| end.at == other.cluster.moment().at);
        if is_stored && settings != *other.cluster.settings() && settings == *self.cluster.settings() {
            return self.import_branch(other.scenario(), name);
        }
        self.add_branch(other, name)
    }

    fn add_branch(&mut self, other: Run, name: &str) -> Result<(), Refused> {
        let scenario = other.scenario().clone();
        self.cluster.import_branch(other.into_cluster(), name, self.scenarios.len())?;
        self.scenarios.push(scenario);
        Ok(())
    }
}

/// The steps of a line that names a role, with the nodes that had the role.
fn with_nodes<'a>(line: &Line, steps: impl Iterator<Item = &'a RecordedStep>) -> Vec<Line> {
    let steps = steps.map(|recorded| Line { wait: None, action: Some(ScriptAction::Step(recorded.step.clone())) });
    let mut lines: Vec<Line> = steps.collect();
    match lines.first_mut() {
        Some(first) => first.wait.clone_from(&line.wait),
        // `deliver all leader->n2` has no steps if no message is on its way. Then the line has only waited.
        None => lines.extend(line.wait.is_some().then(|| Line { wait: line.wait.clone(), action: None })),
    }
    lines
}
