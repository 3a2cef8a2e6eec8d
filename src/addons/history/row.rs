//! Reads the fields of one request in our format. Known fields are taken out of the object, so that what is left can be
//! searched for a misspelling of one that is missing.

use super::answer::{self, Answer};
use super::ignored::{Ignored, Part};
use super::json::{Json, Object};
use super::number::Time;
use super::op_names::{OPS, OpName, Vocabulary};
use super::scalar::Role;
use super::texts::Interner;
use crate::check::linearizability::{Action, Outcome};
use crate::types::{Text, did_you_mean, excerpt};

/// The newest format of histories. It adds the field `overwrite`, which an earlier version would ignore. Histories of
/// the default store are still written in format 1.
pub(crate) const FORMAT: u64 = 2;

/// A request as the file has it.
pub(super) struct Row<'a> {
    pub(super) client: Json<'a>,
    /// Empty for the unnamed register.
    pub(super) key: Text,
    pub(super) has_key: bool,
    pub(super) name: OpName,
    pub(super) op: Action,
    /// Whether puts overwrite.
    pub(super) overwrites: bool,
    pub(super) call: TimeField<'a>,
    /// The time of the answer and the answer, or `None` if the outcome is unknown.
    pub(super) returned: Option<(TimeField<'a>, Outcome)>,
    /// See [`answer::has_unjudged_value`].
    pub(super) has_unjudged_value: bool,
    /// Whether the answer counts as a refusal only because its `error` says nothing.
    pub(super) has_empty_error: bool,
    /// The fields `value` and `from`, unless they are empty.
    value: Option<Json<'a>>,
    from: Option<Json<'a>>,
}

impl<'a> Row<'a> {
    /// Removes the known fields from `fields`, and leaves the others. With `needs_key`, a missing key is an error.
    pub(super) fn take(fields: &mut Object<'a>, needs_key: bool, interner: &mut Interner) -> Result<Row<'a>, String> {
        // This comes first, because a newer format may have other fields.
        let format = take_format(fields)?;
        // In earlier formats, `overwrite` is just an unknown field that another program has added.
        let overwrites = format == Some(FORMAT) && take_overwrite(fields)?;

        // All known fields are removed before any is read, so that an error lists only unknown ones as misspellings.
        let from = if fields.has("from") { Some(Field::take(fields, "from")) } else { None };
        let client = Field::take(fields, "client");
        let op = Field::take(fields, "op");
        let key = Field::take(fields, "key");
        let value = Field::take(fields, "value");
        let call = Field::take(fields, "call");
        let end = Field::take(fields, "return");
        let result = Field::take(fields, "result");

        let client = client.required("the client's number or name", fields)?;
        interner.spellings.add_client(&client.required_text("client")?, client.0);
        let has_value = matches!(value.value, Ok(Some(_)));
        let typed_name = op.required(OPS, fields)?.required_text("op")?;
        let name = read_op_name(&typed_name, has_value)?;
        interner.spellings.add_operation(name, &typed_name);
        let op = read_action(name, from.as_ref(), &value, fields, interner)?;
        let has_key = key.optional()?.is_some();
        // A register may have no name, but to overlook a misspelled `key` would merge all registers.
        let is_unnamed_register = !has_key && !needs_key && !fields.names().any(answer::is_like_key);
        let key = if is_unnamed_register {
            interner.intern("")
        } else {
            key.interned("a string", Role::Key, fields, interner)?
        };

        let call = TimeField::parse("call", call.required("the request's start time", fields)?)?;
        let end = end.optional()?.map(|end| TimeField::parse("return", end)).transpose()?;
        let result = result.optional()?;
        if let Some(end) = end
            && end.time.is_before(call.time)
        {
            return Err(format!(
                "`return` ({}) is earlier than `call` ({}): a request cannot end before it starts",
                end.form, call.form
            ));
        }
        let Answer { outcome, has_empty_error } = match result {
            Some(result) => answer::read(result, &op, &key, fields, interner)?,
            None if end.is_some() => return Err(unpaired_error("result", fields)),
            None => Answer::default(),
        };
        let returned = match (end, outcome) {
            (Some(end), Some(outcome)) => Some((end, outcome)),
            (None, Some(_)) => return Err(unpaired_error("return", fields)),
            // After a timeout, the request can take effect at any later time, so its `return` means nothing.
            (_, None) => None,
        };

        if op == Action::Get {
            let outcome = returned.as_ref().map(|(_, outcome)| outcome);
            answer::refuse_other_value(value.optional().unwrap_or(None), outcome)?;
        }
        let has_unjudged_value = result.is_some_and(|result| answer::has_unjudged_value(result, &op));
        let value = value.content();
        let from = from.as_ref().and_then(Field::content);
        Ok(Row {
            client,
            key,
            has_key,
            name,
            op,
            overwrites,
            call,
            returned,
            has_unjudged_value,
            has_empty_error,
            value,
            from,
        })
    }

    /// The argument that the operation has no use for, if the request in this line has one.
    pub(super) fn ignored(&self, line: usize) -> Option<Ignored<'a>> {
        let raises_doubt = match self.op {
            Action::CompareAndSet { .. } => return None,
            Action::Get => false,
            // A write that has succeeded has the same effect with and without a condition.
            Action::Put(_) | Action::Append(_) | Action::Delete => {
                self.returned.as_ref().is_some_and(|(_, outcome)| *outcome != Outcome::Done)
            }
        };
        let from = self.from.map(|Json(form)| Ignored { part: Part::From, form, line, raises_doubt });
        let may_be_conditional = raises_doubt && from.is_some();
        match self.value {
            Some(Json(form)) if self.op == Action::Delete && !may_be_conditional => {
                Some(Ignored { part: Part::Value, form, line, raises_doubt: !self.has_key })
            }
            _ => from,
        }
    }
}

/// Returns the version of the format, if the request has one and it is a number. Fails if it is too new.
fn take_format(fields: &mut Object<'_>) -> Result<Option<u64>, String> {
    let format = fields.take("format")?.and_then(|format| format.word()?.parse::<u64>().ok());
    match format {
        Some(format) if format > FORMAT => Err(format!(
            "this history uses format {format}, but this version only reads formats up to {FORMAT}: check it with a \
             newer version of Raft Playground"
        )),
        _ => Ok(format),
    }
}

fn take_overwrite(fields: &mut Object<'_>) -> Result<bool, String> {
    let Some(field) = fields.take("overwrite")? else { return Ok(false) };
    match field.word().as_deref() {
        Some("true") => Ok(true),
        Some("false") => Ok(false),
        _ => Err(format!("invalid `overwrite` value {field}: expected true or false")),
    }
}

fn read_op_name(typed: &str, has_value: bool) -> Result<OpName, String> {
    Vocabulary::WithAliases.find(typed).ok_or_else(|| {
        // Following the advice must not turn a write into a read, and only a write needs a `value`.
        let reads: &[_] = if has_value { &[] } else { &["get", "read"] };
        let others = ["put", "delete", "append", "cas", "write", "set"];
        let advice = did_you_mean(&typed.to_lowercase(), reads.iter().chain(&others));
        format!("unknown operation `{}`: expected {OPS}{advice}", excerpt(typed))
    })
}

/// Adds to an operation the arguments that it needs. `unknown` has the request's unknown fields, for error messages.
fn read_action(
    name: OpName,
    from: Option<&Field<'_>>,
    value: &Field<'_>,
    unknown: &Object<'_>,
    interner: &mut Interner,
) -> Result<Action, String> {
    const WRITTEN: &str = "the value to write";
    let mut argument = |field: &Field<'_>, expected: &str| field.interned(expected, Role::Value, unknown, interner);
    Ok(match name {
        OpName::Get | OpName::Read => Action::Get,
        OpName::Put | OpName::Write => Action::Put(argument(value, WRITTEN)?),
        OpName::Delete => Action::Delete,
        OpName::Append => Action::Append(argument(value, WRITTEN)?),
        OpName::Cas => {
            const COMPARED: &str = "the value to compare with, or null";
            let from = match from {
                None => return Err(missing_error("from", COMPARED, unknown)),
                // `"from":null` expects a key without a value.
                Some(from) if from.optional()?.is_none() => None,
                Some(from) => Some(argument(from, COMPARED)?),
            };
            Action::CompareAndSet { from, to: argument(value, WRITTEN)? }
        }
    })
}

/// The error for a missing field. It says what was `expected`, and which of the `unknown` fields may be meant.
fn missing_error(name: &str, expected: &str, unknown: &Object<'_>) -> String {
    format!("missing field `{name}`: expected {expected}{}", unknown.misspelling_of(name))
}

/// The error for a request that has one of `return` and `result`, but lacks the other.
fn unpaired_error(missing: &str, unknown: &Object<'_>) -> String {
    let advice = unknown.misspelling_of(missing);
    format!("missing field `{missing}`: a request needs both `return` and `result`, or neither{advice}")
}

/// A known field that was removed from its request.
struct Field<'a> {
    name: &'static str,
    /// `None` if the field is missing or null. A repeated field is an error only if its value is needed.
    value: Result<Option<Json<'a>>, String>,
}

impl<'a> Field<'a> {
    fn take(fields: &mut Object<'a>, name: &'static str) -> Field<'a> {
        Field { name, value: fields.take(name) }
    }

    fn optional(&self) -> Result<Option<Json<'a>>, String> {
        self.value.clone()
    }

    fn content(&self) -> Option<Json<'a>> {
        self.optional().ok()?.filter(|value| !value.is_empty())
    }

    fn required(&self, expected: &str, unknown: &Object<'_>) -> Result<Json<'a>, String> {
        self.optional()?.ok_or_else(|| missing_error(self.name, expected, unknown))
    }

    /// Like [`Field::required`], for a key or a value.
    fn interned(
        &self,
        expected: &str,
        role: Role,
        unknown: &Object<'_>,
        interner: &mut Interner,
    ) -> Result<Text, String> {
        let form = self.required(expected, unknown)?;
        let text = form.required_text(self.name)?;
        Ok(interner.intern_form(form, &text, role))
    }
}

/// The field `call` or `return`.
#[derive(Clone, Copy)]
pub(super) struct TimeField<'a> {
    /// The time as the file spells it, for messages.
    pub(super) form: Json<'a>,
    pub(super) time: Time,
}

impl<'a> TimeField<'a> {
    fn parse(name: &str, form: Json<'a>) -> Result<TimeField<'a>, String> {
        const EXPECTED: &str = "a number with up to 36 digits on each side of the decimal point, or a date such as \
             \"2026-01-31T10:00:00.5Z\"";
        match form.text().and_then(|text| Time::parse(&text)) {
            Some(time) => Ok(TimeField { form, time }),
            None => Err(format!("invalid `{name}` time {form}: expected {EXPECTED}")),
        }
    }
}
