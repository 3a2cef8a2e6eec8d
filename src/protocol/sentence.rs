//! Sentences about events and refusals, and the claims of explanations. Each has a stable kind and named values, so
//! that neither programs nor translations have to read English. `docs/kinds.md` lists the kinds.

use std::borrow::Cow;
use std::fmt::{self, Write};

use serde::{Serialize, Serializer};

use crate::kv::{Command, Read};
use crate::rng::Ratio;
use crate::types::{ClientId, LogIndex, MessageId, NodeId, NodeSet, Process, Span, Spread, Term, Time};

/// Declares a kind with its values, and makes its [`Sentence`]:
/// `sentence!("entries-stored"(first, last, leader = self.leader), "stores {} from {leader}", entries(first, last))`.
///
/// `{leader}` is a value, and `{}` the next expression after the template, which is only wording.
macro_rules! sentence {
    ($kind:literal $($rest:tt)*) => { $crate::protocol::declare!(Sentence, $kind $($rest)*) };
}

/// Like [`sentence!`], for a [`Refusal`].
macro_rules! refusal {
    ($kind:literal $($rest:tt)*) => { $crate::protocol::declare!(Refusal, $kind $($rest)*) };
}

macro_rules! declare {
    ($type:ident, $kind:literal($($name:ident $(= $value:expr)?),*), $template:literal $(, $wording:expr)*) => {{
        #[allow(unused_imports)]
        use $crate::protocol::{Part as _, declare};
        let declaration = concat!($kind, $(" ", stringify!($name),)* ":", $template);
        $crate::protocol::$type::new(declaration, &[$(declare!($name $(= $value)?).as_part(),)* $($wording.as_part()),*])
    }};
    ($name:ident) => { $name };
    ($name:ident = $value:expr) => { $value };
}

// `reason!` declares a clause for `Sentence::because`, `violation!` what contradicts an invariant, `fact!` a piece of
// the evidence for that or for a history that is not linearizable, and `claim!` a sentence of an explanation. The
// wording of a claim must follow from its values, because only these are checked.
pub(crate) use {
    declare, refusal, sentence, sentence as claim, sentence as fact, sentence as reason, sentence as violation,
};

/// A value of an event, a refusal or a claim. In JSON it is a number, a boolean, a string or a list of nodes.
#[derive(Clone, PartialEq, Eq, Debug, Serialize)]
#[serde(untagged)]
#[non_exhaustive]
pub enum Value {
    /// A term, an index or a count.
    Number(u64),
    /// Yes or no.
    Bool(bool),
    /// A node or a client.
    Process(Process),
    /// Anything else, as a script writes it: `250ms`, `put a 1`, `n1 n2`.
    Text(Cow<'static, str>),
    /// Some nodes. Only claims have such values.
    Nodes(NodeSet),
}

impl Value {
    #[inline(never)]
    pub(crate) fn text(value: &dyn fmt::Display) -> Value {
        Value::Text(format!("{value}").into())
    }
}

impl fmt::Display for Value {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Value::Number(number) => number.fmt(f),
            Value::Bool(yes) => yes.fmt(f),
            Value::Process(id) => id.fmt(f),
            Value::Text(text) => text.fmt(f),
            Value::Nodes(nodes) => nodes.fmt(f),
        }
    }
}

/// The values of an event, a refusal or a claim, by name.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Values(Vec<(&'static str, Value)>);

impl Values {
    pub(crate) fn new() -> Values {
        Values(Vec::new())
    }

    /// The value with this name.
    pub fn get(&self, name: &str) -> Option<&Value> {
        self.0.iter().find(|(known, _)| *known == name).map(|(_, value)| value)
    }

    /// Adds the values of `other` whose names are new.
    pub(crate) fn extend(&mut self, other: &Values) {
        for (name, value) in other.iter() {
            if self.get(name).is_none() {
                self.0.push((name, value.clone()));
            }
        }
    }

    /// Adds a value, if its name is new.
    pub(crate) fn add(&mut self, name: &'static str, part: &dyn Part) {
        self.extend(&Values(vec![(name, part.value())]));
    }

    #[cfg(all(feature = "cli", not(target_arch = "wasm32")))]
    pub(crate) fn remove(&mut self, name: &str) {
        self.0.retain(|(known, _)| *known != name);
    }

    /// All values with their names.
    pub fn iter(&self) -> impl Iterator<Item = (&'static str, &Value)> {
        self.0.iter().map(|(name, value)| (*name, value))
    }
}

impl Serialize for Values {
    fn serialize<S: Serializer>(&self, to: S) -> Result<S::Ok, S::Error> {
        to.collect_map(self.iter())
    }
}

/// Returns the name of a node for people, as [`Protocol::node_name`](super::Protocol::node_name) does.
pub(crate) type NodeName<'a> = &'a dyn Fn(NodeId) -> String;

/// The [`NodeName`] that scripts use.
pub(crate) fn node_id(id: NodeId) -> String {
    id.to_string()
}

/// A template with its values. Most events are never read, so it becomes a text only in [`Sentence::write`].
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Sentence {
    /// `KIND NAME NAME:TEMPLATE`.
    declaration: &'static str,
    /// The values in the order of their names, then the wording.
    parts: Vec<Value>,
    reason: Option<Box<Sentence>>,
}

impl Sentence {
    #[inline(never)]
    pub(crate) fn new(declaration: &'static str, parts: &[&dyn Part]) -> Sentence {
        Sentence { declaration, parts: parts.iter().map(|part| part.value()).collect(), reason: None }
    }

    /// Adds the clause for `{why}`. Its kind becomes the value `why`, and its values become those of this sentence.
    #[inline(never)]
    pub(crate) fn because(self, reason: Sentence) -> Sentence {
        Sentence { reason: Some(Box::new(reason)), ..self }
    }

    pub(crate) fn kind(&self) -> &'static str {
        split(split(self.declaration, b':').0, b' ').0
    }

    /// The kind, the values and the text.
    pub(crate) fn write(&self, name_of: NodeName<'_>) -> (&'static str, Values, String) {
        let mut values = Values::new();
        let mut text = String::new();
        (self.append(name_of, &mut values, &mut text), values, text)
    }

    /// Only the clause for `{why}`. Empty if there is none.
    pub(crate) fn write_reason(&self, name_of: NodeName<'_>) -> String {
        self.reason.as_ref().map_or_else(String::new, |reason| reason.write(name_of).2)
    }

    fn append(&self, name_of: NodeName<'_>, values: &mut Values, text: &mut String) -> &'static str {
        let (names, mut rest) = split(self.declaration, b':');
        let (kind, mut names) = split(names, b' ');
        let mut parts = self.parts.iter();
        while !names.is_empty() {
            let name;
            (name, names) = split(names, b' ');
            values.0.push((name, parts.next().expect("each name has a value").clone()));
        }
        while !rest.is_empty() {
            let (before, after) = split(rest, b'{');
            let name;
            (name, rest) = split(after, b'}');
            text.push_str(before);
            let value = if name.is_empty() && !after.is_empty() { parts.next() } else { values.get(name) };
            match (value, &self.reason) {
                (_, Some(reason)) if name == "why" => {
                    let kind = reason.append(name_of, values, text);
                    values.0.push((name, Value::Text(kind.into())));
                }
                (Some(Value::Process(Process::Node(id))), _) => text.push_str(&name_of(*id)),
                (Some(Value::Nodes(nodes)), _) => text.push_str(&listed(nodes.iter().map(name_of))),
                (Some(value), _) => drop(write!(text, "{value}")),
                (None, _) => debug_assert!(after.is_empty(), "a value is missing: {self:?}"),
            }
        }
        kind
    }
}

/// What is before the first `separator`, and what is after it.
fn split(text: &str, separator: u8) -> (&str, &str) {
    text.bytes().position(|byte| byte == separator).map_or((text, ""), |at| (&text[..at], &text[at + 1..]))
}

/// What a sentence can contain.
pub(crate) trait Part {
    fn value(&self) -> Value;

    /// A method call drops references, so that `T` and `&T` share their code.
    fn as_part(&self) -> &dyn Part
    where
        Self: Sized,
    {
        self
    }
}

/// Implements [`Part`] for some types. By default, the value is their text.
macro_rules! impl_part {
    ($($type:ty),*) => { $crate::protocol::impl_part!($($type),* => |part| $crate::protocol::Value::text(part)); };
    ($($type:ty),* => |$part:ident| $value:expr) => {
        $(impl $crate::protocol::Part for $type {
            fn value(&self) -> $crate::protocol::Value {
                let $part = self;
                $value
            }
        })*
    };
}
pub(crate) use impl_part;

impl_part!(u8, u32 => |number| Value::Number(u64::from(*number)));
impl_part!(u64 => |number| Value::Number(*number));
impl_part!(Term, LogIndex => |number| Value::Number(number.0));
impl_part!(bool => |yes| Value::Bool(*yes));
impl_part!(NodeId, ClientId => |id| Value::Process(Process::from(*id)));
impl_part!(Process => |id| Value::Process(*id));
impl_part!(&'static str => |text| Value::Text(Cow::Borrowed(text)));
// A claim lists the nodes by their names. An event has no such values, and passes the text of a set instead.
impl_part!(NodeSet => |nodes| Value::Nodes(*nodes));
impl_part!(String, Time, Span, Spread, MessageId, Command, Read, Ratio);

impl NodeSet {
    /// The form of a verb that agrees with these nodes.
    pub(crate) fn verb(self, one: &'static str, several: &'static str) -> &'static str {
        if self.len() == 1 { one } else { several }
    }
}

/// Joins names for a sentence: `n1`, `n1 and n2`, `n1, n2 and n3`. Without names: `none`.
pub(crate) fn listed<T: ToString>(names: impl IntoIterator<Item = T>) -> String {
    let names: Vec<String> = names.into_iter().map(|name| name.to_string()).collect();
    match &names[..] {
        [] => "none".to_string(),
        [one] => one.clone(),
        [first @ .., last] => format!("{} and {last}", first.join(", ")),
    }
}

/// Why a step is not possible. It prints as one sentence for the user, whose wording can change in later versions.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Refusal(Box<(&'static str, Values, String)>);

impl Refusal {
    #[inline(never)]
    pub(crate) fn new(declaration: &'static str, parts: &[&dyn Part]) -> Refusal {
        Refusal(Box::new(Sentence::new(declaration, parts).write(&node_id)))
    }

    /// A name that stays the same in later versions, such as `not-leader`. `docs/kinds.md` lists them.
    pub fn kind(&self) -> &'static str {
        self.0.0
    }

    /// What the refusal is about, such as `node` and `leader`.
    pub fn values(&self) -> &Values {
        &self.0.1
    }
}

impl fmt::Display for Refusal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0.2)
    }
}

impl std::error::Error for Refusal {}
