//! Tasks for a learner: `goal "Make n5 the leader." leader n5`.
//!
//! The run rests after the goal with its limits and hints, and the learner changes the cluster until the goal is
//! reached. The lines after `solution` show one way. [`Run::play`] plays them, too, so every check of the file proves
//! that the task can be solved. The page plays them only if the learner asks for them.
//!
//! | line | what it does |
//! | --- | --- |
//! | `goal "TASK" CONDITION`, `goal "TASK" CONDITION and CONDITION` | what must be true in the end; a scenario has at most one goal |
//! | `limit 2 crash`, `limit 5 steps` | the learner may do at most two steps that begin with this word; at most five steps |
//! | `hint "TEXT"` | helps the learner; the first hint comes first |
//! | `solution` | the lines after it are a solution |

use serde::Serialize;

use crate::playground::timeline::{Moment, PlayedLine, RecordedStep};
use crate::scenario::goal_line::{ALL_STEPS, GoalLine};
use crate::scenario::{Failure, Line, Run};
use crate::sim::Refused;

/// A task, and how far the learner is.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GoalCard {
    /// The task.
    pub text: String,
    /// Why the goal is not reached at this moment. `None` if it is.
    pub missing: Option<String>,
    /// How many steps the learner has taken.
    pub steps: u64,
    /// What the learner may do only a few times.
    pub limits: Vec<LimitCard>,
    /// The hints, in their order.
    pub hints: Vec<String>,
    /// Whether the scenario has a solution.
    pub has_solution: bool,
    /// Whether the run shows the solution.
    pub shows_solution: bool,
}

/// A limit, and how much of it is used.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct LimitCard {
    /// The first word of the step: `crash`. `steps` for all of them.
    pub step: String,
    /// How often the learner may do it.
    pub most: u64,
    /// How often the learner did it.
    pub used: u64,
}

impl Run {
    /// The task of the scenario, if the run has come to it.
    pub(crate) fn goal(&self) -> Option<GoalCard> {
        let start = self.goal_start()?;
        let solution = self.solution_index();
        let is_by_learner = |recorded: &&RecordedStep| recorded.before >= start.to;
        let learner_steps: Vec<String> =
            self.cluster.script().iter().filter(is_by_learner).map(|each| each.step.to_string()).collect();

        let mut card = GoalCard {
            text: String::new(),
            missing: None,
            steps: learner_steps.len() as u64,
            limits: Vec::new(),
            hints: Vec::new(),
            has_solution: solution.is_some(),
            shows_solution: solution.is_some_and(|solution| self.next_line_index() > solution),
        };
        for line in self.goal_lines() {
            match line {
                GoalLine::Goal { text, conditions } => {
                    card.text.clone_from(text);
                    card.missing = conditions.iter().find_map(|condition| condition.check(&self.cluster).err());
                }
                GoalLine::Limit { most, step } => {
                    let is_limited = |text: &&String| step == ALL_STEPS || text.split(' ').next() == Some(step);
                    let used = learner_steps.iter().filter(is_limited).count() as u64;
                    card.limits.push(LimitCard { step: step.clone(), most: *most, used });
                }
                GoalLine::Hint(text) => card.hints.push(text.clone()),
                GoalLine::Solution => {}
            }
        }

        let exceeded = card.limits.iter().find(|limit| limit.used > limit.most);
        let too_many = exceeded.map(|LimitCard { step, most, used }| match step.as_str() {
            ALL_STEPS => format!("there were {used} steps, and the limit is {most}"),
            _ => format!("`{step}` was used {used} times, and the limit is {most}"),
        });
        card.missing = card.missing.or(too_many);
        Some(card)
    }

    /// Whether the run has come to a task whose conditions do not hold.
    pub(super) fn has_open_goal(&self) -> bool {
        let is_open = |line: &GoalLine| match line {
            GoalLine::Goal { conditions, .. } => conditions.iter().any(|each| each.check(&self.cluster).is_err()),
            _ => false,
        };
        self.goal_start().is_some() && self.goal_lines().any(is_open)
    }

    /// Goes back to the start of the task. What the learner has done stays on its branch.
    ///
    /// # Errors
    ///
    /// If the run has not come to a task.
    pub(crate) fn restart_goal(&mut self) -> Result<(), Refused> {
        let start = self.goal_start().ok_or_else(|| Refused("this run has no task yet".to_string()))?;
        let solution = self.solution_index();
        self.cluster.rewind_to(Moment { at: start.at, steps: Some(start.to) })?;
        self.cluster.continue_with_line(solution.unwrap_or(usize::MAX));
        Ok(())
    }

    /// Goes back to the start of the task. From there, the run plays the solution.
    ///
    /// # Errors
    ///
    /// If the run has not come to a task, or the scenario has no solution.
    pub(crate) fn show_solution(&mut self) -> Result<(), Refused> {
        self.restart_goal()?;
        if self.begin_solution() { Ok(()) } else { Err(Refused("this task has no solution".to_string())) }
    }

    /// Lets the script continue with the solution. Returns false if there is none, or if steps since the goal have
    /// taken its place.
    pub(super) fn begin_solution(&mut self) -> bool {
        let index = self.next_line_index();
        let is_next = self.scenario().script.get(index).is_some_and(GoalLine::starts_solution);
        let has_steps = self
            .goal_start()
            .is_some_and(|start| self.cluster.script().last().is_some_and(|recorded| recorded.before >= start.to));
        let can_begin = is_next && !has_steps;
        if can_begin {
            self.cluster.mark_line_played(index, self.cluster.steps());
        }
        can_begin
    }

    /// Fails if there is nothing to solve.
    pub(super) fn check_goal_is_open(&self) -> Result<(), Failure> {
        let Some(GoalCard { text, missing: None, .. }) = self.goal() else { return Ok(()) };
        Err(self.goal_failure(&text, "the goal is reached before the solution begins".to_string()))
    }

    /// Fails if the solution has not solved the task.
    pub(super) fn check_goal_is_reached(&self) -> Result<(), Failure> {
        let Some(GoalCard { text, missing: Some(missing), .. }) = self.goal() else { return Ok(()) };
        Err(self.goal_failure(&text, missing))
    }

    fn goal_failure(&self, goal: &str, seen: String) -> Failure {
        Failure::Unexpected { line: format!("goal \"{goal}\""), at: self.cluster.moment(), seen }
    }

    /// The lines that describe the task.
    fn goal_lines(&self) -> impl Iterator<Item = &GoalLine> {
        self.scenario().script.iter().filter_map(GoalLine::of)
    }

    /// The index of the line `solution`.
    fn solution_index(&self) -> Option<usize> {
        self.scenario().script.iter().position(GoalLine::starts_solution)
    }

    /// When the run came to the goal.
    fn goal_start(&self) -> Option<PlayedLine> {
        let is_goal = |line: &Line| matches!(GoalLine::of(line), Some(GoalLine::Goal { .. }));
        let index = self.scenario().script.iter().position(is_goal)?;
        self.cluster.played_lines().iter().find(|played| played.line == index).copied()
    }
}
