//! The words that the parsers of actions and of conditions both need to know.

/// The first words of lines that are no steps.
pub(super) const SCRIPT_WORDS: [&str; 11] =
    ["at", "when", "expect", "settle", "say", "note", "ask", "goal", "limit", "hint", "solution"];
