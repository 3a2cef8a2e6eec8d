//! What the readers of all formats share: the names of operations, and one copy of each key and value.

use std::collections::HashMap;
use std::fmt;

use super::blanks::is_blank;
use super::json::Json;
use super::scalar::{Kind, Scalar};
use crate::types::{Text, excerpt};

/// Keeps one copy of each key and value, and notices if a file has the same text with different types, such as `1` and
/// `"1"`.
#[derive(Default)]
pub(super) struct Interner {
    /// Each text, with the types that it has had so far in each [`Role`].
    texts: HashMap<Text, [Seen; 2]>,
    /// A number for each sequence of tags, from 1.
    tag_numbers: HashMap<String, u32>,
    /// The first key or value that appears with two types.
    pub(super) ambiguous: Option<Ambiguity>,
    /// Whether an ambiguous text keeps its tags and quotation marks, so that its types differ.
    pub(super) keeps_apart: bool,
}

/// The same text with two types, each with its tags and quotation marks. The plainer one comes first.
pub(super) struct Ambiguity([String; 2]);

impl fmt::Display for Ambiguity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [one, other] = &self.0;
        write!(f, "{} and {}", excerpt(one), excerpt(other))
    }
}

/// What a text is used as. The key `1` and the value `"1"` are never compared, so they are not ambiguous.
#[derive(Clone, Copy, PartialEq, Eq, Hash)]
pub(super) enum Role {
    Key,
    Value,
}

#[derive(Clone, Copy, PartialEq)]
struct Type {
    /// 0 without tags.
    tag_number: u32,
    is_string: bool,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Seen {
    #[default]
    Never,
    As(Type),
    WithSeveralTypes,
}

impl Interner {
    /// Interns a text that does not come from the file, and so has no type.
    pub(super) fn intern(&mut self, text: &str) -> Text {
        if let Some((interned, _)) = self.texts.get_key_value(text) {
            return interned.clone();
        }
        let interned = Text::from(text);
        self.texts.insert(interned.clone(), Default::default());
        interned
    }

    /// Interns `text`, which is the content of `form`.
    pub(super) fn intern_form(&mut self, form: Json<'_>, text: &str, role: Role) -> Text {
        let kind = if form.0.starts_with('"') { Kind::String } else { Kind::Word };
        self.intern_scalar(&Scalar::untagged(text, kind), role)
    }

    /// Interns the text of a scalar, and records its type.
    pub(super) fn intern_scalar(&mut self, scalar: &Scalar<'_>, role: Role) -> Text {
        let own = Type { tag_number: self.tag_number(&scalar.tags), is_string: scalar.is_string() };
        let (interned, mut seen) = match self.texts.get_key_value(&*scalar.text) {
            Some((interned, seen)) => (interned.clone(), *seen),
            None => (Text::from(&*scalar.text), Default::default()),
        };
        let before = seen[role as usize];
        let now = match before {
            Seen::Never => Seen::As(own),
            Seen::As(other) if other != own => {
                self.note_ambiguity(scalar, other);
                Seen::WithSeveralTypes
            }
            _ => before,
        };
        if now != before {
            seen[role as usize] = now;
            self.texts.insert(interned.clone(), seen);
        }
        // A string whose content is `"1"` must not be taken for the string `1` with its quotation marks.
        let needs_marks = now == Seen::WithSeveralTypes || interned.starts_with(['"', '#']);
        if self.keeps_apart && needs_marks { self.intern(&scalar.spelled()) } else { interned }
    }

    /// Whether the file has had this text so far, other than only as a string.
    pub(super) fn has_unquoted(&self, text: &str, role: Role) -> bool {
        self.texts.get(text).is_some_and(|seen| match seen[role as usize] {
            Seen::Never => false,
            Seen::As(known) => !known.is_string,
            Seen::WithSeveralTypes => true,
        })
    }

    fn tag_number(&mut self, tags: &str) -> u32 {
        if tags.is_empty() {
            return 0;
        }
        let next = u32::try_from(self.tag_numbers.len() + 1).expect("a file has fewer tags than bytes");
        *self.tag_numbers.entry(tags.to_string()).or_insert(next)
    }

    fn note_ambiguity(&mut self, scalar: &Scalar<'_>, other: Type) {
        if self.ambiguous.is_some() {
            return;
        }
        let tags = self.tag_numbers.iter().find(|(_, number)| **number == other.tag_number);
        let tags = tags.map(|(tags, _)| tags.clone()).unwrap_or_default();
        let kind = if other.is_string { Kind::String } else { Kind::Word };
        let earlier = Scalar { text: scalar.text.clone(), tags, kind };
        let mut spellings = [earlier.spelled().into_owned(), scalar.spelled().into_owned()];
        spellings.sort_by_key(String::len);
        self.ambiguous = Some(Ambiguity(spellings));
    }

    /// Prepares a second pass over the same file. The types are kept, so that this pass knows from the first line
    /// on which texts are ambiguous.
    pub(super) fn keeping_apart(self) -> Interner {
        Interner { keeps_apart: true, ..self }
    }
}

/// What a file calls an operation. Read and write are get and put, in the words of a register.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum OpName {
    Get,
    Put,
    Read,
    Write,
    Cas,
    Append,
    Delete,
}

pub(super) const OPS: &str = "get, put, delete, append, read, write or cas";

/// Which names of operations count.
#[derive(Clone, Copy)]
pub(super) enum Vocabulary {
    /// Those of Jepsen, Porcupine and our own format.
    Standard,
    /// Also those of other stores. They are common words, so in a log or from a nemesis they may mean something else.
    WithAliases,
}

const STANDARD_NAMES: [(&str, OpName); 9] = [
    ("get", OpName::Get),
    ("put", OpName::Put),
    ("read", OpName::Read),
    ("write", OpName::Write),
    ("cas", OpName::Cas),
    ("append", OpName::Append),
    ("delete", OpName::Delete),
    ("compareandset", OpName::Cas),
    ("compareandswap", OpName::Cas),
];

/// `insert`, `update` and `add` are missing, because stores disagree on what they do to an existing key.
const ALIASES: [(&str, OpName); 14] = [
    ("set", OpName::Write),
    ("store", OpName::Write),
    ("upsert", OpName::Write),
    ("w", OpName::Write),
    ("r", OpName::Read),
    ("load", OpName::Read),
    ("fetch", OpName::Get),
    ("lookup", OpName::Get),
    ("del", OpName::Delete),
    ("remove", OpName::Delete),
    ("erase", OpName::Delete),
    ("compareexchange", OpName::Cas),
    ("compareandexchange", OpName::Cas),
    ("cmpxchg", OpName::Cas),
];

impl Vocabulary {
    /// Ignores letter case and separators, so `:cas`, `"compare-and-set"` and `CompareAndSwap` are all the same.
    pub(super) fn find(self, typed: &str) -> Option<OpName> {
        let is_ignored = |letter: char| matches!(letter, ':' | '"' | '-' | '_') || is_blank(letter);
        let letters = || typed.chars().filter(|letter| !is_ignored(*letter)).map(|letter| letter.to_ascii_lowercase());
        let aliases: &[_] = match self {
            Vocabulary::Standard => &[],
            Vocabulary::WithAliases => &ALIASES,
        };
        let (_, name) = STANDARD_NAMES.iter().chain(aliases).find(|(spelling, _)| letters().eq(spelling.chars()))?;
        Some(*name)
    }
}
