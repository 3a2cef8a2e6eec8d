//! Finds the objects in a history, and reads their fields without losing a digit or a repeated name.

use std::borrow::Cow;
use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, Error, MapAccess, Visitor};
use serde_json::error::Category;
use serde_json::value::RawValue;

use super::number::Number;
use crate::protocol::listed;
use crate::types::{did_you_mean, excerpt};

/// The most fields of an object, and the most names of unknown fields in a file. Each lookup of a field reads all of
/// them.
pub(super) const MAX_FIELDS: usize = 1_000;

/// A value as it stands in the file.
#[derive(Clone, Copy)]
pub(super) struct Json<'a>(pub(super) &'a str);

impl<'a> Json<'a> {
    /// Whether this is null, or a text, an array or an object without content.
    pub(super) fn is_empty(self) -> bool {
        matches!(self.0, "null" | "\"\"" | "[]" | "{}")
    }

    /// The content of a text, or the text for a number, true or false. Equal numbers have the same text. `None` for
    /// null, an array or an object.
    pub(super) fn text(self) -> Option<Cow<'a, str>> {
        match self.0.as_bytes()[0] {
            b'"' if !self.0.contains('\\') => Some(self.0[1..self.0.len() - 1].into()),
            b'"' => serde_json::from_str(self.0).ok().map(|Borrowed(text)| text),
            b'{' | b'[' | b'n' => None,
            _ if self.0.bytes().all(|byte| byte.is_ascii_digit()) => Some(self.0.into()),
            _ => Some(Number::parse(self.0).map_or(self.0.into(), |number| number.to_string().into())),
        }
    }

    pub(super) fn required_text(self, name: &str) -> Result<Cow<'a, str>, String> {
        self.text().ok_or_else(|| format!("`{name}` is {self}: expected a text or a number"))
    }

    /// The text as a keyword: in lower case, and without spaces around it.
    pub(super) fn word(self) -> Option<String> {
        self.text().map(|text| text.trim().to_lowercase())
    }

    pub(super) fn object(self) -> Option<Object<'a>> {
        if self.0.starts_with('{') { serde_json::from_str(self.0).ok() } else { None }
    }
}

impl fmt::Display for Json<'_> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&excerpt(self.0))
    }
}

/// A text that is only copied if it has escapes.
#[derive(Deserialize)]
struct Borrowed<'a>(#[serde(borrow)] Cow<'a, str>);

/// The fields of an object that are not taken yet.
pub(super) struct Object<'a>(pub(super) Vec<(Cow<'a, str>, Json<'a>)>);

impl<'a> Object<'a> {
    /// Removes a field, and gives its value unless that is null. Another letter case counts only if no name is exact.
    pub(super) fn take(&mut self, name: &str) -> Result<Option<Json<'a>>, String> {
        let is_alike = |own: &str| own.len() >= name.len() && own.trim().eq_ignore_ascii_case(name);
        let exact = self.names().position(|own| own == name);
        let Some(place) = exact.or_else(|| self.names().position(is_alike)) else { return Ok(None) };
        let (_, value) = self.0.remove(place);
        let repeats_name = |own: &str| if exact.is_some() { own == name } else { is_alike(own) };
        if self.0[place..].iter().any(|(own, _)| repeats_name(own)) {
            return Err(format!("`{name}` is there twice: expected each field once"));
        }
        Ok(if value.0 == "null" { None } else { Some(value) })
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(name, _)| &**name)
    }

    /// The end of a sentence about a missing field: which of the unknown fields may stand for it.
    pub(super) fn misspelling_of(&self, missing: &str) -> String {
        match self.names().find(|name| !did_you_mean(name, [missing]).is_empty()) {
            Some(name) => format!(". Did you mean `{missing}` for `{}`?", excerpt(name)),
            None if self.0.is_empty() => String::new(),
            None => format!("; unknown here: {}", excerpt(&listed(self.names().map(|name| format!("`{name}`"))))),
        }
    }

    /// Whether there is such a field, in any letter case, even if it is null.
    pub(super) fn has(&self, name: &str) -> bool {
        self.names().any(|own| own.eq_ignore_ascii_case(name))
    }
}

impl<'a> Deserialize<'a> for Object<'a> {
    fn deserialize<D: Deserializer<'a>>(from: D) -> Result<Self, D::Error> {
        from.deserialize_map(Object(Vec::with_capacity(8)))
    }
}

impl<'a> Visitor<'a> for Object<'a> {
    type Value = Self;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'a>>(mut self, mut fields: A) -> Result<Self, A::Error> {
        while let Some((Borrowed(name), value)) = fields.next_entry::<_, &RawValue>()? {
            if self.0.len() == MAX_FIELDS {
                return Err(A::Error::custom("too many fields"));
            }
            self.0.push((name, Json(value.get())));
        }
        Ok(self)
    }
}

/// Reads objects one after another: each on its line, spread over lines, or in arrays. Between them there may be
/// comments, and the fences of Markdown.
pub(super) struct Objects<'a> {
    rest: &'a str,
    /// The line in which the last object starts, or that of the error.
    pub(super) line: usize,
    /// The text of the last object. Its line breaks are not counted in `line` until the next one is read.
    last_object: &'a str,
    open_arrays: usize,
}

impl<'a> Objects<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Objects { rest: text, line: 1, last_object: "", open_arrays: 0 }
    }

    /// The next object, or `None` at the end of the text.
    pub(super) fn read(&mut self) -> Result<Option<Object<'a>>, String> {
        self.line += std::mem::take(&mut self.last_object).matches('\n').count();
        while let Some(first) = self.rest.chars().next() {
            let mut length = first.len_utf8();
            match first {
                '{' => return self.object().map(Some),
                '\n' => self.line += 1,
                '[' => self.open_arrays += 1,
                ']' if self.open_arrays > 0 => self.open_arrays -= 1,
                _ if first == ',' || first.is_whitespace() => {}
                _ if ["//", "#", "```"].iter().any(|start| self.rest.starts_with(start)) => {
                    length = first_line(self.rest).len();
                }
                _ => {
                    let found = excerpt(first_line(self.rest));
                    return Err(format!("`{found}` is not a request: expected {EXAMPLE}"));
                }
            }
            self.rest = &self.rest[length..];
        }
        if self.open_arrays > 0 { Err("the file ends inside its array: expected `]`".to_string()) } else { Ok(None) }
    }

    fn object(&mut self) -> Result<Object<'a>, String> {
        let mut stream = serde_json::Deserializer::from_str(self.rest).into_iter();
        let object = stream.next().expect("a brace follows").map_err(|error| self.explain(&error))?;
        (self.last_object, self.rest) = self.rest.split_at(stream.byte_offset());
        Ok(object)
    }

    /// Says what is wrong in the words of somebody who edits the file, and moves `line` there.
    fn explain(&mut self, error: &serde_json::Error) -> String {
        // An object may have any values, so the only error that is not about syntax is the one from `visit_map`.
        if error.classify() == Category::Data {
            return format!("this request has too many fields: expected at most {MAX_FIELDS}");
        }
        let line = self.rest.split('\n').nth(error.line().saturating_sub(1)).unwrap_or_default();
        // serde_json counts columns in bytes, from 1.
        let at = (0..error.column()).rfind(|at| line.is_char_boundary(*at)).unwrap_or(0);
        let (before, found) = line.split_at(at);
        // serde_json does not expose its error codes, only their messages.
        let has_control = error.to_string().starts_with("control character");
        let line_ends_in_text = has_control && error.column() == line.len();
        let is_at_line_break = error.column() == 0;
        let next_request_begins = found.starts_with('{') && before.trim().is_empty();
        if error.is_eof() || line_ends_in_text || is_at_line_break || next_request_begins {
            return "this request is cut off: expected the rest of it, up to its closing `}`".to_string();
        }
        self.line += error.line() - 1;
        let expected = match found.chars().next() {
            _ if has_control => "an escape such as \\t for a control character",
            Some('}' | ']') if before.trim_end().ends_with(',') || before.trim().is_empty() => "no comma before it",
            Some('\'' | '“' | '”' | '„' | '‘' | '’') => "straight double quotes",
            Some('"') => "a comma or a colon before it",
            _ if before.ends_with('\\') => "two backslashes for each one in a text",
            _ => "names and texts in double quotes, and otherwise only numbers, true, false and null",
        };
        format!("the JSON is not valid at `{}`: expected {expected}", String::from_iter(found.chars().take(30)))
    }
}

const EXAMPLE: &str = r#"a JSON object, such as {"client":1,"op":"get","key":"x","call":1,"return":2,"result":{"ok":false}}, or a history of Jepsen or Porcupine"#;

fn first_line(text: &str) -> &str {
    text.split('\n').next().unwrap_or(text)
}
