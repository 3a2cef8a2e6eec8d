//! Repairs a text that is almost TOML, as it comes from a word processor, a web page or a chat. Every line keeps its
//! number.

use toml::de::{DeTable, DeValue};

use crate::playground::settings::TomlString;
use crate::sim::{INVISIBLE, QUOTES};

/// The text with `\n` at the ends of its lines. If it is not TOML, it also loses its code fence, and gets plain spaces
/// and straight quotation marks around its values.
pub(crate) fn tidy_toml(source: &str) -> String {
    let source = plain_line_ends(source);
    if DeTable::parse(&source).is_ok() {
        return source;
    }
    let mut tidy = String::new();
    let mut rest = source.as_str();
    let mut depth = 0_usize;
    // Finding the end of the line for each character would take quadratic time.
    let mut after_line = usize::MAX;
    while let Some(first) = rest.chars().next() {
        if rest.len() <= after_line {
            after_line = rest.len() - rest.find('\n').unwrap_or(rest.len());
        }
        let line = &rest[..rest.len() - after_line];
        let (length, replacement) = match first {
            '#' => (line.len(), None),
            '`' if line.starts_with("```") => (line.len(), Some(String::new())),
            '=' if depth == 0 => bare_value(&line[1..]).map_or((1, None), |(length, text)| (1 + length, Some(text))),
            _ if QUOTES.contains(&first) => long_text(rest).unwrap_or_else(|| short_text(line, first, depth > 0)),
            _ if INVISIBLE.contains(&first) => (first.len_utf8(), Some(String::new())),
            _ if first.is_whitespace() && !first.is_ascii() => (first.len_utf8(), Some(" ".to_string())),
            _ => (first.len_utf8(), None),
        };
        match first {
            '[' | '{' => depth += 1,
            ']' | '}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        tidy.push_str(replacement.as_deref().unwrap_or(&rest[..length]));
        rest = &rest[length..];
    }
    tidy
}

/// The text without a byte order mark, and with `\n` at the ends of its lines.
pub(super) fn plain_line_ends(source: &str) -> String {
    source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// How many bytes of the source a part has, and what replaces it.
type Part = (usize, Option<String>);

/// A value that lacks its quotation marks, such as `5%` or `True`: its length, and `= "5%"`.
fn bare_value(line: &str) -> Option<(usize, String)> {
    let is_blank = |c: char| c.is_whitespace() || INVISIBLE.contains(&c);
    let start = line.trim_start_matches(is_blank);
    if start.starts_with(QUOTES) || start.starts_with(['[', '{', '#']) || start.is_empty() {
        return None;
    }
    let before_any_comment = line.split('#').next().unwrap_or(line);
    let value = before_any_comment.trim_matches(is_blank);
    if DeValue::parse(value).is_ok_and(|value| !matches!(value.get_ref(), DeValue::Float(_))) {
        return Some((before_any_comment.len(), format!("= {value} ")));
    }
    // `1s#9` and `Issue #5` are whole values.
    let value = line.split("# ").next().unwrap_or(line);
    Some((value.len(), format!("= {} ", TomlString(value.trim_matches(is_blank)))))
}

/// The length of the three quotation marks at the start of a text.
fn three_quotes(text: &str) -> Option<usize> {
    let marks = || text.chars().take(3).filter(|c| QUOTES.contains(c));
    let is_single = |c: &char| matches!(c, '\'' | '‘' | '’' | '‚');
    (marks().count() == 3 && marks().filter(is_single).count() % 3 == 0).then(|| marks().map(char::len_utf8).sum())
}

/// A text between triple quotation marks.
fn long_text(rest: &str) -> Option<Part> {
    let (opening, inner) = rest.split_at(three_quotes(rest)?);
    if opening.is_ascii()
        && let Some(end) = closing(inner, opening)
    {
        // The text itself can end in the mark.
        let marks = inner[end..].bytes().take_while(|byte| *byte == opening.as_bytes()[0]).count();
        return Some((opening.len() + end + marks, None));
    }
    let end = inner.match_indices(QUOTES).find_map(|(at, _)| Some((at, three_quotes(&inner[at..])?)));
    Some(end.map_or((rest.len(), None), |(at, marks)| {
        (opening.len() + at + marks, Some(format!("'''{}'''", &inner[..at])))
    }))
}

/// A text on one line. With curly marks it ends at the first one after which the value can end.
fn short_text(line: &str, mark: char, is_in_list: bool) -> Part {
    let (opening, inner) = line.split_at(mark.len_utf8());
    if opening.is_ascii()
        && let Some(end) = closing(inner, opening)
    {
        return (end + 2, None);
    }
    let ends_value = |after: &str| {
        let after = after.trim_start();
        after.is_empty() || after.starts_with('#') || (is_in_list && after.starts_with([',', ']', '}', '=']))
    };
    let end = inner.match_indices(QUOTES).find(|(at, mark)| ends_value(&inner[at + mark.len()..]));
    end.filter(|_| !opening.is_ascii() || !is_in_list).map_or((line.len(), None), |(at, mark)| {
        (opening.len() + at + mark.len(), Some(TomlString(&inner[..at]).to_string()))
    })
}

/// Where the straight marks that close a text begin.
fn closing(inner: &str, marks: &str) -> Option<usize> {
    let is_escaped = |at: usize| inner[..at].bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1;
    let starts = inner.match_indices(&marks[..1]).map(|(at, _)| at);
    starts.filter(|at| inner[*at..].starts_with(marks)).find(|at| marks.starts_with('\'') || !is_escaped(*at))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn marks_are_repaired_around_texts_and_never_inside_them() {
        for (typed, tidy) in [
            ("a = “x “y” \\ z” # “c”", "a = \"x “y” \\\\ z\" # “c”"),
            ("a = \"x”", "a = \"x\""),
            ("a\u{a0}= \"x\u{a0}\\\" = “y”\"", "a = \"x\u{a0}\\\" = “y”\""),
            ("a = { 1 = „x, y“, 2 = ‘z’ }", "a = { 1 = \"x, y\", 2 = \"z\" }"),
            ("a = ‘’’\nx = “y”\n’’’", "a = '''\nx = “y”\n'''"),
            ("```toml\na = \"\"\"\n```\nx = y\"\"\"\"\n```", "\na = \"\"\"\n```\nx = y\"\"\"\"\n"),
            ("a = 1s#9 # c\rb = 7#c\rc = 5%", "a = \"1s#9\" # c\nb = 7 #c\nc = \"5%\" "),
        ] {
            assert_eq!(tidy_toml(typed), tidy);
        }
    }
}
