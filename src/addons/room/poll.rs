//! Questions to the class, and the counts of their answers.
//!
//! A poll is open, then closed with its counts on screen, and then revealed with the solution. Participants see no
//! counts while it is open, so nobody can follow the majority. A second vote on the same question is a poll of its own,
//! which remembers the result of the first. Only the current poll knows who has answered what; of earlier ones, the
//! room keeps just the counts.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::notice::{Notice, notice};
use super::picture::without_nulls;
use super::results::{Reader, Results, cell, quoted};
pub(super) use super::wire::PollPhase as Phase;
use super::wire::{self, Vote};

/// The counts of all polls are a part of the file that each command saves, so their number needs a bound.
const MAX_POLLS: usize = 500;

#[derive(Clone, Serialize, Deserialize)]
pub(super) struct Poll {
    id: u64,
    pub(super) phase: Phase,
    /// The ID of the scene after which it was asked.
    scene: u64,
    /// The title of the part.
    part: String,
    /// A `GradedQuestion` with its claims, or a `LectureQuestion`.
    graded: Value,
    /// The choices of each participant.
    answers: BTreeMap<String, Vec<String>>,
    /// The first vote, if this is the second.
    #[serde(default)]
    first: Option<Vote>,
}

#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Polls {
    pub(super) current: Option<Poll>,
    count: usize,
    /// The ID of a scene, and how many of its questions have had their answers.
    #[serde(default)]
    finished: (u64, usize),
    /// The same count for the scene of the lecture to which a detour returns, where that scene gets a new ID.
    #[serde(default)]
    pub(super) answered_before_detour: usize,
    #[serde(flatten)]
    results: Results,
}

/// What a poll needs of its question. The rest, such as the reasons, only passes through to the pages.
#[derive(Default, Deserialize)]
#[serde(default)]
struct Question {
    text: String,
    kind: String,
    is_now: Option<bool>,
    after: Option<usize>,
    choices: Vec<Choice>,
}

#[derive(Deserialize)]
struct Choice {
    id: String,
    label: Option<String>,
    is_right: bool,
}

impl Question {
    /// Such a question takes exactly one choice. Any other takes several, or none.
    fn takes_one(&self) -> bool {
        self.kind == "yes-no" || self.kind == "one"
    }
}

impl Poll {
    fn question(&self) -> Question {
        Question::deserialize(&self.graded).unwrap_or_default()
    }

    /// Whether the scene on screen has the answer, and not the next one.
    pub(super) fn is_now(&self) -> bool {
        self.question().is_now != Some(false)
    }

    pub(super) fn answer_of(&self, token: &str) -> Option<&Vec<String>> {
        self.answers.get(token)
    }

    pub(super) fn answered(&self) -> usize {
        self.answers.len()
    }

    /// The result of this vote so far.
    fn vote(&self) -> Vote {
        let choices = self.question().choices;
        let count =
            |is_counted: &dyn Fn(&Vec<String>) -> bool| self.answers.values().filter(|it| is_counted(it)).count();
        Vote {
            counts: choices.iter().map(|choice| count(&|chosen| chosen.contains(&choice.id))).collect(),
            none: count(&Vec::is_empty),
            answered: self.answered(),
            right: Some(count(&|chosen| choices.iter().all(|choice| choice.is_right == chosen.contains(&choice.id)))),
        }
    }

    /// 1, or 2 after a discussion.
    fn vote_number(&self) -> usize {
        1 + usize::from(self.first.is_some())
    }

    /// What the presenter may know.
    pub(super) fn votes(&self) -> Vec<Vote> {
        self.first.iter().cloned().chain([self.vote()]).collect()
    }

    /// What everybody may know. During the second vote, that does not include the result of the first.
    pub(super) fn public(&self) -> wire::Poll {
        let Question { text, kind, choices, after, .. } = self.question();
        wire::Poll {
            id: self.id,
            phase: self.phase,
            text,
            kind,
            labels: choices.iter().map(|choice| choice.label.clone()).collect(),
            choices: choices.into_iter().map(|choice| choice.id).collect(),
            covers_figure: after == Some(0),
            vote: self.vote_number(),
            votes: match self.phase {
                Phase::Open => Vec::new(),
                Phase::Closed => self.votes().into_iter().map(|vote| Vote { right: None, ..vote }).collect(),
                Phase::Revealed => self.votes(),
            },
            graded: (self.phase == Phase::Revealed).then(|| without_nulls(self.graded.clone())),
        }
    }

    /// Its lines of CSV: one for each choice, and one for those who chose nothing.
    fn rows(&self) -> String {
        let question = self.question();
        let Vote { counts, none, answered, right } = self.vote();
        let start = format!("{},{},{}", self.id, cell(&self.part), cell(&question.text));
        let end = format!("{answered},{},{}", self.vote_number(), right.unwrap_or(0));
        let row = |(Choice { id, label, is_right }, count): (&Choice, usize)| {
            let choice = label.as_ref().map_or(id.clone(), |label| quoted(&format!("{id}) {label}")));
            format!("{start},{choice},{is_right},{count},{end}\r\n")
        };
        let is_right = question.choices.iter().all(|choice| !choice.is_right);
        let nothing = Choice { id: "none".to_string(), label: None, is_right };
        question
            .choices
            .iter()
            .zip(counts)
            .chain((!question.takes_one()).then_some((&nothing, none)))
            .map(row)
            .collect()
    }
}

impl Polls {
    pub(super) fn open(&mut self, scene: u64, part: &str, graded: Value) -> Result<(), Notice> {
        let part = part.to_string();
        let answers = BTreeMap::new();
        self.start(Poll { id: 0, phase: Phase::Open, scene, part, graded, answers, first: None })
    }

    /// Everybody votes afresh, so an answer that nobody repeats does not count twice.
    pub(super) fn vote_again(&mut self) -> Result<(), Notice> {
        let poll = self.current.as_ref().filter(|poll| poll.phase != Phase::Revealed && poll.first.is_none());
        let poll = poll.ok_or_else(|| {
            notice!(
                "presenter.no-second-vote"(),
                "a second vote is possible only after the first vote and before the answer is shown"
            )
        })?;
        self.start(Poll { phase: Phase::Open, answers: BTreeMap::new(), first: Some(poll.vote()), ..poll.clone() })
    }

    /// Gives a poll its ID, and puts it on the screens.
    fn start(&mut self, poll: Poll) -> Result<(), Notice> {
        if self.count >= MAX_POLLS {
            return Err(notice!(
                "presenter.too-many-polls"(limit = MAX_POLLS),
                "this room has reached the limit of {limit} polls: start a new room"
            ));
        }
        self.dismiss();
        self.count += 1;
        self.current = Some(Poll { id: self.count as u64, ..poll });
        Ok(())
    }

    /// How many questions after this scene have had their answers.
    pub(super) fn answered_after(&self, scene: u64) -> usize {
        if self.finished.0 == scene { self.finished.1 } else { 0 }
    }

    /// The same, and also counts the question whose answer is on screen now.
    pub(super) fn revealed_after(&self, scene: u64) -> usize {
        let shows_answer =
            self.current.as_ref().is_some_and(|poll| poll.scene == scene && poll.phase == Phase::Revealed);
        self.answered_after(scene) + usize::from(shows_answer)
    }

    /// Whether this scene is on screen as the answer to a question about the scene before it.
    pub(super) fn is_answered_by(&self, scene: u64) -> bool {
        self.current.as_ref().is_some_and(|poll| poll.scene != scene && poll.phase == Phase::Revealed)
    }

    /// Dismisses the poll, and makes way for the next question of its scene.
    pub(super) fn finish(&mut self) {
        if let Some(&Poll { scene, .. }) = self.current.as_ref() {
            self.finished = (scene, self.answered_after(scene) + 1);
        }
        self.dismiss();
    }

    /// Skips the questions of this scene that had their answers before the detour.
    pub(super) fn end_detour(&mut self, scene: u64) {
        self.finished = (scene, self.answered_before_detour);
    }

    pub(super) fn phase(&self) -> Option<Phase> {
        self.current.as_ref().map(|poll| poll.phase)
    }

    /// Takes the poll off the screens, and keeps its counts.
    pub(super) fn dismiss(&mut self) {
        self.results.rows.extend(self.current.take().map(|poll| poll.rows()));
    }

    /// Takes a poll back by one phase, and dismisses one that has none to go back to. Returns whether there was a poll.
    pub(super) fn take_back(&mut self) -> Result<bool, Notice> {
        let Some(poll) = &mut self.current else { return Ok(false) };
        match poll.phase {
            Phase::Revealed if poll.is_now() => poll.phase = Phase::Closed,
            Phase::Closed => poll.phase = Phase::Open,
            // One stray press would cost the comparison.
            Phase::Open if poll.first.is_some() => {
                return Err(notice!(
                    "presenter.first-vote-stays"(),
                    "the first vote cannot be reopened: go forward, or press N to leave this question"
                ));
            }
            _ => self.dismiss(),
        }
        Ok(true)
    }

    pub(super) fn answer(&mut self, token: &str, id: u64, choices: Option<Vec<String>>) -> Result<(), Notice> {
        let poll = self.current.as_mut().filter(|poll| poll.id == id && poll.phase == Phase::Open);
        let poll = poll.ok_or_else(|| notice!("room.poll-closed"(), "this question is closed"))?;
        let Some(choices) = choices else {
            poll.answers.remove(token);
            return Ok(());
        };
        let question = poll.question();
        let known = question.choices.iter().map(|choice| choice.id.clone());
        let chosen: Vec<String> = known.filter(|id| choices.contains(id)).collect();
        if chosen.len() != choices.len() {
            return Err(Notice::untranslated(
                "invalid answer: expected only choices of this question, each at most once",
            ));
        }
        if question.takes_one() && chosen.len() != 1 {
            return Err(Notice::untranslated("invalid answer: expected exactly one of this question's choices"));
        }
        poll.answers.insert(token.to_string(), chosen);
        Ok(())
    }

    /// The counts of all polls as CSV.
    pub(super) fn results(&self, reader: Reader) -> String {
        self.results.file(&self.current.as_ref().map(Poll::rows).unwrap_or_default(), reader)
    }
}
