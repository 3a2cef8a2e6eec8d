//! Finds where the forms of EDN begin and end, and interprets none. So whatever Clojure has printed into an error does
//! no harm, such as `##NaN`, `12N` or `#"a+"`, for which the crate clojure-reader refuses the file.

use super::blanks::{is_blank, word_length};

/// The text that is not read yet.
pub(super) struct Edn<'a>(pub(super) &'a str);

/// With this tag and a vector, Clojure prints an object that has no notation.
pub(super) const OBJECT_TAG: &str = "#object";

const CUT_OFF: &str = "this event is truncated: missing closing bracket";
const UNPAIRED_KEY: &str =
    "this event is truncated, or one of its keys has no value: expected pairs such as `:f :read`, followed by `}`";

impl<'a> Edn<'a> {
    /// The next bracket, string, tag or word, or `None` at the end of the text. Skips comments.
    pub(super) fn token(&mut self) -> Result<Option<&'a str>, String> {
        // In EDN, a comma is white space.
        let is_space = |letter: char| letter == ',' || is_blank(letter);
        let mut rest = self.0.trim_start_matches(is_space);
        while rest.starts_with(';') {
            let (_comment, after) = rest.split_once('\n').unwrap_or_default();
            rest = after.trim_start_matches(is_space);
        }
        let word_end = |start: usize| start + word_length(&rest[start..], is_delimiter);
        let length = match rest.as_bytes() {
            [] => return Ok(None),
            [b'(' | b')' | b'[' | b']' | b'{' | b'}' | b'^', ..] => 1,
            [b'#', b'{' | b'_' | b'^', ..] => 2,
            [b'"', content @ ..] => string_length(content).ok_or(CUT_OFF)? + 2,
            // A regular expression.
            [b'#', b'"', content @ ..] => string_length(content).ok_or(CUT_OFF)? + 3,
            // A character such as `\(`, whose first letter ends nothing.
            [b'\\', ..] => word_end(rest.chars().take(2).map(char::len_utf8).sum()),
            _ => word_end(0),
        };
        let (token, after) = rest.split_at(length);
        self.0 = after;
        Ok(Some(token))
    }

    /// The next form, with its tags and all that is nested in it. `None` at a closing bracket, which is consumed.
    pub(super) fn form(&mut self) -> Result<Option<&'a str>, String> {
        let mut depth = 0_usize;
        let mut forms_to_discard = 0_usize;
        // The text from the start of the form to the end of the input.
        let mut from_form = None;
        loop {
            let before = self.0;
            let token = self.token()?.ok_or(CUT_OFF)?;
            if depth == 0 && discards_next(token) {
                forms_to_discard += 1;
                continue;
            }
            if forms_to_discard == 0 {
                from_form.get_or_insert(&before[before.len() - self.0.len() - token.len()..]);
            }
            match token {
                "(" | "[" | "{" | "#{" => depth += 1,
                ")" | "]" | "}" if depth == 0 => return Ok(None),
                ")" | "]" | "}" => depth -= 1,
                _ => {}
            }
            let is_complete = depth == 0 && !is_tag(token);
            if is_complete {
                if forms_to_discard == 0 {
                    return Ok(from_form.map(|text| &text[..text.len() - self.0.len()]));
                }
                forms_to_discard -= 1;
            }
        }
    }

    /// The values of some keys of the map whose `{` was the last token; empty for a key that it lacks. `other` gets the
    /// other keys.
    pub(super) fn fields<const N: usize>(
        &mut self,
        keys: [&str; N],
        mut other: impl FnMut(&str),
    ) -> Result<[&'a str; N], String> {
        let mut values = [""; N];
        while let Some(key) = self.form()? {
            let value = self.form()?.ok_or(UNPAIRED_KEY)?;
            // A map in the place of a key is the next event, so this one has lost its end.
            let (_tags, key) = split_tags(key);
            if key.starts_with('{') {
                return Err(UNPAIRED_KEY.into());
            }
            match keys.iter().position(|known| key.strip_prefix(':') == Some(known)) {
                Some(place) if values[place].is_empty() => values[place] = value,
                Some(_) => return Err(format!("duplicate key `{key}`")),
                None => other(key),
            }
        }
        Ok(values)
    }

    /// Whether the text begins with a map whose first key is a keyword, perhaps in a collection or after metadata.
    pub(super) fn starts_with_map(mut self) -> bool {
        while let Ok(Some(token)) = self.token() {
            match token {
                "{" => return matches!(self.form(), Ok(Some(key)) if key.starts_with(':')),
                "[" | "(" | "#{" => {}
                _ if is_tag(token) => {}
                _ if discards_next(token) => {
                    // What is discarded shows the format as well, and a file may have nothing else.
                    if self.0.trim_start().starts_with("{:") {
                        return true;
                    }
                    drop(self.form());
                }
                _ => return false,
            }
        }
        false
    }
}

fn is_delimiter(letter: char) -> bool {
    matches!(letter, ',' | ';' | '"' | '(' | ')' | '[' | ']' | '{' | '}')
}

/// Whether the form after a token does not count: `#_` comments it out, and after `^` it is metadata.
pub(super) fn discards_next(token: &str) -> bool {
    matches!(token, "#_" | "^" | "#^")
}

/// Whether a token is a tag such as `#inst`, the name of a record, or the namespace of a map.
pub(super) fn is_tag(token: &str) -> bool {
    token.strip_prefix('#').is_some_and(|name| !name.starts_with(['{', '_', '^', '"', '#', '\'']))
}

/// The tags of a form, and the element that they apply to.
pub(super) fn split_tags(form: &str) -> (Vec<&str>, &str) {
    let mut tags = Vec::new();
    if !form.starts_with('#') {
        return (tags, form);
    }
    let mut edn = Edn(form);
    while let Ok(Some(token)) = edn.token() {
        if is_tag(token) {
            tags.push(token);
        } else if discards_next(token) {
            drop(edn.form());
        } else {
            return (tags, &form[form.len() - edn.0.len() - token.len()..]);
        }
    }
    (Vec::new(), form)
}

/// The length of a string without its two quotation marks, or `None` if it never ends. `rest` follows the first mark.
fn string_length(rest: &[u8]) -> Option<usize> {
    let mut is_escaped = false;
    for (length, byte) in rest.iter().enumerate() {
        match byte {
            _ if is_escaped => is_escaped = false,
            b'\\' => is_escaped = true,
            b'"' => return Some(length),
            _ => {}
        }
    }
    None
}

/// The elements of a vector or a list that has two. An array of JSON is a vector, too.
pub(super) fn pair(form: &str) -> Option<(&str, &str)> {
    let (tags, element) = split_tags(form);
    if tags.contains(&OBJECT_TAG) {
        return None;
    }
    let mut inner = Edn(element.strip_prefix(['[', '('])?);
    let Ok(Some(first)) = inner.form() else { return None };
    let Ok(Some(second)) = inner.form() else { return None };
    let is_closed = matches!(inner.form(), Ok(None));
    is_closed.then_some((first, second))
}
