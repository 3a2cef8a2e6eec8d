//! Questions to a learner: `ask "Who votes for n3?" vote ? = n3`.
//!
//! A question stands between two scenes. The learner predicts, the next scene shows what happens, and then the cluster
//! says for each choice whether it was right, and why (`reasons.rs`). No answer is written by hand.
//!
//! The cluster can explain only the condition, and the words of a question often mean more: "May n1 take a snapshot?"
//! is graded by `committed 6`. So the author can end the line with a reason of their own: `because "…"`.

mod reasons;

use std::fmt;
use std::str::FromStr;

use serde::Serialize;

use crate::playground::Playground;
use crate::playground::explain::Claim;
use crate::scenario::goal_line::after_quoted;
use crate::scenario::{Condition, NodeField};
use crate::sim::unquote;

/// Stands for each choice in the condition of a question.
const CHOICE: &str = "?";
/// Separates the condition from the author's reason.
const BECAUSE: &str = " because ";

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
    /// The author's reason for the right answer.
    because: Option<String>,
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

/// A graded question for the page, which translates the reasons by their claims.
#[derive(Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
pub(crate) struct ExplainedQuestion {
    /// For each choice, the claims that its reason consists of.
    claims: Vec<Vec<Claim>>,
    /// The author's reason for the right answer.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[cfg_attr(test, ts(optional))]
    because: Option<String>,
    /// Whether it asks who leads now, so that a figure would give the answer away by showing the roles.
    hides_roles: bool,
    /// The question.
    #[serde(flatten)]
    question: GradedQuestion,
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
        let incomplete = "`ask` is not complete: expected `ask \"Who votes for n3?\" vote ? = n3`";
        after_quoted(words, incomplete, Ask::with_reason)
    }

    /// `rest` is a condition, with or without `because "…"` after it.
    fn with_reason(text: &str, rest: &str) -> Result<Ask, String> {
        // `because` is no reserved word: a key or a value in the condition may contain it.
        for (start, word) in rest.match_indices(BECAUSE) {
            let reason = unquote(&rest[start + word.len()..]).map(str::trim).filter(|reason| !reason.is_empty());
            if let Some(reason) = reason {
                return Ok(Ask { because: Some(reason.to_string()), ..Ask::new(text, &rest[..start])? });
            }
        }

        // If the condition is valid up to a `because`, the real mistake is that the reason is not quoted.
        let before_reason = rest.split_once(BECAUSE.trim_end()).map(|(condition, _)| condition);
        let has_bare_reason = before_reason.is_some_and(|condition| Ask::new(text, condition).is_ok());
        match Ask::new(text, rest) {
            Err(_) if has_bare_reason => {
                Err("`because` is not complete: expected a sentence in quotation marks".into())
            }
            result => result,
        }
    }

    fn new(text: &str, condition: &str) -> Result<Ask, String> {
        let (is_now, condition) = match condition.strip_prefix("now ") {
            Some(rest) => (true, rest),
            None => (false, condition),
        };
        let condition: Vec<String> = condition.split(' ').map(ToString::to_string).collect();

        let placeholders = condition.iter().filter(|word| *word == CHOICE).count();
        let parse = |choice: &str| fill(&condition, choice);
        let choices = match placeholders {
            0 => parse("").map(|_| Choices::YesNo)?,
            // The choices are whatever makes the condition parse: nodes, or else entries.
            1 => match parse("n1") {
                Ok(_) => Choices::Nodes,
                Err(why) => parse("1").map(|_| Choices::Entries).map_err(|_| why)?,
            },
            _ => {
                return Err(format!(
                    "`{}` contains more than one `?`: a question can have only one",
                    condition.join(" ")
                ));
            }
        };
        Ok(Ask { text: text.to_string(), is_now, condition, choices, because: None })
    }

    /// What follows the text in its line.
    pub(crate) fn condition_text(&self) -> String {
        let now = if self.is_now { "now " } else { "" };
        let because = self.because.as_ref().map(|reason| format!("{BECAUSE}\"{reason}\"")).unwrap_or_default();
        format!("{now}{}{because}", self.condition.join(" "))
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
        Ok(self.grade_with_claims(cluster)?.question)
    }

    pub(crate) fn grade_with_claims(&self, cluster: &Playground) -> Result<ExplainedQuestion, String> {
        let view = cluster.view_without_messages(None);
        let last_slot = view.nodes.iter().map(|card| card.node.last_slot).max().unwrap_or_default();
        let ids: Vec<String> = match self.choices {
            Choices::Nodes => view.nodes.iter().map(|card| card.id.to_string()).collect(),
            Choices::Entries => (1..=last_slot).map(|slot| slot.to_string()).collect(),
            Choices::YesNo => vec!["yes".to_string(), "no".to_string()],
        };

        let explanations = cluster.explanations().map_err(|error| error.to_string())?;
        let mut choices = Vec::new();
        let mut claims_of_choices = Vec::new();
        for id in ids {
            let (holds, claims) = reasons::explain(&fill(&self.condition, &id)?, cluster, &explanations)?;
            let texts: Vec<&str> = claims.iter().map(|claim| &claim.text[..]).collect();
            let is_right = if id == "no" { !holds } else { holds };
            choices.push(Choice { id, is_right, reason: texts.join(" ") });
            claims_of_choices.push(claims);
        }

        Ok(ExplainedQuestion {
            claims: claims_of_choices,
            because: self.because.clone(),
            hides_roles: self.is_now && is_about_roles(&self.first_condition()?.subject(cluster)),
            question: GradedQuestion { text: self.text.clone(), kind: self.choices, is_now: self.is_now, choices },
        })
    }
}

fn is_about_roles(condition: &Condition) -> bool {
    matches!(
        condition,
        Condition::Leader(_) | Condition::NoLeader | Condition::TwoLeaders | Condition::Node(_, NodeField::Role, _)
    )
}

impl FromStr for Ask {
    type Err = String;

    fn from_str(line: &str) -> Result<Self, String> {
        let words: Vec<&str> = line.split_whitespace().collect();
        match &words[..] {
            ["ask", rest @ ..] => Ask::parse(rest),
            _ => Err(format!(
                "invalid question `{line}`: expected a line such as `ask \"Who votes for n3?\" vote ? = n3`"
            )),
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

impl fmt::Display for Ask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ask \"{}\" {}", self.text, self.condition_text())
    }
}
