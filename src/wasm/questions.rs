//! The bindings of "Why?", of questions to a learner, and of tasks.

use wasm_bindgen::prelude::*;

use super::{Playground, plain, refuse};
use crate::scenario::{Ask, Line, Scenario, Wait};

#[wasm_bindgen]
extern "C" {
    /// The answer to a question about a moment.
    #[wasm_bindgen(typescript_type = "Explained")]
    pub type JsAnswer;
    /// Whether each node would win an election.
    #[wasm_bindgen(typescript_type = "Candidacy[]")]
    pub type JsCandidacies;
    /// A question to a learner, with its right answer.
    #[wasm_bindgen(typescript_type = "ExplainedQuestion")]
    pub type JsGradedQuestion;
    /// A task for the learner.
    #[wasm_bindgen(typescript_type = "GoalCard | undefined")]
    pub type JsGoalCard;
}

#[wasm_bindgen]
impl Playground {
    /// Answers a question about the current moment: `leader`, `entry n2 5`, `client c1`.
    ///
    /// # Errors
    ///
    /// If the text is not a question, or names something that does not exist.
    pub fn why(&self, question: &str) -> Result<JsAnswer, JsError> {
        plain(&self.run.cluster().explain(question).map_err(refuse)?)
    }

    /// A scenario with the settings of this run and the `script` of an experiment. It opens at its end.
    ///
    /// # Errors
    ///
    /// If a line is not one of a script.
    #[allow(clippy::needless_pass_by_value, reason = "wasm-bindgen cannot lend a list of strings")]
    pub fn experiment_text(&self, script: Vec<String>) -> Result<String, JsError> {
        let settings = self.run.cluster().settings().clone();
        let card = crate::playground::card(&settings.protocol).map_err(refuse)?;
        let lines = script.iter().filter_map(|line| Line::parse(line, &card).transpose());
        let script: Vec<Line> = lines.collect::<Result<_, _>>().map_err(refuse)?;
        let opens_at =
            script.last().and_then(|line| if let Some(Wait::At(end)) = line.wait { Some(end) } else { None });
        Ok(Scenario { settings, script, opens_at, ..Scenario::default() }.to_string())
    }

    /// Says for each choice of a question whether it is right at the current moment, and why. `line` is a line of the
    /// script that begins with `ask`.
    ///
    /// # Errors
    ///
    /// If the line is no such question.
    pub fn grade(&self, line: &str) -> Result<JsGradedQuestion, JsError> {
        plain(&line.parse::<Ask>().and_then(|ask| ask.grade_with_claims(self.run.cluster())).map_err(refuse)?)
    }

    /// The task of the scenario, and how far the learner is; `undefined` if the run has not come to one.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn goal(&self) -> Result<JsGoalCard, JsError> {
        plain(&self.run.goal())
    }

    /// Goes back to the start of the task. The steps of the learner stay on their branch.
    ///
    /// # Errors
    ///
    /// If the run has not come to a task.
    pub fn restart_goal(&mut self) -> Result<(), JsError> {
        self.run.restart_goal().map_err(refuse)
    }

    /// Goes back to the start of the task. From there, the script plays the solution.
    ///
    /// # Errors
    ///
    /// If the run has not come to a task, or the scenario has no solution.
    pub fn show_solution(&mut self) -> Result<(), JsError> {
        self.run.show_solution().map_err(refuse)
    }

    /// Says for each node whether it would win an election now, and why.
    ///
    /// # Errors
    ///
    /// None: the result has only plain data, which always converts to JavaScript.
    pub fn candidacies(&self) -> Result<JsCandidacies, JsError> {
        plain(&self.run.cluster().candidacies())
    }
}
