//! The fields of Figure 2, and the names by which programs call them.

use serde::{Deserialize, Serialize};
use serde_json::Value;

/// The meaning of a field. Saved runs contain these names, so they must not change.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) enum Field {
    Term,
    LastLogIndex,
    LastLogTerm,
    VoteGranted,
    PrevLogIndex,
    PrevLogTerm,
    Entries,
    LeaderCommit,
    Success,
    MatchIndex,
    PreVote,
    LastIncludedIndex,
    /// A field that only looks like one of the others.
    Nothing,
}

impl Field {
    pub(crate) const ALL: [(&str, Field); 13] = [
        ("term", Field::Term),
        ("lastLogIndex", Field::LastLogIndex),
        ("lastLogTerm", Field::LastLogTerm),
        ("voteGranted", Field::VoteGranted),
        ("prevLogIndex", Field::PrevLogIndex),
        ("prevLogTerm", Field::PrevLogTerm),
        ("entries", Field::Entries),
        ("leaderCommit", Field::LeaderCommit),
        ("success", Field::Success),
        ("matchIndex", Field::MatchIndex),
        ("preVote", Field::PreVote),
        ("lastIncludedIndex", Field::LastIncludedIndex),
        ("nothing", Field::Nothing),
    ];

    /// Its name in the paper.
    pub(crate) fn name(self) -> &'static str {
        Field::ALL.iter().find(|(_, field)| *field == self).map_or("", |(name, _)| name)
    }

    /// Whether the last name of a path such as `Entries.Term` is enough to suggest this meaning.
    pub(crate) fn is_suggested_by(self, path: &str) -> bool {
        let name = normalize_last_name(path);
        match self {
            Field::Entries => names_entries(&name),
            _ => guess_numeric_field(&name) == Some(self) || guess_boolean_field(&name) == Some(self),
        }
    }

    /// The field with this name in [`Self::ALL`], ignoring case and separators.
    pub(crate) fn named(name: &str) -> Option<Field> {
        Field::ALL.iter().find(|(known, _)| normalize(known) == normalize(name)).map(|(_, field)| *field)
    }
}

/// Guesses the meaning of a field from its normalized name and its type.
pub(super) fn guess_field(name: &str, value: &Value) -> Option<Field> {
    match value {
        Value::Number(_) => guess_numeric_field(name),
        // The JSON encoding of Protocol Buffers writes 64-bit numbers as strings.
        Value::String(_) if bounded_integer(value).is_some() => guess_numeric_field(name),
        // Serialized entries can't be read, but their message must not pass for a heartbeat.
        Value::String(text) => (names_entries(name) && !text.is_empty()).then_some(Field::Entries),
        Value::Bool(_) => guess_boolean_field(name),
        // A null is either the term of an empty log or an empty list.
        Value::Null if name.ends_with("term") => guess_numeric_field(name),
        Value::Array(_) | Value::Null => names_entries(name).then_some(Field::Entries),
        // Some programs send a single entry at a time, and some a map from indexes to entries.
        Value::Object(object) => {
            let is_map_by_index = names_entries(name) && object.keys().any(|key| key.parse::<i64>().is_ok());
            (is_map_by_index || matches!(name, "entry" | "logentry")).then_some(Field::Entries)
        }
    }
}

fn names_entries(name: &str) -> bool {
    name.contains("entr") || matches!(name, "ents" | "log" | "logs" | "suffix")
}

/// A name in lowercase and without separators, so that `prev_log_index` equals `PrevLogIndex`.
pub(super) fn normalize(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

/// The last name of a path such as `Result.Code`, normalized.
pub(super) fn normalize_last_name(path: &str) -> String {
    normalize(path.rsplit('.').next().unwrap_or(path))
}

pub(super) fn contains_any(name: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| name.contains(part))
}

/// What can precede "term" in a name for the sender's current term, as in `leaderTerm` or `cTerm`.
const CURRENT_TERM_PREFIXES: [&str; 14] =
    ["", "current", "curr", "cur", "leader", "candidate", "follower", "voter", "sender", "reply", "l", "c", "f", "v"];

/// Guesses the meaning of a number from its normalized name, or returns `None` if it is not one of Raft's fields.
///
/// The order of the tests matters. Words such as "last" and "log" occur in many names (`lastIncludedIndex`,
/// `lastAppliedIndex`, `prevLogIndex`), so the more specific words are tried first.
fn guess_numeric_field(name: &str) -> Option<Field> {
    let is_term = name.ends_with("term");
    // Some programs send the length of a log instead of its last index.
    let is_index = contains_any(name, &["index", "idx", "len", "size"]);

    if name.strip_suffix("term").is_some_and(|prefix| CURRENT_TERM_PREFIXES.contains(&prefix)) {
        return Some(Field::Term);
    }
    // Of a snapshot's fields, the checker needs only the index, which identifies the message.
    if contains_any(name, &["include", "snapshot"]) {
        return is_index.then_some(Field::LastIncludedIndex);
    }
    let names_match = name.contains("match") && !name.contains("mis"); // But not "mismatch".
    if !is_term && (names_match || name.starts_with("ack")) {
        return Some(Field::MatchIndex);
    }
    // Hints for backing up after a rejection, and other state such as `nextIndex` or `lastApplied`, are not checked.
    if contains_any(name, &["conflict", "match", "next", "appl", "first"]) {
        return None;
    }
    if name.contains("commit") {
        return if is_term { None } else { Some(Field::LeaderCommit) };
    }

    // "pre" also covers `preLogIndex` and `prefixLen`.
    let is_previous = name.starts_with("pre") || name.contains("prev");
    let is_bare_previous = matches!(name, "prevlog" | "prevlogentry");
    let is_last = contains_any(name, &["last", "log"]);
    if is_previous && is_term {
        Some(Field::PrevLogTerm)
    } else if (is_previous && is_index) || is_bare_previous {
        Some(Field::PrevLogIndex)
    } else if is_last && is_term {
        Some(Field::LastLogTerm)
    } else if is_last && is_index {
        Some(Field::LastLogIndex)
    } else {
        None
    }
}

/// Guesses the meaning of a boolean from its normalized name. The misspelled "sucess" is there on purpose.
fn guess_boolean_field(name: &str) -> Option<Field> {
    if name == "pre" || name.ends_with("prevote") {
        Some(Field::PreVote)
    } else if contains_any(name, &["not", "unsucc", "already", "has"]) {
        // In `notAccepted` and `alreadyVoted`, true means no.
        None
    } else if contains_any(name, &["grant", "voted"]) || name == "vote" {
        Some(Field::VoteGranted)
    } else if contains_any(name, &["succ", "sucess", "accept"]) || matches!(name, "ok" | "ack") {
        Some(Field::Success)
    } else {
        None
    }
}

/// Reads an integer, also from a string, and clamps it so that arithmetic on indexes and terms can't overflow. A −1
/// that has wrapped around in an unsigned type counts as −1.
pub(super) fn bounded_integer(value: &Value) -> Option<i64> {
    const LIMIT: i64 = 1 << 40;
    let is_wrapped_minus_one = value.as_u64().is_some_and(|number| number == u64::MAX || number == u64::from(u32::MAX));
    if is_wrapped_minus_one {
        return Some(-1);
    }
    let number = match value {
        Value::String(text) => text.parse().ok()?,
        _ => value.as_i64()?,
    };
    Some(i64::clamp(number, -LIMIT, LIMIT))
}
