//! Finds the fields of Figure 2 in a message, however a program spells and nests them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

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

    /// The field with this name in [`Self::ALL`], ignoring case and separators.
    pub(crate) fn named(name: &str) -> Option<Field> {
        Field::ALL.iter().find(|(known, _)| normalize(known) == normalize(name)).map(|(_, field)| *field)
    }
}

/// The meanings that the user has given with `--field`, by normalized name. They take precedence over all guesses.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Dialect(BTreeMap<String, Field>);

impl Dialect {
    pub(crate) fn add(&mut self, name: &str, field: Field) {
        self.0.insert(normalize(name), field);
    }

    /// The paper's names for all fields that are recognized in a body.
    pub(crate) fn meanings(&self, body: &Value) -> Vec<&'static str> {
        let fields = Fields::of(body, self);
        Field::ALL.iter().filter(|(_, field)| fields.has(*field)).map(|(name, _)| *name).collect()
    }

    /// The meaning that the user has given to a field or a message type. `name` must be normalized.
    pub(super) fn named(&self, name: &str) -> Option<Field> {
        self.0.get(name).copied()
    }

    /// The meaning of a field: the one that the user has given, or else a guess from its normalized name and its type.
    pub(super) fn meaning(&self, name: &str, value: &Value) -> Option<Field> {
        if let Some(field) = self.named(name) {
            return Some(field);
        }
        match value {
            Value::Number(_) => guess_numeric_field(name),
            // The JSON encoding of Protocol Buffers writes 64-bit numbers as strings.
            Value::String(_) if bounded_integer(value).is_some() => guess_numeric_field(name),
            Value::String(_) => None,
            Value::Bool(_) => guess_boolean_field(name),
            // A null is either the term of an empty log or an empty list.
            Value::Null if name.ends_with("term") => guess_numeric_field(name),
            Value::Array(_) | Value::Null => {
                let names_entries = name.contains("entr") || matches!(name, "ents" | "log" | "logs" | "suffix");
                names_entries.then_some(Field::Entries)
            }
            // Some programs send a single entry at a time.
            Value::Object(_) => matches!(name, "entry" | "logentry").then_some(Field::Entries),
        }
    }
}

/// A name in lowercase and without separators, so that `prev_log_index` equals `PrevLogIndex`.
pub(super) fn normalize(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

fn contains_any(name: &str, parts: &[&str]) -> bool {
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
    // Of a snapshot's fields, the referee needs only the index, which identifies the message.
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
    } else if contains_any(name, &["grant", "voted"]) || name == "vote" {
        Some(Field::VoteGranted)
    } else if contains_any(name, &["succ", "sucess", "accept"]) || matches!(name, "ok" | "ack") {
        Some(Field::Success)
    } else {
        None
    }
}

/// A number whose name contains one of these identifies a node or a message, so it is not a Raft field in disguise.
const ID_WORDS: [&str; 10] = ["id", "reply", "candidate", "leader", "from", "to", "src", "dest", "node", "peer"];

/// The fields of one message.
#[derive(Default)]
pub(super) struct Fields<'a> {
    known: BTreeMap<Field, &'a Value>,
    /// Everything that may name the message, normalized: its `type`, and the keys of the objects nested in it.
    pub(super) names: Vec<String>,
    /// Whether there is a number or a list that may be one of Raft's fields under an unfamiliar name.
    pub(super) has_unknown_fields: bool,
    /// The lists among those.
    pub(super) unknown_lists: Vec<&'a [Value]>,
}

impl<'a> Fields<'a> {
    pub(super) fn of(body: &'a Value, dialect: &Dialect) -> Fields<'a> {
        let mut fields = Fields::default();
        if let Value::Object(object) = body {
            fields.collect(object, "", dialect);
        }
        fields
    }

    /// Adds the fields of an object and of all objects nested in it. `prefix` is put before each of its keys.
    fn collect(&mut self, object: &'a Map<String, Value>, prefix: &str, dialect: &Dialect) {
        let mut nested_objects = Vec::new();
        for (key, value) in object {
            let name = format!("{prefix}{}", normalize(key));
            if let Some(field) = dialect.meaning(&name, value) {
                // Of two fields with the same meaning, the first one wins, unless the user has named the second.
                let is_named_by_user = dialect.named(&name).is_some();
                if is_named_by_user || !self.has(field) {
                    self.known.insert(field, value);
                }
                continue;
            }
            match value {
                Value::String(text) if contains_any(&name, &["type", "kind", "method"]) => {
                    self.names.push(normalize(text));
                }
                Value::Object(inner) => nested_objects.push((name, inner)),
                Value::Array(list) => {
                    self.unknown_lists.push(list);
                    self.has_unknown_fields = true;
                }
                Value::Number(_) if !contains_any(&name, &ID_WORDS) => self.has_unknown_fields = true,
                _ => {}
            }
        }

        // Nested objects come last, so that an outer field wins over an inner one with the same meaning.
        for (name, inner) in nested_objects {
            // In `prev_log: {index, term}` the key is part of both names, while `args: {…}` only wraps its fields.
            let is_previous_entry = name.starts_with("prev") && !name.contains("vote"); // But not "prevote".
            let is_log_position = is_previous_entry || name.starts_with("last");
            let inner_prefix = if is_log_position { name.as_str() } else { "" };
            self.collect(inner, inner_prefix, dialect);
            self.names.push(name);
        }
    }

    pub(super) fn has(&self, field: Field) -> bool {
        self.known.contains_key(&field)
    }

    pub(super) fn get(&self, field: Field) -> Option<&'a Value> {
        self.known.get(&field).copied()
    }

    /// The value of a numeric field. A null, which some programs send as the term of an empty log, counts as −1.
    pub(super) fn number(&self, field: Field) -> Option<i64> {
        let value = self.get(field)?;
        if value.is_null() { Some(-1) } else { bounded_integer(value) }
    }

    /// The value of a boolean field. One that the user has named may also be a word or a number. Then 1 and the words
    /// below mean true, and everything else means false.
    pub(super) fn flag(&self, field: Field) -> Option<bool> {
        const YES_WORDS: [&str; 6] = ["true", "yes", "ok", "success", "granted", "accepted"];
        Some(match self.get(field)? {
            Value::String(word) => YES_WORDS.contains(&normalize(word).as_str()),
            value => value == true || value == 1,
        })
    }

    /// Whether any of the message's names contains any of these parts.
    pub(super) fn name_contains(&self, parts: &[&str]) -> bool {
        self.names.iter().any(|name| contains_any(name, parts))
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
