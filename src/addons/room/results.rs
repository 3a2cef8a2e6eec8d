//! The counts of a room's polls as a CSV file, for a program or for a spreadsheet.

use serde::{Deserialize, Serialize};

/// Excel needs it to read a file as UTF-8, but a program would take it for a part of the first column's name.
const BYTE_ORDER_MARK: char = '\u{feff}';
/// How a field with an apostrophe begins. It can't occur inside a field, where quotation marks are doubled.
const GUARDED_FIELD: &str = ",\"'";
const HEADER: &str = "poll,part,question,choice,is_right,count,answered,vote,wholly_right\r\n";
/// How the names of months begin, in the languages of the course.
const MONTHS: &str = "jan feb mar mär apr may mai jun jul aug sep oct okt nov dec dez";

/// Who reads the file.
#[derive(Clone, Copy)]
pub(super) enum Reader {
    Program,
    Spreadsheet,
}

/// The rows of all earlier polls, as a spreadsheet needs them.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Results {
    /// Those that a release without the last two columns has stored.
    results: String,
    #[serde(default)]
    pub(super) rows: String,
}

impl Results {
    /// The file, with the rows of the current poll at its end.
    pub(super) fn file(&self, current: &str, reader: Reader) -> String {
        let oldest = self.results.replace("\r\n", ",1,\r\n");
        let rows = format!("{}{current}", self.rows);
        match reader {
            Reader::Program => format!("{HEADER}{oldest}{}", without_number_guards(&rows)),
            Reader::Spreadsheet => format!("{BYTE_ORDER_MARK}{HEADER}{oldest}{rows}"),
        }
    }
}

/// A text as a field. An apostrophe keeps a spreadsheet from taking it for a formula, a number or a date.
pub(super) fn cell(text: &str) -> String {
    let guard = if looks_like_number(text) || looks_like_formula(text) { "'" } else { "" };
    quoted(&format!("{guard}{text}"))
}

/// Removes the apostrophes that [`cell`] has put before numbers and dates. A formula keeps its own, as in every
/// release, because what a program has fetched may still end up in a spreadsheet.
fn without_number_guards(rows: &str) -> String {
    let mut pieces = rows.split(GUARDED_FIELD);
    let mut plain = pieces.next().unwrap_or_default().to_string();
    for piece in pieces {
        let without_inner_quotes = piece.replace("\"\"", " ");
        let text = without_inner_quotes.split('"').next().unwrap_or_default();
        let guards_number = looks_like_number(text) && !looks_like_formula(piece);
        plain += if guards_number { ",\"" } else { GUARDED_FIELD };
        plain += piece;
    }
    plain
}

fn looks_like_number(text: &str) -> bool {
    let may_be_in_number = |word: &str| word.len() <= 2 || MONTHS.split(' ').any(|month| word.starts_with(month));
    text.contains(char::is_numeric) && text.to_lowercase().split(|c: char| !c.is_alphabetic()).all(may_be_in_number)
}

fn looks_like_formula(text: &str) -> bool {
    text.trim_start().starts_with(['=', '+', '-', '@'])
}

/// A field for a text that no spreadsheet would change.
pub(super) fn quoted(text: &str) -> String {
    format!("\"{}\"", text.replace('"', "\"\"").replace(char::is_control, " "))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_a_spreadsheet_would_change_gets_an_apostrophe() {
        for text in ["3.10", "1/2", "1e5", "5 pm", "May 5", "3. März", "007", "=A1", " -x"] {
            assert_eq!(cell(text), format!("\"'{text}\""));
        }
        for text in ["Figure 8", "3 servers", "May n1 answer?", "Größe", ""] {
            assert_eq!(cell(text), format!("\"{text}\""));
        }
    }

    #[test]
    fn a_program_gets_each_text_as_it_was_typed_unless_it_is_a_formula() {
        let row = |field: String| format!("1,{field},{field},yes\r\n");
        let fetch = |text: &str| Results::default().file(&row(cell(text)), Reader::Program);
        for text in ["3.10", "May 5", "'3", "'tis 3", "5\" x 3\"", "1,\"'2", "\"-1\"", "3,", "Figure 8", ""] {
            assert_eq!(fetch(text), format!("{HEADER}{}", row(quoted(text))));
        }
        for text in ["=A1", "-3"] {
            assert_eq!(fetch(text), format!("{HEADER}{}", row(format!("\"'{text}\""))));
        }
    }
}
