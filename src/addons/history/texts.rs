//! Interns the keys and values of a file, for the readers of all formats.

use std::collections::HashMap;
use std::fmt;

use super::HistoryFile;
use super::json::Json;
use super::scalar::{Kind, Role, Scalar};
use super::spellings::Spellings;
use crate::types::{Text, excerpt};

/// Keeps one copy of each key and value, and notices if a file has the same text with different types, such as `1` and
/// `"1"`.
#[derive(Default)]
pub(super) struct Interner {
    /// Each text, with its uses so far in each [`Role`].
    texts: HashMap<Text, [Uses; 2]>,
    /// A number for each sequence of tags, from 1.
    tag_numbers: HashMap<String, u32>,
    /// The first key or value that appears with two types.
    pub(super) ambiguous: Option<Ambiguity>,
    /// Whether an ambiguous text keeps its tags and quotation marks, so that its types differ.
    pub(super) keeps_apart: bool,
    pub(super) spellings: Spellings,
    /// The first value without quotation marks whose text is not its spelling, such as `0x1F`.
    first_rewritten: Option<Rewritten>,
}

struct Rewritten {
    line: usize,
    form: String,
    text: Text,
}

/// The same text with two types, each with its tags and quotation marks. The plainer one comes first.
pub(super) struct Ambiguity {
    spellings: [String; 2],
    line: usize,
}

impl fmt::Display for Ambiguity {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [one, other] = &self.spellings;
        write!(f, "{} and {}", excerpt(one), excerpt(other))
    }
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

/// How a text has been used in one [`Role`]. A spelling is *plain* if it is the text itself, quoted or not.
#[derive(Clone, Copy, Default, PartialEq)]
struct Uses {
    types: Seen,
    has_plain_word: bool,
    has_plain_string: bool,
    has_other_spelling: bool,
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
        self.intern_scalar(form.0, &Scalar::untagged(text, kind), role)
    }

    /// Interns the text of a scalar, and records its type and its spelling, `form`.
    pub(super) fn intern_scalar(&mut self, form: &str, scalar: &Scalar<'_>, role: Role) -> Text {
        let own = Type { tag_number: self.tag_number(&scalar.tags), is_string: scalar.is_string() };
        let (interned, mut seen) = match self.texts.get_key_value(&*scalar.text) {
            Some((interned, seen)) => (interned.clone(), *seen),
            None => (Text::from(&*scalar.text), Default::default()),
        };
        let before = seen[role as usize];
        let mut now = before;
        match before.types {
            Seen::Never => now.types = Seen::As(own),
            Seen::As(other) if other != own => {
                self.note_ambiguity(scalar, other);
                now.types = Seen::WithSeveralTypes;
            }
            _ => {}
        }
        self.note_spelling(form, scalar, role, &mut now);
        if now != before {
            seen[role as usize] = now;
            self.texts.insert(interned.clone(), seen);
        }
        // A string whose content is `"1"` must not be taken for the string `1` with its quotation marks.
        let needs_marks = now.types == Seen::WithSeveralTypes || interned.starts_with(['"', '#']);
        if self.keeps_apart && needs_marks { self.intern(&scalar.spelled()) } else { interned }
    }

    /// Nearly all texts have only their plain spelling, so that is recorded as a flag until another one appears.
    fn note_spelling(&mut self, form: &str, scalar: &Scalar<'_>, role: Role, uses: &mut Uses) {
        let has_tags = !scalar.tags.is_empty();
        let is_rewritten = if scalar.is_string() { form.contains('\\') } else { form != scalar.text };
        let is_plain = !has_tags && !is_rewritten;
        let has_plain = if scalar.is_string() { &mut uses.has_plain_string } else { &mut uses.has_plain_word };
        *has_plain |= is_plain;
        uses.has_other_spelling |= !is_plain;
        if !uses.has_other_spelling {
            return;
        }

        let meaning = scalar.spelled();
        if *has_plain && !has_tags {
            self.spellings.add_scalar(role, &meaning, &meaning);
        }
        self.spellings.add_scalar(role, &meaning, form);

        if is_rewritten && !scalar.is_string() && role == Role::Value && self.first_rewritten.is_none() {
            let text = Text::from(&*scalar.text);
            self.first_rewritten = Some(Rewritten { line: self.spellings.line, form: form.to_string(), text });
        }
    }

    /// Reports everything that the file spells differently, but that is read as equal.
    pub(super) fn report(&self, file: &mut HistoryFile<'_>) {
        let name = &file.name;
        // Many clients write a number and read it back as a string.
        if !self.keeps_apart
            && let Some(both) = &self.ambiguous
        {
            file.remarks
                .push(format!("{name}:{}: the file contains both {both}, which are treated as equal", both.line));
        }
        file.warnings.extend(self.spellings.warnings(name));
        if file.has_append()
            && let Some(Rewritten { line, form, text }) = &self.first_rewritten
        {
            file.warnings.push(format!(
                "{name}:{line}: `{}` is read as the text `{}`, which matters because appends join texts: write it as \
                 a string to keep its spelling",
                excerpt(form),
                excerpt(text)
            ));
        }
    }

    /// Whether the file has had this text so far, other than only as a string.
    pub(super) fn has_unquoted(&self, text: &str, role: Role) -> bool {
        self.texts.get(text).is_some_and(|seen| match seen[role as usize].types {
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
        self.ambiguous = Some(Ambiguity { spellings, line: self.spellings.line });
    }

    /// Prepares a second pass over the same file. The types are kept, so that this pass knows from the first line
    /// on which texts are ambiguous.
    pub(super) fn keeping_apart(self) -> Interner {
        Interner { keeps_apart: true, ..self }
    }
}
