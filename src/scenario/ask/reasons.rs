//! The reason for one choice of a question: what "Why?" says about its condition, cut down to a sentence or two.

use crate::playground::why::{Claim, Question, QuizTopic};
use crate::playground::{Explanations, Playground};
use crate::protocol::{Sentence, claim, node_id};
use crate::scenario::{Condition, NodeField};
use crate::types::{NodeId, NodeSet};

/// Whether a condition holds, and why, in one or two claims.
pub(super) fn explain(
    condition: &Condition,
    cluster: &Playground,
    why: &Explanations<'_>,
) -> Result<(bool, Vec<Claim>), String> {
    let (holds, seen) = condition.observe(cluster)?;
    // `not leader n2` has the same reasons as `leader n2`.
    let reason = claims_about(&condition.subject(cluster), cluster, why)?;
    if reason.is_empty() {
        return Ok((holds, only_claim(&claim!("note"(), "{}.", seen))));
    }
    Ok((holds, reason))
}

/// What "Why?" can say about a condition. Empty if no question fits the condition.
fn claims_about(condition: &Condition, cluster: &Playground, why: &Explanations<'_>) -> Result<Vec<Claim>, String> {
    let (holds, _) = condition.observe(cluster)?;
    let ask = |question: Question| why.quiz_reason(QuizTopic::Question(question));
    match condition {
        Condition::Leader(_) | Condition::NoLeader | Condition::TwoLeaders => ask(Question::Leader),
        Condition::Electable(node) => why.quiz_reason(QuizTopic::Candidacy(*node)),
        Condition::Node(voter, NodeField::Vote, candidate) if holds || is_up(*voter, cluster) => {
            // The expected vote can also be `none`, which is no node.
            let Ok(candidate) = candidate.parse() else { return Ok(Vec::new()) };
            let voter = *voter;
            why.quiz_reason(if holds {
                QuizTopic::Vote { voter, candidate }
            } else {
                QuizTopic::MissingVote { voter, candidate }
            })
        }
        Condition::Node(node, ..) | Condition::Up(node, _) if !is_up(*node, cluster) => {
            Ok(only_claim(&claim!("down"(nodes = NodeSet::only(*node)), "{nodes} is down.")))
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

fn only_claim(sentence: &Sentence) -> Vec<Claim> {
    vec![Claim::new("", sentence, &node_id)]
}

fn is_up(node: NodeId, cluster: &Playground) -> bool {
    cluster.view_without_messages(Some(1)).nodes.iter().any(|card| card.id == node && card.up)
}
