//! Removes from a line what only formats it: comments, bullets, rules, Markdown, LaTeX and the types of literals.

use super::words::{SEPARATORS, has_digit, has_letter, is_number, is_one_of};

/// Other spellings of the few characters that the later steps know.
const SPELLINGS: [(&str, &str); 22] = [
    // Slides and word processors have line breaks that a text field shows within one line.
    ("\u{b}", " / "),
    ("\u{2028}", " / "),
    ("\u{feff}", ""),
    ("\u{200b}", " "),
    ("、", ","),
    ("【", "["),
    ("】", "]"),
    ("“", "\""),
    ("”", "\""),
    ("│", "|"),
    ("⟨", "["),
    ("⟩", "]"),
    ("<<", "["),
    (">>", "]"),
    (":=", "="),
    ("**", " "),
    ("`", " "),
    // An empty cell of a CSV file. Elsewhere, two quotes may be a ditto mark.
    (",\"\"", ",-"),
    (";\"\"", ";-"),
    ("vec!", ""),
    ("map[string]", ""),
    ("map[int]", ""),
];
/// A line with one of these, and without letters or digits, is the rule of a table. `--` alone is an empty log.
const RULE_SIGNS: [&str; 9] = ["---", "===", "─", ":-", "-:", "|-", "-|", "+-", "- |"];
const BULLETS: [char; 6] = ['-', '*', '•', '◦', '▪', '–'];

/// LaTeX commands that are removed with all their arguments.
const LAYOUT_COMMANDS: &str =
    "begin end centering small hline cline toprule midrule bottomrule cellcolor rowcolor color caption label";
/// LaTeX commands whose argument stays. Any other command stays whole, so that it is reported if it stands in a log.
const STYLE_COMMANDS: &str = "textbf textit texttt text emph mathbf mathrm bf underline fbox boxed";

/// What is left of a line. The cells of a LaTeX row are then separated by `|`.
pub(super) fn strip(line: &str) -> String {
    let is_fence = line.trim_start().strip_prefix("```").is_some_and(|language| !has_digit(language));
    if is_rule(line) || is_fence {
        return String::new();
    }
    // A wide parenthesis includes the space after it.
    let line: String = line.replace('）', ") ").chars().map(to_half_width).collect();
    let mut text = without_comment(&line).trim_end_matches([' ', '\u{b}', '\u{2028}']).to_string();
    if text.contains(['\\', '&', '$']) {
        text = without_latex(&text);
    }
    for (other, usual) in SPELLINGS {
        text = text.replace(other, usual);
    }
    without_list_marker(without_period(&without_go_types(&text)))
}

/// Chinese input methods type a wide form of each ASCII character.
fn to_half_width(c: char) -> char {
    let ascii = u32::from(c).checked_sub(u32::from('！') - u32::from('!')).and_then(char::from_u32);
    ascii.filter(char::is_ascii_graphic).unwrap_or(c)
}

/// Removes the period that ends a log as if it were a sentence. A lone `2.` is the number of an item instead.
fn without_period(line: &str) -> &str {
    let log = line.strip_suffix(['.', '。']).filter(|rest| rest.ends_with(char::is_numeric) && !is_number(rest.trim()));
    log.unwrap_or(line)
}

pub(super) fn is_rule(line: &str) -> bool {
    !line.chars().any(char::is_alphanumeric) && RULE_SIGNS.iter().any(|sign| line.contains(sign))
}

fn without_comment(line: &str) -> &str {
    for (at, sign) in line.char_indices() {
        let (before, rest) = line.split_at(at);
        let begins_comment = match sign {
            '#' => !is_number_sign(before, &rest[1..]),
            '%' => before.trim().is_empty() || before.contains('\\'),
            // `1 // 3` and `S1: 1 // S2: 3` go on with a log.
            '/' => rest.starts_with("//") && (before.trim().is_empty() || (has_letter(rest) && !rest.contains(':'))),
            _ => false,
        };
        if begins_comment {
            return before;
        }
    }
    line
}

/// Whether a `#` between these texts is part of a name, as in `Node #2`, or the corner of a table.
fn is_number_sign(before: &str, after: &str) -> bool {
    let is_in_name = !has_digit(before) && !before.contains(':');
    let number = if has_letter(before) { after.trim_start() } else { after };
    let is_corner = after.trim_start_matches(' ').starts_with(SEPARATORS);
    is_in_name && (is_corner || number.starts_with(|c: char| c.is_ascii_digit()))
}

fn without_latex(line: &str) -> String {
    // The end of a row may be followed by another row, which `/` then separates.
    let mut rows = Vec::new();
    for row in line.split("\\\\") {
        let is_spacing = !rows.is_empty() && row.starts_with('[');
        let row = if is_spacing { without_arguments(row) } else { row };
        let mut parts = row.split('\\');
        let mut text = parts.next().unwrap_or_default().to_string();
        for part in parts {
            let (command, rest) = part.split_at(part.find(|c: char| !c.is_ascii_alphabetic()).unwrap_or(part.len()));
            if is_one_of(LAYOUT_COMMANDS, command) {
                text += without_arguments(rest);
            } else if is_one_of("emptyset varnothing", command) {
                text = text + "∅" + rest;
            } else if is_one_of(STYLE_COMMANDS, command) {
                text = text + " " + rest;
            } else {
                text = text + "\\" + part;
            }
        }
        if !text.trim().is_empty() {
            rows.push(text.replace('&', "|").replace("_{", "_").replace(['$', '{', '}'], " "));
        }
    }
    rows.join(" / ")
}

/// Skips the groups in braces or brackets with which a text begins.
fn without_arguments(text: &str) -> &str {
    let mut depth = 0;
    for (at, c) in text.char_indices() {
        match c {
            '{' | '[' => depth += 1,
            _ if depth == 0 => return &text[at..],
            '}' | ']' => depth -= 1,
            _ => {}
        }
    }
    ""
}

/// Turns `[][]int{{1}}` into `{{1}}`, so that no `[]` of a type is taken for an empty log.
fn without_go_types(line: &str) -> String {
    let mut parts = line.split("[]");
    let mut text = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let after_type = part.trim_start_matches(char::is_alphanumeric);
        let is_type = after_type.len() < part.len() && after_type.starts_with('{');
        if is_type {
            text.truncate(text.trim_end_matches("[]").len());
            text = text + " " + after_type;
        } else {
            text = text + "[]" + part;
        }
    }
    text
}

/// Removes a bullet. The number of an item, such as `2.` or `(2)`, becomes the name of a line that has no other.
fn without_list_marker(line: &str) -> String {
    let Some((marker, item)) = line.trim_start().split_once([' ', '\t']) else { return line.to_string() };
    let item = item.trim_start();
    // Before a term, a dash is a missing entry.
    let may_be_gap = marker.starts_with(['-', '–']) && !item.starts_with('[') && !has_letter(item);
    if marker.strip_prefix(BULLETS) == Some("") && !may_be_gap {
        return item.to_string();
    }
    let number = marker.trim_start_matches('(').strip_suffix(['.', ')']).unwrap_or_default();
    // `(1) (1) (2)` is a log.
    if !is_number(number) || item.is_empty() || item.starts_with('(') {
        return line.to_string();
    }
    let has_name = item.starts_with(char::is_alphabetic) && item.contains([':', '=', ' ', '\t']);
    if has_name { item.to_string() } else { format!("{number}: {item}") }
}
