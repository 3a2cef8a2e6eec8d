//! Finds the fields of Figure 2 in a message, however a program spells and nests them.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value};

use super::Dialect;
use super::spelling::{Field, bounded_integer, contains_any, guess_field, normalize};

/// A number whose name contains one of these identifies a node or a message, so it is not a Raft field in disguise.
const ID_WORDS: [&str; 10] = ["id", "reply", "candidate", "leader", "from", "to", "src", "dest", "node", "peer"];

/// How sure the meaning of a field is. Of two fields with the same meaning, the surer one counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Confidence {
    Guessed,
    PapersName,
    NamedByUser,
}

struct Known<'a> {
    value: &'a Value,
    confidence: Confidence,
    /// How many names its path has.
    depth: usize,
}

/// The fields of one message.
#[derive(Default)]
pub(super) struct Fields<'a> {
    known: BTreeMap<Field, Known<'a>>,
    /// The meanings that fit several fields equally well, although their values differ.
    ambiguous: BTreeSet<Field>,
    /// Everything that may name the message, normalized: its `type`, and the keys of the objects nested in it.
    pub(super) names: Vec<String>,
    /// The paths of the numbers that may be one of Raft's fields under an unfamiliar name.
    pub(super) unknown_numbers: Vec<Vec<String>>,
    /// The lists that may be.
    pub(super) unknown_lists: Vec<&'a [Value]>,
    /// The terms of the entries, if the program sends them in a list of their own, beside that of the commands.
    pub(super) entry_terms: Option<&'a [Value]>,
    /// The names that lead to the entries, from the message's type on.
    pub(super) path_of_entries: Vec<String>,
}

impl<'a> Fields<'a> {
    pub(super) fn of(body: &'a Value, dialect: &Dialect) -> Fields<'a> {
        let mut fields = Fields::default();
        if let Value::Object(object) = body {
            let type_name = normalize(body["type"].as_str().unwrap_or_default());
            fields.collect(object, &[type_name], "", dialect);
        }
        fields
    }

    /// Adds the fields of the object at `path`, and of all objects nested in it. For guessing, `prefix` is put before
    /// each of its keys.
    fn collect(&mut self, object: &'a Map<String, Value>, path: &[String], prefix: &str, dialect: &Dialect) {
        let mut nested_objects = Vec::new();
        for (key, value) in object {
            let path = [path, &[normalize(key)]].concat();
            let name = format!("{prefix}{}", normalize(key));
            let named = dialect.named_at(&path);
            if let Value::Array(list) = value
                && list.iter().all(Value::is_number)
                && named.map_or(name.contains("term"), |field| field == Field::Term)
            {
                self.entry_terms = Some(list);
                continue;
            }
            if let Some(field) = named {
                self.add(field, value, Confidence::NamedByUser, &path);
                continue;
            }
            if let Some(field) = guess_field(&name, value) {
                let has_papers_name = Field::named(&name) == Some(field);
                let confidence = if has_papers_name { Confidence::PapersName } else { Confidence::Guessed };
                self.add(field, value, confidence, &path);
                continue;
            }
            match value {
                Value::String(text) if contains_any(&name, &["type", "kind", "method"]) => {
                    self.names.push(normalize(text));
                }
                Value::Object(inner) => nested_objects.push((name, inner, path)),
                Value::Array(list) => self.unknown_lists.push(list),
                Value::Number(_) if !contains_any(&name, &ID_WORDS) => self.unknown_numbers.push(path),
                _ => {}
            }
        }

        // Nested objects come last, so that an outer field wins over an inner one with the same meaning.
        for (name, inner, path) in nested_objects {
            // In `prev_log: {index, term}` the key is part of both names, while `args: {…}` only wraps its fields.
            let is_previous_entry = name.starts_with("pre") && !name.contains("vote"); // But not "prevote".
            let is_log_position = is_previous_entry || name.contains("last") || name == "log";
            let inner_prefix = if is_log_position { name.as_str() } else { "" };
            self.collect(inner, &path, inner_prefix, dialect);
            self.names.push(name);
        }
    }

    /// Records a field, unless one with the same meaning is surer or less deeply nested.
    fn add(&mut self, field: Field, value: &'a Value, confidence: Confidence, path: &[String]) {
        let depth = path.len();
        if let Some(earlier) = self.known.get(&field) {
            let is_as_good = confidence == earlier.confidence && depth == earlier.depth;
            if is_as_good && value != earlier.value {
                self.ambiguous.insert(field);
            }
            let is_surer = confidence > earlier.confidence;
            let outranks = is_surer && (depth <= earlier.depth || confidence == Confidence::NamedByUser);
            if !outranks {
                return;
            }
            self.ambiguous.remove(&field);
        }
        self.known.insert(field, Known { value, confidence, depth });
        if field == Field::Entries {
            self.path_of_entries = path.to_vec();
        }
    }

    pub(super) fn has_unknown_fields(&self) -> bool {
        !self.unknown_numbers.is_empty() || !self.unknown_lists.is_empty()
    }

    pub(super) fn has(&self, field: Field) -> bool {
        self.known.contains_key(&field)
    }

    /// Whether several fields may have this meaning and disagree, so that the value of [`Self::get`] is a guess.
    pub(super) fn is_ambiguous(&self, field: Field) -> bool {
        self.ambiguous.contains(&field)
    }

    pub(super) fn get(&self, field: Field) -> Option<&'a Value> {
        self.known.get(&field).map(|known| known.value)
    }

    /// The value of a numeric field. A null, which some programs send as the term of an empty log, counts as −1.
    pub(super) fn number(&self, field: Field) -> Option<i64> {
        let value = self.get(field)?;
        if value.is_null() { Some(-1) } else { bounded_integer(value) }
    }

    pub(super) fn name_ends_with(&self, endings: &[&str]) -> bool {
        self.names.iter().any(|name| endings.iter().any(|ending| name.ends_with(ending)))
    }

    /// Whether any of the message's names contains any of these parts.
    pub(super) fn name_contains(&self, parts: &[&str]) -> bool {
        self.names.iter().any(|name| contains_any(name, parts))
    }
}

impl Dialect {
    /// The paper's names for all fields that are recognized in a body.
    pub(crate) fn meanings(&self, body: &Value) -> Vec<&'static str> {
        let fields = Fields::of(body, self);
        Field::ALL.iter().filter(|(_, field)| fields.has(*field)).map(|(name, _)| *name).collect()
    }

    /// The paths of the numbers in a body that have no known meaning, from its type on.
    pub(crate) fn unknown_numbers(&self, body: &Value) -> Vec<String> {
        Fields::of(body, self).unknown_numbers.iter().map(|path| path.join(".")).collect()
    }
}
