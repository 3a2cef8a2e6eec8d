//! Reads the fields of one request in our format. Known fields are taken out of the object, so that what is left can be
//! searched for a misspelling of one that is missing.

use super::answer;
use super::json::{Json, Object};
use super::number::Time;
use super::texts::{Name, OPS, Texts, Use};
use crate::check::linearizability::{Action, Outcome};
use crate::types::{Text, did_you_mean, excerpt};

/// The newest format of histories. It adds the field `overwrite`, which an earlier version would ignore. Histories of
/// the default store are still written in format 1.
pub(crate) const FORMAT: u64 = 2;

/// A request as the file has it.
pub(super) struct Row<'a> {
    pub(super) client: Json<'a>,
    pub(super) key: Text,
    pub(super) has_key: bool,
    pub(super) name: Name,
    pub(super) op: Action,
    /// Whether puts overwrite.
    pub(super) overwrites: bool,
    pub(super) call: (Json<'a>, Time),
    /// None if the outcome is unknown.
    pub(super) returned: Option<((Json<'a>, Time), Outcome)>,
    /// See [`answer::has_unjudged_value`].
    pub(super) has_unjudged_value: bool,
}

impl<'a> Row<'a> {
    /// Takes the known fields, and leaves the others.
    pub(super) fn take(fields: &mut Object<'a>, needs_key: bool, texts: &mut Texts) -> Result<Row<'a>, String> {
        // A newer format may have other fields.
        let format = fields.take("format")?.and_then(|format| format.word()?.parse::<u64>().ok());
        if let Some(format) = format.filter(|format| *format > FORMAT) {
            return Err(format!(
                "this history has format {format}, and this version reads formats up to {FORMAT}: \
                 check it with a newer version of Raft Playground"
            ));
        }
        // In other histories, a field of this name is one of their own.
        let overwrites = match if format == Some(FORMAT) { fields.take("overwrite")? } else { None } {
            Some(field) => field
                .word()
                .and_then(|word| word.parse().ok())
                .ok_or_else(|| format!("`overwrite` is {field}: expected true or false"))?,
            None => false,
        };
        let has_from = fields.has("from");
        let from = if has_from { fields.take("from") } else { Ok(None) };
        let [client, op, key, value, call, end, result] =
            ["client", "op", "key", "value", "call", "return", "result"].map(|name| fields.take(name));
        let required = |name: &str, expected: &str, value: Result<Option<Json<'a>>, String>| {
            value?.ok_or_else(|| {
                format!("the request has no `{name}`: expected {expected}{}", fields.misspelling_of(name))
            })
        };
        let client = required("client", "its number or name", client)?;
        client.required_text("client")?;
        let typed = required("op", OPS, op)?.required_text("op")?;
        let Some(name) = Name::of(&typed) else {
            let advice =
                did_you_mean(&typed.to_lowercase(), ["put", "get", "delete", "append", "cas", "read", "write"]);
            return Err(format!("`{}` is not an operation: expected {OPS}{advice}", excerpt(&typed)));
        };
        let claimed = value.clone().ok().flatten();
        let written = || required("value", "the value that it writes", value);
        let mut share = |name: &str, usage: Use, form: Json<'_>| {
            form.required_text(name).map(|text| texts.share_typed(form, &text, usage))
        };
        let op = match name {
            Name::Get | Name::Read => Action::Get,
            Name::Put | Name::Write => Action::Put(share("value", Use::Value, written()?)?),
            Name::Delete => Action::Delete,
            Name::Append => Action::Append(share("value", Use::Value, written()?)?),
            Name::Cas => {
                let from = match from {
                    Ok(None) if has_from => None,
                    _ => {
                        Some(share("from", Use::Value, required("from", "the value that it compares, or null", from)?)?)
                    }
                };
                Action::CompareAndSet { from, to: share("value", Use::Value, written()?)? }
            }
        };
        // A register may have no name, but to overlook its name would merge all registers.
        let has_key = key.as_ref().is_ok_and(Option::is_some);
        let key = match key {
            Ok(None) if !needs_key && !fields.0.iter().any(|(own, _)| answer::is_like_key(own)) => texts.share(""),
            _ => share("key", Use::Key, required("key", "a text", key)?)?,
        };
        let call = time("call", required("call", "the time of its start", call)?)?;
        let end = end?.map(|end| time("return", end)).transpose()?;
        let result = result?;
        if let Some(end) = end.filter(|end| end.1.kind == call.1.kind && end.1.value < call.1.value) {
            return Err(format!("`return` is {}, before `call` at {}: expected a later time", end.0, call.0));
        }
        let returned = match (end, result.map(|result| answer::read(result, &op, &key, fields, texts)).transpose()?) {
            (None, None) | (_, Some(None)) => None,
            (Some(end), Some(Some(answer))) => Some((end, answer)),
            _ => {
                let advice = fields.misspelling_of(if end.is_none() { "return" } else { "result" });
                return Err(format!("there is only one of `return` and `result`: expected both or neither{advice}"));
            }
        };
        if op == Action::Get {
            answer::refuse_other_value(claimed, returned.as_ref().map(|(_, answer)| answer))?;
        }
        let has_unjudged_value = result.is_some_and(|result| answer::has_unjudged_value(result, &op));
        Ok(Row { client, key, has_key, name, op, overwrites, call, returned, has_unjudged_value })
    }
}

fn time<'a>(name: &str, value: Json<'a>) -> Result<(Json<'a>, Time), String> {
    let time = value.text().and_then(|text| Time::parse(&text)).ok_or_else(|| {
        let expected =
            "a number with up to 36 digits on each side of the point, or a date such as \"2026-01-31T10:00:00.5Z\"";
        format!("`{name}` is {value}, which is not a time: expected {expected}")
    })?;
    Ok((value, time))
}
