//! What a slot, a message or an answer carries, as data for the page.
//!
//! A protocol describes a slot or a message only by a short text, which therefore has a fixed grammar. This file reads
//! its data, and `phrase.rs` has its words.

use serde::Serialize;

use crate::kv::{Command, parse_word};
use crate::types::{NodeId, NodeSet};

/// The meaning of a slot's text, a message's label or a client's answer.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[cfg_attr(test, derive(ts_rs::TS))]
#[serde(tag = "type", rename_all = "snake_case")]
pub(crate) enum LabelContent<'a> {
    /// `put x 1`
    Put { key: &'a str, value: &'a str },
    /// `get x`
    Get { key: &'a str },
    /// `delete x`
    Delete { key: &'a str },
    /// `noop`
    Noop,
    /// `members n1 n2 n3 -> n1 n2 n4, learner n5`. The old voters are empty unless the configuration is joint.
    Members { old_voters: NodeSet, voters: NodeSet, learners: NodeSet },
    /// `3 entries`
    Entries { count: u64 },
    /// `up to 6`: a snapshot of the entries up to this index.
    Snapshot { index: u64 },
    /// `"1"`: the answer to a get.
    Value { value: &'a str },
    /// `key already exists: x`
    KeyExists { key: &'a str },
    /// `key not found: x`
    KeyNotFound { key: &'a str },
}

impl<'a> LabelContent<'a> {
    /// None if the text is anything else, such as `vote?`. The page then shows it as it is.
    pub(crate) fn read(text: &'a str) -> Option<Self> {
        if let Some(members) = text.strip_prefix("members ") {
            return read_members(members);
        }
        // Keys and values have no spaces, and no other form has more than four words.
        let words: Vec<&str> = text.splitn(5, ' ').collect();
        match words[..] {
            ["put", key, value] => Some(LabelContent::Put { key, value }),
            ["get", key] => Some(LabelContent::Get { key }),
            ["delete", key] => Some(LabelContent::Delete { key }),
            ["noop"] => Some(LabelContent::Noop),
            [count, "entries"] => Some(LabelContent::Entries { count: count.parse().ok()? }),
            ["up", "to", index] => Some(LabelContent::Snapshot { index: index.parse().ok()? }),
            ["key", "already", "exists:", key] => Some(LabelContent::KeyExists { key }),
            ["key", "not", "found:", key] => Some(LabelContent::KeyNotFound { key }),
            [quoted] => Some(LabelContent::Value { value: quoted.strip_prefix('"')?.strip_suffix('"')? }),
            _ => None,
        }
    }
}

/// The command that a slot, a message or an event shows. None if no client can send it, such as a no-op.
pub(crate) fn client_command(text: &str) -> Option<Command> {
    let command = match LabelContent::read(text)? {
        LabelContent::Put { key, value } => Command::Put { key: key.into(), value: value.into() },
        LabelContent::Get { key } => Command::Get { key: key.into() },
        LabelContent::Delete { key } => Command::Delete { key: key.into() },
        _ => return None,
    };
    // A user's protocol can show any text, such as a key that is too long for the store.
    let are_words_valid = command.key().into_iter().chain(command.value()).all(|word| parse_word("", word).is_ok());
    are_words_valid.then_some(command)
}

pub(super) fn read_members(text: &str) -> Option<LabelContent<'static>> {
    let (all_voters, learners) = match text.split_once(", ") {
        Some((voters, rest)) => {
            let learners = rest.strip_prefix("learners ").or_else(|| rest.strip_prefix("learner "))?;
            (voters, read_nodes(learners)?)
        }
        None => (text, NodeSet::EMPTY),
    };
    Some(match all_voters.split_once(" -> ") {
        Some((old, new)) => LabelContent::Members { old_voters: read_nodes(old)?, voters: read_nodes(new)?, learners },
        None => LabelContent::Members { old_voters: NodeSet::EMPTY, voters: read_nodes(all_voters)?, learners },
    })
}

fn read_nodes(text: &str) -> Option<NodeSet> {
    if text == "none" {
        return Some(NodeSet::EMPTY);
    }
    text.split(' ').map(|name| name.parse::<NodeId>().ok()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kv::{KvError, MAX_TEXT, outcome_text};
    use crate::protocol::view::phrase;

    #[test]
    fn commands_and_their_outcomes_are_read_as_the_store_writes_them() {
        // Words that also occur in the grammar.
        let key = "entries";
        let value = "\"noop\"";
        for (text, expected) in [
            (Command::Put { key: key.into(), value: value.into() }.to_string(), LabelContent::Put { key, value }),
            (Command::Get { key: key.into() }.to_string(), LabelContent::Get { key }),
            (Command::Delete { key: key.into() }.to_string(), LabelContent::Delete { key }),
            (Command::Noop.to_string(), LabelContent::Noop),
            (outcome_text(&Ok(Some(value.into()))), LabelContent::Value { value }),
            (outcome_text(&Err(KvError::KeyExists(key.into()))), LabelContent::KeyExists { key }),
            (outcome_text(&Err(KvError::KeyNotFound(key.into()))), LabelContent::KeyNotFound { key }),
            (phrase::ENTRIES.write(&[&3]), LabelContent::Entries { count: 3 }),
            (phrase::SNAPSHOT.write(&[&6]), LabelContent::Snapshot { index: 6 }),
        ] {
            assert_eq!(LabelContent::read(&text), Some(expected), "{text}");
        }
    }

    #[test]
    fn only_what_a_client_can_send_is_a_client_command() {
        for words in [&["put", "a", "1"][..], &["get", "a"], &["delete", "a"]] {
            assert_eq!(client_command(&words.join(" ")), Some(Command::read(words).expect("a command")));
        }
        for text in ["noop", "members n1", "3 entries", "get ", "put a", &format!("get {}", "a".repeat(MAX_TEXT + 1))] {
            assert_eq!(client_command(text), None, "{text}");
        }
    }

    #[test]
    fn other_labels_have_no_content() {
        for text in ["", "OK", "vote?", "\"", "get a majority", "put it in the log", "no entries", "members change"] {
            assert_eq!(LabelContent::read(text), None, "{text}");
        }
    }
}
