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
            // The choices are whatever makes the condition parse: nodes, or else entries.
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
        let mut claims_of_choices = Vec::new();
        for id in ids {
            let (holds, claims) = explain(&fill(&self.condition, &id)?, cluster, &why)?;
            let texts: Vec<&str> = claims.iter().map(|claim| &claim.text[..]).collect();
            let is_right = if id == "no" { !holds } else { holds };
            choices.push(Choice { is_right, id, reason: texts.join(" ") });
            claims_of_choices.push(claims);
        }
        let question = GradedQuestion { text: self.text.clone(), kind: self.choices, is_now: self.is_now, choices };
        Ok(ExplainedQuestion { claims: claims_of_choices, question })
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
    let (holds, seen) = condition.observe(cluster)?;
    // `not leader n2` has the same reasons as `leader n2`.
    let claims = claims_about(&condition.subject(cluster), cluster, why)?;
    let reason = shorten_for_learner(claims);
    if reason.is_empty() {
        return Ok((holds, only_claim(&claim!("note"(), "{}.", seen))));
    }
    Ok((holds, reason))
}

/// What "Why?" can say about a condition, the most important claim first. Empty if no question fits the condition.
fn claims_about(condition: &Condition, cluster: &Playground, why: &Explanations<'_>) -> Result<Vec<Claim>, String> {
    let (holds, _) = condition.observe(cluster)?;
    let ask = |question: Question| match why.facts_about(Asked::About(question)) {
        Ok(explained) => Ok(explained.claims),
        Err(error) => Err(error.to_string()),
    };
    match condition {
        Condition::Leader(_) | Condition::NoLeader | Condition::TwoLeaders => ask(Question::Leader),
        Condition::Electable(node) => why.candidacy(*node).map_err(|error| error.to_string()),
        // The expected vote can also be `none`, which is no node.
        Condition::Node(node, NodeField::Vote, candidate) if holds && candidate.parse::<NodeId>().is_ok() => {
            let whom = if *candidate == node.to_string() { "itself".to_string() } else { candidate.clone() };
            Ok(only_claim(&claim!("voted"(node, candidate), "{node} votes for {}.", whom)))
        }
        Condition::Node(node, ..) | Condition::Up(node, _) if !is_up(*node, cluster) => {
            let nodes = Listed(NodeSet::EMPTY.with(*node));
            Ok(only_claim(&claim!("down"(nodes), "{nodes} is down.")))
        }
        Condition::Node(node, NodeField::Vote, candidate) => {
            // The node's last refusal explains the missing vote only if it went to this candidate.
            let mut refusals = ask(Question::Refusal(*node))?;
            refusals.retain(|claim| text_of(claim, "candidate").as_ref() == Some(candidate));
            Ok(refusals)
        }
        Condition::Node(node, NodeField::Role | NodeField::Term, _) => ask(Question::Node(*node)),
        Condition::Committed(slot @ 1..) => ask(Question::Entry { of: None, slot: *slot }),
        Condition::Answered(client, _) | Condition::Waits(client, _) | Condition::Answer(client, _) => {
            ask(Question::Request { client: *client, seq: None })
        }
        Condition::Violation(Some(_)) if holds => ask(Question::Violation),
        _ => Ok(Vec::new()),
    }
}

/// Cuts a whole answer down to its first claim, plus the second one if the first states only a result.
fn shorten_for_learner(mut claims: Vec<Claim>) -> Vec<Claim> {
    claims.retain(|claim| !ASIDES.contains(&claim.kind));
    // A condition counts a slot as committed only once a process has learned that, so these would contradict it.
    if claims.first().is_some_and(|first| first.kind == "chosen-unlearned") {
        claims.retain(|claim| !["chosen-unlearned", "never-overwritten"].contains(&claim.kind));
    }
    // The learner sees the entry, and needs only the reason.
    if claims.len() > 1 && claims[0].kind == "not-committed" {
        claims.remove(0);
    }

    let starts_with_result = claims.first().is_some_and(|first| RESULTS.contains(&first.kind));
    claims.truncate(if starts_with_result { 2 } else { 1 });
    if let [_result, reason] = &mut claims[..] {
        // A claim that quotes the event list counts as the event that it quotes.
        let kind = text_of(reason, "event").unwrap_or_else(|| reason.kind.to_string());
        // The line of the event list is too terse to stand alone.
        if kind == "slot-chosen"
            && let Some(text) = slot_chosen_text(reason)
        {
            reason.text = text;
        }
        if COMPLETE.contains(&kind.as_str()) {
            claims.remove(0);
        }
    }
    claims
}

fn slot_chosen_text(claim: &Claim) -> Option<String> {
    let slot = text_of(claim, "slot")?;
    let accepted = text_of(claim, "accepted")?;
    let acceptors = text_of(claim, "of")?;
    Some(format!("Slot {slot} is chosen: {accepted} of {acceptors} acceptors have accepted its command."))
}

/// One of a claim's values, as a script would write it.
fn text_of(claim: &Claim, name: &str) -> Option<String> {
    claim.values.get(name).map(Value::to_string)
}

fn only_claim(sentence: &Sentence) -> Vec<Claim> {
    vec![Claim::new("", sentence, &node_id)]
}

fn is_up(node: NodeId, cluster: &Playground) -> bool {
    cluster.view_without_messages(Some(1)).nodes.iter().any(|card| card.id == node && card.up)
}

impl fmt::Display for Ask {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "ask \"{}\" {}", self.text, self.condition_text())
    }
}
