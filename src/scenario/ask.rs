//! Questions to a learner: `ask "Who votes for n3?" vote ? = n3`.
//!
//! A question stands between two scenes. The learner predicts, the next scene shows what happens, and then the cluster
//! says for each choice whether it was right, and why. No answer is written by hand.

use std::fmt;
use std::str::FromStr;

use serde::Serialize;

use crate::playground::explain::{Asked, Claim, Question};
use crate::playground::{Explanations, Playground};
use crate::protocol::{Listed, Sentence, Value, claim, node_id};
use crate::scenario::goal_line::after_quoted;
use crate::scenario::{Condition, NodeField};
use crate::types::{NodeId, NodeSet};

/// Stands for each choice in the condition of a question.
const CHOICE: &str = "?";
/// Claims that only state a result, so that the next one has to give the reason.
const RESULTS: [&str; 5] = ["committed", "leads", "role", "waiting", "election-duration"];
/// Claims and events that say the result along with its reason, so that the claim before them would only repeat it.
const COMPLETE: [&str; 4] = ["elected", "ballot-won", "slot-chosen", "read-unconfirmed"];
/// Claims that are too general or too long for a question.
const ASIDES: [&str; 7] =
    ["rule", "follows", "unexamined", "can-be-overwritten", "can-be-committed", "no-overwrite-found", "other-entry"];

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
        after_quoted(words, incomplete, Ask::new)
    }

    fn new(text: &str, condition: &str) -> Result<Ask, String> {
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
        Ok(Ask { text: text.to_string(), is_now, condition, choices })
    }

    /// What follows the text in its line.
    pub(crate) fn condition_text(&self) -> String {
        format!("{}{}", if self.is_now { "now " } else { "" }, self.condition.join(" "))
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
        let why = cluster.explanations().map_err(|error| error.to_string())?;
        let mut choices = Vec::new();
        let mut all = Vec::new();
        for id in ids {
            let (holds, claims) = explain(&fill(&self.condition, &id)?, cluster, &why)?;
            let texts: Vec<&str> = claims.iter().map(|claim| &claim.text[..]).collect();
            choices.push(Choice { is_right: holds != (id == "no"), id, reason: texts.join(" ") });
            all.push(claims);
        }
        let question = GradedQuestion { text: self.text.clone(), kind: self.choices, is_now: self.is_now, choices };
        Ok(ExplainedQuestion { claims: all, question })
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

/// Whether a condition holds, and why, in one or two claims.
fn explain(condition: &Condition, cluster: &Playground, why: &Explanations<'_>) -> Result<(bool, Vec<Claim>), String> {
    let (is_right, seen) = condition.observe(cluster)?;
    let condition = &condition.subject(cluster);
    let holds = condition.observe(cluster)?.0;
    let ask = |question: Question| {
        why.facts_about(Asked::About(question)).map(|it| it.claims).map_err(|error| error.to_string())
    };
    let say = |claim: Sentence| vec![Claim::new("", &claim, &node_id)];
    let mut claims = match condition {
        Condition::Leader(_) | Condition::NoLeader | Condition::TwoLeaders => ask(Question::Leader)?,
        Condition::Electable(node) => why.candidacy(*node).map_err(|error| error.to_string())?,
        Condition::Node(node, NodeField::Vote, candidate) if holds && candidate.parse::<NodeId>().is_ok() => {
            let whom = if *candidate == node.to_string() { "itself".to_string() } else { candidate.clone() };
            say(claim!("voted"(node, candidate), "{node} votes for {}.", whom))
        }
        Condition::Node(node, ..) | Condition::Up(node, _) if !is_up(*node, cluster) => {
            say(claim!("down"(nodes = Listed(NodeSet::EMPTY.with(*node))), "{nodes} is down."))
        }
        Condition::Node(node, NodeField::Vote, candidate) => {
            let mut refusals = ask(Question::Refusal(*node))?;
            refusals.retain(|claim| claim.values.get("candidate").map(Value::to_string).as_ref() == Some(candidate));
            refusals
        }
        Condition::Node(node, NodeField::Role | NodeField::Term, _) => ask(Question::Node(*node))?,
        Condition::Committed(slot @ 1..) => ask(Question::Entry { of: None, slot: *slot })?,
        Condition::Answered(client, _) | Condition::Waits(client, _) | Condition::Answer(client, _) => {
            ask(Question::Request { client: *client, seq: None })?
        }
        Condition::Violation(Some(_)) if holds => ask(Question::Violation)?,
        _ => Vec::new(),
    };
    claims.retain(|claim| !ASIDES.contains(&claim.kind));
    // A condition counts a slot as committed only once a process has learned that.
    if claims.first().is_some_and(|first| first.kind == "chosen-unlearned") {
        claims.retain(|claim| !["chosen-unlearned", "never-overwritten"].contains(&claim.kind));
    }
    // The learner sees the entry, and needs only the reason.
    if claims.len() > 1 && claims[0].kind == "not-committed" {
        claims.remove(0);
    }
    claims.truncate(if claims.first().is_some_and(|first| RESULTS.contains(&first.kind)) { 2 } else { 1 });
    if let [_, reason] = &mut claims[..] {
        let value = |name: &str| reason.values.get(name).map(Value::to_string);
        let kind = value("event").unwrap_or_else(|| reason.kind.to_string());
        // The line of the event list is too terse to stand alone.
        if let ("slot-chosen", [Some(slot), Some(accepted), Some(of)]) = (&*kind, ["slot", "accepted", "of"].map(value))
        {
            reason.text = format!("Slot {slot} is chosen: {accepted} of {of} acceptors have accepted its command.");
        }
        if COMPLETE.contains(&&*kind) {
            claims.remove(0);
        }
    }
    Ok((is_right, if claims.is_empty() { say(claim!("note"(), "{}.", seen)) } else { claims }))
}

fn is_up(node: NodeId, cluster: &Playground) -> bool {
    cluster.view_without_messages(Some(1)).nodes.iter().any(|card| card.id == node && card.up)
}

impl fmt::Display for Ask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ask \"{}\" {}", self.text, self.condition_text())
    }
}
