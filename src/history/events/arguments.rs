//! Reads the key and the value of an event.

use super::Event;
use crate::check::linearizability::Action;
use crate::history::edn::pair;
use crate::history::json::Json;
use crate::history::texts::{Interner, OpName, Role};
use crate::types::{Text, excerpt};

/// Reads the arguments of all events of one file, which must have them in the same shape.
pub(super) struct Arguments {
    pub(super) interner: Interner,
    /// Whether values are pairs of a key and a value, as `jepsen.independent` makes them. The first request decides.
    has_tuples: Option<bool>,
}

impl Arguments {
    pub(super) fn new(interner: Interner) -> Arguments {
        Arguments { interner, has_tuples: None }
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
            let expected = if is_tuple { "a value without a key" } else { "[key value]" };
            return Err(format!("the value is `{}`: expected {expected}, as in the first request", excerpt(value)));
        }
        let (key, value) = tuple.unwrap_or((key, value));
        Ok((self.scalar(key, Role::Key)?, value))
    }

    /// The operation with its arguments. `value` is the one from [`Arguments::split_key`].
    pub(super) fn action(&mut self, name: OpName, value: &str) -> Result<Action, String> {
        Ok(match name {
            OpName::Get | OpName::Read => Action::Get,
            OpName::Put | OpName::Write => Action::Put(self.written(value)?),
            OpName::Append => Action::Append(self.written(value)?),
            OpName::Delete => Action::Delete,
            OpName::Cas => {
                let (from, to) = pair(value)
                    .ok_or_else(|| format!("the value of this cas is `{}`: expected [from to]", excerpt(value)))?;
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
        if form.starts_with(['[', '(', '{']) {
            return Err(format!(
                "`{}` is a collection: expected a number, a text or a keyword, as in a register or a key-value store",
                excerpt(form)
            ));
        }
        // Strings and numbers of EDN are nearly those of JSON. Any other form stands for itself.
        let text = Json(form).text().unwrap_or(form.into());
        Ok(Some(self.interner.intern_form(Json(form), &text, role)))
    }

    fn written(&mut self, form: &str) -> Result<Text, String> {
        let value = self.scalar(form, Role::Value)?;
        value.ok_or_else(|| "this request writes no value: expected a number or a text".into())
    }
}

/// Whether a field is missing, or is nil in EDN or JSON.
fn is_nil(form: &str) -> bool {
    matches!(form, "" | "nil" | "null")
}
