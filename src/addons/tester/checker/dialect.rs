//! What is known about one program's messages beyond what their names suggest: the meanings that the user has given
//! with `--field`, and the status values that the calm test has established.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use serde::{Deserialize, Serialize};
use serde_json::Value;

use super::spelling::{Field, normalize, normalize_last_name};

/// Saved runs contain it, so the names of its fields must not change.
#[derive(Clone, Debug, Default, Serialize, Deserialize)]
pub(crate) struct Dialect {
    /// By normalized name. These meanings take precedence over all guesses.
    #[serde(default)]
    fields: BTreeMap<String, Field>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    statuses: Vec<Status>,
}

/// One value of a field that says whether a request was accepted, such as `Status=2`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Status {
    /// The result in Figure 2 that the field stands for: `VoteGranted` or `Success`.
    pub(crate) result: Field,
    /// The name of the field.
    pub(crate) field: String,
    /// A string without its quotes, or else the JSON of the value. A field that is left out has the value `null`.
    pub(crate) value: String,
    pub(crate) is_yes: bool,
}

impl fmt::Display for Status {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}={}", self.field, self.value)
    }
}

impl Dialect {
    pub(crate) fn add(&mut self, name: &str, field: Field) {
        self.fields.insert(normalize(name), field);
    }

    pub(crate) fn add_status(&mut self, status: Status) {
        self.statuses.push(status);
    }

    pub(super) fn all_statuses(&self) -> &[Status] {
        &self.statuses
    }

    /// Whether any value of this field is known. `name` must be normalized.
    pub(super) fn has_status_field(&self, name: &str) -> bool {
        self.statuses.iter().any(|status| normalize_last_name(&status.field) == name)
    }

    /// The known values for `result`, which is `VoteGranted` or `Success`.
    pub(super) fn statuses(&self, result: Field) -> impl Iterator<Item = &Status> {
        self.statuses.iter().filter(move |status| status.result == result)
    }

    /// The meaning that the user has given to a field or a message type. `name` must be normalized.
    pub(super) fn named(&self, name: &str) -> Option<Field> {
        self.fields.get(name).copied()
    }

    /// The meaning that the user has given to the field at the end of `path`, which consists of normalized names. The
    /// user may have written any number of the names before it, as in `Log.Term`, and the longest match wins.
    pub(super) fn named_at(&self, path: &[String]) -> Option<Field> {
        (0..path.len()).find_map(|start| self.named(&path[start..].concat()))
    }
}

/// The names to which `--field` can refer in some messages.
#[derive(Default)]
pub(crate) struct FieldNames(BTreeSet<String>);

impl FieldNames {
    pub(crate) fn add_names_in(&mut self, body: &Value) {
        let type_name = normalize(body["type"].as_str().unwrap_or_default());
        self.0.insert(type_name.clone());
        self.add_nested(body, &[type_name]);
    }

    fn add_nested(&mut self, value: &Value, path: &[String]) {
        match value {
            Value::Object(object) => {
                for (key, inner) in object {
                    let path = [path, &[normalize(key)]].concat();
                    self.0.extend((0..path.len()).map(|start| path[start..].concat()));
                    self.add_nested(inner, &path);
                }
            }
            // The list may hold log entries. They all have one form, so the first is enough.
            Value::Array(list) => match list.first() {
                Some(Value::Array(items)) => self.0.extend((0..items.len()).map(|place| format!("entry{place}"))),
                Some(entry) => self.add_nested(entry, path),
                None => {}
            },
            // A field other than `type` may name the message.
            Value::String(text) => _ = self.0.insert(normalize(text)),
            _ => {}
        }
    }

    pub(crate) fn contains(&self, name: &str) -> bool {
        self.0.contains(&normalize(name))
    }
}
