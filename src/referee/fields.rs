//! Finds the fields of Figure 2 in a message, however a program spells and nests them.

use std::collections::BTreeMap;

use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

/// The meaning of a field. The names stand in saved runs.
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

    pub(crate) fn named(name: &str) -> Option<Field> {
        Field::ALL.iter().find(|(known, _)| plain(known) == plain(name)).map(|(_, field)| *field)
    }
}

/// The spellings that the user has named. They win over all others.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Dialect(BTreeMap<String, Field>);

impl Dialect {
    pub(crate) fn add(&mut self, name: &str, field: Field) {
        self.0.insert(plain(name), field);
    }

    /// The meanings that the fields of a body have.
    pub(crate) fn meanings(&self, body: &Value) -> Vec<&'static str> {
        let fields = Fields::of(body, self);
        Field::ALL.iter().filter(|(_, field)| fields.get(*field).is_some()).map(|(name, _)| *name).collect()
    }

    /// What the user has said about a field or a type. `name` is [`plain`].
    pub(super) fn named(&self, name: &str) -> Option<Field> {
        self.0.get(name).copied()
    }

    pub(super) fn meaning(&self, name: &str, value: &Value) -> Option<Field> {
        self.named(name).or_else(|| match value {
            Value::Number(_) => usual_number(name),
            Value::Bool(_) => usual_flag(name),
            Value::Null if name.ends_with("term") => usual_number(name),
            Value::Array(_) | Value::Null => {
                (name.contains("entr") || matches!(name, "ents" | "log" | "logs" | "suffix")).then_some(Field::Entries)
            }
            Value::Object(_) => matches!(name, "entry" | "logentry").then_some(Field::Entries),
            // The JSON of Protocol Buffers has large numbers as texts.
            Value::String(_) => small_number(value).and_then(|_| usual_number(name)),
        })
    }
}

/// A name without its case and separators.
pub(super) fn plain(name: &str) -> String {
    name.chars().filter(|letter| letter.is_alphanumeric()).flat_map(char::to_lowercase).collect()
}

pub(super) fn has_any(name: &str, parts: &[&str]) -> bool {
    parts.iter().any(|part| name.contains(part))
}

fn usual_number(name: &str) -> Option<Field> {
    const OWNERS: [&str; 14] = [
        "",
        "current",
        "curr",
        "cur",
        "leader",
        "candidate",
        "follower",
        "voter",
        "sender",
        "reply",
        "l",
        "c",
        "f",
        "v",
    ];
    let is_term = name.ends_with("term");
    let is_index = has_any(name, &["index", "idx", "len", "size"]);
    let is_previous = name.starts_with("pre") || name.contains("prev");
    let is_last = has_any(name, &["last", "log"]);
    match name {
        _ if name.strip_suffix("term").is_some_and(|owner| OWNERS.contains(&owner)) => Some(Field::Term),
        _ if has_any(name, &["include", "snapshot"]) => is_index.then_some(Field::LastIncludedIndex),
        _ if !is_term && (name.contains("match") && !name.contains("mis") || name.starts_with("ack")) => {
            Some(Field::MatchIndex)
        }
        _ if has_any(name, &["conflict", "match", "next", "appl", "first"]) => None,
        _ if name.contains("commit") => (!is_term).then_some(Field::LeaderCommit),
        _ if is_previous && is_term => Some(Field::PrevLogTerm),
        _ if is_previous && is_index || matches!(name, "prevlog" | "prevlogentry") => Some(Field::PrevLogIndex),
        _ if is_last && is_term => Some(Field::LastLogTerm),
        _ if is_last && is_index => Some(Field::LastLogIndex),
        _ => None,
    }
}

fn usual_flag(name: &str) -> Option<Field> {
    match name {
        _ if name == "pre" || name.ends_with("prevote") => Some(Field::PreVote),
        _ if has_any(name, &["grant", "voted"]) || name == "vote" => Some(Field::VoteGranted),
        _ if has_any(name, &["succ", "sucess", "accept"]) || matches!(name, "ok" | "ack") => Some(Field::Success),
        _ => None,
    }
}

/// The fields of one message.
#[derive(Default)]
pub(super) struct Fields<'a> {
    known: BTreeMap<Field, &'a Value>,
    /// The message's `type`, and the keys of the objects that its fields are nested in; [`plain`].
    pub(super) names: Vec<String>,
    /// Whether there is a number or a list that may be a field of Figure 2 under a name of the program's own.
    pub(super) has_strangers: bool,
    /// The lists among them.
    pub(super) other_lists: Vec<&'a [Value]>,
}

impl<'a> Fields<'a> {
    pub(super) fn of(body: &'a Value, dialect: &Dialect) -> Fields<'a> {
        let mut fields = Fields::default();
        if let Value::Object(object) = body {
            fields.collect(object, "", dialect);
        }
        fields
    }

    fn collect(&mut self, object: &'a Map<String, Value>, prefix: &str, dialect: &Dialect) {
        const ADDRESSES: [&str; 10] =
            ["id", "reply", "candidate", "leader", "from", "to", "src", "dest", "node", "peer"];
        let mut nested = Vec::new();
        for (name, value) in object {
            let name = format!("{prefix}{}", plain(name));
            match (dialect.meaning(&name, value), value) {
                // A name that the user gave wins over one that was guessed.
                (Some(field), _) if self.known.contains_key(&field) && !dialect.0.contains_key(&name) => {}
                (Some(field), _) => {
                    self.known.insert(field, value);
                }
                (_, Value::String(text)) if has_any(&name, &["type", "kind", "method"]) => self.names.push(plain(text)),
                (_, Value::Object(inner)) => nested.push((name, inner)),
                (_, Value::Array(list)) => self.other_lists.push(list),
                (_, Value::Number(_)) => self.has_strangers |= !has_any(&name, &ADDRESSES),
                _ => {}
            }
        }
        self.has_strangers |= !self.other_lists.is_empty();
        for (name, inner) in nested {
            // `prev_log: {index, term}` names two fields, while `args: {…}` only wraps them.
            let is_position = name.starts_with("prev") && !name.contains("vote") || name.starts_with("last");
            self.collect(inner, if is_position { &name } else { "" }, dialect);
            self.names.push(name);
        }
    }

    pub(super) fn get(&self, field: Field) -> Option<&'a Value> {
        self.known.get(&field).copied()
    }

    pub(super) fn number(&self, field: Field) -> Option<i64> {
        // The term of an empty log may be null.
        self.get(field).and_then(|value| if value.is_null() { Some(-1) } else { small_number(value) })
    }

    /// A field that the user has named may also be a number or a word.
    pub(super) fn flag(&self, field: Field) -> Option<bool> {
        self.get(field).map(|value| match value {
            Value::String(word) => matches!(&*plain(word), "true" | "yes" | "ok" | "success" | "granted" | "accepted"),
            _ => value == true || value == 1,
        })
    }

    pub(super) fn is_named(&self, parts: &[&str]) -> bool {
        self.names.iter().any(|name| has_any(name, parts))
    }
}

/// A whole number that is small enough to calculate with. An unsigned −1 counts as −1.
pub(super) fn small_number(value: &Value) -> Option<i64> {
    const LIMIT: i64 = 1 << 40;
    match value.as_u64() {
        Some(u64::MAX | 0xffff_ffff) => Some(-1),
        _ => value.as_i64().or_else(|| value.as_str()?.parse().ok()).map(|number| number.clamp(-LIMIT, LIMIT)),
    }
}
