//! The counts of a room's polls as a CSV file, which a spreadsheet opens as it is.

use serde::{Deserialize, Serialize};

/// Without the byte order mark, Excel does not read the file as UTF-8.
const HEADER: &str = "\u{feff}poll,part,question,choice,is_right,count,answered,vote,wholly_right\r\n";
/// How the names of months begin, in the languages of the course.
const MONTHS: &str = "jan feb mar mär apr may mai jun jul aug sep oct okt nov dec dez";

/// The rows of all earlier polls.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Results {
    /// Those that a release without the last two columns has stored.
    results: String,
    #[serde(default)]
    pub(super) rows: String,
}

impl Results {
    /// The file, with the rows of the current poll at its end.
    pub(super) fn file(&self, current: &str) -> String {
        format!("{HEADER}{}{}{current}", self.results.replace("\r\n", ",1,\r\n"), self.rows)
    }
}

/// A text as a field. An apostrophe keeps a spreadsheet from taking it for a formula, a number or a date.
pub(super) fn cell(text: &str) -> String {
    let lower = text.to_lowercase();
    let may_be_in_number = |word: &str| word.len() <= 2 || MONTHS.split(' ').any(|month| word.starts_with(month));
    let is_number = text.contains(char::is_numeric) && lower.split(|c: char| !c.is_alphabetic()).all(may_be_in_number);
    let guard = if is_number || text.trim_start().starts_with(['=', '+', '-', '@']) { "'" } else { "" };
    quoted(&format!("{guard}{text}"))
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
}
