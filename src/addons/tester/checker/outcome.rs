//! Reads whether a reply accepts its request, from a boolean or from a status whose values are known.

use std::collections::BTreeMap;

use serde_json::Value;

use super::Dialect;
use super::fields::Fields;
use super::spelling::{Field, contains_any, guess_field, normalize, normalize_last_name};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Outcome {
    Yes,
    No,
    /// The reply has no result at all. Go's `omitempty` writes a `false` that way.
    Omitted,
    /// The reply has a status whose meaning is not known. It permits whatever a yes would, and proves nothing.
    Unknown,
}

/// What a reply says about `result`, which is `VoteGranted` or `Success`.
pub(super) fn read_outcome(body: &Value, fields: &Fields<'_>, dialect: &Dialect, result: Field) -> Outcome {
    let flags = Flags::of(body, dialect);
    if dialect.statuses(result).next().is_some() {
        return outcome_by_status(&flags, dialect, result);
    }
    // Many programs call the result of a RequestVote `success`.
    let result = if fields.has(result) { result } else { Field::Success };
    match fields.get(result) {
        _ if fields.is_ambiguous(result) => Outcome::Unknown,
        Some(Value::Bool(true)) => Outcome::Yes,
        Some(Value::Bool(false)) => Outcome::No,
        Some(_) => Outcome::Unknown,
        None if flags.iter().any(|(name, _)| name != "type") => Outcome::Unknown,
        None => Outcome::Omitted,
    }
}

/// A reply says yes only if every field that has values for yes has one of them, and likewise for no.
fn outcome_by_status(flags: &Flags, dialect: &Dialect, result: Field) -> Outcome {
    let statuses = || dialect.statuses(result);
    let matching = |field| {
        let value = flags.value(field);
        statuses().filter(move |status| status.field == field && status.value == value)
    };
    let says_yes = |field| matching(field).any(|status| status.is_yes);
    let says_no = |field| matching(field).any(|status| !status.is_yes);

    // A status may only narrow down a boolean, as in a reply that needs both `Success=true` and `Conflict=false`.
    let has_false_result = flags.iter().any(|(name, value)| {
        let name = normalize(name);
        value == "false" && guess_field(&name, &Value::Bool(false)) == Some(result) && !dialect.has_status_field(&name)
    });
    let mut values_for_no = statuses().filter(|status| !status.is_yes).peekable();
    let is_known_rejection =
        values_for_no.peek().is_some() && values_for_no.all(|status| says_no(status.field.as_str()));

    if has_false_result || is_known_rejection {
        Outcome::No
    } else if statuses().all(|status| says_yes(status.field.as_str())) {
        Outcome::Yes
    } else {
        Outcome::Unknown
    }
}

/// The fields of a message that may choose between a few cases: booleans, words, and numbers with a name such as
/// `status`. The keys are the names as the program spells them, and the values are written as in [`super::Status`].
#[derive(Clone, Default, Debug)]
pub(crate) struct Flags(BTreeMap<String, String>);

impl Flags {
    pub(crate) fn of(body: &Value, dialect: &Dialect) -> Flags {
        let mut flags = Flags::default();
        flags.collect(body, dialect);
        flags
    }

    fn collect(&mut self, object: &Value, dialect: &Dialect) {
        for (key, value) in object.as_object().into_iter().flatten() {
            if value.is_object() {
                self.collect(value, dialect);
            } else if is_flag(&normalize(key), value, dialect) {
                let text = value.as_str().map_or_else(|| value.to_string(), str::to_string);
                self.0.insert(key.clone(), text);
            }
        }
    }

    pub(crate) fn retain(&mut self, is_kept: impl Fn(&str) -> bool) {
        self.0.retain(|name, _| is_kept(name));
    }

    /// The names and their values.
    pub(crate) fn iter(&self) -> impl Iterator<Item = (&str, &str)> {
        self.0.iter().map(|(name, value)| (name.as_str(), value.as_str()))
    }

    /// The value of a field, or `null` if there is none. `name` may be spelled in any case, and may be a path such as
    /// `Result.Code`.
    pub(crate) fn value(&self, name: &str) -> &str {
        let name = normalize_last_name(name);
        self.iter().find(|(key, _)| normalize(key) == name).map_or("null", |(_, value)| value)
    }
}

/// A number is taken for a status only if its name contains one of these, or is one of the short names.
const STATUS_WORDS: [&str; 22] = [
    "stat", "result", "err", "code", "outcome", "reason", "verdict", "decision", "answer", "response", "flag", "succ",
    "grant", "vote", "accept", "reject", "agree", "approv", "allow", "info", "type", "kind",
];
const SHORT_STATUS_NAMES: [&str; 7] = ["ok", "ack", "res", "ret", "resp", "reply", "msg"];

fn is_flag(name: &str, value: &Value, dialect: &Dialect) -> bool {
    if let Some(meaning) = dialect.named(name) {
        return matches!(meaning, Field::VoteGranted | Field::Success);
    }
    let is_named_as_status = dialect.has_status_field(name);
    let names_node = name.ends_with("id") || contains_any(name, &["voter", "votedfor", "votefor", "voteto"]);
    let names_position = contains_any(name, &["term", "index", "idx", "len"]);
    match value {
        Value::Bool(_) => true,
        Value::String(_) | Value::Number(_) if is_named_as_status => true,
        _ if names_node || names_position => false,
        Value::String(text) => !is_node_name(text),
        Value::Number(_) => contains_any(name, &STATUS_WORDS) || SHORT_STATUS_NAMES.contains(&name),
        _ => false,
    }
}

fn is_node_name(text: &str) -> bool {
    text.strip_prefix('n').is_some_and(|number| number.parse::<u32>().is_ok())
}

impl Dialect {
    /// The values in a reply that are not known although their field is a status, such as `Status=3`.
    pub(crate) fn unknown_status_values(&self, reply: &Value) -> Vec<String> {
        let flags = Flags::of(reply, self);
        let unknown = flags.iter().filter(|(name, value)| {
            let name = normalize(name);
            let mut statuses = self.all_statuses().iter().filter(|status| normalize_last_name(&status.field) == name);
            self.has_status_field(&name) && statuses.all(|status| status.value != *value)
        });
        unknown.map(|(name, value)| format!("{name}={value}")).collect()
    }
}
