//! One line of a script: what to wait for, and what to do then.
//!
//! | line | what it does |
//! | --- | --- |
//! | `crash n1` | does a step now; any text of a [`Step`](crate::sim::Step) |
//! | `deliver n1->n3 RequestVote`, `drop ..`, `duplicate ..`, `delay .. 20ms` | changes the oldest message of this kind on this link |
//! | `deliver n1->n3` | delivers the oldest message on this link |
//! | `deliver all LINKS`, `drop all LINKS` | delivers or drops all messages of these links, the oldest first; LINKS as in `cut LINKS` |
//! | `settle` | delivers all messages and all answers to them, the oldest first; no timer runs out, and no time passes |
//! | `say "SENTENCE"`, `say NAME "SENTENCE"` | starts a scene with this sentence; changes nothing |
//! | `note "TEXT"` | a note of the scene for its presenter; changes nothing |
//! | `point entry 3 on n1 n2`, `point servers n1`, .. | frames what the sentence of the scene names; changes nothing |
//! | `ask "QUESTION" CONDITION [because "REASON"]` | asks the learner what the next scene will show; see [`Ask`](crate::scenario::Ask) |
//! | `goal "TASK" CONDITION`, `limit`, `hint`, `solution` | a task for the learner; see [`GoalLine`] |
//! | `expect CONDITION` | stops the run if the condition does not hold |
//! | `expect refused STEP`, `expect refused STEP because KIND` | stops the run if the step succeeds, or is refused for another reason |
//! | `at 250ms LINE`, `at 250ms#312 LINE` | runs the cluster until this time (and this number of steps), then continues the line |
//! | `when CONDITION LINE` | runs the cluster until the condition holds, then continues the line |
//! | `at 250ms`, `when CONDITION` | only waits |
//!
//! `leader` and `follower` can stand for a node. The node is chosen when the run reaches the line; see
//! [`Roles`](crate::sim::Roles).
//!
//! Time only passes in lines with `at` or `when`, so a script can play a protocol message by message. Spaces separate
//! words, and `#` starts a comment.

mod advice;

use std::fmt;

use crate::playground::ProtocolCard;
use crate::playground::timeline::Moment;
use crate::scenario::{Condition, GoalLine, ScriptAction};
use crate::sim::{ShortRequest, read_as_typed, short_request};

/// The parser tries each possible end of a sentence, so a line takes quadratic time.
const MAX_LINE_BYTES: usize = 10_000;

/// One line of a script.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// What to wait for.
    pub wait: Option<Wait>,
    /// What to do then. `None` if the line only waits.
    pub action: Option<ScriptAction>,
}

/// What a line waits for. The cluster runs in the meantime.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Wait {
    /// A moment.
    At(Moment),
    /// A condition.
    For(Condition),
}

impl Line {
    /// Parses a line. `card` has the names of the protocol's timers and messages. Returns `None` for an empty line and
    /// for a comment.
    ///
    /// # Errors
    ///
    /// A sentence that says what is wrong and what was expected.
    pub fn parse(text: &str, card: &ProtocolCard) -> Result<Option<Line>, String> {
        Line::read(text, card, &mut |_| Ok(()))
    }

    /// Like [`Line::parse`]. A line that `check` refuses is respelt like one that does not parse.
    pub(crate) fn read(
        text: &str,
        card: &ProtocolCard,
        check: &mut dyn FnMut(&Line) -> Result<(), String>,
    ) -> Result<Option<Line>, String> {
        if text.len() > MAX_LINE_BYTES {
            return Err(format!("this line is too long ({} bytes): the limit is {MAX_LINE_BYTES}", text.len()));
        }
        let read = |text: &str| {
            let line = Line::read_exactly(text, card)?;
            if let Some(line) = &line {
                check(line)?;
            }
            Ok(line)
        };
        read_as_typed(text, || card.messages(), read).map_err(|why| advice::rewrite(text, card).unwrap_or(why))
    }

    pub(crate) fn is_point(&self) -> bool {
        self.action.as_ref().is_some_and(|action| action.point_text().is_some())
    }

    /// The request of a line, if it is in a short form such as `x=1`.
    pub(super) fn short_request(text: &str, card: &ProtocolCard) -> Option<ShortRequest> {
        short_request(text, || card.messages(), |text| Line::read_exactly(text, card).is_ok())
    }

    fn read_unchecked(text: &str, card: &ProtocolCard) -> Option<Line> {
        read_as_typed(text, || card.messages(), |text| Line::read_exactly(text, card)).ok()?
    }

    fn read_exactly(text: &str, card: &ProtocolCard) -> Result<Option<Line>, String> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let (wait, rest) = match &words[..] {
            [] => return Ok(None),
            [comment, ..] if comment.starts_with('#') => return Ok(None),
            ["at", when, rest @ ..] => (Some(Wait::At(when.parse()?)), rest),
            ["at"] => return Err("`at` is not complete: expected a time, such as `at 250ms crash n1`".to_string()),
            ["when", rest @ ..] => {
                let (condition, rest) = Condition::parse(rest)?;
                (Some(Wait::For(condition)), rest)
            }
            rest => (None, rest),
        };
        let action = match rest {
            [] => None,
            _ => Some(ScriptAction::parse(rest, card)?),
        };
        Ok(Some(Line { wait, action }))
    }
}

impl fmt::Display for Line {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.wait {
            Some(Wait::At(when)) => write!(f, "at {when}")?,
            Some(Wait::For(condition)) => write!(f, "when {condition}")?,
            None => {}
        }
        match &self.action {
            Some(action) if self.wait.is_some() => write!(f, " {action}"),
            Some(action) => action.fmt(f),
            None => Ok(()),
        }
    }
}

impl GoalLine {
    /// The line, if it describes a task.
    pub(super) fn of(line: &Line) -> Option<&GoalLine> {
        match &line.action {
            Some(ScriptAction::Goal(line)) => Some(line),
            _ => None,
        }
    }

    /// Whether the lines after this one are a solution.
    pub(super) fn starts_solution(line: &Line) -> bool {
        GoalLine::of(line) == Some(&GoalLine::Solution)
    }
}
