//! Reads the `result` of a request. A failure that is taken for a refusal of the store could hide a wrong answer, or
//! invent one, so only known causes count.

use std::borrow::Cow;

use super::json::{Json, Object};
use super::texts::{Texts, Use};
use crate::check::linearizability::{Action, Outcome};

/// The answer in a result; none if the outcome is unknown. `request`: the other fields of the request.
pub(super) fn read(
    result: Json<'_>,
    op: &Action,
    key: &str,
    request: &mut Object<'_>,
    texts: &mut Texts,
) -> Result<Option<Outcome>, String> {
    let mut fields = result.object().ok_or_else(|| format!("`result` is {result}: expected {RESULTS}"))?;
    let has_value = fields.has("value");
    let ok = fields.take("ok")?;
    let value = fields.take("value")?;
    let error = fields.take("error")?.filter(is_something);
    let ok = match ok.map(|ok| (ok, ok.word())) {
        Some((_, Some(word))) if word == "true" || word == "1" => true,
        Some((_, Some(word))) if word == "false" || word == "0" => false,
        Some((ok, _)) => return Err(format!("`ok` is {ok}: expected true or false")),
        None if error.is_some() => false,
        None => return Err(format!("`result` has no `ok`: expected {RESULTS}{}", fields.misspelling_of("ok"))),
    };
    let error = if ok && error.is_none() { request.take("error")?.filter(is_something) } else { error };
    let denies = |(name, value): &&(Cow<'_, str>, Json<'_>)| {
        value.0 == "false" && SUCCESS.contains(&&*letters(name).to_lowercase())
    };
    if let Some((name, _)) = fields.0.iter().find(denies).filter(|_| ok) {
        return Err(format!(
            r#"`ok` is true, but `{name}` is false: expected `"ok":false` for a request that was refused"#
        ));
    }
    let answer = match (ok, error, op) {
        (true, Some(error), _) => Err(format!("`ok` is true, but `error` is {error}: expected only one of them")),
        (true, None, Action::Get) if has_value && value.is_none() => return Ok(Some(NULL)),
        (true, None, Action::Get) => {
            let value = value.ok_or_else(|| {
                let expected = r#"expected `"value":".."`, or `"ok":false` if it found nothing"#;
                format!("the `result` of a successful get has no value: {expected}{}", fields.misspelling_of("value"))
            })?;
            Ok(Some(Outcome::Value(texts.share_typed(value, &value.required_text("value")?, Use::Value))))
        }
        (true, None, _) => Ok(Some(Outcome::Done)),
        (false, Some(error), _) => failure(error, op, key),
        (false, None, _) => match request.take("error")?.filter(is_something) {
            Some(error) => failure(error, op, key),
            None => refuse_hidden_cause(&fields, op, key).and(refuse_hidden_cause(request, op, key)).and(
                refusal(op)
                    .map(Some)
                    .ok_or_else(|| format!("a store refuses no append: expected the `error` {UNKNOWN}")),
            ),
        },
    }?;
    if *op == Action::Get {
        refuse_other_value(value, answer.as_ref())?;
    }
    Ok(answer)
}

/// Refuses a `value` of a get that is not its answer, because the check would overlook it.
pub(super) fn refuse_other_value(value: Option<Json<'_>>, answer: Option<&Outcome>) -> Result<(), String> {
    let is_answer = |value: &Json<'_>| matches!((value.text(), answer), (Some(text), Some(Outcome::Value(read))) if *text == **read);
    match value.filter(|value| is_something(value) && !is_answer(value)) {
        Some(value) => Err(format!(
            r#"this get has the `value` {value}, which is not its answer: expected what it has read only in `"result":{{"ok":true,"value":".."}}`"#
        )),
        None => Ok(()),
    }
}

/// Whether the result of a write has a value other than the written one. Some stores answer with the old value, but no
/// model knows that.
pub(super) fn has_unjudged_value(result: Json<'_>, op: &Action) -> bool {
    let written = match op {
        Action::Get => return false,
        // Most results have only one field, and need not be read again.
        _ if !result.0.contains(',') => return false,
        Action::Put(value) | Action::Append(value) | Action::CompareAndSet { to: value, .. } => Some(&**value),
        Action::Delete => None,
    };
    let value = result.object().and_then(|mut fields| fields.take("value").ok()?);
    value.is_some_and(|value| !value.is_empty() && value.text().as_deref() != written)
}

/// Stands for the answer `"value":null` of a get, which not every model has.
pub(super) const NULL: Outcome = Outcome::Done;

/// Under these names, clients of other stores say whether a compare-and-set has taken effect.
const SUCCESS: [&str; 4] = ["succeeded", "success", "swapped", "applied"];

const UNKNOWN: &str =
    r#""timeout" if the request may have taken effect; leave out a request that certainly had no effect"#;

const RESULTS: &str = r#"`{"ok":true}`, with a `"value"` for a get, or `{"ok":false}`"#;

/// Programs have many ways to say that there was no error, or no value.
fn is_something(field: &Json<'_>) -> bool {
    !field.is_empty() && !matches!(field.word().as_deref(), Some("0" | "false" | "none" | "null" | "ok"))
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

fn failure(error: Json<'_>, op: &Action, key: &str) -> Result<Option<Outcome>, String> {
    let text = error.word().unwrap_or_default();
    // The key itself may be called `timeout`.
    let without_key = ['\'', '"']
        .iter()
        .fold(text.clone(), |text, mark| text.replace(&format!("{mark}{}{mark}", key.to_lowercase()), ""));
    match refusal_named(&text, op, key) {
        answer @ Some(_) if answer == refusal(op) => Ok(answer),
        None if names_unknown_outcome(&without_key) => Ok(None),
        _ => {
            let known = match refusal(op) {
                Some(Outcome::Exists) => r#""key already exists", or "#,
                Some(Outcome::Mismatch) => r#""mismatch", or "#,
                Some(_) => r#""key not found", or "#,
                None => "",
            };
            Err(format!("`error` is {error}, which does not say what happened: expected {known}{UNKNOWN}"))
        }
    }
}

/// Reads `key not found: x`, `NOT_FOUND` and `no such key`, but not `leader not found`. `text` is in lower case.
fn refusal_named(text: &str, op: &Action, key: &str) -> Option<Outcome> {
    let text = text.trim_start_matches("etcdserver: ");
    let named = |text: &str| match letters(text).replace("key", "").replace("error", "").trim_start_matches("err") {
        "alreadyexists" | "exists" | "eexist" | "duplicate" => Some(Outcome::Exists),
        "notfound" | "doesnotexist" | "nosuch" | "enoent" | "missing" => Some(Outcome::NotFound),
        "mismatch" | "valuemismatch" | "casmismatch" | "casfailed" | "comparefailed" | "preconditionfailed" => {
            Some(Outcome::Mismatch)
        }
        _ => None,
    };
    let without_key = || -> String {
        text.split(' ').filter(|word| word.trim_matches(['\'', '"', '`']) != key.to_lowercase()).collect()
    };
    let found = named(text.split(':').next()?).or_else(|| named(&without_key()))?;
    match (op, found) {
        (Action::CompareAndSet { from: Some(_), .. }, Outcome::NotFound)
        | (Action::CompareAndSet { from: None, .. }, Outcome::Exists) => Some(Outcome::Mismatch),
        (_, found) => Some(found),
    }
}

/// `text` is in lower case.
pub(super) fn names_unknown_outcome(text: &str) -> bool {
    let text = letters(text);
    ["timeout", "timedout", "deadlineexceeded"].iter().any(|word| text.contains(word))
        || ["unknown", "unknownoutcome", "indeterminate"].contains(&&*text)
}

pub(super) fn is_one_typo_from(name: &str, known: &str) -> bool {
    name.len().abs_diff(known.len()) <= 1 && strsim::osa_distance(name, known) <= 1
}

/// Whether an unknown field may be meant as `key`.
pub(super) fn is_like_key(name: &str) -> bool {
    name == "k" || name.len() <= 4 && is_one_typo_from(&name.to_lowercase(), "key")
}

fn letters(text: &str) -> String {
    text.replace(|letter: char| !letter.is_alphanumeric(), "")
}

/// Refuses a failure whose cause stands in an unknown field, unless that cause is the refusal of the store.
fn refuse_hidden_cause(unknown: &Object<'_>, op: &Action, key: &str) -> Result<(), String> {
    for (name, value) in &unknown.0 {
        let name = name.to_lowercase();
        let text = value.word().unwrap_or_default();
        let is_misspelt = name == "err" || is_one_typo_from(&name, "error");
        let is_cause =
            is_misspelt && is_something(value) || names_unknown_outcome(if text == "true" { &name } else { &text });
        if is_cause && refusal_named(&text, op, key) != refusal(op) {
            return Err(format!(
                "`{name}` is {value}, but that field is unknown: expected the cause of a failure in `error`"
            ));
        }
    }
    Ok(())
}
