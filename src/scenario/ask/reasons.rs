//! The reason for one choice of a question: what "Why?" says about its condition, cut down to a sentence or two.

use crate::playground::explain::{Claim, Question, QuizTopic};
use crate::playground::{self, Explanations, Playground};
use crate::protocol::{Sentence, claim, node_id, storable};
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
    if !reason.is_empty() {
        return Ok((holds, reason));
    }
    // What `expect` says about a field repeats the words of the script, as in `vote n1 is n1`.
    let text = match condition.observe_field(cluster) {
        Some((voter, NodeField::Vote, vote)) => return Ok((holds, explain_vote(voter, &vote, why)?)),
        Some((node, field, value)) => describe_field(cluster, node, field, &value)?,
        None => format!("{seen}."),
    };
    Ok((holds, only_claim(&claim!("note"(), "{}", text))))
}

/// Says for whom a node has voted in its term. The `vote` can also be `none`.
fn explain_vote(voter: NodeId, vote: &str, why: &Explanations<'_>) -> Result<Vec<Claim>, String> {
    match vote.parse() {
        Ok(candidate) => why.quiz_reason(QuizTopic::Vote { voter, candidate }),
        Err(_) => Ok(only_claim(&claim!("not-voted"(node = voter), "{node} has not voted in its term."))),
    }
}

/// `n2's log ends at index 3.`, in the words of the protocol.
fn describe_field(cluster: &Playground, node: NodeId, field: NodeField, value: &str) -> Result<String, String> {
    let words = playground::card(&cluster.settings().protocol).map_err(|why| why.to_string())?.words;
    let slot_word = words.slot;
    let epoch_word = words.epoch;
    let commit_word = words.committed;
    Ok(match (field, value) {
        (NodeField::Term, "none") if epoch_word.is_empty() => storable!("{node} has no term."),
        (NodeField::Term, "none") => storable!("{node} has no {epoch_word}."),
        (NodeField::Term, _) => storable!("{node} is in {epoch_word} {value}."),
        (NodeField::Last, "0") => storable!("{node}'s log is empty."),
        (NodeField::Last, _) => storable!("{node}'s log ends at {slot_word} {value}."),
        (NodeField::First, _) => storable!("{node}'s log begins at {slot_word} {value}."),
        (NodeField::Snapshot, "none") => storable!("{node} has no snapshot."),
        (NodeField::Snapshot, _) => storable!("{node}'s snapshot ends at {slot_word} {value}."),
        (NodeField::Applied, "0") => storable!("{node} has applied nothing."),
        (NodeField::Applied, _) => storable!("{node} has applied its log up to {slot_word} {value}."),
        // Words such as `chosen` are no nouns.
        (NodeField::Commit, _) if commit_word.ends_with("Index") => {
            storable!("{node}'s {commit_word} is {value}.")
        }
        (NodeField::Commit, "0") => storable!("{node} knows of no commit."),
        (NodeField::Commit, _) => storable!("{node} knows that its log is committed up to {slot_word} {value}."),
        (NodeField::Role, role_word) => storable!("{node}'s role is {role_word}."),
        (NodeField::Vote, _) => storable!("{node}'s vote is for {value}."),
    })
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
