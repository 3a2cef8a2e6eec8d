//! The words that the parsers of actions and of conditions both need to know.

/// The first words of lines that are no steps.
pub(super) const SCRIPT_WORDS: [&str; 12] =
    ["at", "when", "expect", "settle", "say", "note", "point", "ask", "goal", "limit", "hint", "solution"];
