//! Finds where the forms of EDN begin and end, and interprets none. So whatever Clojure has printed into an error does
//! no harm, such as `##NaN`, `12N` or `#"a+"`, for which the crate clojure-reader refuses the file.

/// The text that is not read yet.
pub(super) struct Edn<'a>(pub(super) &'a str);

const CUT_OFF: &str = "this event is cut off: expected the rest of it, up to its closing bracket";
const UNPAIRED_KEY: &str = "this event is cut off, or one of its keys has no value: \
                            expected pairs such as `:f :read` up to its closing `}`";

impl<'a> Edn<'a> {
    /// The next bracket, string or word, or `None` at the end of the text. Skips comments and tags, so that a record
    /// and a set look like a map.
    pub(super) fn token(&mut self) -> Result<Option<&'a str>, String> {
        let bytes = self.0.as_bytes();
        let mut start = 0;
        let end = loop {
            match &bytes[start..] {
                [] => return Ok(None),
                // In EDN, a comma is white space.
                [0..=b' ' | b',', ..] => start += 1,
                // A no-break space.
                [0xc2, 0xa0, ..] => start += 2,
                // A comment.
                [b';', ..] => start = find_from(bytes, start, |byte| byte == b'\n'),
                [b'(' | b')' | b'[' | b']' | b'{' | b'}', ..] => break start + 1,
                [b'"', rest @ ..] => break start + string_length(rest).ok_or(CUT_OFF)? + 2,
                // `#_` discards the next form, which is up to the caller.
                [b'#', b'_', ..] => break start + 2,
                // A character such as `\(`, whose second byte ends nothing; `##NaN`; or a var, `#'name`.
                [b'\\', ..] | [b'#', b'#' | b'\'', ..] => break find_from(bytes, start + 2, ends_word),
                // A tag, or the `#` before a set or a regular expression.
                [b'#', ..] => start = find_from(bytes, start, ends_word),
                _ => break find_from(bytes, start, ends_word),
            }
        };
        let token = &self.0[start..end];
        self.0 = &self.0[end..];
        Ok(Some(token))
    }

    /// The next form, with all that is nested in it. `None` at a closing bracket, which is consumed.
    pub(super) fn form(&mut self) -> Result<Option<&'a str>, String> {
        let mut depth = 0_usize;
        let mut forms_to_discard = 0_usize;
        // The text from the start of the current form to the end of the input.
        let mut from_form = "";
        loop {
            let before = self.0;
            let token = self.token()?.ok_or(CUT_OFF)?;
            if depth == 0 {
                let token_start = before.len() - self.0.len() - token.len();
                from_form = &before[token_start..];
            }
            match token {
                "(" | "[" | "{" => depth += 1,
                ")" | "]" | "}" if depth == 0 => return Ok(None),
                ")" | "]" | "}" => depth -= 1,
                "#_" if depth == 0 => {
                    forms_to_discard += 1;
                    continue;
                }
                _ => {}
            }
            let is_complete = depth == 0;
            if is_complete {
                if forms_to_discard == 0 {
                    return Ok(Some(&from_form[..from_form.len() - self.0.len()]));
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
            if key.starts_with('{') {
                return Err(UNPAIRED_KEY.into());
            }
            match keys.iter().position(|known| key.strip_prefix(':') == Some(known)) {
                Some(place) if values[place].is_empty() => values[place] = value,
                Some(_) => return Err(format!("`{key}` is there twice: expected each key once")),
                None => other(key),
            }
        }
        Ok(values)
    }

    /// Whether the text begins with a map whose first key is a keyword, perhaps in a vector or a list.
    pub(super) fn starts_with_map(mut self) -> bool {
        let mut tokens =
            std::iter::from_fn(|| self.token().ok()?).skip_while(|token| matches!(*token, "[" | "(" | "#_"));
        tokens.next() == Some("{") && tokens.next().is_some_and(|key| key.starts_with(':'))
    }
}

/// The index of the first byte from `start` on that is wanted, or else the length.
fn find_from(bytes: &[u8], start: usize, is_wanted: impl Fn(u8) -> bool) -> usize {
    let rest = bytes.get(start..).unwrap_or_default();
    rest.iter().position(|byte| is_wanted(*byte)).map_or(bytes.len(), |offset| start + offset)
}

fn ends_word(byte: u8) -> bool {
    matches!(byte, 0..=b' ' | b',' | b';' | b'"' | b'(' | b')' | b'[' | b']' | b'{' | b'}')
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
    let mut inner = Edn(form.strip_prefix(['[', '('])?);
    let Ok(Some(first)) = inner.form() else { return None };
    let Ok(Some(second)) = inner.form() else { return None };
    let is_closed = matches!(inner.form(), Ok(None));
    is_closed.then_some((first, second))
}
