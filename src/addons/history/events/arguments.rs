//! Reads the key and the value of an event.

use std::collections::HashMap;

use super::Event;
use crate::addons::history::edn::{OBJECT_TAG, pair};
use crate::addons::history::numerals;
use crate::addons::history::op_names::OpName;
use crate::addons::history::scalar::{Kind, Role, Scalar};
use crate::addons::history::texts::Interner;
use crate::check::linearizability::Action;
use crate::types::{Text, excerpt};

/// Reads the arguments of all events of one file, which must have them in the same shape.
pub(super) struct Arguments {
    pub(super) interner: Interner,
    /// Whether values are pairs of a key and a value, as `jepsen.independent` makes them. The first request decides.
    has_tuples: Option<bool>,
    /// The integers with a leading zero, under each number that they may mean.
    padded: HashMap<Reading, Text>,
    /// A warning about the current event, which the reader takes.
    pub(super) warning: Option<&'static str>,
}

#[derive(PartialEq, Eq, Hash)]
struct Reading {
    role: Role,
    is_octal: bool,
    number: String,
}

impl Arguments {
    pub(super) fn new(interner: Interner) -> Arguments {
        Arguments { interner, has_tuples: None, padded: HashMap::new(), warning: None }
    }

    /// The key of an event, if it has one, and its value without the key.
    pub(super) fn split_key<'a>(&mut self, name: OpName, event: &Event<'a>) -> Result<(Option<Text>, &'a str), String> {
        let Event { key, value, .. } = *event;
        let tuple = match pair(value) {
            // The value of a compare-and-set is a pair anyway, so with a key it is `[key [from to]]`.
            Some((_, inner)) if name == OpName::Cas && pair(inner).is_none() => None,
            tuple if key.is_empty() => tuple,
            _ => None,
        };
        let is_tuple = tuple.is_some();
        if *self.has_tuples.get_or_insert(is_tuple) != is_tuple {
            let expected = if is_tuple { expected_without_key(name) } else { expected_with_key(name) };
            let has_key = if is_tuple { "has no key" } else { "has a key" };
            return Err(format!(
                "invalid value `{}`: expected {expected}, because the first request's value {has_key}",
                excerpt(value)
            ));
        }
        let (key, value) = tuple.unwrap_or((key, value));
        Ok((self.scalar(key, Role::Key)?, value))
    }

    /// The value of an event without its key.
    pub(super) fn without_key<'a>(&self, value: &'a str) -> &'a str {
        if self.has_tuples == Some(true) { pair(value).map_or(value, |(_key, value)| value) } else { value }
    }

    /// The operation with its arguments. `value` is the one from [`Arguments::split_key`].
    pub(super) fn action(&mut self, name: OpName, value: &str) -> Result<Action, String> {
        Ok(match name {
            OpName::Get | OpName::Read => Action::Get,
            OpName::Put | OpName::Write => Action::Put(self.written(value)?),
            OpName::Append => Action::Append(self.written(value)?),
            OpName::Delete => Action::Delete,
            OpName::Cas => {
                let Some((from, to)) = pair(value) else {
                    return Err(format!(
                        "invalid cas value `{}`: expected [from to], or [key [from to]] if all requests have a key in \
                         their values",
                        excerpt(value)
                    ));
                };
                Action::CompareAndSet { from: self.scalar(from, Role::Value)?, to: self.written(to)? }
            }
        })
    }

    /// Whether a completion has the `key` and the `op` of its invocation. It may leave out its key, its value or both.
    pub(super) fn agree(&mut self, name: OpName, completion: &Event<'_>, key: &Text, op: &Action) -> bool {
        let parts = if is_nil(completion.value) {
            // There is no tuple to split, even if the file has them elsewhere.
            self.scalar(completion.key, Role::Key).map(|own_key| (own_key, completion.value))
        } else {
            self.split_key(name, completion)
        };
        let Ok((own_key, value)) = parts else { return false };
        if own_key.is_some_and(|own_key| own_key != *key) {
            return false;
        }
        is_nil(value) || self.action(name, value).as_ref() == Ok(op)
    }

    /// A key or a value, or `None` for nil. Fails for a collection.
    pub(super) fn scalar(&mut self, form: &str, role: Role) -> Result<Option<Text>, String> {
        if is_nil(form) {
            return Ok(None);
        }
        let scalar = Scalar::read(form);
        match scalar.kind {
            Kind::Collection => {
                let is_object = scalar.tags.trim_end() == OBJECT_TAG;
                let what =
                    if is_object { "a Java object, whose printed form may not show its value" } else { "a collection" };
                return Err(format!(
                    "`{}` is {what}: expected a number, a string or a keyword, since only registers and key-value \
                     stores can be checked",
                    excerpt(form)
                ));
            }
            Kind::Unreadable => {
                self.warning = Some(
                    "cannot decode a string, character, number or instant in this event, so it only matches values \
                     that are spelled the same way: write it as a plain string or number",
                );
            }
            Kind::Number => self.check_number(&scalar, role)?,
            Kind::ZeroPadded => self.check_padded(&scalar.text, role)?,
            Kind::String | Kind::Word => {}
        }
        Ok(Some(self.interner.intern_scalar(form, &scalar, role)))
    }

    fn check_number(&self, scalar: &Scalar<'_>, role: Role) -> Result<(), String> {
        if self.padded.is_empty() {
            return Ok(());
        }
        for is_octal in [false, true] {
            if let Some(padded) = self.padded.get(&Reading { role, is_octal, number: scalar.text.to_string() }) {
                return Err(padding_error(padded, &scalar.text));
            }
        }
        Ok(())
    }

    /// An integer such as `010` stands for itself. That is right whether it means 8 or 10, unless the file has one of
    /// these numbers in another spelling, too.
    fn check_padded(&mut self, padded: &str, role: Role) -> Result<(), String> {
        let decimal = numerals::decimal(padded).map(|number| Reading { role, is_octal: false, number: number.into() });
        let octal = numerals::octal(padded).map(|number| Reading { role, is_octal: true, number });
        for reading in decimal.into_iter().chain(octal) {
            if self.interner.has_unquoted(&reading.number, role) {
                return Err(padding_error(padded, &reading.number));
            }
            let first = self.padded.entry(reading).or_insert_with(|| padded.into());
            if **first != *padded {
                return Err(padding_error(padded, first));
            }
        }
        Ok(())
    }

    fn written(&mut self, form: &str) -> Result<Text, String> {
        let value = self.scalar(form, Role::Value)?;
        value.ok_or_else(|| "missing value for this write: expected a number or a string".into())
    }
}

/// The form of an operation's value in a file whose values begin with a key.
fn expected_with_key(name: OpName) -> &'static str {
    match name {
        OpName::Put | OpName::Write | OpName::Append => "[key value]",
        OpName::Get | OpName::Read => "[key value] or [key nil]",
        OpName::Delete => "[key nil]",
        OpName::Cas => "[key [from to]]",
    }
}

fn expected_without_key(name: OpName) -> &'static str {
    if name == OpName::Cas { "[from to]" } else { "a value without a key" }
}

fn padding_error(padded: &str, other: &str) -> String {
    format!(
        "the file contains both `{}` and `{}`, which may be the same number: remove leading zeros, which EDN forbids \
         and Clojure reads as octal",
        excerpt(padded),
        excerpt(other)
    )
}

/// Whether a value says nothing. Programs in Go write an empty string where they have none.
pub(super) fn is_empty(form: &str) -> bool {
    is_nil(form) || form == "\"\""
}

/// Whether a field is missing, or is nil in EDN or JSON.
fn is_nil(form: &str) -> bool {
    matches!(form, "" | "nil" | "null")
}
