//! Finds the objects in a history, and reads their fields without losing a digit or a repeated name.

use std::borrow::Cow;
use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, Error, MapAccess, Visitor};
use serde_json::error::Category;
use serde_json::value::RawValue;

use super::blanks::is_blank;
use super::numerals;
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
            _ => Some(numerals::decimal(self.0).unwrap_or(self.0.into())),
        }
    }

    pub(super) fn required_text(self, name: &str) -> Result<Cow<'a, str>, String> {
        self.text().ok_or_else(|| format!("invalid `{name}` {self}: expected a string or a number"))
    }

    /// The text as a keyword: in lower case, and without spaces around it.
    pub(super) fn word(self) -> Option<String> {
        self.text().map(|text| text.trim().to_lowercase())
    }

    pub(super) fn object(self) -> Option<Object<'a>> {
        if self.0.starts_with('{') { Object::read(self.0).ok().map(|(object, _)| object) } else { None }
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
    /// Reads the object at the start of a text, and gives its length.
    fn read(text: &'a str) -> serde_json::Result<(Object<'a>, usize)> {
        Object::read_strictly(text).or_else(|error| {
            let Some(copy) = with_plain_spaces(text) else { return Err(error) };
            let (object, length) = Object::read_strictly(&copy)?;
            // The fields must outlive the copy, so each value is taken from the same place in the text.
            let in_text = |Json(value): Json<'_>| {
                let start = value.as_ptr().addr() - copy.as_ptr().addr();
                Json(&text[start..start + value.len()])
            };
            let fields = object.0.into_iter().map(|(name, value)| (name.into_owned().into(), in_text(value)));
            Ok((Object(fields.collect()), length))
        })
    }

    fn read_strictly(text: &'a str) -> serde_json::Result<(Object<'a>, usize)> {
        let mut stream = serde_json::Deserializer::from_str(text).into_iter();
        let object = stream.next().expect("a brace follows")?;
        Ok((object, stream.byte_offset()))
    }

    /// Removes a field, and gives its value unless that is null. Another letter case counts only if no name is exact.
    pub(super) fn take(&mut self, name: &str) -> Result<Option<Json<'a>>, String> {
        let is_alike = |own: &str| own.len() >= name.len() && own.trim().eq_ignore_ascii_case(name);
        let exact = self.names().position(|own| own == name);
        let Some(place) = exact.or_else(|| self.names().position(is_alike)) else { return Ok(None) };
        let (_, value) = self.0.remove(place);
        let repeats_name = |own: &str| if exact.is_some() { own == name } else { is_alike(own) };
        if self.0[place..].iter().any(|(own, _)| repeats_name(own)) {
            return Err(format!("duplicate field `{name}`"));
        }
        Ok(if value.0 == "null" { None } else { Some(value) })
    }

    pub(super) fn names(&self) -> impl Iterator<Item = &str> {
        self.0.iter().map(|(name, _)| &**name)
    }

    /// The end of a sentence about a missing field: which of the unknown fields may stand for it.
    pub(super) fn misspelling_of(&self, missing: &str) -> String {
        match self.names().find(|name| !did_you_mean(name, [missing]).is_empty()) {
            Some(name) => format!(". Did you mean `{missing}` instead of `{}`?", excerpt(name)),
            None if self.0.is_empty() => String::new(),
            None => format!(" (unrecognized: {})", excerpt(&listed(self.names().map(|name| format!("`{name}`"))))),
        }
    }

    /// Whether there is such a field, in any letter case, even if it is null.
    pub(super) fn has(&self, name: &str) -> bool {
        self.names().any(|own| own.eq_ignore_ascii_case(name))
    }
}

/// A copy of the object at the start of a text, with a space for each byte of a blank that JSON does not allow between
/// tokens. `None` if it has no such blank.
fn with_plain_spaces(text: &str) -> Option<String> {
    let mut copy = String::new();
    let mut depth = 0_usize;
    let mut is_in_string = false;
    let mut is_escaped = false;
    for letter in text.chars() {
        match letter {
            _ if is_escaped => is_escaped = false,
            '\\' => is_escaped = is_in_string,
            '"' => is_in_string = !is_in_string,
            _ if is_in_string => {}
            '{' => depth += 1,
            '}' => depth -= 1,
            _ if is_blank(letter) && letter != '\n' => {
                copy.extend(std::iter::repeat_n(' ', letter.len_utf8()));
                continue;
            }
            _ => {}
        }
        copy.push(letter);
        let is_string_cut_off = is_in_string && letter == '\n';
        if depth == 0 || is_string_cut_off {
            break;
        }
    }
    (!text.starts_with(&copy)).then_some(copy)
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
    has_closed_array: bool,
    /// The line of the first array that begins after another has ended.
    pub(super) second_array_line: Option<usize>,
}

impl<'a> Objects<'a> {
    pub(super) fn new(text: &'a str) -> Self {
        Objects {
            rest: text,
            line: 1,
            last_object: "",
            open_arrays: 0,
            has_closed_array: false,
            second_array_line: None,
        }
    }

    /// The next object, or `None` at the end of the text.
    pub(super) fn read(&mut self) -> Result<Option<Object<'a>>, String> {
        self.line += std::mem::take(&mut self.last_object).matches('\n').count();
        while let Some(first) = self.rest.chars().next() {
            let mut length = first.len_utf8();
            match first {
                '{' => return self.object().map(Some),
                '\n' => self.line += 1,
                '[' => {
                    self.open_arrays += 1;
                    if self.has_closed_array {
                        self.second_array_line.get_or_insert(self.line);
                    }
                }
                ']' if self.open_arrays > 0 => {
                    self.open_arrays -= 1;
                    self.has_closed_array = true;
                }
                _ if first == ',' || is_blank(first) => {}
                _ if ["//", "#", "```"].iter().any(|start| self.rest.starts_with(start)) => {
                    length = first_line(self.rest).len();
                }
                _ => {
                    let found = excerpt(first_line(self.rest));
                    return Err(format!("invalid request `{found}`: expected {EXAMPLE}"));
                }
            }
            self.rest = &self.rest[length..];
        }
        if self.open_arrays > 0 {
            Err("unexpected end of file in the array of requests: missing `]`".to_string())
        } else {
            Ok(None)
        }
    }

    fn object(&mut self) -> Result<Object<'a>, String> {
        let (object, length) = Object::read(self.rest).map_err(|error| self.explain(&error))?;
        (self.last_object, self.rest) = self.rest.split_at(length);
        Ok(object)
    }

    /// Says what is wrong in the words of somebody who edits the file, and moves `line` there.
    fn explain(&mut self, error: &serde_json::Error) -> String {
        // An object may have any values, so the only error that is not about syntax is the one from `visit_map`.
        if error.classify() == Category::Data {
            return format!("too many fields in this request: the limit is {MAX_FIELDS}");
        }
        let line = self.rest.split('\n').nth(error.line().saturating_sub(1)).unwrap_or_default();
        // serde_json counts columns in bytes, from 1.
        let at = line.floor_char_boundary(error.column().saturating_sub(1));
        let (before, found) = line.split_at(at);
        // serde_json does not expose its error codes, only their messages.
        let has_control = error.to_string().starts_with("control character");
        let line_ends_in_text = has_control && error.column() == line.len();
        let is_at_line_break = error.column() == 0;
        let next_request_begins = found.starts_with('{') && before.trim().is_empty();
        if error.is_eof() || line_ends_in_text || is_at_line_break || next_request_begins {
            return "this request is truncated: missing closing `}`".to_string();
        }
        self.line += error.line() - 1;
        let expected = match found.chars().next() {
            _ if has_control => "an escape sequence such as \\t instead of a control character",
            Some('}' | ']') if before.trim_end().ends_with(',') || before.trim().is_empty() => "no comma before it",
            Some('\'' | '“' | '”' | '„' | '‘' | '’') => "straight double quotes",
            Some('"') => "a comma or a colon before it",
            _ if before.ends_with('\\') => "each backslash in a string to be doubled",
            _ => "a name or string in double quotes, a number, true, false or null",
        };
        format!("invalid JSON at `{}`: expected {expected}", String::from_iter(found.chars().take(30)))
    }
}

const EXAMPLE: &str = "a JSON object, such as \
     {\"client\":1,\"op\":\"get\",\"key\":\"x\",\"call\":1,\"return\":2,\"result\":{\"ok\":false}}, or a Jepsen or \
     Porcupine history";

fn first_line(text: &str) -> &str {
    text.split('\n').next().unwrap_or(text)
}
