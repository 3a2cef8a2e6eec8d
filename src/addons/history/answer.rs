//! Reads the `result` of a request. A failure that is taken for a refusal of the store could hide a wrong answer, or
//! invent one, so only known causes count.

use std::borrow::Cow;

use super::blanks;
use super::json::{Json, Object};
use super::scalar::Role;
use super::texts::Interner;
use crate::check::linearizability::{Action, Outcome};

/// What a `result` says.
#[derive(Default)]
pub(super) struct Answer {
    /// `None` if the outcome is unknown, as after a timeout.
    pub(super) outcome: Option<Outcome>,
    /// Whether it counts as a refusal only because its `error` says nothing. That may also be an exception without a
    /// message, such as Python's `TimeoutError()`.
    pub(super) has_empty_error: bool,
}

/// Reads a `result`.
///
/// `request` has the request's unknown fields. If the result has no `error`, one is taken from there.
pub(super) fn read(
    result: Json<'_>,
    op: &Action,
    key: &str,
    request: &mut Object<'_>,
    interner: &mut Interner,
) -> Result<Answer, String> {
    let mut fields = result.object().ok_or_else(|| format!("invalid `result` {result}: expected {RESULTS}"))?;
    // `take` does not tell a null from a missing field.
    let has_value_field = fields.has("value");
    let has_empty_error_field = fields.0.iter().chain(&request.0).any(is_empty_error_field);
    let ok = fields.take("ok")?;
    let value = fields.take("value")?;
    let mut error = fields.take("error")?.filter(is_error);
    let is_ok = match ok {
        Some(ok) => read_ok(ok)?,
        None if error.is_some() => false,
        None => return Err(format!("missing `ok` in `result`: expected {RESULTS}{}", fields.misspelling_of("ok"))),
    };
    if error.is_none() {
        error = request.take("error")?.filter(is_error);
    }

    let outcome = if is_ok {
        refuse_contradicted_success(&fields, error)?;
        Some(match (op, value) {
            (Action::Get, Some(value)) => {
                Outcome::Value(interner.intern_form(value, &value.required_text("value")?, Role::Value))
            }
            (Action::Get, None) if has_value_field => NULL,
            (Action::Get, None) => {
                let expected = r#"expected `"value":".."`, or `"ok":false` if it found nothing"#;
                let advice = fields.misspelling_of("value");
                return Err(format!("missing `value` in the `result` of a successful get: {expected}{advice}"));
            }
            _ => Outcome::Done,
        })
    } else if let Some(error) = error {
        outcome_of_error(error, op, key)?
    } else {
        // A bare `"ok":false` means that the store refused, unless another cause hides in an unknown field.
        refuse_hidden_cause(&fields, op, key)?;
        refuse_hidden_cause(request, op, key)?;
        let refusal =
            refusal(op).ok_or_else(|| format!("a store cannot reject an append: set `error` to {UNKNOWN}"))?;
        Some(refusal)
    };
    if *op == Action::Get {
        refuse_other_value(value, outcome.as_ref())?;
    }
    let has_empty_error = has_empty_error_field && !is_ok && error.is_none();
    Ok(Answer { outcome, has_empty_error })
}

fn is_empty_error_field((name, value): &(Cow<'_, str>, Json<'_>)) -> bool {
    let is_error_field = ["error", "err"].iter().any(|known| name.trim().eq_ignore_ascii_case(known));
    is_error_field && !is_error(value)
}

fn read_ok(ok: Json<'_>) -> Result<bool, String> {
    match ok.word().as_deref() {
        Some("true" | "1") => Ok(true),
        Some("false" | "0") => Ok(false),
        _ => Err(format!("invalid `ok` value {ok}: expected true or false")),
    }
}

/// Refuses a result with `"ok":true` whose `error` or whose `unknown` fields say that the request failed.
fn refuse_contradicted_success(unknown: &Object<'_>, error: Option<Json<'_>>) -> Result<(), String> {
    for (name, value) in &unknown.0 {
        if value.0 == "false" && SUCCESS.contains(&letters(name).to_lowercase().as_str()) {
            return Err(format!(
                r#"`ok` is true, but `{name}` is false: write `"ok":false` if the store rejected the request"#
            ));
        }
    }
    match error {
        Some(error) => Err(format!("`ok` is true, but `error` is {error}: a request cannot both succeed and fail")),
        None => Ok(()),
    }
}

/// Refuses a `value` of a get that is not its answer, because the check would overlook it.
pub(super) fn refuse_other_value(value: Option<Json<'_>>, answer: Option<&Outcome>) -> Result<(), String> {
    let Some(value) = value.filter(is_meaningful) else { return Ok(()) };
    if let Some(Outcome::Value(read)) = answer
        && value.text().as_deref() == Some(&**read)
    {
        return Ok(());
    }
    Err(format!(
        "this get has a `value` of {value} that is not its response: record the value it read only in \
         `\"result\":{{\"ok\":true,\"value\":\"..\"}}`"
    ))
}

/// Whether the result of a write has a value other than the written one. Some stores answer with the old value, but no
/// model knows that.
pub(super) fn has_unjudged_value(result: Json<'_>, op: &Action) -> bool {
    let written = match op {
        Action::Get => return false,
        Action::Put(value) | Action::Append(value) | Action::CompareAndSet { to: value, .. } => Some(&**value),
        Action::Delete => None,
    };
    // Most results have only the field `ok`, and need not be parsed again.
    if !result.0.contains(',') {
        return false;
    }
    let Some(mut fields) = result.object() else { return false };
    let Ok(Some(value)) = fields.take("value") else { return false };
    !value.is_empty() && value.text().as_deref() != written
}

/// Stands for the answer `"value":null` of a get, which not every model allows. A get never has this outcome otherwise,
/// so the caller can recognize and replace it.
pub(super) const NULL: Outcome = Outcome::Done;

/// Under these names, clients of other stores say whether a compare-and-set has taken effect.
const SUCCESS: [&str; 4] = ["succeeded", "success", "swapped", "applied"];

const UNKNOWN: &str = r#""timeout" if the request may have taken effect (omit requests that definitely had no effect)"#;

const RESULTS: &str = r#"`{"ok":true}`, with a `"value"` for a get, or `{"ok":false}`"#;

/// Programs have many ways to say that there was no error, or no value.
fn is_meaningful(field: &Json<'_>) -> bool {
    !field.is_empty() && !matches!(field.word().as_deref(), Some("0" | "false" | "none" | "null" | "ok"))
}

/// Whether an `error` says anything. Programs also print their own word for nothing, such as Go's `<nil>`.
/// JavaScript's `undefined` is no such word: it is also what a timeout without an error code prints.
fn is_error(field: &Json<'_>) -> bool {
    let is_nothing = |word: String| matches!(blanks::trim(&word), "" | "nil" | "<nil>");
    is_meaningful(field) && !field.word().is_some_and(is_nothing)
}

/// The only way in which the store refuses an operation.
fn refusal(op: &Action) -> Option<Outcome> {
    match op {
        Action::Put(_) => Some(Outcome::Exists),
        Action::Get | Action::Delete => Some(Outcome::NotFound),
        Action::CompareAndSet { .. } => Some(Outcome::Mismatch),
        Action::Append(_) => None,
    }
}

/// Returns the store's refusal if `error` names it, and `None` if it names a timeout. Fails for any other error.
fn outcome_of_error(error: Json<'_>, op: &Action, key: &str) -> Result<Option<Outcome>, String> {
    let text = error.word().unwrap_or_default();
    // The error may quote the key, which may itself be called `timeout`.
    let lowercase_key = key.to_lowercase();
    let without_key = text.replace(&format!("'{lowercase_key}'"), "").replace(&format!("\"{lowercase_key}\""), "");
    match refusal_named(&text, op, key) {
        named @ Some(_) if named == refusal(op) => Ok(named),
        None if names_unknown_outcome(&without_key) => Ok(None),
        _ => {
            let known = match refusal(op) {
                Some(Outcome::Exists) => r#""key already exists", or "#,
                Some(Outcome::Mismatch) => r#""mismatch", or "#,
                Some(_) => r#""key not found", or "#,
                None => "",
            };
            Err(format!("unrecognized `error` {error}: expected {known}{UNKNOWN}"))
        }
    }
}

/// The refusal that an error text in lower case names. It reads `key not found: x`, `not_found` and `no such key`, but
/// not `leader not found`.
fn refusal_named(text: &str, op: &Action, key: &str) -> Option<Outcome> {
    let text = text.trim_start_matches("etcdserver: ");
    // The text may mention the key, either after a colon or as one of its words: `key 'x' not found`.
    let before_colon = text.split(':').next()?;
    let found = refusal_of_phrase(before_colon).or_else(|| {
        let key = key.to_lowercase();
        let without_key: String = text.split(' ').filter(|word| word.trim_matches(['\'', '"', '`']) != key).collect();
        refusal_of_phrase(&without_key)
    })?;
    match (op, found) {
        // Both say that the key did not have the expected value.
        (Action::CompareAndSet { from: Some(_), .. }, Outcome::NotFound)
        | (Action::CompareAndSet { from: None, .. }, Outcome::Exists) => Some(Outcome::Mismatch),
        (_, found) => Some(found),
    }
}

/// The whole phrase must be a known one, apart from punctuation and the words "key", "error" and "err".
fn refusal_of_phrase(phrase: &str) -> Option<Outcome> {
    match letters(phrase).replace("key", "").replace("error", "").trim_start_matches("err") {
        "alreadyexists" | "exists" | "eexist" | "duplicate" => Some(Outcome::Exists),
        "notfound" | "doesnotexist" | "nosuch" | "enoent" | "missing" => Some(Outcome::NotFound),
        "mismatch" | "valuemismatch" | "casmismatch" | "casfailed" | "comparefailed" | "preconditionfailed" => {
            Some(Outcome::Mismatch)
        }
        _ => None,
    }
}

/// Whether a text in lower case says that the request may or may not have taken effect.
pub(super) fn names_unknown_outcome(text: &str) -> bool {
    let text = letters(text);
    let mentions_timeout = ["timeout", "timedout", "deadlineexceeded"].iter().any(|word| text.contains(word));
    mentions_timeout || ["unknown", "unknownoutcome", "indeterminate"].contains(&text.as_str())
}

pub(super) fn is_one_typo_from(name: &str, known: &str) -> bool {
    name.len().abs_diff(known.len()) <= 1 && strsim::osa_distance(name, known) <= 1
}

/// Whether an unknown field may be meant as `key`.
pub(super) fn is_like_key(name: &str) -> bool {
    // Most names are too long, and need not be copied into lower case.
    let is_short = name.len() <= "key".len() + 1;
    name == "k" || (is_short && is_one_typo_from(&name.to_lowercase(), "key"))
}

/// The text without spaces and punctuation.
fn letters(text: &str) -> String {
    text.replace(|letter: char| !letter.is_alphanumeric(), "")
}

/// Refuses a failure whose cause stands in an unknown field, unless that cause is the refusal of the store.
fn refuse_hidden_cause(unknown: &Object<'_>, op: &Action, key: &str) -> Result<(), String> {
    for (name, value) in &unknown.0 {
        let name = name.to_lowercase();
        let text = value.word().unwrap_or_default();
        let is_misspelled_error = name == "err" || is_one_typo_from(&name, "error");
        // A flag has its meaning in its name: `"timed_out":true`.
        let meaning = if text == "true" { &name } else { &text };
        let is_cause = (is_misspelled_error && is_error(value)) || names_unknown_outcome(meaning);
        if is_cause && refusal_named(&text, op, key) != refusal(op) {
            return Err(format!(
                "unknown field `{name}` with the value {value}: put the cause of a failure in `error`"
            ));
        }
    }
    Ok(())
}
