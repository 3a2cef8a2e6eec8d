//! The questions, which are lines of text.

use std::fmt;
use std::str::FromStr;

use crate::types::{ClientId, MessageId, NodeId};

/// A question about a moment of a run.
///
/// ```
/// use raft_playground::playground::explain::Question;
///
/// let question: Question = "entry n2 5".parse()?;
/// assert_eq!(question.to_string(), "entry n2 5");
/// assert!("entry five".parse::<Question>().is_err());
/// # Ok::<(), String>(())
/// ```
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Question {
    /// `leader`: why does this node lead, or why does no node lead?
    Leader,
    /// `entry 5`, `entry n2 5`: is this entry safe? Why is it committed, uncommitted or missing?
    Entry {
        /// The node whose log is meant. None means: the leader's view.
        of: Option<NodeId>,
        /// The position in the log.
        slot: u64,
    },
    /// `refusal n3`: why did this node refuse the last thing that it refused?
    Refusal(NodeId),
    /// `client c1`, `request c1#4`: why did the client get this answer, or why has it none yet?
    Request {
        /// The client.
        client: ClientId,
        /// The number of the request. None means: the current request, or else the last one.
        seq: Option<u64>,
    },
    /// `node n3`: why does this node have its role?
    Node(NodeId),
    /// `message n1->n3#17`: why was this message sent, and did it arrive?
    Message(MessageId),
    /// `violation`: what led to the first violation?
    Violation,
    /// `elections`: who can become leader, and would each node win an election now?
    Elections,
}

impl fmt::Display for Question {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Question::Leader => f.write_str("leader"),
            Question::Entry { of: None, slot } => write!(f, "entry {slot}"),
            Question::Entry { of: Some(node), slot } => write!(f, "entry {node} {slot}"),
            Question::Refusal(node) => write!(f, "refusal {node}"),
            Question::Request { client, seq: None } => write!(f, "client {client}"),
            Question::Request { client, seq: Some(seq) } => write!(f, "request {client}#{seq}"),
            Question::Node(node) => write!(f, "node {node}"),
            Question::Message(id) => write!(f, "message {id}"),
            Question::Violation => f.write_str("violation"),
            Question::Elections => f.write_str("elections"),
        }
    }
}

/// The possible questions, for an error message.
const EXPECTED: &str = "expected leader, changes, entry 5, entry n2 5, refusal n3, client c1, request c1#4, node n3, \
     message n1->n3#17, violation, elections or history";

impl FromStr for Question {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        let words: Vec<&str> = text.split_whitespace().collect();
        Ok(match words[..] {
            ["leader"] => Question::Leader,
            ["violation"] => Question::Violation,
            ["elections"] => Question::Elections,
            ["entry" | "safe", slot] => Question::Entry { of: None, slot: parse_number(slot)? },
            ["entry" | "safe", node, slot] => Question::Entry { of: Some(node.parse()?), slot: parse_number(slot)? },
            ["history"] => {
                return Err("`history` is about a scenario's given logs: run `raft-playground why FILE history`".into());
            }
            ["refusal", node] => Question::Refusal(node.parse()?),
            ["client", client] => Question::Request { client: client.parse()?, seq: None },
            ["request", request] => {
                let (client, seq) = request.split_once('#').ok_or_else(|| {
                    format!("invalid request `{request}`: expected a client and a request number, such as c1#4")
                })?;
                Question::Request { client: client.parse()?, seq: Some(parse_number(seq)?) }
            }
            ["node", node] => Question::Node(node.parse()?),
            ["message", id] => Question::Message(id.parse()?),
            _ => return Err(format!("unknown question `{text}`: {EXPECTED}")),
        })
    }
}

/// Any question, including those for which [`Question`] has no variant.
#[derive(Clone, Copy)]
pub(crate) enum Asked {
    About(Question),
    /// `changes`: why does the leader keep changing, or why is none ever elected?
    Changes,
}

impl fmt::Display for Asked {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Asked::About(question) => question.fmt(f),
            Asked::Changes => f.write_str("changes"),
        }
    }
}

impl Asked {
    /// The slot in question. A view shows only a window of each log, which must include it.
    pub(super) fn slot(self) -> Option<u64> {
        match self {
            Asked::About(Question::Entry { slot, .. }) => Some(slot),
            _ => None,
        }
    }
}

impl FromStr for Asked {
    type Err = String;

    fn from_str(text: &str) -> Result<Self, String> {
        match text.split_whitespace().collect::<Vec<_>>()[..] {
            ["changes"] | ["leader", "changes"] => Ok(Asked::Changes),
            _ => text.parse().map(Asked::About),
        }
    }
}

/// Parses the number of an entry or a request.
fn parse_number(text: &str) -> Result<u64, String> {
    let digits = Some(text).filter(|text| text.bytes().all(|byte| byte.is_ascii_digit()));
    let number = digits.and_then(|text| text.parse().ok()).filter(|number| *number > 0);
    number.ok_or_else(|| format!("invalid number `{text}`: expected 1 or more"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_question_parses_from_its_own_text() {
        for text in [
            "leader",
            "entry 5",
            "entry n2 5",
            "refusal n3",
            "client c1",
            "request c1#4",
            "node n3",
            "message n1->n3#17",
            "message n1->c2#4.2",
            "violation",
            "elections",
        ] {
            assert_eq!(text.parse::<Question>().map(|question| question.to_string()), Ok(text.to_string()));
        }
    }

    #[test]
    fn other_texts_are_refused_with_an_explanation() {
        for wrong in [
            "",
            "why",
            "entry",
            "entry 0",
            "entry n2",
            "entry x 5",
            "request c1",
            "request c1#",
            "node c1",
            "client n1",
            "message 5",
            "leader n1",
            "entry 99999999999999999999",
        ] {
            let why = wrong.parse::<Question>().expect_err(wrong);
            assert!(why.contains("expected") || why.contains("is not"), "{why}");
        }
    }
}
