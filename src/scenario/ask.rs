//! Questions to a learner: `ask "Who votes for n3?" vote ? = n3`.
//!
//! A question stands between two scenes. The learner predicts, the next scene shows what happens, and then the cluster
//! says for each choice whether it was right, and why. No answer is written by hand.

use std::fmt;
use std::str::FromStr;

use serde::Serialize;

use crate::playground::Playground;
use crate::playground::explain::Question;
use crate::protocol::FullBuild;
use crate::scenario::goal_line::after_quoted;
use crate::scenario::{Condition, NodeField};
use crate::types::NodeId;

/// Stands for each choice in the condition of a question.
const CHOICE: &str = "?";
/// A shorter reason needs another sentence, such as after "Entry 1 is committed."
const SHORTEST_REASON: usize = 30;

/// A question to a learner.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Ask {
    /// The question, for people.
    pub text: String,
    /// Whether it is about the moment of the question. Otherwise it is about the end of the next scene.
    pub is_now: bool,
    /// The words of a condition. `?` stands for each choice; without it, the choices are yes and no.
    condition: Vec<String>,
    choices: Choices,
    /// In the small build, no question can exist. So the compiler leaves out all code for them.
    _proof: FullBuild,
}

/// What a learner can choose from.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(rename_all = "kebab-case")]
pub enum Choices {
    /// Some of the nodes.
    Nodes,
    /// Some of the entries, by their index.
    Entries,
    /// Yes or no.
    YesNo,
}

/// A question with its right answer.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct GradedQuestion {
    /// The question.
    pub text: String,
    /// What the learner can choose from.
    pub kind: Choices,
    /// Whether it is about the moment of the question, and not about the end of the next scene.
    pub is_now: bool,
    /// All choices in their order.
    pub choices: Vec<Choice>,
}

/// One choice, and whether it is right.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub struct Choice {
    /// `n3`, the index of an entry, `yes` or `no`.
    pub id: String,
    /// Whether the learner should choose it.
    pub is_right: bool,
    /// Why, in one or two sentences.
    pub reason: String,
}

impl Ask {
    /// Parses everything after `ask`.
    pub(super) fn parse(words: &[&str]) -> Result<Ask, String> {
        let proof = FullBuild::get()?;
        let incomplete = "`ask` is not complete: expected `ask \"Who votes for n3?\" vote ? = n3`";
        after_quoted(words, incomplete, |text, condition| Ask::new(text, condition, proof))
    }

    fn new(text: &str, condition: &str, proof: FullBuild) -> Result<Ask, String> {
        let (is_now, condition) = match condition.strip_prefix("now ") {
            Some(rest) => (true, rest),
            None => (false, condition),
        };
        let condition: Vec<String> = condition.split(' ').map(ToString::to_string).collect();
        let count = condition.iter().filter(|word| *word == CHOICE).count();
        let parse = |choice: &str| fill(&condition, choice);
        let choices = match count {
            0 => parse("").map(|_| Choices::YesNo)?,
            1 => match parse("n1") {
                Ok(_) => Choices::Nodes,
                Err(why) => parse("1").map(|_| Choices::Entries).map_err(|_| why)?,
            },
            _ => return Err(format!("`{}` has more than one `?`: expected one", condition.join(" "))),
        };
        Ok(Ask { text: text.to_string(), is_now, condition, choices, _proof: proof })
    }

    /// The condition for the first choice, to check it before the run.
    pub(super) fn first_condition(&self) -> Result<Condition, String> {
        fill(&self.condition, if self.choices == Choices::Entries { "1" } else { "n1" })
    }

    /// Says for each choice whether it is right at this moment, and why.
    ///
    /// # Errors
    ///
    /// If the condition names a node or a client that does not exist.
    pub fn grade(&self, cluster: &Playground) -> Result<GradedQuestion, String> {
        let view = cluster.view_without_messages(None);
        let last_slot = view.nodes.iter().map(|card| card.node.last_slot).max().unwrap_or_default();
        let ids: Vec<String> = match self.choices {
            Choices::Nodes => view.nodes.iter().map(|card| card.id.to_string()).collect(),
            Choices::Entries => (1..=last_slot).map(|slot| slot.to_string()).collect(),
            Choices::YesNo => vec!["yes".to_string(), "no".to_string()],
        };
        let choice = |id: String| {
            let (holds, reason) = explain(&fill(&self.condition, &id)?, cluster)?;
            Ok(Choice { is_right: holds != (id == "no"), id, reason })
        };
        let choices = ids.into_iter().map(choice).collect::<Result<_, String>>()?;
        Ok(GradedQuestion { text: self.text.clone(), kind: self.choices, is_now: self.is_now, choices })
    }
}

impl FromStr for Ask {
    type Err = String;

    fn from_str(line: &str) -> Result<Self, String> {
        let words: Vec<&str> = line.split_whitespace().collect();
        match &words[..] {
            ["ask", rest @ ..] => Ask::parse(rest),
            _ => Err(format!("`{line}` is not a question: expected `ask \"Who votes for n3?\" vote ? = n3`")),
        }
    }
}

/// Puts a choice into the condition of a question.
fn fill(condition: &[String], choice: &str) -> Result<Condition, String> {
    let words: Vec<&str> = condition.iter().map(|word| if word == CHOICE { choice } else { word.as_str() }).collect();
    match Condition::parse(&words)? {
        (condition, []) => Ok(condition),
        (condition, rest) => {
            Err(format!("unexpected `{}` after `{condition}`: expected the end of the line", rest.join(" ")))
        }
    }
}

/// Whether a condition holds, and why.
fn explain(condition: &Condition, cluster: &Playground) -> Result<(bool, String), String> {
    let (is_right, seen) = condition.observe(cluster)?;
    let condition = &condition.subject(cluster);
    let holds = condition.observe(cluster)?.0;
    let why = |question: Question| -> Result<String, String> {
        let answer = cluster.why(&question).map_err(|error| error.to_string())?;
        Ok(short_reason(answer.reasons.iter().map(|reason| reason.text.as_str())))
    };
    let reason = match condition {
        Condition::Leader(_) | Condition::NoLeader | Condition::TwoLeaders => why(Question::Leader)?,
        Condition::Electable(node) => {
            let candidacies = cluster.candidacies();
            let reasons = candidacies.iter().filter(|each| each.node == *node).flat_map(|each| &each.reasons);
            short_reason(reasons.map(|reason| reason.text.as_str()))
        }
        Condition::Node(node, NodeField::Vote, candidate) if holds && *candidate == node.to_string() => {
            format!("{node} votes for itself.")
        }
        Condition::Node(node, NodeField::Vote, candidate) if holds => format!("{node} votes for {candidate}."),
        Condition::Node(node, NodeField::Vote, _) if is_up(*node, cluster) => why(Question::Refusal(*node))?,
        Condition::Node(node, ..) if !is_up(*node, cluster) => format!("{node} is down."),
        Condition::Node(node, NodeField::Role | NodeField::Term | NodeField::Vote, _) => why(Question::Node(*node))?,
        Condition::Committed(slot) => why(Question::Entry { of: None, slot: *slot })?,
        Condition::Answered(client, _) | Condition::Waits(client, _) | Condition::Answer(client, _) => {
            why(Question::Request { client: *client, seq: None })?
        }
        Condition::Violation(Some(_)) if holds => why(Question::Violation)?,
        Condition::ByRole(_) => format!("{seen}."),
        condition if holds && is_right => format!("{condition}."),
        _ => format!("{seen}."),
    };
    Ok((is_right, reason))
}

fn is_up(node: NodeId, cluster: &Playground) -> bool {
    cluster.view_without_messages(Some(1)).nodes.iter().any(|card| card.id == node && card.up)
}

/// The first sentences of an explanation. A learner does not need the time of an event.
fn short_reason<'a>(reasons: impl Iterator<Item = &'a str>) -> String {
    let mut text = String::new();
    for reason in reasons {
        let event = reason.strip_prefix("At ").and_then(|rest| rest.split_once(' ')).map(|(_, event)| event);
        text = format!("{text} {}", event.unwrap_or(reason)).trim_start().to_string();
        if text.len() >= SHORTEST_REASON {
            break;
        }
    }
    text
}

impl fmt::Display for Ask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let now = if self.is_now { "now " } else { "" };
        write!(f, "ask \"{}\" {now}{}", self.text, self.condition.join(" "))
    }
}
