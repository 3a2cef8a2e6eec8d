//! The texts of exercises. Each message has a key and named values, so that the course can translate it.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::{Add, AddAssign};

use serde::Serialize;

use crate::protocol::listed;

/// Makes a [`Wording`] from a key, its English and its values: `say!("log.gap", "Entry {index} is missing.", index)`.
/// A value is a variable or `name = expression`.
///
/// `tools/translations/extractors/exercises.mjs` reads the key, the English, and a comment directly above that begins
/// with `Translators:`. It takes the English as an ICU message, so use only plain placeholders, and a key for each
/// variant such as a plural.
macro_rules! say {
    ($key:literal, $english:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        use $crate::exercise::wording::{Message, Wording};
        let ($($name,)*) = ($($crate::exercise::wording::Value::from(say!(@value $name $($value)?)),)*);
        // `concat!` stops `format!` from capturing variables, which translations would not get.
        let english = format!(concat!($english) $(, $name = $name.english())*);
        Wording(vec![Message { key: Some($key), values: [$((stringify!($name), $name)),*].into(), english }])
    }};
    (@value $name:ident) => { $name };
    (@value $name:ident $value:expr) => { $value };
}
pub(super) use say;

/// A label, or some sentences. It prints as English, and `+` appends further sentences.
#[derive(Clone, PartialEq, Eq, Default, Serialize)]
pub(super) struct Wording(pub Vec<Message>);

/// What is translated as a whole.
#[derive(Clone, PartialEq, Eq, Serialize)]
pub(super) struct Message {
    /// None if the text is the same in every language.
    pub key: Option<&'static str>,
    pub values: BTreeMap<&'static str, Value>,
    /// With the values filled in.
    pub english: String,
}

/// What a placeholder stands for.
#[derive(Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "lowercase")]
pub(super) enum Value {
    /// A number, an ID or a log, which is the same in every language.
    Plain(String),
    /// `n1, n2 and n3`.
    List(Vec<String>),
    /// `c2, c1, c3`.
    Sequence(Vec<String>),
    /// A name that has a translation of its own.
    Translated(Wording),
}

impl Wording {
    /// A number, an ID or a log, which needs no translation.
    pub(super) fn plain(text: impl fmt::Display) -> Wording {
        Wording(vec![Message { key: None, values: BTreeMap::new(), english: text.to_string() }])
    }
}

impl fmt::Display for Wording {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let messages: Vec<&str> = self.0.iter().map(|message| message.english.as_str()).collect();
        f.write_str(&messages.join(" "))
    }
}

impl AddAssign for Wording {
    fn add_assign(&mut self, next: Wording) {
        self.0.extend(next.0);
    }
}

impl Add for Wording {
    type Output = Wording;

    fn add(mut self, next: Wording) -> Wording {
        self += next;
        self
    }
}

impl Value {
    pub(super) fn english(&self) -> String {
        match self {
            Value::Plain(text) => text.clone(),
            Value::List(items) => listed(items),
            Value::Sequence(items) => items.join(", "),
            Value::Translated(name) => name.to_string(),
        }
    }
}

impl<T: fmt::Display> From<T> for Value {
    fn from(value: T) -> Value {
        Value::Plain(value.to_string())
    }
}

/// A value that each language joins with its own "and".
pub(super) fn list<T: ToString>(items: impl IntoIterator<Item = T>) -> Value {
    Value::List(items.into_iter().map(|item| item.to_string()).collect())
}
