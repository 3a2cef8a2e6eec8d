//! Finds where the forms of EDN begin and end, and interprets none. So whatever Clojure has printed into an error does
//! no harm, such as `##NaN`, `12N` or `#"a+"`, for which the crate clojure-reader refuses the file.

/// The text that is not read yet.
pub(super) struct Edn<'a>(pub(super) &'a str);

const CUT_OFF: &str = "this event is cut off: expected the rest of it, up to its closing bracket";

impl<'a> Edn<'a> {
    /// A bracket, a string or a word. Skips comments and tags, so that a record and a set look like a map.
    pub(super) fn token(&mut self) -> Result<Option<&'a str>, String> {
        let bytes = self.0.as_bytes();
        let mut start = 0;
        let end_of = |from: usize, is_end: fn(&u8) -> bool| {
            bytes.get(from..).and_then(|rest| rest.iter().position(is_end)).map_or(bytes.len(), |length| from + length)
        };
        let ends_word =
            |byte: &u8| matches!(byte, 0..=b' ' | b',' | b';' | b'"' | b'(' | b')' | b'[' | b']' | b'{' | b'}');
        let end = loop {
            match &bytes[start..] {
                [] => return Ok(None),
                [0..=b' ' | b',', ..] => start += 1,
                // A no-break space.
                [0xc2, 0xa0, ..] => start += 2,
                [b';', ..] => start = end_of(start, |byte| *byte == b'\n'),
                [b'(' | b')' | b'[' | b']' | b'{' | b'}', ..] => break start + 1,
                [b'"', rest @ ..] => {
                    let mut is_escaped = false;
                    let length = rest.iter().position(|byte| {
                        let is_end = !is_escaped && *byte == b'"';
                        is_escaped = !is_escaped && *byte == b'\\';
                        is_end
                    });
                    break start + length.ok_or(CUT_OFF)? + 2;
                }
                // It discards the next form.
                [b'#', b'_', ..] => break start + 2,
                [b'\\', ..] | [b'#', b'#' | b'\'', ..] => break end_of(start + 2, ends_word),
                [b'#', ..] => start = end_of(start, ends_word),
                _ => break end_of(start, ends_word),
            }
        };
        let token = &self.0[start..end];
        self.0 = &self.0[end..];
        Ok(Some(token))
    }

    /// The next form, with all that is nested in it. None at a closing bracket.
    pub(super) fn form(&mut self) -> Result<Option<&'a str>, String> {
        let mut depth = 0_usize;
        let mut discards = 0_usize;
        let mut from = "";
        loop {
            let before = self.0;
            let token = self.token()?.ok_or(CUT_OFF)?;
            if depth == 0 {
                from = &before[before.len() - self.0.len() - token.len()..];
            }
            match token {
                "(" | "[" | "{" => depth += 1,
                ")" | "]" | "}" if depth == 0 => return Ok(None),
                ")" | "]" | "}" => depth -= 1,
                "#_" if depth == 0 => discards += 2,
                _ => {}
            }
            if depth == 0 && discards == 0 {
                return Ok(Some(&from[..from.len() - self.0.len()]));
            }
            discards -= usize::from(depth == 0);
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
            let value = self.form()?.filter(|_| !key.starts_with('{')).ok_or("this event is cut off, or one of its keys has no value: expected pairs such as `:f :read` up to its closing `}`")?;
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

/// The elements of a vector or a list that has two. An array of JSON is a vector, too.
pub(super) fn pair(form: &str) -> Option<(&str, &str)> {
    let mut inner = Edn(form.strip_prefix(['[', '('])?);
    let pair = (inner.form().ok()??, inner.form().ok()??);
    inner.form().ok()?.is_none().then_some(pair)
}
