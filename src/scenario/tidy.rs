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
    // How many arrays, inline tables or table headers are open.
    let mut depth = 0_usize;
    // How many bytes follow the current line. Finding its end for each character would take quadratic time.
    let mut after_line = usize::MAX;
    while let Some(first) = rest.chars().next() {
        if rest.len() <= after_line {
            after_line = rest.len() - rest.find('\n').unwrap_or(rest.len());
        }
        let line = &rest[..rest.len() - after_line];
        let token = match first {
            '#' => Token::kept(line.len()),
            '`' if line.starts_with("```") => Token::replaced(line.len(), ""),
            '=' if depth == 0 => bare_value(line).unwrap_or(Token::kept(1)),
            _ if QUOTES.contains(&first) => {
                let is_in_list = depth > 0;
                multiline_string(rest).unwrap_or_else(|| one_line_string(line, first, is_in_list))
            }
            _ if INVISIBLE.contains(&first) => Token::replaced(first.len_utf8(), ""),
            _ if first.is_whitespace() && !first.is_ascii() => Token::replaced(first.len_utf8(), " "),
            _ => Token::kept(first.len_utf8()),
        };
        match first {
            '[' | '{' => depth += 1,
            ']' | '}' => depth = depth.saturating_sub(1),
            _ => {}
        }
        tidy.push_str(token.replacement.as_deref().unwrap_or(&rest[..token.length]));
        rest = &rest[token.length..];
    }
    tidy
}

/// The text without a byte order mark, and with `\n` at the ends of its lines.
pub(super) fn plain_line_ends(source: &str) -> String {
    source.trim_start_matches('\u{feff}').replace("\r\n", "\n").replace('\r', "\n")
}

/// The next piece of the source, and what becomes of it.
struct Token {
    /// Its length in the source, in bytes.
    length: usize,
    /// `None` if it stays as it is.
    replacement: Option<String>,
}

impl Token {
    fn kept(length: usize) -> Token {
        Token { length, replacement: None }
    }

    fn replaced(length: usize, replacement: impl Into<String>) -> Token {
        Token { length, replacement: Some(replacement.into()) }
    }
}

/// Reads `= VALUE` at the start of `line`, and adds the quotation marks that a value such as `5%` or `True` lacks.
/// Returns `None` if the value is missing, quoted, an array or a table.
fn bare_value(line: &str) -> Option<Token> {
    let is_blank = |c: char| c.is_whitespace() || INVISIBLE.contains(&c);
    let after_sign = line.strip_prefix('=')?;
    let start = after_sign.trim_start_matches(is_blank);
    if start.starts_with(QUOTES) || start.starts_with(['[', '{', '#']) || start.is_empty() {
        return None;
    }
    let before_any_comment = after_sign.split('#').next().unwrap_or(after_sign);
    let value = before_any_comment.trim_matches(is_blank);
    if DeValue::parse(value).is_ok_and(|value| !matches!(value.get_ref(), DeValue::Float(_))) {
        return Some(Token::replaced(1 + before_any_comment.len(), format!("= {value} ")));
    }
    // `1s#9` and `Issue #5` are whole values, so only a `#` before a space starts a comment here.
    let value = after_sign.split("# ").next().unwrap_or(after_sign);
    Some(Token::replaced(1 + value.len(), format!("= {} ", TomlString(value.trim_matches(is_blank)))))
}

/// The length in bytes of the three quotation marks at the start of a text, which must be all single or all double.
fn three_quotes(text: &str) -> Option<usize> {
    let marks = || text.chars().take(3).filter(|c| QUOTES.contains(c));
    let singles = marks().filter(|c| matches!(c, '\'' | '‘' | '’' | '‚')).count();
    if marks().count() != 3 || !matches!(singles, 0 | 3) {
        return None;
    }
    Some(marks().map(char::len_utf8).sum())
}

/// Reads a string between triple quotation marks. Returns `None` if `rest` does not start with such marks.
fn multiline_string(rest: &str) -> Option<Token> {
    let (opening, inner) = rest.split_at(three_quotes(rest)?);
    if opening.is_ascii()
        && let Some(end) = closing(inner, opening)
    {
        // The string itself can end in the mark, so there can be more than three.
        let marks = inner[end..].bytes().take_while(|byte| *byte == opening.as_bytes()[0]).count();
        return Some(Token::kept(opening.len() + end + marks));
    }
    for (end, _) in inner.match_indices(QUOTES) {
        if let Some(closing_length) = three_quotes(&inner[end..]) {
            let length = opening.len() + end + closing_length;
            return Some(Token::replaced(length, format!("'''{}'''", &inner[..end])));
        }
    }
    // The TOML parser will report that the string never ends.
    Some(Token::kept(rest.len()))
}

/// Reads a string that starts `line` with the quotation mark `mark`, and gives it straight marks if it needs them.
/// `is_in_list` says whether it is inside brackets or braces, where more values can follow on the same line.
///
/// If the string has no clear end, the rest of the line stays as it is, for the TOML parser to report.
fn one_line_string(line: &str, mark: char, is_in_list: bool) -> Token {
    let (opening, inner) = line.split_at(mark.len_utf8());
    if mark.is_ascii() {
        if let Some(end) = closing(inner, opening) {
            // It is valid already.
            return Token::kept(opening.len() + end + opening.len());
        }
        // In a list, the next mark could belong to a later value.
        if is_in_list {
            return Token::kept(line.len());
        }
    }

    // Curly marks also occur inside a text, so a mark closes the string only if the value can end there.
    for (end, closing_mark) in inner.match_indices(QUOTES) {
        let after = inner[end + closing_mark.len()..].trim_start();
        let ends_line = after.is_empty() || after.starts_with('#');
        let ends_item = is_in_list && after.starts_with([',', ']', '}', '=']);
        if ends_line || ends_item {
            let length = opening.len() + end + closing_mark.len();
            return Token::replaced(length, TomlString(&inner[..end]).to_string());
        }
    }
    Token::kept(line.len())
}

/// Where the straight marks that close a string begin. `inner` is the text after the opening `marks`.
fn closing(inner: &str, marks: &str) -> Option<usize> {
    // In TOML, only strings in double quotes have escapes.
    let has_escapes = !marks.starts_with('\'');
    let is_escaped = |at: usize| inner[..at].bytes().rev().take_while(|byte| *byte == b'\\').count() % 2 == 1;
    let starts = inner.match_indices(&marks[..1]).map(|(at, _)| at);
    starts.filter(|at| inner[*at..].starts_with(marks)).find(|at| !has_escapes || !is_escaped(*at))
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
