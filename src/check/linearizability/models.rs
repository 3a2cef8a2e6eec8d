//! The models of a register and of key-value stores. The state of each is the value of one key.
//!
//! Each model is a table, its `rule`, that gives the state before and after a request for each action and outcome. The
//! outcome is `None` if it is unknown. [`Model::step`] is derived from that table.

use std::collections::BTreeSet;

use super::model::{After, Before, Model};
use crate::types::Text;

/// An operation of [`Register`], [`Kv`] or [`Create`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Action {
    /// Reads the value.
    Get,
    /// Writes the value.
    Put(Text),
    /// Removes the value.
    Delete,
    /// Adds a text to the end of the value, or sets it if there is none.
    Append(Text),
    /// Writes the value only if the key has the expected one.
    CompareAndSet {
        /// The expected value; `None` expects that there is none.
        from: Option<Text>,
        /// The new value.
        to: Text,
    },
}

/// The answer to an [`Action`].
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Outcome {
    /// A change succeeded.
    Done,
    /// A get found this value.
    Value(Text),
    /// A get or a delete found no value.
    NotFound,
    /// A put failed, because the key had a value.
    Exists,
    /// A compare-and-set failed, because the key had another value, or none.
    Mismatch,
}

/// The value of a key, if it has one.
type Value = Option<Text>;
/// The states in which a request can get its answer, and the state that it leaves behind.
type Effect = (Before<Value>, After<Value>);

/// The effect of a request that no state explains. `Before` has no "never", so [`apply`] gives `Ask` that meaning.
const IMPOSSIBLE: Effect = (Before::Ask, After::Same);

/// A register, which has no value at first: get, put and compare-and-set.
#[derive(Clone, Copy, Debug, Default)]
pub struct Register;

impl Register {
    #[inline]
    fn rule(&self, action: &Action, outcome: Option<&Outcome>) -> Effect {
        match (action, outcome) {
            (Action::Get, None) => (Before::Any, After::Same),
            (Action::Get, Some(Outcome::Value(value))) => (Before::Is(Some(value.clone())), After::Same),
            (Action::Get, Some(Outcome::NotFound)) => (Before::Is(None), After::Same),
            (Action::Put(value), None | Some(Outcome::Done)) => (Before::Any, After::Is(Some(value.clone()))),
            (Action::CompareAndSet { from, to }, None | Some(Outcome::Done)) => {
                (Before::Is(from.clone()), After::Is(Some(to.clone())))
            }
            (Action::CompareAndSet { from, .. }, Some(Outcome::Mismatch)) => (Before::IsNot(from.clone()), After::Same),
            _ => IMPOSSIBLE,
        }
    }
}

/// The store of the playground: a put succeeds only if the key has no value, and a delete only if it has one.
#[derive(Clone, Copy, Debug, Default)]
pub struct Create;

impl Create {
    #[inline]
    fn rule(&self, action: &Action, outcome: Option<&Outcome>) -> Effect {
        match (action, outcome) {
            (Action::Get, _) => Register.rule(action, outcome),
            (Action::Put(value), None | Some(Outcome::Done)) => (Before::Is(None), After::Is(Some(value.clone()))),
            (Action::Put(_), Some(Outcome::Exists)) => (Before::IsNot(None), After::Same),
            (Action::Delete, None) => (Before::Any, After::Is(None)),
            (Action::Delete, Some(Outcome::Done)) => (Before::IsNot(None), After::Is(None)),
            (Action::Delete, Some(Outcome::NotFound)) => (Before::Is(None), After::Same),
            _ => IMPOSSIBLE,
        }
    }
}

/// A key-value store with every [`Action`], in which a put replaces the value.
#[derive(Clone, Copy, Debug, Default)]
#[non_exhaustive]
pub struct Kv {
    /// Whether a delete succeeds only if the key has a value. Many stores do not tell, so the default is false.
    pub strict: bool,
    /// Whether an empty value is the same as none, as in the tests of Porcupine.
    pub empty_is_missing: bool,
}

impl Kv {
    #[inline]
    fn rule(&self, action: &Action, outcome: Option<&Outcome>) -> Effect {
        let (before, after) = match (action, outcome) {
            (Action::Append(text), None | Some(Outcome::Done)) if text.is_empty() && self.empty_is_missing => {
                (Before::Any, After::Same)
            }
            (Action::Append(_), None | Some(Outcome::Done)) => (Before::Any, After::Ask),
            (Action::Delete, Some(Outcome::Done)) if !self.strict => (Before::Any, After::Is(None)),
            (Action::Delete, _) => Create.rule(action, outcome),
            _ => Register.rule(action, outcome),
        };
        let normalize = |value: Value| value.filter(|text| !(self.empty_is_missing && text.is_empty()));
        let before = match before {
            Before::Is(value) => Before::Is(normalize(value)),
            Before::IsNot(value) => Before::IsNot(normalize(value)),
            other => other,
        };
        let after = match after {
            After::Is(value) => After::Is(normalize(value)),
            other => other,
        };
        (before, after)
    }
}

/// The value after an action with this effect, or `None` if the action cannot have that effect on `value`.
fn apply(value: &Value, action: &Action, (before, after): Effect) -> Option<Value> {
    let fits = match before {
        Before::Any => true,
        Before::Is(needed) => *value == needed,
        Before::IsNot(excluded) => *value != excluded,
        // Only `IMPOSSIBLE` has this condition.
        Before::Ask => false,
    };
    if !fits {
        return None;
    }
    Some(match (after, action) {
        (After::Is(new), _) => new,
        (After::Ask, Action::Append(text)) => Some([value.as_deref().unwrap_or_default(), text].concat().into()),
        _ => value.clone(),
    })
}

/// The prefixes of `goal` that the appends among `actions` can extend to it, from `goal` itself down to the
/// shortest. An append may be used more than once here, so the list can be too long, but never too short.
fn extendable_prefixes<'a>(goal: &'a str, actions: &[&Action]) -> Vec<&'a str> {
    // Each prefix only adds shorter ones, so taking the longest first visits none twice.
    let mut unvisited_lengths = BTreeSet::from([goal.len()]);
    let mut prefixes = Vec::new();
    while let Some(length) = unvisited_lengths.pop_last() {
        let prefix = &goal[..length];
        prefixes.push(prefix);
        for action in actions {
            if let Action::Append(text) = action
                && !text.is_empty()
                && let Some(shorter) = prefix.strip_suffix(&**text)
            {
                unvisited_lengths.insert(shorter.len());
            }
        }
    }
    prefixes
}

/// The state of a key after a put of this text. For an empty text that may be `None`; see [`Kv::empty_is_missing`].
pub(super) fn stored<M: Model<State = Value, Op = Action> + ?Sized>(model: &M, text: Text) -> Value {
    if let After::Is(value) = model.effect(&Action::Put(text), None).1 { value } else { None }
}

/// Implements [`Model`] for types that have a `rule`.
macro_rules! model_by_rule {
    ($($model:ty),*) => {$(
        impl Model for $model {
            type State = Value;
            type Op = Action;
            type Answer = Outcome;

            fn initial(&self) -> Value {
                None
            }

            fn step(&self, value: &Value, action: &Action, outcome: Option<&Outcome>) -> Option<Value> {
                apply(value, action, self.rule(action, outcome))
            }

            fn effect(&self, action: &Action, outcome: Option<&Outcome>) -> Effect {
                self.rule(action, outcome)
            }

            fn may_become(&self, value: &Value, goal: &Value) -> bool {
                // Only appends compute a value, and they keep what is there.
                let Some(value) = value else { return true };
                goal.as_ref().is_some_and(|goal| goal.starts_with(&**value))
            }

            fn origins(&self, goal: &Value, actions: &[&Action]) -> Vec<Value> {
                let Some(goal) = goal else { return vec![None] };
                let texts = extendable_prefixes(goal, actions);
                // An append also sets a key that has no value.
                let none = texts.contains(&"").then_some(None);
                texts.into_iter().map(|text| stored(self, text.into())).chain(none).collect()
            }

            fn state_unlike(&self, values: &[Value]) -> Option<Value> {
                // A text that is longer than all of them is a prefix of none.
                let longest = values.iter().flatten().map(|value| value.len()).max().unwrap_or(0);
                Some(Some("?".repeat(longest + 1).into()))
            }

            fn size(&self, value: &Value) -> usize {
                value.as_ref().map_or(0, |value| value.len())
            }
        }
    )*};
}

model_by_rule!(Register, Create, Kv);
