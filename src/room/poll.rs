//! Questions to the class, and the counts of their answers.
//!
//! A poll is open, then closed with its counts on screen, and then revealed with the solution. Participants see no counts
//! while it is open, so nobody can follow the majority. Only the current poll knows who has answered what; of earlier
//! ones, the room keeps just the counts.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::picture::without_nulls;
use super::wire;
pub(super) use super::wire::PollPhase as Phase;

/// The counts of all polls are a part of the file that each command saves, so their number needs a bound.
const MAX_POLLS: usize = 500;

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Poll {
    id: u64,
    pub(super) phase: Phase,
    /// The ID of the scene after which it was asked.
    pub(super) scene: u64,
    /// The title of the part.
    part: String,
    /// A `GradedQuestion` with its claims.
    graded: Value,
    /// The choices of each participant.
    answers: BTreeMap<String, Vec<String>>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Polls {
    pub(super) current: Option<Poll>,
    count: usize,
    /// The counts of all earlier polls, as lines of CSV.
    results: String,
}

/// What a poll needs of its question. The rest, such as the reasons, only passes through to the pages.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Question {
    text: String,
    kind: String,
    is_now: bool,
    choices: Vec<Choice>,
}

#[derive(Deserialize)]
struct Choice {
    id: String,
    is_right: bool,
}

impl Question {
    /// Such a question takes exactly one choice. Any other takes several, or none.
    fn is_yes_or_no(&self) -> bool {
        self.kind == "yes-no"
    }
}

impl Poll {
    fn question(&self) -> Question {
        Question::deserialize(&self.graded).unwrap_or_default()
    }

    /// Whether the scene on screen has the answer, and not the next one.
    pub(super) fn is_now(&self) -> bool {
        self.question().is_now
    }

    pub(super) fn answer_of(&self, token: &str) -> Option<&Vec<String>> {
        self.answers.get(token)
    }

    pub(super) fn answered(&self) -> usize {
        self.answers.len()
    }

    pub(super) fn counts(&self) -> Vec<usize> {
        let count = |choice: &Choice| self.answers.values().flatten().filter(|chosen| **chosen == choice.id).count();
        self.question().choices.iter().map(count).collect()
    }

    /// How many have answered that no choice is right.
    fn count_none(&self) -> usize {
        self.answers.values().filter(|chosen| chosen.is_empty()).count()
    }

    /// What everybody may know.
    pub(super) fn public(&self) -> wire::Poll {
        let (Question { text, kind, choices, .. }, is_counted) = (self.question(), self.phase != Phase::Open);
        wire::Poll {
            id: self.id,
            phase: self.phase,
            text,
            kind,
            choices: choices.into_iter().map(|choice| choice.id).collect(),
            counts: is_counted.then(|| self.counts()),
            none: is_counted.then(|| self.count_none()),
            answered: is_counted.then(|| self.answered()),
            graded: (self.phase == Phase::Revealed).then(|| without_nulls(self.graded.clone())),
        }
    }

    /// Its lines of CSV: one for each choice, and one for those who chose nothing.
    fn rows(&self, number: usize) -> String {
        let question = self.question();
        let (part, text) = (cell(&self.part), cell(&question.text));
        let row = |(Choice { id, is_right }, count): (&Choice, usize)| {
            format!("{number},{part},{text},{id},{is_right},{count},{}\r\n", self.answered())
        };
        let none = Choice { id: "none".to_string(), is_right: question.choices.iter().all(|choice| !choice.is_right) };
        let none = (!question.is_yes_or_no()).then_some((&none, self.count_none()));
        question.choices.iter().zip(self.counts()).chain(none).map(row).collect()
    }
}

/// A text as a field of CSV, which no spreadsheet takes for a formula.
fn cell(text: &str) -> String {
    let guard = if text.trim_start().starts_with(['=', '+', '-', '@']) { "'" } else { "" };
    format!("\"{guard}{}\"", text.replace('"', "\"\"").replace(char::is_control, " "))
}

impl Polls {
    pub(super) fn open(&mut self, scene: u64, part: &str, graded: Value) -> Result<(), String> {
        if self.count >= MAX_POLLS {
            return Err(format!("this room has had its {MAX_POLLS} polls: start a new room"));
        }
        self.dismiss();
        self.count += 1;
        let (id, part) = (self.count as u64, part.to_string());
        self.current = Some(Poll { id, phase: Phase::Open, scene, part, graded, answers: BTreeMap::new() });
        Ok(())
    }

    pub(super) fn phase(&self) -> Option<Phase> {
        self.current.as_ref().map(|poll| poll.phase)
    }

    /// Takes the poll off the screens, and keeps its counts.
    pub(super) fn dismiss(&mut self) {
        self.results.extend(self.current.take().map(|poll| poll.rows(self.count)));
    }

    /// Opens a closed poll again, and dismisses any other. Returns whether there was one.
    pub(super) fn take_back(&mut self) -> bool {
        match &mut self.current {
            None => return false,
            Some(poll) if poll.phase == Phase::Closed => poll.phase = Phase::Open,
            Some(_) => self.dismiss(),
        }
        true
    }

    pub(super) fn answer(&mut self, token: &str, id: u64, choices: &[String]) -> Result<(), String> {
        let poll = self.current.as_mut().filter(|poll| poll.id == id && poll.phase == Phase::Open);
        let poll = poll.ok_or("this question is closed")?;
        let question = poll.question();
        let known = question.choices.iter().map(|choice| choice.id.clone());
        let chosen: Vec<String> = known.filter(|id| choices.contains(id)).collect();
        if chosen.len() != choices.len() {
            return Err("this is no answer to the question: expected some of its choices, each once".to_string());
        }
        if question.is_yes_or_no() && chosen.len() != 1 {
            return Err("this is no answer to the question: expected either yes or no".to_string());
        }
        poll.answers.insert(token.to_string(), chosen);
        Ok(())
    }

    /// The counts of all polls as CSV.
    pub(super) fn results(&self) -> String {
        let current = self.current.as_ref().map(|poll| poll.rows(self.count)).unwrap_or_default();
        format!("poll,part,question,choice,is_right,count,answered\r\n{}{current}", self.results)
    }
}
